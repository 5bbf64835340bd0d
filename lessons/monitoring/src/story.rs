//! Lists the monitoring stories (a gray failure, an error budget, filling disks), and has the pins and conditions
//! that they share.

mod budget;
mod disks;
mod gray_failure;

use crate::parts::{firing, monitor, operator, used_ppm};
use crate::protocol::{Alert, Ask, FULL_PPM, Monitoring};
use crate::{MonitoringLesson as This, experiments, outlook, tasks, view};
use engine::i18n::{Lang, say};
use engine::sim::{Input, Micros, NodeId, World};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Gauge, Outlook, Past, Seen, Teaching};

type Script = kit::session::story::Script<Monitoring>;
type Card = kit::session::story::Card<Monitoring>;

/// The server that the story crashes.
const S1: NodeId = NodeId(0);

impl Teaching for This {
    kit::teaching!([gray_failure, budget, disks], tasks);
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

    fn timeout(_: &Self::P) -> Option<Micros> {
        Some(crate::protocol::PATIENCE)
    }
    fn timeout_name(_: &Self::P, lang: Lang) -> &'static str {
        lang.pick("the users' timeout", "用户的超时时间")
    }
    fn outlook(world: &World<Monitoring>, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    fn gauges(world: &World<Monitoring>, past: &Past<'_>, lang: Lang) -> Vec<Gauge> {
        view::chart::gauges(world.protocol(), past, lang)
    }
    /// Requests about disks are offered once a disk is half full.
    fn requests(world: &World<Monitoring>) -> Vec<(NodeId, Ask)> {
        let mut servers = world.protocol().server_ids();
        let is_half_full = servers.any(|id| used_ppm(world, id) >= FULL_PPM / 2);
        let operator = world.protocol().operator();
        let offered = [(operator, Ask::CleanUp), (S1, Ask::Dump(30))];
        offered.into_iter().filter(|_| is_half_full).collect()
    }
}

fn at_users(seen: &Seen<'_, Monitoring>, fact: &'static str) -> Option<Subject> {
    seen.fact(seen.world.protocol().users(), fact)
}

fn at_monitor(seen: &Seen<'_, Monitoring>, fact: &'static str) -> Option<Subject> {
    seen.fact(seen.world.protocol().monitor(), fact)
}

/// Pins the operator.
fn pin_operator(seen: &Seen<'_, Monitoring>) -> Option<Subject> {
    seen.node(seen.world.protocol().operator())
}

/// What the operator has been told.
fn known_alert(world: &World<Monitoring>, lang: Lang) -> String {
    match operator(world).and_then(|operator| operator.firing.get(..1)) {
        Some(first) => say!(lang, "alert: {}", "告警：{}", view::describe_alerts(world, first, lang)),
        None => say!(lang, "no alert", "没有告警"),
    }
}

/// Whether the operator knows of an alert.
fn knows(world: &World<Monitoring>, alert: Alert) -> bool {
    operator(world).is_some_and(|operator| operator.firing.contains(&alert))
}

fn heal(world: &World<Monitoring>) -> Option<Input> {
    let is_cut = world.network().cuts().next().is_some();
    is_cut.then_some(Input::HealAll)
}

/// Whether nothing fires, and the operator knows it.
fn is_all_well(world: &World<Monitoring>) -> bool {
    let knows_no_alert = operator(world).is_some_and(|operator| operator.firing.is_empty());
    knows_no_alert && firing(world).is_empty() && monitor(world).is_some()
}
