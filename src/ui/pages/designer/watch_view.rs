//! The page that replays a design's run: the verdict and its reasons, above the stage and the commentary.

use super::controller::{Controller, Msg};
use super::rules::rules;
use super::scorecard::lesson_link;
use super::watch::{Verdict, Watched};
use super::watch_stage::WatchStage;
use crate::i18n::{Lang, say};
use crate::lessons::design::scorecard::{Cell, Choices, Incident};
use crate::ui::widgets::icons::{Sign, icon};
use yew::prelude::*;

/// The heading with the verdict. A run that the search found has no incident, and fails only if it loses an order.
fn heading(watched: &Watched, lang: Lang) -> Html {
    let cell = match &watched.verdict {
        Verdict::Original => Some(&*watched.cell),
        Verdict::Pending => None,
        Verdict::Own(cell) => Some(cell),
    };
    let has_passed = cell.map(|cell| if watched.incident.is_some() { cell.reason.is_none() } else { cell.lost == 0 });
    let result = match (has_passed, watched.incident) {
        (None, _) => lang.pick("no verdict yet", "尚无结论"),
        (Some(true), Some(_)) => lang.pick("passed", "通过"),
        (Some(false), Some(_)) => lang.pick("failed", "未通过"),
        (Some(true), None) => lang.pick("no order is lost", "没有丢单"),
        (Some(false), None) => lang.pick("an order is lost", "丢了订单"),
    };
    let name = match (&watched.verdict, watched.incident) {
        (Verdict::Original, Some(incident)) => incident.name(lang),
        (Verdict::Original, None) => lang.pick("Found", "搜索结果"),
        _ => lang.pick("Your run", "你的运行"),
    };
    html! {
        <h1 data-role="verdict" data-passed={has_passed.map(|it| it.to_string())} aria-live="polite">
            { say!(lang, "{name}: {result}", "{name}：{result}") }
        </h1>
    }
}

fn explanation(incident: Incident, cell: &Cell, choices: Choices, lang: Lang) -> Html {
    html! {
        <>
            if let Some(remark) = incident.remark(choices, lang) { <p>{ remark }</p> }
            if let Some(why) = cell.explanation(choices, lang) {
                <p>{ why }{ " " }{ lesson_link(cell, choices, lang) }</p>
            } else if let Some(failures) = cell.charged_failures(lang) {
                <p>{ failures }{ lang.pick(" No target forbids that.", "各项目标都没有禁止这一点。") }</p>
            }
        </>
    }
}

impl Controller {
    pub(super) fn watch_view(&self, ctx: &Context<Self>, watched: &Watched) -> Html {
        let lang = self.prefs.lang();
        let grounds = watched.incident.map(|incident| match &watched.verdict {
            Verdict::Original => explanation(incident, &watched.cell, self.editor.choices, lang),
            Verdict::Pending => html! {
                <p>{ lang.pick("Your acts change only this run, and not the scorecard.", "你的操作只改变这次运行，不影响记分卡。") }</p>
            },
            // The explanations assume the incident's own faults, so a run that the learner changed gets only the
            // figures.
            Verdict::Own(cell) => rules(cell, None, lang),
        });
        let open = watched.incident.filter(|_| matches!(watched.verdict, Verdict::Original));
        html! {
            <>
                <div class="watching__head" key="head">
                    <button type="button" class="btn watching__back" data-role="back" onclick={ctx.link().callback(|_| Msg::Back)}>
                        { icon(Sign::Backward) }{ lang.pick("Back to my design", "回到我的设计") }
                    </button>
                    <div class="scorecard scorecard--tiles">{ self.cells(ctx, open) }</div>
                    { heading(watched, lang) }
                    <div class="watching__grounds">{ grounds }</div>
                </div>
                <WatchStage key={self.runs_opened} ..watched.stage.clone() />
            </>
        }
    }
}
