//! Made-up classes whose true marks are known: every mark is right or withheld, careful students raise no question, and
//! the teacher's answers leave every mark right.

mod download;
mod lists;
mod made_up;

use download::{DOWNLOAD, KEY, LESSON, TASK_IDS};
use lists::{Fault, Lists};
use made_up::{Class, List, Person, TASKS};
use netsplit::homework::check::{Checked, Checker};
use netsplit::homework::gradebook::Gradebook;
use netsplit::homework::intake::{Intake, Pile, TaskName};
use netsplit::homework::marks::{Candidate, Mark, Marks, OpenSubmission};
use netsplit::homework::syllabus::Syllabus;
use netsplit::i18n::Lang;
use netsplit::lessons;

const CLASSES: u64 = 2_000;

/// A class whose work has been read and replayed.
struct Graded {
    seed: u64,
    class: Class,
    pile: Pile,
    checked: Vec<Checked>,
    /// Who handed in each of `checked`.
    senders: Vec<usize>,
    lists: Option<Lists>,
    /// What was read of them, unless one was refused.
    list: Option<Gradebook>,
    refusal: Option<String>,
}

fn read(lists: &Lists) -> Result<Gradebook, String> {
    let roster = |text: &str| Gradebook::read_roster(text.as_bytes(), Lang::En);
    match &lists.roster {
        Some(text) => Ok(Gradebook::read(lists.first.as_bytes(), Lang::En)?.with_roster(&roster(text)?)),
        None => roster(&lists.first),
    }
}

impl Graded {
    fn new(seed: u64, is_careful: bool) -> Self {
        let class = Class::new(seed, is_careful);
        let (mut download, tasks) =
            (download::download(&class), TASK_IDS.map(|id| TaskName::new(LESSON, id, Vec::new())));
        let mut intake = Intake::new(&tasks, Lang::En);
        intake.add(DOWNLOAD, &download.bytes).unwrap();
        let (pile, checker) = (intake.finish(), Checker::new(lessons::find, &[], Lang::En));
        let checked = Vec::from_iter(pile.hand_ins.iter().flat_map(|hand_in| checker.check(hand_in)));
        let senders =
            checked.iter().map(|it| download.senders.get_mut(&pile.files[it.file]).unwrap().remove(0)).collect();
        assert!(download.senders.values().all(Vec::is_empty), "seed {seed}: every line is read");
        let lists = lists::lists(&class, seed, is_careful);
        let read = lists.as_ref().map(read).transpose();
        Self { seed, class, pile, checked, senders, lists, refusal: read.clone().err(), list: read.ok().flatten() }
    }

    /// Checks that a list with a fault gives no marks and says why, and that no other is refused. Returns the fault.
    fn assert_fault_is_named(&self) -> Option<Fault> {
        let fault = self.lists.as_ref()?.fault;
        if let Some(Fault::TwoHalves(line) | Fault::OpenQuote(line)) = fault {
            let names_line = self.refusal.as_ref().is_some_and(|why| why.contains(&format!("line {line} ")));
            assert!(names_line, "{fault:?} gives {:?}, {}", self.refusal, self.describe());
        } else {
            assert_eq!(self.refusal, None, "{}", self.describe());
        }
        if fault == Some(Fault::Shifted) {
            let marks = self.marks(&[]);
            let doubts = marks.doubts(&self.pile);
            let is_asked = doubts.iter().any(|doubt| doubt.words.contains("the roster"));
            assert!(is_asked && !marks.are_usable(&doubts), "{doubts:?}, {}", self.describe());
        }
        fault
    }

    fn marks(&self, answers: &[String]) -> Marks {
        let own = if self.class.has_own_seeds { format!("own={KEY}&") } else { String::new() };
        let course = Syllabus::read(&format!("{own}l={LESSON}:{}&v=1", TASK_IDS.join(","))).unwrap();
        let mut rules = course.rules(lessons::find, &self.checked);
        rules.same_students = answers.to_vec();
        Marks::of(&self.pile, &self.checked, &rules, self.list.as_ref(), Lang::En)
    }

    /// The class and its files, for a test that fails.
    fn describe(&self) -> String {
        let Class { channel, list, has_own_seeds, people, .. } = &self.class;
        let person = |it: &Person| format!("{} {} {:?} {:?}: {:?}", it.id, it.name(), it.group, it.points, it.lines);
        let people = Vec::from_iter(people.iter().map(person)).join("\n");
        let lists = self.lists.as_ref().map(|it| format!("{}\n{}", it.first, it.roster.as_deref().unwrap_or_default()));
        let lists = lists.unwrap_or_default();
        format!("seed {}: {channel:?}, {list:?}, own seeds: {has_own_seeds}\n{people}\n{lists}", self.seed)
    }

    /// The ID by which the list knows a person.
    fn listed_id(&self, person: &Person) -> String {
        if self.class.list == List::Platforms { person.number.to_string() } else { person.id.clone() }
    }

    /// The people whose mark this is. Without a list, those are the authors of the hand-ins in it.
    fn people_of(&self, mark: &Mark) -> Vec<&Person> {
        let people = &self.class.people;
        let Some(lists) = &self.lists else {
            return mark.hand_ins.iter().flatten().map(|at| &people[people[self.senders[*at]].author]).collect();
        };
        let own = kit::distinct(mark.records.iter().map(|record| lists.people[*record]));
        assert!(own.len() < 2 && !own.contains(&None), "{mark:?} is not one student's, {}", self.describe());
        own.into_iter().flatten().map(|at| &people[at]).collect()
    }

    /// Checks each mark that is not withheld, and that nobody who has earned a point lacks a mark in silence.
    fn assert_right_or_withheld(&self, marks: &Marks) {
        let doubts = marks.doubts(&self.pile);
        let describe = || {
            format!(
                "{}
{}",
                self.describe(),
                marks.csv(None)
            )
        };
        let mut marked = Vec::new();
        for mark in marks.marks.iter().filter(|mark| !mark.is_withheld && marks.are_usable(&doubts)) {
            let points: [bool; TASKS] =
                std::array::from_fn(|task| mark.hand_ins[task].is_some_and(|at| marks.point(mark, at) == Some(1)));
            for person in self.people_of(mark) {
                assert_eq!(points, person.points, "a wrong mark for {}, {}", person.id, describe());
                marked.push(&person.id);
            }
        }
        if doubts.is_empty() && marks.open.is_empty() {
            let is_due = |it: &&Person| if self.list.is_some() { it.is_listed } else { it.points.contains(&true) };
            let missing = self.class.people.iter().filter(is_due).find(|it| !marked.contains(&&it.id));
            assert!(missing.is_none(), "no mark for {missing:?}, {}", describe());
        }
    }

    /// What a teacher who knows everything says of an open submission.
    fn answer(&self, open: &OpenSubmission) -> String {
        let people = &self.class.people;
        let person = &people[people[self.senders[open.hand_ins[0]]].author];
        if self.list.is_some() && !person.is_listed {
            return open.as_nobodys();
        }
        let student = if self.list.is_some() {
            let members =
                people.iter().filter(|it| it.id == person.id || it.group.is_some() && it.group == person.group);
            Candidate { label: Vec::from_iter(members.map(|it| self.listed_id(it))).join("+"), name: String::new() }
        } else {
            // The rows are then made from the submissions, so the right one is this submission's own. Teams gives
            // namesakes one folder, so a copier may have none.
            let own_name = &self.pile.students[self.checked[open.hand_ins[0]].student].name;
            match open.suggestions.iter().find(|it| it.name.starts_with(own_name)) {
                Some(own) => own.clone(),
                None => return open.as_nobodys(),
            }
        };
        if person.has_copied { open.as_copied_by(&student) } else { open.as_work_of(&student) }
    }
}

#[test]
fn every_mark_is_right_or_withheld_and_right_once_the_teacher_has_answered() {
    // Whose it is, and then whose seeds it has.
    const ROUNDS_MAX: usize = 3;
    let (classes, mut asked) = (testkit::seeds::runs(CLASSES), 0);
    for seed in 0..classes {
        let (graded, mut answers) = (Graded::new(seed, false), Vec::new());
        if graded.assert_fault_is_named().is_some() {
            continue;
        }
        for round in 0.. {
            let marks = graded.marks(&answers);
            graded.assert_right_or_withheld(&marks);
            if marks.open.is_empty() {
                assert_eq!(marks.doubts(&graded.pile), [], "{}", graded.describe());
                break;
            }
            assert!(round < ROUNDS_MAX, "{answers:?} leave {:?}, {}", marks.open, graded.describe());
            answers.extend(marks.open.iter().map(|open| graded.answer(open)));
        }
        asked += u64::from(!answers.is_empty());
    }
    assert!((classes / 4..classes * 9 / 10).contains(&asked), "{asked} of {classes} classes raised a question");
}

#[test]
fn a_class_of_careful_students_needs_no_question() {
    for seed in 0..testkit::seeds::runs(CLASSES) {
        let graded = Graded::new(seed, true);
        assert_eq!(graded.assert_fault_is_named(), None);
        let marks = graded.marks(&[]);
        assert_eq!(marks.doubts(&graded.pile), [], "{}", graded.describe());
        assert_eq!(marks.open, [], "{}", graded.describe());
        graded.assert_right_or_withheld(&marks);
    }
}
