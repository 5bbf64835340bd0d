//! From replayed hand-ins to marks: a row for each student.
//!
//! `Class` groups the hand-ins by author. Each hand-in gets a `Finding`, which says whether it earns a point and
//! whether it was copied. A student's `Mark` then takes the best hand-in for each task. A *package* is the course as a
//! SCORM package, for which an LMS reports a score beside the runs.

mod account;
mod findings;
mod open;
mod other_course;
mod question;
pub(crate) mod scale;
mod seeds;
mod table;
mod unread;

pub use open::{Candidate, OpenSubmission, SeedsOf};

use crate::hand_in::who::Basis;
use crate::hand_in::{Doubt, Lack, Pile, Remedy};
use crate::identity::class::{Author, Class, List};
use crate::identity::listed::Listed;
use crate::identity::unlisted::Unlisted;
use crate::identity::work::{By, Rows};
use crate::quiz::is_quiz;
use crate::replay::check::Checked;
use crate::replay::grade::Grade;
use crate::seat::{signed, unsigned};
use engine::i18n::{Lang, say};
use open::Asking;
use other_course::Misfit;
use seeds::{Seats, Seeds};
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

/// An LMS's full score, in hundredths of a per cent.
const FULL_SCORE: usize = 10_000;
/// The most that rounding to a whole per cent adds to a score.
const SCORE_ROUNDING: u32 = 50;

/// What earns a point.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Rules {
    /// The tasks that were set, as `lesson/task`.
    pub tasks: Vec<String>,
    /// The key of a course in which each student has their own seeds.
    pub key: Option<String>,
    /// Whether no course was given, so that runs with students' own seeds are a doubt.
    pub needs_course: bool,
    /// Whether the site's own runs earn points.
    pub counts_sites: bool,
    /// Whether a run earns points if it may have come with the question; `None` until the teacher has decided.
    pub counts_shared: Option<bool>,
    /// Whether marks are given although something that could raise them was not read.
    pub ignores_unread: bool,
    /// The teacher's answers about [open submissions](OpenSubmission), as `--same-student` takes them.
    pub same_students: Vec<String>,
    /// The tasks of the course's earlier versions that count, each with the task that has replaced it.
    pub earlier_tasks: BTreeMap<String, String>,
    /// Whether a run counts without its student's seed, because an earlier version had no key.
    pub(crate) accepts_any_seed: bool,
}

impl Rules {
    /// The hand-ins, with each earlier task replaced by the present one.
    fn with_present_tasks<'a>(&self, checked: &'a [Checked]) -> Cow<'a, [Checked]> {
        let mut renamed = Cow::Borrowed(checked);
        for (at, hand_in) in checked.iter().enumerate() {
            if let Some(present) = hand_in.task.as_ref().and_then(|task| self.earlier_tasks.get(task)) {
                renamed.to_mut()[at].task = Some(present.clone());
            }
        }
        renamed
    }
}

/// Where else a run is found.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Copied {
    /// The site stores it.
    Site,
    /// Another student handed it in too. Honest students can coincide.
    Class,
}

/// The verdict on a hand-in, after comparing it with the rest of the class.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Finding {
    /// Whether it solves its task, and with the student's own seed if the course asks for that.
    pub is_solved: bool,
    /// Whether it earns its point.
    pub counts: bool,
    /// Where else its run is found.
    pub copied: Option<Copied>,
    /// What the teacher should know about whose run it is.
    pub remark: Option<String>,
    pub(crate) is_program: bool,
    pub(crate) is_unchecked: bool,
    pub(crate) misfit: Option<Misfit>,
    /// The verdict on its seed, if that was checked.
    seeds: Option<Seeds>,
    /// Whether the student whose seeds it has handed in the same run.
    is_owners_run: bool,
}

impl Finding {
    /// The grade of the hand-in, with what was found.
    pub fn grade(&self, checked: &Checked, lang: Lang) -> Grade {
        let mut grade = checked.grade.clone();
        grade.solved = self.is_solved;
        if let Some(remark) = &self.remark {
            let why = grade.why;
            grade.why = match self.is_solved || self.is_program {
                true => say!(lang, "{why}; {remark}", "{why}；{remark}"),
                false => remark.clone(),
            };
        }
        grade
    }

    /// The hand-in's row in the CSV report. The address of a program's failing run is appended to the reason.
    pub fn cells(&self, checked: &Checked, lang: Lang) -> [String; 7] {
        let mut grade = self.grade(checked, lang);
        if let Some(address) = checked.program_address().filter(|_| !grade.solved) {
            grade.why += &format!(" {address}");
        }
        grade.cells()
    }
}

/// One student's marks.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Mark {
    /// The student's name.
    pub name: String,
    /// The student's ID; may be empty.
    pub id: String,
    /// For each task that was set, the index of the best hand-in for it.
    pub hand_ins: Vec<Option<usize>>,
    /// How many of those earn their point.
    pub total: u32,
    /// What the teacher should know.
    pub notes: Vec<String>,
    /// Whether the student handed in nothing.
    pub is_absent: bool,
    /// The indexes of the student's CSV records in the list of the class.
    pub records: Vec<usize>,
    /// Whether a doubt, an open submission or unread work concerns the student, so that their points and total are not to be used.
    pub is_withheld: bool,
    /// Whether anything of the student's could be graded.
    pub(crate) has_work: bool,
    /// Whether the notes say that the total may be wrong.
    pub(crate) is_unsure: bool,
    /// The tasks that the student handed in, but that were not set.
    pub(crate) unset_tasks: BTreeSet<String>,
    /// What the student handed in that was not read, and may be work.
    pub(crate) unread: Vec<Lack>,
}

impl Mark {
    fn blank(name: &str, id: Option<&String>, records: Vec<usize>, rules: &Rules) -> Self {
        Self {
            name: name.to_owned(),
            id: id.cloned().unwrap_or_default(),
            hand_ins: vec![None; rules.tasks.len()],
            records,
            ..Self::default()
        }
    }

    /// Notes that no work is the student's. The path is of work in a folder that the student's row names.
    fn note_absence(&mut self, path: Option<&str>, lang: Lang) {
        self.is_unsure |= path.is_some();
        self.notes.push(match path {
            Some(path) => say!(
                lang,
                "no work bears this student's name; the student's row points to {path}, which was not taken for joint work",
                "没有哪份作业署有该生的姓名；名单中该生所在的行指向 {path}，但它未被视为小组作业"
            ),
            None => say!(lang, "nothing was handed in", "没有提交"),
        });
    }

    /// Adds up the best hand-ins, and notes what may make that total wrong.
    fn sum_up(
        &mut self,
        authors: &[&Author<'_>],
        listed: Option<&Listed>,
        (checked, marks): (&[Checked], &Marks),
        lang: Lang,
    ) {
        self.notes.dedup();
        for at in self.hand_ins.iter().flatten() {
            let (hand_in, finding) = (&checked[*at], &marks.findings[*at]);
            self.total += u32::from(finding.counts);
            // A run that solves nothing has no more to say, but a quiz has its score, and a program its failure.
            let has_score = hand_in.task.as_ref().and_then(|it| it.split_once('/')).is_some_and(|(_, id)| is_quiz(id));
            let failure = ((hand_in.link.is_none() || hand_in.is_program || has_score) && !hand_in.grade.solved)
                .then_some(&hand_in.grade.why);
            if let (Some(task), Some(why)) = (&hand_in.task, finding.remark.as_ref().or(failure)) {
                self.notes.push(say!(lang, "{task}: {why}", "{task}：{why}"));
            }
        }
        self.note_unset_tasks(&marks.tasks, lang);
        let sources = || authors.iter().flat_map(|author| &author.sources);
        let groups = authors.iter().filter(|author| author.by == Some(By::Group));
        self.notes.extend(
            groups.map(|group| say!(lang, "a group's work, handed in as {}", "小组作业，以 {} 的名义提交", group.name)),
        );
        self.notes.extend(sources().filter_map(|source| Some(source.lack.as_ref()?.words.clone())));
        let count = self.notes.len();
        let (score, runs) = (
            sources().filter(|it| it.is_of_package).filter_map(|it| it.score).max().unwrap_or(0),
            self.hand_ins.iter().flatten().count(),
        );
        // Warn if the LMS's score is higher than the recorded runs can explain.
        if score.saturating_sub(SCORE_ROUNDING) as usize * marks.package_tasks > runs * FULL_SCORE {
            let (score, tasks) = (f64::from(score) / 100.0, marks.package_tasks);
            self.notes.push(say!(
                lang,
                "the LMS has the score {score}, but runs for only {runs} of {tasks} tasks; let the student open the package again",
                "学习平台上的分数是 {score}，但 {tasks} 个任务中只有 {runs} 个有运行记录；请让该生重新打开课程包"
            ));
        }
        if self.has_work && listed.is_some_and(|it| it.is_draft) {
            self.notes.push(say!(lang, "a draft, which was never submitted", "这是草稿，没有正式提交"));
        }
        self.is_unsure = self.notes.len() > count;
    }
}

/// The marks of a class.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Marks {
    /// The tasks that were set.
    pub tasks: Vec<String>,
    /// One for each hand-in, in their order.
    pub findings: Vec<Finding>,
    /// By name. With a gradebook, also those who handed in nothing.
    pub marks: Vec<Mark>,
    /// What the teacher has yet to answer.
    pub open: Vec<OpenSubmission>,
    /// While any is open, all students that it can be given to, by name.
    pub candidates: Vec<Candidate>,
    /// The answers that have settled something.
    pub used_answers: BTreeSet<String>,
    /// How many of the tasks a package has: all but the programs.
    package_tasks: usize,
    /// Whether all hand-ins came from a package.
    pub(crate) is_of_package: bool,
    /// How many authors were identified by each method: in the roster (`Ok`), or without it (`Err`).
    pub(crate) ways: BTreeMap<Result<By, Basis>, usize>,
    /// The warning about runs that came with the question, such as a model answer.
    of_question: Option<String>,
    /// Sentences on the columns that were used in the lists of the class.
    pub(crate) list_accounts: Vec<String>,
    pub(crate) doubts: Vec<Doubt>,
    /// The indexes of the doubts in `Pile::doubts` that the roster has not settled.
    unsettled: BTreeSet<usize>,
}

impl Marks {
    /// Implements [`Marks::of`]. It takes the gradebook's rows, because this module may not import `gradebook`.
    pub(crate) fn of_listed(
        pile: &Pile,
        checked: &[Checked],
        rules: &Rules,
        list: Option<&[Listed]>,
        lang: Lang,
    ) -> Self {
        let (students, checked) = (&pile.students, &*rules.with_present_tasks(checked));
        let unlisted = Unlisted::new(if list.is_some() { &[] } else { students });
        let class = Class::new(students, list.map_or(List::Made(&unlisted), List::Given), &rules.same_students, lang);
        let seats = rules.key.as_ref().map(|key| Seats::new(&class, checked, key, rules.accepts_any_seed));
        let mut findings = class.findings(checked, rules, seats.as_ref());
        let (of_question, unclear_runs) = question::discount(&class, checked, rules, &mut findings);
        let mut all = Self {
            tasks: rules.tasks.clone(),
            findings,
            of_question,
            package_tasks: rules.tasks.iter().filter(|task| task.split('/').next() != Some(workshop::ID)).count(),
            is_of_package: !checked.is_empty()
                && checked.iter().all(|it| students[it.student].sources[it.source].is_of_package),
            list_accounts: account::columns_in_paths(&class.roster.titles_in_paths, lang),
            doubts: class.doubts.clone(),
            unsettled: class.unsettled.clone(),
            ..Self::default()
        };
        let (mut marks, authors) = all.points(&class, checked, rules);
        unread::note(&mut marks, &authors, &class, &pile.unread);
        let asking = Asking {
            class: &class,
            seats: seats.as_ref(),
            checked,
            findings: &all.findings,
            tasks: &rules.tasks,
            marks: &marks,
        };
        let (open, withheld) = asking.open();
        if !open.is_empty() {
            let students = class.roster.listed.iter().enumerate().filter(|(_, it)| !it.may_be_remark);
            all.candidates = students.map(|(row, _)| asking.candidate(&Rows::from([row]))).collect();
            all.candidates.sort_by_cached_key(|it| it.name.to_lowercase());
        }
        all.open = open;
        all.used_answers = class.answers.used.take();
        all.marks = with_notes(marks, &authors, &class, &withheld);
        if !rules.ignores_unread {
            all.withhold_for_unread(lang);
        }
        for author in class.authors.iter().filter(|it| !it.is_open) {
            let way = author.by.filter(|by| class.has_list || *by == By::Answer).ok_or(author.student.basis);
            *all.ways.entry(way).or_default() += 1;
        }
        all.doubts.extend(all.nobody_matches(&class).map(Doubt::local));
        if let Some(words) = all.other_seeds_words(lang).filter(|_| !all.open.is_empty()) {
            all.doubts.push(Doubt::new(&words, Remedy::OtherFile).local());
        }
        all.doubts.extend(unclear_runs);
        if rules.needs_course && checked.iter().any(Checked::has_personal_seed) {
            let words = say!(
                lang,
                "runs have students' own seeds, and without the course a run that was copied from a classmate would earn its point",
                "有些运行用的是学生各自的种子；没有课程就无法核对，从同学那里抄来的运行也会得分"
            );
            all.doubts.push(Doubt::new(&words, Remedy::Course));
        }
        all
    }

    /// The points of each row of the list, and then of those who are not in this class; each with its authors.
    fn points<'a>(
        &self,
        class: &'a Class<'a>,
        checked: &[Checked],
        rules: &Rules,
    ) -> (Vec<Mark>, Vec<Vec<&'a Author<'a>>>) {
        let listed = class.roster.listed;
        let blank = |it: &Listed| {
            let records = [it.record].into_iter().chain(it.repeats.iter().copied());
            Mark::blank(&it.name, it.id(), records.filter(|_| class.has_list).collect(), rules)
        };
        let mut marks = Vec::from_iter(listed.iter().map(blank));
        let mut marks_by_author: Vec<Vec<usize>> = Vec::new();
        let mut authors: Vec<Vec<&Author<'_>>> = vec![Vec::new(); marks.len()];
        for author in &class.authors {
            let mut own = Vec::from_iter(author.rows.iter().copied());
            if own.is_empty() && !author.is_open {
                own.push(marks.len());
                let typed_id = unsigned(&author.sources[0].typed).1.map(str::to_owned);
                let id = author.student.ids.first().or(typed_id.as_ref());
                marks.push(Mark::blank(author.name, id, Vec::new(), rules));
                authors.push(Vec::new());
            }
            own.iter().for_each(|index| authors[*index].push(author));
            marks_by_author.push(own);
        }
        for (at, hand_in) in checked.iter().enumerate() {
            marks_by_author[class.author_of(hand_in)]
                .iter()
                .for_each(|index| self.keep_if_best(&mut marks[*index], checked, at));
        }
        for (row, (mark, authors)) in marks.iter_mut().zip(&authors).enumerate() {
            mark.sum_up(authors, listed.get(row), (checked, self), class.lang);
        }
        (marks, authors)
    }

    /// Whether a run is also handed in for a task that was set. The results of one run stand side by side.
    fn solves_set_task(&self, checked: &[Checked], at: usize) -> bool {
        let is_same = |other: &&Checked| (other.student, &other.link) == (checked[at].student, &checked[at].link);
        let mut results =
            checked[..at].iter().rev().take_while(is_same).chain(checked[at..].iter().take_while(is_same));
        results.any(|it| it.task.as_ref().is_some_and(|task| self.tasks.contains(task)))
    }

    /// Takes a hand-in for a student's task, if it is the best so far.
    fn keep_if_best(&self, mark: &mut Mark, checked: &[Checked], at: usize) {
        let rank = |at: usize| {
            let Finding { counts, is_unchecked, ref remark, .. } = self.findings[at];
            (counts, is_unchecked, checked[at].grade.solved, remark.is_none())
        };
        let hand_in = &checked[at];
        mark.has_work = true;
        mark.unread.extend(unread::of_link(hand_in));
        match self.tasks.iter().position(|task| Some(task) == hand_in.task.as_ref()) {
            Some(column) if mark.hand_ins[column].is_none_or(|best| rank(at) > rank(best)) => {
                mark.hand_ins[column] = Some(at)
            }
            None if hand_in.task.is_none() => mark.notes.push(hand_in.grade.why.clone()),
            None if self.findings[at].misfit == Some(Misfit::Task) && !self.solves_set_task(checked, at) => {
                mark.unset_tasks.extend(hand_in.task.clone())
            }
            _ => {}
        }
    }

    /// What is unclear about this pile, besides the [open submissions](Self::open).
    pub fn doubts(&self, pile: &Pile) -> Vec<Doubt> {
        self.unsettled.iter().filter_map(|at| pile.doubts.get(*at)).chain(&self.doubts).cloned().collect()
    }

    /// Whether there are marks to use in spite of these doubts and the open submissions: those of the students whom none
    /// concerns.
    pub fn are_usable(&self, doubts: &[Doubt]) -> bool {
        let has_marks = self.marks.iter().any(|mark| mark.has_work && !mark.is_withheld);
        doubts.iter().all(|doubt| doubt.is_local) && (has_marks || doubts.is_empty() && self.open.is_empty())
    }

    /// How many tasks the full mark takes. A package has no programs.
    pub(crate) fn out_of(&self) -> usize {
        if self.is_of_package { self.package_tasks } else { self.tasks.len() }
    }

    /// With a gradebook: who handed in nothing, and who is not in it. Neither gets a mark there.
    pub fn unfilled(&self, lang: Lang) -> Vec<String> {
        let names = |is_wanted: fn(&Mark) -> bool| {
            let names: Vec<String> =
                self.marks.iter().filter(|it| is_wanted(it)).map(|it| self.full_name(it)).collect();
            let names = names.join(lang.pick("; ", "；")).replace(char::is_control, " ");
            (!names.is_empty()).then_some(names)
        };
        let absent = names(|mark| mark.is_absent && !mark.is_unsure)
            .map(|names| say!(lang, "Handed in nothing: {names}", "没有提交：{names}"));
        let unmatched = names(|mark| mark.records.is_empty() && !mark.is_withheld)
            .map(|names| say!(lang, "Not found in the list of the class: {names}", "在全班名单中找不到：{names}"));
        absent.into_iter().chain(unmatched).collect()
    }

    /// A student's name, with the ID if another has that name too.
    pub fn full_name(&self, mark: &Mark) -> String {
        let first = self.marks.partition_point(|other| other.name.to_lowercase() < mark.name.to_lowercase());
        let mut namesakes =
            self.marks[first..].iter().take_while(|other| other.name.to_lowercase() == mark.name.to_lowercase());
        match !mark.id.is_empty()
            && unsigned(&mark.name).1.is_none()
            && (mark.name.is_empty()
                || namesakes.any(|other| other.id != mark.id && other.records.is_empty() == mark.records.is_empty()))
        {
            true => signed(&mark.name, &mark.id),
            false => mark.name.clone(),
        }
    }

    /// How many hand-ins are the site's own runs and how many are equal to another's; `None` if there are none.
    pub fn copies(&self, lang: Lang) -> Option<String> {
        let count = |kind, is_program| {
            self.findings.iter().filter(|it| it.copied == Some(kind) && it.is_program == is_program).count()
        };
        let (site, class) = (count(Copied::Site, false), count(Copied::Class, false));
        let runs = (site + class > 0).then(|| {
            say!(
                lang,
                "Runs that are the site's own: {site}. Runs that another student also handed in: {class}.",
                "网站自带的运行：{site} 份。与其他学生相同的运行：{class} 份。"
            )
        });
        let same = count(Copied::Class, true);
        let programs = (same > 0).then(|| {
            say!(lang, "Programs that another student also handed in: {same}.", "与其他学生相同的程序：{same} 份。")
        });
        let both = runs.into_iter().chain(programs);
        both.reduce(|runs, programs| runs + lang.pick(" ", "") + &programs)
    }
}

/// The marks by name, with the notes on those who are withheld, absent or not in the list.
fn with_notes(marks: Vec<Mark>, authors: &[Vec<&Author<'_>>], class: &Class<'_>, withheld: &Rows) -> Vec<Mark> {
    let (lang, mut kept) = (class.lang, Vec::new());
    for (row, (mut mark, authors)) in marks.into_iter().zip(authors).enumerate() {
        let listed = class.roster.listed.get(row);
        let mut sources = authors.iter().flat_map(|author| &author.sources);
        mark.is_withheld = withheld.contains(&row) || sources.any(|source| class.is_doubtful(source));
        mark.is_absent = authors.is_empty() && mark.unread.is_empty() && !mark.is_withheld;
        if mark.is_withheld {
            mark.notes =
                vec![say!(lang, "no marks yet: it is unclear whose some work is", "暂无成绩：有作业不清楚属于谁")];
            mark.is_unsure = false;
        } else if mark.is_absent {
            mark.note_absence(class.named_paths.get(&row).copied(), lang);
        } else if class.has_list && listed.is_none() {
            mark.notes.push(say!(lang, "not found in the gradebook", "在成绩册中找不到"));
        }
        if let Some(author) = authors.first().filter(|_| mark.name.is_empty()) {
            author.name.clone_into(&mut mark.name);
        }
        let is_no_student =
            authors.is_empty() && listed.is_some_and(|it| it.may_be_remark) || mark.is_absent && !class.has_list;
        if !is_no_student {
            kept.push(mark);
        }
    }
    kept.sort_by_cached_key(|mark| (mark.name.to_lowercase(), mark.id.clone()));
    kept
}
