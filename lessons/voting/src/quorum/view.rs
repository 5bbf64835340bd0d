//! Where a node stands, its rows in the State tab, and the quorums. A representative is a copy of the data.
//!
//! A request first asks the copies for their versions (`Phase::Inquiring`). Those that answer are its *read quorum*,
//! which the client remembers as `learned`. An update then asks them to agree to the next version (`Phase::Asking`).
//! A copy that agrees stores an `intention`, which locks it. With enough votes the update *passes*, and the client
//! remembers this *write quorum* as `passed`. The copies have the lowest node ids, and the clients follow.

use super::super::{ModePicture, ModeWording, World, circle};
use super::plates::disk;
use super::{client, copies_up, waiting};
use crate::protocol::quorum::{Answer, Phase, Quorum, Waiting};
use engine::i18n::{Lang, say};
use engine::sim::NodeId;
use kit::scene::{SceneSet, Tint};
use kit::session::{Place, ViewRow};
use kit::{disk_row, join_with, joined, memory_row, row_if, spot};

/// The colours of a read quorum and of a write quorum.
const READ: Tint = Tint(5);
pub const WRITE: Tint = Tint(7);

/// The `durable` flag of a row whose value survives a crash.
const ON_DISK: bool = true;

impl ModePicture for Quorum {
    fn places(&self) -> Vec<Place> {
        let count = self.representatives();
        let radius = if count > 5 { 36.0 } else { 44.0 };
        // The clients stand close together, so that their links clear the text below the lowest node.
        let (centre_x, client_spacing) = (400.0_f64, 120.0_f64);
        let (client_y, client_radius) = (507.0, 30.0);
        let first_x = centre_x - client_spacing / 2.0 * f64::from(self.clients.saturating_sub(1));
        let clients = (0..self.clients).map(|k| spot(first_x + client_spacing * f64::from(k), client_y, client_radius));
        let bottom_y = 400.0;
        circle(count, radius, bottom_y).chain(clients).collect()
    }
    fn name(&self, id: NodeId) -> String {
        if self.is_representative(id) { format!("S{id}") } else { format!("C{}", id.0 - self.representatives() + 1) }
    }
    fn is_server(&self, id: NodeId) -> bool {
        self.is_representative(id)
    }
    /// Only a client and a representative talk.
    fn is_linked(&self, a: NodeId, b: NodeId) -> bool {
        self.is_representative(a) != self.is_representative(b)
    }
    fn rows(&self, world: &World, id: NodeId, lang: Lang) -> Vec<ViewRow> {
        let Some(slot) = world.slot(id) else {
            return Vec::new();
        };
        let disk = &slot.disk.quorum;
        // Only copies have votes.
        if let Some(votes) = self.votes.get(id.index()) {
            let intention = disk.intention.map(|held| {
                let client = self.name(held.client);
                format!("{client} #{}: v{} = {}", held.op, held.version, held.value)
            });
            return vec![
                disk_row(lang.pick("votes", "票数"), votes.to_string()),
                disk_row(lang.pick("version", "版本"), disk.version.to_string()),
                disk_row(lang.pick("value", "值"), disk.value.to_string()),
                row_if(lang.pick("intention", "待定的更新"), intention, ON_DISK),
            ];
        }
        let mut rows = vec![
            disk_row(lang.pick("requests", "请求次数"), disk.ops.to_string()),
            disk_row(lang.pick("passed", "已通过"), disk.passed.len().to_string()),
        ];
        if let Some(waiting) = waiting(world, id) {
            let what = Self::request(waiting.request, lang);
            rows.push(memory_row(lang.pick("waiting", "等待中"), format!("#{} {what}", waiting.op)));
            rows.extend(phase_rows(self, waiting, lang));
        }
        rows
    }
    /// Up to three sets: the read quorum of the current or latest request, the write quorum of the latest update, and a
    /// remark. The remark counts the votes that are left if copies are down, and otherwise names the intersection.
    fn sets(&self, world: &World, lang: Lang) -> Vec<SceneSet> {
        let clients = || self.client_ids().filter_map(|id| client(world, id));
        let current_read = clients().find_map(|client| match &client.waiting.as_ref()?.phase {
            Phase::Inquiring(answers) => Some(senders(answers).collect()),
            Phase::Asking { .. } => Some(client.learned.from.clone()),
        });
        let latest_reader = clients().max_by_key(|client| client.learned.version);
        let latest_writer = clients().max_by_key(|client| client.passed.version);
        let read: Vec<NodeId> = current_read
            .or_else(|| Some(latest_reader?.learned.from.clone()))
            .filter(|_| !is_past_reading(self, world))
            .unwrap_or_default();
        let write = latest_writer.map_or_else(Vec::new, |client| client.passed.from.clone());
        let has_both = !read.is_empty() && !write.is_empty();
        let both: Vec<_> = read.iter().filter(|id| write.contains(id)).copied().collect();
        let names = |ids: &[NodeId]| {
            let members = self.representative_ids().filter(|id| ids.contains(id));
            match ids {
                [] => say!(lang, "nobody", "无"),
                _ => join_with(members.map(|id| self.name(id)), " "),
            }
        };
        let (readers, writers, shared) = (names(&read), names(&write), names(&both));
        let (left, all) = (self.votes_of(copies_up(world)), self.votes_all());
        let remark = match left < all {
            true => say!(lang, "{left} of {all} votes left, {} needed", "还剩 {left}/{all} 票，需 {} 票", self.w()),
            false => say!(lang, "in both quorums: {shared}", "两者之交：{shared}"),
        };
        // The intersection is described but not drawn: it is where the two overlap.
        #[rustfmt::skip]
        let sets = [
            (!read.is_empty(), read, READ, say!(lang, "read quorum: {readers}", "读法定人数：{readers}")),
            (!write.is_empty(), write, WRITE, say!(lang, "write quorum: {writers}", "写法定人数：{writers}")),
            (has_both || left < all, Vec::new(), Tint::NEUTRAL, remark),
        ];
        let shown = sets.into_iter().filter(|(is_shown, ..)| *is_shown);
        let set = |(_, nodes, tint, label)| SceneSet { nodes, tint, label };
        shown.map(set).collect()
    }
}

/// Whether a copy is in the read quorum of an update that nobody has agreed to yet.
pub fn is_just_read(quorum: &Quorum, world: &World, id: NodeId) -> bool {
    let is_asking = |waiting: &Waiting| matches!(waiting.phase, Phase::Asking { .. });
    let mut clients = quorum.client_ids().filter_map(|id| client(world, id));
    clients.any(|client| client.waiting.as_ref().is_some_and(is_asking) && client.learned.from.contains(&id))
        && !is_past_reading(quorum, world)
}

/// Whether an update's read quorum is no longer worth showing: copies have begun to agree, or the update has passed.
pub fn is_past_reading(quorum: &Quorum, world: &World) -> bool {
    let is_locked = |id| disk(world, id).is_some_and(|disk| disk.intention.is_some());
    let clients = || quorum.client_ids().filter_map(|id| client(world, id));
    match clients().find_map(|client| client.waiting.as_ref()) {
        Some(waiting) => matches!(waiting.phase, Phase::Asking { .. }) && copies_up(world).any(is_locked),
        // With no request open, the latest read is hidden only if the same client has since passed an update.
        None => {
            let reader = clients().max_by_key(|client| client.learned.version);
            reader.is_some_and(|client| client.passed.version > client.learned.version)
        }
    }
}

fn senders(answers: &[Answer]) -> impl Iterator<Item = NodeId> {
    answers.iter().map(|answer| answer.from)
}

/// How many votes a client has, and how many it needs.
pub fn vote_count_label(quorum: &Quorum, waiting: &Waiting, lang: Lang) -> String {
    let (have, need) = match &waiting.phase {
        Phase::Inquiring(answers) => (quorum.votes_of(senders(answers)), quorum.r()),
        Phase::Asking { agreed, .. } => (quorum.votes_of(agreed.iter().copied()), quorum.w()),
    };
    say!(lang, "{have}, needs {need}", "{have} 票，需 {need} 票")
}

fn phase_rows(quorum: &Quorum, waiting: &Waiting, lang: Lang) -> Vec<ViewRow> {
    let names = |ids: &[NodeId]| joined(ids.iter().map(|id| quorum.name(*id)), " ");
    match &waiting.phase {
        Phase::Inquiring(answers) => {
            let answers = answers.iter();
            let answers = answers.map(|answer| format!("{}: v{}", quorum.name(answer.from), answer.version));
            vec![memory_row(lang.pick("answers", "答复"), join_with(answers, ", "))]
        }
        Phase::Asking { version, value, agreed, refused } => vec![
            memory_row(lang.pick("asks for", "请求更新为"), format!("v{version} = {value}")),
            memory_row(lang.pick("agreed", "同意"), names(agreed)),
            memory_row(lang.pick("refused", "拒绝"), names(refused)),
        ],
    }
}
