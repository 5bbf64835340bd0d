//! The scorecard: a row (a cell) with the design's result in each incident, and the details of the open row.

use super::controller::{Controller, Msg};
use super::other_designs::other_designs;
use super::progress::{drafts, saved_designs};
use super::rules::{figure, rules};
use super::{icons, words};
use crate::homework::course::Part;
use crate::i18n::{Lang, say};
use crate::lessons::design::scorecard::{Cell, Choice, Choices, Incident, Level};
use crate::lessons::{self, abouts};
use crate::ui::browser::{enrolment, site_url};
use crate::ui::model::design::editor::{Tested, Trend};
use crate::ui::model::route::LessonRoute;
use crate::ui::widgets::icons::{Sign, icon};
use yew::prelude::*;

/// Whether a link to this lesson works. A SCORM package has only the lessons of its course.
pub fn is_reachable(lesson: &str) -> bool {
    site_url::packed_course().is_none_or(|query| Part::of(&query, lesson).is_some())
}

/// The route to a lesson, within the learner's course if that includes the lesson.
pub fn route_to(lesson: &str) -> LessonRoute {
    let course = enrolment::course().filter(|query| Part::of(query, lesson).is_some());
    LessonRoute { course, ..LessonRoute::start(lesson) }
}

/// The link to the story that teaches how to fix a failed incident, even if that lesson is outside the course.
pub fn lesson_link(cell: &Cell, choices: Choices, lang: Lang) -> Html {
    let Some(cure) = cell.cure(choices) else { return Html::default() };
    let (lesson, story) = cure.story(choices);
    let Some(about) = abouts().iter().find(|about| about.id == lesson) else { return Html::default() };
    if !is_reachable(lesson) {
        return Html::default();
    }
    let story_index = lessons::story_names(lesson).iter().position(|name| *name == story).unwrap_or(0);
    let (title, story_title) = (about.title.get(lang), lessons::story_title(about, story_index, lang));
    let words = match story_title == title {
        // The story's title does not mention circuit breakers, so the link does.
        _ if matches!(cure.choice, Choice::Payment | Choice::Fallback) && cure.value > 0 => {
            say!(lang, "Lesson: {title}, on circuit breakers", "相关的课：{title}，讲到熔断器")
        }
        true => say!(lang, "Lesson: {title}", "相关的课：{title}"),
        false => say!(lang, "Lesson: {title}, “{story_title}”", "相关的课：{title}，“{story_title}”"),
    };
    html! {
        <a data-role="lesson" href={route_to(lesson).story_hash(story)}>
            { words }
        </a>
    }
}

impl Controller {
    pub(super) fn count(&self, lang: Lang) -> String {
        let (passed, all) = (self.editor.passed(), self.editor.level.incidents().len());
        say!(lang, "{passed} of {all} passed", "{all} 项中通过 {passed} 项")
    }

    /// Names the failed cells if there are several, since the open one can push the others out of sight.
    fn failures(&self, lang: Lang) -> Option<String> {
        let has_failed = |it: &&Incident| self.editor.latest(**it).is_some_and(|it| it.cell.reason.is_some());
        let names = Vec::from_iter(self.editor.level.incidents().iter().filter(has_failed).map(|it| it.name(lang)));
        (names.len() > 1).then(|| say!(lang, "Failed: {}", "未通过：{}", names.join(lang.pick(", ", "、"))))
    }

    /// The whole scorecard. Its copy of `chart` is visible only on a phone.
    pub(super) fn scorecard(&self, ctx: &Context<Self>, chart: Option<Html>) -> Html {
        let (lang, editor, is_unfolded) = (self.prefs.lang(), &self.editor, self.is_unfolded);
        let fold = if is_unfolded { lang.pick("My design", "我的设计") } else { lang.pick("Details", "详情") };
        html! {
            <section class={classes!("scorecard", "designer__card", is_unfolded.then_some("scorecard--unfolded"))}
                aria-labelledby="scorecard" data-tested={editor.is_tested().to_string()}>
                <div class="scorecard__head">
                    <h2 id="scorecard">{ lang.pick("Scorecard", "记分卡") }</h2>
                    <span data-role="count">{ if editor.is_tested() { self.count(lang) } else { say!(lang, "testing…", "测试中……") } }</span>
                    <button type="button" class="btn btn--quiet scorecard__fold" aria-expanded={is_unfolded.to_string()}
                        onclick={ctx.link().callback(move |_| Msg::Fold(is_unfolded))}>{ fold }{ icon(Sign::Unfold) }</button>
                </div>
                <div class="scorecard__body">
                    { self.warnings(ctx) }
                    { other_designs(editor.design(), lang) }
                    { self.outcome(ctx) }
                    <p class="scorecard__failed" data-role="failed">{ self.failures(lang) }</p>
                    if editor.level == Level::OPEN { { self.search_panel(ctx) } }
                    { self.cells(ctx, Some(editor.open_cell())) }
                    <div class="scorecard__chart">{ chart }</div>
                </div>
                { self.buttons(ctx) }
            </section>
        }
    }

    fn warnings(&self, ctx: &Context<Self>) -> Html {
        let (lang, strings) = (self.prefs.lang(), self.prefs.strings());
        html! {
            <>
                if self.judging.has_failed {
                    <p class="notice notice--bad" role="alert">
                        { lang.pick("The tests could not run. Check your connection. ", "测试没能运行，请检查网络连接。") }
                        <button type="button" class="btn" onclick={ctx.link().callback(|_| Msg::TryAgain)}>{ strings.try_again }</button>
                    </p>
                }
                if self.judging.is_unrecorded(&self.editor) {
                    <p class="notice notice--bad" role="alert" data-role="unrecorded">
                        { lang.pick(
                            "This design wins, but the win could not be recorded, so it is not in your homework. If trying again does not help, save the page’s address and report it. ",
                            "这个设计能过关，但成绩没能记录下来，所以还没有计入你的作业。如果重试也不行，请保存页面地址并报告这个问题。",
                        ) }
                        <button type="button" class="btn" onclick={ctx.link().callback(|_| Msg::TryAgain)}>{ strings.try_again }</button>
                    </p>
                }
                if saved_designs().is_unsaved() || self.judging.is_win_unsaved {
                    <p class="notice" role="alert">{ lang.pick(
                        "This browser keeps nothing. Save the page’s address to keep your design, and hand in before you leave.",
                        "这个浏览器不保存任何内容。请保存页面地址以保留设计，并在离开之前提交。",
                    ) }</p>
                }
            </>
        }
    }

    pub(super) fn cells(&self, ctx: &Context<Self>, open: Option<Incident>) -> Html {
        let cell = |incident: &Incident| self.cell(ctx, *incident, open == Some(*incident));
        html! { <ol class="scores">{ for self.editor.level.incidents().iter().map(cell) }</ol> }
    }

    fn cell(&self, ctx: &Context<Self>, incident: Incident, is_open: bool) -> Html {
        let (lang, editor) = (self.prefs.lang(), &self.editor);
        let (latest, is_fresh) = (editor.latest(incident), editor.fresh(incident).is_some());
        let has_passed = latest.map(|it| it.cell.reason.is_none());
        let (class, sign, verdict) = match has_passed {
            Some(true) if is_fresh => ("score--passed", Sign::Holds, lang.pick("Passed", "通过")),
            Some(false) if is_fresh => ("score--failed", Sign::Close, lang.pick("Failed", "未通过")),
            _ => ("score--testing", Sign::Pending, lang.pick("Testing", "测试中")),
        };
        let trend = editor.trend(incident).map(|trend| match trend {
            Trend::Fixed => html! { <span class="trend trend--better">{ lang.pick("▲ fixed", "▲ 已解决") }</span> },
            Trend::Better => html! { <span class="trend trend--better">{ lang.pick("▲ better", "▲ 好转") }</span> },
            Trend::Mixed => html! { <span class="trend trend--mixed">{ lang.pick("◆ mixed", "◆ 有好有坏") }</span> },
            Trend::Worse => html! { <span class="trend trend--worse">{ lang.pick("▼ worse", "▼ 变差") }</span> },
        });
        let is_watching = self.watched.is_some();
        html! {
            <li key={incident.id()} class={classes!("score", class, is_open.then_some("score--open"))}>
                <button type="button" data-role="cell" data-incident={incident.id()} title={incident.name(lang)}
                    data-passed={has_passed.filter(|_| is_fresh).map(|it| it.to_string())}
                    aria-expanded={(!is_watching).then(|| is_open.to_string())} aria-current={(is_watching && is_open).then_some("true")}
                    onclick={ctx.link().callback(move |_| Msg::Open(incident))}>
                    { icons::incident(incident) }
                    <b class="score__name">{ incident.name(lang) }{ " " }</b>
                    { trend }
                    <span class="score__figure">{ " " }{ latest.map(|it| figure(&it.cell, lang)) }{ " " }</span>
                    <span class="score__verdict">{ icon(sign) }<span>{ verdict }</span></span>
                </button>
                { latest.filter(|_| is_open && !is_watching).map(|tested| self.details(ctx, incident, tested)) }
            </li>
        }
    }

    fn details(&self, ctx: &Context<Self>, incident: Incident, Tested { choices, cell }: &Tested) -> Html {
        let lang = self.prefs.lang();
        let time = say!(lang, "A typical order takes {} ms.", "一笔订单通常需要 {} 毫秒。", cell.order_ms);
        html! {
            <div class="score__details">
                <p class="quiet">{ words::incident(incident, lang) }</p>
                if let Some(remark) = incident.remark(*choices, lang) { <p data-role="remark">{ remark }</p> }
                <p data-role="reason">{ cell.explanation(*choices, lang).unwrap_or(time) }</p>
                { rules(cell, self.editor.before(incident), lang) }
                <button type="button" class={classes!("btn", cell.reason.map(|_| "btn--primary"))} data-role="watch"
                    onclick={ctx.link().callback(move |_| Msg::Watch(incident))}>
                    { icon(Sign::Play) }{ lang.pick("Watch it happen", "看看经过") }
                </button>
                { lesson_link(cell, *choices, lang) }
            </div>
        }
    }

    fn buttons(&self, ctx: &Context<Self>) -> Html {
        let (lang, editor, link) = (self.prefs.lang(), &self.editor, ctx.link());
        let start = drafts().carried_into(editor.level);
        // Uses `aria-disabled`, since a `disabled` button would lose the focus.
        let off = |is_off: bool| is_off.then_some("true");
        html! {
            <div class="scorecard__buttons">
                <button type="button" class="btn" data-role="undo" aria-disabled={off(!editor.can_undo())} onclick={link.callback(|_| Msg::Undo)}>
                    { icon(Sign::Undo) }{ lang.pick("Undo", "撤销") }
                </button>
                <button type="button" class="btn" data-role="start-again" aria-disabled={off(start == editor.choices)}
                    onclick={link.callback(move |_| Msg::Change(start))}>
                    { icon(Sign::Restart) }{ lang.pick("Start again", "重新开始") }
                </button>
                <button type="button" class="btn" data-role="hint" aria-pressed={self.has_hint.to_string()} onclick={link.callback(|_| Msg::Hint)}>
                    { icon(Sign::Help) }{ lang.pick("Hint", "提示") }
                </button>
            </div>
        }
    }
}
