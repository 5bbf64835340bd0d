//! Draws the page around its table.

use super::controller::{Controller, Form, Msg};
use super::{chart, dialogs, form, table, work};
use crate::i18n::{Lang, say};
use crate::strings::Strings;
use crate::ui::browser::chunks::Coming;
use crate::ui::browser::site_url;
use crate::ui::model::route::{LessonRoute, MEASURE};
use crate::ui::pages::lab_tabs::lab_tabs;
use crate::ui::widgets::copy_button::CopyButton;
use crate::ui::widgets::dropdown::Dropdown;
use crate::ui::widgets::icons::{Sign, icon};
use crate::ui::widgets::live_region::Live;
use crate::what_if::listing::{ADDRESS, LISTED, Listed};
use crate::what_if::{Complaint, Place, ROWS_MAX, Table};
use yew::html::Scope;
use yew::prelude::*;

/// Further complaints about an address are only counted.
const COMPLAINTS_MAX: usize = 4;

/// What every part of the page is drawn from.
pub struct View<'a> {
    pub page: &'a Controller,
    pub link: &'a Scope<Controller>,
    pub lang: Lang,
}

impl View<'_> {
    pub fn table(&self) -> &Table {
        self.page.filling.table()
    }

    /// A button's callback.
    pub fn on_press(&self, message: impl Fn() -> Msg + 'static) -> Callback<MouseEvent> {
        self.link.callback(move |_: MouseEvent| message())
    }

    pub fn draw(&self) -> Html {
        let filling = &self.page.filling;
        html! {
            <div class="what-if" data-question={self.table().question.listed.id}
                data-complete={filling.is_complete().to_string()}>
                { lab_tabs(ADDRESS, self.lang) }
                { self.title() }
                <div class="what-if__notices">{ self.complaints() }{ self.trouble() }</div>
                { form::sentence(self) }
                { self.verdict() }
                { table::draw(self) }
                { self.actions() }
                <div>{ chart::draw(self) }</div>
                <p class="what-if__caveat">{ filling.results.caveat(self.lang) }</p>
                <div class="what-if__over">{ dialogs::form(self) }</div>
                <div class="what-if__over">{ dialogs::cell(self) }</div>
                <div hidden=true><Live text={self.announcement()} waits=true /></div>
            </div>
        }
    }

    fn title(&self) -> Html {
        let (lang, here) = (self.lang, self.table().question.listed);
        let entry = |listed: &Listed| {
            let known = [self.table()].into_iter().chain(&self.page.left).find(|it| it.question.listed.id == listed.id);
            html! {
                <a class="btn btn--quiet" href={known.map_or_else(|| listed.hash(), |table| table.hash(None))}
                    aria-current={(listed.id == here.id).then_some("page")}>
                    { listed.title.get(lang) }
                </a>
            }
        };
        let voting = LessonRoute::start("voting").hash_with(&format!("{MEASURE}=1"));
        let others = lang.pick("Other questions", "其他问题");
        let face = html! { <>{ icon(Sign::Unfold) }<span class="what-if__others">{ others }</span></> };
        html! {
            <div class="what-if__title">
                <h1>{ here.title.get(lang) }</h1>
                <Dropdown role="questions" class="btn btn--quiet btn--icon" {face} label={others}>
                    <>{ for LISTED.into_iter().map(entry) }</>
                    <a class="btn btn--quiet" href={voting}>
                        { lang.pick("How many modules should vote?", "用几个模块表决？") }
                        <small>{ lang.pick("A measurement in the lesson on voting", "表决一课中的测量") }</small>
                    </a>
                </Dropdown>
            </div>
        }
    }

    fn complaints(&self) -> Option<Html> {
        let lang = self.lang;
        let line = |Complaint { wrong, instead }: &Complaint| {
            html! { <p>{ wrong.get(lang) }{ lang.pick(" ", "") }{ instead.get(lang) }</p> }
        };
        self.page.complaints.first()?;
        let more = self.page.complaints.len().saturating_sub(COMPLAINTS_MAX);
        Some(html! {
            <div class="notice notice--bad" data-role="complaints">
                <div role="alert">
                    <strong>{ lang.pick("A part of this address cannot be used.", "这个地址有一部分无法使用。") }</strong>
                    <>{ for self.page.complaints.iter().take(COMPLAINTS_MAX).map(line) }</>
                    if more > 0 { <p>{ say!(lang, "Further faults: {more}.", "另有 {more} 处错误。") }</p> }
                </div>
                <button type="button" class="btn btn--quiet btn--icon" aria-label={Strings::of(lang).dismiss}
                    onclick={self.on_press(|| Msg::DismissComplaints)}>{ icon(Sign::Close) }</button>
            </div>
        })
    }

    /// Why the table is not being filled.
    fn trouble(&self) -> Option<Html> {
        let (lang, question) = (self.lang, self.table().question);
        if !self.page.has_lessons() {
            let on_here = self.link.callback(|()| Msg::LessonsHere);
            return Some(html! {
                <div key={question.listed.id} class="coming"><Coming chunks={work::lessons(question)} {on_here} /></div>
            });
        }
        let words = lang.pick(
            "The simulation stopped before the table was full. The network may be down, or the browser short of memory.",
            "表格还没填完，模拟就中断了。可能是网络不通，也可能是浏览器内存不足。",
        );
        self.page.filling.has_failed.then(|| {
            html! {
                <div key="failed" class="notice notice--bad" data-role="failed">
                    <p role="alert">{ words }</p>
                    <button type="button" class="btn" onclick={self.on_press(|| Msg::TryAgain)}>
                        { Strings::of(lang).try_again }
                    </button>
                </div>
            }
        })
    }

    /// The sentence above the table. While it is awaited, the last one is hidden but keeps its room.
    fn verdict(&self) -> Html {
        let (lang, filling) = (self.lang, &self.page.filling);
        let (is_complete, sentence) = (filling.is_complete(), filling.sentence(lang));
        let has_verdict = self.table().question.is_ranked && self.table().rows.len() > 1;
        html! {
            <div class="what-if__verdict" hidden={!has_verdict}>
                <p data-role="verdict" class={(!is_complete).then_some("what-if__stale")}>
                    if let Some(sentence) = sentence {
                        <strong>{ &sentence.lead }</strong>{ lang.pick(" ", "") }<span>{ &sentence.rest }</span>
                    }
                </p>
                if !is_complete && !filling.has_failed {
                    <p class="quiet">{ lang.pick("Simulating…", "正在模拟……") }</p>
                }
            </div>
        }
    }

    /// What a screen reader is told once the table is complete.
    fn announcement(&self) -> String {
        let filling = &self.page.filling;
        match filling.sentence(self.lang) {
            _ if !filling.is_complete() => String::new(),
            Some(sentence) => sentence.whole(self.lang),
            None => say!(self.lang, "The table is complete.", "表格已填完。"),
        }
    }

    fn actions(&self) -> Html {
        let lang = self.lang;
        let is_full = self.table().rows.len() == ROWS_MAX;
        let hint = if is_full {
            say!(
                lang,
                "A table has at most {ROWS_MAX} rows. Press a row’s name to change or remove it.",
                "一张表最多 {ROWS_MAX} 行。点一行的名称，可以修改或删除它。"
            )
        } else {
            say!(lang, "Press a cell to watch it, or a row’s name to change it.", "点格子看运行过程，点行名改设置。")
        };
        let first = Place { row: 0, incident: 0 };
        html! {
            <div class="what-if__actions">
                <button type="button" class="btn" data-role="add-row" aria-disabled={is_full.then_some("true")}
                    aria-describedby={is_full.then_some("what-if-hint")} onclick={self.on_press(|| Msg::AddRow)}>
                    { icon(Sign::Plus) }{ lang.pick("Add your own", "添加方案") }
                </button>
                <p id="what-if-hint" class="quiet">{ hint }</p>
                <div class="what-if__links">
                    <button type="button" class="btn" data-role="assumptions" aria-haspopup="dialog"
                        onclick={self.on_press(move || Msg::Open(Form::Assumptions(first)))}>
                        { lang.pick("Assumptions", "模型假设") }
                    </button>
                    <CopyButton label={lang.pick("Copy link", "复制链接")} {lang}
                        text={site_url::site() + &self.table().hash(None)} />
                    <button type="button" class="btn" data-role="csv" disabled={!self.page.filling.is_complete()}
                        onclick={self.on_press(|| Msg::SaveCsv)}>{ "CSV" }</button>
                </div>
            </div>
        }
    }
}
