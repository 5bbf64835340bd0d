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
    let spot = |(x, y, width, rows): Seat| Spot::new([x, y, x, y], width, rows);
    Zone::new(Form::Line, [id], spot(wide), spot(tall))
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
            Zone::new(
                Form::Line,
                (0..STORE.0).map(NodeId),
                Spot::new([0.1, 1.0, 0.9, 1.0], 190.0, 2),
                Spot::new([0.0, 1.0, 1.0, 1.0], 114.0, 2),
            ),
        ],
    }
}

fn workers(count: u16, lang: Lang) -> Vec<Zone> {
    let all = (0..count).map(NodeId);
    let row = |width, rows| Spot::new([0.0, 1.0, 1.0, 1.0], width, rows);
    // On a phone the row reaches into the margins, since "live, unready" needs this width.
    let across = Spot::new([-0.042, 1.0, 1.042, 1.0], 93.0, 2).stacked();
    match count {
        ..NAMED_MAX => vec![Zone::new(Form::Line, all, row(210.0, 2), across)],
        NAMED_MAX => vec![Zone::new(Form::Line, all, row(180.0, 2), row(66.0, 0))],
        _ => vec![
            Zone::new(Form::Grid, all, Spot::dots([0.05, 0.8, 0.95, 0.97]), Spot::dots([0.03, 0.72, 0.97, 0.97]))
                .captioned(lang.pick("Workers", "工作进程")),
        ],
    }
}
