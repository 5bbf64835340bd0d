//! An exam and its key as HTML to print. The page's preview is made of the same pieces as the files.

use super::item::{Item, Origin};
use super::{Catalog, Exam, Row};
use crate::i18n::say;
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

#[derive(Copy, Clone)]
pub struct Paper<'a> {
    pub exam: &'a Exam,
    pub catalog: &'a Catalog,
    pub part: Part,
    /// The address of the site that the key links to, up to the `#`.
    pub site: &'a str,
}

pub fn version_letter(version: usize) -> char {
    char::from(b'A' + version as u8)
}

fn option_letter(option: usize) -> char {
    char::from(b'a' + option as u8)
}

pub(super) fn right_letters(item: &Item) -> String {
    let right = item.options.iter().enumerate().filter(|(_, (_, is_right))| *is_right);
    kit::joined(right.map(|(index, _)| option_letter(index).to_string()), ", ")
}

impl Paper<'_> {
    /// All versions, as a page that needs no other file.
    pub fn file(&self) -> String {
        let mut html = format!(
            "<!DOCTYPE html>\n<html lang=\"{}\">\n<head>\n<meta charset=\"utf-8\">\n\
             <meta name=\"viewport\" content=\"width=device-width\">\n<title>{}</title>\n<style>\n{STYLE}</style>\n</head>\n<body>\n",
            self.exam.lang.tag(),
            self.title()
        );
        for version in 0..self.exam.versions {
            html += &format!("<div class=\"paper\">\n{}\n", self.head(version));
            for (position, index) in self.exam.order(version).into_iter().enumerate() {
                html += &(self.question(version, position, &self.exam.rows[index]) + "\n");
            }
            html += "</div>\n";
        }
        html + "</body>\n</html>\n"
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

    fn item(&self, version: usize, row: &Row) -> &Item {
        self.catalog.pool(row).entry(&row.names[version]).item(self.exam.lang)
    }

    /// What stands above a version's questions.
    pub fn head(&self, version: usize) -> String {
        let lang = self.exam.lang;
        let name = match self.exam.versions {
            1 => self.exam.code(version),
            _ => say!(lang, "Version {} · {}", "{} 卷 · {}", version_letter(version), self.exam.code(version)),
        };
        let below = match self.part {
            Part::Questions => format!(
                "<p class=\"paper__student\"><span>{}</span><span>{}</span></p><p>{}</p>",
                lang.pick("Name", "姓名"),
                lang.pick("Student ID", "学号"),
                lang.pick(
                    "Circle the letter of the right answer. Where a question says “Choose all that apply”, one or more are right.",
                    "请圈出正确选项的字母。标有“多选”的题目有一个或多个正确选项。"
                )
            ),
            Part::Key => {
                let answers = self.exam.order(version).into_iter().enumerate().map(|(position, index)| {
                    let letters = right_letters(self.item(version, &self.exam.rows[index]));
                    format!("<li>{} <b>{letters}</b></li>", self.number(version, position))
                });
                format!("<ul class=\"paper__answers\">{}</ul>", String::from_iter(answers))
            }
        };
        format!("<div class=\"paper__head\"><h2><bdi>{}</bdi> <span>{name}</span></h2>{below}</div>", self.title())
    }

    /// A question, or in the key its answer. `position` counts from zero.
    pub fn question(&self, version: usize, position: usize, row: &Row) -> String {
        let item = self.item(version, row);
        let shown =
            item.options.iter().enumerate().filter(|(_, (_, is_right))| *is_right || self.part == Part::Questions);
        let options =
            shown.map(|(index, (text, _))| format!("<li><b>({})</b> <span>{text}</span></li>", option_letter(index)));
        let are_short = item.options.iter().all(|(text, _)| text.len() <= SHORT_OPTION_BYTES_MAX);
        let class = if are_short { "paper__options paper__options--short" } else { "paper__options" };
        let options = format!("<ul class=\"{class}\">{}</ul>", String::from_iter(options));
        let body = match self.part {
            Part::Questions => item.stem.clone() + &options,
            Part::Key => options + &item.reason + &self.source(&row.lesson, item),
        };
        let lesson = encode_text(self.catalog.pool(row).about.title.get(self.exam.lang));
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
