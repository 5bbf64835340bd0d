//! The correct protocol holds under random faults, in every setting that the lesson names.

use super::built::{set_in, tried};
use crate::Tested;
use crate::seeds::{all_hold, runs};
use kit::Setting;
use kit::entry::Entry;
use kit::session::{BUILT_RUNS, Built, HuntEnd, Params, RULE, VARIANT, rules};

/// The runs of each algorithm.
const ALGORITHM_RUNS: u64 = 250;
/// The runs of each setting in which a variant is looked for.
const VARIANT_RUNS: u64 = 100;
/// The runs of each further track or set of options. These runs are longer.
const OPTION_RUNS: u64 = 20;

fn params(entry: &Entry, settings: &[Setting]) -> Params {
    let params = Params::defaults(entry.params).with_each(entry.params, settings);
    params.expect("the lesson has these settings")
}

/// The settings that differ from the defaults, as the command line takes them.
fn words(entry: &Entry, params: &Params) -> String {
    let changed = entry.params.iter().filter_map(|spec| {
        let value = params.get(entry.params, spec.key);
        (value != spec.default).then(|| format!(" {}={}", spec.key, spec.word(value)))
    });
    format!("{}{}", entry.about.id, changed.collect::<String>())
}

fn holds(entry: &Entry, params: &Params, full: u64) {
    let name = words(entry, params);
    all_hold(&name, full, |seed| {
        let outcome = (entry.fuzz)(params, seed).expect("these parameters are allowed");
        assert_eq!(outcome.violation, None, "{name}, seed {seed}");
        outcome.steps
    });
}

/// The same check in a setting that only the lesson's own tests name, for the share of `full` seeds that [`all_hold`] runs.
pub fn holds_in(entry: &Entry, settings: &[Setting], full: u64) {
    holds(entry, &params(entry, settings), full);
}

/// Makes the page's search with the right lines of each rule. With its right lines, every rule
/// is the same protocol, so rules in one setting make the same runs.
fn right_lines_hold(entry: &Entry) {
    let runs = runs(BUILT_RUNS.into()).try_into().expect("thousands");
    let mut covered = Vec::new();
    for rule in rules(entry.params) {
        let chosen = rule.needed();
        let built = Built { rule, chosen };
        assert_eq!(built.variants(), 0, "{}", rule.id);
        let setting = set_in(entry, built).with(entry.params, RULE, 0);
        let setting = setting.expect("a rule can be left unbuilt");
        if !covered.contains(&setting) {
            let (name, report) = (words(entry, &setting), tried(entry, rule, chosen, runs));
            assert_eq!(report.end, HuntEnd::Nothing, "{name}, rule {}", rule.id);
            eprintln!("{name}, rule {}: {runs} runs hold", rule.id);
            covered.push(setting);
        }
    }
}

pub fn the_correct_protocol_holds_in_every_setting(entry: &Tested) {
    right_lines_hold(entry);
    let mut covered = Vec::new();
    // The page's search varies only the faults. Every setting must also hold whatever the seed of its world.
    for params in entry.algorithms() {
        holds(entry, &params, ALGORITHM_RUNS);
        covered.push(params);
    }
    let of_variants = (entry.breakages)().iter().map(|one| {
        let params = params(entry, one.params).with(entry.params, VARIANT, 0);
        let params = params.expect("every lesson has its correct protocol");
        (params, VARIANT_RUNS)
    });
    let options = entry.fuzzed().into_iter();
    for (params, full) in of_variants.chain(options.map(|params| (params, OPTION_RUNS))) {
        if !covered.contains(&params) {
            holds(entry, &params, full);
            covered.push(params);
        }
    }
}
