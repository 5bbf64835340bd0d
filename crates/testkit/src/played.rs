//! A script played on a lesson, for a test to look at.

use engine::checks::{Kind, Verdict};
use engine::sim::{NodeId, Record, World};
use kit::Setting;
use kit::session::words::{NamesOf, parse, play};
use kit::session::{MessageOf, NoteOf, Params, ReplyOf, Session, Taught};

/// A run at the end of its script.
#[allow(missing_docs)]
pub struct Played<L: Taught> {
    /// The run, as the page has it.
    pub run: Session,
    pub world: World<L::P>,
    /// All that happened, in order.
    pub records: Vec<Record<L::P>>,
}

/// Plays a script to its end, past any violation. Its acts stand on separate lines, or between `; `.
pub fn played<L: Taught>(settings: &[Setting], seed: u64, script: &str) -> Played<L> {
    let params = Params::defaults(L::PARAMS).with_each(L::PARAMS, settings);
    let params = params.expect("the lesson has these settings");
    let run = Session::new::<L>(params, seed);
    let mut run = run.expect("the settings are allowed").started();
    run.set_questions(false);
    run.set_violation_stops(false);
    let script = parse(&script.replace("; ", "\n"), &NamesOf(&run));
    play(&mut run, &script.expect("the script is well formed")).expect("the script plays");
    // A run keeps its types to itself, so a world of the test's own takes the same steps.
    let mut world = kit::session::new_world::<L>(L::protocol(run.params()), run.params(), seed);
    let (script, mut records) = (run.script(), Vec::new());
    for step in 0..run.status().step {
        match script.0.iter().find(|entry| entry.step == step) {
            Some(entry) => world.apply(&entry.input, entry.at, &mut records),
            None => _ = world.step(&mut records),
        }
    }
    Played { run, world, records }
}

impl<L: Taught> Played<L> {
    /// The notes, each with its node.
    pub fn notes(&self) -> impl Iterator<Item = (NodeId, &NoteOf<L>)> {
        kit::notes(&self.records)
    }

    /// The replies, each with its client.
    pub fn replies(&self) -> impl Iterator<Item = (NodeId, &ReplyOf<L>)> {
        kit::answers(&self.records).filter_map(|(node, _, reply)| Some((node, reply?)))
    }

    /// The messages that were sent.
    pub fn sent(&self) -> impl Iterator<Item = &MessageOf<L>> {
        kit::sent(&self.records).map(|(_, message)| message)
    }

    /// The properties that are violated, or that should eventually hold and do not yet.
    pub fn failed(&self) -> Vec<&'static str> {
        let views = self.run.properties().into_iter();
        let failed = views.filter(|view| match view.verdict {
            Verdict::Pending => view.kind == Kind::Eventually,
            _ => matches!(view.verdict, Verdict::Violated(..)),
        });
        failed.map(|view| view.id).collect()
    }
}
