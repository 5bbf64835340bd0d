//! The page's side of the inspector. Part of the panels chunk.

use super::deadline::Deadline;
use super::panels_chunk::{PANELS, Panels};
use super::{LessonPage, Mode};
use crate::i18n::Lang;
use crate::scene::Vital;
use crate::session::Status;
use crate::sim::Micros;
use crate::ui::browser::chunks::Slot;
use crate::ui::inspector::history::{FAULTS_MAX, OPERATIONS_MAX};
use crate::ui::inspector::logs::StateLogs;
use crate::ui::inspector::{Describe, Props, Queries};
use crate::ui::model::act::{EventQuery, Window};
use crate::ui::model::modes::Event;
use crate::ui::model::route::Route;
use crate::ui::model::run::RunCell;
use yew::prelude::*;

/// The exports of the panels chunk.
pub struct Inside {
    pub panels: &'static Panels,
    pub inspector: fn(&LessonPage, &Status) -> Option<Html>,
    pub adopt: fn(&mut LessonPage, &str),
}

/// Filled by the chunk `panels`.
pub(in crate::ui) static INSIDE_SLOT: Slot<Inside> = Slot::new();

pub static INSIDE: Inside = Inside { panels: &PANELS, inspector: LessonPage::inspected, adopt: LessonPage::adopt };

impl LessonPage {
    fn inspected(&self, status: &Status) -> Option<Html> {
        let (run, shown) = (self.run.as_ref()?, &self.data);
        let queries = self.links.queries.get_or_init(|| queries(run, self.lang()));
        let lesson = run.borrow().about().id;
        let inspector = (PANELS.inspector)(Props {
            lesson,
            run: self.source.begun,
            revision: shown.revision,
            step: status.step,
            now: status.now,
            measured: self.panes.measured,
            nodes: shown.named.clone(),
            down: shown.staging.scene.nodes.iter().filter(|it| it.vital == Vital::Down).map(|it| it.id).collect(),
            properties: shown.properties.clone(),
            branches: shown.branches.clone(),
            why: self.panes.why.clone(),
            reasons: kit::session::reasons(&**run.borrow(), &self.panes.why, self.own_from(), self.lang()),
            queries: queries.clone(),
            on: self.links.act.clone(),
        });
        let context = StateLogs(self.log_table(crate::ui::inspector::logs::Setting::Near));
        Some(html! { <ContextProvider<StateLogs> {context}>{ inspector }</ContextProvider<StateLogs>> })
    }

    /// The step from which on the acts are the reader's.
    fn own_from(&self) -> u32 {
        if self.is_free() { self.modes.shown().authorship.own_from } else { u32::MAX }
    }

    /// Takes up the run of a link as a branch, or opens it when it is another run.
    fn adopt(&mut self, address: &str) {
        let Route::Lesson(route) = Route::parse(address) else {
            return;
        };
        let link = route.run.as_deref().unwrap_or_default();
        self.end_contrast();
        let Some(run) = self.run.clone() else { return };
        self.leave_drive();
        self.pause();
        let story = self.modes.shown().copy_for_story().filter(|_| self.modes.shown().mode == Mode::Story);
        if run.borrow_mut().adopt(link) == Ok(true) {
            self.source.deadline = Deadline::of(&route, run.borrow().as_ref());
            self.change(Event::Adopt(story.map(Box::new)));
            self.set_stops();
            self.refresh();
            self.tell_branch();
            return;
        }
        if let Some(window) = web_sys::window() {
            // Refused only while the page is being left anyway.
            let _ = window.location().set_hash(address);
        }
    }
}

/// The queries that open tabs make on the run.
fn queries(run: &RunCell, lang: Lang) -> Queries {
    let [views, events, space_time, spans, handler, history, link, told, built] = [(); 9].map(|()| run.clone());
    let has_spans = run.borrow().has_spans();
    Queries {
        views: Callback::from(move |()| views.borrow().views(lang)),
        events: Callback::from(move |query: EventQuery| {
            let EventQuery { before, count, node, kinds } = query;
            events.borrow().events(before, count, node, &kinds, lang)
        }),
        space_time: Callback::from(move |window: Window| {
            let Window { from, until, count_max, branch } = window;
            let run = space_time.borrow();
            match branch {
                Some(id) => run.branch_space_time(id, from, until, count_max),
                None => run.space_time(from, until, count_max),
            }
        }),
        spans: has_spans.then(|| {
            Callback::from(move |window: Window| {
                let Window { from, until, count_max, .. } = window;
                spans.borrow().spans(from, until, count_max, lang)
            })
        }),
        handler: Callback::from(move |()| handler.borrow().handler(lang)),
        lines: Callback::from(move |()| {
            let run = built.borrow();
            let lines = run.params().built(run.param_specs());
            let lines = lines.map_or(&[][..], |built| built.rule.lines);
            lines.iter().map(|line| line.variant_name()).collect()
        }),
        link: Callback::from(move |()| link.borrow().link().ok()),
        tell: Callback::from(move |tell: Describe| tell(&**told.borrow(), lang)),
        history: Callback::from(move |()| {
            let run = history.borrow();
            let operations = run.history(OPERATIONS_MAX, lang);
            let since = operations.first().map_or(Micros::ZERO, |o| o.invoked.at);
            let faults = run.faults(since, FAULTS_MAX, lang);
            (operations, faults)
        }),
    }
}
