//! Submissions in the file that the page exports.

use crate::file::{Refusal, submissions};
use crate::hand_in::Row;
use engine::i18n::{Lang, say};
use serde::de::IgnoredAny;

/// Whether a text is JSON rather than a list of lines.
fn is_json(text: &str) -> bool {
    let text = text.trim_start();
    let inside = text.strip_prefix('{').map(str::trim_start);
    inside.is_some_and(|inside| inside.starts_with(['"', '}']))
}

/// The exported files that are pasted into a text. A text that is other JSON, or damaged, counts as one.
pub(crate) fn exports_in(text: &str) -> Vec<&str> {
    let (mut exports, mut rest) = (Vec::new(), text);
    while let Some(at) = rest.find("\"netsplit\"") {
        let Some(before) = rest[..at].trim_end().strip_suffix('{') else {
            break;
        };
        rest = &rest[before.len()..];
        let mut values = serde_json::Deserializer::from_str(rest).into_iter::<IgnoredAny>();
        let end = values.next().and_then(Result::ok).map_or(rest.len(), |_| values.byte_offset());
        exports.push(&rest[..end]);
        rest = &rest[end..];
    }
    if exports.is_empty() && is_json(text) {
        exports.push(text);
    }
    exports
}

pub fn exported(file: &str, text: &str, lang: Lang) -> Result<Vec<Row>, String> {
    let all = submissions(text).map_err(|refusal| refused(refusal, lang))?;
    let row = |mut cells: [String; 3]| {
        // A student who gave no name can be identified by the file.
        if cells[0].trim().is_empty() {
            file.clone_into(&mut cells[0]);
        }
        Row { cells }
    };
    Ok(all.into_iter().map(row).collect())
}

fn refused(refusal: Refusal, lang: Lang) -> String {
    match refusal {
        Refusal::Oversized => say!(
            lang,
            "it is too large to be homework; ask for the file that \"Export as a file\" makes",
            "文件太大，不会是作业；请对方重新用“导出为文件”生成"
        ),
        Refusal::Foreign => say!(
            lang,
            "it is JSON, but no homework; ask for the file that \"Export as a file\" makes",
            "它是 JSON，但不是作业；请对方重新用“导出为文件”生成"
        ),
        Refusal::Newer => say!(
            lang,
            "it was exported by a newer version of the site; grade it with that version",
            "它由更新版本的网站导出；请用那个版本评分"
        ),
        Refusal::Damaged => say!(
            lang,
            "it is damaged: something is missing or changed; ask for the exported file again",
            "文件已损坏，有内容缺失或被改动；请对方重新导出"
        ),
    }
}

pub(crate) fn without_links(lang: Lang) -> String {
    say!(
        lang,
        "no row has a link to a run, so nothing in it can be graded; ask for the lines that \"Hand in\" gives, or for \
         the file that \"Export as a file\" makes",
        "没有一行带有运行的链接，因此无法评分；请对方提供“提交”给出的那一行，或用“导出为文件”生成的文件"
    )
}
