//! The sentence that says, after a fault, what the bank can still do. K is the keeper, which leads recoveries, and D is
//! the database.

use crate::CheckpointLesson as This;
use crate::bank::{C1, C2, DATABASE, Sim, is_recovering, latest_money, total};
use crate::protocol::{Disk, FAILING_WRITES, Mode, Variant};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, Writes};
use kit::session::{Outlook, Picture};
use kit::{can_deliver, can_talk, is_awake, is_down};

/// A sentence about what is wrong with a server or its disk.
fn trouble(world: &Sim, id: NodeId, lang: Lang) -> Option<String> {
    let slot = world.slot(id)?;
    let (en, zh) = match slot.writes {
        _ if is_down(world, id) && slot.disk == Disk::default() => {
            (" is down, with an empty disk. ", " 已宕机，磁盘是空的。")
        }
        _ if is_down(world, id) => (" is down, and has lost its memory. ", " 已宕机，内存已丢失。"),
        _ if !is_awake(world, id) => (" is paused. ", " 已暂停。"),
        Writes::Cached(_) => (" can lose confirmed writes in a crash. ", " 崩溃时可能丢失已确认的写入。"),
        _ if slot.lie == FAILING_WRITES => (" cannot write pages, only its log. ", " 写不了数据页，只能写日志。"),
        _ => return None,
    };
    Some(This::name(world, id) + lang.pick(en, zh))
}

fn reachable_clients(world: &Sim) -> usize {
    (C1.0..=C2.0).filter(|id| can_talk(world, DATABASE, NodeId(*id))).count()
}

/// A sentence on whom the database can serve.
fn database_service(world: &Sim, lang: Lang) -> String {
    let reachable = reachable_clients(world);
    if !is_awake(world, DATABASE) {
        say!(lang, "No request can be answered.", "请求都得不到答复。")
    } else if is_recovering(world) {
        say!(lang, "D is recovering from its log, and takes no requests yet.", "D 正在从日志中恢复，暂不受理请求。")
    } else {
        say!(lang, "D can serve {reachable} of 2 clients.", "D 能为 2 个客户端中的 {reachable} 个服务。")
    }
}

/// Names the trouble of one server, if any has some, and then what still works.
pub fn outlook(world: &Sim, lang: Lang) -> Outlook {
    let (bank, keeper) = (world.protocol(), world.protocol().keeper());
    let servers = (0..=keeper.0).map(NodeId);
    let troubled = servers.filter_map(|id| Some((id, trouble(world, id, lang)?)));
    // A server that is not running comes before one with a faulty disk. Without any trouble, `cause` is empty.
    let (node, cause) = troubled.min_by_key(|(id, _)| is_awake(world, *id)).unwrap_or((keeper, String::new()));
    if bank.mode == Mode::Wal {
        let has_client = reachable_clients(world) > 0;
        let outlook = Outlook::new(Some(node), cause + &database_service(world, lang));
        return outlook.promising_if(has_client && !is_recovering(world)).denying_if(!has_client);
    }
    let (mut open, mut all) = (0, 0);
    for from in bank.process_ids() {
        for to in bank.process_ids().filter(|to| bank.has_channel(from, *to)) {
            (open, all) = (open + u32::from(can_deliver(world, from, to)), all + 1);
        }
    }
    let (reachable, count) = (bank.process_ids().filter(|id| can_talk(world, keeper, *id)).count(), bank.processes);
    let (sum, initial_total) = (latest_money(world), total(world));
    // Double-counted money is reported only after a single crash. With more faults, whom K reaches matters more.
    let is_only_crash = is_down(world, node) && reachable + 1 == usize::from(count);
    if bank.mode == Mode::Checkpoints && is_only_crash && sum > initial_total {
        return Outlook::new(
            Some(node),
            say!(
                lang,
                "{cause}The latest states hold {sum} coins, not {initial_total}: a forgotten payment counts twice.",
                "{cause}最新的状态共有 {sum} 枚，而不是 {initial_total} 枚：被忘记的付款算了两次。"
            ),
        );
    }
    // A snapshot needs every process's report to reach K, and a marker to cross every channel.
    let can_record = bank.process_ids().all(|id| can_deliver(world, id, keeper))
        && (open == all || bank.variants.has(Variant::NoMarkers));
    let can_recover = reachable == usize::from(count);
    let can_save = can_record || bank.mode == Mode::Checkpoints;
    let (en, zh) = match (can_recover, can_save) {
        (true, true) => ("enough for a recovery", "足以完成恢复"),
        (true, false) => ("but no new snapshot can finish", "但新的快照无法完成"),
        (false, true) => ("so no new recovery can finish", "新的恢复无法完成"),
        (false, false) => ("so no new snapshot or recovery can finish", "新的快照和恢复都无法完成"),
    };
    let consequence = lang.pick(en, zh);
    Outlook::new(
        Some(node),
        match cause.is_empty() {
            true => say!(
                lang,
                "{open} of {all} channels are open. K is in touch with {reachable} of {count} processes, {consequence}.",
                "{open}/{all} 条信道畅通。K 与 {reachable}/{count} 个进程互通，{consequence}。"
            ),
            false if !is_awake(world, keeper) => say!(
                lang,
                "{cause}K is not running and hears no process, {consequence}.",
                "{cause}K 没有运行，收不到进程的消息，{consequence}。"
            ),
            false => say!(
                lang,
                "{cause}K is in touch with {reachable} of {count} processes, {consequence}.",
                "{cause}K 与 {reachable}/{count} 个进程互通，{consequence}。"
            ),
        },
    )
}

/// The caption for one side of a partition.
pub fn side(world: &Sim, nodes: &[NodeId], lang: Lang) -> Option<String> {
    let bank = world.protocol();
    let (reachable, all) = (bank.process_ids().filter(|id| nodes.contains(id)).count(), bank.processes);
    match (bank.mode, nodes.contains(&bank.keeper())) {
        (Mode::Wal, has_database) => (!has_database).then(|| say!(lang, "no D: no answers", "没有 D：得不到答复")),
        (_, true) => Some(say!(lang, "K and {reachable} of {all} processes", "K 和 {reachable}/{all} 个进程")),
        (_, false) => (reachable > 0).then(|| say!(lang, "no K: cannot recover", "没有 K：无法恢复")),
    }
}
