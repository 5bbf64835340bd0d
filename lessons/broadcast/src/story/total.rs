//! Two members post at once, and a sequencer gives everybody the same order.

use super::{Card, Script, Step, members};
use crate::BroadcastLesson as This;
use crate::chats::{P1, P2, P3, chat, posted};
use crate::protocol::{Broadcast, Entry, Message, Note, Order, Request};
use engine::i18n::{Lang, say};
use engine::sim::{Input, Micros, NodeId, World};
use kit::scene::Subject;
use kit::session::{Lesson, Params, Prediction, Seen};
use kit::{NO, Question, YES, ask, crash, everybody_runs, given, is_down, no_or_yes, noted, restart_somebody, track};

pub const SCRIPT: Script =
    Script::new("total", track!("Two at once", "同时发帖", ["order" = "total", "spread" = "retry"]), CARDS, questions)
        .chosen_if(|params| This::protocol(params).order == Order::Total);

const CARDS: &[Card] = &[
    Card::new("sequencer", everybody_runs).pins(|seen| vec![members(seen), seen.node(P1)]),
    Card::new("both", both_have_posted)
        .act(|world| post_up_to(world, P2, 1).or(post_up_to(world, P3, 1)))
        .pins(|seen| vec![requests_to_sequencer(seen), seen.fact(P2, "last")]),
    Card::new("placed", |world, _| chat(world, P1).len() >= 2).pins(|seen| {
        vec![seen.fact(P1, "earlier"), seen.messages(|it| it.from == P1 && matches!(it.payload, Message::Post(_)))]
    }),
    Card::new("same", |world, _| all_show(world, 2))
        .pins(|seen| vec![chats(seen), seen.node(P1)])
        .offer_replay(given!["order" = "causal"], compare_orders)
        .compare_outcomes_after(Micros::from_ms(80)),
    Card::new("stopped", repeats_in_vain)
        .act(|world| crash(world, P1).or(post_up_to(world, P2, 2)))
        .pins(|seen| vec![seen.node(P1), requests_to_sequencer(seen), seen.node(P2)]),
    Card::new("resumed", |world, _| all_show(world, 3))
        .act(restart_somebody::<This>)
        .pins(|seen| vec![seen.node(P1), chats(seen)]),
];

fn requests_to_sequencer(seen: &Seen<'_, Broadcast>) -> Option<Subject> {
    seen.all_carrying(|it| matches!(it, Message::Place(_)))
}

fn chats(seen: &Seen<'_, Broadcast>) -> Option<Subject> {
    seen.once_card_reached(Subject::Facts(seen.world.ids().collect(), "last"))
}

fn compare_orders(world: &World<Broadcast>, lang: Lang) -> String {
    match chat(world, P2) == chat(world, P3) {
        true => say!(lang, "P2 and P3 show the same order", "P2 和 P3 显示的顺序相同"),
        false => say!(lang, "P2 and P3 show different orders", "P2 和 P3 显示的顺序不同"),
    }
}

/// Lets a member post, unless it has already written `count` entries.
fn post_up_to(world: &World<Broadcast>, id: NodeId, count: u32) -> Option<Input> {
    (posted(world, id) < count).then(|| ask(id, &Request::Post))
}

fn both_have_posted(world: &World<Broadcast>, _: Step) -> bool {
    posted(world, P2) > 0 && posted(world, P3) > 0
}

fn all_show(world: &World<Broadcast>, count: usize) -> bool {
    world.ids().all(|id| chat(world, id).len() >= count)
}

fn repeats_in_vain(world: &World<Broadcast>, records: Step) -> bool {
    is_down(world, P1) && noted(records, |_, note| matches!(note, Note::Repeated(_)))
}

fn questions(_: &Params) -> Vec<Prediction<Broadcast>> {
    vec![
        Question::<Broadcast>::new("same")
            .asked_when(both_have_posted)
            .options(no_or_yes)
            .answer(is_same_order)
            .within(Micros::from_s(5))
            .otherwise(NO),
        Question::<Broadcast>::new("alone")
            .asked_when(posts_without_sequencer)
            .options(no_or_yes)
            .answer(shows_own_post)
            .within(Micros::from_s(5))
            .otherwise(NO),
    ]
}

fn is_same_order(world: &World<Broadcast>, _: Step) -> Option<usize> {
    all_show(world, 2).then(|| if chat(world, P2)[..2] == chat(world, P3)[..2] { YES } else { NO })
}

fn posts_without_sequencer(world: &World<Broadcast>, step: Step) -> bool {
    is_down(world, P1) && noted(step, |_, note| matches!(note, Note::Posted(_)))
}

fn shows_own_post(world: &World<Broadcast>, step: Step) -> Option<usize> {
    let is_last = |entry: &Entry| entry.nth == posted(world, entry.author);
    noted(step, |id, note| matches!(note, Note::Shown(it) if it.author == id && is_last(it))).then_some(YES)
}
