//! The ID that a student gives once, in a course that gives each student their own seeds.

use crate::i18n::Lang;
use crate::strings::{LabStrings, Strings};
use crate::ui::browser::{enrolment, site_url};
use crate::ui::site::hand_in::{name, name_field};
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub lang: Lang,
    /// Emitted when the ID is another.
    pub on_id: Callback<()>,
}

/// The fields for the ID and the name, or the ID that was given.
#[component]
pub fn Identity(props: &Props) -> Html {
    let (lang, field) = (props.lang, use_node_ref());
    let draw = use_force_update();
    let label = lang.pick("Your student ID", "你的学号");
    if let Some(id) = enrolment::id() {
        let change = props.on_id.reform(|_: MouseEvent| enrolment::set_id(""));
        return html! {
            <p class="beside__row" data-role="id-given">
                <span>{ label }{ LabStrings::of(lang).colon }<strong>{ id }</strong></span>
                // An LMS gives the ID itself.
                if site_url::packed_course().is_none() {
                    <button type="button" class="btn btn--quiet" onclick={change}>{ lang.pick("Change", "更改") }</button>
                }
            </p>
        };
    }
    let submit = {
        let field = field.clone();
        props.on_id.reform(move |event: SubmitEvent| {
            event.prevent_default();
            let typed = field.cast::<HtmlInputElement>().map(|it| it.value());
            enrolment::set_id(&typed.unwrap_or_default());
        })
    };
    html! {
        <form class="beside__stack" onsubmit={submit}>
            <label class="field">
                <span>{ label }</span>
                <input ref={field} required=true maxlength="64" pattern=r"[^\(\)]*" autocomplete="off" autocapitalize="off"
                    spellcheck="false" aria-describedby="help-id" data-role="id" />
            </label>
            <p id="help-id" class="field__help">{ lang.pick(
                "Your runs are made from your ID, and count only for it. Check it before you begin.",
                "你的运行由学号生成，也只对这个学号有效。开始前请核对。",
            ) }</p>
            { name_field(Strings::of(lang), "help-name", &name(), &Callback::from(move |()| draw.force_update())) }
            <button type="submit" class="btn btn--primary">{ lang.pick("Begin", "开始") }</button>
        </form>
    }
}
