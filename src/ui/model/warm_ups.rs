//! Warm-ups: the tasks that one request solves, without a fault and without timing. They earn a point like any other.

use crate::i18n::Lang;

/// By lesson and task. The test below finds them by trying every request.
const WARM_UPS: &[(&str, &str)] = &[
    ("load-balancing", "break-turns"),
    ("consistent-hashing", "take-in"),
    ("consistent-hashing", "break-modulo"),
    ("consistent-hashing", "break-points"),
    ("tracing", "break-job"),
    ("tracing", "break-decision"),
    ("logs-and-clocks", "break-receive"),
    ("dns-failover", "break-serial"),
    ("counters", "double"),
];

pub fn is_warm_up(lesson: &str, task: &str) -> bool {
    WARM_UPS.contains(&(lesson, task))
}

/// What follows a task's title: nothing, unless it is a warm-up.
pub fn warm_up_suffix(lesson: &str, task: &str, lang: Lang) -> &'static str {
    if is_warm_up(lesson, task) { lang.pick(" (warm-up)", "（热身）") } else { "" }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::lessons::{Entry, all};
    use crate::session::{Session, TaskView, asked_rule};
    use crate::sim::{Input, Micros};
    use crate::ui::model::route::is_level;
    use crate::ui::model::stories::task_params;
    use rayon::prelude::*;

    const STEPS_MAX: u32 = 3_000;
    /// How long each trial waits before its request, and how long all wait after it, in percent of the pace.
    const WAITS_BEFORE: [u64; 4] = [41, 67, 113, 59];
    const WAIT_AFTER: u64 = 500;

    /// Advances a run by a percentage of its *pace*, the time that the system needs to recover from a fault.
    fn play(run: &mut Session, percent_of_pace: u64) {
        run.set_questions(false);
        run.set_violation_stops(false);
        run.advance(run.status().now + Micros(run.pace().0 * percent_of_pace / 100), STEPS_MAX);
    }

    /// Whether one of the offered requests solves the task, in at least half of some runs with different seeds and times.
    fn is_solved_by_one_request(lesson: &Entry, task: &TaskView) -> bool {
        // In this lesson, all requests but the first are really faults, such as a power cut.
        let requests_max = if lesson.about.id == "redundancy" { 1 } else { usize::MAX };
        let solved = (1..).zip(WAITS_BEFORE).filter(|&(seed, wait)| {
            let mut start = (lesson.open)(task_params(lesson, task.params).unwrap(), seed).unwrap();
            play(&mut start, wait);
            start.requests().into_iter().take(requests_max).any(|choice| {
                let mut run = Box::new(start.fork());
                let is_sent = run.inject(Input::Request(choice.node, choice.request)).is_ok();
                play(&mut run, WAIT_AFTER);
                is_sent && run.tasks().iter().any(|it| it.id == task.id && it.solved.is_some())
            })
        });
        solved.count() >= 2
    }

    #[test]
    fn the_warm_ups_are_exactly_the_tasks_that_one_request_solves() {
        let warm_ups_in = |lesson: &'static Entry| {
            let mut tasks = (lesson.open)(lesson.first_params(), 1).unwrap().tasks();
            tasks.retain(|task| {
                asked_rule(task.id).is_none() && !is_level(task.id) && is_solved_by_one_request(lesson, task)
            });
            Vec::from_iter(tasks.iter().map(|task| (lesson.about.id, task.id)))
        };
        let found: Vec<_> = all().par_iter().flat_map(warm_ups_in).collect();
        assert_eq!(found, WARM_UPS);
    }
}
