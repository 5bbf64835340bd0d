//! `netsplit check`, which runs a student's Python program under random faults: its reports, links and refusals.

use crate::common::cli::{assert_refused, program, run_with_stdin, text};
use crate::common::programs::{check_report, reference, starter};
use netsplit::checks::Verdict;
use netsplit::session::words::link_value;
use netsplit::sim::digest_hex;
use python::{Module, Python};
use std::process::Output;
use workshop::{Assignment, Checker, CodeLink, LISTED, Program};

fn check(args: &[&str], source: &[u8]) -> Output {
    run_with_stdin(program().arg("check").args(args), source)
}

fn compiled(source: &str) -> Program {
    let module = Module::new(testkit::interpreter()).unwrap();
    Program::new(&Python::start(&module.runtime()).unwrap(), source).unwrap()
}

#[test]
fn the_election_passes_with_each_property_and_its_cost() {
    let output = check(&["election", "-", "--seeds", "7..10"], reference("election").as_bytes());
    let printed = text(&output.stdout);
    assert_eq!((output.status.code(), text(&output.stderr)), (Some(0), ""), "{printed}");
    assert!(printed.starts_with("election  seeds 7..10, language version "), "{printed}");
    assert!(printed.ends_with("\nno failure in 3 runs\n"), "{printed}");
    let election = Assignment::named("election").unwrap();
    for (id, ..) in election.properties() {
        assert!(printed.contains(&format!("\nholding    {id}  ")), "{printed}");
    }
    let (reference, limit) = (election.costs[0].reference, election.costs[0].limit);
    assert!(printed.contains(&format!("(reference {reference}, limit {limit})")), "{printed}");
}

#[test]
fn many_threads_find_what_one_finds_and_the_link_plays_it() {
    // The starter's failure blames a restart, which starts a long second search. So only one case uses a starter.
    let cases = [
        ("exactly-once", ADDS_AGAIN, 0),
        ("exactly-once", ADDS_AGAIN, 1_000),
        ("unique-ids", starter("unique-ids"), u64::MAX - 500),
    ];
    for (id, source, first) in cases {
        let checker = Checker::new(Assignment::named(id).unwrap(), compiled(source));
        let single_threaded = workshop::check(&checker, first..first + 500, &mut |_| {}).unwrap();
        let seeds = format!("{first}..{}", first + 500);
        let args = ["check", id, "-", "--json", "--seeds", &seeds];
        let output = run_with_stdin(program().args(args).env("RAYON_NUM_THREADS", "6"), source.as_bytes());
        assert_eq!(output.status.code(), Some(1));
        let report: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
        let (found, expect) = (&report["failure"], single_threaded.failure.unwrap());
        assert_eq!(report["runs"], single_threaded.runs);
        assert_eq!(found["seed"], expect.scenario.seed);
        assert_eq!(found["why"], *expect.why.en);
        let address = found["link"].as_str().unwrap();
        assert!(address.starts_with("#/lesson/workshop?run="));
        let link = CodeLink::read(link_value(address)).unwrap();
        let mut run = link.load(&compiled(&link.source)).unwrap();
        while run.replay().is_some() {}
        assert_eq!(found["digest"], digest_hex(run.digest()));
        let broken = run.properties().into_iter().find(|it| matches!(it.verdict, Verdict::Violated(..)));
        assert_eq!(found["property"], broken.unwrap().id);
    }
}

#[test]
fn a_failure_has_its_acts_and_a_link_that_only_the_page_opens() {
    let starter = check(&["unique-ids", "--starter"], b"").stdout;
    let output = check(&["unique-ids", "-"], &starter);
    let printed = text(&output.stdout);
    assert_eq!(output.status.code(), Some(1), "{printed}");
    for part in ["\nviolated   unique  ", " crash S", "\ndigest ", "\nfails in run "] {
        assert!(printed.contains(part), "{part} in {printed}");
    }
    assert!(!printed.contains("holding"), "{printed}");
    let link = printed.lines().find(|line| line.starts_with('#')).unwrap();
    for args in [
        &["run", "workshop", "--link", link][..],
        &["run", "raft", "--link", link, "--export", "csv"],
        &["compare", link, link],
    ] {
        assert_refused(&run_with_stdin(program().args(args), b""), args, "carries Python code");
    }
}

#[test]
fn an_error_names_its_line_and_gives_the_terminal_no_orders() {
    let folder = tempfile::tempdir().unwrap();
    let source = "\ndef on_request(req):\n    raise ValueError('\\x1b[2Jgone')\n";
    std::fs::write(folder.path().join("mine.py"), source).unwrap();
    let args = ["check", "exactly-once", "mine.py"];
    let output = run_with_stdin(program().current_dir(&folder).args(args), b"");
    let printed = text(&output.stdout);
    assert_eq!(output.status.code(), Some(1));
    assert!(printed.contains("\nmine.py:3: ") && printed.contains("gone"), "{printed}");
    assert!(!printed.contains('\x1b'), "{printed:?}");
}

#[test]
fn a_failure_that_fits_no_link_is_still_reported() {
    let mut random = oorandom::Rand32::new(1);
    let noise: String = (0..39_000).map(|_| random.rand_range(33..127) as u8 as char).collect();
    let output = check(&["exactly-once", "-"], format!("1 / 0\n#{noise}").as_bytes());
    let printed = text(&output.stdout);
    assert_eq!(output.status.code(), Some(1));
    assert!(printed.contains("ZeroDivisionError") && printed.contains("too long for a link"), "{printed}");
}

#[test]
fn a_file_gives_the_same_however_it_was_saved() {
    let source = "# 请求到达时\ndef on_request(req):\n    1 / 0\n";
    let utf16 = |text: &str| text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>();
    let gbk = b"# \xc7\xeb\xc7\xf3\xb5\xbd\xb4\xef\xca\xb1\ndef on_request(req):\n    1 / 0\n";
    let expect = check_report("exactly-once", "0..1", source.as_bytes());
    assert_eq!(expect.0["failure"]["line"], 3);
    let windows = format!("\u{feff}{}", source.replace('\n', "\r\n"));
    for file in [windows.as_bytes(), &utf16(&windows), gbk] {
        assert_eq!(check_report("exactly-once", "0..1", file), expect, "{file:?}");
    }
}

#[test]
fn what_cannot_be_checked_is_refused() {
    let refused = |args: &[&str], file: &[u8], expect| assert_refused(&check(args, file), args, expect);
    refused(&["elektion", "-"], b"", "did you mean `election`?");
    refused(&["election"], b"", "<FILE>");
    refused(&["election", "none.py"], b"", "none.py cannot be read");
    refused(&["election", "-"], b"\x89PNG\0", "not plain text");
    refused(&["election", "-"], &[b'#'; 40_001], "has 40001 bytes");
    refused(&["election", "-"], &vec![b'#'; 2 << 20], "too large");
    refused(&["election", "-", "--seeds", "3..3"], b"", "is empty");
    refused(&["election", "-", "--starter"], b"", "cannot be used with");
}

#[test]
fn a_missing_or_outdated_interpreter_names_the_command_that_makes_it() {
    for (file, why) in [("none.wasm", "none.wasm"), ("Cargo.toml", "not the one of this version")] {
        let args = ["check", "election", "-"];
        let output = run_with_stdin(program().args(args).env("NETSPLIT_PYTHON", file), b"");
        assert_refused(&output, &args, why);
        assert_refused(&output, &args, "`cargo xtask workshop` makes it");
        assert_refused(&output, &args, "run `netsplit serve` once");
    }
}

#[test]
fn the_help_lists_the_assignments() {
    let help = check(&["--help"], b"").stdout;
    for listed in &LISTED {
        assert!(text(&help).contains(&format!("\n  {} ", listed.id)), "{}", listed.id);
    }
}

#[test]
fn an_invisible_character_is_named_with_its_line() {
    let source = "def on_first_start():\n    disk.total = 0\n    disk.total\u{200b} += 1\n";
    let output = check(&["exactly-once", "-"], source.as_bytes());
    let printed = text(&output.stdout);
    let named = "<U+200B>. Line 3 has an invisible character, U+200B, in column 15.";
    assert!(printed.contains(named), "{printed}");
}

/// With `--features wasmtime` this also covers the address space that each node's interpreter reserves.
#[test]
#[cfg(target_os = "linux")]
fn four_gigabytes_of_address_space_are_enough_on_many_cores() {
    for (id, source) in [("election", &*reference("election")), ("unique-ids", starter("unique-ids"))] {
        let mut limited = std::process::Command::new("sh");
        limited.args(["-c", "ulimit -v 4000000 && exec \"$@\"", "sh"]);
        limited.arg(program().get_program());
        limited.args(["check", id, "-", "--json", "--seeds", "0..8"]);
        limited.envs([("RAYON_NUM_THREADS", "128"), ("MALLOC_ARENA_MAX", "1024")]);
        let output = run_with_stdin(limited.env("LC_ALL", "C"), source.as_bytes());
        assert_eq!(text(&output.stderr), "");
        let report = serde_json::from_slice(&output.stdout).unwrap();
        let unlimited = check_report(id, "0..8", source.as_bytes());
        assert_eq!((report, output.status.code()), unlimited);
    }
}

/// A wrong solution of `exactly-once`: it adds the amount again when a request is repeated.
const ADDS_AGAIN: &str = "\
def on_first_start():
    disk.total = 0
def on_request(req):
    print('\\x1b[2Jadds', req['amount'])
    disk.total += req['amount']
    node.long = 'x' * 400 + str(disk.total)
    reply(req, disk.total)
";

/// The sides of a failure are the two steps that conflict: here a request and its repeat.
#[test]
fn a_failure_shows_both_sides_and_a_trace_shows_every_step_whole() {
    let printed = |more: &[&str]| {
        let args = [&["exactly-once", "-"], more].concat();
        let output = check(&args, ADDS_AGAIN.as_bytes());
        assert_eq!(output.status.code(), Some(1));
        text(&output.stdout).to_owned()
    };
    let (brief, whole) = (printed(&[]), printed(&["--trace"]));
    for printed in [&brief, &whole] {
        for part in [
            ", a repeat of step ",
            "\n    line 4    print:  [2Jadds ",
            "\n    line 5    disk.total: 0 → ",
            "\n    line 7    sends reply(",
        ] {
            assert!(printed.contains(part), "{part} in {printed}");
        }
        assert!(!printed.contains('\x1b'), "{printed:?}");
    }
    let (long, omission_hint, start) = ("x".repeat(400), " more with --trace)", ": S1 starts\n");
    assert!(brief.contains(omission_hint) && !brief.contains(&long), "{brief}");
    assert!(!whole.contains(omission_hint) && whole.contains(&long), "{whole}");
    assert!(whole.contains(start) && !brief.contains(start));
    assert!(printed(&["--lang", "zh"]).contains("\n    第 5 行   disk.total：0 → "));
}

#[test]
fn json_has_the_sides_and_on_request_the_trace() {
    let (report, _) = check_report("exactly-once", "0..50", ADDS_AGAIN.as_bytes());
    assert!(report["trace"].is_null());
    let sides = report["failure"]["sides"].as_array().unwrap();
    let last = sides[1]["steps"].as_array().unwrap().iter();
    let last = last.rev().find(|it| it["step"] == sides[1]["step"]).unwrap();
    assert_eq!(last["received"]["repeats"], sides[0]["step"]);
    assert_eq!((&last["kind"], &last["server"]), (&"request".into(), &"S1".into()));
    let effects = last["effects"].as_array().unwrap().iter();
    let effects: Vec<_> = effects.map(|it| format!("{} {}", it["line"], it["kind"])).collect();
    assert_eq!(effects, [r#"4 "print""#, r#"5 "change""#, r#"6 "change""#, r#"7 "reply""#]);

    let args = ["exactly-once", "-", "--seeds", "0..1", "--json", "--trace"];
    let output = check(&args, reference("exactly-once").as_bytes());
    let report: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(report["held"], true);
    let steps = report["trace"]["steps"].as_array().unwrap();
    let change = &steps[0]["effects"][0];
    assert_eq!((&change["name"], &change["after"]), (&"disk.total".into(), &"0".into()));
    assert!(steps.len() > 10 && steps[1..].iter().all(|it| it["kind"] == "request"));
}
