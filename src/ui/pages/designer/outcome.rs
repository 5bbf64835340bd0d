//! The message for a design that has passed every incident, with links to the next level and to handing in.
//!
//! The numbered levels are followed by `Level::OPEN`, which has no budget, and then by the *briefs*: levels with a
//! client's own budget and targets. A design wins if it passes within the budget. The message waits until the win has
//! been saved as homework.

use super::address::hash_of;
use super::clients::client;
use super::controller::{Controller, Msg, Overlay};
use super::progress::{drafts, is_won, next_brief};
use super::words;
use crate::homework::syllabus::Syllabus;
use crate::i18n::say;
use crate::lessons::design::scorecard::{Address, Incident, Level};
use crate::ui::browser::enrolment;
use crate::ui::model::route::DESIGN;
use crate::ui::widgets::icons::{Sign, icon};
use yew::prelude::*;

/// The first other level or brief that a course sets, and that is not won yet.
fn next_in(course: &Syllabus, here: Level) -> Option<Level> {
    let chosen = course.course.lessons.iter().find(|it| it.lesson == DESIGN)?;
    let levels = Level::all().filter_map(Level::task).filter(|task| chosen.has_task(task));
    let tasks = levels.chain(course.briefs.iter().map(|it| it.task.clone()));
    tasks.filter_map(|task| Level::of_task(&task).ok()).find(|level| *level != here && !is_won(*level))
}

impl Controller {
    pub(super) fn outcome(&self, ctx: &Context<Self>) -> Option<Html> {
        let (lang, editor) = (self.prefs.lang(), &self.editor);
        if !editor.has_passed_all()
            || self.judging.is_recording(&self.editor)
            || self.judging.is_unrecorded(&self.editor)
        {
            return None;
        }
        let (coins, cheapest) = (editor.choices.coins(), editor.level.cheapest());
        if !editor.is_won() {
            let words =
                lang.pick("Everything passes, but the design is over the budget.", "全部通过，但设计超出了预算。");
            return Some(html! { <p class="notice outcome" data-role="over">{ words }</p> });
        }
        let words = match cheapest {
            _ if !editor.is_own() => say!(
                lang,
                "This design wins. It came with a link, so the win is not yours.",
                "这个设计能过关。它来自链接，所以不算你通过。"
            ),
            None => say!(lang, "Won with {coins} coins.", "用 {coins} 枚金币过关。"),
            Some(cheapest) if coins <= cheapest => say!(
                lang,
                "Won with {coins} coins. No design does it for less.",
                "用 {coins} 枚金币过关。没有更省的设计了。"
            ),
            Some(cheapest) => say!(
                lang,
                "Won with {coins} coins. It can be done with {cheapest}.",
                "用 {coins} 枚金币过关。其实 {cheapest} 枚就够。"
            ),
        };
        // Levels come in order, but briefs that are won already are skipped. In a course, its own list decides.
        let next = match editor.level.next() {
            Some(next) if next.brief().is_some() => Level::briefs().find(|it| *it != editor.level && !is_won(*it)),
            next => next,
        };
        let course = enrolment::course().and_then(|query| Syllabus::read(&query).ok());
        let next = course.as_ref().map_or(next, |course| next_in(course, editor.level));
        let is_course_done = course.is_some() && next.is_none();
        Some(html! {
            <div class="outcome outcome--won" data-role="won">
                <p>{ icon(Sign::Holds) }{ words }</p>
                { self.given_up() }
                { next_brief().filter(|_| next == Some(Level::OPEN)).map(|brief| self.onward(brief, "next-brief")) }
                { next.map(|next| self.onward(next, "next-level")) }
                if Level::briefs().last() == Some(editor.level) {
                    <button type="button" class="btn btn--primary" data-role="sum-up" onclick={ctx.link().callback(|_| Msg::Fetch(Overlay::Ending))}>
                        { lang.pick("The end: what each cure cost", "结语：每种对策的代价") }
                    </button>
                }
                if editor.is_own() && editor.level.task().is_some() {
                    <button type="button" class={classes!("btn", is_course_done.then_some("btn--primary"))} onclick={ctx.link().callback(|_| Msg::Fetch(Overlay::HandIn))}>
                        { self.prefs.strings().more().hand_in_open }
                    </button>
                }
                if let Some(course) = course.filter(|_| is_course_done) {
                    <a class="btn" href={format!("#/course?{}", course.query())}>{ self.prefs.strings().course }</a>
                }
            </div>
        })
    }

    /// What a winning design does not achieve.
    fn given_up(&self) -> Html {
        let lang = self.prefs.lang();
        let client = client(self.editor.level);
        let charged = |incident: Incident| {
            let count = self.editor.fresh(incident)?.failed_but_charged;
            (count > 0).then(|| say!(lang, "{count} in “{}”", "“{}”中 {count} 笔", incident.name(lang)))
        };
        let counts =
            Vec::from_iter(self.editor.level.incidents().into_iter().filter_map(charged)).join(lang.pick(", ", "，"));
        let mut words = client.map_or("", |it| it.given_up.get(lang)).to_owned();
        if !counts.is_empty() {
            words += &say!(lang, " Orders that failed, but were charged: {counts}.", "失败却已扣款的订单：{counts}。");
        }
        html! {
            <>
                if !words.is_empty() {
                    <div class="outcome__price" data-role="given-up"><b>{ lang.pick("What it gives up. ", "它放弃了什么：") }</b>{ words }</div>
                }
                if let Some(client) = client { <div class="outcome__price">{ client.against_level_8.get(lang) }</div> }
            </>
        }
    }

    /// The link to another level or brief.
    pub(super) fn onward(&self, next: Level, role: &'static str) -> Html {
        let lang = self.prefs.lang();
        // A design that came with a link is carried into the next level. Otherwise the learner's own draft is opened.
        let choices =
            if self.editor.is_own() || next.brief().is_some() { drafts().onward(next) } else { self.editor.choices };
        let words = match next {
            Level::OPEN => say!(lang, "Go to the open level", "进入开放关"),
            _ if next.brief().is_some() => say!(lang, "A new client: {}", "新客户：{}", words::level_name(next, lang)),
            _ => say!(lang, "Go to level {}", "进入第 {} 关", next.number()),
        };
        html! {
            <a class={classes!("btn", (next != Level::OPEN).then_some("btn--primary"))} data-role={role} href={hash_of(Address::of(next, choices))}>
                { words }{ icon(Sign::Onward) }
            </a>
        }
    }
}
