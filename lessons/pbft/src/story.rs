//! Registers PBFT's three stories, says whether a quorum is still reachable, and holds the inputs and options that the
//! stories share.

mod two_proposals;
mod why_commit;
mod why_four;

use crate::protocol::{CLIENT, Note, Pbft, Request, Value};
use crate::replicas::{R1, Step, client, honest, replica};
use crate::{PbftLesson as This, experiment, tasks};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Lie, Micros, NodeFault, NodeId, World};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Aftermath, Conclusion, Outlook, Seen, Teaching, TrialRequest};
use kit::{ask, count_reachable, find_in_notes, is_awake};

type Script = kit::session::story::Script<Pbft>;
type Card = kit::session::story::Card<Pbft>;

impl Teaching for This {
    kit::teaching!([two_proposals, why_commit, why_four], tasks);
    const EXPERIMENTS: &'static [Experiment] = &experiment::EXPERIMENTS;

    fn reason(aftermath: &Aftermath<'_, Self::P>, lang: Lang) -> Option<Conclusion> {
        Some(
            crate::conclusion::view_change(aftermath, lang)?
                .then(&Self::outlook(aftermath.world, lang)?.sentence, lang),
        )
    }
    fn timeout(protocol: &Self::P) -> Option<Micros> {
        Some(protocol.timeout)
    }
    fn trial_request(_: &Self::P) -> Option<TrialRequest<Self::P>> {
        Some(TrialRequest::<Self::P>::new(("request", "请求"), |_| true))
    }
    fn outlook(world: &World<Pbft>, lang: Lang) -> Option<Outlook> {
        let pbft = world.protocol();
        let honest = honest(world);
        let liars = u32::from(pbft.replicas) - honest.len() as u32;
        let quorum = pbft.quorum();
        let reached = honest
            .iter()
            .filter(|id| is_awake(world, **id))
            .map(|id| count_reachable(world, *id, honest.iter().copied()));
        let most = reached.max().unwrap_or(0) as u32;
        let sentence = match most {
            _ if liars > pbft.f() => say!(
                lang,
                "More replicas lie than {} can tolerate, so nothing is promised.",
                "说谎的副本超出了 {} 个副本能容忍的数目，不再有任何保证。",
                pbft.replicas
            ),
            most if most >= quorum => say!(
                lang,
                "An honest replica reaches a quorum of {quorum} honest ones, itself included.",
                "有诚实的副本能联系到 {quorum} 个诚实的副本（含自己），达到了法定人数。"
            ),
            _ => say!(
                lang,
                "No honest replica reaches a quorum of {quorum} honest ones in both directions.",
                "没有诚实的副本能与 {quorum} 个诚实的副本（含自己）双向通信，不足法定人数。"
            ),
        };
        Some(Outlook::new(None, sentence).denying_if(liars == 0 && most < quorum))
    }
    fn requests(world: &World<Pbft>) -> Vec<(NodeId, Request)> {
        Vec::from_iter(client(world).is_none_or(|it| !it.has_asked).then_some((CLIENT, Request::Send)))
    }
}

fn send(world: &World<Pbft>) -> Option<Input> {
    (!client(world)?.has_asked).then(|| ask(CLIENT, &Request::Send))
}

/// Makes the first primary tell this lie, unless it already does.
fn make_r1_lie(world: &World<Pbft>, lie: Lie) -> Option<Input> {
    (world.slot(R1)?.lie != lie).then(|| Input::node(R1, NodeFault::Lie(lie)))
}

/// Whether a later view has its proposal.
fn has_changed_view(world: &World<Pbft>) -> bool {
    world.protocol().replica_ids().map(|id| replica(world, id)).any(|it| it.view > 0 && it.accepted.is_some())
}

/// What a sentence points at if the reader's own faults have removed its usual subject.
fn honest_replicas(seen: &Seen<'_, Pbft>) -> Option<Subject> {
    seen.nodes(&honest(seen.world))
}

/// The options of a question on which request is executed.
const REQUESTS: &[Text] =
    &[Text::new("A", "A"), Text::new("B", "B"), Text::new("neither, within five seconds", "五秒内都不会")];

/// The options of a question on which request is proposed.
const PROPOSALS: &[Text] = &[
    Text::new("A", "A"),
    Text::new("B", "B"),
    Text::new("both, or neither within five seconds", "两个都提议，或五秒内都不提议"),
];

const OPTION_A: usize = 0;
const OPTION_B: usize = 1;
const NEITHER: usize = 2;
const BOTH_OR_NEITHER: usize = 2;

fn option_for(value: Value) -> usize {
    if value == Value::B { OPTION_B } else { OPTION_A }
}

/// The option for what a later view's primary proposes.
fn next_proposal(world: &World<Pbft>, step: Step) -> Option<usize> {
    find_in_notes(step, |id, note| match note {
        Note::ProposedBoth if replica(world, id).view > 0 => Some(BOTH_OR_NEITHER),
        Note::Proposed(1.., value) => Some(option_for(*value)),
        _ => None,
    })
}
