//! The wording: timers, requests and replies in words.

use super::{Ch, HashingLesson, rows};
use crate::protocol::{Key, Message, Op, Reply, Request, Timer, node_label};
use engine::i18n::Lang;
use engine::sim::{NodeId, World};
use kit::phrases;
use kit::session::{Handled, Returned, Wanted, Wording};

impl Wording for HashingLesson {
    fn timer(timer: &Timer, lang: Lang) -> String {
        phrases! { lang, match timer {
            Timer::Fetch => say("fetch timer", "索取定时器"),
            Timer::Attempt(_) => say("attempt timer", "尝试定时器"),
            Timer::Heartbeat => say("heartbeat timer", "心跳定时器"),
            Timer::ClientRetry => say("client retry timer", "客户端重试定时器"),
            Timer::ClientNext => say("next request timer", "下次请求定时器"),
        } }
    }
    fn request(request: &Request, lang: Lang) -> String {
        phrases! { lang, match request {
            Request::Do(Op::Put(key, value)) => say("write {key} = {value}", "写入 {key} = {value}"),
            Request::Do(Op::Get(key)) => say("read {key}", "读取 {key}"),
            Request::Fill => say("write every key", "写入所有键"),
            Request::Join(id) => say("take S{id} into the ring", "让 S{id} 加入环"),
            Request::Leave(id) => say("take S{id} out of the ring", "让 S{id} 离开环"),
        } }
    }
    fn reply(reply: &Reply, lang: Lang) -> String {
        phrases! { lang, match reply {
            Reply::Written(key, version) => say("{key} is written (version {})", "{key} 已写入（版本 {}）", version.counter),
            Reply::Found(key, None) => say("nothing under {key}", "{key} 下没有值"),
            Reply::Found(key, Some(item)) => format!("{key} = {}", item.value),
        } }
    }
    fn export_reply(reply: &Reply) -> Option<Returned> {
        let Reply::Found(_, item) = reply else {
            return None;
        };
        Some(Returned::Value(item.map(|item| item.value.into())))
    }
    /// `put k1 5`, `get k1`, `fill`, `join S6`, `leave S2`.
    fn parse_request(words: &str) -> Option<Request> {
        let words: Vec<&str> = words.split_whitespace().collect();
        Some(match words[..] {
            ["put", key, value] => {
                let value = value.parse().ok()?;
                Request::Do(Op::Put(Key(parse_index(key, "k")?), value))
            }
            ["get", key] => Request::Do(Op::Get(Key(parse_index(key, "k")?))),
            ["fill"] => Request::Fill,
            ["join", node] => Request::Join(NodeId(parse_index(node, "S")?)),
            ["leave", node] => Request::Leave(NodeId(parse_index(node, "S")?)),
            _ => return None,
        })
    }
    fn print_request(request: &Request) -> String {
        match request {
            Request::Do(Op::Put(key, value)) => format!("put {key} {value}"),
            Request::Do(Op::Get(key)) => format!("get {key}"),
            Request::Fill => "fill".to_owned(),
            Request::Join(id) => format!("join S{id}"),
            Request::Leave(id) => format!("leave S{id}"),
        }
    }
    fn handler(world: &World<Ch>, node: NodeId, handled: Handled<'_, Ch>) -> &'static str {
        let config = world.protocol();
        match handled {
            Handled::Boot if config.is_storage(node) => "boot_storage",
            Handled::Boot if node == config.keeper() => "boot_keeper",
            Handled::Boot if config.is_router(node) => "boot_router",
            Handled::Boot => "boot_client",
            Handled::Message(Message::Ring(_)) if !config.is_storage(node) => "learn_ring",
            Handled::Message(message) => rows::message(message, Wanted::Style).handler,
            Handled::Timer(Timer::Fetch) => "on_fetch_timer",
            Handled::Timer(Timer::Attempt(_)) => "on_attempt",
            Handled::Timer(Timer::Heartbeat) => "on_heartbeat",
            Handled::Timer(Timer::ClientRetry) => "on_client_retry",
            Handled::Timer(Timer::ClientNext) => "on_client_next",
            Handled::Request(Request::Join(_)) => "on_join",
            Handled::Request(Request::Leave(_)) => "on_leave",
            Handled::Request(Request::Do(_) | Request::Fill) => "on_user_request",
        }
    }
}

/// An operation, as short as on a whiteboard.
pub fn op(op: Op) -> String {
    match op {
        Op::Put(key, value) => format!("{key}={value}"),
        Op::Get(key) => format!("{key}?"),
    }
}

/// The names of storage nodes.
pub fn labels(nodes: &[NodeId]) -> String {
    let names: Vec<String> = nodes.iter().map(|id| node_label(*id)).collect();
    names.join(" ")
}

/// The index in a name: `k1` gives 0. Leading zeros and signs are refused.
fn parse_index(word: &str, letter: &str) -> Option<u16> {
    let digits = word.strip_prefix(letter)?;
    let number: u16 = digits.parse().ok()?;
    let plain = number.to_string() == digits;
    plain.then(|| number.checked_sub(1)).flatten()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn requests_are_read_as_they_are_written() {
        let parse = HashingLesson::parse_request;
        for words in ["put k1 7", "get k24", "fill", "join S6", "leave S1"] {
            let read = parse(words).map(|request| HashingLesson::print_request(&request));
            assert_eq!(read.as_deref(), Some(words));
        }
        assert_eq!(parse(" get  k2 "), Some(Request::Do(Op::Get(Key(1)))));
        for wrong in ["", "put k1", "put k0 1", "put 1 1", "get k01", "get k-1", "join 6", "join S", "fill x"] {
            assert_eq!(parse(wrong), None, "{wrong}");
        }
    }
}
