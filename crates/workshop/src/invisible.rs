//! Characters that an editor does not show. They come with text from web pages and chats, and break a name
//! or change a string.

use engine::i18n::{Text, text};

/// An invisible character in a program.
pub struct Invisible {
    character: char,
    pub line: usize,
    column: usize,
    /// The identifier that contains it, as an editor shows that identifier.
    pub name: String,
}

impl Invisible {
    /// Appends a sentence with this character's position to an error message.
    pub fn after(&self, message: &Text) -> Text {
        let (code, line, column) = (code(self.character), self.line, self.column);
        let position = text!(
            "Line {line} has an invisible character, {code}, in column {column}. Type that line again.",
            "第 {line} 行第 {column} 列有一个看不见的字符 {code}。请重新输入这一行。"
        );
        let joined = |message: &str, position: &str, stop| {
            format!("{}{stop}{position}", made_visible(message.trim_end_matches(['.', '。'])))
        };
        Text::made(joined(&message.en, &position.en, ". "), joined(&message.zh, &position.zh, "。"))
    }
}

/// Adds the program's first invisible character to a failure's message, unless that already names one.
pub fn noted(why: Text, source: &str) -> Text {
    let all = all_in(source);
    match all.first() {
        Some(first) if !why.en.contains("invisible character") => first.after(&why),
        _ => why,
    }
}

/// Where in a program a character stands.
#[derive(Copy, Clone, PartialEq)]
enum Within {
    Code,
    Comment,
    /// A string that this quote ends.
    Quotes(char),
    /// A string in triple quotes, which is usually a comment too.
    Triple(char),
}

/// The first invisible character of each line, in code or in a string. Comments are skipped.
pub(crate) fn all_in(source: &str) -> Vec<Invisible> {
    let (mut all, mut within) = (Vec::new(), Within::Code);
    for (line, text) in (1..).zip(source.lines()) {
        let characters: Vec<char> = text.chars().collect();
        let mut at = 0;
        while let Some(&character) = characters.get(at) {
            let can_matter = match within {
                Within::Code => true,
                // Emoji and some scripts need such characters after their letters.
                Within::Quotes(_) => !character.is_whitespace() && characters[at - 1].is_ascii(),
                Within::Comment | Within::Triple(_) => false,
            };
            let is_first = all.last().is_none_or(|it: &Invisible| it.line < line);
            if can_matter && is_first && is_invisible(character) {
                all.push(Invisible { character, line, column: at + 1, name: name_at(&characters, at) });
            }
            let (next, taken) = step(within, &characters[at..]);
            (within, at) = (next, at + taken);
        }
        if !matches!(within, Within::Triple(_)) {
            within = Within::Code;
        }
    }
    all
}

/// One step of the lexer at the start of `rest`: the next state, and how many characters it consumes.
fn step(within: Within, rest: &[char]) -> (Within, usize) {
    match (within, rest) {
        (Within::Code, ['#', ..]) => (Within::Comment, 1),
        (Within::Code, [quote @ ('"' | '\''), ..]) => match rest.starts_with(&[*quote; 3]) {
            true => (Within::Triple(*quote), 3),
            false => (Within::Quotes(*quote), 1),
        },
        (Within::Quotes(_) | Within::Triple(_), ['\\', ..]) => (within, 2),
        (Within::Quotes(quote), _) if rest.starts_with(&[quote]) => (Within::Code, 1),
        (Within::Triple(quote), _) if rest.starts_with(&[quote; 3]) => (Within::Code, 3),
        _ => (within, 1),
    }
}

fn name_at(characters: &[char], at: usize) -> String {
    let ends = |it: &char| it.is_ascii() && !it.is_ascii_alphanumeric() && *it != '_';
    let before = characters[..at].rsplit(ends).next().unwrap_or_default();
    let after = characters[at..].split(ends).next().unwrap_or_default();
    let name = before.iter().chain(after);
    name.filter(|it| !is_invisible(**it)).collect()
}

/// Controls, other spaces than ASCII's, and Unicode's default ignorable code points.
fn is_invisible(character: char) -> bool {
    let is_blank = character.is_control() || character.is_whitespace();
    (is_blank && !character.is_ascii_whitespace())
        || matches!(
            u32::from(character),
            0xad | 0x34f | 0x61c | 0x115f | 0x1160 | 0x17b4 | 0x17b5 | 0x180b..=0x180f | 0x200b..=0x200f
                | 0x202a..=0x202e | 0x2060..=0x206f | 0x3164 | 0xfe00..=0xfe0f | 0xfeff | 0xffa0
                | 0xe0000..=0xe0fff
        )
}

fn code(character: char) -> String {
    format!("U+{:04X}", u32::from(character))
}

/// Writes out the invisible characters of a text, as in `<U+200B>`.
fn made_visible(text: &str) -> String {
    let shown = |character| match is_invisible(character) {
        true => format!("<{}>", code(character)),
        false => character.to_string(),
    };
    text.chars().map(shown).collect()
}
