//! A lesson's table of nodes, which takes the place of their plates on a narrow screen.

use super::{Form, Pictogram};

/// Where a column's values come from.
#[derive(Copy, Clone, PartialEq, Debug)]
pub(crate) enum Source {
    Fact(&'static str),
    Variable(&'static str),
    Log,
}

/// A column of a [`NodeTable`]. Its heading is given in English and in Chinese.
#[derive(Copy, Clone, PartialEq, Debug)]
pub struct Column {
    pub(crate) source: Source,
    pub(crate) heading: (&'static str, &'static str),
}

impl Column {
    /// The value of the [`Fact`](super::Fact) with this id. A node without that fact has a dash.
    pub const fn fact(id: &'static str, heading: (&'static str, &'static str)) -> Self {
        Self { source: Source::Fact(id), heading }
    }

    /// The value of the variable with this name in the State tab. If that tab translates the name, the heading must be
    /// the translation.
    pub const fn variable(name: &'static str, heading: (&'static str, &'static str)) -> Self {
        Self { source: Source::Variable(name), heading }
    }

    /// A few entries of the lesson's table of logs, with equal indexes below each other.
    pub const fn log(heading: (&'static str, &'static str)) -> Self {
        Self { source: Source::Log, heading }
    }
}

/// Up to three columns for the nodes that have one pictogram. Other nodes get a row with their plate's facts.
#[derive(Copy, Clone, PartialEq, Debug)]
pub struct NodeTable {
    pub(crate) form: Form,
    pub(crate) of: Pictogram,
    pub(crate) columns: &'static [Column],
}

impl NodeTable {
    /// For nodes that talk to each other. All nodes are drawn in a ring.
    pub const fn ring(of: Pictogram, columns: &'static [Column]) -> Self {
        assert!(columns.len() <= 3, "a phone has room for three columns");
        Self { form: Form::Ring, of, columns }
    }

    /// For nodes that talk only to other kinds. They are drawn in a row, below a row of the others.
    pub const fn row(of: Pictogram, columns: &'static [Column]) -> Self {
        Self { form: Form::Line, ..Self::ring(of, columns) }
    }
}
