//! The tests that every lesson passes, and those of this one.
#![cfg(not(target_arch = "wasm32"))]

mod client_timeout;
mod duel;
mod fuzz;
mod limits;
mod logs;
mod paper;
mod plans;
mod practice;

testkit::lesson_tests!(lesson_paxos::ENTRY, lacks {}; history_judge);

#[test]
fn stories_and_solved_tasks_fit_a_phone() {
    testkit::suites::phone::stories_and_solved_tasks_fit_a_phone(&TESTED);
}
