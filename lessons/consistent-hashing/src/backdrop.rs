//! Draws the ring. From the outside in: a band whose thickness shows the density of 100,000 keys and whose colour shows
//! their owners; a tick for each point of a node; a dot for each stored key; and a summary in the middle. Angles are in
//! turns. The file also compares the placement schemes for the State tab. `idea` draws the first story's simpler ring.
//!
//! A point is one of a node's positions on the ring, and its stretch is the arc of keys that it owns. A `Change` has
//! the members `now` and `next`. It is `real` while a join or leave is under way, and otherwise serves for comparison.

use super::Ch;
use super::census::{Census, Change, Count, KEYS, PARTS, Part};
use super::idea::{self, is_idea, turns};
use super::outlook::stored;
use super::properties::ring_now;
use super::story::STORY_KEY;
use super::story::ranges::neighbours;
use super::view::{CENTRE, FOLLOWED, tint};
use crate::protocol::placement::{Scheme, key_hash};
use crate::protocol::{Key, Members, Variant, View, node_label};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::scene::{Align, Mark, Point, Subject, Tint, decimal, on_circle};
use kit::session::{Backdrop, NodeView, ViewRow};
use kit::{is_down, key_of, memory_row, phrases};

/// The inner radius of the density band, which grows outward.
const BAND_RADIUS: f64 = 128.0;
/// The band's thickness at the mean density.
const MEAN_THICKNESS: f64 = 11.0;
/// The radius at which moving keys are marked.
const MOVES_AT: f64 = 147.0;
/// The inner and the outer radius of the ticks.
const TICKS: (f64, f64) = (118.0, 127.0);
/// The radius at which keys are drawn as dots.
const DOTS_AT: f64 = 109.0;
/// How far lines of words are apart. Letters keep their size, so this is what they need on a phone.
const LINE_GAP: f64 = 23.0;
/// The distance from the middle of a text to its baseline.
pub const BASELINE: f64 = 5.6;
/// The width of the ring where it has no band.
const BARE_WIDTH: f64 = 2.0;
/// An arc cannot be a full circle, so a circle is drawn as two halves that begin at these angles.
const HALVES: [f64; 2] = [0.0, 0.5];
/// The words in the middle of the ring, for a card to point at.
pub const MIDDLE: Subject = Subject::Circle(CENTRE, 75.0);

/// A hash of all that the drawing depends on and that can change during a run.
pub fn key(world: &World<Ch>) -> u64 {
    let keys = is_idea(world.protocol()).then(|| idea::keys(world));
    let middle = (member_down(world), is_looked_up(world));
    key_of(&(Change::of(world), keys, named_keys(world), stored(world), middle))
}

/// The keys that are drawn with their names: the story's, and any of the first `FOLLOWED` that is stored or requested.
/// The neighbours of *Key ranges* replace them, since the name of k7 would cover that of k4.
fn named_keys(world: &World<Ch>) -> Vec<Key> {
    let neighbours = neighbours(world);
    if !neighbours.is_empty() {
        return neighbours;
    }
    let keys = idea::keys(world).into_iter().map(|(key, _)| key);
    let others = keys.filter(|key| *key != STORY_KEY && key.0 < FOLLOWED);
    [STORY_KEY].into_iter().chain(others).collect()
}

/// Some ticks and stretches at an angle, for a card to point at.
pub fn part_of_ring(at: f64) -> Subject {
    let (from_centre, radius) = (BAND_RADIUS + 2.0, 16.0);
    Subject::Circle(on_circle(CENTRE, from_centre, at), radius)
}

/// Whether a router is working on a request for the story's key.
fn is_looked_up(world: &World<Ch>) -> bool {
    let is_at_router = true;
    idea::keys(world).contains(&(STORY_KEY, is_at_router))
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
            marks.extend(HALVES.map(|from| Mark::Arc {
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

/// Names the node that joins or leaves, if there is exactly one.
pub fn headline(change: &Change, lang: Lang) -> Option<String> {
    let (id, joins) = change.joiner_or_leaver()?;
    let how = (joins, change.real);
    Some(phrases! { lang, match how {
        (true, true) => say("S{id} is joining", "S{id} 正在加入"),
        (true, false) => say("S{id} has joined", "S{id} 已加入"),
        (false, true) => say("S{id} is leaving", "S{id} 正在离开"),
        (false, false) => say("S{id} has left", "S{id} 已离开"),
    } })
}

/// What the ring shows now, in a few short lines.
fn summary(world: &World<Ch>, census: &Census, change: &Change, lang: Lang) -> String {
    let (config, scheme) = (world.protocol(), world.protocol().scheme_used());
    if let Some(id) = member_down(world).filter(|_| !change.real) {
        return say!(lang, "S{id} is down,\nbut still in\nthe ring", "S{id} 已崩溃，\n但仍在环中");
    }
    if config.replicas == 1 && scheme == Scheme::Ring {
        return points_and_moves(world, change, lang);
    }
    let last = last_change(config, change);
    if let Some(headline) = headline(&last, lang) {
        let share = |scheme| whole_percent(census.count(config, scheme, &last).moved);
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
    let has_all_named_keys = named_keys(world).len() == usize::from(FOLLOWED);
    match (scheme, config.settings_used().vnodes) {
        (Scheme::Ring, 2..) if has_all_named_keys && copies > 1 => say!(
            lang,
            "each key is\nstored {copies} times;\nits hash says\nwhere, no table",
            "每个键存 {copies} 份，\n位置由哈希\n算出，\n不用查表"
        ),
        (Scheme::Ring | Scheme::Bounded, points @ 2..) => {
            let loads = census.count(config, scheme, change).loads;
            let share = |load: Option<&u32>| whole_percent(*load.unwrap_or(&0));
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
        _ => say!(lang, "{points};\nmoved keys\nare circled", "{points}；\n圈出的键\n移动过"),
    }
}

/// A text that is centred on a point.
pub fn label(at: Point, text: String, tint: Tint) -> Mark {
    Mark::label((at.x, at.y + BASELINE), Align::Middle, text, tint)
}

/// Lines of words in the middle of the ring.
pub fn in_the_middle(words: &str) -> Vec<Mark> {
    let mut at = CENTRE;
    at.y -= LINE_GAP * (words.lines().count() + 1) as f64 / 2.0;
    let line = |line: &str| {
        at.y += LINE_GAP;
        label(at, line.to_owned(), Tint::NEUTRAL)
    };
    words.lines().map(line).collect()
}

/// The ring, and the schemes side by side.
pub fn backdrop(world: &World<Ch>, census: &Census, lang: Lang) -> Backdrop {
    let Some(change) = Change::of(world) else {
        let half = |from| Mark::Arc {
            centre: CENTRE,
            radius: BAND_RADIUS,
            width: BARE_WIDTH,
            from,
            to: from + 0.5,
            tint: Tint::NEUTRAL,
        };
        let words = in_the_middle(lang.pick("no ring yet", "环尚未建立"));
        return Backdrop { marks: HALVES.map(half).into_iter().chain(words).collect(), views: Vec::new() };
    };
    let config = world.protocol();
    if is_idea(config) {
        return Backdrop { marks: idea::marks(world, &change, lang).into(), views: Vec::new() };
    }
    let counts = census.counts(config, &change);
    let down = member_down(world);
    let highlighted = if change.real { change.joiner_or_leaver().map(|(id, _)| id) } else { down };
    let mut marks = match highlighted.filter(|_| goes_clockwise(config)) {
        Some(id) => stretches(config, &change, id),
        None => [density(&census.parts(config, &change), &change), ticks(config, &change.now, None)].concat(),
    };
    marks.extend(key_dots(world));
    // The circles would suggest that the crash has moved these keys.
    if down.is_none() {
        let circle_radius = 7.5;
        marks.extend(circled(world, DOTS_AT, circle_radius));
    }
    let middle = close_up(world, &change, lang);
    marks.extend(middle.unwrap_or_else(|| in_the_middle(&summary(world, census, &change, lang))));
    let view = |(scheme, count): (Scheme, &Count)| view(config, &change, scheme, count, lang);
    Backdrop { marks: marks.into(), views: Scheme::BY_HASH.into_iter().zip(&counts).map(view).collect() }
}

fn leaver(change: &Change) -> Option<NodeId> {
    change.joiner_or_leaver().filter(|(_, joins)| change.real && !joins).map(|(id, _)| id)
}

/// Whether each key belongs to the next point.
fn goes_clockwise(config: &Ch) -> bool {
    config.scheme_used() == Scheme::Ring && !config.variants.has(Variant::LastNode)
}

/// The points and the exact stretches of one node, on an otherwise bare ring.
fn stretches(config: &Ch, change: &Change, id: NodeId) -> Vec<Mark> {
    let members = if change.now.contains(&id) { &change.now } else { &change.next };
    let arc = |radius, width, from, to, tint| Mark::Arc { centre: CENTRE, radius, width, from, to, tint };
    let bare = HALVES.map(|from| arc(BAND_RADIUS, BARE_WIDTH, from, from + 0.5, Tint::NEUTRAL));
    let own = idea::arcs(config, members).into_iter().filter(|(_, _, owner)| *owner == id);
    let own = own.map(|(from, to, _)| arc(BAND_RADIUS + MEAN_THICKNESS / 2.0, MEAN_THICKNESS, from, to, tint(id)));
    bare.into_iter().chain(own).chain(ticks(config, members, Some(id))).collect()
}

/// A magnified piece of the ring, with the story's key and the next four points, evenly spaced. It replaces the summary
/// while the key's owner leaves, while the key is requested with a member down, and at the start of a run with
/// replicas.
fn close_up(world: &World<Ch>, change: &Change, lang: Lang) -> Option<Vec<Mark>> {
    const RADIUS: f64 = 240.0;
    const POINTS: usize = 4;
    // The piece is the top of a large circle. The key has its first slot, and each point one of the following.
    const KEY_SLOT: usize = 0;
    const MIDDLE_SLOT: usize = POINTS / 2;
    const SLOT_TURNS: f64 = 0.018;
    const HALF_TICK_TURNS: f64 = 0.0016;
    const TICK_LENGTH: f64 = 20.0;
    // The radius of each row, from the top.
    const TITLE_AT: f64 = RADIUS + 46.0;
    const NAMES_AT: f64 = RADIUS + 20.0;
    const ARROW_AT: f64 = RADIUS - 19.0;
    const CAPTION_AT: f64 = RADIUS - 44.0;
    let (config, leaver) = (world.protocol(), leaver(change));
    let owner = ring_now(world)?.owner(STORY_KEY)?;
    let is_relevant = match member_down(world) {
        _ if change.real => leaver == Some(owner),
        Some(_) => is_looked_up(world),
        None => config.replicas > 1 && stored(world).len() < 2 && change.now == first_members(config),
    };
    if !is_relevant || !goes_clockwise(config) {
        return None;
    }
    let ring = config.ring(&change.now);
    let next = ring.walk(key_hash(&STORY_KEY.to_string())).take(POINTS);
    let next: Vec<NodeId> = next.map(|node| change.now[node as usize]).collect();
    let next_owner = next.iter().position(|id| Some(*id) != leaver)?;
    // A request may concern every replica, so its arrow passes them all.
    let tip_slot = if is_looked_up(world) { next.len() } else { next_owner + 1 };
    let centre = Point { x: CENTRE.x, y: CENTRE.y + RADIUS };
    let angle = |slot: usize| (slot as f64 - MIDDLE_SLOT as f64) * SLOT_TURNS;
    let at = |radius: f64, slot| on_circle(centre, radius, angle(slot));
    let arc = |width, from, to, tint| Mark::Arc { centre, radius: RADIUS, width, from, to, tint };
    let mut marks = vec![
        label(at(TITLE_AT, MIDDLE_SLOT), say!(lang, "close-up", "局部放大"), Tint::NEUTRAL),
        arc(BARE_WIDTH, angle(KEY_SLOT), angle(POINTS), Tint::NEUTRAL),
        Mark::Dot { at: at(RADIUS, KEY_SLOT), radius: 6.0, tint: tint(owner) },
        label(at(NAMES_AT, KEY_SLOT), STORY_KEY.to_string(), Tint::NEUTRAL),
        Mark::Way { centre, radius: ARROW_AT, from: angle(KEY_SLOT), to: angle(tip_slot), tint: Tint::NEUTRAL },
        label(at(CAPTION_AT, MIDDLE_SLOT), say!(lang, "clockwise", "顺时针"), Tint::NEUTRAL),
    ];
    for (slot, id) in (1..).zip(next) {
        marks.push(arc(TICK_LENGTH, angle(slot) - HALF_TICK_TURNS, angle(slot) + HALF_TICK_TURNS, tint(id)));
        marks.push(label(at(NAMES_AT, slot), node_label(id), tint(id)));
    }
    Some(marks)
}

/// The band, as an arc for each equal part of the ring. An outer arc grows with the share of its keys that move.
fn density(parts: &[Part], change: &Change) -> Vec<Mark> {
    let mut marks = Vec::new();
    let mean = f64::from(KEYS) / PARTS as f64;
    let turns = |place: usize| place as f64 / PARTS as f64;
    for (place, part) in parts.iter().enumerate() {
        let owner = change.now.get(usize::from(part.owner)).copied();
        let width = MEAN_THICKNESS * f64::from(part.keys) / mean;
        let mut arc = |radius, width, tint| {
            marks.push(Mark::Arc { centre: CENTRE, radius, width, from: turns(place), to: turns(place + 1), tint });
        };
        arc(BAND_RADIUS + width / 2.0, width, owner.map_or(Tint::NEUTRAL, tint));
        if change.real && part.moved > 0 {
            let moved = f64::from(part.moved) / f64::from(part.keys.max(1));
            let (width_min, width_range) = (2.0, 4.0);
            arc(MOVES_AT, width_min + width_range * moved, Tint::NEUTRAL);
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
        Scheme::KeyRange => say("range", "范围"),
    } }
}

/// A key count as a percentage of the 100,000 keys.
pub fn percent(keys: u32) -> String {
    format!("{} %", decimal(f64::from(keys) * 100.0 / f64::from(KEYS), 1))
}

/// Like [`percent`], but rounded to a whole number.
fn whole_percent(keys: u32) -> u32 {
    (keys * 100 + KEYS / 2) / KEYS
}

/// A tick for each point of the members, or `only` for those of one.
fn ticks(config: &Ch, members: &[NodeId], only: Option<NodeId>) -> Vec<Mark> {
    if !matches!(config.scheme_used(), Scheme::Ring | Scheme::Bounded) {
        return Vec::new();
    }
    let ring = config.ring(members);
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
    members.iter().zip(at).filter(|(id, _)| only.is_none_or(|it| it == **id)).map(tick).collect()
}

fn key_dots(world: &World<Ch>) -> Vec<Mark> {
    let ring = ring_now(world);
    let mut marks = Vec::new();
    let named = named_keys(world);
    let unnamed = stored(world).into_iter().filter(|key| !named.contains(key));
    for key in unnamed.chain(named.iter().copied()) {
        let place = turns(key_hash(&key.to_string()));
        let owner = ring.and_then(|ring| ring.owner(key));
        marks.push(Mark::Dot {
            at: on_circle(CENTRE, DOTS_AT, place),
            radius: 5.0,
            tint: owner.map_or(Tint::NEUTRAL, tint),
        });
        if named.contains(&key) {
            let names_at = DOTS_AT - 16.0;
            let at = on_circle(CENTRE, names_at, place);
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
    let row = |name, value: String| memory_row(name, value);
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
