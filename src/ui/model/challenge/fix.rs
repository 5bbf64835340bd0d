//! The learner's moves, replayed on the repaired system. All that is said of it is read from that run.

use super::attempt::{self, Attempt};
use super::events::{self, Event, Kind};
use super::playback::{Leg, Playback};
use super::{Fix, System, in_lang};
use crate::i18n::{Lang, say};
use crate::lessons::Opening;
use crate::session::{Outcome, Session};
use crate::sim::Micros;
use kit::session::{Playable, repeat_acts};

/// How long the way to each event is shown, unless the whole would then take longer than the limit.
const EVENT_MS: f64 = 600.0;
const REPLAY_MS_MAX: f64 = 7_000.0;
/// How many of the latest requests are searched for one without an answer.
const REQUESTS_MAX: usize = 20;

pub struct Replay {
    pub fix: &'static Fix,
    /// At its end.
    pub run: Box<dyn Session>,
    /// Whether the moves reach the goal here too.
    pub is_broken: bool,
    /// Whether a move was not possible here.
    lacks_moves: bool,
    /// The event in which the fix is seen at work.
    safeguard: Option<Event>,
    /// The time from which requests are the learner's own. `None` if they are those of a crowd.
    own_requests_from: Option<Micros>,
}

impl Replay {
    /// `None` if the challenge has no fix.
    pub fn of(attempt: &Attempt, opening: &Opening) -> Option<(Self, Playback)> {
        let (challenge, start_at) = (attempt.challenge, attempt.start_at());
        let fix = challenge.fix.as_ref()?;
        let mut run = attempt::open(challenge, System::Repaired, opening, attempt.run().params());
        let lacks_moves = repeat_acts(attempt.run(), &mut *run, attempt.run().status().now + fix.settles_in) > 0;
        let is_broken = attempt::stop_at_goal(&mut *run, challenge.task);
        let (end, mut shown) = (run.status(), run.fork()?);
        shown.seek_time(start_at);
        let events = events::since(&*run, shown.status().step, &challenge.picture);
        let has_own_requests = challenge.pace.step.is_none();
        let mut stops =
            Vec::from_iter(events.iter().filter(|it| has_own_requests && it.kind != Kind::Sending).map(|it| it.at));
        stops.push(end.now);
        stops.dedup();
        let real_ms = if has_own_requests { EVENT_MS.min(REPLAY_MS_MAX / stops.len() as f64) } else { REPLAY_MS_MAX };
        let legs = stops.into_iter().map(|until: Micros| Leg { until, real_ms }).collect();
        let safeguard = fix.event.and_then(|part| events::find(&*run, &events, part)).filter(|_| !is_broken);
        let own_requests_from = has_own_requests.then_some(start_at);
        let replay = Self { fix, run, is_broken, lacks_moves, safeguard, own_requests_from };
        Some((replay, Playback { run: shown, legs, last_step: end.step }))
    }

    /// What has happened instead of the harm, and at what price.
    pub fn sentences(&self, lang: Lang) -> Vec<String> {
        // Where no event shows the fix at work, its rule says why it has held.
        let rule = (!self.is_broken).then(|| in_lang(self.fix.system, lang).to_owned());
        let mut sentences = Vec::from_iter(self.safeguard.and_then(|event| event.sentence(&*self.run, lang)).or(rule));
        let mut history = self.run.history(REQUESTS_MAX, lang);
        history.retain(|it| self.own_requests_from.is_some_and(|from| it.invoked.at >= from));
        let unanswered = history.iter().rfind(|it| !matches!(it.outcome, Outcome::Answered(_)));
        if let Some(last) = unanswered.or(history.last()).filter(|_| !self.is_broken) {
            let (name, request) = (&last.name, &last.request);
            sentences.push(match &last.outcome {
                Outcome::Answered(reply) => {
                    say!(lang, "{name}'s request “{request}” ended with “{reply}”.", "{name} 的请求“{request}”以“{reply}”结束。")
                }
                _ => say!(
                    lang,
                    "{name} has had no answer to “{request}”. That is the price: this system would rather wait than be wrong.",
                    "{name} 的“{request}”没有得到答复。这就是代价：这个系统宁可等待，也不出错。"
                ),
            });
        }
        if self.lacks_moves {
            sentences.push(say!(lang, "Some of your moves were not possible here.", "你的部分操作在这里无法执行。"));
        }
        sentences
    }
}
