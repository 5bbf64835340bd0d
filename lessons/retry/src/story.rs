//! Lists the lesson's stories, tasks and experiments, and has the conditions that they share.

mod jitter;
mod lost;
mod storm;

use super::view::{chart, measured};
use super::{RetryLesson, experiments, outlook, tasks};
use crate::protocol::{Client, FIRST_CLIENT, Node, Reply, Request, Retry, SERVICE};
use engine::i18n::Lang;
use engine::sim::{Micros, NodeId, Power, Record, What, World};
use kit::answers;
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Aftermath, Conclusion, Gauge, Outlook, Past, Seen, Teaching, TrialRequest};

type Script = kit::session::story::Script<Retry>;
type Card = kit::session::story::Card<Retry>;

impl Teaching for RetryLesson {
    kit::teaching!([lost, storm, jitter], tasks, crate::harms::ALL);
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

    fn reason(aftermath: &Aftermath<'_, Self::P>, lang: Lang) -> Option<Conclusion> {
        Some(crate::conclusion::conclusion(aftermath, lang))
    }
    fn timeout(protocol: &Self::P) -> Option<Micros> {
        Some(protocol.timeout)
    }
    fn timeout_name(_: &Self::P, lang: Lang) -> &'static str {
        lang.pick("the timeout of an attempt", "单次尝试的超时")
    }
    fn trial_request(_: &Self::P) -> Option<TrialRequest<Self::P>> {
        Some(
            TrialRequest::<Self::P>::new(("payment", "付款"), |it| matches!(it, Request::Pay { .. }))
                .answered_with(|it| matches!(it, Reply::Paid { .. }))
                .described_as(("gets its receipt in time", "及时得到收据")),
        )
    }
    fn outlook(world: &World<Retry>, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    fn gauges(world: &World<Retry>, past: &Past<'_>, lang: Lang) -> Vec<Gauge> {
        chart::gauges(world, past, lang).unwrap_or_default()
    }
    fn requests(world: &World<Retry>) -> Vec<(NodeId, Request)> {
        let requests = |id| [Request::Pay { amount: 5 }, Request::Quote].map(|request| (id, request));
        world.protocol().client_ids().flat_map(requests).collect()
    }
}

fn all_clients(seen: &Seen<'_, Retry>) -> Subject {
    Subject::Nodes(seen.world.protocol().client_ids().collect())
}

/// Whether this step has a fault or a repair of the service, which leaves it in the wanted state: up, paused or down.
fn done_to_service(world: &World<Retry>, records: &[Record<Retry>], is_wanted: fn(&Power) -> bool) -> bool {
    let affects_service = |record: &Record<Retry>| {
        matches!(record.what, What::Input { node: Some(SERVICE), .. }) || record.crashed() == Some(SERVICE)
    };
    records.iter().any(affects_service) && world.slot(SERVICE).is_some_and(|slot| is_wanted(&slot.power))
}

fn somebody_asks(_: &World<Retry>, records: &[Record<Retry>]) -> bool {
    let is_request = |record: &Record<Retry>| matches!(record.what, What::Invoked { .. });
    records.iter().any(is_request)
}

/// Whether a request ends in this step, in success or failure.
pub(super) fn is_answer(records: &[Record<Retry>]) -> bool {
    answers(records).next().is_some()
}

pub(super) fn first_client(world: &World<Retry>) -> Option<&Client> {
    world.node(FIRST_CLIENT).and_then(Node::client)
}

/// The requests that the service answered in the last full second, as a share of those that clients make per second.
pub fn goodput_percent(world: &World<Retry>) -> u64 {
    let Some(second) = (world.now().0 / 1_000_000).checked_sub(1) else {
        return 0;
    };
    let good: u64 = measured::each(world).map(|stats| u64::from(stats.goodput_in(second))).sum();
    percent_of_load(world.protocol(), good)
}

/// The `good` answers of one second, as a share of the requests that clients make per second.
pub fn percent_of_load(retry: &Retry, good: u64) -> u64 {
    // Both rates are taken over a long span, so that integer division loses little.
    const SPAN_S: u64 = 1_000;
    const SPAN_US: u64 = SPAN_S * 1_000_000;
    let requests_in_span = u64::from(retry.clients) * SPAN_US / retry.client_period.0.max(1);
    let answers_in_span = good * SPAN_S;
    (answers_in_span * 100).checked_div(requests_in_span).unwrap_or(0)
}
