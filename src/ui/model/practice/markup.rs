//! The parts of which practice's pictures are made, as HTML. `static/perspective.css` has their styles.
//!
//! A [`Field`] is a labelled row of values. In class names, a *party* is the box of a node.

use crate::i18n::{Lang, say};
use crate::scene::{Fact, Piece};
use crate::session::RunReader;
use crate::sim::{NodeId, Power};
use kit::board::strokes;
use practice::{Field, Value};

/// The values that decide the answer, which are outlined. Each is a field's id and the index of one of its values, or
/// `None` for all of them. See [`practice::Explanation::deciding`].
pub type Deciding<'a> = &'a [(String, Option<usize>)];

/// How many facts another node shows once it is revealed.
const FACTS_MAX: usize = 2;

/// An element around other markup; nothing if that is empty.
pub fn element(tag: &str, class: &str, markup: &str) -> String {
    if markup.is_empty() { String::new() } else { format!("<{tag} class=\"{class}\">{markup}</{tag}>") }
}

/// An element around text. The space keeps neighbours apart for a screen reader.
pub fn text(tag: &str, class: &str, words: &str) -> String {
    if words.is_empty() { String::new() } else { element(tag, class, &html_escape::encode_text(words)) + " " }
}

/// A value with its caption as one phrase, since a listener cannot see which number stands above which value.
fn spoken(Value { words, caption, .. }: &Value, lang: Lang) -> String {
    let is_number = |text: &str| text.parse::<u32>().is_ok();
    match words.split_at_checked(1).filter(|(_, number)| is_number(number)) {
        _ if !is_number(caption) => say!(lang, "{caption}: {words}.", "{caption}：{words}。"),
        Some(("t", term)) => say!(lang, "index {caption}, term {term}.", "索引 {caption}，任期 {term}。"),
        Some(("e", epoch)) => say!(lang, "offset {caption}, epoch {epoch}.", "偏移量 {caption}，纪元 {epoch}。"),
        _ => say!(lang, "{words} at {caption}.", "{words} 位于 {caption}。"),
    }
}

fn value(field: &Field, index: usize, deciding: Deciding, lang: Lang) -> String {
    let Value { words, tint, caption, .. } = &field.values[index];
    let class = tint.map(|tint| format!("chip tint-{}", tint.0)).unwrap_or_default();
    let decides = deciding.iter().any(|(id, only)| *id == field.id && only.is_none_or(|it| it == index));
    let (tag, shown) = (if decides { "mark" } else { "span" }, text("small", "", caption) + &text("b", &class, words));
    match caption.is_empty() {
        true => element(tag, "datum", &shown),
        false => {
            let spoken = text("span", "unseen", &spoken(&field.values[index], lang));
            format!("<{tag} class=\"datum\" aria-hidden=\"true\">{shown}</{tag}>{spoken}")
        }
    }
}

fn values(field: &Field, deciding: Deciding, lang: Lang) -> String {
    (0..field.values.len()).map(|index| value(field, index, deciding, lang)).collect()
}

pub fn fields(fields: &[Field], deciding: Deciding, lang: Lang) -> String {
    let row =
        |it: &Field| format!("<dt>{}</dt><dd>{}</dd>", html_escape::encode_text(&it.label), values(it, deciding, lang));
    element("dl", "data", &String::from_iter(fields.iter().map(row)))
}

/// A table with a row for each field. A value may span several columns, and short rows are padded.
pub fn table(headings: &[String], rows: &[Field], deciding: Deciding, lang: Lang) -> String {
    let heading = |scope: &str, words: &str| match words {
        "" => "<td></td>".to_owned(),
        _ => format!("<th scope=\"{scope}\">{}</th>", html_escape::encode_text(words)),
    };
    let width = |field: &Field| field.values.iter().map(|it| usize::from(it.columns)).sum::<usize>();
    let width_max = rows.iter().map(width).max().unwrap_or(0);
    let row = |field: &Field| {
        let cell = |(index, it): (usize, &Value)| {
            format!("<td colspan=\"{}\">{}</td>", it.columns, value(field, index, deciding, lang))
        };
        let cells = String::from_iter(field.values.iter().enumerate().map(cell));
        element("tr", "", &(heading("row", &field.label) + &cells + &"<td></td>".repeat(width_max - width(field))))
    };
    let head = element("tr", "", &String::from_iter(headings.iter().map(|it| heading("col", it))));
    // Columns of equal width keep visible which values overlap.
    let has_spans = rows.iter().flat_map(|it| &it.values).any(|it| it.columns > 1);
    let columns = "<col>".repeat(1 + width_max);
    let class = if has_spans { "given given--spans" } else { "given" };
    element("table", class, &(columns + &head + &String::from_iter(rows.iter().map(row))))
}

/// A node's pictogram and name, and a remark such as its role.
pub fn node_heading(reader: RunReader, node: NodeId, remark: &str) -> String {
    let (_, plate) = reader.plate(node, Lang::En);
    let strokes = strokes(plate.kind.pictogram);
    let pictogram = format!("<svg viewBox=\"0 0 24 24\" aria-hidden=\"true\">{strokes}</svg>");
    element("p", "party__name", &(pictogram + &text("b", "", &reader.name(node)) + &text("span", "", remark)))
}

/// A word for a node that does not run.
pub fn outage(power: Power, lang: Lang) -> Option<&'static str> {
    match power {
        Power::Down(_) => Some(lang.pick("crashed", "已崩溃")),
        Power::Paused(_) => Some(lang.pick("paused", "已暂停")),
        Power::Up | Power::Off => None,
    }
}

/// The box of the node that the learner plays. If it has no role, it is labelled with its kind, such as "server".
pub fn own_node(reader: RunReader, me: NodeId, role: &str, content: &str, lang: Lang) -> String {
    let role = if role.is_empty() { reader.plate(me, lang).1.kind.noun } else { role };
    let badge = text("i", "party__you", lang.pick("you", "你"));
    element("div", "party party--own", &(badge + &node_heading(reader, me, role) + content))
}

/// The box of another node, whose state is revealed after the answer. It shows `field`, or else the first facts of the
/// node's plate.
pub fn revealed_node(reader: RunReader, node: NodeId, field: Option<Field>, lang: Lang) -> String {
    let ((role, plate), power) = (reader.plate(node, lang), reader.power(node));
    let is_down = matches!(power, Power::Down(_));
    // A crashed node has only what is on its disk.
    let facts = plate.facts.iter().filter(|it| it.durable || !is_down).filter_map(fact).take(FACTS_MAX);
    let heading = node_heading(reader, node, outage(power, lang).unwrap_or(&role));
    let class = if is_down { "party party--revealed party--down" } else { "party party--revealed" };
    let row =
        |field: Field| element("p", "party__fact", &(text("span", "", &field.label) + &values(&field, &[], lang)));
    element("div", class, &(heading + &field.map_or_else(|| facts.collect(), row)))
}

/// A fact as a labelled line. `None` if none of its pieces can be shown as text.
fn fact(fact: &Fact) -> Option<String> {
    let chip = |words: &str, tint: u8| text("b", &format!("chip tint-{tint}"), words);
    let values = String::from_iter(fact.value.iter().map(|piece| match piece {
        Piece::Words(words) | Piece::Good(words) | Piece::Bad(words) => text("b", "", words),
        Piece::Chip(words, tint) => chip(words, tint.0),
        Piece::Cells(cells, omitted_count) => {
            let start = if *omitted_count > 0 { "… " } else { "" };
            cells.iter().fold(start.to_owned(), |all, cell| all + &chip(&cell.label, cell.tint.0))
        }
        _ => String::new(),
    }));
    (!values.is_empty()).then(|| element("p", "party__fact", &(text("span", "", fact.label) + &values)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_is_spoken_with_its_label() {
        for (words, caption, expected) in [
            ("t2", "1", "index 1, term 2."),
            ("e3", "4", "offset 4, epoch 3."),
            ("k6", "19", "k6 at 19."),
            ("5", "S2", "S2: 5."),
            ("提交", "7", "提交 at 7."),
        ] {
            assert_eq!(spoken(&Value::words(words).captioned(caption), Lang::En), expected);
        }
    }
}
