//! Detects runs that belong to the question, such as a model answer that an export repeats in everybody's work.
//!
//! That many students have one run proves nothing, since they may have copied it. So links are grouped by their
//! *place*: the `Label`, or text before them. If most students have the same link after "Example" and different ones
//! after "Your answer", the first earns no point. Unclear cases become a `Doubt`, for the teacher to decide.

use super::{Finding, Rules};
use crate::hand_in::label::Label;
use crate::hand_in::{Doubt, Remedy};
use crate::identity::class::Class;
use crate::replay::check::Checked;
use engine::i18n::{Lang, say};
use engine::sim::Micros;
use kit::session::script_of;
use std::collections::{BTreeMap, BTreeSet};

/// How many of a student's runs for one task are compared with a shared run.
const RUNS_COMPARED: usize = 16;
/// Fewer students with one run and nothing else are taken to have copied it.
const CROWD_MIN: usize = 3;

/// Indexes into `Class::authors`.
type Authors = BTreeSet<usize>;
/// Who has each link.
type Holders<'a> = BTreeMap<&'a str, Authors>;
/// A link at one place.
type Spot<'a> = (&'a Label, &'a str);

/// Whose the runs at one place are.
#[derive(Copy, Clone, PartialEq, Eq)]
enum Owner {
    Students,
    Unclear,
    Question,
}

/// Where the links of a class stand.
#[derive(Default)]
struct Survey<'a> {
    authors: Authors,
    holders: Holders<'a>,
    places: BTreeMap<&'a Label, Holders<'a>>,
    /// The tasks of the course that each link solves.
    tasks: BTreeMap<&'a str, BTreeSet<&'a str>>,
    /// What each author has for each of those tasks.
    runs: BTreeMap<(usize, &'a str), BTreeSet<Spot<'a>>>,
    /// The links that honest students may well share.
    may_coincide_links: BTreeSet<&'a str>,
    /// The words before links that at most half of the class has. Answers stand there.
    answer_words: BTreeSet<&'a str>,
    /// Whether some link stands after words that only ask for an answer.
    has_answer_place: bool,
}

impl<'a> Survey<'a> {
    fn new(class: &Class<'_>, checked: &'a [Checked], rules: &Rules) -> Self {
        let mut survey = Self::default();
        for hand_in in checked {
            let Some(link) = hand_in.link.as_deref() else { continue };
            let author = class.author_of(hand_in);
            survey.authors.insert(author);
            survey.holders.entry(link).or_default().insert(author);
            survey.places.entry(&hand_in.label).or_default().entry(link).or_default().insert(author);
            if let Some(task) = assigned_task(hand_in, rules).filter(|_| hand_in.grade.solved) {
                survey.tasks.entry(link).or_default().insert(task);
                survey.runs.entry((author, task)).or_default().insert((&hand_in.label, link));
            }
            if hand_in.has_few_answers {
                survey.may_coincide_links.insert(link);
            }
        }
        let is_rare = |link: &&str| !survey.is_majority(survey.holders[*link].len());
        let answered = survey.places.iter().filter(|(_, links)| links.keys().any(is_rare));
        let answer_words = answered.map(|(&label, _)| label.words.as_str()).collect();
        let has_answer_place = survey.places.keys().any(|it| it.is_plain() && !it.words.is_empty());
        Self { answer_words, has_answer_place, ..survey }
    }

    fn is_majority(&self, count: usize) -> bool {
        count > 1 && count * 2 > self.authors.len()
    }

    /// Whether `count` is at least 80 % of the authors, and at least [`CROWD_MIN`].
    fn is_nearly_all(&self, count: usize) -> bool {
        count >= CROWD_MIN && count * 5 >= self.authors.len() * 4
    }

    /// The places at which an author has a rarer run for the same tasks as this link.
    fn alternatives(&self, author: usize, link: &str) -> Vec<&'a Label> {
        let tasks = self.tasks.get(link);
        let runs = tasks.and_then(BTreeSet::first).and_then(|task| self.runs.get(&(author, *task)));
        let is_alternative =
            |other: &str| self.tasks.get(other) == tasks && self.holders[other].len() < self.holders[link].len();
        runs.into_iter().flatten().take(RUNS_COMPARED).filter(|it| is_alternative(it.1)).map(|it| it.0).collect()
    }

    /// How many of those who have a link at this place also have an answer of their own at another.
    fn answered_elsewhere(&self, label: &Label, links: &Holders<'_>) -> usize {
        let mut answered = Authors::new();
        for (link, holders) in links {
            let has_answer = |author: &usize| self.alternatives(*author, link).iter().any(|other| *other != label);
            answered.extend(holders.iter().copied().filter(has_answer));
        }
        answered.len()
    }

    /// Decides whose the links with this label are. Three things point to the question: the links repeat among
    /// students, the label calls them a model answer or an example, and their holders also answered elsewhere.
    fn owner(&self, label: &Label, links: &Holders<'_>) -> Owner {
        let counts = || links.values().map(Authors::len);
        // 90 % is enough, since a few students may have overwritten the question's link.
        let is_repeated = counts().filter(|count| *count > 1).sum::<usize>() * 10 >= counts().sum::<usize>() * 9;
        if !is_repeated && !label.names_model_answer() {
            return Owner::Students;
        }
        let holder_count = links.values().flatten().collect::<BTreeSet<_>>().len();
        let answered = self.answered_elsewhere(label, links);
        let has_few_answers_only = links.keys().all(|link| self.may_coincide_links.contains(*link));
        if label.names_model_answer() {
            // "Paste the correct answer" may itself head the place for answers.
            let may_be_answers = has_few_answers_only && !self.has_answer_place;
            return if is_repeated && self.is_majority(holder_count) && !may_be_answers {
                Owner::Question
            } else if is_repeated || answered > 0 || self.authors.len() < CROWD_MIN {
                Owner::Unclear
            } else {
                Owner::Students
            };
        }
        let most = counts().max().unwrap_or(0);
        // Honest students may share a run, but they do not all write the same sentence before it.
        if answered == 0 && self.is_nearly_all(most) && label.follows_sentence {
            return Owner::Unclear;
        }
        // Where a task has few answers, a second answer alone says nothing about whose the first is.
        if label.is_plain() || has_few_answers_only && !label.names_example() && !self.has_answer_place {
            return Owner::Students;
        }
        if are_many(answered, holder_count) {
            let may_coincide = has_few_answers_only || links.keys().any(|link| is_made_at_start(link));
            let is_certain = !may_coincide || label.names_example() && self.has_answer_place;
            return if self.is_majority(most) && !label.is_signed && is_certain {
                Owner::Question
            } else {
                Owner::Unclear
            };
        }
        let is_suspect = match answered {
            0 => self.is_nearly_all(most) && !self.looks_copied(label, links),
            _ => self.is_majority(most),
        };
        if is_suspect && !self.answer_words.contains(label.words.as_str()) { Owner::Unclear } else { Owner::Students }
    }

    /// Whether something other than the question explains that everybody has these links here.
    fn looks_copied(&self, label: &Label, links: &Holders<'_>) -> bool {
        let is_only_column = label.is_in_column && self.places.len() == 1;
        label.is_signed || is_only_column || links.keys().all(|link| self.may_coincide_links.contains(*link))
    }

    /// Whether nearly everybody has one link here, and the rest another, as in a form whose example is to be replaced.
    fn may_be_prefilled(&self, label: &Label, links: &Holders<'_>) -> bool {
        let Some(most) = links.values().max_by_key(|holders| holders.len()) else { return false };
        let is_replaced = links.values().any(|holders| !holders.is_subset(most));
        self.is_nearly_all(most.len()) && is_replaced && !label.is_plain() && !self.looks_copied(label, links)
    }

    /// Whether an author has a run of their own at a place where they do not have this link.
    fn has_answer_apart(&self, author: usize, link: &str) -> bool {
        let has_link = |label: &Label| self.places[label].get(link).is_some_and(|holders| holders.contains(&author));
        !self.alternatives(author, link).into_iter().all(has_link)
    }

    /// The links that are suspect whatever their labels: nearly everybody has them, and either many also have a run of
    /// their own, or somebody has one at another place.
    fn superfluous(&self) -> BTreeSet<&'a str> {
        let mut links = BTreeSet::new();
        for (link, holders) in
            self.holders.iter().filter(|it| self.is_nearly_all(it.1.len()) && !self.may_coincide_links.contains(*it.0))
        {
            let answered = holders.iter().filter(|author| !self.alternatives(**author, link).is_empty());
            let is_apart = holders.iter().any(|author| self.has_answer_apart(*author, link));
            if are_many(answered.count(), holders.len()) || is_apart {
                links.insert(*link);
            }
        }
        links
    }

    /// The links that are not plainly the students', each at its place.
    fn suspects(&self) -> BTreeMap<Spot<'a>, Owner> {
        let (superfluous, mut suspects) = (self.superfluous(), BTreeMap::new());
        for (&label, links) in &self.places {
            let place_owner = match self.owner(label, links) {
                Owner::Students if self.may_be_prefilled(label, links) => Owner::Unclear,
                owner => owner,
            };
            for (&link, holders) in links {
                let owner = match (place_owner, holders.len() > 1) {
                    (Owner::Question | Owner::Unclear, true) => place_owner,
                    (Owner::Question | Owner::Unclear, false) if label.names_model_answer() => Owner::Unclear,
                    // A line with a name that no other has is that student's.
                    (_, false) if label.is_signed => continue,
                    _ if superfluous.contains(link) => Owner::Unclear,
                    _ => continue,
                };
                suspects.insert((label, link), owner);
            }
        }
        suspects
    }
}

/// Whether all acts of a run came before its clock started. Honest students who press the same buttons then have one link.
fn is_made_at_start(link: &str) -> bool {
    script_of(link).is_ok_and(|script| script.0.iter().all(|act| act.at == Micros::ZERO))
}

/// Whether `count` is at least two and a third of `all`, which is too many to be just second attempts.
const fn are_many(count: usize, all: usize) -> bool {
    count > 1 && count * 3 >= all
}

/// The task of a hand-in, if the course sets it.
fn assigned_task<'a>(hand_in: &'a Checked, rules: &Rules) -> Option<&'a str> {
    hand_in.task.as_ref().filter(|task| rules.tasks.contains(task)).map(String::as_str)
}

/// Whose run each hand-in is.
fn owners(class: &Class<'_>, checked: &[Checked], rules: &Rules) -> Vec<Owner> {
    let suspects = Survey::new(class, checked, rules).suspects();
    let questions: BTreeSet<&str> = suspects.iter().filter(|it| *it.1 == Owner::Question).map(|it| it.0.1).collect();
    let mut owners = Vec::new();
    for hand_in in checked {
        let link = hand_in.link.as_deref().unwrap_or_default();
        // It stays the question's run if a student pastes it as an answer, unless an honest answer may equal it.
        let is_questions = questions.contains(link) && !hand_in.has_few_answers;
        owners.push(match (suspects.get(&(&hand_in.label, link)), rules.counts_shared) {
            _ if is_questions => Owner::Question,
            (None, _) | (Some(Owner::Unclear), Some(true)) => Owner::Students,
            (Some(Owner::Unclear), Some(false)) => Owner::Question,
            (Some(owner), _) => *owner,
        });
    }
    owners
}

/// Takes the points from the question's runs. Gives a line that says so if there are any, and a doubt for each
/// unclear run on which a point depends.
pub(crate) fn discount(
    class: &Class<'_>,
    checked: &[Checked],
    rules: &Rules,
    findings: &mut [Finding],
) -> (Option<String>, Vec<Doubt>) {
    let (lang, owners) = (class.lang, owners(class, checked, rules));
    let (mut discounted, mut earned, mut unclear) = (Vec::new(), BTreeSet::new(), Vec::new());
    for ((hand_in, finding), owner) in checked.iter().zip(findings).zip(owners) {
        let point =
            assigned_task(hand_in, rules).filter(|_| finding.counts).map(|task| (class.author_of(hand_in), task));
        match owner {
            Owner::Students => earned.extend(point),
            Owner::Unclear => unclear.extend(point.map(|point| (hand_in, point))),
            Owner::Question => {
                let remark = say!(lang, "the question's run, not the student's", "这是题目自带的运行，不是学生的");
                (finding.is_solved, finding.counts) = (false, false);
                (finding.copied, finding.remark) = (None, Some(remark));
                discounted.push(hand_in);
            }
        }
    }
    let (mut named, mut doubts) = (BTreeSet::new(), Vec::new());
    for (hand_in, point) in unclear {
        if !earned.contains(&point) && named.insert(&hand_in.link) {
            doubts.push(doubt(hand_in, class.authors[point.0].name, lang));
        }
    }
    let count = discounted.iter().map(|hand_in| &hand_in.link).collect::<BTreeSet<_>>().len();
    let caution = discounted.first().map(|hand_in| {
        let run = described(hand_in, lang);
        say!(
            lang,
            "Runs that are part of the question, and earn no point: {count}. The first is {run}",
            "题目自带、不计分的运行：{count} 个。第一个是{run}"
        )
    });
    (caution, doubts)
}

fn doubt(hand_in: &Checked, name: &str, lang: Lang) -> Doubt {
    let run = described(hand_in, lang);
    let words = say!(
        lang,
        "the mark of {name} depends on a run that may be part of the question, and not the student's own: {run}",
        "{name} 的成绩取决于一个运行，而它可能是题目自带的，并非学生自己的：{run}"
    );
    Doubt::new(&words, Remedy::SharedRuns)
}

/// A run, so that the teacher can find it in the students' work.
fn described(hand_in: &Checked, lang: Lang) -> String {
    let (words, link) = (&hand_in.label.words, hand_in.link.as_deref().unwrap_or_default());
    match words.is_empty() {
        true => say!(lang, "the link {link}", "链接 {link}"),
        false => say!(lang, "the link {link} after {words:?}", "“{words}”之后的链接 {link}"),
    }
}
