//! The editor: CodeMirror (`static/workshop/editor.js`), or a plain text field until it has loaded and on request.
//!
//! It marks three things: an error (`mark`), the function that ran in the current step (`light`), and the lines that
//! had an effect in that step ([`Pointer`]). Lines count from 1, so `editor.js` gets 0 for none.

use super::api::API;
use super::debugger::Attention;
use crate::i18n::Lang;
use crate::ui::browser::python::{call, fetched};
use js_sys::{Array, Function};
use wasm_bindgen::JsValue;
use wasm_bindgen::closure::Closure;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// The lines of the step that the run stands at.
#[derive(PartialEq)]
pub struct Pointer {
    pub lines: Vec<u32>,
    /// The one to scroll to.
    pub main: Option<u32>,
    /// Set if the reader asked for that line.
    pub attention: Option<Attention>,
    /// Counts the reader's jumps to a line or step. The editor scrolls when this or `moment` changes, and not for an
    /// edit.
    pub visits: u32,
    /// The run's number, its step, and whether it is playing.
    pub moment: (u32, u32, bool),
}

impl Pointer {
    fn run_number(&self) -> u32 {
        self.moment.0
    }
}

#[derive(PartialEq, Properties)]
pub struct Props {
    pub source: AttrValue,
    pub lang: Lang,
    pub pointer: Pointer,
    /// The search opens when this grows.
    pub searches: u32,
    /// The line of an error, and its words.
    pub mark: Option<(u32, String)>,
    /// The name of the Python function to highlight, or empty.
    pub light: &'static str,
    pub is_locked: bool,
    pub is_plain: bool,
    pub on_change: Callback<String>,
}

fn label(lang: Lang) -> &'static str {
    lang.pick("Your program, in Python", "你的 Python 程序")
}

/// A CodeMirror instance on the page. Dropping this destroys it.
struct Mounted {
    editor: JsValue,
    _on_change: Closure<dyn FnMut(String)>,
}

impl Mounted {
    fn invoke(&self, method: &str, args: &[JsValue]) {
        call(&self.editor, method, args);
    }

    /// Passes CodeMirror the properties that differ from `old`, or all if there is no `old`.
    fn show(&self, props: &Props, old: Option<&Props>) {
        if old.is_none_or(|old| old.source != props.source) {
            self.invoke("setText", &[(&*props.source).into()]);
        }
        if old.is_none_or(|old| old.lang != props.lang) {
            let lang = props.lang;
            let is_chinese = lang == Lang::Zh;
            let api = API.iter().map(|(usage, help)| Array::of2(&(*usage).into(), &help.get(lang).into()));
            self.invoke("setWords", &[label(lang).into(), is_chinese.into(), api.collect::<Array>().into()]);
        }
        if old.is_none_or(|old| old.is_locked != props.is_locked) {
            self.invoke("setReadOnly", &[props.is_locked.into()]);
        }
        // A new run marks its error again, even if it is the same error.
        if old.is_none_or(|old| old.mark != props.mark || old.pointer.run_number() != props.pointer.run_number()) {
            let (line, words) = props.mark.clone().unwrap_or_default();
            self.invoke("mark", &[line.into(), words.into()]);
        }
        if old.is_none_or(|old| old.pointer != props.pointer || old.source != props.source) {
            self.point(props, old.map(|old| &old.pointer));
        }
        if old.is_none_or(|old| old.light != props.light) {
            self.invoke("light", &[props.light.into()]);
        }
        if old.is_some_and(|old| old.searches != props.searches) {
            self.invoke("search", &[]);
        }
    }

    fn point(&self, props: &Props, old: Option<&Pointer>) {
        let pointer = &props.pointer;
        let is_requested = old.is_some_and(|old| old.visits != pointer.visits);
        let has_moved = old.is_none_or(|old| old.moment != pointer.moment || old.main.is_none());
        // An error stays in view, unless the reader asks for another line.
        let scrolls = is_requested || has_moved && (props.mark.is_none() || pointer.attention.is_some());
        let lines: Array = pointer.lines.iter().map(|line| JsValue::from(*line)).collect();
        let main = JsValue::from(pointer.main.unwrap_or_default());
        self.invoke("point", &[lines.into(), main.clone(), scrolls.into()]);
        if let Some(attention @ (Attention::Scroll | Attention::Focus)) = pointer.attention.filter(|_| is_requested) {
            self.invoke("visit", &[main, (attention == Attention::Focus).into()]);
        }
    }
}

impl Drop for Mounted {
    fn drop(&mut self) {
        self.invoke("destroy", &[]);
    }
}

#[derive(Default)]
pub struct Editor {
    /// The JavaScript function that creates CodeMirror, once it has loaded.
    mount: Option<Function>,
    mounted: Option<Mounted>,
    parent: NodeRef,
    field: NodeRef,
    /// Whether the plain field has the focus. It then stays, so that no keystroke is lost.
    is_typing: bool,
}

pub enum Msg {
    Loaded(Option<Function>),
    Typing(bool),
}

impl Editor {
    fn is_rich(&self, props: &Props) -> bool {
        self.mount.is_some() && !props.is_plain && !self.is_typing
    }

    /// The plain field can show a line only by selecting it.
    fn select_asked_line(&self, props: &Props) -> Option<()> {
        props.pointer.attention.filter(|it| *it != Attention::Stay)?;
        let (field, line) = (self.field.cast::<HtmlTextAreaElement>()?, props.pointer.main?);
        // The field counts in UTF-16 units, and each earlier line has one more for its line break.
        let mut lengths = props.source.split('\n').map(|it| it.encode_utf16().count() as u32);
        let start = lengths.by_ref().take(line.checked_sub(1)? as usize).map(|it| it + 1).sum();
        // The focus scrolls to the caret, but not to a selection.
        field.set_selection_range(start, start).ok()?;
        field.focus().ok()?;
        field.set_selection_range(start, start + lengths.next()?).ok()
    }
}

impl Component for Editor {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        ctx.link().send_future(async { Msg::Loaded(fetched("editor", &[]).await) });
        Self::default()
    }

    fn update(&mut self, _: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Loaded(mount) => self.mount = mount,
            Msg::Typing(is_typing) => self.is_typing = is_typing,
        }
        true
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        self.mounted.take_if(|_| ctx.props().is_plain);
        if let Some(mounted) = &self.mounted {
            mounted.show(ctx.props(), Some(old));
        } else if old.pointer.visits != ctx.props().pointer.visits {
            self.select_asked_line(ctx.props());
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let typed = |event: InputEvent| event.target_unchecked_into::<HtmlTextAreaElement>().value();
        html! {
            if self.is_rich(props) {
                <div ref={&self.parent} class="workshop__editor" />
            } else {
                <textarea ref={&self.field} class="workshop__editor" value={&props.source} aria-label={label(props.lang)} readonly={props.is_locked}
                    spellcheck="false" autocapitalize="off" wrap="off" oninput={props.on_change.reform(typed)}
                    onfocus={ctx.link().callback(|_| Msg::Typing(true))} onblur={ctx.link().callback(|_| Msg::Typing(false))} />
            }
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let props = ctx.props();
        if !self.is_rich(props) || self.mounted.is_some() {
            return;
        }
        let (Some(mount), Some(parent)) = (&self.mount, self.parent.get()) else { return };
        // CodeMirror is still updating when it tells of a change, and must not be called back then.
        let callback = props.on_change.clone();
        let on_change = Closure::new(move |source| {
            let callback = callback.clone();
            wasm_bindgen_futures::spawn_local(async move { callback.emit(source) });
        });
        let args: [&JsValue; 3] = [&parent, &(&*props.source).into(), on_change.as_ref()];
        if let Ok(editor) = mount.apply(&JsValue::NULL, &args.into_iter().collect::<Array>()) {
            let mounted = Mounted { editor, _on_change: on_change };
            mounted.show(props, None);
            self.mounted = Some(mounted);
        }
    }
}
