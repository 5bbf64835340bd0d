//! Text search through past events, with navigation from hit to hit.

use crate::i18n::{Lang, fill};
use crate::session::EventRow;
use crate::sim::{Micros, RecordId};
use crate::strings::DiagramStrings;
use crate::ui::model::queries::EventQuery;
use crate::ui::widgets::icons::{Sign, icon};
use gloo_timers::callback::Timeout;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The number of events to search before yielding to the page.
const BATCH_SIZE: usize = 1_500;
/// The most hits that are kept: the latest.
const HITS_MAX: usize = 999;

/// The properties of [`Finder`].
#[derive(Properties, PartialEq)]
pub struct Props {
    /// The language.
    pub lang: Lang,
    /// Changes whenever the query's result changes.
    pub revision: u32,
    /// Gives rows of the events table.
    pub events: Callback<EventQuery, Vec<EventRow>>,
    /// Called with the selected event and its time, or with `None` when the selection is cleared.
    pub on: Callback<Option<(RecordId, Micros)>>,
}

/// The finder's messages.
pub enum Msg {
    /// The search text has changed.
    Query(String),
    /// Search the next batch of events.
    NextBatch,
    /// The next hit is wanted: a later one, or an earlier one.
    Go { later: bool },
}

/// The search field, with buttons for the previous and the next hit.
#[derive(Default)]
pub struct Finder {
    query: String,
    /// The hits, latest first.
    hits: Vec<EventRow>,
    /// The selected hit.
    at: Option<EventRow>,
    /// The move to make when the search is complete: `true` for a later hit, `false` for an earlier one.
    pending_move: Option<bool>,
    /// During a search: the event before which the next batch lies, and the timer that will search it.
    next_batch: Option<(Option<RecordId>, Timeout)>,
    /// The run's revision when the search started.
    revision: u32,
}

impl Component for Finder {
    type Message = Msg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Query(query) => {
                self.query = query.trim().to_lowercase();
                self.at = None;
                self.restart(ctx, Some(false));
            }
            Msg::NextBatch => self.search_batch(ctx),
            Msg::Go { later } if self.revision != ctx.props().revision => {
                // The run has changed since the search, so the hits may no longer exist.
                self.restart(ctx, Some(later));
            }
            Msg::Go { later } => {
                self.pending_move = Some(later);
                self.select_hit(ctx);
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let strings = DiagramStrings::of(ctx.props().lang);
        let typed = ctx.link().callback(|event: InputEvent| {
            let field = event.target_dyn_into::<HtmlInputElement>();
            Msg::Query(field.map_or_else(String::new, |field| field.value()))
        });
        let submit = ctx.link().callback(|event: SubmitEvent| {
            event.prevent_default();
            Msg::Go { later: false }
        });
        let button = |name: &'static str, sign, later| {
            let press = ctx.link().callback(move |_: MouseEvent| Msg::Go { later });
            html! {
                <button type="button" class="btn btn--icon" aria-label={name} title={name}
                    disabled={self.hits.is_empty()} onclick={press}>{ icon(sign) }</button>
            }
        };
        html! {
            <form class="finder" role="search" onsubmit={submit}>
                <input type="search" aria-label={strings.find} placeholder={strings.find} oninput={typed} />
                { button(strings.find_earlier, Sign::Backward, false) }
                { button(strings.find_later, Sign::Onward, true) }
                <p class="quiet" role="status">{ self.summary(ctx.props().lang) }</p>
            </form>
        }
    }
}

impl Finder {
    /// Restarts the search from scratch.
    fn restart(&mut self, ctx: &Context<Self>, pending_move: Option<bool>) {
        self.hits.clear();
        self.next_batch = None;
        self.revision = ctx.props().revision;
        self.pending_move = pending_move;
        match self.query.is_empty() {
            true => ctx.props().on.emit(None),
            false => self.schedule_batch(ctx, None),
        }
    }

    fn schedule_batch(&mut self, ctx: &Context<Self>, before: Option<RecordId>) {
        let link = ctx.link().clone();
        let timer = Timeout::new(0, move || link.send_message(Msg::NextBatch));
        self.next_batch = Some((before, timer));
    }

    fn search_batch(&mut self, ctx: &Context<Self>) {
        let Some((before, _)) = self.next_batch.take() else {
            return;
        };
        let rows = ctx.props().events.emit(EventQuery { before, count: BATCH_SIZE, node: None, kinds: Vec::new() });
        let last = rows.last().map(|row| row.id).filter(|_| rows.len() == BATCH_SIZE);
        let is_hit = |row: &EventRow| row.words.to_lowercase().contains(&self.query);
        self.hits.extend(rows.into_iter().filter(is_hit));
        self.hits.truncate(HITS_MAX);
        match last {
            Some(last) if self.hits.len() < HITS_MAX => self.schedule_batch(ctx, Some(last)),
            _ => self.select_hit(ctx),
        }
    }

    /// Makes the pending move, wrapping around at either end.
    fn select_hit(&mut self, ctx: &Context<Self>) {
        let Some(later) = self.pending_move.take() else {
            return;
        };
        let here = self.at.as_ref().map(|row| row.id);
        let next = match (here, later) {
            (None, _) => None,
            (Some(here), true) => self.hits.iter().rev().find(|row| row.id > here),
            (Some(here), false) => self.hits.iter().find(|row| row.id < here),
        };
        let wrapped = if later { self.hits.last() } else { self.hits.first() };
        self.at = next.or(wrapped).cloned();
        ctx.props().on.emit(self.at.as_ref().map(|row| (row.id, row.at)));
    }

    /// A summary of the search results.
    fn summary(&self, lang: Lang) -> String {
        let strings = DiagramStrings::of(lang);
        if self.query.is_empty() {
            return String::new();
        }
        if self.next_batch.is_some() {
            return strings.find_on.to_owned();
        }
        let Some(at) = &self.at else {
            return strings.find_none.to_owned();
        };
        let position = self.hits.iter().rev().position(|row| row.id == at.id);
        let (position, count) = (position.map_or(0, |position| position + 1), self.hits.len());
        let when = at.at.to_string();
        fill(strings.find_at, &[&position.to_string(), &count.to_string(), &when, &at.words])
    }
}
