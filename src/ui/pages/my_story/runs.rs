//! Replays the run of a moment (a slide of *My story*), and finds the pins of its picture.

use crate::i18n::Lang;
use crate::session::Session;
use crate::ui::browser::chunks::{self, Chunk};
use crate::ui::browser::deferred::{Slice, next_task};
use crate::ui::model::my_story::Moment;
use kit::board::Card;
use std::rc::Weak;

/// The run at this moment. `None` if it cannot be opened, or the `page` that wants it is gone.
/// It is replayed in slices, since a link can ask for seconds of work.
pub async fn replay<T>(moment: &Moment, page: &Weak<T>) -> Option<Box<Session>> {
    let lesson = moment.lesson()?;
    Chunk::Lesson(lesson).fetch().await.ok()?;
    let (mut run, mut slice) = ((chunks::opening(lesson)?.load_link)(&moment.run).ok()?, Slice::begin());
    while run.replay().is_some() {
        if slice.is_over() {
            next_task().await;
            page.upgrade()?;
            slice = Slice::begin();
        }
    }
    Some(run)
}

/// The card whose pins the picture shows. With `has_numbers` it is the lesson's own card at this time, and otherwise
/// one made from the teacher's pointers.
pub fn card(run: &Session, moment: &Moment, lang: Lang) -> Option<Card> {
    if !moment.has_numbers {
        return moment.pointer_card(run, lang);
    }
    let index = run.story().iter().rposition(|card| card.reached.is_some_and(|(_, at)| at == run.status().now))?;
    let mut card = run.card(index, lang);
    // No pin after a `None` is drawn, so there is at most one for each of the teacher's sentences.
    card.pins.insert(moment.sentences().count().min(card.pins.len()), None);
    Some(card)
}
