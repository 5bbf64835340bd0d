//! A run of a case, with its start and its users' requests.

use super::cause::Cause;
use super::{Case, Name};
use crate::i18n::fill;
use crate::lessons::Opening;
use crate::session::words::{NamesOf, PlayError, parse, play};
use crate::session::{Params, STEPS_MAX, Session};
use crate::sim::{Micros, NodeId};
use crate::ui::model::challenge::setup::with_settings;

/// The first request comes this long after the first bar begins, so that none is on the edge of a bar.
const TRAFFIC_DELAY_MS: u64 = 7;

pub struct Run {
    pub case: &'static Case,
    pub session: Box<Session>,
}

impl Run {
    /// The run up to the onset, which all causes have in common.
    pub fn to_onset(case: &'static Case, seed: u64, opening: &Opening) -> Self {
        let params = with_settings(opening.params, Params::defaults(opening.params), &[case.settings]);
        let session = params.and_then(|params| (opening.open)(params, seed).ok());
        let mut run = Self { case, session: session.expect("the tests open every case") };
        run.session.set_questions(false);
        run.play_until(case.onset_ms);
        run
    }

    pub fn fork(&self) -> Self {
        Self { case: self.case, session: Box::new(self.session.fork()) }
    }

    /// A copy that is quicker, but cannot be drawn.
    pub fn unmonitored_fork(&self) -> Self {
        Self { case: self.case, session: Box::new(self.session.unmonitored_fork()) }
    }

    /// Plays from the onset to the alert.
    pub fn with(mut self, cause: Cause, take: usize) -> Self {
        let everyone = Vec::from_iter(self.session.nodes().into_iter().map(|(_, name, _)| name));
        self.play_until(self.case.onset_ms + cause.delay_ms(take));
        self.act(&cause.acts(take, &everyone));
        self.play_until(self.case.alert_ms());
        self
    }

    pub fn now_ms(&self) -> u64 {
        self.session.status().now.as_ms()
    }

    pub fn id(&self, node: Name) -> NodeId {
        let found = self.session.nodes().into_iter().find(|(_, name, _)| name == node);
        found.expect("the tests open every case").0
    }

    pub fn play_until(&mut self, until_ms: u64) {
        for (at_ms, act) in self.planned(until_ms) {
            self.session.advance(Micros::from_ms(at_ms), STEPS_MAX);
            self.act(&[act]);
        }
        self.session.advance(Micros::from_ms(until_ms), STEPS_MAX);
    }

    /// Does these acts now, except those that the world refuses because they would change nothing.
    pub fn act(&mut self, acts: &[String]) {
        for act in acts {
            let script = parse(&format!("{}ms {act}", self.now_ms()), &NamesOf(&self.session));
            let played = script.map(|script| play(&mut self.session, &script));
            assert!(matches!(played, Ok(Ok(()) | Err(PlayError::Refused { .. }))), "the tests play every act: {act}");
        }
    }

    /// The acts of the start and the requests, from now until just before a time.
    fn planned(&self, until_ms: u64) -> Vec<(u64, String)> {
        let (case, seed, due) = (self.case, self.session.seed(), self.now_ms()..until_ms);
        let numbers = [seed % 3, seed / 3 % 3].map(|it| (it + 1).to_string());
        let start = case.start.iter().filter(|(at_ms, _)| due.contains(at_ms));
        let mut acts = Vec::from_iter(start.map(|(at_ms, act)| (*at_ms, fill(act, &[&numbers[0], &numbers[1]]))));
        if let Some(traffic) = case.traffic {
            let times = (case.bars_from_ms() + TRAFFIC_DELAY_MS..until_ms).step_by(traffic.period_ms as usize);
            let requests = times.zip(traffic.requests.iter().cycle()).filter(|(at_ms, _)| due.contains(at_ms));
            acts.extend(requests.map(|(at_ms, request)| (at_ms, format!("request {request}"))));
        }
        acts.sort_by_key(|(at_ms, _)| *at_ms);
        acts
    }
}
