//! The wording: messages, timers, requests and notes in words.

use super::PrimaryBackupLesson;
use crate::protocol::{Message, Mode, Note, Store, Timer, View};
use crate::view::{WRITE, badge, colour, listed, tint};
use engine::i18n::{Lang, say};
use engine::protocols::register::{Command, Reply};
use engine::protocols::served::{Message as Sent, Note as AnyNote, Timer as AnyTimer};
use engine::sim::{NodeId, World};
use kit::scene::Capsule;
use kit::session::{Handled, MessageRow, NoteRow, Picture, Wanted, Wording};
use kit::{phrases, register};

impl Wording for PrimaryBackupLesson {
    fn export_reply(reply: &Reply) -> Option<kit::session::Returned> {
        register::returned(*reply)
    }
    fn timer(timer: &AnyTimer<Timer>, lang: Lang) -> String {
        phrases! { lang, match timer {
            AnyTimer::Retry => say("client retry timer", "客户端重试定时器"),
            AnyTimer::Next => say("next request timer", "下次请求定时器"),
            AnyTimer::Server(Timer::Ping) => say("heartbeat timer", "心跳定时器"),
            AnyTimer::Server(Timer::Resend) => say("resend timer", "重发定时器"),
            AnyTimer::Server(Timer::Ship) => say("shipment timer", "发送定时器"),
            AnyTimer::Server(Timer::WaitMax(index)) => say("longest wait for record {index}", "第 {index} 条记录的等待上限"),
            AnyTimer::Server(Timer::Dead(id)) => say("silence of S{id}", "S{id} 静默定时器"),
            AnyTimer::Server(Timer::Alone) => say("silence of the primary", "主节点静默定时器"),
        } }
    }
    register::wording!();
    fn handler(world: &World<Store>, node: NodeId, handled: Handled<'_, Store>) -> &'static str {
        let is_keeper = node == world.protocol().server.keeper();
        let is_server = world.protocol().is_server(node);
        match handled {
            Handled::Boot if is_keeper => "boot_keeper",
            Handled::Boot if is_server => "boot_replica",
            Handled::Boot => "client::boot",
            Handled::Message(Sent::Ask { command: Command::Get { .. }, .. }) if world.protocol().server.leases => {
                "leases::read"
            }
            Handled::Message(Sent::Server(Message::Install { .. } | Message::Forward { .. })) if is_keeper => {
                "on_keeper_message"
            }
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
            Handled::Timer(timer) => match timer {
                AnyTimer::Retry => "on_retry",
                AnyTimer::Next => "on_next",
                AnyTimer::Server(Timer::Ping) => "on_ping_timer",
                AnyTimer::Server(Timer::Resend | Timer::Ship) => "supply",
                AnyTimer::Server(Timer::WaitMax(_)) => "on_wait_max",
                AnyTimer::Server(Timer::Dead(_)) => "on_dead",
                AnyTimer::Server(Timer::Alone) => "on_alone",
            },
            Handled::Request(_) if is_server => "on_request",
            Handled::Request(_) => "on_user_request",
        }
    }
}

/// A view as `view 2: S1 S2`.
pub fn described(view: &View, lang: Lang) -> String {
    let (number, members) = (view.number, listed(&view.members, " "));
    say!(lang, "view {number}: {members}", "视图 {number}：{members}")
}

/// What the first server of a view is called.
pub fn first_role(world: &World<Store>, lang: Lang) -> &'static str {
    match world.protocol().server.mode {
        Mode::Pair => lang.pick("primary", "主节点"),
        Mode::Chain => lang.pick("head", "链头"),
    }
}

pub fn message(message: &Sent<Message>, wanted: Wanted) -> MessageRow {
    use {Message::*, Sent::*};
    let lang = wanted.lang();
    let command_badge = |command| (register::short(command), tint(command));
    let view_badge = |view| (badge(view, lang), colour(view));
    let asked = |command| match command {
        Command::Get { .. } => Capsule::new(register::request(&command, lang)),
        _ => Capsule::new(lang.pick("write", "写入")).with_chip(command_badge(command)),
    };
    kit::messages! { wanted, match message {
        Ask { sequence, command } => {
            kind: Client, exchange: Asks, letters: "C", handler: "writes::on_ask",
            label: {asked(*command)},
            description: {register::asked(*sequence, *command, lang)},
        }
        Answer { sequence, reply: reply @ Reply::Value(Some(value)) } => {
            kind: Client, exchange: Answers, letters: "R", handler: "on_reply",
            label: ("found", "读到"), chip: (value.to_string(), WRITE),
            description: {register::answered(*sequence, *reply, lang)},
        }
        Answer { sequence, reply } => {
            kind: Client, exchange: Answers, letters: "R", handler: "on_reply",
            label: {register::reply(*reply, lang)},
            description: {register::answered(*sequence, *reply, lang)},
        }
        Redirect { to: Some(to), .. } => {
            kind: Client, exchange: Answers, letters: "→", handler: "on_redirect",
            label: ("ask S{to}", "请找 S{to}"),
        }
        Redirect { .. } => {
            kind: Client, exchange: Answers, letters: "→", handler: "on_redirect",
            label: ("ask another", "请找别人"),
            description: ("no primary known", "不知道谁是主节点"),
        }
        Server(Relay(read)) => {
            kind: Client, exchange: Asks, letters: "C", handler: "writes::on_ask",
            label: {asked(read.command)},
            description: {register::asked(read.sequence, read.command, lang)},
        }
        Server(Ping { seen: 0, sync: 0 }) => {
            kind: Periodic, exchange: Asks, letters: "P", handler: "on_ping",
            label: ("heartbeat", "心跳"),
            description: ("heartbeat, with an empty disk", "心跳：磁盘是空的"),
        }
        Server(Ping { sync, .. }) => {
            kind: Periodic, exchange: Asks, letters: "P", handler: "on_ping",
            label: ("heartbeat", "心跳"),
            description: ("heartbeat, with the log of view {sync}", "心跳：持有视图 {sync} 的日志"),
        }
        Server(Renew(_, sync, _)) => {
            kind: Periodic, exchange: Asks, letters: "P", handler: "on_keeper_message",
            label: ("heartbeat", "心跳"),
            description: (
                "heartbeat, with the log of view {sync}; asks for a lease",
                "心跳：持有视图 {sync} 的日志；申请租约",
            ),
        }
        Server(Lease(view, _)) => {
            kind: Vote, exchange: Acks, letters: "P", handler: "on_lease",
            label: ("lease", "租约"),
            description: ("lease for reads in view {view}", "视图 {view} 的读租约"),
        }
        Server(Beat(view)) => {
            kind: Periodic, exchange: Asks, letters: "H", handler: "listen",
            label: ("heartbeat", "心跳"),
            description: ("the primary of view {view} is running", "视图 {view} 的主节点在运行"),
        }
        Server(NewDisk(_)) => {
            kind: Control, exchange: Asks, letters: "P", handler: "on_new_disk",
            label: ("new disk", "新磁盘"),
            description: ("heartbeat, with a new disk", "心跳：换了新磁盘"),
        }
        Server(Admit(_, new)) => {
            kind: Control, exchange: Asks, letters: "V", handler: "on_admit",
            label: ("begin", "开始"), chip: view_badge(new.number),
            description: ("the new disk is admitted; it is now view {}", "新磁盘已获接纳；现在是视图 {}", new.number),
        }
        Server(View(new)) => {
            kind: Control, exchange: Asks, letters: "V", handler: "on_view",
            label: ("begin", "开始"), chip: view_badge(new.number),
            description: {described(new, lang)},
        }
        Server(Refuse(new)) => {
            kind: Control, exchange: Answers, letters: "no", handler: "on_refuse",
            label: ("refused:", "拒绝："), chip: view_badge(new.number),
            description: ("refused: it is now view {}", "拒绝：现在是视图 {}", new.number),
        }
        Server(Link(new)) => {
            kind: Control, exchange: Asks, letters: "N?", handler: "on_link",
            label: ("what do you lack?", "你缺什么？"),
            description: ("view {} begins: where does your log end?", "视图 {} 开始：你的日志到哪里为止？", new.number),
        }
        Server(Have(_, last, _)) => {
            kind: Control, exchange: Answers, letters: "N", handler: "on_have",
            label: ("log ends at {last}", "日志到第 {last} 条"),
            description: ("the log ends at record {last}", "日志到第 {last} 条为止"),
        }
        Server(Fix(_, after, records)) => {
            kind: Data, exchange: Asks, letters: "M", handler: "on_fix",
            label: ("catch up", "补齐日志"),
            description: ("missing records after {after}: {}", "第 {after} 条之后缺少的记录：{} 条", records.len()),
        }
        Server(Install { view, log }) => {
            kind: Data, exchange: Asks, letters: "A", handler: "on_install",
            label: ("whole log", "完整的日志"),
            description: ("whole log for view {}: {} records", "视图 {} 的完整日志：{} 条记录", view.number, log.len()),
        }
        Server(Installed { view, .. }) => {
            kind: Data, exchange: Answers, letters: "A+", handler: "on_installed",
            label: ("copied", "已复制"),
            description: ("has the log of view {view}", "已有视图 {view} 的日志"),
        }
        Server(Forward { view, after, records, .. }) => {
            kind: Data, exchange: Asks, letters: "F", handler: "on_forward",
            label: {match records.last() {
                Some(record) => Capsule::new(lang.pick("store", "保存")).with_chip(command_badge(record.asked.command)),
                None => Capsule::new(lang.pick("nothing new", "没有新记录")),
            }},
            description: (
                "{} new records after {after}, view {view}",
                "第 {after} 条之后的 {} 条新记录，视图 {view}",
                records.len(),
            ),
        }
        Server(Ack { view, upto }) => {
            kind: Data, exchange: Answers, letters: "ok", handler: "on_ack",
            label: ("stored", "已保存"),
            description: ("has all records up to {upto}, view {view}", "已写下直到第 {upto} 条的记录，视图 {view}"),
        }
    }}
}

#[rustfmt::skip]
fn announced(world: &World<Store>, View { number, members }: &View, lang: Lang) -> String {
    let what = match &members[..] {
        [] => say!(lang, "with no server until it has restored one", "在恢复出一台服务器之前没有成员"),
        [only] => say!(lang, "with S{only} as its only server", "其中只有 S{only}"),
        all if world.protocol().server.mode == Mode::Chain => say!(lang, "with the chain {}", "链为 {}", listed(all, "→")),
        [first, rest @ ..] => say!(lang, "with S{first} as primary, backed up by {}", "S{first} 为主节点，{} 为备份", listed(rest, ", ")),
    };
    say!(lang, "announces view {number}, {what}", "宣布视图 {number}，{what}")
}

pub fn note(note: &AnyNote<Note>, world: Option<&World<Store>>, lang: Lang) -> NoteRow {
    use {AnyNote::*, Note::*};
    let name = |world, id: &NodeId| PrimaryBackupLesson::name(world, *id);
    kit::notes! { world, lang, match note {
        Server(Decided(new)) => {
            rank: Major, text: {announced(world, new, lang)},
            timeline_mark: Role, history_label: ("new view", "新视图"),
        }
        Server(Confirmed(view)) => {
            rank: Detail, text: ("learns that view {view} has begun to serve", "得知视图 {view} 已开始服务"),
        }
        Server(Silent(id)) => {
            rank: Major,
            text: (
                "stops waiting for a heartbeat from S{id}, and counts it as dead",
                "不再等待 S{id} 的心跳，认定它已失效",
            ),
        }
        Server(Emptied(id)) => {
            rank: Major,
            text: (
                "hears that S{id} has an empty disk, and counts it as dead",
                "得知 S{id} 的磁盘是空的，认定它已失效",
            ),
        }
        Server(Copied(view)) => {
            rank: Minor, text: ("receives a copy of the log for view {view}", "收到视图 {view} 的日志副本"),
            history_label: ("copied", "已复制"), ends_state: true,
        }
        Server(Serves(view)) => {
            rank: Major,
            text: ("begins to serve as the {} of view {view}", "开始担任视图 {view} 的{}", first_role(world, lang)),
            timeline_mark: Role,
            history_label: ("in charge", "开始服务"),
            begins_state: ("acts as {}", "担任{}", first_role(world, lang)),
            tint: colour(*view),
        }
        Server(SteppedDown(view)) => {
            rank: Major,
            text: (
                "learns of view {view}, and steps down as {}",
                "得知视图 {view}，不再担任{}",
                first_role(world, lang),
            ),
            timeline_mark: Role, ends_state: true,
        }
        Server(Fenced(view)) => {
            rank: Major,
            text: ("is refused by a server that already knows view {view}", "被一台已知道视图 {view} 的服务器拒绝"),
            timeline_mark: Role, history_label: ("refused", "被拒绝"),
        }
        Server(TookOver(view)) => {
            rank: Major,
            text: ("starts its own view {view} without asking the view service", "不经视图服务，自行开始视图 {view}"),
            history_label: ("in charge", "开始服务"),
        }
        Server(Appended(index)) => {
            rank: Minor,
            text: ("stores requests in its log, up to record {index}", "把请求存入日志，直到第 {index} 条记录"),
            history_label: ("stored", "已保存"),
        }
        Server(Committed(index)) => {
            rank: Detail, text: ("carries out its log up to record {index}", "执行日志至第 {index} 条记录"),
        }
        Server(Answered { client, index, .. }) => {
            rank: Detail,
            text: (
                "answers {} from its log up to record {index}",
                "根据截至第 {index} 条记录的日志答复 {}",
                name(world, client),
            ),
            timeline_mark: Commit,
        }
        Server(Degraded(index)) => {
            rank: Major,
            text: ("stops waiting for a backup to confirm record {index}", "不再等待备份确认第 {index} 条记录"),
        }
        Server(Duplicate { client, sequence }) => {
            rank: Minor,
            text: (
                "does not store {}'s repeated or outdated request {sequence}",
                "不再保存 {} 重复或过时的请求 {sequence}",
                name(world, client),
            ),
        }
        Server(ReadLocally(_)) => {
            rank: Minor, text: ("answers a read by itself, under its lease", "凭租约独自答复读请求"),
        }
        Retried(sequence, to) => {
            rank: Minor,
            text: (
                "still waits, and tries request {sequence} at {}",
                "仍在等待，改向 {} 重试请求 {sequence}",
                name(world, to),
            ),
        }
        Redirected(sequence, to) => {
            rank: Detail,
            text: ("sends request {sequence} to {} instead", "把请求 {sequence} 改发给 {}", name(world, to)),
        }
        GaveUp(sequence) => {
            rank: Detail,
            text: ("gives up on request {sequence}, which may have taken effect", "放弃可能已经生效的请求 {sequence}"),
        }
        QueueFull => {
            rank: Minor, text: ("has too many requests waiting, and refuses another", "因排队的请求过多而拒绝新请求"),
        }
        NotAClient => { rank: Detail, text: ("is no client, and ignores the request", "不是客户端，不受理这个请求") }
    }}
}
