//! Each round's second hint wins if it is followed as written. `hints.txt` has the presses.

use super::{begin, name, named, play, rounds};
use crate::i18n::Lang;
use crate::sim::Micros;
use crate::ui::model::challenge::attempt::Attempt;
use crate::ui::model::challenge::program::Program;

/// `until` gives up after so many presses.
const WAITS_MAX: usize = 80;

/// The caption, the messages in flight, and the nodes' present steps.
fn seen(attempt: &Attempt) -> String {
    let (run, program) = (attempt.run(), Program::of(attempt.system));
    let messages = attempt.round().picture.draw(run, &program, Micros::ZERO, Lang::En).staging.scene.messages;
    let mut texts = attempt.news(2, Lang::En);
    texts.extend(messages.into_iter().filter(|it| it.lost.is_none()).map(|it| it.words));
    texts.extend(program.present_steps(run).into_iter().map(|(node, step)| format!("{node} ▸ {}", step.0)));
    texts.join(" ")
}

fn wait_until(attempt: &mut Attempt, text: &str, wait: &str) -> Option<()> {
    for _ in 0..WAITS_MAX {
        if attempt.is_solved() || seen(attempt).contains(text) {
            return Some(());
        }
        play(attempt, wait, &mut |_, _, _| ());
    }
    None
}

fn use_tool(attempt: &mut Attempt, words: &str) -> Option<()> {
    for button in attempt.buttons(Lang::En) {
        if let Some(offer) = button.offers.iter().find(|it| button.title_of(it, Lang::En).starts_with(words)) {
            attempt.make(offer);
            return Some(());
        }
    }
    None
}

/// `None` if a press is not possible, or what it waits for never comes.
fn follow(attempt: &mut Attempt, presses: &str, wait: &str) -> Option<()> {
    for press in presses.split(", ") {
        match press.split_once(' ').unwrap_or((press, "")) {
            _ if attempt.is_solved() => break,
            ("until", text) => wait_until(attempt, text, wait)?,
            ("go" | "step" | "on", _) => play(attempt, press, &mut |_, _, _| ()),
            _ => use_tool(attempt, press)?,
        }
    }
    Some(())
}

#[test]
fn each_second_hint_wins_as_written_with_either_way_of_waiting() {
    let (mut untried, mut faults) = (Vec::from_iter(rounds().map(name)), Vec::new());
    for block in include_str!("hints.txt").split("\n\n").skip(1) {
        let rows = Vec::from_iter(block.lines());
        let [round, quoted, ref ways @ ..] = rows[..] else { panic!("{block}") };
        let system = named(round);
        untried.retain(|id| *id != name(system) || ways.is_empty());
        if quoted.strip_prefix("> ") != Some(system.round.hints[1].0) {
            faults.push(format!("{round}: the presses were written for another hint"));
        }
        for (presses, wait) in ways.iter().flat_map(|presses| [(presses, "go"), (presses, "step")]) {
            let mut attempt = begin(system);
            if follow(&mut attempt, presses, wait).is_none() || !attempt.is_solved() {
                faults.push(format!("{round}, waiting with `{wait}`: {presses} ends at: {}", seen(&attempt)));
            }
        }
    }
    assert!(untried.is_empty() && faults.is_empty(), "without presses: {untried:?}\n{}", faults.join("\n"));
}
