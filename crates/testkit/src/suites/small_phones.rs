//! Checks that whatever a card pins is drawn on the screens that a browser's bars leave of a phone.

use super::stage::{resting_board, staging};
use crate::Tested;
use engine::i18n::Lang;
use kit::board::{Board, Fitting, Layout, Staging};
use kit::scene::{Fact, Piece, Point, Subject};
use kit::session::Session;

/// A screen, its stage as `static/page.css` sizes it, and the drawing above a table of logs (`static/logs.css`).
const SCREENS: [(&str, Point, Point); 2] = [
    ("390 by 660", Point { x: 390.0, y: 322.0 }, Point { x: 399.0, y: 270.0 }),
    ("360 by 640", Point { x: 360.0, y: 312.0 }, Point { x: 368.0, y: 270.0 }),
];

/// Describes each subject of this card that is missing or cut off on one of the screens.
pub(super) fn undrawn_pins(entry: &Tested, run: &Session, card: usize) -> Vec<String> {
    let (id, mut flaws) = (run.story()[card].id, Vec::new());
    for lang in Lang::ALL {
        let staging = staging(entry, run, Some(card), lang);
        for (screen, stage, above_logs) in SCREENS {
            let stage = if staging.is_beside_logs { above_logs } else { stage };
            let mut draw = |layout: &Layout| resting_board(entry, run, staging.clone(), layout, lang);
            let board = Fitting::default().draw(&mut Layout::default(), &staging, stage, true, &mut draw);
            flaws
                .extend(undrawn(&staging, &board).iter().map(|flaw| format!("{id}, {screen}, {}: {flaw}", lang.tag())));
        }
    }
    flaws
}

fn undrawn(staging: &Staging, board: &Board) -> Vec<String> {
    let all_flaws = board.flaws();
    let mut flaws = Vec::from_iter(all_flaws.iter().filter(|flaw| flaw.starts_with("pin ")).cloned());
    for pin in staging.card.iter().flat_map(|card| card.pins.iter().flatten()) {
        let Subject::Facts(nodes, id) = pin else { continue };
        for (position, node) in nodes.iter().enumerate() {
            let name = &staging.scene.nodes[node.index()].name;
            let Some(fact) = staging.plates[node.index()].facts.iter().find(|fact| fact.id == *id) else { continue };
            // Of several dots, only the first has a callout.
            if position > 0 && board.figures[node.index()].is_dot {
                continue;
            }
            if !board.draws_fact(*node, id) {
                flaws.push(format!("{name}'s fact {id} is not drawn"));
                continue;
            }
            let is_cut = |text: &&str| {
                all_flaws.contains(&format!("no room for “{text}”"))
                    && !board.figures[node.index()].markup.contains(text)
            };
            flaws.extend(texts(fact).filter(is_cut).map(|text| format!("{name} has no room for “{text}”")));
        }
    }
    flaws
}

fn texts(fact: &Fact) -> impl Iterator<Item = &str> {
    let values = fact.value.iter().filter_map(|piece| match piece {
        Piece::Words(text) | Piece::Good(text) | Piece::Bad(text) | Piece::Chip(text, _) => Some(text.as_str()),
        _ => None,
    });
    values.chain([fact.label])
}
