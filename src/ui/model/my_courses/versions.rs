//! Which final courses are versions of one another.

use super::document::read_course;
use super::links::SavedLink;
use crate::homework::syllabus::Syllabus;
use crate::ui::model::documents::{Documents, List, Slot};

/// The final course that was handed out last among the versions of the one in `slot`, unless it is that one itself.
///
/// Versions go back to one course by edits, and share a lesson or an assignment. An edit that shares none is the next
/// week's homework.
pub fn newer_version(documents: &Documents, slot: Slot) -> Option<Slot> {
    let dates = |slot| documents.dates(&List::Courses.id(slot));
    // An edit has a later slot than its original, so damaged dates cannot make a cycle.
    let original = |slot| std::iter::successors(Some(slot), |slot| dates(*slot).based_on.filter(|it| it < slot)).last();
    let final_course = |slot| {
        let link = SavedLink::read(&documents.get(&List::Courses.id(slot))?);
        read_course(&link.query).ok().filter(|_| !link.is_draft)
    };
    let (own, own_original) = (final_course(slot)?, original(slot));
    let related = documents.all(List::Courses).map(|(other, _)| other).filter(|other| original(*other) == own_original);
    let versions = related.filter(|other| final_course(*other).is_some_and(|course| overlap(&own, &course)));
    versions.max_by_key(|other| (dates(*other).handed_out_ms, *other)).filter(|newest| *newest != slot)
}

fn overlap(one: &Syllabus, other: &Syllabus) -> bool {
    one.course.lessons.iter().any(|own| other.course.lessons.iter().any(|it| it.lesson == own.lesson))
        || one.assignments.iter().any(|id| other.assignments.contains(id))
}

/// The slots of the courses in their order, each with those of its older versions, which are not listed by themselves.
pub fn folded(documents: &Documents) -> Vec<(Slot, Vec<Slot>)> {
    let newest = |slot| std::iter::successors(Some(slot), |slot| newer_version(documents, *slot)).last();
    let all = Vec::from_iter(documents.all(List::Courses).map(|(slot, _)| (slot, newest(slot))));
    let older = |slot| Vec::from_iter(all.iter().filter(|it| it.0 != slot && it.1 == Some(slot)).map(|it| it.0));
    all.iter().filter(|(slot, newest)| *newest == Some(*slot)).map(|(slot, _)| (*slot, older(*slot))).collect()
}
