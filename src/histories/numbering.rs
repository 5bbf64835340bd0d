//! Checks the numbers of operations against what the records carry. Without the user's word they are taken to be 0 for get,
//! 1 for put and 2 for append, but some programs count otherwise.

use super::datum::Datum;
use super::edn::Wrong;
use crate::i18n::text;

pub(super) const USUAL: [&str; 3] = ["get", "put", "append"];

/// What the records with a usual number have shown.
#[derive(Default, PartialEq, Debug)]
pub(super) struct Numbering {
    /// The first line of a get that is given a value which it does not answer with.
    writing_get: Option<u64>,
    /// For put and append: the first line, and whether any is given a value.
    writes: [Option<(u64, bool)>; 2],
}

impl Numbering {
    pub fn note(&mut self, line: u64, number: usize, given: Option<&Datum>, answer: Option<&Datum>) {
        let given = given.filter(|it| **it != Datum::Nil && it.name() != Some(""));
        if number > 0 {
            self.writes[number - 1].get_or_insert((line, false)).1 |= given.is_some();
        } else if given.is_some_and(|given| *given != Datum::Number(0) && Some(given) != answer) {
            self.writing_get.get_or_insert(line);
        }
    }

    pub fn check(&self) -> Result<(), Wrong> {
        if let Some(line) = self.writing_get {
            let why = text!(
                "operation 0 is taken for a get, but is given a value; say what each number means, as in `--field 0=put,1=get`, or write `--field 0=get` if it is one",
                "操作 0 被当作 get，却带有要写入的值；请说明各编号的含义，例如 `--field 0=put,1=get`；如果它确实是 get，请写 `--field 0=get`"
            );
            return Err(Wrong { line, why });
        }
        let Some((number, (line, _))) =
            (1..).zip(self.writes).find_map(|(number, it)| Some((number, it.filter(|it| !it.1)?)))
        else {
            return Ok(());
        };
        let usual = USUAL[number];
        let why = text!(
            "operation {number} is taken for `{usual}`, but is never given a value; say what it is, as in `--field {number}=delete`, or write `--field {number}={usual}` if that is right",
            "操作 {number} 被当作 `{usual}`，却从未带有值；请说明它是什么，例如 `--field {number}=delete`；如果没有错，请写 `--field {number}={usual}`"
        );
        Err(Wrong { line, why })
    }
}
