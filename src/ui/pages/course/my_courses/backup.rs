//! Saving *My courses* as a file, and restoring it from one.

use super::summary::counted;
use super::{Outcome, mine};
use crate::i18n::{Lang, fill};
use crate::strings::{CourseStrings, StoryStrings};
use crate::ui::browser::download;
use crate::ui::model::my_courses::file::FILE_BYTES_MAX;
use crate::ui::pages::text_file::text_of;
use wasm_bindgen_futures::spawn_local;
use web_sys::{File, HtmlInputElement};
use yew::prelude::*;

/// Says why a backup is needed, and how much the last one lacks.
pub(super) fn note(lang: Lang) -> Html {
    let strings = CourseStrings::of(lang);
    let advice = match mine(lang).changed_since_backup() {
        None => strings.backup_none.to_owned(),
        Some(count) => counted(count, strings.backup_lacks_one, strings.backup_lacks)
            .unwrap_or_else(|| strings.backup_whole.to_owned()),
    };
    html! { <p class="quiet" data-role="backup">{ fill(strings.kept_here, &[&advice]) }</p> }
}

pub(super) fn save_button(set_outcome: UseStateSetter<Outcome>, lang: Lang) -> Html {
    let onclick = move |_| {
        if download::save("netsplit-courses.json", &mine(lang).export()).is_some() {
            mine(lang).mark_backed_up();
            set_outcome.set(Outcome::default());
        }
    };
    html! {
        <button type="button" class="btn" data-role="save-courses" disabled={mine(lang).is_empty()} {onclick}>
            { CourseStrings::of(lang).save_all }
        </button>
    }
}

pub(super) fn file_chooser(set_outcome: UseStateSetter<Outcome>, lang: Lang) -> Html {
    let strings = CourseStrings::of(lang);
    let onchange = move |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        let Some(file) = input.files().and_then(|files| files.get(0)) else { return };
        let set_outcome = set_outcome.clone();
        spawn_local(async move {
            let refused = |why: String| Outcome::of(Err(fill(strings.not_restored, &[&file.name(), &why])));
            set_outcome.set(restore(&file, lang).await.unwrap_or_else(refused));
            // Otherwise the same file could not be chosen again.
            input.set_value("");
        });
    };
    html! { <label class="btn beside__file">{ strings.restore }<input type="file" class="unseen" data-role="restore" {onchange} /></label> }
}

async fn restore(file: &File, lang: Lang) -> Result<Outcome, String> {
    let strings = CourseStrings::of(lang);
    if file.size() as usize > FILE_BYTES_MAX {
        return Err(strings.file_large.to_owned());
    }
    let (text, guessed_encoding) = text_of(file).await.ok_or(strings.file_foreign)?;
    let mut restored = mine(lang).restore(&text)?;
    restored.errors.extend(guessed_encoding.map(|encoding| fill(StoryStrings::of(lang).guessed, &[encoding])));
    let news = fill(strings.restored, &[&file.name(), &restored.added.to_string(), &restored.known.to_string()]);
    Ok(Outcome { errors: restored.errors, ..Outcome::of(Ok(news)) })
}
