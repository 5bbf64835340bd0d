//! A jump of the client's wall clock does not hold its breaker open.

use kit::session::Params;
use kit::session::export::note_values;
use kit::session::words::{NamesOf, parse, play};
use lesson_retry::ENTRY;

#[test]
fn the_breaker_closes_within_ten_seconds_except_in_the_first_edition() {
    for (edition, expect) in [(1, false), (2, true)] {
        let settings = [("ask_every_ms", 300), ("edition", edition)];
        let params = Params::defaults(ENTRY.params).with_each(ENTRY.params, &settings);
        let mut run = (ENTRY.open)(params.unwrap(), 1).unwrap();
        let script = "1s crash 1\n4s restart 1\n4s skew C1 -60s\n10s end";
        let script = parse(script, &NamesOf(&run)).unwrap();
        play(&mut run, &script).unwrap();
        let mut notes = (0..run.record_count()).filter_map(|id| note_values(&run, engine::sim::RecordId(id)));
        assert_eq!(notes.any(|(name, _)| name == "breaker-closed"), expect);
    }
}
