//! What `netsplit lin` shows besides its verdict: hints and the SVG drawing. Also why a step is refused when a user
//! orders the operations by hand.

use super::{check, lin, made, refused, sequence};
use crate::common::cli::{assert_refused, text};
use netsplit::histories::{LinModel, Recording};
use netsplit::i18n::Lang;

fn printed(model: &str, history: &str, more: &[&str]) -> String {
    text(&lin(&[&["--model", model, "-"], more].concat(), history).stdout).to_owned()
}

fn write_and_read(written: &str, read: &str) -> String {
    sequence(&[("write", written, written), ("read", "nil", read)])
}

#[test]
fn control_characters_count_in_values_and_never_reach_the_terminal() {
    for (one, other) in [("\"\u{1}\"", "\"\u{1b}\""), (":a\u{9b}", ":a\u{1b}")] {
        check("register", &write_and_read(one, one), true);
        check("register", &write_and_read(one, other), false);
        for more in [&[][..], &["--json"], &["--svg"]] {
            let shown = printed("register", &write_and_read(one, other), more);
            assert!(shown.contains("u{1b}"), "{shown}");
            assert!(!shown.replace('\n', "").contains(char::is_control));
        }
    }
}

#[test]
fn an_unknown_operation_is_named_before_its_value() {
    for model in ["lock", "register", "cas-register", "queue", "unordered-queue", "set", "kv"] {
        let history = sequence(&[("try_acquire", "[1 2]", "false")]);
        refused(model, &history, "has no `try_acquire`");
    }
}

#[test]
fn differences_from_knossos_are_noted_where_they_matter() {
    let read = |value| printed("register", &write_and_read("1", value), &[]);
    assert!(read("nil").contains("Knossos treats nil as an unknown answer"));
    assert!(!read("2").contains("Knossos"));
    let held = sequence(&[("acquire", "nil", "nil")]);
    let release = "1 :invoke :release nil\n1 :ok :release nil";
    assert!(printed("lock", &(held.clone() + release), &[]).contains("any process release"));
    for history in [release, &held.repeat(2)] {
        assert!(!printed("lock", history, &[]).contains("Knossos"));
    }
}

#[test]
fn the_drawing_marks_the_witness_or_the_core_in_text() {
    let svg = |read| printed("register", &write_and_read("\"<b>&\"", read), &["--svg"]);
    let good = svg("\"<b>&\"");
    assert!(good.starts_with("<svg ") && good.ends_with("</svg>\n"));
    assert!(good.contains(">1. write \"&lt;b&gt;&amp;\"<"), "{good}");
    assert!(good.contains(">2. read") && !good.contains("<b>") && !good.contains("style"));
    let bad = svg("7");
    assert!(bad.starts_with("<svg ") && bad.contains(">× read -&gt; 7<") && bad.contains(">write"));
    let args = ["--model", "register", "-", "--svg", "--json"];
    assert_refused(&lin(&args, ""), &args, "--svg");
}

#[test]
fn the_drawing_of_a_long_history_is_small_and_has_the_core() {
    let svg = printed("register", &made::stale_read(1_000), &["--svg"]);
    assert!(svg.len() < 20_000 && svg.contains("of 1001 operations"));
    assert_eq!(svg.matches("lanes__core").count(), 2);
    let long = write_and_read(&"x".repeat(100_000), "1");
    assert!(printed("register", &long, &["--svg"]).len() < 2_000);
}

#[test]
fn a_step_by_hand_is_refused_by_real_time_or_by_the_model() {
    let log = "9 :invoke :write 2\n".to_owned() + &write_and_read("1", "2");
    let history = Recording::read(&log, LinModel::Register, None, &mut drop).expect("it is valid");
    let why = |order: &[usize], next| history.objection(order, next, Lang::En).unwrap_or_default();
    assert!(why(&[0], 2).starts_with("Real time rules this out: “write 1”"));
    assert!(why(&[0, 1], 2).ends_with("cannot happen while the value is 1."));
    assert_eq!(why(&[1, 0], 2), "");
    assert!(history.is_complete(&[1, 0, 2]) && !history.is_complete(&[1, 0]));
}
