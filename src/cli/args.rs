//! The arguments of the command line. The doc comments here are the English `--help`; the Chinese is in `help.rs`.

use super::fuzz::FuzzArgs;
use super::help;
use super::value::{Seeds, parse_format, parse_host, parse_lang, parse_load_factor, parse_seeds, parse_until, within};
use super::what_if::WhatIfArgs;
use crate::checks::linearizable::LIMIT_DEFAULT;
use crate::histories::Object;
use crate::session::export::Format;
use crate::session::measurement::TRIALS_MAX;
use crate::sim::{ENGINE_VERSION, Micros};
use clap::{Arg, CommandFactory, FromArgMatches, Parser, Subcommand};
use std::ffi::OsString;
use std::net::IpAddr;
use std::path::PathBuf;
use std::sync::LazyLock;

static VERSION: LazyLock<String> = LazyLock::new(|| format!("{} (engine {ENGINE_VERSION})", env!("CARGO_PKG_VERSION")));

static CHECKED_SEEDS: LazyLock<String> = LazyLock::new(|| format!("0..{}", workshop::RUNS_DEFAULT));

/// Real fault-tolerant algorithms, and every way to break them. The runs are the same as on the page.
///
/// Exit status: 0 if all properties held, 1 if a property was violated, 2 for invalid usage or input, 3 if
/// a limit stopped the command before it had a result, 130 after Ctrl-C.
#[derive(Parser, Debug)]
#[command(name = "netsplit", version = VERSION.as_str(), disable_help_subcommand = false)]
pub(super) struct Args {
    #[command(subcommand)]
    pub command: Command,
}

impl Args {
    /// Reads arguments, the first of which is the program's name, in the language that was chosen.
    pub fn read(arguments: Vec<OsString>) -> Result<Self, clap::Error> {
        let mut command = command();
        let mut matches = command.try_get_matches_from_mut(arguments)?;
        Self::from_arg_matches_mut(&mut matches).map_err(|error| error.format(&mut command))
    }
}

/// The whole command, in the language that was chosen.
fn command() -> clap::Command {
    // `words::choose` has already read `--lang`. It is declared here for the help, and to refuse invalid values.
    let lang = Arg::new("lang").long("lang").global(true).display_order(900);
    let lang = lang.value_name("TAG").value_parser(parse_lang);
    let lang = lang.help("The language of the output, en or zh-CN; by default that of the terminal");
    // A negative number must reach the parser of its option, which names the valid range.
    let signed = |argument: Arg| {
        let takes_value = argument.get_action().takes_values();
        argument.allow_negative_numbers(takes_value)
    };
    let command = Args::command().mut_subcommands(|command| command.mut_args(signed));
    // Wrapping would break the tables in the help.
    help::in_language(command.term_width(0).arg(lang))
}

#[derive(Subcommand, Debug)]
pub(super) enum Command {
    /// List the lessons, with their parameters, requests and lies.
    Lessons(LessonsArgs),
    /// Run a lesson, and print the digest of the run and whether its properties hold.
    Run(RunArgs),
    /// Run a lesson under random faults, once for each seed, until a property is violated.
    Fuzz(FuzzArgs),
    /// Visit every state that a lesson or a model can reach, nearest first, until a property is
    /// violated.
    Explore(ExploreArgs),
    /// Measure a lesson's own code many times, and compare the results with theory. Without an
    /// experiment, list all experiments.
    Measure(MeasureArgs),
    /// Play several runs side by side, with the same faults at the same times, and print their costs and
    /// results. Without a name, list all comparisons.
    Compare(CompareArgs),
    /// Run your options against the same incidents, with your numbers, and print what the clients got. Without a
    /// question, list all questions.
    WhatIf(WhatIfArgs),
    /// Test a design of a shop against the incidents of a level, and print its scorecard. The exit status is 0 if the
    /// level is won, and 1 if not.
    #[command(after_help = super::design::choices())]
    Design(DesignArgs),
    /// Run your Python as the node of an assignment, under random faults, until a run fails.
    #[command(after_help = super::check::assignments())]
    Check(CheckArgs),
    /// Replay the submissions of a class, and say which of them solve their task.
    Grade(GradeArgs),
    /// Print a lesson's practice questions, with their answers and reasons.
    Questions(QuestionsArgs),
    /// Read keys from standard input, one per line, and print the owner of each key under a placement
    /// scheme.
    Hash(HashArgs),
    /// Say whether a recorded history is linearizable, sequentially consistent or causally consistent. Show an
    /// order that proves it, or the operations that disprove it.
    Lin(LinArgs),
    /// Describe the script language, with an example of every act.
    #[command(after_help = super::script::language())]
    Script,
    /// Serve the site to this machine, or to a classroom's network, until Ctrl-C.
    Serve(ServeArgs),
}

#[derive(clap::Args, Debug)]
pub(super) struct QuestionsArgs {
    /// A lesson that has the tab Practice. With --export, it may be any lesson, `all`, or an exam's link.
    pub lesson: String,
    /// Only this kind of question, such as `vote`. With --export, `guide` takes the fixed questions.
    #[arg(long)]
    pub kind: Option<String>,
    /// Draw so many different questions, with kinds and cases in turn. By default, all are printed.
    #[arg(long, value_name = "N", value_parser = within::<u16>(1..=1_000))]
    pub count: Option<u16>,
    /// Decides which questions --count and --versions draw. By default, 1.
    #[arg(long, value_name = "N", value_parser = within::<u64>(0..=u64::MAX))]
    pub seed: Option<u64>,
    #[command(flatten)]
    pub exam: super::exam::ExamArgs,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

#[derive(clap::Args, Debug)]
pub(super) struct ServeArgs {
    /// The IP address to listen on. With 0.0.0.0 anyone on the network can open the site, and a QR code is printed.
    #[arg(long, value_name = "ADDRESS", default_value = "127.0.0.1", value_parser = parse_host)]
    pub host: IpAddr,
    /// The port to listen on; 0 takes any free one.
    // Not the port of `cargo xtask serve`: this site's service worker would answer in its place.
    #[arg(long, value_name = "N", default_value_t = 8_000, value_parser = within::<u16>(0..=u64::from(u16::MAX)))]
    pub port: u16,
    /// The folder of a built site. By default, the site that this program carries; if it carries none, the site is
    /// built once from its source, into the user's cache.
    #[arg(long, value_name = "DIR")]
    pub site: Option<PathBuf>,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

#[derive(clap::Args, Debug)]
pub(super) struct LessonsArgs {
    /// List the broken variants instead of the parameters: the property that each violates, and the
    /// shortest run that shows it.
    #[arg(long)]
    pub variants: bool,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

/// What can be chosen before a run starts.
#[derive(clap::Args, Debug)]
pub(super) struct Choices {
    /// The number of servers.
    #[arg(long, value_name = "N")]
    pub nodes: Option<String>,
    /// The name of a broken variant. `fuzz` also applies the settings under which it is expected to
    /// fail. With `all`, `fuzz` tests every variant in turn.
    #[arg(long, value_name = "NAME")]
    pub variant: Option<String>,
    /// A parameter of the lesson. Can be given several times.
    #[arg(long = "param", value_name = "KEY=VALUE")]
    pub params: Vec<String>,
}

#[derive(clap::Args, Debug)]
pub(super) struct RunArgs {
    /// The lesson; `netsplit lessons` lists them.
    pub lesson: String,
    #[command(flatten)]
    pub choices: Choices,
    /// The seed of all random numbers in the run.
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = within::<u64>(0..=u64::MAX))]
    pub seed: u64,
    /// A shared link to replay: a page address that contains `run=...`, or the part after `run=`.
    #[arg(long, value_name = "LINK",
          conflicts_with_all = ["nodes", "variant", "params", "seed", "script"])]
    pub link: Option<String>,
    /// The script to play; `-` reads standard input. `netsplit script` describes the language.
    #[arg(long, value_name = "FILE")]
    pub script: Option<PathBuf>,
    /// How far to run, such as `30s`. By default, to the end of the script or the moment of the link;
    /// without either, 10 s.
    #[arg(long, value_name = "TIME", allow_hyphen_values = true, value_parser = parse_until)]
    pub until: Option<Micros>,
    /// Print all events, one per line, with the numbers by which scripts name messages.
    #[arg(long)]
    pub trace: bool,
    /// Print the clients' requests and answers, one request per line, and whether they are linearizable.
    #[arg(long)]
    pub history: bool,
    /// Print what happened after each fault, in the sentences of the page.
    #[arg(long)]
    pub explain: bool,
    /// Print the run as a script that replays it.
    #[arg(long)]
    pub print_script: bool,
    /// Print only the run, in the format of another tool: csv or json (all events), edn (the client history
    /// for Jepsen and `netsplit lin`), mermaid (a sequence diagram), shiviz (a log with vector clocks; upload
    /// it as a file, do not paste it)
    /// or otlp (spans for Jaeger).
    #[arg(long, value_name = "FORMAT", value_parser = parse_format,
          conflicts_with_all = ["trace", "history", "explain", "print_script", "json"])]
    pub export: Option<Format>,
    /// With `--export edn`: only this key's history, as that of a single register. Knossos's command line needs
    /// this, because it does not read values of the form [KEY VALUE].
    #[arg(long, value_name = "KEY", requires = "export")]
    pub key: Option<String>,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

/// The meaning of the counts, for `netsplit explore --help`.
const COUNTS: &str = "\
The depth is the number of actions on the shortest path to the farthest state found. The initial state has
depth 0. TLC and Stateright count the states on that path, so they report one more.";

#[derive(clap::Args, Debug)]
#[command(after_help = COUNTS)]
pub(super) struct ExploreArgs {
    /// The lesson; or model:two-phase-commit, model:tcommit, model:paxos.
    pub what: String,
    #[command(flatten)]
    pub choices: Choices,
    /// The seed of all random numbers in a lesson's runs; by default 1.
    #[arg(long, value_name = "N", value_parser = within::<u64>(0..=u64::MAX))]
    pub seed: Option<u64>,
    /// Check only this property of a lesson; by default all.
    #[arg(long, value_name = "NAME")]
    pub property: Option<String>,
    /// How many messages may be dropped (lessons); by default 0. Messages that merely never arrive do
    /// not count.
    #[arg(long, value_name = "N", value_parser = within::<u16>(0..=u64::from(u16::MAX)))]
    pub drops: Option<u16>,
    /// How many messages may be duplicated (lessons); by default 0.
    #[arg(long, value_name = "N", value_parser = within::<u16>(0..=u64::from(u16::MAX)))]
    pub duplicates: Option<u16>,
    /// How many times servers may crash (lessons); by default 0.
    #[arg(long, value_name = "N", value_parser = within::<u16>(0..=u64::from(u16::MAX)))]
    pub crashes: Option<u16>,
    /// How many times timers may fire (lessons); by default 2.
    #[arg(long, value_name = "N", value_parser = within::<u16>(0..=u64::from(u16::MAX)))]
    pub timers: Option<u16>,
    /// How many requests users may make (lessons); by default 1.
    #[arg(long, value_name = "N", value_parser = within::<u16>(0..=u64::from(u16::MAX)))]
    pub requests: Option<u16>,
    /// How many times nodes may begin to lie (lessons); by default 0.
    #[arg(long, value_name = "N", value_parser = within::<u16>(0..=u64::from(u16::MAX)))]
    pub lies: Option<u16>,
    /// How many times the servers' disks may lie, lose a write or tear one (lessons); by default 0.
    #[arg(long, value_name = "N", value_parser = within::<u16>(0..=u64::from(u16::MAX)))]
    pub disks: Option<u16>,
    /// The number of resource managers (model:two-phase-commit, model:tcommit); by default 3.
    #[arg(long, value_name = "N", value_parser = within::<u8>(0..=u64::from(u8::MAX)))]
    pub n: Option<u8>,
    /// The number of acceptors (model:paxos); by default 3.
    #[arg(long, value_name = "A", value_parser = within::<u8>(0..=u64::from(u8::MAX)))]
    pub acceptors: Option<u8>,
    /// The number of values (model:paxos); by default 2.
    #[arg(long, value_name = "V", value_parser = within::<u8>(0..=u64::from(u8::MAX)))]
    pub values: Option<u8>,
    /// The number of ballots (model:paxos); by default 2.
    #[arg(long, value_name = "B", value_parser = within::<u8>(0..=u64::from(u8::MAX)))]
    pub ballots: Option<u8>,
    /// Count states that differ only by a renaming as one, if the model or the lesson declares
    /// interchangeable nodes.
    #[arg(long)]
    pub symmetry: bool,
    /// The maximum number of states to keep; for a lesson, by default 1000000.
    #[arg(long, value_name = "N", value_parser = within::<u64>(0..=u64::MAX))]
    pub max_states: Option<u64>,
    /// The memory limit for states, in millions of bytes.
    #[arg(long, value_name = "MB", default_value_t = 2_000, value_parser = within::<u64>(0..=u64::MAX))]
    pub max_mb: u64,
    /// The longest time to search, in seconds.
    #[arg(long, value_name = "S", value_parser = within::<u64>(0..=u64::MAX))]
    pub max_seconds: Option<u64>,
    /// Continue after a violation.
    #[arg(long)]
    pub keep_going: bool,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

#[derive(clap::Args, Debug)]
pub(super) struct MeasureArgs {
    /// The experiment. Without it, all experiments are listed.
    pub experiment: Option<String>,
    /// A parameter of the experiment. Can be given several times.
    #[arg(long = "param", value_name = "KEY=VALUE")]
    pub params: Vec<String>,
    /// The number of trials per point.
    #[arg(long, value_name = "N", value_parser = within::<u32>(1..=u64::from(TRIALS_MAX)))]
    pub trials: Option<u32>,
    /// Stop after about this many seconds, and print the results so far.
    #[arg(long, value_name = "S", value_parser = within::<u64>(0..=u64::MAX))]
    pub max_seconds: Option<u64>,
    /// The seed of all random numbers in all trials.
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = within::<u64>(0..=u64::MAX))]
    pub seed: u64,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

#[derive(clap::Args, Debug)]
pub(super) struct DesignArgs {
    /// The level: 1 to 8, or `open` for every part, no budget and two more incidents.
    #[arg(long, value_name = "LEVEL", default_value = "8")]
    pub level: String,
    /// A client's brief in place of a level: start-up, news, tickets, taxi, bank or market. For a brief of your own,
    /// give what follows `brief-` in the id of its task.
    #[arg(long, value_name = "NAME", conflicts_with = "level")]
    pub brief: Option<String>,
    /// A choice of the design. Can be given several times. The others are as in the starting design.
    #[arg(long = "param", value_name = "KEY=VALUE")]
    pub params: Vec<String>,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

#[derive(clap::Args, Debug)]
pub(super) struct CompareArgs {
    /// The name of a comparison, or the links of two or more runs. Each run uses the settings of its link. The
    /// seed and all acts come from the first link.
    pub what: Vec<String>,
    /// The seed of all random numbers in the runs.
    #[arg(long, value_name = "N", value_parser = within::<u64>(0..=u64::MAX))]
    pub seed: Option<u64>,
    /// How far to run.
    #[arg(long, value_name = "TIME", default_value = "60s", allow_hyphen_values = true, value_parser = parse_until)]
    pub until: Micros,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

#[derive(clap::Args, Debug)]
pub(super) struct CheckArgs {
    /// The assignment, from the list below.
    pub assignment: String,
    /// The program; `-` reads standard input.
    #[arg(required_unless_present = "starter")]
    pub file: Option<PathBuf>,
    /// The range of seeds, including A but not B. Each seed is one run.
    #[arg(long, value_name = "A..B", allow_hyphen_values = true, value_parser = parse_seeds,
          default_value = CHECKED_SEEDS.as_str())]
    pub seeds: Seeds,
    /// Print the program to start from.
    #[arg(long, conflicts_with_all = ["file", "seeds", "trace", "json"])]
    pub starter: bool,
    /// Print every step of the failing run, or else of a run without faults: prints, messages, changes and their lines.
    #[arg(long)]
    pub trace: bool,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

#[derive(clap::Args, Debug)]
pub(super) struct GradeArgs {
    /// What was handed in, as the platform gives it: ZIP files, folders, exported homework, CSV, XLSX, HTML,
    /// mails, text or `.py` files. `-` reads standard input. A list has the columns name, task, link. A task is
    /// `TASK`, `LESSON/TASK`, `workshop/ASSIGNMENT` or its title.
    ///
    /// The result is CSV on standard output: name, task, solved (yes or no), why, steps of the run,
    /// faults used (with counts), hash of the run at the moment that the link shows. A submission that
    /// cannot be graded gets a row with the reason. A file with nothing to grade is named on standard error, and the exit status
    /// is then 2. If it is unclear whose some work is, the marks that depend on it are left out, and the exit status is 2 too.
    #[arg(value_name = "SUBMISSIONS", required = true)]
    pub files: Vec<PathBuf>,
    /// The course's link. It says which tasks count, and whether each student has their own seeds.
    #[arg(long, value_name = "LINK")]
    pub course: Option<String>,
    /// Print marks without a course, although runs have students' own seeds. A copied run then earns its point.
    #[arg(long, conflicts_with = "course")]
    pub ignore_seeds: bool,
    /// Print marks: a row a student, a column a task, a total and notes.
    #[arg(long)]
    pub marks: bool,
    /// Print this gradebook with the totals in one column: Moodle's grading worksheet or another platform's export, as
    /// CSV. The file itself is not changed.
    #[arg(long, value_name = "FILE", requires = "course", conflicts_with = "json")]
    pub into: Option<PathBuf>,
    /// The title or number of the column to fill, where that is not clear.
    #[arg(long, value_name = "COLUMN", requires = "into")]
    pub column: Option<String>,
    /// A list of the class, as CSV, XLSX, ODS or HTML. Its IDs, mail addresses, groups and names are looked for in each
    /// hand-in's path, row or sender. The gradebook of `--into` serves as one too.
    #[arg(long, value_name = "FILE")]
    pub roster: Option<PathBuf>,
    /// The title or number of a table's column of names. Give it twice for first and last name.
    #[arg(long, value_name = "COLUMN")]
    pub name_column: Vec<String>,
    /// The title or number of a table's column of IDs.
    #[arg(long, value_name = "COLUMN")]
    pub id_column: Option<String>,
    /// The grade for solving all tasks, where the gradebook does not say it. With `--marks` it adds the column `grade`.
    #[arg(long, value_name = "GRADE", value_parser = super::marks::parse_maximum)]
    pub max: Option<f64>,
    /// Give points also for runs that the site provides: its solutions, stories and playgrounds.
    #[arg(long)]
    pub count_site_runs: bool,
    /// Give points for runs of which it is unclear whether they are the students' or part of the question.
    #[arg(long)]
    pub count_shared_runs: bool,
    /// Give no points for such runs.
    #[arg(long, conflicts_with = "count_shared_runs")]
    pub ignore_shared_runs: bool,
    /// Give marks although something that could raise them cannot be read, such as a PDF or a damaged link.
    #[arg(long)]
    pub ignore_unread: bool,
    /// Answer a question about a submission, as its message gives the option. `A=B` counts the submission A for the student
    /// B, `A=B:copied` gives it to B without points, and `A=none` says that it is not from this class. An ID by itself counts
    /// all who give it as one student. It may be given several times.
    #[arg(long, value_name = "ANSWER")]
    pub same_student: Vec<String>,
    /// The seeds on which programs are checked, including A but not B.
    #[arg(long, value_name = "A..B", allow_hyphen_values = true, value_parser = parse_seeds,
          default_value = CHECKED_SEEDS.as_str())]
    pub seeds: Seeds,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
    /// Write the result to this file instead of standard output. If there is no result, the file stays as it is.
    #[arg(long, value_name = "FILE")]
    pub output: Option<PathBuf>,
}

/// How the schemes place keys, for `netsplit hash --help`: enough to write them anew.
const SCHEMES: &str = r#"H(text, seed) is XXH64 of the text's bytes; H(text) uses seed 0. The n nodes are numbered from 0 in the
order of the list. That order matters to modulo, jump and maglev. A node's weight w is 1 by default.

  modulo      The owner is node H(key) mod n.
  ring        A node has the points H("NAME-0"), H("NAME-1"), ... The first point at or after H(key) owns
              the key. The ring wraps around after the last point.
  bounded     Like ring, but full nodes are skipped. With m keys and load factor c, a node holds at most
              ceil(c m / n) keys. Keys are placed in input order. The limits are 2000000 keys and 64 MiB.
  rendezvous  The node with the largest h = H(b, H(NAME)) owns the key; b is H(key) as 8 little-endian
              bytes. With unequal weights, the largest -w / ln x wins; x = ((h >> 11) + 1/2) / 2^53.
  jump        Lamping and Veach 2014, figure 1. The input is H(key), or the key if it is a 64-bit number.
  maglev      Eisenbud et al. 2016, section 3.4, with offset = H(NAME, 0) mod M and skip = H(NAME, 1) mod
              (M - 1) + 1. Entry H(key) mod M names the owner. In round r = 0, 1, ..., a node takes a turn
              if floor((r + 1) w / W) > floor(r w / W); W is the largest weight.
  ketama      Like libketama. For r from 0 to L - 1, the MD5 digest of "NAME-r" gives four little-endian
              32-bit points. A key's position is the first such number in its own digest. The first point
              at or after that position owns the key. If nodes share a point, the first name in byte order
              wins. L = floor(f(f(f(w) / f(S)) * 40 * n)); S is the sum of the weights, and f rounds to
              single precision. Equal nodes usually get L = 40, but 61 or 122 of them get 39.

The text output replaces control characters other than tabs with U+FFFD. Use --json for the exact keys."#;

#[derive(clap::Args, Debug)]
#[command(after_help = SCHEMES)]
pub(super) struct HashArgs {
    /// modulo, ring, bounded, rendezvous, jump, maglev or ketama. Keys and names are hashed with XXH64,
    /// or with MD5 for ketama. For jump, a key of decimal digits is taken as that 64-bit number.
    pub scheme: String,
    /// The number of nodes, which are then named 0, 1, ...; or a file with one name per line. `#` begins a comment.
    #[arg(long, value_name = "FILE|N")]
    pub nodes: String,
    /// The number of points per node (ring, bounded); by default 100.
    #[arg(long, value_name = "V", value_parser = within::<u32>(1..=u64::from(u32::MAX)))]
    pub vnodes: Option<u32>,
    /// The maximum load of a node, as a multiple of the mean (bounded); by default 1.25.
    #[arg(long, value_name = "C", value_parser = parse_load_factor)]
    pub load_factor: Option<u32>,
    /// The size of the lookup table, a prime (maglev); by default 65537.
    #[arg(long, value_name = "M", value_parser = within::<u32>(0..=u64::from(u32::MAX)))]
    pub table: Option<u32>,
    /// Use weights: each line of the file is a name and a whole number (rendezvous, maglev, ketama).
    #[arg(long)]
    pub weights: bool,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

/// The forms of histories, for `netsplit lin --help`.
const HISTORIES: &str = r#"A history is a list of events in the order in which they happened. In each event a process (a number or a
name) invokes an operation, or learns how the one that it invoked ended: ok (done), fail (it did not
happen) or info (unknown: it may take effect at any later time, or never). A process does one thing at a
time. After info a numbered client continues under another number. Faults (:nemesis) are only counted.

Jepsen's log, in any layout that it has had; it may contain other lines:
  INFO  jepsen.util - 0 :invoke :write 3
  INFO  jepsen.util - 0 :ok     :write 3
EDN, maps one after another or in a vector; or vectors of process, type, f and value:
  {:process 0, :type :invoke, :f :put, :key "a", :value "x"}
JSON, objects one after another or in an array:
  {"process": 0, "type": "ok", "f": "cas", "value": [1, 2]}
Or one record for each operation, with the times of its call and return as numbers or in ISO 8601:
  {"client": 1, "op": "get", "key": "a", "call": 30, "output": "x", "return": 40}
A warning lists the fields that were not read. If one may decide the verdict, the history is refused
until --field says what it is.

The models, the f that each supports, and the meaning of value:
  register      read (what was read, null for nothing), write, delete
  cas-register  also cas: [FROM, TO]; ok with false means compared, but not set
  kv            get, put, append (text), cas, delete; each key is checked separately. The key is `key`,
                or comes with the value: [KEY, VALUE]. Empty text counts as no value.
  versioned-kv  get, put, with `version` and `err` (OK, ErrVersion, ErrNoKey, ErrMaybe), as in MIT 6.5840
  lock          acquire, release (by its holder); no value
  reentrant-lock, semaphore   the same; --initial says how many permits a semaphore has
  fenced-lock   acquire answers with a token, which is larger than all before it
  queue         enqueue, dequeue (what was taken, null for empty); first in, first out
  unordered-queue   the same in any order. `drain` answers with a list of all that was left
  set           add, remove (or delete), read (the list of its members)
  counter       add, increment, decrement (by value, or by 1), read
  bank          transfer {:from 0, :to 1, :amount 5}, which is refused when there is less;
                read (a map of balances, or their total). --initial gives the first balances
With the other models too, a `key` can say which of several objects is meant.

Knossos takes a read of null as a read whose answer is not known. Here null means that there was nothing.

Exit status: 0 if the history meets the level, 1 if it does not, 2 for invalid usage or input, 3 if the
check gave up at the limit without a result. For several files it is the first of 2, 1, 3 and 0 that any has."#;

#[derive(clap::Args, Debug)]
#[command(after_help = HISTORIES)]
pub(super) struct LinArgs {
    /// The history, or several, each of which gets its own verdict; `-` reads standard input.
    #[arg(required = true, value_name = "FILE")]
    pub files: Vec<PathBuf>,
    /// The kind of object that the clients used.
    #[arg(long, value_enum)]
    pub model: Object,
    /// The consistency model to check. The weaker two take only reads and writes, and judge all keys together.
    #[arg(long, value_enum, value_name = "LEVEL", default_value_t = super::lin::Consistency::Linearizable)]
    pub consistency: super::lin::Consistency,
    /// The most configurations to explore for each key. A configuration is the set of operations that have
    /// taken effect, and the state that they led to.
    #[arg(long, value_name = "N", default_value_t = LIMIT_DEFAULT,
          value_parser = within::<u64>(1..=LIN_LIMIT_MAX))]
    pub limit: u64,
    /// The most memory for the search of one key, in millions of bytes.
    #[arg(long, value_name = "MB", default_value_t = 2_000, value_parser = within::<u64>(1..=u64::MAX))]
    pub max_mb: u64,
    /// The longest time to search, in seconds.
    #[arg(long, value_name = "S", value_parser = within::<u64>(0..=u64::MAX))]
    pub max_seconds: Option<u64>,
    /// The initial value of the object, as EDN; by default it is empty. For a counter it is a
    /// number, for a semaphore the number of its permits, for a bank the balances: {0 10, 1 20}.
    #[arg(long, value_name = "VALUE", allow_hyphen_values = true)]
    pub initial: Option<String>,
    /// Which field is which, as in `--field output=val`; may be repeated. The roles are client, op, key, value,
    /// version, output, status, call, return and ignore. Write a nested field as `reply.val`. `--field 2=delete` says
    /// which operation a number stands for.
    #[arg(long, value_name = "ROLE=NAME")]
    pub field: Vec<String>,
    /// Give only the verdict, and not its proof.
    #[arg(long)]
    pub no_why: bool,
    /// Print a drawing as SVG: a row for each client, with the order or the conflicting operations marked.
    #[arg(long, conflicts_with_all = ["json", "no_why"])]
    pub svg: bool,
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
}

/// The largest number of configurations: they take about 100 bytes each, and more with large states such as banks.
const LIN_LIMIT_MAX: u64 = 1_000_000_000;
