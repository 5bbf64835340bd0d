//! The controls round the stage: the picker and the menu in the bar, and the history strip.

use super::inside::INSIDE_SLOT;
use super::{Ask, LessonPage, Mode, Msg, Words};
use crate::scene::Stretch;
use crate::session::Status;
use crate::sim::Micros;
use crate::strings::{PlayStrings, Strings};
use crate::ui::browser::chunks::{Chunk, Coming, known_id};
use crate::ui::browser::deferred::Deferred;
use crate::ui::browser::site_url::packed_course;
use crate::ui::column::tabs;
use crate::ui::column::tracks::tracks_row_in;
use crate::ui::inspector::chart::Props as Charted;
use crate::ui::model::act::Act;
use crate::ui::model::free_play_act::PlayAct;
use crate::ui::model::modes::READING_TAB;
use crate::ui::stage::timeline::Timeline;
use crate::ui::stage::transport::{Speeds, paces, transport_more};
use crate::ui::widgets::icons::{Sign, icon};
use kit::board::Card;
use yew::prelude::*;

/// The strip reaches back over earlier cards as long as they add no more steps than this.
const STEPS_SEEN_MAX: u32 = 60;
/// Without a card or an act, it shows as much as this many seconds play at the lesson's usual speed.
const STRIP_S: u64 = 16;

impl LessonPage {
    /// Whether the run is the learner's.
    pub(super) fn is_free(&self) -> bool {
        self.modes.shown().mode == Mode::Free
    }

    /// What the lesson's name in the bar opens: its stories, the cards of this one, and on a phone the parts.
    pub(super) fn picker(&self) -> Html {
        let (Some(run), Words::Here(prose)) = (&self.run, self.reading.words) else {
            return Html::default();
        };
        let (lang, ask) = (self.lang(), &self.links.ask);
        let button = |words: AttrValue, what: Ask| {
            html! { <button type="button" class="btn btn--quiet" onclick={ask.reform(move |_| what)}>{ words }</button> }
        };
        let cards = self.data.story.iter().enumerate().map(|(index, step)| {
            let title = prose.title(&format!("story.{}", step.id));
            html! { <li>{ button(title, Ask::Turn(index)) }</li> }
        });
        let parts = tabs(lang).map(|part| button(part.label, Ask::Tab(part.id)));
        html! {
            <>
                <div class="picker__parts">{ for parts }</div>
                { tracks_row_in(self.course.as_deref(), lang, &**run.borrow(), &self.links.act) }
                <ol class="picker__cards" aria-label={Strings::of(lang).story}>{ for cards }</ol>
            </>
        }
    }

    /// The lesson's own part of the bar's menu.
    pub(super) fn more(&self) -> Html {
        let (strings, act) = (self.prefs.strings(), &self.links.act);
        let check = |class: &'static str, on: bool, words: &'static str, what: fn(bool) -> Act| {
            html! {
                <label class={classes!("check", class)}>
                    <input type="checkbox" checked={on} onchange={act.reform(move |_| what(!on))} />
                    <span>{ words }</span>
                </label>
            }
        };
        let (sign, name) = match self.is_playing() {
            true => (Sign::Pause, strings.pause),
            false => (Sign::Play, strings.play),
        };

        html! {
            <>
                { self.add_button("btn btn--quiet") }
                <div class="more__narrow">
                    { self.way_inside("btn btn--quiet", None) }
                    { self.request("btn btn--quiet", None) }
                    <button type="button" class="btn btn--quiet" onclick={act.reform(|_| Act::TogglePlay)}>
                        { icon(sign) }{ name }
                    </button>
                    <div data-stays="">{ self.data.status.as_ref().map(|status| self.steps(status, None)) }</div>
                </div>
                <div class="more__pace">{ self.paces() }</div>
                { transport_more(strings, self.speeds(), act) }
                { check("story__ask", self.story_state.questions, strings.actions().predict_ask, Act::Questions) }
                { check("story__stops", self.story_state.stops, strings.actions().violation_stop, Act::Stops) }
            </>
        }
    }

    /// *Add to my story*, where the stage has a lesson's run. A package has no storage for a story.
    pub(super) fn add_button(&self, class: &'static str) -> Option<Html> {
        known_id(self.run.as_ref()?.borrow().about().id)?;
        (self.modes.tab() != READING_TAB && packed_course().is_none()).then(|| html! {
            <button type="button" {class} data-role="add-moment" onclick={self.links.play.reform(|_| PlayAct::AddToStory)}>
                { icon(Sign::Plus) }{ PlayStrings::of(self.lang()).add_to_story }
            </button>
        })
    }

    pub(super) fn paces(&self) -> Html {
        paces(self.lang(), self.speeds(), &self.links.act, &self.links.play)
    }

    fn speeds(&self) -> Speeds {
        let playback = &self.playback;
        Speeds {
            chosen_milli: (!playback.is_reading).then_some(playback.speed_milli),
            usual_milli: playback.usual_milli,
        }
    }

    /// The history strip, with a lesson's chart or the outcomes of a replay above it.
    pub(super) fn strip(&self, ctx: &Context<Self>, status: &Status) -> Html {
        let (shown, links) = (&self.data, &self.links);
        html! {
            <div class="lesson__strip">
                { self.after_action(ctx, |actions| actions.outcomes) }
                { self.after_action(ctx, |actions| actions.logs) }
                <Deferred>
                    <Timeline status={status.clone()} marks={shown.marks.clone()} branches={shown.branches.clone()}
                        lanes={links.lanes.clone()} revision={shown.revision} actors={shown.actors.clone()}
                        since={self.strip_since(status)} flags={self.free.flags.clone()} chart={self.chart().filter(|_| !self.has_main_chart())} zooms={self.is_free()} on_act={&links.act} />
                </Deferred>
            </div>
        }
    }

    /// Where the strip begins, and its least span: at a card, at the last act, or a little while ago.
    fn strip_since(&self, status: &Status) -> Option<(Micros, Micros)> {
        if self.modes.shown().mode == Mode::Story && self.free.report.is_none() {
            return self.story_since(status).map(|since| (since, Micros::from_ms(4)));
        }
        // At a speed of one thousandth, one real millisecond is one virtual microsecond.
        let second = u64::from(self.playback.usual_milli) * 1_000;
        let lately = Micros((status.now.0 / (4 * second)).saturating_sub(STRIP_S / 4) * 4 * second);
        let marks = &self.data.marks;
        let first = marks.first().map(|mark| mark.at).filter(|at| *at <= status.now && self.links.chart.is_none());
        let since = self.free.report.as_ref().map_or(lately.max(first.unwrap_or_default()), |report| report.at);
        // It stays as it is while the reader looks back.
        (self.is_playing() || !status.in_past).then_some((since, Micros(second)))
    }

    /// Where the strip begins while a card is told: at the card before it, or earlier if little has happened since.
    fn story_since(&self, status: &Status) -> Option<Micros> {
        let card = self.data.staged?;
        let before = self.data.story[..card].iter().filter_map(|step| step.reached);
        let mut starts = before.rev().chain([(0, Micros::ZERO)]);
        let last = starts.next()?;
        let earliest = starts.take_while(|(step, _)| status.step - step <= STEPS_SEEN_MAX).last();
        Some(earliest.unwrap_or(last).1)
    }

    fn has_main_chart(&self) -> bool {
        self.data.staging.card.as_ref().is_some_and(Card::is_about_chart)
    }

    /// What stands beside the stage, if a table of logs or a chart is the point.
    pub(super) fn main_picture(&self) -> Option<Html> {
        self.main_logs().or_else(|| self.main_chart())
    }

    /// The chart of the whole run beside the stage, at a card that is about it.
    fn main_chart(&self) -> Option<Html> {
        let chart = self.chart().filter(|_| self.has_main_chart())?;
        let window = Stretch::fitted(Micros::ZERO, self.data.status.as_ref()?.now, Micros::from_ms(4));
        Some(html! { <div class="main-chart" data-role="chart">{ chart.emit(window) }</div> })
    }

    /// Draws the lesson's chart on a stretch of time.
    fn chart(&self) -> Option<Callback<Stretch, Html>> {
        // For an audience, a card that does not speak of it needs that room for its sentences.
        let is_other = |card: &Card| self.data.staged.is_some() && !card.is_about_chart();
        if self.panes.presenter && self.data.staging.card.as_ref().is_some_and(is_other) {
            return None;
        }
        let (chart, revision, coming) =
            (self.links.chart.clone()?, self.data.revision, panels_coming(&self.links.page));
        let pins = self.data.staging.card.as_ref().map_or_else(Vec::new, Card::chart_pins);
        Some(Callback::from(move |window| match INSIDE_SLOT.get().map(|inside| inside.panels) {
            Some(panels) => (panels.chart)(Charted { chart: chart.clone(), window, revision, pins: pins.clone() }),
            None => coming.clone(),
        }))
    }
}

/// The placeholder shown while a panel loads.
pub(super) fn panels_coming(page: &yew::html::Scope<LessonPage>) -> Html {
    let on_here = page.callback(|()| Msg::Here);
    html! { <Coming chunks={vec![Chunk::Panels]} {on_here} /> }
}
