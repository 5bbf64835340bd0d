//! Records and tests a lesson's pools of practice questions.

pub mod checks;
mod record;
mod run;
mod search;
mod twins;

pub use search::{Act, Search};

/// Defines the tests of a lesson's practice, given its `PRACTICE` and a list of [`Search`]es. With `NETSPLIT_WRITE=1`, they
/// first add to the pools that are not full, and print a question of each case.
#[macro_export]
macro_rules! practice_tests {
    ($practice:path, $searches:expr) => {
        static POOLS: std::sync::LazyLock<$crate::practice::checks::Pools> =
            std::sync::LazyLock::new(|| $crate::practice::checks::Pools::load(&super::TESTED, &$practice, $searches));
        $crate::practice_tests! { @
            every_id_means_the_question_that_was_recorded,
            every_question_can_be_answered,
            no_answer_can_be_guessed,
            no_wrong_rule_gets_most_answers_right,
            twins_are_the_same_to_the_node_and_rules_have_none
        }
    };
    (@ $($test:ident),+) => {
        $(
            #[test]
            fn $test() {
                $crate::practice::checks::$test(&POOLS);
            }
        )+
    };
}
