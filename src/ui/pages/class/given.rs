//! The files and the pasted text to grade. New files are added to the earlier ones, since late work arrives separately.

use super::files::{bytes, path};
use crate::homework::intake::Columns;
use crate::i18n::{Lang, say};
use crate::strings::LabStrings;
use web_sys::File;
use yew::prelude::*;

/// A longer list is folded.
const ROWS_SHOWN: usize = 6;

#[derive(Clone, Default)]
pub struct GradingInput {
    /// In the order in which they were chosen.
    pub files: Vec<File>,
    /// What the text field held when grading last began.
    pub pasted: Option<String>,
    /// The columns that the teacher has chosen for names and IDs.
    pub columns: Columns,
    /// The assignments of the course for which it was read. They decide what a program without a first line is for.
    pub assignments: Vec<String>,
}

#[derive(Clone, Copy)]
pub enum Removal {
    File(usize),
    Pasted,
    All,
}

/// Whether `newer`, which has the same path, is `older` chosen again. That is so if their contents are equal, or if
/// `older` has become unreadable, as a file does in a browser when it changes on disk.
async fn is_replaced(older: &File, newer: &File) -> bool {
    let content = bytes(older, 0).await;
    content.is_none() || content == bytes(newer, 0).await
}

impl GradingInput {
    pub fn is_empty(&self) -> bool {
        self.files.is_empty() && self.pasted.is_none()
    }

    pub async fn with_files(mut self, chosen: Vec<File>) -> Self {
        let mut kept = Vec::new();
        for older in self.files {
            let (older_path, mut stays) = (path(&older), true);
            for newer in chosen.iter().filter(|newer| path(newer) == older_path) {
                stays &= !is_replaced(&older, newer).await;
            }
            kept.extend(stays.then_some(older));
        }
        self.files = [kept, chosen].concat();
        self
    }

    pub fn without(mut self, removal: Removal) -> Self {
        // The table that had them may be the one that goes.
        self.columns = Columns::default();
        match removal {
            Removal::File(index) => _ = self.files.remove(index),
            Removal::Pasted => self.pasted = None,
            Removal::All => self = Self::default(),
        }
        self
    }

    /// A unique path for each file. If two students both hand in `a.txt`, the second becomes `(2)/a.txt`.
    pub fn paths(&self) -> Vec<String> {
        let mut counts = std::collections::BTreeMap::<String, u32>::new();
        let distinct = |file: &File| {
            let count = counts.entry(path(file)).and_modify(|count| *count += 1).or_insert(1);
            if *count == 1 { path(file) } else { format!("({count})/{}", path(file)) }
        };
        self.files.iter().map(distinct).collect()
    }

    pub fn view(&self, on_remove: &Callback<Removal>, lang: Lang) -> Option<Html> {
        let pasted = self.pasted.iter().map(|_| (LabStrings::of(lang).grade_pasted.to_owned(), Removal::Pasted));
        let rows = Vec::from_iter(pasted.chain(self.paths().into_iter().zip((0..).map(Removal::File))));
        let row = |&(ref name, removal): &(String, Removal)| {
            html! {
                <li>
                    <span>{ name }</span>
                    <button type="button" class="btn btn--small" aria-label={say!(lang, "Leave out {name}", "不批改 {name}")}
                        onclick={on_remove.reform(move |_| removal)}>{ lang.pick("Leave out", "不批改") }</button>
                </li>
            }
        };
        let count = rows.len();
        (count > 0).then(|| html! {
            <div class="marks__given" data-role="given">
                <details open={count <= ROWS_SHOWN}>
                    <summary>{ say!(lang, "Graded together: {count}. Further files are added to these.", "一并批改 {count} 项。再选择的文件会加入其中。") }</summary>
                    <ul>{ for rows.iter().map(row) }</ul>
                </details>
                <button type="button" class="btn" data-role="clear-given" onclick={on_remove.reform(|_| Removal::All)}>
                    { lang.pick("Clear, to grade other work", "清空，批改其他作业") }
                </button>
            </div>
        })
    }
}
