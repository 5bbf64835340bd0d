//! A table's address, and values as people type them.

use super::common::table;
use netsplit::what_if::{Place, Reading, Table};

fn read(query: &str) -> Reading {
    Table::read(table("retry").question, query)
}

/// The value that a field takes from a text.
fn typed(key: &str, text: &str) -> Option<i64> {
    let mut numbers = table("retry").numbers;
    let (spec, _) = numbers.iter().find(|(spec, _)| spec.key == key).unwrap();
    numbers.read(spec, text).ok().map(|()| numbers.get(key))
}

#[test]
fn an_address_holds_what_differs_from_the_defaults() {
    let reading = read("queue=20&busy=60&row=1000,1,200&row=300&cell=2.3&lang=zh-CN");
    assert_eq!((&reading.complaints, reading.cell), (&Vec::new(), Some(Place { row: 1, incident: 2 })));
    assert_eq!(reading.table.hash(reading.cell), "#/what-if/retry?queue=20&row=1000,1,200,0&row=300,3,200,0&cell=2.3");
    assert_eq!(read("").table.hash(None), "#/what-if/retry");
}

#[test]
fn a_time_may_be_typed_with_a_unit_grouped_or_in_full_width() {
    for text in ["1500", " 1500 ", "1,500", "1500ms", "1,500 ms", "1.5 s", "1.5S", "１５００", "１．５秒", "1500 毫秒"]
    {
        assert_eq!(typed("wait_ms", text), Some(1500), "{text}");
    }
    assert_eq!((typed("busy", "70 %"), typed("busy", "７０％")), (Some(70), Some(70)));
}

#[test]
fn what_could_mean_two_things_or_is_out_of_range_is_refused() {
    for text in ["", "0.5", "1.500", "1,5 s", "0,500 s", "15,00", "1 500", "-100", "1e3", "0.1005 s", "61 s", "70 %"] {
        assert_eq!(typed("wait_ms", text), None, "{text}");
    }
    assert_eq!((typed("busy", "0.7"), typed("queue", "20 ms")), (None, None));
}

#[test]
fn punctuation_that_a_chat_stuck_to_the_end_is_dropped() {
    for query in ["queue=20", "row=300,3,1000", "freeze_ms=10%20s", "loss=10%25", "queue=20&cell=2.3"] {
        let plain = read(query);
        assert!(plain.complaints.is_empty() && plain != read(""), "{query}");
        for stuck in [".", ",", ").", "!", "。", "%E3%80%82你看", "，看看"] {
            assert_eq!(read(&format!("{query}{stuck}")), plain, "{query}{stuck}");
        }
    }
    assert_eq!(read("freeze_ms=10%20s").table.numbers.get("freeze_ms"), 10_000);
    assert_eq!(read("row=300，2").table.rows[0].get("attempts"), 2);
}

#[test]
fn what_is_wrong_is_named_with_what_is_shown_instead() {
    let check = |query: &str, expected: &str| {
        let reading = read(query);
        let said: Vec<String> =
            reading.complaints.iter().map(|it| format!("{} {}", it.wrong.en, it.instead.en)).collect();
        assert!(said.len() == 1 && said[0].contains(expected), "{query}: {said:?}");
        assert_eq!((reading.table, reading.cell), (table("retry"), None));
    };
    check("queue=10001", "(queue) takes a whole number from 0 to 10000, and not “10001”. The table uses 200.");
    check("queue=!", "and not “!”");
    check("quue=20", "no number “quue”");
    check("row=300,11", "(attempts) takes a whole number from 1 to 10, and not “11”. That row is left out.");
    check("row=1,000,3", "(timeout_ms) takes");
    check("row=300,3,200,0,0,on,1", "A row is written as timeout_ms,attempts,backoff_ms,budget,hedge_ms,breaker.");
    check("seed=-1", "and not “-1”");
    check("cell=6.1", "no cell “6.1”");
    let crowded = read(&Vec::from_iter((300..600).map(|ms| format!("row={ms}"))).join("&"));
    assert_eq!((crowded.table.rows.len(), crowded.complaints.len()), (6, 1));
}
