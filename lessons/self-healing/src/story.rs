//! Lists the lesson's stories, tasks, experiments and requests, and has the helpers that the three stories share.

mod probes;
mod reconciliation;
mod supervisors;

use crate::parts::{FIRST, ROOT, S1, SECOND, System, is_in};
use crate::protocol::{Healing, Message, Mode, Phase, Request, STORE, Strategy};
use crate::{SelfHealingLesson as This, experiments, outlook, tasks};
use engine::i18n::Lang;
use engine::sim::{Input, NodeFault, NodeId};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Gauge, Outlook, Past, Seen, Teaching};
use kit::{ask, is_down, runs_at_full_speed};

type Script = kit::session::story::Script<Healing>;
type Card = kit::session::story::Card<Healing>;

impl Teaching for This {
    kit::teaching!([supervisors, probes, reconciliation], tasks);
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

    fn outlook(world: &System, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    fn gauges(world: &System, _: &Past<'_>, lang: Lang) -> Vec<Gauge> {
        vec![outlook::gauge(world, lang)]
    }
    fn is_setting(request: &Request) -> bool {
        matches!(request, Request::Strategy(_) | Request::Limit(_) | Request::Threshold(_))
    }
    fn requests(world: &System) -> Vec<(NodeId, Request)> {
        use Request::{Image, Limit, Redeploy, Scale, Threshold};
        let healing = world.protocol();
        let mut all = Vec::new();
        let mut offer = |is_offered: bool, id, requests: &[Request]| {
            all.extend(requests.iter().filter(|_| is_offered).map(|request| (id, *request)));
        };
        match healing.mode {
            Mode::Supervisor => {
                for id in [FIRST, SECOND] {
                    offer(is_in(world, id, Phase::Running), id, &[Request::Exit]);
                }
                offer(!is_in(world, ROOT, Phase::Running), ROOT, &[Request::Start]);
                offer(true, S1, &Strategy::ALL.map(Request::Strategy));
            }
            Mode::Probes => {
                // With the default timings and no backoff or limit, more than 18 workers never finish restarting.
                let (kubelet, is_crowd) = (healing.kubelet(), healing.workers > 18);
                offer(true, healing.balancer(), &[Request::Ask]);
                offer(is_crowd, kubelet, &[Redeploy(12), Redeploy(18)]);
                offer(true, kubelet, &[redeploy(world)]);
                offer(is_crowd, kubelet, &[Limit(1), Limit(9), Limit(12)]);
                offer(!is_crowd, kubelet, &[Threshold(3), Threshold(4), Threshold(5)]);
            }
            Mode::Reconcile => {
                offer(true, STORE, &[Scale(3), Image(2), Scale(1), Image(1), Scale(2)]);
                for host in 0..STORE.0 {
                    offer(is_down(world, NodeId(host)), STORE, &[Request::Forget(host as u8 + 1)]);
                }
            }
        }
        all
    }
}

fn redeploy(world: &System) -> Request {
    Request::Redeploy(world.protocol().workers as u8)
}

/// A card's request to a node, once `is_due` holds and the node is healthy.
fn request(world: &System, is_due: bool, id: NodeId, request: Request) -> Option<Input> {
    (is_due && runs_at_full_speed(world, id)).then(|| ask(id, &request))
}

/// A fault or a cure, if it is possible and changes anything.
fn fault(world: &System, id: NodeId, fault: NodeFault) -> Option<Input> {
    let (slot, input) = (world.slot(id)?, Input::node(id, fault));
    let is_new = fault != NodeFault::Lie(slot.lie) && fault != NodeFault::Slow(slot.slow);
    (is_new && world.check(&input).is_ok()).then_some(input)
}

/// The latest messages of a node that satisfy `is`, one for each receiver.
fn sent_by(seen: &Seen<'_, Healing>, from: NodeId, is: fn(&Message) -> bool) -> Option<Subject> {
    seen.messages(|it| it.from == from && is(it.payload))
}

fn is_start(message: &Message) -> bool {
    matches!(message, Message::Start { .. })
}

fn is_kill(message: &Message) -> bool {
    matches!(message, Message::Kill(_))
}

fn is_exit(message: &Message) -> bool {
    matches!(message, Message::Exit { .. })
}
