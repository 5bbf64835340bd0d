//! Where the nodes stand in each of the three modes, and the facts on their plates. A spot's x and y are fractions of
//! the stage. The keeper collects snapshots: each process sends it a part, with the balance that it has recorded and
//! the payments that were in transit to it. The parts of a complete snapshot are the keeper's `line`.

use super::MONEY;
use crate::bank::{
    C1, C2, DATABASE, P1, P2, Sim, money, newest_snapshot, only_client, process, recorded, store, total,
};
use crate::protocol::{Bank, Mode, Node, Part};
use crate::{CheckpointLesson as This, backdrop};
use engine::i18n::{Lang, say};
use engine::sim::NodeId;
use kit::joined;
use kit::scene::{Fact, Form, Piece, Spot, Zone};
use kit::session::{NodeFacts, Wording};

const P3: NodeId = NodeId(2);

/// The backdrop, if there is one, is on the right on a laptop, and at the bottom on a phone.
pub fn zones(bank: &Bank) -> Vec<Zone> {
    match bank.mode {
        Mode::Wal => database_zones(bank),
        Mode::Checkpoints => checkpoint_zones(bank),
        Mode::Snapshots => snapshot_zones(bank),
    }
}

fn database_zones(bank: &Bank) -> Vec<Zone> {
    let clients = [C1, C2];
    vec![
        Zone::of(Form::Backdrop(backdrop::area(bank.mode)), [])
            .on_laptop(Spot::on_stage().x(0.4..=0.99).y(0.02..=0.98))
            .on_phone(Spot::on_stage().x(0.0..=1.0).y(0.26..=1.0)),
        Zone::of(Form::Line, [DATABASE])
            .on_laptop(Spot::on_stage().x(0.115).y(1.0).box_width_px(220.0).box_rows(2).large())
            .on_phone(Spot::on_stage().x(0.0).y(0.0).box_width_px(140.0).box_rows(1)),
        Zone::of(Form::Line, clients)
            .on_laptop(Spot::on_stage().x(0.0..=0.24).y(0.0).box_width_px(165.0).box_rows(2))
            .on_phone(Spot::on_stage().x(0.77..=1.0).y(0.0).box_width_px(60.0)),
    ]
}

fn checkpoint_zones(bank: &Bank) -> Vec<Zone> {
    let (keeper, client) = (bank.keeper(), only_client(bank));
    let phone_y = if bank.processes < 4 { 0.4 } else { 0.0 };
    let mut zones = vec![
        Zone::of(Form::Backdrop(backdrop::area(bank.mode)), [])
            .on_laptop(Spot::on_stage().x(0.41..=0.99).y(0.02..=0.98))
            .on_phone(Spot::on_stage().x(0.0..=1.0).y(0.48..=1.0)),
        Zone::of(Form::Line, [keeper])
            .on_laptop(Spot::on_stage().x(0.27).y(0.0).box_width_px(150.0).box_rows(1))
            .on_phone(Spot::on_stage().x(1.0).y(phone_y).box_width_px(110.0)),
        Zone::of(Form::Line, [client])
            .on_laptop(Spot::on_stage().x(0.0).y(0.0).box_width_px(110.0))
            .on_phone(Spot::on_stage().x(0.0).y(phone_y).box_width_px(80.0))
            .aside(),
        match bank.processes {
            2 | 3 => Zone::of(Form::Line, [P1, P2])
                .on_laptop(Spot::on_stage().x(0.0).y(0.25..=1.0).box_width_px(160.0).box_rows(2))
                .on_phone(Spot::on_stage().x(0.0..=1.0).y(0.0).box_width_px(110.0).box_rows(1)),
            _ => Zone::of(Form::Grid, bank.process_ids())
                .on_laptop(Spot::on_stage().x(0.0..=0.28).y(0.28..=1.0).box_width_px(120.0).box_rows(1))
                .on_phone(Spot::on_stage().x(0.0..=1.0).y(0.21..=0.41).box_width_px(76.0)),
        },
    ];
    if bank.processes == 3 {
        zones.push(
            Zone::of(Form::Line, [P3])
                .on_laptop(Spot::on_stage().x(0.27).y(0.72).box_width_px(160.0).box_rows(2))
                .on_phone(Spot::on_stage().x(0.45).y(0.335).box_width_px(110.0).box_rows(1)),
        );
    }
    zones
}

fn snapshot_zones(bank: &Bank) -> Vec<Zone> {
    let (keeper, client) = (bank.keeper(), only_client(bank));
    if !matches!(bank.processes, 2 | 3) {
        return vec![
            Zone::of(Form::Ring, bank.process_ids())
                .on_laptop(Spot::on_stage().x(0.0..=0.68).y(0.0..=1.0).box_width_px(170.0).box_rows(3))
                .on_phone(Spot::on_stage().x(0.0..=1.0).y(0.0..=0.62).box_width_px(104.0).box_rows(1)),
            Zone::of(Form::Line, [keeper])
                .on_laptop(Spot::on_stage().x(1.0).y(0.0).box_width_px(220.0).box_rows(3))
                .on_phone(Spot::on_stage().x(1.0).y(1.0).box_width_px(200.0).box_rows(3)),
            Zone::of(Form::Line, [client])
                .on_laptop(Spot::on_stage().x(1.0).y(1.0).box_width_px(130.0))
                .on_phone(Spot::on_stage().x(0.0).y(1.0).box_width_px(100.0))
                .aside(),
        ];
    }
    let laptop = Spot::on_stage().box_width_px(190.0).box_rows(3);
    let phone = Spot::on_stage().box_width_px(140.0).box_rows(2);
    // The channel from P1 to P2 spans the stage, so that a payment has room behind the marker.
    let mut zones = vec![
        Zone::of(Form::Line, [P1]).on_laptop(laptop.x(0.0).y(0.0)).on_phone(phone.x(0.0).y(0.0)),
        Zone::of(Form::Line, [P2]).on_laptop(laptop.x(1.0).y(0.0)).on_phone(phone.x(0.0).y(1.0)),
        Zone::of(Form::Line, [keeper])
            .on_laptop(Spot::on_stage().x(0.06).y(1.0).box_width_px(250.0).box_rows(3))
            .on_phone(Spot::on_stage().x(1.0).y(1.0).box_width_px(164.0).box_rows(3)),
        Zone::of(Form::Line, [client])
            .on_laptop(Spot::on_stage().x(1.0).y(1.0).box_width_px(130.0))
            .on_phone(Spot::on_stage().x(1.0).y(0.5).box_width_px(62.0))
            .aside(),
    ];
    if bank.processes == 3 {
        zones.push(Zone::of(Form::Line, [P3]).on_laptop(laptop.x(0.62).y(1.0)).on_phone(phone.x(1.0).y(0.0)));
    }
    zones
}

pub fn coins(amount: u32, lang: Lang) -> String {
    match amount {
        1 => say!(lang, "1 coin", "1 枚"),
        _ => say!(lang, "{amount} coins", "{amount} 枚"),
    }
}

/// The payments that these parts have recorded in their channels.
fn in_transit_fact(parts: &[Part], text_if_none: &str, lang: Lang) -> Fact {
    let (_, moving) = recorded(parts);
    let value = match moving.unsigned_abs() {
        0 => Piece::Words(text_if_none.to_owned()),
        amount => Piece::Chip(coins(amount, lang), MONEY),
    };
    Fact::new("transit", lang.pick("in transit", "在途"), vec![value])
}

fn total_fact(world: &Sim, (held, moving): (i32, i32), lang: Lang) -> Fact {
    let is_right = held + moving == total(world);
    let piece = if is_right { Piece::Good } else { Piece::Bad };
    let value = vec![piece((held + moving).to_string())];
    Fact::new("total", lang.pick("total", "总额"), value)
}

pub fn show(world: &Sim, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let (bank, mut shown) = (world.protocol(), Vec::new());
    let is_uncoordinated = bank.mode == Mode::Checkpoints;
    let words = |id, en, zh, value: String| Fact::words(id, lang.pick(en, zh), value);
    match world.node(id) {
        Some(Node::Client(node)) => {
            shown.extend(node.queue.first().map(|it| words("wish", "", "", This::request(it, lang))))
        }
        Some(Node::Database(db)) => {
            shown.extend(money(world).map(|money| total_fact(world, money, lang)));
            let state =
                if db.recovery.is_none() { lang.pick("open", "开放") } else { lang.pick("closed", "暂停服务") };
            shown.push(words("state", "state", "状态", state.to_owned()));
        }
        Some(Node::Keeper(node)) if is_uncoordinated => {
            shown.push(words("orphans", "orphans found", "孤儿消息", node.orphans.to_string()))
        }
        _ if id == bank.keeper() && bank.mode == Mode::Snapshots => shown = snapshot_facts(world, lang),
        _ => {}
    }
    if let Some(node) = process(world, id) {
        shown.push(words("balance", "balance", "余额", node.state.balance.to_string()));
        if !is_uncoordinated {
            shown.extend(recording_facts(world, id, lang));
        }
    }
    let saved = world.slots()[id.index()].disk.checkpoints.last();
    shown.extend(saved.map(|state| words("saved", "checkpoint", "检查点", state.balance.to_string()).on_disk()));
    for fact in shown {
        facts.show(fact);
    }
}

/// What a process has put into the latest snapshot.
fn recording_facts(world: &Sim, id: NodeId, lang: Lang) -> Vec<Fact> {
    let (disk, index) = (store(world), newest_snapshot(world));
    // The part is still with the process, or has reached the keeper, or is in its line. Snapshots count from 1.
    let open = process(world, id).and_then(|node| node.recordings.last());
    let stored = disk.line.get(id.index()).or(disk.part(id, index));
    let mut parts = [open.map(|open| &open.part), disk.part(id, index), stored].into_iter().flatten();
    let label = lang.pick("recorded", "已记录");
    let Some(part) = parts.find(|part| index > 0 && part.state.index == index) else {
        return vec![Fact::words("recorded", label, lang.pick("not yet", "尚无"))];
    };
    let text_if_none = match open {
        Some(open) if !open.is_finished => lang.pick("recording", "记录中"),
        _ => lang.pick("none", "无"),
    };
    vec![
        Fact::words("recorded", label, part.state.balance.to_string()),
        in_transit_fact(core::slice::from_ref(part), text_if_none, lang),
    ]
}

/// The keeper's latest complete snapshot.
fn snapshot_facts(world: &Sim, lang: Lang) -> Vec<Fact> {
    let (line, label) = (&store(world).line, lang.pick("snapshot", "快照"));
    if store(world).complete() == 0 {
        let (held, moving) = (lang.pick("all balances", "所有余额"), lang.pick("coins in transit", "在途的付款"));
        return vec![
            Fact::words("snapshot", label, lang.pick("none yet", "尚无")).on_disk(),
            Fact::words("needs", lang.pick("needs", "需要记下"), held),
            Fact::words("transit", lang.pick("and", "以及"), moving),
        ];
    }
    let (held, moving) = recorded(line);
    let balances = match line.len() {
        ..=3 => joined(line.iter().map(|part| part.state.balance.to_string()), "+"),
        _ => held.to_string(),
    };
    // An orphan is a payment that the snapshot has as received, but not as sent.
    let has_orphan = line.iter().enumerate().any(|(from, sender)| {
        let mut pairs = line.iter().zip(sender.state.sent);
        pairs.any(|(receiver, sent)| receiver.state.received[from] > sent)
    });
    let mut verdict = total_fact(world, (held, moving), lang);
    if !has_orphan && held + moving == total(world) {
        let words = say!(lang, "{}, consistent", "{}，一致", held + moving);
        verdict.value = vec![Piece::Good(words)];
    }
    vec![
        Fact::words("snapshot", label, balances).on_disk(),
        in_transit_fact(line, lang.pick("none", "无"), lang).on_disk(),
        verdict.on_disk(),
    ]
}
