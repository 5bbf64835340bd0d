//! Tests the model of *Design a system*: its URLs, saved designs, diagram and editor.
//!
//! A design is tested against *incidents*, and each result is a *cell*. A *cure* is the change that a hint suggests. A
//! *brief* is a level with its own budget and targets.

use super::asked::{Asked, with_wording, wording};
use super::drafts::Drafts;
use super::drawing::{COLUMN, plates, wires};
use super::editor::{Editor, Tested, Trend};
use super::part::{Part, chosen};
use crate::homework::briefs::Wording;
use crate::lessons::design::scorecard::{Address, Choice, Choices, Cure, Incident, Level, SEED, Trial};
use crate::ui::model::route::Route;

fn level(number: u8) -> Level {
    Level::numbered(number).unwrap()
}

fn design(words: &str) -> Choices {
    Choices::parse(words).unwrap()
}

fn tested(choices: Choices, incident: Incident) -> Tested {
    Tested { choices, cell: Trial::of(choices, incident, SEED).cell() }
}

/// Tests the editor's design against every incident that has no current result.
fn test(editor: &mut Editor) {
    while let Some(incident) = editor.wanted() {
        editor.take(incident, tested(editor.choices, incident));
    }
}

#[test]
fn an_address_opens_what_it_was_made_of() {
    let other = Drafts("level=1&servers=3".into());
    for level in Level::all().chain(Level::briefs()) {
        for choices in [Choices::default(), level.solution()] {
            let address = Address { cell: Some(level.incidents()[0]), is_watched: true, ..Address::of(level, choices) };
            let hash = address.hash(Some("l=design&v=1"));
            assert!(opens_designer(&hash), "{hash}");
            assert_eq!(Asked::read(hash.split_once('?').unwrap().1).map(|it| other.open(it)), Ok(address));
        }
    }
}

fn opens_designer(hash: &str) -> bool {
    matches!(Route::parse(hash), Route::Designer(_))
}

#[test]
fn only_levels_open_the_designer() {
    let own =
        ["#/design", "#/design/", "#/design。", "#/lesson/design?task=level-2", "#/lesson/design?show=task.level-2"];
    let other =
        ["#/lesson/design", "#/lesson/design?task=one-crash", "#/lesson/raft?task=level-2", "#/designs", "#/design/x"];
    assert_eq!((own.map(opens_designer), other.map(opens_designer)), ([true; 5], [false; 5]));
    assert_eq!(Asked::read("show=task.level-2").unwrap().choices, Some(level(2).solution()));
    assert_eq!(Asked::read("task=level-2&lang=zh-CN").unwrap(), Asked { level: Some(level(2)), ..Asked::default() });
}

#[test]
fn an_address_as_a_chat_or_a_mail_leaves_it_is_the_same() {
    let clean = Asked::read("level=2&servers=2&key=on");
    for query in [
        "level=2&servers=2&key=on).",
        "level=2&amp;servers=2&amp;key=on",
        "key=on&servers=2&",
        "level=2&servers=2&key=on。",
    ] {
        assert_eq!(Asked::read(query), clean, "{query}");
    }
}

#[test]
fn a_damaged_or_impossible_address_names_its_cause() {
    let cases = [
        ("level=12", "no level `12`"),
        ("level=2&servers=9", "`servers` cannot be `9`; it is one of 1, 2, 3, 4"),
        ("level=2&servers=2&ret", "no choice `ret`"),
        ("level=2&checks=dee", "`checks` cannot be `dee`"),
        ("servers=2&servers=3", "`servers` has two different values"),
        ("level=8&failover=on", "`failover=on` needs `standby=async|sync|semi`"),
        ("caches=2", "`caches=2` needs `servers=2|3|4`"),
        ("level=2&standby=sync", "from level 5 on"),
        ("level=2&cell=zone", "level 2 has no incident `zone`"),
        ("brief=bakery", "no brief `bakery`"),
        ("brief=news&cell=rush", "the brief `news` has no incident `rush`"),
        ("brief=news&level=2", "together with a level"),
        ("budget=5&incidents=loss", "from 8 to 60"),
        ("budget=13", "lacks `incidents`"),
        ("budget=13&incidents=loss,flood", "no incident `flood`"),
        ("budget=13&incidents=loss&pages=99.5", "`pages` cannot be `99.5`"),
        ("budget=13&incidents=loss&ms=-200", "`ms` cannot be `-200`"),
        ("budget=13&incidents=loss&budget=14", "two different values"),
        ("budget=13&incidents=loss&title=%E4", "title or the story is damaged"),
        ("task=brief-13-1024-95-95-0-0-any", "incident that is unknown"),
        ("task=brief-5-32-95-95-0-0-any", "from 8 to 60"),
        ("task=brief-13-32-95", "no brief"),
        ("run=2.abc", "run is damaged"),
        ("cell=flood", "no incident `flood`"),
    ];
    for (query, cause) in cases {
        let why = Asked::read(query).unwrap_err();
        assert!(why.en.contains(cause), "{query}: {}", why.en);
    }
    assert!(Asked::read(&"x".repeat(10_000)).unwrap_err().en.len() < 100);
}

#[test]
fn a_design_carries_over_until_a_level_has_its_own() {
    let mut drafts = Drafts("of-a-later-release".into());
    assert_eq!(drafts.open(Asked::default()), Address::of(Level::FIRST, Choices::default()));
    drafts.keep(level(3), design("servers=3"));
    drafts.keep(level(1), design("servers=4"));
    drafts.keep(level(1), design("servers=2"));
    assert_eq!(drafts.0, "level=1&servers=2 level=3&servers=3 of-a-later-release");
    assert_eq!([1, 2, 3, 8].map(|it| drafts.of(level(it)).get(Choice::Servers)), [2, 2, 3, 3]);
    assert!(Level::briefs().all(|brief| drafts.onward(brief) == Choices::default()));
    assert_eq!(drafts.carried_into(level(3)), design("servers=2"));
    assert_eq!(drafts.open(Asked::default()).level, level(1));
}

#[test]
fn the_next_level_keeps_its_own_design_only_if_that_is_newer() {
    let onward = |drafts: &str| Drafts(drafts.into()).onward(level(2)).get(Choice::Servers);
    assert_eq!(onward("level=2&servers=4 level=1&servers=2"), 4);
    assert_eq!(onward("level=1&servers=2 level=2&servers=4"), 2);
}

#[test]
fn a_won_level_whose_design_was_not_kept_has_its_winner_or_else_a_solution() {
    let winner = |won| (won < level(3)).then(|| design("servers=4"));
    let drafts = Drafts("level=1&servers=3".into()).with_won(&[1, 2, 3].map(level), winner);
    assert_eq!(drafts.of(level(2)), design("servers=4"));
    assert_eq!([1, 4].map(|it| drafts.of(level(it))), [design("servers=3"), level(3).solution()]);
}

#[test]
fn removing_a_part_takes_along_what_needed_it() {
    let all = level(8).solution();
    let changes_on_removing = |part: Part| Vec::from_iter(part.removed(level(8), all).unwrap().differences(all));
    assert_eq!(changes_on_removing(Part::Standby), [Choice::Standby, Choice::Failover, Choice::Fencing]);
    assert_eq!(changes_on_removing(Part::Server(1)), [Choice::Servers, Choice::Caches]);
    let start = Choices::default();
    assert_eq!([Part::Server(1), Part::Cache(1), Part::Database].map(|it| it.removed(level(3), start)), [None; 3]);
    assert_eq!(Part::Monitor.bought(start).unwrap_err().other, Choice::Standby);
    assert_eq!(chosen(start, Choice::Fallback, 1).unwrap_err().other, Choice::Payment);
    assert_eq!(chosen(all, Choice::Payment, 0).unwrap().get(Choice::Fallback), 0);
    assert_eq!(Vec::from_iter(Part::Standby.values(Level::OPEN, Choice::Standby)), [1, 2, 3]);
}

#[test]
fn the_drawing_offers_each_choice_of_its_level_and_adds_up_to_the_bill() {
    for level in Level::all().chain(Level::briefs()) {
        let most_expensive = Choice::all().fold(Choices::default(), |all, it| all.with(it, it.values().end - 1));
        for choices in [Choices::default(), level.solution(), level.restricted(most_expensive)] {
            let all = plates(level, choices);
            let bought = all.iter().filter(|it| !it.is_ghost);
            let shared = choices.price(Choice::Payment) + choices.price(Choice::Fallback);
            assert_eq!(bought.map(|it| it.part.price(choices)).sum::<u8>() + shared, choices.coins(), "{choices:?}");
            for (index, one) in all.iter().enumerate() {
                let overlaps =
                    |other: &super::drawing::Plate| other.y == one.y && (other.x - one.x).abs() < COLUMN - 0.1;
                assert!(!all[..index].iter().any(overlaps) && (COLUMN / 2.0..=100.0 - COLUMN / 2.0).contains(&one.x));
                let is_joined = wires(&all, choices).iter().any(|(from, to)| from == one || to == one);
                assert!(is_joined || matches!(one.part, Part::ZoneB | Part::ZoneC), "{one:?}");
                assert!(!one.part.is_new(level) || level != Level::OPEN);
            }
        }
        let full = level.restricted(most_expensive.with(Choice::Standby, 3));
        let all = plates(level, full);
        for choice in Choice::all() {
            let removes = |part: Part| part.removed(level, full).is_some_and(|it| it.get(choice) != full.get(choice));
            let is_offered = all.iter().any(|it| it.part.settings(level).contains(&choice) || removes(it.part));
            assert_eq!(is_offered, choice.level() <= level.number(), "{choice:?} in {level:?}");
        }
    }
}

/// The diagram labels the parts that an incident hits. The counts are in the order of `Incident::ALL`.
#[test]
fn each_incident_strikes_a_drawn_part_or_a_region() {
    let all = plates(Level::OPEN, Level::OPEN.solution());
    let struck = Incident::ALL.map(|incident| all.iter().filter(|it| it.part.is_struck_by(incident)).count());
    assert_eq!(struck, [1, 1, 1, 2, 1, 1, 0, 0, 1, 0]);
}

#[test]
fn a_cure_shows_what_it_fixed_and_what_it_made_worse() {
    let without_retries = level(3).solution().with(Choice::Retries, 0);
    let mut editor = Editor::new(Address::of(level(4), without_retries), false);
    test(&mut editor);
    assert_eq!((editor.passed(), editor.open_cell(), editor.earlier()), (2, Incident::Loss, None));
    editor.change(level(3).solution());
    assert!(editor.is_own() && !editor.is_tested() && editor.latest(Incident::Cache).is_some(), "old figures stay");
    test(&mut editor);
    assert_eq!([Trend::Fixed, Trend::Worse].map(|it| editor.with_trend(it)), [[Incident::Loss], [Incident::Cache]]);
    assert_eq!((editor.open_cell(), editor.left_after(editor.choices)), (Incident::Cache, Some(1)));
    editor.undo();
    test(&mut editor);
    assert_eq!((editor.choices, editor.can_undo(), editor.is_own()), (without_retries, false, false));
    assert_eq!(editor.with_trend(Trend::Better), [Incident::Cache]);
}

#[test]
fn a_needed_step_that_uncovers_the_next_fault_is_not_called_worse() {
    let copied = level(4).solution().with(Choice::Standby, 1);
    let mut editor = Editor::new(Address::of(level(5), copied), false);
    let is_away = |editor: &Editor| editor.fresh(Incident::Database).map(|cell| cell.is_primary_away);
    test(&mut editor);
    assert_eq!(is_away(&editor), Some(true));
    editor.change(copied.with(Choice::Failover, 1));
    test(&mut editor);
    assert_eq!((editor.trend(Incident::Database), is_away(&editor)), (Some(Trend::Mixed), Some(false)));
}

#[test]
fn a_late_result_or_too_dear_a_design_wins_nothing() {
    let (winning, over_budget) = (design("servers=2 checks=deep"), design("servers=3 checks=deep"));
    let mut editor = Editor::new(Address::of(Level::FIRST, winning), true);
    editor.change(Choices::default());
    editor.take(Incident::Server, tested(winning, Incident::Server));
    assert_eq!((editor.wanted(), editor.is_won()), (Some(Incident::Server), false));
    for (choices, is_won) in [(over_budget, false), (winning, true)] {
        editor.change(choices);
        assert!(!editor.is_won(), "it has not been tested");
        test(&mut editor);
        assert_eq!((editor.has_passed_all(), editor.is_won(), editor.address().choices), (true, is_won, choices));
    }
}

#[test]
fn a_hint_names_a_part_that_the_next_solution_changes() {
    let mut before = Choices::default();
    for level in Level::all().filter(|level| *level != Level::OPEN) {
        let (incident, solution) = (*level.incidents().last().unwrap(), level.solution());
        let part = Part::hinted(tested(before, incident).cell.cure(before).unwrap());
        let is_set = part.settings(level).into_iter().any(|choice| before.get(choice) != solution.get(choice));
        assert!(is_set || part.is_for_sale(level, before) && part.is_in(solution), "{level:?}: {part:?}");
        before = solution;
    }
}

#[test]
fn each_cure_has_a_part_that_offers_it_and_a_story_that_exists() {
    for choices in [Choices::default(), design("retries=at-once")] {
        for choice in Choice::all() {
            let cure = Cure { choice, value: choices.get(choice) + 1 };
            let part = Part::hinted(cure);
            let is_sold = part.is_for_sale(Level::OPEN, choices) && part.is_in(choices.with(choice, cure.value));
            assert!(is_sold || part.settings(Level::OPEN).contains(&choice), "{cure:?}: {part:?}");
            let (lesson, story) = cure.story(choices);
            assert!(crate::lessons::story_names(lesson).contains(&story), "{cure:?}: {lesson} has no story {story}");
        }
    }
}

#[test]
fn a_teachers_brief_survives_its_link_and_is_refused_if_that_is_cut_short() {
    let read = |query: &str| Asked::read(query).map(|asked| asked.level);
    let own = read("budget=13&incidents=loss,database,spares&lost=10&ms=2200").unwrap().unwrap();
    assert_eq!(own.brief(), Level::parse_brief("taxi").unwrap().brief());
    assert_eq!(own.task().as_deref(), Some("brief-13-8210-95-95-10-0-2200"));
    let words = Wording { title: "Cabs & co".into(), story: "雨天 course=1 #".into() };
    let query = with_wording(&format!("?{}", own.query()), &words).split_off(1);
    for query in [query.clone(), query.replace(',', "%2C"), query.replace('&', "&amp;"), format!("{query})。")] {
        assert_eq!((read(&query), wording(&query)), (Ok(Some(own)), Ok(words.clone())), "{query}");
    }
    for end in "title=C".len()..query.len() {
        assert!(read(&query[..end]).is_err(), "{}", &query[..end]);
    }
    assert_eq!(read(&format!("task={}", own.task().unwrap())), Ok(Some(own)));
    assert!(own.has_known_winner() && !read("budget=8&incidents=server").unwrap().unwrap().has_known_winner());
    assert!(read("write=1").is_ok() && Asked::read("write=1").unwrap().is_writing);
}

#[test]
fn a_long_brief_is_packed_into_its_address() {
    use super::asked::{with_wording, wording};
    let words = crate::homework::briefs::Wording { title: "银行".to_owned(), story: "一笔也不能丢".repeat(50) };
    let hash = with_wording("?incidents=loss&budget=12", &words);
    assert!(hash.len() < 300, "{hash}");
    assert_eq!(wording(&hash[1..]), Ok(words));
    assert_eq!(Asked::read(&hash[1..]), Asked::read("incidents=loss&budget=12"));
}
