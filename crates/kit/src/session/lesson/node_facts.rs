//! A builder in which a lesson describes a node once. The node's plate, its rows in the State tab and its `Glance` (a
//! compact summary: shape, colour, role and badge) are all made from it.

use super::declarations::ViewRow;
use crate::scene::{Fact, Glance, Piece, Shape, TimerArc, Tint};

/// What a lesson says of one node: see [`crate::session::Rows::node`].
pub struct NodeFacts {
    /// Whether the rows of the State tab are wanted.
    is_inspected: bool,
    glance: Glance,
    /// The facts for the plate.
    pub(super) shown: Vec<Fact>,
    pub(super) rows: Vec<ViewRow>,
}

impl NodeFacts {
    pub(super) fn new(is_inspected: bool) -> Self {
        let glance = Glance {
            shape: Shape::Circle,
            tint: Tint::NEUTRAL,
            role: String::new(),
            crowned: false,
            badge: String::new(),
            dots: Vec::new(),
            strip: Vec::new(),
            strip_hidden: 0,
            strip_framed: None,
            arc: None,
        };
        Self { is_inspected, glance, shown: Vec::new(), rows: Vec::new() }
    }

    /// The role that it plays now, such as `follower`.
    pub fn role(&mut self, role: impl Into<String>) -> &mut Self {
        self.glance.role = role.into();
        self
    }

    /// The colour of its plate, such as that of its term.
    pub fn tint(&mut self, tint: Tint) -> &mut Self {
        self.glance.tint = tint;
        self
    }

    /// Whether its role is the one that matters most. Its plate then has a filled head and a crown.
    pub fn crowned(&mut self, is_crowned: bool) -> &mut Self {
        self.glance.crowned = is_crowned;
        self
    }

    /// Its outline, where it is one of a crowd without a zone.
    pub fn shape(&mut self, shape: Shape) -> &mut Self {
        self.glance.shape = shape;
        self
    }

    /// The countdown that is drawn as an arc around its icon.
    pub fn timer(&mut self, timer: Option<TimerArc>) -> &mut Self {
        self.glance.arc = timer;
        self
    }

    /// A fact for the plate. The most important comes first, since a plate has room for three at most.
    pub fn show(&mut self, fact: Fact) -> &mut Self {
        self.shown.push(fact);
        self
    }

    /// A fact for the plate that the State tab lists too, under the paper's name for it.
    pub fn show_as(&mut self, name: &'static str, fact: Fact) -> &mut Self {
        if self.is_inspected {
            let (value, durable) = (fact.value_in_words(), fact.durable);
            self.rows.push(ViewRow { name, value, durable });
        }
        self.show(fact)
    }

    /// Variables for the State tab alone. They are worked out only while it is open.
    pub fn inspect<R: IntoIterator<Item = ViewRow>>(&mut self, rows: impl FnOnce() -> R) -> &mut Self {
        if self.is_inspected {
            self.rows.extend(rows());
        }
        self
    }

    pub(super) fn role_or(&self, noun: &str) -> String {
        match self.glance.role.as_str() {
            "" => noun.to_lowercase(),
            role => role.to_owned(),
        }
    }

    /// Summarises the plate: its first text becomes the badge, and its first dots and cells are copied. The facts are
    /// visited in reverse, so that earlier ones overwrite later ones.
    pub(super) fn into_glance(self) -> Glance {
        let mut glance = self.glance;
        for fact in self.shown.into_iter().rev() {
            let line = fact.line();
            if line != fact.label {
                line.trim().clone_into(&mut glance.badge);
            }
            for piece in fact.value {
                match piece {
                    Piece::Dots(dots) => glance.dots = dots,
                    Piece::Cells(cells, before) => (glance.strip, glance.strip_hidden) = (cells, before),
                    _ => {}
                }
            }
        }
        glance
    }
}
