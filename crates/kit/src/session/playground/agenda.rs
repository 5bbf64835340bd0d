//! The pending inputs of the playground's suggestions that were pressed. Most are *planned* for a time. A suggestion
//! that targets a message is *armed* instead, until that message is halfway.

use super::setup::{Setup, Side};
use crate::session::play::reading_clock::{ReadingClock, Viewing};
use crate::session::run::session::Session;
use engine::sim::{Input, MessageFault, Micros, NodeId};

/// `reading_s` simulates playback in frames of this length, within these bounds.
const FRAME_S: f64 = 0.25;
const FRAMES_MAX: u32 = 600;
const STEPS_MAX: u32 = 1_500;
/// The usual length of a link on the stage.
const LINK_PX: f64 = 400.0;

#[derive(Clone, Default)]
pub(super) struct Agenda {
    /// The time of each input, and the index of the lesson's function (offer) that computes it, in order.
    pub planned: Vec<(Micros, usize)>,
    /// The suggestion that waits for a message.
    pub armed: Option<usize>,
    /// Whether the learner has done nothing since arming it.
    pub is_armed_last: bool,
    /// When the last press is over.
    pub busy_until: Micros,
}

impl Agenda {
    /// If the awaited message is in flight: the time at which it is halfway, and the input to inject then.
    fn catch(&self, setup: &Setup, run: &Session) -> Option<(Micros, Input)> {
        let armed = self.armed.filter(|_| !run.status().in_past)?;
        let (_, offer) = setup.moves(armed).inputs.first()?;
        let input = setup.playground.input(*offer, &run.state)?;
        let mut flights = run.state.world.flights().into_iter();
        let flight = flights.find(|it| matches!(input, Input::Message(id, _) if id == it.id))?;
        Some((flight.halfway_at(), input))
    }

    /// The sender and the receiver of the awaited message, and its fault. That message may not exist yet. So this plays
    /// the following suggestion, which sends it, on a copy of the start.
    pub fn awaited(&self, setup: &Setup) -> Option<(NodeId, NodeId, MessageFault)> {
        let next = setup.plan().suggestions.get(self.armed? + 1);
        let mut run = setup.starts[Side::With].fork();
        for (_, offer) in next.iter().flat_map(|it| &it.moves.inputs) {
            run.inject(setup.playground.input(*offer, &run.state)?).ok()?;
        }
        for _ in 0..STEPS_MAX {
            if let Some((_, Input::Message(id, fault))) = self.catch(setup, &run) {
                return run.state.world.flights().iter().find(|it| it.id == id).map(|it| (it.from, it.to, fault));
            }
            if !run.step() {
                return None;
            }
        }
        None
    }

    /// The time beyond which the run must not go before [`Self::perform`].
    pub fn next_at(&self, setup: &Setup, run: &Session) -> Option<Micros> {
        let halfway_at = self.catch(setup, run).map(|(at, _)| at);
        // Until the awaited message is in flight, the run stops after every step, since any may send it.
        let catch = halfway_at.or(self.armed.and(run.next_at()));
        let planned = self.planned.first().map(|(at, _)| *at);
        catch.into_iter().chain(planned).min()
    }

    /// Injects the inputs that are due. Returns `None` if there were none, and otherwise whether all were accepted.
    pub fn perform(&mut self, setup: &Setup, run: &mut Session) -> Option<bool> {
        let mut all_accepted = None;
        if let Some((_, input)) = self.catch(setup, run).filter(|(at, _)| *at <= run.now) {
            self.armed = None;
            all_accepted = Some(run.inject(input).is_ok());
        }
        while self.planned.first().is_some_and(|(at, _)| *at <= run.now) {
            let (_, offer) = self.planned.remove(0);
            let input = setup.playground.input(offer, &run.state);
            let is_accepted = input.is_some_and(|input| run.inject(input).is_ok());
            all_accepted = Some(is_accepted && all_accepted != Some(false));
        }
        all_accepted
    }

    /// About how many seconds it takes to watch a run up to a time, at the speed at which labels can be read. It
    /// plays a copy of the run frame by frame, and counts the frames.
    pub(crate) fn reading_s(mut self, setup: &Setup, run: &Session, end: Micros) -> f64 {
        let (mut ahead, mut clock, mut frames) = (run.fork(), ReadingClock::default(), 0);
        let script = &run.branch().script;
        ahead.plan(&script.0[script.count_before(run.state.at.steps)..]);
        let last_step = run.state.at.steps + STEPS_MAX;
        while ahead.now < end && frames < FRAMES_MAX && ahead.state.at.steps < last_step {
            let viewing = Viewing {
                is_catching: false,
                until: self.next_at(setup, &ahead).map_or(end, |at| at.min(end)),
                length_px: &|_, _| LINK_PX,
                advance: |run, until| run.advance(until, STEPS_MAX),
            };
            clock.frame(&mut ahead, FRAME_S, &viewing);
            self.perform(setup, &mut ahead);
            frames += 1;
        }
        // Extrapolate, in case the simulation stopped at one of its bounds.
        let (whole, simulated) = (end - run.now, ahead.now - run.now);
        f64::from(frames) * FRAME_S * whole.0 as f64 / simulated.0.max(1) as f64
    }
}
