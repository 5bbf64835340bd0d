//! The tab *Play* in a playground. For an audience and in a frame, the same is laid out as a caption. Part of the chunk
//! `actions`.

use super::LessonPage;
use super::playground::{Press, side_label};
use crate::i18n::fill;
use crate::lessons::question;
use crate::strings::PlayStrings;
use crate::ui::model::act::Act;
use crate::ui::model::free_play_act::PlayAct;
use crate::ui::model::stage_tool::StageTool;
use crate::ui::widgets::icons::{Sign, icon};
use kit::session::playground::{Player, PlaygroundView, SuggestionView};
use yew::prelude::*;

impl LessonPage {
    fn on_play(&self, act: PlayAct) -> Callback<MouseEvent> {
        self.links.play.reform(move |_| act)
    }

    /// Whether the learner keeps to a playground's suggestions, so that other controls step back.
    pub(super) fn is_guided(&self) -> bool {
        self.free.tool == StageTool::Look && self.free.playground.as_ref().is_some_and(|view| !view.has_own_acts)
    }

    pub(super) fn playground_panel(&self, is_caption: bool) -> Option<Html> {
        let (view, lang) = (self.free.playground.as_ref()?, self.lang());
        let about = self.run.as_ref()?.borrow().about();
        let is_projected = is_caption && self.panes.presenter;
        let class = classes!(
            "playground",
            if is_caption { "playground--caption" } else { "playground--column" },
            self.is_guided().then_some("playground--guided")
        );
        let report = self.free.report.as_ref();
        let is_told = report.is_some_and(|it| !it.title.is_empty() || !it.consequences.is_empty());
        Some(html! {
            <div {class} data-role="playground" data-begun={view.has_acts.to_string()}>
                <div class="playground__body">
                    if !is_caption { <p class="play__name">{ PlayStrings::of(lang).playground }</p> }
                    <h2 class="playground__question">{ view.question.as_deref().unwrap_or(question(about, lang)) }</h2>
                    if is_projected { { self.next_button(view) } } else { { self.suggestions(view) } }
                    <div class="playground__result">
                        if view.has_acts || view.side == 1 { { self.both_outcomes(view, is_caption) } }
                    </div>
                    <div class="playground__told">
                        if is_told { { self.caused() } } else { <p class="playground__scene">{ &view.scene }</p> }
                        if !is_projected { { self.starter_hint(view) } }
                    </div>
                </div>
                if is_caption && !is_projected { { self.caption_buttons(view) } }
            </div>
        })
    }

    /// An audience sees only what the clicker does next.
    fn next_button(&self, view: &PlaygroundView) -> Option<Html> {
        let strings = PlayStrings::of(self.lang());
        let press = self.next_press()?;
        let role = if matches!(press, Press::Suggestion(_)) { "suggestion" } else { "next-press" };
        let words = match press {
            _ if self.situation().is_animated => strings.skip.to_owned(),
            Press::Suggestion(place) | Press::Optional(place) => view.suggestions[place].label.clone(),
            Press::Outcome(_) => strings.skip.to_owned(),
            Press::OtherSide => fill(strings.same_acts, &[&view.sides[1]]),
            Press::Leave => self.prefs.strings().story_continue.to_owned(),
        };
        Some(html! {
            <div class="playground__try">
                <button type="button" class="btn btn--primary" data-role={role} onclick={self.links.act.reform(|_| Act::Continue)}>
                    <span>{ words }</span>{ icon(Sign::Onward) }
                </button>
            </div>
        })
    }

    fn suggestions(&self, view: &PlaygroundView) -> Html {
        let button = |(place, it)| self.suggestion(place, it, view.starter.or(view.next) == Some(place));
        html! {
            <div class="playground__try" role="group" aria-label={PlayStrings::of(self.lang()).try_it}>
                { for view.suggestions.iter().enumerate().map(button) }
            </div>
        }
    }

    /// Names the press that would start something, while no request has met the learner's last act.
    fn starter_hint(&self, view: &PlaygroundView) -> Option<Html> {
        self.free.report.as_ref().filter(|report| report.request.is_none() && report.consequences.len() < 2)?;
        let words = fill(PlayStrings::of(self.lang()).press_to_start, &[&view.suggestions[view.starter?].label]);
        Some(html! { <p class="playground__idle" data-role="idle">{ words }</p> })
    }

    fn suggestion(&self, place: usize, it: &SuggestionView, is_next: bool) -> Html {
        let class = classes!("btn", is_next.then_some("btn--primary"));
        html! {
            <button type="button" {class} data-role="suggestion" data-done={it.is_done.to_string()}
                aria-disabled={(!it.is_possible).to_string()} onclick={self.on_play(PlayAct::Suggest(place))}
                aria-description={it.is_done.then_some(PlayStrings::of(self.lang()).done)}>
                if it.is_done { { icon(Sign::Holds) } }
                <span>{ &it.label }</span>
            </button>
        }
    }

    /// How the run that is shown stands, and how the same acts stand at this moment on the other side of the safeguard.
    fn both_outcomes(&self, view: &PlaygroundView, is_caption: bool) -> Html {
        let (strings, shown, other) = (PlayStrings::of(self.lang()), view.side, 1 - view.side);
        let outcome = |side: usize| view.outcomes.as_ref().map(|both| &both[side]);
        let is_good = |side| outcome(side).and_then(|it| it.is_good).map(|is| is.to_string());
        let role = if view.is_settled { "outcome" } else { "outcome-so-far" };
        let line = |side| match outcome(side) {
            Some(it) => html! { <strong data-role={role} data-side={side.to_string()}>{ &it.words }</strong> },
            // After an act, the other side may take a few frames to catch up.
            None => {
                html! { <strong class="outcome__open">{ view.horizon.map_or(strings.nothing_yet, |_| "…") }</strong> }
            }
        };
        let is_left_alone = view.has_own_acts || view.next.is_none() && !self.is_playing();
        // Beside a column, the dock has Skip.
        let awaited = view.horizon.filter(|_| is_caption && !self.panes.presenter && is_left_alone && !view.is_settled);
        let label = |side| side_label(view, side, strings);
        let now = self.free.report.as_ref().and_then(|report| report.request.as_deref()).filter(|_| !is_caption);
        let (lacking, titles) = &view.missing;
        let missing =
            fill(strings.no_counterpart, &[&view.sides[*lacking], &titles.join(self.lang().pick("; ", "；"))]);
        html! {
            <>
                <div class="outcome outcome--shown" data-role="shown-side" data-good={is_good(shown)}>
                    <span>{ label(shown) }</span>
                    { line(shown) }
                    if let Some(request) = now { <span class="outcome__now">{ request.to_owned() }</span> }
                    if let Some(at) = awaited {
                        <button type="button" class="btn btn--link outcome__act" data-role="to-outcomes"
                            onclick={self.on_play(PlayAct::SkipTo(at))}>{ strings.skip }</button>
                    }
                </div>
                <button type="button" class="outcome outcome--other" data-role="side" data-good={is_good(other)}
                    onclick={self.on_play(PlayAct::Side(other))}>
                    <span>{ fill(strings.same_acts, &[&label(other)]) }</span>
                    { line(other) }
                    <span class="outcome__act">{ strings.watch }</span>
                </button>
                <div class="playground__notes">
                    if self.is_promise_in_doubt() { { self.promise() } }
                    if view.compared_at.is_some() { <p>{ strings.comparison_limit }</p> }
                    if !titles.is_empty() { <p data-role="no-counterpart">{ missing }</p> }
                </div>
            </>
        }
    }

    fn caption_buttons(&self, view: &PlaygroundView) -> Html {
        html! {
            <div class="playground__acts">
                if view.has_acts { { self.undo_button() } }
                { self.start_again_button() }
            </div>
        }
    }

    /// The way to the playground from any other run.
    pub(super) fn playground_button(&self) -> Option<Html> {
        Player::exists_for(&**self.run.as_ref()?.borrow()).then(|| {
            html! {
                <button type="button" class="btn" data-role="to-playground" onclick={self.on_play(PlayAct::Playground)}>
                    { PlayStrings::of(self.lang()).to_playground }
                </button>
            }
        })
    }
}
