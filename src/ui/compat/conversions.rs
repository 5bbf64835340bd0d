//! Converts between the released [`Act`] and the page's [`Command`].
#![allow(deprecated)]

use super::act::Act;
use crate::ui::model::command::Command;

/// Writes both conversions from one table. Each row has an act with its fields, and the command with the same fields.
macro_rules! conversions {
    ($($act:ident $(($($field:ident),*))? => $command:ident,)*) => {
        impl From<Act> for Command {
            fn from(act: Act) -> Self {
                match act {
                    $(Act::$act $(($($field),*))? => Self::$command $(($($field),*))?,)*
                    Act::Restart { params, seed } => Self::RestartWith { params, seed },
                }
            }
        }

        /// `None` if no act stands for this command.
        pub(super) fn to_act(command: Command) -> Option<Act> {
            match command {
                $(Command::$command $(($($field),*))? => Some(Act::$act $(($($field),*))?),)*
                Command::RestartWith { params, seed } => Some(Act::Restart { params, seed }),
                _ => None,
            }
        }
    };
}

conversions! {
    MoreWords => LoadAllProse,
    TogglePlay => TogglePlay,
    Continue => Continue,
    StoryBack => Back,
    Onward => ContinueOrTogglePlay,
    Pause => Pause,
    Step => Step,
    StepBack => StepBack,
    NextInteresting => GoToNextEvent,
    Speed(milli) => SetSpeed,
    Seek(step) => SeekStep,
    SeekTime(at) => SeekTime,
    Inject(inputs) => Inject,
    Why(event) => ShowCauses,
    WhyNot => HideCauses,
    Menu(thing) => PressOnStage,
    CloseMenus => CloseOverlay,
    Answer(option) => Answer,
    PassQuestion => DismissQuestion,
    Questions(is_on) => SetAskQuestions,
    Stops(is_on) => SetStopAtViolations,
    GoOn => Resume,
    Repair => RepairAndContinue,
    SecondBack => GoBackOneSecond,
    Return => ReturnToPreviousRun,
    Replay => ReplaySharedRun,
    Rerun => Restart,
    NewSeed => RestartWithNewSeed,
    Branch(id) => ShowBranch,
    Adopt(address) => OpenAsBranch,
    NameBranch(id, name) => RenameBranch,
    Share => Share,
    HandIn(task) => HandIn,
    Quiz => OpenQuiz,
    Inside => ToggleInspector,
    Presenter => TogglePresenter,
    Story => ToggleColumn,
    Code => ShowQrCode,
    Notice(text) => NotifySuccess,
    Warn(text) => Warn,
}
