//! Checks each broken variant: the random search finds a violation within the stated number of runs, the failing run
//! can be shrunk, and the stored counterexample shows the violation.
//!
//! A `Breakage` states a variant's settings, the property that it breaks, and that number. A *hunt* is the page's
//! search.

use crate::Tested;
use crate::seeds::{first_caught, runs};
use engine::checks::{Kind, Verdict};
use kit::entry::{BeginHunt, Entry};
use kit::session::Search;
use kit::session::{Breakage, Choice, Cleared, HuntAsk, HuntEnd, Params, Session};

fn params(entry: &Entry, pairs: &[(&str, i64)]) -> Params {
    let params = Params::defaults(entry.params).with_each(entry.params, pairs);
    params.expect("a variant is looked for in parameters of its lesson")
}

pub fn every_variant_is_listed(entry: &Tested) {
    let listed: Vec<(&str, i64)> = (entry.breakages)()
        .iter()
        .map(|breakage| (breakage.variant, params(entry, breakage.params).get(entry.params, "variant")))
        .collect();
    let name_and_value = |choice: &Choice| (choice.name, choice.value);
    let expect: Vec<(&str, i64)> = entry.variants().map(name_and_value).collect();
    assert!(!expect.is_empty(), "{} has no variants", entry.about.id);
    assert_eq!(listed, expect, "{}", entry.about.id);
}

/// The first seed that breaks something, and what it breaks.
fn first_found(entry: &Entry, breakage: &Breakage) -> (u64, &'static str) {
    let params = params(entry, breakage.params);
    let fuzz = |seed| {
        let outcome = entry.searches.run(&Search::USUAL, &params, seed).expect("these parameters are allowed");
        outcome.violation
    };
    let runs_max = breakage.runs_max.into();
    let seed = first_caught(breakage.variant, runs_max, |seed| fuzz(seed).is_some());
    let violation = fuzz(seed).expect("the seed decides the run");
    (seed, violation.property)
}

/// Asserts that the page's search finds a violation, when only the variant is chosen and the runs before number `run`
/// are skipped.
fn assert_page_finds(entry: &Entry, begin: BeginHunt, breakage: &Breakage, run: u64) {
    let chosen = breakage.params.iter().filter(|(key, _)| *key == "variant");
    let shown = (entry.open)(params(entry, &chosen.copied().collect::<Vec<_>>()), 1);
    let link = shown.expect("it is allowed").link().expect("it is short");
    let request =
        HuntAsk { property: None, runs_max: breakage.runs_max, disk_faults: Vec::new(), explore: None, shrink_max: 10 };
    let cleared = Cleared { runs: run.try_into().expect("it is below `runs_max`"), ..Cleared::default() };
    let hunter = begin(&link, &request).expect("the link opens");
    let report = hunter.in_settings_of(breakage).hunt(cleared, &mut |_| true);
    let HuntEnd::Found(find) = report.end else {
        panic!("{}: {report:?}", breakage.variant);
    };
    let run = (entry.open_link)(&find.link.expect("it fits into a link"));
    let run = run.expect("the link opens");
    assert!(is_broken(&run, &find.property), "{}", breakage.variant);
}

pub fn every_variant_is_found(entry: &Tested, begin: BeginHunt) {
    let shrink_runs = runs(200).try_into().expect("hundreds");
    for breakage in (entry.breakages)() {
        let (seed, property) = first_found(entry, breakage);
        assert_page_finds(entry, begin, breakage, seed);
        let params = params(entry, breakage.params);
        let shrunk =
            entry.searches.minimise(&Search::USUAL, &params, seed, shrink_runs).expect("these parameters are allowed");
        let shrunk = shrunk.expect("what was found is found again");
        eprintln!(
            "{} {}: found in run {} of at most {}, breaks {property}; {} acts are left after {} runs",
            entry.about.id,
            breakage.variant,
            seed + 1,
            breakage.runs_max,
            shrunk.violation.acts,
            shrunk.runs,
        );
        assert_eq!(shrunk.violation.property, property);
        let link = shrunk.violation.link.expect("a small run fits into a link");
        let run = (entry.open_link)(&link).expect("the link opens");
        assert!(is_broken(run.as_ref(), property), "{}: {link}", breakage.variant);
    }
}

/// Whether the run fails the property. An *eventually* property fails by still being pending.
fn is_broken(run: &Session, property: &str) -> bool {
    let views = run.properties();
    let view = views.iter().find(|view| view.id == property);
    view.is_some_and(|view| match view.kind {
        Kind::Eventually => view.verdict == Verdict::Pending,
        Kind::Always | Kind::Sometimes => matches!(view.verdict, Verdict::Violated(..)),
    })
}

pub fn what_is_stored_breaks_what_is_listed(entry: &Tested) {
    let stored = entry.stored_runs();
    for breakage in (entry.breakages)() {
        let name = format!("variant.{}", breakage.variant);
        let run = stored.iter().find(|run| run.name == name);
        let link = &run.unwrap_or_else(|| panic!("{name} is not stored")).link;
        let run = (entry.open_link)(link).expect("a stored run opens");
        assert!(is_broken(run.as_ref(), breakage.property), "{name}");
        assert_eq!(run.seed(), breakage.seed, "{name}");
    }
}
