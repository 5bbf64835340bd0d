//! An exam as the query of its link, which is also how *My courses* stores it. docs/reference/exams.md has the format.

use super::{
    DATE_CHARS_MAX, Exam, INSTRUCTIONS_CHARS_MAX, POINTS_MAX, QUESTIONS_MAX, Row, TITLE_CHARS_MAX, VERSIONS_MAX,
};
use crate::homework::query::{decoded, unstuck, value};
use crate::i18n::{Lang, say};

/// What stands between the site's address and the query.
pub const ADDRESS: &str = "#/teach/exam?";
const FORMAT: u32 = 2;

impl Exam {
    /// `v=` comes last, so that a link that was cut off is not taken for a shorter exam.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub fn query(&self) -> String {
        let has_spare_versions =
            self.rows.iter().any(|row| row.kind != super::GUIDE && row.names.len() > self.versions);
        let rows = Vec::from_iter(self.rows.iter().map(|Row { lesson, kind, names }| {
            let written = if !has_spare_versions && names.iter().all(|it| *it == names[0]) || kind == super::GUIDE {
                &names[..1]
            } else {
                &names[..]
            };
            format!("{lesson}.{kind}.{}", written.join("."))
        }));
        let encoded = crate::homework::query::encoded;
        let additions = [
            (!self.date.is_empty()).then(|| format!("&date={}", encoded(&self.date))),
            (self.points > 0).then(|| format!("&points={}", self.points)),
            (!self.instructions.is_empty()).then(|| format!("&instructions={}", encoded(&self.instructions))),
        ];
        let additions = String::from_iter(additions.into_iter().flatten());
        let end = match self.is_shuffled {
            true => format!("{additions}&v={FORMAT}"),
            false if additions.is_empty() && !has_spare_versions => "&v=1".to_owned(),
            false => format!("{additions}&shuffle=no&v={FORMAT}"),
        };
        let (title, lang) = (encoded(&self.title), self.lang.tag());
        format!("title={title}&in={lang}&versions={}&q={}{end}", self.versions, rows.join(","))
    }

    /// The error is a sentence in `lang`. Whether the questions exist is for [`super::Catalog::check`] to say.
    pub fn read(query: &str, lang: Lang) -> Result<Self, String> {
        match value(query, "v").and_then(|it| unstuck(it).parse().ok()) {
            Some(format @ 1..=FORMAT) => Self::parse(query, format).map_err(|key| {
                say!(
                    lang,
                    "The exam’s link is damaged at “{key}=”. Copy it again.",
                    "试卷链接中的“{key}=”已损坏。请重新复制。"
                )
            }),
            Some(0) | None => {
                Err(say!(lang, "The exam’s link is cut off. Copy all of it.", "试卷的链接不完整。请复制整个链接。"))
            }
            Some(_) => {
                Err(say!(lang, "This exam needs a newer version of Netsplit.", "这份试卷需要更新版本的 Netsplit。"))
            }
        }
    }

    /// The error is the key of the damaged value.
    fn parse(query: &str, format: u32) -> Result<Self, &'static str> {
        let text = |key| decoded(value(query, key).unwrap_or_default()).ok_or(key);
        let mut exam = Self::new(Lang::from_tag(&text("in")?).ok_or("in")?);
        let limited = |key, chars_max| Some(text(key)?).filter(|it| it.chars().count() <= chars_max).ok_or(key);
        exam.set_title(&limited("title", TITLE_CHARS_MAX)?);
        exam.set_date(&limited("date", DATE_CHARS_MAX)?);
        exam.set_instructions(&limited("instructions", INSTRUCTIONS_CHARS_MAX)?);
        exam.points =
            value(query, "points").unwrap_or("0").parse().ok().filter(|it| *it <= POINTS_MAX).ok_or("points")?;
        exam.is_shuffled = match value(query, "shuffle") {
            None => format > 1,
            Some("no") => false,
            Some(_) => return Err("shuffle"),
        };
        exam.versions =
            text("versions")?.parse().ok().filter(|it| (1..=VERSIONS_MAX).contains(it)).ok_or("versions")?;
        let list = text("q")?;
        let most = list.split(',').map(|row| row.split('.').skip(2).count()).max().unwrap_or(0);
        let with_spare = if format == 1 { exam.versions } else { most.clamp(exam.versions, VERSIONS_MAX) };
        let rows: Option<Vec<Row>> = list.split_terminator(',').map(|it| parse_row(it, with_spare)).collect();
        exam.rows = rows.filter(|rows| rows.len() <= QUESTIONS_MAX).ok_or("q")?;
        Ok(exam)
    }
}

fn parse_row(text: &str, versions: usize) -> Option<Row> {
    let is_id = |word: &str| !word.is_empty() && word.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'-');
    let mut words = text.split('.').map(str::to_owned);
    let (lesson, kind) = (words.next()?, words.next()?);
    let is_whole = text.split('.').all(is_id) && [1, versions].contains(&words.clone().count());
    is_whole.then(|| Row { lesson, kind, names: words.cycle().take(versions).collect() })
}
