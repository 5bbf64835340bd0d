//! The rows of messages and notes.

use super::plates::{KEY, counted, verb};
use super::words::{labels, op};
use super::{Ch, HashingLesson as This};
use crate::protocol::{Key, Members, Message, Note, Refusal, Reply};
use engine::i18n::Lang;
use engine::sim::World;
use kit::scene::Tint;
use kit::session::{MessageRow, NoteRow, Picture, Wanted, Wording};

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    use Message::*;
    let lang = wanted.lang();
    let chip = |key: &Key| (key.to_string(), KEY);
    let result = |reply: &Reply| {
        String::from(match reply {
            Reply::Written(..) => lang.pick("written", "已写入"),
            Reply::Found(_, Some(_)) => lang.pick("found", "已找到"),
            Reply::Found(_, None) => lang.pick("not found", "未找到"),
        })
    };
    kit::messages! { wanted, match message {
        Ask(number, asked) => {
            kind: Client, exchange: Asks, letters: "C", handler: "on_ask",
            label: {verb(*asked, lang).to_owned()}, chip: chip(&asked.key()),
            description: ("request {number}: {}", "请求 {number}：{}", op(*asked)),
        }
        Answer(number, reply @ (Reply::Written(key, _) | Reply::Found(key, _))) => {
            kind: Client, exchange: Answers, letters: "A", handler: "on_client_message",
            label: {result(reply)}, chip: chip(key),
            description: ("answer {number}: {}", "答复 {number}：{}", This::reply(reply, lang)),
        }
        Read { epoch, key, .. } => {
            kind: Data, exchange: Asks, letters: "R", handler: "on_read",
            label: ("read", "读取"), chip: chip(key),
            description: ("read {key}, ring {epoch}", "读取 {key}，环 {epoch}"),
        }
        Write { epoch, key, value, .. } | Forward { epoch, key, value, .. } => {
            kind: Data, exchange: Asks, letters: "W", handler: "on_write",
            label: ("write", "写入"), chip: chip(key),
            description: ("write {key} = {value}, ring {epoch}", "写入 {key} = {value}，环 {epoch}"),
        }
        Done(_, reply @ (Reply::Written(key, _) | Reply::Found(key, _))) => {
            kind: Data, exchange: Answers, letters: "ok", handler: "on_done",
            label: {result(reply)}, chip: chip(key),
            description: {This::reply(reply, lang)},
        }
        Refused(_, Refusal::Stale(Members { epoch, .. })) => {
            kind: Data, exchange: Answers, letters: "no", handler: "on_router_message",
            label: ("old ring", "环已过时"),
            description: ("your ring is outdated; the current one is {epoch}", "你的环已过时，当前的环是 {epoch}"),
        }
        Refused(_, Refusal::NotReady) => {
            kind: Data, exchange: Answers, letters: "no", handler: "on_router_message",
            label: ("not ready", "尚未就绪"),
            description: ("not ready, try again", "尚未就绪，请稍后再试"),
        }
        // The Code tab shows `admit`, since the point of interest is which writes may be stored.
        Store { key, item, .. } | Replicate { key, item, .. } => {
            kind: Data, exchange: Asks, letters: "S", handler: "admit",
            label: ("copy", "复制"), chip: chip(key),
            description: ("store {key} = {}", "存储副本 {key} = {}", item.value),
        }
        Stored(_) | Holds { .. } => {
            kind: Data, exchange: Acks, letters: "S+", handler: "on_stored",
            label: ("copied", "已复制"),
            description: ("stored", "已存储"),
        }
        Reserve(_, reservation) => {
            kind: Control, exchange: Asks, letters: "V", handler: "on_reserve",
            label: ("reserve", "预留"),
            description: ("reserve version {} of {}", "预留 {1} 的版本 {0}", reservation.version.counter, reservation.key),
        }
        Reserved(..) => {
            kind: Control, exchange: Acks, letters: "V+", handler: "on_reserved",
            label: ("reserved", "已预留"),
        }
        Ping => {
            kind: Periodic, exchange: Asks, letters: "P", handler: "on_storage_message",
            label: ("alive?", "在吗？"),
            description: ("ping: are you there?", "ping：你在吗？"),
        }
        Pong(epoch, true) => {
            kind: Periodic, exchange: Acks, letters: "P", handler: "on_pong",
            label: ("alive", "我在"),
            description: ("here, in ring {epoch}", "我在，属于环 {epoch}"),
        }
        Pong(epoch, false) => {
            kind: Periodic, exchange: Acks, letters: "P", handler: "on_pong",
            label: ("alive", "我在"),
            description: ("here, not in service; I know ring {epoch}", "我在，但未提供服务；我知道的是环 {epoch}"),
        }
        Prepare { new: Members { epoch, nodes }, .. } => {
            kind: Vote, exchange: Asks, letters: "P?", handler: "on_prepare",
            label: ("prepare ring {epoch}", "准备环 {epoch}"),
            description: ("prepare ring {epoch}: {}", "准备环 {epoch}：{}", labels(nodes)),
        }
        Prepared(epoch) => {
            kind: Vote, exchange: Answers, letters: "P+", handler: "on_prepared",
            label: ("ready", "已就绪"),
            description: ("prepared for ring {epoch}", "环 {epoch} 已准备好"),
        }
        Ring(Members { epoch, nodes }) => {
            kind: Control, exchange: Asks, letters: "O", handler: "on_ring",
            label: ("use ring {epoch}", "启用环 {epoch}"),
            description: ("the ring is {epoch}: {}", "当前的环是 {epoch}：{}", labels(nodes)),
        }
        Hello(_) => {
            kind: Control, exchange: Asks, letters: "O?", handler: "on_router_message",
            label: ("which ring?", "当前是哪个环？"),
            description: ("my disk is empty; which ring is in use?", "我的磁盘是空的，当前用的是哪个环？"),
        }
        Welcome(_, Members { epoch, .. }) => {
            kind: Control, exchange: Answers, letters: "O", handler: "on_message_at_new_disk",
            label: ("ring {epoch}", "环 {epoch}"),
            description: ("ring {epoch} is in use", "当前用的是环 {epoch}"),
        }
        Fetch { keys, .. } => {
            kind: Data, exchange: Asks, letters: "F", handler: "on_fetch",
            label: ("asks for {}", "索取 {}", counted(keys.len(), lang)),
            description: ("asks for {} keys: {}", "索取 {} 个键：{}", keys.len(), first(keys.iter())),
        }
        Transfer(_, items) | Handover(_, items, _) | Keys(_, items, _) if items.len() == 1 => {
            kind: Data, exchange: Answers, letters: "T", handler: "on_transfer",
            label: ("copy", "复制"), chip: chip(&items[0].0),
            description: ("hands 1 key over: {}", "移交 1 个键：{}", items[0].0),
        }
        Transfer(_, items) | Handover(_, items, _) | Keys(_, items, _) => {
            kind: Data, exchange: Answers, letters: "T", handler: "on_transfer",
            label: ("copy {} keys", "复制 {} 个键", items.len()),
            description: (
                "hands {} keys over: {}",
                "移交 {} 个键：{}",
                items.len(), first(items.iter().map(|(key, _)| key)),
            ),
        }
    }}
}

pub fn note(note: &Note, world: Option<&World<Ch>>, lang: Lang) -> NoteRow {
    use Note::*;
    kit::notes! { world, lang, match note {
        Joins(id) => { rank: Detail, text: ("wants S{id} in the ring", "要让 S{id} 加入环") }
        Leaves(id) => { rank: Detail, text: ("wants S{id} out of the ring", "要让 S{id} 离开环") }
        Suspects(id) => {
            rank: Major,
            text: ("has no answer from S{id}, and counts it as failed", "没有收到 S{id} 的应答，认定它已失效"),
            timeline_mark: Role, history_label: ("node silent", "节点无应答"),
        }
        Returns(id) => { rank: Minor, text: ("hears from S{id} again", "又收到了 S{id} 的应答"), timeline_mark: Role }
        Proposes(Members { epoch, nodes }) => {
            rank: Minor, text: ("proposes ring {epoch}, made of {}", "提议由 {} 组成环 {epoch}", labels(nodes)),
            timeline_mark: Role,
            history_label: ("proposal", "提议"),
            begins_state: ("prepares a new ring", "准备新的环"),
            tint: Tint(7),
        }
        Commits(Members { epoch, nodes }) => {
            rank: Major, text: ("switches to ring {epoch}, made of {}", "启用由 {} 组成的环 {epoch}", labels(nodes)),
            timeline_mark: Commit, history_label: ("new ring", "新环生效"), ends_state: true,
        }
        NoChange(id) => { rank: Minor, text: ("has nothing to change for S{id}", "无需为 S{id} 做任何改变") }
        TooFew => {
            rank: Minor,
            text: (
                "refuses to remove a node, to keep enough for all copies of a key",
                "拒绝移除节点，以免节点少于每个键的副本数",
            ),
        }
        Fetches(count) => {
            rank: Minor,
            text: ("starts to fetch {} for the next ring", "开始为下一个环索取 {}", counted((*count).into(), lang)),
            begins_state: ("fetches keys", "索取键"), tint: Tint(3),
        }
        Fetched(epoch) => {
            rank: Detail, text: ("has all the keys that it needs for ring {epoch}", "已备齐环 {epoch} 所需的键"),
            ends_state: true,
        }
        TookOver(from, keys) => {
            rank: Major,
            text: (
                "takes over {} from S{from} ({})",
                "从 S{from} 接管 {}（{}）",
                counted(keys.len(), lang), first(keys.iter()),
            ),
            text_if_repeated: ("takes over keys in # transfers", "分 # 次接管了一些键"),
        }
        Dropped(keys) => {
            rank: Minor,
            text: (
                "deletes {} now assigned to other nodes ({})",
                "删除已改归其他节点的 {}（{}）",
                counted(keys.len(), lang), first(keys.iter()),
            ),
        }
        Served(key, _, None) => { rank: Minor, text: ("finds no value for {key}", "没有找到 {key} 的值") }
        Served(key, _, Some(it)) => {
            rank: Minor, text: ("answers a read of {key} with version {}", "用版本 {} 应答对 {key} 的读取", it.counter),
        }
        RefusedStale(epoch) => {
            rank: Minor,
            text: ("refuses a request based on the outdated ring {epoch}", "拒绝按过时的环 {epoch} 发来的请求"),
        }
        FailsOver(key, to) => {
            rank: Minor, text: ("tries the next replica of {key}, S{to}", "改试 {key} 的下一个副本 S{to}"),
            history_label: ("timeout", "超时"),
        }
        RouterGaveUp(key) => { rank: Minor, text: ("gives up on a request for {key}", "放弃对 {key} 的请求") }
        ClientRetried(number, to) => {
            rank: Minor,
            text: (
                "has no answer to request {number}, and sends it again to {}",
                "没有收到请求 {number} 的答复，向 {} 重发",
                This::name(world, *to),
            ),
        }
        ClientGaveUp(number) => {
            rank: Detail,
            text: (
                "gives up on request {number}, without knowing its outcome",
                "放弃请求 {number}，不知道它是否已生效",
            ),
        }
        QueueFull => {
            rank: Minor, text: ("has too many requests waiting, and drops a new one", "排队的请求过多，丢弃了新的请求"),
        }
        NotMine => { rank: Detail, text: ("does not accept such requests", "不接受这样的请求") }
    }}
}

/// The first of these keys, as many as a line has room for.
fn first<'a>(keys: impl ExactSizeIterator<Item = &'a Key>) -> String {
    const SHOWN: usize = 8;
    let more = if keys.len() > SHOWN { " …" } else { "" };
    kit::join_with(keys.take(SHOWN).map(Key::to_string), " ") + more
}
