//! Lists the stories on causal order, reliable broadcast and total order, and holds their shared helpers.

mod causal;
mod reliable;
mod total;

use crate::chats::{P3, chat};
use crate::protocol::{Broadcast, Message, Request};
use crate::words::label;
use crate::{BroadcastLesson as This, experiment, outlook, tasks};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, Record, World};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Outlook, Seen, Teaching, TrialRequest};
use kit::{each_asks, join_with};

type Script = kit::session::story::Script<Broadcast>;
type Card = kit::session::story::Card<Broadcast>;
type Step<'a> = &'a [Record<Broadcast>];

impl Teaching for This {
    kit::teaching!([causal, reliable, total], tasks);
    const EXPERIMENTS: &'static [Experiment] = &experiment::EXPERIMENTS;

    fn trial_request(_: &Self::P) -> Option<TrialRequest<Self::P>> {
        Some(TrialRequest::<Self::P>::new(("post", "发帖"), |it| *it == Request::Post))
    }
    fn outlook(world: &World<Broadcast>, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    fn requests(world: &World<Broadcast>) -> Vec<(NodeId, Request)> {
        each_asks(world.ids(), [Request::Ask, Request::Post])
    }
}

fn members(seen: &Seen<'_, Broadcast>) -> Option<Subject> {
    Some(Subject::Nodes(seen.world.ids().collect()))
}

/// A pin on the message that carries a post between two members. `Seen` is what a card can point at.
fn post(seen: &Seen<'_, Broadcast>, from: NodeId, to: NodeId) -> Option<Subject> {
    seen.message(|it| (it.from, it.to) == (from, to) && !matches!(it.payload, Message::Got(_)))
}

fn shown_at_p3(world: &World<Broadcast>, lang: Lang) -> String {
    let entries = chat(world, P3).iter().take(3).map(|entry| label(*entry, lang));
    match join_with(entries, lang.pick(" then ", "，然后 ")) {
        words if words.is_empty() => say!(lang, "P3 shows nothing", "P3 什么也没有显示"),
        words => say!(lang, "P3 shows {words}", "P3 显示 {words}"),
    }
}
