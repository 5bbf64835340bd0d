//! The ID that a student gives once, in a course that gives each student their own seeds.

use crate::i18n::{Lang, say};
use crate::strings::{LabStrings, Strings};
use crate::ui::browser::documents::documents;
use crate::ui::browser::focus::focus_on;
use crate::ui::browser::{enrolment, site_url};
use crate::ui::model::program_draft::change_student;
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
    let label = Strings::of(lang).more().your_id;
    let is_changing = use_state(|| false);
    use_effect_with(*is_changing, |is_changing| {
        if *is_changing {
            focus_on("[data-role=id]");
        }
    });
    let given = enrolment::id();
    if let Some(id) = given.clone().filter(|_| !*is_changing) {
        let change = move |_| is_changing.set(true);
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
            let typed = field.cast::<HtmlInputElement>().map(|it| it.value()).unwrap_or_default();
            if let Some(earlier) = enrolment::id() {
                change_student(documents(), &earlier, &typed);
            }
            enrolment::set_id(&typed);
            is_changing.set(false);
        })
    };
    let help = match &given {
        Some(id) => say!(
            lang,
            "What you have solved counts only for the ID {id}. With another ID you must solve it again, and your drafts in Python are put away. Nothing is deleted: enter {id} again to get it all back. If you only mistyped your ID, you can instead keep it, hand in, and tell your teacher.",
            "你已完成的任务只对学号 {id} 有效。换成别的学号后需要重做，Python 草稿也会被收起。记录不会被删除：再次输入 {id} 即可找回。如果只是填错了学号，也可以保留它，照常提交，并告诉老师。"
        ),
        None => say!(
            lang,
            "Your runs are made from your ID, and count only for it. Check it before you begin.",
            "你的运行由学号生成，也只对这个学号有效。开始前请核对。"
        ),
    };
    html! {
        <form class="beside__stack" onsubmit={submit}>
            <label class="field">
                <span>{ label }</span>
                <input ref={field} required=true maxlength="64" pattern=r"[^\(\)]*" autocomplete="off" autocapitalize="off"
                    spellcheck="false" aria-describedby="help-id" data-role="id" ~defaultValue={given.clone().unwrap_or_default()} />
            </label>
            <p id="help-id" class={if given.is_some() { "notice" } else { "field__help" }}>{ help }</p>
            { name_field(Strings::of(lang), "help-name", &name(), &Callback::from(move |()| draw.force_update())) }
            <button type="submit" class="btn btn--primary">{ if given.is_some() { lang.pick("Use this ID", "使用这个学号") } else { lang.pick("Begin", "开始") } }</button>
        </form>
    }
}
