//! What the teacher chooses: what stands above the questions, a language, versions, lessons, and how many questions of each kind.

use super::{Edit, ExamEditor, Message};
use crate::exams::catalog::Pool;
use crate::exams::{DATE_CHARS_MAX, INSTRUCTIONS_CHARS_MAX, POINTS_MAX, QUESTIONS_MAX, TITLE_CHARS_MAX, VERSIONS_MAX};
use crate::i18n::{Lang, say};
use crate::lessons;
use crate::session::About;
use crate::strings::Strings;
use web_sys::{HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

/// A list that emits the index of the chosen option.
fn select(role: &'static str, options: Vec<String>, chosen: usize, on: Callback<usize>) -> Html {
    let onchange =
        on.reform(|event: Event| event.target_unchecked_into::<HtmlSelectElement>().selected_index().max(0) as usize);
    let options = options
        .into_iter()
        .enumerate()
        .map(|(index, text)| html! { <option key={index} selected={index == chosen}>{ text }</option> });
    html! { <select data-role={role} {onchange}>{ for options }</select> }
}

fn numbers(range: core::ops::RangeInclusive<usize>) -> Vec<String> {
    range.map(|number| number.to_string()).collect()
}

impl ExamEditor {
    pub(super) fn form(&self, ctx: &Context<Self>) -> Html {
        let (lang, exam, edit) = (ctx.props().lang, &self.exam, ctx.link().callback(Message::Edit));
        let points = [lang.pick("Hidden", "不标注").to_owned()].into_iter().chain(numbers(1..=POINTS_MAX)).collect();
        let languages = Lang::ALL.map(|it| Strings::of(it).language_name.to_owned()).into();
        let group = |has_practice: bool, legend: &'static str| {
            let abouts =
                lessons::abouts().iter().filter(|about| lessons::practice::IDS.contains(&about.id) == has_practice);
            html! { <fieldset><legend>{ legend }</legend>{ for abouts.map(|about| self.lesson(about, ctx)) }</fieldset> }
        };
        html! {
            <div class="exam__form beside__screen">
                { self.texts(ctx) }
                <div class="beside__row">
                    <label class="field">
                        <span>{ lang.pick("Language", "语言") }</span>
                        { select("exam-language", languages, usize::from(exam.lang != Lang::ALL[0]), edit.reform(|index: usize| Edit::Language(Lang::ALL[index]))) }
                    </label>
                    <label class="field">
                        <span>{ lang.pick("Versions", "试卷套数") }</span>
                        { select("versions", numbers(1..=VERSIONS_MAX), exam.versions - 1, edit.reform(|index: usize| Edit::Versions(index + 1))) }
                    </label>
                    <label class="field">
                        <span>{ lang.pick("Points each", "每题分值") }</span>
                        { select("points", points, exam.points, edit.reform(Edit::Points)) }
                    </label>
                </div>
                <p role="status">{ say!(lang, "Questions: {} of at most {}", "已选 {} 道题，最多 {} 道", exam.rows.len(), QUESTIONS_MAX) }</p>
                <p class="quiet">{ lang.pick(
                    "Students can see these same questions with their answers, in Practice, quizzes or the teacher guides.",
                    "学生可以在练习、测验或教师指南中看到同样的题目及其答案。",
                ) }</p>
                { group(true, lang.pick("Lessons with questions from real runs", "题目取自真实运行的课")) }
                { group(false, lang.pick("Lessons with fixed questions only", "只有固定题目的课")) }
            </div>
        }
    }

    fn texts(&self, ctx: &Context<Self>) -> Html {
        let (lang, exam, edit) = (ctx.props().lang, &self.exam, ctx.link().callback(Message::Edit));
        let label = |name: &str, chars_max: usize| {
            html! { <span>{ say!(lang, "{name} (up to {chars_max} characters)", "{name}（最多 {chars_max} 个字符）") }</span> }
        };
        let line = |role: &'static str, name: &str, text: &str, chars_max: usize, to_edit: fn(String) -> Edit| {
            let oninput = edit
                .reform(move |event: InputEvent| to_edit(event.target_unchecked_into::<HtmlInputElement>().value()));
            html! {
                <label class="field">
                    { label(name, chars_max) }
                    <input maxlength={chars_max.to_string()} value={text.to_owned()} {oninput} data-role={role} />
                </label>
            }
        };
        let oninput = edit.reform(|event: InputEvent| {
            Edit::Instructions(event.target_unchecked_into::<HtmlTextAreaElement>().value())
        });
        html! {
            <>
                { line("title", lang.pick("Title", "标题"), &exam.title, TITLE_CHARS_MAX, Edit::Title) }
                { line("date", lang.pick("Date and time", "日期与时间"), &exam.date, DATE_CHARS_MAX, Edit::Date) }
                <label class="field beside__instructions">
                    { label(lang.pick("Instructions", "考试说明"), INSTRUCTIONS_CHARS_MAX) }
                    <textarea rows="3" maxlength={INSTRUCTIONS_CHARS_MAX.to_string()} value={exam.instructions.clone()} {oninput} data-role="instructions" />
                </label>
            </>
        }
    }

    fn lesson(&self, about: &'static About, ctx: &Context<Self>) -> Html {
        let checked = self.is_ticked(about.id);
        let toggle = if checked { Message::Edit(Edit::RemoveLesson(about.id)) } else { Message::AddLesson(about) };
        let pools = self.catalog.pools.iter().enumerate().filter(|(_, pool)| pool.about.id == about.id);
        html! {
            <div data-lesson={about.id}>
                <label class="check">
                    <input type="checkbox" {checked} onchange={ctx.link().callback(move |_| toggle.clone())} />
                    <span>{ about.title.get(ctx.props().lang) }</span>
                </label>
                if checked && self.is_loaded(about.id) {
                    { for pools.map(|(index, pool)| self.kind(index, pool, ctx)) }
                } else if checked {
                    { self.loading_notice(ctx) }
                }
            </div>
        }
    }

    fn kind(&self, index: usize, pool: &Pool, ctx: &Context<Self>) -> Html {
        let lang = ctx.props().lang;
        let on = ctx.link().callback(move |count| Message::Edit(Edit::Count { pool: index, count }));
        html! {
            <label class="exam__kind" data-kind={pool.kind}>
                { select("count", numbers(0..=self.exam.count_max(pool)), self.exam.count(pool), on) }
                <span>{ pool.title.get(lang) }</span>
            </label>
        }
    }
}
