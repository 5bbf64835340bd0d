//! Chooses the few lines of a chapter that are shown before the reader asks for all.

use super::account::Chapter;
use super::lines::{Line, Role};
use engine::sim::RecordId;

impl Chapter {
    /// Which lines are shown at first. Violations, lost writes and the `credited` events always are. If the chapter tells
    /// of a request by the reader, the others are what the last such request led to; otherwise they are the fault's
    /// `first_effect` and the latest major line. No line repeats the summary. The arguments come from a
    /// [`Report`](super::report::Report).
    pub fn key_lines(&self, credited: &[RecordId], first_effect: Option<RecordId>) -> Vec<bool> {
        let is_credited = |line: &Line| credited.iter().any(|id| line.has(*id));
        let is_new = |line: &Line| !self.summarised_steps.contains(&line.step);
        let mut is_key = Vec::from_iter(self.lines.iter().map(|it| it.is_essential || is_credited(it) && is_new(it)));
        let has_cause = !self.summary.is_empty() || self.first(&is_credited).is_some();
        let effect = first_effect.and_then(|id| self.first(&|line| line.has(id)));
        let chosen = match self.lines.iter().filter_map(|line| line.request).max() {
            Some(request) => self.lines_of_request(request, effect, has_cause),
            None => {
                let cause = effect.or(self.first(&|line| line.is_major)).filter(|_| !has_cause);
                Vec::from_iter(cause.into_iter().chain(self.last(&|line| line.is_major)))
            }
        };
        for index in chosen {
            is_key[index] |= is_new(&self.lines[index]);
        }
        is_key
    }

    /// The request's lost messages, its first refusal, the step that decided it, and its end. The request itself is
    /// shown while it has no end, and after an event that would otherwise seem to be its.
    fn lines_of_request(&self, request: u32, effect: Option<usize>, has_cause: bool) -> Vec<usize> {
        let is = |line: &Line, role| line.request == Some(request) && line.role == role;
        let [start, refusal, end] =
            [Role::Request, Role::Refusal, Role::End].map(|role| self.first(&|it| is(it, role)));
        let losses = (0..self.lines.len()).filter(|index| is(&self.lines[*index], Role::Loss));
        let mut chosen = Vec::from_iter(losses.chain(refusal));
        if chosen.is_empty() && !has_cause {
            // The request has met no trouble, so the fault may have struck an earlier one.
            chosen.extend(self.first(&|line| line.role == Role::Refusal && line.is_major));
        }
        let is_own = |index: &usize| self.lines[*index].request == Some(request);
        // Another node's event would distract from the request's own trouble, unless it came before the request.
        let effect = effect.filter(|it| is_own(it) || Some(*it) < start || chosen.is_empty());
        let last_major = self.last(&|line| is(line, Role::Other) && line.is_major);
        let decision = if effect.as_ref().is_none_or(is_own) { last_major.or(effect) } else { effect };
        chosen.extend(decision.filter(|_| !has_cause));
        if chosen.is_empty() && end.is_none() {
            // It may have been ignored, which only a minor line tells.
            chosen.extend(self.last(&|line| is(line, Role::Other)));
        }
        let follows_other_event = chosen.iter().any(|index| Some(*index) < start);
        chosen.extend(start.filter(|_| end.is_none() || follows_other_event).into_iter().chain(end));
        chosen
    }

    fn first(&self, is_wanted: &dyn Fn(&Line) -> bool) -> Option<usize> {
        self.lines.iter().position(|line| is_wanted(line))
    }

    fn last(&self, is_wanted: &dyn Fn(&Line) -> bool) -> Option<usize> {
        self.lines.iter().rposition(|line| is_wanted(line))
    }
}
