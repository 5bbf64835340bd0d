//! The tests that every lesson passes, and this lesson's known answers.
#![cfg(not(target_arch = "wasm32"))]

mod audit;
mod known;
mod wipes;

testkit::lesson_tests!(lesson_shards::ENTRY, lacks {
    Rules: "its rules are those of three earlier lessons",
    RuleForVariants: "its rules are those of three earlier lessons",
    ExerciseForEachVariant: "six tasks are enough for a closing lesson, and two variants need a very late message",
    Experiments: "it shows how parts fit together, and measures nothing",
    Curves: "it has no experiments",
}; history_judge);

#[test]
fn stories_and_solved_tasks_fit_a_phone() {
    testkit::suites::phone::stories_and_solved_tasks_fit_a_phone(&TESTED);
}
