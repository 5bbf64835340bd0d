//! Where the servers, the view service and the clients stand, and the facts on their plates.
//!
//! A *view* is a numbered list of servers, whose first is the primary or the head of the chain. On a server's disk,
//! `seen` is the newest view that it knows, and `sync` the number of the view whose log it holds, or 0 for none.
//! The view service is the `keeper` node; as a `witness`, it keeps a copy of the log too. A `Spot`'s `x` and `y` are
//! fractions of the stage.

use super::{badge, colour, keeper_rows, listed, replica_rows, role};
use crate::PrimaryBackupLesson;
use crate::protocol::{Disk, Mode, PrimaryBackup, Record, Replica, Store, Timer, Variant, Wait};
use crate::store::replica;
use engine::i18n::{Lang, say};
use engine::protocols::client::Client;
use engine::protocols::register::Command;
use engine::protocols::served::Timer as AnyTimer;
use engine::sim::{NodeId, Slot, World};
use kit::register::{self, fitted, short};
use kit::scene::{Cell, Fact, Form, Piece, Spot, Tint, Zone};
use kit::session::{NodeFacts, Picture};
use kit::{count_as_u32, is_down, timer_arc};

/// How many cells of a log a plate has at most: the last.
const CELLS_MAX: usize = 7;
/// The colour of a write, in a log and on its way.
pub const WRITE: Tint = Tint(7);

/// Two servers stand one above the other, between the clients and the view service. More stand in a row.
pub fn zones(store: &Store) -> Vec<Zone> {
    let is_pair = store.server.replicas == 2;
    let keeper_plate_rows = 2 + u8::from(store.server.witness);
    // Two clients stand under the middle of a chain, so that their messages to its head and tail are easy to follow.
    let inset = if store.client_ids().count() > 2 { 0.2 } else { 0.35 };
    let [keeper, servers, clients] = match is_pair {
        true => [
            Spot::on_stage().x(1.0).y(0.5).box_width_px(256.0).box_rows(keeper_plate_rows),
            Spot::on_stage().x(0.47).y(0.0..=1.0).box_width_px(210.0).box_rows(3),
            Spot::on_stage().x(0.0).y(0.15..=0.85).box_width_px(160.0).box_rows(1),
        ],
        false => [
            Spot::on_stage().x(0.5).y(0.0).box_width_px(290.0).box_rows(keeper_plate_rows),
            Spot::on_stage().x(0.0..=1.0).y(0.46).box_width_px(184.0).box_rows(2),
            Spot::on_stage().x(inset..=1.0 - inset).y(1.0).box_width_px(180.0).box_rows(1),
        ],
    };
    vec![
        Zone::of(Form::Line, [store.server.keeper()])
            .on_laptop(keeper)
            .on_phone(Spot::on_stage().x(0.5).y(0.0).box_width_px(270.0).box_rows(2)),
        Zone::of(Form::Line, store.server.replica_ids()).on_laptop(servers).on_phone(
            Spot::on_stage().x(0.0..=1.0).y(0.55).box_width_px(if is_pair { 140.0 } else { 112.0 }).box_rows(2),
        ),
        Zone::of(Form::Line, store.client_ids())
            .on_laptop(clients)
            .on_phone(Spot::on_stage().x(0.0..=1.0).y(1.0).box_width_px(140.0).box_rows(1)),
    ]
}

pub fn tint(command: Command) -> Tint {
    match command {
        Command::Get { .. } => Tint::NEUTRAL,
        _ => WRITE,
    }
}

fn view_chip(view: u64, lang: Lang) -> Piece {
    match view {
        0 => Piece::Words(say!(lang, "no view", "尚无视图")),
        _ => Piece::Chip(badge(view, lang), colour(view)),
    }
}

pub fn facts(world: &World<Store>, id: NodeId, lang: Lang, node: &mut NodeFacts) {
    let Some(slot) = world.slot(id) else { return };
    let (server, disk) = (&world.protocol().server, &slot.disk.server);
    if id == server.keeper() {
        keeper_facts(world, slot, lang, node);
        node.inspect(|| keeper_rows(world, slot, lang));
        return;
    }
    if !world.protocol().is_server(id) {
        let client = slot.node.as_ref().and_then(|node| node.client());
        if let Some(client) = client {
            node.show(client_fact(client, lang));
        }
        let name = |id| PrimaryBackupLesson::name(world, id);
        node.timer(timer_arc(slot, &AnyTimer::Retry));
        node.inspect(|| register::client_rows(slot.disk.sequence, client, name, lang));
        return;
    }
    let (running, mut log) = (replica(world, id), log(disk, lang));
    log.durable = !server.variants.has(Variant::ForgetsAndLeads);
    node.show(log).inspect(|| replica_rows(disk, running, lang));
    if let Some(running) = running {
        let state = state(server, running, disk, lang);
        node.show(Fact::new("state", "", vec![state]));
        node.role(role(world, id, &disk.seen, lang));
        node.tint(colour(disk.seen.number));
        node.crowned(running.serves.is_some());
    }
    let mut view = Fact::new("view", "", vec![view_chip(disk.seen.number, lang)]);
    view.durable = !server.forgets_view;
    if view.durable || slot.node.is_some() {
        node.show(view);
    }
    // Only the server that answers reads holds a lease.
    if let Some(running) = running.filter(|_| server.reader(&disk.seen) == Some(id)) {
        let lease = match slot.clock.monotonic(world.now()).0 < running.lease_until_us {
            true => Piece::Good(say!(lang, "valid", "有效")),
            false => Piece::Words(say!(lang, "none", "无")),
        };
        node.show(Fact::new("lease", lang.pick("lease", "租约"), vec![lease]));
    }
}

fn log(disk: &Disk, lang: Lang) -> Fact {
    let hidden = disk.log.len().saturating_sub(CELLS_MAX);
    let cell = |record: &Record| Cell {
        label: match record.asked.command {
            read @ Command::Get { .. } => register::request(&read, lang),
            write => fitted(short(write)),
        },
        tint: tint(record.asked.command),
        solid: true,
    };
    let cells: Vec<Cell> = disk.log.iter().skip(hidden).map(cell).collect();
    let value = match cells.is_empty() {
        true => Piece::Words(say!(lang, "empty", "空")),
        false => Piece::Cells(cells, count_as_u32(hidden)),
    };
    Fact::new("log", lang.pick("log", "日志"), vec![value]).on_disk()
}

/// What a server knows of the other copies of its log.
fn state(server: &PrimaryBackup, node: &Replica, disk: &Disk, lang: Lang) -> Piece {
    let answers_early = server.wait == Wait::None || server.variants.has(Variant::AckEarly);
    let lacks_an_ack =
        || disk.seen.members.iter().skip(1).any(|id| node.held.get(id).is_none_or(|held| *held < disk.last()));
    let took_majority = server.variants.has(Variant::MajorityEnough) && lacks_an_ack();
    let lacks_log_of_view = disk.seen.members.is_empty() || disk.sync != disk.seen.number;
    let stopped_waiting_for_backups = node.waived == disk.last();
    let (en, zh) = if lacks_log_of_view {
        ("not ready", "尚未就绪")
    } else if node.committed < disk.last() {
        ("not safe yet", "还不安全")
    } else if disk.seen.members.len() == 1 {
        ("no backup", "没有备份")
    } else if disk.log.is_empty() {
        ("ready", "已就绪")
    } else if node.serves.is_some() && (answers_early || stopped_waiting_for_backups || took_majority) {
        ("did not wait", "没有等备份")
    } else if node.serves.is_none() && server.mode != Mode::Chain {
        // A backup knows neither of newer writes, nor whether the primary has waited for the other backups.
        ("stored", "已保存")
    } else {
        return Piece::Good(say!(lang, "all have it", "大家都有了"));
    };
    Piece::Words(lang.pick(en, zh).to_owned())
}

fn keeper_facts(world: &World<Store>, slot: &Slot<Store>, lang: Lang, node: &mut NodeFacts) {
    let (server, disk) = (&world.protocol().server, &slot.disk.server);
    let view = &disk.book.view;
    let is_chain = server.mode == Mode::Chain;
    let members = listed(&view.members, if is_chain { "→" } else { ", " });
    let value = vec![view_chip(view.number, lang), Piece::Words(members)];
    node.show(Fact::new("view", "", value).on_disk());
    node.tint(colour(view.number));
    if let Some(keeper) = slot.node.as_ref().and_then(|node| node.server()?.keeper()) {
        // A server's timeout is shown only if it is down or two heartbeats late.
        let overdue = keeper.heard.iter().find_map(|id| {
            let timer = timer_arc(slot, &AnyTimer::Server(Timer::Dead(*id)))?;
            let is_late = world.now() > timer.armed_at + server.ping_interval + server.ping_interval;
            (is_late || is_down(world, *id)).then_some((*id, timer))
        });
        let unheard = server.replica_ids().filter(|id| !keeper.heard.contains(id));
        let unheard: Vec<NodeId> = unheard.collect();
        let silent = lang.pick("no heartbeat from", "收不到心跳");
        let (label, value) = match overdue {
            Some((id, timer)) => (silent, vec![Piece::Words(format!("S{id}")), Piece::Timer(timer)]),
            // Until view 2, a server is not called silent: its first heartbeat may still be on its way.
            None if !unheard.is_empty() && view.number > 1 => (silent, vec![Piece::Bad(listed(&unheard, " "))]),
            None => (lang.pick("heartbeats from", "收到心跳"), vec![Piece::Words(listed(&keeper.heard, " "))]),
        };
        node.show(Fact::new("heard", label, value));
    }
    if server.witness {
        node.show(log(disk, lang));
    }
}

fn client_fact(client: &Client, lang: Lang) -> Fact {
    let (label, value) = match (client.waiting.map(|it| it.command), client.seen) {
        (Some(Command::Get { key }), _) => (lang.pick("is reading", "正在读取"), Piece::Words(key.to_string())),
        (Some(command), _) => (lang.pick("is writing", "正在写入"), Piece::Chip(short(command), WRITE)),
        (None, Some(value)) => (lang.pick("last value", "最近的值"), Piece::Words(value.to_string())),
        (None, None) => ("", Piece::Words(say!(lang, "idle", "空闲"))),
    };
    Fact::new("errand", label, vec![value])
}
