//! The wording: messages, timers, requests and notes in words.

use super::QuorumReplicationLesson;
use super::view::{VALUES_MAX, WRITE, tint};
use crate::protocol::{
    Command, Dot, Message, Note, Quorums, Register, Reply, Request, Timer, Value, Variant, VersionVector,
};
use engine::i18n::{Lang, say};
use engine::protocols::register::Key;
use engine::sim::{NodeId, World};
use kit::scene::Tint;
use kit::session::{Handled, MessageRow, NoteRow, Returned, Wanted, Wording};
use kit::{join_with, joined, phrases};

/// The parameters allow five replicas and two stand-ins.
const SERVERS_MAX: u16 = 7;

/// A value, or × for a tombstone.
pub fn value(value: Option<Value>) -> String {
    value.map_or_else(|| "×".to_owned(), |value| value.to_string())
}

/// The name of a write, such as `S1:2`.
pub fn dot(dot: Dot) -> String {
    format!("S{}:{}", dot.actor.server, dot.number)
}

/// A vector: for each server, how many of its writes are known.
pub fn vector(vector: &VersionVector, quorums: &Quorums) -> String {
    let servers = (0..quorums.servers()).map(NodeId);
    join_with(servers.map(|id| vector.last_at(id).to_string()), " ")
}

/// The values of a copy.
fn values(register: &Register) -> String {
    joined(register.siblings.iter().map(|one| value(one.value)), ", ")
}

/// The values of a copy, and the entries of its vector that are not zero.
fn versioned(register: &Register, lang: Lang) -> String {
    let counts = (0..SERVERS_MAX).map(NodeId).map(|id| (id, register.vector.last_at(id)));
    let entries = counts.filter(|(_, count)| *count > 0).map(|(id, count)| format!("S{id}:{count}"));
    say!(lang, "{} (vector {})", "{}（向量 {}）", values(register), joined(entries, " "))
}

/// The shortest description of a client's command.
pub fn asked(command: Command, lang: Lang) -> String {
    phrases! { lang, match command {
        Command::Put(value) => say("write {value}", "写入 {value}"),
        Command::Get => say("read", "读取"),
        Command::Delete => say("delete", "删除"),
    } }
}

/// Puts the name of a key before a text, unless it is the first key.
pub fn keyed(key: u8, text: String) -> String {
    match key {
        0 => text,
        _ => format!("{}: {text}", Key(key)),
    }
}

impl Wording for QuorumReplicationLesson {
    fn timer(timer: &Timer, lang: Lang) -> String {
        phrases! { lang, match timer {
            Timer::Deadline(_) => say("deadline of a request", "请求的期限"),
            Timer::StandIns(_) => say("time to ask stand-ins", "该找替补了"),
            Timer::Client => say("client timeout", "客户端超时"),
            Timer::Handoff => say("handoff timer", "移交定时器"),
            Timer::Compare => say("time to compare copies", "该比对副本了"),
            Timer::Fetch => say("time to ask again", "该再问一次了"),
            Timer::Next => say("next request timer", "下次请求定时器"),
            Timer::Forget => say("time to forget the deletion", "该忘记删除了"),
        } }
    }
    fn request(request: &Request, lang: Lang) -> String {
        phrases! { lang, match request {
            Request::Ask(command, None) => asked(*command, lang),
            Request::Ask(command, Some(server)) => say("{} at S{server}", "在 S{server} {}", asked(*command, lang)),
            Request::Keyed(key, command, server) => keyed(*key, Self::request(&Request::Ask(*command, *server), lang)),
            Request::Replace => say("get an empty disk", "换上空磁盘"),
        } }
    }
    fn reply(reply: &Reply, lang: Lang) -> String {
        phrases! { lang, match reply {
            Reply::Written(of) => say("written, as {}", "已写入，名为 {}", dot(*of)),
            Reply::Found(register) => values(register),
        } }
    }
    /// A deletion writes `nil`. The coordinator is left out.
    fn export_request(request: &Request) -> String {
        match request.asked() {
            Some((key, Command::Put(value), _)) => format!("put {} {value}", Key(key)),
            Some((key, Command::Delete, _)) => format!("put {} nil", Key(key)),
            Some((key, Command::Get, _)) => format!("get {}", Key(key)),
            None => Self::print_request(request),
        }
    }
    fn export_reply(reply: &Reply) -> Option<Returned> {
        let Reply::Found(register) = reply else {
            return Some(Returned::Done);
        };
        let greatest = register.values().map(u64::from).max();
        let conflict = greatest.filter(|_| register.values().count() > 1).map(Returned::Conflict);
        conflict.or(Some(Returned::Value(greatest)))
    }
    /// `put 1`, `get`, `delete`, each also with a server: `get S2`, or after a key: `y get`; `replace`.
    fn parse_request(words: &str) -> Option<Request> {
        let words: Vec<&str> = words.split_whitespace().collect();
        let named = ["x", "y", "z"].into_iter().zip(0..).find(|(name, _)| words.first() == Some(name));
        let key = named.map_or(0, |(_, key)| key);
        let (command, rest) = match words[usize::from(named.is_some())..] {
            ["replace"] if named.is_none() => return Some(Request::Replace),
            ["put", value, ref rest @ ..] => (Command::Put(value.parse().ok()?), rest),
            ["get", ref rest @ ..] => (Command::Get, rest),
            ["delete", ref rest @ ..] => (Command::Delete, rest),
            _ => return None,
        };
        match rest {
            [] => Some(Request::of((key, command, None))),
            [server] => {
                let number: u16 = server.strip_prefix('S')?.parse().ok()?;
                let server = NodeId(number.checked_sub(1)?);
                Some(Request::of((key, command, Some(server))))
            }
            _ => None,
        }
    }
    fn print_request(request: &Request) -> String {
        let Some((key, command, server)) = request.asked() else {
            return "replace".to_owned();
        };
        let command = match command {
            Command::Put(value) => format!("put {value}"),
            Command::Get => "get".to_owned(),
            Command::Delete => "delete".to_owned(),
        };
        let command = match key {
            0 => command,
            _ => format!("{} {command}", Key(key)),
        };
        match server {
            Some(server) => format!("{command} S{server}"),
            None => command,
        }
    }
    fn handler(_: &World<Quorums>, _: NodeId, handled: Handled<'_, Quorums>) -> &'static str {
        match handled {
            Handled::Boot => "boot_server",
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
            Handled::Timer(timer) => match timer {
                Timer::Deadline(_) => "on_deadline",
                Timer::StandIns(_) => "turn_to_spares",
                Timer::Client => "on_silence",
                Timer::Handoff => "hand_off",
                Timer::Compare => "compare",
                Timer::Fetch => "fetch",
                Timer::Forget => "forget",
                Timer::Next => "on_next",
            },
            Handled::Request(Request::Ask(..) | Request::Keyed(..)) => "ask_next",
            Handled::Request(Request::Replace) => "on_request",
        }
    }
}

/// Writes and reads have the colours of their quorums, and what concerns stand-ins has a third.
pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    use Message::*;
    let ((key, message), lang) = (message.opened(), wanted.lang());
    let chip = |register: &Register| {
        let shown = join_with(register.siblings.iter().take(VALUES_MAX).map(|one| value(one.value)), ", ");
        match &register.siblings[..] {
            [] => (say!(lang, "nothing", "无"), Tint::NEUTRAL),
            all => (format!("{}={shown}", Key(key)), tint(all[0].value.filter(|_| all.len() == 1))),
        }
    };
    let mut row = kit::messages! { wanted, match message {
        Ask { command: command @ Command::Put(value), .. } => {
            kind: Client, exchange: Asks, letters: "C", handler: "put",
            label: ("write", "写入"), chip: (format!("{}={value}", Key(key)), tint(Some(*value))),
            description: {asked(*command, lang)},
        }
        Ask { command: Command::Get, .. } => {
            kind: Client, exchange: Asks, letters: "C", handler: "get",
            label: ("read {}", "读取 {}", Key(key)),
            description: {asked(Command::Get, lang)},
        }
        Ask { command, .. } => {
            kind: Client, exchange: Asks, letters: "C", handler: "put",
            label: {asked(*command, lang)},
        }
        Answer { wrote: Some(_), register, .. } => {
            kind: Client, exchange: Answers, letters: "A", handler: "on_answer",
            label: ("written", "已写入"),
            description: ("written; the values are now {}", "已写入；现在的值是 {}", values(register)),
        }
        Answer { register, .. } => {
            kind: Client, exchange: Answers, letters: "A", handler: "on_answer",
            label: ("found", "读到"), chip: chip(register),
            description: ("values: {}", "值：{}", values(register)),
        }
        Unknown { .. } => {
            kind: Client, exchange: Answers, letters: "?", handler: "on_silence",
            label: ("too few copies", "副本不足"),
            description: ("too few answers: the outcome is unknown", "应答不足：结果未知"),
        }
        Write { register, .. } => {
            kind: Data, exchange: Asks, letters: "Wr", handler: "merged",
            label: ("store", "保存"), chip: chip(register),
            description: ("take this into your copy: {}", "并入你的副本：{}", versioned(register, lang)),
        }
        Rewrite(.., register) => {
            kind: Data, exchange: Asks, letters: "Wr", handler: "merged",
            label: ("store", "保存"), chip: chip(register),
            description: ("confirm this in the current epoch: {}", "请在当前纪元确认：{}", values(register)),
        }
        Written { .. } => {
            kind: Data, exchange: Answers, letters: "ok", handler: "count",
            label: ("stored", "已保存"),
            description: ("it is in my copy", "已并入副本"),
        }
        WrittenIn(..) => {
            kind: Data, exchange: Answers, letters: "ok", handler: "check_epoch",
            label: ("stored", "已保存"),
            description: ("it is in my copy", "已并入副本"),
        }
        Read { .. } => {
            kind: Control, exchange: Asks, letters: "Rd", handler: "on_copy_message",
            label: ("your copy?", "你的副本？"),
            description: ("what is in your copy?", "你的副本里有什么？"),
        }
        Have { register, .. } => {
            kind: Control, exchange: Answers, letters: "V", handler: "on_have",
            label: ("I have", "我有"), chip: chip(register),
            description: ("my copy has {}", "我的副本：{}", values(register)),
        }
        Hint { home, register, .. } => {
            kind: Vote, exchange: Asks, letters: "H", handler: "on_hint",
            label: ("keep", "代为保管"), chip: chip(register),
            description: ("keep this for S{home}: {}", "替 S{home} 保管：{}", values(register)),
        }
        Handoff(register) => {
            kind: Vote, exchange: Asks, letters: "O", handler: "take",
            label: ("deliver", "移交"), chip: chip(register),
            description: ("I kept this for you: {}", "替你保管的：{}", values(register)),
        }
        TakenOver(_) => {
            kind: Vote, exchange: Answers, letters: "O+", handler: "on_taken_over",
            label: ("received", "已接收"),
            description: ("I have taken it over", "已经接收"),
        }
        Compare(_) | Keyed(..) => {
            kind: Periodic, exchange: Asks, letters: "=", handler: "on_copy_message",
            label: ("same copy?", "副本一致吗？"),
            description: ("do you know the same writes as I?", "你知道的写入和我一样吗？"),
        }
        Sync { register, .. } => {
            kind: Data, exchange: Answers, letters: "S", handler: "merged",
            label: ("I have", "我有"), chip: chip(register),
            description: ("no, I have {}", "不一样，我有 {}", versioned(register, lang)),
        }
        Fetch { .. } => {
            kind: Control, exchange: Asks, letters: "F", handler: "on_copy_message",
            label: ("copy?", "副本？"),
            description: ("my disk is empty: what do you have?", "我的磁盘是空的：你有什么？"),
        }
        Copy { register, .. } | CompleteCopy(_, register) => {
            kind: Data, exchange: Answers, letters: "F+", handler: "on_fetched",
            label: ("I have", "我有"), chip: chip(register),
            description: ("I have {}", "我有 {}", values(register)),
        }
    }};
    if let (Wanted::Description(_), Some(text)) = (wanted, &mut row.text) {
        text.verb = keyed(key, core::mem::take(&mut text.verb));
    }
    row
}

pub fn note(note: &Note, world: Option<&World<Quorums>>, lang: Lang) -> NoteRow {
    use Note::*;
    // `Empty` begins a band in the history strip only in settings where `Joined` will follow and end it.
    let refills = world
        .map(World::protocol)
        .is_some_and(|it| it.homes > 1 && it.spares == 0 && !it.variants.has(Variant::JoinsEmpty));
    kit::notes! { world, lang, match note {
        Took { dot, value, .. } => {
            rank: Minor,
            text: {match value {
                Some(value) => say!(lang, "accepts the value {value} as its write number {}", "收下值 {value}，记为自己的第 {} 次写入", dot.number),
                None => say!(lang, "accepts a deletion as its write number {}", "收下一次删除，记为自己的第 {} 次写入", dot.number),
            }},
            history_label: ("stored", "已保存"), begins_state: ("waits for copies", "等待副本"), tint: WRITE,
        }
        Merged => {
            rank: Minor, text: ("updates its copy with what another server knows", "用别的服务器所知的内容更新副本"),
            history_label: ("stored", "已保存"),
        }
        PutDone => {
            rank: Minor,
            text: ("counts enough copies of a write, and answers the client", "凑齐写入所需的副本，答复客户端"),
            timeline_mark: Commit, history_label: ("quorum", "凑齐"), ends_state: true,
        }
        GetDone => {
            rank: Minor,
            text: ("has enough copies for a read, and answers the client", "凑齐读取所需的副本，答复客户端"),
            timeline_mark: Commit, history_label: ("quorum", "凑齐"),
        }
        Repairs(id) => {
            rank: Minor,
            text: ("sends S{id} the result of a read, to bring it up to date", "把读取的结果发给 S{id}，让它补齐副本"),
        }
        TimedOut => {
            rank: Major,
            text: ("gives up on a request that too few servers have answered", "因应答的服务器太少而放弃一个请求"),
            history_label: ("timeout", "超时"), ends_state: true,
        }
        StandsIn { spare, home } => {
            rank: Major, text: ("asks S{spare} to stand in for S{home}", "请 S{spare} 代替 S{home}"),
        }
        HandedOver(id) => {
            rank: Major, text: ("receives the writes that S{id} kept for it", "收到 S{id} 替它保管的写入"),
        }
        Empty if refills => {
            rank: Major,
            text: (
                "starts with an empty disk, and asks the others for their copies",
                "从空磁盘启动，向其他服务器索取副本",
            ),
            timeline_mark: Role,
            history_label: ("empty disk", "空磁盘"),
            begins_state: ("refills its disk", "补齐磁盘"),
            tint: Tint(2),
        }
        Empty => {
            rank: Major, text: ("starts with an empty disk", "从空磁盘启动"),
            timeline_mark: Role, history_label: ("empty disk", "空磁盘"), ends_state: true,
        }
        Joined => {
            rank: Major,
            text: ("has fetched enough copies, and counts for reads again", "已取回足够的副本，重新参与读取"),
            timeline_mark: Role, history_label: ("complete", "已补齐"), ends_state: true,
        }
        GaveUp => {
            rank: Detail,
            text: ("stops waiting, and does not know the outcome of its request", "不再等待，不知道请求的结果"),
            timeline_mark: Client,
        }
        Busy => {
            rank: Minor, text: ("has too many requests waiting, and refuses another", "因排队的请求过多而拒绝新请求"),
        }
        Forgot => { rank: Major, text: ("forgets that the value was deleted", "忘记了这个值已被删除") }
    }}
}

#[cfg(test)]
mod tests {
    use super::*;
    use testkit::requests_read_back;

    #[test]
    fn requests_read_back_as_they_are_written() {
        requests_read_back::<QuorumReplicationLesson>(
            &["put 1", "put 2 S3", "get", "get S1", "y put 1", "z get S2", "delete", "delete S2", "replace"],
            &["", "put", "put S1", "get 1", "get S0", "y", "y replace", "delete S1 S2", "replace S1"],
        );
    }
}
