//! The scale of a gradebook's column: its maximum and its decimal mark.
//!
//! Each platform states the maximum differently. Canvas has a row "Points Possible" below the header, Blackboard puts
//! it in the title (`Lab 2 [Total Pts: 100 Score]`), and Moodle's grading worksheet has a column beside the grade. A
//! row with `is_participant` comes from that worksheet. If the maximum is unclear, a `Doubt` asks the teacher for it.

use super::{GRADE_TITLES, Gradebook, Scale};
use crate::hand_in::{Doubt, Remedy};
use crate::identity::listed::Listed;
use crate::marks::Marks;
use crate::marks::scale::{has_decimal_comma, in_title, is_ambiguous, number};
use engine::i18n::{Lang, say};

const MAXIMUM_TITLES: [&str; 3] = ["maximum grade", "最高成绩", "最高分"];
const POINTS_POSSIBLE: &str = "Points Possible";
/// How many rows, from the header on, are searched for [`POINTS_POSSIBLE`].
const POINTS_ROWS_SEARCHED: usize = 4;

impl Gradebook {
    /// The rows that are certainly students'.
    fn student_rows(&self) -> impl Iterator<Item = &Listed> {
        self.students.iter().filter(|it| !it.may_be_remark)
    }

    /// The most that a student can get in a column, if the gradebook says so.
    fn maximum(&self, column: usize) -> Option<String> {
        let listed = self.student_rows().next()?;
        let is_maximum = |title: &String| MAXIMUM_TITLES.contains(&&*title.trim().to_lowercase());
        // In any language, Moodle's maximum follows its grade, and is the same for all.
        let is_constant = |at: &usize| {
            self.student_rows()
                .all(|it| self.sheet.records[it.record].get(*at) == self.sheet.records[listed.record].get(*at))
        };
        // Outside Moodle's worksheet, such a column may belong to any assignment, unless it follows "Grade".
        let is_grade = self.columns().get(column).is_some_and(|it| GRADE_TITLES.contains(&&*it.to_lowercase()));
        let titled = self.columns().iter().position(is_maximum);
        let maximum_column = match listed.is_participant {
            true => titled.or(Some(column + 1)),
            false => titled.filter(|at| is_grade && *at == column + 1),
        };
        let maximum_column = maximum_column.filter(is_constant);
        let is_points = |cells: &&Vec<String>| cells.first().is_some_and(|it| it.trim() == POINTS_POSSIBLE);
        let points_row = self.sheet.records.iter().skip(self.header).take(POINTS_ROWS_SEARCHED).find(is_points);
        let cell = match points_row {
            Some(row) => row.get(column),
            None => maximum_column.and_then(|at| self.sheet.records[listed.record].get(at)),
        };
        let from_title = self.columns().get(column).and_then(|title| in_title(title)).filter(|_| points_row.is_none());
        from_title.or(cell.cloned())
    }

    /// How totals become the grades of a column: by the maximum that is given, or else by the gradebook's.
    pub fn scale(&self, column: usize, given: Option<f64>, marks: &Marks, lang: Lang) -> Result<Scale, Doubt> {
        let title = self.columns().get(column).map_or("", |title| title);
        if let Some(steps) = self.scale_of_words(column) {
            let message = say!(
                lang,
                "{title:?} is graded on the scale {steps:?}, and Moodle would skip numbers; set the assignment's grade to points, and download its worksheet again",
                "{title:?} 按量表 {steps:?} 评分，Moodle 会忽略数字成绩；请把作业的成绩类型改为分数，再重新下载评分工作表"
            );
            return Err(Doubt::new(&message, Remedy::OtherFile));
        }
        self.check_quotes(column, lang)?;
        let written = self.disambiguated_maximum(column).unwrap_or_default();
        if given.is_none() && is_ambiguous(&written) {
            let message = say!(
                lang,
                "the maximum of {title:?} is written {written:?}, which may have decimals or thousands",
                "{title:?} 的满分写作 {written:?}，无法确定其中是小数点还是千位分隔符"
            );
            return Err(Doubt::new(&message, Remedy::Maximum));
        }
        let maximum = given.or(Scale::parse(&written));
        if maximum.is_none() {
            let message = say!(
                lang,
                "the gradebook does not say what the maximum of {title:?} is (with one point for each task, it is {})",
                "成绩册没有写明 {title:?} 的满分是多少（若每个任务 1 分，则为 {}）",
                marks.out_of()
            );
            return Err(Doubt::new(&message, Remedy::Maximum));
        }
        Ok(Scale { maximum, is_read: given.is_none(), has_comma: self.has_comma(column, &written) })
    }

    /// A quote that is not closed takes the following rows into its cell, and a grade would replace them.
    fn check_quotes(&self, column: usize, lang: Lang) -> Result<(), Doubt> {
        let has_open_quote =
            |it: &&Listed| self.sheet.records[it.record].get(column).is_some_and(|cell| cell.contains(['\n', '\r']));
        self.students.iter().find(has_open_quote).map_or(Ok(()), |Listed { name, .. }| {
            let message = say!(
                lang,
                "the cell of {name} in the gradebook has several lines; close its quote, or empty it",
                "成绩册中 {name} 的单元格有多行；请补上引号，或清空该单元格"
            );
            Err(Doubt::new(&message, Remedy::OtherFile))
        })
    }

    /// The steps of the scale that Moodle's worksheet has in place of a maximum, one on each line.
    fn scale_of_words(&self, column: usize) -> Option<String> {
        let first = self.student_rows().next().filter(|it| it.is_participant)?;
        let steps = self.sheet.records[first.record].get(column + 1)?.trim();
        let is_titled = self.columns().get(column + 1).is_some_and(|it| it.trim() == "Scale");
        let is_listed = steps.contains('\n') && self.maximum(column).is_some_and(|it| it.trim() == steps);
        (is_titled || is_listed).then(|| steps.lines().collect::<Vec<_>>().join(", "))
    }

    /// The maximum as text. "10,000" may mean ten or ten thousand, so it is rewritten if the platform is known. For
    /// Moodle it becomes "10,0000", whose four digits can only be decimals. For Blackboard it becomes "10,000.0".
    fn disambiguated_maximum(&self, column: usize) -> Option<String> {
        let (written, title) = (self.maximum(column)?, self.columns().get(column)?);
        Some(match written.trim() {
            plain if !is_ambiguous(plain) => written,
            // Moodle never sets thousands apart, and Blackboard's title is English.
            decimal if self.student_rows().next()?.is_participant => format!("{decimal}0"),
            english if title.contains("[Total Pts") && english.contains(',') && self.sheet.separator != ';' => {
                format!("{english}.0")
            }
            _ => written,
        })
    }

    /// Whether the decimal mark is a comma. It is copied from the `maximum`, or else from the column's grades, or else
    /// from other cells.
    fn has_comma(&self, column: usize, maximum: &str) -> bool {
        let rows = || self.student_rows().map(|it| &self.sheet.records[it.record]);
        let other_cells = rows().flatten().filter(|_| self.sheet.separator != ',');
        let grades = rows().filter_map(|row| row.get(column)).chain(other_cells);
        let is_decimal = |cell: &&str| cell.contains(['.', ',']) && !is_ambiguous(cell) && number(cell).is_some();
        [maximum].into_iter().chain(grades.map(String::as_str)).find(is_decimal).is_some_and(has_decimal_comma)
    }
}
