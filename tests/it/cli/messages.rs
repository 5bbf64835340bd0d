//! Help, refusals, and output that is safe for a terminal.

use super::{assert_line_refused, run_line, text};

const PLAY: &str = "run raft --script -";

fn printed(line: &str, input: &str) -> String {
    let output = run_line(line, input);
    assert!(output.status.success(), "{line}: {}", text(&output.stderr));
    text(&output.stdout).to_owned()
}

#[test]
fn the_help_and_the_docs_describe_the_script_language() {
    for lang in ["en", "zh-CN"] {
        let language = printed(&format!("script --lang {lang}"), "");
        assert!(language.contains("500ms wipe 2"));
        assert!(printed(&format!("help script --lang {lang}"), "").contains(&language));
    }
    let pages = ["docs/command-line.md", "docs/reference/scripts.md"];
    let docs = pages.map(|page| std::fs::read_to_string(page).expect("the page is there")).concat();
    let docs = docs.replace("\r\n", "\n");
    let blocks: Vec<&str> = docs.split("```text\n").filter_map(|rest| Some(rest.split_once("```")?.0)).collect();
    assert!(printed(PLAY, blocks[0]).contains("at 3s"));
    assert_eq!(blocks[1], printed("script", ""), "update docs/reference/scripts.md");
}

#[test]
#[cfg(target_os = "linux")]
fn help_to_a_full_disk_fails() {
    for line in ["--help", "--version", "help run", "--help --lang zh-CN"] {
        let full = std::fs::File::options().write(true).open("/dev/full");
        let mut program = super::program();
        program.args(line.split(' ')).stdout(full.expect("Linux has it"));
        let output = program.output().expect("the program starts");
        super::assert_refused(&output, &[line], "");
    }
}

#[test]
fn contradictory_and_useless_options_are_refused() {
    let check = |line, expect| assert_line_refused(line, "", expect);
    check("--lang en lessons --lang=zh-CN", "`--lang` is given twice");
    check("run raft --trace --print-script", "`--trace` cannot");
    check("run raft --history --print-script", "`--history` cannot");
    check("run raft --nodes 3 --param nodes=5", "the same parameter");
    check("run raft --param nodes=5 --param nodes=3", "given twice");
    check("measure --trials 5", "need an experiment");
    check("measure --max-seconds 5", "need an experiment");
    check("explore raft --lies 1", "leave out `--lies`");
    check("explore heartbeat --disks 1", "leave out `--disks`");
    printed("run raft --until 1s --trace --print-script --json", "");
    for line in ["voting --lies 1", "raft --disks 1 --lies 0"] {
        let output = run_line(&format!("explore {line} --max-states 2"), "");
        assert_eq!(output.status.code(), Some(3), "{line}");
    }
}

#[test]
fn a_bad_value_gets_specific_advice() {
    let check = |line, expect| assert_line_refused(line, "", expect);
    check("run raft --seed -1", "a whole number from 0 to");
    check("run raft --until -1s", "from 0s to");
    check("run raft --until 1h", "(us, ms, s or min)");
    check("run raft --until 1.0000001s", "finer than a microsecond");
    check("run raft --nodes -1", "write one of 3, 5, 7, 9");
    check("fuzz raft --seeds -1..5", "as in 0..1000");
    check("run retry --variant no-kye", "did you mean `no-key`?");
    check("fuzz all --variant no-kye", "did you mean `no-key`?");
    check("explore model:paxos --variant vote-ignored", "did you mean");
}

#[test]
fn a_bad_act_gets_specific_advice() {
    let check = |script, expect| assert_line_refused(PLAY, script, expect);
    check("1.5us crash 1", "finer than a microsecond");
    check("0s slow 1 1.5us", "finer than a microsecond");
    check("0s restart 2 wiped", "`wipe 2`");
    check("0s reset 2", "`wipe 2`");
    check("0s slow 1 86401s", "from 0s to 86400s");
    check("0s skew 1 -86401s", "from -86400s to +86400s");
    check("0s drift 1 -91%", "from -90% to +900%");
    check("0s latency all fixed 601s", "from 0s to 600s");
    check("0s loss all 101%", "from 0% to 100%");
    check("0s every 1us: crash 1", "from 1ms to 86400s");
    check("0s every 1s: stop schedules", "cannot be repeated");
}

#[test]
fn scripts_have_any_encoding_and_line_ending() {
    let plain = "1s crash 1\n2s end\n";
    let expect = printed(PLAY, plain);
    let with_bom = format!("\u{feff}{plain}");
    for ending in ["\n", "\r\n", "\r"] {
        assert_eq!(printed(PLAY, &with_bom.replace('\n', ending)), expect);
    }
    let utf16: Vec<u8> = with_bom.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let play = |script: &[u8]| run_line(PLAY, script);
    assert_eq!(play(&utf16).stdout, play(plain.as_bytes()).stdout);
    let guessed = play(b"# r\xe9ponse \xe9gar\xe9e\n1s crash 1\n2s end\n");
    assert_eq!(guessed.stdout, play(plain.as_bytes()).stdout);
    assert!(String::from_utf8_lossy(&guessed.stderr).contains("was read as windows-1252"));
    assert_line_refused(PLAY, &utf16[2..], "has a NUL byte");
}

#[test]
fn control_characters_do_not_reach_the_terminal() {
    const NAME: &str = "a\u{1b}[2J\r\u{9b}b";
    const SHOWN: &str = "a\u{fffd}[2J\u{fffd}\u{fffd}b";
    assert_line_refused(&format!("run {NAME}\nc"), "", SHOWN);
    assert_line_refused(PLAY, "1s \u{1b}[2J", "`\u{fffd}[2J` is not an act");
    let nodes = format!("{}/control-nodes.txt", env!("CARGO_TARGET_TMPDIR"));
    // In a list of nodes, a carriage return ends the line.
    std::fs::write(&nodes, NAME.replace('\r', "\u{7}")).expect("the folder is writable");
    let args = ["hash", "ring", "--nodes", &nodes];
    let output = super::run_with_stdin(super::program().args(args), NAME.as_bytes());
    assert_eq!(text(&output.stdout), format!("{SHOWN}\t{SHOWN}\n"));
    let args = ["hash", "ring", "--nodes", "1", "--json"];
    let output = super::run_with_stdin(super::program().args(args), NAME.as_bytes());
    assert!(text(&output.stdout).contains(r"a\u001b[2J\r\u009bb"));
    assert!(printed("grade -", "\u{1b}=1+2,t,#?run=x").contains("\n'=1+2,"));
}

#[test]
fn a_long_message_is_shortened_and_keeps_its_advice() {
    let output = run_line(PLAY, "界".repeat(300_000));
    let message = text(&output.stderr);
    assert!(message.chars().count() < 2_100);
    assert!(message.contains("line 1") && message.contains("such as `250ms`"));
}

#[test]
fn grading_an_empty_list_fails() {
    for list in ["", "name,task,link\n"] {
        let output = run_line("grade -", list);
        assert_eq!(output.status.code(), Some(2));
        assert!(text(&output.stderr).contains("no solved task"));
    }
}

#[test]
fn a_mistake_is_labelled_once() {
    let table = printed("measure retry-success --trials 1", "");
    assert_eq!(table.matches("a common mistake").count(), 1);
}
