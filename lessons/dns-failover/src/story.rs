//! What the stories on a failover, a planned move and zone copies share: visits, edits of the zone, and pins.

mod crowd;
mod failover;
mod zone;

use super::parts::{Step, outcome, results, user};
use super::{DnsLesson as This, chart, experiments, outlook, tasks};
use crate::protocol::{Ask, Dns, Job, Message, Name, Outcome, PRIMARY, Site};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeId, World};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Gauge, Outlook, Past, Seen, Teaching, TrialRequest};
use kit::{ask, each_asks};

/// The TTL during a planned move.
const LOW_TTL_S: u16 = 1;
const A: NodeId = Site::A.id();
const B: NodeId = Site::B.id();
/// Long enough for every user to begin another visit, and for that visit to fail.
const NEXT_VISITS: Micros = Micros::from_s(8);

type Script = kit::session::story::Script<Dns>;
type Card = kit::session::story::Card<Dns>;

impl Teaching for This {
    kit::teaching!([failover, crowd, zone], tasks);
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

    fn timeout(protocol: &Self::P) -> Option<Micros> {
        Some(protocol.probe_timeout)
    }
    fn timeout_name(_: &Self::P, lang: Lang) -> &'static str {
        lang.pick("the probe timeout", "探测超时")
    }
    fn trial_request(_: &Self::P) -> Option<TrialRequest<Self::P>> {
        Some(
            TrialRequest::<Self::P>::new(("visit to www", "对 www 的访问"), |it| *it == Ask::Get(Name::Www))
                .answered_with(|it| matches!(it, Outcome::Served(_))),
        )
    }
    fn outlook(world: &World<Dns>, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    fn gauges(_: &World<Dns>, past: &Past<'_>, lang: Lang) -> Vec<Gauge> {
        let name = lang.pick("The number of users whose last visit failed", "上次访问失败的用户数");
        let noticeable_change = 1;
        vec![Gauge::new(name, past.here()[chart::WITHOUT_PAGE], "", noticeable_change)]
    }

    /// In a crowd, only the first users take requests.
    fn requests(world: &World<Dns>) -> Vec<(NodeId, Ask)> {
        let dns = world.protocol();
        let preferred = world.slot(PRIMARY).map_or(Site::A, |slot| slot.disk.preferred);
        let mut all = each_asks(dns.ids(Job::User).take(6), [Ask::Get(Name::Www)]);
        all.push((dns.id(Job::User, 0), Ask::Get(Name::New)));
        let edits = [Ask::Point(preferred.other()), Ask::Ttl(LOW_TTL_S), Ask::AddNew, Ask::Ttl(dns.ttl_s as u16)];
        all.extend(edits.map(|edit| (PRIMARY, edit)));
        // The zone story, which has no checkers, offers no flush, so that negative answers can grow old.
        if dns.checkers > 0 {
            all.extend(dns.ids(Job::Resolver).map(|id| (id, Ask::Flush)));
        }
        all
    }
}

fn is_served(_: &World<Dns>, step: &Step) -> bool {
    matches!(outcome(step), Some(Outcome::Served(_)))
}

fn is_visiting(world: &World<Dns>, rank: u16, name: Name) -> bool {
    let visit = user(world, world.protocol().id(Job::User, rank)).and_then(|user| user.visit);
    visit.is_some_and(|(_, open)| open == name)
}

/// Makes the user with the index `rank` visit a name, unless that user is down or already doing so.
fn visit(world: &World<Dns>, rank: u16, name: Name) -> Option<Input> {
    let id = world.protocol().id(Job::User, rank);
    world.node(id)?;
    (!is_visiting(world, rank, name)).then(|| ask(id, &Ask::Get(name)))
}

/// Asks the primary to edit the zone, unless it is down or the edit `is_done`.
fn edit(world: &World<Dns>, is_done: bool, request: Ask) -> Option<Input> {
    world.node(PRIMARY)?;
    (!is_done).then(|| ask(PRIMARY, &request))
}

fn point_to_b(world: &World<Dns>) -> Option<Input> {
    edit(world, world.slot(PRIMARY)?.disk.preferred == Site::B, Ask::Point(Site::B))
}

fn ids(seen: &Seen<'_, Dns>, job: Job) -> Vec<NodeId> {
    seen.world.protocol().ids(job).collect()
}

/// The first resolver.
fn r1(seen: &Seen<'_, Dns>) -> NodeId {
    seen.world.protocol().id(Job::Resolver, 0)
}

/// A fact of each node with this job.
fn fact_of_each(seen: &Seen<'_, Dns>, job: Job, fact: &'static str) -> Option<Subject> {
    seen.facts(&ids(seen, job), fact)
}

/// Pins a fact of these nodes. The users are included, so that the stage does not dim them.
fn fact_with_users(seen: &Seen<'_, Dns>, nodes: &[NodeId], fact: &'static str) -> Option<Subject> {
    seen.facts(&[nodes, ids(seen, Job::User).as_slice()].concat(), fact)
}

/// The responses about a name that R1 got or gave.
fn r1_responses(seen: &Seen<'_, Dns>, of: Name) -> Option<Subject> {
    let resolver = r1(seen);
    seen.messages(|it| {
        matches!(it.payload, Message::Response { name, .. } if *name == of)
            && (it.from == resolver || it.to == resolver)
    })
}

fn users_served(world: &World<Dns>, lang: Lang) -> String {
    let is_served = |last: &Option<Outcome>| matches!(last, Some(Outcome::Served(_)));
    let (served, all) = (results(world).filter(is_served).count(), world.protocol().users);
    say!(lang, "{served} of {all} users get a page", "{all} 个用户中 {served} 个取得页面")
}

// The indexes of the options below.
const WILL: usize = 0;
const WILL_NOT: usize = 1;

fn yes_or_no(_: &World<Dns>) -> Vec<Text> {
    vec![Text::new("yes", "会"), Text::new("no", "不会")]
}
