//! The editor: CodeMirror (`static/workshop/editor.js`), or a plain text field until it has loaded and on request.

use crate::ui::python::{call, fetched};
use js_sys::{Array, Function};
use wasm_bindgen::JsValue;
use wasm_bindgen::closure::Closure;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub source: AttrValue,
    pub label: &'static str,
    /// The line of an error, and its words.
    pub mark: Option<(u32, String)>,
    /// The function to tint.
    pub light: &'static str,
    pub is_locked: bool,
    pub is_plain: bool,
    pub on_change: Callback<String>,
}

/// CodeMirror on the page; dropped, it leaves.
struct Mounted {
    editor: JsValue,
    _on_change: Closure<dyn FnMut(String)>,
}

impl Mounted {
    fn tell(&self, method: &str, args: &[JsValue]) {
        call(&self.editor, method, args);
    }

    /// Tells it of the properties that differ from the old ones, or of all.
    fn show(&self, props: &Props, old: Option<&Props>) {
        if old.is_none_or(|old| old.source != props.source) {
            self.tell("setText", &[(&*props.source).into()]);
        }
        if old.is_none_or(|old| (old.label, old.is_locked) != (props.label, props.is_locked)) {
            self.tell("setLabel", &[props.label.into()]);
            self.tell("setReadOnly", &[props.is_locked.into()]);
        }
        if old.is_none_or(|old| old.light != props.light) {
            self.tell("light", &[props.light.into()]);
        }
        if old.is_none_or(|old| old.mark != props.mark) {
            let (line, words) = props.mark.clone().unwrap_or_default();
            self.tell("mark", &[line.into(), words.into()]);
        }
    }
}

impl Drop for Mounted {
    fn drop(&mut self) {
        self.tell("destroy", &[]);
    }
}

#[derive(Default)]
pub struct Editor {
    mount: Option<Function>,
    mounted: Option<Mounted>,
    parent: NodeRef,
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
}

impl Component for Editor {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        ctx.link()
            .send_future(async { Msg::Loaded(fetched("editor", &[]).await) });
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
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let typed =
            |event: InputEvent| event.target_unchecked_into::<HtmlTextAreaElement>().value();
        html! {
            if self.is_rich(props) {
                <div ref={&self.parent} class="workshop__editor" />
            } else {
                <textarea class="workshop__editor" value={&props.source} aria-label={props.label} readonly={props.is_locked}
                    spellcheck="false" autocapitalize="off" wrap="off" oninput={props.on_change.reform(typed)}
                    onfocus={ctx.link().callback(|_| Msg::Typing(true))} onblur={ctx.link().callback(|_| Msg::Typing(false))} />
            }
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let props = ctx.props();
        let (true, None, Some(mount), Some(parent)) = (
            self.is_rich(props),
            &self.mounted,
            &self.mount,
            self.parent.get(),
        ) else {
            return;
        };
        // CodeMirror is still updating when it tells of a change, and must not be called back then.
        let tell = props.on_change.clone();
        let on_change = Closure::new(move |source| {
            let tell = tell.clone();
            wasm_bindgen_futures::spawn_local(async move { tell.emit(source) });
        });
        let args: [&JsValue; 4] = [
            &parent,
            &(&*props.source).into(),
            &props.label.into(),
            on_change.as_ref(),
        ];
        if let Ok(editor) = mount.apply(&JsValue::NULL, &args.into_iter().collect::<Array>()) {
            let mounted = Mounted {
                editor,
                _on_change: on_change,
            };
            mounted.show(props, None);
            self.mounted = Some(mounted);
        }
    }
}
