//! Fills a pool, which is the recorded questions (*moments*) of one kind.
//!
//! Random runs yield candidates. The one that best balances the pool's cases and answers is shrunk and appended, until
//! no more is needed. Stored questions never change, so an id keeps its meaning.
//!
//! A `Marked` is a question with its right answer. A *case* is one situation that a kind distinguishes, and a
//! *variation* is one of the questions that a kind can ask about the same step.

use super::run::{Plan, Run, classify, digest};
use super::search::{Generator, pick};
use super::twins::Claim;
use engine::i18n::Lang;
use engine::sim::Random;
use practice::{Answer, CANNOT_TELL, Field, KindInfo, Marked, Practice};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// The fewest questions for each case.
pub(crate) const CASE_MIN: usize = 5;
/// The fewest questions in a pool.
pub(crate) const POOL_MIN: usize = 20;
/// From this size on, a pool grows only to improve its balance.
const POOL_FULL: usize = 36;
/// The room beyond this size is kept for moments against wrong rules.
const POOL_BALANCED_MAX: usize = 45;
pub const POOL_MAX: usize = 80;
/// The largest share of a pool that one way of guessing may get right.
pub(crate) const GUESSED_PERCENT_MAX: usize = 60;
/// The share of a pool that a wrong rule must stay below.
pub(crate) const WRONG_RULE_PERCENT: usize = 70;

const RUNS: u64 = 1_500;
/// How many different moments are kept to choose from, for each case and answer.
const CANDIDATES_MAX: usize = 150;
const TWIN_TRIES: u64 = 240;

/// What a pool is balanced by.
#[derive(Clone)]
struct Traits {
    json: String,
    /// The JSON without the numbers of nodes, since other names alone make a poor new question.
    shape: String,
    case: usize,
    answer: Answer,
    /// The index of the right option, if the options keep their order.
    position: Option<usize>,
    /// For each wrong rule, whether it gets this question right.
    wrong_rules: Vec<bool>,
}

impl Traits {
    fn of(kind: &KindInfo, marked: &Marked) -> Self {
        let (json, (case, answer), prompt) = (marked.given.json(), classify(kind, marked), marked.given.ask(Lang::En));
        let pairs = json.chars().zip(json.chars().skip(1));
        let is_node_number = |before: char, letter: char| before.is_uppercase() && letter.is_numeric();
        let shape =
            pairs.filter(|&(before, letter)| !is_node_number(before, letter)).map(|(_, letter)| letter).collect();
        let position = prompt.options.iter().position(|it| prompt.is_ordered && answer.ids == [it.id.clone()]);
        let wrong_rules = marked.given.wrong_rule_results(&answer).into_iter().map(|(_, is_right)| is_right).collect();
        Self { json, shape, case, answer, position, wrong_rules }
    }
}

#[derive(Clone)]
struct Candidate {
    traits: Traits,
    plan: Plan,
    variation: u8,
    generator: usize,
}

/// The pool of one kind, while it is being filled.
pub struct Recorder<'a> {
    pub practice: &'a Practice,
    pub kind: usize,
    pub generators: Vec<Generator>,
}

impl Recorder<'_> {
    /// The lines to add after the `stored` questions.
    pub(crate) fn new_lines(&self, stored: &[Marked]) -> String {
        let kind = &self.practice.kinds[self.kind];
        let mut pool = Vec::from_iter(stored.iter().map(|it| Traits::of(kind, it)));
        let mut lines = String::new();
        let mut candidates = self.candidates(pool.iter().map(|it| it.json.clone()).collect());
        for (index, case) in kind.cases.iter().enumerate() {
            let count = candidates.iter().filter(|it| it.traits.case == index).count();
            println!("{}/{}: {count} candidates", kind.id, case.id);
        }
        let is_new = stored.len() < POOL_FULL;
        while let Some(index) =
            most_needed(&pool, &candidates, is_new).or_else(|| against_shortcuts(&pool, &candidates))
        {
            let candidate = candidates.remove(index);
            let Some((marked, links)) = self.shrink_and_link(&candidate) else { continue };
            let Candidate { traits, variation, .. } = candidate;
            let (number, case) = (pool.len() + 1, kind.cases[traits.case].id);
            if pool.iter().all(|it| it.case != traits.case) {
                println!("\n{}/{number} ({case})\n{}", kind.id, in_words(&marked, &traits.answer));
            }
            lines += &format!("{} {number} {case} {variation} {} {links}\n", kind.id, digest(&marked));
            pool.push(traits);
        }
        lines
    }

    /// Collects new questions from random runs. Every second run branches from an earlier candidate's run. Each pair of
    /// case and answer is equally likely to supply that candidate, which favours rare ones.
    fn candidates(&self, mut seen: BTreeSet<String>) -> Vec<Candidate> {
        let kind = &self.practice.kinds[self.kind];
        let mut groups: BTreeMap<(usize, Answer), Vec<Candidate>> = BTreeMap::new();
        let (random, sampling) = (&mut Random::stream(0, 0), &mut Random::stream(0, 1));
        for seed in 0..RUNS {
            let mut generator = random.below(self.generators.len() as u64) as usize;
            let mut start = Plan { seed, ..self.generators[generator].opening.clone() };
            let group = pick(&Vec::from_iter(groups.values()), random).filter(|_| seed % 2 == 1);
            if let Some(earlier) = group.and_then(|group| pick(group, random)) {
                (generator, start) = (earlier.generator, earlier.plan);
                // Keep at least half of that run, and all of its scripted opening.
                start.end.0 = random.between(start.end.0 / 2, start.end.0);
                start.end = start.end.max(self.generators[generator].opening.end);
                start.acts.retain(|(at, _)| *at <= start.end);
            }
            self.generators[generator].play(self.practice, start, random, &mut |run| {
                for variation in 0..kind.variations {
                    let marked = run.simulation.mark(self.kind, variation, Lang::En);
                    let Some(marked) = marked.filter(|it| seen.insert(it.given.json())) else { continue };
                    let traits = Traits::of(kind, &marked);
                    let group = groups.entry((traits.case, traits.answer.clone())).or_default();
                    let index = sampling.between(0, group.len() as u64) as usize;
                    group.insert(index, Candidate { traits, plan: run.so_far(), variation, generator });
                    if group.len() > CANDIDATES_MAX {
                        let longest = (0..group.len()).max_by_key(|it| group[*it].plan.acts.len());
                        group.remove(longest.unwrap_or(0));
                    }
                }
            });
        }
        // Of equally needed candidates the first is taken, which must not favour an answer.
        let mut all = Vec::from_iter(groups.into_values().flatten());
        all.sort_by_cached_key(|_| sampling.below(u64::MAX));
        all
    }

    /// Shrinks a candidate, and gives its links. `None` if it needs a twin, and none is found.
    fn shrink_and_link(&self, candidate: &Candidate) -> Option<(Marked, String)> {
        let (practice, kind, variation) = (self.practice, self.kind, candidate.variation);
        let mark = |run: &Run| run.simulation.mark(kind, variation, Lang::En);
        let is_same = |run: &Run| mark(run).is_some_and(|it| it.given.json() == candidate.traits.json);
        let run = Run::new(practice, candidate.plan.clone()).find(&is_same)?.shrunk(practice, &is_same);
        let mut links = run.link(practice);
        if candidate.traits.answer.has(CANNOT_TELL) {
            let claim = Claim { practice, run: &*run.simulation, plan: run.so_far(), kind, variation };
            links = links + " " + &claim.find_twin(&self.generators, TWIN_TRIES)?.link(practice);
        }
        Some((mark(&run)?, links))
    }
}

/// How many questions of the pool one gets right by always choosing this one's answer, or its position.
fn same_guess_count(pool: &[Traits], of: &Traits) -> usize {
    let same_position = pool.iter().filter(|it| of.position.is_some() && it.position == of.position).count();
    pool.iter().filter(|it| it.answer == of.answer).count().max(same_position)
}

/// The candidate that a pool lacks most: of a case with too few moments, or else with the rarest answer. A pool that
/// was full before this recording is not balanced again, since [`against_shortcuts`] may have tilted it on purpose.
fn most_needed(pool: &[Traits], candidates: &[Candidate], is_new: bool) -> Option<usize> {
    let count = |is_alike: &dyn Fn(&Traits) -> bool| pool.iter().filter(|it| is_alike(it)).count();
    // The lowest rank wins: an unfilled case, then the rarest answer, the rarest case and the rarest shape.
    let rank = |of: &Traits| {
        let in_case = count(&|it| it.case == of.case);
        (in_case >= CASE_MIN, same_guess_count(pool, of), in_case, count(&|it| it.shape == of.shape))
    };
    let ((is_case_filled, same_guesses, ..), index) = candidates.iter().map(|it| rank(&it.traits)).zip(0..).min()?;
    let commonest = pool.iter().map(|it| same_guess_count(pool, it)).max().unwrap_or(0);
    // Below `POOL_FULL`, add an answer that at most half of the pool has. From there on, add only rarer answers, and
    // only while one guess would get over a third right.
    let is_needed = match pool.len() {
        ..POOL_MIN => true,
        size @ POOL_MIN..POOL_FULL => same_guesses * 2 <= size,
        size => is_new && size < POOL_BALANCED_MAX && same_guesses < commonest && commonest * 3 > size,
    };
    (pool.len() < POOL_MAX && (!is_case_filled || is_needed)).then_some(index)
}

/// While a wrong rule or a blind guess gets too much of the pool right, a candidate that it gets wrong.
fn against_shortcuts(pool: &[Traits], candidates: &[Candidate]) -> Option<usize> {
    let count = |is_alike: &dyn Fn(&Traits) -> bool| pool.iter().filter(|it| is_alike(it)).count();
    let rules = 0..pool.first().filter(|_| pool.len() < POOL_MAX)?.wrong_rules.len();
    let too_good = Vec::from_iter(
        rules.filter(|rule| count(&|it| it.wrong_rules[*rule]) * 100 >= pool.len() * WRONG_RULE_PERCENT),
    );
    let is_guessed = |of: &Traits| same_guess_count(pool, of) * 100 > pool.len() * GUESSED_PERCENT_MAX;
    let has_guess = pool.iter().any(is_guessed);
    let rank = |of: &Traits| {
        let refuted = too_good.iter().filter(|rule| !of.wrong_rules[**rule]).count();
        let helps = refuted + usize::from(has_guess && !is_guessed(of));
        let rarity = (count(&|it| it.shape == of.shape), count(&|it| it.case == of.case), same_guess_count(pool, of));
        (helps > 0).then_some((Reverse(helps), Reverse(refuted), rarity))
    };
    Some(candidates.iter().zip(0..).filter_map(|(it, index)| Some((rank(&it.traits)?, index))).min()?.1)
}

/// A question for its author to read.
fn in_words(marked: &Marked, answer: &Answer) -> String {
    let prompt = marked.given.ask(Lang::En);
    let fields = |fields: &[Field]| {
        let values = |field: &Field| kit::joined(field.values.iter().map(|it| it.words.clone()), " | ");
        kit::joined(fields.iter().map(|it| format!("{}: {}", it.label, values(it))), "; ")
    };
    let options =
        prompt.options.iter().map(|it| format!("[{}] {}", if answer.has(&it.id) { 'x' } else { ' ' }, it.text));
    let reason = marked.given.explanation(answer, Lang::En).reason;
    let heading = format!("{} {}", prompt.situation, prompt.question);
    [heading, fields(&prompt.state), fields(&prompt.event), kit::joined(options, " "), reason].join("\n")
}
