//! The wording of client requests: the register commands shared with other lessons, plus servers joining and leaving.

use crate::protocol::{Change, Client, Command, addressed};
use engine::i18n::{Lang, say};
use engine::sim::{Input, NodeId};
use kit::register;

/// The short notation of a command, such as `x=7` or `+S5`.
pub fn command(asked: Command) -> String {
    match Change::of(asked) {
        Some(Change { server, joins }) => format!("{}S{server}", if joins { "+" } else { "−" }),
        None => register::command(asked),
    }
}

/// A command as it fits the cell of a log.
pub fn short(asked: Command, lang: Lang) -> String {
    match (Change::of(asked), asked) {
        (Some(_), _) => command(asked),
        (None, Command::Get { key }) => say!(lang, "read {key}", "读 {key}"),
        (None, _) => register::short(asked),
    }
}

/// Describes a client's request.
pub fn request(asked: &Command, lang: Lang) -> String {
    if let Some((server, asked)) = addressed::parts(*asked) {
        return say!(lang, "{} at S{server}", "{}（发给 S{server}）", register::request(&asked, lang));
    }
    match Change::of(*asked) {
        Some(Change { server, joins: true }) => say!(lang, "let S{server} join", "让 S{server} 加入集群"),
        Some(Change { server, .. }) => {
            say!(lang, "let S{server} leave", "让 S{server} 退出集群")
        }
        None => register::request(asked, lang),
    }
}

/// Whether an act is a request to a chosen server, which releases before 0.1.5 take for a compare-and-swap.
pub fn is_addressed(input: &Input) -> bool {
    match input {
        Input::Request(_, request) => request.read().and_then(addressed::parts).is_some(),
        Input::Every(schedule) => is_addressed(&schedule.input),
        _ => false,
    }
}

/// Parses `join S5`, `leave S1` and the usual register commands. A read or a write may end in `at S2`.
pub fn parse(words: &str) -> Option<Command> {
    let server = |number: &str| Some(NodeId(number.trim().parse::<u16>().ok()?.checked_sub(1)?));
    for (verb, joins) in [("join S", true), ("leave S", false)] {
        if let Some(server) = words.trim().strip_prefix(verb).and_then(server) {
            return Some(Change { server, joins }.command());
        }
    }
    match words.split_once(" at S") {
        Some((asked, number)) => addressed::to(server(number)?, register::parse(asked)?),
        None => register::parse(words),
    }
}

/// The text that [`parse`] reads as this request.
pub fn print(asked: &Command) -> String {
    if let Some((server, asked)) = addressed::parts(*asked) {
        return format!("{} at S{server}", register::print(&asked));
    }
    match Change::of(*asked) {
        Some(Change { server, joins }) => {
            format!("{} S{server}", if joins { "join" } else { "leave" })
        }
        None => register::print(asked),
    }
}

/// Rewrites text about a client's pending request so that a membership change uses this module's wording.
pub fn reworded(words: &str, client: Option<&Client>) -> String {
    let waiting = client.and_then(|client| client.waiting);
    match waiting.map(|waiting| waiting.command) {
        Some(asked) => words.replace(&register::command(asked), &command(asked)),
        None => words.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::Waiting;

    #[test]
    fn requests_are_read_as_they_are_written() {
        for words in ["join S5", "leave S1", "put x 7", "get y", "put x 7 at S1", "get z at S9"] {
            let asked = parse(words).expect("it is a request");
            assert_eq!(print(&asked), words);
        }
        for wrong in [
            "join S0",
            "join 5",
            "leave",
            "join S5 S6",
            "get x at S0",
            "get x at S",
            "cas x 1 2 at S1",
            "join S5 at S1",
        ] {
            assert_eq!(parse(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn what_a_client_waits_for_is_worded_as_everywhere() {
        let check = |words: &str, expect| {
            let command = parse(words).expect("it is a request");
            let waiting = Waiting { sequence: 1, command, attempts: 1, redirects: 0 };
            let client = Client { server: NodeId(0), waiting: Some(waiting), queue: Default::default(), seen: None };
            let badge = register::command(command);
            assert_eq!(reworded(&badge, Some(&client)), expect);
        };
        check("join S5", "+S5");
        check("leave S1", "−S1");
        check("put x 7", "x=7");
    }
}
