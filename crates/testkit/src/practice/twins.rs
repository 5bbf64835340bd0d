//! Searches for a twin: a run that is the same to one node, in which a claim's truth differs. Finding none proves nothing.
//!
//! That node is `me`. `mark` gives the question at a run's last step, with its true answer, and `inputs_digest` hashes
//! all that a node has received. `losses` lists, for each message, its sending time and the act that would drop it.

use super::run::{Plan, Run};
use super::search::{Generator, pick};
use engine::i18n::Lang;
use engine::sim::{Input, Micros, NodeFault, NodeId, Random};
use kit::session::{EDITION, Params};
use practice::{Practice, Simulation};

/// How many of a run's last messages a twin may lose.
const RECENT_MESSAGES: usize = 16;
const TWINS_COMPARED: usize = 8;
const EDITS_MAX: u64 = 4;

/// A question that asks whether a node can know a statement to be true, at the last step of `run`.
pub struct Claim<'a> {
    pub practice: &'a Practice,
    pub run: &'a dyn Simulation,
    pub plan: Plan,
    pub kind: usize,
    pub variation: u8,
}

impl Claim<'_> {
    /// Plays up to `tries` randomly edited copies of the run, with one edit at first and four at the end. Of the first
    /// [`TWINS_COMPARED`] twins, returns the closest to the original.
    pub(crate) fn find_twin(&self, generators: &[Generator], tries: u64) -> Option<Run> {
        let own = self.run.mark(self.kind, self.variation, Lang::En)?;
        let inputs = self.run.inputs_digest(own.me);
        let is_twin = |run: &Run| {
            let marked = || run.simulation.mark(self.kind, self.variation, Lang::En);
            run.now == self.plan.end
                && marked().is_some_and(|it| it.me == own.me && it.answer != own.answer)
                && run.simulation.inputs_digest(own.me) == inputs
        };
        // A moment keeps its edition when the lesson gets another.
        let specs = self.practice.lesson.params;
        let is_alike = |params: &Params| {
            specs.iter().all(|it| it.key == EDITION || params.get(specs, it.key) == self.plan.params.get(specs, it.key))
        };
        let generator = generators.iter().find(|it| is_alike(&it.opening.params));
        let generator = generator.expect("a stored moment has the settings of one of its kind's searches");
        let random = &mut Random::stream(self.plan.seed, 1);
        let twins = (0..tries).filter_map(|attempt| {
            let mut plan = self.plan.clone();
            for _ in 0..=attempt * EDITS_MAX / tries {
                self.edit(&mut plan, own.me, generator, random);
            }
            Some(Run::new(self.practice, plan).find(&is_twin)?.shrunk(self.practice, &is_twin))
        });
        twins.take(TWINS_COMPARED).min_by_key(|twin| self.distance(twin))
    }

    /// Roughly how many messages and acts are in only one of the two runs.
    fn distance(&self, twin: &Run) -> usize {
        let times = |run: &dyn Simulation, plan: &Plan| {
            Vec::from_iter(run.losses().iter().chain(&plan.acts).map(|(at, _)| *at))
        };
        let (own, other) = (times(self.run, &self.plan), times(&*twin.simulation, &twin.so_far()));
        let apart = own.iter().chain(&other).filter(|at| own.contains(at) != other.contains(at));
        apart.count() + own.len().abs_diff(other.len())
    }

    /// Makes one random edit that `me` might not notice. `None` if the chosen edit is not possible.
    fn edit(&self, plan: &mut Plan, me: NodeId, generator: &Generator, random: &mut Random) -> Option<()> {
        let others = Vec::from_iter(generator.nodes.iter().copied().filter(|id| *id != me));
        let (other, losses) = (pick(&others, random)?, self.run.losses());
        let recent_loss = pick(&losses[losses.len().saturating_sub(RECENT_MESSAGES)..], random);
        let recent_send_at = recent_loss.as_ref().map(|(sent_at, _)| *sent_at);
        // The edit happens when a recent message was sent, some time after that, or with an existing act.
        let at = match random.below(4) {
            0 => recent_send_at?,
            1 => random.span(recent_send_at?, plan.end),
            2 => pick(&plan.acts, random)?.0,
            // The new act replaces an old one.
            _ => {
                let index = random.below(plan.acts.len() as u64) as usize;
                if plan.acts.is_empty() {
                    return None;
                }
                plan.acts.remove(index).0
            }
        };
        // The more numbers an arm has, the likelier its edit.
        match random.below(11) {
            0 | 1 => recent_loss.map(|(sent, loss)| plan.insert(sent, loss))?,
            2 => plan.insert(at, Input::node(other, NodeFault::Crash)),
            3 => plan.insert(at, Input::Cut(other, me)),
            4 => plan.insert(at, Input::Cut(me, other)),
            5 => plan.insert(at, Input::Partition(vec![vec![me], others])),
            6 => others.iter().for_each(|id| plan.insert(at, Input::Cut(*id, me))),
            7..=9 => plan.insert(at, generator.draw_any(&self.played_until(plan, at), random)?),
            // Nothing is added, so the edit at most removes an act.
            _ => {}
        }
        Some(())
    }

    fn played_until(&self, plan: &Plan, end: Micros) -> Run {
        let mut run = Run::new(self.practice, Plan { end, ..plan.clone() });
        while run.step() {}
        run
    }
}
