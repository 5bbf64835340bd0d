//! The tests that every lesson passes, and this lesson's known answers.
#![cfg(not(target_arch = "wasm32"))]

mod known;
mod practice;
mod shop;
mod wipes;

testkit::lesson_tests!(
    lesson_message_log::ENTRY,
    lacks {
        ExerciseForEachVariant: "the three variants of the outbox came after the release, and a new task would change marks",
    }
);
