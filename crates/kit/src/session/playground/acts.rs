//! Works out from a run's script which of the playground's suggestion buttons were pressed.
//!
//! A suggestion is a list of timed *offers*: functions, known by their indexes, that compute an input from the world. A
//! *press* is recognised where the script has, or will have, the input of each offer at its time.
//!
//! For example, a suggestion may crash the leader and send a write 100 ms later. A crash of the node that led then,
//! followed 100 ms later by that write, is a press of it. Inputs that are not due yet are on the `Agenda`.

use super::agenda::Agenda;
use super::setup::Setup;
use crate::session::run::session::Session;
use crate::session::script::Entry;
use engine::sim::Micros;

/// An input after the playground's prepared start.
#[derive(Clone)]
pub(super) struct LearnerInput {
    pub entry: Entry,
    /// Whether it went before an event that was due at the same time. A replay must keep that order.
    pub precedes_event: bool,
    /// The indexes of the press that it belongs to and of its offer. `None` for an act that was not suggested.
    pub part_of: Option<(usize, usize)>,
    /// The offers that would compute exactly this input from the world just before it.
    offers: Vec<usize>,
}

/// A suggestion that was followed.
#[derive(Copy, Clone)]
pub(super) struct Press {
    pub suggestion: usize,
    pub step: u32,
    pub at: Micros,
}

/// The acts of a branch, as far as it has been run.
#[derive(Default)]
pub(super) struct Acts {
    pub all: Vec<LearnerInput>,
    pub presses: Vec<Press>,
}

impl Acts {
    /// Catches up with a run. Returns whether its acts had changed.
    pub fn update(&mut self, setup: &Setup, run: &Session, agenda: &Agenda) -> bool {
        let (branch, plan) = (run.branch(), setup.plan());
        let done = plan.start.inputs.len()..branch.script.count_before(branch.steps);
        let entries = branch.script.0.get(done).unwrap_or_default();
        let pairs = self.all.iter().zip(entries);
        let unchanged = pairs.take_while(|(act, entry)| act.entry == **entry).count();
        if unchanged == self.all.len() && unchanged == entries.len() {
            return false;
        }
        self.all.truncate(unchanged);
        for entry in &entries[unchanged..] {
            let state = run.state_after(entry.step);
            let yields_input = |offer: &usize| setup.playground.input(*offer, &state).as_ref() == Some(&entry.input);
            let inputs = plan.suggestions.iter().flat_map(|it| &it.moves.inputs);
            self.all.push(LearnerInput {
                entry: entry.clone(),
                precedes_event: state.at.event_at == Some(entry.at),
                part_of: None,
                offers: inputs.map(|(_, offer)| *offer).filter(yields_input).collect(),
            });
        }
        self.find_presses(setup, agenda);
        true
    }

    /// Tries each input as the first of a press, and marks the inputs of the presses that it finds.
    fn find_presses(&mut self, setup: &Setup, agenda: &Agenda) {
        self.presses.clear();
        self.all.iter_mut().for_each(|act| act.part_of = None);
        let count = setup.plan().suggestions.len();
        for first in 0..self.all.len() {
            // Several suggestions may match. Those that start the run over are tried first, since they may begin
            // as another does. Then all are tried in turn, from the one after the last press.
            let expected = self.presses.last().map_or(0, |press| press.suggestion + 1);
            let starting_over = (0..count).filter(|index| setup.plan().suggestions[*index].starts_over);
            let mut candidates = starting_over.chain((expected..expected + count).map(|index| index % count));
            let found = candidates.find_map(|index| Some((index, self.matched_inputs(setup, agenda, index, first)?)));
            if let Some((suggestion, matched_inputs)) = found {
                for (index, offer) in matched_inputs {
                    self.all[index].part_of = Some((self.presses.len(), offer));
                }
                let Entry { step, at, .. } = self.all[first].entry;
                self.presses.push(Press { suggestion, step, at });
            }
        }
    }

    /// Matches a suggestion against the acts from `first` on, and returns pairs of (act index, offer). `None` unless it
    /// begins with that act, and each of its inputs is done or planned.
    fn matched_inputs(
        &self,
        setup: &Setup,
        agenda: &Agenda,
        suggestion: usize,
        first: usize,
    ) -> Option<Vec<(usize, usize)>> {
        let (mut matched_inputs, mut from) = (Vec::new(), first);
        for (after, offer) in &setup.moves(suggestion).inputs {
            let at = self.all[first].entry.at + *after;
            let is_match =
                |act: &LearnerInput| act.part_of.is_none() && act.entry.at == at && act.offers.contains(offer);
            match self.all[from..].iter().position(is_match) {
                Some(skipped) => {
                    matched_inputs.push((from + skipped, *offer));
                    from += skipped + 1;
                }
                None if agenda.planned.contains(&(at, *offer)) => {}
                None => return None,
            }
        }
        (matched_inputs.first()?.0 == first).then_some(matched_inputs)
    }

    /// Whether all are suggested ones, and none was repeated.
    pub(crate) fn are_as_suggested(&self) -> bool {
        let is_unrepeated = |press: &Press| {
            let all = self.presses.iter();
            all.filter(|it| it.suggestion == press.suggestion).count() == 1
        };
        self.all.iter().all(|act| act.part_of.is_some()) && self.presses.iter().all(is_unrepeated)
    }

    /// The last press, except those that wait for a message: their input comes long after the button was pressed.
    pub(crate) fn last_press(&self, setup: &Setup) -> Option<Press> {
        let mut all = self.presses.iter().copied();
        all.rfind(|press| !setup.moves(press.suggestion).catches)
    }

    /// The first optional press, if it came after all other suggestions, once their outcomes could be read.
    pub(crate) fn press_after_outcomes(&self, setup: &Setup) -> Option<Press> {
        let plan = setup.plan();
        let index = self.presses.iter().position(|it| plan.suggestions[it.suggestion].is_optional)?;
        let (press, required) = (self.presses[index], plan.suggestions.iter().filter(|it| !it.is_optional).count());
        let input_before =
            self.all.iter().rfind(|act| act.part_of.is_some_and(|(press_index, _)| press_index < index))?;
        let follows_all_required = self.are_as_suggested() && index == required;
        (follows_all_required && press.at >= input_before.entry.at + plan.settles_in).then_some(press)
    }

    /// Two times: the *rest*, at which playback pauses after the last act, and the *horizon*, at which the outcomes are
    /// final. They differ while a required suggestion is still to come.
    pub(crate) fn rest_and_horizon(&self, setup: &Setup) -> Option<(Micros, Micros)> {
        let (last, settles_in) = (self.all.last()?, setup.plan().settles_in);
        let horizon = last.entry.at + settles_in;
        let Some(press) = last.part_of.and(self.last_press(setup)) else {
            // The last act is no part of a timed suggestion, so there are no waits to play.
            return Some((horizon, horizon));
        };
        let end = last.entry.at.max(press.at + setup.moves(press.suggestion).span);
        Some(match setup.goes_on_after(press.suggestion) {
            true => (end, end + settles_in),
            false => (end.max(horizon), end.max(horizon)),
        })
    }
}
