//! The properties of weighted voting: each version has one update, no update is lost, and no read is stale.
//!
//! The replicated value is a number, to which updates add. An update *passes* when enough votes agree, and makes a new
//! version. A client that has lost data reuses its request numbers, and `Reuse` says whether a monitor allows for that.

mod released;

use super::super::{Mode, Record, VotingLesson, World};
use crate::properties::Reuse;
use crate::protocol::quorum::{Note, Quorum, Reply, Request, Version};
use crate::protocol::{self, Voting};
use engine::checks::linearizable::Told;
use engine::checks::linearizable::counter::Input;
use engine::checks::{Watch, sometimes};
use engine::i18n::{Text, text};
use engine::sim::{NodeId, What};
use kit::session::Picture;
use kit::{event_monitor, progress_monitor, stateful_monitor};

/// The properties of this mode, in their initial state. `with_goal` gives the monitor that tasks use.
#[rustfmt::skip]
pub fn properties() -> Vec<Watch<Voting>> {
    vec![
        Watch::always("one-update-a-version", Text::new("One update per version", "每个版本只有一次更新"), Text::new(
            "Two conflicting updates never both pass.",
            "两个冲突的更新绝不会都通过。",
        ), stateful_monitor(two_updates)),
        Watch::always("no-lost-update", Text::new("No lost update", "更新不丢失"), Text::new(
            "The result of an update contains every update that passed before it.",
            "每次更新的结果都包含此前通过的全部更新。",
        ), stateful_monitor(|state, world, records| lost_update(state, world, records, Reuse::Noticed)))
        .with_goal(released::no_lost_update()),
        Watch::always("fresh-read", Text::new("Fresh read", "读到最新值"), Text::new(
            "A read returns the latest version that had passed when it began, or a newer one.",
            "读取返回它开始时已通过的最新版本，或者比它还新的版本。",
        ), stateful_monitor(any_stale_read))
        .with_goal(released::fresh_read()),
        Watch::sometimes("update-passes", Text::new("An update passes", "更新通过"), Text::new(
            "An update gets enough votes.",
            "有更新获得足够的票。",
        ), sometimes(passed)),
        Watch::sometimes("update-refused", Text::new("An update is refused", "更新被拒绝"), Text::new(
            "An update can no longer get enough votes.",
            "有更新已不可能获得足够的票。",
        ), event_monitor::<Voting>(Text::new("an update is abandoned", "有更新被放弃"), |_, records| {
            Quorum::noted(records, |note| matches!(note, Note::Abandoned { .. }))
        })),
        Watch::eventually("pass-again", Text::new("Progress", "取得进展"), Text::new(
            "When all faults have been repaired and clients send requests, an update passes again.",
            "所有故障都恢复之后，只要客户端请求，就会再有更新通过。",
        ), progress_monitor(passed)),
    ]
}

/// The versions that pass in a step, each with its client.
fn versions(records: &[Record]) -> impl Iterator<Item = (Version, NodeId)> {
    Quorum::notes(records).filter_map(|(id, note)| match note {
        Note::Passed { version, .. } => Some((*version, id)),
        _ => None,
    })
}

fn passed(_: &World, records: &[Record]) -> Option<Text> {
    let (version, _) = versions(records).next()?;
    Some(text!("version {version} passes", "版本 {version} 通过"))
}

/// Hits when a version passes twice. `all` has the versions that have passed, each with its client.
fn two_updates(all: &mut Vec<(Version, NodeId)>, world: &World, records: &[Record]) -> Option<Text> {
    versions(records).find_map(|(version, id)| {
        let Some((_, first)) = all.iter().find(|(known, _)| *known == version) else {
            all.push((version, id));
            return None;
        };
        let is_same_client = *first == id;
        let [first, second] = [*first, id].map(|id| VotingLesson::name(world, id));
        if is_same_client && world.last_data_loss().is_some() {
            return Some(text!(
                "Two different updates of {first} both passed as version {version}.",
                "{first} 的两次不同的更新都作为版本 {version} 通过了。"
            ));
        }
        Some(text!(
            "{first}'s update passed as version {version}. Then {second}'s update passed as version {version} too.",
            "{first} 的更新已作为版本 {version} 通过，之后 {second} 的更新又作为版本 {version} 通过。"
        ))
    })
}

/// What a monitor remembers about each client's latest requests, as (client, request number, data).
#[derive(Clone, Hash, Default)]
struct OpenRequests<T>(Vec<(NodeId, u64, T)>);

impl<T: Copy> OpenRequests<T> {
    /// Adds a request, and drops the client's older ones except the previous one. That may end in this same step, and
    /// the records of its end come after this beginning.
    fn begin(&mut self, node: NodeId, op: u64, known: T) {
        self.0.retain(|(client, number, _)| *client != node || number + 1 >= op);
        self.0.push((node, op, known));
    }

    /// If a request that began in this step shares its number with an older one, drops the older one. Call it after
    /// reading the step, in which the older request may still end.
    fn forget_reused(&mut self, records: &[Record]) {
        for record in records {
            let What::Invoked { node, op, .. } = record.what else { continue };
            let is_same_request = |(client, number, _): &(NodeId, u64, T)| *client == node && *number == op;
            let Some(oldest) = self.0.iter().position(is_same_request) else { continue };
            let newest = self.0.iter().rposition(is_same_request);
            if newest != Some(oldest) {
                self.0.remove(oldest);
            }
        }
    }

    fn get(&self, node: NodeId, op: u64) -> Option<T> {
        let mut open = self.0.iter();
        open.find_map(|(id, number, known)| (*id == node && *number == op).then_some(*known))
    }
}

/// Hits when an update's result differs from `sum`, the total of all updates that have passed. `asked` has the amount
/// that each open request adds.
fn lost_update(
    (sum, asked): &mut (u64, OpenRequests<u32>),
    world: &World,
    records: &[Record],
    reuse: Reuse,
) -> Option<Text> {
    let lost = records.iter().find_map(|record| match &record.what {
        What::Invoked { node, op, request } => {
            if let Request::Add(more) = Quorum::request_of(request)? {
                asked.begin(*node, *op, *more);
            }
            None
        }
        What::Noted { node, note } => {
            let Note::Passed { op, value, .. } = Quorum::note_of(note)? else {
                return None;
            };
            *sum += u64::from(asked.get(*node, *op).unwrap_or(0));
            (value != sum).then(|| {
                let who = VotingLesson::name(world, *node);
                text!(
                    "{who}'s update passed and made the number {value}. But all updates that passed add up to {sum}.",
                    "{who} 的更新通过后，这个数是 {value}，而所有通过的更新合计 {sum}。"
                )
            })
        }
        _ => None,
    });
    if reuse == Reuse::Noticed {
        asked.forget_reused(records);
    }
    lost
}

/// Like [`stale_read`], but it also sees a queued read miss the update before it. That read begins in the step in which
/// the update passes, and its record comes first.
fn any_stale_read(state: &mut (Version, OpenRequests<Version>), world: &World, records: &[Record]) -> Option<Text> {
    let (last, _) = state;
    for (version, _) in versions(records) {
        *last = (*last).max(version);
    }
    stale_read(state, world, records, Reuse::Noticed)
}

/// Hits when a read misses a version that passed before it began. `last` is the newest version that has passed, and
/// `began` has what `last` was at the start of each open request.
fn stale_read(
    (last, began): &mut (Version, OpenRequests<Version>),
    world: &World,
    records: &[Record],
    reuse: Reuse,
) -> Option<Text> {
    let stale = records.iter().find_map(|record| match &record.what {
        What::Invoked { node, op, .. } => {
            began.begin(*node, *op, *last);
            None
        }
        What::Noted { note, .. } => {
            if let Note::Passed { version, .. } = Quorum::note_of(note)? {
                *last = (*last).max(*version);
            }
            None
        }
        What::Replied { node, op, reply } => {
            let Reply::Value(version, value) = Quorum::reply_of(reply.as_ref()?)? else {
                return None;
            };
            let known = began.get(*node, *op).filter(|known| version < known)?;
            let who = VotingLesson::name(world, *node);
            Some(text!(
                "{who} read {value}, which is version {version}. But version {known} had passed before {who} asked.",
                "{who} 读到 {value}，即版本 {version}；而在 {who} 提问之前，版本 {known} 就已通过。"
            ))
        }
        _ => None,
    });
    if reuse == Reuse::Noticed {
        began.forget_reused(records);
    }
    stale
}

/// A request as an operation for the linearizability checker. There is one register, so it has no key.
pub fn asked(request: &protocol::Request) -> Option<((), Input)> {
    Some(match Quorum::request_of(request)? {
        Request::Add(amount) => ((), Input::Add((*amount).into())),
        Request::Read => ((), Input::Read),
    })
}

/// A reply as an outcome for the linearizability checker.
pub fn answered(reply: &protocol::Reply) -> Told<Option<i128>> {
    match Quorum::reply_of(reply) {
        Some(Reply::Passed(..)) => Told::Answer(None),
        Some(Reply::Value(_, value)) => Told::Answer(Some((*value).into())),
        // Neither changed anything, nor ever will; a read that reached too few read nothing.
        Some(Reply::Refused | Reply::TooFew) => Told::Failed,
        None => Told::Nothing,
    }
}
