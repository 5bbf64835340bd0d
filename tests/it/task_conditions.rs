//! The checklist of a task's conditions, which the page updates while the run plays.

use crate::free_play::{act, assert_contains_in_order, open, raft_with_leader, wait};
use kit::entry::living_run;
use netsplit::i18n::Lang;
use netsplit::lessons;
use netsplit::session::Session;
use netsplit::sim::Input;

#[test]
fn a_task_that_lacks_only_time_says_when_it_will_be_solved() {
    let unmet =
        |run: &Session| run.conditions("no-leader", Lang::En).into_iter().filter(|it| !it.is_met).collect::<Vec<_>>();
    assert_contains_in_order(&unmet(&raft_with_leader())[0].words, &["S5"]);
    let mut run = open("raft", &[]);
    act(&mut run, "partition S1,S2 | S3,S4 | S5");
    wait(&mut run, 4_000);
    let [time] = &unmet(&run)[..] else { panic!("{:?}", unmet(&run)) };
    assert_contains_in_order(&time.words, &["4 s of 10 s"]);
    run.advance(time.met_at.expect("only time is missing"), u32::MAX);
    run.step();
    assert!(run.tasks().iter().any(|task| task.id == "no-leader" && task.solved.is_some()));
}

#[test]
fn a_task_that_is_to_show_something_does_not_call_it_broken() {
    let entry = lessons::find("self-healing").expect("the lesson is on the map");
    let settings = [("mode", "reconcile"), ("force", "on")].map(|(name, value)| {
        let param = entry.params.iter().find(|it| it.key == name);
        (name, param.and_then(|it| it.parse(value)).expect(name))
    });
    let conditions = open("self-healing", &settings).conditions("two-run", Lang::En);
    assert_contains_in_order(&conditions[0].words, &["bring this about", "runs twice"]);
}

#[test]
fn requests_in_the_background_are_no_fault_of_the_learner() {
    let mut tried = 0;
    for entry in lessons::all() {
        let mut run = living_run(entry, entry.first_params(), 1, true).expect("it opens");
        wait(&mut run, 6_000);
        run.inject(Input::StopSchedules).expect("it is possible");
        for task in run.tasks() {
            for it in run.conditions(task.id, Lang::En) {
                if it.words.starts_with("no") && (it.words.contains("fault") || it.words.contains("touched")) {
                    tried += 1;
                    assert!(it.is_met, "{}: {}", entry.about.id, it.words);
                }
            }
        }
    }
    assert!(tried >= 2, "{tried}");
}
