//! Recorded runs: (lesson, parameters, seed, script) and the digest that each has on every target.
//!
//! A changed digest breaks links that people have shared: see CONTRIBUTING.md on digests. A failure says where a run
//! first differs from what is kept of it in `traces/`, which `NETSPLIT_WRITE=1 cargo test --test it replay::` writes.

use netsplit::lessons;
use netsplit::session::words::{NamesOf, parse, play};
use netsplit::session::{HuntAsk, HuntEnd, Params, Session};
use netsplit::sim::digest_hex;
use suite::{Case, SUITE};

#[cfg(not(target_arch = "wasm32"))]
mod golden;

mod suite;

fn run(case: &Case) -> Box<Session> {
    let entry = lessons::find(case.lesson).expect("a recorded lesson is still there");
    let params =
        Params::defaults(entry.params).with_each(entry.params, case.params).expect("recorded parameters are allowed");
    let mut session = (entry.open)(params, case.seed).expect("recorded parameters are allowed");
    let script = parse(case.script, &NamesOf(&session)).expect("a recorded script is sound");
    play(&mut session, &script).expect("a recorded script plays");
    session
}

#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
fn recorded_runs_have_their_digests() {
    assert!(SUITE.len() >= 20);
    let mut wrong = String::new();
    for case in SUITE {
        let session = run(case);
        let digest = digest_hex(session.digest());
        if digest != case.digest {
            wrong += &format!("{}: {digest}, recorded as {}\n", case.name, case.digest);
            #[cfg(not(target_arch = "wasm32"))]
            {
                wrong += &golden::first_difference(case, &session);
            }
        }
    }
    assert!(wrong.is_empty(), "these runs are not what they were:\n{wrong}");
}

#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
fn a_run_has_one_digest_and_its_link_has_it_too() {
    for case in SUITE {
        let session = run(case);
        assert_eq!(run(case).digest(), session.digest(), "{} differs from itself", case.name);
        let link = session.link().expect("recorded runs fit a link");
        let entry = lessons::find(case.lesson).expect("a recorded lesson is still there");
        let reopened = (entry.open_link)(&link).expect("a link that was just made opens");
        assert_eq!(reopened.digest(), session.digest(), "{} differs by its link", case.name);
    }
}

#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
fn the_digest_tells_runs_apart() {
    let mut digests: Vec<u64> = SUITE.iter().map(|case| run(case).digest()).collect();
    digests.sort_unstable();
    digests.dedup();
    assert_eq!(digests.len(), SUITE.len());
}

/// The native result of the failure search on Raft's variant `no-up-to-date-check`: the number of runs, the property
/// and the link.
const HUNTED: &str = include_str!("hunted.txt");

#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
fn a_hunt_finds_the_same_on_every_target() {
    let entry = lessons::find("raft").expect("the lesson is there");
    let params = Params::defaults(entry.params).with_each(entry.params, &[("variant", 2), ("edition", 1)]);
    let params = params.expect("the variant is there");
    let run = (entry.open)(params, 5).expect("these parameters are allowed");
    let link = run.link().expect("a short run fits into a link");
    let options = HuntAsk { property: None, runs_max: 20, disk_faults: Vec::new(), explore: None, shrink_max: 400 };
    let report = (entry.hunt)(&link, &options, &mut |_| true).expect("the link opens");
    let HuntEnd::Found(find) = report.end else {
        panic!("nothing was found in {} runs", report.runs);
    };
    let link = find.link.expect("a small run fits into a link");
    let found = format!("{} {} {link}\n", report.runs, find.property);
    #[cfg(not(target_arch = "wasm32"))]
    if std::env::var_os("NETSPLIT_WRITE").is_some() {
        std::fs::write("tests/it/replay/hunted.txt", &found).expect("the file can be written");
        return;
    }
    assert_eq!(found, HUNTED);
}
