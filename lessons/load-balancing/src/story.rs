//! Lists the two stories (choosing a server, and health checks), and has the inputs, pins and options that they share.
//!
//! In the helpers for pins, `seen` holds the world and the events since the previous card, and the returned `Subject`
//! is what a sentence of the card points at.

mod choosing;
mod health;

use super::parts::{S3, Site, Step, backend, balancer, picks, totals};
use super::{BalancingLesson, chart, experiments, outlook, tasks};
use crate::protocol::{Ask, Balancing, Kind, Note, Outcome};
use engine::i18n::{Lang, Text, say};
use engine::sim::What;
use engine::sim::{Input, Micros, NodeFault, NodeId};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Gauge, Outlook, Past, Seen, Teaching, TrialRequest};
use kit::{ask, inputs, runs_at_full_speed};

const S1: NodeId = NodeId(0);
/// The server that fails every request at once.
const S2: NodeId = NodeId(1);
/// The number of requests after which the story compares shares.
const SAMPLE: usize = 150;
const REPLAY_SPAN: Micros = Micros::from_s(4);

type Script = kit::session::story::Script<Balancing>;
type Card = kit::session::story::Card<Balancing>;

impl Teaching for BalancingLesson {
    kit::teaching!([choosing, health], tasks, crate::harms::ALL);
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

    fn timeout(protocol: &Self::P) -> Option<Micros> {
        Some(protocol.timeout)
    }
    fn timeout_name(_: &Self::P, lang: Lang) -> &'static str {
        lang.pick("the balancer's timeout", "均衡器的超时时间")
    }
    fn trial_request(_: &Self::P) -> Option<TrialRequest<Self::P>> {
        Some(
            TrialRequest::<Self::P>::new(("request", "请求"), |it| *it == Ask::Send(Kind::Page))
                .sent_by(|world, id| id > world.protocol().database())
                .shown_by(|_, record| matches!(record.what, What::Noted { note: Note::Ended(_, Outcome::Served), .. })),
        )
    }
    fn outlook(world: &Site, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }

    fn gauges(_: &Site, past: &Past<'_>, lang: Lang) -> Vec<Gauge> {
        chart::gauges(past, lang)
    }

    fn requests(world: &Site) -> Vec<(NodeId, Ask)> {
        let user = NodeId(world.protocol().database().0 + 1);
        let mut all = vec![(user, Ask::Send(Kind::Page)), (user, Ask::Send(Kind::Order))];
        for id in world.protocol().balancer_ids() {
            all.extend([(id, Ask::Drain(S3)), (id, Ask::Undrain(S3))]);
        }
        all
    }
}

fn injects(records: &Step, id: NodeId, fault: NodeFault) -> bool {
    inputs(records).any(|input| *input == Input::node(id, fault))
}

/// An instruction to the first balancer, unless it is already in effect.
fn instruct(world: &Site, instruction: Ask) -> Option<Input> {
    let (id, it) = (NodeId(world.protocol().servers), balancer(world)?);
    let current = [
        Ask::Policy(it.settings.policy),
        Ask::Check(it.settings.check),
        Ask::Passive(it.settings.passive),
        Ask::Weight(S1, it.backends[0].weight as u8),
    ];
    (runs_at_full_speed(world, id) && !current.contains(&instruction)).then(|| ask(id, &instruction))
}

/// The first balancer. Nodes are numbered in this order: servers, balancers, the database, users.
fn b1(seen: &Seen<'_, Balancing>) -> NodeId {
    NodeId(seen.world.protocol().servers)
}

/// A fact of every server.
fn server_facts(seen: &Seen<'_, Balancing>, fact: &'static str) -> Option<Subject> {
    seen.once_card_reached(Subject::Facts(seen.world.protocol().server_ids().collect(), fact))
}

fn others(seen: &Seen<'_, Balancing>, one: NodeId) -> Vec<NodeId> {
    seen.world.protocol().server_ids().filter(|id| *id != one).collect()
}

fn failures_text(world: &Site, lang: Lang) -> String {
    let [ended, failed, _] = totals(world);
    say!(lang, "{failed} of {ended} requests failed", "{ended} 个请求中 {failed} 个失败")
}

// Indexes into `share_options`.
const WELL_BELOW: usize = 0;
const ABOUT_AVERAGE: usize = 1;
const WELL_ABOVE: usize = 2;

fn share_options(_: &Site) -> Vec<Text> {
    vec![
        Text::new("well below average", "远低于平均值"),
        Text::new("about average", "接近平均值"),
        Text::new("well above average", "远高于平均值"),
    ]
}

/// The option of [`share_options`] that describes a server once the sample is complete. "About average" means more than
/// 2/3 and at most 3/2 of an equal share.
fn share_answer(world: &Site, id: NodeId) -> Option<usize> {
    let picked = backend(world, id)?.picked as usize;
    // This equals `SAMPLE` if the server has exactly an equal share.
    let scaled = picked * usize::from(world.protocol().servers);
    (picks(world) >= SAMPLE).then_some(if 2 * scaled > 3 * SAMPLE {
        WELL_ABOVE
    } else if 3 * scaled > 2 * SAMPLE {
        ABOUT_AVERAGE
    } else {
        WELL_BELOW
    })
}
