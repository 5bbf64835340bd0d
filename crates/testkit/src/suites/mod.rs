//! The tests that every lesson passes. Each is a function of the lesson, and its name says what it checks.
#![allow(missing_docs)]

#[cfg(not(target_arch = "wasm32"))]
pub mod alive;
#[cfg(not(target_arch = "wasm32"))]
pub mod broken;
#[cfg(not(target_arch = "wasm32"))]
pub mod built;
#[cfg(not(target_arch = "wasm32"))]
pub mod code;
#[cfg(not(target_arch = "wasm32"))]
pub mod correct;
#[cfg(not(target_arch = "wasm32"))]
pub mod curves;
#[cfg(not(target_arch = "wasm32"))]
pub mod diagrams;
#[cfg(not(target_arch = "wasm32"))]
pub mod disks;
#[cfg(not(target_arch = "wasm32"))]
pub mod drive;
#[cfg(not(target_arch = "wasm32"))]
mod evidence;
#[cfg(not(target_arch = "wasm32"))]
mod flights;
#[cfg(not(target_arch = "wasm32"))]
pub mod legend;
#[cfg(not(target_arch = "wasm32"))]
pub mod marks;
pub mod measure;
#[cfg(not(target_arch = "wasm32"))]
pub mod phone;
#[cfg(not(target_arch = "wasm32"))]
pub mod play;
#[cfg(not(target_arch = "wasm32"))]
pub mod playground;
#[cfg(not(target_arch = "wasm32"))]
pub mod prose;
#[cfg(not(target_arch = "wasm32"))]
pub mod released;
pub mod replay;
#[cfg(not(target_arch = "wasm32"))]
pub mod rewind;
#[cfg(not(target_arch = "wasm32"))]
pub mod searches;
#[cfg(not(target_arch = "wasm32"))]
mod small_phones;
#[cfg(not(target_arch = "wasm32"))]
pub mod stage;
#[cfg(not(target_arch = "wasm32"))]
pub mod story;
#[cfg(not(target_arch = "wasm32"))]
pub mod strip;
#[cfg(not(target_arch = "wasm32"))]
pub mod tasks;
#[cfg(not(target_arch = "wasm32"))]
pub mod teaching;
#[cfg(not(target_arch = "wasm32"))]
pub mod verdicts;
#[cfg(not(target_arch = "wasm32"))]
pub mod visible;

/// Defines the tests of a lesson, given its `ENTRY`, in a test program of the lesson's package.
///
/// A test that meets no case fails, unless `lacks { … }` says why the lesson has none. So does a reason that is not
/// needed. See [`Lack`](crate::Lack) for the names:
///
/// ```text
/// lesson_tests!(lesson_echo::ENTRY, lacks { Experiments: "nothing in it is left to chance" });
/// ```
///
/// With `; history_judge` at the end, the lesson's judge of histories must also catch a broken variant.
#[macro_export]
macro_rules! lesson_tests {
    ($lesson:ident::ENTRY $(, lacks { $($lack:ident: $why:literal),* $(,)? })? $(; $judge:ident)?) => {
        mod with_late_messages {
            $crate::late_message_test!($lesson $(, $judge)?);
        }
        #[cfg(not(target_arch = "wasm32"))]
        static TESTED: $crate::Tested = $crate::Tested::new(&$lesson::ENTRY, env!("CARGO_MANIFEST_DIR"))
            $(.lacking(&[$(($crate::Lack::$lack, $why)),*]))?;
        #[cfg(not(target_arch = "wasm32"))]
        #[test]
        fn every_variant_is_found_within_its_runs_and_made_small_also_by_the_page() {
            $crate::suites::broken::every_variant_is_found(&TESTED, $lesson::HUNTER);
        }
        #[cfg(not(target_arch = "wasm32"))]
        $crate::lesson_tests! { @
            alive:
                every_lesson_opens_alive;
            broken:
                every_variant_is_listed,
                what_is_stored_breaks_what_is_listed;
            built:
                a_lesson_with_several_variants_has_a_rule_to_build,
                the_right_lines_get_on,
                each_single_mistake_is_caught,
                an_idle_line_changes_no_step,
                no_lines_and_all_lines_are_caught,
                every_line_has_words_and_none_without_a_line,
                every_variant_is_the_matter_of_a_task_or_a_line_of_a_rule,
                every_line_is_a_condition_in_the_protocols_source,
                every_rule_mixes_lines_that_belong_with_lines_that_do_not;
            code:
                every_handler_that_a_lesson_names_is_in_its_source;
            correct:
                the_correct_protocol_holds_in_every_setting;
            curves:
                points_lie_on_their_curves_at_the_ends_of_every_range;
            diagrams:
                a_cut_at_one_moment_of_global_time_is_consistent,
                a_cut_that_holds_a_receipt_without_its_sending_is_not,
                only_lessons_that_read_spans_have_them;
            disks:
                it_neither_panics_nor_hangs_on_faulty_disks;
            legend:
                every_message_is_in_the_legend_once_and_every_line_is_of_a_message,
                what_words_name_is_on_the_stage_in_both_languages;
            marks:
                tasks_are_solved_at_their_recorded_steps;
            measure:
                experiments_give_the_numbers_that_are_recorded,
                another_seed_gives_other_numbers_where_chance_has_a_part,
                every_experiment_can_be_drawn_and_named;
            play: every_act_is_told_and_its_messages_can_be_read;
            playground:
                every_order_of_presses_is_told_as_recorded,
                the_presses_give_two_outcomes_at_any_pace_and_from_either_side,
                every_story_has_a_promise_of_at_most_fifteen_words,
                after_any_acts_an_outcome_is_that_of_the_runs_link;
            prose: what_a_lesson_names_has_its_words,
                every_choice_in_a_question_is_answered,
                every_variant_names_a_real_system_and_its_source,
                both_languages_have_the_same_headings,
                the_html_of_every_section_is_whole,
                every_term_is_explained_before_it_is_used;
            released:
                released_links_replay_to_their_digests_and_solve_their_tasks;
            replay:
                its_runs_are_the_same_on_every_target;
            rewind:
                a_difference_in_any_part_is_named,
                a_moment_that_is_sought_is_the_one_that_was,
                a_link_is_the_run_that_was_shared,
                a_branch_is_a_run_of_its_own_and_leaves_the_other_alone,
                a_replay_with_an_act_moved_left_out_or_changed_is_told_apart;
            searches:
                random_faults_break_no_promise,
                the_guided_search_raises_no_alarm,
                lasting_faults_break_no_promise;
            stage:
                every_story_can_be_followed_and_read,
                no_plates_meet_in_any_stored_run,
                no_plates_meet_on_the_fullest_stage;
            story:
                stories_come_to_their_end,
                every_story_step_question_and_task_has_its_words;
            strip:
                the_arrows_are_the_messages_of_the_trace;
            tasks:
                the_solution_solves,
                the_tempting_wrong_move_does_not,
                doing_nothing_does_not,
                the_solution_in_other_parameters_does_not_count,
                every_stored_run_shows_what_it_is_stored_for,
                the_links_of_stored_runs_are_those_in_the_file,
                every_mistake_is_refuted_in_the_prose;
            teaching:
                every_mistake_has_a_quiz_with_the_same_answer_in_both_languages,
                it_has_two_prompts_at_steps_of_its_story,
                every_summary_has_three_sentences;
            verdicts:
                each_good_verdict_is_true_of_the_final_state,
                no_promise_of_service_is_witnessed_while_clients_go_without,
                data_that_clients_miss_leaves_a_property_unclaimed_or_violated;
        }
    };
    (@ $($suite:ident: $($test:ident),+;)+) => {
        $(mod $suite {
            $(
                #[test]
                fn $test() {
                    $crate::suites::$suite::$test(&super::TESTED);
                }
            )+
        })+
    };
}

/// The part of [`lesson_tests!`] that runs the search with late messages, given the lesson's crate.
#[macro_export]
macro_rules! late_message_test {
    ($lesson:ident) => {
        #[cfg(not(target_arch = "wasm32"))]
        #[test]
        fn late_messages_break_no_promise() {
            $crate::suites::searches::late_messages_break_no_promise(&$lesson::ENTRY);
        }
    };
    ($lesson:ident, history_judge) => {
        $crate::late_message_test!($lesson);
        #[cfg(not(target_arch = "wasm32"))]
        #[test]
        fn the_judge_of_histories_catches_a_variant() {
            $crate::suites::searches::the_judge_of_histories_catches_a_variant(&$lesson::ENTRY);
        }
    };
}
