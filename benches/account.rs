//! Whether an account takes time in proportion to a script's requests: `cargo bench --bench account`.
//!
//! Ten times the requests should take at most about ten times as long.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Instant;

/// A lesson, a fault, a request in which `#` stands for its number, and the milliseconds between two requests.
const SCRIPTS: [(&str, &str, &str, u64); 3] = [
    ("retry", "loss all 30%", "C1 pay 5", 1_000),
    ("locks", "loss all 10%", "W1 work", 1_000),
    // The client refuses most of these.
    ("raft", "crash S1", "C1 put x #", 10),
];

fn main() {
    for (lesson, fault, request, gap_ms) in SCRIPTS {
        let [few, many] = [900, 9_000].map(|count: u64| {
            let line = |nth: u64| format!("{}ms request {}\n", nth * gap_ms, request.replace('#', &nth.to_string()));
            seconds_to_explain(lesson, &format!("0s {fault}\n{}", String::from_iter((1..=count).map(line))))
        });
        println!("{lesson}: 9,000 requests take {many:.2} s, {:.1} times as long as 900", many / few);
    }
}

fn seconds_to_explain(lesson: &str, script: &str) -> f64 {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("requests.txt");
    fs::write(&path, script).expect("the target folder takes files");
    let mut command = Command::new(env!("CARGO_BIN_EXE_netsplit"));
    command.args(["run", lesson, "--explain", "--lang", "en", "--script"]).arg(path);
    let from = Instant::now();
    let output = command.output().expect("the program starts");
    let seconds = from.elapsed().as_secs_f64();
    assert!(output.stdout.starts_with(b"You "), "{}", String::from_utf8_lossy(&output.stderr));
    seconds
}
