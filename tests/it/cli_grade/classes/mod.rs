//! Made-up classes whose true marks are known: every mark must be right or withheld.

mod download;
mod made_up;

use download::{DOWNLOAD, KEY, LESSON, TASK_IDS};
use made_up::{Class, List, Person, TASKS};
use netsplit::homework::check::{Checked, Checker};
use netsplit::homework::gradebook::Gradebook;
use netsplit::homework::intake::{Intake, Pile, TaskName};
use netsplit::homework::marks::{Mark, Marks};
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
    list: Option<Gradebook>,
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
        let list = download::list(&class).map(|text| Gradebook::read_roster(text.as_bytes(), Lang::En).unwrap());
        Self { seed, class, pile, checked, senders, list }
    }

    fn marks(&self, answers: &[String]) -> Marks {
        let own = if self.class.has_own_seeds { format!("own={KEY}&") } else { String::new() };
        let course = Syllabus::read(&format!("{own}l={LESSON}:{}&v=1", TASK_IDS.join(","))).unwrap();
        let mut rules = course.rules(lessons::find, &self.checked);
        rules.same_students = answers.to_vec();
        Marks::of(&self.pile.students, &self.checked, &rules, self.list.as_ref(), Lang::En)
    }

    /// The ID by which the list knows a person.
    fn listed_id(&self, person: &Person) -> String {
        if self.class.list == List::Platforms { person.number.to_string() } else { person.id.clone() }
    }

    /// The people whose mark this is. Without a list, those are the authors of the hand-ins in it.
    fn people_of(&self, mark: &Mark) -> Vec<&Person> {
        let people = &self.class.people;
        if self.list.is_none() {
            return mark.hand_ins.iter().flatten().map(|at| &people[people[self.senders[*at]].author]).collect();
        }
        let is_listed = !mark.notes.iter().any(|note| note.contains("not found"));
        people.iter().filter(|it| is_listed && it.is_listed && self.listed_id(it) == mark.id).collect()
    }

    /// Checks each mark that is not withheld, and that nobody who has earned a point lacks a mark in silence.
    fn assert_right_or_withheld(&self, marks: &Marks) {
        let doubts = marks.doubts(&self.pile);
        let describe = || format!("seed {}: {:#?}\n{:#?}", self.seed, self.class, marks.marks);
        let mut marked = Vec::new();
        for mark in marks.marks.iter().filter(|mark| !mark.is_withheld && marks.are_usable(&doubts)) {
            let points: [bool; TASKS] =
                std::array::from_fn(|task| mark.hand_ins[task].is_some_and(|at| marks.point(mark, at) == Some(1)));
            for person in self.people_of(mark) {
                assert_eq!(points, person.points, "a wrong mark for {}, {}", person.id, describe());
                marked.push(&person.id);
            }
        }
        if doubts.is_empty() {
            let is_due = |it: &&Person| if self.list.is_some() { it.is_listed } else { it.points.contains(&true) };
            let missing = self.class.people.iter().filter(is_due).find(|it| !marked.contains(&&it.id));
            assert!(missing.is_none(), "no mark for {missing:?}, {}", describe());
        }
    }
}

#[test]
#[should_panic(expected = "a wrong mark")]
fn the_present_rules_give_a_wrong_mark_after_a_slip() {
    for seed in 0..testkit::seeds::runs(CLASSES) {
        let graded = Graded::new(seed, false);
        graded.assert_right_or_withheld(&graded.marks(&[]));
    }
}
