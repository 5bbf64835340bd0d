//! Questions whose answer depends on chance: `## Title {#predict.ID .luck}`.
//!
//! Such a question ends with a note that says so. The page recognises the note's tag, and then calls no guess wrong.

use crate::prose::{Section, Text};

/// The class of the question's heading.
pub(crate) const CLASS: &str = "luck";
/// The tag that opens the note. `src/ui/model/prose.rs` looks for it.
const TAG: &str = "<p data-luck>";
/// The note in each language of [`crate::prose::FILES`].
const NOTES: [&str; 2] = ["The answer depends on chance.", "答案取决于运气。"];

/// A section's HTML with the note after its question, which ends at the first horizontal rule.
pub(crate) fn with_note(html: &str, lang: usize) -> String {
    let (question, answer) = html.split_at(html.find("<hr />").unwrap_or(html.len()));
    format!("{question}{TAG}<strong>{}</strong></p>\n{answer}", NOTES[lang])
}

/// Refuses a question that is marked in only some of one lesson's languages.
pub(crate) fn check_languages(texts: &[Text]) -> Result<(), String> {
    let is_marked = |section: &&Section| section.html.contains(TAG);
    for Text { lesson, tag, sections, .. } in texts {
        for Section { id, .. } in sections.iter().filter(is_marked) {
            let lacks_mark = |text: &&Text| !text.sections.iter().filter(is_marked).any(|section| section.id == *id);
            if let Some(Text { tag: other, .. }) = texts.iter().find(lacks_mark) {
                return Err(format!(
                    "{lesson}/{other}.md: `{id}` has `.{CLASS}` only in {tag}.md; mark it in both languages or in neither"
                ));
            }
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::glossary::Glossary;

    fn question(lang: usize, attributes: &str) -> Result<Text, String> {
        let source = format!("## A {{{attributes}}}\n\nWho?\n\n---\n\nS1.\n\n---\n\n1. Late.");
        crate::text("raft", &Glossary::default(), lang, ("a.md", &source))
    }

    #[test]
    fn only_a_marked_question_ends_with_the_note_in_its_language() {
        for (lang, note) in NOTES.into_iter().enumerate() {
            let html = |attributes| question(lang, attributes).unwrap().sections.remove(0).html;
            let unmarked = html("#predict.a");
            let answer = unmarked.strip_prefix("<p>Who?</p>\n<hr />").unwrap();
            let expect = format!("<p>Who?</p>\n<p data-luck><strong>{note}</strong></p>\n<hr />{answer}");
            assert_eq!(html("#predict.a .luck"), expect);
            assert_eq!(html("#predict.a .plain .luck"), expect);
        }
    }

    #[test]
    fn the_mark_is_refused_on_other_sections() {
        for attributes in ["#hook .luck", "#quiz.a .luck", "#prediction .luck"] {
            let error = question(0, attributes).err().unwrap();
            assert!(error.starts_with("a.md:1: the class `.luck`; ") && error.contains("`predict.ID`"), "{error}");
        }
    }

    #[test]
    fn the_mark_is_refused_in_one_language_alone() {
        let check = |en, zh| check_languages(&[question(0, en).unwrap(), question(1, zh).unwrap()]);
        let (marked, unmarked) = ("#predict.a .luck", "#predict.a");
        assert_eq!(check(marked, marked), Ok(()));
        assert_eq!(check(unmarked, unmarked), Ok(()));
        assert!(
            check(marked, unmarked).unwrap_err().starts_with("raft/zh-CN.md: `predict.a` has `.luck` only in en.md")
        );
        assert!(
            check(unmarked, marked).unwrap_err().starts_with("raft/en.md: `predict.a` has `.luck` only in zh-CN.md")
        );
    }
}
