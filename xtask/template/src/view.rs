//! The picture: two nodes, and the number that each keeps.

use super::MyProtocolLesson;
use crate::protocol::{MyProtocol, RECEIVER, SENDER, Tell};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::scene::{
    Capsule, Fact, Form, Glance, Glyph, NodeKind, Pictogram, Point, Shape, Spot, Tint, Zone,
};
use kit::session::{NodeView, Params, Picture, Place};
use kit::{blank, placed, row};

impl Picture for MyProtocolLesson {
    type Memo = ();

    fn places(_: &Params) -> Vec<Place> {
        let points = [200.0, 600.0].map(|x| Point { x, y: 320.0 });
        placed(points.into(), 46.0).collect()
    }
    fn zones(_: &Params, _: Lang) -> Vec<Zone> {
        // The corners are shares of the stage: left, top, right, bottom.
        let wide = Spot::new([0.0, 0.05, 1.0, 0.95], 250.0, 2).large();
        let tall = Spot::new([0.0, 0.0, 1.0, 1.0], 190.0, 2).large();
        vec![Zone::new(Form::Line, [SENDER, RECEIVER], wide, tall)]
    }
    fn facts(world: &World<MyProtocol>, id: NodeId, lang: Lang) -> Option<Vec<Fact>> {
        let disk = &world.slot(id)?.disk;
        let fact = |name, label, value: u64| Fact::words(name, label, value.to_string()).on_disk();
        Some(match id == SENDER {
            true => vec![fact(
                "number",
                lang.pick("last told", "已发送"),
                disk.number,
            )],
            false => vec![
                fact("number", lang.pick("highest", "最大数字"), disk.number),
                fact("taken", lang.pick("taken", "已接收"), disk.taken),
            ],
        })
    }
    fn capsule(Tell(number): &Tell, lang: Lang) -> Option<Capsule> {
        let capsule = Capsule::new(lang.pick("number", "数字"));
        Some(capsule.carrying(number.to_string(), Tint::cycle(*number)))
    }
    fn kind(_: &World<MyProtocol>, id: NodeId, lang: Lang) -> NodeKind {
        let (pictogram, en, zh) = match id == SENDER {
            true => (Pictogram::Laptop, "Sender", "发送者"),
            false => (Pictogram::Server, "Receiver", "接收者"),
        };
        NodeKind::new(pictogram, lang.pick(en, zh))
    }
    fn name(_: &World<MyProtocol>, id: NodeId) -> String {
        if id == SENDER { "A" } else { "B" }.to_owned()
    }
    fn is_server(_: &World<MyProtocol>, id: NodeId) -> bool {
        id == RECEIVER
    }
    fn glance(world: &World<MyProtocol>, id: NodeId, _: Lang) -> Glance {
        let number = world.slot(id).map_or(0, |slot| slot.disk.number);
        Glance {
            tint: Tint::cycle(number),
            badge: number.to_string(),
            ..blank(Shape::Circle)
        }
    }
    fn inspect(world: &World<MyProtocol>, id: NodeId, lang: Lang) -> NodeView {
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
