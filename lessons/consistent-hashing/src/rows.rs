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
        Ask(number, asked) => Client Asks "C" "on_ask" {verb(*asked, lang).to_owned()} + {chip(&asked.key())},
            ("request {number}: {}", "请求 {number}：{}", op(*asked));
        Answer(number, reply @ (Reply::Written(key, _) | Reply::Found(key, _))) => Client Answers "A" "on_client_message"
            {result(reply)} + {chip(key)}, ("answer {number}: {}", "答复 {number}：{}", This::reply(reply, lang));
        Read { epoch, key, .. } => Data Asks "R" "on_read" ("read", "读取") + {chip(key)},
            ("read {key}, ring {epoch}", "读取 {key}，环 {epoch}");
        Write { epoch, key, value, .. } => Data Asks "W" "on_write" ("write", "写入") + {chip(key)},
            ("write {key} = {value}, ring {epoch}", "写入 {key} = {value}，环 {epoch}");
        Done(_, reply @ (Reply::Written(key, _) | Reply::Found(key, _))) => Data Answers "ok" "on_done"
            {result(reply)} + {chip(key)}, {This::reply(reply, lang)};
        Refused(_, Refusal::Stale(Members { epoch, .. })) => Data Answers "no" "on_router_message" ("old ring", "环已过时"),
            ("your ring is outdated; the current one is {epoch}", "你的环已过时，当前的环是 {epoch}");
        Refused(_, Refusal::NotReady) => Data Answers "no" "on_router_message" ("not ready", "尚未就绪"),
            ("not ready, try again", "尚未就绪，请稍后再试");
        // The Code tab shows `admit`, since the point of interest is which writes may be stored.
        Store { key, item, .. } => Data Asks "S" "admit" ("copy", "复制") + {chip(key)},
            ("store {key} = {}", "存储副本 {key} = {}", item.value);
        Stored(_) => Data Acks "S+" "on_stored" ("copied", "已复制"), ("stored", "已存储");
        Ping => Periodic Asks "P" "on_storage_message" ("alive?", "在吗？"), ("ping: are you there?", "ping：你在吗？");
        Pong(epoch, true) => Periodic Acks "P" "on_pong" ("alive", "我在"), ("here, in ring {epoch}", "我在，属于环 {epoch}");
        Pong(epoch, false) => Periodic Acks "P" "on_pong" ("alive", "我在"),
            ("here, not in service; I know ring {epoch}", "我在，但未提供服务；我知道的是环 {epoch}");
        Prepare { new: Members { epoch, nodes }, .. } => Vote Asks "P?" "on_prepare" ("prepare ring {epoch}", "准备环 {epoch}"),
            ("prepare ring {epoch}: {}", "准备环 {epoch}：{}", labels(nodes));
        Prepared(epoch) => Vote Answers "P+" "on_prepared" ("ready", "已就绪"), ("prepared for ring {epoch}", "环 {epoch} 已准备好");
        Ring(Members { epoch, nodes }) => Control Asks "O" "on_ring" ("use ring {epoch}", "启用环 {epoch}"),
            ("the ring is {epoch}: {}", "当前的环是 {epoch}：{}", labels(nodes));
        Fetch { keys, .. } => Data Asks "F" "on_fetch" ("send {}", "索取 {}", counted(keys.len(), lang)),
            ("asks for {} keys: {}", "索取 {} 个键：{}", keys.len(), first(keys.iter()));
        Transfer(_, items) if items.len() == 1 => Data Answers "T" "on_transfer" ("copy", "复制") + {chip(&items[0].0)},
            ("hands 1 keys over: {}", "移交 1 个键：{}", items[0].0);
        Transfer(_, items) => Data Answers "T" "on_transfer" ("copy {} keys", "复制 {} 个键", items.len()),
            ("hands {} keys over: {}", "移交 {} 个键：{}", items.len(), first(items.iter().map(|(key, _)| key)));
    }}
}

pub fn note(note: &Note, world: Option<&World<Ch>>, lang: Lang) -> NoteRow {
    use Note::*;
    kit::notes! { world, lang, match note {
        Joins(id) => Detail ("wants S{id} in the ring", "要让 S{id} 加入环");
        Leaves(id) => Detail ("wants S{id} out of the ring", "要让 S{id} 离开环");
        Suspects(id) => Major ("has no answer from S{id}, and counts it as failed", "没有收到 S{id} 的应答，认定它已失效"),
            mark Role, moment "node silent" "节点无应答";
        Returns(id) => Minor ("hears from S{id} again", "又收到了 S{id} 的应答"), mark Role;
        Proposes(Members { epoch, nodes }) => Minor ("proposes ring {epoch}, made of {}", "提议由 {} 组成环 {epoch}", labels(nodes)),
            mark Role, moment "proposal" "提议", begins ("prepares ring {epoch}", "准备环 {epoch}") {Tint(7)};
        Commits(Members { epoch, nodes }) => Major ("switches to ring {epoch}, made of {}", "启用由 {} 组成的环 {epoch}", labels(nodes)),
            mark Commit, moment "new ring" "新环生效", ends state;
        NoChange(id) => Minor ("has nothing to change for S{id}", "无需为 S{id} 做任何改变");
        TooFew => Minor ("refuses to remove a node, to keep enough for all copies of a key", "拒绝移除节点，以免节点少于每个键的副本数");
        Fetches(count) => Minor ("starts to fetch {} for the next ring", "开始为下一个环索取 {}", counted((*count).into(), lang)),
            begins ("fetches keys", "索取键") {Tint(3)};
        Fetched(epoch) => Detail ("has all the keys that it needs for ring {epoch}", "已备齐环 {epoch} 所需的键"), ends state;
        TookOver(from, keys) => Major ("takes over {} from S{from} ({})", "从 S{from} 接管 {}（{}）",
            counted(keys.len(), lang), first(keys.iter())),
            repeated ("takes over keys in # transfers", "分 # 次接管了一些键");
        Dropped(keys) => Minor ("deletes {} now assigned to other nodes ({})", "删除已改归其他节点的 {}（{}）",
            counted(keys.len(), lang), first(keys.iter()));
        Served(key, _, None) => Minor ("finds no value for {key}", "没有找到 {key} 的值");
        Served(key, _, Some(it)) => Minor ("answers a read of {key} with version {}", "用版本 {} 应答对 {key} 的读取", it.counter);
        RefusedStale(epoch) => Minor ("refuses a request based on the outdated ring {epoch}", "拒绝按过时的环 {epoch} 发来的请求");
        FailsOver(key, to) => Minor ("tries the next replica of {key}, S{to}", "改试 {key} 的下一个副本 S{to}"), moment "timeout" "超时";
        RouterGaveUp(key) => Minor ("gives up on a request for {key}", "放弃对 {key} 的请求");
        ClientRetried(number, to) => Minor ("has no answer to request {number}, and sends it again to {}",
            "没有收到请求 {number} 的答复，向 {} 重发", This::name(world, *to));
        ClientGaveUp(number) => Detail ("gives up on request {number}, without knowing its outcome", "放弃请求 {number}，不知道它是否已生效");
        QueueFull => Minor ("has too many requests waiting, and drops a new one", "排队的请求过多，丢弃了新的请求");
        NotMine => Detail ("does not accept such requests", "不接受这样的请求");
    }}
}

/// The first of these keys, as many as a line has room for.
fn first<'a>(keys: impl ExactSizeIterator<Item = &'a Key>) -> String {
    const SHOWN: usize = 8;
    let more = if keys.len() > SHOWN { " …" } else { "" };
    kit::strung(keys.take(SHOWN).map(Key::to_string), " ") + more
}
