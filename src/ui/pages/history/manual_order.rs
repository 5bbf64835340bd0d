//! Lets the reader look for a linearization by hand, by putting a history's operations in order one at a time.

use super::result::drawing;
use crate::histories::{Marks, Recording};
use crate::i18n::{Lang, fill};
use crate::strings::HistoryStrings;
use yew::prelude::*;

/// A change to the order.
#[derive(Copy, Clone)]
pub enum Move {
    Place(usize),
    Undo,
    Restart,
}

/// A short history and the order so far.
pub struct ManualOrder {
    history: Recording,
    order: Vec<usize>,
    /// The operation that was just refused.
    refused: Option<usize>,
}

impl ManualOrder {
    pub fn new(history: Recording) -> Self {
        Self { history, order: Vec::new(), refused: None }
    }

    pub fn make(&mut self, step: Move, lang: Lang) {
        self.refused = None;
        match step {
            Move::Place(next) if self.order.contains(&next) => {}
            Move::Place(next) => match self.history.objection(&self.order, next, lang) {
                Some(_) => self.refused = Some(next),
                None => self.order.push(next),
            },
            Move::Undo => {
                self.order.pop();
            }
            Move::Restart => self.order.clear(),
        }
    }

    pub fn view(&self, on_move: &Callback<Move>, lang: Lang) -> Html {
        let (strings, count) = (HistoryStrings::of(lang), self.history.operations());
        let objection = |next| self.history.objection(&self.order, next, lang);
        let counts = [self.order.len(), count].map(|count| count.to_string());
        let (class, words) = match self.refused.and_then(objection) {
            Some(why) => ("notice notice--bad", why),
            None if self.history.is_complete(&self.order) => ("notice notice--good", strings.complete.to_owned()),
            None => ("notice", fill(strings.placed, &[&counts[0], &counts[1]])),
        };
        let back = |step, label: &str| button(on_move, step, self.order.is_empty(), label.into());
        html! {
            <section aria-labelledby="hand-title" data-role="hand">
                <h2 id="hand-title">{ strings.hand_title }</h2>
                <p>{ strings.hand_help }</p>
                <div class="beside__row checker__steps">
                    { for (0..count).map(|index| self.operation(index, on_move, lang)) }
                </div>
                <p {class} role="status">{ words }</p>
                <div class="beside__row">
                    { back(Move::Undo, strings.undo) }
                    { back(Move::Restart, strings.restart) }
                </div>
                { drawing(self.history.svg(Marks::Tried(&self.order), lang), strings.your_order) }
            </section>
        }
    }

    fn operation(&self, index: usize, on_move: &Callback<Move>, lang: Lang) -> Html {
        let row = self.history.row(index, lang);
        let nth = self.order.iter().position(|it| *it == index);
        let number = nth.map_or_else(String::new, |nth| format!("{}. ", nth + 1));
        let origin = format!("{} · {}", row.client(lang), row.span(lang));
        let label = html! { <>{ number + &row.label() }<small class="quiet">{ origin }</small></> };
        button(on_move, Move::Place(index), nth.is_some(), label)
    }
}

/// A button that stays focusable when it is disabled, so that the keyboard keeps its position.
fn button(on_move: &Callback<Move>, step: Move, is_disabled: bool, label: Html) -> Html {
    html! {
        <button type="button" class="btn" aria-disabled={is_disabled.to_string()} onclick={on_move.reform(move |_| step)}>
            { label }
        </button>
    }
}
