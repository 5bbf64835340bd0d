//! What a column of a table holds, by its title and by its cells.

use super::names::{composed, is_combining};
use engine::i18n::{Lang, say};
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// What a column holds.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Column {
    Name,
    FirstName,
    LastName,
    /// The platform's own number for a student.
    Number,
    /// An ID that the student knows.
    Id,
    /// A count of the rows, which only the cells show.
    RowNumber,
    Group,
    /// All of a student's groups.
    Groups,
    Task,
    Link,
    StartTime,
    /// The score that a SCORM package reported, in per cent.
    Score,
}

impl Column {
    pub(crate) const fn is_name(self) -> bool {
        matches!(self, Self::Name | Self::FirstName | Self::LastName)
    }

    /// Whether it holds names or IDs.
    pub(crate) const fn is_of_students(self) -> bool {
        self.is_name() || matches!(self, Self::Number | Self::Id)
    }
}

/// The known titles of each kind of column, separated by `|`, in lower case and without spaces or hyphens.
const TITLES: [(Column, &str); 11] = [
    (
        Column::Name,
        "name|fullname|student|studentname|vollständigername|nomcomplet|nombrecompleto|姓名|全名|名字|学生|学生姓名",
    ),
    (Column::FirstName, "firstname|givenname|forename|forenames|vorname|prénom|nombre|名"),
    (Column::LastName, "lastname|surname|familyname|nachname|familienname|nom|nomdefamille|apellido|apellidos|姓|姓氏"),
    (Column::Number, "id|identifier|标识符"),
    (
        Column::Id,
        "studentid|studentnumber|idnumber|sisid|sisuserid|sisloginid|orgdefinedid|username|githubusername|email|emailaddress|\
         matrikelnummer|idnummer|学号|工号|用户名|邮箱|电子邮箱|电子邮件|电子邮件地址",
    ),
    (Column::Group, "group|groupname|team|gruppe|groupe|grupo|分组|组别|组名"),
    (Column::Groups, "groups|gruppen|groupes|grupos|小组"),
    (Column::Task, "task|任务"),
    (Column::Link, "link|链接"),
    (Column::StartTime, "starttime|开始时间"),
    (Column::Score, "score|punkte|bewertung|note|puntuación|分数|得分"),
];
static KINDS: LazyLock<BTreeMap<&str, Column>> = LazyLock::new(|| {
    TITLES.into_iter().flat_map(|(kind, all)| all.split('|').map(move |title| (title, kind))).collect()
});
/// A cell that is longer, in bytes, is no title, name or ID.
const SHORT_BYTES_MAX: usize = 64;

/// The column with this title. A form may have put a number before it, and a mark or a remark after it.
pub fn column(title: &str) -> Option<Column> {
    if title.len() > SHORT_BYTES_MAX || !title.contains(char::is_alphabetic) {
        return None;
    }
    let title = composed(title).to_lowercase();
    // A form asks: "What is your name?"
    let asked = ["your ", "你的", "您的"].iter().find_map(|it| title.rsplit_once(it));
    let title = asked.map_or(&*title, |(_, what)| what);
    let title = title.trim_start_matches(|it: char| !it.is_alphabetic());
    // "学号/工号", "Name (required)"; but "Student 1 (s1)" and "Group (7)" are no such titles.
    let (title, remark) = title.split_once(['/', '(', '（']).unwrap_or((title, ""));
    let title = title.trim_end_matches(|it: char| !it.is_alphanumeric()).replace([' ', '_', '-'], "");
    let kind = *KINDS.get(&*title).filter(|_| !remark.contains(|it: char| it.is_ascii_digit()))?;
    Some(if kind == Column::Number && asked.is_some() { Column::Id } else { kind })
}

/// The index of the column that `asked` names, by its title or by its number from one.
pub fn place(titles: &[String], asked: &str) -> Option<usize> {
    let asked = asked.trim().to_lowercase();
    let titled = titles.iter().position(|title| title.trim().to_lowercase() == asked);
    titled.or_else(|| asked.parse::<usize>().ok()?.checked_sub(1).filter(|at| *at < titles.len()))
}

/// The titles with their numbers, for a message.
pub fn numbered(titles: &[String]) -> String {
    kit::join_with((1..).zip(titles).map(|(number, title)| format!("{number} {title:?}")), ", ")
}

/// An ID without the formatting that platforms and spreadsheets add: `="s101"` gives `s101`, and `20,260,101.00` gives
/// `20260101`.
pub(crate) fn bare_id(cell: &str) -> String {
    let id = cell.trim().trim_start_matches(['#', '\'', '=', '"']).trim_end_matches('"');
    let whole = id.strip_suffix(".00").or(id.strip_suffix(".0")).unwrap_or(id);
    let groups: Vec<&str> = whole.split([',', '.', ' ', '\u{a0}', '\u{202f}']).collect();
    let is_digits = groups.iter().all(|group| !group.is_empty() && group.bytes().all(|it| it.is_ascii_digit()));
    let is_grouped = groups.len() == 1 || groups[0].len() <= 3 && groups[1..].iter().all(|group| group.len() == 3);
    if is_digits && is_grouped { groups.concat() } else { id.to_owned() }
}

/// Whether a spreadsheet has rounded a long ID, as in `2.02301E+09`. Several students then have the same.
pub(crate) fn is_rounded(id: &str) -> bool {
    id.to_ascii_lowercase()
        .split_once("e+")
        .is_some_and(|(front, back)| front.replace(',', ".").parse::<f64>().is_ok() && back.parse::<u8>().is_ok())
}

/// The error message for an ID that [`is_rounded`].
pub(crate) fn rounded_words(id: &str, lang: Lang) -> String {
    say!(
        lang,
        "a spreadsheet has rounded the ID {id}; download the file again, or format that column as text",
        "电子表格把标识 {id} 四舍五入了；请重新下载文件，或把该列设为文本格式"
    )
}

/// Whether a cell has what people and programs write where there is no name or ID.
pub(crate) fn is_placeholder(cell: &str) -> bool {
    const PLACEHOLDERS: &str = "|-|--|—|?|anonymous|NaN|#N/A|none|None|null|unknown|无";
    PLACEHOLDERS.split('|').any(|it| it == cell) || ["n/a", "tba", "tbd"].iter().any(|it| it.eq_ignore_ascii_case(cell))
}

pub(crate) fn is_mail(cell: &str) -> bool {
    let is_whole = |(name, host): (&str, &str)| !name.is_empty() && host.contains('.');
    cell.len() <= 2 * SHORT_BYTES_MAX && !cell.contains([' ', ',', '/']) && cell.split_once('@').is_some_and(is_whole)
}

/// Whether a cell looks like an ID, such as `s101` or `20260101`, and not like a count or a grade.
pub(crate) fn is_like_id(cell: &str) -> bool {
    let id = bare_id(cell);
    (4..=20).contains(&id.len())
        && id.bytes().all(|it| it.is_ascii_alphanumeric())
        && id.contains(|it: char| it.is_ascii_digit())
}

pub(crate) fn is_like_name(cell: &str) -> bool {
    let is_of_name = |letter: char| letter.is_alphabetic() || is_combining(letter) || " ,.'’-·".contains(letter);
    cell.len() <= SHORT_BYTES_MAX
        && cell.starts_with(char::is_alphabetic)
        && cell.chars().all(is_of_name)
        && cell.split(' ').count() <= 5
}

/// Whether a cell looks like a date, such as `2026-10-01` or `01.10.2026 09:00`.
pub(crate) fn is_like_time(cell: &str) -> bool {
    let mut numbers = cell.split(['-', '/', '.', ':', ' ', 'T']).filter(|it| it.parse::<u16>().is_ok());
    cell.starts_with(|it: char| it.is_ascii_digit()) && numbers.nth(2).is_some()
}
