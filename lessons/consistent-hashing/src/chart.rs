//! The chart under the stage: a bar for modulo, the ring and the scheme in use, which fills while keys change hands.
//! The State tab compares all schemes.
//!
//! A bar is the share of 100,000 sample keys that the latest join or leave moves under its scheme, scaled by how far
//! the actual handover has got. The keeper is the router that leads the change; `pending` is the ring being prepared.

use super::Ch;
use super::backdrop::{percent, scheme_name};
use super::census::{Census, Change, KEYS};
use super::idea::is_idea;
use super::properties::ring_now;
use crate::protocol::placement::Scheme;
use crate::protocol::{Key, Pending};
use engine::i18n::Lang;
use engine::sim::{Micros, NodeId, World};
use kit::phrases;
use kit::scene::{Chart, ChartBar, ChartPlot};
use kit::session::{Past, Sampling};

/// The only column of a sample that is used.
const MEMBERS: usize = 0;
/// The mask of the members before there is a ring.
const NO_RING: u32 = 0;

/// The data sampled from a run: the membership, one bit per node. It rarely changes.
pub const SAMPLING: Sampling<Ch> = Sampling {
    every: Micros(1),
    read: |world| {
        let members = ring_now(world).map_or(NO_RING, |ring| mask(&ring.members.nodes));
        [members, 0, 0]
    },
};

fn mask(members: &[NodeId]) -> u32 {
    members.iter().fold(0, |mask, id| mask | (1 << id.0))
}

fn members(mask: u32) -> Vec<NodeId> {
    let is_in = |id: &u16| (mask >> id) & 1 == 1;
    (0..32).filter(is_in).map(NodeId).collect()
}

/// The chart. There is none for key ranges, or where each key is stored once on a ring: the stage then shows which keys
/// move.
pub fn chart(world: &World<Ch>, past: &Past<'_>, census: &Census, lang: Lang) -> Option<Chart> {
    let config = world.protocol();
    let has_single_copies = config.replicas == 1 && matches!(config.scheme, Scheme::Ring | Scheme::KeyRange);
    if is_idea(config) || config.is_by_key_range() || has_single_copies {
        return None;
    }
    let latest_change = latest_change(world, past);
    let moved: Vec<f64> = match &latest_change {
        Some((change, done)) => {
            let counts = census.counts(config, change);
            let moved = counts.iter().map(|count| f64::from(count.moved) * done);
            moved.collect()
        }
        None => vec![0.0; Scheme::BY_HASH.len()],
    };
    let bar = |(scheme, moved): (Scheme, f64)| ChartBar {
        label: scheme_name(scheme, lang),
        value: percent(moved as u32),
        share: moved / f64::from(KEYS),
        own: scheme == config.scheme_used(),
    };
    let is_shown = |(it, _): &(Scheme, f64)| [Scheme::Modulo, Scheme::Ring, config.scheme_used()].contains(it);
    let bars: Vec<ChartBar> = Scheme::BY_HASH.into_iter().zip(moved).filter(is_shown).map(bar).collect();
    let title = title(latest_change.and_then(|(change, _)| change.joiner_or_leaver()), lang);
    let bar_texts = bars.iter().map(|bar| format!("{} {}", bar.label, bar.value));
    let bar_texts = bar_texts.collect::<Vec<_>>().join(lang.pick(", ", "，"));
    Some(Chart {
        words: format!("{title}{}{bar_texts}", lang.pick(": ", "：")),
        title,
        plot: ChartPlot::Bars(bars),
        // No table is needed, since the State tab has a column for each scheme.
        table: Vec::new(),
    })
}

fn title(joiner_or_leaver: Option<(NodeId, bool)>, lang: Lang) -> String {
    phrases! { lang, match joiner_or_leaver {
        Some((id, true)) => say("S{id} joins: of 100,000 keys, moved so far", "S{id} 加入：十万个键中目前已移动的比例"),
        Some((id, false)) => say("S{id} leaves: of 100,000 keys, moved so far", "S{id} 离开：十万个键中目前已移动的比例"),
        None => say("How many of 100,000 keys move when the ring changes", "环改变时，十万个键中被移动的比例"),
    } }
}

/// The change that is being prepared, or else the last that there was, and how much of it is done.
fn latest_change(world: &World<Ch>, past: &Past<'_>) -> Option<(Change, f64)> {
    let keeper = world.slot(world.protocol().keeper())?;
    let now = past.here()[MEMBERS];
    if let Some(pending) = &keeper.disk.pending
        && now != NO_RING
    {
        let change = Change { now: members(now), next: pending.view.members.nodes.clone(), real: true };
        return Some((change, handed_over(world, pending)));
    }
    let mut before = past.changes().map(|sample| sample[MEMBERS]);
    let before = before.find(|mask| *mask != now && *mask != NO_RING)?;
    let change = Change { now: members(before), next: members(now), real: true };
    Some((change, 1.0))
}

/// The fraction of the handover to the next ring that is complete, counting the copies of each key that new replicas
/// hold.
fn handed_over(world: &World<Ch>, next: &Pending) -> f64 {
    let Some(ring) = ring_now(world) else {
        return 0.0;
    };
    let (mut all, mut done) = (0_u32, 0_u32);
    for key in world.protocol().key_ids() {
        let next_replicas = next.view.replicas(key).iter();
        for id in next_replicas.filter(|id| !ring.replicas(key).contains(id)) {
            all += 1;
            done += u32::from(has_fetched(world, *id, next.view.epoch(), key));
        }
    }
    f64::from(done) / f64::from(all.max(1))
}

fn has_fetched(world: &World<Ch>, id: NodeId, epoch: u64, key: Key) -> bool {
    let Some(slot) = world.slot(id) else {
        return false;
    };
    let pending = slot.disk.pending.as_ref();
    let Some(pending) = pending.filter(|pending| pending.view.epoch() == epoch) else {
        return false;
    };
    let storage = slot.node.as_ref().and_then(|node| node.storage());
    let fetch = storage.and_then(|storage| storage.fetch.as_ref());
    pending.prepared || fetch.is_some_and(|fetch| !fetch.missing.contains(&key))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn members_read_back_from_their_bits() {
        let some = vec![NodeId(0), NodeId(3), NodeId(9)];
        assert_eq!(members(mask(&some)), some);
        assert_eq!(members(0), []);
    }
}
