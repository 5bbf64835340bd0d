//! The hand-ins in a table: a list of names, tasks and links, or what a form, a quiz or a report exports.
//!
//! Rows are buffered until their sheet ends. The sheet is then split into *parts*, each a header with the rows below
//! it. For each part, `Header` finds the columns that identify students, and each row is searched for links. If the
//! students cannot be told apart, the part's hand-ins get a doubt, which the teacher must settle.
//!
//! A *list* is a table of name, task and link. Its names are *typed*: the students wrote them, so they are trusted less
//! than a `Who`, the student whom a platform's columns identify.

use super::bounds::{Excess, ROWS_MAX, Size};
use super::class_list::Cells;
use super::cover;
use super::header::Header;
use super::json_cell;
use super::lines::{Tasks, find_hand_ins, find_hand_ins_after};
use super::links::{links, unwrapped};
use super::programs::{is_pasted_in, pasted_words};
use super::rows::{ENDS, LIST_WIDTH};
use crate::hand_in::columns::{is_like_time, is_mail};
use crate::hand_in::label::{Label, Labeller};
use crate::hand_in::who::Who;
use crate::hand_in::{Columns, Lack, MaySolve, RawHandIn, Remedy, Source};
use crate::seat::unsigned;
use engine::i18n::{Lang, say};
use kit::session::words::link_value;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::mem::take;

/// The prefix of a cell that continues a link. An LMS's report on a SCORM package splits long links over several cells.
const CONTINUATION: &str = "more:";
/// How many cells of a row are kept for matching against a roster, and how long each may be.
const CLUES_MAX: usize = 16;
const CLUE_BYTES_MAX: usize = 128;
/// How many rows are searched for the author on a report's cover page.
const COVER_ROWS_MAX: usize = 20;
/// The columns of name, task and link in a list without a header.
const LIST_COLUMNS: [usize; LIST_WIDTH] = [0, 1, 2];
/// A text of this length is not taken for the names of attachments.
const ATTACHMENTS_BYTES_MAX: usize = 512;
const UPLOAD_ENDINGS: [&str; 6] = [".py", ".txt", ".json", ".zip", ".pdf", ".docx"];

/// Takes in a table row by row.
#[derive(Default)]
pub struct Table<'a> {
    tasks: Tasks<'a>,
    chosen: Columns,
    lang: Lang,
    /// The rows of the present sheet. They are read once it has ended, so that a refusal is quick.
    sheet: Cells,
    /// If set, each sheet ends up here as it is, and is not searched for hand-ins.
    pub plain_sheets: Option<Vec<Cells>>,
    header: Option<Header>,
    /// The rows below the header.
    pending: Cells,
    size: Size,
    /// The limit that it is past. It then takes no more rows.
    pub excess: Option<Excess>,
    /// The hand-ins so far. Their `source.doubt` is an index into `doubts`.
    pub raw_hand_ins: Vec<RawHandIn>,
    pub doubts: Vec<(String, Remedy)>,
    pub notes: Vec<String>,
    /// The links in a quiz's questions and right answers, which are the teacher's.
    pub teachers_links: BTreeSet<String>,
    /// How many rows with something in them are no hand-ins.
    pub skipped: usize,
    /// The titles of the last part that had hand-ins.
    pub titles: Vec<String>,
    /// Whether it has the columns that the teacher chose.
    pub has_chosen: bool,
    pub has_scores: bool,
    /// Whether a program is pasted outside the rows that name a student.
    pub has_program: bool,
    /// Whether the table is in a text document, where tables seldom list students.
    pub is_in_document: bool,
    /// The student that a table of labels and values names.
    author: Option<Who>,
    /// Follows the rows that are read as lines of a text.
    labeller: Labeller,
}

impl<'a> Table<'a> {
    pub fn new(tasks: Tasks<'a>, chosen: Columns, lang: Lang) -> Self {
        Self { tasks, chosen, lang, ..Self::default() }
    }

    pub(crate) const fn is_too_large(&self) -> bool {
        self.excess.is_some()
    }

    /// Takes in rows until it is too large.
    pub fn rows(&mut self, mut rows: impl Iterator<Item = Vec<String>>) {
        while let Some(cells) = rows.next().filter(|_| !self.is_too_large()) {
            self.row(cells);
        }
    }

    /// Takes in the next row.
    pub fn row(&mut self, mut cells: Vec<String>) {
        self.excess = self.excess.or_else(|| self.size.add(&mut cells).err());
        if !cells.is_empty() && !self.is_too_large() {
            self.sheet.push(cells);
        }
    }

    /// Begins a new part at a header, or adds the row to the present one.
    fn assign_to_part(&mut self, mut cells: Vec<String>) {
        // A second header needs two known titles, since a lone cell such as "Student" is more likely an answer.
        let is_first_header = self.header.is_none();
        if let Some(header) = Header::of(&cells).filter(|it| is_first_header || it.known > 1) {
            self.end_part();
            self.header = Some(header);
            return;
        }
        for cell in cells.iter_mut().filter(|cell| cell.contains(['[', '{'])) {
            *cell = unwrapped(json_cell::text(cell).as_deref().unwrap_or(cell)).into_owned();
        }
        for at in self.header.iter().flat_map(|it| &it.teachers) {
            if let Some(cell) = cells.get_mut(*at).filter(|cell| !links(cell).is_empty()) {
                self.teachers_links.extend(links(&take(cell)).iter().map(|it| it.link.to_owned()));
            }
        }
        self.pending.push(cells);
    }

    /// Takes in the text between two tables.
    pub fn prose(&mut self, text: &str) {
        self.has_program |= is_pasted_in(text);
        self.raw_hand_ins.extend(find_hand_ins(text, self.tasks));
    }

    /// Ends the last sheet. If a cover page named an author, all hand-ins are credited to that student.
    pub fn finish(&mut self) {
        self.end_sheet();
        let named: BTreeSet<_> =
            self.raw_hand_ins.iter().flat_map(|raw| &raw.who).map(|who| (&who.name, &who.ids)).collect();
        let is_shared = self.author.is_none() && named.len() > 1;
        for raw in &mut self.raw_hand_ins {
            raw.source.is_shared = is_shared && !(self.is_in_document && raw.source.doubt.is_some());
            if self.author.is_some() {
                (raw.who, raw.source.doubt) = (self.author.clone(), None);
            }
        }
    }

    /// Ends a sheet.
    pub(crate) fn end_sheet(&mut self) {
        if self.is_too_large() {
            return;
        }
        if let Some(sheets) = &mut self.plain_sheets {
            return sheets.push(take(&mut self.sheet));
        }
        for cells in take(&mut self.sheet) {
            self.assign_to_part(cells);
        }
        self.end_part();
    }

    /// Finds the hand-ins in the rows under one header, and whose they are.
    fn end_part(&mut self) {
        let (mut rows, mut header) = (take(&mut self.pending), self.header.take());
        if let (Some(header), None) = (&header, &self.author) {
            let all = [&header.titles[..]].into_iter().chain(rows.iter().take(COVER_ROWS_MAX).map(Vec::as_slice));
            let may_lack_id = self.is_in_document && all.clone().filter(|row| has_link(row)).count() <= 1;
            self.author = cover::author(all, may_lack_id);
        }
        if header.is_none() {
            header = self.unknown_header(&mut rows);
        }
        let mut identifies_students = true;
        if let Some(header) = &mut header {
            let linked: Vec<&[String]> = rows.iter().map(Vec::as_slice).filter(|cells| has_link(cells)).collect();
            let is_chosen = header.choose(&self.chosen);
            identifies_students = is_chosen
                || header.is_plain_list() && header.titles.len() == LIST_WIDTH
                || self.recognise(header, &linked);
            self.has_chosen |= is_chosen;
            self.has_scores |= header.score.is_some();
            if !linked.is_empty() {
                self.titles.clone_from(&header.titles);
            }
        }
        let first = self.raw_hand_ins.len();
        for cells in rows {
            if self.raw_hand_ins.len() <= ROWS_MAX {
                self.read_row(header.as_mut(), &cells, identifies_students);
            }
        }
        // Unclear columns do not matter if they name nobody, and every link has a typed name.
        let is_typed = self.raw_hand_ins[first..].iter().all(|raw| !raw.name.is_empty() && raw.who.is_none());
        if !identifies_students && !is_typed {
            self.raw_hand_ins[first..].iter_mut().for_each(|raw| raw.source.doubt = Some(self.doubts.len()));
            let why =
                say!(self.lang, "it is not clear which columns tell the students apart", "无法确定哪些列用来区分学生");
            self.doubts.push((why, Remedy::Columns(self.titles.clone())));
        }
    }

    /// Completes `header` from the rows with links, and returns whether it identifies the students. No column of names is
    /// guessed if every link has a typed name, which is surer, or in a document whose titles show no students, where such a
    /// column may name the exercises.
    fn recognise(&self, header: &mut Header, linked: &[&[String]]) -> bool {
        let is_typed = |cells: &&[String]| {
            self.search_cells(Some(header), cells).iter().all(|raw| !unsigned(&raw.name).0.is_empty())
        };
        let may_guess_names = !linked.iter().all(is_typed) && (header.has_titled_students() || !self.is_in_document);
        if let Some(mut other) = header.without_empty_names(linked).filter(|_| !linked.is_empty())
            // The title of an empty column is no reason to guess names.
            && other.recognise(linked, !self.is_in_document && !linked.iter().all(is_typed))
        {
            *header = other;
            return true;
        }
        header.recognise(linked, may_guess_names)
    }

    /// Guesses the header when no title is known, and removes it and all above it from `rows`. It is the first row
    /// above the first link that is about as wide as that link's row. A list of names, tasks and links needs none. If
    /// no row fits but the teacher chose columns, a blank header lets them be found by number.
    fn unknown_header(&self, rows: &mut Cells) -> Option<Header> {
        let first = rows.iter().position(|row| has_link(row))?;
        let cells = &rows[first];
        let filled = |cells: &[String]| cells.iter().filter(|cell| !cell.is_empty()).count();
        let is_list = filled(cells) <= LIST_WIDTH
            && (self.read_list_row(None, cells).is_some() || self.read_unordered_row(cells).is_some());
        let is_title = |row: &Vec<String>| {
            let width_tolerance = 1 + cells.len() / 2;
            row.len().abs_diff(cells.len()) <= width_tolerance && filled(row) >= filled(cells)
        };
        let title = rows[..first].iter().position(is_title);
        // Under titles, three columns are a list only if one of them has tasks.
        let is_task = |cell: &String| self.tasks.named(cell, "").is_some();
        let is_list = is_list && (title.is_none() || filled(cells) < LIST_WIDTH || rows.iter().flatten().any(is_task));
        match title {
            _ if is_list || filled(cells) < 2 => None,
            Some(at) => rows.drain(..=at).next_back().map(|row| Header::titled(&row)),
            None => (self.chosen != Columns::default()).then(|| Header::titled(&vec![String::new(); cells.len()])),
        }
    }

    /// Adds the hand-ins of one row. `identifies_students` says whether the header's columns identify the students.
    fn read_row(&mut self, mut header: Option<&mut Header>, cells: &[String], identifies_students: bool) {
        let mut found = match self.read_list_row(header.as_deref(), cells) {
            Some(raw) => self.with_further_links(raw, cells),
            None => self.search_cells(header.as_deref(), cells),
        };
        self.label(&mut found, header.as_deref(), cells);
        let who = header.as_mut().and_then(|header| header.who(cells));
        let is_list = header.as_ref().is_none_or(|it| it.is_plain_list());
        let score = header.as_ref().and_then(|it| cells.get(it.score?)?.replace(',', ".").parse::<f32>().ok());
        let is_clue = |cell: &&String| !cell.is_empty() && cell.len() <= CLUE_BYTES_MAX && links(cell).is_empty();
        // If the columns name nobody for sure, the cells are kept, to be looked up in a roster.
        let needs_clues = !identifies_students || header.is_some() && who.is_none();
        // The course's SCORM package writes `(ID),TASK,?run=…`.
        let is_package_line = |cell: &String| cell.starts_with('(') && cell.contains("),") && cell.contains(",?run=");
        let in_hundredths = |percent: f32| (percent * 100.0).round() as u32;
        let is_form = header.as_ref().is_some_and(|it| !is_list || it.titles.len() > LIST_WIDTH);
        let source = Source {
            cells: cells.iter().filter(|_| needs_clues).filter(is_clue).take(CLUES_MAX).cloned().collect(),
            row: if is_form { self.raw_hand_ins.len() } else { 0 },
            is_of_package: cells.iter().any(is_package_line),
            score: score.filter(|it| (0.0..=100.0).contains(it)).map(in_hundredths),
            ..Source::default()
        };
        for raw in &mut found {
            raw.source = source.clone();
            // In a list the name is the one that the student typed.
            raw.who = who.clone().filter(|who| !is_list || who.has_id());
        }
        let is_teachers = |at: usize| header.as_ref().is_some_and(|it| it.teachers.contains(&at));
        let has_program = cells.iter().enumerate().any(|(at, cell)| !is_teachers(at) && is_pasted_in(cell));
        if let Some(who) = who.filter(|who| !is_list || has_program && who.has_id()) {
            let lack = |may_solve: MaySolve| move |words| Lack { words, may_solve: may_solve.clone() };
            let files = cells.iter().filter_map(|cell| attachment_warning(cell, self.lang)).map(lack(MaySolve::Any));
            let program = has_program.then(|| pasted_words(self.lang)).map(lack(MaySolve::Programs));
            let is_scored = found.is_empty() && source.score.is_some_and(|score| score > 0);
            let score =
                is_scored.then(|| say!(self.lang, "the table has a score, but no run", "表中有分数，却没有运行"));
            for lack in files.chain(program).chain(score.map(lack(MaySolve::Nothing))) {
                let name = crate::seat::signed(&who.name, who.ids.first().map_or("", |id| id)).replace(" ()", "");
                self.notes.push(say!(self.lang, "{name}: {}", "{name}：{}", lack.words));
                found.push(RawHandIn::lacking(who.clone(), lack));
            }
        } else {
            self.has_program |= has_program;
        }
        self.skipped += usize::from(found.is_empty());
        self.raw_hand_ins.extend(found);
    }

    /// Gives the hand-ins of a row their labels. A label is the text that introduces a link: with three or more
    /// columns, it includes the column's title. A narrower row is read as a line, as in `Model answer | LINK`.
    fn label(&mut self, found: &mut [RawHandIn], header: Option<&Header>, cells: &[String]) {
        let mut labels = BTreeMap::<String, VecDeque<Label>>::new();
        if let Some(header) = header.filter(|it| it.titles.len() > 2 && cells.len() > 1) {
            for (cell, title) in cells.iter().zip(&header.titles).filter(|_| !found.is_empty()) {
                for raw in find_hand_ins(cell, self.tasks) {
                    labels.entry(raw.link).or_default().push_back(raw.label.in_column(title));
                }
            }
        } else {
            for raw in find_hand_ins_after(&mut self.labeller, &cells.join(", "), self.tasks) {
                labels.entry(raw.link).or_default().push_back(raw.label);
            }
        }
        for raw in found {
            raw.label = labels.get_mut(&raw.link).and_then(VecDeque::pop_front).unwrap_or_default();
        }
    }

    /// The hand-in of a row whose name, task and link are in their own columns.
    fn read_list_row(&self, header: Option<&Header>, cells: &[String]) -> Option<RawHandIn> {
        let columns = header.map_or(Some(LIST_COLUMNS), Header::list)?;
        let [name, task, link] = columns.map(|at| cells.get(at).map_or("", |cell| cell));
        // After a quote that is not closed, a cell holds other students' lines.
        let spans_lines = [name, task, link].iter().any(|cell| cell.contains(ENDS));
        if spans_lines && cells.iter().filter(|cell| !links(cell).is_empty()).count() > 1 || !links(name).is_empty() {
            return None;
        }
        let is_like_task = task.is_empty() || task.contains(['-', '/']) && !task.contains(' ');
        let link = match &links(link)[..] {
            // Without a header, the second column of a form's answers may be anything.
            [_] if header.is_none() && !is_like_task && self.tasks.named(task, link_value(link)).is_none() => {
                return None;
            }
            // The address begins the cell, perhaps after a bracket or a quote.
            [one] if one.address.start <= 1 => one.link,
            // A missing or broken link still makes a hand-in, so that its grade can say what is wrong.
            [] if cells.iter().all(|cell| links(cell).is_empty()) => {
                let is_handed_in = link.contains("run=") || self.tasks.named(task, "").is_some();
                is_handed_in.then_some(link)?
            }
            _ => return None,
        };
        let task = self.tasks.named(task, link).unwrap_or_else(|| task.to_owned());
        Some(RawHandIn::new(name.to_owned(), Some(task), link))
    }

    /// The hand-in of a row that has a link in one cell and a task in another. The rest is the name.
    fn read_unordered_row(&self, cells: &[String]) -> Option<RawHandIn> {
        let (linked, rest): (Vec<_>, Vec<_>) = cells.iter().partition(|it| !links(it).is_empty());
        let [cell] = linked[..] else { return None };
        let link = links(cell).into_iter().find(|it| it.address == (0..cell.len()))?.link;
        let (at, task) = (rest.iter().enumerate()).find_map(|(at, it)| Some((at, self.tasks.named(it, link)?)))?;
        let names = rest.iter().enumerate().filter(|(other, it)| *other != at && !it.is_empty() && !is_like_time(it));
        let names: Vec<&str> = names.map(|(_, name)| name.as_str()).collect();
        Some(RawHandIn::new(names.join(", "), Some(task), link))
    }

    /// The hand-in of a list's row, and those in its other cells.
    fn with_further_links(&self, first: RawHandIn, cells: &[String]) -> Vec<RawHandIn> {
        let others = cells.iter().filter(|cell| !first.link.is_empty() && !cell.contains(&first.link));
        let further = others
            .flat_map(|cell| find_hand_ins(cell, self.tasks))
            .map(|raw| RawHandIn { name: first.name.clone(), ..raw });
        let further: Vec<RawHandIn> = further.collect();
        [first].into_iter().chain(further).collect()
    }

    /// The hand-ins in any cells of a row.
    fn search_cells(&self, header: Option<&Header>, cells: &[String]) -> Vec<RawHandIn> {
        if header.is_none_or(|it| it.list().is_some()) {
            let hand_in = self.read_unordered_row(cells);
            let line = || cells.iter().filter(|it| !is_like_time(it)).cloned().collect::<Vec<_>>().join(", ");
            return hand_in.map_or_else(|| find_hand_ins(&line(), self.tasks), |it| vec![it]);
        }
        let mut joined: Vec<String> = Vec::new();
        for cell in cells {
            match (cell.strip_prefix(CONTINUATION), joined.last_mut()) {
                (Some(more), Some(last)) => *last += more,
                _ if cell.contains('.') && !links(cell).is_empty() => joined.push(cell.clone()),
                _ => {}
            }
        }
        let mut found: Vec<RawHandIn> = joined.iter().flat_map(|it| find_hand_ins(it, self.tasks)).collect();
        if let [raw @ RawHandIn { task: None, .. }] = &mut found[..] {
            raw.task = cells.iter().find_map(|it| self.tasks.named(it, &raw.link));
        }
        found
    }
}

fn has_link(cells: &[String]) -> bool {
    cells.iter().any(|cell| !links(cell).is_empty())
}

/// The files that a cell only names: as a quiz does, in `Attachments: raft.py (1.2 KB)`, or as a form does, by a file's
/// name or address.
fn attachments_in(cell: &str) -> Option<&str> {
    let is_upload =
        UPLOAD_ENDINGS.iter().any(|ending| cell.ends_with(ending)) || cell.starts_with("https://drive.google.com/");
    if is_upload && !cell.contains(' ') && links(cell).is_empty() {
        return Some(cell);
    }
    let (_, files) = cell.rsplit_once([':', '：'])?;
    let (name, size) = files.trim().strip_suffix(')')?.rsplit_once('(')?;
    let has_ending =
        name.trim().rsplit_once('.').is_some_and(|(_, ending)| ending.bytes().all(|it| it.is_ascii_alphanumeric()));
    let is_size = size.starts_with(|it: char| it.is_ascii_digit()) && size.ends_with(char::is_alphabetic);
    (has_ending && is_size).then(|| files.trim())
}

fn attachment_warning(cell: &str, lang: Lang) -> Option<String> {
    attachments_in(cell).filter(|files| files.len() < ATTACHMENTS_BYTES_MAX && !is_mail(files)).map(|files| {
        say!(
            lang,
            "the attachment {files} is only named in the table, and was not graded; download it, and grade it with the table",
            "表中只列出了附件 {files} 的名称，没有为它评分；请下载附件，再与表格一起评分"
        )
    })
}
