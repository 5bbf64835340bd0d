//! Replays presses that were recorded in a browser, and checks the model's state after each.
//!
//! Each block of the file has a URL, then rows of `press | tab | step | time | digest | clock | what is open`.

use super::Page;
use crate::sim::digest_hex;
use crate::ui::model::player::cards;
use crate::ui::model::player::overlays::{Overlay, TrayChoice};

const RECORD: &str = include_str!("../../../../../tests/it/released/presses-a8d50662.txt");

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
        let mut page = Page::open(address);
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
