//! The history strip, held against the messages of the trace.

use super::story::tracks;
use crate::Tested;
use engine::i18n::Lang;
use engine::sim::{Input, MessageFault, MessageId, Micros};
use kit::board::{Arrow, Ending};
use kit::entry::living_run;
use kit::scene::Stretch;
use kit::session::{Session, SpaceTimeArrow};

const STEPS: u32 = 120;
/// The number of steps from one dropped message to the next.
const DROP_EVERY: u32 = 25;

/// Plays [`STEPS`] steps, and returns the non-periodic messages that the stage showed.
fn play(run: &mut Session) -> Vec<MessageId> {
    let mut shown = Vec::new();
    for step in 1..=STEPS {
        let staging = run.staging(Micros::ZERO, None, Lang::En);
        let flying = staging.scene.messages.iter().filter(|it| it.lost.is_none() && it.from != it.to).map(|it| it.id);
        shown.extend(flying.clone().filter(|id| !staging.periodic.contains(id)));
        match flying.max().filter(|_| step % DROP_EVERY == 0) {
            Some(id) => run.inject(Input::Message(id, MessageFault::Drop)).expect("it is in flight"),
            None => _ = run.step(),
        }
    }
    shown
}

fn depicts(arrow: &Arrow, message: &SpaceTimeArrow) -> bool {
    let ends_alike = match arrow.ending {
        Ending::Flying => message.ended.is_none(),
        ending => message.end_at == arrow.times.1 && message.lost == (ending != Ending::Arrived),
    };
    let has_its_sending = message.ended.is_none() || arrow.times.0 == message.sent_at;
    ends_alike && has_its_sending && arrow.lanes == (message.from.index(), message.to.index())
}

pub fn the_arrows_are_the_messages_of_the_trace(entry: &Tested) {
    let mut count = 0;
    for params in tracks(entry) {
        let mut run = living_run(entry, params, 1, true).expect("the lesson opens");
        run.set_questions(false);
        let from = run.status().now;
        let shown = play(&mut run);
        let now = run.status().now;
        let mut arrows = run.lanes(Stretch { from, span: now - from }, &[], run.nodes().len(), Lang::En).arrows;
        count += arrows.len();
        let messages = run.space_time(Micros::ZERO, now, usize::MAX).arrows;
        for message in messages.iter().filter(|it| shown.contains(&it.message)) {
            let place = arrows.iter().position(|arrow| !arrow.is_periodic && depicts(arrow, message));
            arrows.remove(place.unwrap_or_else(|| panic!("no arrow for {message:?}")));
        }
        for arrow in arrows {
            assert!(messages.iter().any(|message| depicts(&arrow, message)), "no message for {arrow:?}");
        }
    }
    assert!(count > 0, "no arrow was checked");
}
