//! Command-line arguments. Every first start waits for this crate, so they are read by a library without dependencies.

use pico_args::Arguments;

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
                              Raft and three lessons, first those that were changed last, are tested in full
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
    let mut options = Arguments::from_vec(options.iter().map(Into::into).collect());
    let read = match task.as_str() {
        "setup" => Task::Setup,
        "workshop" => Task::Workshop,
        "sweep" => Task::Sweep { only: value(&mut options, "--only", sweep_part)? },
        "bench" => Task::Bench,
        "picture" => Task::Picture,
        "trunk-hook" => Task::TrunkHook,
        "trunk-workshop" => Task::TrunkWorkshop,
        "serve" => {
            let port = value(&mut options, "--port", port_number)?.unwrap_or(DEFAULT_PORT);
            Task::Serve { port, release: options.contains("--release") }
        }
        "build" => Task::Build { public_url: value(&mut options, "--public-url", public_url)? },
        "package" => Task::Package { public_url: value(&mut options, "--public-url", public_url)? },
        "test" => test(&mut options)?,
        "new-lesson" => Task::NewLesson { name: lesson_name(&mut options, task)? },
        "record" => Task::Record { name: lesson_name(&mut options, task)? },
        other => return Err(format!("there is no task `{other}`")),
    };
    match options.finish().first() {
        Some(word) => Err(format!("`{task}` does not know `{}`", word.display())),
        None => Ok(read),
    }
}

/// The value of an option, if it is given.
fn value<T>(
    options: &mut Arguments,
    name: &'static str,
    read: fn(&str) -> Result<T, String>,
) -> Result<Option<T>, String> {
    let text: Option<String> = options.opt_value_from_str(name).map_err(|error| error.to_string())?;
    text.map(|text| read(&text)).transpose()
}

/// The parts of `sweep`, in order.
pub const SWEEPS: [&str; 5] = ["lessons", "workshop", "new-lesson", "pages", "screen-reader"];

fn sweep_part(name: &str) -> Result<&'static str, String> {
    let part = SWEEPS.into_iter().find(|part| *part == name);
    part.ok_or_else(|| format!("there is no sweep `{name}` among {}", SWEEPS.join(", ")))
}

fn port_number(text: &str) -> Result<u16, String> {
    match text.parse() {
        Ok(port) if port > 0 => Ok(port),
        _ => Err(format!("`--port` takes a number from 1 to 65535, not `{text}`")),
    }
}

/// Links that start with anything else would depend on the page that they are on.
fn public_url(url: &str) -> Result<String, String> {
    if url == "./" || ["/", "http://", "https://"].iter().any(|start| url.starts_with(start)) {
        return Ok(url.to_owned());
    }
    Err(format!("`--public-url` takes `./`, a path such as `/sub/path/` or a whole address, not `{url}`"))
}

fn lesson_name(options: &mut Arguments, task: &str) -> Result<String, String> {
    let name: String =
        options.free_from_str().map_err(|_| format!("`{task}` needs a name, such as `{task} primary-backup`"))?;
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
    Ok(name)
}

fn test(options: &mut Arguments) -> Result<Task, String> {
    let chosen = [
        options.contains("--core").then_some(Stages::Core),
        options.contains("--fast").then_some(Stages::Fast),
        value(options, "--lesson", |id| Ok(Stages::Lesson(id.to_owned())))?,
        value(options, "--only", |stage| Ok(Stages::Only(stage.to_owned())))?,
    ];
    let mut chosen = chosen.into_iter().flatten();
    let stages = chosen.next().unwrap_or(Stages::All);
    if chosen.next().is_some() {
        return Err("`test` takes one of `--core`, `--fast`, `--lesson` and `--only`".into());
    }
    let depth = match (options.contains("--all"), options.contains("--brief"), &stages) {
        (true, true, _) => return Err("`test` takes one of `--all` and `--brief`".into()),
        (true, _, Stages::Core) => return Err("`test` takes one of `--core` and `--all`".into()),
        (true, ..) => Depth::Strict,
        (_, false, Stages::Lesson(_) | Stages::Only(_)) => Depth::Full,
        _ => Depth::Brief,
    };
    Ok(Task::Test { stages, depth })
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
