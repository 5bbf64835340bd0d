//! The link of each Python assignment's last program that passed.
//!
//! A pass belongs to the student ID under which it was made, in any course. One that was made without an ID is everybody's
//! who uses this browser.

use crate::homework::seat::Seat;
use crate::ui::browser::{enrolment, storage};

fn shared_key(assignment: &str) -> String {
    format!("{}.passed.{assignment}", workshop::ID)
}

fn key_for(assignment: &str, id: Option<String>) -> String {
    // A seed serves as a fingerprint of the ID, however that was typed.
    let suffix = id.map(|id| format!(".{}", Seat::of("", &id).seed(0)));
    shared_key(assignment) + &suffix.unwrap_or_default()
}

fn own_key(assignment: &str) -> String {
    key_for(assignment, enrolment::id())
}

/// Takes over the pass that was made under the ID for an earlier version of the course, unless there is one.
pub fn adopt(assignment: &str, earlier_id: &str) {
    if link(assignment).is_none() {
        keep(assignment, storage::get(&key_for(assignment, Some(earlier_id.to_owned()))).as_deref());
    }
}

/// The link of the last program that passed.
pub fn link(assignment: &str) -> Option<String> {
    [own_key(assignment), shared_key(assignment)]
        .iter()
        .filter_map(|key| storage::get(key))
        .find(|link| !link.is_empty())
}

/// Keeps the link of a program in which the check found no failure, to be handed in. False if it has none, or the
/// browser refuses.
pub fn keep(assignment: &str, link: Option<&str>) -> bool {
    link.is_some_and(|link| storage::set(&own_key(assignment), link))
}
