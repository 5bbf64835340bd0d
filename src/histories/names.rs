//! The processes that have names. The checkers know only numbers, so each name gets one that no history can write.

use super::datum::Datum;
use super::edn::Wrong;
use crate::i18n::text;
use std::collections::BTreeMap;

/// The number of the first name. Those that a history writes fit an `i64`.
const FIRST_NAMED: u64 = 1 << 63;

/// The names of a history's processes.
#[derive(Default, PartialEq, Debug)]
pub(super) struct Names {
    numbers: BTreeMap<String, u64>,
    /// In the order of their numbers.
    names: Vec<String>,
}

pub(super) fn is_named(process: u64) -> bool {
    process >= FIRST_NAMED
}

impl Names {
    /// The number of a process. `:ann`, `"ann"` and `ann` are the same one.
    pub fn number(&mut self, line: u64, process: &Datum) -> Result<u64, Wrong> {
        let name = match process {
            Datum::Number(number @ 0..) => return Ok(number.unsigned_abs()),
            Datum::Text(name) | Datum::Keyword(name) if !name.is_empty() => name,
            Datum::Other(symbol) if symbol.contains(char::is_alphabetic) && symbol != "null" => symbol,
            _ => {
                let why = text!(
                    "the process `{process}` is not a number from 0 to {}, nor a name; give each client one",
                    "`{process}` 不是进程号或名字；请给每个客户端一个从 0 到 {} 的编号，或一个名字",
                    i64::MAX
                );
                return Err(Wrong { line, why });
            }
        };
        // Some programs write every number as a string.
        if let Ok(number @ 0..) = name.parse::<i64>() {
            return Ok(number.unsigned_abs());
        }
        if let Some(known) = self.numbers.get(name) {
            return Ok(*known);
        }
        let number = FIRST_NAMED + self.names.len() as u64;
        self.numbers.insert(name.clone(), number);
        self.names.push(name.clone());
        Ok(number)
    }

    /// The name of a process, if it has one.
    pub fn name(&self, process: u64) -> Option<&str> {
        let index = process.checked_sub(FIRST_NAMED)?;
        Some(&self.names[index as usize])
    }

    /// A process as the history writes it: its name or its number.
    pub fn written(&self, process: u64) -> String {
        match self.name(process) {
            Some(name) => name.to_owned(),
            None => process.to_string(),
        }
    }

    /// Whether it is the process that injects faults in Jepsen, which is never a client.
    pub fn is_nemesis(&self, process: u64) -> bool {
        self.name(process) == Some("nemesis")
    }
}
