//! Fits a drawing to a small phone. A browser's bars leave its stage so low that plates lose rows, and pins find no
//! place. The drawing is then laid out larger than the stage, as little as will do, and the page scales it down.

use super::Board;
use super::layout::{Layout, PHONE_WIDTH};
use super::staging::Staging;
use super::svg::at;
use crate::scene::Point;

/// The stage for which lessons place their zones on a phone. Only a smaller one is fitted.
const USUAL_STAGE: Point = at(390.0, 412.0);
/// How much larger than the stage a drawing is tried, in turn. The last gives a screen of 360 by 640 the usual height.
const ENLARGEMENTS: [f64; 8] = [1.0, 1.05, 1.1, 1.15, 1.2, 1.25, 1.29, 1.33];

/// What a drawing lacks. The first field weighs more.
#[derive(Copy, Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Shortfall {
    /// Pins without a place, and pinned facts without a row. Servers that show no fact at all count as one more.
    subjects: usize,
    /// Texts that are cut off at a card.
    texts: usize,
}

impl Shortfall {
    fn of(board: &Board, staging: &Staging, layout: &Layout) -> Self {
        let has_facts = |index: usize| !staging.plates[index].facts.is_empty() && !board.figures[index].is_dot;
        let servers = staging.servers.iter().filter(|id| has_facts(id.index()));
        let shows_nothing = servers.map(|id| layout.node_box(*id).rows).max() == Some(0);
        let mut shortfall = Self { subjects: shows_nothing.into(), texts: 0 };
        let Some(card) = &staging.card else { return shortfall };
        for (node, plate) in staging.scene.nodes.iter().zip(&staging.plates).filter(|it| has_facts(it.0.id.index())) {
            let pinned_count = plate.facts.iter().filter(|fact| card.points_at(node.id, fact.id)).count();
            shortfall.subjects += pinned_count.saturating_sub(layout.node_box(node.id).rows.into());
        }
        shortfall.subjects += board.room.unplaced_pin_count;
        shortfall.texts = board.room.missing.len();
        shortfall
    }
}

/// The enlargement that a stage has needed so far.
#[derive(Default)]
pub struct Fitting {
    stage: Point,
    factor: f64,
}

impl Fitting {
    /// Lays the nodes out for a stage of this size, and returns what `draw` makes of that.
    ///
    /// The enlargement stays for as long as it will do, so that plates do not jump back and forth. Another is sought
    /// only for a new size, and at a card while the run `is_resting`.
    pub fn draw(
        &mut self,
        layout: &mut Layout,
        staging: &Staging,
        stage: Point,
        is_resting: bool,
        draw: &mut dyn FnMut(&Layout) -> Board,
    ) -> Board {
        let is_phone = stage.x < PHONE_WIDTH && !staging.has_discs(stage.x);
        let is_small = is_phone && (stage.x < USUAL_STAGE.x || stage.y < USUAL_STAGE.y - 1.0);
        let is_new_size = stage != self.stage;
        if is_new_size || !is_small {
            *self = Self { stage, factor: 1.0 };
        }
        let mut draw_at = |factor: f64| {
            layout.update(staging, at(stage.x * factor, stage.y * factor));
            let board = draw(layout);
            (Shortfall::of(&board, staging, layout), board)
        };
        let (mut least, board) = draw_at(self.factor);
        let may_change = is_small && (is_new_size || is_resting && staging.card.is_some());
        if !may_change || least == Shortfall::default() {
            return board;
        }
        for factor in ENLARGEMENTS.into_iter().filter(|factor| stage.x * factor < PHONE_WIDTH) {
            let (shortfall, board) = draw_at(factor);
            if shortfall < least {
                (least, self.factor) = (shortfall, factor);
            }
            if shortfall == Shortfall::default() {
                return board;
            }
        }
        draw_at(self.factor).1
    }
}
