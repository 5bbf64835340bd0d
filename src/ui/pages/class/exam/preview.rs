//! The preview of the exam or its answer key. The screen shows one version, and the printer gets that one, or the keys of all.

use super::{Edit, ExamEditor, Message, site};
use crate::exams::GUIDE;
use crate::exams::paper::{Paper, Part, version_letter};
use crate::i18n::say;
use crate::ui::browser::sheet::Sheet;
use crate::ui::widgets::live_region::Live;
use yew::prelude::*;

/// A piece of a [`Paper`], whose texts are escaped.
fn markup(html: String) -> Html {
    Html::from_html_unchecked(html.into())
}

fn warning(role: &'static str, text: String) -> Html {
    html! { <p class="notice beside__screen" data-role={role}>{ &text }<Live text={text.clone()} /></p> }
}

impl ExamEditor {
    pub(super) fn preview(&self, ctx: &Context<Self>) -> Html {
        let (lang, exam, site) = (ctx.props().lang, &self.exam, site());
        if exam.rows.is_empty() {
            return html! { <p class="exam__empty quiet">{ lang.pick("Tick a lesson to see its questions here.", "勾选一课后，这里会显示它的题目。") }</p> };
        }
        let paper = self.paper(self.part, &site);
        let tab = |version: usize| {
            html! {
                <button type="button" class="btn" aria-pressed={(version == self.version).to_string()}
                    aria-label={say!(lang, "Version {}", "{} 卷", version_letter(version))}
                    onclick={ctx.link().callback(move |_| Message::ShowVersion(version))}>{ version_letter(version).to_string() }</button>
            }
        };
        let printed = paper.printed(self.only(self.part));
        let sheet = |version: usize| {
            html! {
                <div class={classes!("paper", (version != self.version).then_some("exam__other"))} lang={exam.lang.tag()}
                    data-version={version.to_string()}>
                    { markup(paper.head(version)) }
                    { for (0..exam.rows.len()).map(|position| html! {
                        <div class="exam__question">
                            { markup(paper.question(version, position)) }
                            if version == self.version { { self.remarks(&paper, position, ctx) } }
                        </div>
                    }) }
                </div>
            }
        };
        let other_part = if self.part == Part::Key { Part::Questions } else { Part::Key };
        let repeated = exam.rows.iter().filter(|row| exam.repeats(row, &self.catalog)).count();
        let repeats = (repeated > 0).then(|| say!(lang,
            "Some cases have too few moments for every version to get its own. This affects {repeated} of the questions, as noted below each.",
            "有些情形的时刻不够用，无法让每套试卷都不同。有 {repeated} 道题因此重复，已在题目下方注明。"));
        let replaced = self.replaced.map(|row| {
            let item = self.catalog.pool(&exam.rows[row]).entry(&exam.rows[row].names[self.version]).item(lang);
            say!(lang, "Replaced with: {}", "已换成：{}", item.title)
        });
        html! {
            <>
                <div class="beside__row beside__screen">
                    <h2>{ lang.pick("Preview", "预览") }</h2>
                    if exam.versions > 1 { { for (0..exam.versions).map(tab) } }
                    <label class="check">
                        <input type="checkbox" checked={self.part == Part::Key} onchange={ctx.link().callback(move |_| Message::ShowPart(other_part))} />
                        <span>{ lang.pick("Show the key", "显示参考答案") }</span>
                    </label>
                    <span class="unseen" role="status">{ replaced }</span>
                </div>
                { repeats.map(|text| warning("repeats", text)) }
                { paper.copying_warning(lang).map(|text| warning("alike", text)) }
                <Sheet css={paper.footers(self.only(self.part))} />
                <div>{ for printed.map(sheet) }</div>
            </>
        }
    }

    /// The *Replace* button and the notes below a question, which are not printed. `position` is the question's index
    /// in the shown version.
    fn remarks(&self, paper: &Paper, position: usize, ctx: &Context<Self>) -> Html {
        let index = paper.arrangement.versions[self.version][position].row;
        let (lang, row) = (ctx.props().lang, &self.exam.rows[index]);
        let pool = self.catalog.pool(row);
        let item = pool.entry(&row.names[self.version]).item(lang);
        let disabled = self.exam.count(pool) == pool.entries.len();
        let notes = [
            item.origin.as_ref().map(|_| item.title),
            (row.kind == GUIDE).then_some(lang.pick("In every version", "每套试卷都有这道题")),
            self.exam.repeats(row, &self.catalog).then_some(lang.pick("Repeats in some versions", "在几套试卷中重复")),
            disabled.then_some(lang.pick("No other question of this kind is left", "这一题型已没有别的题目")),
        ];
        html! {
            <div class="exam__remarks beside__screen" lang={lang.tag()}>
                <button type="button" class="btn" {disabled} data-role="replace"
                    onclick={ctx.link().callback(move |_| Message::Edit(Edit::Replace { row: index }))}>
                    { say!(lang, "Replace question {}", "更换第 {} 题", paper.number(self.version, position)) }
                </button>
                <small class="quiet">{ Vec::from_iter(notes.into_iter().flatten()).join(" · ") }</small>
            </div>
        }
    }
}
