//! Probes find a crashed server, miss one that fails quickly, and condemn all when the database is down.

use super::{
    Card, REPLAY_SPAN, S1, S2, SAMPLE, Script, b1, failures_text, injects, instruct, others, picks, server_facts,
    share_answer, share_options,
};
use crate::BalancingLesson as This;
use crate::parts::{S3, Site, Step, backend, balancer};
use crate::protocol::{Ask, Backend, Balancer, Balancing, Check, Message, Note, Outcome, QUICK_ERROR};
use engine::i18n::Text;
use engine::sim::{Input, Micros, NodeFault, NodeId};
use kit::scene::Subject;
use kit::session::{Params, Prediction, Seen};
use kit::{Question, crash, given, is_down, noted, on_note, sent, track};

pub const SCRIPT: Script =
    Script::new("health", track!("Health checks", "健康检查", ["mode" = "health"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("probe", |_, records| sent(records).any(|(_, it)| matches!(it, Message::Health(..))))
        .fast_forward()
        .pins(|seen| {
            let probed = probed(seen);
            let probe = seen.message(|it| it.to == probed && matches!(it.payload, Message::Probe(..)));
            vec![probe, seen.fact(probed, "probes")]
        }),
    Card::new("crash", |world, _| is_down(world, S3) && backend(world, S3).is_some_and(|it| it.open >= 2 || !it.up))
        .act(|world| crash(world, S3))
        .fast_forward()
        .pins(|seen| vec![seen.node(S3), seen.fact(S3, "open"), seen.fact(b1(seen), "rule")]),
    Card::new("down", |world, _| is_marked_down(world, S3))
        .fast_forward()
        .pins(|seen| vec![seen.fact(S3, "verdict"), links_but(seen, S3)]),
    Card::new("back", on_note!(Note::Returned(S3)))
        .act(|world| is_down(world, S3).then(|| Input::node(S3, NodeFault::Restart)))
        .fast_forward()
        .pins(|seen| {
            let passed = seen.message(|it| it.from == S3 && matches!(it.payload, Message::Health(..)));
            vec![passed, seen.node(S3), seen.facts(&others(seen, S3), "queue")]
        }),
    Card::new("favourite", |world, _| s2_fails_quickly(world) && passive_check_is_off(world) && picks(world) >= SAMPLE)
        .act(break_s2_unnoticed)
        .fast_forward()
        .pins(|seen| vec![server_facts(seen, "probes"), result(seen, Outcome::Error), seen.fact(S2, "share")]),
    Card::new("ejected", on_note!(Note::Ejected(S2, _)))
        .act(|world| instruct(world, Ask::Passive(true)))
        .fast_forward()
        .pins(|seen| vec![seen.fact(b1(seen), "checks"), seen.fact(S2, "verdict"), links_but(seen, S2)])
        .offer_replay(given!["variant" = "black-hole"], failures_text)
        .compare_outcomes_after(REPLAY_SPAN),
    Card::new("outage", |world, _| is_running_out(world))
        .act(|world| instruct(world, Ask::Check(Check::Deep)).or_else(|| crash(world, world.protocol().database())))
        .fast_forward()
        .pins(|seen| {
            let protocol = seen.world.protocol();
            let down: Vec<_> = protocol.server_ids().filter(|id| is_marked_down(seen.world, *id)).collect();
            vec![seen.node(protocol.database()), seen.fact(b1(seen), "checks"), seen.facts(&down, "probes")]
        }),
    Card::new("panic", |world, records| panics_with_none_up(world) && serves(records))
        .fast_forward()
        .pins(|seen| vec![server_facts(seen, "probes"), seen.fact(b1(seen), "checks"), result(seen, Outcome::Served)])
        .offer_replay(given!["panic_pct" = 0], failures_text)
        .compare_outcomes_after(REPLAY_SPAN),
];

const QUICK_ERRORS: NodeFault = NodeFault::Lie(QUICK_ERROR);

/// The first server that has answered a probe.
fn probed(seen: &Seen<'_, Balancing>) -> NodeId {
    let has_answered =
        |id: &NodeId| seen.message(|it| it.from == *id && matches!(it.payload, Message::Health(..))).is_some();
    seen.world.protocol().server_ids().find(has_answered).unwrap_or(S1)
}

/// The links from the balancer to all other servers.
fn links_but(seen: &Seen<'_, Balancing>, one: NodeId) -> Option<Subject> {
    seen.links(&[b1(seen)], &others(seen, one))
}

/// Points at the latest result with this outcome, or else at the balancer, once the run has reached the card.
fn result(seen: &Seen<'_, Balancing>, wanted: Outcome) -> Option<Subject> {
    let is_wanted = |message: &Message| matches!(message, Message::Result(_, outcome) if *outcome == wanted);
    seen.node(b1(seen)).map(|b1| seen.message(|it| is_wanted(it.payload)).unwrap_or(b1))
}

fn is_marked_down(world: &Site, id: NodeId) -> bool {
    backend(world, id).is_some_and(|it| !it.up)
}

fn panics_with_none_up(world: &Site) -> bool {
    balancer(world).is_some_and(|it| it.panics && it.count(|it| it.up) == 0)
}

/// Whether the database is down, and fewer than half of the servers are still usable.
fn is_running_out(world: &Site) -> bool {
    let are_few = |it: &Balancer| 2 * it.count(Backend::is_usable) < it.backends.len();
    is_down(world, world.protocol().database()) && balancer(world).is_some_and(are_few)
}

/// Whether a server completes a request in this step.
fn serves(records: &Step) -> bool {
    sent(records).any(|(_, it)| matches!(it, Message::Result(_, Outcome::Served)))
}

fn passive_check_is_off(world: &Site) -> bool {
    balancer(world).is_some_and(|it| !it.settings.passive)
}

fn s2_fails_quickly(world: &Site) -> bool {
    world.slot(S2).is_some_and(|slot| slot.lie == QUICK_ERROR)
}

fn break_s2_unnoticed(world: &Site) -> Option<Input> {
    instruct(world, Ask::Passive(false)).or_else(|| (!s2_fails_quickly(world)).then(|| Input::node(S2, QUICK_ERRORS)))
}

// The options of "lost".
const FEWER_THAN_TWELVE: usize = 0;
const TWELVE_OR_MORE: usize = 1;

// The options of "pages".
const REFUSED: usize = 0;
const STILL_ROUTED: usize = 1;

fn questions(_: &Params) -> Vec<Prediction<Balancing>> {
    vec![
        Question::<Balancing>::new("lost")
            .asked_when(|world, records| {
                injects(records, S3, NodeFault::Crash) && backend(world, S3).is_some_and(|it| it.failed == 0)
            })
            .options(|_| vec![Text::new("fewer than 12", "少于 12 个"), Text::new("12 or more", "12 个或更多")])
            .answer(|world, _| {
                let s3 = backend(world, S3)?;
                if s3.failed + s3.open >= 12 { Some(TWELVE_OR_MORE) } else { (!s3.up).then_some(FEWER_THAN_TWELVE) }
            })
            .within(Micros::from_s(60))
            .or_undecided(),
        Question::<Balancing>::new("liar")
            .asked_when(|world, records| {
                injects(records, S2, QUICK_ERRORS) && passive_check_is_off(world) && picks(world) < 20
            })
            .options(share_options)
            .answer(|world, _| share_answer(world, S2))
            .within(Micros::from_s(200))
            .or_undecided(),
        Question::<Balancing>::new("pages")
            .asked_when(|world, records| {
                injects(records, world.protocol().database(), NodeFault::Crash)
                    && balancer(world).is_some_and(|it| it.settings.check == Check::Deep)
            })
            .options(|_| {
                vec![
                    Text::new("They are refused.", "被拒绝。"),
                    Text::new("They still reach the servers.", "仍然发往服务器。"),
                ]
            })
            .answer(|world, records| {
                let refuses = noted(records, |_, note| matches!(note, Note::NoServer));
                if refuses { Some(REFUSED) } else { balancer(world)?.panics.then_some(STILL_ROUTED) }
            })
            .within(Micros::from_s(60))
            .or_undecided(),
    ]
}
