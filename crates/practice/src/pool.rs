//! The stored moments of a lesson: the lines of its `recorded/practice.txt`.

use crate::KindInfo;

/// One stored question. Its line is `KIND NUMBER CASE VARIATION DIGEST LINK [TWIN]`.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub struct Moment {
    /// The index of its kind in the lesson.
    pub kind: usize,
    /// Its number in that kind's pool, from one.
    pub number: u32,
    /// The index of its case in that kind.
    pub case: usize,
    /// See [`crate::View::variation`].
    pub variation: u8,
    /// A hash of what is given and of the answer, by which a test sees that the id has kept its meaning.
    pub digest: &'static str,
    /// The run, shared just after the step in question.
    pub link: &'static str,
    /// If the node cannot tell: a run that is the same to it, in which the claim's truth differs.
    pub twin: Option<&'static str>,
}

impl Moment {
    /// Reads a file. The lesson's tests fail if this skips a line.
    pub fn parse_all(text: &'static str, kinds: &[KindInfo]) -> Vec<Self> {
        text.lines().filter_map(|line| Self::parse(line, kinds)).collect()
    }

    fn parse(line: &'static str, kinds: &[KindInfo]) -> Option<Self> {
        let mut words = line.split(' ');
        let (kind, number, case) = (words.next()?, words.next()?.parse().ok()?, words.next()?);
        let kind = kinds.iter().position(|it| it.id == kind)?;
        let case = kinds[kind].cases.iter().position(|it| it.id == case)?;
        let variation = words.next()?.parse().ok()?;
        Some(Self { kind, number, case, variation, digest: words.next()?, link: words.next()?, twin: words.next() })
    }
}
