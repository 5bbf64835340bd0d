//! Where the parts stand: the users first, the servers in the middle, and the data last.

use crate::protocol::{BALANCER, Design, PRIMARY, PROVIDER, Part, Shop, USERS};
use kit::scene::{Form, Spot, Zone};

pub fn zones(shop: &Shop) -> Vec<Zone> {
    let design = &shop.design;
    let is_small = design.databases() == 1 && design.backup().is_none() && design.caches < 2 && design.zones == 1;
    let mut zones = if is_small { small_layout(design, shop.followed > 0) } else { two_sided_layout(design) };
    zones.retain(|zone| !zone.nodes.is_empty());
    zones
}

/// The layout for one database and at most one cache. If the run is watched from the design editor, the servers are in
/// the same order as in the editor and in [`two_sided_layout`].
fn small_layout(design: &Design, is_watched: bool) -> Vec<Zone> {
    let mut servers = design.nodes(|part| matches!(part, Part::Server(_)));
    if is_watched {
        servers[..design.servers.min(3).into()].reverse();
    }
    let (margin, laptop_px, phone_px) = match servers.len() {
        ..=2 => (0.2, 200.0, 150.0),
        3 => (0.1, 200.0, 114.0),
        _ => (0.0, 180.0, 84.0),
    };
    let data = design.nodes(|part| matches!(part, Part::Cache(_))).into_iter().chain([PRIMARY, PROVIDER]);
    let row = Spot::on_stage().x(0.0..=1.0).box_rows(1);
    let [front, middle, back] = if servers.len() <= 2 && !is_watched {
        // On a laptop, columns leave room for the labels of the story's arrows.
        let column = Spot::on_stage().y(0.0..=1.0).box_width_px(180.0);
        [column.x(0.0).box_rows(2), column.x(0.5).box_rows(2), column.x(1.0).box_rows(1)]
    } else {
        [
            row.x(0.0..=0.5).y(0.0).box_width_px(200.0),
            row.x(margin..=1.0 - margin).y(0.5).box_width_px(laptop_px).box_rows(2),
            row.y(1.0).box_width_px(200.0),
        ]
    };
    vec![
        Zone::of(Form::Line, [USERS, BALANCER]).on_laptop(front).on_phone(row.y(0.0).box_width_px(140.0)),
        Zone::of(Form::Line, servers).on_laptop(middle).on_phone(row.y(0.5).box_width_px(phone_px).box_rows(2)),
        Zone::of(Form::Line, data).on_laptop(back).on_phone(row.y(1.0).box_width_px(114.0)),
    ]
}

/// The primary's side is on the left, and the standby's on the right. A phone has a fourth row for the other parts.
fn two_sided_layout(design: &Design) -> Vec<Zone> {
    let [top, middle, bottom] = [0.0, 0.5, 1.0].map(|y: f64| Spot::on_stage().x(0.0..=1.0).y(y));
    let has_fourth_row = design.has_failover || design.has_raft() || design.backup().is_some();
    let (phone_servers, phone_data) = if has_fourth_row { (middle.y(0.29), bottom.y(0.71)) } else { (middle, bottom) };
    let mut zones = vec![
        Zone::of(Form::Line, [USERS, BALANCER, PROVIDER])
            .on_laptop(top.box_width_px(180.0).box_rows(1))
            .on_phone(top.box_width_px(110.0)),
    ];
    for side in [0, 1] {
        let from_edge = |distance: f64| if side == 0 { distance } else { 1.0 - distance };
        let on_this_side = |is_wanted: fn(Part) -> bool| {
            Zone::of(Form::Line, design.nodes(|part| is_wanted(part) && part.side() == Some(side)))
        };
        let servers = on_this_side(|part| matches!(part, Part::Server(_)));
        zones.push(match servers.nodes.len() {
            ..=1 => servers
                .on_laptop(middle.x(from_edge(0.22)).box_width_px(160.0).box_rows(2))
                .on_phone(phone_servers.x(from_edge(0.13)).box_width_px(140.0).box_rows(1)),
            _ => servers
                .on_laptop(middle.x(from_edge(0.22)..=from_edge(0.0)).box_width_px(160.0).box_rows(2))
                .on_phone(phone_servers.x(from_edge(0.32)..=from_edge(0.0)).box_width_px(80.0).box_rows(1)),
        });
        zones.push(
            on_this_side(|part| matches!(part, Part::Cache(_)))
                .on_laptop(bottom.x(from_edge(0.0)).box_width_px(150.0).box_rows(1))
                .on_phone(phone_data.x(from_edge(0.0)).box_width_px(60.0)),
        );
        zones.push(
            on_this_side(|part| matches!(part, Part::Database(_)))
                .on_laptop(bottom.x(from_edge(0.23)).box_width_px(176.0).box_rows(2))
                .on_phone(phone_data.x(from_edge(0.265)).box_width_px(102.0).box_rows(1)),
        );
    }
    // The third database, the monitor and the backup are on neither side.
    zones.push(
        Zone::of(Form::Line, design.nodes(|part| part == Part::Database(2)))
            .on_laptop(bottom.x(0.5).box_width_px(150.0).box_rows(1))
            .on_phone(bottom.x(0.1).box_width_px(140.0)),
    );
    zones.push(
        Zone::of(Form::Line, design.monitor())
            .on_laptop(bottom.x(0.5).box_width_px(150.0))
            .on_phone(bottom.x(0.9).box_width_px(130.0)),
    );
    let backup_x = if design.has_raft() { 0.9 } else { 0.1 };
    zones.push(
        Zone::of(Form::Line, design.backup())
            .on_laptop(middle.x(0.5).box_width_px(150.0))
            .on_phone(bottom.x(backup_x).box_width_px(130.0)),
    );
    zones
}
