//! Choosing and reading the files to grade, and encoding them for the worker that grades.

use super::work::Order;
use crate::homework::intake::{Columns, FILE_BYTES_MAX, TaskName, UNPACKED_BYTES_MAX, is_systems_own};
use crate::i18n::Lang;
use crate::ui::browser::{chunks, texts};
use js_sys::{Reflect, Uint8Array};
use std::ops::Range;
use wasm_bindgen_futures::JsFuture;
use web_sys::{File, FileList, HtmlInputElement};
use yew::prelude::*;

/// A button that chooses files, or a folder of them.
pub fn chooser(label: &'static str, role: &'static str, on_chosen: &Callback<Vec<File>>) -> Html {
    let chosen = on_chosen.reform(|event: Event| {
        let Some(input) = event.target_dyn_into::<HtmlInputElement>() else {
            return Vec::new();
        };
        let files = listed(input.files());
        // The same file can then be chosen again.
        input.set_value("");
        files
    });
    html! {
        <label class="btn beside__file">
            <input type="file" class="unseen" multiple={matches!(role, "files" | "folder")} webkitdirectory={role == "folder"}
                onchange={chosen} data-role={role} />
            { label }
        </label>
    }
}

/// The files, sorted by path, without the metadata files that operating systems add to folders.
pub fn listed(files: Option<FileList>) -> Vec<File> {
    let all = files.iter().flat_map(|files| (0..files.length()).filter_map(|index| files.get(index)));
    let mut all: Vec<File> = all.filter(|file| !path(file).split('/').any(is_systems_own)).collect();
    all.sort_by_cached_key(path);
    all
}

/// A file's name or, in a folder, its path.
pub fn path(file: &File) -> String {
    let path = Reflect::get(file, &"webkitRelativePath".into()).ok();
    let path = path.and_then(|path| path.as_string());
    path.filter(|path| !path.is_empty()).unwrap_or_else(|| file.name())
}

/// Reads a file. `None` if that fails, if the file is too large, or if it would exceed the limit for all files
/// together, of which `used_bytes` are already read.
pub async fn bytes(file: &File, used_bytes: usize) -> Option<Vec<u8>> {
    let bytes_max = if file.name().to_lowercase().ends_with(".zip") { UNPACKED_BYTES_MAX } else { FILE_BYTES_MAX };
    (file.size() <= bytes_max as f64 && file.size() + used_bytes as f64 <= UNPACKED_BYTES_MAX as f64).then_some(())?;
    let buffer = JsFuture::from(file.array_buffer()).await.ok()?;
    Some(Uint8Array::new(&buffer).to_vec())
}

/// Encodes a grading job: a serialised [`Order`], followed by the contents of all files.
pub async fn order(
    files: Vec<(String, Vec<u8>)>,
    unread: Vec<String>,
    assignments: Vec<String>,
    columns: Columns,
    seeds: Range<u64>,
    lang: Lang,
) -> Vec<u8> {
    let order = Order {
        files: files.iter().map(|(name, bytes)| (name.clone(), bytes.len())).collect(),
        unread,
        tasks: task_names().await,
        assignments,
        columns,
        seeds,
        lang: lang.tag().to_owned(),
    };
    let mut all = postcard::to_vec(&order).unwrap_or_default();
    all.reserve_exact(files.iter().map(|(_, bytes)| bytes.len()).sum());
    files.into_iter().for_each(|(_, bytes)| all.extend(bytes));
    all
}

/// Every task with its titles in both languages, as far as they load, since a student may name it in either.
async fn task_names() -> Vec<TaskName> {
    let mut names = Vec::new();
    for entry in chunks::entries() {
        let (lesson, mut proses) = (entry.about.id, Vec::new());
        for lang in Lang::ALL {
            proses.extend(match texts::known(lesson, lang) {
                None => texts::fetch(lesson, lang, false).await,
                known => known,
            });
        }
        for task in (entry.tasks)() {
            let titles = proses.iter().filter_map(|prose| prose.get(&format!("task.{task}")));
            names.push(TaskName::new(lesson, task, titles.map(|it| it.0.to_owned()).collect()));
        }
    }
    names
}
