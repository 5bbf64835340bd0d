//! The stage in words: where the nodes stand, and what their plates say.

use super::super::{Drawn, Mode, OPEN, Staged, Worded, World};
use super::client;
use super::view::{counted, is_just_read, is_past_reading};
use crate::protocol;
use crate::protocol::quorum::{Client, Disk, Message, Phase, Quorum, Tally, Timer, Version};
use engine::i18n::{Lang, say};
use engine::sim::NodeId;
use kit::scene::{Fact, Form, NodeKind, Pictogram, Piece, Spot, Tint, Zone};
use kit::session::NodeFacts;
use kit::{arc, strung};

impl Staged for Quorum {
    /// A horseshoe round the first client, so that the band of a quorum takes in few who are not its members.
    fn zones(&self) -> Vec<Zone> {
        let count = self.representatives();
        let (side, low, high) = if count > 5 { (2, 0.64, 0.32) } else { (1, 0.5, 0.5) };
        let flank = |x, from, to, first| {
            let corners = [x, from, x, to];
            Zone::of(Form::Line, (first..first + side).map(NodeId))
                .on_laptop(Spot::new(corners, 190.0, 1))
                .on_phone(Spot::new(corners, 116.0, 1))
        };
        let mut zones = vec![
            flank(0.0, low, high, 0),
            Zone::of(Form::Line, (side..count - side).map(NodeId))
                .on_laptop(Spot::on_stage().x(0.14..=0.86).y(0.02).box_width_px(190.0).box_rows(1))
                .on_phone(Spot::on_stage().x(0.0..=1.0).y(0.0).box_width_px(116.0).box_rows(1)),
            flank(1.0, high, low, count - side),
        ];
        for (id, x) in self.client_ids().zip([0.5, 1.0, 0.0]) {
            let corners = [x, 1.0, x, 1.0];
            zones.push(match id.0 == count {
                true => Zone::of(Form::Line, [id])
                    .on_laptop(Spot::new(corners, 260.0, 3))
                    .on_phone(Spot::new(corners, 170.0, 2)),
                false => Zone::of(Form::Line, [id])
                    .on_laptop(Spot::new(corners, 190.0, 2))
                    .on_phone(Spot::new(corners, 88.0, 1))
                    .aside(),
            });
        }
        zones
    }
    fn kind(&self, id: NodeId, lang: Lang) -> NodeKind {
        match self.is_representative(id) {
            true => NodeKind::new(Pictogram::Disk, lang.pick("Copy", "副本")),
            false => NodeKind::new(Pictogram::Laptop, lang.pick("Client", "客户端")),
        }
    }
    fn facts(&self, world: &World, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
        let Some(slot) = world.slot(id) else { return };
        let (own, timer) = (&slot.disk.quorum, |timer| arc(slot, &protocol::Timer::Quorum(timer)));
        if let Some(client) = client(world, id) {
            facts.timer(timer(Timer::Retry)).tint(if client.waiting.is_some() { OPEN } else { Tint::NEUTRAL });
            for fact in errand(self, world, own, client, lang) {
                facts.show(fact);
            }
        }
        let Some(votes) = self.votes.get(id.index()) else { return };
        let is_old =
            self.representative_ids().any(|other| disk(world, other).is_some_and(|it| it.version > own.version));
        facts.tint(Tint::cycle(own.version)).timer(timer(Timer::Doubt)).role(match (own.intention, votes) {
            (Some(held), _) => say!(lang, "locked by {}", "被 {} 锁定", self.name(held.client)),
            (None, _) if is_old => say!(lang, "outdated", "已过时"),
            (None, _) if is_just_read(self, world, id) => say!(lang, "read quorum", "读法定人数"),
            (None, 1) => say!(lang, "1 vote", "1 票"),
            (None, votes) => say!(lang, "{votes} votes", "{votes} 票"),
        });
        if let (Some(held), Some(_)) = (own.intention, &slot.node) {
            if is_vote_late(world, id) {
                facts.show(Fact::words("late", "", lang.pick("vote is late", "选票未到")));
            }
            facts.show(Fact::words("agreed", "", say!(lang, "agrees to v{}", "同意版本 {}", held.version)).on_disk());
        }
        facts.show(Fact::new("copy", "", copy(own.version, own.value, lang)).on_disk());
        let mut readers = self.client_ids().filter_map(|id| client(world, id)).filter(|it| has_read_own_update(it));
        if readers.any(|it| it.learned.from.contains(&id) && it.passed.from.contains(&id)) {
            let version = Piece::Chip(say!(lang, "v{}", "版本 {}", own.version), Tint::cycle(own.version));
            facts.show(Fact::new("shared", "", vec![Piece::Words(say!(lang, "in both", "交集")), version]));
        }
    }
}

/// Whether a copy's vote is on its way to a client that no longer waits.
fn is_vote_late(world: &World, id: NodeId) -> bool {
    world.in_flight().values().any(|it| {
        let is_vote = matches!(Quorum::message_of(&it.payload), Some(Message::Agree { .. }));
        is_vote && it.from == id && super::waiting(world, it.to).is_none()
    })
}

fn has_read_own_update(client: &Client) -> bool {
    !client.passed.from.is_empty() && client.learned.version == client.passed.version
}

/// What a node has on its disk.
pub fn disk(world: &World, id: NodeId) -> Option<&Disk> {
    Some(&world.slot(id)?.disk.quorum)
}

/// The value of a version that passed.
fn value_of(world: &World, version: Version) -> u64 {
    let disks = world.ids().filter_map(|id| disk(world, id));
    let mut passed = disks.flat_map(|disk| &disk.passed);
    let found = passed.find(|it| it.version == version);
    found.map_or(0, |it| it.value)
}

pub fn named(version: Version, lang: Lang) -> String {
    say!(lang, "version {version}", "版本 {version}")
}

fn copy(version: Version, value: u64, lang: Lang) -> Vec<Piece> {
    let version = Piece::Chip(named(version, lang), Tint::cycle(version));
    vec![Piece::Words(say!(lang, "x={value}", "值 {value}")), version]
}

/// What a client is at, or else how its last request ended.
fn errand(quorum: &Quorum, world: &World, disk: &Disk, client: &Client, lang: Lang) -> Vec<Fact> {
    let (answered, agreed) = (lang.pick("answered", "已答复"), lang.pick("votes in", "已收到"));
    let enough = |label, tally: &Tally| {
        let (votes, all) = (quorum.votes_of(tally.from.iter().copied()), quorum.votes_all());
        Fact::new("votes", label, vec![Piece::Good(say!(lang, "{votes} of {all}", "{votes}/{all} 票"))])
    };
    let members = |name, label, tally: &Tally| {
        let ids = quorum.representative_ids().filter(|id| tally.from.contains(id));
        Fact::words(name, label, strung(ids.map(|id| quorum.name(id)), " "))
    };
    let version = client.learned.version;
    let found = Fact::new("found", lang.pick("read", "读到"), copy(version, value_of(world, version), lang));
    let passed = disk.passed.last().filter(|last| last.op == disk.ops);
    match (&client.waiting, passed) {
        (Some(waiting), _) => {
            let wish = Fact::words("wish", lang.pick("wants to", "要求"), Quorum::request(waiting.request, lang));
            let votes = |label| Fact::words("votes", label, counted(quorum, waiting, lang));
            match &waiting.phase {
                Phase::Inquiring(_) => vec![votes(lang.pick("answers", "答复")), wish],
                Phase::Asking { agreed, .. } if agreed.is_empty() && !is_past_reading(quorum, world) => {
                    vec![enough(answered, &client.learned), wish, found]
                }
                Phase::Asking { .. } => vec![votes(lang.pick("votes in", "收到")), wish, found],
            }
        }
        (None, Some(last)) if !client.passed.from.is_empty() => vec![
            enough(agreed, &client.passed),
            Fact::new("passed", lang.pick("passed", "通过"), copy(last.version, last.value, lang).split_off(1))
                .on_disk(),
        ],
        _ if client.learned.from.is_empty() => vec![Fact::words("wish", "", lang.pick("idle", "空闲"))],
        _ if has_read_own_update(client) => vec![
            found,
            members("readers", lang.pick("read quorum", "读法定人数"), &client.learned),
            members("writers", lang.pick("write quorum", "写法定人数"), &client.passed),
        ],
        _ => vec![enough(answered, &client.learned), found],
    }
}
