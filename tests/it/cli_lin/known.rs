//! Recorded histories of known verdict. They are not in this repository, so these tests are ignored unless asked for;
//! `cargo xtask test` asks for them if `NETSPLIT_HISTORIES` is set. docs/reference/tests.md describes that folder.

use super::{check, lin};
use crate::common::cli::text;
use serde_json::Value;
use std::path::PathBuf;
use std::time::Instant;

/// The histories of known verdict, as (model, path, whether it is linearizable).
fn known() -> Vec<(&'static str, PathBuf, bool)> {
    let folder = std::env::var_os("NETSPLIT_HISTORIES").expect("NETSPLIT_HISTORIES names the folder of the histories");
    let folder = PathBuf::from(folder);
    let list = folder.join("etcd/verdicts.csv");
    let verdicts = std::fs::read_to_string(&list)
        .unwrap_or_else(|error| panic!("check NETSPLIT_HISTORIES: {}: {error}", list.display()));
    let mut known = Vec::new();
    for line in verdicts.lines().skip(1) {
        let (name, verdict) = line.split_once(',').expect("a name and a verdict");
        known.push(("cas-register", folder.join("etcd").join(name), verdict.trim() == "true"));
    }
    for entry in std::fs::read_dir(folder.join("kv")).expect("the folder is there") {
        let path = entry.expect("it can be read").path();
        let name = path.display().to_string();
        known.push(("kv", path, name.ends_with("-ok.txt")));
    }
    known.push(("kv", folder.join("hard/c50-bad.txt"), false));
    known
}

#[test]
#[ignore = "needs NETSPLIT_HISTORIES"]
fn every_history_gets_its_known_verdict() {
    let known = known();
    assert!(known.len() >= 35, "only {} histories are there", known.len());
    let began = Instant::now();
    let (mut slowest, mut explored) = (0.0, 0);
    for (model, path, is_linearizable) in &known {
        let path = path.display().to_string();
        let output = lin(&["--model", model, &path, "--json"], "");
        assert_eq!(text(&output.stderr), "", "{path}");
        assert_eq!(output.status.code(), Some(i32::from(!is_linearizable)), "{path}");
        let value: Value = serde_json::from_slice(&output.stdout).expect("it prints JSON");
        slowest = value["seconds"].as_f64().expect("it says").max(slowest);
        explored += value["configurations"].as_u64().expect("it says");
        if !is_linearizable {
            let found = &value["counterexample"];
            assert_eq!(found["longest"], true, "{path}");
            assert_eq!(found["smallest"], true, "{path}");
        }
    }
    eprintln!(
        "{} histories in {:.2} s with starting the program, {explored} configurations, the slowest \
         check in {slowest:.4} s",
        known.len(),
        began.elapsed().as_secs_f64()
    );
}

/// Changes the last read of each linearizable history to a value that nobody wrote. That must flip the verdict, which
/// shows that the checker really reads these files.
#[test]
#[ignore = "needs NETSPLIT_HISTORIES"]
fn a_known_history_with_a_false_answer_is_not_linearizable() {
    let known = known();
    let mut changed = 0;
    for (model, path, _) in known.iter().filter(|known| known.0 == "cas-register" && known.2) {
        let text = std::fs::read_to_string(path).expect("it can be read");
        let is_read = |line: &&str| line.contains(":ok\t:read\t");
        let last = text.lines().rfind(is_read).expect("somebody reads");
        let (before, _) = last.rsplit_once('\t').expect("a value");
        let text = text.replace(last, &format!("{before}\t99"));
        check(model, &text, false);
        changed += 1;
    }
    assert!(changed >= 6, "{changed}");
}
