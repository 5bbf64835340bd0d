//! The lanes of the history strip: the states of a few nodes as bands, and the messages between them.
//!
//! Only *significant* messages and lost ones get an arrow. A message is significant unless it is periodic, such as a
//! heartbeat; `count_periodic_answers` makes the exceptions. A `Passage` is one message's journey, from its sending to
//! its end. `queries()` holds functions that are downloaded later; until then, the strip does without them.

use super::link::queries;
use super::session::Session;
use super::view_model::RECORDS_MAX;
use crate::board::{Arrow, Band, BandKind, Ending, Lanes};
use crate::scene::Stretch;
use crate::session::api::views::EventKind;
use crate::session::lesson::rows::Phase;
use crate::session::world::monitored::Passage;
use crate::session::world::trace::{AnyEvent, AnyRecord};
use engine::i18n::{Lang, say};
use engine::sim::{Input, Micros, NodeFault, NodeId};

/// How many messages before and after an answer are searched for related answers.
const PEERS_REACH: usize = 64;
/// The most event labels, such as "timeout", that the strip gets.
const EVENT_LABELS_MAX: usize = 40;
/// A message's whole way, in parts per million.
const WHOLE_WAY_PPM: u32 = 1_000_000;

impl Session {
    /// The history up to the present, in at most `count` lanes: the `actors` first, and idle nodes last.
    pub fn lanes(&self, stretch: Stretch, actors: &[NodeId], count: usize, lang: Lang) -> Lanes {
        let (world, trace, record_count) = (&self.state.world, self.trace(), self.state.at.records);
        let first_record = if stretch.from == Micros::ZERO { 0 } else { trace.first_after(stretch.from - Micros(1)) };
        let first_record = first_record.max(record_count.saturating_sub(RECORDS_MAX));
        let passages = self.passages(first_record);
        let mut significant: Vec<bool> = passages.iter().map(|it| !trace.is_periodic(it.sent)).collect();
        if let Some(queries) = queries() {
            (queries.count_periodic_answers)(self, &passages, &mut significant);
        }
        let (nodes, has_others) = lane_nodes(world.node_count(), actors, (&passages, &significant), count);
        let lane = |id: NodeId| nodes.binary_search(&id).ok();
        let arrow = |(passage, is_significant): (&Passage, &bool)| {
            // A significant message to or from a node without a lane uses the last lane, "Others".
            let lane_or_others = |id| lane(id).or((has_others && *is_significant).then_some(nodes.len()));
            let lanes =
                Some((lane_or_others(passage.from)?, lane_or_others(passage.to)?)).filter(|(from, to)| from != to)?;
            let end_ppm = match passage.ending {
                // A loss is drawn at the receiver: halfway, its cross would lie on another node's lane.
                Ending::Lost(..) => WHOLE_WAY_PPM,
                _ if !is_significant => return None,
                Ending::Flying => world.on_its_way(passage.id, self.now)?,
                Ending::Arrived => WHOLE_WAY_PPM,
            };
            Some(Arrow {
                lanes,
                times: (trace.head(passage.sent)?.at, passage.until),
                end_ppm,
                ending: passage.ending,
                is_periodic: !is_significant,
                is_deciding: self.is_deciding(passage),
                tint: trace.glyph(passage.sent)?.tint,
            })
        };
        let event_label = |record: AnyRecord| {
            let words = match record.what {
                AnyEvent::Replied { is_answered: false, .. } => lang.pick("gives up", "放弃"),
                _ => trace.moment(record.id, lang)?,
            };
            Some((lane(record.node?)?, record.at, words))
        };
        let mut bands = queries().map_or_else(Vec::new, |queries| (queries.fault_bands)(self, &nodes, lang));
        self.add_down_bands(&nodes, &mut bands, lang);
        self.add_state_bands(&nodes, stretch.from, &mut bands, lang);
        bands.retain(|band| band.until >= stretch.from);
        let mut names: Vec<String> = nodes.iter().map(|id| self.lane_name(*id, lang)).collect();
        names.extend(has_others.then(|| say!(lang, "Others", "其他")));
        Lanes {
            names,
            arrows: passages.iter().zip(&significant).rev().filter_map(arrow).collect(),
            bands,
            moments: trace
                .range(first_record, record_count)
                .rev()
                .filter_map(event_label)
                .take(EVENT_LABELS_MAX)
                .collect(),
        }
    }

    /// Whether a message is an answer on which its receiver acted, such as the vote that completes a majority.
    fn is_deciding(&self, passage: &Passage) -> bool {
        passage.had_effect && self.trace().message_type(passage.sent).is_some_and(|it| it.is_answer())
    }

    /// Marks a periodic answer as significant if its receiver acted on it, if it arrived earlier in the same round as
    /// such an answer, or if it took the place of a significant answer that was lost or late.
    pub(super) fn count_periodic_answers(&self, passages: &[Passage], significant: &mut [bool]) {
        let trace = self.trace();
        let is_periodic: Vec<bool> = significant.iter().map(|is_significant| !is_significant).collect();
        // A round is identified by the step that sent its questions.
        let round = |answer: &Passage| {
            let question_delivered = trace.head(trace.head(answer.sent)?.cause?)?;
            let question_sent = trace.head(question_delivered.cause?)?;
            Some(question_sent.step)
        };
        for (index, passage) in passages.iter().enumerate() {
            // A peer is a periodic message of the same type that arrived at the same receiver.
            let is_peer = |other: &usize| {
                let it = &passages[*other];
                (is_periodic[*other] && it.to == passage.to && it.ending == Ending::Arrived)
                    && trace.message_type(it.sent) == trace.message_type(passage.sent)
            };
            let near = index.saturating_sub(PEERS_REACH)..passages.len().min(index + PEERS_REACH);
            if !is_periodic[index] {
                // The sender's next peer replaces this message if this one has not arrived, or was overtaken.
                let next = (index..near.end).find(|other| passages[*other].from == passage.from && is_peer(other));
                if let Some(next) =
                    next.filter(|it| passage.ending != Ending::Arrived || passages[*it].until < passage.until)
                {
                    significant[next] = true;
                }
            } else if self.is_deciding(passage) {
                for other in near.filter(is_peer) {
                    significant[other] |=
                        passages[other].until <= passage.until && round(&passages[other]) == round(passage);
                }
            }
        }
    }

    /// A node's noun, if it is the only one of its kind and that is short; otherwise its name.
    fn lane_name(&self, id: NodeId, lang: Lang) -> String {
        let world = &self.state.world;
        let kind = world.kind(id, lang);
        let is_alone = world.ids().all(|other| other == id || world.kind(other, lang).noun != kind.noun);
        // The strip has room for seven letters, or three Chinese ones.
        let room = if lang == Lang::Zh { 3 } else { 7 };
        if is_alone && kind.noun.chars().count() <= room { kind.noun.to_owned() } else { world.name(id) }
    }

    /// Whether the handler that this record set off noted something or ended a request.
    pub(super) fn had_effect(&self, delivery: &AnyRecord) -> bool {
        let after = self.trace().range(delivery.id.0 + 1, self.state.at.records);
        let mut effects = after.take_while(|record| record.step == delivery.step);
        effects.any(|record| matches!(record.kind, EventKind::Note | EventKind::Client))
    }

    fn add_down_bands(&self, nodes: &[NodeId], bands: &mut Vec<Band>, lang: Lang) {
        let crashes_and_restarts = self.branch().landmarks.power.iter();
        for (_, at, node, is_up) in crashes_and_restarts.take_while(|(step, ..)| *step < self.state.at.steps) {
            if let Ok(lane) = nodes.binary_search(node) {
                self.set_band(bands, (lane, BandKind::Down), *at, (!is_up).then(|| lang.pick("crashed", "已崩溃")));
            }
        }
    }

    /// Ends the lane's open band of this kind, and begins a new one if there are `words`. Does nothing if the open band
    /// already has those words.
    fn set_band(&self, bands: &mut Vec<Band>, (lane, kind): (usize, BandKind), at: Micros, words: Option<&str>) {
        let is_open = |band: &Band| (band.lane, band.kind, band.until) == (lane, kind, Micros::MAX);
        match bands.iter().rposition(is_open) {
            Some(open) if Some(&*bands[open].words) == words => return,
            // One act may cut several links at the same instant. Only the last band of that instant is kept.
            Some(open) if bands[open].from == at && words.is_some() => drop(bands.remove(open)),
            Some(open) => bands[open].until = at,
            None => {}
        }
        bands.extend(words.map(|words| Band { lane, kind, from: at, until: Micros::MAX, words: words.to_owned() }));
    }

    /// The latest records that begin or end a state or a fault, in order.
    fn changes(&self) -> impl DoubleEndedIterator<Item = AnyRecord<'_>> {
        let all = &self.branch().landmarks.changes;
        let count = all.partition_point(|id| id.0 < self.state.at.records);
        all[count.saturating_sub(RECORDS_MAX as usize)..count].iter().filter_map(|id| self.trace().head(*id))
    }

    /// A state lasts until its node's next one, or its crash.
    fn add_state_bands(&self, nodes: &[NodeId], since: Micros, bands: &mut Vec<Band>, lang: Lang) {
        // The records are read backward, so a state ends at the change that was read just before it.
        let mut ends = vec![Micros::MAX; nodes.len()];
        for record in self.changes().rev() {
            let lane = record.node.and_then(|id| nodes.binary_search(&id).ok());
            let Some(lane) = lane.filter(|lane| ends[*lane] >= since) else {
                continue;
            };
            let phase = match record.what {
                AnyEvent::TornWrite | AnyEvent::Input(Input::Node(_, NodeFault::Crash)) => Some(Phase::Ends),
                _ => self.state.world.note_row(self.trace(), record.id, lang).and_then(|row| row.phase),
            };
            let Some(phase) = phase else { continue };
            let until = core::mem::replace(&mut ends[lane], record.at);
            if let Phase::Begins(words, tint) = phase {
                bands.push(Band { lane, kind: BandKind::State(tint), from: record.at, until, words });
            }
        }
    }

    /// When these nodes were paused, and when they were cut off from most of the nodes that they talk to.
    pub(super) fn fault_bands(&self, nodes: &[NodeId], lang: Lang) -> Vec<Band> {
        let (world, mut bands) = (&self.state.world, Vec::new());
        let inputs: Vec<AnyRecord> =
            self.changes().filter(|record| matches!(record.what, AnyEvent::Input(_))).collect();
        for (lane, id) in nodes.iter().enumerate().filter(|_| !inputs.is_empty()) {
            let peers = world.ids().filter(|other| other != id && world.is_linked(*id.min(other), *id.max(other)));
            let mut peers = Vec::from_iter(peers);
            // A server that has lost only its clients is still one of its cluster.
            if peers.iter().any(|peer| world.is_server(*peer)) {
                peers.retain(|peer| world.is_server(*peer));
            }
            let mut is_cut = vec![false; world.node_count().into()];
            for record in &inputs {
                match record.what {
                    AnyEvent::Input(Input::Node(
                        _,
                        fault @ (NodeFault::Pause | NodeFault::Resume | NodeFault::Crash),
                    )) if record.node == Some(*id) => {
                        let words = (*fault == NodeFault::Pause).then(|| lang.pick("paused", "已暂停"));
                        self.set_band(&mut bands, (lane, BandKind::Paused), record.at, words);
                    }
                    AnyEvent::Input(
                        input @ (Input::Cut(..) | Input::Heal(..) | Input::HealAll | Input::Partition(_)),
                    ) => {
                        for (other, is_cut) in world.ids().zip(&mut is_cut) {
                            *is_cut = cuts(input, *id, other, &|id| world.is_server(id)).unwrap_or(*is_cut);
                        }
                        let (cut_peers, peer_count) =
                            (peers.iter().filter(|it| is_cut[it.index()]).count(), peers.len());
                        let count = is_cut.iter().filter(|it| **it).count();
                        let words = (2 * cut_peers > peer_count).then(|| match peers[..] {
                            [only] => say!(lang, "cut off from {}", "与 {} 隔开", self.lane_name(only, lang)),
                            _ if cut_peers == peer_count => say!(lang, "cut off", "被隔离"),
                            _ => say!(lang, "cut off from {count} nodes", "与 {count} 个节点隔开"),
                        });
                        self.set_band(&mut bands, (lane, BandKind::CutOff), record.at, words.as_deref());
                    }
                    _ => {}
                }
            }
        }
        bands
    }
}

/// Whether an input cuts or heals the way from one node to another; `None` if it leaves that as it is.
fn cuts(input: &Input, from: NodeId, to: NodeId, is_server: &dyn Fn(NodeId) -> bool) -> Option<bool> {
    match input {
        Input::Cut(a, b) if (*a, *b) == (from, to) => Some(true),
        Input::Heal(a, b) if (*a, *b) == (from, to) => Some(false),
        Input::HealAll => Some(false),
        Input::Partition(groups) => {
            let group = |id| groups.iter().position(|group| group.contains(&id));
            let (own, other) = (group(from)?, group(to)?);
            let servers = |index: usize| groups[index].iter().filter(|id| is_server(**id)).count();
            // The side with fewer servers is the one that is cut off.
            Some(own != other && servers(own) <= servers(other))
        }
        _ => None,
    }
}

/// Chooses the nodes for at most `count` lanes, preferring the actors, then nodes with significant messages. If these
/// do not all fit, the last lane is kept for "Others", and the second result is true.
fn lane_nodes(
    node_count: u16,
    actors: &[NodeId],
    (passages, significant): (&[Passage], &[bool]),
    count: usize,
) -> (Vec<NodeId>, bool) {
    let mut ranked: Vec<NodeId> = Vec::new();
    // Appends new nodes, and returns the total. It takes one more than fits, which reveals an overflow.
    let mut add = |ids: &[NodeId]| {
        for id in ids {
            if ranked.len() <= count && !ranked.contains(id) {
                ranked.push(*id);
            }
        }
        ranked.len()
    };
    let mut needed = add(actors);
    for (passage, _) in passages.iter().zip(significant).filter(|(_, is_significant)| **is_significant) {
        needed = add(&[passage.from, passage.to]);
    }
    // Spare lanes go to nodes with any message, and then, if there are no actors, to the rest.
    for passage in passages {
        add(&[passage.from, passage.to]);
    }
    for id in (0..node_count).filter(|_| actors.is_empty()) {
        add(&[NodeId(id)]);
    }
    let has_others = needed > count;
    ranked.truncate(count.saturating_sub(usize::from(has_others)));
    ((0..node_count).map(NodeId).filter(|id| ranked.contains(id)).collect(), has_others)
}
