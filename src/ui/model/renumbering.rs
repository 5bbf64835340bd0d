//! Where the lines of a program are after an edit, so that a run of the old text still leads to the right line.

/// The new number of each old line.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Renumbering(Vec<u32>);

impl Renumbering {
    /// Matches old lines to new ones. The common head and tail match directly. A line between them goes to the nearest
    /// line with the same text, preferably after the previous match. If there is none, it goes to just after that
    /// match.
    pub fn new(old: &str, new: &str) -> Self {
        let [old, new] = [old, new].map(|text| text.lines().map(str::trim).collect::<Vec<_>>());
        let is_same = |(one, other): &(&&str, &&str)| one == other;
        let head_len = old.iter().zip(&new).take_while(is_same).count();
        let from_end = old[head_len..].iter().rev().zip(new[head_len..].iter().rev());
        let tail_len = from_end.take_while(is_same).count();
        // The new index just after the previous match.
        let mut expected = head_len;
        let new_index = |(index, text): (usize, &&str)| {
            if index < head_len {
                return index;
            } else if old.len() - index <= tail_len {
                return index + new.len() - old.len();
            }
            let candidates = (head_len..new.len() - tail_len).filter(|it| !text.is_empty() && new[*it] == *text);
            let nearest = candidates.min_by_key(|candidate| {
                let goes_backwards = *candidate < expected;
                (goes_backwards, candidate.abs_diff(expected))
            });
            let found = nearest.unwrap_or(expected);
            // Advance only past a real match, or a deleted line would shift the lines after it.
            let is_match = new.get(found) == Some(text);
            expected = if is_match { found + 1 } else { found };
            found.min(new.len().saturating_sub(1))
        };
        Self(old.iter().enumerate().map(new_index).map(|it| it as u32 + 1).collect())
    }

    /// The new number of an old line. Both count from one. A number that no old line has is returned unchanged.
    pub fn of(&self, line: u32) -> u32 {
        let index = (line as usize).wrapping_sub(1);
        self.0.get(index).copied().unwrap_or(line)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each letter is a line.
    #[track_caller]
    fn check(old: &str, new: &str, expect: &[u32]) {
        let text = |letters: &str| letters.chars().flat_map(|it| [it, '\n']).collect::<String>();
        let renumbering = Renumbering::new(&text(old), &text(new));
        let lines = (1..=old.len() as u32).map(|line| renumbering.of(line));
        assert_eq!(lines.collect::<Vec<_>>(), expect);
    }

    #[test]
    fn lines_follow_their_text() {
        check("abc", "abc", &[1, 2, 3]);
        check("abc", "aPbc", &[1, 3, 4]);
        check("arbrc", "ParbPrPcP", &[2, 3, 4, 6, 8]);
        check("abcd", "acbd", &[1, 3, 2, 4]);
    }

    #[test]
    fn a_line_that_is_gone_leads_to_its_place() {
        check("abcd", "PaXcd", &[2, 3, 4, 5]);
        check("abcd", "ad", &[1, 2, 2, 2]);
        check("ab", "", &[1, 1]);
    }
}
