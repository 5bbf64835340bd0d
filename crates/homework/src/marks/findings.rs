//! Checks each hand-in for copying: who else handed in the same run, and whose seed it has.
//!
//! A course with a key gives each student a `Seat`: 256 seeds derived from the student's ID. A run with somebody else's
//! seed earns no point. Equal runs, found by their fingerprint (`print`) or their link, are only reported.

use super::other_course::Misfit;
use super::{Copied, Finding, Rules};
use crate::hand_in::names::{agrees, are_apart, with_local_part};
use crate::hand_in::who::Basis;
use crate::hand_in::{Doubt, Remedy, Student};
use crate::identity::class::{Author, Class, OTHERS_NAMED};
use crate::replay::check::Checked;
use crate::seat::{Seat, plain_id, unsigned, unsigned_retyped};
use engine::i18n::say;
use std::collections::{BTreeMap, BTreeSet};

/// Who owns an ID that is listed for an author, or that the author typed (`Author::signed`).
#[derive(Copy, Clone, PartialEq)]
enum Owner {
    Author,
    Another,
    /// Several authors give it, and nothing shows that it is one's.
    Unknown,
}

/// An author's seeds, each with the ID that gives it.
struct Seats<'a> {
    known: Vec<(Seat, &'a str, Owner)>,
    /// Whether only a platform's internal number is known of the author, so that their seeds cannot be derived.
    is_id_unknown: bool,
}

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

impl Class<'_> {
    /// The index in `authors` of a hand-in's author.
    pub(crate) fn author_of(&self, hand_in: &Checked) -> usize {
        self.author_indexes[hand_in.student][hand_in.source]
    }

    /// Gives authors the IDs that they typed in full-width brackets. Such brackets often hold a class, so an ID counts
    /// only if the run has its seed, and nobody has signed with it as the page does.
    pub(crate) fn add_retyped_ids(&mut self, students: &[Student], checked: &[Checked], rules: &Rules) {
        let Some(key) = &rules.key else { return };
        let taken: BTreeSet<String> = self.authors.iter().flat_map(|author| author.signed.keys()).cloned().collect();
        for one in checked {
            let (student, author) = (&students[one.student], self.author_of(one));
            let (name, id) = unsigned_retyped(&student.sources[one.source].typed);
            if let Some(id) = id.map(plain_id).filter(|id| !taken.contains(id) && Seat::of(key, id).has(one.seed)) {
                *self.authors[author].signed.entry(id).or_default() |= agrees(name, &student.name);
            }
        }
    }

    pub fn findings(&self, checked: &[Checked], rules: &Rules) -> Vec<Finding> {
        let mut duplicates = Duplicates::default();
        let mut authors_by_seat = BTreeMap::<u64, BTreeSet<usize>>::new();
        for hand_in in checked {
            duplicates.add(hand_in, self.author_of(hand_in));
            authors_by_seat.entry(Seat::holding(hand_in.seed).seed(0)).or_default().insert(self.author_of(hand_in));
        }
        let seats = rules.key.as_ref().map(|key| self.seats(key));
        let taken: BTreeSet<u64> =
            seats.iter().flatten().flat_map(|seats| &seats.known).map(|it| it.0.seed(0)).collect();
        let finding = |hand_in: &Checked| {
            // A program is checked on the teacher's seeds.
            let seats = seats
                .as_ref()
                .filter(|_| hand_in.grade.solved && !hand_in.is_program)
                .map(|seats| &seats[self.author_of(hand_in)]);
            let seat = Seat::holding(hand_in.seed).seed(0);
            // A seat is a 64-bit hash, so a seed that fits into 32 bits is almost certainly no student's own.
            let is_personal = seat > u64::from(u32::MAX);
            let is_unclaimed = is_personal && !taken.contains(&seat) && authors_by_seat[&seat].len() == 1;
            let seed_check = seats.and_then(|seats| self.check_seed(seats, hand_in.seed, is_unclaimed));
            // Another student's own seed cannot come from a version without own seeds.
            let is_earlier = rules.accepts_any_seed && !taken.contains(&seat);
            let (is_foreign, seed_remark) =
                seed_check.map(|it| if is_earlier { self.earlier_seed() } else { it }).unzip();
            let is_solved = hand_in.grade.solved && is_foreign != Some(true);
            let (copied, remark) = match duplicates.authors_of(hand_in) {
                _ if hand_in.is_sites => {
                    (Some(Copied::Site), Some(say!(self.lang, "the site's own run", "网站自带的运行")))
                }
                // Only a student's own seed tells a copy of such an answer from a coincidence.
                Some(all) if hand_in.has_few_answers && !is_personal => {
                    let same = self.same_as(all, hand_in);
                    (
                        None,
                        Some(say!(self.lang, "{same}, but the task has few answers", "{same}，但该任务的答案本就不多")),
                    )
                }
                Some(all) if is_personal && rules.key.is_none() => {
                    let same = self.same_as(all, hand_in);
                    let remark = say!(self.lang, "{same}; no seeds were checked", "{same}；没有核对种子");
                    (Some(Copied::Class), Some(remark))
                }
                Some(all) => (Some(Copied::Class), Some(self.same_as(all, hand_in))),
                None => (None, None),
            };
            // Work for an unassigned task has another course's seed too, so report the task instead of the seed.
            let is_unset = rules.leaves_out(hand_in);
            let task_remark = (is_unset && hand_in.grade.solved)
                .then(|| say!(self.lang, "this course does not set this task", "这份课程安排没有布置这个任务"));
            let remarks: Vec<String> = task_remark.or(seed_remark).into_iter().chain(remark).collect();
            Finding {
                is_solved,
                counts: is_solved && (rules.counts_sites || !hand_in.is_sites),
                copied,
                remark: (!remarks.is_empty()).then(|| remarks.join(self.lang.pick("; ", "；"))),
                is_program: hand_in.is_program,
                is_unchecked: hand_in.is_unchecked,
                misfit: is_unset.then_some(Misfit::Task).or((is_foreign == Some(true)).then_some(Misfit::Seed)),
            }
        };
        checked.iter().map(finding).collect()
    }

    /// Adds a doubt for each ID that several authors give, if a point depends on it.
    pub(crate) fn doubt_shared_ids(&mut self, checked: &[Checked], rules: &Rules) {
        let ids = match &rules.key {
            Some(key) => self.contested_ids(key, checked, rules),
            None => self.ids_with_similar_names(),
        };
        for id in ids {
            self.doubts.push(self.contested(&id, rules));
            self.authors.iter_mut().for_each(|author| author.is_doubtful |= author.signed.contains_key(&id));
        }
    }

    /// The IDs that were typed beside names which may be one student's, whose points would be split between two rows.
    fn ids_with_similar_names(&self) -> BTreeSet<String> {
        let mut first_names = BTreeMap::new();
        let unlisted = self.authors.iter().filter(|it| it.student.basis == Basis::Typed && it.rows.is_empty());
        let signatures = unlisted.flat_map(|author| author.signed.keys().map(|id| (id, unsigned(author.name).0)));
        let similar =
            signatures.filter(|(id, name)| first_names.insert(*id, *name).is_some_and(|other| !are_apart(name, other)));
        similar.map(|(id, _)| id.clone()).collect()
    }

    /// The IDs whose owner is unknown, and whose seeds a run has.
    fn contested_ids(&self, key: &str, checked: &[Checked], rules: &Rules) -> BTreeSet<String> {
        let seats = self.seats(key);
        let mut ids = BTreeSet::new();
        for hand_in in
            checked.iter().filter(|hand_in| hand_in.grade.solved && !hand_in.is_program && !rules.leaves_out(hand_in))
        {
            let author = self.author_of(hand_in);
            // If the roster has another ID for the author, this one is not theirs.
            if let Some((_, id, Owner::Unknown)) = seats[author].known.iter().find(|(seat, ..)| seat.has(hand_in.seed))
                && !self.has_listed_id(&self.authors[author])
            {
                ids.insert((*id).to_owned());
            }
        }
        ids
    }

    fn contested(&self, id: &str, rules: &Rules) -> Doubt {
        let signers = Vec::from_iter(self.authors.iter().filter(|author| author.signed.contains_key(id)));
        let names =
            Vec::from_iter(signers.iter().take(OTHERS_NAMED).map(|it| it.name)).join(self.lang.pick(", ", "、"));
        let words = match rules.key {
            Some(_) => say!(
                self.lang,
                "several students give the ID {id}: {names}. Only its owner earns points with its seeds, and a roster with the students' IDs shows who that is",
                "有多名学生填写了学号 {id}：{names}。只有学号的主人才能用它的种子得分，而带学号的名单可以表明谁是主人"
            ),
            None => {
                say!(self.lang, "the ID {id} stands beside several names: {names}", "标识 {id} 对应着多个姓名：{names}")
            }
        };
        // A typed name beside another's ID would contradict any roster.
        let are_typed = signers.iter().all(|author| author.student.basis == Basis::Typed);
        Doubt::new(&words, if are_typed { Remedy::Correction } else { Remedy::Roster }).local(are_typed.then_some(id))
    }

    /// Whether the roster has an ID for this author, other than a mail address.
    fn has_listed_id(&self, author: &Author<'_>) -> bool {
        author.rows.iter().flat_map(|row| &self.listed[*row].ids).any(|id| !id.contains('@'))
    }

    fn same_as(&self, all: &BTreeSet<usize>, hand_in: &Checked) -> String {
        let others = all.iter().filter(|other| **other != self.author_of(hand_in)).take(OTHERS_NAMED);
        let names: Vec<&str> = others.map(|other| self.authors[*other].name).collect();
        let (more, names) = (all.len() - 1 - names.len(), names.join(self.lang.pick(", ", "、")));
        let what = match hand_in.is_program {
            true => self.lang.pick("program", "程序"),
            false => self.lang.pick("run", "运行"),
        };
        match more {
            0 => say!(self.lang, "same {what} as {names}", "与 {names} 的{what}相同"),
            _ => say!(self.lang, "same {what} as {names} and {more} more", "与 {names} 及另外 {more} 人的{what}相同"),
        }
    }

    /// The seats of each author in the course with this key.
    fn seats<'a>(&'a self, key: &str) -> Vec<Seats<'a>> {
        let listed = |row: &usize| self.listed[*row].ids.iter().flat_map(|id| with_local_part(id));
        let known: Vec<Vec<&str>> = self
            .authors
            .iter()
            .map(|it| it.ids.iter().copied().chain(it.rows.iter().flat_map(listed)).collect())
            .collect();
        let all_listed: BTreeSet<&str> = (0..self.listed.len()).flat_map(|row| listed(&row)).collect();
        let taken: BTreeSet<&str> = known.iter().flatten().copied().collect();
        // How many sign with each ID, and how many of them beside their own name.
        let mut signers = BTreeMap::<&str, (usize, usize)>::new();
        for (id, is_own_name) in self.authors.iter().flat_map(|author| &author.signed) {
            let (all, named) = signers.entry(id).or_default();
            (*all, *named) = (*all + 1, *named + usize::from(*is_own_name));
        }
        let seats_of = |(author, known): (&'a Author<'a>, &Vec<&'a str>)| {
            let signed = author.signed.iter().map(|(id, is_own_name)| {
                let id = id.as_str();
                let (all, named) = signers[id];
                // The row that has the ID may be this student's, unless another row is.
                let is_anothers = taken.contains(id) || !author.rows.is_empty() && all_listed.contains(id);
                let owner = match named {
                    _ if is_anothers => Owner::Another,
                    _ if all == 1 => Owner::Author,
                    1 if *is_own_name => Owner::Author,
                    1 => Owner::Another,
                    _ => Owner::Unknown,
                };
                (Seat::of(key, id), id, owner)
            });
            let student = author.student;
            let has_only_number = student.basis.is_platform() && student.has_number && author.signed.is_empty();
            Seats {
                known: known.iter().map(|id| (Seat::of(key, id), *id, Owner::Author)).chain(signed).collect(),
                is_id_unknown: has_only_number && !self.has_listed_id(author),
            }
        };
        self.authors.iter().zip(&known).map(seats_of).collect()
    }

    /// What [`Self::check_seed`] gives in a course that accepts passes from before it had own seeds.
    fn earlier_seed(&self) -> (bool, String) {
        let remark = say!(
            self.lang,
            "not this student's seed, but the course accepts passes from before it had own seeds",
            "用的不是这名学生的种子，但课程接受启用各自的种子之前完成的作业"
        );
        (false, remark)
    }

    /// `None` if the seed is the author's own. Otherwise, whether it costs the point, and a remark for the teacher.
    fn check_seed(&self, seats: &Seats<'_>, seed: u64, is_unclaimed: bool) -> Option<(bool, String)> {
        let lang = self.lang;
        match seats.known.iter().find(|(seat, ..)| seat.has(seed)) {
            Some((.., Owner::Author)) => None,
            Some((_, id, _)) => Some((
                true,
                say!(
                    lang,
                    "the run has the seed of ID {id}, which another student has or also gives",
                    "这次运行的种子属于学号 {id}，而另一名学生也使用这个学号"
                ),
            )),
            None if seats.is_id_unknown && is_unclaimed => Some((
                false,
                say!(
                    lang,
                    "the link came without an ID, so its seed was not checked; a roster with the students' IDs would do that",
                    "链接没有附带学号，因此未核对种子；提供带学号的名单即可核对"
                ),
            )),
            None => {
                Some((true, say!(lang, "the run does not have this student's seed", "这次运行用的不是这名学生的种子")))
            }
        }
    }
}
