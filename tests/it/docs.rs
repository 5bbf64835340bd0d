//! The manual's reference of commands and its tables of limits and lessons agree with the program.

use crate::common::cli::{program, run_with_stdin, text};
use netsplit::homework::intake::{DEPTH_MAX, FILE_BYTES_MAX, FILES_MAX, UNPACKED_BYTES_MAX};
use netsplit::i18n::Lang;
use netsplit::lessons;
use netsplit::session::words::TEXT_BYTES_MAX;
use netsplit::session::{BRANCHES_MAX, LINK_CHARS_MAX, STEPS_MAX};
use netsplit::sim::IN_FLIGHT_MAX;
use std::fs;

fn help(arguments: &[&str]) -> String {
    let output = run_with_stdin(program().args(arguments), b"");
    assert!(output.status.success(), "{arguments:?}");
    let lines = text(&output.stdout).lines();
    lines.map(|line| line.trim_end().replace("netsplit.exe", "netsplit") + "\n").collect()
}

/// Compares the generated end of a page with `expected`, or writes it if `NETSPLIT_WRITE` is set.
fn assert_generated(path: &str, expected: &str) {
    const MARK: &str = "<!-- The rest is written by `NETSPLIT_WRITE=1 cargo test --test it docs::`. -->\n";
    let page = fs::read_to_string(path).expect("the page is there");
    let (written, generated) = page.split_once(MARK).expect("the page has its mark");
    if std::env::var_os("NETSPLIT_WRITE").is_some() {
        return fs::write(path, [written, MARK, expected].concat()).expect("it can be written");
    }
    assert_eq!(generated, expected, "{path}: {MARK}");
}

#[test]
fn the_reference_of_commands_is_their_help() {
    let overview = help(&["--help"]);
    let listed = overview.lines().skip_while(|line| *line != "Commands:").skip(1);
    let listed = listed.take_while(|line| !line.is_empty());
    let commands = listed.filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
    // The help of `script` stands in docs/reference/scripts.md.
    let commands = commands.filter(|command| !["", "help", "script"].contains(command));
    let section = |command| format!("\n## {command}\n\n```\n{}```\n", help(&[command, "--help"]));
    let reference: String = commands.map(section).collect();
    assert!(reference.contains("## serve"), "{overview}");
    assert_generated("docs/command-reference.md", &reference);
}

#[test]
fn the_guide_for_learners_lists_what_each_lesson_has() {
    // This file has an unindented line for each round, in the order of the list. Those of later rounds have a `+`.
    let recorded = include_str!("../../src/ui/model/challenge/tests/recorded.txt");
    let challenges = Vec::from_iter(recorded.lines().filter(|line| !line.starts_with(' ') && !line.contains('+')));
    for (path, lang, head) in [
        ("docs/learning.md", Lang::En, "| lesson | stories | tasks | practice | challenges |"),
        ("docs/zh-CN/learning.md", Lang::Zh, "| 课 | 故事 | 任务 | 练习 | 挑战 |"),
    ] {
        let row = |entry: &kit::entry::Entry| {
            let (id, title) = (entry.about.id, entry.about.title.get(lang));
            let (stories, tasks) = (lessons::stories(id).len(), (entry.tasks)().len());
            let has_practice = run_with_stdin(program().args(["questions", id]), b"").status.success();
            let practice = if has_practice { lang.pick("yes", "有") } else { "" };
            let own = challenges.iter().zip(1..).filter(|(challenge, _)| challenge.split('/').next() == Some(id));
            let numbers = Vec::from_iter(own.map(|(_, number)| format!("#{number}"))).join(lang.pick(", ", "、"));
            format!("| {title} | {stories} | {tasks} | {practice} | {numbers} |\n")
        };
        let rows: String = lessons::all().iter().map(row).collect();
        assert_generated(path, &format!("\n{head}\n| --- | --- | --- | --- | --- |\n{rows}"));
    }
}

#[test]
fn the_limits_are_those_of_the_code() {
    let page = fs::read_to_string("docs/limits.md").expect("the page is there");
    let page = page.replace(',', "");
    for row in [
        format!("| steps | {STEPS_MAX} |"),
        format!("| messages in flight | {IN_FLIGHT_MAX} |"),
        format!("| branches | {BRANCHES_MAX} |"),
        format!("| a link | {LINK_CHARS_MAX} characters"),
        format!("| a file to grade | {} MiB", FILE_BYTES_MAX >> 20),
        format!("| {FILES_MAX} files; {} MiB unpacked; {DEPTH_MAX} levels |", UNPACKED_BYTES_MAX >> 20),
        format!("| a script | {} MiB |", TEXT_BYTES_MAX >> 20),
        format!("| a homework file | {} MiB |", netsplit::homework::file::BYTES_MAX >> 20),
    ] {
        assert!(page.contains(&row), "{row}");
    }
}
