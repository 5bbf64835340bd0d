//! Detects group work from folders whose names match a cell that several roster rows share.
//!
//! If two rows have `48213` under "Submission ID", the folder `submission_48213` is the work of both students. If they
//! have `Tuesday` under "Section", the folder `Tuesday` merely collects individual work. The column's title decides
//! which case applies, or else the folders' contents do. If neither does, a `Doubt` asks the teacher.
//!
//! A `part` is one component of a path. `Rows` is a set of the roster's rows, and so of students. A `Fit` says which
//! rows a piece of work has been matched to so far.

use super::roster::{Roster, hits, is_distinctive, names_one};
use super::work::{By, Fit, Open, Rows, Why, Work};
use crate::hand_in::columns::{Column, column};
use crate::hand_in::names::{plain, words_of};
use crate::hand_in::{Doubt, Remedy, Source};
use crate::intake::paths::parts as path_parts;
use engine::i18n::{Lang, say};
use std::collections::{BTreeMap, BTreeSet};

/// Keywords in the titles of columns that identify a submission. All keywords are written as `plain` gives them.
const SUBMISSION: &str = "submission|abgabe|einreichung|entrega|soumission|提交";
/// Keywords for students who work together.
const TEAM: &str = "group|team|pair|gruppe|grupo|equipe|equipo|组|队";
/// Keywords for what students share without working together.
const OTHER: &str = "section|class|course|cohort|crn|tutor|teacher|instructor|room|date|time|day|year|term|semester|\
    deadline|status|score|points|grade|kurs|datum|zeit|fecha|班|课|教师|日期|时间|年级|学期|专业|状态|成绩";
/// Keywords for meetings, whose students may work alone or together.
const MEETING: &str = "seminar|practical|ubung|veranstaltung|实验";
/// More students than these are not taken for a group on a guess.
const MEMBERS_MAX: usize = 8;

/// What the title of a column says that it holds.
#[derive(Copy, Clone, PartialEq, Eq)]
enum Title {
    /// A known title for working groups, such as "Group".
    Group,
    Submission,
    /// A title that only contains a word of `TEAM`. It may also mean a tutor's class.
    Team,
    /// Those who meet, as in a lab. They may be a team or a section.
    Meeting,
    Other,
    Unknown,
}

impl Title {
    fn of(title: &str) -> Self {
        let lower = plain(title);
        let has = |parts: &str| parts.split('|').any(|part| lower.contains(part));
        if column(title) == Some(Column::Group) {
            Self::Group
        } else if has(OTHER) || column(title) == Some(Column::Number) {
            Self::Other
        } else if has(SUBMISSION) {
            Self::Submission
        } else if has(MEETING) || words_of(title).iter().any(|word| word == "lab") {
            Self::Meeting
        } else if has(TEAM) {
            Self::Team
        } else {
            Self::Unknown
        }
    }

    /// Whether `cell`, which occurs in the path component `part`, identifies it and is no coincidence. `is_common` says
    /// that all rows have the cell, or that all paths have the component.
    fn identifies(self, cell: &str, part: &str, is_common: bool) -> bool {
        if is_common {
            return self == Self::Submission && is_serial(cell);
        }
        // A short cell names the folder `7`, `submission_7` and `hw3_team_7`, but not `sheet_7`.
        let is_numbered = || {
            let stem = part.rsplit_once('.').map_or(part, |it| it.0);
            let (words, own) = (words_of(stem), words_of(cell));
            let is_team = |word: &str| TEAM.split('|').any(|it| it == word);
            let is_title = |word: &str| is_team(word) || word == "第" || SUBMISSION.split('|').any(|it| it == word);
            let before = words.strip_suffix(own.as_slice()).unwrap_or_default();
            before.last().is_some_and(|word| is_team(word))
                || words.iter().all(|word| own.contains(word) || is_title(word))
        };
        is_distinctive(cell) || plain(part) == cell || self.may_be_of_groups() && is_numbered()
    }

    const fn may_be_of_groups(self) -> bool {
        matches!(self, Self::Submission | Self::Team | Self::Meeting)
    }
}

/// Whether a title speaks of submissions, of teams or of meetings.
pub(crate) fn may_title_groups(title: &str) -> bool {
    Title::of(title).may_be_of_groups()
}

/// Whose the work is in the folders of a column.
#[derive(Copy, Clone, PartialEq, Eq)]
enum Authorship {
    Joint,
    Separate,
    Unclear,
}

/// The rows that have one cell, and the work that has it in its path.
struct Folder<'a> {
    rows: Rows,
    /// Indexes into the list of [`Work`], each with the path component that contains the cell.
    work: Vec<(usize, &'a str)>,
}

impl Folder<'_> {
    /// Whether it holds the work of several students.
    fn has_several_authors(&self, roster: &Roster<'_>, work: &[Work<'_>]) -> bool {
        let authors = self.work.iter().flat_map(|(at, _)| match &work[*at].fit {
            Fit::Found(rows, _) => rows.clone(),
            _ => roster.member_in(work[*at].source, &self.rows),
        });
        authors.collect::<Rows>().len() > 1
    }

    /// Whether some of it is the work of a student whose row does not name it.
    fn has_stranger(&self, work: &[Work<'_>]) -> bool {
        self.work.iter().any(|(at, _)| matches!(&work[*at].fit, Fit::Found(rows, _) if rows.is_disjoint(&self.rows)))
    }

    /// Whether a platform, a table, a sender or a path attributes some of its work to one student. A typed name does
    /// not count, since joint work bears one too.
    fn is_personal(&self, roster: &Roster<'_>, work: &[Work<'_>]) -> bool {
        self.work.iter().map(|(at, _)| &work[*at]).any(|one| {
            !one.student.basis.is_students_own()
                || names_one(&roster.in_path(one.source, None))
                || !roster.member_in(one.source, &self.rows).is_empty()
        })
    }
}

/// The folders of a column, by their cells.
type Folders<'a> = BTreeMap<&'a str, Folder<'a>>;

/// Gives the work in a group's folder to all its members. Gives back the doubts about other folders, and for each row
/// that names a folder with work, a path in that folder.
pub fn share<'a>(roster: &Roster<'_>, work: &mut [Work<'a>], lang: Lang) -> (Vec<Doubt>, BTreeMap<usize, &'a str>) {
    let columns = columns(roster, work);
    let authorships: Vec<Authorship> = columns.iter().map(|(title, it)| authorship(title, it, roster, work)).collect();
    for (folders, _) in columns.values().zip(&authorships).filter(|(_, kind)| **kind == Authorship::Joint) {
        for folder in folders.values() {
            folder.work.iter().for_each(|(at, _)| credit_to(&mut work[*at], &folder.rows));
        }
    }
    // An unclear folder needs a doubt only if one of its students would otherwise have no work.
    let mut credited_rows = Rows::new();
    for one in work.iter() {
        if let Fit::Found(rows, _) = &one.fit {
            credited_rows.extend(rows);
        }
    }
    let mut doubts = Vec::new();
    for ((title, folders), _) in columns.iter().zip(&authorships).filter(|(_, kind)| **kind == Authorship::Unclear) {
        let unresolved = folders.values().find(|it| it.rows.len() > 1 && !it.rows.is_subset(&credited_rows));
        doubts.extend(unresolved.map(|folder| doubt(title, folder, lang)));
    }
    let mut paths = BTreeMap::new();
    let mut record_path = |rows: &Rows, source: &'a Source| {
        rows.iter().for_each(|row| _ = paths.entry(*row).or_insert(source.path.as_str()));
    };
    for folder in columns.values().flat_map(BTreeMap::values) {
        // A part that also names a student is that student's, whatever else it says.
        if let Some((at, _)) = folder.work.iter().find(|(_, part)| !names_one(&roster.search(part, None))) {
            record_path(&folder.rows, work[*at].source);
        }
    }
    for one in work.iter() {
        if let Some(Fit::Found(members, _)) = roster.group_in(one.source) {
            record_path(&members, one.source);
        }
    }
    (doubts, paths)
}

/// The folders that the repeated cells of a list name, by the titles of their columns.
fn columns<'a>(roster: &Roster<'a>, work: &[Work<'a>]) -> BTreeMap<&'a str, Folders<'a>> {
    // The rows that have each cell, by the cell and then by the title of its column.
    let mut cells = BTreeMap::<&'a str, BTreeMap<&'a str, Rows>>::new();
    let mut titles = BTreeMap::<&str, Title>::new();
    for (row, one) in roster.listed.iter().enumerate() {
        for (title, cell) in &one.repeated_cells {
            titles.entry(title).or_insert_with(|| Title::of(title));
            cells.entry(cell).or_default().entry(title).or_default().insert(row);
        }
    }
    let mut columns = BTreeMap::<&'a str, Folders<'a>>::new();
    for (at, one) in work.iter().enumerate().filter(|_| !cells.is_empty()) {
        let parts: Vec<&'a str> = path_parts(&one.source.path).collect();
        let (common, own) = parts.split_at(roster.shared.min(parts.len()));
        // Each column takes its outermost matching component. Components that all paths share are tried last.
        let mut matched_titles = BTreeSet::new();
        for (part, is_common) in own.iter().map(|it| (*it, false)).chain(common.iter().map(|it| (*it, true))) {
            for (&cell, rows_by_title) in hits(part, |exact, _| cells.get_key_value(exact)) {
                for (&title, rows) in rows_by_title {
                    let is_common = is_common || rows.len() == roster.listed.len();
                    if titles[title].identifies(cell, part, is_common) && matched_titles.insert(title) {
                        let folder = columns.entry(title).or_default().entry(cell);
                        folder.or_insert_with(|| Folder { rows: rows.clone(), work: Vec::new() }).work.push((at, part));
                    }
                }
            }
        }
    }
    columns
}

/// Decides whether a column's folders hold joint work. Serial numbers suggest that they do; files that name individual
/// students suggest that they do not.
fn authorship(title: &str, folders: &Folders<'_>, roster: &Roster<'_>, work: &[Work<'_>]) -> Authorship {
    // A short cell may equal the number of a file by chance.
    if folders.iter().any(|(cell, folder)| !is_distinctive(cell) && folder.has_stranger(work)) {
        return Authorship::Separate;
    }
    let are_serial = folders.keys().all(|cell| is_serial(cell));
    let title = match Title::of(title) {
        Title::Other => return Authorship::Separate,
        Title::Submission if are_serial => return Authorship::Joint,
        title => title,
    };
    let shared: Vec<&Folder<'_>> = folders.values().filter(|it| it.rows.len() > 1).collect();
    let multi_author_count = shared.iter().filter(|it| it.has_several_authors(roster, work)).count();
    let is_personal = multi_author_count > 0 || shared.iter().any(|it| it.is_personal(roster, work));
    let covers_half_of_work = folders.values().map(|it| it.work.len()).sum::<usize>() * 2 >= work.len();
    let often_has_several_authors = multi_author_count > 0 && multi_author_count * 2 >= shared.len();
    match title {
        // An explicit column of groups is believed, unless files name single students.
        Title::Group if is_personal => Authorship::Separate,
        Title::Group => Authorship::Joint,
        // Any other column must explain how the work is laid out.
        _ if !covers_half_of_work || often_has_several_authors => Authorship::Separate,
        // Weak evidence of groups never shares marks without asking.
        Title::Meeting if is_personal => Authorship::Separate,
        Title::Meeting => Authorship::Unclear,
        Title::Unknown if !are_serial && is_personal => Authorship::Separate,
        Title::Unknown if !are_serial => Authorship::Unclear,
        // Teams, submissions and serial numbers are strong evidence, so only a contrary sign needs asking.
        _ if is_personal || shared.iter().any(|it| it.rows.len() > MEMBERS_MAX) => Authorship::Unclear,
        _ => Authorship::Joint,
    }
}

/// Whether a cell looks like a platform's running number or key, and not like a year, a day or a room.
fn is_serial(cell: &str) -> bool {
    const SERIAL_DIGITS_MIN: usize = 5;
    const HEX_KEY_CHARS_MIN: usize = 8;
    let longest_number = cell.split(|it: char| !it.is_ascii_digit()).max_by_key(|it| it.len()).unwrap_or_default();
    let is_day = longest_number.len() == "YYYYMMDD".len() && longest_number.starts_with("20");
    let is_key = cell.len() >= HEX_KEY_CHARS_MIN
        && cell.chars().all(|it| it.is_ascii_hexdigit() || it == '-')
        && cell.contains(char::is_alphabetic);
    longest_number.len() >= SERIAL_DIGITS_MIN && !is_day || is_key
}

/// Credits `work` to `members`, unless its clues name only others.
fn credit_to(work: &mut Work<'_>, members: &Rows) {
    let named = match &work.fit {
        Fit::Found(rows, by) if rows == members || *by == By::Group => return,
        Fit::Found(rows, _) => rows,
        Fit::Open(open) => &open.named,
    };
    let is_conflict = matches!(work.fit, Fit::Open(Open { why: Why::Conflict, .. })) && !named.is_subset(members);
    work.fit = if is_conflict || !named.is_empty() && named.is_disjoint(members) {
        Fit::Open(Open { why: Why::Conflict, likeliest: members.clone(), ..Open::among(named | members) })
    } else {
        Fit::Found(members.clone(), if members.len() > 1 { By::Group } else { By::Id })
    };
}

fn doubt(title: &str, folder: &Folder<'_>, lang: Lang) -> Doubt {
    let (count, part) = (folder.rows.len(), folder.work.first().map_or("", |it| it.1));
    let words = say!(
        lang,
        "{part:?} may be the joint work of the {count} students whose rows name it in the column {title:?}. If it is, title that column `group`; if not, title it `section`",
        "名单的 {title:?} 一列中有 {count} 名学生对应 {part:?}，它可能是他们的小组作业。如果是，请把该列的列名写成“组名”，否则请写成“班级”"
    );
    Doubt::new(&words, Remedy::OtherFile)
}
