//! The wording of messages and notes.

use crate::CacheLesson;
use crate::protocol::{DATABASE, LookAside, Message, Note, Reply, Request, Timer};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::phrases;
use kit::scene::{Capsule, Tint};
use kit::session::{Handled, MessageRow, NoteRow, Wanted, Wording};

/// An app's number, from 1.
pub fn number(app: NodeId) -> u16 {
    app.0 - DATABASE.0
}

/// Successive prices get different colours, and never that of leases.
pub fn colour(price: u32) -> Tint {
    Tint(1 + (price.saturating_sub(10) / 2 % 5) as u8)
}

pub fn price_chip(price: u32, lang: Lang) -> (String, Tint) {
    (say!(lang, "price {price}", "价格 {price}"), colour(price))
}

pub fn lease_chip(lease: u64, lang: Lang) -> (String, Tint) {
    (say!(lang, "lease {lease}", "租约 {lease}"), Tint(7))
}

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    use Message::*;
    let lang = wanted.lang();
    let leased = |verb: String, lease: &Option<u64>| match lease {
        Some(lease) => Capsule::new(verb).with_chip(lease_chip(*lease, lang)),
        None => Capsule::new(verb),
    };
    kit::messages! { wanted, match message {
        Get { .. } => { kind: Client, exchange: Asks, letters: "G", handler: "on_get", label: ("get", "查缓存") }
        Hit { price, .. } => {
            kind: Client, exchange: Answers, letters: "Y", handler: "on_answer",
            label: ("hit", "命中"), chip: price_chip(*price, lang),
        }
        Miss { lease, .. } => {
            kind: Vote, exchange: Answers, letters: "M", handler: "on_answer",
            label: {leased(say!(lang, "miss", "未命中"), lease)},
        }
        Wait { .. } => { kind: Vote, exchange: Answers, letters: "W", handler: "on_answer", label: ("wait", "请稍等") }
        Query { .. } => {
            kind: Client, exchange: Asks, letters: "Q", handler: "on_query",
            label: ("query", "查数据库"),
        }
        Price { price, .. } => {
            kind: Data, exchange: Answers, letters: "R", handler: "on_answer",
            label: ("result", "结果"), chip: price_chip(*price, lang),
        }
        Store { lease, price, .. } => {
            kind: Data, exchange: Asks, letters: "S", handler: "on_store",
            label: {leased(say!(lang, "store {price}", "回填 {price}"), lease)},
        }
        Stored { .. } => {
            kind: Data, exchange: Answers, letters: "ok", handler: "on_answer",
            label: ("stored", "已回填"),
        }
        Refused { .. } => {
            kind: Vote, exchange: Answers, letters: "no", handler: "on_answer",
            label: ("refused", "拒绝"),
        }
        Write { .. } => {
            kind: Data, exchange: Asks, letters: "+", handler: "on_write",
            label: ("raise by 2", "涨价 2"),
        }
        Written { price, .. } => {
            kind: Data, exchange: Answers, letters: "ok", handler: "on_answer",
            label: ("written", "已写入"), chip: price_chip(*price, lang),
        }
        Delete { .. } => {
            kind: Control, exchange: Asks, letters: "D", handler: "on_delete",
            label: ("delete", "删除"),
        }
        Deleted { .. } => {
            kind: Control, exchange: Answers, letters: "ok", handler: "on_answer",
            label: ("deleted", "已删除"),
        }
    }}
}

pub fn note(note: &Note, world: Option<&World<LookAside>>, lang: Lang) -> NoteRow {
    use Note::*;
    kit::notes! { world, lang, match note {
        Served(to, price) => {
            rank: Detail, text: ("gives A{} the cached price {price}", "把缓存的价格 {price} 告诉 A{}", number(*to)),
            history_label: ("hit", "命中"),
        }
        Granted(to, lease) => {
            rank: Minor,
            text: ("has no price, and gives A{} lease {lease}", "没有价格，把租约 {lease} 发给 A{}", number(*to)),
            timeline_mark: Role, begins_state: {lease_chip(*lease, lang).0}, tint: Tint(7),
        }
        Missed(to) => {
            rank: Minor, text: ("has no price for A{}", "没有价格可以告诉 A{}", number(*to)),
            history_label: ("miss", "未命中"),
        }
        Deferred(to) => {
            rank: Minor,
            text: ("tells A{} to wait for the holder of the lease", "让 A{} 等待租约的持有者", number(*to)),
        }
        Stored(price) => {
            rank: Major, text: ("stores the price {price}", "存下价格 {price}"),
            timeline_mark: Commit, begins_state: {price_chip(*price, lang).0}, tint: colour(*price),
        }
        Refused(price) => {
            rank: Major,
            text: (
                "refuses to store {price}, because that lease is no longer valid",
                "因为租约已经失效，拒绝存下 {price}",
            ),
            timeline_mark: Role, history_label: ("refuses", "拒绝"),
        }
        Deleted(Some(price)) => {
            rank: Major, text: ("deletes the price {price}", "删除价格 {price}"),
            timeline_mark: Commit, history_label: ("delete", "删除"), ends_state: true,
        }
        Deleted(None) => {
            rank: Minor, text: ("gets a delete, but has no price", "收到删除，但并没有价格"),
            history_label: ("delete", "删除"),
        }
        Voided(lease) => {
            rank: Major, text: ("voids lease {lease}", "作废租约 {lease}"),
            timeline_mark: Role, ends_state: true,
        }
        Expired(lease) => {
            rank: Major, text: ("lets lease {lease} expire", "让租约 {lease} 到期"),
            timeline_mark: Role, history_label: ("expired", "到期"), ends_state: true,
        }
        Evicted(price) => {
            rank: Major, text: ("drops the price {price} at the end of its lifetime", "丢弃已过有效期的价格 {price}"),
            timeline_mark: Commit, ends_state: true,
        }
        Queried(to, price) => {
            rank: Minor, text: ("answers the query of A{} with {price}", "答复 A{} 的查询：{price}", number(*to)),
            history_label: ("query", "查询"),
        }
        Wrote(price) => {
            rank: Major, text: ("raises the price to {price}", "把价格涨到 {price}"),
            timeline_mark: Commit, begins_state: {price_chip(*price, lang).0}, tint: colour(*price),
        }
        Offered(price) => { rank: Detail, text: ("asks the cache to store {price}", "请缓存存下 {price}") }
        Repeated => {
            rank: Minor, text: ("gets no answer, and sends its message again", "没有收到答复，重发消息"),
            history_label: ("repeats", "重发"),
        }
        Declined => { rank: Minor, text: ("cannot take this request now", "现在不能受理这个请求") }
    }}
}

impl Wording for CacheLesson {
    fn handler(_: &World<LookAside>, node: NodeId, handled: Handled<'_, LookAside>) -> &'static str {
        match handled {
            Handled::Boot => "boot",
            Handled::Message(Message::Deleted { .. }) if node == DATABASE => "on_deleted",
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
            Handled::Timer(Timer::Again(_)) => "ask_again",
            Handled::Timer(Timer::Delete) => "send_owed_delete",
            Handled::Timer(Timer::Lease | Timer::Lifetime) => "on_expiry",
            Handled::Request(_) if node > DATABASE => "begin",
            Handled::Request(_) => "on_request",
        }
    }
    fn timer(timer: &Timer, lang: Lang) -> String {
        phrases! { lang, match timer {
            Timer::Again(op) => say("resend timer of request {op}", "请求 {op} 的重发定时器"),
            Timer::Delete => say("delete timer", "删除重发定时器"),
            Timer::Lease => say("lease timer", "租约定时器"),
            Timer::Lifetime => say("lifetime timer", "有效期定时器"),
        } }
    }
    fn request(request: &Request, lang: Lang) -> String {
        phrases! { lang, match request {
            Request::Read => say("read the price", "读取价格"),
            Request::Raise => say("raise the price", "涨价"),
        } }
    }
    fn reply(reply: &Reply, lang: Lang) -> String {
        phrases! { lang, match reply {
            Reply::Read(price) => say("price {price}", "价格 {price}"),
            Reply::Raised(price) => say("raised to {price}", "已涨到 {price}"),
        } }
    }
    fn parse_request(words: &str) -> Option<Request> {
        let is_named = |request: &Request| Self::print_request(request) == words.trim();
        [Request::Read, Request::Raise].into_iter().find(is_named)
    }
    fn print_request(request: &Request) -> String {
        match request {
            Request::Read => "read".to_owned(),
            Request::Raise => "raise".to_owned(),
        }
    }
}
