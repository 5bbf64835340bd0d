//! The wording: Paxos's timers, requests and replies in words.

use super::{PaxosLesson, rows};
use crate::protocol::{Answer, Decree, Paxos, Request, Timer};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::register;
use kit::session::{Handled, Wanted, Wording};

impl Wording for PaxosLesson {
    fn timer(timer: &Timer, lang: Lang) -> String {
        let name = match timer {
            Timer::Ballot => lang.pick("ballot timeout", "提案超时定时器"),
            Timer::Backoff => lang.pick("backoff timer", "退避定时器"),
            Timer::Election => lang.pick("election timeout", "选举超时定时器"),
            Timer::Heartbeat => lang.pick("heartbeat timer", "心跳定时器"),
            Timer::Learn => lang.pick("learner timer", "学习者定时器"),
            Timer::ClientRetry => lang.pick("client retry timer", "客户端重试定时器"),
            Timer::ClientNext => lang.pick("next request timer", "下次请求定时器"),
        };
        name.to_owned()
    }
    fn request(request: &Request, lang: Lang) -> String {
        match request {
            Request::Propose(value) => say!(lang, "propose {value}", "提议 {value}"),
            Request::Ask(command) => register::request(command, lang),
        }
    }
    fn reply(answer: &Answer, lang: Lang) -> String {
        match answer {
            Answer::Chosen(value) => say!(lang, "{value} is chosen", "选定的是 {value}"),
            Answer::Register(reply) => register::reply(*reply, lang),
        }
    }
    fn export_reply(answer: &Answer) -> Option<kit::session::Returned> {
        let Answer::Register(reply) = answer else { return None };
        register::returned(*reply)
    }
    /// `propose 7`, or a client's request to a register, such as `put x 1`.
    fn parse_request(words: &str) -> Option<Request> {
        match words.split_whitespace().collect::<Vec<_>>()[..] {
            ["propose", value] => value.parse().ok().map(Request::Propose),
            _ => register::parse(words).map(Request::Ask),
        }
    }
    fn print_request(request: &Request) -> String {
        match request {
            Request::Propose(value) => format!("propose {value}"),
            Request::Ask(command) => register::print(command),
        }
    }
    fn handler(world: &World<Paxos>, node: NodeId, handled: Handled<'_, Paxos>) -> &'static str {
        match handled {
            Handled::Boot if world.protocol().is_machine(node) => "boot_machine",
            Handled::Boot => "client::boot",
            Handled::Message(message) => rows::message(message, Wanted::Style).handler,
            Handled::Timer(timer) => match timer {
                Timer::Ballot => "on_ballot_timeout",
                Timer::Backoff | Timer::Election => "prepare",
                Timer::Heartbeat => "on_heartbeat_timer",
                Timer::Learn => "on_learn_timeout",
                Timer::ClientRetry => "on_retry",
                Timer::ClientNext => "on_next",
            },
            Handled::Request(Request::Propose(_)) => "on_propose",
            Handled::Request(Request::Ask(_)) => "on_user_request",
        }
    }
}

/// A value, as short as on a whiteboard.
pub fn decree(decree: Decree) -> String {
    match decree {
        Decree::NoOp => "no-op".to_owned(),
        Decree::Value(value) => value.to_string(),
        Decree::Command { command, .. } => register::command(command),
    }
}

#[cfg(test)]
#[test]
fn requests_are_read_as_they_are_written() {
    testkit::requests_read_back::<PaxosLesson>(
        &["propose 7", "put x 7", "get y"],
        &["", "propose", "propose x", "propose -1", "propose 1 2"],
    );
}
