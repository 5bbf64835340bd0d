//! The run that plays by itself before the story begins.

use engine::i18n::Lang;
use engine::sim::Micros;

#[test]
fn its_writes_count_upwards_and_its_link_is_short() {
    for again in [false, true] {
        let mut run =
            kit::entry::living_run(&lesson_raft::OPENING, lesson_raft::OPENING.first_params(), 1, again).unwrap();
        // More than ten minutes on the page.
        run.advance(Micros::from_s(20), 100_000);
        let rows = run.events(None, 10_000, None, &[kit::session::EventKind::Client], Lang::En);
        let asked = rows.iter().rev().filter(|row| row.words.starts_with("ask "));
        let value = |words: &str| words.rsplit([' ', '=']).next()?.parse::<u32>().ok();
        let values: Vec<u32> = asked.map(|row| value(&row.words).expect(&row.words)).collect();
        assert!(values.len() > 50, "it goes on: {values:?}");
        assert_eq!(values[..13], Vec::from_iter(1..=13));
        assert!(values.windows(2).all(|two| two[0] != two[1]), "{values:?}");
        let link = run.link().unwrap();
        assert!(link.len() < 300, "{link}");
        let shared = (lesson_raft::OPENING.open_link)(&link).unwrap();
        assert_eq!(shared.digest(), run.digest());
    }
}
