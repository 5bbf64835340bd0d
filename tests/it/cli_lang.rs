//! The languages of the command line.

use crate::common::cli::{assert_refused, program, run_with_stdin, text};
use serde_json::Value;

/// Command lines that print text for people, each with its standard input.
const COMMANDS: &[(&[&str], &str)] = &[
    (&["--help"], ""),
    (&["lessons"], ""),
    (&["lessons", "--variants"], ""),
    (&["run", "raft", "--until", "2s", "--history", "--trace"], ""),
    (&["help"], ""),
    (&["help", "fuzz"], ""),
    (&["grade", "--help"], ""),
    (&["hash", "--help"], ""),
    (&["check", "--help"], ""),
    (&["check", "exactly-once", "-"], "def on_request(req)\n"),
    (&["fuzz", "paxos", "--seeds", "0..2"], ""),
    (&["fuzz", "retry", "--variant", "no-key", "--minimise"], ""),
    (&["explore", "model:tcommit"], ""),
    (&["explore", "retry", "--variant", "no-key", "--drops", "1"], ""),
    (&["measure"], ""),
    (&["measure", "raft-election-time", "--trials", "2"], ""),
    (&["grade", "-"], "a,lost-entry,#?run=xyz\n"),
    (&["lin", "--model", "register", "-"], "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read 2\n"),
    (&["lin", "--help"], ""),
    (&["serve", "--help"], ""),
];

fn is_chinese(text: &str) -> bool {
    text.chars().any(|letter| ('\u{4e00}'..='\u{9fff}').contains(&letter))
}

#[test]
fn every_command_speaks_the_language_that_is_asked_for() {
    for (args, input) in COMMANDS {
        let printed = |lang: &str| {
            let output = run_with_stdin(program().args(*args).args(["--lang", lang]), input.as_bytes());
            // Only `grade` writes to standard error: a summary of one line.
            let stderr = text(&output.stderr);
            assert_eq!(stderr.lines().count(), usize::from(*args == ["grade", "-"]), "{args:?} in {lang}: {stderr}");
            let printed = text(&output.stdout).to_owned() + stderr;
            (printed, output.status.code())
        };
        let ((english, status), (chinese, status_zh)) = (printed("en"), printed("zh-CN"));
        assert_eq!(status, status_zh, "{args:?}");
        assert!(!is_chinese(&english), "{args:?}: {english}");
        assert!(is_chinese(&chinese), "{args:?}: {chinese}");
        let english_words = english_lines(&chinese);
        assert!(english_words.is_empty(), "{args:?}: {english_words:?} in\n{chinese}");
    }
}

/// The lines with two or more English words of the kind that no name, option or script has.
fn english_lines(text: &str) -> Vec<&str> {
    const WORDS: [&str; 12] = ["the", "of", "is", "are", "to", "can", "not", "every", "with", "this", "and", "that"];
    let is_english = |line: &&str| {
        let word = |word: &str| WORDS.contains(&word);
        line.split(' ').filter(|part| word(part)).count() >= 2
    };
    text.lines().filter(is_english).collect()
}

#[test]
fn without_a_choice_the_locale_of_the_terminal_decides() {
    let prints_chinese = |variables: &[(&str, &str)], args: &[&str]| {
        let mut program = program();
        program.env_remove("LC_ALL").env_remove("LC_MESSAGES").env_remove("LANG");
        program.envs(variables.iter().copied()).arg("lessons").args(args);
        is_chinese(text(&run_with_stdin(&mut program, b"").stdout))
    };
    assert!(!prints_chinese(&[], &[]));
    assert!(prints_chinese(&[("LANG", "zh_CN.UTF-8")], &[]));
    assert!(prints_chinese(&[("LANG", "en_US.UTF-8"), ("LC_MESSAGES", "zh_CN")], &[]));
    assert!(!prints_chinese(&[("LANG", "zh_CN.UTF-8"), ("LC_ALL", "C")], &[]));
    assert!(!prints_chinese(&[("LANG", "de_DE.UTF-8")], &[]));
    assert!(!prints_chinese(&[("LANG", "zh_CN.UTF-8")], &["--lang", "en"]));
    assert!(prints_chinese(&[("LC_ALL", "C")], &["--lang", "zh"]));
}

#[test]
fn what_is_wrong_is_said_in_the_language_too() {
    let check = |args: &[&str], expect: &str| {
        let output = run_with_stdin(program().args(args).args(["--lang", "zh-CN"]), b"");
        assert_refused(&output, args, expect);
    };
    check(&[], "没有给出命令");
    check(&["rfat"], "没有 `rfat` 这个命令");
    check(&["run"], "还缺少");
    check(&["run", "rfat"], "没有 `rfat` 这一课；是否想写 `raft`？");
    check(&["run", "raft", "--sed", "1"], "不认识 `--sed`（是否想写 `--seed`？）");
    check(&["run", "raft", "--seed", "x"], "整数");
    check(&["run", "raft", "--seed"], "还缺一个值");
    check(&["run", "raft", "--seed", "1", "--seed", "2"], "只能写一次");
    check(&["run", "raft", "--until", "9"], "带单位");
    check(&["run", "raft", "--link", "xyz"], "链接已损坏");
    check(&["run", "raft", "--seed", "1", "--link", "xyz"], "不能和");
    check(&["run", "raft", "--nodes", "x"], "`nodes` 不能是 `x`");
    check(&["run", "raft", "--script", "no-such-file"], "无法读取 no-such-file");
    check(&["run", "raft", "--json=1"], "不带值");
    check(&["fuzz", "raft", "--seeds", "3..1"], "这个范围是空的");
    check(&["explore", "model:paxso"], "没有 `paxso` 这个模型");
    check(&["measure", "nothing"], "没有 `nothing` 这个实验");
    check(&["grade", "no-such-file"], "无法读取 no-such-file");
    check(&["hash", "ring", "--nodes", "0"], "没有给出任何节点");
    check(&["lin", "--model", "stack", "-"], "请从 `register`");
    let read = |args: &[&str], input: &str, expect: &str| {
        let output = run_with_stdin(program().args(args).args(["--lang", "zh"]), input.as_bytes());
        assert_refused(&output, args, expect);
    };
    read(&["grade", "-", "--course", "l=raft"], "", "课程的链接已损坏");
    read(&["lin", "--model", "lock", "-"], "0 ok :acquire nil", "漏写了冒号");
    let output = run_with_stdin(program().args(["run", "--lang", "tlh", "raft"]), b"");
    assert_refused(&output, &[], "write en or zh-CN");
}

#[test]
fn names_that_scripts_rely_on_are_the_same_in_every_language() {
    let run = |lang: &str| {
        let args = ["run", "raft", "--until", "2s", "--json", "--lang", lang];
        let output = run_with_stdin(program().args(args), b"");
        let mut value: Value = serde_json::from_slice(&output.stdout).expect("JSON");
        let properties = value["properties"].as_array_mut().expect("an array");
        let take_reason = |property: &mut Value| property.as_object_mut()?.remove("why");
        let reasons: Vec<Value> = properties.iter_mut().filter_map(take_reason).collect();
        (value, reasons)
    };
    let ((english, why), (chinese, why_zh)) = (run("en"), run("zh-CN"));
    assert_eq!(english, chinese, "all but what is for people is the same");
    assert!(!why.is_empty() && why != why_zh, "{why:?} {why_zh:?}");
    let table = |lang: &str| {
        let submission = "a,lost-entry,xyz\n".as_bytes();
        let output = run_with_stdin(program().args(["grade", "-", "--lang", lang]), submission);
        text(&output.stdout).to_owned()
    };
    let (english, chinese) = (table("en"), table("zh-CN"));
    assert_eq!(english.lines().next(), chinese.lines().next());
    assert!(chinese.contains("a,lost-entry,no,链接已损坏"), "{chinese}");
}

#[test]
fn columns_of_submissions_may_be_named_in_chinese() {
    let submissions = "链接,姓名,任务\nxyz,张三,lost-entry\n".as_bytes();
    let output = run_with_stdin(program().args(["grade", "-"]), submissions);
    assert!(text(&output.stdout).contains("张三,lost-entry,no"));
}
