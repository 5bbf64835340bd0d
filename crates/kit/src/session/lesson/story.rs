//! A story, declared once: its name and settings, its cards, its questions and its playground.
//!
//! A lesson lists its [`Script`]s with [`crate::scripts`], and [`super::traits::Teaching`] takes the rest from them.

use super::declarations::{Demonstration, Offer, Prediction, Story, StoryStep, Track, When, Without};
use super::params::{Param, Params};
use super::playground::Playground;
use super::recent_events::Seen;
use crate::scene::Subject;
use core::mem;
use engine::i18n::{Lang, Text};
use engine::sim::{Micros, Protocol, World};
use std::borrow::Cow;

/// The subject of each numbered sentence of a card, or `None` while its event has yet to happen.
pub type Pins = Vec<Option<Subject>>;

/// The parameter that chooses a demonstration.
pub const STORY: &str = "story";
/// A story takes a minute for each card, and this many for its questions.
const QUESTION_MINUTES: u8 = 3;

/// One card of a story. Its words are in the lesson's prose under `story.<id>`.
pub struct Card<P: Protocol> {
    step: StoryStep<P>,
    pins: fn(&Seen<'_, P>) -> Pins,
    is_shown: Option<fn(&Params) -> bool>,
    replay: Option<Replay<P>>,
}

/// The offer of *Replay without …*, and the function that says how a run of it ended.
type Replay<P> = (Without, fn(&World<P>, Lang) -> String);

impl<P: Protocol> Card<P> {
    /// A card that is reached `when` this holds after a step, once the card before it has been reached.
    pub const fn new(id: &'static str, when: When<P>) -> Self {
        Self { step: StoryStep::new(id, when, None), pins: |_| Vec::new(), is_shown: None, replay: None }
    }

    /// What the story does to get there. It is asked again and again, and gives the next input that is still missing.
    pub const fn act(mut self, act: Offer<P>) -> Self {
        self.step.act = Some(act);
        self
    }

    /// Its act is done to a message, and has to wait for one.
    pub const fn waits_for_message(mut self) -> Self {
        self.step.catches = true;
        self
    }

    /// Time goes by quickly on the way to it, because no single message matters.
    pub const fn fast_forward(mut self) -> Self {
        self.step.skims = true;
        self
    }

    /// Sets the function that finds what each sentence points at. It is called on the way to the card, and at it.
    pub const fn pins(self, pins: fn(&Seen<'_, P>) -> Pins) -> Self {
        Self { pins, ..self }
    }

    /// Shows the card only in runs whose parameters pass this test.
    pub const fn only_if(self, is_shown: fn(&Params) -> bool) -> Self {
        Self { is_shown: Some(is_shown), ..self }
    }

    /// The card offers *Replay without …*: the same acts with these settings changed. `outcome` says how each of the two
    /// runs ended. The offer's text is in the lesson's prose under `without.<id>`.
    pub const fn offer_replay(
        self,
        settings: &'static [(&'static str, i64)],
        outcome: fn(&World<P>, Lang) -> String,
    ) -> Self {
        Self { replay: Some((Without::new(self.step.id, settings, Micros::ZERO), outcome)), ..self }
    }

    /// Lets both runs of [`Self::offer_replay`] go on for so long after the card, before their outcomes are compared.
    pub const fn compare_outcomes_after(mut self, after: Micros) -> Self {
        let Some((replay, _)) = &mut self.replay else { panic!("call `offer_replay` first") };
        replay.after = after;
        self
    }

    pub(super) fn outcome(&self, world: &World<P>, lang: Lang) -> Option<String> {
        self.replay.as_ref().map(|(_, outcome)| outcome(world, lang))
    }
}

/// Finds what a sentence points at.
type Pin<P> = fn(&Seen<'_, P>) -> Option<Subject>;

/// A whole story.
pub struct Script<P: Protocol> {
    name: &'static str,
    track: Track,
    cards: &'static [Card<P>],
    pub(super) questions: fn(&Params) -> Vec<Prediction<P>>,
    is_chosen: Option<fn(&Params) -> bool>,
    pub(super) playground: Option<fn() -> Playground<P>>,
    fallback_pin: Option<Pin<P>>,
    demonstration: Option<Demonstration>,
    minutes: u8,
}

impl<P: Protocol> Script<P> {
    /// A story with its `name` in addresses, and the title and the settings of its `track`.
    pub const fn new(
        name: &'static str,
        track: Track,
        cards: &'static [Card<P>],
        questions: fn(&Params) -> Vec<Prediction<P>>,
    ) -> Self {
        Self {
            name,
            track,
            cards,
            questions,
            is_chosen: None,
            playground: None,
            fallback_pin: None,
            demonstration: None,
            minutes: cards.len() as u8 + QUESTION_MINUTES,
        }
    }

    /// Decides which runs show this story. By default, those with all the settings of its track do. A run that matches
    /// no other story shows the lesson's first.
    pub const fn chosen_if(mut self, is_chosen: fn(&Params) -> bool) -> Self {
        self.is_chosen = Some(is_chosen);
        self
    }

    /// How long it takes, if its cards are too short for the usual estimate of a minute each.
    pub const fn takes_minutes(mut self, minutes: u8) -> Self {
        self.minutes = minutes;
        self
    }

    /// Its playground. Without one it has that of the lesson's first story.
    pub const fn playground(mut self, playground: fn() -> Playground<P>) -> Self {
        self.playground = Some(playground);
        self
    }

    /// What a sentence points at if it has no subject, as when the reader's faults bring a card about in another way.
    pub const fn fallback_pin(mut self, pin: Pin<P>) -> Self {
        self.fallback_pin = Some(pin);
        self
    }

    /// Makes the story a demonstration, whose runs solve no task. Its track must set the parameter `story`.
    pub const fn demonstration_only(mut self) -> Self {
        self.demonstration = Some(Demonstration { gives_away: &[], leads_to: &[] });
        self
    }

    /// The tasks that a student can solve by imitating this demonstration.
    pub const fn gives_away_tasks(mut self, tasks: &'static [&'static str]) -> Self {
        self.demonstration.as_mut().expect("call `demonstration_only` first").gives_away = tasks;
        self
    }

    /// The tasks that the end of this demonstration recommends.
    pub const fn recommends_tasks(mut self, tasks: &'static [&'static str]) -> Self {
        self.demonstration.as_mut().expect("call `demonstration_only` first").leads_to = tasks;
        self
    }

    /// The script that is told in a run with these parameters.
    pub(super) fn chosen(all: &'static [Self], specs: &[Param], params: &Params) -> Option<&'static Self> {
        let has_track = |it: &Self| it.track.params.iter().all(|(key, value)| params.get(specs, key) == *value);
        let is_chosen = |it: &&Self| it.is_chosen.map_or_else(|| has_track(it), |is_chosen| is_chosen(params));
        all.iter().skip(1).find(is_chosen).or(all.first())
    }

    /// Whether these parameters choose it as a demonstration, even if its other settings were changed.
    pub(super) fn is_demonstrated(&self, specs: &[Param], params: &Params) -> bool {
        self.demonstration.is_some() && self.track.params.contains(&(STORY, params.get(specs, STORY)))
    }

    /// The card of this name, and its script.
    pub(super) fn card(all: &'static [Self], id: &str) -> Option<(&'static Self, &'static Card<P>)> {
        all.iter().find_map(|script| Some((script, script.cards.iter().find(|card| card.step.id == id)?)))
    }

    pub(super) fn steps(&self, params: &Params) -> Vec<StoryStep<P>> {
        let shown = self.cards.iter().filter(|card| card.is_shown.is_none_or(|is_shown| is_shown(params)));
        shown.map(|card| StoryStep { ..card.step }).collect()
    }

    pub(super) fn pins(&self, card: &Card<P>, seen: &Seen<'_, P>) -> Pins {
        let mut pins = (card.pins)(seen);
        if let Some(fallback) = self.fallback_pin {
            pins.iter_mut().filter(|pin| pin.is_none()).for_each(|pin| *pin = fallback(seen));
        }
        pins
    }
}

const fn sets_story(settings: &[crate::Setting]) -> bool {
    match settings {
        [(key, _), others @ ..] => crate::parts::is_same(key, STORY) || sets_story(others),
        [] => false,
    }
}

/// The lists that the macros compute from the scripts while compiling. They hold no function, so the map's list of
/// stories brings no lesson's code into the first download.
impl<P: Protocol> Script<P> {
    /// Panics at a declaration that would have no effect.
    pub const fn check(mut all: &[Self]) {
        assert!(all[0].is_chosen.is_none(), "the first story is told wherever no other is, so it takes no `chosen_if`");
        while let [script, later @ ..] = all {
            assert!(
                script.demonstration.is_none() || sets_story(script.track.params),
                "a demonstration's track must set the parameter `story`, or its runs would solve tasks"
            );
            all = later;
        }
    }

    /// The name and the minutes of each script.
    pub const fn stories<const N: usize>(all: &[Self]) -> [Story; N] {
        let (mut stories, mut index) = ([Story::new("", 0); N], 0);
        while index < N {
            let Self { name, minutes, demonstration, .. } = all[index];
            stories[index] = Story { name, minutes, demonstration };
            index += 1;
        }
        stories
    }

    /// The title and the settings of each script.
    pub const fn tracks<const N: usize>(all: &[Self]) -> [Track; N] {
        let mut tracks = [const { Track { title: Text::new("", ""), params: &[] } }; N];
        let mut index = 0;
        while index < N {
            let Track { title: Text { en: Cow::Borrowed(en), zh: Cow::Borrowed(zh) }, params } = all[index].track
            else {
                panic!("a constant's text is borrowed");
            };
            // A plain assignment would drop the old `Text`, which a `const fn` cannot do.
            mem::forget(mem::replace(&mut tracks[index], Track { title: Text::new(en, zh), params }));
            index += 1;
        }
        tracks
    }

    /// The first `N` replays, and how many there are.
    pub const fn replays<const N: usize>(mut all: &[Self]) -> ([Without; N], usize) {
        let (mut replays, mut count) = ([const { Without::new("", &[], Micros::ZERO) }; N], 0);
        while let [script, later @ ..] = all {
            let mut cards = script.cards;
            while let [card, later @ ..] = cards {
                if let Some((replay, _)) = &card.replay {
                    if count < N {
                        replays[count] = Without { ..*replay };
                    }
                    count += 1;
                }
                cards = later;
            }
            all = later;
        }
        (replays, count)
    }
}
