//! The monitors of the five safety properties in the Raft paper's figure 3. Each inspects the node that just ran and
//! the notes it emitted.
//!
//! A learner can wipe a disk or make it lose writes, which Raft does not tolerate. Servers may then forget their
//! terms, and use the same term numbers again. Several monitors allow for such a *loss of data*, so that what they
//! report stays true. `log.covered()` is the last index that a snapshot has replaced.

use crate::protocol::{Entry, Index, Log, Note, Raft, Role, Term};
use core::hash::Hash;
use engine::checks::{Monitor, Signal};
use engine::i18n::{Text, text};
use engine::sim::{NodeId, Record, What, World};
use litemap::LiteMap;

/// The part of a world that the invariants read. Tests implement it with made-up logs.
pub(super) trait Servers {
    /// Every server.
    fn ids(&self) -> impl Iterator<Item = NodeId>;
    /// A server's log, which a crash does not take away.
    fn log(&self, id: NodeId) -> Option<&Log>;
    /// The term that a server leads now.
    fn leads(&self, id: NodeId) -> Option<Term>;
    /// Whether any disk has lost data.
    fn has_lost_data(&self) -> bool {
        false
    }
}

impl Servers for World<Raft> {
    fn ids(&self) -> impl Iterator<Item = NodeId> {
        self.protocol().server_ids()
    }

    fn log(&self, id: NodeId) -> Option<&Log> {
        self.slot(id).map(|slot| &slot.disk.log)
    }

    fn leads(&self, id: NodeId) -> Option<Term> {
        let server = self.node(id)?.server()?;
        (server.role == Role::Leader).then_some(server.current_term)
    }

    fn has_lost_data(&self) -> bool {
        self.last_data_loss().is_some()
    }
}

/// A condition that must always hold. Both methods return a description of the violation, if there is one.
pub(super) trait Invariant: Clone + Hash + 'static {
    /// Whether the invariant implements [`Self::after_handler`], and so must also see steps without notes.
    const LOOKS_AT_SERVERS: bool = false;

    /// Called for each note that a node's handler emits.
    fn on_note(&mut self, servers: &impl Servers, id: NodeId, note: &Note) -> Option<Text>;
    /// Called after a server's handler has run, and after its notes.
    fn after_handler(&mut self, servers: &impl Servers, id: NodeId) -> Option<Text> {
        let _ = (servers, id);
        None
    }
}

/// Makes a monitor of an invariant.
#[derive(Clone, Hash)]
pub(super) struct Always<C>(pub(super) C);

impl<C: Invariant> Always<C> {
    fn broken(&mut self, world: &World<Raft>, records: &[Record<Raft>]) -> Option<Text> {
        // A step runs one handler at most.
        let mut handler_node = None;
        for record in records {
            match &record.what {
                What::Noted { node, note } => {
                    if let Some(broken) = self.0.on_note(world, *node, note) {
                        return Some(broken);
                    }
                }
                What::Booted { node } | What::Fired { node, .. } | What::Delivered { to: node, .. } => {
                    handler_node = Some(*node)
                }
                _ => {}
            }
        }
        self.0.after_handler(world, handler_node.filter(|id| world.protocol().is_server(*id))?)
    }
}

impl<C: Invariant> Monitor<Raft> for Always<C> {
    const NEEDS_NOTES: bool = !C::LOOKS_AT_SERVERS;

    fn observe(&mut self, world: &World<Raft>, records: &[Record<Raft>]) -> Signal {
        self.broken(world, records).map_or(Signal::Quiet, Signal::Hit)
    }
}

/// A server's element in a list indexed by node, which grows as needed.
fn element_for<T: Default>(list: &mut Vec<T>, id: NodeId) -> &mut T {
    while list.len() <= id.index() {
        list.push(T::default());
    }
    &mut list[id.index()]
}

/// Remembers the leader of each term.
#[derive(Clone, Hash, Default)]
pub(super) struct ElectionSafety {
    leaders: LiteMap<Term, NodeId>,
}

impl Invariant for ElectionSafety {
    fn on_note(&mut self, _: &impl Servers, id: NodeId, note: &Note) -> Option<Text> {
        let Note::BecameLeader { term } = note else {
            return None;
        };
        let first = *self.leaders.entry(*term).or_insert(id);
        (first != id).then(|| {
            text!("S{first} and S{id} were both elected in term {term}.", "S{first} 与 S{id} 都在任期 {term} 当选。")
        })
    }
}

/// Where a leader's log ended after its last step.
#[derive(Copy, Clone, Hash)]
struct LogEnd {
    led_term: Term,
    index: Index,
    entry_term: Term,
}

/// Checks that each leader still has what was its last entry. Log matching covers the earlier entries.
#[derive(Clone, Hash, Default)]
pub(super) struct LeaderAppendOnly {
    /// By server; `None` for one that does not lead.
    ends: Vec<Option<LogEnd>>,
}

impl Invariant for LeaderAppendOnly {
    const LOOKS_AT_SERVERS: bool = true;

    fn on_note(&mut self, servers: &impl Servers, id: NodeId, note: &Note) -> Option<Text> {
        let Note::Truncated { from } = note else {
            return None;
        };
        let led_term = element_for(&mut self.ends, id).map(|end| end.led_term);
        (led_term.is_some() && led_term == servers.leads(id)).then(|| changed_own_log(id, *from))
    }

    fn after_handler(&mut self, servers: &impl Servers, id: NodeId) -> Option<Text> {
        let (Some(term), Some(log)) = (servers.leads(id), servers.log(id)) else {
            *element_for(&mut self.ends, id) = None;
            return None;
        };
        let now = LogEnd { led_term: term, index: log.last_index(), entry_term: log.last_term() };
        let LogEnd { led_term, index, entry_term } = element_for(&mut self.ends, id).replace(now)?;
        (led_term == term && log.term_at(index) != Some(entry_term)).then(|| changed_own_log(id, index))
    }
}

fn changed_own_log(id: NodeId, index: Index) -> Text {
    text!(
        "S{id} is the leader, yet it changed its own log at index {index}.",
        "S{id} 身为领导者，却改动了自己日志中索引 {index} 处的条目。"
    )
}

/// An entry, together with the term of the entry before it.
#[derive(Copy, Clone, PartialEq, Hash)]
struct Link {
    previous_term: Term,
    entry: Entry,
}

/// Remembers, for each index and term, the entry and the preceding term. Any server with an entry of that index and
/// term must agree on both, and so, by induction, on the whole log up to there.
#[derive(Clone, Hash, Default)]
pub(super) struct LogMatching {
    links: LiteMap<(Index, Term), Link>,
    /// How far the log of each server was looked at.
    known: Vec<Index>,
    /// Whether an entry counts even after a loss of data has removed it from every log.
    counts_lost: bool,
}

impl LogMatching {
    /// The stricter form that tasks use: it also compares with entries that no disk has any more.
    pub(super) fn for_tasks() -> Self {
        Self { counts_lost: true, ..Self::default() }
    }
}

/// Whether some log has a different link with the same index and term, or may hide one in its snapshot.
fn has_rival(servers: &impl Servers, index: Index, link: Link) -> bool {
    servers.ids().filter_map(|id| servers.log(id)).any(|log| {
        let other = log.term_at(index - 1).zip(log.get(index).copied());
        let other = other.map(|(previous_term, entry)| Link { previous_term, entry });
        index <= log.covered() || other.is_some_and(|other| other.entry.term == link.entry.term && other != link)
    })
}

impl Invariant for LogMatching {
    const LOOKS_AT_SERVERS: bool = true;

    fn on_note(&mut self, _: &impl Servers, id: NodeId, note: &Note) -> Option<Text> {
        let known = element_for(&mut self.known, id);
        if let Note::Truncated { from: changed } | Note::Appended { first: changed, .. } = note {
            *known = (*known).min(changed.saturating_sub(1));
        }
        if let Note::SnapshotInstalled { last } = note {
            *known = *last;
        }
        None
    }

    fn after_handler(&mut self, servers: &impl Servers, id: NodeId) -> Option<Text> {
        let log = servers.log(id)?;
        let last = log.last_index();
        let known = core::mem::replace(element_for(&mut self.known, id), last);
        for index in known + 1..last + 1 {
            let (Some(previous_term), Some(&entry)) = (log.term_at(index - 1), log.get(index)) else {
                continue;
            };
            let here = Link { previous_term, entry };
            let link = self.links.entry((index, entry.term)).or_insert(here);
            // If the remembered link was lost from every disk, no two logs differ. This one takes its place.
            if *link != here && !self.counts_lost && servers.has_lost_data() && !has_rival(servers, index, here) {
                *link = here;
            }
            if *link != here {
                let term = entry.term;
                return Some(text!(
                    "At index {index} and term {term}, S{id} has a different entry than another server had, or a different log before it.",
                    "S{id} 在索引 {index} 处任期 {term} 的条目或其之前的日志，与先前某服务器的不同。"
                ));
            }
        }
        None
    }
}

/// Remembers the committed entries, and the term in which each was committed.
#[derive(Clone, Hash, Default)]
pub(super) struct LeaderCompleteness {
    committed: Vec<(Term, Entry)>,
}

/// As `after`: no committed entry is skipped.
const WHOLE_LOG: usize = 0;

impl LeaderCompleteness {
    /// The first index, past `after`, of an entry that was committed before `term` and is not in the log. Entries
    /// covered by a snapshot were committed.
    fn missing(&self, log: &Log, term: Term, after: usize) -> Option<Index> {
        (1..)
            .zip(&self.committed)
            .skip(after)
            .skip_while(|(index, _)| *index <= log.covered())
            .find(|(index, (committed_in, entry))| *committed_in < term && log.get(*index) != Some(entry))
            .map(|(index, _)| index)
    }

    fn check(&self, servers: &impl Servers, id: NodeId, term: Term, after: usize) -> Option<Text> {
        let index = self.missing(servers.log(id)?, term, after)?;
        Some(leads_without(id, term, index))
    }
}

/// Records new commits, and reports a committed entry whose last copy a disk loses in this step.
fn on_no_disk(known: &mut LeaderCompleteness, world: &World<Raft>, records: &[Record<Raft>]) -> Option<Text> {
    for (id, note) in kit::notes(records).filter(|(_, note)| matches!(note, Note::Committed { .. })) {
        known.on_note(world, id, note);
    }
    kit::data_loss(world, records)?;
    let logs = || Servers::ids(world).filter_map(|id| world.log(id));
    let is_kept = |index: Index, entry| logs().any(|log| index <= log.covered() || log.get(index) == Some(entry));
    let (index, _) = (1..).zip(&known.committed).find(|(index, (_, entry))| !is_kept(*index, entry))?;
    Some(text!(
        "No server has the entry that was committed at index {index}.",
        "已没有服务器保存在索引 {index} 提交的条目。"
    ))
}

/// Reports the losses that [`LeaderCompleteness`] misses when term numbers are reused, since it checks only leaders
/// of later terms. Either no disk has a committed entry any more, or a leader of any term is elected without it.
pub(super) fn lost_regardless(
    known: &mut LeaderCompleteness,
    world: &World<Raft>,
    records: &[Record<Raft>],
) -> Option<Text> {
    if let Some(how) = on_no_disk(known, world, records) {
        return Some(how);
    }
    world.last_data_loss()?;
    let (id, _) = kit::notes(records).find(|(_, note)| matches!(note, Note::BecameLeader { .. }))?;
    let term = world.leads(id)?;
    let after_every_term = Term::MAX;
    let index = known.missing(world.log(id)?, after_every_term, WHOLE_LOG)?;
    // Late votes can elect a leader of a term that most servers have left, which does no harm.
    let running = Servers::ids(world).filter_map(|id| world.node(id)?.server());
    let may_follow = running.filter(|server| server.current_term <= term).count();
    (2 * may_follow > Servers::ids(world).count()).then(|| leads_without(id, term, index))
}

fn leads_without(id: NodeId, term: Term, index: Index) -> Text {
    text!(
        "S{id} leads term {term} without the entry that was committed at index {index}.",
        "S{id} 是任期 {term} 的领导者，却没有已在索引 {index} 提交的条目。"
    )
}

impl Invariant for LeaderCompleteness {
    fn on_note(&mut self, servers: &impl Servers, id: NodeId, note: &Note) -> Option<Text> {
        match note {
            Note::BecameLeader { term } => self.check(servers, id, *term, WHOLE_LOG),
            Note::Committed { index } => {
                let (log, term) = (servers.log(id)?, servers.leads(id)?);
                let before = self.committed.len();
                let entries = log.from(before as Index + 1, usize::MAX);
                let count = usize::try_from(*index).ok()?.saturating_sub(before);
                self.committed.extend(entries.iter().take(count).map(|&entry| (term, entry)));
                // An old leader may commit after a newer one was elected.
                servers.ids().find_map(|other| {
                    let led_term = servers.leads(other).filter(|led_term| *led_term > term)?;
                    self.check(servers, other, led_term, before)
                })
            }
            _ => None,
        }
    }
}

/// Remembers the first entry applied at each index.
#[derive(Clone, Hash, Default)]
pub(super) struct StateMachineSafety {
    applied: Vec<Entry>,
}

impl Invariant for StateMachineSafety {
    fn on_note(&mut self, servers: &impl Servers, id: NodeId, note: &Note) -> Option<Text> {
        let Note::Applied { first, last } = note else {
            return None;
        };
        let log = servers.log(id)?;
        for index in *first..=*last {
            let entry = *log.get(index)?;
            match self.applied.get(usize::try_from(index - 1).ok()?) {
                None => self.applied.push(entry),
                // The same server may have applied the first, before it lost its data.
                Some(applied) if *applied != entry && servers.has_lost_data() => {
                    return Some(text!(
                        "At index {index}, S{id} applied a different entry than the one first applied there.",
                        "S{id} 在索引 {index} 处应用的条目，与该处最先应用的不同。"
                    ));
                }
                Some(applied) if *applied != entry => {
                    return Some(text!(
                        "At index {index}, S{id} applied a different entry than another server had applied.",
                        "S{id} 在索引 {index} 处应用的条目，与先前某服务器应用的不同。"
                    ));
                }
                Some(_) => {}
            }
        }
        None
    }
}
