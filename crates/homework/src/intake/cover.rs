//! The table on the cover of a report, whose cells are labels and values: `Name | Ada | Student ID | s101`.

use crate::hand_in::columns::{Column, column, is_like_id, is_like_name, is_mail};
use crate::hand_in::who::{Basis, Who};

/// Titles that stand beside "Name" in a list, and are no names.
const TITLES: [&str; 12] = [
    "answer",
    "answers",
    "response",
    "solution",
    "submission",
    "links",
    "run",
    "class",
    "答案",
    "作答",
    "作业",
    "班级",
];

/// The student named in the cell after a label such as "Name". A labelled ID is required too, unless `may_lack_id`.
pub fn author<'a>(rows: impl Iterator<Item = &'a [String]> + Clone, may_lack_id: bool) -> Option<Who> {
    let value_after_label = |kind, is_valid: fn(&str) -> bool| {
        let mut pairs = rows.clone().flat_map(|row| row.windows(2));
        pairs
            .find(|pair| column(&pair[0]) == Some(kind) && column(&pair[1]).is_none() && is_valid(&pair[1]))
            .map(|pair| &pair[1])
    };
    let name = value_after_label(Column::Name, |cell| is_like_name(cell) && !TITLES.contains(&&*cell.to_lowercase()))?;
    let id = value_after_label(Column::Id, |cell| is_like_id(cell) || is_mail(cell));
    Who::new(name, id.as_slice(), Basis::Columns).filter(|_| id.is_some() || may_lack_id)
}
