//! `netsplit_testkit`, as released.

use engine::checks::{Verdict, Watch};
use engine::i18n::Lang;
use engine::sim::{Input, Micros, Protocol, WorldConfig};
use kit::Setting;
use kit::entry::{BeginHunt, Entry};
use kit::scene::{Area, Label, Scene, Span};
use kit::session::{Driven, Params, Session, Taught, Wording};
use kit::session::experiment::{Experiment, Sample};
use kit::session::measurement::Measurement;
use netsplit_press::code::Source;
use netsplit_press::glossary::Glossary;
use netsplit_press::prose::{Section, Text};
use std::collections::BTreeSet;
use std::path::Path;
use testkit::{Tested, Told, Trials, seeds};
use testkit::suites::{
    alive, broken, built, code, curves, diagrams, disks, drive, labels, legend, measure, prose, released, replay,
    rewind, stage, story, tasks, teaching,
};
use testkit::suites::drive::Pressed;

const _: () = { use testkit::{lesson_tests, suites}; };
items!([L: Taught] testkit { fn failures<L>(&[Setting], u64, &str) -> Vec<&'static str>; });
items!([] testkit {
    fn gives(&Experiment, &[(&str, i64)], (usize, u32), &[(f64, f64, f64)]);
    fn holds(&Measurement, usize, usize, f64) -> bool; fn measures(&Experiment, &[(&str, i64)], usize, &[(f64, f64)]);
    fn mistakes_differ(&[Experiment]); fn within(&Measurement, usize, usize) -> (usize, usize);
});
items!([P: Protocol] testkit {
    fn ids<P>(&[Watch<P>], fn(&Verdict) -> bool) -> Vec<&'static str>;
    fn watched<P>(P, WorldConfig, Vec<Watch<P>>, &[(u64, Input)], u64) -> Vec<Watch<P>>;
});
items!([L: Wording] testkit { fn requests_read_back<L>(&[&str], &[&str]); });
members!([] Tested {
    fn glossary(&Tested) -> Glossary; fn texts(&Tested) -> &[Text; 2]; fn prose(&Tested, Lang) -> &[Told];
    fn source(&Tested) -> Source; fn new(&'static Entry, &'static str) -> Tested;
    fn included(&'static Entry, &'static [(&str, &str, &str)]) -> Tested; fn folder(&Tested) -> &'static Path;
    fn read(&Tested, &str) -> String; fn rows(&Tested, &str) -> Vec<String>; fn compare(&Tested, &str, &str);
});
fields!([] Trials<'_> { experiment: &Experiment, params: Params });
members!([] Trials<'_> {
    fn of(&Experiment, &[(&str, i64)]) -> Trials<'_>; fn named(&[Experiment], &str, &[(&str, i64)]) -> Trials<'_>;
    fn results(&Trials<'_>, usize, f64, u32) -> _; fn values(&Trials<'_>, usize, f64, u32) -> Vec<f64>;
    fn sample(&Trials<'_>, usize, f64) -> Sample; fn sample_of_ended(&Trials<'_>, usize, f64, u32) -> Sample;
    fn formulas(&Trials<'_>, Option<usize>, f64) -> _;
});
members!([] Trials<'static> { fn measured(Trials<'static>, u32) -> Measurement; });
items!([A1: Fn(u64) -> u32 + Sync] seeds { fn all_hold(&str, u64, A1); });
items!([A1: Fn(u64) -> bool + Sync] seeds { fn first_caught(&str, u64, A1) -> u64; });
items!([] seeds { fn seeds(u64) -> u64; });
items!([T] seeds { fn share<T>(Vec<T>) -> Vec<T>; });
items!([] alive { fn every_lesson_opens_alive(&Tested); });
items!([] broken {
    fn every_correct_protocol_holds_for_a_share_of_the_seeds(&Tested); fn every_variant_is_found(&Tested, BeginHunt);
    fn every_variant_is_listed(&Tested); fn the_correct_protocol_holds_where_its_variants_break(&Tested);
    fn what_is_stored_breaks_what_is_listed(&Tested);
});
items!([] built {
    fn a_lesson_with_several_variants_has_a_rule_to_build(&Tested); fn an_idle_line_changes_no_step(&Tested);
    fn each_single_mistake_is_caught(&Tested); fn every_line_has_words_and_none_without_a_line(&Tested);
    fn every_line_is_a_condition_in_the_protocols_source(&Tested);
    fn every_rule_mixes_lines_that_belong_with_lines_that_do_not(&Tested);
    fn every_variant_is_the_matter_of_a_task_or_a_line_of_a_rule(&Tested);
    fn no_lines_and_all_lines_are_caught(&Tested); fn the_right_lines_get_on(&Tested); fn the_right_lines_hold(&Tested);
});
items!([] code {
    fn every_handler_that_a_lesson_names_is_in_its_source(&Tested); fn handlers(&Entry) -> BTreeSet<&'static str>;
});
items!([] curves { fn points_lie_on_their_curves_at_the_ends_of_every_range(&Tested); });
items!([] diagrams {
    fn a_cut_at_one_moment_of_global_time_is_consistent(&Tested);
    fn a_cut_that_holds_a_receipt_without_its_sending_is_not(&Tested);
    fn only_lessons_that_read_spans_have_them(&Tested); fn spans(&dyn Session) -> Vec<Span>;
});
items!([] disks { fn it_neither_panics_nor_hangs_on_faulty_disks(&Tested); });
items!([] drive {
    const CONTINUE_US_MAX: u64; const FRAME_US: u64; fn continue_alone_leads_through_every_story(&Tested);
    fn hurried(&dyn Session, &Pressed) -> Vec<String>; fn is_followed(&str) -> bool;
    fn messages_take_their_time_on_the_stage(&Tested); fn open(&Entry, &Params, u64) -> Box<dyn Session>;
    fn press(&mut dyn Session) -> Option<Pressed>;
});
items!([A1: FnMut(&Entry, &mut dyn Session)] drive { fn every(&Entry, A1); });
fields!([] Pressed { driven: Driven, id: &'static str, skims: bool, times: Vec<Micros> });
members!([] Pressed { fn real_us(&Pressed) -> u64; });
items!([] labels {
    const LINGER: Micros; fn covered(&Scene, Micros) -> Vec<String>; fn drawn(&Scene, Lang) -> (Vec<Label>, Vec<Area>);
    fn every_lesson_and_stored_run_can_be_read(&Tested); fn names_passed(&Scene) -> Vec<String>;
    fn no_message_passes_over_the_name_of_another_node(&Tested); fn overlaps(&Scene, &[Label], &[Area]) -> Vec<String>;
    fn the_picture_on_the_home_page_is_clear(&Tested);
});
items!([A1: FnMut(&Scene)] labels { fn each_moment(&mut dyn Session, &str, Micros, A1); });
items!([] legend {
    fn every_message_is_in_the_legend_once_and_every_line_is_of_a_message(&Tested);
    fn what_words_name_is_on_the_stage_in_both_languages(&Tested);
});
items!([] measure {
    fn another_seed_gives_other_numbers_where_chance_has_a_part(&Tested);
    fn every_experiment_can_be_drawn_and_named(&Tested); fn experiments_give_the_numbers_that_are_recorded(&Tested);
});
items!([] prose {
    fn attributes(&str, &str) -> _; fn both_languages_have_the_same_headings(&Tested);
    fn defect(&str, &[String]) -> Option<String>; fn difference(&[Section], &[Section]) -> Option<String>;
    fn every_choice_in_a_question_is_answered(&Tested); fn every_term_is_explained_before_it_is_used(&Tested);
    fn every_variant_names_a_real_system_and_its_source(&Tested); fn named(&[Told], &str) -> Vec<&'static str>;
    fn steps(&Entry) -> Vec<&'static str>; fn the_html_of_every_section_is_whole(&Tested);
    fn too_early(&[(&str, &[String])], &str) -> Vec<String>; fn unsourced(&[&str], &[Told], &[Told]) -> Option<String>;
    fn what_a_lesson_names_has_its_words(&Tested);
});
items!([] released { fn released_links_replay_to_their_digests_and_solve_their_tasks(&Tested); });
items!([] replay { fn its_runs_are_the_same_on_every_target(&Tested); });
items!([] rewind {
    fn a_branch_is_a_run_of_its_own_and_leaves_the_other_alone(&Tested); fn a_difference_in_any_part_is_named(&Entry);
    fn a_link_is_the_run_that_was_shared(&Tested); fn a_moment_that_is_sought_is_the_one_that_was(&Tested);
    fn a_replay_with_an_act_moved_left_out_or_changed_is_told_apart(&Tested);
});
items!([] stage {
    fn a_replay_without_ends_otherwise(&Tested); fn every_card_can_be_read_on_every_screen(&Tested);
    fn every_sentence_has_a_subject_whatever_the_seed(&Tested); fn no_plates_meet_in_any_stored_run(&Tested);
});
items!([] story {
    fn every_story_step_question_and_task_has_its_words(&Tested); fn stories_come_to_their_end(&Tested);
    fn tracks(&Entry) -> Vec<Params>;
});
items!([] tasks {
    fn doing_nothing_does_not(&Tested); fn every_mistake_is_refuted_in_the_prose(&Tested);
    fn every_stored_run_shows_what_it_is_stored_for(&Tested);
    fn the_links_of_stored_runs_are_those_in_the_file(&Tested);
    fn the_solution_in_other_parameters_does_not_count(&Tested); fn the_solution_solves(&Tested);
    fn the_tempting_wrong_move_does_not(&Tested);
});
items!([] teaching {
    fn every_mistake_has_a_quiz_with_the_same_answer_in_both_languages(&Tested);
    fn every_summary_has_three_sentences(&Tested); fn it_has_two_prompts_at_steps_of_its_story(&Tested);
    fn plain(&str) -> String;
});
