//! The properties of broadcast: no duplicates; FIFO, causal and total order; no needless waiting; and agreement. The
//! order monitors do not trust the numbers and vectors in posts. They record what each author had shown when it posted.
//! `with_goal` keeps the released form of a monitor for grading tasks; that form ignores losses of data.
//!
//! An entry is the content of a post. A member shows (delivers) it by appending it to its chat, where its place is its
//! position from 1. A `Vector` has a count for each member. A member whose disk has lost data may post or show the same
//! entry again, so the monitors must allow for repeats.

mod released;

use crate::BroadcastLesson as This;
use crate::chats::chat;
use crate::chats::{have_same_posts, held, unconfirmed};
use crate::protocol::{Broadcast, Entry, MEMBERS_MAX, Note, Order, Spread, Vector};
use crate::setup::BROKEN;
use crate::words::label;
use engine::checks::sometimes;
use engine::checks::{Monitor, Watch};
use engine::i18n::text;
use engine::i18n::{Text, say};
use engine::sim::{Micros, NodeId, Record, World};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, Lesson, Params, Tolerance};
use kit::{bilingual, given, notes, running, settles, stateful_note_monitor};
use litemap::LiteMap;

type Step<'a> = &'a [Record<Broadcast>];

/// A property's name, and the sentence that states it.
type PropertyText = [Text; 2];

#[rustfmt::skip]
const ONCE: PropertyText = [Text::new("No duplicates or inventions", "不重复，不捏造"), Text::new(
    "A member shows only what was posted, and shows it once.", "成员只显示确实有人发过的帖子，而且只显示一次。")];
#[rustfmt::skip]
const FIFO: PropertyText = [Text::new("FIFO order", "FIFO 顺序"), Text::new(
    "A member shows a post only after the earlier posts of its author.", "成员显示一个帖子之前，已经显示了同一作者更早的帖子。")];
#[rustfmt::skip]
const CAUSAL: PropertyText = [Text::new("Causal order", "因果序"), Text::new(
    "A member shows a post only after all that its author had posted or shown before it.",
    "成员显示一个帖子之前，已经显示了其作者此前发过或显示过的所有帖子。")];
#[rustfmt::skip]
const TOTAL: PropertyText = [Text::new("Total order", "全序"), Text::new(
    "No two members show different posts at the same place of their chats.", "任意两个成员的聊天记录，同一位置上不会是不同的帖子。")];
#[rustfmt::skip]
const PROMPT: PropertyText = [Text::new("No needless waiting", "不作无谓的等待"), Text::new(
    "A member holds a post back only while it lacks one that must come first.", "只有还缺必须排在前面的帖子时，成员才会暂存一个帖子。")];
#[rustfmt::skip]
const AGREEMENT: PropertyText = [Text::new("All or none", "要么都有，要么都没有"), Text::new(
    "After the last fault, what one running member shows, all running members show, and they stop repeating it to each other.",
    "最后一次故障之后，一个运行中的成员显示的帖子，所有运行中的成员都会显示，彼此也不再重发。")];

impl Claims for This {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    #[rustfmt::skip]
    const PROMISES: &'static [Promise] = &[
        Promise::new("total", "All members show their posts in the same order.", "所有成员按同一顺序显示帖子。"),
        Promise::new("causal", "No member shows a post before one that its author had seen.", "作者发帖前看到的帖子，在每个成员那里都先显示。"),
        Promise::new("fifo", "Each author's posts are shown in the order in which they were written.", "每个作者的帖子都按发帖的先后显示。"),
        Promise::new("once", "No member shows a post twice.", "任何成员都不会把一个帖子显示两次。"),
    ];
    const SAFE_OPTIONS: &'static [&'static [(&'static str, i64)]] = &[
        given!["spread" = "once"],
        given!["spread" = "once", "order" = "total"],
        given!["spread" = "relay", "nodes" = 5, "answer_ms" = 300],
        given!["spread" = "relay", "order" = "total", "nodes" = 4],
        given!["spread" = "relay", "order" = "none"],
    ];

    fn properties(params: &Params) -> Vec<Watch<Broadcast>> {
        let Broadcast { order, spread, .. } = Self::protocol(params);
        let once = stateful_note_monitor(|left: &mut ShowingsLeft, _, step: Step| {
            shown_too_often(left, step, Repeats::Possible)
        });
        let mut all = vec![always("once", ONCE, once).with_goal(released::once())];
        if order >= Order::Fifo {
            all.push(always("fifo", FIFO, stateful_note_monitor(out_of_fifo_order)).with_goal(released::fifo()));
        }
        if order >= Order::Causal {
            all.push(always("causal", CAUSAL, stateful_note_monitor(out_of_causal_order)));
        }
        match order {
            Order::None => {}
            Order::Total => all.push(
                always("total", TOTAL, stateful_note_monitor(out_of_total_order)).regardless(sometimes(chats_differ)),
            ),
            _ => all.push(always("prompt", PROMPT, stateful_note_monitor(held_needlessly))),
        }
        if spread == Spread::Relay {
            let [name, statement] = AGREEMENT;
            let text = Text::new("All running members show the same posts.", "所有运行中的成员显示的帖子相同。");
            all.push(Watch::eventually("agreement", name, statement, settles(text, agree)));
        }
        all
    }

    fn tolerance(world: &World<Broadcast>, pace: Micros) -> Option<Tolerance<Broadcast>> {
        Some(crate::tolerance::declared(world, pace))
    }
}

fn always(id: &'static str, [name, statement]: PropertyText, monitor: impl Monitor<Broadcast>) -> Watch<Broadcast> {
    Watch::always(id, name, statement, monitor)
}

/// How a monitor counts an entry that is posted or shown again, as can happen after a disk has lost data.
#[derive(Copy, Clone, PartialEq)]
enum Repeats {
    /// Every entry is taken to be unique.
    Unexpected,
    /// An entry that is posted again is a further post. For the order, a post that is shown again counts once.
    Possible,
}

fn repeats_in(world: &World<Broadcast>) -> Repeats {
    if world.last_data_loss().is_some() { Repeats::Possible } else { Repeats::Unexpected }
}

/// For each entry that was posted, how often each member may still show it.
type ShowingsLeft = LiteMap<Entry, [u8; MEMBERS_MAX]>;

/// Reports an entry that a member shows more often than it was posted.
fn shown_too_often(all: &mut ShowingsLeft, step: Step, repeats: Repeats) -> Option<Text> {
    for (id, note) in notes(step) {
        match *note {
            Note::Posted(entry) => {
                let left = all.get(&entry).copied().filter(|_| repeats == Repeats::Possible).unwrap_or_default();
                all.insert(entry, left.map(|count| count.saturating_add(1)));
            }
            Note::Shown(entry) => match all.get_mut(&entry).filter(|left| left[id.index()] > 0) {
                Some(left) => left[id.index()] -= 1,
                None => {
                    return Some(bilingual(|lang| {
                        let words = label(entry, lang);
                        say!(
                            lang,
                            "P{id} showed “{words}” more often than it was posted.",
                            "P{id} 显示“{words}”的次数多于它被发出的次数。"
                        )
                    }));
                }
            },
            _ => {}
        }
    }
    None
}

/// What each member has shown, and what each author had when it posted. Counts are enough while FIFO order holds.
#[derive(Clone, Hash, Default)]
struct CausalHistory {
    shown: [Vector; MEMBERS_MAX],
    /// For each entry, how many posts of each member precede it causally.
    predecessors: LiteMap<Entry, Vector>,
    /// How many posts each member has written, whatever its disk says.
    posted: Vector,
    /// What `predecessors` had for the entries that were posted again.
    replaced: Vec<(Entry, Vector)>,
}

/// The author of a post that must come before this entry in this order, and that is not among those shown.
fn missing_author(shown: &Vector, entry: Entry, predecessors: &Vector, order: Order) -> Option<NodeId> {
    let is_relevant = |author: &NodeId| order >= Order::Causal || *author == entry.author;
    let mut authors = (0..MEMBERS_MAX as u16).map(NodeId).filter(is_relevant);
    authors.find(|author| shown[author.index()] < predecessors[author.index()])
}

impl CausalHistory {
    /// Counts an entry that a member shows. Returns the author of a post that it should have shown first.
    fn show(&mut self, id: NodeId, entry: Entry, order: Order, may_repeat: bool) -> Option<NodeId> {
        let (shown, author) = (self.shown[id.index()], entry.author.index());
        let mut predecessors = self.predecessors.get(&entry)?;
        // If the entry was posted several times, assume the latest posting whose predecessors are all shown.
        for (other, older) in self.replaced.iter().rev() {
            if may_repeat && *other == entry && missing_author(&shown, entry, predecessors, order).is_some() {
                predecessors = older;
            }
        }
        // `predecessors[author] + 1` is the entry's number among its author's posts, so a repeat adds nothing.
        self.shown[id.index()][author] = match may_repeat {
            true => shown[author].max(predecessors[author] + 1),
            false => shown[author] + 1,
        };
        missing_author(&shown, entry, predecessors, order)
    }

    /// Records a step, and describes the first entry in it that was shown too early for this order.
    fn record(&mut self, step: Step, order: Order, repeats: Repeats) -> Option<Text> {
        let may_repeat = repeats == Repeats::Possible;
        let mut early = None;
        for (id, note) in notes(step) {
            match *note {
                Note::Posted(entry) => {
                    let mut predecessors = self.shown[id.index()];
                    // All of the author's own earlier posts precede this one, even those that it has not shown yet.
                    predecessors[id.index()] = if may_repeat { self.posted[id.index()] } else { entry.nth - 1 };
                    self.posted[id.index()] += 1;
                    if let Some(older) = self.predecessors.insert(entry, predecessors) {
                        self.replaced.push((entry, older));
                    }
                }
                Note::Shown(entry) => {
                    let missing_from = self.show(id, entry, order, may_repeat);
                    early = early.or(missing_from.map(|missing_from| (id, entry, missing_from)));
                }
                _ => {}
            }
        }
        let (id, entry, missing_from) = early?;
        Some(bilingual(|lang| {
            let words = label(entry, lang);
            say!(
                lang,
                "P{id} showed “{words}” without a post of P{missing_from} that came before it.",
                "P{id} 显示了“{words}”，却还没有显示 P{missing_from} 在它之前发的一个帖子。"
            )
        }))
    }
}

fn out_of_fifo_order(history: &mut CausalHistory, world: &World<Broadcast>, step: Step) -> Option<Text> {
    history.record(step, Order::Fifo, repeats_in(world))
}

fn out_of_causal_order(history: &mut CausalHistory, world: &World<Broadcast>, step: Step) -> Option<Text> {
    history.record(step, Order::Causal, repeats_in(world))
}

/// Reports a post that the member of this step holds back, although it has shown all its predecessors.
fn held_needlessly(history: &mut CausalHistory, world: &World<Broadcast>, step: Step) -> Option<Text> {
    let (order, (id, _)) = (world.protocol().order, notes(step).next()?);
    // The result is ignored: the order properties report a post that is shown too early.
    history.record(step, order, repeats_in(world));
    // A member lacks a post again once its disk has lost it.
    let shown = &world.slot(id)?.disk.shown;
    let mut entries = held(world, id).iter().map(|post| post.entry);
    let entry = entries.find(|entry| {
        history.predecessors.get(entry).and_then(|it| missing_author(shown, *entry, it, order)).is_none()
    })?;
    Some(bilingual(|lang| {
        let words = label(entry, lang);
        say!(
            lang,
            "P{id} holds back “{words}”, although it has shown all that must come first.",
            "必须排在前面的帖子都已显示，P{id} 却仍暂存着“{words}”。"
        )
    }))
}

/// After a loss of data: the member that shows a post in this step has a chat that conflicts with another's.
fn chats_differ(world: &World<Broadcast>, step: Step) -> Option<Text> {
    let id = kit::find_in_notes(step, |id, note| matches!(note, Note::Shown(_)).then_some(id))?;
    world.last_data_loss()?;
    world.ids().find_map(|other| {
        let place = 1 + chat(world, id).iter().zip(chat(world, other)).position(|(own, theirs)| own != theirs)?;
        Some(text!(
            "The chats of P{id} and P{other} have different posts at place {place}.",
            "P{id} 和 P{other} 的聊天记录在第 {place} 位上是不同的帖子。"
        ))
    })
}

/// The first entry that was shown at each place, and how many each member has shown.
type Places = (Vec<Entry>, Vector);

/// After a loss of data, a member's chat may be shorter than the count of posts that it has shown. So a conflict
/// between the counted positions is then checked against the actual chats.
fn out_of_total_order(places: &mut Places, world: &World<Broadcast>, step: Step) -> Option<Text> {
    let text = at_another_place(places, step)?;
    if world.last_data_loss().is_some() { chats_differ(world, step) } else { Some(text) }
}

fn at_another_place((first_shown, shown_counts): &mut Places, step: Step) -> Option<Text> {
    for (id, note) in notes(step) {
        let Note::Shown(entry) = *note else { continue };
        shown_counts[id.index()] += 1;
        let place = shown_counts[id.index()];
        match first_shown.get(place as usize - 1) {
            None => first_shown.push(entry),
            Some(other) if *other == entry => {}
            Some(other) => {
                return Some(bilingual(|lang| {
                    let (own, other) = (label(entry, lang), label(*other, lang));
                    say!(
                        lang,
                        "P{id} showed “{own}” at place {place}, where another member has “{other}”.",
                        "P{id} 在第 {place} 位显示了“{own}”，而另一个成员在这个位置显示的是“{other}”。"
                    )
                }));
            }
        }
    }
    None
}

/// Whether all running members show the same posts, and await confirmations only from members that are down.
fn agree(world: &World<Broadcast>) -> bool {
    let members = || running(world, world.ids());
    let is_done = |id| {
        let mut silent = unconfirmed(world, id).flat_map(|it| &it.silent);
        silent.all(|other| world.node(*other).is_none())
    };
    let mut pairs = members().zip(members().skip(1));
    members().all(is_done) && pairs.all(|(one, other)| have_same_posts(world, one, other))
}
