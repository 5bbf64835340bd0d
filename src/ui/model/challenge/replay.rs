//! The learner's moves, replayed on a patched system. What is said to have happened is read from that run.

use super::attempt::{self, Attempt};
use super::events::{self, Event, Kind};
use super::playback::Playback;
use super::{Class, Held, Patch, Round, System, in_lang};
use crate::i18n::{Lang, say};
use crate::lessons::Opening;
use crate::session::{Outcome, Params, STEPS_MAX, Session};
use crate::sim::{Micros, RecordId};
use kit::session::{Operation, repeat_acts};

/// How many of the latest requests are compared between the two systems.
const REQUESTS_MAX: usize = 20;
/// A request counts as kept waiting only if it has no answer after this much more time.
const PATIENCE: Micros = Micros::from_s(3);

/// What has broken a patch.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Attack {
    Own,
    /// The one that a useless patch has, where the learner's own has missed.
    Stored,
}

pub struct Replay {
    pub patch: &'static Patch,
    pub system: System,
    /// Where it stops: at the harm, where the patch prevents it, or else at its end.
    pub run: Box<Session>,
    pub broken_by: Option<Attack>,
    /// The learner's moves as an attempt at the patch's own round, if they win it.
    pub won_round: Option<Attempt>,
    /// Whether one of the learner's moves was not possible here.
    pub lacks_moves: bool,
    /// The event in which the patch is seen at work.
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
fn kept_waiting(flawed: &Session, repaired: &Session) -> Option<RecordId> {
    let (mut ahead, answered) = (Box::new(repaired.fork()), flawed.history(REQUESTS_MAX, Lang::En));
    ahead.advance(repaired.status().now + PATIENCE, STEPS_MAX);
    let was_answered = |it: &Operation| {
        answered.iter().any(|other| (other.client, other.op) == (it.client, it.op) && is_answered(other))
    };
    let history = ahead.history(REQUESTS_MAX, Lang::En);
    Some(history.iter().rfind(|it| !is_answered(it) && was_answered(it))?.invoked.record)
}

/// The attempt's moves at the same times on another system, and whether one of them was not possible there.
fn repeat(attempt: &Attempt, system: System, settles_in: Micros, opening: &Opening) -> (Box<Session>, bool) {
    let mut run = attempt::open(system, opening, attempt.run().params());
    let left_out = repeat_acts(attempt.run(), &mut run, attempt.run().status().now + settles_in);
    (run, left_out > 0)
}

/// Takes a run back to where a round's harm is seen. `None` if there is no harm.
fn stop_at_harm(run: &mut Session, round: &Round) -> Option<()> {
    let goal = attempt::goal_step(run, round)?;
    let mut later = events::since(run, goal, &round.picture).into_iter();
    let evidence = round.evidence.and_then(|pattern| later.find_map(|event| events::find(run, &[event], pattern)));
    attempt::stop_at(run, evidence.map_or(goal, |event| event.step + 1));
    Some(())
}

impl Replay {
    pub fn of(attempt: &Attempt, patch: &'static Patch, opening: &Opening) -> (Self, Playback) {
        let mut replay = Self::new(attempt, patch, opening);
        replay.won_round = replay.as_attempt(opening).filter(|it| it.is_solved() && it.system.id().is_some());
        let playback = Playback::of_run(&replay.run, attempt.start_at(), replay.system.round);
        (replay, playback)
    }

    fn new(attempt: &Attempt, patch: &'static Patch, opening: &Opening) -> Self {
        let broken = |system: System, mut run: Box<Session>, attack| {
            stop_at_harm(&mut run, system.round).map(|()| Self {
                patch,
                system,
                run,
                broken_by: Some(attack),
                won_round: None,
                lacks_moves: false,
                safeguard: None,
                own_requests_from: None,
                kept_waiting: None,
            })
        };
        // The harm of a patch's own round counts as well as the one that the learner aimed at.
        let system = System { patch: Some(patch), ..attempt.system };
        let by_own = |system| broken(system, repeat(attempt, system, patch.settles_in, opening).0, Attack::Own);
        let by_stored = || {
            let Class::Useless { attack, .. } = patch.class else { return None };
            let system = system.challenge.unpatched().with(patch);
            let mut run = attempt::open(system, opening, &Params::defaults(opening.params));
            [system.challenge.start, attack].into_iter().for_each(|script| attempt::play_script(&mut run, script));
            broken(system, run, Attack::Stored)
        };
        let by_any = by_own(system.with(patch)).or_else(|| by_own(system)).or_else(by_stored);
        by_any.unwrap_or_else(|| Self::stopped(attempt, patch, opening))
    }

    /// The replay of an attack that does no harm.
    fn stopped(attempt: &Attempt, patch: &'static Patch, opening: &Opening) -> Self {
        let system = System { patch: Some(patch), ..attempt.system };
        let (mut run, lacks_moves) = repeat(attempt, system, patch.settles_in, opening);
        let mut events = events::since(&run, 0, &system.round.picture);
        events.retain(|event| event.at >= attempt.start_at());
        let safeguard = patch.event.and_then(|pattern| events::find(&run, &events, pattern));
        let has_own_requests = system.round.pace.step.is_none();
        let kept_waiting = has_own_requests.then(|| kept_waiting(attempt.run(), &run)).flatten();
        // The runs part where the patch acts, unless it has acted before the attack was complete.
        let last_move = run.script().0.last().map_or(0, |entry| entry.step);
        if let Some(event) = safeguard.filter(|event| has_own_requests && event.step >= last_move) {
            attempt::stop_at(&mut run, event.step + 1);
        }
        let own_requests_from = has_own_requests.then_some(attempt.start_at());
        Self {
            patch,
            system,
            run,
            broken_by: None,
            won_round: None,
            lacks_moves,
            safeguard,
            own_requests_from,
            kept_waiting,
        }
    }

    /// The attempt that the learner's own moves amount to here, if they break the patch with a round's tools.
    fn as_attempt(&self, opening: &Opening) -> Option<Attempt> {
        let link = self.run.link().ok().filter(|_| self.broken_by == Some(Attack::Own))?;
        Attempt::of_link(self.system.challenge, &link, opening).ok()
    }

    /// What has happened instead of the harm.
    pub fn sentences(&self, lang: Lang) -> Vec<String> {
        let mut sentences = Vec::new();
        if let Class::Holds { held: Held::Because(why), .. } = self.patch.class
            && self.broken_by.is_none()
        {
            sentences.push(in_lang(why, lang).to_owned());
        }
        // That a message arrives explains nothing.
        let safeguard = self.safeguard.filter(|event| event.kind >= Kind::MinorNote);
        sentences.extend(safeguard.and_then(|event| event.sentence(&self.run, lang)));
        let mut history = self.run.history(REQUESTS_MAX, lang);
        history.retain(|it| self.own_requests_from.is_some_and(|from| it.invoked.at >= from));
        let waiting = history.iter().find(|it| Some(it.invoked.record) == self.kept_waiting);
        if let Some(last) = waiting.or(history.last().filter(|it| is_answered(it))) {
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
