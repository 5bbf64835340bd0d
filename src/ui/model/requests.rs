//! How requests are offered: to a chosen server, and side by side where they differ only in a number.

use crate::session::{RequestChoice, Session};

/// The clients' requests, each to be sent to the server of this name. None if the lesson's clients choose for themselves.
pub fn addressed_to(run: &Session, server: &str) -> Vec<RequestChoice> {
    // Requests are opaque here, so append the server to a request's text form: `get x at S2`. The lesson
    // supports that if the text parses, and prints back the same.
    let addressed = |choice: RequestChoice| {
        let words = format!("{} at {server}", run.request_words(&choice.request)?);
        let request = run.parse_request(&words).filter(|it| run.request_words(it).as_ref() == Some(&words))?;
        Some(RequestChoice { request, ..choice })
    };
    run.requests().into_iter().filter_map(addressed).collect()
}

/// A label as the words before its last number, that number, and the words after it. The 1 of "S1" is no number.
pub fn around_number(label: &str) -> Option<[&str; 3]> {
    let end = label.rfind(|it: char| it.is_ascii_digit())? + 1;
    let before = label[..end].trim_end_matches(|it: char| it.is_ascii_digit() || it == '.');
    let is_part_of_name = before.ends_with(|it: char| it.is_ascii_alphabetic());
    (!is_part_of_name).then(|| [before, &label[before.len()..end], &label[end..]])
}

#[cfg(all(test, not(feature = "split")))]
mod tests {
    use super::*;

    #[test]
    fn only_rafts_reads_and_writes_can_be_addressed() {
        for (id, expect) in [("raft", &["put x 1 at S2", "put y 1 at S2", "get x at S2"][..]), ("paxos", &[])] {
            let entry = crate::lessons::find(id).unwrap();
            let run = (entry.open)(entry.first_params(), 1).unwrap();
            let offered = addressed_to(&run, "S2").into_iter().filter_map(|it| run.request_words(&it.request));
            assert_eq!(offered.collect::<Vec<_>>(), expect);
            assert_eq!(addressed_to(&run, "C1"), []);
        }
    }

    #[test]
    fn a_label_is_split_at_its_last_number() {
        assert_eq!(around_number("set threshold 15"), Some(["set threshold ", "15", ""]));
        assert_eq!(around_number("让 P1 等 0.5 秒"), Some(["让 P1 等 ", "0.5", " 秒"]));
        assert_eq!((around_number("let S5 join"), around_number("read x")), (None, None));
    }
}
