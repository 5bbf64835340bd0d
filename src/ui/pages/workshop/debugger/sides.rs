//! The tab *The failure*. A failure consists of facts that contradict each other. Each fact gets a column (a side) with
//! the steps that led to it.

use super::parts::{folded, reveal_current, shortened};
use super::told::{SideText, StepText};
use super::{DebugContext, Visit};
use crate::i18n::say;
use web_sys::Element;
use yew::prelude::*;

#[component]
pub fn Sides() -> Html {
    let (debugging, root) = (use_context::<DebugContext>(), use_node_ref());
    let content_and_size = debugging.as_ref().map(|it| (it.tracing.sides.clone(), it.is_tall));
    let root_ref = root.clone();
    // Scrolls each column to its end, since the mistake is usually near the last step.
    use_effect_with(content_and_size, move |_| columns(&root_ref).for_each(|it| it.set_scroll_top(it.scroll_height())));
    let playback_and_size = debugging.as_ref().map(|it| (it.moment.step, it.moment.is_playing, it.is_tall));
    let root_ref = root.clone();
    // Keeps the current step in view.
    use_effect_with(playback_and_size, move |_| columns(&root_ref).for_each(|it| reveal_current(&it)));
    let Some(debugging) = debugging else {
        return Html::default();
    };
    let sides = debugging.tracing.sides(debugging.lang).iter();
    html! {
        <>
            <div ref={root} class="debugger__columns" data-role="sides">{ for sides.map(|it| side(&debugging, it)) }</div>
            if let Some(onclick) = debugging.on_causes() {
                <button type="button" class="btn btn--quiet btn--small debugger__aside" data-role="causes" {onclick}>
                    { debugging.lang.pick("Chain of events", "事件链") }
                </button>
            }
        </>
    }
}

fn columns(root: &NodeRef) -> impl Iterator<Item = Element> {
    let first = root.cast::<Element>().and_then(|it| it.first_element_child());
    core::iter::successors(first, Element::next_element_sibling)
}

fn side(debugging: &DebugContext, side: &SideText) -> Html {
    html! {
        <div class="debugger__side" role="group" tabindex="0" aria-label={shortened(&side.title)}>
            <h3>{ folded(&side.title, debugging.lang) }</h3>
            <ol>{ for side.steps.iter().map(|it| step(debugging, it)) }</ol>
        </div>
    }
}

/// A step with the effects that bear on the failure. While the run stands at it, it shows all that it did.
fn step(debugging: &DebugContext, step: &StepText) -> Html {
    let (lang, number, line) = (debugging.lang, step.number, step.line());
    let is_current = number == debugging.moment.step && !debugging.moment.is_playing;
    let trace = debugging.tracing.trace.0.borrow();
    let traced = trace.step(number).filter(|_| is_current);
    // The traced step replaces this entry only if its heading shows that both describe the same event.
    let with_all_effects = traced.map(|it| StepText::new(&trace, it, lang)).filter(|it| it.heading == step.heading);
    let onclick = debugging.on_visit.reform(move |_| Visit { step: Some(number), line, ..Visit::default() });
    html! {
        <li aria-current={is_current.then_some("step")}>
            <button type="button" class="debugger__step" data-role="step" title={step.at.to_string()} {onclick}>
                <small>{ say!(lang, "step {number}", "第 {number} 步") }</small>
                <span>{ if is_current { step.heading.clone() } else { shortened(&step.heading) } }</span>
            </button>
            <ul class="debugger__effects">
                { debugging.origin(step).filter(|_| is_current) }
                { debugging.effects(&with_all_effects.as_ref().unwrap_or(step).effects, Some(number)) }
            </ul>
        </li>
    }
}
