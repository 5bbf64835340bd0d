//! Replays the runs of moments in slices, since a link can ask for seconds of work.

use crate::session::Session;
use crate::ui::browser::chunks::{self, Chunk};
use crate::ui::browser::deferred::{Slice, next_task};
use crate::ui::model::my_story::Moment;
use std::rc::Weak;

/// The run at this moment. `None` if it cannot be opened, or the `page` that wants it is gone.
pub async fn replay<T>(moment: &Moment, page: &Weak<T>) -> Option<Box<dyn Session>> {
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
