//! The tab *Practice* and *See as this node*. Their pictures are written as HTML text, so that native tests can check that
//! they reveal nothing.

pub mod attempt;
mod markup;
pub mod perspective;
pub mod picture;
mod ring;
pub mod round;
pub mod run_links;
#[cfg(test)]
mod tests;
mod twins;

use crate::questions::Question;
use crate::session::{Choice, VARIANT};
use practice::Form;

/// The value of the parameter `VARIANT` for the protocol without a bug.
const CORRECT_PROTOCOL: i64 = 0;

/// A broken variant whose handler takes this option at the question's step.
pub fn variant_that_chooses(question: &Question, option: &str) -> Option<&'static Choice> {
    let Question { practice, moment, .. } = question;
    let (lesson, params) = (practice.lesson, question.run.params());
    // Only a question about what a node does (`Form::Do`) is answered by running a handler.
    let variants = lesson.params.iter().find(|it| it.key == VARIANT && question.kind().form == Form::Do)?;
    let run = practice.replay(moment.link)?;
    let answer_of_variant =
        |value| run.answer_with(&params.with(lesson.params, VARIANT, value).ok()?, moment.kind, moment.variation);
    let mut offered = variants.kind.choices().iter().filter(|it| (lesson.offers)(params, VARIANT, it.value));
    // The correct protocol comes first. If it takes the option too, then that is no mistake.
    let chooser = offered.find(|variant| answer_of_variant(variant.value).is_some_and(|answer| answer.has(option)))?;
    (chooser.value != CORRECT_PROTOCOL).then_some(chooser)
}
