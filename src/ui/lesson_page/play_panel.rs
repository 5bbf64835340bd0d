//! The tab *Play*, and the tools beside the stage. Part of the chunk `actions`.

use super::{Ask, LessonPage, STORY_TAB, Words};
use crate::checks::Verdict;
use crate::i18n::fill;
use crate::strings::PlayStrings;
use crate::ui::browser::sheet::Sheet;
use crate::ui::column::account::Account;
use crate::ui::column::predict::prediction_card;
use crate::ui::model::act::Act;
use crate::ui::model::modes::TASKS_TAB;
use crate::ui::stage::ToolBar;
use crate::ui::widgets::icons::{Sign, icon};
use yew::prelude::*;

/// How free play looks. A first visit does not wait for it.
const STYLE: &str = include_str!("../../../static/play.css");
const PLAYGROUND_STYLE: &str = include_str!("../../../static/playground.css");

impl LessonPage {
    pub(super) fn tool_bar(&self) -> Html {
        html! {
            <>
                <Sheet css={STYLE} />
                <Sheet css={PLAYGROUND_STYLE} />
                if self.is_free() { <ToolBar tool={self.free.tool} has_hint={self.free.has_hint} on={&self.links.play} /> }
            </>
        }
    }

    pub(super) fn play_panel(&self) -> Html {
        let strings = PlayStrings::of(self.lang());
        if !self.is_free() {
            // The story's buttons are below it.
            return html! { <div class="play play--story">{ self.outcome() }{ self.caused() }{ self.undo_and_repair() }</div> };
        }
        if self.modes.tab() == TASKS_TAB {
            return self.caused().unwrap_or_default();
        }
        if let Some(playground) = self.playground_panel(false) {
            return playground;
        }
        let is_idle = self.data.status.as_ref().is_some_and(|status| status.next_at.is_none());
        html! {
            <div class="play">
                <div class="play__told">
                    <p class="play__name">{ strings.free_play }</p>
                    if self.free.report.is_some() {
                        { self.outcome() }{ self.caused() }
                    } else {
                        <section class="play__intro"><h2>{ strings.title }</h2><p>{ strings.intro }</p></section>
                    }
                    if is_idle { <p class="quiet" data-role="idle">{ strings.idle }</p> }
                    { self.guess() }
                    { self.playground_button() }
                </div>
                <div class="play__acts">{ self.repair_button() }</div>
            </div>
        }
    }

    /// The last act and its consequences.
    pub(super) fn caused(&self) -> Option<Html> {
        let report = self.free.report.clone()?;
        // A task has its requests in the tray. Without this button, its list is not drawn again at every step.
        let is_offered = report.ending.is_some() && self.modes.tab() != TASKS_TAB;
        let request = is_offered.then(|| self.request("btn btn--link", None)).flatten();
        Some(html! { <Account {report} {request} on={&self.links.act} on_play={&self.links.play} /> })
    }

    /// How things stand after an act: a promise that no longer holds, or else the latest request, or else the promise.
    pub(super) fn outcome(&self) -> Option<Html> {
        let request = self.free.report.as_ref()?.request.as_ref().filter(|_| !self.is_promise_in_doubt());
        let line = request.map(|words| html! { <strong>{ words }</strong> }).or_else(|| self.promise())?;
        Some(html! { <div class="outcome" data-role="outcome">{ line }</div> })
    }

    /// Whether a property is broken, or the main promise is not made in this run.
    pub(super) fn is_promise_in_doubt(&self) -> bool {
        self.free.promise.as_ref().is_some_and(|promise| promise.verdict != Some(Verdict::Holding))
    }

    /// The lesson's main promise, and how it stands.
    pub(super) fn promise(&self) -> Option<Html> {
        let (promise, strings) = (self.free.promise.as_ref()?, PlayStrings::of(self.lang()));
        let (role, sign, heading, record) = match &promise.verdict {
            Some(Verdict::Holding) => ("still-true", Sign::Holds, strings.still_true, None),
            Some(Verdict::Violated(mark, _)) => ("broken", Sign::Violated, strings.broken, Some(mark.record)),
            _ => ("not-promised", Sign::Warning, strings.not_promised, None),
        };
        // An alarm that is shown has this button too.
        let why = record.filter(|_| self.data.violation.is_none()).map(|id| html! {
            <button type="button" class="btn btn--link" onclick={self.links.act.reform(move |_: MouseEvent| Act::Why(id))}>
                { self.prefs.strings().actions().why }
            </button>
        });
        let because = match &promise.verdict {
            Some(Verdict::Unclaimed(_, why)) => Some(fill(strings.because, &[why.get(self.lang())])),
            _ => None,
        };
        Some(html! {
            <div class="promise" data-role={role}>
                { icon(sign) }<strong>{ heading }</strong>{ " " }{ &promise.words }{ " " }{ why }
                if let Some(because) = because { <p data-role="assumption">{ because }</p> }
            </div>
        })
    }

    fn guess(&self) -> Option<Html> {
        let (Some((question, _)), Words::Here(prose), lang) = (&self.free.guess, self.reading.words, self.lang())
        else {
            return None;
        };
        let title = prose.title(&format!("predict.{}", question.id));
        Some(html! {
            <details key={question.id} class="guess" data-role="guess">
                <summary>{ fill(PlayStrings::of(lang).guess, &[&title]) }</summary>
                { prediction_card(lang, question, prose, &self.links.act) }
            </details>
        })
    }

    pub(super) fn undo_and_repair(&self) -> Html {
        html! { <div class="play__acts">if self.can_undo() { { self.undo_button() } }{ self.repair_button() }</div> }
    }

    fn repair_button(&self) -> Option<Html> {
        let remedies = &self.free.marks.remedies;
        let words = match &remedies[..] {
            [] => return None,
            [only] => only.words.clone(),
            _ => PlayStrings::of(self.lang()).repair_all.to_owned(),
        };
        let inputs: Vec<_> = remedies.iter().flat_map(|remedy| remedy.inputs.clone()).collect();
        let onclick = self.links.inputs.reform(move |_| inputs.clone());
        Some(html! { <button type="button" class="btn btn--primary" data-role="repair" {onclick}>{ words }</button> })
    }

    /// The same in a caption, where there are no tabs: for an audience, and in a frame.
    pub(super) fn play_caption(&self) -> Html {
        let strings = PlayStrings::of(self.lang());
        if self.free.playground.is_some() {
            return self.playground_panel(true).filter(|_| !self.panes.story).unwrap_or_default();
        }
        let intro = || html! { <section class="caused"><h2>{ strings.title }</h2></section> };
        let back = match self.is_free() {
            true => self.links.ask.reform(|_: MouseEvent| Ask::Tab(STORY_TAB)),
            false => self.links.act.reform(|_: MouseEvent| Act::Continue),
        };
        html! {
            <div class="play play--caption">
                { self.outcome() }{ self.caused().unwrap_or_else(intro) }
                { self.undo_and_repair() }
                <button type="button" class="btn" data-role="to-story" onclick={back}>
                    { strings.to_story }
                </button>
            </div>
        }
    }
}
