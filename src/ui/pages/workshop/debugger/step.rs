//! The tab *This step*: what a handler got and did, and its server's variables afterwards.

use super::parts::{folded, note};
use super::told::StepText;
use super::{DebugContext, FOLLOWING, shown_step};
use crate::i18n::say;
use crate::sim::NodeId;
use workshop::trace::{Change, Step, Trace};
use yew::prelude::*;

pub fn panel(debugging: &DebugContext) -> Html {
    let (trace, lang) = (debugging.tracing.trace.0.borrow(), debugging.lang);
    let step = match shown_step(&trace, debugging.moment.picked) {
        _ if debugging.tracing.is_behind => Err(FOLLOWING.get(lang)),
        _ if trace.is_cut_short() => Err(lang.pick(
            "The run is too long to be followed this far. Go back to an earlier step.",
            "运行太长，无法跟踪到这里。请回到较早的一步。",
        )),
        step => step.ok_or(lang.pick("No handler has run yet.", "还没有处理函数运行过。")),
    };
    match step {
        Ok(step) => html! {
            <div class="debugger__columns" data-role="this-step">{ handler_column(debugging, &trace, step) }{ variables(debugging, &trace, step) }</div>
        },
        Err(words) => note(words),
    }
}

fn handler_column(debugging: &DebugContext, trace: &Trace, step: &Step) -> Html {
    let (lang, number, at) = (debugging.lang, step.number, step.at);
    let text = StepText::new(trace, step, lang);
    let is_sending = debugging.moment.picked.and_then(|it| trace.origin(it)).is_some();
    let when = match is_sending {
        true => {
            say!(lang, "The picked message was sent in step {number}, at {at}", "所选消息在第 {number} 步发出（{at}）")
        }
        false => say!(lang, "Step {number}, at {at}", "第 {number} 步（{at}）"),
    };
    let mut earlier = trace.steps().iter().rev();
    let before = earlier.find(|it| it.server == step.server && it.number < number);
    let back = say!(lang, "{}'s step before", "{} 的上一步", trace.name(step.server));
    html! {
        <div class="debugger__side" role="group" tabindex="0" aria-label={when.clone()}>
            <p class="debugger__when"><span>{ when }</span>{ before.map(|it| debugging.step_link(back, it.number, None)) }</p>
            <h3>{ folded(&text.heading, lang) }</h3>
            <ul class="debugger__effects">{ debugging.origin(&text) }{ debugging.effects(&text.effects, None) }</ul>
        </div>
    }
}

/// The latest change of each of a server's variables up to `step`, with its step number and line, sorted by name.
fn changes<'a>(trace: &'a Trace, step: &Step) -> Vec<(&'a Change, u32, Option<u32>)> {
    let mut all: Vec<(&Change, _, _)> = Vec::new();
    let newest_first = trace.steps().iter().rev().filter(|it| it.server == step.server && it.number <= step.number);
    for earlier in newest_first {
        for (change, line) in earlier.changes().rev() {
            if let Err(index) = all.binary_search_by(|it| it.0.name.cmp(&change.name)) {
                all.insert(index, (change, earlier.number, line));
            }
        }
    }
    all
}

fn variables(debugging: &DebugContext, trace: &Trace, step: &Step) -> Html {
    let lang = debugging.lang;
    let row = |(change, number, line): (&Change, u32, Option<u32>)| {
        let value = change.after.as_deref()?;
        Some(html! {
            <li key={&*change.name} data-kind={(number == step.number).then_some("change")}>
                { debugging.line_link(line, None) }
                <span>
                    { &*change.name }{ " = " }{ folded(value, lang) }{ " " }
                    if number != step.number { { since(debugging, number, line) } }
                </span>
            </li>
        })
    };
    let title = say!(lang, "{}'s variables after this step", "这一步之后 {} 的变量", trace.name(step.server));
    html! {
        <div class="debugger__side" role="group" tabindex="0" aria-label={title.clone()} data-role="variables">
            <h3>{ title }</h3>
            <ul class="debugger__effects">{ for changes(trace, step).into_iter().filter_map(row) }</ul>
        </div>
    }
}

fn since(debugging: &DebugContext, step: u32, line: Option<u32>) -> Html {
    debugging.step_link(say!(debugging.lang, "since step {step}", "自第 {step} 步起"), step, line)
}

/// Links to the line and the step that last changed a variable, for the inspector's table.
pub fn last_change(node: usize, name: &'static str) -> Html {
    html! { <LastChange server={NodeId(node as u16)} {name} /> }
}

#[derive(PartialEq, Properties)]
struct Props {
    server: NodeId,
    name: &'static str,
}

#[component]
fn LastChange(props: &Props) -> Html {
    let debugging = use_context::<DebugContext>();
    let links = debugging.filter(|it| !it.tracing.is_behind).and_then(|debugging| {
        let trace = debugging.tracing.trace.0.borrow();
        let (origin, _) = trace.last_change(props.server, props.name, debugging.moment.step)?;
        Some(html! {
            <span class="debugger__last">{ debugging.line_link(origin.line, None) }{ since(&debugging, origin.step, origin.line) }</span>
        })
    });
    links.unwrap_or_default()
}
