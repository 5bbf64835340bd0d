//! The processor time of building and of testing, sampled from Linux's `/proc`.
//!
//! The system's own sum over finished children would not do: stages overlap, and browsers leave processes behind that
//! nobody waits for.

use std::collections::BTreeMap;
use std::fs;
use std::sync::mpsc::{RecvTimeoutError, Sender, channel};
use std::thread::{self, JoinHandle};
use std::time::Duration;

const INTERVAL: Duration = Duration::from_millis(500);
/// `USER_HZ`, the unit of the times in `/proc`.
const TICKS_PER_S: u64 = 100;

/// One process, as `/proc/PID/stat` describes it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Process {
    id: u32,
    parent_id: u32,
    own_ticks: u64,
    /// The time of the finished children that it has waited for, and of theirs.
    children_ticks: u64,
}

impl Process {
    fn parse(stat: &str) -> Option<Self> {
        // The program's name, in brackets, may hold spaces and brackets.
        let fields = Vec::from_iter(stat.rsplit_once(") ")?.1.split(' '));
        let ticks = |index: usize| fields.get(index)?.parse::<u64>().ok();
        Some(Self {
            id: stat.split_once(' ')?.0.parse().ok()?,
            parent_id: fields.get(1)?.parse().ok()?,
            own_ticks: ticks(11)? + ticks(12)?,
            children_ticks: ticks(13)? + ticks(14)?,
        })
    }
}

/// A process of this run.
struct Member {
    process: Process,
    /// Whether it runs tests, or was started by one that does.
    is_testing: bool,
    /// The part of `children_ticks` that was already counted while those children ran.
    counted_ticks: u64,
}

impl Member {
    /// Its own time, and what its children took between two samples.
    fn ticks(&self) -> u64 {
        self.process.own_ticks + self.process.children_ticks.saturating_sub(self.counted_ticks)
    }
}

/// The time of one process and all that it has started.
#[derive(Default)]
struct Times {
    running: BTreeMap<u32, Member>,
    finished: Vec<Member>,
}

impl Times {
    /// Takes in a sample of all processes of the machine. `runs_tests` is asked about a process's id.
    fn update(&mut self, root_id: u32, processes: &[Process], runs_tests: impl Fn(u32) -> bool) {
        let ended = self.running.keys().copied().filter(|id| processes.iter().all(|it| it.id != *id));
        let ended = Vec::from_iter(ended);
        for id in &ended {
            let Process { parent_id, own_ticks, children_ticks, .. } = self.running[id].process;
            // A parent that has ended too never showed this time, but its own parent will.
            let mut heir_id = parent_id;
            while ended.contains(&heir_id) {
                heir_id = self.running[&heir_id].process.parent_id;
            }
            self.running.entry(heir_id).and_modify(|heir| heir.counted_ticks += own_ticks + children_ticks);
        }
        self.finished.extend(ended.iter().filter_map(|id| self.running.remove(id)));
        for &process in processes {
            let parent_is_testing = self.running.get(&process.parent_id).map(|parent| parent.is_testing);
            if process.id == root_id || parent_is_testing.is_some() || self.running.contains_key(&process.id) {
                let new = Member { process, is_testing: false, counted_ticks: 0 };
                let member = self.running.entry(process.id).or_insert(new);
                member.process = process;
                member.is_testing = member.is_testing || parent_is_testing == Some(true) || runs_tests(process.id);
            }
        }
    }

    fn line(&self) -> Option<String> {
        let members = || self.running.values().chain(&self.finished);
        let ticks = |is_testing| members().filter(|it| it.is_testing == is_testing).map(Member::ticks).sum::<u64>();
        let (building, testing) = (ticks(false), ticks(true));
        let percent = (100 * testing).checked_div(building)?;
        let (building_s, testing_s) = (building / TICKS_PER_S, testing / TICKS_PER_S);
        Some(format!("Processor time: building {building_s} s, testing {testing_s} s ({percent} % of building)"))
    }
}

/// Whether a command line, with a NUL after each word, runs tests. Set-up and lints count as building.
fn is_test_runner(command_line: &str) -> bool {
    let mut words = command_line.split('\0');
    let (program, argument) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    let name = program.rsplit('/').next().unwrap_or_default();
    // Cargo ends the name of a test program with a hash, unlike that of a build script.
    let has_hash = name.rsplit_once('-').is_some_and(|(_, hash)| hash.len() == 16);
    program.contains("/out/") && has_hash
        || ["wasm-bindgen-test-runner", "rustdoc"].contains(&name)
        || argument.starts_with("tests/e2e/")
}

/// All processes, by rising id, so that most parents come before their children. There are none without `/proc`.
fn processes() -> Vec<Process> {
    let entries = fs::read_dir("/proc").into_iter().flatten().flatten();
    let ids = entries.filter_map(|entry| entry.file_name().to_str()?.parse::<u32>().ok());
    ids.filter_map(|id| Process::parse(&fs::read_to_string(format!("/proc/{id}/stat")).ok()?)).collect()
}

/// Samples this process and its descendants in the background.
pub struct Meter {
    stop: Sender<()>,
    thread: JoinHandle<Times>,
}

impl Meter {
    pub fn start() -> Self {
        let (stop, stopped) = channel();
        let runs_tests = |id| fs::read_to_string(format!("/proc/{id}/cmdline")).is_ok_and(|it| is_test_runner(&it));
        let thread = thread::spawn(move || {
            let mut times = Times::default();
            loop {
                let is_last = stopped.recv_timeout(INTERVAL) != Err(RecvTimeoutError::Timeout);
                times.update(std::process::id(), &processes(), runs_tests);
                if is_last {
                    return times;
                }
            }
        });
        Self { stop, thread }
    }

    /// The line for the summary. Other systems than Linux have none.
    pub fn finish(self) -> Option<String> {
        drop(self.stop);
        self.thread.join().ok()?.line()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ROOT: u32 = 10;
    const TEST_RUNNER: u32 = 20;

    /// The line after these samples. A process is its id, its parent's, its own seconds and those of its children.
    fn line(samples: &[&[(u32, u32, u64, u64)]]) -> String {
        let process = |&(id, parent_id, own_s, children_s): &(u32, u32, u64, u64)| Process {
            id,
            parent_id,
            own_ticks: own_s * TICKS_PER_S,
            children_ticks: children_s * TICKS_PER_S,
        };
        let mut times = Times::default();
        for sample in samples {
            times.update(ROOT, &Vec::from_iter(sample.iter().map(process)), |id| id == TEST_RUNNER);
        }
        times.line().unwrap()
    }

    #[test]
    fn a_finished_process_counts_once_with_what_no_sample_saw_and_a_stranger_does_not_count() {
        let compiling = [(5, 1, 900, 0), (ROOT, 1, 0, 0), (11, ROOT, 1, 0), (12, 11, 90, 0)];
        let testing = [(ROOT, 1, 0, 100), (TEST_RUNNER, ROOT, 20, 30)];
        let expect = "Processor time: building 100 s, testing 50 s (50 % of building)";
        assert_eq!(line(&[&compiling, &testing, &[(ROOT, 1, 0, 150)]]), expect);
    }

    #[test]
    fn a_browser_that_outlives_its_test_runner_counts_as_testing() {
        let testing = [(ROOT, 1, 100, 0), (TEST_RUNNER, ROOT, 10, 0), (21, TEST_RUNNER, 20, 0)];
        let orphaned = [(ROOT, 1, 100, 10), (21, 1, 50, 0)];
        assert!(line(&[&testing, &orphaned, &orphaned[..1]]).contains("building 100 s, testing 60 s"));
    }

    #[test]
    fn test_runners_are_told_from_compilers() {
        let runs_tests = |line: &str| is_test_runner(&line.replace(' ', "\0"));
        let runners =
            ["/a/out/it-3b57749dbaceb905 --list", "node tests/e2e/run.mjs", "/b/wasm-bindgen-test-runner web.wasm"];
        assert!(runners.into_iter().all(runs_tests));
        assert!(
            !["rustc --out-dir /a/out/", "/a/out/build_script_build", "node xtask/pages.mjs", "cargo test", ""]
                .into_iter()
                .any(runs_tests)
        );
    }

    #[test]
    fn the_times_of_a_process_are_read_whatever_its_name() {
        let stat = "7 (Web (a) b) S 3 7 7 0 -1 4194304 90 0 0 0 11 2 30 4 20 0 1 0 555";
        assert_eq!(Process::parse(stat), Some(Process { id: 7, parent_id: 3, own_ticks: 13, children_ticks: 34 }));
        assert_eq!(processes().iter().any(|it| it.id == std::process::id()), cfg!(target_os = "linux"));
    }
}
