//! Limits on time, work and input size, and the output of a command that is stopped early.

use super::{assert_line_refused, netsplit, program, run_line, text};
use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Write};
use std::process::{Output, Stdio};

/// Thousands of messages are in flight, so these faults soon reach the work limit.
const COSTLY: &str = "0s latency all fixed 600s\n30s every 1ms: heal all\n";
const WORK: &str = "the work limit of 4000000";

fn parsed(output: &Output) -> Value {
    serde_json::from_slice(&output.stdout).expect("standard output is JSON")
}

/// Checks for status 3 and a message that names the limit. Returns the JSON.
#[track_caller]
fn stopped(line: &str, input: &str, limit: &str) -> Value {
    let output = run_line(&format!("{line} --json"), input);
    let message = text(&output.stderr);
    assert_eq!(output.status.code(), Some(3), "{line}: {message}");
    assert!(message.contains(limit), "{line}: {message}");
    parsed(&output)
}

fn costly_link() -> String {
    let run = stopped("run raft --script -", COSTLY, WORK);
    assert_eq!(run["limit"], "work");
    run["link"].as_str().expect("a link").to_owned()
}

#[test]
fn a_time_after_the_end_of_all_runs_is_refused() {
    for time in ["18446744073709551615us", "1000000000.000001s"] {
        assert_line_refused("run retry --script -", format!("{time} heal all"), "a run ends at 1000000000s");
        assert_line_refused(&format!("run retry --until {time}"), "", "to 1000000000s");
    }
}

#[test]
fn a_run_names_the_step_limit() {
    let run = stopped("run raft --nodes 3 --until 1000000s", "", "limit of 150000 steps");
    assert_eq!(run["limit"], "steps");
}

#[test]
fn links_and_scripts_name_the_work_limit() {
    let link = costly_link();
    stopped(&format!("run raft --link {link}"), "", WORK);
    stopped("run raft --script -", &format!("{COSTLY}90s crash 1"), WORK);
    let earlier = netsplit(&["run", "raft", "--link", &link, "--until", "1s"]);
    assert_eq!(earlier.status.code(), Some(0));
}

#[test]
fn grading_names_the_limit_and_continues() {
    let costly = costly_link();
    let mut runs = include_str!("../../../lessons/raft/recorded/runs.txt").lines();
    let good = runs.find_map(|line| line.strip_prefix("task.two-terms "));
    let good = good.expect("the task has a solution");
    let list = format!("Eve,lost-entry,{costly}\nAda,two-terms,{good}\n");
    let solved = json!({ "raft": { "lost-entry": costly, "two-terms": good } });
    let file = json!({ "netsplit": "homework", "version": 1, "solved": solved });
    for input in [list, file.to_string()] {
        let rows = &parsed(&run_line("grade - --json", input))["submissions"];
        assert!(rows[0]["why"].to_string().contains(WORK), "{rows}");
        assert_eq!([&rows[0]["solved"], &rows[1]["solved"]], [false, true]);
    }
}

#[test]
fn sweeps_stop_at_the_time_limit() {
    let stop = |line| stopped(&format!("{line} --max-seconds 0"), "", "--max-seconds");
    for line in ["fuzz all --seeds 0..9", "fuzz all --variant all", "measure retry-success"] {
        let result = stop(line);
        assert_eq!(result["stopped"], "time");
        assert!(result["held"].is_null());
    }
    let output = run_line("fuzz raft --seeds 0..9 --max-seconds 0", "");
    assert!(text(&output.stdout).ends_with("no violation so far\n"));
    for line in ["fuzz raft --seeds 0..1", "measure retry-success --trials 1"] {
        let output = run_line(&format!("{line} --max-seconds 99999"), "");
        assert_eq!(output.status.code(), Some(0), "{line}");
    }
}

#[test]
fn oversized_input_is_refused() {
    let over = |mib: usize| vec![b'a'; (mib << 20) + 1];
    assert_line_refused("run raft --script -", over(1), "larger than 1 MiB");
    assert_line_refused("grade -", over(64), "larger than 64 MiB");
    assert_line_refused("grade -", ",\n".repeat(100_001), "more than 100000 rows");
    assert_line_refused("hash ring --nodes -", over(16), "larger than 16 MiB");
    assert_line_refused("hash ring --nodes 3", over(1), "longer than 1 MiB");
    let long = format!("{}\n", "a".repeat(1 << 19));
    for keys in [long.repeat(129), "a\n".repeat(2_000_001)] {
        assert_line_refused("hash bounded --nodes 3 --json", keys, "at most 2000000 keys and 64 MiB");
    }
    assert_line_refused("hash maglev --nodes 3 --table 99999999", "", "a prime of at most 99999989");
}

#[test]
fn hash_prints_json_before_its_input_ends() {
    let mut child = program()
        .args(["hash", "ring", "--nodes", "3", "--json"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("the program starts");
    let mut keys = child.stdin.take().expect("it is piped");
    let writer = std::thread::spawn(move || keys.write_all(&b"key\n".repeat(1 << 20)));
    let output = BufReader::new(child.stdout.take().expect("it is piped"));
    let first = output.lines().nth(1).expect("a line").expect("UTF-8");
    assert!(first.starts_with("{\"key\":\"key\""), "{first}");
    // The output is closed now, so the program exits and leaves most keys unread.
    assert!(writer.join().expect("the thread ends").is_err());
    assert!(child.wait().expect("the program ends").success());
}

/// Sends Ctrl-C to a command once it is at work. The wait counts the command's own processor time,
/// so the load of the machine does not matter.
#[cfg(target_os = "linux")]
fn interrupted(line: &str) -> Value {
    const UTIME_FIELD: usize = 13;
    let mut child = program()
        .args(line.split(' '))
        .args(["--json", "--max-seconds", "600"])
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .expect("the program starts");
    let id = child.id();
    let user_ticks = || {
        let stat = std::fs::read_to_string(format!("/proc/{id}/stat")).ok()?;
        stat.split(' ').nth(UTIME_FIELD)?.parse::<u64>().ok()
    };
    while user_ticks() < Some(25) {
        assert_eq!(child.try_wait().expect("it was started"), None, "{line}");
        std::thread::sleep(std::time::Duration::from_millis(10));
    }
    let mut kill = std::process::Command::new("sh");
    let sent = kill.args(["-c", &format!("kill -INT {id}")]).status();
    assert!(sent.expect("the shell starts").success());
    let output = child.wait_with_output().expect("the program ends");
    assert_eq!(output.status.code(), Some(130), "{line}");
    let result = parsed(&output);
    assert_eq!(result["stopped"], "interrupted", "{line}");
    result
}

#[test]
#[cfg(target_os = "linux")]
fn ctrl_c_keeps_the_partial_results() {
    let fuzzed = interrupted("fuzz raft --nodes 3 --seeds 0..1000000000");
    assert!(fuzzed["lessons"][0]["runs"].as_u64() > Some(0));
    let explored = interrupted("explore raft --timers 9 --max-states 99999999");
    assert!(explored["distinct"].as_u64() > Some(1));
    let measured = interrupted("measure retry-success --trials 100000");
    let mut points = measured["points"].as_array().expect("an array").iter();
    assert!(points.any(|point| point["trials"].as_u64() > Some(0)));
}
