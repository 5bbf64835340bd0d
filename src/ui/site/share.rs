//! The share dialog: the link to this run, and data for comparing another run with it.

use crate::i18n::fill;
use crate::session::LinkError;
use crate::session::export::Format;
use crate::sim::{Micros, digest_hex};
use crate::strings::Strings;
use crate::strings::values;
use crate::ui::browser::classroom_url;
use crate::ui::browser::clipboard;
use crate::ui::browser::download::save;
use crate::ui::browser::settings::use_prefs;
use crate::ui::model::sharer_note::{CHARS_MAX, clean, encoded};
use crate::ui::widgets::dialog::Dialog;
use crate::ui::widgets::icons::{Sign, icon};
use html_escape::encode_double_quoted_attribute as escaped;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::platform::spawn_local;
use yew::prelude::*;

/// The height in pixels of an embedded frame that is 800 pixels wide. `xtask/src/links.rs` uses the same.
const FRAME_HEIGHT: u32 = 489;

/// The run being shared.
#[derive(Clone, PartialEq, Debug)]
pub struct Shared {
    /// The name of the lesson.
    pub title: AttrValue,
    /// The whole address of the run, or why it has none.
    pub address: Result<AttrValue, LinkError>,
    /// The address for an embedded frame.
    pub embed: AttrValue,
    /// The digest of its trace.
    pub digest: u64,
    /// The step and time of the moment.
    pub moment: (u32, Micros),
}

/// The share dialog; `pictures` are the buttons that save the drawings.
pub fn share_dialog(
    strings: &Strings,
    shared: &Shared,
    export: &Callback<Format, String>,
    pictures: Html,
    on_close: &Callback<()>,
) -> Html {
    let Shared { address, digest, moment: (step, at), .. } = shared;
    let moment = fill(strings.more().check_at, &[&at.to_string(), &step.to_string()]);
    html! {
        <Dialog key="share" title={strings.more().share_title} {on_close}>
            { match address {
                Ok(address) => html! {
                    <Addresses title={&shared.title} {address} embed={&shared.embed} />
                },
                Err(error) => html! {
                    <p class="notice notice--bad">
                        { icon(Sign::Violated) }{ values::link_error(strings, error) }
                    </p>
                },
            } }
            <dl class="facts">
                <div><dt>{ strings.more().share_moment }</dt><dd>{ moment }</dd></div>
                <div>
                    <dt>{ strings.more().share_digest }</dt>
                    <dd><code translate="no" data-role="digest">{ digest_hex(*digest) }</code></dd>
                </div>
            </dl>
            <p class="quiet">{ strings.more().share_digest_note }</p>
            <h3>{ strings.more().export_title }</h3>
            <ul class="exports">{ for Format::ALL.map(|format| export_button(strings, format, export)) }</ul>
            { pictures }
        </Dialog>
    }
}

/// A button that saves the run in a format.
fn export_button(strings: &Strings, format: Format, export: &Callback<Format, String>) -> Html {
    let more = strings.more();
    let words = match format {
        Format::Csv => more.export_csv,
        Format::Json => more.export_json,
        Format::Edn => more.export_edn,
        Format::Mermaid => more.export_mermaid,
        Format::Shiviz => more.export_shiviz,
        Format::Otlp => more.export_otlp,
    };
    let export = export.clone();
    let press = move |_: MouseEvent| {
        let file = format!("netsplit.{}", format.file_end());
        let mut text = export.emit(format);
        if format == Format::Csv {
            // Without a byte order mark, Excel reads the file in a legacy code page.
            text.insert(0, '\u{feff}');
        }
        // There is no fallback if the browser cannot create the file.
        let _ = save(&file, &text);
    };
    html! {
        <li>
            <button type="button" class="btn" data-role={format!("export-{}", format.name())} onclick={press}>
                { words }
            </button>
        </li>
    }
}

#[derive(Properties, PartialEq)]
struct AddressProps {
    title: AttrValue,
    address: AttrValue,
    embed: AttrValue,
}

/// The run's URLs, including the sharer's note.
#[component]
fn Addresses(props: &AddressProps) -> Html {
    let strings = use_prefs().strings();
    let more = strings.more();
    let sharer_text = use_state(String::new);
    let on_input = {
        let sharer_text = sharer_text.setter();
        move |event: InputEvent| {
            let field = event.target_dyn_into::<HtmlInputElement>();
            sharer_text.set(field.map(|field| clean(&field.value())).unwrap_or_default());
        }
    };
    let with_note = |address: &AttrValue| match sharer_text.is_empty() {
        true => classroom_url::for_others(address),
        false => format!("{}&say={}", classroom_url::for_others(address), encoded(&sharer_text)),
    };
    let frame = format!(
        "<iframe src=\"{}\" title=\"{}\" width=\"100%\" height=\"{FRAME_HEIGHT}\"></iframe>",
        escaped(&with_note(&props.embed)),
        escaped(&props.title)
    );
    let chars_max = CHARS_MAX.to_string();
    html! {
        <>
            <p>{ more.share_note }</p>
            <label class="field">
                <span>{ fill(more.share_say, &[&chars_max]) }</span>
                <input maxlength={chars_max.clone()} oninput={on_input} />
                <small class="field__help">{ more.share_say_note }</small>
            </label>
            <CopyField label={more.share_link} text={with_note(&props.address)} />
            { classroom_url::note(strings, &props.address) }
            <CopyField label={more.share_embed} text={frame} />
        </>
    }
}

/// The properties of [`CopyField`].
#[derive(Properties, PartialEq)]
#[allow(missing_docs)]
pub struct CopyProps {
    /// The label for the text.
    pub label: AttrValue,
    pub text: AttrValue,
    /// How many lines of it are shown.
    #[prop_or(2)]
    pub rows: usize,
}

/// A text with a button that copies it. Where the browser refuses, the text is selected for the
/// reader to copy.
#[component]
pub fn CopyField(props: &CopyProps) -> Html {
    let strings = use_prefs().strings();
    let field = use_node_ref();
    let outcome = use_state(|| "");
    {
        // Any earlier copy result refers to a different text.
        let outcome = outcome.setter();
        use_effect_with(props.text.clone(), move |_| outcome.set(""));
    }
    let copy = {
        let (field, outcome, text) = (field.clone(), outcome.setter(), props.text.clone());
        move |_: MouseEvent| {
            let (field, outcome, text) = (field.clone(), outcome.clone(), text.clone());
            spawn_local(async move {
                if clipboard::copy(&text).await {
                    outcome.set(strings.more().copied);
                    return;
                }
                if let Some(field) = field.cast::<HtmlTextAreaElement>() {
                    let _ = field.focus();
                    field.select();
                }
                outcome.set(strings.more().copy_by_hand);
            });
        }
    };
    html! {
        <div class="copy">
            <label>
                <span>{ &props.label }</span>
                <textarea ref={field} readonly=true rows={props.rows.to_string()} value={&props.text} />
            </label>
            <button type="button" class="btn" onclick={copy}>
                { icon(Sign::Copy) }<span>{ strings.more().copy }</span>
            </button>
            <p class="copy__outcome" role="status">{ *outcome }</p>
        </div>
    }
}
