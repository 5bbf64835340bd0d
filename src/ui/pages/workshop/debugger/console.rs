//! The tab *Console*: what the servers printed. It keeps the present moment in view, and greys what comes later.

use super::parts::{folded, note, reveal_current};
use super::told::Print;
use super::{DebugContext, Visit};
use crate::i18n::say;
use crate::sim::NodeId;
use web_sys::{Element, HtmlSelectElement};
use yew::prelude::*;

/// How many lines are drawn before and after the current step, and how many each press on "more lines" adds.
const PAGE_LINES: usize = 100;

#[component]
pub fn Console() -> Html {
    let (debugging, scroller) = (use_context::<DebugContext>(), use_node_ref());
    let (server_filter, window_lines) = (use_state(|| None::<NodeId>), use_state(|| PAGE_LINES));
    let prints = debugging.as_ref().map(|it| it.tracing.prints.0.clone()).unwrap_or_default();
    let prints = prints.borrow();
    let shown: Vec<_> = prints.iter().filter(|it| server_filter.is_none_or(|id| id == it.server)).collect();
    let past_count =
        shown.partition_point(|it| debugging.as_ref().is_some_and(|debugging| it.step <= debugging.moment.step));
    let scroller_ref = scroller.clone();
    use_effect_with((past_count, *server_filter), move |_| match scroller_ref.cast::<Element>() {
        Some(scroller) if past_count == 0 => scroller.set_scroll_top(0),
        Some(scroller) => reveal_current(&scroller),
        None => {}
    });
    let Some(debugging) = debugging else {
        return Html::default();
    };
    let lang = debugging.lang;
    if prints.is_empty() {
        let words =
            lang.pick("What your program prints with print(…) appears here.", "程序用 print(…) 输出的内容显示在这里。");
        return note(words);
    }
    let (first, end) = (past_count.saturating_sub(*window_lines), shown.len().min(past_count + *window_lines));
    let more = |count: usize| {
        let window_lines = window_lines.clone();
        html! {
            if count > 0 {
                <button type="button" class="debugger__fold" onclick={move |_| window_lines.set(*window_lines + PAGE_LINES)}>
                    { say!(lang, "{count} more lines", "还有 {count} 行") }
                </button>
            }
        }
    };
    let row = |index: usize| line(&debugging, shown[index], index, past_count);
    html! {
        <>
            { filter(&debugging, &prints, &server_filter) }
            <div ref={scroller} class="debugger__side debugger__console" role="group" tabindex="0" aria-label={lang.pick("Console", "控制台")}>
                { more(first) }
                <ol data-role="prints">{ for (first..end).map(row) }</ol>
                { more(shown.len() - end) }
            </div>
        </>
    }
}

fn line(debugging: &DebugContext, print: &Print, index: usize, past_count: usize) -> Html {
    let step = print.step;
    let onclick = debugging.on_visit.reform({
        let visit = Visit { step: Some(step), line: print.line, ..Default::default() };
        move |_| visit
    });
    html! {
        <li key={index} aria-current={(index + 1 == past_count).then_some("true")} class={(index >= past_count).then_some("debugger__later")}>
            <button type="button" class="btn btn--link" {onclick}>{ print.at.to_string() }</button>
            <b>{ debugging.tracing.trace.0.borrow().name(print.server) }</b>
            <samp>{ folded(&print.text, debugging.lang) }</samp>
            { debugging.line_link(print.line, None) }
        </li>
    }
}

fn filter(debugging: &DebugContext, prints: &[Print], server_filter: &UseStateHandle<Option<NodeId>>) -> Html {
    let (lang, trace, choose) = (debugging.lang, debugging.tracing.trace.0.borrow(), server_filter.setter());
    let last = prints.iter().map(|it| it.server).chain(**server_filter).max();
    let option = |id| html! { <option selected={**server_filter == Some(id)}>{ trace.name(id) }</option> };
    let onchange = move |event: Event| {
        let index = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
        choose.set(u16::try_from(index - 1).ok().map(NodeId));
    };
    html! {
        <select class="debugger__aside" data-role="printer" aria-label={lang.pick("Whose prints", "显示谁的输出")} {onchange}>
            <option selected={server_filter.is_none()}>{ lang.pick("All servers", "所有服务器") }</option>
            { for (0..=last.map_or(0, |it| it.0)).map(NodeId).map(option) }
        </select>
    }
}
