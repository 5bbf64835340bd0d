//! A table and its sweep as text.

use super::row_syntax;
use crate::cli::Failure;
use crate::cli::output::{Colour, Output, padded};
use crate::cli::words::{lang, say};
use crate::what_if::{Place, Results, Tone, percent, set_time, word};
use unicode_width::UnicodeWidthStr;

/// Headings are wrapped at about this width, so that most tables fit a terminal.
const HEADING_WIDTH: usize = 20;

pub(super) fn print(results: &Results, with_sweep: bool, output: &mut Output) -> Result<(), Failure> {
    let table = results.table();
    let question = table.question;
    output.line(question.listed.title.get(lang()))?;
    output.line(&table.filled(&question.sentence, lang()))?;
    if let Some(remark) = table.remark(lang()) {
        output.line(&remark)?;
    }
    if let Some(sentence) = results.sentence(lang()) {
        output.line(&format!("\n{}", sentence.whole(lang())))?;
    }
    print_table(results, output)?;
    if with_sweep {
        print_sweep(results, output)?;
    }
    let points = if with_sweep { table.points() } else { Vec::new() };
    let reasons = table.places().chain(points).filter_map(|place| results.cell(place).unmeasured.as_ref());
    for reason in kit::distinct(reasons.map(|reason| reason.0.get(lang()))) {
        output.line(&say!("Not measured: {reason}", "未测量：{reason}"))?;
    }
    output.line(&results.caveat(lang()))?;
    let numbers: Vec<String> =
        table.numbers.iter().map(|(spec, value)| format!("{}={}", spec.key, word(spec, value))).collect();
    let (numbers, syntax) = (numbers.join(", "), row_syntax(question));
    for line in [
        say!("Change a number with --param: {numbers}", "用 --param 修改数值：{numbers}"),
        say!("Give your own rows with --row {syntax}", "用 --row {syntax} 写出自己的各行"),
    ] {
        output.line(&output.paint(&line, Colour::Dim))?;
    }
    Ok(output.line(&table.hash(None))?)
}

/// A heading or a cell, as lines of text.
struct Block {
    lines: Vec<String>,
    colour: Option<Colour>,
}

impl Block {
    fn heading(text: &str) -> Self {
        let mut lines = vec![String::new()];
        for word in text.split_inclusive([' ', '，', '：']) {
            let line = lines.last_mut().expect("there is a first line");
            let precedes_unit = line.trim_end().ends_with(|letter: char| letter.is_ascii_digit());
            if line.is_empty() || precedes_unit || line.width() + word.trim_end().width() <= HEADING_WIDTH {
                line.push_str(word);
            } else {
                lines.push(word.to_owned());
            }
        }
        Self { lines: lines.iter().map(|line| line.trim_end().to_owned()).collect(), colour: None }
    }

    fn cell(results: &Results, place: Place) -> Self {
        let face = results.face(place, lang()).expect("every cell has been run");
        let (sign, colour) = match face.tone {
            Tone::Good => ("✓ ", Some(Colour::Good)),
            Tone::Warning => ("! ", Some(Colour::Warning)),
            Tone::Bad => ("✗ ", Some(Colour::Bad)),
            Tone::Plain => ("", None),
        };
        Self {
            lines: vec![format!("{sign}{}", face.large), face.small.unwrap_or_default(), face.cost.unwrap_or_default()],
            colour,
        }
    }
}

fn print_table(results: &Results, output: &mut Output) -> Result<(), Failure> {
    let table = results.table();
    let incidents = table.question.incidents;
    let headings = [&table.question.corner].into_iter().chain(incidents.iter().map(|incident| &incident.title));
    let mut rows: Vec<Vec<Block>> = vec![headings.map(|text| Block::heading(&table.filled(text, lang()))).collect()];
    for row in 0..table.rows.len() {
        let name = table.name(row, lang());
        let mut blocks = vec![Block { lines: vec![name.title, name.detail], colour: None }];
        blocks.extend((0..incidents.len()).map(|incident| Block::cell(results, Place { row, incident })));
        rows.push(blocks);
    }
    print_blocks(&rows, output)
}

fn print_sweep(results: &Results, output: &mut Output) -> Result<(), Failure> {
    let (table, sizes) = (results.table(), results.table().sizes());
    let title = table.sweep_title(lang()).expect("only a question with a sweep takes `--sweep`");
    output.line(&title)?;
    let plain = |lines| Block { lines, colour: None };
    let headings = [String::new()].into_iter().chain(sizes.iter().map(|size| set_time(size.ms)));
    let mut rows = vec![Vec::from_iter(headings.map(|heading| plain(vec![heading])))];
    for row in 0..table.rows.len() {
        let name = table.name(row, lang());
        let shares = sizes.iter().map(|size| results.served(Place { row, incident: size.column }));
        let shares = shares.map(|share| plain(vec![share.map_or("–".to_owned(), |share| percent(share, lang()))]));
        rows.push([plain(vec![name.title, name.detail])].into_iter().chain(shares).collect());
    }
    print_blocks(&rows, output)?;
    for row in 0..table.rows.len() {
        let (name, reach) = (table.name(row, lang()), results.reach(row, lang()).expect("every point has been run"));
        output.line(&say!("{} ({}): {reach}", "{}（{}）：{reach}", name.title, name.detail))?;
    }
    Ok(output.line("")?)
}

fn print_blocks(rows: &[Vec<Block>], output: &mut Output) -> Result<(), Failure> {
    let width = |column: usize| rows.iter().flat_map(|row| &row[column].lines).map(|line| line.width()).max();
    let widths: Vec<usize> = (0..rows[0].len()).filter_map(width).collect();
    for row in rows {
        output.line("")?;
        for index in 0..row.iter().map(|block| block.lines.len()).max().unwrap_or(0) {
            let mut line = String::new();
            for (block, width) in row.iter().zip(&widths) {
                let text = padded(block.lines.get(index).map_or("", String::as_str), width + 3);
                line += &match block.colour {
                    Some(colour) if index == 0 => output.paint(&text, colour),
                    _ => text,
                };
            }
            if !line.trim().is_empty() {
                output.line(line.trim_end())?;
            }
        }
    }
    Ok(output.line("")?)
}
