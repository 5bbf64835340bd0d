//! Where the plates stand, and how large they are.
//!
//! A `Spot`'s `x` and `y` are fractions of the stage, from its top left corner. A range spreads the nodes along it.

use super::NAMED_MAX;
use crate::parts::{FIRST, FOURTH, ROOT, S1, S2, SECOND, THIRD};
use crate::protocol::{CACHES, CONTROLLERS, Healing, Mode, STORE};
use engine::i18n::Lang;
use engine::sim::NodeId;
use kit::scene::{Form, Spot, Zone};

pub fn zones(healing: &Healing, lang: Lang) -> Vec<Zone> {
    match healing.mode {
        Mode::Supervisor => supervision_tree(),
        Mode::Probes => probes(healing, lang),
        Mode::Reconcile => reconciliation(),
    }
}

/// The position and size of one plate. With so many single nodes, constants download faster than calls of the builder.
struct Plate {
    x: f64,
    y: f64,
    width_px: f64,
    rows: u8,
}

struct Plates {
    laptop: Plate,
    phone: Plate,
}

#[inline(never)]
fn alone(id: NodeId, plates: &Plates) -> Zone {
    let spot = |plate: &Plate| Spot::on_stage().x(plate.x).y(plate.y).box_width_px(plate.width_px).box_rows(plate.rows);
    Zone::of(Form::Line, [id]).on_laptop(spot(&plates.laptop)).on_phone(spot(&plates.phone))
}

/// The root is at the top, the supervisors S1 and S2 below it, and the workers `FIRST` to `FOURTH` below them. The gap
/// between the first two workers is the widest, to leave room for the calls between them.
fn supervision_tree() -> Vec<Zone> {
    vec![
        alone(
            ROOT,
            &Plates {
                laptop: Plate { x: 0.88, y: 0.0, width_px: 240.0, rows: 1 },
                phone: Plate { x: 0.0, y: 0.0, width_px: 216.0, rows: 1 },
            },
        ),
        alone(
            S1,
            &Plates {
                laptop: Plate { x: 0.18, y: 0.16, width_px: 270.0, rows: 3 },
                phone: Plate { x: 0.0, y: 0.46, width_px: 226.0, rows: 2 },
            },
        ),
        alone(
            S2,
            &Plates {
                laptop: Plate { x: 1.0, y: 0.52, width_px: 170.0, rows: 0 },
                phone: Plate { x: 1.0, y: 0.05, width_px: 124.0, rows: 0 },
            },
        ),
        alone(
            FIRST,
            &Plates {
                laptop: Plate { x: 0.0, y: 1.0, width_px: 170.0, rows: 1 },
                phone: Plate { x: 0.0, y: 1.0, width_px: 114.0, rows: 1 },
            },
        ),
        alone(
            SECOND,
            &Plates {
                laptop: Plate { x: 0.42, y: 1.0, width_px: 170.0, rows: 2 },
                phone: Plate { x: 0.5, y: 1.0, width_px: 114.0, rows: 2 },
            },
        ),
        alone(
            THIRD,
            &Plates {
                laptop: Plate { x: 0.72, y: 1.0, width_px: 170.0, rows: 1 },
                phone: Plate { x: 1.0, y: 1.0, width_px: 114.0, rows: 1 },
            },
        ),
        alone(
            FOURTH,
            &Plates {
                laptop: Plate { x: 1.0, y: 1.0, width_px: 170.0, rows: 1 },
                phone: Plate { x: 1.0, y: 0.34, width_px: 114.0, rows: 1 },
            },
        ),
    ]
}

/// The balancer, the kubelet and the database stand in a row above the workers.
fn probes(healing: &Healing, lang: Lang) -> Vec<Zone> {
    let mut zones = workers(healing.workers, lang);
    zones.extend([
        alone(
            healing.balancer(),
            &Plates {
                laptop: Plate { x: 0.0, y: 0.0, width_px: 190.0, rows: 2 },
                phone: Plate { x: 0.0, y: 0.0, width_px: 100.0, rows: 2 },
            },
        ),
        alone(
            healing.kubelet(),
            &Plates {
                laptop: Plate { x: 0.5, y: 0.0, width_px: 230.0, rows: 2 },
                phone: Plate { x: 0.5, y: 0.0, width_px: 146.0, rows: 2 },
            },
        ),
        alone(
            healing.database(),
            &Plates {
                laptop: Plate { x: 1.0, y: 0.0, width_px: 190.0, rows: 2 },
                phone: Plate { x: 1.0, y: 0.0, width_px: 100.0, rows: 2 },
            },
        ),
    ]);
    zones
}

/// The store stands at the top between the controllers, each above its cache. The hosts form the bottom row.
fn reconciliation() -> Vec<Zone> {
    let hosts = (0..STORE.0).map(NodeId);
    vec![
        alone(
            STORE,
            &Plates {
                laptop: Plate { x: 0.5, y: 0.0, width_px: 250.0, rows: 2 },
                phone: Plate { x: 0.5, y: 0.0, width_px: 204.0, rows: 2 },
            },
        ),
        alone(
            CONTROLLERS[0],
            &Plates {
                laptop: Plate { x: 0.0, y: 0.07, width_px: 124.0, rows: 0 },
                phone: Plate { x: 0.0, y: 0.0, width_px: 68.0, rows: 0 },
            },
        ),
        alone(
            CONTROLLERS[1],
            &Plates {
                laptop: Plate { x: 1.0, y: 0.07, width_px: 124.0, rows: 0 },
                phone: Plate { x: 1.0, y: 0.0, width_px: 68.0, rows: 0 },
            },
        ),
        alone(
            CACHES[0],
            &Plates {
                laptop: Plate { x: 0.0, y: 0.46, width_px: 200.0, rows: 1 },
                phone: Plate { x: 0.0, y: 0.52, width_px: 146.0, rows: 1 },
            },
        ),
        alone(
            CACHES[1],
            &Plates {
                laptop: Plate { x: 1.0, y: 0.46, width_px: 200.0, rows: 1 },
                phone: Plate { x: 1.0, y: 0.52, width_px: 146.0, rows: 1 },
            },
        ),
        Zone::of(Form::Line, hosts)
            .on_laptop(Spot::on_stage().x(0.1..=0.9).y(1.0).box_width_px(190.0).box_rows(2))
            .on_phone(Spot::on_stage().x(0.0..=1.0).y(1.0).box_width_px(114.0).box_rows(2)),
    ]
}

/// A row of plates, or a grid of dots for more than `NAMED_MAX` workers.
fn workers(count: u16, lang: Lang) -> Vec<Zone> {
    let all = (0..count).map(NodeId);
    let row = Spot::on_stage().x(0.0..=1.0).y(1.0);
    // On a phone the row reaches into the margins, since "live, unready" needs this width.
    let phone_row = Spot::on_stage().x(-0.042..=1.042).y(1.0).box_width_px(93.0).box_rows(2).stacked();
    match count {
        ..NAMED_MAX => {
            vec![Zone::of(Form::Line, all).on_laptop(row.box_width_px(210.0).box_rows(2)).on_phone(phone_row)]
        }
        NAMED_MAX => vec![
            Zone::of(Form::Line, all).on_laptop(row.box_width_px(180.0).box_rows(2)).on_phone(row.box_width_px(66.0)),
        ],
        _ => vec![
            Zone::of(Form::Grid, all)
                .on_laptop(Spot::on_stage().x(0.05..=0.95).y(0.8..=0.97))
                .on_phone(Spot::on_stage().x(0.03..=0.97).y(0.72..=0.97))
                .captioned(lang.pick("Workers", "工作进程")),
        ],
    }
}
