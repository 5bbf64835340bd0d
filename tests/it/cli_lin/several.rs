//! Several files in one call: a verdict for each, and the gravest as the exit status.

use crate::common::cli::{assert_refused, program, run_with_stdin, text};
use serde_json::Value;
use std::process::Output;

const FRESH: &str = "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :ok :read 1\n";

/// Runs `lin` in a folder with the files `fresh`, `stale`, `damaged` and `long`, which `--limit 40` cannot decide.
fn lin(args: &[&str]) -> Output {
    let folder = tempfile::tempdir().expect("it can be made");
    let stale = FRESH.replace(":read 1", ":read 2");
    let lines = |event: &str| (0..10).map(|n| event.replace('N', &n.to_string())).collect::<String>();
    let long = ["N :invoke :write N\n", "N :ok :write N\n", "N :invoke :read nil\nN :ok :read N\n"].map(lines).concat();
    let files = [("fresh", FRESH), ("stale", stale.as_str()), ("damaged", "0 :okay :read 1"), ("long", long.as_str())];
    for (name, history) in files {
        std::fs::write(folder.path().join(name), history).expect("it can be written");
    }
    let mut command = program();
    command.current_dir(folder.path()).args(["lin", "--model", "register", "--limit", "40"]).args(args);
    run_with_stdin(&mut command, FRESH.as_bytes())
}

#[test]
fn each_file_gets_its_verdict_in_order() {
    let output = lin(&["stale", "damaged", "-", "long", "--no-why"]);
    let verdicts: Vec<&str> = text(&output.stdout).split("\n\n").filter_map(|part| part.lines().next()).collect();
    let expect = [
        "not linearizable  stale, register",
        "refused  damaged, register",
        "linearizable  standard input, register",
        "gave up at 40 configurations  long, register",
        "4 files: 1 linearizable, 1 not, 1 undecided, 1 refused.",
    ];
    assert_eq!(verdicts, expect);
    assert!(text(&output.stderr).contains("damaged, line 1: `okay` is not a type"));
}

#[test]
fn json_has_a_result_for_each_file() {
    for (level, expect) in [
        ("linearizable", ["linearizable", "refused", "not-linearizable"]),
        ("causal", ["causal", "refused", "not-causal"]),
    ] {
        let output = lin(&["fresh", "missing", "stale", "--json", "--consistency", level]);
        let report: Value = serde_json::from_slice(&output.stdout).expect("standard output is JSON");
        let field = |name: &str| [0, 1, 2].map(|nth: usize| report["files"][nth][name].as_str().unwrap_or_default());
        assert_eq!(field("file"), ["fresh", "missing", "stale"]);
        assert_eq!(field("verdict"), expect);
        assert!(field("why")[1].starts_with("missing cannot be read"));
    }
}

#[test]
fn the_exit_status_is_the_gravest_in_any_order() {
    for (one, other, status) in [("fresh", "-", 0), ("fresh", "long", 3), ("long", "stale", 1), ("stale", "damaged", 2)]
    {
        assert_eq!(lin(&[one, other]).status.code(), Some(status), "{one} {other}");
        assert_eq!(lin(&[other, one]).status.code(), Some(status), "{other} {one}");
    }
}

#[test]
fn what_fits_only_one_file_is_refused() {
    for (args, why) in [(["fresh", "stale", "--svg"], "draws one history"), (["-", "fresh", "-"], "read only once")] {
        assert_refused(&lin(&args), &args, why);
    }
}
