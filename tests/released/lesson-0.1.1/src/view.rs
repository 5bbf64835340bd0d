//! The picture: two nodes side by side.

use super::ReleasedLesson;
use crate::protocol::{RECEIVER, Released, SENDER, Tell};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::scene::{Glance, Glyph, NodeKind, Pictogram, Point, Shape, Tint};
use kit::session::{NodeView, Params, Picture, Place};
use kit::{blank, placed, row};

impl Picture for ReleasedLesson {
    type Memo = ();

    fn places(_: &Params) -> Vec<Place> {
        let points = [200.0, 600.0].map(|x| Point { x, y: 320.0 });
        placed(points.into(), 46.0).collect()
    }
    fn kind(_: &World<Released>, id: NodeId, lang: Lang) -> NodeKind {
        let (pictogram, en, zh) = match id == SENDER {
            true => (Pictogram::Laptop, "Sender", "发送者"),
            false => (Pictogram::Server, "Receiver", "接收者"),
        };
        NodeKind::new(pictogram, lang.pick(en, zh))
    }
    fn name(_: &World<Released>, id: NodeId) -> String {
        if id == SENDER { "A" } else { "B" }.to_owned()
    }
    fn is_server(_: &World<Released>, id: NodeId) -> bool {
        id == RECEIVER
    }
    fn glance(world: &World<Released>, id: NodeId, _: Lang) -> Glance {
        let number = world.slot(id).map_or(0, |slot| slot.disk.number);
        Glance {
            tint: Tint::cycle(number),
            badge: number.to_string(),
            ..blank(Shape::Circle)
        }
    }
    fn inspect(world: &World<Released>, id: NodeId, lang: Lang) -> NodeView {
        let number = world.slot(id).map_or(0, |slot| slot.disk.number);
        let is_receiver = id == RECEIVER;
        NodeView {
            name: Self::name(world, id),
            role: match is_receiver {
                true => say!(lang, "receiver", "接收者"),
                false => say!(lang, "sender", "发送者"),
            },
            rows: vec![row("number", number.to_string(), true)],
        }
    }
    fn glyph(Tell(number): &Tell) -> Glyph {
        Glyph {
            letters: "N",
            shape: Shape::Circle,
            tint: Tint::cycle(*number),
        }
    }
}
