//! Where a lesson's nodes stand, on a wide stage and on a tall one.

use super::{Area, Point};
use engine::sim::NodeId;

/// How the nodes of a zone fill its [`Spot`].
#[derive(Copy, Clone, PartialEq, Debug)]
#[non_exhaustive]
pub enum Form {
    /// Evenly, from its first corner to its last. A single node stands in the middle.
    Line,
    /// On an ellipse, the first at the top, clockwise.
    Ring,
    /// In rows and columns.
    Grid,
    /// No nodes: this part of the backdrop is fitted into it, and keeps its proportions.
    Backdrop(Area),
    /// No nodes: the clients' history is drawn in it, unless it has no width. See [`crate::session::Picture::HISTORY`].
    History,
}

/// A part of the stage, and the size of the plates in it. Plates shrink by themselves where they would meet.
#[derive(Copy, Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct Spot {
    /// Its first corner. A plate at 0 touches the left or upper edge of the stage, and one at 1 the other edge.
    pub from: Point,
    /// Its last corner.
    pub to: Point,
    /// The width of a plate in CSS pixels; zero for dots.
    pub width_px: f64,
    /// How many facts a plate has room for, at most three.
    pub rows: u8,
    /// Whether a fact has two lines, and larger letters.
    pub large: bool,
    pub(crate) stacked: bool,
}

impl Spot {
    /// Plates with so many facts between two corners: left, top, right, bottom.
    pub const fn new([left, top, right, bottom]: [f64; 4], width_px: f64, rows: u8) -> Self {
        Self {
            from: Point { x: left, y: top },
            to: Point { x: right, y: bottom },
            width_px,
            rows,
            large: false,
            stacked: false,
        }
    }

    /// Dots between two corners, for a crowd; also the place of a backdrop.
    pub const fn dots(corners: [f64; 4]) -> Self {
        Self::new(corners, 0.0, 0)
    }

    /// The same with large plates, for a stage of up to four.
    pub const fn large(self) -> Self {
        Self { large: true, ..self }
    }

    /// The same with each value below its label, so that five plates have room side by side on a phone.
    pub const fn stacked(self) -> Self {
        Self { stacked: true, ..self }
    }
}

/// Nodes that stand together.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct Zone {
    /// The nodes, in order.
    pub nodes: Vec<NodeId>,
    /// How they stand.
    pub form: Form,
    /// Where, on a laptop or a projector: about 1000 by 490 pixels.
    pub wide: Spot,
    /// Where, on a phone: about 390 by 410 pixels.
    pub tall: Spot,
    /// A few words above it, in the reader's language. Dots need them.
    pub caption: &'static str,
    /// Whether its nodes are left out while the story's card does not concern them, as clients are.
    pub aside: bool,
    /// Whether they are also left out of the lesson's opening.
    pub(crate) comes_later: bool,
}

impl Zone {
    /// These nodes in this form, on a wide stage and on a tall one.
    pub fn new(form: Form, nodes: impl IntoIterator<Item = NodeId>, wide: Spot, tall: Spot) -> Self {
        Self { nodes: nodes.into_iter().collect(), form, wide, tall, caption: "", aside: false, comes_later: false }
    }

    /// The same zone under a caption.
    pub fn captioned(self, caption: &'static str) -> Self {
        Self { caption, ..self }
    }

    /// The same zone, as one whose nodes a card may leave out.
    pub fn aside(self) -> Self {
        Self { aside: true, ..self }
    }

    /// The same, and the lesson's opening leaves its nodes out too, unless a message is for them.
    pub fn introduced_later(self) -> Self {
        Self { aside: true, comes_later: true, ..self }
    }
}
