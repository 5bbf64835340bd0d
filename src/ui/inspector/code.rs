//! The Code tab: the protocol's source, with the handler of the last step highlighted.

use crate::i18n::fill;
use crate::session::HandlerView;
use crate::strings::Strings;
use crate::ui::browser::settings::use_prefs;
use crate::ui::browser::texts;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The class of the highlighted function.
const HIGHLIGHT_CLASS: &str = "code__fn--lit";
/// How the source marks a name that concerns only old editions.
const OLD_NAME: &str = "<i class=\"o\">";

/// The properties of [`CodePanel`].
#[derive(Properties, PartialEq)]
#[allow(missing_docs)]
pub struct Props {
    pub lesson: &'static str,
    /// The handler that ran in the last step.
    pub handler: Option<HandlerView>,
    /// If the reader built a rule from given lines: the names in the source of the variants that those lines control.
    #[prop_or_default]
    pub lines: Vec<&'static str>,
}

/// The loading state of the source.
#[derive(Clone, PartialEq)]
enum Code {
    Waiting,
    Missing,
    Loaded(AttrValue),
}

/// The source, with collapsible functions.
#[component]
pub fn CodePanel(props: &Props) -> Html {
    let strings = use_prefs().strings();
    let cached = texts::known_code(props.lesson);
    let code = use_state(|| cached.map_or(Code::Waiting, Code::Loaded));
    let pane = use_node_ref();
    {
        let (code, lesson) = (code.clone(), props.lesson);
        let wanted = *code == Code::Waiting;
        use_effect_with((lesson, wanted), move |_| {
            if wanted {
                spawn_local(async move {
                    let html = texts::fetch_code(lesson).await;
                    code.set(html.map_or(Code::Missing, Code::Loaded));
                });
            }
        });
    }
    {
        let pane = pane.clone();
        let function = props.handler.as_ref().map(|handler| handler.function);
        let is_loaded = matches!(*code, Code::Loaded(_));
        use_effect_with((function, is_loaded), move |(function, _)| highlight(&pane, *function));
    }
    {
        let pane = pane.clone();
        let is_loaded = matches!(*code, Code::Loaded(_));
        use_effect_with((props.lines.clone(), is_loaded), move |(lines, _)| {
            for element in lines.iter().flat_map(|line| variant_uses(&pane, line)) {
                // This fails only for an invalid class name.
                let _ = element.class_list().add_1("code__line");
            }
        });
    }
    let html = match &*code {
        Code::Loaded(html) => html.clone(),
        Code::Waiting => {
            return html! { <p class="quiet" role="status">{ strings.more().code_coming }</p> };
        }
        Code::Missing => return missing(strings, &code),
    };
    html! {
        <div class="code">
            { last_handler(strings, props.handler.as_ref(), &pane) }
            { rule_line_buttons(strings, &props.lines, &pane) }
            if html.contains(OLD_NAME) {
                <p class="quiet code__told">{ strings.more().code_old }</p>
            }
            <div ref={pane} class="code__pane" tabindex="0" role="region" lang="en" translate="no"
                aria-label={strings.more().code_name}>
                { Html::from_html_unchecked(html) }
            </div>
        </div>
    }
}

fn missing(strings: &Strings, code: &UseStateHandle<Code>) -> Html {
    let code = code.setter();
    html! {
        <>
            <p class="notice notice--bad" role="alert">{ strings.more().code_missing }</p>
            <p>
                <button type="button" class="btn" onclick={move |_| code.set(Code::Waiting)}>
                    { strings.try_again }
                </button>
            </p>
        </>
    }
}

/// The function that the last step ran, and why.
fn last_handler(strings: &Strings, handler: Option<&HandlerView>, pane: &NodeRef) -> Html {
    let Some(HandlerView { function, event }) = handler else {
        return html! { <p class="quiet">{ strings.more().code_unlit }</p> };
    };
    let (pane, function) = (pane.clone(), *function);
    let name = function.rsplit("::").next().unwrap_or(function);
    html! {
        <p class="code__told">
            <span>{ fill(strings.more().code_lit, &[name, &event.words]) }</span>
            <button type="button" class="btn btn--small"
                onclick={move |_| highlight(&pane, Some(function))}>{ strings.more().code_go }</button>
        </p>
    }
}

/// The elements of the source that test for this variant.
fn variant_uses(pane: &NodeRef, variant: &str) -> Vec<Element> {
    let found = pane.cast::<Element>().and_then(|pane| {
        let variant_uses = pane.query_selector_all(&format!("[data-variant={variant}]"));
        variant_uses.ok()
    });
    let count = found.as_ref().map_or(0, |found| found.length());
    let each = (0..count).filter_map(|index| found.as_ref()?.item(index)?.dyn_into().ok());
    each.collect()
}

/// A button for each line of a built rule, which scrolls to that line's code.
fn rule_line_buttons(strings: &Strings, lines: &[&'static str], pane: &NodeRef) -> Html {
    if lines.is_empty() {
        return Html::default();
    }
    let buttons = lines.iter().map(|line| {
        let (pane, line) = (pane.clone(), *line);
        let go = move |_: MouseEvent| {
            if let Some(element) = variant_uses(&pane, line).first() {
                scroll_pane_to(&pane, element);
            }
        };
        html! { <button type="button" class="btn btn--small" data-line={line} onclick={go}><code translate="no">{ line }</code></button> }
    });
    html! { <div class="code__built"><span>{ strings.more().code_rule }</span>{ for buttons }</div> }
}

/// Moves the highlight to `function`, expands it, and scrolls the pane (not the page) to it.
fn highlight(pane: &NodeRef, function: Option<&'static str>) {
    let Some(pane) = pane.cast::<HtmlElement>() else {
        return;
    };
    let find = |selector: &str| pane.query_selector(selector).ok().flatten();
    while let Some(old) = find(&format!(".{HIGHLIGHT_CLASS}")) {
        // These calls fail only for invalid names.
        let _ = old.class_list().remove_1(HIGHLIGHT_CLASS);
        let _ = old.remove_attribute("open");
    }
    let selector = match function.map(|name| (name, name.split_once("::"))) {
        None => return,
        Some((_, Some((file, name)))) => format!("[data-file='{file}'] [data-fn='{name}']"),
        Some((name, None)) => format!("[data-fn='{name}']"),
    };
    let Some(found) = find(&selector) else {
        return;
    };
    let _ = found.class_list().add_1(HIGHLIGHT_CLASS);
    unfold_to(&found);
    if let Some(found) = found.dyn_ref::<HtmlElement>() {
        pane.set_scroll_top(found.offset_top());
    }
}

/// Expands the sections that contain an element and scrolls the pane, not the page, to it.
fn scroll_pane_to(pane: &NodeRef, element: &Element) {
    unfold_to(element);
    if let Some(pane) = pane.cast::<HtmlElement>() {
        let (from, to) = (pane.get_bounding_client_rect(), element.get_bounding_client_rect());
        let distance = to.top() - from.top() - from.height() / 3.0;
        pane.set_scroll_top(pane.scroll_top() + distance as i32);
    }
}

fn unfold_to(element: &Element) {
    for fold in [".code__fn", ".code__file"] {
        if let Ok(Some(fold)) = element.closest(fold) {
            unfold(&fold);
        }
    }
}

fn unfold(element: &Element) {
    // This fails only for an invalid attribute name.
    let _ = element.set_attribute("open", "");
}
