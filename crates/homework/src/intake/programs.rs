//! Files of Python: which assignment each is for.

use crate::text::decode;
use engine::i18n::{Lang, say};
use workshop::{ID, LISTED, SourceError, clean_source};

/// Begins the second line of a program that the page has saved.
const STUDENT_LINE: &str = "# student:";

/// A program as the page saves it: after a line with its assignment, and one with its student's name and ID.
pub fn signed_source(assignment: &str, student: &str, source: &str) -> String {
    let head = format!("# netsplit: {assignment}\n");
    let mut source = source.trim_prefix(&head);
    if source.starts_with(STUDENT_LINE) {
        source = source.split_once('\n').map_or("", |(_, rest)| rest);
    }
    let student = student.replace(char::is_control, " ");
    if student.trim().is_empty() { head + source } else { format!("{head}{STUDENT_LINE} {student}\n{source}") }
}

/// The name in the second line of a program that the page has saved.
pub(crate) fn student(text: &str) -> &str {
    let mut lines = text.split(['\n', '\r']).filter(|line| !line.trim().is_empty());
    lines.nth(1).and_then(|line| line.strip_prefix(STUDENT_LINE)).unwrap_or_default().trim()
}

/// The name of a file without its folders and without `.py`; `None` if it has another ending.
pub fn stem(path: &str) -> Option<&str> {
    let name = path.rsplit(['/', '\\']).next()?;
    let (stem, ending) = name.rsplit_once('.')?;
    ending.eq_ignore_ascii_case("py").then_some(stem)
}

/// The assignment that words name by its task, its ID or a title.
pub fn named(words: &str) -> Option<&'static str> {
    let id = match words.split_once('/') {
        Some((lesson, id)) if lesson.trim().eq_ignore_ascii_case(ID) => id.trim(),
        _ => words,
    };
    let is_it = |name: &str| name.eq_ignore_ascii_case(id);
    let mut all = LISTED.iter();
    let found = all.find(|it| is_it(it.id) || is_it(&it.title.en) || is_it(&it.title.zh));
    found.map(|listed| listed.id)
}

/// The assignment that a program is for: by its first line, else by its name, else the only one that is set.
pub fn assignment(path: &str, text: &str, set: &[String]) -> Option<&'static str> {
    let comment = comment(text);
    let is_set = |id: &&str| set.is_empty() || set.iter().any(|it| it == id);
    let by_name = || stem(path).and_then(in_name).filter(is_set);
    let only = || match (comment, set) {
        (None, [only]) => named(only),
        _ => None,
    };
    comment.and_then(named).or_else(by_name).or_else(only)
}

/// Whether a text begins exactly as a program that the page has saved. A heading in Markdown can look much the same.
pub(crate) fn has_head(text: &str) -> bool {
    let line = text.trim_start().split(['\n', '\r']).next();
    let id = line.and_then(|line| line.trim_end().strip_prefix("# netsplit: "));
    LISTED.iter().any(|listed| Some(listed.id) == id)
}

/// Whether a text has a program among its lines. That is not graded: nothing shows where it ends, and pasting often
/// changes its indentation.
pub(crate) fn is_pasted_in(text: &str) -> bool {
    let text = text.replace('\u{a0}', " ");
    ["# netsplit:", "from netsplit import", "def on_"].iter().any(|line| text.contains(line))
}

pub(crate) fn pasted_words(lang: Lang) -> String {
    say!(
        lang,
        "a Python program that is pasted into a text is not graded; save it as a .py file of this student, and grade that too",
        "粘贴在文字中的 Python 程序不会评分；请把它另存为该生的 .py 文件，再一并评分"
    )
}

/// What follows `# netsplit:` in the first line, which the page writes when it saves a program.
fn comment(text: &str) -> Option<&str> {
    let line = text.trim_start().split(['\n', '\r']).next()?;
    let (key, value) = line.strip_prefix('#')?.split_once(':')?;
    let is_ours = key.trim().eq_ignore_ascii_case("netsplit");
    is_ours.then(|| value.trim())
}

/// The assignment in the name of a file, if there is exactly one.
fn in_name(stem: &str) -> Option<&'static str> {
    // Blackboard puts the title of the teacher's sheet first.
    let own = stem.rsplit("_attempt_").next()?.to_ascii_lowercase();
    let words = own.split(|it: char| !it.is_ascii_lowercase());
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    let mut rest = format!("-{}-", words.join("-"));
    // `cheap-broadcast` is taken out before `broadcast` is looked for.
    let mut ids: Vec<&str> = LISTED.iter().map(|listed| listed.id).collect();
    ids.sort_by_key(|id| core::cmp::Reverse(id.len()));
    ids.retain(|id| {
        let before = rest.len();
        for form in [format!("-{id}-"), format!("-{}-", id.replace('-', ""))] {
            rest = rest.replace(&form, "-");
        }
        rest.len() < before
    });
    ids.pop().filter(|_| ids.is_empty())
}

/// The program in a file, in whatever encoding and with whatever line ends it was saved.
pub fn source(bytes: &[u8]) -> Result<String, SourceError> {
    clean_source(&decode(bytes).unless_binary().ok_or(SourceError::NotText)?.text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_gives_the_assignment_only_if_it_is_clear() {
        for (name, expect) in [
            ("election", Some("election")),
            ("ada_1234_cheap-broadcast-1", Some("cheap-broadcast")),
            ("Cheap_Broadcast (2)", Some("cheap-broadcast")),
            ("张三uniqueids2", Some("unique-ids")),
            ("Raft 1_s1_attempt_2026-03-02_paxos", Some("paxos")),
            ("raft_election", None),
            ("draft", None),
        ] {
            assert_eq!(in_name(name), expect, "{name}");
        }
    }
}
