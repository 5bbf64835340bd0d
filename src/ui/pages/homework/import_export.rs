//! The buttons that export the homework as a file, import such a file, and erase all work in this browser.

use super::storage::{self, ImportCounts};
use crate::homework::file::{self, BYTES_MAX, Refusal};
use crate::i18n::{Lang, Text, fill};
use crate::strings::LabStrings;
use js_sys::Array;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Blob, File, HtmlInputElement, Url};
use yew::prelude::*;

/// The properties of [`Transfer`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The text of the file.
    pub text: AttrValue,
    /// The reader's language.
    pub lang: Lang,
    /// Emitted when the stored homework changes.
    pub on_change: Callback<()>,
}

static NOT_OWN: Text = Text::new(
    "Left out, since their runs do not solve them with one of your seeds: {0}.",
    "有 {0} 个任务未导入：其运行没有用你的种子完成任务。",
);

/// The latest status message: whether it reports success, and its text.
type Status = Option<(bool, String)>;

/// The buttons and their status message.
#[component]
pub fn Transfer(props: &Props) -> Html {
    let (lang, lab) = (props.lang, LabStrings::of(props.lang));
    let status = use_state(|| Status::None);
    let is_confirming = use_state(|| false);
    let address = use_download(&props.text);
    let report = {
        let (status, on_change) = (status.setter(), props.on_change.clone());
        Callback::from(move |words: (bool, String)| {
            status.set(Some(words));
            on_change.emit(());
        })
    };
    let chosen = {
        let report = report.clone();
        move |event: Event| {
            let Some(input) = event.target_dyn_into::<HtmlInputElement>() else {
                return;
            };
            if let Some(file) = input.files().and_then(|files| files.get(0)) {
                let report = report.clone();
                spawn_local(async move { report.emit(import_file(&file, lang).await) });
            }
            // The same file can then be chosen again.
            input.set_value("");
        }
    };
    let set_confirming = {
        let is_confirming = is_confirming.setter();
        Callback::from(move |is_open: bool| is_confirming.set(is_open))
    };
    html! {
        <>
            <div class="beside__row">
                <a class="btn" href={address} download="netsplit-homework.json" data-role="export">
                    { lab.export }
                </a>
                <label class="btn beside__file">
                    <input type="file" class="unseen" accept=".json,application/json"
                        onchange={chosen} data-role="import" />
                    { lab.import }
                </label>
                <button type="button" class="btn btn--danger" aria-expanded={is_confirming.to_string()}
                    onclick={set_confirming.reform(|_| true)} data-role="forget">{ lab.forget }</button>
            </div>
            if *is_confirming { { erase_confirmation(lang, &set_confirming, &report) } }
            <div role="status">
                if let Some((is_success, words)) = &*status {
                    <p class={if *is_success { "notice notice--good" } else { "notice notice--bad" }}
                        data-role="said">{ words }</p>
                }
            </div>
        </>
    }
}

/// Asks for confirmation before all work is erased.
fn erase_confirmation(lang: Lang, set_confirming: &Callback<bool>, report: &Callback<(bool, String)>) -> Html {
    let lab = LabStrings::of(lang);
    let forget = {
        let (set_confirming, report) = (set_confirming.clone(), report.clone());
        move |_: MouseEvent| {
            storage::forget();
            set_confirming.emit(false);
            report.emit((true, lab.forgotten.to_owned()));
        }
    };
    html! {
        <div class="beside__sure" role="group" aria-label={lab.forget}>
            <p role="alert">{ lab.forget_sure }</p>
            <div class="beside__row">
                <button type="button" class="btn btn--danger" onclick={forget}
                    data-role="forget-all">{ lab.forget_yes }</button>
                <button type="button" class="btn" onclick={set_confirming.reform(|_| false)}>
                    { lab.forget_no }
                </button>
            </div>
        </div>
    }
}

/// Imports a file and reports the result.
async fn import_file(file: &File, lang: Lang) -> (bool, String) {
    let lab = LabStrings::of(lang);
    // Reject a grossly oversized file without reading it.
    if file.size() > BYTES_MAX as f64 {
        return (false, lab.import_oversized.to_owned());
    }
    let Some((text, guess)) = crate::ui::pages::text_file::text_of(file).await else {
        return (false, lab.import_unread.to_owned());
    };
    match file::read(&text) {
        Ok(homework) => {
            let remark = guess.map(|encoding| fill(crate::strings::StoryStrings::of(lang).guessed, &[encoding]));
            let summary = import_summary(storage::take(&homework).await, lang);
            (true, Vec::from_iter([summary].into_iter().chain(remark)).join(" "))
        }
        Err(Refusal::Oversized) => (false, lab.import_oversized.to_owned()),
        Err(Refusal::Foreign) => (false, lab.import_foreign.to_owned()),
        Err(Refusal::Newer) => (false, lab.import_newer.to_owned()),
        Err(Refusal::Damaged) => (false, lab.import_damaged.to_owned()),
    }
}

fn import_summary(taken: ImportCounts, lang: Lang) -> String {
    let lab = LabStrings::of(lang);
    let mut words = fill(lab.imported, &[&taken.added.to_string()]);
    for (count, left_out) in [
        (taken.left_out, lab.left_out),
        (taken.unsolved, if crate::ui::browser::enrolment::own().is_some() { NOT_OWN.get(lang) } else { lab.unsolved }),
    ] {
        if count > 0 {
            words.push(' ');
            words += &fill(left_out, &[&count.to_string()]);
        }
    }
    words
}

/// An object URL from which `text` can be downloaded. It is revoked when the text changes.
#[hook]
fn use_download(text: &AttrValue) -> Option<AttrValue> {
    let address = use_state(|| None);
    {
        let address = address.setter();
        use_effect_with(text.clone(), move |text| {
            let url = blob_address(text);
            address.set(url.clone().map(AttrValue::from));
            move || {
                if let Some(url) = url {
                    // Revoking a URL that was created above does not fail.
                    let _ = Url::revoke_object_url(&url);
                }
            }
        });
    }
    (*address).clone()
}

fn blob_address(text: &str) -> Option<String> {
    let blob = Blob::new_with_str_sequence(&Array::of1(&JsValue::from(text))).ok()?;
    Url::create_object_url_with_blob(&blob).ok()
}
