//! The stage. Each node has the colour of the address that it holds.
//!
//! Ids ascend by job: sites, name servers (the primary first), checkers, resolvers, users. `Dns::job` returns the job
//! of a node, and its rank among the nodes with that job.

use super::words::{answer_words, domain, health, letter};
use super::{DnsLesson as This, chart, outlook, plates};
use crate::protocol::{Data, Dns, Entry, Job, Message, Name, Node, PRIMARY, Site};
use engine::i18n::Lang;
use engine::sim::{InFlight, Micros, NodeId, Slot, World};
use kit::scene::{Chart, NodeKind, Pictogram, TimerArc, Tint, Zone};
use kit::session::{Lesson, Params, Past, Picture, Sampling, ViewRow, Wording};
use kit::{disk_row, row_if};

/// The colours of A and B.
pub const SITES: [Tint; 2] = [Tint(5), Tint(3)];
/// The colour of failures.
pub const FAILED: Tint = Tint(6);
/// The colour of a stale answer, of failing probes, and of a record that lists both sites.
pub const SUSPECT: Tint = Tint(1);

/// The most users that get a plate each.
const USER_PLATES_MAX: u16 = 6;

// The `durable` flag of a row in the State tab.
const ON_DISK: bool = true;
const IN_MEMORY: bool = false;

/// Whether there are so many users that they are drawn as a grid of dots.
pub fn is_crowd(dns: &Dns) -> bool {
    dns.users > USER_PLATES_MAX
}

pub fn tint(data: Data) -> Tint {
    match data {
        Data::One(site) => SITES[site as usize],
        Data::Both => SUSPECT,
        _ => FAILED,
    }
}

impl Picture for This {
    type Memo = ();
    const SAMPLING: Option<Sampling<Dns>> = Some(chart::SAMPLING);

    fn zones(params: &Params, lang: Lang) -> Vec<Zone> {
        plates::zones(&Self::protocol(params), lang)
    }

    fn kind(world: &World<Dns>, id: NodeId, lang: Lang) -> NodeKind {
        let (pictogram, en, zh) = match world.protocol().job(id).0 {
            Job::Site => (Pictogram::Globe, "Site", "站点"),
            Job::NameServer => (Pictogram::Book, "Name server", "域名服务器"),
            Job::Checker => (Pictogram::Monitor, "Checker", "检查器"),
            Job::Resolver => (Pictogram::Signpost, "Resolver", "解析器"),
            Job::User => (Pictogram::Person, "User", "用户"),
        };
        NodeKind::new(pictogram, lang.pick(en, zh))
    }

    fn name(world: &World<Dns>, id: NodeId) -> String {
        let (job, rank) = world.protocol().job(id);
        let prefix = match job {
            Job::Site => return letter(Site::of(id)).to_owned(),
            Job::NameServer => "N",
            Job::Checker => "H",
            Job::Resolver => "R",
            Job::User => "U",
        };
        // A `NodeId` prints counting from 1.
        format!("{prefix}{}", NodeId(rank))
    }

    fn is_server(world: &World<Dns>, id: NodeId) -> bool {
        world.protocol().job(id).0 != Job::User
    }

    fn is_linked(world: &World<Dns>, a: NodeId, b: NodeId) -> bool {
        let (dns, low, high) = (world.protocol(), a.min(b), a.max(b));
        match (dns.job(low).0, dns.job(high).0) {
            (job, Job::User) => !is_crowd(dns) && (job == Job::Site || low == dns.resolver_of(high)),
            (Job::Site, Job::Checker) | (Job::NameServer, Job::Resolver) => true,
            // The secondaries and the checkers talk to the primary.
            _ => low == PRIMARY,
        }
    }

    fn side(world: &World<Dns>, nodes: &[NodeId], lang: Lang) -> Option<String> {
        outlook::side(world, nodes, lang).map(str::to_owned)
    }

    fn chart(world: &World<Dns>, past: &Past<'_>, (): &mut (), lang: Lang) -> Option<Chart> {
        Some(chart::chart(world.protocol().users, past, lang))
    }

    fn is_background(_: &World<Dns>, message: &InFlight<Dns>) -> bool {
        matches!(*message.payload, Message::Probe { .. } | Message::ProbeOk { .. })
    }
}

/// A cache entry's TTL as a countdown, converted from the node's clock to true time. `None` once it has expired.
pub fn ttl_arc(entry: Option<Entry>, slot: &Slot<Dns>, now: Micros) -> Option<TimerArc> {
    let entry = entry?;
    let left_us = u64::try_from(entry.expires_us().saturating_sub(slot.clock.read(now))).ok()?;
    let fire_at = now + slot.clock.to_global(Micros(left_us));
    let armed_at = fire_at - slot.clock.to_global(Micros::from_s(entry.answer.ttl_s.into()));
    Some(TimerArc { armed_at, fire_at })
}

/// The variables of the State tab.
pub fn rows(world: &World<Dns>, slot: &Slot<Dns>, lang: Lang) -> Vec<ViewRow> {
    let (dns, disk, now) = (world.protocol(), &slot.disk, slot.clock.read(world.now()));
    let record = |name, answer: Option<_>, durable| {
        row_if(domain(name), answer.map(|answer| answer_words(answer, lang)), durable)
    };
    let mut rows = Vec::new();
    if let Some(zone) = disk.zone {
        rows.push(disk_row(lang.pick("serial", "序列号"), zone.serial.to_string()));
        for name in Name::ALL {
            rows.push(record(name, Some(zone.look_up(name, dns.minimum_s)), ON_DISK));
        }
    }
    match &slot.node {
        Some(Node::Primary) => rows.push(disk_row(lang.pick("preferred site", "首选站点"), letter(disk.preferred))),
        Some(Node::Secondary) => {
            let left = Micros(disk.good_until_us.saturating_sub(now).try_into().unwrap_or(0));
            rows.push(disk_row(lang.pick("expires in", "剩余有效期"), left.to_string()));
        }
        Some(Node::Checker(_)) => {
            for site in Site::ALL {
                rows.push(disk_row(letter(site), health(!disk.is_unhealthy[site as usize], lang)));
            }
        }
        Some(Node::Resolver(names)) => {
            for (name, state) in Name::ALL.into_iter().zip(names) {
                rows.push(record(name, dns.cached(state, now).or(dns.stale(state, now)), IN_MEMORY));
            }
        }
        Some(Node::User(user)) => {
            let last = user.last.map(|last| This::reply(&last, lang));
            rows.push(row_if(lang.pick("last visit", "最近一次访问"), last, IN_MEMORY));
            rows.push(record(Name::Www, user.entry.and_then(|entry| entry.fresh(now)), IN_MEMORY));
        }
        Some(Node::Site) | None => {}
    }
    rows
}
