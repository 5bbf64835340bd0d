//! The reader's homework in browser storage, as the pages read and write it.
//!
//! It consists of the solved tasks of each lesson, each with the link of the run that solved it. Python assignments are
//! listed like one more lesson, `workshop::ID`. A course can give each student their own seeds (`enrolment::own`).

use super::{assignments, quizzes};
use crate::homework::course::Chosen;
use crate::homework::file::Homework;
use crate::homework::quiz::is_quiz;
use crate::homework::seat::unsigned;
use crate::homework::syllabus::Syllabus;
use crate::homework::{Solved, briefs, merge, read_kept};
use crate::lessons::Entry;
use crate::session::LinkError;
use crate::ui::browser::chunks::{self, Chunk};
use crate::ui::browser::deferred::{Slice, next_task};
use crate::ui::browser::{enrolment, storage};
use crate::ui::site::hand_in::{id, name, set_id, set_name};
use crate::ui::site::map::LAST_COURSE;
use crate::ui::site::passed;
use crate::ui::site::progress::{keep, solved_before};

/// The keys of the settings, which say nothing of a reader's work.
const SETTINGS: [&str; 7] = ["coached", "inside", "keys", "lang", "open", "theme", "workshop.plain"];
/// The prefix of the keys that SCORM packages write (`static/scorm/ledger.js`). They are never erased here: the
/// learning platform may not have received that work yet, and only the student who did it is shown it.
const PACKAGE_PREFIX: &str = "package.";
/// The prefixes of the keys of all that is under *My courses*, with its bin, and of briefs that are being written.
const TEACHERS_PREFIXES: [&str; 2] = ["my-", "drafts.brief"];

/// The result of importing a file.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub struct ImportCounts {
    /// How many tasks and runs were added.
    pub added: usize,
    /// How many were left out, since this version has no such task.
    pub left_out: usize,
    /// How many were left out, since their run does not solve them.
    pub unsolved: usize,
}

/// The reader's name, solved tasks and passed assignments.
pub fn homework() -> Homework {
    let with_solved = |id: &str| (id.to_owned(), solved_before(id));
    let passed = Some(assignments::passed()).filter(|passed| !passed.is_empty());
    let passed = passed.map(|passed| (workshop::ID.to_owned(), passed));
    Homework { name: name(), lessons: chunks::ids().map(with_solved).chain(passed).collect() }
}

/// Whether the browser persists the homework after the page closes. Retries any writes that failed earlier.
pub fn is_kept() -> bool {
    let homework = homework();
    let lessons = homework.lessons.iter();
    // Storing everything again is both the test and the retry. `count` makes sure that no lesson is skipped.
    let refused = lessons.filter(|(lesson, solved)| match &**lesson {
        workshop::ID => !solved.iter().all(assignments::keep),
        _ => !solved.is_empty() && !keep(lesson, solved),
    });
    let refused = refused.count();
    set_name(&homework.name) && refused == 0
}

/// Merges a file's homework into this browser's. Each new run is replayed to check that it solves its task.
pub async fn take(file: &Homework) -> ImportCounts {
    let mut counts = ImportCounts { added: 0, left_out: 0, unsolved: 0 };
    for (lesson, imported) in &file.lessons {
        if lesson == workshop::ID {
            import_programs(imported, &mut counts);
            continue;
        }
        if let Some(lesson) = chunks::known_id(lesson).filter(|_| !imported.is_empty()) {
            // A course's page has loaded only its own lessons. If this one fails to load, its tasks are left out.
            let _ = Chunk::Whole(lesson).fetch().await;
        }
        let entry = chunks::entry(lesson);
        let has_questions = match crate::lessons::practice::fetch(lesson) {
            Some(fetch) if entry.is_some() && imported.iter().any(|it| is_quiz(&it.id)) => fetch.await.is_ok(),
            _ => false,
        };
        let tasks = entry.map_or_else(Vec::new, |entry| (entry.tasks)());
        let (known, unknown): (Vec<_>, Vec<_>) = imported.iter().cloned().partition(|solved| {
            tasks.contains(&&*solved.id)
                || has_questions && is_quiz(&solved.id)
                || lesson == briefs::LESSON && briefs::is_brief(&solved.id)
        });
        counts.left_out += unknown.len();
        let stored = solved_before(lesson);
        // A task already stored with its run is left unchanged, so the imported run need not be replayed.
        let is_stored = |imported: &Solved| {
            let mut stored = stored.iter().filter(|own| own.id == imported.id);
            stored.any(|own| own.link.is_some())
        };
        let mut checked = Vec::new();
        for solved in known {
            match entry {
                Some(entry) if is_stored(&solved) || solves(entry, &solved).await => checked.push(solved),
                _ => counts.unsolved += 1,
            }
        }
        // The reader may have solved more while the runs were replayed.
        let mut stored = solved_before(lesson);
        let added = merge(&mut stored, &checked);
        if added > 0 {
            keep(lesson, &stored);
        }
        counts.added += added;
    }
    if name().is_empty() {
        let (name, signed_id) = unsigned(&file.name);
        set_name(name);
        if let Some(signed_id) = signed_id.filter(|_| id().is_empty()) {
            set_id(signed_id);
        }
    }
    counts
}

/// Imports programs without checking them: a check takes minutes, and the teacher makes one anyway.
fn import_programs(imported: &[Solved], counts: &mut ImportCounts) {
    let stored = assignments::passed();
    for solved in imported {
        if workshop::LISTED.iter().all(|it| it.id != solved.id) {
            counts.left_out += 1;
        } else if solved.link.is_none() {
            counts.unsolved += 1;
        } else if stored.iter().all(|own| own.id != solved.id) {
            assignments::keep(solved);
            counts.added += 1;
        }
    }
}

/// Whether an imported run solves its task. A missing run, or one from another version of the engine, cannot be
/// replayed. It is trusted, unless the course gives each student their own seeds.
async fn solves(entry: &Entry, solved: &Solved) -> bool {
    if is_quiz(&solved.id) {
        return quizzes::passes(solved).await;
    }
    let Some(link) = &solved.link else {
        return enrolment::own().is_none();
    };
    match (entry.load_link)(link) {
        // `enrolment::seed` changes every seed that is not one of this student's.
        Ok(run) if enrolment::seed(run.seed()) != run.seed() => false,
        Ok(mut run) => {
            let mut slice = Slice::begin();
            // Replay to the step that the link points at, and on to the end of its script, yielding to the browser.
            while run.replay().is_some() || (run.status().step < run.status().steps_known && run.step()) {
                if slice.is_over() {
                    next_task().await;
                    slice = Slice::begin();
                }
            }
            next_task().await;
            let tasks = run.tasks();
            let mut tasks = tasks.iter().filter(|task| task.id == solved.id);
            // A task that a teacher defined is not among the lesson's. The run itself states it.
            tasks.any(|task| task.solved.is_some())
                || run.stated_task().is_some_and(|task| task.id == solved.id && task.solved.is_some())
        }
        Err(error) => matches!(error, LinkError::OtherVersion(_)) && enrolment::own().is_none(),
    }
}

/// Copies the tasks and programs that were solved while the course had other seeds, since progress is stored by seeds.
pub fn adopt_earlier_progress(syllabus: &Syllabus) {
    let Some(earlier_key) = &syllabus.earlier.key else { return };
    for Chosen { lesson, .. } in &syllabus.course.lessons {
        let earlier = storage::get(&format!("solved.{lesson}{}", enrolment::scope_of(earlier_key.as_deref())));
        let mut solved = solved_before(lesson);
        if merge(&mut solved, &read_kept(&earlier.unwrap_or_default())) > 0 {
            keep(lesson, &solved);
        }
    }
    if let Some(earlier_id) = earlier_key.as_deref().and_then(enrolment::id_for).filter(|_| syllabus.key.is_none()) {
        syllabus.assignments.iter().for_each(|assignment| passed::adopt(assignment, &earlier_id));
        if id().is_empty() {
            set_id(&earlier_id);
        }
    }
}

/// The query of the course that was opened last; empty if there is none.
pub fn course() -> String {
    storage::get(LAST_COURSE).unwrap_or_default()
}

/// Keeps the course that was opened last.
pub fn set_course(query: &str) {
    storage::set(LAST_COURSE, query);
}

/// Erases all of a student's work. It lists the keys that stay, so that keys added in future are erased by default.
pub fn forget() {
    crate::ui::browser::documents::documents().forget_unsaved();
    storage::remove_all_but(|key| {
        SETTINGS.contains(&key)
            || key.starts_with(PACKAGE_PREFIX)
            || TEACHERS_PREFIXES.iter().any(|it| key.starts_with(it))
    });
}
