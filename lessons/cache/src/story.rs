//! Lists the stories on the late store, the thundering herd and the crashed writer, and holds their shared helpers.

mod herd;
mod late_store;
mod writer;

use crate::prices::{app, cache, price};
use crate::protocol::{CACHE, LookAside, Request};
use crate::{CacheLesson as This, experiment, outlook, tasks};
use engine::i18n::{Lang, say};
use engine::sim::{Input, NodeId, Record, World};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Outlook, Seen, Teaching, TrialRequest};
use kit::{ask, each_asks};

type Script = kit::session::story::Script<LookAside>;
type Card = kit::session::story::Card<LookAside>;
type Step<'a> = &'a [Record<LookAside>];

impl Teaching for This {
    kit::teaching!([late_store, herd, writer], tasks, crate::harms::ALL);
    const EXPERIMENTS: &'static [Experiment] = &experiment::EXPERIMENTS;

    fn trial_request(_: &Self::P) -> Option<TrialRequest<Self::P>> {
        Some(TrialRequest::<Self::P>::new(("request", "请求"), |_| true))
    }
    fn outlook(world: &World<LookAside>, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    fn requests(world: &World<LookAside>) -> Vec<(NodeId, Request)> {
        let mut all = each_asks(world.protocol().app_ids(), [Request::Read, Request::Raise]);
        all.retain(|(_, request)| *request == Request::Read || !world.protocol().is_read_only);
        all
    }
}

/// Gives an idle app a request, unless it has already had `count` requests.
fn nth_request(world: &World<LookAside>, id: NodeId, count: u64, request: Request) -> Option<Input> {
    let is_due = app(world, id)?.open.is_empty() && world.slot(id)?.disk.counter < count;
    is_due.then(|| ask(id, &request))
}

fn cached(seen: &Seen<'_, LookAside>) -> Option<Subject> {
    seen.fact(CACHE, "price")
}

fn prices(world: &World<LookAside>, lang: Lang) -> String {
    let price = price(world);
    match cache(world).price {
        Some(cached) => say!(lang, "cache {cached}, database {price}", "缓存 {cached}，数据库 {price}"),
        None => say!(lang, "cache empty, database {price}", "缓存为空，数据库 {price}"),
    }
}
