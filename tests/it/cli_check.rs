//! `netsplit check` as a student meets it.

use crate::common::cli::{assert_refused, fed, program, text};
use crate::common::programs::{checked, reference, starter};
use netsplit::checks::Verdict;
use netsplit::session::words::link_value;
use netsplit::sim::digest_hex;
use python::{Module, Python};
use std::process::Output;
use workshop::{Assignment, Checker, CodeLink, LISTED, Program};

fn check(args: &[&str], source: &[u8]) -> Output {
    fed(program().arg("check").args(args), source)
}

fn compiled(source: &str) -> Program {
    let module = Module::new(&std::fs::read(Module::PATH).unwrap()).unwrap();
    Program::new(&Python::start(&module.runtime()).unwrap(), source).unwrap()
}

#[test]
fn the_election_passes_with_each_property_and_its_cost() {
    let output = check(
        &["election", "-", "--seeds", "7..10"],
        reference("election").as_bytes(),
    );
    let said = text(&output.stdout);
    assert_eq!(
        (output.status.code(), text(&output.stderr)),
        (Some(0), ""),
        "{said}"
    );
    assert!(
        said.starts_with("election  seeds 7..10, language version "),
        "{said}"
    );
    assert!(said.ends_with("\nno failure in 3 runs\n"), "{said}");
    let election = Assignment::named("election").unwrap();
    for (id, ..) in election.properties() {
        assert!(said.contains(&format!("\nholding    {id}  ")), "{said}");
    }
    let (reference, limit) = (election.costs[0].reference, election.costs[0].limit);
    assert!(
        said.contains(&format!("(reference {reference}, limit {limit})")),
        "{said}"
    );
}

#[test]
fn many_threads_find_what_one_finds_and_the_link_plays_it() {
    let source = starter("unique-ids");
    let checker = Checker::new(Assignment::named("unique-ids").unwrap(), compiled(source));
    for first in [0, 1_000, u64::MAX - 500] {
        let alone = workshop::check(&checker, first..first + 500, &mut |_| {}).unwrap();
        let seeds = format!("{first}..{}", first + 500);
        let args = ["check", "unique-ids", "-", "--json", "--seeds", &seeds];
        let output = fed(
            program().args(args).env("RAYON_NUM_THREADS", "6"),
            source.as_bytes(),
        );
        assert_eq!(output.status.code(), Some(1));
        let report: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
        let (found, expect) = (&report["failure"], alone.failure.unwrap());
        assert_eq!(report["runs"], alone.runs);
        assert_eq!(found["seed"], expect.scenario.seed);
        assert_eq!(found["why"], *expect.why.en);
        let address = found["link"].as_str().unwrap();
        assert!(address.starts_with("#/lesson/workshop?run="));
        let link = CodeLink::read(link_value(address)).unwrap();
        let mut run = link.load(&compiled(&link.source)).unwrap();
        while run.replay().is_some() {}
        assert_eq!(found["digest"], digest_hex(run.digest()));
        let broken = run
            .properties()
            .into_iter()
            .find(|it| matches!(it.verdict, Verdict::Violated(..)));
        assert_eq!(found["property"], broken.unwrap().id);
    }
}

#[test]
fn a_failure_has_its_acts_and_a_link_that_only_the_page_opens() {
    let starter = check(&["unique-ids", "--starter"], b"").stdout;
    let output = check(&["unique-ids", "-"], &starter);
    let said = text(&output.stdout);
    assert_eq!(output.status.code(), Some(1), "{said}");
    for part in [
        "\nviolated   unique  ",
        " crash S",
        "\ndigest ",
        "\nfails in run ",
    ] {
        assert!(said.contains(part), "{part} in {said}");
    }
    assert!(!said.contains("holding"), "{said}");
    let link = said.lines().find(|line| line.starts_with('#')).unwrap();
    for args in [
        &["run", "workshop", "--link", link][..],
        &["run", "raft", "--link", link, "--export", "csv"],
        &["compare", link, link],
    ] {
        assert_refused(&fed(program().args(args), b""), args, "carries Python code");
    }
}

#[test]
fn an_error_names_its_line_and_gives_the_terminal_no_orders() {
    let folder = tempfile::tempdir().unwrap();
    let source = "\ndef on_request(req):\n    raise ValueError('\\x1b[2Jgone')\n";
    std::fs::write(folder.path().join("mine.py"), source).unwrap();
    let args = ["check", "exactly-once", "mine.py"];
    let output = fed(program().current_dir(&folder).args(args), b"");
    let said = text(&output.stdout);
    assert_eq!(output.status.code(), Some(1));
    assert!(
        said.contains("\nmine.py:3: ") && said.contains("gone"),
        "{said}"
    );
    assert!(!said.contains('\x1b'), "{said:?}");
}

#[test]
fn a_failure_that_fits_no_link_is_still_reported() {
    let mut random = oorandom::Rand32::new(1);
    let noise: String = (0..39_000)
        .map(|_| random.rand_range(33..127) as u8 as char)
        .collect();
    let output = check(
        &["exactly-once", "-"],
        format!("1 / 0\n#{noise}").as_bytes(),
    );
    let said = text(&output.stdout);
    assert_eq!(output.status.code(), Some(1));
    assert!(
        said.contains("ZeroDivisionError") && said.contains("too long for a link"),
        "{said}"
    );
}

#[test]
fn a_file_gives_the_same_however_it_was_saved() {
    let source = "# 请求到达时\ndef on_request(req):\n    1 / 0\n";
    let wide = |text: &str| {
        text.encode_utf16()
            .flat_map(u16::to_le_bytes)
            .collect::<Vec<u8>>()
    };
    let gbk = b"# \xc7\xeb\xc7\xf3\xb5\xbd\xb4\xef\xca\xb1\ndef on_request(req):\n    1 / 0\n";
    let expect = checked("exactly-once", "0..1", source.as_bytes());
    assert_eq!(expect.0["failure"]["line"], 3);
    let windows = format!("\u{feff}{}", source.replace('\n', "\r\n"));
    for file in [windows.as_bytes(), &wide(&windows), &wide(source), gbk] {
        assert_eq!(checked("exactly-once", "0..1", file), expect, "{file:?}");
    }
}

#[test]
fn what_cannot_be_checked_is_refused() {
    let refused =
        |args: &[&str], file: &[u8], expect| assert_refused(&check(args, file), args, expect);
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
    for (file, why) in [
        ("none.wasm", "none.wasm"),
        ("Cargo.toml", "not the one of this version"),
    ] {
        let args = ["check", "election", "-"];
        let output = fed(program().args(args).env("NETSPLIT_PYTHON", file), b"");
        assert_refused(&output, &args, why);
        assert_refused(&output, &args, "`cargo xtask workshop` makes it");
        assert_refused(&output, &args, "run `netsplit serve` once");
    }
}

#[test]
fn the_help_lists_the_assignments() {
    let help = check(&["--help"], b"").stdout;
    for listed in &LISTED {
        assert!(
            text(&help).contains(&format!("\n  {} ", listed.id)),
            "{}",
            listed.id
        );
    }
}
