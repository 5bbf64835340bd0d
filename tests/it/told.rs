//! Verdicts agree with what clients were told, also after servers and clients have lost their disks.

use kit::session::{Params, PropertyView};
use netsplit::checks::{Kind, Verdict};
use netsplit::lessons::{self, Entry};
use netsplit::session::Session;
use netsplit::sim::{Input, Micros, NodeFault, NodeId, Random};
use testkit::seeds::seeds;

const RUNS: u64 = 300;
const RUNS_MIN: u64 = 40;
const ROUNDS: u32 = 12;
const STEPS_MAX: u32 = 5_000;

fn wipe(id: NodeId) -> [Input; 2] {
    [NodeFault::Crash, NodeFault::RestartWiped].map(|fault| Input::node(id, fault))
}

/// Each round has a request, and most have a wipe, a cut or a repair.
fn play(entry: &Entry, params: &Params, seed: u64) -> Box<Session> {
    let (mut run, random) = ((entry.open)(params.clone(), seed).unwrap(), &mut Random::stream(seed, 0));
    run.set_questions(false);
    run.set_violation_stops(false);
    let nodes = run.nodes();
    for _ in 0..ROUNDS {
        run.advance(run.status().now + random.span(Micros(1), Micros(3 * run.pace().0)), STEPS_MAX);
        let [one, other] = [(); 2].map(|()| nodes[random.below(nodes.len() as u64) as usize].0);
        let group = |is_server| nodes.iter().filter(move |it| it.2 == is_server).flat_map(|it| wipe(it.0)).collect();
        let mut acts: Vec<Input> = match random.below(12) {
            0..=2 => wipe(one).into(),
            3 => [wipe(one), wipe(other)].concat(),
            4 => group(false),
            5 if seed.is_multiple_of(4) => group(true),
            6 => vec![Input::Cut(one, other)],
            7 => vec![Input::HealAll],
            _ => Vec::new(),
        };
        let requests = run.requests();
        let choice = requests.get(random.below(requests.len().max(1) as u64) as usize);
        acts.extend(choice.map(|it| Input::Request(it.node, it.request.clone())));
        // Some are refused, such as the wipe of a node without a disk.
        acts.into_iter().for_each(|input| _ = run.inject(input));
    }
    run.advance(run.status().now + Micros(4 * run.pace().0), STEPS_MAX);
    run
}

fn is_violated_or_withdrawn(view: &PropertyView) -> bool {
    view.kind == Kind::Always && matches!(view.verdict, Verdict::Violated(..) | Verdict::Unclaimed(..))
}

#[test]
fn if_the_judge_of_histories_objects_a_property_is_violated_or_withdrawn() {
    let (mut objections, mut failures) = (0, Vec::new());
    for entry in lessons::all() {
        let (search, mut settings) = (&entry.searches.late, entry.fuzzed());
        settings.retain(|params| search.has_history_judge(params));
        for (params, seed) in settings.iter().cycle().zip(0..seeds(RUNS).max(RUNS_MIN)) {
            let run = play(entry, params, seed);
            let Some(why) = search.objection(&run) else { continue };
            objections += 1;
            if !run.properties().iter().any(is_violated_or_withdrawn) {
                failures.push(format!("{}: {} {}", entry.about.id, why.en, run.link().unwrap()));
            }
        }
    }
    assert!(objections >= 50 && failures.is_empty(), "of {objections} objections:\n{}", failures.join("\n"));
}
