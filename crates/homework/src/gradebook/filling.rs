//! Writes the grades into a gradebook's column.

use super::{Gradebook, Scale};
use crate::marks::{Mark, Marks};
use engine::i18n::{Lang, say};
use std::collections::BTreeMap;

/// What a cell says of a student who need not hand in, in lower case.
const EXCUSED: &str = "ex|excused|exempt|exempted|entschuldigt|befreit|免修|免交|免考|缓考|豁免";
/// What Blackboard writes for work that awaits its grade.
const AWAITED: [&str; 2] = ["Needs Grading", "In Progress"];

impl Gradebook {
    /// The gradebook with the scaled totals in this column. Every other byte stays, and so does the cell of a student who
    /// handed in nothing or is excused.
    pub fn filled_file(&self, column: usize, marks: &Marks, scale: &Scale) -> Vec<u8> {
        self.sheet.encoded(&self.filled_text(column, marks, scale))
    }

    /// A warning for each graded student whose cell already holds text.
    pub fn cautions(&self, column: usize, marks: &Marks, scale: &Scale, lang: Lang) -> Vec<String> {
        let caution = |mark: &Mark| {
            let ((_, cell), grade) = self.cells(mark, column).next().zip(scale.grade(mark, marks))?;
            let has_words = cell.contains(char::is_alphabetic) && !AWAITED.contains(&cell);
            let name = has_words.then(|| marks.full_name(mark).replace(char::is_control, " "))?;
            Some(match is_excused(cell) {
                true => say!(
                    lang,
                    "{name}: {cell:?} stays in the gradebook; the grade would be {grade}",
                    "{name}：成绩册中的 {cell:?} 保持不变；按作业应得 {grade}"
                ),
                false => say!(
                    lang,
                    "{name}: the grade {grade} replaces {cell:?}",
                    "{name}：成绩 {grade} 将取代原有的 {cell:?}"
                ),
            })
        };
        marks.marks.iter().filter_map(caution).collect()
    }

    fn filled_text(&self, column: usize, marks: &Marks, scale: &Scale) -> String {
        let mut grades = BTreeMap::new();
        for mark in &marks.marks {
            let Some(grade) = scale.grade(mark, marks) else { continue };
            let cells = self.cells(mark, column).filter(|(_, cell)| !is_excused(cell));
            grades.extend(cells.map(|(record, _)| (record, grade.clone())));
        }
        self.sheet.with_column(column, &grades)
    }

    /// The index of each of a student's CSV records, and the text of its cell in `column`.
    fn cells(&self, mark: &Mark, column: usize) -> impl Iterator<Item = (usize, &str)> {
        let cell = move |record: usize| self.sheet.records[record].get(column).map_or("", |cell| cell.trim());
        mark.records.clone().into_iter().map(move |record| (record, cell(record)))
    }
}

fn is_excused(cell: &str) -> bool {
    EXCUSED.split('|').any(|word| word.eq_ignore_ascii_case(cell))
}
