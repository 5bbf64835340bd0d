//! What the tabs are made of: links to lines, folded values, and a step's effects.

use super::told::{EffectText, StepText};
use super::{Attention, DebugContext, View, Visit};
use crate::i18n::{Lang, say};
use web_sys::Element;
use yew::prelude::*;

/// How many characters stay visible before and after the folded middle of a long text. The end stays because that is
/// where logs and sentences differ most.
const HEAD_CHARS: usize = 90;
const TAIL_CHARS: usize = 70;
/// The fewest characters worth hiding, since the button that unfolds them takes room too.
const HIDDEN_CHARS_MIN: usize = 30;

/// The parts of a long text before, within and after its fold.
fn parts(text: &str) -> Option<[&str; 3]> {
    text.chars().nth(HEAD_CHARS + HIDDEN_CHARS_MIN + TAIL_CHARS)?;
    let (from, _) = text.char_indices().nth(HEAD_CHARS)?;
    let (to, _) = text.char_indices().nth_back(TAIL_CHARS - 1)?;
    Some([&text[..from], &text[from..to], &text[to..]])
}

#[derive(PartialEq, Properties)]
struct FoldedProps {
    text: String,
    lang: Lang,
}

#[component]
fn Folded(FoldedProps { text, lang }: &FoldedProps) -> Html {
    let is_whole = use_state(|| false);
    let Some([head, hidden, tail]) = parts(text) else {
        return html! { { text } };
    };
    let was_whole = *is_whole;
    let (head, words, tail) = match was_whole {
        true => (&**text, say!(*lang, "fold", "收起"), ""),
        false => (head, say!(*lang, "… {} more characters …", "… 还有 {} 个字符 …", hidden.chars().count()), tail),
    };
    html! {
        <>
            { head }
            <button type="button" class="debugger__fold" aria-expanded={was_whole.to_string()} onclick={move |_| is_whole.set(!was_whole)}>{ words }</button>
            { tail }
        </>
    }
}

/// A text, whole or with a button that unfolds it.
pub fn folded(text: &str, lang: Lang) -> Html {
    html! { <Folded text={text.to_owned()} {lang} /> }
}

/// A text without what its fold would hide, for where there can be no button.
pub fn shortened(text: &str) -> String {
    parts(text).map_or_else(|| text.to_owned(), |[head, _, tail]| format!("{head} … {tail}"))
}

/// What a tab says while it has nothing to show.
pub fn note(words: &'static str) -> Html {
    html! { <p class="quiet debugger__empty">{ words }</p> }
}

/// Scrolls a column to its entry of the present moment. The page itself stays where it is.
pub fn reveal_current(column: &Element) {
    /// Room for the column's title.
    const MARGIN_PX: f64 = 28.0;
    let Ok(Some(entry)) = column.query_selector("[aria-current]") else {
        return;
    };
    let (frame, entry) = (column.get_bounding_client_rect(), entry.get_bounding_client_rect());
    let (to_top, to_bottom) = (entry.top() - frame.top() - MARGIN_PX, entry.bottom() - frame.bottom());
    column.set_scroll_top(column.scroll_top() + to_bottom.max(0.0).min(to_top).ceil() as i32);
}

impl DebugContext {
    fn code(&self, line: u32) -> Option<String> {
        let code = self.source.lines().nth((line as usize).checked_sub(1)?)?;
        Some(code.trim().to_owned())
    }

    /// A link that takes the editor to a line, and the run to a step.
    pub(super) fn line_link(&self, line: Option<u32>, step: Option<u32>) -> Html {
        let Some(number) = line else {
            return html! { <span /> };
        };
        let onclick = self.on_visit.reform(move |event: MouseEvent| Visit {
            step,
            line,
            view: None,
            // A click from the keyboard has a `detail` of 0.
            attention: if event.detail() == 0 { Attention::Focus } else { Attention::Scroll },
        });
        html! {
            <button type="button" class="btn btn--link debugger__line" data-role="line" title={self.code(number)} {onclick}>
                { say!(self.lang, "line {}", "第 {} 行", self.renumbering.of(number)) }
            </button>
        }
    }

    /// A link that takes the run to a step, and shows it.
    pub(super) fn step_link(&self, words: String, step: u32, line: Option<u32>) -> Html {
        let onclick = self.on_visit.reform(move |_| Visit {
            step: Some(step),
            line,
            view: Some(View::Step),
            attention: Attention::Stay,
        });
        html! { <button type="button" class="btn btn--link" data-role="to-step" {onclick}>{ words }</button> }
    }

    /// Where a step's message was sent, or its timer set.
    pub(super) fn origin(&self, step: &StepText) -> Option<Html> {
        let (server, origin) = step.origin.as_ref()?;
        let number = origin.step;
        let words = match step.is_timer {
            true => say!(self.lang, "set in step {number}", "在第 {number} 步设置"),
            false => say!(self.lang, "sent by {server} in step {number}", "由 {server} 在第 {number} 步发出"),
        };
        Some(html! {
            <li data-kind="origin">{ self.line_link(origin.line, None) }<span>{ self.step_link(words, number, origin.line) }</span></li>
        })
    }

    /// Lists effects, each with a link to its line. With `step`, the links also take the run to that step.
    pub(super) fn effects(&self, effects: &[EffectText], step: Option<u32>) -> Html {
        let row = |effect: &EffectText| {
            html! {
                <li data-kind={effect.kind}>
                    if effect.line.is_some() {
                        { self.line_link(effect.line, step) }
                    } else {
                        <span class="debugger__line">{ self.lang.pick("no line", "无行号") }</span>
                    }
                    <span>
                        { folded(&effect.words, self.lang) }
                        <code translate="no" class="debugger__code">{ effect.line.and_then(|line| self.code(line)) }</code>
                    </span>
                </li>
            }
        };
        effects.iter().map(row).collect()
    }
}
