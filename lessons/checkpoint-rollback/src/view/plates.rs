//! The stage in words: where the nodes stand, and what their plates say.

use super::MONEY;
use crate::bank::{DATABASE, P1, P2, Sim, money, newest, process, recorded, store, total};
use crate::protocol::{Bank, Mode, Node, Part};
use crate::{CheckpointLesson as This, backdrop};
use engine::i18n::{Lang, say};
use engine::sim::NodeId;
use kit::joined;
use kit::scene::{Fact, Form, Piece, Spot, Zone};
use kit::session::{NodeFacts, Wording};

/// The backdrop has the right of a wide stage, and the bottom of a tall one.
pub fn zones(bank: &Bank) -> Vec<Zone> {
    let at = |x, y, width, rows| Spot::on_stage().x(x).y(y).box_width_px(width).box_rows(rows);
    let one = |id, wide, tall| Zone::of(Form::Line, [id]).on_laptop(wide).on_phone(tall);
    let all = |form, wide, tall| Zone::of(form, bank.process_ids()).on_laptop(wide).on_phone(tall);
    let ground = |left, top| {
        Zone::of(Form::Backdrop(backdrop::area(bank.mode)), [])
            .on_laptop(Spot::on_stage().x(left..=0.99).y(0.02..=0.98))
            .on_phone(Spot::on_stage().x(0.0..=1.0).y(top..=1.0))
    };
    let (keeper, client, p3) = (bank.keeper(), NodeId(bank.keeper().0 + 1), NodeId(2));
    let mut zones = match (bank.mode, bank.processes) {
        (Mode::Wal, _) => vec![
            ground(0.4, 0.26),
            one(DATABASE, at(0.115, 1.0, 220.0, 2).large(), at(0.0, 0.0, 140.0, 1)),
            Zone::of(Form::Line, [client, NodeId(2)])
                .on_laptop(Spot::on_stage().x(0.0..=0.24).y(0.0).box_width_px(165.0).box_rows(2))
                .on_phone(Spot::on_stage().x(0.77..=1.0).y(0.0).box_width_px(60.0)),
        ],
        (Mode::Checkpoints, count) => vec![
            ground(0.41, 0.48),
            one(keeper, at(0.27, 0.0, 150.0, 1), at(1.0, 0.4 * f64::from(count < 4), 110.0, 0)),
            one(client, at(0.0, 0.0, 110.0, 0), at(0.0, 0.4 * f64::from(count < 4), 80.0, 0)).aside(),
        ],
        // The channel from P1 to P2 spans the stage, so that a payment has room behind the marker.
        (Mode::Snapshots, 2 | 3) => vec![
            one(P1, at(0.0, 0.0, 190.0, 3), at(0.0, 0.0, 140.0, 2)),
            one(P2, at(1.0, 0.0, 190.0, 3), at(0.0, 1.0, 140.0, 2)),
            one(keeper, at(0.06, 1.0, 250.0, 3), at(1.0, 1.0, 164.0, 3)),
            one(client, at(1.0, 1.0, 130.0, 0), at(1.0, 0.5, 62.0, 0)).aside(),
        ],
        (Mode::Snapshots, _) => vec![
            all(
                Form::Ring,
                Spot::on_stage().x(0.0..=0.68).y(0.0..=1.0).box_width_px(170.0).box_rows(3),
                Spot::on_stage().x(0.0..=1.0).y(0.0..=0.62).box_width_px(104.0).box_rows(1),
            ),
            one(keeper, at(1.0, 0.0, 220.0, 3), at(1.0, 1.0, 200.0, 3)),
            one(client, at(1.0, 1.0, 130.0, 0), at(0.0, 1.0, 100.0, 0)).aside(),
        ],
    };
    match (bank.mode, bank.processes) {
        (Mode::Checkpoints, 2 | 3) => zones.extend([
            Zone::of(Form::Line, [P1, P2])
                .on_laptop(Spot::on_stage().x(0.0).y(0.25..=1.0).box_width_px(160.0).box_rows(2))
                .on_phone(Spot::on_stage().x(0.0..=1.0).y(0.0).box_width_px(110.0).box_rows(1)),
            one(p3, at(0.27, 0.72, 160.0, 2), at(0.45, 0.335, 110.0, 1)),
        ]),
        (Mode::Checkpoints, _) => zones.push(all(
            Form::Grid,
            Spot::on_stage().x(0.0..=0.28).y(0.28..=1.0).box_width_px(120.0).box_rows(1),
            Spot::on_stage().x(0.0..=1.0).y(0.21..=0.41).box_width_px(76.0),
        )),
        (Mode::Snapshots, 3) => zones.push(one(p3, at(0.62, 1.0, 190.0, 3), at(1.0, 0.0, 140.0, 2))),
        _ => {}
    }
    // With two processes, the third node is the keeper.
    zones.truncate(if bank.processes == 2 { 4 } else { usize::MAX });
    zones
}

pub fn coins(amount: u32, lang: Lang) -> String {
    match amount {
        1 => say!(lang, "1 coin", "1 枚"),
        _ => say!(lang, "{amount} coins", "{amount} 枚"),
    }
}

/// The payments that these parts have recorded in their channels.
fn caught(parts: &[Part], otherwise: &str, lang: Lang) -> Fact {
    let value = match recorded(parts).1.unsigned_abs() {
        0 => Piece::Words(otherwise.to_owned()),
        amount => Piece::Chip(coins(amount, lang), MONEY),
    };
    Fact::new("transit", lang.pick("in transit", "在途"), vec![value])
}

fn sum(world: &Sim, (held, moving): (i32, i32), lang: Lang) -> Fact {
    let is_right = held + moving == total(world);
    let piece = if is_right { Piece::Good } else { Piece::Bad };
    let value = vec![piece((held + moving).to_string())];
    Fact::new("total", lang.pick("total", "总额"), value)
}

pub fn show(world: &Sim, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let (bank, mut shown) = (world.protocol(), Vec::new());
    let is_alone = bank.mode == Mode::Checkpoints;
    let words = |id, en, zh, value: String| Fact::words(id, lang.pick(en, zh), value);
    match world.node(id) {
        Some(Node::Client(node)) => {
            shown.extend(node.queue.first().map(|it| words("wish", "", "", This::request(it, lang))))
        }
        Some(Node::Database(db)) => {
            shown.extend(money(world).map(|money| sum(world, money, lang)));
            let state =
                if db.recovery.is_none() { lang.pick("open", "开放") } else { lang.pick("closed", "暂停服务") };
            shown.push(words("state", "state", "状态", state.to_owned()));
        }
        Some(Node::Keeper(node)) if is_alone => {
            shown.push(words("orphans", "orphans found", "孤儿消息", node.orphans.to_string()))
        }
        _ if id == bank.keeper() && bank.mode == Mode::Snapshots => shown = snapshot(world, lang),
        _ => {}
    }
    if let Some(node) = process(world, id) {
        shown.push(words("balance", "balance", "余额", node.state.balance.to_string()));
        if !is_alone {
            shown.extend(recording(world, id, lang));
        }
    }
    let saved = world.slots()[id.index()].disk.checkpoints.last();
    shown.extend(saved.map(|state| words("saved", "checkpoint", "检查点", state.balance.to_string()).on_disk()));
    for fact in shown {
        facts.show(fact);
    }
}

/// What a process has put into the latest snapshot.
fn recording(world: &Sim, id: NodeId, lang: Lang) -> Vec<Fact> {
    let (disk, index) = (store(world), newest(world));
    let open = process(world, id).and_then(|node| node.recordings.last());
    let stored = disk.line.get(id.index()).or(disk.part(id, index));
    let mut parts = [open.map(|open| &open.part), disk.part(id, index), stored].into_iter().flatten();
    let label = lang.pick("recorded", "已记录");
    let Some(part) = parts.find(|part| index > 0 && part.state.index == index) else {
        return vec![Fact::words("recorded", label, lang.pick("not yet", "尚无"))];
    };
    let otherwise = match open {
        Some(open) if !open.is_finished => lang.pick("recording", "记录中"),
        _ => lang.pick("none", "无"),
    };
    vec![
        Fact::words("recorded", label, part.state.balance.to_string()),
        caught(core::slice::from_ref(part), otherwise, lang),
    ]
}

/// The keeper's latest complete snapshot.
fn snapshot(world: &Sim, lang: Lang) -> Vec<Fact> {
    let (line, label) = (&store(world).line, lang.pick("snapshot", "快照"));
    if store(world).complete() == 0 {
        let (held, moving) = (lang.pick("all balances", "所有余额"), lang.pick("coins in transit", "在途的付款"));
        return vec![
            Fact::words("snapshot", label, lang.pick("none yet", "尚无")).on_disk(),
            Fact::words("needs", lang.pick("needs", "需要记下"), held),
            Fact::words("transit", lang.pick("and", "以及"), moving),
        ];
    }
    let balances = match line.len() {
        ..=3 => joined(line.iter().map(|part| part.state.balance.to_string()), "+"),
        _ => recorded(line).0.to_string(),
    };
    let has_orphan = line.iter().enumerate().any(|(from, sender)| {
        let mut pairs = line.iter().zip(sender.state.sent);
        pairs.any(|(receiver, sent)| receiver.state.received[from] > sent)
    });
    let (held, moving) = recorded(line);
    let mut verdict = sum(world, (held, moving), lang);
    if !has_orphan && held + moving == total(world) {
        let words = say!(lang, "{}, consistent", "{}，一致", held + moving);
        verdict.value = vec![Piece::Good(words)];
    }
    vec![
        Fact::words("snapshot", label, balances).on_disk(),
        caught(line, lang.pick("none", "无"), lang).on_disk(),
        verdict.on_disk(),
    ]
}
