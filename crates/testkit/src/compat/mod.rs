//! What is kept only because it was released. Netsplit uses none of it, and the documentation hides it.
#![allow(deprecated, missing_docs)]

#[deprecated(note = "the stage draws plates: see `stage`")]
pub mod labels;

use crate::Tested;
use crate::suites::{correct, stage};

#[deprecated(note = "part of `correct::the_correct_protocol_holds_in_every_setting`")]
pub fn the_correct_protocol_holds_where_its_variants_break(entry: &Tested) {
    correct::the_correct_protocol_holds_in_every_setting(entry);
}

#[deprecated(note = "part of `correct::the_correct_protocol_holds_in_every_setting`")]
pub fn every_correct_protocol_holds_for_a_share_of_the_seeds(entry: &Tested) {
    correct::the_correct_protocol_holds_in_every_setting(entry);
}

#[deprecated(note = "part of `correct::the_correct_protocol_holds_in_every_setting`")]
pub fn the_right_lines_hold(entry: &Tested) {
    correct::the_correct_protocol_holds_in_every_setting(entry);
}

#[deprecated(note = "part of `stage::every_story_can_be_followed_and_read`")]
pub fn continue_alone_leads_through_every_story(entry: &Tested) {
    stage::every_story_can_be_followed_and_read(entry);
}

#[deprecated(note = "part of `stage::every_story_can_be_followed_and_read`")]
pub fn messages_take_their_time_on_the_stage(entry: &Tested) {
    stage::every_story_can_be_followed_and_read(entry);
}

#[deprecated(note = "part of `stage::every_story_can_be_followed_and_read`")]
pub fn every_card_can_be_read_on_every_screen(entry: &Tested) {
    stage::every_story_can_be_followed_and_read(entry);
}

#[deprecated(note = "part of `stage::every_story_can_be_followed_and_read`")]
pub fn every_sentence_has_a_subject_whatever_the_seed(entry: &Tested) {
    stage::every_story_can_be_followed_and_read(entry);
}

#[deprecated(note = "part of `stage::every_story_can_be_followed_and_read`")]
pub fn a_replay_without_ends_otherwise(entry: &Tested) {
    stage::every_story_can_be_followed_and_read(entry);
}
