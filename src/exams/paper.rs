//! An exam and its key as HTML to print. The page's preview is made of the same pieces as the files.

use super::item::{Item, Origin};
use super::{Arrangement, Catalog, Exam};
use crate::i18n::{Lang, say};
use html_escape::{encode_double_quoted_attribute, encode_text};

pub static STYLE: &str = include_str!("../../static/paper.css");
/// Options up to this length stand side by side, which saves paper.
const SHORT_OPTION_BYTES_MAX: usize = 15;

#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Part {
    /// What students get. It has no answer, id or link.
    Questions,
    Key,
}

pub struct Paper<'a> {
    exam: &'a Exam,
    catalog: &'a Catalog,
    pub arrangement: Arrangement<'a>,
    part: Part,
    /// The address of the site that the key links to, up to the `#`.
    site: &'a str,
}

pub fn version_letter(version: usize) -> char {
    char::from(b'A' + version as u8)
}

impl<'a> Paper<'a> {
    pub fn new(exam: &'a Exam, catalog: &'a Catalog, part: Part, site: &'a str) -> Self {
        Self { exam, catalog, arrangement: Arrangement::of(exam, catalog), part, site }
    }

    /// All versions, or `only` one, as a page that needs no other file.
    pub fn file(&self, only: Option<usize>) -> String {
        let mut html = format!(
            "<!DOCTYPE html>\n<html lang=\"{}\">\n<head>\n<meta charset=\"utf-8\">\n\
             <meta name=\"viewport\" content=\"width=device-width\">\n<title>{}</title>\n<style>\n{STYLE}{}</style>\n</head>\n<body>\n",
            self.exam.lang.tag(),
            self.title(),
            self.footers(only)
        );
        for version in self.printed(only) {
            html += &format!("<div class=\"paper\" data-version=\"{version}\">\n{}\n", self.head(version));
            for position in 0..self.exam.rows.len() {
                html += &(self.question(version, position) + "\n");
            }
            html += "</div>\n";
        }
        html + "</body>\n</html>\n"
    }

    pub fn printed(&self, only: Option<usize>) -> core::ops::Range<usize> {
        only.map_or(0..self.exam.versions, |version| version..version + 1)
    }

    /// Style rules that number each version's pages from 1, and put its name on each.
    pub fn footers(&self, only: Option<usize>) -> String {
        let rules = |version: usize| {
            let (page, name) = (format!("version-{version}"), self.name(version));
            let part =
                if self.part == Part::Key { self.exam.lang.pick(" · Answer key", " · 参考答案") } else { "" };
            format!(
                ".paper[data-version=\"{version}\"] {{ page: {page}; }}\n\
                 @page {page} {{ counter-increment: {page}; @bottom-left {{ content: \"{name}{part}\"; }} \
                 @bottom-center {{ content: counter({page}); }} }}\n"
            )
        };
        self.printed(only).map(rules).collect()
    }

    /// A sentence in `lang`, if neighbours could usefully copy each other's letters.
    pub fn copying_warning(&self, lang: Lang) -> Option<String> {
        let (pair, shared) = self.arrangement.too_alike()?;
        let ([one, other], all) = (pair.map(version_letter), self.exam.rows.len());
        Some(say!(
            lang,
            "Versions {one} and {other} have the same right letters at {shared} of {all} numbers. Add or replace questions to make copying harder.",
            "{one} 卷和 {other} 卷在 {all} 个题号中有 {shared} 个的正确选项字母相同。增加或更换题目可以让抄袭更难。"
        ))
    }

    fn title(&self) -> String {
        let (lang, typed) = (self.exam.lang, self.exam.title.trim());
        let title = encode_text(if typed.is_empty() { lang.pick("Exam", "试卷") } else { typed });
        match self.part {
            Part::Questions => title.into_owned(),
            Part::Key => say!(lang, "Answer key: {title}", "参考答案：{title}"),
        }
    }

    /// A question's printed number, such as `B-3`, so that a loose page shows its version. `B3` would be a node's name.
    pub fn number(&self, version: usize, position: usize) -> String {
        String::from_iter((self.exam.versions > 1).then(|| format!("{}-", version_letter(version))))
            + &(position + 1).to_string()
    }

    /// A version's letter and code.
    fn name(&self, version: usize) -> String {
        match self.exam.versions {
            1 => self.exam.code(version),
            _ => {
                say!(self.exam.lang, "Version {} · {}", "{} 卷 · {}", version_letter(version), self.exam.code(version))
            }
        }
    }

    /// The date and the points, as a paragraph, if the exam has either.
    fn facts(&self) -> String {
        let Exam { date, points, rows, lang, .. } = self.exam;
        let total = points * rows.len();
        let points = (*points > 0).then(|| {
            say!(*lang, "Points: {points} for each question, {total} in all", "每题 {points} 分，共 {total} 分")
        });
        let date = Some(date.trim()).filter(|it| !it.is_empty()).map(|it| format!("<bdi>{}</bdi>", encode_text(it)));
        let facts = Vec::from_iter(date.into_iter().chain(points)).join(" · ");
        if facts.is_empty() { facts } else { format!("<p>{facts}</p>") }
    }

    /// What stands above a version's questions.
    pub fn head(&self, version: usize) -> String {
        let lang = self.exam.lang;
        let below = match self.part {
            Part::Questions => format!(
                "<p class=\"paper__student\"><span>{}</span><span>{}</span></p><p>{}</p><p class=\"paper__instructions\">{}</p>",
                lang.pick("Name", "姓名"),
                lang.pick("Student ID", "学号"),
                lang.pick(
                    "Circle the letter of the right answer. Where a question says “Choose all that apply”, one or more are right.",
                    "请圈出正确选项的字母。标有“多选”的题目有一个或多个正确选项。"
                ),
                encode_text(self.exam.instructions.trim())
            ),
            Part::Key => {
                let answers = self.arrangement.versions[version].iter().enumerate().map(|(position, place)| {
                    format!("<li>{} <b>{}</b></li>", self.number(version, position), place.right_letters())
                });
                format!("<ul class=\"paper__answers\">{}</ul>", String::from_iter(answers))
            }
        };
        let (title, name, facts) = (self.title(), self.name(version), self.facts());
        format!("<div class=\"paper__head\"><h2><bdi>{title}</bdi> <span>{name}</span></h2>{facts}{below}</div>")
    }

    /// A question, or in the key its answer. `position` counts from zero.
    pub fn question(&self, version: usize, position: usize) -> String {
        let places = &self.arrangement.versions[version];
        let (place, lang) = (&places[position], self.exam.lang);
        let (item, row) = (place.item, &self.exam.rows[place.row]);
        let shown = place.options().filter(|(.., is_right)| *is_right || self.part == Part::Questions);
        let options = shown.map(|(letter, html, _)| format!("<li><b>({letter})</b> <span>{html}</span></li>"));
        let are_short = item.options.iter().all(|(text, _)| text.len() <= SHORT_OPTION_BYTES_MAX);
        let class = if are_short { "paper__options paper__options--short" } else { "paper__options" };
        let options = format!("<ul class=\"{class}\">{}</ul>", String::from_iter(options));
        let new_legend = item.legend.filter(|_| places[..position].iter().all(|it| it.item.legend != item.legend));
        let legend = new_legend.map(|it| format!("<p class=\"paper__legend\">{}</p>", encode_text(it)));
        let body = match self.part {
            Part::Questions => legend.unwrap_or_default() + &item.stem + &options,
            Part::Key => options + &item.reason + &self.source(&row.lesson, item),
        };
        let lesson = encode_text(self.catalog.pool(row).about.title.get(lang));
        format!(
            "<div class=\"paper__question\"><h3>{}. <small>{lesson}</small></h3>{body}</div>",
            self.number(version, position)
        )
    }

    /// The key's links to where a question comes from. Only the question's short address is printed in full, since a
    /// run's link is too long to type.
    fn source(&self, lesson: &str, item: &Item) -> String {
        let (lang, site) = (self.exam.lang, self.site);
        let link = |to: &str, text: &str| {
            format!("<a href=\"{}\">{}</a>", encode_double_quoted_attribute(to), encode_text(text))
        };
        let written_out = |to: String| link(&to, &to);
        let run = |run: &str, text: &str| link(&format!("{site}#/lesson/{lesson}?run={run}"), text);
        let mut parts = Vec::new();
        if let Some(Origin { address_name, moment }) = &item.origin {
            parts.push(encode_text(item.title).into_owned());
            parts.push(written_out(format!("{site}#/lesson/{lesson}?practice={address_name}")));
            parts.push(run(moment.link, lang.pick("The run", "这次运行")));
            parts.extend(
                moment.twin.map(|twin| run(twin, lang.pick("A run that looks the same", "看起来相同的另一次运行"))),
            );
        } else {
            parts.push(written_out(format!("{site}#/guide/{lesson}")));
        }
        format!("<p class=\"paper__source\">{}</p>", parts.join(" · "))
    }
}
