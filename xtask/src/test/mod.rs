//! `cargo xtask test`: its stages, the tools that each needs, and which stages run in parallel.

mod beside;
mod browser;
mod counts;
mod lints;
mod named;
mod native;
mod processor;
mod report;
mod tally;
mod turns;

use std::thread::JoinHandle;
use std::time::Instant;

use crate::args::{Depth, Stages};
use crate::setup::{self, Need};
use crate::tree::Tree;
use crate::{bundle, run};
use beside::{Background, End};
pub use browser::{bench, run_wasm, sweep as sweep_pages, sweep_screen_reader};
pub use native::sweep;
use processor::Meter;
use report::{Report, StageResult};
use turns::Turn;

/// A queue of stages. The front runs in parallel with the background, where lane 2 follows lane 1. Lane 0 takes seconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Lane {
    /// Its output is shown as it comes.
    Front,
    /// In the background, by its number. The output is shown when the stage's turn comes.
    Background(usize),
}

/// One step of the run.
#[derive(Clone, Copy)]
struct Stage {
    name: &'static str,
    lane: Lane,
    /// The tools for a full run, and those for a brief run. The latter is `None` if a brief run skips this stage.
    needs: (&'static [Need], Option<&'static [Need]>),
    run: fn(&Tree, &Scope) -> StageResult,
}

/// How much a run of the tests covers.
#[derive(Clone)]
pub struct Scope {
    depth: Depth,
    /// What gets the full numbers, unless `depth` is brief.
    turn: Turn,
    /// The only lesson whose own native tests run, if there is one.
    lesson: Option<String>,
    /// The end of the lane that has half of the cores until then, if there is one.
    busy_lane: Option<End>,
}

const fn always(needs: &'static [Need]) -> (&'static [Need], Option<&'static [Need]>) {
    (needs, Some(needs))
}

/// What comes before every stage.
const SET_UP: &str = "set-up";
/// The stage of the native tests.
const TESTS: &str = "tests";
/// The stage of wasm-bindgen-test.
const IN_BROWSER: &str = "tests in the browser";
/// The last stage.
const END_TO_END: &str = "end to end";

/// Once these are there, the native tests compile while set-up waits for its other downloads. The workshop is among them
/// because it is made with cargo, which would have to wait its turn.
const BEFORE_COMPILING: [Need; 4] = [Need::Wasm, Need::StdSources, Need::Lints, Need::Workshop];

/// The stages that need neither wasm nor a browser.
const FAST: [&str; 3] = ["format", "lints", "tests"];

/// Every stage. The end-to-end tests come last, when nothing compiles any more.
const STAGES: [Stage; 10] = {
    use Need::*;
    [
        Stage { name: "format", lane: Lane::Front, needs: always(&[Lints]), run: lints::format },
        Stage { name: "lints", lane: Lane::Front, needs: always(&[Lints]), run: lints::native },
        Stage { name: TESTS, lane: Lane::Front, needs: always(&[Lints, Workshop]), run: native::tests },
        Stage {
            name: IN_BROWSER,
            lane: Lane::Background(2),
            needs: always(&[Wasm, Chrome, Driver, TestRunner]),
            run: browser::components,
        },
        Stage { name: "lints for wasm", lane: Lane::Background(2), needs: (&[Wasm, Lints], None), run: lints::wasm },
        Stage {
            name: "lints for JavaScript",
            lane: Lane::Background(0),
            needs: always(&[Npm]),
            run: lints::javascript,
        },
        Stage {
            name: "lints for Python",
            lane: Lane::Background(0),
            needs: always(&[PythonLints]),
            run: lints::python,
        },
        Stage { name: "build", lane: Lane::Background(1), needs: (setup::TO_BUILD, None), run: build },
        Stage { name: "WebKit", lane: Lane::Background(1), needs: (&[Npm, WebKit], None), run: browser::webkit },
        Stage {
            name: END_TO_END,
            lane: Lane::Front,
            needs: (&[Npm, Chrome, Shell, Firefox, Workshop], Some(&[Wasm, Npm, Chrome, Trunk, Bindgen, Workshop])),
            run: browser::end_to_end,
        },
    ]
};

impl Stage {
    /// The stages whose work it needs. Those that open the site need its build.
    fn prerequisites(&self) -> &'static [&'static str] {
        match self.name {
            END_TO_END | "WebKit" => &[SET_UP, "build"],
            _ => &[SET_UP],
        }
    }

    /// What it needs; `None` if it is left out.
    fn needs(&self, depth: Depth) -> Option<&'static [Need]> {
        match depth {
            Depth::Brief => self.needs.1,
            Depth::Full | Depth::Strict => Some(self.needs.0),
        }
    }
}

/// All that any stage needs, and so all that any task does.
pub fn needs() -> Vec<Need> {
    needs_of(&STAGES, Depth::Full)
}

fn needs_of(stages: &[Stage], depth: Depth) -> Vec<Need> {
    let stage_needs = |stage: &Stage| stage.needs(depth).unwrap_or(stage.needs.0);
    stages.iter().flat_map(stage_needs).copied().collect()
}

/// Runs the stages, reports how long each took, and ends with the single line `N passed, N failed`.
/// The error is empty because everything has already been reported.
pub fn test(tree: &Tree, wanted: &Stages, depth: Depth) -> Result<(), String> {
    let planned = select_stages(wanted, depth)?;
    let mut scope = match wanted {
        Stages::Lesson(id) => {
            Scope { depth, turn: Turn::of_lesson(tree, id)?, lesson: Some(id.clone()), busy_lane: None }
        }
        _ => Scope { depth, turn: Turn::find(tree, depth)?, lesson: None, busy_lane: None },
    };
    // Only a run that builds the site has about as much to compile in the background as in front.
    let shares_cores = planned.len() > 1 && planned.iter().any(|stage| stage.name == "build");
    let share = &if shares_cores { tree.on_half_the_cores() } else { tree.clone() };
    let (mut report, mut missing_tools, mut compiler) = (Report::new(depth), Vec::new(), None);
    // A single stage has no building to compare with, and a lane's stages are measured by the run that started them.
    let (begun, meter) = (Instant::now(), (planned.len() > 1).then(Meter::start));
    // A run that is stopped for its length has no summary, so the turn is named first too.
    let turn = scope.turn.line().filter(|_| depth != Depth::Brief);
    turn.iter().for_each(|line| run::tell(line));
    report.stage(SET_UP, &[], || {
        let needs = needs_of(&planned, depth);
        if depth == Depth::Strict && planned.len() > 1 {
            let first = Vec::from_iter(needs.iter().copied().filter(|need| BEFORE_COMPILING.contains(need)));
            let begin = |()| compiler = Some(native::compile_ahead(share));
            return setup::ready(tree, &first).map(begin).and_then(|()| setup::ready(share, &needs)).into();
        }
        if planned.len() == 1 {
            return setup::ready(tree, &needs).into();
        }
        missing_tools = setup::ready_as_possible(tree, &needs);
        StageResult::default()
    });
    let stages = runnable(&planned, depth, &missing_tools, &mut report);
    let is_set_up = !report.has_failed();
    let start = |lane, should_run: bool, scope: &Scope| {
        let in_lane = stages.iter().filter(|stage| stage.lane == Lane::Background(lane));
        let names = in_lane.filter(|_| stages.len() > 1 && is_set_up && should_run);
        Background::start(share, names.map(|stage| stage.name).collect(), scope)
    };
    let mut lanes = vec![start(0, true, &scope)?, start(1, true, &scope)?];
    for stage in &stages {
        // Lane 2 starts only after the lints have compiled the native tests, because it holds cargo's lock for minutes.
        if lanes.len() == 2 && !["format", "lints"].contains(&stage.name) {
            scope.busy_lane = Some(lanes[1].end.clone());
            lanes.push(start(2, depth == Depth::Strict || !report.has_failed(), &scope)?);
            scope.busy_lane = Some(lanes[2].end.clone());
        }
        report.stage(stage.name, stage.prerequisites(), || match stage.lane {
            Lane::Background(lane) if stages.len() > 1 => lanes[lane].collect(),
            _ if stage.name == "lints" => (stage.run)(share, &scope),
            _ => (stage.run)(tree, &scope),
        });
    }
    Background::stop(lanes);
    // The background compilation has already ended, unless set-up failed.
    let _ = compiler.map(JoinHandle::join);
    let mut left_out = left_out(&planned, depth);
    left_out.extend((*wanted == Stages::Core).then(|| native::BEYOND_CORE.to_owned()));
    left_out.extend(scope.lesson.as_deref().map(native::beyond_lesson));
    report.remarks.extend(meter.and_then(Meter::finish).into_iter().chain(turn));
    run::tell(&report.summary(begun.elapsed(), &left_out));
    match report.has_failed() {
        true => Err(String::new()),
        false => Ok(()),
    }
}

/// The stages whose tools are all there. The others are reported as left out. Without the native tests, the run fails.
fn runnable(stages: &[Stage], depth: Depth, missing_tools: &[(Need, String)], report: &mut Report) -> Vec<Stage> {
    let mut runnable = stages.to_vec();
    runnable.retain(|stage| {
        let needs = needs_of(&[*stage], depth);
        let why: Vec<&str> = missing_tools.iter().filter(|it| needs.contains(&it.0)).map(|it| &*it.1).collect();
        if !why.is_empty() && stage.name == TESTS {
            report.stage(TESTS, &[], || Err(format!("the native tests cannot run: {}", why.join("; "))).into());
        } else if !why.is_empty() {
            report.leave_out(stage.name, &why);
        }
        why.is_empty()
    });
    runnable
}

fn select_stages(wanted: &Stages, depth: Depth) -> Result<Vec<Stage>, String> {
    let is_wanted = |stage: &Stage| match wanted {
        Stages::All => stage.needs(depth).is_some(),
        Stages::Core => [TESTS, IN_BROWSER].contains(&stage.name),
        Stages::Fast | Stages::Lesson(_) => FAST.contains(&stage.name),
        Stages::Only(name) => stage.name == name,
    };
    let mut stages: Vec<Stage> = STAGES.into_iter().filter(is_wanted).collect();
    if *wanted == Stages::Core {
        stages[0] = Stage { needs: always(&[Need::Lints]), run: native::core_tests, ..stages[0] };
    }
    if let (Stages::Only(name), true) = (wanted, stages.is_empty()) {
        let names = STAGES.map(|stage| format!("`{}`", stage.name));
        return Err(format!("there is no stage `{name}` among {}", names.join(", ")));
    }
    Ok(stages)
}

/// What a run of several stages did not check.
fn left_out(stages: &[Stage], depth: Depth) -> Vec<String> {
    let has = |name: &str| stages.iter().any(|stage| stage.name == name);
    let absent: Vec<&str> = STAGES.iter().map(|stage| stage.name).filter(|name| !has(name)).collect();
    let mut left_out = Vec::new();
    if stages.len() > 1 && !absent.is_empty() {
        left_out.push(format!("the stages {}", absent.join(", ")));
    }
    if depth == Depth::Brief && has("lints") {
        left_out.push("the lints of benchmarks".into());
    }
    if depth == Depth::Brief && has(TESTS) {
        left_out.push("most seeds or cases of each long sweep in which something must hold".into());
    }
    if depth == Depth::Brief && has(END_TO_END) {
        left_out.push("most end-to-end tests, and Firefox".into());
    }
    left_out
}

fn build(tree: &Tree, scope: &Scope) -> StageResult {
    match bundle::build(tree, None) {
        Ok(None) => StageResult::default(),
        Ok(Some(warning)) => StageResult::warned(warning, scope.depth == Depth::Strict),
        Err(problem) => Err(problem).into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(wanted: &Stages) -> Vec<&'static str> {
        let stages = select_stages(wanted, Depth::Full).expect("they are there");
        stages.iter().map(|stage| stage.name).collect()
    }

    #[test]
    fn a_stage_is_chosen_by_its_name() {
        for stage in &STAGES {
            assert_eq!(names(&Stages::Only(stage.name.to_owned())), [stage.name]);
        }
        let problem = select_stages(&Stages::Only("endtoend".into()), Depth::Full).err().unwrap_or_default();
        assert!(problem.contains("`end to end`"), "{problem}");
    }

    #[test]
    fn the_fast_stages_need_neither_wasm_nor_a_browser() {
        assert_eq!(names(&Stages::Fast), FAST);
        let stages = select_stages(&Stages::Fast, Depth::Strict).expect("they are there");
        assert!(needs_of(&stages, Depth::Strict).iter().all(|need| [Need::Lints, Need::Workshop].contains(need)));
    }

    #[test]
    fn a_stage_without_its_tool_is_named_with_the_remedy_and_the_others_run() {
        let (stages, mut report) =
            (select_stages(&Stages::All, Depth::Brief).expect("they are there"), Report::default());
        let run = runnable(&stages, Depth::Brief, &[(Need::Driver, "install chromedriver".into())], &mut report);
        let summary = report.summary(Default::default(), &[]);
        assert_eq!(run.len(), stages.len() - 1);
        assert!(
            summary.contains("  - tests in the browser: install chromedriver") && !report.has_failed(),
            "{summary}"
        );
        assert!(summary.ends_with("another tool: tests in the browser)"), "{summary}");
    }

    #[test]
    fn a_run_without_the_native_tests_fails_and_says_what_to_install() {
        for wanted in [Stages::All, Stages::Fast] {
            let mut report = Report::default();
            let stages = select_stages(&wanted, Depth::Brief).expect("they are there");
            runnable(&stages, Depth::Brief, &[(Need::Workshop, "Install curl".into())], &mut report);
            assert!(report.has_failed() && report.summary(Default::default(), &[]).contains("Install curl"));
        }
    }

    #[test]
    fn the_core_has_both_kinds_of_test_and_needs_no_python() {
        assert_eq!(names(&Stages::Core), [TESTS, IN_BROWSER]);
        let needs = needs_of(&select_stages(&Stages::Core, Depth::Brief).expect("they are there"), Depth::Brief);
        assert_eq!(needs, [Need::Lints, Need::Wasm, Need::Chrome, Need::Driver, Need::TestRunner]);
    }

    #[test]
    fn a_brief_run_names_what_it_leaves_out_and_all_leaves_out_nothing() {
        let said = |depth| left_out(&select_stages(&Stages::All, depth).expect("they are there"), depth).join("; ");
        assert_eq!(said(Depth::Strict), "");
        for part in ["the stages lints for wasm, build, WebKit", "benchmarks", "seeds", "end-to-end"] {
            assert!(said(Depth::Brief).contains(part), "{part}");
        }
    }
}
