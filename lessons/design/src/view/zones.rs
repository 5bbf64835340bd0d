//! Where the parts stand: the users first, the servers in the middle, and the data last.
//!
//! Positions are fractions of the stage, from 0 at the left or top to 1 at the right or bottom. A `Zone` here is a
//! group of nodes on the stage, whereas `design.zones` counts availability zones.

use crate::protocol::{BALANCER, Design, PRIMARY, PROVIDER, Part, Shop, USERS};
use kit::scene::{Form, Spot, Zone};

// The values of `Part::side`.
const PRIMARY_SIDE: u16 = 0;
const STANDBY_SIDE: u16 = 1;
/// Only a design with Raft has this part.
const THIRD_DATABASE: Part = Part::Database(2);

pub fn zones(shop: &Shop) -> Vec<Zone> {
    let design = &shop.design;
    let is_small = design.databases() == 1 && design.backup().is_none() && design.caches < 2 && design.zones == 1;
    // A run that is opened from the design editor names a request to follow. Zero stands for none.
    let is_from_editor = shop.followed > 0;
    let mut zones = if is_small { small_layout(design, is_from_editor) } else { two_sided_layout(design) };
    zones.retain(|zone| !zone.nodes.is_empty());
    zones
}

/// The layout for one database and at most one cache. If the run is watched from the design editor, the servers are in
/// the same order as in the editor and in [`two_sided_layout`].
fn small_layout(design: &Design, is_from_editor: bool) -> Vec<Zone> {
    let mut servers = design.nodes(|part| matches!(part, Part::Server(_)));
    if is_from_editor {
        // From left to right: S3, S2, S1, S4.
        servers[..design.servers.min(3).into()].reverse();
    }
    // The more servers there are, the wider their row and the narrower each box.
    let (margin, laptop_width_px, phone_width_px) = match servers.len() {
        ..=2 => (0.2, 200.0, 150.0),
        3 => (0.1, 200.0, 114.0),
        _ => (0.0, 180.0, 84.0),
    };
    let data = design.nodes(|part| matches!(part, Part::Cache(_))).into_iter().chain([PRIMARY, PROVIDER]);
    let row = Spot::on_stage().x(0.0..=1.0).box_rows(1);
    let [front, middle, back] = if servers.len() <= 2 && !is_from_editor {
        // On a laptop, columns leave room for the labels of the story's arrows.
        let column = Spot::on_stage().y(0.0..=1.0).box_width_px(180.0);
        [column.x(0.0).box_rows(2), column.x(0.5).box_rows(2), column.x(1.0).box_rows(1)]
    } else {
        [
            row.x(0.0..=0.5).y(0.0).box_width_px(200.0),
            row.x(margin..=1.0 - margin).y(0.5).box_width_px(laptop_width_px).box_rows(2),
            row.y(1.0).box_width_px(200.0),
        ]
    };
    vec![
        Zone::of(Form::Line, [USERS, BALANCER]).on_laptop(front).on_phone(row.y(0.0).box_width_px(140.0)),
        Zone::of(Form::Line, servers).on_laptop(middle).on_phone(row.y(0.5).box_width_px(phone_width_px).box_rows(2)),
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
    // The distances from the left or right edge. The caches and the outer servers are at the edge itself.
    let (laptop_server_inset, laptop_database_inset) = (0.22, 0.23);
    let (phone_lone_server_inset, phone_inner_server_inset, phone_database_inset) = (0.13, 0.32, 0.265);
    for side in [PRIMARY_SIDE, STANDBY_SIDE] {
        let from_edge = |distance: f64| if side == PRIMARY_SIDE { distance } else { 1.0 - distance };
        let on_this_side = |is_wanted: fn(Part) -> bool| {
            Zone::of(Form::Line, design.nodes(|part| is_wanted(part) && part.side() == Some(side)))
        };
        let servers = on_this_side(|part| matches!(part, Part::Server(_)));
        zones.push(match servers.nodes.len() {
            ..=1 => servers
                .on_laptop(middle.x(from_edge(laptop_server_inset)).box_width_px(160.0).box_rows(2))
                .on_phone(phone_servers.x(from_edge(phone_lone_server_inset)).box_width_px(140.0).box_rows(1)),
            _ => servers
                .on_laptop(middle.x(from_edge(laptop_server_inset)..=from_edge(0.0)).box_width_px(160.0).box_rows(2))
                .on_phone(
                    phone_servers
                        .x(from_edge(phone_inner_server_inset)..=from_edge(0.0))
                        .box_width_px(80.0)
                        .box_rows(1),
                ),
        });
        zones.push(
            on_this_side(|part| matches!(part, Part::Cache(_)))
                .on_laptop(bottom.x(from_edge(0.0)).box_width_px(150.0).box_rows(1))
                .on_phone(phone_data.x(from_edge(0.0)).box_width_px(60.0)),
        );
        zones.push(
            on_this_side(|part| matches!(part, Part::Database(_)))
                .on_laptop(bottom.x(from_edge(laptop_database_inset)).box_width_px(176.0).box_rows(2))
                .on_phone(phone_data.x(from_edge(phone_database_inset)).box_width_px(102.0).box_rows(1)),
        );
    }
    // The third database, the monitor and the backup are on neither side. On a phone they share the two places of the
    // fourth row, since a design with Raft has no monitor.
    let (phone_left, phone_right) = (0.1, 0.9);
    zones.push(
        Zone::of(Form::Line, design.nodes(|part| part == THIRD_DATABASE))
            .on_laptop(bottom.x(0.5).box_width_px(150.0).box_rows(1))
            .on_phone(bottom.x(phone_left).box_width_px(140.0)),
    );
    zones.push(
        Zone::of(Form::Line, design.monitor())
            .on_laptop(bottom.x(0.5).box_width_px(150.0))
            .on_phone(bottom.x(phone_right).box_width_px(130.0)),
    );
    let backup_x = if design.has_raft() { phone_right } else { phone_left };
    zones.push(
        Zone::of(Form::Line, design.backup())
            .on_laptop(middle.x(0.5).box_width_px(150.0))
            .on_phone(bottom.x(backup_x).box_width_px(130.0)),
    );
    zones
}
