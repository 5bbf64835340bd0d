//! The exports of the chunk `actions`: what answers the reader, and what only their actions bring onto the page.
//!
//! A lesson opens with a run that plays by itself, which needs none of this. So the first load goes without, and the
//! chunk is fetched while the page is being built. Every other way into a lesson waits for it.

use super::opening::{self, Opened};
use super::replay_loader::RunPage;
use super::update::fetch;
use super::{LessonPage, Msg, Props};
use crate::session::{Advance, Session, Status};
use crate::sim::Micros;
use crate::ui::browser::chunks::Slot;
use crate::ui::browser::chunks::{self, Chunk, Coming, over};
use crate::ui::browser::sheet::CARD_STYLE;
use crate::ui::column::conditions::ConditionsQuery;
use crate::ui::column::story::{self, Cards};
use crate::ui::column::{self, Progress};
use crate::ui::model::route::LessonRoute;
use crate::ui::model::run::RunCell;
use crate::ui::stage::gestures::{GESTURES, Gestures};
use crate::ui::stage::terms::Named;
use crate::ui::stage::timeline::{self, Extras};
use kit::board::Staging;
use kit::session::Playable;
use yew::prelude::*;

/// A view of a part of the page.
type View = fn(&LessonPage, &Context<LessonPage>) -> Html;

/// The exports of the chunk.
pub struct Actions {
    pub style: &'static str,
    pub cards: &'static Cards,
    pub progress: &'static Progress,
    pub timeline: &'static Extras,
    pub gestures: &'static Gestures,
    /// The page for an address whose run does not play by itself.
    pub run_page: fn(LessonRoute) -> Html,
    /// Opens such a run.
    pub(super) open: fn(&Props, Option<&str>) -> Opened,
    /// Takes note of where it came from.
    pub(super) note_source: fn(&mut LessonPage, &LessonRoute),
    pub(super) answer: fn(&mut LessonPage, &Context<LessonPage>, Msg),
    pub(super) catch_up: fn(&mut LessonPage),
    /// One frame of a run that is no longer playing by itself; true when play ended.
    pub(super) frame: fn(&mut LessonPage, &Context<LessonPage>, &RunCell, f64) -> bool,
    pub(super) refresh: fn(&mut LessonPage),
    pub(super) move_attention: fn(&mut LessonPage),
    /// Lets the narration work; true when it has something new to show.
    pub(super) narrate: fn(&mut LessonPage) -> bool,
    /// The scene with a card, and with the delays that the reader caused.
    pub(super) staging: fn(&LessonPage, &dyn Session, Micros) -> Staging,
    /// Whether the stage shows this already. Without the chunk it is simply drawn again.
    pub(super) is_staged: fn(&LessonPage, &Staging) -> bool,
    /// What a word under the pointer names on the stage, and the words for a thing under the pointer.
    pub(super) named: fn(&LessonPage) -> Named,
    pub(super) pointed_terms: fn(&LessonPage) -> Option<String>,
    pub(super) conditions: fn(&LessonPage) -> ConditionsQuery,
    pub(super) play_panel: View,
    pub(super) tool_bar: View,
    pub(super) picker: View,
    pub(super) more: View,
    pub(super) heading: View,
    pub(super) outcomes: View,
    pub(super) ways_back: View,
    pub(super) logs: View,
    pub(super) main_picture: View,
    pub(super) overlays: View,
    pub(super) live: View,
    /// What stands in the place of the lesson, of its card column, and over that column, if anything does.
    pub(super) other_page: fn(&LessonPage, &Context<LessonPage>) -> Option<Html>,
    pub(super) other_story: fn(&LessonPage, &Context<LessonPage>) -> Option<Html>,
    pub(super) cover: fn(&LessonPage, &Context<LessonPage>, &Status) -> Option<Html>,
    pub(super) again: fn(&LessonPage) -> Html,
    pub(super) clock: View,
    pub(super) tell_end: fn(&mut LessonPage, Advance),
}

/// Filled by the chunk `actions`.
pub(in crate::ui) static ACTIONS_SLOT: Slot<Actions> = Slot::new();

pub static ACTIONS: Actions = Actions {
    style: CARD_STYLE,
    cards: &story::CARDS,
    progress: &column::PROGRESS,
    timeline: &timeline::EXTRAS,
    gestures: &GESTURES,
    run_page: |route| html! { <RunPage {route} /> },
    open: opening::open_asked,
    note_source: LessonPage::note_source,
    answer: LessonPage::answer,
    catch_up: LessonPage::catch_up,
    frame: LessonPage::steered_frame,
    refresh: LessonPage::refresh_after_actions,
    move_attention: LessonPage::move_attention,
    narrate: |page| {
        let is_done = page.narrate();
        if is_done {
            page.refresh();
        }
        is_done
    },
    staging: LessonPage::staging,
    is_staged: |page, staging| *page.data.staging == *staging,
    named: LessonPage::named,
    pointed_terms: LessonPage::pointed_terms,
    conditions: |page| {
        let (run, lang) = (page.run.clone(), page.lang());
        let query = move |task| run.as_ref().map_or_else(Vec::new, |run| run.borrow().conditions(task, lang));
        page.links.conditions.get_or_init(|| Callback::from(query)).clone()
    },
    play_panel: |page, _| page.play_panel(),
    tool_bar: |page, _| page.tool_bar(),
    picker: |page, _| page.picker(),
    more: |page, _| page.more(),
    heading: LessonPage::heading,
    outcomes: |page, _| page.outcomes().unwrap_or_default(),
    logs: |page, _| page.logs().unwrap_or_default(),
    main_picture: |page, _| page.main_picture().unwrap_or_default(),
    ways_back: LessonPage::ways_back,
    overlays: LessonPage::overlays,
    live: |page, _| page.live_region(),
    other_page: LessonPage::other_page,
    other_story: LessonPage::story_of_sharer,
    cover: LessonPage::cover,
    again: LessonPage::again_button,
    clock: LessonPage::clock,
    tell_end: LessonPage::tell_end,
};

impl LessonPage {
    /// Answers what the reader did, in order, as soon as the chunk is there.
    pub(super) fn answer_waiting(&mut self, ctx: &Context<Self>) {
        if let Some(actions) = ACTIONS_SLOT.get() {
            for msg in core::mem::take(&mut self.waiting) {
                (actions.answer)(self, ctx, msg);
            }
        }
    }

    /// Fetches the chunk before the first action, unless the reader saves data.
    pub(super) fn expect_actions(ctx: &Context<Self>) {
        if !chunks::saves_data() {
            fetch(ctx, Chunk::Actions);
        }
    }

    /// A part that is empty until the reader has acted.
    pub(super) fn after_action(&self, ctx: &Context<Self>, part: fn(&Actions) -> View) -> Html {
        ACTIONS_SLOT.get().map_or_else(Html::default, |actions| part(actions)(self, ctx))
    }

    /// What a dropdown holds. Until the chunk is there, opening the dropdown fetches it.
    pub(super) fn unfolded(&self, ctx: &Context<Self>, part: fn(&Actions) -> View) -> Html {
        ACTIONS_SLOT.get().map_or_else(|| coming(ctx), |actions| part(actions)(self, ctx))
    }

    /// Says that an action waits for the chunk, or that the chunk did not come.
    pub(super) fn waiting_notice(&self, ctx: &Context<Self>) -> Option<Html> {
        let give_up = || ctx.link().callback(|()| Msg::GiveUp);
        (!self.waiting.is_empty()).then(|| over(coming(ctx), self.prefs.strings(), &give_up()))
    }
}

fn coming(ctx: &Context<LessonPage>) -> Html {
    let on_here = ctx.link().callback(|()| Msg::Here);
    html! { <Coming chunks={vec![Chunk::Actions]} {on_here} /> }
}
