//! A run from just before its fault to the alert, for the real stage.

use super::cause::Cause;
use super::run::Run;
use crate::sim::Micros;
use crate::ui::model::challenge::picture::{Picture, PlateRows};
use crate::ui::model::challenge::playback::{Leg, Playback};

/// The beginning of the fault is shown for this long, at twice the lesson's speed. The rest of the night is hurried.
const ONSET_REAL_MS: u64 = 8_000;
const REST_REAL_MS: f64 = 2_500.0;
/// Of the time that is shown slowly, one part in so many comes before the fault.
const PARTS_OF_ONSET: u64 = 6;

/// A node shows its name and its faults, but none of its facts.
const WITHOUT_ROLES: &[PlateRows] = &[PlateRows::of("", &[])];
const WITH_ROLES: &[PlateRows] = &[PlateRows::of("", &[]).with_role()];

/// A run that stands at the alert, and its fault.
pub struct Replay {
    pub run: Run,
    pub cause: Cause,
    pub take: usize,
    /// Whether it is the rehearsal of a wrong guess, and not the night itself.
    pub is_guess: bool,
}

impl Replay {
    pub fn fault_at(&self) -> Micros {
        Micros::from_ms(self.run.case.onset_ms + self.cause.delay_ms(self.take))
    }

    /// The stage would call a node that is switched off crashed, so the rows from the first such node on are left out.
    pub fn picture(&self) -> Picture {
        let case = self.run.case;
        let rows = case.picture.grid.iter().take_while(|row| !row.split(' ').any(|node| case.is_off(node))).count();
        let mut picture = case.picture;
        picture.grid = &picture.grid[..rows];
        picture.plates = if case.has_roles { WITH_ROLES } else { WITHOUT_ROLES };
        picture
    }

    pub fn playback(&self) -> Playback {
        let end = self.run.session.status();
        let slow_us =
            (2 * ONSET_REAL_MS * u64::from(self.run.session.speed_milli())).min((end.now - self.fault_at()).0);
        let from = self.fault_at() - Micros(slow_us / PARTS_OF_ONSET);
        let mut run = self.run.fork().session;
        run.seek_time(from);
        let legs = [
            Leg { until: from + Micros(slow_us), real_ms: ONSET_REAL_MS as f64 },
            Leg { until: end.now, real_ms: REST_REAL_MS },
        ];
        Playback { run, legs: legs.into(), last_step: end.step }
    }

    /// The link of the run, at the moment of the fault.
    pub fn link(&self) -> Option<String> {
        let mut run = self.run.session.fork();
        run.seek_time(self.fault_at());
        run.link().ok()
    }
}
