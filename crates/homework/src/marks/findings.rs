//! Checks each hand-in for copying: who else handed in the same run, and whose seed it has.
//!
//! A run with somebody else's seed earns no point. Equal runs, found by their fingerprint (`print`) or their link, are
//! only reported.

use super::other_course::Misfit;
use super::seeds::{Seats, Seeds};
use super::{Copied, Finding, Rules};
use crate::identity::class::Class;
use crate::identity::work::{Answer, Work};
use crate::replay::check::Checked;
use crate::seat::Seat;
use engine::i18n::say;
use std::collections::{BTreeMap, BTreeSet};

/// The most students that one message names.
pub(super) const OTHERS_NAMED: usize = 3;

/// The authors of each run that solves a task, and of each program.
#[derive(Default)]
struct Duplicates<'a> {
    by_print: BTreeMap<(u64, Option<&'a str>), BTreeSet<usize>>,
    /// Links are compared too, since a run's fingerprint differs from task to task.
    by_link: BTreeMap<&'a str, BTreeSet<usize>>,
}

impl<'a> Duplicates<'a> {
    fn add(&mut self, hand_in: &'a Checked, author: usize) {
        let Some(print) = hand_in.print else { return };
        self.by_print.entry((print, hand_in.task.as_deref())).or_default().insert(author);
        if let Some(link) = hand_in.link.as_deref().filter(|_| !hand_in.is_program) {
            self.by_link.entry(link).or_default().insert(author);
        }
    }

    /// The authors who handed in the same run or program, if there are several.
    fn authors_of(&self, hand_in: &'a Checked) -> Option<&BTreeSet<usize>> {
        let by_print = self.by_print.get(&(hand_in.print?, hand_in.task.as_deref()));
        let by_link = hand_in.link.as_deref().and_then(|link| self.by_link.get(link));
        by_print.into_iter().chain(by_link).find(|all| all.len() > 1)
    }
}

impl<'a> Class<'a> {
    pub(crate) fn work_of(&self, hand_in: &Checked) -> &Work<'a> {
        &self.work[self.work_index(hand_in.student, hand_in.source)]
    }

    /// The index in `authors` of a hand-in's author.
    pub(crate) fn author_of(&self, hand_in: &Checked) -> usize {
        self.author_indexes[self.work_index(hand_in.student, hand_in.source)]
    }

    pub(super) fn findings(&self, checked: &[Checked], rules: &Rules, seats: Option<&Seats<'_>>) -> Vec<Finding> {
        let mut duplicates = Duplicates::default();
        checked.iter().for_each(|hand_in| duplicates.add(hand_in, self.author_of(hand_in)));
        checked.iter().map(|hand_in| self.finding(hand_in, duplicates.authors_of(hand_in), rules, seats)).collect()
    }

    /// `same` has the authors who handed in this run, if there are several.
    fn finding(
        &self,
        hand_in: &Checked,
        same: Option<&BTreeSet<usize>>,
        rules: &Rules,
        seats: Option<&Seats<'_>>,
    ) -> Finding {
        let lang = self.lang;
        // A program is checked on the teacher's seeds.
        let seats = seats.filter(|_| hand_in.grade.solved && !hand_in.is_program);
        let owner = seats.and_then(|seats| seats.owner(hand_in));
        let is_owners_run = owner.zip(same).is_some_and(|(owner, same)| {
            let mut others = same.iter().filter(|author| **author != self.author_of(hand_in));
            others.any(|author| !self.authors[*author].rows.is_disjoint(&owner.rows))
        });
        let seeds = seats.map(|seats| seats.verdict(hand_in, is_owners_run));
        let is_said_copied = matches!(self.work_of(hand_in).answer, Some(Answer::Copied(_)));
        let has_right_seeds = seeds.as_ref().is_none_or(Seeds::earn_the_point);
        let is_solved = hand_in.grade.solved && has_right_seeds && !is_said_copied;
        let (copied, copy_remark) = self.copy(hand_in, same, rules).unzip();
        // Work for an unassigned task has another course's seed too, so report the task instead of the seed.
        let is_unset = rules.leaves_out(hand_in);
        let remark = if is_unset && hand_in.grade.solved {
            Some(say!(lang, "this course does not set this task", "这份课程安排没有布置这个任务"))
        } else if is_said_copied && has_right_seeds {
            Some(say!(lang, "you have marked it as copied", "你已把它标为抄袭"))
        } else {
            seeds.as_ref().and_then(|seeds| seeds.remark(owner.map(|it| it.id), lang))
        };
        let remarks = Vec::from_iter(remark.into_iter().chain(copy_remark));
        let has_other_courses_seeds = !has_right_seeds && owner.is_none();
        Finding {
            is_solved,
            counts: is_solved && (rules.counts_sites || !hand_in.is_sites),
            copied: copied.flatten(),
            remark: (!remarks.is_empty()).then(|| remarks.join(lang.pick("; ", "；"))),
            is_program: hand_in.is_program,
            is_unchecked: hand_in.is_unchecked,
            misfit: is_unset.then_some(Misfit::Task).or(has_other_courses_seeds.then_some(Misfit::Seed)),
            seeds,
            is_owners_run,
        }
    }

    /// Where else a run is found, if that makes it a copy, and a remark.
    fn copy(
        &self,
        hand_in: &Checked,
        same: Option<&BTreeSet<usize>>,
        rules: &Rules,
    ) -> Option<(Option<Copied>, String)> {
        let lang = self.lang;
        if hand_in.is_sites {
            return Some((Some(Copied::Site), say!(lang, "the site's own run", "网站自带的运行")));
        }
        let (same, is_personal) = (self.same_as(same?, hand_in), Seat::holding(hand_in.seed).is_personal());
        // Only a student's own seed tells a copy of such an answer from a coincidence.
        Some(if hand_in.has_few_answers && !is_personal {
            (None, say!(lang, "{same}, but the task has few answers", "{same}，但该任务的答案本就不多"))
        } else if is_personal && rules.key.is_none() {
            (Some(Copied::Class), say!(lang, "{same}; no seeds were checked", "{same}；没有核对种子"))
        } else {
            (Some(Copied::Class), same)
        })
    }

    fn same_as(&self, all: &BTreeSet<usize>, hand_in: &Checked) -> String {
        let others = all.iter().filter(|other| **other != self.author_of(hand_in)).take(OTHERS_NAMED);
        let names: Vec<&str> = others.map(|other| self.authors[*other].name).collect();
        let (more, names) = (all.len() - 1 - names.len(), names.join(self.lang.pick(", ", "、")));
        let what =
            if hand_in.is_program { self.lang.pick("program", "程序") } else { self.lang.pick("run", "运行") };
        match more {
            0 => say!(self.lang, "same {what} as {names}", "与 {names} 的{what}相同"),
            _ => say!(self.lang, "same {what} as {names} and {more} more", "与 {names} 及另外 {more} 人的{what}相同"),
        }
    }
}
