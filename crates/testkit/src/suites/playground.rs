//! Tests a lesson's playground by pressing its suggested acts as the page does. The page's text after each order of
//! presses is recorded in `playground.txt`, so that changes can be reviewed.
//!
//! Side 0 has the safeguard, and side 1 lacks it. Each side's *outcome* is its one-line result, which is *settled* once
//! the run reaches its `horizon`. The *promise* is the property that the page shows.

use crate::Tested;
use crate::seeds::seeds;
use engine::checks::{Kind, Verdict};
use engine::i18n::Lang;
use engine::sim::{Input, MessageFault, Micros, NodeFault, NodeId, Random};
use kit::entry::Opening;
use kit::session::playground::{AnswerView, Outcome, OutcomesAhead, Player, PlaygroundView, Tick, promise};
use kit::session::{Consequence, Params, ReadingClock, Session, Viewing};
use std::io::Write;

const RECORD: &str = "playground.txt";
const FRAME_S: f64 = 0.05;
/// The two sides: with the safeguard, and without it.
const WITH: usize = 0;
const WITHOUT: usize = 1;
/// The assumed length of every link on the stage, which sets the playback speed.
const LINK_PX: f64 = 400.0;
/// The most seconds of animation from the first press to the outcomes. Of 30 s in all, it leaves 5 for the presses.
const WATCHED_S_MAX: f64 = 25.0;

/// A playground, driven by a simulated learner.
pub struct Trial {
    pub player: Player,
    pub run: Box<Session>,
    watched_s: f64,
}

impl Trial {
    pub fn new(entry: &Opening, side: usize) -> Self {
        Self::for_story(entry, &entry.first_params(), side)
    }

    fn for_story(entry: &Opening, story: &Params, side: usize) -> Self {
        let story_run = (entry.open)(story.clone(), 1).expect("the lesson opens");
        let started = Player::start(&story_run, entry.open);
        let (mut player, mut run) = started.expect("each move of the start is possible, on both sides");
        if side == WITHOUT {
            player.switch(&mut run);
        }
        Self { player, run, watched_s: 0.0 }
    }

    pub fn view(&self) -> PlaygroundView {
        self.player.view(&self.run, Lang::En)
    }

    /// Presses a suggestion, if its button allows that.
    pub fn press(&mut self, place: usize) -> bool {
        self.view().suggestions[place].is_possible && self.player.press(&mut self.run, place) != Tick::Refused
    }

    /// Does an act of the learner's own, if it is possible.
    pub fn act(&mut self, input: Input) -> bool {
        self.player.before_act(&mut self.run);
        let is_done = self.run.inject(input).is_ok();
        self.player.update(&self.run);
        is_done
    }

    /// Plays frames until the run rests.
    pub fn watch(&mut self) {
        let mut clock = ReadingClock::default();
        while self.player.is_under_way() {
            let viewing = Viewing {
                is_catching: false,
                until: self.player.next_at(&self.run).unwrap_or(Micros::MAX),
                length_px: &|_, _| LINK_PX,
                advance: |run, until| run.advance(until, u32::MAX),
            };
            let frame_s = FRAME_S * self.player.haste(&self.run);
            clock.frame(&mut self.run, frame_s, &viewing);
            self.player.tick(&mut self.run);
            self.watched_s += FRAME_S;
            assert!(self.watched_s < 1_000.0, "the run never rests");
        }
        self.player.work(&self.run, &|| false);
    }

    /// Lets time pass, as a learner does who plays on by hand.
    pub fn wait(&mut self, span: Micros) {
        let end = self.run.status().now + span;
        while self.run.status().now < end {
            let next = self.player.next_at(&self.run);
            self.run.advance(next.map_or(end, |at| at.min(end)), u32::MAX);
            self.player.tick(&mut self.run);
        }
    }

    /// Plays on until the outcomes are settled, or to the horizon if they keep changing. There are none without an act.
    pub fn outcomes(&mut self) -> Option<[Outcome; 2]> {
        loop {
            self.player.work(&self.run, &|| false);
            let (view, now) = (self.view(), self.run.status().now);
            if view.is_settled {
                return view.outcomes;
            }
            match view.ahead {
                Some(OutcomesAhead::Settle { at, .. }) => self.wait(at - now),
                Some(OutcomesAhead::KeepChanging(_)) if Some(now) >= view.horizon => return view.outcomes,
                _ => self.wait((view.horizon? - now).max(Micros(1))),
            }
        }
    }

    /// How both sides stand now.
    pub fn present(&mut self) -> [Outcome; 2] {
        self.player.update(&self.run);
        self.player.work(&self.run, &|| false);
        self.view().outcomes.expect("there is an act")
    }

    /// The playground, opened again from its run's link.
    fn reopened(&self, entry: &Tested) -> Self {
        let run = (entry.open_link)(&self.run.link().expect("it fits into a link")).expect("the link opens");
        assert_eq!(run.digest(), self.run.digest());
        let player = Player::resume(&run, entry.open).expect("the link opens the playground");
        Self { player, run, watched_s: 0.0 }
    }

    /// Presses each highlighted button in turn, with something in between.
    fn follow(&mut self, between: &dyn Fn(&mut Self)) {
        while let Some(next) = self.view().next {
            if !self.press(next) || self.view().next == Some(next) {
                break;
            }
            between(self);
        }
        self.watch();
    }

    /// What the page says of the side that is shown.
    fn page_text(&self, lang: Lang) -> String {
        let view = self.player.view(&self.run, lang);
        let outcome = view.outcomes.as_ref().filter(|_| view.is_settled).map(|both| both[view.side].clone());
        let outcome = outcome.map_or("…".to_owned(), |it| {
            let mark = it.is_good.map_or("", |is| if is { " (good)" } else { " (bad)" });
            it.words + mark
        });
        let promise = promise(&self.run, Some(&self.player), lang);
        let promise = promise.map_or_else(String::new, |it| match it.verdict {
            Some(Verdict::Violated(..)) => format!(" [broken: {}]", it.words),
            Some(Verdict::Holding) => String::new(),
            _ => " [not promised]".to_owned(),
        });
        let mut words = format!("  {}: {outcome}{promise}\n", view.sides[view.side]);
        if let Some(answer) = &view.answer {
            words += &format!("    before: {}. {}\n", answer.outcomes[view.side].words, answer.sentences.join(" "));
        }
        let report = self.player.explanation(&self.run, lang);
        for consequence in report.unwrap_or_default().consequences {
            words += &format!("    {} {}\n", consequence.at, consequence.sentence);
        }
        let (missing_on, missing_titles) = &view.missing;
        for title in missing_titles.iter().filter(|_| *missing_on == view.side) {
            words += &format!("    no counterpart: {title}\n");
        }
        words
    }

    /// The page's text for the current side, and then for the other.
    fn text_of_both_sides(&mut self, lang: Lang) -> String {
        self.outcomes();
        let with = self.page_text(lang);
        self.player.switch(&mut self.run);
        self.watch();
        with + &self.page_text(lang)
    }
}

/// A lesson that was written before playgrounds has none, and no record of one.
fn has_playground(entry: &Tested) -> bool {
    let run = (entry.open)(entry.first_params(), 1).expect("the lesson opens");
    let has_one = Player::exists_for(&run);
    if !has_one {
        assert!(entry.rows(RECORD).is_empty(), "the playground is gone");
        // Past the test runner, which hides what a passing test prints.
        let _ = writeln!(std::io::stderr(), "{} has no playground, so a test checks nothing", entry.about.id);
    }
    has_one
}

/// The stories that have a playground of their own.
fn stories(entry: &Tested) -> Vec<Params> {
    let mut all = super::story::tracks(entry);
    all.retain(|story| match *story == entry.first_params() {
        true => has_playground(entry),
        false => (entry.open)(story.clone(), 1).is_ok_and(|run| Player::is_of_later_story(&run)),
    });
    all
}

/// Every sequence of different suggestions.
fn orders(count: usize) -> Vec<Vec<usize>> {
    let (mut all, mut done) = (vec![Vec::new()], 0);
    while let Some(order) = all.get(done).cloned() {
        let unused = (0..count).filter(|next| !order.contains(next));
        all.extend(unused.map(|next| [&order[..], &[next]].concat()));
        done += 1;
    }
    all.split_off(1)
}

pub fn every_order_of_presses_is_told_as_recorded(entry: &Tested) {
    let transcript: Vec<String> = stories(entry).iter().map(|story| record(entry, story)).collect();
    if !transcript.is_empty() {
        entry.compare(RECORD, &transcript.join("\n"));
    }
}

/// The page's text after the intended presses in each language, after every possible order of presses, and after a
/// crash of each of the first eight nodes.
fn record(entry: &Tested, story: &Params) -> String {
    let mut transcript = String::new();
    for lang in Lang::ALL {
        let mut trial = Trial::for_story(entry, story, WITH);
        let promise = promise(&trial.run, Some(&trial.player), lang).expect("it has a property");
        let view = trial.player.view(&trial.run, lang);
        transcript.extend(view.question.map(|question| format!("== {question}\n")));
        let labels: Vec<_> = view.suggestions.into_iter().map(|it| it.label).collect();
        trial.follow(&Trial::watch);
        let (labels, both) = (labels.join(" | "), trial.text_of_both_sides(lang));
        transcript += &format!("{}\n{}\n{labels}\n{both}\n", view.scene, promise.words);
    }
    let start = Trial::for_story(entry, story, WITH);
    let suggestions = start.view().suggestions;
    // A suggestion that starts the run over discards earlier presses, so it is tested only in first position.
    let is_new = |order: &Vec<usize>| order[1..].iter().all(|it| !suggestions[*it].starts_over);
    for order in orders(suggestions.len()).into_iter().filter(is_new) {
        let mut trial = Trial::for_story(entry, story, WITH);
        let is_possible = order.iter().all(|place| {
            let is_pressed = trial.press(*place);
            trial.watch();
            is_pressed
        });
        if is_possible {
            let labels: Vec<_> = order.iter().map(|it| &*suggestions[*it].label).collect();
            transcript += &format!("{}\n{}", labels.join("; "), trial.text_of_both_sides(Lang::En));
        }
    }
    for (id, name, _) in start.run.nodes().into_iter().take(8) {
        let mut trial = Trial::for_story(entry, story, WITH);
        trial.act(Input::node(id, NodeFault::Crash));
        trial.follow(&Trial::watch);
        transcript += &format!("After a crash of {name}\n{}", trial.text_of_both_sides(Lang::En));
    }
    transcript
}

pub fn the_presses_give_two_outcomes_at_any_pace_and_from_either_side(entry: &Tested) {
    for story in stories(entry) {
        println!("{:?}", Trial::for_story(entry, &story, WITH).view().question);
        assert_two_outcomes(entry, &story);
    }
}

/// Asserts that the sides still differ as intended if the buttons are pressed at once, or with short gaps. A `pace`
/// is the time that the system takes to recover from a fault.
fn assert_two_outcomes(entry: &Tested, story: &Params) {
    let expected = assert_explained(entry, story);
    let verdicts = |both: &[Outcome; 2]| both.each_ref().map(|it| it.is_good);
    for side in [WITH, WITHOUT] {
        let mut hasty = Trial::for_story(entry, story, side);
        hasty.follow(&|_| ());
        assert_eq!(hasty.view().outcomes.as_ref(), Some(&expected), "pressed at once, on side {side}");
        assert!(hasty.watched_s <= WATCHED_S_MAX, "{} s", hasty.watched_s);
        // After a long wait, the prepared situation may have passed, so the outcomes may differ. The side with the
        // safeguard must still keep its promise.
        let mut late = Trial::for_story(entry, story, side);
        late.wait(Micros(late.run.pace().0 * 6));
        late.follow(&Trial::watch);
        let kept = promise(&late.run, Some(&late.player), Lang::En).and_then(|it| it.verdict);
        assert!(side == WITHOUT || !matches!(kept, Some(Verdict::Violated(..))), "after a long wait: {kept:?}");
        // This must not panic.
        late.player.explanation(&late.run, Lang::En);
        for percent in [1, 10, 50] {
            let mut trial = Trial::for_story(entry, story, side);
            let gap = Micros(trial.run.pace().0 * percent / 100);
            trial.follow(&|trial| {
                trial.watch();
                if trial.view().next.is_some() {
                    trial.wait(gap);
                }
            });
            let found = trial.outcomes().expect("there are acts");
            assert_ne!(found[WITH].words, found[WITHOUT].words, "{gap} between presses, on side {side}");
            assert_eq!(verdicts(&found), verdicts(&expected), "{gap} between presses, on side {side}: {found:?}");
        }
    }
}

/// The outcomes of the suggested presses, which each side explains in its own way.
fn assert_explained(entry: &Tested, story: &Params) -> [Outcome; 2] {
    let mut trial = Trial::for_story(entry, story, WITH);
    assert!((1..=3).contains(&trial.view().suggestions.iter().filter(|it| !it.starts_over).count()));
    assert_eq!(trial.run.nodes(), Trial::for_story(entry, story, WITHOUT).run.nodes());
    trial.follow(&Trial::watch);
    assert!(trial.watched_s <= WATCHED_S_MAX, "{} s", trial.watched_s);
    let (view, digest) = (trial.view(), trial.run.digest());
    assert!(view.is_settled && !view.has_own_acts && view.missing.1.is_empty(), "{view:?}");
    let outcomes = view.outcomes.expect("they are known when the run rests");
    let [without, with] = [WITHOUT, WITH].map(|_| {
        trial.player.switch(&mut trial.run);
        trial.watch();
        let report = trial.player.explanation(&trial.run, Lang::En);
        report.expect("the presses are explained").consequences
    });
    assert!(with.len() <= 3 && without.len() <= 3 && with != without);
    assert_eq!(trial.run.digest(), digest, "switching back restores the run");
    let promise = promise(&trial.run, Some(&trial.player), Lang::En).expect("it has a property");
    assert_eq!(promise.verdict, Some(Verdict::Holding), "{}", promise.words);
    assert_answer_stays(&mut trial, &outcomes, [&with, &without]);
    outcomes
}

/// Asserts that pressing a remaining, optional suggestion keeps the earlier outcomes and sentences, and adds a sentence
/// on each side.
fn assert_answer_stays(trial: &mut Trial, outcomes: &[Outcome; 2], by_side: [&[Consequence]; 2]) {
    let Some(next) = trial.view().suggestions.iter().position(|it| it.is_possible && !it.is_done && !it.starts_over)
    else {
        return;
    };
    assert!(trial.press(next));
    let mut added = 0;
    for consequences in by_side {
        trial.watch();
        let sentences = consequences.iter().map(|it| it.sentence.clone()).collect();
        assert_eq!(trial.view().answer, Some(AnswerView { sentences, outcomes: outcomes.clone(), next }));
        let (side, missing) = trial.view().missing;
        let is_left_out = side == trial.view().side && !missing.is_empty();
        added += usize::from(is_left_out || trial.player.explanation(&trial.run, Lang::En).is_some());
        trial.player.switch(&mut trial.run);
    }
    assert_eq!(added, 2, "“{}” adds a sentence on each side", trial.view().suggestions[next].label);
}

pub fn every_story_has_a_promise_of_at_most_fifteen_words(entry: &Tested) {
    if !has_playground(entry) {
        return;
    }
    let stories = super::story::tracks(entry).into_iter();
    let runs = stories.map(|params| (entry.open)(params, 1).expect("the story opens"));
    for run in runs.chain([Trial::new(entry, WITH).run]) {
        match promise(&run, None, Lang::En) {
            Some(promise) => assert!(promise.words.split(' ').count() <= 15, "{}", promise.words),
            None => assert!(run.properties().iter().all(|it| it.kind != Kind::Always)),
        }
    }
}

/// Does one random thing: undo, switch sides, seek, inject a fault, wait, or press a suggestion.
fn random_action(trial: &mut Trial, random: &mut Random) {
    let mut pick = |count: usize| random.below(count.max(1) as u64) as usize;
    let [one, other] = [(); 2].map(|()| NodeId(pick(trial.run.nodes().len()) as u16));
    match pick(12) {
        0 => trial.player.undo(&mut trial.run),
        1 => trial.player.switch(&mut trial.run),
        2 => trial.run.seek(pick(trial.run.status().steps_known as usize) as u32),
        3 => _ = trial.act(Input::node(one, NodeFault::Crash)),
        4 => _ = trial.act(Input::Cut(one, other)),
        5 => {
            let messages = trial.run.scene(Micros::ZERO, Lang::En).messages;
            let fault = [MessageFault::Drop, MessageFault::Duplicate][pick(2)];
            if let Some(message) = messages.get(pick(messages.len())) {
                trial.act(Input::Message(message.id, fault));
            }
        }
        6 | 7 => trial.wait(Micros(pick(trial.run.pace().0 as usize / 4) as u64)),
        _ => _ = trial.press(pick(trial.view().suggestions.len())),
    }
}

pub fn after_any_acts_an_outcome_is_that_of_the_runs_link(entry: &Tested) {
    for story in stories(entry) {
        println!("{:?}", Trial::for_story(entry, &story, WITH).view().question);
        assert_links_agree(entry, &story);
    }
}

fn assert_links_agree(entry: &Tested, story: &Params) {
    for seed in 0..seeds(20).max(4) {
        let (mut trial, mut random) = (Trial::for_story(entry, story, WITH), Random::stream(seed, 0));
        for _ in 0..8 {
            random_action(&mut trial, &mut random);
            let report = trial.player.explanation(&trial.run, Lang::En);
            assert!(report.is_none_or(|it| it.consequences.len() <= 3), "seed {seed}");
        }
        // Outcomes need at least one act. Moving a clock by a microsecond is always possible.
        assert!(trial.act(Input::node(NodeId(0), NodeFault::Skew(1))), "seed {seed}");
        let outcomes = trial.outcomes().expect("there is an act");
        assert_eq!(trial.reopened(entry).outcomes(), Some(outcomes), "seed {seed}");
        assert_outcomes_over_time(entry, &mut trial, &mut random, seed);
        assert_final_outcomes_stay(&mut trial, seed);
    }
}

/// Plays the run itself on, and reads its outcomes at other times than the player's copies do.
fn assert_final_outcomes_stay(trial: &mut Trial, seed: u64) {
    let judgements = |trial: &mut Trial| {
        let both = trial.present().map(|it| it.words.replace(|it: char| it.is_ascii_digit(), ""));
        (trial.view().is_settled && trial.view().compared_at.is_none()).then_some(both)
    };
    trial.outcomes();
    let Some(settled) = judgements(trial) else { return };
    trial.wait(Micros(trial.run.pace().0 * 7 / 3));
    let later = trial.present().map(|it| it.words.replace(|it: char| it.is_ascii_digit(), ""));
    assert!(
        later.iter().zip(&settled).all(|(later, then)| later.starts_with(then)),
        "seed {seed}: {settled:?}, then {later:?}"
    );
}

/// Asserts at two random times that each side's outcome is the one that its link gives, and that switching sides
/// changes neither outcome.
fn assert_outcomes_over_time(entry: &Tested, trial: &mut Trial, random: &mut Random, seed: u64) {
    let last_act = trial.run.script().0.last().expect("there is an act").at;
    trial.wait(Micros(random.below(trial.run.pace().0 / 2)));
    let (end, horizon) = (trial.run.status().now, trial.view().horizon);
    let earlier = last_act + Micros(1 + random.below((end - last_act).0));
    let [one, other] = [(); 2].map(|()| {
        let outcomes_by_time = [earlier, end].map(|at| {
            trial.run.seek_time(at);
            let (both, view) = (trial.present(), trial.view());
            let (shown, name) = (&both[view.side], format!("seed {seed}, side {}, at {at}", view.side));
            if view.compared_at.is_none() {
                assert!(!view.is_settled || Some(at) >= horizon, "{name}");
                // Without the acts that had no counterpart, a link may settle sooner, and so lack the note of a violation.
                let own = &trial.reopened(entry).present()[view.side].words;
                assert!(shown.words.starts_with(own) || own.starts_with(&shown.words), "{name}: {shown:?}, {own}");
            }
            let is_broken = trial.run.properties().iter().any(|it| matches!(it.verdict, Verdict::Violated(..)));
            assert!(view.is_settled || shown.is_good == is_broken.then_some(false), "{name}: {shown:?}");
            both
        });
        trial.player.switch(&mut trial.run);
        trial.wait(end - trial.run.status().now);
        outcomes_by_time
    });
    assert_eq!(one, other, "seed {seed}");
}
