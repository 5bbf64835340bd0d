//! A run of a challenge: its moves, the way forward, and back.

use super::events::{self, Event, Kind};
use super::playback::{Leg, Playback};
use super::program::Program;
use super::tools::{Move, Offer, Situation, ToolButton};
use super::{Challenge, Round, System, Words, in_lang, setup};
use crate::checks::Verdict;
use crate::i18n::{Lang, say};
use crate::lessons::Opening;
use crate::session::script::Entry;
use crate::session::words::{NamesOf, parse, play};
use crate::session::{EDITION, Params, STEPS_MAX, Session};
use crate::sim::Micros;
use kit::session::in_flight;

/// How far ahead the next event is looked for.
pub const HORIZON: Micros = Micros::from_s(30);
/// How many events after the goal are searched for the one that shows the harm.
const EVIDENCE_LEGS_MAX: usize = 12;
/// How long the way to an event is shown, and then the way of its messages to the middle of their links.
const TO_EVENT_MS: f64 = 500.0;
const TO_MIDDLE_MS: f64 = 400.0;
/// *Go on* shows its events faster if they would take longer than this.
const GO_ON_MS_MAX: f64 = 3_500.0;
/// How long a fixed span is shown: this much for each of its seconds, within the two limits.
const WAIT_MS_PER_S: f64 = 900.0;
const WAIT_MS_MIN: f64 = 700.0;
const WAIT_MS_MAX: f64 = 4_000.0;

/// A moment to which *Undo* goes back.
#[derive(Copy, Clone)]
struct Mark {
    step: u32,
    at: Micros,
    move_count: usize,
}

/// Why a link is not one of a challenge.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Refusal {
    Damaged,
    /// It is a run of the lesson, but with other settings, or with acts that the tools do not offer.
    OtherRun,
}

pub struct Attempt {
    pub system: System,
    run: Box<Session>,
    moves: Vec<Move>,
    /// The start, and then the moment after each press.
    marks: Vec<Mark>,
}

/// A run of a system at time zero, which judges its round's task. It has the edition of the lesson that `model` has.
pub(super) fn open(system: System, opening: &Opening, model: &Params) -> Box<Session> {
    let System { challenge, round, patch } = system;
    let has_editions = opening.params.iter().any(|spec| spec.key == EDITION);
    let edition = if has_editions { format!("{EDITION}={}", model.edition(opening.params).0) } else { String::new() };
    let settings = [challenge.settings, round.settings, patch.map_or("", |patch| patch.settings), &edition];
    let run = setup::open(opening, challenge.first.task, &settings);
    let mut run = run.and_then(|run| run.judging_task(round.task)).expect("every system opens in the tests");
    run.set_questions(false);
    Box::new(run)
}

pub(super) fn play_script(run: &mut Session, script: &str) {
    let script = parse(script, &NamesOf(run)).ok();
    script.and_then(|script| play(run, &script).ok()).expect("every challenge's scripts play in the tests");
}

/// Takes a run back to a step.
pub(super) fn stop_at(run: &mut Session, step: u32) {
    run.seek(step);
    let now = run.status().now;
    run.take_back(step, now);
}

pub(super) fn goal_step(run: &Session, round: &Round) -> Option<u32> {
    let solved = run.tasks().iter().find(|it| it.id == round.task)?.solved;
    solved.filter(|step| round.is_win.is_none_or(|is_win| is_win(run, *step)))
}

fn fork(run: &Session) -> Box<Session> {
    Box::new(run.fork())
}

impl Clone for Attempt {
    fn clone(&self) -> Self {
        Self { run: fork(self.run()), moves: self.moves.clone(), marks: self.marks.clone(), ..*self }
    }
}

impl Attempt {
    pub fn new(system: System, opening: &Opening) -> Self {
        Self::in_edition_of(system, opening, &Params::defaults(opening.params))
    }

    pub(super) fn in_edition_of(system: System, opening: &Opening, model: &Params) -> Self {
        let mut run = open(system, opening, model);
        play_script(&mut run, system.challenge.start);
        let mut attempt = Self { system, run, moves: Vec::new(), marks: Vec::new() };
        attempt.mark();
        attempt
    }

    /// The attempt that a link was made of, in the link's edition. Its settings tell which system was played.
    pub fn of_link(challenge: &'static Challenge, link: &str, opening: &Opening) -> Result<Self, Refusal> {
        let shared = (opening.open_link)(link).map_err(|_| Refusal::Damaged)?;
        // Where two rounds have the same settings, a link does not tell whose tools attacked the fix.
        let fixed = challenge.rounds().filter_map(|system| Some(system.with(challenge.fix()?)));
        let mut systems = challenge.rounds().chain(Vec::from_iter(fixed).into_iter().rev());
        let repeated = |system| Self::in_edition_of(system, opening, shared.params()).repeating(&shared);
        systems.find_map(repeated).ok_or(Refusal::OtherRun)
    }

    /// Makes the moves of another run anew, so that none counts which the tools do not offer.
    fn repeating(self, shared: &Session) -> Option<Self> {
        let mut attempt =
            Some(self).filter(|it| (it.run.params(), it.run.seed()) == (shared.params(), shared.seed()))?;
        let script = shared.script().0;
        let mut entries = script.strip_prefix(&attempt.run.script().0[..])?;
        // Two tools can offer the same repair. Only the next use of either tells whose it was.
        let mut other_reading: Option<(usize, Move)> = None;
        while let Some(first) = entries.first() {
            attempt.go_to(first.step, first.at);
            let mut offers = attempt.offers_of(entries).into_iter();
            let Some(offer) = offers.next() else {
                let (index, other) = other_reading.take()?;
                attempt.moves[index] = other;
                continue;
            };
            if let Some(other) = offers.next() {
                other_reading = Some((attempt.moves.len(), other.what));
            }
            attempt.inject(&offer);
            attempt.mark();
            entries = &entries[offer.inputs.len()..];
        }
        attempt.go_to(shared.status().step, shared.status().now);
        Some(attempt)
    }

    fn go_to(&mut self, step: u32, at: Micros) {
        let status = self.run.status();
        if step >= status.step && (step, at) != (status.step, status.now) {
            self.run.seek(step);
            self.run.take_back(step, at);
            self.finish();
            self.mark();
        }
    }

    /// The offers that make the first of these entries, here and now.
    fn offers_of(&self, entries: &[Entry]) -> Vec<Offer> {
        let status = self.run.status();
        let makes = |offer: &Offer| {
            let made =
                (status.step..).zip(&offer.inputs).map(|(step, it)| Entry { step, at: status.now, input: it.clone() });
            entries.starts_with(&Vec::from_iter(made))
        };
        self.buttons(Lang::En)
            .into_iter()
            .flat_map(|button| button.offers)
            .filter(|it| makes(it) && !self.is_solved())
            .collect()
    }

    pub fn run(&self) -> &Session {
        &self.run
    }

    pub fn round(&self) -> &'static Round {
        self.system.round
    }

    fn program(&self) -> Program {
        Program::of(self.system)
    }

    pub fn move_count(&self) -> usize {
        self.moves.len()
    }

    /// Each move in the words of its button.
    pub fn titles_of_moves(&self, lang: Lang) -> Vec<String> {
        let mut copy = self.clone();
        let mut titles = Vec::new();
        while copy.can_undo() {
            let last = copy.moves.last().cloned();
            let count = copy.move_count();
            copy.undo();
            let buttons = if copy.move_count() < count { copy.buttons(lang) } else { Vec::new() };
            let title = |it: &ToolButton| {
                Some(it.title_of(it.offers.iter().find(|offer| Some(&offer.what) == last.as_ref())?, lang))
            };
            titles.extend(buttons.iter().find_map(title));
        }
        titles.reverse();
        titles
    }

    pub fn is_solved(&self) -> bool {
        goal_step(self.run(), self.round()).is_some()
    }

    /// Whether the run can take no further step or move.
    pub fn is_at_limit(&self) -> bool {
        self.run.status().at_limit && !self.is_solved()
    }

    pub fn can_undo(&self) -> bool {
        self.marks.len() > 1
    }

    /// Shows all of it again.
    pub fn playback(&self) -> Playback {
        Playback::of_run(self.run(), self.start_at(), self.round())
    }

    pub(super) fn start_at(&self) -> Micros {
        self.marks[0].at
    }

    /// The time since the start.
    pub fn elapsed(&self) -> Micros {
        self.run.status().now - self.start_at()
    }

    fn situation(&self, lang: Lang) -> Situation<'_> {
        Situation { run: self.run(), picture: &self.round().picture, moves: &self.moves, lang }
    }

    pub fn buttons(&self, lang: Lang) -> Vec<ToolButton> {
        self.situation(lang).buttons(self.round().tools)
    }

    /// The events of the last press.
    fn latest_events(&self) -> Vec<Event> {
        let before = self.marks.iter().nth_back(1);
        before.map_or_else(Vec::new, |before| events::since(self.run(), before.step, &self.round().picture))
    }

    /// Whether the last press was a move, and not one that lets time pass.
    pub fn has_just_moved(&self) -> bool {
        self.marks.iter().nth_back(1).is_none_or(|before| before.move_count < self.moves.len())
    }

    /// At most `count` sentences on what the last press has brought. A crowd's events are too many to tell.
    pub fn news(&self, count: usize, lang: Lang) -> Vec<String> {
        let (picture, mut events) = (&self.round().picture, self.latest_events());
        // A span of time has too many messages to name one.
        events.retain(|event| self.round().pace.step.is_none() || event.kind >= Kind::MinorNote);
        let is_move = self.has_just_moved();
        if let Some(harm) = self.violation(lang).filter(|_| is_move && self.is_solved()) {
            return vec![harm];
        }
        if events.is_empty() && !is_move {
            let sentence = |(name, step)| say!(lang, "{name}'s step: {}.", "{name} 的步骤：{}。", in_lang(step, lang));
            return self.program().present_steps(self.run()).into_iter().map(sentence).take(count).collect();
        }
        events::headline(self.run(), &events, if picture.crowd.is_some() { 0 } else { count }, lang)
    }

    /// A line on each of the presses before the last that brought any news, the last `count` of them in order. A
    /// line has at most `sentence_count` sentences.
    pub fn earlier_news(&self, count: usize, sentence_count: usize, lang: Lang) -> Vec<String> {
        let Round { picture, pace, .. } = self.round();
        // A span of time or a crowd has too many events for one to stand for the press.
        if picture.crowd.is_some() || pace.step.is_some() {
            return Vec::new();
        }
        let events = events::since(self.run(), self.marks[0].step, picture);
        let presses = self.marks.array_windows().rev().skip(1);
        let line = |[before, after]: &[Mark; 2]| {
            let of_press =
                Vec::from_iter(events.iter().copied().filter(|it| (before.step..after.step).contains(&it.step)));
            let sentences = events::headline(self.run(), &of_press, sentence_count, lang);
            (!sentences.is_empty()).then(|| sentences.join(lang.pick(" ", "")))
        };
        let mut lines = Vec::from_iter(presses.filter_map(line).take(count));
        lines.reverse();
        lines
    }

    /// The index of the only tool that can be used, if nothing would happen without it.
    pub fn only_way_on(&self) -> Option<usize> {
        let buttons = self.buttons(Lang::En);
        let mut usable = (0..buttons.len()).filter(|index| !buttons[*index].offers.is_empty());
        let only = usable.next().filter(|_| usable.next().is_none())?;
        (self.round().pace.step.is_none() && self.next_times().is_empty()).then_some(only)
    }

    /// The lesson's own sentence on the harm. It names what was lost where a move does the harm without any event.
    fn violation(&self, lang: Lang) -> Option<String> {
        self.run.properties().into_iter().find_map(|property| match property.verdict {
            Verdict::Violated(_, text) => Some(text.get(lang).to_owned()),
            _ => None,
        })
    }

    /// Why what has happened since the last move does not count.
    pub fn near_miss(&self) -> Option<Words> {
        let miss = self.round().near_miss.as_ref().filter(|_| self.system.id().is_some() && !self.is_solved())?;
        let before = self.marks.iter().rfind(|mark| mark.move_count < self.moves.len())?;
        let events = events::since(self.run(), before.step, &self.round().picture);
        let solves_task = self.run.tasks().iter().any(|it| it.id == self.round().task && it.solved.is_some());
        (solves_task || events::find(self.run(), &events, miss.event).is_some()).then_some(miss.why)
    }

    /// When the next event comes unless the learner makes a move, after the times of the losses on the way there. A
    /// node's next step is an event too. It runs a copy ahead.
    fn next_times(&self) -> Vec<Micros> {
        let (mut copy, end) = (fork(self.run()), self.run.status().now + HORIZON);
        let (picture, mut times) = (&self.round().picture, Vec::new());
        let steps_before = self.program().present_steps(self.run());
        loop {
            let status = copy.status();
            let Some(at) = status.next_at.filter(|at| *at <= end && copy.step()) else { return times };
            let events = events::since(&copy, status.step, picture);
            let stops = events.iter().any(|event| event.kind != Kind::Loss)
                || !self.is_solved() && goal_step(&copy, self.round()).is_some()
                || self.program().present_steps(&copy) != steps_before;
            if (stops || !events.is_empty()) && times.last() != Some(&at) {
                times.push(at);
            }
            if stops {
                return times;
            }
        }
    }

    pub fn make(&mut self, offer: &Offer) -> Playback {
        self.inject(offer);
        self.play(Vec::new())
    }

    fn inject(&mut self, offer: &Offer) {
        for input in &offer.inputs {
            // The offer has been checked.
            let _ = self.run.inject(input.clone());
        }
        self.moves.push(offer.what.clone());
    }

    /// Plays to the next event, or one step of time. `None` if no event comes within the [`HORIZON`].
    pub fn step(&mut self) -> Option<Playback> {
        match self.round().pace.step {
            Some(span) => self.wait(span),
            None => Some(self.legs_to_event()).filter(|legs| !legs.is_empty()).map(|legs| self.play(legs)),
        }
    }

    /// Plays to the next moment at which a choice matters, or to the last event if none comes soon. `None` if no event does.
    pub fn go_on(&mut self) -> Option<Playback> {
        let (times, stop) = self.times_to_choice();
        let pace = self.round().pace;
        if pace.step.is_some() {
            return self.wait(stop.map_or(pace.span_max, |at| at - self.run.status().now));
        }
        let real_ms = TO_EVENT_MS.min(GO_ON_MS_MAX / times.len() as f64);
        let legs = Vec::from_iter(times.into_iter().map(|until| Leg { until, real_ms }));
        // The only event may lie beyond the span, as when a lease expires.
        if legs.is_empty() { self.step() } else { Some(self.play(legs)) }
    }

    /// The times of the events up to the next choice, and that choice's time if one comes. It runs a copy ahead.
    fn times_to_choice(&self) -> (Vec<Micros>, Option<Micros>) {
        let Round { picture, pace, .. } = self.round();
        let (mut copy, end, mut times) = (fork(self.run()), self.run.status().now + pace.span_max, Vec::new());
        let can_strike = !self.situation(Lang::En).has_lasting_fault(self.round().tools);
        let stops = Vec::from_iter(pace.results.iter().chain(pace.openings.iter().filter(|_| can_strike)));
        let steps_before = self.program().present_steps(self.run());
        // A crowd's events are too many to read, and the run stops at the goal anyway.
        while pace.step.is_none() || !stops.is_empty() {
            let status = copy.status();
            let Some(at) = status.next_at.filter(|at| *at <= end && copy.step()) else { break };
            let events = events::since(&copy, status.step, picture);
            let is_choice = stops.iter().any(|stop| events::find(&copy, &events, **stop).is_some())
                || can_strike && self.program().present_steps(&copy) != steps_before
                || goal_step(&copy, self.round()).is_some();
            if (is_choice || !events.is_empty()) && times.last() != Some(&at) {
                times.push(at);
            }
            if is_choice {
                return (times, Some(at));
            }
        }
        (times, None)
    }

    /// `None` if the run has reached its limit.
    fn wait(&mut self, span: Micros) -> Option<Playback> {
        let status = self.run.status();
        let real_ms = (WAIT_MS_PER_S * span.0 as f64 / 1e6).clamp(WAIT_MS_MIN, WAIT_MS_MAX);
        (!status.at_limit).then(|| self.play(vec![Leg { until: status.now + span, real_ms }]))
    }

    fn legs_to_event(&self) -> Vec<Leg> {
        self.next_times().into_iter().map(|until| Leg { until, real_ms: TO_EVENT_MS }).collect()
    }

    fn play(&mut self, mut legs: Vec<Leg>) -> Playback {
        let shown = fork(self.run());
        if let Some(last) = legs.last() {
            self.run.advance(last.until, STEPS_MAX);
        }
        if let Some((goal_at, further)) = self.finish() {
            legs.iter_mut().for_each(|leg| leg.until = leg.until.min(goal_at));
            legs.extend(further);
        } else if let Some(until) = self.resting_time() {
            self.run.advance(until, STEPS_MAX);
            legs.push(Leg { until, real_ms: TO_MIDDLE_MS });
        }
        self.mark();
        Playback { run: shown, legs: legs.into(), last_step: self.run.status().step }
    }

    /// If the goal has been reached, stops the run where the harm is seen. Returns the goal's time, and the way on.
    fn finish(&mut self) -> Option<(Micros, Vec<Leg>)> {
        let step = goal_step(self.run(), self.round())?;
        stop_at(&mut self.run, step);
        let goal = self.run.status();
        let (mut ahead, mut legs) = (self.round().evidence.map(|pattern| (self.clone(), pattern)), Vec::new());
        while let Some((copy, pattern)) = ahead.as_mut().filter(|_| legs.len() < EVIDENCE_LEGS_MAX) {
            let further = copy.legs_to_event();
            let Some(last) = further.last() else { break };
            copy.run.advance(last.until, STEPS_MAX);
            legs.extend(further);
            if events::find(copy.run(), &events::since(copy.run(), goal.step, &copy.round().picture), *pattern)
                .is_some()
            {
                self.run = fork(copy.run());
                return Some((goal.now, legs));
            }
        }
        Some((goal.now, Vec::new()))
    }

    /// A message that has only just left is hard to see. So the run goes on, half of the way to the next event.
    fn resting_time(&self) -> Option<Micros> {
        let mut flying = in_flight(self.run(), Lang::En).into_iter().flat_map(|row| row.messages);
        let has_just_left = self.round().pace.step.is_none() && flying.any(|id| self.run.on_its_way(id) == Some(0));
        let (now, next_at) = (self.run.status().now, *has_just_left.then(|| self.next_times())?.first()?);
        Some(now + Micros((next_at - now).0 / 2)).filter(|at| *at > now)
    }

    fn mark(&mut self) {
        let status = self.run.status();
        self.marks.push(Mark { step: status.step, at: status.now, move_count: self.moves.len() });
    }

    /// Takes back the last press.
    pub fn undo(&mut self) {
        let index = self.marks.len().saturating_sub(2);
        let Mark { step, at, move_count } = self.marks[index];
        self.marks.truncate(index + 1);
        self.moves.truncate(move_count);
        self.run.take_back(step, at);
    }
}
