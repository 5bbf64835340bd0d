//! The wording: messages, timers, requests and notes in words.

use super::PrimaryBackupLesson;
use crate::protocol::{Message, Mode, Note, Store, Timer, View};
use crate::view::{WRITE, badge, colour, listed, tint};
use engine::i18n::{Lang, say};
use engine::protocols::register::{Command, Reply};
use engine::protocols::served::{Message as Sent, Note as Said, Timer as Of};
use engine::sim::{NodeId, World};
use kit::scene::Capsule;
use kit::session::{Handled, MessageRow, NoteRow, Picture, Wanted, Wording};
use kit::{phrases, register};

impl Wording for PrimaryBackupLesson {
    fn timer(timer: &Of<Timer>, lang: Lang) -> String {
        phrases! { lang, match timer {
            Of::Retry => say("client retry timer", "客户端重试定时器"),
            Of::Next => say("next request timer", "下次请求定时器"),
            Of::Server(Timer::Ping) => say("heartbeat timer", "心跳定时器"),
            Of::Server(Timer::Resend) => say("resend timer", "重发定时器"),
            Of::Server(Timer::Ship) => say("shipment timer", "发送定时器"),
            Of::Server(Timer::WaitMax(index)) => say("longest wait for record {index}", "第 {index} 条记录的等待上限"),
            Of::Server(Timer::Dead(id)) => say("silence of S{id}", "S{id} 静默定时器"),
            Of::Server(Timer::Alone) => say("silence of the primary", "主节点静默定时器"),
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
                Of::Retry => "on_retry",
                Of::Next => "on_next",
                Of::Server(Timer::Ping) => "on_ping_timer",
                Of::Server(Timer::Resend | Timer::Ship) => "supply",
                Of::Server(Timer::WaitMax(_)) => "on_wait_max",
                Of::Server(Timer::Dead(_)) => "on_dead",
                Of::Server(Timer::Alone) => "on_alone",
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
    let (value, of) = (|command| (register::short(command), tint(command)), |view| (badge(view, lang), colour(view)));
    let asked = |command| match command {
        Command::Get { .. } => Capsule::new(register::request(&command, lang)),
        _ => Capsule::new(lang.pick("write", "写入")).with_chip(value(command)),
    };
    kit::messages! { wanted, match message {
        Ask { sequence, command } => Client Asks "C" "writes::on_ask" {asked(*command)}, {register::asked(*sequence, *command, lang)};
        Answer { sequence, reply: reply @ Reply::Value(Some(value)) } => Client Answers "R" "on_reply"
            ("found", "读到") + {(value.to_string(), WRITE)}, {register::answered(*sequence, *reply, lang)};
        Answer { sequence, reply } => Client Answers "R" "on_reply"
            {register::reply(*reply, lang)}, {register::answered(*sequence, *reply, lang)};
        Redirect { to: Some(to), .. } => Client Answers "→" "on_redirect" ("ask S{to}", "请找 S{to}");
        Redirect { .. } => Client Answers "→" "on_redirect" ("ask another", "请找别人"), ("no primary known", "不知道谁是主节点");
        Server(Relay(read)) => Client Asks "C" "writes::on_ask" {asked(read.command)}, {register::asked(read.sequence, read.command, lang)};
        Server(Ping { seen: 0, sync: 0 }) => Periodic Asks "P" "on_ping" ("heartbeat", "心跳"),
            ("heartbeat, with an empty disk", "心跳：磁盘是空的");
        Server(Ping { sync, .. }) => Periodic Asks "P" "on_ping" ("heartbeat", "心跳"),
            ("heartbeat, with the log of view {sync}", "心跳：持有视图 {sync} 的日志");
        Server(Renew(_, sync, _)) => Periodic Asks "P" "on_keeper_message" ("heartbeat", "心跳"),
            ("heartbeat, with the log of view {sync}; asks for a lease", "心跳：持有视图 {sync} 的日志；申请租约");
        Server(Lease(view, _)) => Vote Acks "P" "on_lease" ("lease", "租约"), ("lease for reads in view {view}", "视图 {view} 的读租约");
        Server(Beat(view)) => Periodic Asks "H" "listen" ("heartbeat", "心跳"),
            ("the primary of view {view} is running", "视图 {view} 的主节点在运行");
        Server(NewDisk(_)) => Control Asks "P" "on_new_disk" ("new disk", "新磁盘"), ("heartbeat, with a new disk", "心跳：换了新磁盘");
        Server(Admit(_, new)) => Control Asks "V" "on_admit" ("begin", "开始") + {of(new.number)},
            ("the new disk is admitted; it is now view {}", "新磁盘已获接纳；现在是视图 {}", new.number);
        Server(View(new)) => Control Asks "V" "on_view" ("begin", "开始") + {of(new.number)}, {described(new, lang)};
        Server(Refuse(new)) => Control Answers "no" "on_refuse" ("refused:", "拒绝：") + {of(new.number)},
            ("refused: it is now view {}", "拒绝：现在是视图 {}", new.number);
        Server(Link(new)) => Control Asks "N?" "on_link" ("what do you lack?", "你缺什么？"),
            ("view {} begins: where does your log end?", "视图 {} 开始：你的日志到哪里为止？", new.number);
        Server(Have(_, last, _)) => Control Answers "N" "on_have" ("log ends at {last}", "日志到第 {last} 条"),
            ("the log ends at record {last}", "日志到第 {last} 条为止");
        Server(Fix(_, after, records)) => Data Asks "M" "on_fix" ("catch up", "补齐日志"),
            ("missing records after {after}: {}", "第 {after} 条之后缺少的记录：{} 条", records.len());
        Server(Install { view, log }) => Data Asks "A" "on_install" ("whole log", "完整的日志"),
            ("whole log for view {}: {} records", "视图 {} 的完整日志：{} 条记录", view.number, log.len());
        Server(Installed { view, .. }) => Data Answers "A+" "on_installed" ("copied", "已复制"),
            ("has the log of view {view}", "已有视图 {view} 的日志");
        Server(Forward { view, after, records, .. }) => Data Asks "F" "on_forward"
            {match records.last() {
                Some(record) => Capsule::new(lang.pick("store", "保存")).with_chip(value(record.asked.command)),
                None => Capsule::new(lang.pick("nothing new", "没有新记录")),
            }},
            ("{} new records after {after}, view {view}", "第 {after} 条之后的 {} 条新记录，视图 {view}", records.len());
        Server(Ack { view, upto }) => Data Answers "ok" "on_ack" ("stored", "已保存"),
            ("has all records up to {upto}, view {view}", "已写下直到第 {upto} 条的记录，视图 {view}");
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

pub fn note(note: &Said<Note>, world: Option<&World<Store>>, lang: Lang) -> NoteRow {
    use {Note::*, Said::*};
    let name = |world, id: &NodeId| PrimaryBackupLesson::name(world, *id);
    kit::notes! { world, lang, match note {
        Server(Decided(new)) => Major {announced(world, new, lang)}, mark Role, moment "new view" "新视图";
        Server(Confirmed(view)) => Detail ("learns that view {view} has begun to serve", "得知视图 {view} 已开始服务");
        Server(Silent(id)) => Major ("stops waiting for a heartbeat from S{id}, and counts it as dead", "不再等待 S{id} 的心跳，认定它已失效");
        Server(Emptied(id)) => Major ("hears that S{id} has an empty disk, and counts it as dead", "得知 S{id} 的磁盘是空的，认定它已失效");
        Server(Copied(view)) => Minor ("receives a copy of the log for view {view}", "收到视图 {view} 的日志副本"), moment "copied" "已复制", ends state;
        Server(Serves(view)) => Major ("begins to serve as the {} of view {view}", "开始担任视图 {view} 的{}", first_role(world, lang)),
            mark Role, moment "in charge" "开始服务", begins ("acts as {}", "担任{}", first_role(world, lang)) {colour(*view)};
        Server(SteppedDown(view)) => Major ("learns of view {view}, and steps down as {}", "得知视图 {view}，不再担任{}", first_role(world, lang)),
            mark Role, ends state;
        Server(Fenced(view)) => Major ("is refused by a server that already knows view {view}", "被一台已知道视图 {view} 的服务器拒绝"),
            mark Role, moment "refused" "被拒绝";
        Server(TookOver(view)) => Major ("starts its own view {view} without asking the view service", "不经视图服务，自行开始视图 {view}"),
            moment "in charge" "开始服务";
        Server(Appended(index)) => Minor ("stores requests in its log, up to record {index}", "把请求存入日志，直到第 {index} 条记录"), moment "stored" "已保存";
        Server(Committed(index)) => Detail ("carries out its log up to record {index}", "执行日志至第 {index} 条记录");
        Server(Answered { client, index, .. }) => Detail
            ("answers {} from its log up to record {index}", "根据截至第 {index} 条记录的日志答复 {}", name(world, client)), mark Commit;
        Server(Degraded(index)) => Major ("stops waiting for a backup to confirm record {index}", "不再等待备份确认第 {index} 条记录");
        Server(Duplicate { client, sequence }) => Minor
            ("does not store {}'s repeated or outdated request {sequence}", "不再保存 {} 重复或过时的请求 {sequence}", name(world, client));
        Server(ReadLocally(_)) => Minor ("answers a read by itself, under its lease", "凭租约独自答复读请求");
        Retried(sequence, to) => Minor ("still waits, and tries request {sequence} at {}", "仍在等待，改向 {} 重试请求 {sequence}", name(world, to));
        Redirected(sequence, to) => Detail ("sends request {sequence} to {} instead", "把请求 {sequence} 改发给 {}", name(world, to));
        GaveUp(sequence) => Detail ("gives up on request {sequence}, which may have taken effect", "放弃可能已经生效的请求 {sequence}");
        QueueFull => Minor ("has too many requests waiting, and refuses another", "因排队的请求过多而拒绝新请求");
        NotAClient => Detail ("is no client, and ignores the request", "不是客户端，不受理这个请求");
    }}
}
