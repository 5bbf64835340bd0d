//! Released functions whose arguments are easily confused, and methods that now have plainer names. They are not marked
//! as deprecated, so that a lesson made from a released template still compiles without warnings.

use crate::scene::{Form, Point, Spot, Subject, Tint, Zone};
use crate::session::experiment::{Series, Theory};
use crate::session::story::{Card, Script};
use crate::session::{Prediction, Seen};
use crate::sweep::Formula;
use engine::i18n::{Lang, Text};
use engine::sim::{Micros, NodeId, Protocol, Record, World};

/// Use [`crate::Question`].
pub fn question<P: Protocol>(
    id: &'static str,
    when: fn(&World<P>, &[Record<P>]) -> bool,
    options: fn(&World<P>) -> Vec<Text>,
    decided: fn(&World<P>, &[Record<P>]) -> Option<usize>,
    seconds: u64,
    otherwise: usize,
) -> Prediction<P> {
    Prediction { id, when, options, decided, horizon: Micros::from_s(seconds), otherwise }
}

/// Write a [`Series`] with its fields.
pub fn line(label: Text, tint: u8) -> Series {
    Series { label, tint: Tint(tint) }
}

/// Write a [`Theory`] with its fields.
pub const fn curve(label: Text, tint: u8, series: usize, value: Formula) -> Theory {
    Theory { label, tint: Tint(tint), about: Some(series), value }
}

#[doc(hidden)]
impl Spot {
    /// Use [`Self::on_stage`].
    pub const fn new(corners: [f64; 4], width_px: f64, rows: u8) -> Self {
        Self::dots(corners).box_width_px(width_px).box_rows(rows)
    }

    /// Use [`Self::on_stage`].
    pub const fn dots([left, top, right, bottom]: [f64; 4]) -> Self {
        Self { from: Point { x: left, y: top }, to: Point { x: right, y: bottom }, ..Self::on_stage() }
    }
}

#[doc(hidden)]
impl Zone {
    /// Use [`Self::of`].
    pub fn new(form: Form, nodes: impl IntoIterator<Item = NodeId>, wide: Spot, tall: Spot) -> Self {
        Self::of(form, nodes).on_laptop(wide).on_phone(tall)
    }
}

#[doc(hidden)]
impl<P: Protocol> Card<P> {
    /// Use [`Self::waits_for_message`].
    pub const fn catching(self) -> Self {
        self.waits_for_message()
    }

    /// Use [`Self::fast_forward`].
    pub const fn skimmed(self) -> Self {
        self.fast_forward()
    }

    /// Use [`Self::offer_replay`].
    pub const fn replay(
        self,
        params: &'static [(&'static str, i64)],
        after: Micros,
        outcome: fn(&World<P>, Lang) -> String,
    ) -> Self {
        self.offer_replay(params, outcome).compare_outcomes_after(after)
    }
}

#[doc(hidden)]
impl<P: Protocol> Seen<'_, P> {
    /// Use [`Self::once_card_reached`].
    pub fn at_end(&self, subject: Subject) -> Option<Subject> {
        self.once_card_reached(subject)
    }
}

#[doc(hidden)]
impl<P: Protocol> Script<P> {
    /// Use [`Self::demonstration_only`].
    pub const fn demonstration(self, gives_away: &'static [&'static str], leads_to: &'static [&'static str]) -> Self {
        self.demonstration_only().gives_away_tasks(gives_away).recommends_tasks(leads_to)
    }
}
