//! Set-up, serve, build and test: the implementation of the README's two commands.
//!
//! `cargo xtask` is an alias for `cargo run --package xtask --`, so the same words work on Linux,
//! macOS and Windows with nothing installed but a Rust toolchain. For the same reason this crate
//! depends on little: it is the first thing that a newcomer's machine compiles.
//!
//! Code map: `args` parses the request, `setup` prepares the machine, and `serve`, `bundle` and `test` do the work.
//! Decisions are made by pure functions with tests alongside (`args`, `budget`, `plan`)
//! and carried out through `run`.

mod args;
mod budget;
mod bundle;
mod chunks;
mod hook;
mod lesson;
mod links;
mod package;
mod pages;
mod plan;
mod policy;
mod progress;
mod run;
mod scripts;
mod serve;
mod setup;
mod site;
mod styles;
mod test;
mod tree;
mod wasm;
mod workshop;

use std::process::ExitCode;

use args::Task;
use tree::Tree;

// Only the example `zip` needs it, and `cargo test` would call it unused.
#[cfg(test)]
use zip as _;

fn main() -> ExitCode {
    let words: Vec<String> = std::env::args().skip(1).collect();
    match args::parse(&words) {
        Ok(Task::Help) => {
            run::tell(args::USAGE.trim_end());
            ExitCode::SUCCESS
        }
        Ok(task) => carry_out(&task),
        Err(problem) => {
            eprintln!("xtask: {problem} (`cargo xtask --help` lists what there is)");
            ExitCode::from(2)
        }
    }
}

/// Runs one task. Failures are reported in one place, so that every task ends the same way.
fn carry_out(task: &Task) -> ExitCode {
    let done = Tree::find().and_then(|tree| match task {
        Task::Help => Ok(()),
        Task::Setup => setup::ready(&tree, &test::needs()),
        Task::Serve { port, release } => serve::serve(&tree, *port, *release),
        Task::Build { public_url } => {
            setup::ready(&tree, setup::TO_BUILD)?;
            bundle::build(&tree, public_url.as_deref()).map(drop)
        }
        Task::Package { public_url } => {
            setup::ready(&tree, setup::TO_BUILD)?;
            bundle::build(&tree, public_url.as_deref())?;
            package::package(&tree)
        }
        Task::Workshop => setup::ready(&tree, &[setup::Need::Workshop]),
        Task::Sweep { only } => args::SWEEPS
            .into_iter()
            .zip([test::sweep, workshop::sweep, lesson::sweep, test::sweep_pages, test::sweep_screen_reader])
            // The screen reader takes over a user's speech, and exists only on Linux, so it must be asked for.
            .filter(|(part, _)| only.map_or(*part != "screen-reader", |only| only == *part))
            .try_for_each(|(_, sweep)| sweep(&tree)),
        Task::Bench => test::bench(&tree),
        Task::Picture => bundle::picture(&tree),
        Task::TrunkHook => hook::complete(&tree),
        Task::TrunkWorkshop => hook::add_workshop(&tree),
        Task::RunWasm { arguments } => test::run_wasm(&tree, arguments),
        Task::NewLesson { name } => lesson::write(&tree, name),
        Task::Record { name } => lesson::record(&tree, name),
        Task::Test { stages, depth } => test::test(&tree, stages, *depth),
    });
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(problem) => {
            // A test run has already reported everything, and its summary line must come last.
            if !problem.is_empty() {
                eprintln!("xtask: {problem}");
            }
            ExitCode::FAILURE
        }
    }
}
