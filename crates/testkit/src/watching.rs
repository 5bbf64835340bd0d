//! Helpers that play scripted runs and return their properties' verdicts.

use engine::checks::{Verdict, Watch};
use engine::explore::drive;
use engine::i18n::Lang;
use engine::sim::{Input, Micros, Protocol, World, WorldConfig};
use kit::Setting;
use kit::session::{LinearVerdict, Taught, Wording, linearity};

/// Asserts that each request in `right` parses and prints back unchanged, and that none in `wrong` parses.
pub fn requests_read_back<L: Wording>(right: &[&str], wrong: &[&str]) {
    let round_trip = |words: &str| Some(L::print_request(&L::parse_request(words)?));
    for words in right {
        assert_eq!(round_trip(words).as_deref(), Some(*words));
    }
    for words in wrong {
        assert_eq!(round_trip(words), None, "{words}");
    }
}

/// Runs for `until_s` seconds with `acts`, whose times are in milliseconds. Returns the watches with their verdicts.
pub fn watched<P: Protocol>(
    protocol: P,
    config: WorldConfig,
    mut watches: Vec<Watch<P>>,
    acts: &[(u64, Input)],
    until_s: u64,
) -> Vec<Watch<P>> {
    let mut world = World::new(protocol, config);
    let acts = acts.iter().map(|(at_ms, input)| (Micros::from_ms(*at_ms), input.clone()));
    let acts: Vec<(Micros, Input)> = acts.collect();
    let until = Micros::from_s(until_s);
    drive(&mut world, &mut watches, &acts, until, &mut Vec::new());
    watches
}

/// The ids of the properties whose verdicts satisfy the predicate `is`.
pub fn ids<P: Protocol>(watches: &[Watch<P>], is: fn(&Verdict) -> bool) -> Vec<&'static str> {
    let found = watches.iter().filter(|watch| is(&watch.verdict));
    found.map(|watch| watch.id).collect()
}

/// Plays a script. Returns the violated properties, followed by `history` if the history is not linearizable.
pub fn failures<L: Taught>(settings: &[Setting], seed: u64, script: &str) -> Vec<&'static str> {
    let run = crate::played::<L>(settings, seed, script).run;
    let views = run.properties().into_iter();
    let violated = views.filter(|view| matches!(view.verdict, Verdict::Violated(..)));
    let report = linearity::<L>(&run.link().expect("the run fits a link"), 100_000, Lang::En);
    let history = match report.expect("the run has a history").verdict {
        LinearVerdict::Yes(_) => None,
        LinearVerdict::No(_) => Some("history"),
        LinearVerdict::GaveUp => panic!("the history is too hard for a test"),
    };
    violated.map(|view| view.id).chain(history).collect()
}
