//! The learner's moves, replayed on the repaired system. What is said to have happened is read from that run.

use super::attempt::{self, Attempt};
use super::events::{self, Event, Kind};
use super::playback::{Leg, Playback};
use super::{Fix, System, in_lang};
use crate::i18n::{Lang, say};
use crate::lessons::Opening;
use crate::session::{Outcome, STEPS_MAX, Session};
use crate::sim::{Micros, RecordId};
use kit::session::{Operation, Playable, repeat_acts};

/// How long the way to each event is shown, unless the whole would then take longer than the limit.
const EVENT_MS: f64 = 600.0;
const REPLAY_MS_MAX: f64 = 7_000.0;
/// How many of the latest requests are compared between the two systems.
const REQUESTS_MAX: usize = 20;
/// A request counts as kept waiting only if it has no answer after this much more time.
const PATIENCE: Micros = Micros::from_s(3);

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
    /// The start of a request that the flawed system answered, and that this one keeps waiting.
    kept_waiting: Option<RecordId>,
}

fn is_answered(request: &Operation) -> bool {
    matches!(request.outcome, Outcome::Answered(_))
}

/// See [`Replay::kept_waiting`].
fn kept_waiting(flawed: &dyn Session, repaired: &dyn Session) -> Option<RecordId> {
    let (mut ahead, answered) = (repaired.fork()?, flawed.history(REQUESTS_MAX, Lang::En));
    ahead.advance(repaired.status().now + PATIENCE, STEPS_MAX);
    let was_answered = |it: &Operation| {
        answered.iter().any(|other| (other.client, other.op) == (it.client, it.op) && is_answered(other))
    };
    let history = ahead.history(REQUESTS_MAX, Lang::En);
    Some(history.iter().rfind(|it| !is_answered(it) && was_answered(it))?.invoked.record)
}

impl Replay {
    /// `None` if the challenge has no fix.
    pub fn of(attempt: &Attempt, opening: &Opening) -> Option<(Self, Playback)> {
        let (challenge, start_at) = (attempt.challenge, attempt.start_at());
        let fix = challenge.fix.as_ref()?;
        let mut run = attempt::open(challenge, System::Repaired, opening, attempt.run().params());
        let lacks_moves = repeat_acts(attempt.run(), &mut *run, attempt.run().status().now + fix.settles_in) > 0;
        let is_broken = attempt::stop_at_goal(&mut *run, challenge);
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
        let safeguard = fix.event.and_then(|pattern| events::find(&*run, &events, pattern)).filter(|_| !is_broken);
        let own_requests_from = has_own_requests.then_some(start_at);
        let kept_waiting = has_own_requests.then(|| kept_waiting(attempt.run(), &*run)).flatten();
        let replay = Self { fix, run, is_broken, lacks_moves, safeguard, own_requests_from, kept_waiting };
        Some((replay, Playback { run: shown, legs, last_step: end.step }))
    }

    /// What has happened instead of the harm.
    pub fn sentences(&self, lang: Lang) -> Vec<String> {
        // Where no event shows the fix at work, its rule says why it has held.
        let rule = (!self.is_broken).then(|| in_lang(self.fix.system, lang).to_owned());
        let mut sentences = Vec::from_iter(self.safeguard.and_then(|event| event.sentence(&*self.run, lang)).or(rule));
        let mut history = self.run.history(REQUESTS_MAX, lang);
        history.retain(|it| self.own_requests_from.is_some_and(|from| it.invoked.at >= from));
        let waiting = history.iter().find(|it| Some(it.invoked.record) == self.kept_waiting);
        if let Some(last) = waiting.or(history.last().filter(|it| is_answered(it))).filter(|_| !self.is_broken) {
            let (name, request) = (&last.name, &last.request);
            sentences.push(match &last.outcome {
                Outcome::Answered(reply) => {
                    say!(
                        lang,
                        "{name}'s request “{request}” ended with “{reply}”.",
                        "{name} 的请求“{request}”以“{reply}”结束。"
                    )
                }
                _ => say!(
                    lang,
                    "{name} has no answer to “{request}”, although the flawed system gave one.",
                    "{name} 的“{request}”没有得到答复，而有缺陷的系统给出了答复。"
                ),
            });
        }
        if self.lacks_moves {
            sentences.push(say!(lang, "Some of your moves were not possible here.", "你的部分操作在这里无法执行。"));
        }
        sentences
    }
}
