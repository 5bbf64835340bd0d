//! The tests of [`crate::practice_tests!`].
//!
//! A *pool* is the recorded questions of one kind. Each is a `Moment`: a step of a stored run. Replaying it gives a
//! `Marked`, which has what the learner is given and the right answer. A *case* is one situation that a kind
//! distinguishes.
//!
//! A question of the form `Know` asks whether a node can know that a claim is true.
#![allow(missing_docs)]

use super::record::{CASE_MIN, GUESSED_PERCENT_MAX, POOL_MAX, POOL_MIN, Recorder, WRONG_RULE_PERCENT};
use super::run::{Plan, classify, digest};
use super::search::{Generator, Search};
use super::twins::Claim;
use crate::Tested;
use crate::seeds::runs;
use engine::i18n::Lang;
use engine::sim::Random;
use practice::{Answer, CANNOT_TELL, Form, KindInfo, Marked, Moment, Practice, Prompt, Simulation};
use std::collections::{BTreeMap, BTreeSet, HashMap};

const FILE: &str = "recorded/practice.txt";
/// How many random moments of each kind are checked besides its pool.
const RANDOM_MOMENTS: u64 = 2_000;
/// How many edited runs are tried in the search for a twin that should not exist.
const TWIN_TRIES: u64 = 40;

/// A lesson's pools, read from its folder.
pub struct Pools {
    lesson: &'static Tested,
    practice: &'static Practice,
    searches: &'static [Search],
    moments: Vec<Moment>,
}

impl Pools {
    pub fn load(lesson: &'static Tested, practice: &'static Practice, searches: &'static [Search]) -> Self {
        let parse = |text: &String| {
            let moments = Moment::parse_all(text.clone().leak(), practice.kinds);
            assert_eq!(moments.len(), text.lines().count(), "{FILE} has a damaged line, or an unknown kind or case");
            Self { lesson, practice, searches, moments }
        };
        let mut text = lesson.read(FILE);
        if std::env::var_os("NETSPLIT_WRITE").is_some() {
            let pools = parse(&text);
            for kind in 0..practice.kinds.len() {
                let stored = Vec::from_iter(pools.pool(kind).map(|it| pools.replay(it, it.link).1));
                text += &Recorder { practice, kind, generators: pools.generators(kind) }.new_lines(&stored);
            }
            std::fs::write(lesson.folder().join(FILE), &text).expect("the lesson's folder can be written");
        }
        parse(&text)
    }

    fn pool(&self, kind: usize) -> impl Iterator<Item = &Moment> {
        self.moments.iter().filter(move |it| it.kind == kind)
    }

    fn generators(&self, kind: usize) -> Vec<Generator> {
        Generator::all(self.practice, self.searches, self.practice.kinds[kind].id)
    }

    fn id(&self, moment: &Moment) -> String {
        format!("{}/{}", self.practice.kinds[moment.kind].id, moment.number)
    }

    fn replay(&self, moment: &Moment, link: &str) -> (Box<dyn Simulation>, Marked) {
        let run = self.practice.replay(link).expect("a stored link opens");
        let marked = run.mark(moment.kind, moment.variation, Lang::En);
        (
            run,
            marked.unwrap_or_else(|| {
                panic!(
                    "{} is no longer a question; if it was never released, empty {FILE} and record again",
                    self.id(moment)
                )
            }),
        )
    }
}

pub fn every_id_means_the_question_that_was_recorded(pools: &Pools) {
    let (prose, stories) = (pools.lesson.read("en.md"), pools.lesson.rows("index.txt"));
    for (index, kind) in pools.practice.kinds.iter().enumerate() {
        // A kind names a story's card as `STORY.CARD`, while the prose's heading is `{#story.CARD}`.
        let section = match kind.section.split_once('.') {
            Some((story, card)) if stories.iter().any(|row| row.split(' ').next() == Some(story)) => {
                format!("story.{card}")
            }
            _ => kind.section.to_owned(),
        };
        let has_section = [' ', '}'].iter().any(|end| prose.contains(&format!("{{#{section}{end}")));
        assert!(has_section && !kind.section.starts_with("story."), "{}: Reading has no {}", kind.id, kind.section);
        let mut givens = BTreeSet::new();
        for (moment, number) in pools.pool(index).zip(1..) {
            let (id, (_, marked)) = (pools.id(moment), pools.replay(moment, moment.link));
            let found = (number, classify(kind, &marked).0, &*digest(&marked));
            assert_eq!(found, (moment.number, moment.case, moment.digest), "{id} has changed");
            assert!(givens.insert(marked.given.json()), "{id} repeats an earlier question");
        }
    }
}

/// Checks on stored and random questions that the prompt alone determines the answer: equal prompts must have equal
/// answers.
pub fn every_question_can_be_answered(pools: &Pools) {
    for (index, kind) in pools.practice.kinds.iter().enumerate() {
        let mut answers: HashMap<Prompt, Answer> = HashMap::new();
        let mut check = |marked: &Marked| {
            let (case, answer) = classify(kind, marked);
            let place = || format!("{}/{} with {}", kind.id, kind.cases[case].id, marked.given.json());
            if let Some(stated) = kind.cases[case].answer.filter(|it| *it != CANNOT_TELL) {
                assert_eq!(marked.answer.ids, [stated], "the run contradicts the case: {}", place());
            }
            match answers.insert(marked.given.ask(Lang::En), answer.clone()) {
                Some(earlier) => assert_eq!(earlier, answer, "what is shown does not decide: {}", place()),
                None => assert_eq!(flaw(kind, marked, &answer), None, "{} and {answer:?}", place()),
            }
        };
        pools.pool(index).for_each(|it| check(&pools.replay(it, it.link).1));
        let (generators, random, mut count) = (pools.generators(index), &mut Random::stream(1, 0), 0);
        let wanted = runs(RANDOM_MOMENTS);
        let (runs_min, runs_max) = (wanted / 20, wanted * 5);
        for (seed, generator) in (0..runs_max).zip(generators.iter().cycle()) {
            generator.play(pools.practice, Plan { seed, ..generator.opening.clone() }, random, &mut |run| {
                for marked in (0..kind.variations).filter_map(|it| run.simulation.mark(index, it, Lang::En)) {
                    check(&marked);
                    count += 1;
                }
            });
            // A few runs can give thousands of moments that are much alike.
            if count >= wanted && seed >= runs_min {
                break;
            }
        }
        assert!(count >= wanted, "{}: its searches give only {count} moments", kind.id);
    }
}

/// The first requirement on options, translations and explanations that a question fails.
fn flaw(kind: &KindInfo, marked: &Marked, answer: &Answer) -> Option<&'static str> {
    let [prompt, chinese] = Lang::ALL.map(|lang| marked.given.ask(lang));
    let [why, chinese_why] = Lang::ALL.map(|lang| marked.given.explanation(answer, lang));
    let ids = |prompt: &Prompt| Vec::from_iter(prompt.options.iter().map(|it| it.id.clone()));
    let texts = BTreeSet::from_iter(prompt.options.iter().map(|it| &it.text));
    let right = prompt.options.iter().filter(|it| answer.has(&it.id)).count();
    let is_shown = |(id, index): &(String, Option<usize>)| {
        prompt.state.iter().chain(&prompt.event).any(|it| it.id == *id && index.unwrap_or(0) < it.values.len())
    };
    let requirements = [
        (
            (2..=6).contains(&texts.len()) && texts.len() == prompt.options.len(),
            "it needs two to six different options",
        ),
        (right == answer.ids.len(), "the answer is not exactly among the options"),
        (right == 1 || right > 1 && prompt.is_choose_all, "not exactly one option is right"),
        (ids(&prompt) == ids(&chinese) && why.deciding == chinese_why.deciding, "the languages differ in their ids"),
        (!chinese.question.is_ascii() && !chinese_why.reason.is_ascii(), "it lacks its Chinese"),
        (why.deciding.iter().all(is_shown), "it outlines a value that is not shown"),
        (kind.form == Form::Know || !why.deciding.is_empty(), "it outlines nothing"),
        (kind.form != Form::Know || !marked.truth.is_empty(), "a claim needs `truth`"),
    ];
    requirements.into_iter().find(|(holds, _)| !holds).map(|(_, flaw)| flaw)
}

pub fn no_answer_can_be_guessed(pools: &Pools) {
    let mut flaws = Vec::new();
    for (index, kind) in pools.practice.kinds.iter().enumerate() {
        let size = pools.pool(index).count();
        flaws.extend((!(POOL_MIN..=POOL_MAX).contains(&size)).then(|| format!("{} has {size} moments", kind.id)));
        for (place, case) in kind.cases.iter().enumerate() {
            let count = pools.pool(index).filter(|it| it.case == place).count();
            flaws.extend((count < CASE_MIN).then(|| format!("{}/{} has {count} moments", kind.id, case.id)));
        }
        let mut wins: BTreeMap<String, usize> = BTreeMap::new();
        for moment in pools.pool(index) {
            let (_, marked) = pools.replay(moment, moment.link);
            for guess in winning_guesses(&marked, &classify(kind, &marked).1, moment.number) {
                *wins.entry(guess).or_default() += 1;
            }
        }
        wins.retain(|_, count| *count * 100 > size * GUESSED_PERCENT_MAX);
        flaws.extend(wins.iter().map(|(guess, count)| format!("{}: {guess} is right in {count} of {size}", kind.id)));
    }
    assert!(flaws.is_empty(), "{}", flaws.join("\n"));
}

/// A rule that is never right tempts nobody, and is probably declared wrongly.
pub fn no_wrong_rule_gets_most_answers_right(pools: &Pools) {
    let mut flaws = Vec::new();
    for (index, kind) in pools.practice.kinds.iter().enumerate() {
        let (size, mut wins) = (pools.pool(index).count(), BTreeMap::<&str, usize>::new());
        for (_, marked) in pools.pool(index).map(|moment| pools.replay(moment, moment.link)) {
            for (rule, is_right) in marked.given.wrong_rule_results(&classify(kind, &marked).1) {
                *wins.entry(rule).or_default() += usize::from(is_right);
            }
        }
        wins.retain(|_, count| *count == 0 || *count * 100 >= size * WRONG_RULE_PERCENT);
        flaws.extend(wins.iter().map(|(rule, count)| format!("{}: “{rule}” is right in {count} of {size}", kind.id)));
    }
    assert!(flaws.is_empty(), "{}", flaws.join("\n"));
}

/// The names of the blind strategies, such as "the last option", that get this question right.
fn winning_guesses(marked: &Marked, answer: &Answer, number: u32) -> BTreeSet<String> {
    let mut guesses = BTreeSet::from([format!("the answer {:?}", answer.ids)]);
    for lang in Lang::ALL {
        let options = marked.given.ask(lang).shuffled(number).options;
        let right = Vec::from_iter((0..options.len()).filter(|it| answer.has(&options[*it].id)));
        guesses.insert(format!("the position {right:?}"));
        let [right] = right[..] else { continue };
        let mut lengths = Vec::from_iter(options.iter().map(|it| it.text.chars().count()));
        let own = lengths.remove(right);
        guesses.extend((right == lengths.len()).then(|| "the last option".to_owned()));
        guesses.extend(lengths.iter().all(|it| *it < own).then(|| format!("the longest text in {lang:?}")));
        guesses.extend(lengths.iter().all(|it| *it > own).then(|| format!("the shortest text in {lang:?}")));
    }
    guesses
}

/// A question answered "I cannot tell" must have a valid twin. For one answered "Yes" or "No", a search must find none.
pub fn twins_are_the_same_to_the_node_and_rules_have_none(pools: &Pools) {
    let practice = pools.practice;
    for (kind, info) in practice.kinds.iter().enumerate() {
        let generators = pools.generators(kind);
        for moment in pools.pool(kind) {
            let id = pools.id(moment);
            assert_eq!(moment.twin.is_some(), info.cases[moment.case].answer == Some(CANNOT_TELL), "the twin of {id}");
            if info.form != Form::Know {
                continue;
            }
            let (run, own) = pools.replay(moment, moment.link);
            if let Some((twin, other)) = moment.twin.map(|link| pools.replay(moment, link)) {
                assert_eq!((own.me, run.inputs_digest(own.me)), (other.me, twin.inputs_digest(other.me)), "{id}");
                assert_ne!(own.answer, other.answer, "{id} is as true in its twin");
            } else {
                let plan = Plan::of_link(practice, moment.link);
                let claim = Claim { practice, run: &*run, plan, kind, variation: moment.variation };
                let twin = claim.find_twin(&generators, runs(TWIN_TRIES));
                assert_eq!(twin.map(|it| it.link(practice)), None, "a twin refutes the rule of {id}");
            }
        }
    }
}
