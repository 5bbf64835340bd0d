//! The submissions about which the teacher is asked, and whose marks they withhold.

use super::findings::OTHERS_NAMED;
use super::seeds::{Seats, Seeds};
use super::{Copied, Finding, Mark};
use crate::hand_in::who::Basis;
use crate::identity::answers::{COPIED, NOBODY, label, work_label};
use crate::identity::class::Class;
use crate::identity::likeness::Likeness;
use crate::identity::work::{Open, Rows, Why, Work};
use crate::replay::check::Checked;
use engine::i18n::say;
use std::collections::{BTreeMap, BTreeSet};

/// Only so many open submissions are compared with the whole list. The others' turn comes when those are answered.
const COMPARED_MAX: usize = 50;

/// A student or a group that an open submission can be given to.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Candidate {
    /// What an answer calls them.
    pub label: String,
    /// Their name, with an ID.
    pub name: String,
}

/// The ID whose seeds the runs of an open submission have.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SeedsOf {
    /// Whose ID that is, and whether they handed in the same run, as sentences.
    pub words: String,
    /// The label of the student who alone has that ID, if there is one.
    pub owner: Option<String>,
    /// Whether several give that ID, and no list says whose it is. It may then be no mistyped one.
    pub is_contested: bool,
}

/// A submission of which only the teacher knows whose it is, or whether it was copied.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OpenSubmission {
    /// What an answer calls it.
    pub label: String,
    /// Its file, and what is unclear.
    pub words: String,
    /// The likeliest students first.
    pub suggestions: Vec<Candidate>,
    /// Whether it is certainly the first suggestion's, and only its seeds are unclear.
    pub is_assigned: bool,
    /// Whether it bears exactly the ID of the first suggestion, who lacks its tasks, and nothing in it names another.
    pub has_exact_id: bool,
    /// Set if counting it for a student may mean counting the seeds of another's ID.
    pub seeds: Option<SeedsOf>,
    /// If its ID stands beside several names, the answer that all who give it are one student.
    pub as_one_student: Option<String>,
    /// The indexes of its replayed hand-ins.
    pub hand_ins: Vec<usize>,
}

impl OpenSubmission {
    /// The answer that it counts for a student, even with the seeds of a mistyped ID.
    pub fn as_work_of(&self, student: &Candidate) -> String {
        format!("{}={}", self.label, student.label)
    }

    /// The answer that a student has copied it.
    pub fn as_copied_by(&self, student: &Candidate) -> String {
        self.as_work_of(student) + COPIED
    }

    /// The answer that it counts for no student of the class.
    pub fn as_nobodys(&self) -> String {
        format!("{}={NOBODY}", self.label)
    }

    /// Whether its runs have the seeds of another ID than this student's, who has then mistyped the ID or copied them.
    pub fn has_foreign_seeds_for(&self, student: &Candidate) -> bool {
        let is_owner = |owner: &String| student.label.split('+').any(|member| member == owner);
        self.seeds.as_ref().is_some_and(|seeds| !seeds.owner.as_ref().is_some_and(is_owner))
    }
}

/// A class with the points that its students have so far. `marks` begins with a mark for each row of the list.
pub(super) struct Asking<'a> {
    pub class: &'a Class<'a>,
    pub seats: Option<&'a Seats<'a>>,
    pub checked: &'a [Checked],
    pub findings: &'a [Finding],
    pub tasks: &'a [String],
    pub marks: &'a [Mark],
}

impl Asking<'_> {
    /// The open submissions, and the rows whose marks they withhold.
    pub fn open(&self) -> (Vec<OpenSubmission>, Rows) {
        let class = self.class;
        let (mut of_authors, mut of_seeds) =
            (BTreeMap::<usize, Vec<usize>>::new(), BTreeMap::<&str, Vec<usize>>::new());
        for (at, (hand_in, finding)) in self.checked.iter().zip(self.findings).enumerate() {
            of_authors.entry(class.author_of(hand_in)).or_default().push(at);
            if let Some(Seeds::Open(label)) = &finding.seeds {
                of_seeds.entry(label).or_default().push(at);
            }
        }
        let (mut all, mut withheld, mut likeness) = (Vec::new(), Rows::new(), None);
        let (mut asked, mut unassigned_tasks) = (BTreeSet::new(), BTreeSet::new());
        for (work, author) in class.work.iter().zip(&class.author_indexes) {
            let Some(open) = work.open().filter(|_| !class.is_doubtful(work.source)) else { continue };
            if asked.insert(author) {
                let hand_ins = of_authors.remove(author).unwrap_or_default();
                withheld.extend(&open.named);
                if open.may_be_anybodys {
                    unassigned_tasks.extend(self.tasks_solved(&hand_ins));
                }
                let likeness = likeness.get_or_insert_with(|| Likeness::new(class.roster.listed));
                let compared = match all.len() < COMPARED_MAX {
                    true => (0..class.roster.listed.len()).collect(),
                    false => open.named.iter().copied().take(OTHERS_NAMED).collect(),
                };
                let tasks = self.tasks_solved(&hand_ins);
                let alike = likeness.ranked(work, open, |row| self.lacks_any(row, &tasks), compared);
                all.push(self.about_author(work, open, hand_ins, alike));
            }
        }
        withheld.extend((0..class.roster.listed.len()).filter(|row| self.lacks_any(*row, &unassigned_tasks)));
        for (label, hand_ins) in of_seeds {
            let rows = &class.authors[class.author_of(&self.checked[hand_ins[0]])].rows;
            let tasks = self.tasks_solved(&hand_ins);
            if rows.iter().any(|row| self.lacks_any(*row, &tasks)) {
                withheld.extend(rows);
                all.push(self.about_seeds(label, rows, hand_ins));
            }
        }
        (all, withheld)
    }

    /// The columns of the tasks that these hand-ins solve.
    fn tasks_solved(&self, hand_ins: &[usize]) -> BTreeSet<usize> {
        let solved = hand_ins.iter().map(|at| &self.checked[*at]).filter(|it| it.grade.solved || it.is_unchecked);
        solved.filter_map(|it| self.tasks.iter().position(|task| Some(task) == it.task.as_ref())).collect()
    }

    fn lacks_any(&self, row: usize, tasks: &BTreeSet<usize>) -> bool {
        tasks.iter().any(|task| self.marks[row].hand_ins[*task].is_none_or(|best| !self.findings[best].counts))
    }

    pub fn candidate(&self, rows: &Rows) -> Candidate {
        let names = Vec::from_iter(rows.iter().map(|row| self.class.roster.listed[*row].full_name()));
        let name = names.join(self.class.lang.pick(", ", "、")).replace(char::is_control, " ");
        Candidate { label: self.class.answers.label_of(rows), name }
    }

    fn about_author(&self, work: &Work<'_>, open: &Open, hand_ins: Vec<usize>, alike: Vec<usize>) -> OpenSubmission {
        let (roster, tasks) = (&self.class.roster, self.tasks_solved(&hand_ins));
        let lacks_work = |row| self.lacks_any(row, &tasks);
        let alike = alike.into_iter().take(OTHERS_NAMED).map(|row| Rows::from([row]));
        let mut suggested = Vec::from_iter(Some(open.likeliest.clone()).filter(|rows| !rows.is_empty()));
        suggested.extend(alike.filter(|rows| *rows != open.likeliest));
        suggested.truncate(OTHERS_NAMED);
        let is_exact = |rows: &Rows| {
            let ids = Vec::from_iter(work.given_ids());
            !ids.is_empty() && ids.iter().all(|id| roster.with_id(id) == *rows) && rows.iter().copied().all(lacks_work)
        };
        let has_listed_typed_seeds = |at: &usize| {
            let (Some(seats), hand_in) = (self.seats, &self.checked[*at]) else { return false };
            seats.has_typed_seeds(hand_in) && seats.owner(hand_in).is_some_and(|it| !it.rows.is_empty())
        };
        let with_typed_seeds = Vec::from_iter(hand_ins.iter().copied().filter(has_listed_typed_seeds));
        OpenSubmission {
            label: work_label(work),
            words: self.why_open(work, open),
            has_exact_id: open.why == Why::Nobody && suggested.first().is_some_and(is_exact),
            suggestions: suggested.iter().map(|rows| self.candidate(rows)).collect(),
            is_assigned: false,
            as_one_student: work.own_id().filter(|_| open.why == Why::SharedId).map(label),
            seeds: (!with_typed_seeds.is_empty()).then(|| self.seeds_of(&with_typed_seeds)),
            hand_ins,
        }
    }

    fn about_seeds(&self, label: &str, rows: &Rows, hand_ins: Vec<usize>) -> OpenSubmission {
        let (lang, student) = (self.class.lang, self.candidate(rows));
        let (path, name) = (&self.class.work_of(&self.checked[hand_ins[0]]).source.path, &student.name);
        let words = say!(
            lang,
            "{path}: {name} handed in runs whose seeds may be somebody else's",
            "{path}：{name} 提交的运行所用的种子可能是别人的"
        );
        OpenSubmission {
            label: label.to_owned(),
            words: words.replace(char::is_control, " "),
            suggestions: vec![student],
            is_assigned: true,
            as_one_student: None,
            has_exact_id: false,
            seeds: Some(self.seeds_of(&hand_ins)),
            hand_ins,
        }
    }

    fn why_open(&self, work: &Work<'_>, open: &Open) -> String {
        let (lang, roster, who) = (self.class.lang, &self.class.roster, self.author_words(work));
        let more = if open.named.len() > OTHERS_NAMED { lang.pick(", …", "……") } else { "" };
        let names = self.candidate(&open.named.iter().copied().take(OTHERS_NAMED).collect()).name + more;
        let mut words = match open.why {
            Why::Nobody => say!(lang, "{who} matches no student exactly", "{who}与任何学生都不完全相符"),
            Why::Several if open.named.len() == 1 => {
                say!(lang, "{who} fits {names}, but so does another's", "{who}对得上 {names}，但另一个人的作业也对得上")
            }
            Why::Several => say!(lang, "{who} fits several students: {names}", "{who}对得上多名学生：{names}"),
            Why::SharedId => {
                say!(lang, "{who} has an ID that stands beside several names", "{who}所写的学号对应着多个姓名")
            }
            Why::Conflict => say!(lang, "{who} names different students: {names}", "{who}指向不同的学生：{names}"),
        };
        if work.student.basis == Basis::Moodle
            && self.class.has_list
            && !roster.is_worksheet()
            && open.likeliest.is_empty()
        {
            words += lang.pick(
                ". The assignment's grading worksheet shows whose each submission is",
                "。该作业的评分工作表能表明每份作业属于谁",
            );
        }
        match &*work.source.path {
            "" => words,
            path => say!(lang, "{path}: {words}", "{path}：{words}"),
        }
        .replace(char::is_control, " ")
    }

    /// Work, by all the names that it bears.
    fn author_words(&self, work: &Work<'_>) -> String {
        let (lang, student, typed) = (self.class.lang, work.student, &work.source.typed);
        let name = match student.known_ids().first() {
            Some(id) if !student.account_name.is_empty() => crate::seat::signed(&student.account_name, id),
            Some(id) => id.clone(),
            None => student.account_name.clone(),
        };
        match (&*name, &**typed) {
            ("", "") if student.basis == Basis::Folder => say!(lang, "the work of “{}”", "“{}”的作业", student.name),
            ("", "") => say!(lang, "the work in it", "其中的作业"),
            ("", name) | (name, "") => say!(lang, "the work of “{name}”", "“{name}”的作业"),
            _ if name == *typed => say!(lang, "the work of “{name}”", "“{name}”的作业"),
            _ => say!(lang, "the work that “{name}” handed in as “{typed}”", "“{name}”以“{typed}”的名义提交的作业"),
        }
    }

    /// Whose seeds these hand-ins have, which are of one seat.
    fn seeds_of(&self, hand_ins: &[usize]) -> SeedsOf {
        let (class, lang, first) = (self.class, self.class.lang, &self.checked[hand_ins[0]]);
        let Some(owner) = self.seats.and_then(|seats| seats.owner(first)) else {
            let words = say!(
                lang,
                "The runs have the seeds of an ID that nobody has given, or of another course.",
                "这些运行的种子属于一个没有人填写过的学号，或者属于另一门课程。"
            );
            return SeedsOf { words, owner: None, is_contested: false };
        };
        let is_contested = owner.rows.len() > 1 || !owner.is_among(&owner.rows);
        let (id, names) = (owner.id, self.candidate(&owner.rows.iter().copied().take(OTHERS_NAMED).collect()).name);
        let mut findings = hand_ins.iter().map(|at| &self.findings[*at]);
        let is_same = findings.any(|it| if is_contested { it.copied == Some(Copied::Class) } else { it.is_owners_run });
        let whose = match is_contested {
            true => say!(lang, "the ID {id}, which several give", "学号 {id}（有多人填写）"),
            false => names,
        };
        let same = match (is_contested, is_same) {
            (true, true) => lang.pick("Another submission has the same run.", "另一份作业中有相同的运行。"),
            (true, false) => lang.pick("No other submission has the same run.", "其他作业中没有相同的运行。"),
            (false, true) => lang.pick("That student handed in the same run.", "该生也提交了相同的运行。"),
            (false, false) => {
                lang.pick("No other submission of that student has the same run.", "该生的其他作业中没有相同的运行。")
            }
        };
        let words = say!(lang, "The runs have the seeds of {whose}. {same}", "这些运行的种子属于 {whose}。{same}");
        let owner = (!is_contested).then(|| class.answers.label_of(&owner.rows));
        SeedsOf { words: words.replace(char::is_control, " "), owner, is_contested }
    }
}
