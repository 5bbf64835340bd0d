//! The correct protocol holds under random faults, in every setting that the lesson names.

use super::built::{params_for_lines, search_with_lines};
use crate::Tested;
use crate::seeds::{all_hold, safety_runs};
use kit::Setting;
use kit::entry::Entry;
use kit::session::{BUILT_RUNS, Built, HuntEnd, Params, RULE, Search, VARIANT, rules};

/// The runs of each algorithm.
const ALGORITHM_RUNS: u64 = 250;
/// The runs of each setting in which a variant is looked for.
const VARIANT_RUNS: u64 = 100;
/// The runs of each further track or set of options. These runs are longer.
const OPTION_RUNS: u64 = 20;

pub(super) fn params(entry: &Entry, settings: &[Setting]) -> Params {
    let params = Params::defaults(entry.params).with_each(entry.params, settings);
    params.expect("the lesson has these settings")
}

/// The settings that differ from the defaults, as the command line takes them.
pub(super) fn describe_settings(entry: &Entry, params: &Params) -> String {
    let changed = entry.params.iter().filter_map(|spec| {
        let value = params.get(entry.params, spec.key);
        (value != spec.default).then(|| format!(" {}={}", spec.key, spec.word(value)))
    });
    format!("{}{}", entry.about.id, changed.collect::<String>())
}

fn assert_holds(entry: &Entry, params: &Params, full: u64) {
    let name = describe_settings(entry, params);
    all_hold(&name, full, |seed| {
        let outcome = entry.searches.run(&Search::USUAL, params, seed).expect("these parameters are allowed");
        assert_eq!(outcome.violation, None, "{name}, seed {seed}");
        outcome.steps
    });
}

/// Asserts that random runs violate no property in these settings. [`all_hold`] decides how many of `full` seeds run.
pub fn holds_in(entry: &Entry, settings: &[Setting], full: u64) {
    assert_holds(entry, &params(entry, settings), full);
}

/// For each rule that learners build from lines, asserts that the page's failure search finds nothing with the right
/// lines. Those always give the correct protocol, so each setting is searched only once.
fn right_lines_hold(entry: &Entry) {
    let runs = safety_runs(BUILT_RUNS.into()).try_into().expect("thousands");
    let mut covered = Vec::new();
    for rule in rules(entry.params) {
        let chosen = rule.needed();
        let built = Built { rule, chosen };
        assert_eq!(built.variants(), 0, "{}", rule.id);
        let setting = params_for_lines(entry, built).with(entry.params, RULE, 0);
        let setting = setting.expect("a rule can be left unbuilt");
        if !covered.contains(&setting) {
            let (name, report) = (describe_settings(entry, &setting), search_with_lines(entry, rule, chosen, runs));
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
        assert_holds(entry, &params, ALGORITHM_RUNS);
        covered.push(params);
    }
    let variant_settings = (entry.breakages)().iter().map(|breakage| {
        let params = params(entry, breakage.params).with(entry.params, VARIANT, 0);
        let params = params.expect("every lesson has its correct protocol");
        (params, VARIANT_RUNS)
    });
    let options = entry.fuzzed().into_iter();
    for (params, full) in variant_settings.chain(options.map(|params| (params, OPTION_RUNS))) {
        if !covered.contains(&params) {
            assert_holds(entry, &params, full);
            covered.push(params);
        }
    }
}
