//! The faults that may last for ever.

use crate::protocol::{Dns, Job, PRIMARY};
use engine::sim::{Latency, Micros, NodeId, World};
use kit::session::{Faulty, Lasting, Tolerance};

/// Short enough that probes, lookups and visits end before their timeouts.
const DELAY_MAX: Micros = Micros::from_ms(200);
/// Longer than those timeouts.
const TOO_SLOW: Micros = Micros::from_s(6);

/// No resolver may stay down, because each user asks only one.
pub fn declared(world: &World<Dns>) -> Tolerance<Dns> {
    let dns = world.protocol();
    let [sites, name_servers, checkers, resolvers] =
        [Job::Site, Job::NameServer, Job::Checker, Job::Resolver].map(|job| Vec::from_iter(dns.ids(job)));
    let (all, secondaries) = (Vec::from_iter(world.ids()), &name_servers[1..]);
    let spare_checkers = checkers.len().saturating_sub(1);
    let misses_changes = ("a name server that is down misses changes", "崩溃的域名服务器会错过变更");

    // Only checkers move the record away from a dead site.
    let site = Faulty::among(&sites, checkers.len().min(1)).down();
    let silent_checkers = Faulty::among(&checkers, spare_checkers).down().cut(&[PRIMARY]);
    let dead_secondaries = Faulty::among(secondaries, secondaries.len()).down().excusing("one-serial", misses_changes);
    let unreachable = Faulty::among(secondaries, secondaries.len()).cut(&resolvers).slow_links(&resolvers, TOO_SLOW);
    let slow = Faulty::among(&all, 3).slow(DELAY_MAX).slow_links(&all, DELAY_MAX);
    let mut tolerance = Tolerance::of([site, silent_checkers, dead_secondaries, unreachable, slow]);
    if !checkers.is_empty() {
        // While both sites run, the record is good whatever the checkers believe.
        tolerance = tolerance.or([Faulty::among(&checkers, checkers.len()).down().cut(&sites).slow(TOO_SLOW)]);
    }
    if !checkers.is_empty() && !secondaries.is_empty() {
        // With checkers, a secondary's copy lasts for a day, which is longer than a run.
        let stands_still = ("secondaries get no changes without the primary", "没有主服务器，辅服务器得不到变更");
        let primary = Faulty::among(&[PRIMARY], 1).down();
        tolerance = tolerance.or([primary.excusing("one-serial", stands_still).excusing("comes-over", stands_still)]);
    }
    let only_one = (
        "the only name server has no substitute, and nobody checks the sites",
        "唯一的域名服务器没有替补，也没有谁检查站点",
    );
    tolerance.not(Lasting::Down, only_one).not(Lasting::Cut, only_one).provided(probes_return_in_time)
}

/// Otherwise checkers cannot tell a running site from a dead one.
fn probes_return_in_time(world: &World<Dns>, _: &[NodeId]) -> bool {
    let dns = world.protocol();
    let Latency::Uniform(_, longest) = world.network().default_settings().latency else { return true };
    let one_way = longest.max(DELAY_MAX) + DELAY_MAX;
    dns.checkers == 0 || one_way + one_way < dns.probe_timeout.min(dns.probe_every)
}
