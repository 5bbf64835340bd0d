//! Child processes: announced beforehand and never left silent.

use std::io::{self, BufRead, BufReader, IsTerminal, Write};
use std::panic::resume_unwind;
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender, channel};
use std::thread;
use std::time::{Duration, Instant};

/// How long a child may be silent before the elapsed time is shown. A download or a linker can print nothing for
/// minutes, and this is then the only way to tell slow from stuck.
const HEARTBEAT: Duration = Duration::from_secs(15);

/// Durations shorter than this are not worth reporting.
const WORTH_TELLING: Duration = Duration::from_secs(2);

/// Prints a line, and carries on if the pipe has been closed, as in `cargo xtask setup | head`.
pub fn tell(line: &str) {
    if cfg!(test) {
        // Only this is captured, and so kept out of the report of a real run.
        return println!("{line}");
    }
    let _ = writeln!(io::stdout(), "{line}");
}

/// Reports in one line that something is done or was already in place.
pub fn say(line: &str) {
    tell(&format!("  {line}"));
}

/// Announces the next step and the reason for it.
pub fn announce(what: &str, why: &str) {
    tell(&format!("\n==> {what}\n    {why}"));
}

/// Runs a command and shows its output; the error describes the failure.
pub fn stream(command: &mut Command) -> Result<(), String> {
    let shown = shown(command);
    tell(&format!("    $ {shown}"));
    let started = Instant::now();
    let heartbeat = Heartbeat::start(&shown);
    let status = command.status();
    drop(heartbeat);
    match status {
        Ok(status) if status.success() => {
            if started.elapsed() >= WORTH_TELLING {
                tell(&format!("    done in {} s", started.elapsed().as_secs()));
            }
            Ok(())
        }
        Ok(status) => Err(format!("`{shown}` failed ({status}); its own words are above")),
        Err(error) => Err(format!("`{shown}` could not start: {error}")),
    }
}

/// Runs one of many similar commands. Its words and its output are shown only if it fails.
pub fn quietly(command: &mut Command) -> Result<(), String> {
    let mut output = String::new();
    match lines(command, &mut |line| output.extend(["\n", line])) {
        Ok(true) => Ok(()),
        Ok(false) => Err(format!("`{}` failed:{output}", shown(command))),
        Err(error) => Err(format!("`{}` could not start: {error}", shown(command))),
    }
}

/// Like [`on_all_cores`], and says how many of the `things` are done, at most ten times.
pub fn with_progress<T: Sync>(
    things: &str,
    items: &[T],
    work: impl Fn(&T) -> Result<(), String> + Sync,
) -> Result<(), String> {
    let (done, all) = (AtomicUsize::new(0), items.len());
    let _heartbeat = Heartbeat::start(things);
    on_all_cores(items, |item| {
        work(item)?;
        let done = done.fetch_add(1, Ordering::Relaxed) + 1;
        if done * 10 / all > (done - 1) * 10 / all {
            tell(&format!("    {done} of {all} {things}"));
        }
        Ok(())
    })
}

/// Starts a command that goes on until it is stopped, with its output on the screen.
pub fn start(command: &mut Command) -> Result<Child, String> {
    let shown = shown(command);
    tell(&format!("    $ {shown}"));
    command.spawn().map_err(|error| format!("`{shown}` could not start: {error}"))
}

/// Runs a command, hands each line of both its outputs to `on_line` as it comes, and returns whether it succeeded.
pub fn watch(command: &mut Command, mut on_line: impl FnMut(&str)) -> Result<bool, String> {
    let shown = shown(command);
    tell(&format!("    $ {shown}"));
    let _heartbeat = Heartbeat::start(&shown);
    let watched = lines(command, &mut on_line);
    watched.map_err(|error| format!("`{shown}` could not run: {error}"))
}

/// Like [`watch`], without a word of its own.
pub fn lines(command: &mut Command, on_line: &mut dyn FnMut(&str)) -> io::Result<bool> {
    let (reader, writer) = io::pipe()?;
    let child = command.stdout(writer.try_clone()?).stderr(writer).spawn();
    // The pipe ends only when the command has let go of it too.
    command.stdout(Stdio::null()).stderr(Stdio::null());
    let mut child = child?;
    for line in BufReader::new(reader).split(b'\n') {
        on_line(String::from_utf8_lossy(&line?).trim_end_matches('\r'));
    }
    Ok(child.wait()?.success())
}

/// Like [`stream`], for cargo. Returns whether the compiler has warnings.
pub fn compile(cargo: &mut Command) -> Result<bool, String> {
    let mut has_warned = false;
    let succeeded = watch(cargo, |line| {
        has_warned |= counts_warnings(line);
        tell(line);
    })?;
    match succeeded {
        true => Ok(has_warned),
        false => Err(format!("`{}` failed; its own words are above", shown(cargo))),
    }
}

/// Whether this is cargo's line that sums up the warnings of a crate, and not one about its network, say.
fn counts_warnings(line: &str) -> bool {
    line.contains("warning") && line.contains(") generated ")
}

/// Runs a quick query and returns its standard output, or `None` if the program is missing or fails.
pub fn ask(command: &mut Command) -> Option<String> {
    // A question must not make rustup install the toolchain that it is asked about.
    let command = command.env("RUSTUP_AUTO_INSTALL", "0").stdin(Stdio::null());
    let output = command.stderr(Stdio::null()).output().ok()?;
    let text = String::from_utf8(output.stdout).ok()?;
    output.status.success().then_some(text)
}

/// Does the work for each item, in order, as many at once as there are cores. The error is one of those that occurred.
pub fn on_all_cores<T: Sync>(items: &[T], work: impl Fn(&T) -> Result<(), String> + Sync) -> Result<(), String> {
    let next = AtomicUsize::new(0);
    let work_off = || {
        while let Some(item) = items.get(next.fetch_add(1, Ordering::Relaxed)) {
            work(item)?;
        }
        Ok(())
    };
    let cores = thread::available_parallelism().map_or(2, usize::from);
    thread::scope(|scope| {
        let threads: Vec<_> = (0..cores).map(|_| scope.spawn(work_off)).collect();
        let mut ended = threads.into_iter().map(|thread| thread.join());
        ended.try_for_each(|end| end.unwrap_or_else(|panic| resume_unwind(panic)))
    })
}

/// The command as one would type it, without the middle of a long list of files.
fn shown(command: &Command) -> String {
    let words = [command.get_program()].into_iter().chain(command.get_args());
    let mut words: Vec<_> = words.map(|word| word.to_string_lossy()).collect();
    if words.len() > 40 {
        words.splice(12..words.len() - 3, ["...".into()]);
    }
    words.join(" ")
}

/// Shows the elapsed time every [`HEARTBEAT`] until dropped.
pub struct Heartbeat {
    stop: Option<Sender<()>>,
    thread: Option<thread::JoinHandle<()>>,
}

impl Heartbeat {
    /// Starts to count. The first three words of `shown` name the work.
    pub fn start(shown: &str) -> Self {
        let (stop, stopped) = channel();
        let name = shown.split(' ').take(3).collect::<Vec<_>>().join(" ");
        let thread = thread::spawn(move || beat(&name, &stopped));
        Self { stop: Some(stop), thread: Some(thread) }
    }
}

impl Drop for Heartbeat {
    fn drop(&mut self) {
        self.stop = None;
        if let Some(thread) = self.thread.take() {
            // It only prints; if it panicked there is nothing to be saved.
            let _ = thread.join();
        }
    }
}

fn beat(name: &str, stopped: &Receiver<()>) {
    let started = Instant::now();
    // On a terminal, cargo's progress bar occupies the current line, so clear it first.
    let clean = if io::stderr().is_terminal() { "\r\x1b[K" } else { "" };
    while stopped.recv_timeout(HEARTBEAT) == Err(RecvTimeoutError::Timeout) {
        eprintln!("{clean}    ... {name}: {} s", started.elapsed().as_secs());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_long_command_is_shown_without_its_middle() {
        let of = |count: u32| shown(Command::new("join").args((1..=count).map(|n| n.to_string())));
        assert_eq!(of(3), "join 1 2 3");
        assert_eq!(of(400), "join 1 2 3 4 5 6 7 8 9 10 11 ... 398 399 400");
    }

    /// The one program that is surely there: cargo is running this test.
    fn cargo(argument: &str) -> Command {
        let mut command = Command::new(env!("CARGO"));
        command.arg(argument);
        command
    }

    #[test]
    fn a_program_that_fails_is_named_in_the_error() {
        let mut command = cargo("--no-such-option");
        command.stderr(Stdio::null());
        let problem = stream(&mut command).expect_err("cargo takes no such option");
        assert!(problem.contains("--no-such-option"), "{problem}");
    }

    #[test]
    fn a_program_that_is_not_there_is_an_error_and_no_answer() {
        let missing = || Command::new("netsplit-no-such-program");
        assert!(stream(&mut missing()).is_err());
        assert_eq!(ask(&mut missing()), None);
    }

    #[test]
    fn a_quiet_command_shows_its_output_if_it_fails() {
        assert_eq!(quietly(&mut cargo("--version")), Ok(()));
        let problem = quietly(&mut cargo("--no-such-option")).expect_err("it fails");
        assert!(problem.contains("failed:\n"), "{problem}");
    }

    #[test]
    fn only_warnings_about_the_code_count() {
        assert!(counts_warnings("warning: `netsplit` (lib test) generated 1 warning"));
        assert!(counts_warnings("warning: `xtask` (bin \"xtask\") generated 2 warnings (1 duplicate)"));
        assert!(!counts_warnings("warning: spurious network error (2 tries remaining)"));
    }

    #[test]
    fn output_is_kept_for_counting() {
        let mut seen = String::new();
        assert_eq!(watch(&mut cargo("--version"), |line| seen += line), Ok(true));
        assert_eq!(watch(&mut cargo("--no-such-option"), |line| seen += line), Ok(false));
        assert!(seen.starts_with("cargo ") && seen.contains("--no-such-option"), "{seen}");
    }
}
