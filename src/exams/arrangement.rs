//! The order in which each version of an exam prints its questions and their options.
//!
//! Printed exams are marked with the key that their link gives later, so what this file computes must never change.

use super::item::Item;
use super::{Catalog, Exam};
use crate::sim::Random;
use xxhash_rust::xxh64::xxh64;

/// Each version is kept unlike this many before it, so that any four in a row differ.
const NEIGHBOURS: usize = 3;
/// How many changes are tried, at most, to make a version unlike its neighbours.
const TRIES: usize = 3_000;

/// Each version's questions, in the order of printing.
pub struct Arrangement<'a> {
    pub versions: Vec<Vec<Place<'a>>>,
}

/// A question as one version prints it.
#[derive(Clone)]
pub struct Place<'a> {
    /// An index in [`Exam::rows`].
    pub row: usize,
    pub item: &'a Item,
    /// Indices in [`Item::options`], in the order of printing.
    order: Vec<usize>,
    /// A bit for each right letter.
    letters: u32,
}

impl<'a> Place<'a> {
    pub fn new(row: usize, item: &'a Item) -> Self {
        let mut place = Self { row, item, order: Vec::from_iter(0..item.options.len()), letters: 0 };
        place.note_letters();
        place
    }

    /// Each option's letter and HTML, and whether it is right.
    pub fn options(&self) -> impl Iterator<Item = (char, &'a str, bool)> {
        let options = self.order.iter().map(|index| &self.item.options[*index]);
        ('a'..).zip(options).map(|(letter, (html, is_right))| (letter, html.as_str(), *is_right))
    }

    /// Such as `a, c`.
    pub fn right_letters(&self) -> String {
        kit::joined(self.options().filter(|it| it.2).map(|it| it.0.to_string()), ", ")
    }

    fn note_letters(&mut self) {
        self.letters = self.options().fold(0, |letters, (.., is_right)| letters << 1 | u32::from(is_right));
        // The first letter gets the same bit, however many options follow it.
        self.letters <<= u32::BITS as usize - self.order.len();
    }

    fn shuffle_options(&mut self, random: &mut Random) {
        if !self.item.is_ordered {
            shuffle(&mut self.order, random);
            self.note_letters();
        }
    }
}

impl<'a> Arrangement<'a> {
    pub fn of(exam: &Exam, catalog: &'a Catalog) -> Self {
        let mut versions: Vec<Vec<Place>> = Vec::new();
        for version in 0..exam.versions {
            let place = |index: usize| {
                let row = &exam.rows[index];
                Place::new(index, catalog.pool(row).entry(&row.names[version]).item(exam.lang))
            };
            let mut places = Vec::from_iter(exam.rotated(version).into_iter().map(place));
            if exam.is_shuffled {
                // Each question has a seed of its own, so that replacing one leaves the others much as they were.
                for place in &mut places {
                    let seed = xxh64(exam.rows[place.row].id(version).as_bytes(), 0);
                    place.shuffle_options(&mut Random::stream(seed, version as u64));
                }
                // Version A keeps the order in which the teacher chose the questions.
                if version > 0 {
                    let random = &mut Random::stream(places.len() as u64, version as u64);
                    shuffle(&mut places, random);
                    make_unlike(&mut places, neighbours(&versions), random);
                }
            }
            versions.push(places);
        }
        Self { versions }
    }

    /// The two neighbouring versions that share the most right letters, and at how many numbers, if that is more than half.
    pub fn too_alike(&self) -> Option<([usize; 2], usize)> {
        let earlier = |later: usize| (later.saturating_sub(NEIGHBOURS)..later).map(move |it| [it, later]);
        let pairs = (0..self.versions.len()).flat_map(earlier);
        let counted = pairs.map(|pair| (pair, shared_count(&self.versions[pair[0]], &self.versions[pair[1]])));
        counted.rev().max_by_key(|(_, count)| *count).filter(|(_, count)| *count > self.versions[0].len() / 2)
    }
}

impl Exam {
    /// The rows by lesson, with each lesson's rows rotated by the version. An exam that is not shuffled prints them so.
    pub(super) fn rotated(&self, version: usize) -> Vec<usize> {
        let mut order = Vec::new();
        for lesson in self.lessons() {
            let mut lesson_rows =
                Vec::from_iter((0..self.rows.len()).filter(|index| self.rows[*index].lesson == lesson));
            let shift = version % lesson_rows.len();
            lesson_rows.rotate_left(shift);
            order.extend(lesson_rows);
        }
        order
    }
}

fn neighbours<T>(earlier: &[T]) -> &[T] {
    &earlier[earlier.len().saturating_sub(NEIGHBOURS)..]
}

fn shuffle<T>(list: &mut [T], random: &mut Random) {
    (1..list.len()).for_each(|last| list.swap(last, random.below(last as u64 + 1) as usize));
}

/// At how many numbers two versions have the same right letters.
fn shared_count(one: &[Place], other: &[Place]) -> usize {
    one.iter().zip(other).filter(|(one, other)| one.letters == other.letters).count()
}

/// Swaps questions and shuffles options until `places` shares at most half of its right letters with each neighbour. It
/// goes no further, or a neighbour's letter would tell which one is wrong.
fn make_unlike(places: &mut [Place], neighbours: &[Vec<Place>], random: &mut Random) {
    let (count, half) = (places.len() as u64, places.len() / 2);
    let excess =
        |places: &[Place]| neighbours.iter().map(|it| shared_count(it, places).saturating_sub(half)).sum::<usize>();
    for _ in 0..TRIES {
        let before = excess(places);
        if before == 0 {
            return;
        }
        let [one, other] = [(); 2].map(|()| random.below(count) as usize);
        let unshuffled = places[one].clone();
        places[one].shuffle_options(random);
        places.swap(one, other);
        if excess(places) > before {
            places.swap(one, other);
            places[one] = unshuffled;
        }
    }
}
