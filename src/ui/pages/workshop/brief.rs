//! What a student reads: the task, the functions, what is checked, and the hints.

use super::api::API;
use super::with_code;
use crate::i18n::{Lang, Text, say};
use crate::lessons;
use crate::ui::model::route::LessonRoute;
use crate::ui::site::manual::manual_link;
use crate::ui::widgets::tabs::{Tab, Tabs};
use std::rc::Rc;
use workshop::{Assignment, Cost};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub assignment: &'static Assignment,
    /// The costs of the student's program, in the order of `assignment.costs`. Empty until a check has measured them.
    pub costs: Rc<[u32]>,
    pub lang: Lang,
}

#[component]
pub fn Brief(props: &Props) -> Html {
    let (selected, hints, is_open) = (use_state(|| 0), use_state(|| 0), use_state(|| true));
    let lang = props.lang;
    let tabs = vec![
        Tab::new("brief-task", lang.pick("Task", "题目")),
        Tab::new("brief-functions", lang.pick("Functions", "函数")),
        Tab::new("brief-checks", lang.pick("What is checked", "检查什么")),
        Tab::new("brief-hints", lang.pick("Hints", "提示")),
    ];
    let content = match *selected {
        0 => task(props),
        1 => functions(lang),
        2 => checks(props),
        _ => staged_hints(props, &hints),
    };
    let on_select = {
        let (selected, is_open) = (selected.setter(), is_open.setter());
        Callback::from(move |index| {
            selected.set(index);
            is_open.set(true);
        })
    };
    let (was_open, label) = (*is_open, lang.pick("Assignment", "作业"));
    html! {
        <section class="workshop__brief" aria-label={label} data-open={was_open.to_string()}>
            <Tabs {label} {tabs} selected={*selected} {on_select}>{ content }</Tabs>
            <button type="button" class="btn btn--quiet btn--small" aria-expanded={was_open.to_string()} onclick={move |_| is_open.set(!was_open)}>
                { if was_open { lang.pick("Hide", "收起") } else { lang.pick("Show", "展开") } }
            </button>
        </section>
    }
}

fn task(props: &Props) -> Html {
    let blocks = props.assignment.sheet(props.lang).blocks;
    let texts =
        |is_item| blocks.iter().filter(move |block| block.is_item == is_item).map(|block| with_code(block.text));
    let limit = |cost: &Cost| {
        let label = cost.label(props.assignment);
        html! { <li>{ say!(props.lang, "{}: at most {}.", "{}：最多 {}。", label.get(props.lang), cost.limit) }</li> }
    };
    html! {
        <>
            { for texts(false).map(|text| html! { <p>{ text }</p> }) }
            <ul>
                { for texts(true).map(|text| html! { <li>{ text }</li> }) }
                { for props.assignment.costs.iter().map(limit) }
            </ul>
        </>
    }
}

fn functions(lang: Lang) -> Html {
    let row = |(code, words): &'static (&str, Text)| html! { <><dt><code translate="no">{ *code }</code></dt><dd>{ with_code(words.get(lang)) }</dd></> };
    html! {
        <>
            <p>{ lang.pick(
                "Every server runs your program. A handler cannot wait, and no crash interrupts it.",
                "每台服务器都运行你的程序。处理函数不能等待，也不会被崩溃打断。",
            ) }</p>
            <dl>{ for API.iter().map(row) }</dl>
            <p>{ manual_link("python.html#a-first-program", lang.pick("Manual: a first program", "使用手册：第一个程序"), lang) }</p>
        </>
    }
}

fn checks(props: &Props) -> Html {
    let (assignment, lang) = (props.assignment, props.lang);
    let properties = assignment
        .properties()
        .map(|(_, name, claim)| html! { <><dt>{ name.get(lang) }</dt><dd>{ claim.get(lang) }</dd></> });
    let costs = assignment.costs.iter().enumerate().map(|(index, cost)| {
        html! {
            <tr>
                <th scope="row">{ cost.label(assignment).get(lang).to_owned() }</th>
                <td>{ props.costs.get(index).map_or("–".to_owned(), u32::to_string) }</td>
                <td>{ cost.reference }</td>
                <td>{ cost.limit }</td>
            </tr>
        }
    });
    let heads =
        lang.pick(["Cost without faults", "Yours", "Reference", "Limit"], ["无故障时的开销", "你的", "参考解", "上限"]);
    html! {
        <>
            <dl>{ for properties }</dl>
            <table data-role="costs">
                <thead><tr>{ for heads.map(|head| html! { <th scope="col">{ head }</th> }) }</tr></thead>
                <tbody>{ for costs }</tbody>
            </table>
        </>
    }
}

fn staged_hints(props: &Props, shown: &UseStateHandle<usize>) -> Html {
    let (lang, count, set_shown) = (props.lang, **shown, shown.setter());
    let hints = props.assignment.sheet(lang).hints;
    let lesson = lessons::abouts().iter().find(|about| about.id == props.assignment.listed().lesson);
    let are_all_shown = count >= hints.len();
    html! {
        <>
            <ol aria-live="polite">{ for hints.iter().take(count).map(|hint| html! { <li>{ with_code(hint) }</li> }) }</ol>
            <p class="workshop__buttons">
                <button type="button" class="btn" data-role="hint" aria-disabled={are_all_shown.then_some("true")} onclick={move |_| set_shown.set(count + 1)}>
                    { lang.pick("Show a hint", "显示一条提示") }{ format!(" ({} / {})", count.min(hints.len()), hints.len()) }
                </button>
                if let Some(lesson) = lesson {
                    <a href={LessonRoute::start(lesson.id).hash()}>{ lang.pick("Lesson: ", "对应的课：") }{ lesson.title.get(lang) }</a>
                }
            </p>
        </>
    }
}
