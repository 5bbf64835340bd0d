//! Where the parts stand: the users first, the servers in the middle, and the data last.

use crate::protocol::{BALANCER, Design, PRIMARY, PROVIDER, Part, Shop, USERS};
use engine::sim::NodeId;
use kit::scene::{Form, Spot, Zone};

/// A row from left to right, at a height.
fn row(left: f64, right: f64, y: f64, width_px: f64, facts: u8) -> Spot {
    Spot::on_stage().x(left..=right).y(y).box_width_px(width_px).box_rows(facts)
}

fn line(nodes: impl IntoIterator<Item = NodeId>, wide: Spot, tall: Spot) -> Zone {
    Zone::of(Form::Line, nodes).on_laptop(wide).on_phone(tall)
}

pub fn zones(shop: &Shop) -> Vec<Zone> {
    let design = &shop.design;
    let is_small = design.databases() == 1 && design.backup().is_none() && design.caches < 2 && design.zones == 1;
    let mut zones = if is_small { small(design, shop.followed > 0) } else { with_sides(design) };
    zones.retain(|zone| !zone.nodes.is_empty());
    zones
}

/// A run that is watched from the editor has its servers where the editor and [`with_sides`] have them.
fn small(design: &Design, is_watched: bool) -> Vec<Zone> {
    let mut servers = design.nodes(|part| matches!(part, Part::Server(_)));
    if is_watched {
        servers[..design.servers.min(3).into()].reverse();
    }
    let (edge, wide_px, tall_px) = match servers.len() {
        ..=2 => (0.2, 200.0, 150.0),
        3 => (0.1, 200.0, 114.0),
        _ => (0.0, 180.0, 84.0),
    };
    let data = design.nodes(|part| matches!(part, Part::Cache(_))).into_iter().chain([PRIMARY, PROVIDER]);
    // On a wide stage, columns leave room for the labels of the story's arrows.
    let column = |x, facts| Spot::on_stage().x(x).y(0.0..=1.0).box_width_px(180.0).box_rows(facts);
    let [front, middle, back] = if servers.len() <= 2 && !is_watched {
        [column(0.0, 2), column(0.5, 2), column(1.0, 1)]
    } else {
        [row(0.0, 0.5, 0.0, 200.0, 1), row(edge, 1.0 - edge, 0.5, wide_px, 2), row(0.0, 1.0, 1.0, 200.0, 1)]
    };
    vec![
        line([USERS, BALANCER], front, row(0.0, 1.0, 0.0, 140.0, 1)),
        line(servers, middle, row(0.0, 1.0, 0.5, tall_px, 2)),
        line(data, back, row(0.0, 1.0, 1.0, 114.0, 1)),
    ]
}

/// Side A is on the left and side B on the right. A phone has a fourth row for the monitor and the backup.
fn with_sides(design: &Design) -> Vec<Zone> {
    let (middle, low) =
        if design.has_failover || design.has_raft() || design.backup().is_some() { (0.29, 0.71) } else { (0.5, 1.0) };
    let mut zones = vec![line([USERS, BALANCER, PROVIDER], row(0.0, 1.0, 0.0, 180.0, 1), row(0.0, 1.0, 0.0, 110.0, 0))];
    for side in [0, 1] {
        let x = |left: f64| if side == 0 { left } else { 1.0 - left };
        let of_side = |is: fn(Part) -> bool| design.nodes(|part| is(part) && part.side() == Some(side));
        let servers = of_side(|part| matches!(part, Part::Server(_)));
        zones.push(match servers.len() {
            ..=1 => line(servers, row(x(0.22), x(0.22), 0.5, 160.0, 2), row(x(0.13), x(0.13), middle, 140.0, 1)),
            _ => line(servers, row(x(0.22), x(0.0), 0.5, 160.0, 2), row(x(0.32), x(0.0), middle, 80.0, 1)),
        });
        let cache = of_side(|part| matches!(part, Part::Cache(_)));
        zones.push(line(cache, row(x(0.0), x(0.0), 1.0, 150.0, 1), row(x(0.0), x(0.0), low, 60.0, 0)));
        let database = of_side(|part| matches!(part, Part::Database(_)));
        zones.push(line(database, row(x(0.23), x(0.23), 1.0, 176.0, 2), row(x(0.265), x(0.265), low, 102.0, 1)));
    }
    let third = design.nodes(|part| part == Part::Database(2));
    zones.push(line(third, row(0.5, 0.5, 1.0, 150.0, 1), row(0.1, 0.1, 1.0, 140.0, 0)));
    let backup_x = if design.has_raft() { 0.9 } else { 0.1 };
    // These two are in neither zone.
    zones.push(line(design.monitor(), row(0.5, 0.5, 1.0, 150.0, 0), row(0.9, 0.9, 1.0, 130.0, 0)));
    zones.push(line(design.backup(), row(0.5, 0.5, 0.5, 150.0, 0), row(backup_x, backup_x, 1.0, 130.0, 0)));
    zones
}
