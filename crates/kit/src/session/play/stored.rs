//! Stored runs: the solutions of tasks, and the runs that refute mistakes.

use crate::session::lesson::declarations::{Breakage, Refutation};
use crate::session::lesson::params::Params;
use crate::session::lesson::traits::Taught;
use crate::session::run::session::Session;
use crate::session::search::start::quiet_for;
use crate::session::words::{NamesOf, parse, play};
use crate::session::world::monitored::new_world;
use engine::checks::{Kind, Verdict, Watch};
use engine::sim::{Input, Latency, LinkChange, LinkTo, Protocol};
use std::borrow::Cow;

/// The seed of stored runs, unless they need another.
const SEED: u64 = 1;

/// A run that a lesson carries, by the name of what it belongs to: `task.<id>` for the solution
/// of a task, `mistake.<id>` for the refutation of a mistake, `variant.<name>` for what shows a
/// broken variant, `published.<id>` for a schedule from a report about a real system.
#[allow(missing_docs)]
pub struct StoredRun<P: Protocol> {
    pub name: String,
    /// The parameters of the run, as (key, value); others are at their defaults.
    pub params: Cow<'static, [(&'static str, i64)]>,
    /// The seed of the run.
    pub seed: u64,
    /// The script of acts; see [`crate::session::words`].
    pub script: &'static str,
    /// The behaviour that it demonstrates.
    pub shows: Watch<P>,
}

impl<P: Protocol> StoredRun<P> {
    /// Every stored run of a lesson.
    pub fn all<L: Taught<P = P>>() -> Vec<Self> {
        let tasks = L::tasks().into_iter().map(|task| Self {
            name: format!("task.{}", task.id),
            params: task.params.into(),
            seed: SEED,
            script: task.solution,
            shows: task.goal,
        });
        let named = |kind: &'static str| {
            move |run: Refutation<P>| Self {
                name: format!("{kind}.{}", run.id),
                params: run.params.into(),
                seed: SEED,
                script: run.script,
                shows: run.shows,
            }
        };
        let refutations = L::refutations().into_iter().map(named("mistake"));
        let published = L::published().into_iter().map(named("published"));
        let breakages = L::BREAKAGES.iter().filter_map(Self::for_variant::<L>);
        tasks.chain(refutations).chain(breakages).chain(published).collect()
    }

    /// The run that shows a broken variant; `None` when the property that it names is not claimed.
    fn for_variant<L: Taught<P = P>>(breakage: &Breakage) -> Option<Self> {
        let mut properties = L::properties(&params_of::<L>(breakage.params)).into_iter();
        Some(Self {
            name: format!("variant.{}", breakage.variant),
            params: breakage.shown_in.into(),
            seed: breakage.seed,
            script: breakage.script,
            shows: properties.find(|watch| watch.id == breakage.property)?,
        })
    }

    /// The run, played to its end.
    ///
    /// # Panics
    /// When the run is not sound, which a test of every stored run excludes.
    fn played<L: Taught<P = P>>(&self, script: &str) -> Session {
        let run = Session::new::<L>(params_of::<L>(&self.params), self.seed);
        played(run.expect("a stored run has parameters of its lesson"), script)
    }

    /// The run as a link, at its end.
    ///
    /// # Panics
    /// When the run is not sound or too long for a link, which a test of every stored run excludes.
    pub fn link<L: Taught<P = P>>(&self) -> String {
        let run = self.played::<L>(self.script);
        run.link().expect("a stored run fits into a link")
    }

    /// Whether a control run shows the same behaviour, in which case the stored run proves nothing. For a broken
    /// variant, the control has the same acts and the correct protocol. For any other run, it has no acts. A refutation
    /// that has faults has a second control: its own script without them.
    pub(crate) fn shown_by_control<L: Taught<P = P>>(&self) -> bool {
        if !self.name.starts_with("variant.") {
            let is_refutation = self.name.starts_with("mistake.");
            return self.shown_by::<L>("3s end") || is_refutation && self.shown_without_faults::<L>();
        }
        let is_other = |pair: &&(&'static str, i64)| pair.0 != "variant";
        let params: Vec<_> = self.params.iter().filter(is_other).copied().collect();
        let correct = Self { name: self.name.clone(), params: params.into(), shows: self.shows.clone(), ..*self };
        correct.shown_by::<L>(&without_step_numbers(self.script))
    }

    /// Whether `script`, played in place of the run's own, demonstrates the intended behaviour.
    pub fn shown_by<L: Taught<P = P>>(&self, script: &str) -> bool {
        self.shown_in::<L>(&self.played::<L>(script))
    }

    /// False for a script that has no faults to leave out.
    fn shown_without_faults<L: Taught<P = P>>(&self) -> bool {
        let control = without_faults(&self.played::<L>(self.script), self.played::<L>(""));
        control.is_some_and(|run| self.shown_in::<L>(&run))
    }

    fn shown_in<L: Taught<P = P>>(&self, run: &Session) -> bool {
        let script = run.script();
        let mut world = new_world::<L>(L::protocol(run.params()), run.params(), self.seed);
        let mut shows = self.shows.clone();
        let mut records = Vec::new();
        while world.steps() < run.status().step {
            records.clear();
            match script.at_step(world.steps()) {
                Some(entry) => world.apply(&entry.input, entry.at, &mut records),
                None if world.step(&mut records) => {}
                None => break,
            }
            shows.observe(&world, &records);
        }
        match shows.kind {
            Kind::Eventually => {
                let quiet = run.status().now - script.quiet_from();
                shows.verdict == Verdict::Pending && quiet >= quiet_for(L::pace(run.params()))
            }
            Kind::Always | Kind::Sometimes => shows.is_settled(),
        }
    }
}

fn played(run: Session, script: &str) -> Session {
    let mut run = run.started();
    run.set_questions(false);
    let script = parse(script, &NamesOf(&run)).expect("a stored script is sound");
    play(&mut run, &script).expect("a stored script can be played");
    run.set_questions(true);
    run
}

/// Replays the inputs of `original` on a fresh run, except for its faults; `None` if it has none.
fn without_faults(original: &Session, mut fresh: Session) -> Option<Session> {
    let is_fault = |input: &Input| match input {
        // One latency for all links only sets the pace, so that a script can name its times.
        Input::Link(LinkTo::All, LinkChange::Latency(Latency::Fixed(_))) => false,
        input => input.is_fault(),
    };
    let acts = original.script().0;
    acts.iter().find(|act| is_fault(&act.input))?;
    fresh.set_questions(false);
    for act in acts.into_iter().filter(|act| !is_fault(&act.input)) {
        fresh.advance(act.at, u32::MAX);
        // The cure of a fault that is left out may be refused.
        let _ = fresh.inject(act.input);
    }
    fresh.advance(original.status().now, u32::MAX);
    Some(fresh)
}

/// Removes the `@step` prefixes from a script. The correct protocol takes other steps, so only the times carry over.
fn without_step_numbers(script: &str) -> String {
    let strip_step = |line: &str| match line.split_once(' ') {
        Some((step, rest)) if step.starts_with('@') => format!("{rest}\n"),
        _ => format!("{line}\n"),
    };
    script.lines().map(strip_step).collect()
}

/// The parameters of a stored run.
///
/// # Panics
/// When they are not parameters of the lesson, which a test of every stored run excludes.
fn params_of<L: Taught>(pairs: &[(&str, i64)]) -> Params {
    let specs = L::PARAMS;
    let params = Params::defaults(specs).with_each(specs, pairs);
    params.expect("a stored run has parameters of its lesson")
}
