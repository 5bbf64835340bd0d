//! The clock: whether the run plays, why it is paused, how fast it plays, and where it will stop.

use super::skip::TaskSkip;
use crate::session::{Advance, Drive, Driven, Session, Status};
use crate::sim::Micros;
use crate::strings::PlayStrings;
use crate::ui::model::pace::Pace;
use kit::session::{ReadingClock, Viewing};

/// How long a lost message stays on the stage, in milliseconds of real time.
const LINGER_MS: u64 = 1_100;

/// What ends a pause. The button *Run* ends any pause.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Resume {
    /// Only *Run* resumes.
    Manually,
    /// Resumes on the next act, or when a menu or a dialog closes.
    OnCloseOrAct,
    /// Resumes on the next act. Closing a menu does not resume, so browsing menus costs no time in a task.
    OnAct,
    /// Resumes when the tray (the list of all acts) closes, so that several acts can happen at the same virtual time.
    OnTrayClose,
}

/// Where the run is heading.
pub enum Target {
    /// The story's next card, or the next interesting event.
    Drive(Drive),
    /// The story's next card, which a fault has made unreachable.
    BlockedCard,
    /// The step and the time at which a replay ends.
    ReplayEnd(u32, Micros),
    /// A time to skip to. Afterwards the run plays on.
    Time(Micros),
    /// The next change of a task's conditions.
    TaskChange(TaskSkip),
}

/// The playback state. Speeds (`*_milli`) are in thousandths: at 1000, virtual time passes as fast as real time.
#[derive(Default)]
pub struct Clock {
    /// `None` while the run plays.
    pause: Option<Resume>,
    target: Option<Target>,
    /// The end of the current replay. It is kept apart from `target`, so that it survives playing to the next event.
    replay_end: Option<Target>,
    /// The lesson's default speed.
    usual_milli: u32,
    /// The steady speed that the learner chose. `None` means reading speed, which slows down for each message.
    chosen_milli: Option<u32>,
    /// Overrides the other two speeds for a replay, so that a long replay ends soon.
    replay_milli: Option<u32>,
    /// Converts the time stamps of frames into elapsed time.
    pace: Pace,
    reading: ReadingClock,
}

impl Clock {
    pub fn new(usual_milli: u32) -> Self {
        Self { pause: Some(Resume::Manually), usual_milli, ..Self::default() }
    }

    pub fn is_running(&self) -> bool {
        self.pause.is_none()
    }

    pub fn resumes(&self, resume: Resume) -> bool {
        self.pause == Some(resume)
    }

    pub fn target(&self) -> Option<&Target> {
        self.target.as_ref().or(self.replay_end.as_ref())
    }

    /// The unfinished playback to the story's next card or the next interesting event. It survives a pause.
    pub fn drive(&self) -> Option<&Drive> {
        if let Some(Target::Drive(drive)) = &self.target { Some(drive) } else { None }
    }

    pub fn usual_milli(&self) -> u32 {
        self.usual_milli
    }

    pub fn speed_milli(&self) -> u32 {
        self.replay_milli.or(self.chosen_milli).unwrap_or(self.usual_milli)
    }

    pub fn is_at_reading_speed(&self) -> bool {
        self.chosen_milli.is_none()
    }

    /// Whether messages have stopped halfway, so that the learner can press one.
    pub fn holds_messages(&self) -> bool {
        self.reading.is_waiting()
    }

    /// The virtual time for which a lost message stays on the stage.
    pub fn linger(&self, now: Micros) -> Micros {
        self.reading.linger(now).unwrap_or(Micros(LINGER_MS * u64::from(self.speed_milli())))
    }

    /// The label that says why the clock is paused. There is none while the learner has only stepped into the past.
    pub fn pause_label(&self, status: &Status, has_skipped: bool, strings: &PlayStrings) -> Option<&'static str> {
        Some(match self.pause? {
            Resume::Manually if status.in_past => return None,
            _ if status.at_limit => strings.limit_reached,
            // After a skip, a task may need nothing but more time.
            Resume::OnAct if has_skipped && status.next_at.is_some() => strings.act_or_skip,
            Resume::OnAct => strings.your_move,
            _ if status.next_at.is_none() => strings.all_quiet,
            Resume::OnCloseOrAct => strings.on_hold,
            Resume::OnTrayClose => strings.press_run,
            Resume::Manually => strings.stopped,
        })
    }

    /// Whether the clock stays paused after an act in the tray. It does not if it was paused only for choosing that
    /// act, and events are pending.
    pub fn stays_paused_in_tray(&self, status: &Status) -> bool {
        self.pause.is_some_and(|resume| resume != Resume::OnCloseOrAct || status.next_at.is_none())
    }

    pub fn run(&mut self) {
        self.pause = None;
    }

    pub fn run_to(&mut self, target: Target) {
        match target {
            Target::ReplayEnd(..) => self.replay_end = Some(target),
            // Skips are ignored during a replay, because they could pass its end.
            Target::Time(_) | Target::TaskChange(_) if self.replay_end.is_some() => {}
            _ => self.target = Some(target),
        }
        self.run();
    }

    /// Pauses, and cancels a `TaskChange` target. A pause for the tray also cancels a `Time` target.
    pub fn pause(&mut self, resume: Resume) {
        self.pause = Some(resume);
        self.pace.stop();
        self.target.take_if(|target| matches!(target, Target::TaskChange(_)));
        if resume == Resume::OnTrayClose {
            self.end_skip();
        }
    }

    /// Pauses a running clock while the learner chooses an act.
    pub fn pause_for_choice(&mut self) {
        if self.is_running() {
            self.pause(Resume::OnCloseOrAct);
        }
    }

    pub fn on_overlay_closed(&mut self) {
        self.pause.take_if(|resume| *resume == Resume::OnCloseOrAct);
    }

    pub fn on_tray_toggled(&mut self, is_open: bool) {
        match self.pause {
            None | Some(Resume::OnCloseOrAct) if is_open => self.pause(Resume::OnTrayClose),
            Some(Resume::OnTrayClose | Resume::OnCloseOrAct) if !is_open => self.run(),
            _ => {}
        }
    }

    /// Called when the run has accepted an act. Ends a pause that was waiting for one.
    pub fn on_act(&mut self, is_tray_open: bool) {
        self.reading.caught(); // Shortens the wait of messages that have stopped halfway.
        self.pause.take_if(|resume| match resume {
            Resume::OnAct | Resume::OnCloseOrAct => true,
            Resume::OnTrayClose => !is_tray_open,
            Resume::Manually => false,
        });
    }

    /// Pauses, and forgets everything but the learner's choice of speed.
    pub fn on_run_changed(&mut self) {
        *self = Self { chosen_milli: self.chosen_milli, ..Self::new(self.usual_milli) };
    }

    pub fn clear_target(&mut self) {
        self.replay_end = None;
        self.target = None;
    }

    pub fn end_drive(&mut self) {
        self.target.take_if(|target| matches!(target, Target::Drive(_) | Target::BlockedCard));
    }

    pub fn end_skip(&mut self) {
        self.target.take_if(|target| matches!(target, Target::Time(_)));
    }

    /// Chooses a steady speed, or with `None` reading speed.
    pub fn choose_speed(&mut self, speed_milli: Option<u32>) {
        self.chosen_milli = speed_milli;
        self.replay_milli = None;
    }

    /// Plays this run at the lesson's usual speed, or at `min_speed_milli` if that is faster.
    pub fn speed_up_replay(&mut self, min_speed_milli: u32) {
        self.replay_milli = Some(self.usual_milli.max(min_speed_milli));
    }

    /// Forgets the last frame's time stamp, so that no virtual time passes in the next frame.
    pub fn forget_last_frame(&mut self) {
        self.pace.stop();
    }

    /// The virtual time to advance at a steady speed, in the frame with the time stamp `frame_ms`.
    pub fn steady_frame(&mut self, frame_ms: f64) -> Micros {
        self.pace.due(frame_ms, self.speed_milli())
    }

    /// Plays one frame at reading speed, multiplied by `factor`.
    pub fn reading_frame(&mut self, run: &mut Session, frame_ms: f64, factor: f64, viewing: &Viewing) -> Advance {
        self.reading.frame(run, self.pace.real_us(frame_ms) as f64 / 1e6 * factor, viewing)
    }

    /// Plays one frame towards a [`Target::Drive`]. The target is kept if a question or a violation interrupts the run.
    pub fn drive_frame(&mut self, run: &mut Session, frame_ms: f64) -> Driven {
        let Some(Target::Drive(drive)) = &mut self.target else { return Driven::Arrived };
        let driven = drive.frame(run, self.pace.real_us(frame_ms));
        if driven == Driven::Stuck {
            self.target = Some(Target::BlockedCard);
        } else if driven == Driven::Limit || driven != Driven::Going && drive.is_there(run) {
            self.target = None;
        }
        driven
    }
}
