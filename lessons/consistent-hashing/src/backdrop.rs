//! The ring itself: 100,000 keys as density, points as ticks, the stored keys as dots, and the
//! schemes side by side.

use super::Ch;
use super::census::{Census, Change, Count, KEYS, PARTS, Part};
use super::idea::{self, is_idea, turns};
use super::outlook::stored;
use super::properties::{ring_now, ring_of};
use super::story::STORY_KEY;
use super::view::{CENTRE, FOLLOWED, tint};
use crate::protocol::placement::{Scheme, key_hash};
use crate::protocol::{Key, Members, View};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::scene::{Align, Mark, Point, Subject, Tint, decimal, on_circle};
use kit::session::{Backdrop, NodeView, ViewRow};
use kit::{is_down, key_of, phrases, row};

/// Where the density begins; it grows outward.
const DENSITY_FROM: f64 = 128.0;
/// How thick it is where there are as many keys as on average.
const DENSITY: f64 = 11.0;
/// Where keys that move are marked.
const MOVES_AT: f64 = 147.0;
/// The ticks of points, inside.
const TICKS: (f64, f64) = (118.0, 127.0);
/// The followed keys.
const DOTS_AT: f64 = 109.0;
/// How far lines of words are apart. Letters keep their size, so this is what they need on a phone.
const LINE: f64 = 23.0;
/// The words in the middle of the ring, for a card to point at.
pub const MIDDLE: Subject = Subject::Circle(CENTRE, 75.0);

/// The cache key: the change that is shown, since the configuration of a run stays the same, the keys that are drawn,
/// and what the middle speaks of.
pub fn key(world: &World<Ch>) -> u64 {
    let keys = is_idea(world.protocol()).then(|| idea::keys(world));
    let middle = (member_down(world), is_copying(world));
    key_of(&(Change::of(world), keys, drawn(world), stored(world), middle))
}

/// The story's key, and the other followed keys once they are stored or asked for.
fn drawn(world: &World<Ch>) -> Vec<Key> {
    let keys = idea::keys(world).into_iter().map(|(key, _)| key);
    let others = keys.filter(|key| *key != STORY_KEY && key.0 < FOLLOWED);
    [STORY_KEY].into_iter().chain(others).collect()
}

/// The story's key with its name, for a card to point at.
pub fn story_key() -> Subject {
    Subject::Circle(on_circle(CENTRE, DOTS_AT - 9.0, turns(key_hash(&STORY_KEY.to_string()))), 20.0)
}

/// Whether a replica is passing on a write of the story's key.
fn is_copying(world: &World<Ch>) -> bool {
    let nodes = world.ids().filter_map(|id| world.node(id)?.storage());
    let mut writes = nodes.flat_map(|node| &node.writes);
    writes.any(|write| write.key == STORY_KEY)
}

fn member_down(world: &World<Ch>) -> Option<NodeId> {
    let mut members = ring_now(world)?.members.nodes.iter().copied();
    members.find(|id| is_down(world, *id))
}

/// The members with which a run begins.
pub fn first_members(config: &Ch) -> Vec<NodeId> {
    (0..config.members).map(NodeId).collect()
}

/// The ring with which a run begins.
pub fn first_ring(config: &Ch) -> View {
    let nodes = first_members(config);
    View::new(config, Members { epoch: 1, nodes })
}

/// How many of these keys have another owner now than among the first members.
pub fn moved(world: &World<Ch>, keys: impl Iterator<Item = Key>) -> usize {
    let first = first_ring(world.protocol());
    let now = |key| ring_now(world)?.owner(key);
    keys.filter(|key| first.owner(*key) != now(*key)).count()
}

/// A circle round each stored key whose owner is not the one it had in the first ring.
pub fn circled(world: &World<Ch>, keys_at: f64, radius: f64) -> Vec<Mark> {
    let (first, mut marks) = (first_ring(world.protocol()), Vec::new());
    for key in stored(world) {
        if first.owner(key) != ring_now(world).and_then(|ring| ring.owner(key)) {
            let centre = on_circle(CENTRE, keys_at, turns(key_hash(&key.to_string())));
            // One arc cannot end where it begins.
            marks.extend([0.0, 0.5].map(|from| Mark::Arc {
                centre,
                radius,
                width: 3.0,
                from,
                to: from + 0.5,
                tint: Tint::NEUTRAL,
            }));
        }
    }
    marks
}

/// The change that is being prepared, or else that since the run began: no node remembers earlier rings.
pub fn last_change(config: &Ch, change: &Change) -> Change {
    match change.real {
        true => change.clone(),
        false => Change { now: first_members(config), next: change.now.clone(), real: false },
    }
}

/// Who joins or leaves in such a change, if it is a single node.
pub fn headline(change: &Change, lang: Lang) -> Option<String> {
    let (id, joins) = change.who()?;
    let how = (joins, change.real);
    Some(phrases! { lang, match how {
        (true, true) => say("S{id} is joining", "S{id} 正在加入"),
        (true, false) => say("S{id} has joined", "S{id} 已加入"),
        (false, true) => say("S{id} is leaving", "S{id} 正在离开"),
        (false, false) => say("S{id} has left", "S{id} 已离开"),
    } })
}

/// What the ring shows now, in a few short lines.
fn summary(world: &World<Ch>, census: &mut Census, change: &Change, lang: Lang) -> String {
    let (config, scheme) = (world.protocol(), world.protocol().scheme_used());
    if let Some(id) = member_down(world).filter(|_| !change.real) {
        return say!(lang, "S{id} is down,\nbut still in\nthe ring", "S{id} 已崩溃，\n但仍在环中");
    }
    if is_copying(world) && !change.real {
        return say!(
            lang,
            "any replica can\ntake a write, and\ncopies it to\nthe others",
            "任一副本\n都能接收写入，\n再复制给\n其余副本"
        );
    }
    if config.replicas == 1 && scheme == Scheme::Ring {
        return points_and_moves(world, change, lang);
    }
    let last = last_change(config, change);
    if let Some(headline) = headline(&last, lang) {
        let mut share = |scheme| (census.count(config, scheme, &last).moved * 100 + KEYS / 2) / KEYS;
        let (own, modulo) = (share(scheme), share(Scheme::Modulo));
        let other = match scheme {
            Scheme::Ring => lang.pick("no ring:", "不用环则"),
            _ => lang.pick("modulo:", "取模则"),
        };
        return say!(
            lang,
            "{headline}:\n{own}% of keys\nchange owner\n({other} {modulo}%)",
            "{headline}：\n{own}% 的键\n更换归属；\n{other} {modulo}%"
        );
    }
    let copies = ring_now(world).map_or(0, |ring| ring.replicas(STORY_KEY).len());
    let is_filled = drawn(world).len() == usize::from(FOLLOWED);
    match (scheme, config.settings_used().vnodes) {
        (Scheme::Ring, 2..) if is_filled && copies > 1 => say!(
            lang,
            "each key is\nstored {copies} times;\nits hash says\nwhere, no table",
            "每个键存 {copies} 份，\n位置由哈希\n算出，\n不用查表"
        ),
        (Scheme::Ring | Scheme::Bounded, points @ 2..) => {
            let loads = census.count(config, scheme, change).loads;
            let share = |load: Option<&u32>| (load.unwrap_or(&0) * 100 + KEYS / 2) / KEYS;
            let (least, most) = (share(loads.iter().min()), share(loads.iter().max()));
            say!(
                lang,
                "{points} points\nper node:\nshares of\n{least}% to {most}%",
                "每个节点\n{points} 个点，\n各占\n{least}% 到 {most}%"
            )
        }
        _ => scheme_name(scheme, lang),
    }
}

/// The summary where each key is stored once, so that the dots on the ring are what the plates count.
fn points_and_moves(world: &World<Ch>, change: &Change, lang: Lang) -> String {
    let points = match world.protocol().settings_used().vnodes {
        1 => say!(lang, "1 point\nper node", "每个节点\n1 个点"),
        points => say!(lang, "{points} points\nper node", "每个节点\n{points} 个点"),
    };
    let keys = stored(world);
    let news = headline(change, lang).filter(|_| change.real);
    match (news, keys.len(), moved(world, keys.into_iter())) {
        (Some(news), ..) => say!(lang, "{points};\n{news}", "{points}；\n{news}"),
        (_, ..2, _) => points,
        (_, all, 0) => say!(lang, "{points};\n{all} keys (dots)", "{points}；\n圆点是\n{all} 个键"),
        (.., moved) => {
            say!(lang, "{points};\nmoved in all:\n{moved} (circled)", "{points}；\n累计移动了\n圈出的 {moved} 个键")
        }
    }
}

/// Words with their middle at a place.
pub fn label(at: Point, text: String, tint: Tint) -> Mark {
    Mark::label((at.x, at.y + 5.6), Align::Middle, text, tint)
}

/// Lines of words in the middle of the ring.
pub fn in_the_middle(words: &str) -> Vec<Mark> {
    let mut at = CENTRE;
    at.y -= LINE * (words.lines().count() + 1) as f64 / 2.0;
    let line = |line: &str| {
        at.y += LINE;
        label(at, line.to_owned(), Tint::NEUTRAL)
    };
    words.lines().map(line).collect()
}

/// The ring, and the schemes side by side.
pub fn backdrop(world: &World<Ch>, census: &mut Census, lang: Lang) -> Backdrop {
    let Some(change) = Change::of(world) else {
        let half = |from| Mark::Arc {
            centre: CENTRE,
            radius: DENSITY_FROM,
            width: 2.0,
            from,
            to: from + 0.5,
            tint: Tint::NEUTRAL,
        };
        let words = in_the_middle(lang.pick("no ring yet", "环尚未建立"));
        return Backdrop { marks: [0.0, 0.5].map(half).into_iter().chain(words).collect(), views: Vec::new() };
    };
    let config = world.protocol();
    if is_idea(config) {
        return Backdrop { marks: idea::marks(world, &change, lang).into(), views: Vec::new() };
    }
    let counts = census.counts(config, &change);
    let mut marks = density(&census.parts(config, &change), &change);
    marks.extend(ticks(config, &change));
    marks.extend(followed(world));
    marks.extend(circled(world, DOTS_AT, 7.5));
    marks.extend(in_the_middle(&summary(world, census, &change, lang)));
    let view = |(scheme, count): (Scheme, &Count)| view(config, &change, scheme, count, lang);
    Backdrop { marks: marks.into(), views: Scheme::ALL.into_iter().zip(&*counts).map(view).collect() }
}

fn leaver(change: &Change) -> Option<NodeId> {
    change.who().filter(|(_, joins)| change.real && !joins).map(|(id, _)| id)
}

fn density(parts: &[Part], change: &Change) -> Vec<Mark> {
    let mut marks = Vec::new();
    let mean = f64::from(KEYS) / PARTS as f64;
    let turns = |place: usize| place as f64 / PARTS as f64;
    for (place, part) in parts.iter().enumerate() {
        let owner = change.now.get(usize::from(part.owner)).copied();
        let width = DENSITY * f64::from(part.keys) / mean;
        let mut arc = |radius, width, tint| {
            marks.push(Mark::Arc { centre: CENTRE, radius, width, from: turns(place), to: turns(place + 1), tint });
        };
        // While a node leaves, its stretches are the subject.
        if leaver(change).is_some_and(|id| owner != Some(id)) {
            arc(DENSITY_FROM, 2.0, Tint::NEUTRAL);
            continue;
        }
        arc(DENSITY_FROM + width / 2.0, width, owner.map_or(Tint::NEUTRAL, tint));
        if change.real && part.moved > 0 && leaver(change).is_none() {
            let moved = f64::from(part.moved) / f64::from(part.keys.max(1));
            arc(MOVES_AT, 2.0 + 4.0 * moved, Tint::NEUTRAL);
        }
    }
    marks
}

/// A scheme in the State tab: shares of each member, and how many keys move.
fn view(config: &Ch, change: &Change, scheme: Scheme, count: &Count, lang: Lang) -> NodeView {
    let is_used = scheme == config.scheme_used();
    NodeView {
        name: scheme_name(scheme, lang),
        role: if is_used { lang.pick("in use", "使用中") } else { "" }.to_owned(),
        rows: rows(change, count, lang),
    }
}

/// A scheme's name.
pub fn scheme_name(scheme: Scheme, lang: Lang) -> String {
    phrases! { lang, match scheme {
        Scheme::Modulo => say("modulo", "取模"),
        Scheme::Ring => say("ring", "哈希环"),
        Scheme::Bounded => say("bounded", "有界负载"),
        Scheme::Rendezvous => say("rendezvous", "会合"),
        Scheme::Jump => say("jump", "跳跃"),
        Scheme::Maglev => say("maglev", "Maglev"),
    } }
}

/// A key count as a percentage of the 100,000 keys.
pub fn percent(keys: u32) -> String {
    format!("{} %", decimal(f64::from(keys) * 100.0 / f64::from(KEYS), 1))
}

fn ticks(config: &Ch, change: &Change) -> Vec<Mark> {
    if !matches!(config.scheme_used(), Scheme::Ring | Scheme::Bounded) {
        return Vec::new();
    }
    let members = &change.now;
    let ring = ring_of(config, members);
    let mut at = vec![Vec::new(); members.len()];
    for point in ring.points() {
        at[point.node as usize].push(turns(point.at));
    }
    let tick = |(id, at): (&NodeId, Vec<f64>)| Mark::Ticks {
        centre: CENTRE,
        from_radius: TICKS.0,
        to_radius: TICKS.1,
        at,
        tint: tint(*id),
    };
    members.iter().zip(at).filter(|(id, _)| leaver(change).is_none_or(|it| it == **id)).map(tick).collect()
}

fn followed(world: &World<Ch>) -> Vec<Mark> {
    let ring = ring_now(world);
    let mut marks = Vec::new();
    let unnamed = stored(world).into_iter().filter(|key| key.0 >= FOLLOWED);
    for key in unnamed.chain(drawn(world)) {
        let place = turns(key_hash(&key.to_string()));
        let owner = ring.and_then(|ring| ring.owner(key));
        marks.push(Mark::Dot {
            at: on_circle(CENTRE, DOTS_AT, place),
            radius: 5.0,
            tint: owner.map_or(Tint::NEUTRAL, tint),
        });
        if key.0 < FOLLOWED {
            let at = on_circle(CENTRE, DOTS_AT - 16.0, place);
            marks.push(label(at, key.to_string(), Tint::NEUTRAL));
        }
    }
    marks
}

fn rows(change: &Change, count: &Count, lang: Lang) -> Vec<ViewRow> {
    #[rustfmt::skip]
    const NAMES: [&str; 10] = [
        "S1 share", "S2 share", "S3 share", "S4 share", "S5 share",
        "S6 share", "S7 share", "S8 share", "S9 share", "S10 share",
    ];
    let row = |name, value: String| row(name, value, false);
    let shares = change.now.iter().zip(&count.loads);
    let mut rows: Vec<ViewRow> =
        shares.filter_map(|(id, load)| Some(row(*NAMES.get(id.index())?, percent(*load)))).collect();
    let largest = f64::from(count.loads.iter().copied().max().unwrap_or(0));
    let mean = f64::from(KEYS) / change.now.len().max(1) as f64;
    let largest_name = lang.pick("largest / mean", "最大 / 平均");
    rows.push(row(largest_name, decimal(largest / mean, 2)));
    let moved_name = lang.pick("keys that move", "被移动的键");
    rows.push(row(moved_name, percent(count.moved)));
    rows
}
