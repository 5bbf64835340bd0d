//! A story as plain text: lines of `Name: value`. Files, links and the browser's storage all hold this.
//!
//! A header (`Format`, `Story`) is followed by a block for each slide, which begins with `Moment`. People edit these
//! files by hand, so the parser tolerates comments, other capitalisation, and values that wrap onto further lines.

use super::{Moment, Story, TITLE_CHARS_MAX, pointers, within};
use crate::i18n::{Lang, fill};
use crate::session::{LinkError, lesson_of};
use crate::strings::StoryStrings;
use crate::ui::model::route::asked;
use crate::ui::model::sharer_note::plain_line;
use kit::session::split_link;

/// The longest story takes half of this, even in UTF-16.
const FILE_BYTES_MAX: usize = 2 << 20;
/// The format of a story without pointers, which earlier releases can open.
const VERSION: &str = "1";
const VERSION_WITH_POINTERS: &str = "2";

#[derive(Copy, Clone, PartialEq)]
enum Field {
    Format,
    Story,
    Moment,
    Text,
    Question,
    Answer,
    Reason,
    Numbers,
    Run,
    Pointer,
}

/// In the order of [`Field`]. `Pointer` comes last, so that format 1 can leave it out.
const NAMES: [(Field, &str); 10] = [
    (Field::Format, "Format"),
    (Field::Story, "Story"),
    (Field::Moment, "Moment"),
    (Field::Text, "Text"),
    (Field::Question, "Question"),
    (Field::Answer, "Answer"),
    (Field::Reason, "Reason"),
    (Field::Numbers, "Numbers"),
    (Field::Run, "Run"),
    (Field::Pointer, "Pointer"),
];

/// A field, with the lines that continue it.
struct Entry {
    line: usize,
    indent: usize,
    field: Field,
    value: String,
}

/// The number of a line, and what is wrong there.
type LineError = (usize, String);

pub fn check_size(bytes: usize, lang: Lang) -> Result<(), String> {
    (bytes <= FILE_BYTES_MAX).ok_or_else(|| StoryStrings::of(lang).file_large.to_owned())
}

/// How to read a line such as `reason: …` that is indented below a sentence.
#[derive(Copy, Clone, PartialEq)]
enum Indented {
    /// It continues the sentence, unless the name is spelt exactly as in a saved file.
    Continues,
    IsField,
}

/// Splits a file into fields. A line that starts with a known name and a colon begins a field. Any other line continues
/// the previous field, unless a blank line or a comment came between, or it looks like a mistyped field.
fn entries(text: &str, indented: Indented, lang: Lang) -> Result<Vec<Entry>, LineError> {
    let (mut all, mut can_continue) = (Vec::<Entry>::new(), false);
    let mut has_pointers = false;
    for (line, raw) in (1..).zip(text.replace("\r\n", "\n").split(['\n', '\r'])) {
        let content = plain_line(raw);
        let indent = raw.chars().take_while(|it| it.is_whitespace()).count();
        let is_sentence =
            |it: &&Entry| matches!(it.field, Field::Text | Field::Question | Field::Answer | Field::Reason);
        // A line that is indented below a sentence may begin with `#`, or with a word such as "reason:".
        let is_in_sentence = can_continue
            && indented == Indented::Continues
            && all.last().filter(is_sentence).is_some_and(|last| indent > last.indent);
        let is_comment = !is_in_sentence && content.split_whitespace().next() == Some("#");
        if content.is_empty() || is_comment {
            can_continue = false;
            continue;
        }
        let (name, value) =
            content.split_once([':', '：']).map_or(("", ""), |(name, value)| (name.trim(), value.trim()));
        // In format 1, “Pointer” is an ordinary word.
        has_pointers |= all.last().is_some_and(|it| it.field == Field::Format && it.value == VERSION_WITH_POINTERS);
        let names = if has_pointers { &NAMES[..] } else { &NAMES[..Field::Pointer as usize] };
        let field =
            names.iter().find(|(_, known)| *known == name || !is_in_sentence && known.eq_ignore_ascii_case(name));
        // A misspelt name, or one without its colon, must not become a part of the line before.
        let is_word_and_colon = !name.is_empty() && !name.contains(' ');
        let is_url = value.starts_with("//");
        let starts_with_name = || names.iter().any(|(_, known)| content.split(' ').next() == Some(*known));
        let looks_like_field = (is_word_and_colon && !is_url) || starts_with_name();
        let continues = can_continue && (!looks_like_field || indent > 0);
        let could_be_link = || content.bytes().all(|it| it.is_ascii_graphic());
        match (field, all.last_mut()) {
            (Some(&(field, _)), _) => all.push(Entry { line, indent, field, value: value.to_owned() }),
            (None, Some(last)) if continues && (last.field != Field::Run || could_be_link()) => {
                // Wrapped lines are joined with a space, except in a run's link and after Chinese.
                let is_chinese = |letter: char| letter >= '\u{2e80}';
                let omits_space = last.field == Field::Run || last.value.is_empty() || last.value.ends_with(is_chinese);
                last.value.extend([if omits_space { "" } else { " " }, &content]);
            }
            _ => {
                let known_names = Vec::from_iter(names.iter().map(|(_, known)| *known)).join(", ");
                return Err((line, fill(StoryStrings::of(lang).no_field, &[&known_names])));
            }
        }
        can_continue = true;
    }
    Ok(all)
}

/// The link of a run, given alone or in an address from *Share*.
fn run_link(value: &str, lang: Lang) -> Result<String, String> {
    let strings = StoryStrings::of(lang);
    let link = asked(value.rsplit('#').next().unwrap_or(value), "run").unwrap_or(value);
    match lesson_of(link).map(|lesson| crate::lessons::position(&lesson)) {
        Ok(Some(_)) => Ok(link.to_owned()),
        Ok(None) | Err(LinkError::OtherVersion(_)) => Err(strings.newer.to_owned()),
        // The link is intact, but carries a program's source code.
        Err(_) if split_link(link).is_ok() => Err(strings.run_has_code.to_owned()),
        Err(_) => Err(strings.run_damaged.to_owned()),
    }
}

fn set_field(moment: &mut Moment, Entry { field, value, .. }: &Entry, lang: Lang) -> Result<(), String> {
    match field {
        Field::Format | Field::Story => return Err(StoryStrings::of(lang).misplaced.to_owned()),
        Field::Moment => moment.title.clone_from(value),
        Field::Text => moment.text = [&moment.text, "\n", value].concat().trim().to_owned(),
        Field::Question => moment.question.clone_from(value),
        Field::Answer => moment.answer.clone_from(value),
        Field::Reason => moment.reason.clone_from(value),
        Field::Numbers => {
            moment.has_numbers = match &*value.to_ascii_lowercase() {
                "yes" | "true" | "是" => true,
                "no" | "false" | "否" | "" => false,
                _ => return Err(StoryStrings::of(lang).yes_or_no.to_owned()),
            }
        }
        Field::Pointer => {
            let strings = StoryStrings::of(lang);
            // A pointer ties the latest line of text to something on the stage. A line has at most one.
            let free_line = moment.text.lines().count().checked_sub(1).filter(|line| moment.pointers[*line].is_none());
            let pointer = pointers::read(value).ok_or(strings.pointer_damaged)?;
            moment.pointers[free_line.ok_or(strings.pointer_misplaced)?] = Some(pointer);
        }
        Field::Run => moment.run = run_link(value, lang)?,
    }
    moment.check_lengths(lang)
}

impl Story {
    pub fn write(&self) -> String {
        let version = if self.moments.iter().any(Moment::has_pointers) { VERSION_WITH_POINTERS } else { VERSION };
        let mut text = format!("Format: {version}\nStory: {}\n", plain_line(&self.title));
        for moment in &self.moments {
            text += &format!("\nMoment: {}\n", moment.title);
            for (sentence, pointer) in moment.sentences() {
                text += &format!("Text: {sentence}\n");
                text.extend(pointer.map(|it| format!("Pointer: {}\n", pointers::write(it))));
            }
            let others = [
                ("Question", &*moment.question),
                ("Answer", &moment.answer),
                ("Reason", &moment.reason),
                ("Numbers", if moment.has_numbers { "yes" } else { "" }),
                // The required `Run` comes last, so that a truncated moment is detected.
                ("Run", &moment.run),
            ];
            text.extend(
                others.iter().filter(|(_, value)| !value.is_empty()).map(|(name, value)| format!("{name}: {value}\n")),
            );
        }
        text
    }

    /// Parses a story's file. An error includes the line number.
    pub fn read(text: &str, lang: Lang) -> Result<Self, String> {
        check_size(text.len(), lang)?;
        // An indented `reason: …` is ambiguous. Read it as a continuation first, and as a field if the story is then
        // invalid.
        let story = Self::parse(text, Indented::Continues, lang);
        let story = story.or_else(|error| Self::parse(text, Indented::IsField, lang).map_err(|_| error));
        story.map_err(|(line, why)| fill(StoryStrings::of(lang).at_line, &[&line.to_string(), &why]))
    }

    fn parse(text: &str, indented: Indented, lang: Lang) -> Result<Self, LineError> {
        let (mut story, strings) = (Self::default(), StoryStrings::of(lang));
        // Each `Moment` begins a block. The block before the first is the header.
        for block in entries(text, indented, lang)?.chunk_by(|_, next| next.field != Field::Moment) {
            let (first, mut moment, mut seen) = (&block[0], Moment::default(), [false; NAMES.len()]);
            for entry in block {
                let is_repeated = core::mem::replace(&mut seen[entry.field as usize], true);
                let result = match first.field {
                    _ if is_repeated && !matches!(entry.field, Field::Text | Field::Pointer) => {
                        Err(strings.twice.to_owned())
                    }
                    Field::Moment => set_field(&mut moment, entry, lang),
                    _ => story.set_heading(entry, lang),
                };
                result.map_err(|why| (entry.line, why))?;
            }
            if first.field == Field::Moment {
                let moment = if moment.run.is_empty() { Err(strings.no_run.to_owned()) } else { moment.checked(lang) };
                moment.and_then(|moment| story.add(moment, lang)).map_err(|why| (first.line, why))?;
            }
        }
        Ok(story)
    }

    fn set_heading(&mut self, Entry { field, value, .. }: &Entry, lang: Lang) -> Result<(), String> {
        let strings = StoryStrings::of(lang);
        match field {
            Field::Format if value == VERSION || value == VERSION_WITH_POINTERS => Ok(()),
            Field::Format => Err(strings.other_format.to_owned()),
            Field::Story => within(value, strings.title, TITLE_CHARS_MAX, lang).map(|()| self.title.clone_from(value)),
            _ => Err(strings.misplaced.to_owned()),
        }
    }
}
