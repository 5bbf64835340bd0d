//! What the plates and the State tab say of each node. A server's plate shows the end of its log.

use super::{colour, name, ranges};
use crate::groups::{World, client, disk};
use crate::protocol::{ADMIN, Account, Action, C1, Client, Disk, Entry, Group, Lock, Node, Op, Reply, Shard, Timer};
use crate::words::{LEADER_TINT, request_label, sequence_chip, short_reply};
use engine::i18n::{Lang, say};
use engine::sim::NodeId;
use kit::scene::{Cell, Fact, Piece, Tint};
use kit::session::NodeFacts;
use kit::{NOBODY, count_as_u32, disk_row, joined, memory_row, timer_arc};
use raft::protocol::{Index, Role, Timer::Election};

/// A plate on a laptop has room for about this many entries.
const ENTRIES_MAX: Index = 3;

pub fn facts(world: &World, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    if let Some(group) = Group::of(id) {
        server_facts(world, id, group, lang, facts);
        return;
    }
    if let Some(client) = client(world, id) {
        facts.timer(world.slot(id).and_then(|slot| timer_arc(slot, &Timer::Retry)));
        client_facts(client, lang, facts);
    }
    facts.inspect(|| [disk_row("sequence", disk(world, id).sequence.to_string())]);
}

fn client_facts(client: &Client, lang: Lang, facts: &mut NodeFacts) {
    let status = match (client.open, client.ended) {
        (Some(open), _) => Piece::Words(request_label(open.request, lang)),
        (None, Some((_, Some(reply @ (Reply::TooLittle | Reply::Conflict))))) => Piece::Words(short_reply(reply, lang)),
        (None, Some((request, Some(Reply::Balance(balance))))) => {
            Piece::Good(format!("{:?} {balance}", request.account))
        }
        (None, Some((_, Some(reply)))) => Piece::Good(short_reply(reply, lang)),
        (None, Some((_, None))) => Piece::Bad(say!(lang, "gave up", "已放弃")),
        (None, None) => Piece::Words(say!(lang, "idle", "空闲")),
    };
    let owner = |account: Account| {
        let group = client.map[account as usize];
        say!(lang, "{account:?} in {group:?}", "{account:?} 在 {group:?} 组")
    };
    facts.show_as(lang.pick("request", "请求"), Fact::new("request", "", vec![status]));
    // The stories move only Max.
    facts.show(Fact::words("map", lang.pick("map", "路由"), owner(Account::Max)));
    facts.inspect(|| {
        let map = joined(Account::ALL.map(owner), lang.pick(", ", "，"));
        [memory_row("map", map), memory_row("queue", client.queue.count().to_string())]
    });
}

fn server_facts(world: &World, id: NodeId, group: Group, lang: Lang, facts: &mut NodeFacts) {
    let disk = disk(world, id);
    let server = world.node(id).and_then(Node::server);
    if let Some(server) = server {
        let role = match server.member.role() {
            Role::Leader => lang.pick("leader", "领导者"),
            Role::Follower => lang.pick("follower", "跟随者"),
            Role::PreCandidate | Role::Candidate => lang.pick("stands", "候选人"),
        };
        facts.role(role).crowned(server.member.leads());
        facts.tint(if server.member.leads() { LEADER_TINT } else { Tint::NEUTRAL });
        facts.timer(world.slot(id).and_then(|slot| timer_arc(slot, &Timer::Raft(Election))));
    }
    facts.show_as("log", Fact::new("log", "", vec![end_of_log(disk, group, lang)]).on_disk());
    let shards = Account::ALL.map(|account| disk.shard(group, account));
    if let Some(sequence) = shards.iter().filter_map(|shard| Some(shard.answered(C1)?.sequence)).max() {
        let (words, tint) = sequence_chip(sequence);
        let value = vec![Piece::Words(name(C1)), Piece::Chip(words, tint), Piece::Words(say!(lang, "done", "已办"))];
        facts.show(Fact::new("answered", "", value).on_disk());
    }
    facts.inspect(|| {
        let mut rows =
            vec![disk_row("term", disk.raft.current_term.to_string()), disk_row("applied", disk.applied.to_string())];
        for ((account, label), shard) in Account::ALL.into_iter().zip(["Ann", "Max", "Zoe"]).zip(&shards) {
            rows.push(disk_row(label, details(account, shard, lang)));
            if let Some(unlogged) = server.map(|it| it.shard(disk, account)).filter(|it| it != shard) {
                rows.push(memory_row(lang.pick("not in the log", "未写入日志"), details(account, &unlogged, lang)));
            }
        }
        rows
    });
}

/// All that the State tab says of a server's copy of a shard.
fn details(account: Account, shard: &Shard, lang: Lang) -> String {
    let mut parts = vec![ranges::summary(account, shard, lang), format!("epoch {}", shard.epoch)];
    parts.extend(shard.lock.map(|lock| match lock {
        Lock::Prepared { payer, amount, .. } => {
            say!(lang, "prepared for {amount} from {payer:?}", "已准备接收 {payer:?} 的 {amount}")
        }
        Lock::Paying(transfer) => {
            let decision = match transfer.decision {
                None => lang.pick("undecided", "未决"),
                Some(true) => lang.pick("committed", "已提交"),
                Some(false) => lang.pick("aborted", "已中止"),
            };
            let (amount, payee) = (transfer.amount, transfer.payee);
            say!(lang, "pays {amount} to {payee:?} ({decision})", "向 {payee:?} 支付 {amount}（{decision}）")
        }
    }));
    for client in [C1, ADMIN] {
        parts.extend(shard.answered(client).map(|last| format!("answered {} #{}", name(client), last.sequence)));
    }
    parts.retain(|part| !part.is_empty());
    parts.join(lang.pick("; ", "；"))
}

/// The last entries. No-ops and the groups' idle repeats are left off the end, or they would hide the entry that matters.
fn end_of_log(disk: &Disk, group: Group, lang: Lang) -> Piece {
    let log = &disk.raft.log;
    let matters = |index, entry: Entry| matches!(entry.op, Op::Request { .. }) || !disk.was_idle(index);
    let last = log.numbered().rfind(|(index, logged)| logged.command.is_some_and(|entry| matters(*index, entry)));
    let Some((last, _)) = last else { return Piece::Words(NOBODY.to_owned()) };
    let before = last.saturating_sub(ENTRIES_MAX);
    let cell = |index| {
        let entry = log.get(index)?.command;
        let mut label = entry.map_or_else(|| say!(lang, "empty entry", "空条目"), |entry| entry_label(entry, lang));
        let is_change = entry.is_some_and(|it| !matches!(it.op, Op::Request { action: Action::Read, .. }));
        let is_idle = is_change && disk.was_idle(index);
        if is_idle {
            label += " ×";
        }
        let tint = if is_idle || entry.is_none() { Tint::NEUTRAL } else { colour(group) };
        Some(Cell { label, tint, solid: index <= disk.applied })
    };
    Piece::Cells((before + 1..=last).filter_map(cell).collect(), count_as_u32(before as usize))
}

/// An entry, by what it asks of its shard.
fn entry_label(Entry { account, op }: Entry, lang: Lang) -> String {
    kit::phrases! { lang, match op {
        Op::Request { action: Action::Read, .. } => say("read {account:?}", "读 {account:?}"),
        Op::Request { action: Action::Deposit(amount), .. } => say("deposit {amount}", "存入 {amount}"),
        Op::Request { action: Action::Transfer { amount, .. }, .. } => say("begin {amount}", "开始转 {amount}"),
        Op::Request { action: Action::Move(_), .. } => say("freeze {account:?}", "冻结 {account:?}"),
        Op::Install(_) => say("receive {account:?}", "接收 {account:?}"),
        Op::Installed { .. } => say("delete {account:?}", "删除 {account:?}"),
        Op::Prepare { amount, .. } => say("prepare {amount}", "准备 {amount}"),
        Op::Vote { is_yes: true, .. } => say("decide: yes", "决定：提交"),
        Op::Vote { is_yes: false, .. } => say("decide: no", "决定：中止"),
        Op::Outcome { commits: true, .. } => say("commit", "提交"),
        Op::Outcome { commits: false, .. } => say("abort", "中止"),
        Op::Done { .. } => say("unlock {account:?}", "解锁 {account:?}"),
    } }
}
