//! The texts of messages, notes, requests and lies. Most functions pass the call on to the mode that runs.

use super::mode::each;
use super::{HONEST, Lies, Mode, VotingLesson, World};
use crate::protocol::byzantine::{Command, Order};
use crate::protocol::majority::{self, Input as Number};
use crate::protocol::quorum::{self, Request as Update};
use crate::protocol::{Message, Note, Reply, Request, Timer, Voting};
use engine::i18n::{Lang, Text};
use engine::sim::{Lie, NodeId};
use kit::session::{Handled, LieChoice, MessageRow, NoteRow, Returned, Wanted, Wording};

/// The texts of one mode.
pub trait ModeWording: Mode {
    /// The named lies; empty if the protocol assumes that no node lies.
    const LIES: Lies = Lies(&[]);

    /// The row of a message.
    fn message(message: &Self::Message, wanted: Wanted) -> MessageRow;
    /// The row of a note.
    fn note(note: &Self::Note, world: Option<&World>, lang: Lang) -> NoteRow;
    /// The name of a timer.
    fn timer(timer: Self::Timer, lang: Lang) -> String;
    /// Describes a request.
    fn request(request: Self::Request, lang: Lang) -> String;
    /// Describes a reply.
    fn reply(reply: &Self::Reply, lang: Lang) -> String;
    /// The lies that a node can be switched to from its current one.
    fn lie_choices(&self, _node: NodeId, _current: Lie) -> Vec<LieChoice> {
        Vec::new()
    }
    /// Describes the effect of a lie.
    fn lie(&self, lie: Lie, lang: Lang) -> Option<String> {
        let (_, description) = Self::LIES.describe(lie)?;
        Some(description.get(lang).to_owned())
    }
    /// Parses a lie as written in scripts.
    fn parse_lie(words: &str) -> Option<Lie> {
        Self::LIES.named(words)
    }
    /// The text that [`Self::parse_lie`] reads as this lie.
    fn print_lie(&self, lie: Lie) -> Option<String> {
        let (name, _) = Self::LIES.describe(lie)?;
        Some(name.to_owned())
    }
}

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    each!(Message, message => |M, inner| M::message(inner, wanted))
}

pub fn note(note: &Note, world: Option<&World>, lang: Lang) -> NoteRow {
    each!(Note, note => |M, inner| M::note(inner, world, lang))
}

impl Wording for VotingLesson {
    fn timer(timer: &Timer, lang: Lang) -> String {
        each!(Timer, timer => |M, inner| M::timer(*inner, lang))
    }
    fn request(request: &Request, lang: Lang) -> String {
        each!(Request, request => |M, inner| M::request(*inner, lang))
    }
    fn reply(reply: &Reply, lang: Lang) -> String {
        each!(Reply, reply => |M, inner| M::reply(inner, lang))
    }
    fn serves(reply: &Reply) -> bool {
        !matches!(
            reply,
            Reply::Majority(majority::Output::NoMajority)
                | Reply::Quorum(quorum::Reply::Refused | quorum::Reply::TooFew)
        )
    }
    fn export_reply(reply: &Reply) -> Option<Returned> {
        let Reply::Quorum(reply) = reply else {
            return None;
        };
        Some(match *reply {
            quorum::Reply::Passed(..) => Returned::Done,
            quorum::Reply::Value(_, value) => Returned::Value(Some(value)),
            quorum::Reply::Refused | quorum::Reply::TooFew => Returned::Failed,
        })
    }
    /// `compute 7`, `add 10`, `read`, `attack`, `retreat`.
    fn parse_request(words: &str) -> Option<Request> {
        let words: Vec<&str> = words.split_whitespace().collect();
        Some(match words[..] {
            ["compute", number] => Request::Majority(Number(number.parse().ok()?)),
            ["add", more] => Request::Quorum(Update::Add(more.parse().ok()?)),
            ["read"] => Request::Quorum(Update::Read),
            ["attack"] => Request::Byzantine(Command(Order::Attack)),
            ["retreat"] => Request::Byzantine(Command(Order::Retreat)),
            _ => return None,
        })
    }
    fn print_request(request: &Request) -> String {
        match request {
            Request::Majority(Number(number)) => format!("compute {number}"),
            Request::Quorum(Update::Add(more)) => format!("add {more}"),
            Request::Quorum(Update::Read) => "read".to_owned(),
            Request::Byzantine(Command(Order::Attack)) => "attack".to_owned(),
            Request::Byzantine(Command(Order::Retreat)) => "retreat".to_owned(),
        }
    }
    fn lies(world: &World, node: NodeId) -> Vec<LieChoice> {
        let current = world.slot(node).map_or(HONEST, |slot| slot.lie);
        let mut lies = each!(Voting, world.protocol() => |M, inner| M::lie_choices(inner, node, current));
        lies.retain(|choice| choice.lie != current);
        if current != HONEST {
            let honest = LieChoice { label: Text::new("be honest again", "恢复诚实"), lie: HONEST };
            lies.insert(0, honest);
        }
        lies
    }
    fn lie(world: &World, lie: Lie, lang: Lang) -> Option<String> {
        each!(Voting, world.protocol() => |M, inner| M::lie(inner, lie, lang))
    }
    fn parse_lie(world: &World, words: &str) -> Option<Lie> {
        each!(Voting, world.protocol() => |M, _inner| M::parse_lie(words))
    }
    fn print_lie(world: &World, lie: Lie) -> Option<String> {
        each!(Voting, world.protocol() => |M, inner| M::print_lie(inner, lie))
    }
    #[rustfmt::skip]
    fn handler(world: &World, _: NodeId, handled: Handled<'_, Voting>) -> &'static str {
        match handled {
            Handled::Boot => match world.protocol() {
                Voting::Majority(_) => "majority::boot",
                Voting::Quorum(_) => "quorum::boot",
                Voting::Byzantine(_) => "byzantine::boot",
            },
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
            Handled::Timer(Timer::Majority(majority::Timer::Deadline)) => "majority/voter::on_deadline",
            Handled::Timer(Timer::Majority(majority::Timer::GiveUp)) => "majority/client::on_give_up",
            Handled::Timer(Timer::Majority(majority::Timer::Next)) => "majority/client::on_next",
            Handled::Timer(Timer::Quorum(quorum::Timer::Retry)) => "quorum/client::on_retry",
            Handled::Timer(Timer::Quorum(quorum::Timer::Doubt)) => "quorum/representative::on_doubt",
            Handled::Timer(Timer::Byzantine(_)) => "byzantine::on_timer",
            Handled::Request(Request::Majority(_)) => "majority/client::on_user_input",
            Handled::Request(Request::Quorum(_)) => "quorum/client::on_user_request",
            Handled::Request(Request::Byzantine(_)) => "byzantine::on_request",
        }
    }
}
