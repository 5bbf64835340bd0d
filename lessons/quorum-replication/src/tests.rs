//! Which scripted runs are linearizable. In the result of `failures`, "history" means that the run is not.

use super::QuorumReplicationLesson as This;
use engine::i18n::Lang;
use kit::session::words::{NamesOf, parse, play};
use kit::session::{Lesson, LinearVerdict, Params, Session, linearity};
use kit::{given, script};
use testkit::failures;

#[test]
fn a_client_reads_new_then_old_unless_reads_repair_first() {
    let run = |settings| failures::<This>(settings, 1, script!("new-then-old.txt"));
    assert_eq!(run(given!["repair" = "off"]), ["history"]);
    assert_eq!(run(given!["repair" = "before"]), [""; 0]);
}

#[test]
fn small_and_sloppy_quorums_miss_answered_writes() {
    assert_eq!(failures::<This>(given!["r" = 1, "w" = 1], 1, script!("stale-read.txt")), ["history"]);
    assert_eq!(failures::<This>(given!["mode" = "sloppy"], 1, script!("stand-in-stale.txt")), ["history"]);
}

#[test]
fn each_key_is_judged_separately() {
    let run = |key| {
        let script = format!(
            "0s cut S1>S3\n0s request C1 y put 1\n100ms request S2 replace\n100ms request C2 {key} get S3\n300ms end"
        );
        failures::<This>(given!["keys" = 2, "variant" = "joins-empty"], 1, &script)
    };
    assert_eq!(run("y"), ["fresh-read", "history"]);
    assert_eq!(run("x"), [""; 0]);
}

#[test]
fn a_read_of_two_values_is_named_as_the_one_that_no_order_explains() {
    let script = "100ms request C1 put 1\n300ms request C2 put 2\n600ms request C1 get\n1s end";
    let run = Session::new::<This>(Params::defaults(This::PARAMS), 1);
    let mut run = run.unwrap().started();
    run.set_questions(false);
    let script = parse(script, &NamesOf(&run)).unwrap();
    play(&mut run, &script).unwrap();
    let judged = linearity::<This>(&run.link().unwrap(), 1_000, Lang::En).unwrap();
    let LinearVerdict::No(failure) = judged.verdict else {
        panic!("{judged:?}");
    };
    assert_eq!(failure.stuck.reply.as_deref(), Some("1, 2"));
    assert_eq!(failure.core, [failure.stuck]);
    assert_eq!(judged.unknown, 0);
}

#[test]
fn a_write_that_shows_up_after_its_timeout_is_linearizable() {
    assert_eq!(failures::<This>(&[], 1, script!("ghost.txt")), [""; 0]);
}
