//! What the browser keeps of a lesson's practice: the best score, and the round that is under way in this browser tab.

use crate::ui::browser::{resume, storage};
use crate::ui::model::practice::round::QUESTIONS;

pub fn best_score(lesson: &str) -> Option<usize> {
    storage::get(&format!("practice.{lesson}"))?.parse().ok().filter(|score| *score <= QUESTIONS)
}

pub fn keep_score(lesson: &str, score: usize) {
    if best_score(lesson).unwrap_or(0) < score {
        storage::set(&format!("practice.{lesson}"), &score.to_string());
    }
}

fn round_key(lesson: &str) -> String {
    format!("netsplit.round.{lesson}")
}

pub fn saved_round(lesson: &str) -> Option<String> {
    resume::storage()?.get_item(&round_key(lesson)).ok()?
}

pub fn save_round(lesson: &str, round: &str) {
    // Where nothing is kept, a reload begins a new round at the same question.
    let _ = resume::storage().map(|storage| storage.set_item(&round_key(lesson), round));
}
