//! Whether an exam may shuffle a fixed question's options: `## Title {#quiz.ID .unordered}`, or `.ordered` if they have a
//! natural order. The list of options gets an attribute, which `src/exams/item.rs` reads.

/// The classes of the question's heading.
pub(crate) const CLASSES: [&str; 2] = ["ordered", "unordered"];

/// A section's HTML with `class` on its options, which are the last list before the first horizontal rule.
pub(crate) fn marked(html: &str, class: &str) -> Option<String> {
    let (question, answer) = html.split_at(html.find("<hr />")?);
    let (stem, options) = question.rsplit_once("<ol>")?;
    Some(format!("{stem}<ol data-{class}>{options}{answer}"))
}

#[cfg(test)]
mod tests {
    use crate::glossary::Glossary;

    fn html(attributes: &str, body: &str) -> Result<String, String> {
        let source = format!("## A {{{attributes}}}\n\n{body}");
        Ok(crate::text("raft", &Glossary::default(), 0, ("a.md", &source))?.sections.remove(0).html)
    }

    #[test]
    fn the_options_of_a_fixed_question_get_one_mark() {
        let body = "1. A step.\n\nWho?\n\n1. S1.\n\n---\n\n**1.** So.";
        assert!(html("#quiz.a .unordered", body).unwrap().contains("Who?</p>\n<ol data-unordered>"));
        assert!(html("#predict.a .ordered", body).unwrap_err().contains("the class `.ordered`"));
        assert!(html("#quiz.a .ordered .unordered", body).unwrap_err().contains("not both"));
        assert!(html("#quiz.a .ordered", "Who?").unwrap_err().contains("numbered list"));
    }
}
