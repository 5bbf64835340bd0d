//! The wording of messages and notes.

use crate::ClockSyncLesson;
use crate::clocks::ms;
use crate::protocol::{CLIENT, ClockSync, Message, Note, Reply, Request, S1, S2, Timer};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::phrases;
use kit::scene::Tint;
use kit::session::{Handled, MessageRow, NoteRow, Wanted, Wording};

/// The colour of a server, in its plate and in the chart.
pub fn colour(server: NodeId) -> Tint {
    if server == S1 { Tint(2) } else { Tint(3) }
}

pub fn stamp_chip(server: NodeId, stamp_us: i64, lang: Lang) -> (String, Tint) {
    (say!(lang, "stamp {}", "时间戳 {}", ms(stamp_us)), colour(server))
}

pub fn signed(us: i64) -> String {
    match ms(us) {
        0 => "0 ms".to_owned(),
        ms => format!("{ms:+} ms").replace('-', "−"),
    }
}

/// A clock's error in words, such as "30 ms behind".
pub fn error(ahead_ms: i64, lang: Lang) -> String {
    phrases! { lang, match ahead_ms {
        0 => say("right", "准确"),
        1.. => say("{ahead_ms} ms ahead", "快 {ahead_ms} ms"),
        _ => say("{} ms behind", "慢 {} ms", -ahead_ms),
    } }
}

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    use Message::*;
    kit::messages! { wanted, match message {
        Ask { .. } => {
            kind: Control, exchange: Asks, letters: "?", handler: "on_ask",
            label: ("what time?", "几点了？"),
        }
        Time { time_us, .. } => {
            kind: Control, exchange: Answers, letters: "T", handler: "on_time",
            label: ("it is {} ms", "现在是 {} ms", ms(*time_us)),
        }
        Write { .. } => { kind: Client, exchange: Asks, letters: "W", handler: "on_write", label: ("write", "写入") }
        Committed { stamp_us, .. } => {
            kind: Client, exchange: Answers, letters: "ok", handler: "on_committed",
            label: ("done: stamp {}", "完成：时间戳 {}", ms(*stamp_us)),
        }
    }}
}

pub fn note(note: &Note, world: Option<&World<ClockSync>>, lang: Lang) -> NoteRow {
    use Note::*;
    kit::notes! { world, lang, match note {
        Asked => { rank: Minor, text: ("asks T for the time", "向 T 询问时间"), history_label: ("asks", "询问") }
        Answered { time_us } => { rank: Detail, text: ("answers that it is {} ms", "回答：现在是 {} ms", ms(*time_us)) }
        Synchronised { offset_us, trip_us, .. } => {
            rank: Major,
            text: (
                "measures a round trip of {} ms, and corrects its clock by {}",
                "测得往返时间 {} ms，把时钟校正 {}",
                ms(*trip_us), signed(*offset_us),
            ),
            timeline_mark: Commit, history_label: ("reply", "回复"),
        }
        Ignored => {
            rank: Minor,
            text: (
                "ignores a reply that does not answer its open question",
                "忽略一条回复，因为它回答的不是当前的询问",
            ),
            history_label: ("ignores", "忽略"),
        }
        Read { earliest_us, latest_us } => {
            rank: Detail,
            text: (
                "says that it is between {} and {} ms",
                "说现在是 {} 到 {} ms 之间",
                ms(*earliest_us), ms(*latest_us),
            ),
        }
        Unsynchronised => {
            rank: Detail, text: ("cannot tell the time before it has synchronised", "还没有同步，说不出时间"),
        }
        Stamped { stamp_us, .. } => {
            rank: Minor, text: ("gives a write the stamp {}", "给写入打上时间戳 {}", ms(*stamp_us)),
            timeline_mark: Role, begins_state: ("waits", "等待"), tint: Tint(1),
        }
        Committed { waited_us, .. } => {
            rank: Major, text: ("answers the write after a wait of {} ms", "等待 {} ms 后答复写入", ms(*waited_us)),
            timeline_mark: Commit, ends_state: true,
        }
        Declined => { rank: Minor, text: ("cannot take this request now", "现在不能受理这个请求") }
    }}
}

impl Wording for ClockSyncLesson {
    fn handler(_: &World<ClockSync>, node: NodeId, handled: Handled<'_, ClockSync>) -> &'static str {
        match handled {
            Handled::Boot => "boot",
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
            Handled::Timer(_) if node == CLIENT => "send_write",
            Handled::Timer(Timer::Poll | Timer::Resend) | Handled::Request(Request::Sync) => "ask_time",
            Handled::Timer(Timer::Wait) => "try_commit",
            Handled::Timer(Timer::Read) | Handled::Request(Request::Read) => "read_time",
            Handled::Request(Request::Write(_)) => "queue_write",
        }
    }
    fn timer(timer: &Timer, lang: Lang) -> String {
        phrases! { lang, match timer {
            Timer::Poll => say("poll timer", "同步定时器"),
            Timer::Resend => say("resend timer", "重发定时器"),
            Timer::Wait => say("commit wait timer", "提交等待定时器"),
            Timer::Read => say("read timer", "读时间定时器"),
        } }
    }
    fn request(request: &Request, lang: Lang) -> String {
        phrases! { lang, match request {
            Request::Sync => say("synchronise", "同步"),
            Request::Read => say("tell the time", "报时"),
            Request::Write(at) => say("write at S{}", "在 S{} 写入", at.0),
        } }
    }
    fn reply(reply: &Reply, lang: Lang) -> String {
        say!(lang, "stamp {}", "时间戳 {}", ms(reply.stamp_us))
    }
    fn parse_request(words: &str) -> Option<Request> {
        let is_named = |request: &Request| Self::print_request(request) == words.trim();
        [Request::Sync, Request::Read, Request::Write(S1), Request::Write(S2)].into_iter().find(is_named)
    }
    /// Exported histories say `commit`, because a history checker would read `write` as a write to a register.
    fn export_request(request: &Request) -> String {
        Self::print_request(request).replace("write", "commit")
    }
    fn print_request(request: &Request) -> String {
        match request {
            Request::Sync => "sync".to_owned(),
            Request::Read => "time".to_owned(),
            Request::Write(at) => format!("write S{}", at.0),
        }
    }
}
