//! Where the plates stand, and how large they are.

use super::NAMED_MAX;
use crate::parts::{FIRST, ROOT, S1, S2, SECOND};
use crate::protocol::{CACHES, CONTROLLERS, Healing, Mode, STORE};
use engine::i18n::Lang;
use engine::sim::NodeId;
use kit::scene::{Form, Spot, Zone};

/// A plate's place across and down, its width, and its number of facts.
type Seat = (f64, f64, f64, u8);

fn alone(id: NodeId, wide: Seat, tall: Seat) -> Zone {
    let spot = |(x, y, width, rows): Seat| Spot::on_stage().x(x).y(y).box_width_px(width).box_rows(rows);
    Zone::of(Form::Line, [id]).on_laptop(spot(wide)).on_phone(spot(tall))
}

pub fn zones(healing: &Healing, lang: Lang) -> Vec<Zone> {
    match healing.mode {
        // The calls between the first two workers need the widest gap.
        Mode::Supervisor => vec![
            alone(ROOT, (0.88, 0.0, 240.0, 1), (0.0, 0.0, 216.0, 1)),
            alone(S1, (0.18, 0.16, 270.0, 3), (0.0, 0.46, 226.0, 2)),
            alone(S2, (1.0, 0.52, 170.0, 0), (1.0, 0.05, 124.0, 0)),
            alone(FIRST, (0.0, 1.0, 170.0, 1), (0.0, 1.0, 114.0, 1)),
            alone(SECOND, (0.42, 1.0, 170.0, 2), (0.5, 1.0, 114.0, 2)),
            alone(NodeId(2), (0.72, 1.0, 170.0, 1), (1.0, 1.0, 114.0, 1)),
            alone(NodeId(3), (1.0, 1.0, 170.0, 1), (1.0, 0.34, 114.0, 1)),
        ],
        Mode::Probes => {
            let mut zones = workers(healing.workers, lang);
            zones.extend([
                alone(healing.balancer(), (0.0, 0.0, 190.0, 2), (0.0, 0.0, 100.0, 2)),
                alone(healing.kubelet(), (0.5, 0.0, 230.0, 2), (0.5, 0.0, 146.0, 2)),
                alone(healing.database(), (1.0, 0.0, 190.0, 2), (1.0, 0.0, 100.0, 2)),
            ]);
            zones
        }
        Mode::Reconcile => vec![
            alone(STORE, (0.5, 0.0, 250.0, 2), (0.5, 0.0, 204.0, 2)),
            alone(CONTROLLERS[0], (0.0, 0.07, 124.0, 0), (0.0, 0.0, 68.0, 0)),
            alone(CONTROLLERS[1], (1.0, 0.07, 124.0, 0), (1.0, 0.0, 68.0, 0)),
            alone(CACHES[0], (0.0, 0.46, 200.0, 1), (0.0, 0.52, 146.0, 1)),
            alone(CACHES[1], (1.0, 0.46, 200.0, 1), (1.0, 0.52, 146.0, 1)),
            Zone::of(Form::Line, (0..STORE.0).map(NodeId))
                .on_laptop(Spot::on_stage().x(0.1..=0.9).y(1.0).box_width_px(190.0).box_rows(2))
                .on_phone(Spot::on_stage().x(0.0..=1.0).y(1.0).box_width_px(114.0).box_rows(2)),
        ],
    }
}

fn workers(count: u16, lang: Lang) -> Vec<Zone> {
    let all = (0..count).map(NodeId);
    let row = |width, rows| Spot::on_stage().x(0.0..=1.0).y(1.0).box_width_px(width).box_rows(rows);
    // On a phone the row reaches into the margins, since "live, unready" needs this width.
    let across = Spot::on_stage().x(-0.042..=1.042).y(1.0).box_width_px(93.0).box_rows(2).stacked();
    match count {
        ..NAMED_MAX => vec![Zone::of(Form::Line, all).on_laptop(row(210.0, 2)).on_phone(across)],
        NAMED_MAX => vec![Zone::of(Form::Line, all).on_laptop(row(180.0, 2)).on_phone(row(66.0, 0))],
        _ => vec![
            Zone::of(Form::Grid, all)
                .on_laptop(Spot::on_stage().x(0.05..=0.95).y(0.8..=0.97))
                .on_phone(Spot::on_stage().x(0.03..=0.97).y(0.72..=0.97))
                .captioned(lang.pick("Workers", "工作进程")),
        ],
    }
}
