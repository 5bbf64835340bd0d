//! From replayed hand-ins to marks: whose run each is, and a row for each student.

use crate::check::Checked;
use crate::gradebook::Gradebook;
use crate::intake::Student;
use crate::seat::Seat;
use crate::{Grade, csv};
use engine::i18n::{Lang, say};
use std::collections::{BTreeMap, BTreeSet};

/// A note names at most so many others who have the same run.
const OTHERS_NAMED: usize = 3;

/// What earns a point.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Rules {
    /// The tasks that were set, as `lesson/task`.
    pub tasks: Vec<String>,
    /// The key of a course in which each student has their own seeds.
    pub key: Option<String>,
    /// Whether the site's own runs earn points.
    pub counts_sites: bool,
}

/// Where else a run is found.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Copied {
    /// The site stores it.
    Site,
    /// Another student handed it in for the same task. Honest students can coincide.
    Class,
}

/// A hand-in as it stands in its class.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Finding {
    /// Whether it solves its task, and with the student's own seed if the course asks for that.
    pub is_solved: bool,
    /// Whether it earns its point.
    pub counts: bool,
    /// Where else its run is found.
    pub copied: Option<Copied>,
    /// What the teacher should know about whose run it is.
    pub remark: Option<String>,
    is_program: bool,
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

    /// The cells of the hand-in in a file. No column is for links, so that of a program's failure ends its reason.
    pub fn cells(&self, checked: &Checked, lang: Lang) -> [String; 7] {
        let mut grade = self.grade(checked, lang);
        if let Some(address) = checked.program_address().filter(|_| !grade.solved) {
            grade.why += &format!(" {address}");
        }
        grade.cells()
    }
}

/// One student's marks.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Mark {
    /// The student's name.
    pub name: String,
    /// The student's ID; may be empty.
    pub id: String,
    /// For each task that was set, the place of the best hand-in for it.
    pub hand_ins: Vec<Option<usize>>,
    /// How many of those earn their point.
    pub total: u32,
    /// What the teacher should know.
    pub notes: Vec<String>,
    /// Whether the student handed in nothing.
    pub is_absent: bool,
    /// The student's row in the gradebook.
    pub row: Option<usize>,
}

impl Mark {
    fn blank(name: &str, id: Option<&String>, row: Option<usize>, rules: &Rules) -> Self {
        Self {
            name: name.to_owned(),
            id: id.cloned().unwrap_or_default(),
            hand_ins: vec![None; rules.tasks.len()],
            total: 0,
            notes: Vec::new(),
            is_absent: false,
            row,
        }
    }
}

/// The marks of a class.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Marks {
    /// The tasks that were set.
    pub tasks: Vec<String>,
    /// One for each hand-in, in their order.
    pub findings: Vec<Finding>,
    /// By name. With a gradebook, also those who handed in nothing.
    pub marks: Vec<Mark>,
}

/// A class, with each student's row in the gradebook.
struct Class<'a> {
    students: &'a [Student],
    rows: Vec<Option<usize>>,
    book: Option<&'a Gradebook>,
    lang: Lang,
}

impl Marks {
    /// Judges the hand-ins of these students.
    pub fn of(
        students: &[Student],
        checked: &[Checked],
        rules: &Rules,
        book: Option<&Gradebook>,
        lang: Lang,
    ) -> Self {
        let rows = book.map_or_else(|| vec![None; students.len()], |book| book.rows_of(students));
        let class = Class {
            students,
            rows,
            book,
            lang,
        };
        let findings = class.findings(checked, rules);
        let mark = |(student, row): (&Student, &Option<usize>)| {
            let id = student.ids.first().or(student.signed.keys().next());
            Mark::blank(&student.name, id, *row, rules)
        };
        let mut marks: Vec<Mark> = students.iter().zip(&class.rows).map(mark).collect();
        let columns: BTreeMap<&String, usize> = rules.tasks.iter().zip(0..).collect();
        let rank = |at: usize| {
            (
                findings[at].counts,
                checked[at].grade.solved,
                findings[at].remark.is_none(),
            )
        };
        for (at, one) in checked.iter().enumerate() {
            let mark = &mut marks[one.student];
            match one.task.as_ref().and_then(|task| columns.get(task)) {
                Some(&column) if mark.hand_ins[column].is_none_or(|best| rank(at) > rank(best)) => {
                    mark.hand_ins[column] = Some(at);
                }
                None if one.task.is_none() => mark.notes.push(one.grade.why.clone()),
                _ => {}
            }
        }
        for mark in &mut marks {
            class.sum_up(mark, checked, &findings);
        }
        let taken: BTreeSet<usize> = class.rows.iter().flatten().copied().collect();
        for (row, listed) in book
            .iter()
            .flat_map(|book| book.students.iter().enumerate())
        {
            marks.extend((!taken.contains(&row)).then(|| Mark {
                is_absent: true,
                notes: vec![say!(lang, "nothing was handed in", "没有提交")],
                ..Mark::blank(
                    &listed.name,
                    listed.number.as_ref().or(listed.ids.first()),
                    Some(row),
                    rules,
                )
            }));
        }
        marks.sort_by_cached_key(|mark| (mark.name.to_lowercase(), mark.id.clone()));
        Self {
            tasks: rules.tasks.clone(),
            findings,
            marks,
        }
    }

    /// The marks as CSV, with the mark by which Excel knows UTF-8: name, ID, a column a task, total, notes.
    pub fn csv(&self) -> String {
        let tasks = self.tasks.iter().map(String::as_str);
        let head = ["name", "id"]
            .into_iter()
            .chain(tasks)
            .chain(["total", "notes"]);
        let mut text = format!("\u{feff}{}\n", csv(head));
        for mark in &self.marks {
            let points = mark.hand_ins.iter().map(|at| match at {
                Some(at) if self.findings[*at].counts => "1",
                Some(_) => "0",
                None => "",
            });
            let (total, notes) = (mark.total.to_string(), mark.notes.join(" | "));
            text += &csv([&*mark.name, &mark.id]
                .into_iter()
                .chain(points)
                .chain([&*total, &notes]));
            text.push('\n');
        }
        text
    }

    /// With a gradebook: who handed in nothing, and who is not in it. Neither gets a mark there.
    pub fn unfilled(&self, lang: Lang) -> Vec<String> {
        let names = |is_it: fn(&Mark) -> bool| {
            let names: Vec<&str> = self
                .marks
                .iter()
                .filter(|it| is_it(it))
                .map(|it| &*it.name)
                .collect();
            let names = names
                .join(lang.pick("; ", "；"))
                .replace(char::is_control, " ");
            (!names.is_empty()).then_some(names)
        };
        let absent = names(|mark| mark.is_absent)
            .map(|names| say!(lang, "Handed in nothing: {names}", "没有提交：{names}"));
        let unmatched = names(|mark| mark.row.is_none()).map(|names| {
            say!(
                lang,
                "Not found in the gradebook by an ID: {names}",
                "按标识在成绩册中找不到：{names}"
            )
        });
        absent.into_iter().chain(unmatched).collect()
    }

    /// How many hand-ins are the site's own runs and how many are equal to another's; `None` if there are none.
    pub fn copies(&self, lang: Lang) -> Option<String> {
        let count = |kind, is_program| {
            self.findings
                .iter()
                .filter(|it| it.copied == Some(kind) && it.is_program == is_program)
                .count()
        };
        let (site, class) = (count(Copied::Site, false), count(Copied::Class, false));
        let runs = (site + class > 0).then(|| say!(
            lang,
            "Runs that are the site's own: {site}. Runs that another student also handed in: {class}.",
            "网站自带的运行：{site} 份。与其他学生相同的运行：{class} 份。"
        ));
        let same = count(Copied::Class, true);
        let programs = (same > 0).then(|| {
            say!(
                lang,
                "Programs that another student also handed in: {same}.",
                "与其他学生相同的程序：{same} 份。"
            )
        });
        let both = runs.into_iter().chain(programs);
        both.reduce(|runs, programs| runs + lang.pick(" ", "") + &programs)
    }
}

impl Class<'_> {
    fn findings(&self, checked: &[Checked], rules: &Rules) -> Vec<Finding> {
        let mut same = BTreeMap::<(u64, Option<&String>), BTreeSet<usize>>::new();
        for one in checked {
            if let Some(print) = one.print {
                same.entry((print, one.task.as_ref()))
                    .or_default()
                    .insert(one.student);
            }
        }
        let seats = rules.key.as_ref().map(|key| self.seats(key));
        let finding = |one: &Checked| {
            let all = one
                .print
                .and_then(|print| same.get(&(print, one.task.as_ref())));
            let all = all.filter(|all| all.len() > 1);
            // A program is checked on the teacher's seeds.
            let foreign = seats
                .as_ref()
                .filter(|_| one.grade.solved && !one.is_program);
            let foreign = foreign.and_then(|seats| self.foreign(&seats[one.student], one.seed));
            let is_solved = one.grade.solved && foreign.is_none();
            let (copied, remark) = match all {
                _ if one.is_sites => (
                    Some(Copied::Site),
                    Some(say!(self.lang, "the site's own run", "网站自带的运行")),
                ),
                Some(all) => (Some(Copied::Class), Some(self.same_as(all, one))),
                None => (None, None),
            };
            let remarks: Vec<String> = foreign.into_iter().chain(remark).collect();
            Finding {
                is_solved,
                counts: is_solved && (rules.counts_sites || !one.is_sites),
                copied,
                remark: (!remarks.is_empty()).then(|| remarks.join(self.lang.pick("; ", "；"))),
                is_program: one.is_program,
            }
        };
        checked.iter().map(finding).collect()
    }

    fn same_as(&self, all: &BTreeSet<usize>, one: &Checked) -> String {
        let others = all
            .iter()
            .filter(|other| **other != one.student)
            .take(OTHERS_NAMED);
        let names: Vec<&str> = others.map(|other| &*self.students[*other].name).collect();
        let (more, names) = (
            all.len() - 1 - names.len(),
            names.join(self.lang.pick(", ", "、")),
        );
        let what = match one.is_program {
            true => self.lang.pick("program", "程序"),
            false => self.lang.pick("run", "运行"),
        };
        match more {
            0 => say!(
                self.lang,
                "same {what} as {names}",
                "与 {names} 的{what}相同"
            ),
            _ => say!(
                self.lang,
                "same {what} as {names} and {more} more",
                "与 {names} 及另外 {more} 人的{what}相同"
            ),
        }
    }

    /// Each student's seats. One that the student signed with, but that is or may be another's, comes with its ID.
    fn seats(&self, key: &str) -> Vec<Vec<(Seat, Option<&str>)>> {
        let listed = |row: usize| self.book.map_or(&[][..], |book| &book.students[row].ids);
        let known: Vec<Vec<&str>> = (self.students.iter().zip(&self.rows))
            .map(|(student, row)| student.ids.iter().chain(row.map_or(&[][..], listed)))
            .map(|ids| ids.flat_map(|id| with_local_part(id)).collect())
            .collect();
        let all_listed = self
            .book
            .iter()
            .flat_map(|book| &book.students)
            .flat_map(|it| &it.ids);
        let all_listed: BTreeSet<&str> = all_listed.flat_map(|id| with_local_part(id)).collect();
        let taken: BTreeSet<&str> = known.iter().flatten().copied().collect();
        // How many sign with each ID, and how many of them beside their own name.
        let mut signers = BTreeMap::<&str, (usize, usize)>::new();
        for (id, is_own_name) in self.students.iter().flat_map(|student| &student.signed) {
            let (all, named) = signers.entry(id).or_default();
            (*all, *named) = (*all + 1, *named + usize::from(*is_own_name));
        }
        let of = |(place, student): (usize, &'_ Student)| {
            let own = known[place].iter().map(|id| (Seat::of(key, id), None));
            let signed = student.signed.iter().map(|(id, is_own_name)| {
                let (id, (all, named)) = signers
                    .get_key_value(&**id)
                    .map_or(("", (0, 0)), |(id, counts)| (*id, *counts));
                // The row that has the ID may be this student's, unless another row is.
                let is_anothers =
                    taken.contains(id) || self.rows[place].is_some() && all_listed.contains(id);
                let is_own = !is_anothers && (all == 1 || *is_own_name && named == 1);
                (Seat::of(key, id), (!is_own).then_some(id))
            });
            own.chain(signed).collect()
        };
        self.students.iter().enumerate().map(of).collect()
    }

    /// Why a seed is not a student's own.
    fn foreign(&self, seats: &[(Seat, Option<&str>)], seed: u64) -> Option<String> {
        match seats.iter().find(|(seat, _)| seat.has(seed)) {
            Some((_, None)) => None,
            Some((_, Some(id))) => Some(say!(
                self.lang,
                "the run has the seed of ID {id}, which another student has or also gives",
                "这次运行的种子属于学号 {id}，而另一名学生也使用这个学号"
            )),
            None => Some(say!(
                self.lang,
                "the run does not have this student's seed",
                "这次运行用的不是这名学生的种子"
            )),
        }
    }

    fn sum_up(&self, mark: &mut Mark, checked: &[Checked], findings: &[Finding]) {
        let lang = self.lang;
        mark.notes.dedup();
        for at in mark.hand_ins.iter().flatten() {
            let (one, finding) = (&checked[*at], &findings[*at]);
            mark.total += u32::from(finding.counts);
            let unplayed = (one.link.is_none() && !one.grade.solved).then_some(&one.grade.why);
            if let (Some(task), Some(why)) = (&one.task, finding.remark.as_ref().or(unplayed)) {
                mark.notes
                    .push(say!(lang, "{task}: {why}", "{task}：{why}"));
            }
        }
        if self.book.is_some() && mark.row.is_none() {
            mark.notes
                .push(say!(lang, "not found in the gradebook", "在成绩册中找不到"));
        }
    }
}

/// An ID, and of a mail address also what stands before the `@`.
fn with_local_part(id: &str) -> impl Iterator<Item = &str> {
    [Some(id), id.split_once('@').map(|it| it.0)]
        .into_iter()
        .flatten()
}
