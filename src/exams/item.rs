//! A question in one language, as pieces of HTML that need neither a style sheet nor a script.

use super::tables;
use crate::lessons::Section;
use crate::questions::{Question, address_name};
use html_escape::encode_text;

pub struct Item {
    /// The title of its case, or of the fixed question, as plain text.
    pub title: &'static str,
    /// What its notation means, as plain text.
    pub legend: Option<&'static str>,
    /// All that stands above the options.
    pub stem: String,
    /// Each option's HTML, and whether it is right.
    pub options: Vec<(String, bool)>,
    pub is_choose_all: bool,
    /// Whether the options must keep their order.
    pub is_ordered: bool,
    pub reason: String,
    /// `None` for a fixed question from a lesson's guide.
    pub origin: Option<Origin>,
}

/// The step of a recorded run that a question is about. Its texts are not HTML.
pub struct Origin {
    /// See [`address_name`].
    pub address_name: String,
    pub moment: practice::Moment,
}

impl Item {
    pub fn of_question(question: &Question) -> Self {
        let Question { prompt, moment, lang, .. } = question;
        let lead = kit::joined(question.identity().into_iter().chain([prompt.situation.clone()]), lang.pick(" ", ""));
        let option = |it: &practice::Choice| (encode_text(&it.text).into_owned(), question.answer.has(&it.id));
        Self {
            title: question.kind().cases[moment.case].title(*lang),
            legend: question.kind().legend.map(|it| it.get(*lang)),
            stem: heading(&lead) + &tables::given(question) + &paragraph(&question.task()),
            options: prompt.options.iter().map(option).collect(),
            is_choose_all: prompt.is_choose_all,
            is_ordered: prompt.is_ordered,
            reason: paragraph(&question.explanation.reason),
            origin: Some(Origin { address_name: address_name(question.practice, moment), moment: *moment }),
        }
    }

    /// Reads a section `quiz.ID`: a text, a numbered list, a rule, the right number in bold, and the reason.
    pub fn of_guide((_, title, html): &Section) -> Option<Self> {
        let (asked, answer) = html.split_once("<hr />")?;
        let (stem, list) = asked.trim_end().strip_suffix("</ol>")?.rsplit_once("<ol")?;
        let (mark, list) = list.split_once('>')?;
        let (number, reason) = answer.trim().strip_prefix("<p><strong>")?.split_once("</strong>")?;
        let right: usize = number.trim_end_matches(['.', '。']).parse().ok()?;
        let options = list.split("</li>").filter_map(|it| it.trim().strip_prefix("<li>"));
        Some(Self {
            title,
            legend: None,
            stem: heading(title) + stem.trim(),
            options: (1..).zip(options).map(|(number, text)| (text.to_owned(), right == number)).collect(),
            is_choose_all: false,
            // `press/src/option_order.rs` writes the mark.
            is_ordered: mark != " data-unordered",
            reason: format!("<p>{}", reason.trim_start_matches(['.', '。', ' ', '\n'])),
            origin: None,
        })
    }
}

fn heading(text: &str) -> String {
    format!("<p><strong>{}</strong></p>", encode_text(text))
}

fn paragraph(text: &str) -> String {
    format!("<p>{}</p>", encode_text(text))
}
