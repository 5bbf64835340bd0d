//! No selector makes the browser restyle the whole page in every frame.

use super::Breach;

const SUBJECT: &str = "after `:has(…)`, end a selector with a class or an element. Otherwise Chromium restyles everything \
    below any element with a `:has` rule, whenever a message appears";

/// The rules for printing an exam do not apply on a screen.
const PRINTED: &str = "static/exam.css";

/// The selectors of a line, with nothing left between their parentheses. `:is(…)` counts as a class.
fn outline(line: &str) -> String {
    let (mut depth, mut outline) = (0, String::new());
    for letter in line.chars().take_while(|letter| *letter != '{') {
        depth -= usize::from(letter == ')' && depth > 0);
        outline.extend((depth == 0).then_some(letter));
        depth += usize::from(letter == '(');
    }
    outline.replace(":is()", ".is")
}

fn has_unnamed_subject(selector: &str) -> bool {
    let Some((ancestors, subject)) = selector.trim().rsplit_once(' ') else { return false };
    ancestors.contains(":has(") && subject.starts_with([':', '*']) && !subject.contains('.')
}

pub fn breaches(path: &str, text: &str) -> Vec<Breach> {
    let lines = (1..).zip(text.lines()).filter(|(_, line)| outline(line).split(',').any(has_unnamed_subject));
    let breach = |(line, found): (usize, &str)| Breach { path: path.into(), line, found: found.into(), rule: SUBJECT };
    lines.filter(|_| path != PRINTED).map(breach).collect()
}

#[test]
fn only_an_unnamed_subject_after_has_is_a_breach() {
    for (line, count) in [
        (".a:has(+ .b) > :last-child { color: red; }", 1),
        (".z, .a:has(.b) .c > :not(.d) {", 1),
        (".a:has(.b) * {", 1),
        (".a:has(+ .b) > li:last-child {", 0),
        (".a:has(.b, .c) :is(.d, .e), .f > * {", 0),
    ] {
        assert_eq!(breaches("static/a.css", line).len(), count, "{line}");
    }
}
