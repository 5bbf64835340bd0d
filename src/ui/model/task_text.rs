//! Which controls the text of a task speaks of, so that they can be put in view.

use kit::board::{mentions, plain_text};

/// The index of the label that shares the most words with the text; the first in a tie. `None` if no label shares any.
pub fn best_match(html: &str, labels: &[String]) -> Option<usize> {
    let text = plain_text(html).to_ascii_lowercase();
    let score = |label: &String| {
        let label = label.to_ascii_lowercase();
        let words = label.split(|letter: char| !letter.is_ascii_alphanumeric());
        let is_shared = |word: &&str| match word.len() {
            // A node's name, such as "c2", must match as a whole word. A longer word may match a part: "exit" in
            // "exits".
            2 => word.ends_with(|last: char| last.is_ascii_digit()) && mentions(&text, word),
            3.. => *word != "the" && text.contains(word),
            _ => false,
        };
        // Chinese has no spaces, and most of its words have two characters.
        let letters: Vec<char> = label.chars().collect();
        let pairs = letters.windows(2).filter(|two| two.iter().all(|letter| !letter.is_ascii()));
        words.filter(is_shared).count() + pairs.filter(|two| text.contains(&String::from_iter(*two))).count()
    };
    let scores = labels.iter().map(score).enumerate().rev();
    scores.max_by_key(|(_, score)| *score).filter(|(_, score)| *score > 0).map(|(index, _)| index)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_request_that_a_hint_speaks_of_is_found() {
        let labels = ["C1: read the price", "C2: read the price", "F: cut power in room 1", "F: 切断机房 1 的电源"]
            .map(String::from);
        for (text, expected) in [
            ("<p>Let <b>C2</b> read.</p>", Some(1)),
            ("Two reads overlap.", Some(0)),
            ("A whole room loses power.", Some(2)),
            ("整个机房断电。", Some(3)),
            ("Crash the <b class=\"room\">leader</b>.", None),
        ] {
            assert_eq!(best_match(text, &labels), expected, "{text}");
        }
    }
}
