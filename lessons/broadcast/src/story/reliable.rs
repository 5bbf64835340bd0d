//! The author crashes when only one member has its post, and that member relays it.

use super::{Card, Script, Step, members, post, shown_at_p3};
use crate::BroadcastLesson as This;
use crate::chats::{P1, P2, P3, chat};
use crate::protocol::{Broadcast, Entry, Note, Order, Request, Spread};
use engine::i18n::Text;
use engine::sim::{Input, Micros, World};
use kit::scene::Subject;
use kit::session::{Lesson, Params, Prediction};
use kit::{
    NO, Question, YES, ask, crash, everybody_runs, find_in_notes, given, is_down, no_or_yes, noted, on_note, track,
};

pub const SCRIPT: Script = Script::new(
    "reliable",
    track!("The author crashes", "作者崩溃", ["order" = "fifo", "spread" = "relay"]),
    CARDS,
    questions,
)
.chosen_if(|params| {
    let Broadcast { spread, order, .. } = This::protocol(params);
    spread == Spread::Relay && order != Order::Total
});

const CARDS: &[Card] = &[
    Card::new("group", everybody_runs).pins(|seen| vec![members(seen), seen.node(P1)]),
    Card::new("half", on_note!(Note::Posted(_)))
        .act(cut_link_then_post)
        .pins(|seen| vec![seen.fact(P1, "last"), post(seen, P1, P2), seen.once_card_reached(Subject::Link(P1, P3))]),
    Card::new("gone", |world, _| is_down(world, P1))
        .act(|world| crash(world, P1))
        .pins(|seen| vec![seen.node(P1), seen.fact(P3, "last")]),
    Card::new("relayed", |world, _| !chat(world, P2).is_empty())
        .pins(|seen| vec![seen.fact(P2, "last"), post(seen, P2, P3)]),
    Card::new("reached", |world, _| !chat(world, P3).is_empty())
        .pins(|seen| vec![post(seen, P2, P3), seen.fact(P3, "last")])
        .offer_replay(given!["spread" = "retry"], shown_at_p3)
        .compare_outcomes_after(Micros::from_ms(100)),
    Card::new("twice", on_note!(Note::Ignored(_)))
        .pins(|seen| vec![post(seen, P3, P2), seen.fact(P2, "last"), seen.node(P1)]),
];

fn cut_link_then_post(world: &World<Broadcast>) -> Option<Input> {
    match world.network().cut(P1, P3) {
        Some(_) => Some(ask(P1, &Request::Post)),
        None => Some(Input::Cut(P1, P3)),
    }
}

const COPY_FATES: &[Text] = &[
    Text::new("show it again", "再显示一次"),
    Text::new("ignore it", "忽略它"),
    Text::new("get no second copy within 5 s", "5 秒内不会再收到它"),
];
const SHOWN_AGAIN: usize = 0;
const IGNORED: usize = 1;
const NEVER_RETURNS: usize = 2;

fn questions(_: &Params) -> Vec<Prediction<Broadcast>> {
    vec![
        Question::<Broadcast>::new("orphan")
            .asked_when(author_down_before_p3_has_post)
            .options(no_or_yes)
            .answer(|world, _| chat(world, P3).first().map(|_| YES))
            .within(Micros::from_s(5))
            .otherwise(NO),
        Question::<Broadcast>::new("again")
            .asked_when(p3_relays)
            .options(|_| COPY_FATES.to_vec())
            .answer(fate_of_copy)
            .within(Micros::from_s(5))
            .otherwise(NEVER_RETURNS),
    ]
}

fn author_down_before_p3_has_post(world: &World<Broadcast>, _: Step) -> bool {
    is_down(world, P1) && !chat(world, P1).is_empty() && chat(world, P3).is_empty()
}

fn p3_relays(_: &World<Broadcast>, step: Step) -> bool {
    noted(step, |id, note| id == P3 && matches!(note, Note::Relayed(_)))
}

fn fate_of_copy(world: &World<Broadcast>, step: Step) -> Option<usize> {
    let is_repeat = |entry: &Entry| chat(world, P2).iter().filter(|it| *it == entry).count() > 1;
    find_in_notes(step, |id, note| match note {
        Note::Shown(entry) if id == P2 && is_repeat(entry) => Some(SHOWN_AGAIN),
        Note::Ignored(_) if id == P2 => Some(IGNORED),
        _ => None,
    })
}
