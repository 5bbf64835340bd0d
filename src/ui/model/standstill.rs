//! Why the clock of the learner's run stands.

use crate::i18n::Lang;
use crate::session::Status;
use crate::strings::PlayStrings;

/// Whether the run moves.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Motion {
    Stands,
    Plays,
    /// It stands until the next act, or while something is open over the page, and then plays on.
    Waits,
    /// It stands until the next act, also after a menu or a tool: a task or a playground keeps its moment.
    Rests,
    /// The tray holds it, through any number of acts, until Run, Skip or the tray's closing.
    Held,
}

impl Motion {
    /// Whether the clock is held after an act with the tray open. One that was running runs on.
    pub fn is_held_after_act(self, status: &Status) -> bool {
        match self {
            Self::Plays => false,
            Self::Waits => status.next_at.is_none(),
            Self::Stands | Self::Rests | Self::Held => true,
        }
    }
}

/// The reason that the dock gives. There is none while the run plays, or while the reader looks at its past.
pub fn reason(motion: Motion, status: &Status, has_alarm: bool, lang: Lang) -> Option<&'static str> {
    let strings = PlayStrings::of(lang);
    Some(match motion {
        Motion::Plays => return None,
        _ if has_alarm => strings.violation,
        Motion::Stands if status.in_past => return None,
        _ if status.at_limit => strings.limit_reached,
        Motion::Rests => strings.your_move,
        _ if status.next_at.is_none() => strings.all_quiet,
        Motion::Waits => strings.on_hold,
        Motion::Held => strings.press_run,
        Motion::Stands => strings.stopped,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_that_stands_in_the_present_always_has_a_reason() {
        let raft = crate::lessons::find("raft").expect("it is on the map");
        let busy = (raft.open)(raft.first_params(), 1).expect("these are its own").status();
        let quiet = Status { next_at: None, ..busy.clone() };
        for (motion, status, has_alarm, expect) in [
            (Motion::Plays, &busy, false, None),
            (Motion::Rests, &busy, false, Some("Your move")),
            (Motion::Rests, &quiet, false, Some("Your move")),
            (Motion::Waits, &busy, false, Some("On hold")),
            (Motion::Waits, &quiet, false, Some("All is quiet")),
            (Motion::Held, &busy, false, Some("Press Run")),
            (Motion::Stands, &busy, false, Some("Stopped")),
            (Motion::Stands, &busy, true, Some("Violation")),
            (Motion::Stands, &Status { at_limit: true, ..busy.clone() }, false, Some("At the limit")),
            (Motion::Stands, &Status { in_past: true, ..busy.clone() }, false, None),
        ] {
            assert_eq!(reason(motion, status, has_alarm, Lang::En), expect);
        }
        let all = [Motion::Plays, Motion::Waits, Motion::Rests, Motion::Stands, Motion::Held];
        assert_eq!(all.map(|it| it.is_held_after_act(&busy)), [false, false, true, true, true]);
        assert!(Motion::Waits.is_held_after_act(&quiet));
    }
}
