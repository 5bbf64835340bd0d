//! The hand-ins in free text: a link, and before it perhaps a name and a task.
//!
//! The page writes `Ada,raft/two-terms,LINK`, but people retype and rewrap that. So each link is found first, and the
//! text before it is then searched for a known task. Whatever precedes the task is the name.
//!
//! Each link also gets a *label*: the words that introduce it, such as "Model answer". A `Labeller` is given the text
//! between the links, and remembers its last phrase.

use super::links::{links, unwrapped};
use super::markup::{is_markup, shown};
use super::{TaskName, programs};
use crate::briefs;
use crate::hand_in::RawHandIn;
use crate::hand_in::label::Labeller;
use crate::quiz::is_quiz;
use crate::syntax::carries_code;
use kit::session::lesson_of;

/// What stands between the parts of a line, as the page writes it and as people type it.
const SEPARATORS: [char; 7] = [',', ';', '\t', '|', '\u{ff0c}', '\u{ff1b}', '\u{3001}'];
/// What stands around a part.
const WRAPPING: [char; 10] = ['"', '<', '>', '[', ']', '`', '*', '_', ':', '\u{ff1a}'];

/// All known tasks.
#[derive(Copy, Clone, Default)]
pub struct Tasks<'a>(pub &'a [TaskName]);

impl Tasks<'_> {
    /// The task that these words name by its ID or its title, as `grade` takes it. Several lessons may have a task
    /// of one title; the link tells which is meant.
    pub fn named(self, words: &str, link: &str) -> Option<String> {
        // `raft` or `counter` names a programming assignment only if the link carries a program.
        if let Some(id) = programs::named(words).filter(|_| carries_code(link)) {
            return Some(format!("{}/{id}", workshop::ID));
        }
        let (lesson, id) = words.split_once('/').unwrap_or(("", words));
        let is_match = |task: &&TaskName| {
            task.id.eq_ignore_ascii_case(id.trim())
                && (lesson.is_empty() || task.lesson.eq_ignore_ascii_case(lesson.trim()))
        };
        // Design briefs and quizzes are tasks too, but are not in the list.
        let is_brief =
            lesson.trim().eq_ignore_ascii_case(briefs::LESSON) && briefs::is_brief(&id.trim().to_ascii_lowercase());
        let is_quiz = is_quiz(&id.trim().to_ascii_lowercase())
            && self.0.iter().any(|task| task.lesson.eq_ignore_ascii_case(lesson.trim()));
        if is_brief || is_quiz || self.0.iter().any(|task| is_match(&task)) {
            return Some(words.replace(' ', "").to_ascii_lowercase());
        }
        let is_title = |title: &String| title.eq_ignore_ascii_case(words);
        let mut titled = self.0.iter().filter(|task| task.titles.iter().any(is_title));
        let task = titled.find(|task| lesson_of(link).is_ok_and(|it| it == task.lesson))?;
        Some(format!("{}/{}", task.lesson, task.id))
    }

    /// The name and the task in what stands before a link. Without a task, a name cannot be told from prose,
    /// unless a separator sets it apart.
    fn name_and_task(self, before: &str, link: &str) -> (String, Option<String>) {
        let is_gap = |letter: char| letter.is_whitespace() || SEPARATORS.contains(&letter);
        // A title may have commas and spaces, so the longest end that names a task is taken.
        let gaps = before.rmatch_indices(is_gap).take(TITLE_WORDS_MAX);
        let mut starts: Vec<usize> = gaps.map(|(at, gap)| at + gap.len()).collect();
        starts.push(0);
        let task = starts
            .into_iter()
            .rev()
            .find_map(|start| Some((start, self.named(trim_punctuation(&before[start..]), link)?)));
        if let Some((start, task)) = task {
            return (name(&before[..start]), Some(task));
        }
        let is_set_apart = is_set_apart(before);
        match trim_punctuation(before).rsplit_once(SEPARATORS) {
            // This looks like a misspelt task. It is kept, so that the grade can quote it.
            Some((first, last)) if is_set_apart && last.contains(['/', '-']) => {
                (name(first), Some(trim_punctuation(last).to_owned()))
            }
            _ if is_set_apart => (name(before), None),
            _ => (String::new(), None),
        }
    }
}

/// The most words of a task's title.
const TITLE_WORDS_MAX: usize = 16;

/// Whether a separator ends what stands before a link.
fn is_set_apart(before: &str) -> bool {
    before.trim_end_matches([' ', '<', '"']).ends_with(SEPARATORS)
}

fn trim_punctuation(part: &str) -> &str {
    let is_around = |it: char| it.is_whitespace() || SEPARATORS.contains(&it) || WRAPPING.contains(&it);
    part.trim_start_matches(is_around).trim_end_matches(|it| it == '(' || is_around(it))
}

fn name(part: &str) -> String {
    let listed = part.trim_start().strip_prefix("- ").unwrap_or(part);
    trim_punctuation(listed).replace("\"\"", "\"")
}

/// The hand-ins of a text, which may be markup.
pub(crate) fn find_hand_ins(text: &str, tasks: Tasks<'_>) -> Vec<RawHandIn> {
    find_hand_ins_after(&mut Labeller::default(), text, tasks)
}

/// Like [`find_hand_ins`], for a text that continues what `labeller` has read.
pub(crate) fn find_hand_ins_after(labeller: &mut Labeller, text: &str, tasks: Tasks<'_>) -> Vec<RawHandIn> {
    let plain = is_markup(text).then(|| shown(text));
    let text = unwrapped(plain.as_deref().unwrap_or(text));
    let mut raw_hand_ins = Vec::<RawHandIn>::new();
    // A mail program may have broken the line before the address, or within it.
    let mut previous_line = "";
    for line in text.split(['\n', '\r']).filter(|it| !trim_punctuation(it).is_empty()) {
        let (mut read_until, first_of_line) = (0, raw_hand_ins.len());
        for found in links(line) {
            let before = &line[read_until..found.address.start];
            let begins_line = read_until == 0 && trim_punctuation(before).is_empty();
            let prefix = if begins_line { previous_line.split("http").next().unwrap_or(previous_line) } else { before };
            let (mut name, task) = tasks.name_and_task(prefix, found.link);
            // `found.address` includes any word that directly precedes "http", but that word belongs to the label.
            let http_offset = line[found.address.clone()].find("http").unwrap_or(0);
            let words = &line[read_until..found.address.start + http_offset];
            read_until = found.address.end;
            // A mail program writes a link as `URL<URL>`. Another link without a name is of the same student.
            let last = raw_hand_ins[first_of_line..].last().filter(|_| name.is_empty());
            if last.is_some_and(|last| last.link == found.link && task.is_none()) {
                continue;
            }
            let is_in_page_format = task.is_some() && (name.is_empty() || is_set_apart(prefix));
            let label = if is_in_page_format {
                labeller.of_signed_line(&name)
            } else {
                labeller.read(words);
                labeller.of_link()
            };
            if let Some(last) = last {
                name.clone_from(&last.name);
            }
            raw_hand_ins.push(RawHandIn { label, ..RawHandIn::new(name, task, found.link) });
        }
        labeller.read(&line[read_until..]);
        let had_link = read_until > 0;
        previous_line = if had_link { "" } else { line };
    }
    raw_hand_ins
}
