//! The data that a student needs to answer a question, as HTML tables without colour.

use crate::i18n::say;
use crate::questions::{Question, Told, event_title};
use html_escape::encode_text;
use practice::{Field, Form, Value};

/// The tables of a question: the node's state and the event that it must handle. A `WorkOut` question shows the whole
/// system and further facts instead.
pub fn given(question: &Question) -> String {
    let Question { prompt, lang, .. } = question;
    let tables = if question.kind().form == Form::WorkOut {
        grid(&prompt.headings, &prompt.state) + &fields("", &prompt.event)
    } else {
        let state_title = match prompt.role.as_str() {
            "" => say!(*lang, "Your state", "你的状态"),
            role => say!(*lang, "Your state ({role})", "你的状态（{role}）"),
        };
        fields(&state_title, &prompt.state) + &fields(&event(question).unwrap_or_default(), &prompt.event)
    };
    format!("<div class=\"paper__given\">{tables}</div>")
}

/// The caption of the node's latest event. A message goes by its sender, since its label on the stage may be half a sentence.
fn event(question: &Question) -> Option<String> {
    let (reader, lang) = (question.reader(), question.lang);
    reader.records().rev().filter(|it| it.node == Some(question.marked.me)).find_map(|record| {
        let content = reader.content(record.id, lang)?;
        let title = event_title(reader, record, &content, lang)?;
        Some(match content {
            Told::Delivered(from, ..) => say!(lang, "Message from {}", "来自 {} 的消息", reader.name(from)),
            _ => say!(lang, "Event ({title})", "事件（{title}）"),
        })
    })
}

fn header(scope: &str, words: &str) -> String {
    if words.is_empty() { cell(1, "") } else { format!("<th scope=\"{scope}\">{}</th>", encode_text(words)) }
}

fn cell(columns: u16, html: &str) -> String {
    if columns > 1 { format!("<td colspan=\"{columns}\">{html}</td>") } else { format!("<td>{html}</td>") }
}

/// A table with a row for each field, or an empty string if there are none.
fn fields(title: &str, fields: &[Field]) -> String {
    let row = |it: &Field| format!("<tr>{}{}</tr>", header("row", &it.label), cell(1, &values(&it.values)));
    let rows = String::from_iter(fields.iter().map(row));
    match title {
        _ if rows.is_empty() => rows,
        "" => format!("<table>{rows}</table>"),
        _ => format!("<table><caption>{}</caption>{rows}</table>", encode_text(title)),
    }
}

/// Values with captions, such as a log's entries below their indices, are a small table of their own.
fn values(values: &[Value]) -> String {
    let words = values.iter().map(|it| encode_text(&it.words));
    if values.iter().all(|it| it.caption.is_empty()) {
        return Vec::from_iter(words).join(" · ");
    }
    let captions = String::from_iter(values.iter().map(|it| header("col", &it.caption)));
    format!("<table><tr>{captions}</tr><tr>{}</tr></table>", String::from_iter(words.map(|it| cell(1, &it))))
}

fn grid(headings: &[String], rows: &[Field]) -> String {
    let row = |field: &Field| {
        let cells = field.values.iter().map(|it| cell(it.columns, &values(core::slice::from_ref(it))));
        format!("<tr>{}{}</tr>", header("row", &field.label), String::from_iter(cells))
    };
    let head = String::from_iter(headings.iter().map(|it| header("col", it)));
    format!("<table><tr>{head}</tr>{}</table>", String::from_iter(rows.iter().map(row)))
}
