//! Command-line arguments.

/// The usage text printed by `cargo xtask` and `cargo xtask --help`.
pub const USAGE: &str = "\
Usage: cargo xtask <task>

Tasks:
  setup                       install what is missing to serve, build and test
  serve [--port N]            build the site, serve it, rebuild when a file changes (port 8080)
        [--release]           the same with the optimised build: slower to rebuild, faster to use
  build [--public-url URL]    make dist/, for any static host, and check its size; the links are
                              relative (./), or start with URL, such as /sub/path/; with a whole
                              address, search engines get a sitemap and chats a picture
  package [--public-url URL]  build, then make target/release-files/: the site as a ZIP, and an
                              executable `netsplit` that carries it
  workshop                    make the Python interpreter, which `netsplit check`
                              reads in target/workshop/; the other tasks do so themselves
  test                        run every kind of check briefly, and say what was left out
        [--core]              only the engine, the kit, five lessons, and wasm-bindgen-test: the quickest
        [--all]               every stage and every test of a feature; lints and download budgets fail it too.
                              Raft and five lessons, first those that were changed last, are tested in full
        [--lesson ID]         one lesson's native tests in full, and those of the top crate, which use it
        [--fast]              only the stages that need no browser
        [--only STAGE]        one stage in full, such as `--only 'end to end'`; with --brief, briefly
  sweep                       test every lesson, assignment and page in full, with more seeds, and play a new lesson
        [--only PART]         one of lessons, workshop, new-lesson, pages and screen-reader (Linux only)
  bench                       measure the engine, seeking and scenes in the browser
  picture                     record the README's animation and the manual's screenshots from dist/
  new-lesson NAME             write a small whole lesson to start from, and list it
  record NAME                 record a lesson's runs, digests, measurements and playground again

Each task says what it installs, and why, before it does. Doing a task again is safe.
";

/// The port to serve on when none is asked for: trunk's own, so that bookmarks fit both.
const DEFAULT_PORT: u16 = 8080;

/// One thing to do.
#[derive(Debug, PartialEq, Eq)]
pub enum Task {
    /// Print the usage.
    Help,
    /// Install any missing prerequisites.
    Setup,
    /// Serve the site and rebuild it as files change.
    Serve {
        /// Where on the loopback address.
        port: u16,
        /// With the optimiser on.
        release: bool,
    },
    /// Make `dist/`.
    Build {
        /// Where the site will live; relative links if not given.
        public_url: Option<String>,
    },
    /// Make `dist/`, its ZIP, and an executable that carries it.
    Package {
        /// As for `Build`.
        public_url: Option<String>,
    },
    /// Make the interpreter and the workshop's files for the site.
    Workshop,
    /// Run the long sweeps of the lessons and the assignments.
    Sweep {
        /// One of [`SWEEPS`]; `None` runs all.
        only: Option<&'static str>,
    },
    /// Run the benchmarks of the browser.
    Bench,
    /// Record the README's animation and the manual's screenshots.
    Picture,
    /// Complete the site that trunk has staged. `Trunk.toml` asks for this, not a user.
    TrunkHook,
    /// Make the workshop, and add it to the site that trunk serves. The hook asks for this, not a user.
    TrunkWorkshop,
    /// Run a test program for wasm. `.cargo/config.toml` asks for this, not a user.
    RunWasm {
        /// The program, and its own arguments.
        arguments: Vec<String>,
    },
    /// Write a lesson to start from.
    NewLesson {
        /// Its name in addresses: small letters, digits and hyphens.
        name: String,
    },
    /// Write a lesson's records anew.
    Record {
        /// The name of its folder.
        name: String,
    },
    /// Run the tests.
    Test {
        /// Which of them.
        stages: Stages,
        /// How thorough it is.
        depth: Depth,
    },
}

/// How thorough a run of the tests is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Depth {
    /// Every kind of check, with small numbers.
    Brief,
    /// With the full numbers.
    Full,
    /// Also fails on what a newer compiler can cause in sound code: lints, and a few more bytes. Repetitions take turns.
    Strict,
}

/// Which stages of the tests.
#[derive(Debug, PartialEq, Eq)]
pub enum Stages {
    All,
    /// The native tests of a few crates, and those of wasm-bindgen-test.
    Core,
    /// Only those that need neither wasm nor a browser.
    Fast,
    /// The native tests of one lesson, and those of the top crate.
    Lesson(String),
    /// One, by its name.
    Only(String),
}

/// Reads the words after `cargo xtask`; the error is one line that names the word at fault.
pub fn parse(words: &[String]) -> Result<Task, String> {
    let Some((task, options)) = words.split_first() else {
        return Ok(Task::Help);
    };
    if task == "run-wasm" {
        return Ok(Task::RunWasm { arguments: options.to_vec() });
    }
    if words.iter().any(|word| word == "--help" || word == "-h") || task == "help" {
        return Ok(Task::Help);
    }
    let mut options = Options(options.iter());
    let mut plain = |read: Task| match options.next() {
        None => Ok(read),
        Some((name, _)) => Err(unknown(name, task)),
    };
    match task.as_str() {
        "setup" => plain(Task::Setup),
        "workshop" => plain(Task::Workshop),
        "sweep" => sweep(&mut options),
        "bench" => plain(Task::Bench),
        "picture" => plain(Task::Picture),
        "trunk-hook" => plain(Task::TrunkHook),
        "trunk-workshop" => plain(Task::TrunkWorkshop),
        "serve" => serve(&mut options),
        "build" => public_url(&mut options, task).map(|public_url| Task::Build { public_url }),
        "package" => public_url(&mut options, task).map(|public_url| Task::Package { public_url }),
        "test" => test(&mut options),
        "new-lesson" => lesson_name(&mut options, task).map(|name| Task::NewLesson { name }),
        "record" => lesson_name(&mut options, task).map(|name| Task::Record { name }),
        other => Err(format!("there is no task `{other}`")),
    }
}

/// The options of a task: `--name value` and `--name=value` are the same.
struct Options<'a>(std::slice::Iter<'a, String>);

impl<'a> Options<'a> {
    fn next(&mut self) -> Option<(&'a str, Option<&'a str>)> {
        let word = self.0.next()?;
        match word.split_once('=') {
            Some((name, value)) if name.starts_with("--") => Some((name, Some(value))),
            _ => Some((word, None)),
        }
    }

    fn value(&mut self, name: &str, joined: Option<&'a str>) -> Result<&'a str, String> {
        joined.or_else(|| self.0.next().map(String::as_str)).ok_or_else(|| format!("`{name}` needs a value"))
    }
}

fn serve(options: &mut Options) -> Result<Task, String> {
    let (mut port, mut release) = (DEFAULT_PORT, false);
    while let Some(option) = options.next() {
        match option {
            ("--port", joined) => port = port_number(options.value("--port", joined)?)?,
            ("--release", None) => release = true,
            (name, _) => return Err(unknown(name, "serve")),
        }
    }
    Ok(Task::Serve { port, release })
}

/// The parts of `sweep`, in order.
pub const SWEEPS: [&str; 5] = ["lessons", "workshop", "new-lesson", "pages", "screen-reader"];

fn sweep(options: &mut Options) -> Result<Task, String> {
    let mut only = None;
    while let Some(option) = options.next() {
        let ("--only", joined) = option else {
            return Err(unknown(option.0, "sweep"));
        };
        let name = options.value("--only", joined)?;
        let part = SWEEPS.into_iter().find(|part| *part == name);
        let problem = || format!("there is no sweep `{name}` among {}", SWEEPS.join(", "));
        only = Some(part.ok_or_else(problem)?);
    }
    Ok(Task::Sweep { only })
}

fn port_number(text: &str) -> Result<u16, String> {
    match text.parse() {
        Ok(port) if port > 0 => Ok(port),
        _ => Err(format!("`--port` takes a number from 1 to 65535, not `{text}`")),
    }
}

fn public_url(options: &mut Options, task: &str) -> Result<Option<String>, String> {
    let mut public_url = None;
    while let Some(option) = options.next() {
        match option {
            ("--public-url", joined) => {
                let url = options.value("--public-url", joined)?;
                if !is_public_url(url) {
                    return Err(format!(
                        "`--public-url` takes `./`, a path such as `/sub/path/` or a whole \
                         address, not `{url}`"
                    ));
                }
                public_url = Some(url.to_owned());
            }
            (name, _) => return Err(unknown(name, task)),
        }
    }
    Ok(public_url)
}

/// Whether links may start with this: anything else would depend on the page they are on.
fn is_public_url(url: &str) -> bool {
    url == "./" || ["/", "http://", "https://"].iter().any(|s| url.starts_with(s))
}

fn lesson_name(options: &mut Options, task: &str) -> Result<String, String> {
    let Some((name, None)) = options.next() else {
        return Err(format!("`{task}` needs a name, such as `{task} primary-backup`"));
    };
    if let Some((other, _)) = options.next() {
        return Err(unknown(other, task));
    }
    let is_word = |word: &str| {
        word.starts_with(|first: char| first.is_ascii_lowercase())
            && word.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit())
    };
    if !name.split('-').all(is_word) || name == "kit" {
        return Err(format!(
            "`{name}` can not name a lesson: write words of small letters and digits with hyphens \
             between, such as `primary-backup`"
        ));
    }
    Ok(name.to_owned())
}

fn test(options: &mut Options) -> Result<Task, String> {
    let (mut stages, mut depth) = (Stages::All, None);
    while let Some(option) = options.next() {
        if let (name @ ("--all" | "--brief"), None) = option {
            let asked = if name == "--all" { Depth::Strict } else { Depth::Brief };
            if depth.replace(asked).is_some_and(|other| other != asked) {
                return Err("`test` takes one of `--all` and `--brief`".into());
            }
            continue;
        }
        stages = match option {
            _ if stages != Stages::All => {
                return Err("`test` takes one of `--core`, `--fast`, `--lesson` and `--only`".into());
            }
            ("--core", None) => Stages::Core,
            ("--fast", None) => Stages::Fast,
            ("--lesson", joined) => Stages::Lesson(options.value("--lesson", joined)?.to_owned()),
            ("--only", joined) => Stages::Only(options.value("--only", joined)?.to_owned()),
            (name, _) => return Err(unknown(name, "test")),
        }
    }
    let depth = depth.unwrap_or(match stages {
        Stages::Lesson(_) | Stages::Only(_) => Depth::Full,
        Stages::All | Stages::Core | Stages::Fast => Depth::Brief,
    });
    if stages == Stages::Core && depth == Depth::Strict {
        return Err("`test` takes one of `--core` and `--all`".into());
    }
    Ok(Task::Test { stages, depth })
}

fn unknown(word: &str, task: &str) -> String {
    format!("`{task}` does not know `{word}`")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse_line(line: &str) -> Result<Task, String> {
        let words: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
        parse(&words)
    }

    #[test]
    fn no_words_and_help_print_the_usage() {
        for line in ["", "help", "--help", "-h", "serve --help", "test -h"] {
            assert_eq!(parse_line(line), Ok(Task::Help), "{line:?}");
        }
    }

    #[test]
    fn every_task_of_the_usage_is_read() {
        let public_url = Some("/sub/path/".to_owned());
        let test = |stages, depth| Task::Test { stages, depth };
        let tasks = [
            ("setup", Task::Setup),
            ("serve", Task::Serve { port: 8080, release: false }),
            ("serve --port 9000", Task::Serve { port: 9000, release: false }),
            ("serve --port=9000 --release", Task::Serve { port: 9000, release: true }),
            ("build", Task::Build { public_url: None }),
            ("build --public-url /sub/path/", Task::Build { public_url }),
            ("test", test(Stages::All, Depth::Brief)),
            ("test --all", test(Stages::All, Depth::Strict)),
            ("test --fast", test(Stages::Fast, Depth::Brief)),
            ("test --fast --all", test(Stages::Fast, Depth::Strict)),
            ("test --only build", test(Stages::Only("build".into()), Depth::Full)),
            ("picture", Task::Picture),
            ("package", Task::Package { public_url: None }),
            ("bench", Task::Bench),
            ("workshop", Task::Workshop),
            ("sweep", Task::Sweep { only: None }),
            ("sweep --only=workshop", Task::Sweep { only: Some("workshop") }),
        ];
        let name = "raft".to_owned();
        assert_eq!(parse_line("record raft"), Ok(Task::Record { name }));
        assert!(parse_line("record").is_err_and(|why| why.starts_with("`record` needs a name")));
        assert!(parse_line("sweep --only raft").is_err_and(|why| why.contains("new-lesson")));
        for (line, task) in tasks {
            assert_eq!(parse_line(line), Ok(task), "{line:?}");
        }
    }

    #[test]
    fn a_bad_word_is_one_line_that_names_it() {
        let lines = [
            ("fly", "fly"),
            ("setup now", "now"),
            ("serve --prot 1", "--prot"),
            ("serve --port", "--port"),
            ("serve --port 0", "0"),
            ("serve --port 70000", "70000"),
            ("serve --release=yes", "--release"),
            ("build --public-url sub", "sub"),
            ("test fast", "fast"),
            ("test --all --brief", "--brief"),
            ("test --fast=no", "--fast"),
            ("test --only", "--only"),
            ("test --fast --only build", "--only"),
        ];
        for (line, named) in lines {
            let problem = parse_line(line).expect_err(line);
            assert!(problem.contains(named), "{line:?}: {problem}");
            assert_eq!(problem.lines().count(), 1, "{line:?}: {problem}");
        }
    }
}
