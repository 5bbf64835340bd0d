//! What a lesson's links hold besides their runs: marks, which follow the parameters.
//!
//! No parameter has the value of a mark, so a release that does not know it refuses the link instead of misreading it.

use super::link::Shared;
use crate::session::api::limits::LinkError;
use crate::session::lesson::params::{Param, Params};
use crate::session::lesson::traits::Lesson;
use engine::sim::Input;

/// Marks a run with an act that earlier releases would misread: see [`Lesson::IS_NEWER_ACT`].
const NEWER_ACTS: i64 = i32::MIN as i64;
/// Marks a run that changes the drift of a slow node, and has right timers. Without it, such a run has old ones.
const RIGHT_TIMERS: i64 = NEWER_ACTS + 1;

/// Reads and writes the links of one lesson.
pub struct LinkFormat {
    lesson: &'static str,
    specs: &'static [Param],
    is_newer_act: Option<fn(&Input) -> bool>,
    pub(super) always_had_right_timers: fn(&Params) -> bool,
}

impl LinkFormat {
    /// That of a lesson.
    pub const fn of<L: Lesson>() -> &'static Self {
        const {
            &Self {
                lesson: L::ABOUT.id,
                specs: L::PARAMS,
                is_newer_act: L::IS_NEWER_ACT,
                always_had_right_timers: L::always_had_right_timers,
            }
        }
    }

    /// The contents of a link, with checked parameters that say which timers it has.
    pub fn read(&self, link: &str) -> Result<Shared, LinkError> {
        let mut shared = Shared::decode(link)?;
        if shared.lesson != self.lesson {
            return Err(LinkError::OtherLesson(shared.lesson));
        }
        let has_right_timers = remove_marks(&mut shared.params);
        shared.params = shared.params.checked(self.specs).map_err(|_| LinkError::Refused)?;
        shared.params.has_old_timers = !has_right_timers && self.do_timers_matter(&shared);
        Ok(shared)
    }

    /// The inverse of [`LinkFormat::read`], but for the encoding: shortens the parameters, and adds the marks.
    pub fn marked(&self, mut shared: Shared) -> Shared {
        let needs_timer_mark = !shared.params.has_old_timers && self.do_timers_matter(&shared);
        shared.params = shared.params.brief(self.specs);
        if self.is_newer_act.is_some_and(|is_newer| shared.script.0.iter().any(|act| is_newer(&act.input))) {
            shared.params.values.push(NEWER_ACTS);
        }
        if needs_timer_mark {
            shared.params.values.push(RIGHT_TIMERS);
        }
        shared
    }

    /// Whether release 0.1.9 may have played this run differently.
    fn do_timers_matter(&self, shared: &Shared) -> bool {
        shared.script.may_drift_a_slow_node() && !(self.always_had_right_timers)(&shared.params)
    }
}

/// Returns whether [`RIGHT_TIMERS`] was among them.
pub(super) fn remove_marks(params: &mut Params) -> bool {
    let has_right_timers = params.values.pop_if(|last| *last == RIGHT_TIMERS).is_some();
    params.values.pop_if(|last| *last == NEWER_ACTS);
    has_right_timers
}
