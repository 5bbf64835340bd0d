//! Parses the output of a Python handler into its effects. A program can forge that output, so all of it is validated.
//!
//! The output is a list of records, separated by the byte 0. A record is one letter for its kind, followed by fields
//! that are separated by the byte 1. These are not the engine's `Record`s.

use crate::error::Error;
use crate::json::{cut, is_valid};
use engine::sim::Micros;

/// The most that one handler may put out.
pub const BYTES_MAX: usize = 100_000;
pub const COUNT_MAX: usize = 500;
/// Replies have a lower limit, because the monitors keep every reply of a run.
pub(crate) const REPLY_BYTES_MAX: usize = 4_000;
/// The most characters in the type of a message, and in the name of a timer or a role.
pub const NAME_CHARS_MAX: usize = 60;
const PRINT_CHARS_MAX: usize = 2_000;
const DELAY_MAX: Micros = Micros::from_s(86_400);

/// Nodes and clients are numbered from one here, as in the program.
pub enum Effect<'a> {
    /// The receiver, the message's type, and the message as JSON.
    Send(u16, &'a str, &'a str),
    /// The client, the number of its request, and the answer as JSON.
    Reply(u16, u32, &'a str),
    /// An event for the monitors, such as "leader": its type, and its fields as JSON.
    Announce(&'a str, &'a str),
    /// The program called `can_commit` for this transaction. The host computes the result, so it cannot be forged.
    Vote(i32),
    SetTimer(&'a str, Micros),
    CancelTimer(&'a str),
    Print(String),
    Role(String),
}

/// Splits an output into records: the letter of each, and its unparsed fields.
pub fn records(output: &str) -> impl Iterator<Item = (u8, &str)> {
    let records = output.split('\0');
    // A `-` cancels a record whose call, such as `send`, raised an error.
    let records = records.filter(|record| !record.starts_with('-'));
    records.filter_map(|record| Some((*record.as_bytes().first()?, record.get(1..)?)))
}

/// The traceback in an output.
pub fn traceback(output: &str) -> Option<&str> {
    records(output).find_map(|(letter, rest)| (letter == b'e').then_some(rest))
}

/// The first lines that a handler printed. They are shown even if it failed.
pub fn prints(output: &str) -> impl Iterator<Item = String> {
    let prints = records(output).filter(|(letter, _)| *letter == b'p');
    prints.map(|(_, text)| cut(text, PRINT_CHARS_MAX)).take(20)
}

/// The effects of a handler that did not fail.
pub fn read(output: &str) -> Result<Vec<Effect<'_>>, Error> {
    let mut effects = Vec::new();
    if output.len() > BYTES_MAX {
        return Err(Error::TooMuch);
    }
    for (letter, rest) in records(output) {
        if effects.len() == COUNT_MAX {
            return Err(Error::TooMuch);
        }
        effects.push(effect(letter, rest)?);
    }
    Ok(effects)
}

pub fn effect(letter: u8, rest: &str) -> Result<Effect<'_>, Error> {
    let mut parts = rest.splitn(3, '\x01');
    let [first, second, third] = [(); 3].map(|()| parts.next().unwrap_or_default());
    Ok(match letter {
        b's' => {
            let to = first.parse().map_err(|_| Error::Damaged)?;
            Effect::Send(to, name(second)?, json(third, "send", second)?)
        }
        b'r' => match (first.parse(), second.parse()) {
            _ if third.len() > REPLY_BYTES_MAX => return Err(Error::LongReply),
            (Ok(client), Ok(number)) => Effect::Reply(client, number, json(third, "reply", "")?),
            _ => return Err(Error::NoRequest),
        },
        b'a' => Effect::Announce(name(first)?, json(second, "announce", first)?),
        // A delay fails to parse only if it is far too long.
        b't' => Effect::SetTimer(name(second)?, first.parse().map_or(DELAY_MAX, Micros).min(DELAY_MAX)),
        b'v' => Effect::Vote(first.parse().map_err(|_| Error::Damaged)?),
        b'c' => Effect::CancelTimer(name(first)?),
        b'p' => Effect::Print(cut(rest, PRINT_CHARS_MAX)),
        b'o' => Effect::Role(cut(rest, NAME_CHARS_MAX)),
        _ => return Err(Error::Damaged),
    })
}

fn name(text: &str) -> Result<&str, Error> {
    match text.chars().nth(NAME_CHARS_MAX) {
        None => Ok(text),
        Some(_) => Err(Error::LongName),
    }
}

/// Checks that the argument of `function` is valid JSON. MicroPython writes an infinite number as `inf`, and the Python
/// of release 0.1.1 writes any object as it would print it.
fn json<'a>(text: &'a str, function: &str, kind: &str) -> Result<&'a str, Error> {
    match (is_valid(text), kind) {
        (true, _) => Ok(text),
        (false, "") => Err(Error::NotJson(format!("{function}(…)"))),
        (false, _) => Err(Error::NotJson(format!("{function}(\"{}\", …)", cut(kind, 20)))),
    }
}
