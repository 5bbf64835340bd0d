//! The dock: the way to the tray, the clock's controls, and the ways back.

use super::actions_chunk::ACTIONS_SLOT;
use super::{Ask, LessonPage, Mode};
use crate::checks::Verdict;
use crate::i18n::Text;
use crate::session::Status;
use crate::sim::Input;
use crate::strings::{PlayStrings, Strings};
use crate::ui::browser::chunks::Chunk;
use crate::ui::model::act::Act;
use crate::ui::model::free_play_act::PlayAct;
use crate::ui::model::modes::TASKS_TAB;
use crate::ui::model::standstill::{self, Motion};
use crate::ui::stage::transport::{play_button, steps};
use crate::ui::widgets::icons::{PlaySign, Sign, icon};
use yew::prelude::*;

static AGAIN: Text = Text::new("Show it again", "再看一遍");
static TRAY: Text = Text::new("Break or send", "故障与请求");

impl LessonPage {
    pub(super) fn dock(&self, ctx: &Context<Self>, status: &Status) -> Html {
        let can_repeat = self.modes.shown().mode == Mode::Story && self.story_state.contrast.is_none();
        // A playground may have more to do in a world that has not.
        let next_at = status.next_at.or(self.free.due_at);
        // Where nothing is left to happen, a request is the way on.
        let is_idle = self.is_free() && self.free.playground.is_none() && status.next_at.is_none();
        let request = self.request(if is_idle { "btn btn--primary" } else { "btn" }, Some("request"));
        // A task may need any request, and a shortcut to one would point the wrong way.
        let has_request = !(self.is_guided() || self.panes.tray || self.modes.tab() == TASKS_TAB);
        html! {
            <div class="lesson__controls" onpointerenter={|_: PointerEvent| Chunk::Tools.ahead()}
                onfocusin={|_: FocusEvent| Chunk::Tools.ahead()}>
                { self.tray_button() }
                { ACTIONS_SLOT.get().filter(|_| can_repeat).map(|actions| (actions.again)(self)) }
                { play_button(Strings::of(self.lang()), &Status { next_at, ..status.clone() }, self.is_playing(), &self.links.act) }
                { self.after_action(ctx, |actions| actions.clock) }
                <span class="lesson__gap" />
                { request.filter(|_| has_request) }
                { self.after_action(ctx, |actions| actions.ways_back) }
                { self.way_inside("btn", Some("inside")) }
            </div>
        }
    }

    pub(super) fn tray_button(&self) -> Html {
        html! {
            <button type="button" class="btn" data-role="act" aria-keyshortcuts="t" aria-expanded={self.panes.tray.to_string()}
                onclick={self.links.play.reform(|_| PlayAct::Tray)}>
                { icon(Sign::Fault) }<span>{ TRAY.get(self.lang()) }</span>
            </button>
        }
    }

    /// Whether the dock has Skip, Undo and Start again, and leaves the speeds to the bar. A caption has its own buttons.
    fn is_learners_dock(&self, ctx: &Context<Self>) -> bool {
        self.is_free() && ctx.props().host.is_none() && (!self.panes.presenter || self.panes.story)
    }

    pub(super) fn clock(&self, ctx: &Context<Self>) -> Html {
        let Some(status) = &self.data.status else { return Html::default() };
        if !self.is_learners_dock(ctx) {
            return html! { <>{ self.steps(status, None) }{ self.paces() }</> };
        }
        let strings = PlayStrings::of(self.lang());
        let title = if status.at_limit { self.prefs.strings().at_limit } else { strings.skip_hint };
        let skip = html! {
            <button type="button" class="btn btn--quiet" data-role="skip" {title}
                onclick={self.links.play.reform(|_| PlayAct::Skip)}>{ icon(Sign::Next) }<span>{ strings.skip }</span></button>
        };
        self.steps(status, Some(skip))
    }

    pub(super) fn steps(&self, status: &Status, skip: Option<Html>) -> Html {
        let due = Status { next_at: status.next_at.or(self.free.due_at), ..status.clone() };
        let reason = standstill::reason(self.playback.motion, &due, self.data.violation.is_some(), self.lang());
        // After a skip, a task may need nothing but more time.
        let can_go_on = self.playback.motion == Motion::Rests && !self.free.skipped.is_empty() && due.next_at.is_some();
        let reason = if can_go_on { Some(PlayStrings::of(self.lang()).act_or_skip) } else { reason };
        steps(self.lang(), status, reason.filter(|_| self.is_free() || self.panes.tray), skip, &self.links.act)
    }

    pub(super) fn ways_back(&self, ctx: &Context<Self>) -> Html {
        html! { if self.is_learners_dock(ctx) { { self.undo_button() }{ self.start_again_button() } } }
    }

    pub(super) fn can_undo(&self) -> bool {
        let free = &self.free;
        let has_acts = free.playground.as_ref().is_some_and(|view| view.has_acts);
        has_acts || !free.skipped.is_empty() || free.report.as_ref().is_some_and(|report| report.is_own)
    }

    pub(super) fn undo_button(&self) -> Html {
        html! {
            <button type="button" class="btn" data-role="undo" aria-keyshortcuts="u" aria-disabled={(!self.can_undo()).to_string()}
                onclick={self.links.play.reform(|_| PlayAct::Undo)}>
                { PlaySign::Undo.icon() }<span>{ PlayStrings::of(self.lang()).undo }</span>
            </button>
        }
    }

    pub(super) fn start_again_button(&self) -> Html {
        let (view, words) = (self.free.playground.as_ref(), PlayStrings::of(self.lang()).start_again);
        let is_over = view.is_some_and(|view| view.next.is_none() && view.is_settled && view.side == 1);
        let onclick = match view {
            Some(_) => self.links.play.reform(|_| PlayAct::Playground),
            None => self.links.act.reform(|_| Act::Rerun),
        };
        html! {
            <button type="button" class={classes!("btn", is_over.then_some("btn--primary"))} data-role="start-again" title={words} {onclick}>
                { icon(Sign::Restart) }<span>{ words }</span>
            </button>
        }
    }

    pub(super) fn again_button(&self) -> Html {
        let (lang, links) = (self.lang(), &self.links);
        html! {
            <button type="button" class="btn" data-role="again" onclick={links.ask.reform(|_| Ask::Again)}>
                { icon(Sign::Restart) }<span>{ AGAIN.get(lang) }</span>
            </button>
        }
    }

    /// The lesson's main request.
    pub(super) fn request(&self, class: &'static str, role: Option<&'static str>) -> Option<Html> {
        let main = self.data.request.as_ref()?;
        let input = Input::Request(main.node, main.request.clone());
        Some(html! {
            <button type="button" {class} data-role={role} onclick={self.links.request.reform(move |_: MouseEvent| input.clone())}>
                { icon(Sign::Onward) }<span class="request">{ main.label.get(self.lang()).to_owned() }</span>
            </button>
        })
    }

    /// The button that opens and closes the inspector. It counts the violated properties.
    pub(super) fn way_inside(&self, class: &'static str, role: Option<&'static str>) -> Html {
        let properties = self.data.properties.iter();
        let violated = properties.filter(|property| matches!(property.verdict, Verdict::Violated(..))).count();
        html! {
            <button type="button" {class} data-role={role} aria-expanded={self.panes.inside.to_string()}
                onclick={self.links.act.reform(|_: MouseEvent| Act::Inside)}
                onpointerenter={|_: PointerEvent| Chunk::Panels.ahead()} onfocus={|_: FocusEvent| Chunk::Panels.ahead()}>
                { icon(Sign::Inside) }
                <span>{ self.prefs.strings().inspector_open }</span>
                if !self.panes.inside && violated > 0 {
                    <span class="tabs__alarm">{ violated }</span>
                }
            </button>
        }
    }
}
