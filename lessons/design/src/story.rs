//! Registers the lesson's story, tasks and requests, and detects the retry storm that the story leads to.

mod shop;

use crate::protocol::{Node, Request, Shop, USERS};
use crate::state::{self, ShopWorld};
use crate::{DesignLesson as This, outlook, tasks, view};
use engine::i18n::Lang;
use engine::sim::{Input, NodeId};
use kit::everybody_runs;
use kit::session::{Gauge, Outlook, Past, StatedTask, Teaching, TrialRequest};

type Script = kit::session::story::Script<Shop>;
type Card = kit::session::story::Card<Shop>;

impl Teaching for This {
    kit::teaching!([shop], tasks);
    const STATED_TASK: Option<fn(&Input, u32) -> Option<StatedTask>> = Some(tasks::of_brief);

    fn trial_request(_: &Self::P) -> Option<TrialRequest<Self::P>> {
        Some(TrialRequest::<Self::P>::new(("order", "订单"), |it| *it == Request::Order))
    }
    fn outlook(world: &ShopWorld, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    fn gauges(_: &ShopWorld, past: &Past<'_>, lang: Lang) -> Vec<Gauge> {
        view::gauges(past, lang)
    }
    /// A search repeats the requests of the start, so a deletion is offered only once there is something to delete.
    fn requests(world: &ShopWorld) -> Vec<(NodeId, Request)> {
        let is_open = state::disk(world, USERS).is_open.unwrap_or(world.protocol().is_open);
        let mut all = vec![(USERS, Request::Order)];
        if state::confirmed(world).count() > 0 {
            all.push((USERS, if is_open { Request::Close } else { Request::Open }));
            all.push((state::acting_primary(world), Request::Delete));
            all.extend(world.protocol().design.backup().map(|backup| (backup, Request::Restore)));
        }
        all
    }
}

fn cache(world: &ShopWorld) -> Option<NodeId> {
    let design = &world.protocol().design;
    (design.caches > 0).then(|| design.cache(0))
}

/// How many pages the first cache holds, if it runs.
fn cached_pages(world: &ShopWorld) -> Option<usize> {
    match world.node(cache(world)?)? {
        Node::Cache(cache) => Some(cache.pages()),
        _ => None,
    }
}

const NEARLY_ALL_PAGES: usize = 95;

/// Every node runs, the cache is nearly full, and yet nobody is served.
pub fn is_storm(world: &ShopWorld) -> bool {
    state::serves_nobody(world) && everybody_runs(world, &[]) && cached_pages(world) >= Some(NEARLY_ALL_PAGES)
}
