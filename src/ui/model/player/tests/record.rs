//! Replays the presses in `presses.txt`, and compares the model's state after each with the record.
//!
//! Each block of the file has a URL, then rows of `press | tab | step | time | digest | clock | what is open`.

use super::Page;
use crate::sim::digest_hex;
use crate::ui::model::player::cards;
use crate::ui::model::player::overlays::{Overlay, TrayChoice};

const RECORD: &str = include_str!("presses.txt");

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
    let mut blocks = RECORD.split("\n\n");
    let mut found = format!("{}\n", blocks.next().unwrap());
    for block in blocks {
        let (address, rows) = block.split_once('\n').unwrap();
        let mut page = Page::open(address);
        found += &format!("\n{address}\n");
        for row in rows.lines() {
            let (press, _) = row.split_once(" | ").unwrap();
            page.press(press);
            found += &format!("{press} | {}\n", observe(&page));
        }
    }
    if std::env::var_os("NETSPLIT_WRITE").is_some() {
        return std::fs::write("src/ui/model/player/tests/presses.txt", found).unwrap();
    }
    for (line, (found, recorded)) in (1..).zip(found.lines().zip(RECORD.lines())) {
        assert_eq!(found, recorded, "line {line} of presses.txt; NETSPLIT_WRITE=1 records a deliberate change");
    }
}
