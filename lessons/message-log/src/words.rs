//! The wording of messages and notes.

use crate::MessageLogLesson;
use crate::cluster::World;
use crate::protocol::{Entry, Message, MessageLog, NodeSet, Note, Request, Timer, View};
use engine::i18n::{Lang, say};
use engine::sim::NodeId;
use kit::phrases;
use kit::scene::Tint;
use kit::session::{Handled, MessageRow, NoteRow, Wanted, Wording};

/// In a log, colour stands for the epoch. Elsewhere a record has none.
pub const RECORD_TINT: Tint = Tint(0);

pub fn epoch_tint(epoch: u32) -> Tint {
    Tint::cycle(epoch.into())
}

pub fn name(world: &World, id: NodeId) -> String {
    match id.0.checked_sub(world.protocol().brokers) {
        None => broker(id),
        Some(index) => ["K", "DB", "P", "C1", "C2"][usize::from(index)].to_owned(),
    }
}

pub fn broker(id: NodeId) -> String {
    format!("B{}", id.0 + 1)
}

pub fn brokers(set: NodeSet) -> String {
    if set.count() == 0 { kit::NOBODY.to_owned() } else { Vec::from_iter(set.ids().map(broker)).join(" ") }
}

pub fn record(number: u32) -> String {
    format!("m{number}")
}

fn chip(number: u32) -> (String, Tint) {
    (record(number), RECORD_TINT)
}

fn batch(entries: &[Entry]) -> (String, Tint) {
    let ends = entries.iter().take(1).chain(entries.iter().skip(1).next_back());
    (Vec::from_iter(ends.map(|entry| record(entry.number))).join("…"), RECORD_TINT)
}

fn view_words(View { version, epoch, leader, in_sync, generation, committed, .. }: &View, lang: Lang) -> String {
    let [leader, in_sync] = [leader.iter().copied().collect(), *in_sync].map(brokers);
    say!(
        lang,
        "{version}: epoch {epoch}, leader {leader}, in sync {in_sync}, generation {generation}, committed offset {committed}",
        "{version}：纪元 {epoch}，领导者 {leader}，同步集合 {in_sync}，第 {generation} 代，已提交偏移量 {committed}"
    )
}

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    use Message::*;
    let lang = wanted.lang();
    kit::messages! { wanted, match message {
        Ping { .. } => Periodic Asks "P" "on_ping" ("ping", "探测");
        View { view, is_periodic: true, .. } => Periodic Answers "=" "on_broker_view" ("view", "视图"), ("view {}", "视图 {}", view_words(view, lang));
        View { view, .. } => Control Asks "V" "on_broker_view" ("new view", "新视图"), ("new view {}", "新视图 {}", view_words(view, lang));
        Propose { in_sync, .. } => Vote Asks "I" "on_propose" ("in sync: {}?", "同步：{}？", brokers(*in_sync));
        Produce { number } => Client Asks "S" "on_produce" ("store", "保存") + {chip(*number)};
        Ack { number } => Client Answers "Y" "on_ack" ("saved", "已保存") + {chip(*number)};
        TooFew => Client Answers "no" "on_message" ("too few in sync", "同步的太少");
        Fetch { end, is_periodic: true, .. } => Periodic Asks "H" "on_fetch" ("fetch", "拉取"),
            ("fetch after offset {} of epoch {}", "拉取偏移量 {}（纪元 {}）之后的记录", end.offset, end.epoch);
        Fetch { end, .. } => Data Asks "F" "on_fetch" ("fetch after {}", "拉取 {} 之后", end.offset),
            ("fetch after offset {} of epoch {}", "拉取偏移量 {}（纪元 {}）之后的记录", end.offset, end.epoch);
        Records { entries, watermark, .. } if entries.is_empty() => Periodic Answers "ok" "on_records" ("watermark {watermark}", "水位线 {watermark}");
        Records { entries, .. } => Data Answers "R" "on_records" ("copy", "复制") + {batch(entries)};
        Diverged { limit, .. } => Control Answers "X" "on_diverged" ("logs differ", "日志分歧"),
            ("keep nothing after offset {} or epoch {}", "偏移量 {} 或纪元 {} 之后的都不要保留", limit.offset, limit.epoch);
        Poll { offset } => Periodic Asks "H" "on_poll" ("poll", "轮询"), ("poll for offset {offset}", "轮询偏移量 {offset}");
        Deliver { number, .. } => Client Answers "D" "on_deliver" ("deliver", "投递") + {chip(*number)};
        Apply { number, .. } => Data Asks "A" "on_apply" ("apply", "应用") + {chip(*number)};
        Applied { .. } => Data Answers "a" "on_step_done" ("done", "完成");
        Commit { offset, .. } => Control Asks "C" "on_commit" ("commit {offset}", "提交 {offset}");
        Committed { .. } => Control Answers "c" "on_step_done" ("committed", "已提交");
    }}
}

pub fn note(note: &Note, world: Option<&World>, lang: Lang) -> NoteRow {
    use Note::*;
    kit::notes! { world, lang, match note {
        Elected { leader, epoch } => Major ("makes {} the leader of epoch {epoch}", "任命 {} 为纪元 {epoch} 的领导者", broker(*leader)), mark Role, moment "elects" "选举";
        Leaderless => Major ("hears no broker of the in-sync set, so nobody leads", "收不到同步集合中任何代理的消息，因此没有领导者"), mark Role;
        Joined(id) => Major ("adds {} to the in-sync set", "把 {} 加入同步集合", broker(*id)), mark Role;
        Removed(id) => Major ("removes {} from the in-sync set", "把 {} 移出同步集合", broker(*id)), mark Role;
        Assigned { reader, generation } => Major ("makes {} the reader of generation {generation}", "让 {} 担任第 {generation} 代读取者", name(world, *reader)), mark Role;
        Committed { offset } => Detail ("stores the committed offset {offset}", "保存已提交的偏移量 {offset}");
        Fenced(id) => Major ("refuses a commit of {}, which is from another generation", "拒绝 {} 的提交，因为它不属于当前这一代", name(world, *id));
        Leads { epoch } => Detail ("leads in epoch {epoch}", "在纪元 {epoch} 担任领导者"), begins ("leads", "领导") {epoch_tint(*epoch)};
        SteppedDown => Minor ("learns that it no longer leads", "得知自己不再是领导者"), ends state;
        Appended { offset, number } => Minor ("appends m{number} at offset {offset}", "把 m{number} 追加到偏移量 {offset}");
        Deduplicated { number } => Minor ("has m{number} already, and does not append it again", "已有 m{number}，不再追加");
        Copied { offset } => Detail ("has copied the log up to offset {offset}", "已把日志复制到偏移量 {offset}");
        Advanced { watermark } => Detail ("raises its watermark to {watermark}", "把水位线提高到 {watermark}");
        Confirmed { number, .. } => Major ("confirms m{number}", "确认 m{number}"), mark Commit, moment "confirms" "确认";
        Delivered { number, .. } => Detail ("delivers m{number}", "投递 m{number}");
        Truncated { kept } => Major ("deletes its records from offset {} on", "删除从偏移量 {} 起的记录", kept + 1), moment "cuts" "截断";
        Acknowledged { number } => Detail ("stops repeating m{number}", "不再重发 m{number}");
        Refused => Major ("is refused, since too few brokers are in sync", "被拒绝，因为同步的代理太少");
        Declined => Minor ("makes no record: only the producer does, while fewer than 8 are waiting", "没有生成记录：只有生产者能生成，而且等待中的记录须少于 8 条");
        Applied { number, .. } => Minor ("applies m{number}", "应用 m{number}"), mark Commit, moment "applies" "应用";
        Recognised { offset, .. } => Major ("has reached offset {offset} before, and applies nothing", "早已到达偏移量 {offset}，不再应用"), moment "ignores" "忽略";
    }}
}

impl Wording for MessageLogLesson {
    fn handler(world: &World, node: NodeId, handled: Handled<'_, MessageLog>) -> &'static str {
        let producer = world.protocol().producer();
        match handled {
            Handled::Boot => "boot",
            Handled::Message(Message::View { .. }) if node == producer => "on_producer_view",
            Handled::Message(Message::View { .. }) if node > producer => "on_consumer_view",
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
            Handled::Timer(Timer::Beat) => "on_beat",
            Handled::Timer(Timer::Silence(_)) => "on_silence",
            Handled::Timer(Timer::Lag(_)) => "on_timer",
            Handled::Timer(Timer::Resend) if node == producer => "produce",
            Handled::Timer(Timer::Resend) => "send_step",
            Handled::Request(_) if node == producer => "make_record",
            Handled::Request(_) => "on_request",
        }
    }
    fn timer(timer: &Timer, lang: Lang) -> String {
        phrases! { lang, match timer {
            Timer::Beat => say("ping timer", "探测定时器"),
            Timer::Silence(_) => say("timeout for a node's ping", "等待某个节点探测的超时"),
            Timer::Lag(id) => say("timeout for {} to catch up", "等待 {} 追上的超时", broker(*id)),
            Timer::Resend => say("resend timer", "重发定时器"),
        } }
    }
    fn request(_: &Request, lang: Lang) -> String {
        say!(lang, "send a message", "发送一条消息")
    }
    fn reply(number: &u32, lang: Lang) -> String {
        say!(lang, "m{number} is saved", "m{number} 已保存")
    }
    fn parse_request(words: &str) -> Option<Request> {
        (words.trim() == "send").then_some(Request::Send)
    }
    fn print_request(_: &Request) -> String {
        "send".to_owned()
    }
}
