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
const PART: usize = 1_500;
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
    /// Other words are looked for.
    Words(String),
    /// The next part is to be looked through.
    More,
    /// The next hit is wanted: a later one, or an earlier one.
    Go { later: bool },
}

/// A field for words, and the way from hit to hit.
#[derive(Default)]
pub struct Finder {
    words: String,
    /// The hits, latest first.
    hits: Vec<EventRow>,
    /// The hit that is looked at.
    at: Option<EventRow>,
    /// Where to go once all is looked through.
    wanted: Option<bool>,
    /// Before which event the search goes on, and the timer that it goes on with.
    rest: Option<(Option<RecordId>, Timeout)>,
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
            Msg::Words(words) => {
                self.words = words.trim().to_lowercase();
                self.at = None;
                self.begin(ctx, Some(false));
            }
            Msg::More => self.look(ctx),
            Msg::Go { later } if self.revision != ctx.props().revision => {
                // The run has changed since the search, so the hits may no longer exist.
                self.begin(ctx, Some(later));
            }
            Msg::Go { later } => {
                self.wanted = Some(later);
                self.go(ctx);
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let strings = DiagramStrings::of(ctx.props().lang);
        let typed = ctx.link().callback(|event: InputEvent| {
            let field = event.target_dyn_into::<HtmlInputElement>();
            Msg::Words(field.map_or_else(String::new, |field| field.value()))
        });
        let submit = ctx.link().callback(|event: SubmitEvent| {
            event.prevent_default();
            Msg::Go { later: false }
        });
        let go = |name: &'static str, sign, later| {
            let press = ctx.link().callback(move |_: MouseEvent| Msg::Go { later });
            html! {
                <button type="button" class="btn btn--icon" aria-label={name} title={name}
                    disabled={self.hits.is_empty()} onclick={press}>{ icon(sign) }</button>
            }
        };
        html! {
            <form class="finder" role="search" onsubmit={submit}>
                <input type="search" aria-label={strings.find} placeholder={strings.find} oninput={typed} />
                { go(strings.find_earlier, Sign::Backward, false) }
                { go(strings.find_later, Sign::Onward, true) }
                <p class="quiet" role="status">{ self.summary(ctx.props().lang) }</p>
            </form>
        }
    }
}

impl Finder {
    /// Restarts the search from scratch.
    fn begin(&mut self, ctx: &Context<Self>, wanted: Option<bool>) {
        self.hits.clear();
        self.rest = None;
        self.revision = ctx.props().revision;
        self.wanted = wanted;
        match self.words.is_empty() {
            true => ctx.props().on.emit(None),
            false => self.go_on(ctx, None),
        }
    }

    fn go_on(&mut self, ctx: &Context<Self>, before: Option<RecordId>) {
        let link = ctx.link().clone();
        let timer = Timeout::new(0, move || link.send_message(Msg::More));
        self.rest = Some((before, timer));
    }

    /// Looks through the next part.
    fn look(&mut self, ctx: &Context<Self>) {
        let Some((before, _)) = self.rest.take() else {
            return;
        };
        let rows = ctx.props().events.emit(EventQuery { before, count: PART, node: None, kinds: Vec::new() });
        let last = rows.last().map(|row| row.id).filter(|_| rows.len() == PART);
        let is_hit = |row: &EventRow| row.words.to_lowercase().contains(&self.words);
        self.hits.extend(rows.into_iter().filter(is_hit));
        self.hits.truncate(HITS_MAX);
        match last {
            Some(last) if self.hits.len() < HITS_MAX => self.go_on(ctx, Some(last)),
            _ => self.go(ctx),
        }
    }

    /// Goes to the hit that is wanted, round the ends.
    fn go(&mut self, ctx: &Context<Self>) {
        let Some(later) = self.wanted.take() else {
            return;
        };
        let here = self.at.as_ref().map(|row| row.id);
        let next = match (here, later) {
            (None, _) => None,
            (Some(here), true) => self.hits.iter().rev().find(|row| row.id > here),
            (Some(here), false) => self.hits.iter().find(|row| row.id < here),
        };
        let round = if later { self.hits.last() } else { self.hits.first() };
        self.at = next.or(round).cloned();
        ctx.props().on.emit(self.at.as_ref().map(|row| (row.id, row.at)));
    }

    /// A summary of the search results.
    fn summary(&self, lang: Lang) -> String {
        let strings = DiagramStrings::of(lang);
        if self.words.is_empty() {
            return String::new();
        }
        if self.rest.is_some() {
            return strings.find_on.to_owned();
        }
        let Some(at) = &self.at else {
            return strings.find_none.to_owned();
        };
        let place = self.hits.iter().rev().position(|row| row.id == at.id);
        let (place, count) = (place.map_or(0, |place| place + 1), self.hits.len());
        let when = at.at.to_string();
        fill(strings.find_at, &[&place.to_string(), &count.to_string(), &when, &at.words])
    }
}
