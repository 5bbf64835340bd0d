//! The *Why?* explanation of a double charge names what happened to the reply that the client waited for.

use engine::checks::Verdict;
use engine::i18n::Lang;
use kit::session::Params;
use kit::session::words::{NamesOf, parse, play};

/// The causes of the double charge that these faults bring about without a key, a line each.
fn why(faults: &str, lang: Lang) -> String {
    let opening = &lesson_retry::OPENING;
    let variant = opening.params.iter().find(|param| param.key == "variant");
    let no_key = variant.and_then(|param| param.parse("no-key")).unwrap();
    let params = Params::defaults(opening.params).with(opening.params, "variant", no_key);
    let mut run = (opening.open)(params.unwrap(), 1).unwrap();
    let script = format!("0s latency all fixed 20ms\n10ms request C1 pay 5\n{faults}\n2s end");
    let script = parse(&script, &NamesOf(&run)).unwrap();
    play(&mut run, &script).unwrap();
    let broken = run.properties().into_iter().find_map(|view| match view.verdict {
        Verdict::Violated(mark, _) => Some(mark.record),
        _ => None,
    });
    let broken = broken.expect("the customer is charged twice");
    let rows = run.why(broken, lang);
    assert_eq!(rows.last().map(|row| row.id), Some(broken));
    rows.iter().map(|row| row.words.clone() + "\n").collect()
}

/// Asserts that the explanation contains these phrases, in order.
#[track_caller]
fn check(faults: &str, lang: Lang, in_order: &[&str]) {
    let explanation = why(faults, lang);
    println!("{explanation}");
    let mut rest = explanation.as_str();
    for words in in_order {
        let found = rest.split_once(words);
        rest = found.unwrap_or_else(|| panic!("no `{words}` in its place:\n{explanation}")).1;
    }
}

#[test]
fn a_double_charge_has_the_first_charge_and_the_lost_reply() {
    let cut = "15ms cut S>C1\n200ms heal S>C1";
    let lost = "lost from S to C1 (link cut)";
    check(cut, Lang::En, &["cut S → C1", "charges 5", lost, "timeout of request 1"]);
    check(cut, Lang::Zh, &["切断 S → C1", "扣款 5", "消息丢失", "请求超时 1"]);
}

#[test]
fn a_dropped_reply_is_not_blamed_on_the_reader() {
    let phrases = ["charges 5", "drop message 1", "(dropped)", "timeout of request 1"];
    check("85ms drop 1", Lang::En, &phrases);
}

#[test]
fn a_reply_that_is_kept_waiting_is_told_too() {
    check("85ms hold 1", Lang::En, &["charges 5", "hold message 1", "timeout of request 1"]);
    check("15ms pause S\n900ms resume S", Lang::En, &["pause S", "timeout of request 1"]);
}
