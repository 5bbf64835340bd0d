//! The primary name server turns verdicts and the operator's requests into new zones (RFC 1034, section 4.3.5).
//!
//! A *verdict* is a health checker's opinion of a site. The primary keeps each checker's newest one, and a site is
//! healthy if enough recent verdicts say so. The *zone* is the set of DNS records, and its *serial* is its version.
//! Subtracting times saturates at zero.

use super::{Ask, Data, Disk, Dns, Job, Message, Note, Site, Variant, Zone};
use engine::sim::{Cx, Micros, NodeId};

/// The largest number of checkers.
pub const CHECKERS_MAX: usize = 5;
/// A checker loses its vote when it falls this many probe intervals behind the others.
const SILENT_INTERVALS: u64 = 3;

/// The share of checkers that must call a site healthy.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Agree {
    /// More than 18 %, as in Route 53.
    Few,
    /// More than half.
    Majority,
    /// All checkers.
    All,
}

impl Agree {
    /// Whether `healthy` out of `all` checkers are enough.
    pub fn is_met(self, healthy: usize, all: usize) -> bool {
        match self {
            Self::Few => healthy * 100 > all * 18,
            Self::Majority => healthy * 2 > all,
            Self::All => healthy == all,
        }
    }
}

/// The newest verdict of one checker on one site. A site starts out healthy.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Verdict {
    /// The number of the probe.
    pub seq: u64,
    is_unhealthy: bool,
    /// The time of arrival, moved forward by later outages.
    heard_at: Micros,
}

impl Dns {
    /// Accepts a verdict unless a newer one has overtaken it, and updates the record (Route 53).
    pub(super) fn on_verdict(
        &self,
        disk: &mut Disk,
        (checker, site): (NodeId, Site),
        seq: u64,
        is_healthy: bool,
        cx: &mut Cx<Self>,
    ) {
        let verdicts = &mut disk.verdicts[site as usize][..self.checkers.into()];
        let (_, rank) = self.job(checker);
        let rank = usize::from(rank);
        if seq <= verdicts[rank].seq && !self.variants.has(Variant::OldVerdictWins) {
            return;
        }
        self.excuse_outage(verdicts, cx.monotonic());
        verdicts[rank] = Verdict { seq, is_unhealthy: !is_healthy, heard_at: cx.monotonic() };
        if let Some(zone) = disk.zone {
            self.publish(disk, zone, cx);
        }
    }

    /// Counts a silence of all checkers as one interval at most. The primary may have been down, paused or cut off.
    /// Otherwise the first verdict after that would be the only recent one, and would decide alone.
    fn excuse_outage(&self, verdicts: &mut [Verdict], now: Micros) {
        let latest = verdicts.iter().map(|verdict| verdict.heard_at).max();
        let outage = now - latest.unwrap_or(now) - self.probe_every;
        for verdict in verdicts {
            verdict.heard_at += outage;
        }
    }

    /// Applies a request of the operator (RFC 1034, section 4.3.5).
    pub(super) fn on_operator(&self, disk: &mut Disk, request: Ask, cx: &mut Cx<Self>) {
        let Some(mut zone) = disk.zone else { return };
        match request {
            Ask::Ttl(seconds) => zone.ttl_s = seconds.into(),
            Ask::Point(site) => disk.preferred = site,
            Ask::AddNew => zone.has_new = true,
            Ask::Get(_) | Ask::Flush => return,
        }
        self.publish(disk, zone, cx);
    }

    /// Counts the recent verdicts on a site. Without checkers, every site is healthy.
    fn is_healthy(&self, disk: &Disk, site: Site) -> bool {
        let verdicts = disk.verdicts[site as usize][..self.checkers.into()].iter();
        let Some(latest) = verdicts.clone().map(|verdict| verdict.heard_at).max() else {
            return true;
        };
        let oldest = latest - Micros(self.probe_every.0 * SILENT_INTERVALS);
        let recent = verdicts.filter(|verdict| verdict.heard_at >= oldest);
        let healthy = recent.clone().filter(|verdict| !verdict.is_unhealthy);
        self.agree.is_met(healthy.count(), recent.count())
    }

    /// Points the record at the first healthy site. A changed zone gets a new serial and is announced (RFC 1996).
    fn publish(&self, disk: &mut Disk, mut zone: Zone, cx: &mut Cx<Self>) {
        let mut sites = [disk.preferred, disk.preferred.other()].into_iter();
        zone.www = match sites.find(|site| self.is_healthy(disk, *site)) {
            Some(site) => Data::One(site),
            None if self.variants.has(Variant::FailClosed) => Data::Empty,
            // The fault may lie with the checkers, and an empty answer helps no user.
            None => Data::Both,
        };
        if disk.zone == Some(zone) {
            return;
        }
        if !self.variants.has(Variant::SerialForgotten) {
            zone.serial = zone.serial.wrapping_add(1);
        }
        disk.zone = Some(zone);
        cx.note(Note::Changed(zone));
        for secondary in self.ids(Job::NameServer).skip(1) {
            cx.send(secondary, Message::Notify { serial: zone.serial });
        }
    }
}

/// Sends a secondary the serial or the whole zone (RFC 1034, section 4.3.5).
pub(super) fn serve_secondary(disk: &Disk, from: NodeId, query: &Message, cx: &mut Cx<Dns>) {
    let Some(zone) = disk.zone else { return };
    let reply = match query {
        Message::SoaQuery => Message::Soa { serial: zone.serial },
        _ => Message::Transfer(zone),
    };
    cx.send(from, reply);
}
