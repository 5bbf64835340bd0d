//! Lists the lesson's stories, tasks and requests, and holds the helpers that the four stories share.

mod battles;
mod generals;
mod majority;
mod quorums;
mod three_generals;

use crate::byzantine::decided;
use crate::protocol::byzantine::{Command, Order};
use crate::protocol::majority::Input as Number;
use crate::protocol::quorum::Request as Update;
use crate::protocol::{Request, Voting};
use crate::{VotingLesson, World, experiments, outlook, tasks};
use engine::i18n::{Lang, say};
use engine::sim::{Input, Latency, LinkChange, LinkTo, Micros, NodeId};
use kit::each_asks;
use kit::session::experiment::Experiment;
use kit::session::{Aftermath, Conclusion, Outlook, Teaching, TrialRequest};

type Script = kit::session::story::Script<Voting>;
type Card = kit::session::story::Card<Voting>;

impl Teaching for VotingLesson {
    kit::teaching!([majority, quorums, generals, three_generals], tasks, crate::harms::ALL);
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

    fn reason(aftermath: &Aftermath<'_, Self::P>, lang: Lang) -> Option<Conclusion> {
        Some(crate::conclusion::conclusion(aftermath, lang))
    }
    fn timeout(protocol: &Self::P) -> Option<Micros> {
        Some(match protocol {
            Voting::Majority(it) => it.deadline,
            Voting::Quorum(it) => it.retry,
            Voting::Byzantine(it) => it.delay_max + it.delay_max,
        })
    }
    fn timeout_name(protocol: &Self::P, lang: Lang) -> &'static str {
        match protocol {
            Voting::Majority(_) => lang.pick("the deadline for answers", "等待答案的时限"),
            Voting::Quorum(_) => lang.pick("the client's timeout", "客户端的超时时间"),
            Voting::Byzantine(_) => lang.pick("the time of two rounds", "两轮的时间"),
        }
    }
    fn trial_request(protocol: &Self::P) -> Option<TrialRequest<Self::P>> {
        Some(crate::trial::request(protocol))
    }
    fn outlook(world: &World, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    fn requests(world: &World) -> Vec<(NodeId, Request)> {
        match world.protocol() {
            Voting::Majority(it) => {
                let numbers = [7, 12].map(Number).map(Request::Majority);
                each_asks([it.client_id()], numbers)
            }
            Voting::Quorum(it) => {
                let updates = [Update::Add(10), Update::Add(5), Update::Read];
                each_asks(it.client_ids(), updates.map(Request::Quorum))
            }
            Voting::Byzantine(it) => {
                let commands = [Order::Attack, Order::Retreat].map(Command);
                each_asks(it.general_ids(), commands.map(Request::Byzantine))
            }
        }
    }
}

/// How many loyal lieutenants attack, and how many retreat.
pub fn decisions(world: &World, lang: Lang) -> String {
    let orders = decided(world).unwrap_or_default();
    let attack = orders.iter().filter(|it| **it == Order::Attack).count();
    match orders.len() - attack {
        0 => say!(lang, "all {attack} attack", "{attack} 人全部进攻"),
        retreat => say!(lang, "attack: {attack}, retreat: {retreat}", "{attack} 人进攻，{retreat} 人撤退"),
    }
}

/// The input that gives these links a fixed delay.
fn delay(links: LinkTo, ms: u64) -> Input {
    let latency = Latency::Fixed(Micros::from_ms(ms));
    Input::Link(links, LinkChange::Latency(latency))
}
