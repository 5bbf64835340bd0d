//! The marks as a table: each student's cells, and the CSV file.

use super::scale::Scale;
use super::{Mark, Marks};
use crate::syntax::csv;

impl Marks {
    /// The point of a hand-in. `None` if that is not known: its student's marks are withheld, or it is a program that
    /// could not be checked.
    pub fn point(&self, mark: &Mark, hand_in: usize) -> Option<u8> {
        let finding = &self.findings[hand_in];
        (!mark.is_withheld && !finding.is_unchecked).then_some(finding.counts.into())
    }

    /// The marks as CSV, with a byte order mark for Excel: name, ID, a column for each task, total and notes.
    /// With a scale, there is a last column `grade`.
    pub fn csv(&self, scale: Option<&Scale>) -> String {
        let tasks = self.tasks.iter().map(String::as_str);
        let head = ["name", "id"].into_iter().chain(tasks).chain(["total", "notes"]).chain(scale.map(|_| "grade"));
        let mut text = format!("\u{feff}{}\n", csv(head));
        for mark in &self.marks {
            let points = mark.hand_ins.iter().map(|at| self.point(mark, (*at)?).map(u32::from));
            let numbers = points.chain([(!mark.is_withheld).then_some(mark.total)]);
            let numbers = Vec::from_iter(numbers.map(|number| number.map(|it| it.to_string()).unwrap_or_default()));
            let (notes, grade) =
                (mark.notes.join(" | "), scale.map(|scale| scale.grade(mark, self).unwrap_or_default()));
            let cells = [&mark.name, &mark.id].into_iter().chain(&numbers).chain([&notes]).chain(&grade);
            text += &csv(cells.map(String::as_str));
            text.push('\n');
        }
        text
    }
}
