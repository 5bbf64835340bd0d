//! Replays presses that were recorded in a browser, and checks the model's state after each. Lessons run in the
//! editions of the day of the record.
//!
//! Each block of the file has a URL, then rows of `press | tab | step | time | digest | clock | what is open`.

use super::Page;
use crate::lessons::{Opening, find};
use crate::session::{EDITION, Param, ParamError, ParamKind, Params, Session};
use crate::sim::digest_hex;
use crate::ui::model::player::cards;
use crate::ui::model::player::overlays::{Overlay, TrayChoice};

const RECORD: &str = include_str!("../../../../../tests/it/released/presses-a8d50662.txt");

type Open = fn(Params, u64) -> Result<Box<dyn Session>, ParamError>;

/// Each lesson of the record, and the newest edition that it had then.
const EDITIONS: [(&str, i64, Open); 10] = [
    ("cache", 1, open::<0>),
    ("consistent-hashing", 2, open::<1>),
    ("heartbeat", 1, open::<2>),
    ("locks", 2, open::<3>),
    ("paxos", 1, open::<4>),
    ("pbft", 1, open::<5>),
    ("raft", 1, open::<6>),
    ("retry", 2, open::<7>),
    ("transactions", 1, open::<8>),
    ("voting", 1, open::<9>),
];

/// Starts a run of the lesson in this row of [`EDITIONS`], also for a playground, which asks for the newest edition.
/// `Opening::open` cannot capture the row.
fn open<const ROW: usize>(params: Params, seed: u64) -> Result<Box<dyn Session>, ParamError> {
    let (id, edition, _) = EDITIONS[ROW];
    let lesson = find(id).unwrap().opening;
    if params.edition(lesson.params) == edition {
        return (lesson.open)(params, seed);
    }
    (lesson.open)(params.with(lesson.params, EDITION, edition)?, seed)
}

/// The lesson with the edition of the record as its default.
fn lesson_as_recorded(id: &str) -> Option<&'static Opening> {
    let (_, edition, open) = EDITIONS.into_iter().find(|(known, ..)| *known == id)?;
    let lesson = find(id)?.opening;
    let as_recorded = |spec: &'static Param| Param {
        key: spec.key,
        label: spec.label.clone(),
        help: spec.help.clone(),
        kind: match spec.kind {
            ParamKind::Choice(choices) => ParamKind::Choice(choices),
            ParamKind::Range(low, high, unit) => ParamKind::Range(low, high, unit),
            ParamKind::Flag => ParamKind::Flag,
            ParamKind::Span(low, high, unit) => ParamKind::Span(low, high, unit),
            ParamKind::Rule(rules) => ParamKind::Rule(rules),
        },
        default: if spec.key == EDITION { edition } else { spec.default },
    };
    let params = Vec::from_iter(lesson.params.iter().map(as_recorded)).leak();
    Some(Box::leak(Box::new(Opening { open, params, ..*lesson })))
}

/// A row of the record, without its press.
fn observe(page: &Page) -> String {
    let player = page.player();
    let has_menu = matches!(player.overlays.current(), Some(Overlay::Menu(_)));
    let parts = [
        ("menu", has_menu),
        ("dialog", player.overlays.current().is_some() && !has_menu),
        ("tray", player.overlays.is_tray_open()),
        ("message", matches!(player.overlays.tray_choice(), Some(TrayChoice::Messages(..)))),
        ("inspector", player.panels.has_inspector()),
        ("violation", player.snapshot.violation.is_some()),
        ("slide", page.model.presenter.slide().is_some() || cards::has_summary_slide(player)),
        ("presenter", player.panels.is_presenting()),
    ];
    let open = Vec::from_iter(parts.into_iter().filter_map(|(name, is_open)| is_open.then_some(name)));
    let open = if open.is_empty() { "-".to_owned() } else { open.join(" ") };
    let clock = if player.clock.is_running() { "running" } else { player.pause_reason().unwrap_or("paused") };
    let digest = player.snapshot.digest.map_or("-".to_owned(), digest_hex);
    let status = &player.snapshot.status;
    format!("{} | {} | {} | {digest} | {clock} | {open}", player.modes.tab(), status.step, status.now.0)
}

#[test]
fn every_recorded_press_has_its_recorded_result() {
    let mut presses = 0;
    let mut differences = Vec::new();
    for sequence in RECORD.split("\n\n").skip(1) {
        let (address, rows) = sequence.split_once('\n').unwrap();
        let mut page = Page::open_among(address, lesson_as_recorded);
        for (index, row) in rows.lines().enumerate() {
            let (press, recorded) = row.split_once(" | ").unwrap();
            let mut recorded = Vec::from_iter(recorded.split(" | "));
            // For a frame or two after a start, the browser's page still had the digest of the pause.
            if let [.., digest, "running", _] = &mut recorded[..] {
                *digest = "-";
            }
            page.press(press);
            presses += 1;
            if observe(&page) != recorded.join(" | ") {
                differences.push(format!("{address}, row {index}:\n  {row}\n  {press} | {}", observe(&page)));
                break;
            }
        }
    }
    assert!(differences.is_empty(), "{}", differences.join("\n"));
    assert_eq!(presses, 445, "the record must stay as it is");
}
