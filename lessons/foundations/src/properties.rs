//! The properties of consensus: agreement and validity, which are about safety, and termination, which is about liveness.

use crate::FoundationsLesson as This;
use crate::decisions::{disagreement, have_all_decided, name};
use crate::protocol::{Consensus, NODES, Note, Request};
use crate::setup::BROKEN;
use crate::tolerance;
use engine::checks::{Watch, sometimes};
use engine::explore::Planned;
use engine::explore::random::Setting;
use engine::i18n::{Text, text};
use engine::sim::{Input, Micros, NodeFault, Random, Record, World};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, Params, Tolerance};
use kit::{ask, find_in_notes, given, quiet_after, settles};

type Step<'a> = &'a [Record<Consensus>];

/// How many faults a random schedule gets in its first moments.
const EARLY_FAULTS: usize = 5;

impl Claims for This {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const PROMISES: &'static [Promise] =
        &[Promise::new("agreement", "No two nodes decide differently.", "任意两个节点的决定都相同。")];
    const SAFE_OPTIONS: &'static [&'static [kit::Setting]] = &[
        given!["mode" = "rounds", "tie" = "one"],
        given!["mode" = "rounds", "tie" = "coin"],
        given!["mode" = "rounds", "tie" = "coin", "values" = "0-0-0"],
        given!["mode" = "rounds", "tie" = "zero", "values" = "1-1-1"],
    ];

    fn properties(_: &Params) -> Vec<Watch<Consensus>> {
        // Only a node with a timeout ever guesses, so the other algorithms always claim agreement.
        let agreement = Watch::always(
            "agreement",
            Text::new("Agreement (safety)", "一致性（安全性）"),
            Text::new("No two nodes decide differently.", "任意两个节点的决定都相同。"),
            quiet_after(sometimes(guess), sometimes(differing_decisions)),
        );
        let validity = Watch::always(
            "validity",
            Text::new("Validity (safety)", "有效性（安全性）"),
            Text::new(
                "A node decides only on a value that some node started with.",
                "节点决定的值一定是某个节点的初始值。",
            ),
            sometimes(invented_decision),
        );
        let termination = Watch::eventually(
            "termination",
            Text::new("Termination (liveness)", "终止性（活性）"),
            Text::new(
                "Once a node has begun, every running node decides in the end.",
                "只要有节点开始，每个运行中的节点最终都会做出决定。",
            ),
            settles(Text::new("Every running node has decided.", "每个运行中的节点都已做出决定。"), have_all_decided),
        );
        vec![agreement.unless(sometimes(guess)).regardless(sometimes(differing_decisions)), validity, termination]
    }

    fn tolerance(world: &World<Consensus>, pace: Micros) -> Option<Tolerance<Consensus>> {
        Some(tolerance::declared(world, pace))
    }

    /// The nodes decide once, within a few delays. So a node begins at once, and cuts and crashes follow closely.
    fn further_faults(_: &Params, setting: &Setting, random: &mut Random) -> Vec<Planned> {
        let pick = |random: &mut Random| random.below(NODES.len() as u64) as usize;
        let mut acts = vec![Planned::once(Micros(1), ask(NODES[pick(random)], &Request::Begin))];
        for _ in 0..EARLY_FAULTS {
            let (one, distance) = (pick(random), 1 + random.below(2) as usize);
            let (input, lasts_max) = match random.below(4) {
                0 => (Input::node(NODES[one], NodeFault::Crash), Micros(setting.pace.0 / 4)),
                _ => (Input::Cut(NODES[one], NODES[(one + distance) % NODES.len()]), Micros(4 * setting.pace.0)),
            };
            let at = random.span(Micros(1), setting.pace);
            acts.push(Planned { at, input, undo_after: Some(random.span(Micros(1), lasts_max)) });
        }
        acts
    }
}

fn differing_decisions(world: &World<Consensus>, _: Step) -> Option<Text> {
    let (for_zero, for_one) = disagreement(world)?;
    let (for_zero, for_one) = (name(for_zero), name(for_one));
    Some(text!("{for_zero} has decided 0, but {for_one} has decided 1.", "{for_zero} 决定了 0，{for_one} 却决定了 1。"))
}

/// With a timeout, agreement rests on every value coming in time.
fn guess(_: &World<Consensus>, step: Step) -> Option<Text> {
    find_in_notes(step, |id, note| {
        let Note::Missed { from } = note else { return None };
        let (waiting, silent) = (name(id), name(*from));
        Some(text!("{silent}'s value did not reach {waiting} in time", "{silent} 的值没有及时到达 {waiting}"))
    })
}

fn invented_decision(world: &World<Consensus>, step: Step) -> Option<Text> {
    find_in_notes(step, |id, note| match note {
        Note::Decided { value } if !world.protocol().values.contains(value) => {
            let node = name(id);
            Some(text!(
                "{node} decided {value}, which no node started with.",
                "{node} 决定了 {value}，但没有节点以它为初始值。"
            ))
        }
        _ => None,
    })
}
