//! Orders the students whom the teacher is offered for open work. Likeness assigns nothing.

use super::listed::Listed;
use super::work::{Open, Why, Work};
use crate::hand_in::names::{id_key, words_of};
use crate::intake::paths;
use crate::seat::unsigned_retyped;

/// What each sign adds to a student's score. A whole name outweighs an ID, since neighbours' IDs differ by one key.
const SAME_NAME: u32 = 100;
const SAME_ID: u32 = 60;
const NEAR_ID: u32 = 30;
const LACKS_WORK: u32 = 25;
/// The least score for a suggestion that no clue names.
const SCORE_MIN: u32 = NEAR_ID + LACKS_WORK;
/// Unrelated names share some pairs of letters too, and come up to this.
const CHANCE_MAX: u32 = 35;
/// In how many neighbouring characters a near ID may differ.
const SLIP_CHARS_MAX: usize = 2;
/// A registrar's prefix may have been left out of an ID that has at least this many characters.
const ID_CHARS_MIN: usize = 4;

/// The pairs of neighbouring letters in a name's words, hashed to bits, so that two names are compared in a few steps.
#[derive(Copy, Clone)]
struct Bigrams(u128);

impl Bigrams {
    fn of(name: &str) -> Self {
        let mut bits = 0;
        for word in words_of(name).iter().filter(|word| !word.starts_with(char::is_numeric)) {
            let letters = Vec::from_iter(format!(" {word} ").chars().map(u32::from));
            for pair in letters.windows(2) {
                bits |= 1 << ((pair[0] * 31 + pair[1]) % (u128::BITS - 1));
            }
        }
        Self(bits)
    }

    /// Dice's coefficient, from 0 to [`SAME_NAME`].
    fn likeness(self, other: Self) -> u32 {
        2 * SAME_NAME * (self.0 & other.0).count_ones() / (self.0.count_ones() + other.0.count_ones()).max(1)
    }
}

fn id_likeness(one: &[u8], other: &[u8]) -> u32 {
    let start = one.iter().zip(other).take_while(|(a, b)| a == b).count();
    let end = one.iter().rev().zip(other.iter().rev()).take_while(|(a, b)| a == b).count();
    let is_slip = start + end + SLIP_CHARS_MAX >= one.len().max(other.len());
    let is_end = end == one.len().min(other.len());
    match one == other {
        true => SAME_ID,
        false if start + end >= ID_CHARS_MIN && (is_slip || is_end) => NEAR_ID,
        false => 0,
    }
}

/// The names and IDs of a list, ready to be compared.
pub struct Likeness {
    rows: Vec<(Bigrams, Vec<String>)>,
}

impl Likeness {
    pub fn new(listed: &[Listed]) -> Self {
        let row = |it: &Listed| (Bigrams::of(&it.name), Vec::from_iter(it.ids.iter().map(|id| id_key(id))));
        Self { rows: listed.iter().map(row).collect() }
    }

    /// Those of the `rows` that are like open work, the likeliest first.
    pub fn ranked(
        &self,
        work: &Work<'_>,
        open: &Open,
        lacks_work: impl Fn(usize) -> bool,
        rows: Vec<usize>,
    ) -> Vec<usize> {
        let mut names = vec![&*work.student.account_name, unsigned_retyped(&work.source.typed).0];
        let mut ids = Vec::from_iter(work.given_ids().map(id_key));
        if names.iter().all(|name| name.is_empty()) {
            let stem = work.source.path.rsplit_once('.').map_or(&*work.source.path, |it| it.0);
            names = paths::parts(stem).rev().take(2).collect();
            ids.extend(names.iter().flat_map(|part| words_of(part)));
        }
        let names = Vec::from_iter(names.into_iter().map(Bigrams::of));
        let mut scores = Vec::new();
        for row in rows {
            let (own_name, own_ids) = &self.rows[row];
            let by_name =
                names.iter().map(|name| name.likeness(*own_name)).filter(|it| *it > CHANCE_MAX).max().unwrap_or(0);
            let pairs = ids.iter().flat_map(|id| own_ids.iter().map(move |own| (id, own)));
            let by_id = pairs.map(|(id, own)| id_likeness(id.as_bytes(), own.as_bytes())).max().unwrap_or(0);
            let score = by_name + by_id + if lacks_work(row) { LACKS_WORK } else { 0 };
            if score >= SCORE_MIN && (open.may_be_anybodys || open.why == Why::SharedId) || open.named.contains(&row) {
                scores.push((score, row));
            }
        }
        scores.sort_by_key(|(score, _)| std::cmp::Reverse(*score));
        scores.into_iter().map(|(_, row)| row).collect()
    }
}
