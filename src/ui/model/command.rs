//! Everything that a button or a key can ask of a page that shows a run.

use super::partition::Options;
use super::player::overlays::{Overlay, TrayChoice};
use super::stage_tool::StageTool;
use super::thing::Thing;
use crate::session::Params;
use crate::sim::{Input, MessageFault, MessageId, Micros, NodeId, RecordId};

/// What a press asks for. Components emit commands, and the player carries them out.
#[derive(Clone, PartialEq, Debug)]
#[allow(missing_docs)]
pub enum Command {
    // Playback.
    TogglePlay,
    Pause,
    PauseUntilAct,
    /// Plays on after a stop, such as the one at a violation.
    Resume,
    /// The speed is in thousandths of real time.
    SetSpeed(u32),
    UseReadingSpeed,
    SetStopAtViolations(bool),

    // Moving through the run.
    Step,
    StepBack,
    /// Seeks to just after this many steps.
    SeekStep(u32),
    SeekTime(Micros),
    /// Goes to the next event that has a mark on the timeline.
    GoToNextEvent,
    GoBackOneSecond,
    /// Plays fast to the next change in the task's conditions, to the outcome, or to the next event.
    Skip,
    SkipTo(Micros),

    // The story and its questions.
    Continue,
    /// The space key.
    ContinueOrTogglePlay,
    Back,
    ShowCard(usize),
    /// Replays the run from the previous card to the current one.
    ReplayCard,
    /// *Replay without …*: plays the story's faults on a system that lacks a safeguard.
    ReplayWithout,
    /// Repairs the faults that block the story.
    RepairAndContinue,
    /// Chooses the option with this index. An index that is out of range reveals the answer.
    Answer(usize),
    DismissQuestion,
    SetAskQuestions(bool),

    // Faults and requests.
    Inject(Vec<Input>),
    /// Sends the lesson's main request, and plays.
    SendRequest(Input),
    /// Uses the selected tool on this thing, or opens its menu.
    PressOnStage(Thing),
    /// A press in the list of messages in flight, with the row's messages and its label.
    PressInFlightRow(Vec<MessageId>, String),
    ChooseInTray(TrayChoice),
    ToggleTool(StageTool),
    ToggleArmedFault(ArmedFault),
    /// Puts these nodes on one side of the partition that is being chosen.
    SetPartitionSide(Vec<NodeId>),
    SetPartitionOptions(Options),
    Undo,

    // Tasks, which are given by their ids, and the playground.
    StartTask(&'static str),
    UndoUntilSolvable(&'static str),
    HandIn(&'static str),
    OpenPlayground,
    FollowSuggestion(usize),
    /// Shows the playground `WITH_SAFEGUARD` or `WITHOUT_SAFEGUARD`.
    ShowSide(usize),
    /// Plays a playground to the moment at which its outcomes are final.
    GoToOutcome,

    // Runs and branches.
    Restart,
    RestartWith {
        params: Params,
        seed: u64,
    },
    RestartWithNewSeed,
    ReturnToPreviousRun,
    /// Plays a shared run from its start to the moment that was shared.
    ReplaySharedRun,
    ShowBranch(usize),
    RenameBranch(usize, String),
    /// Adds the run of this address (`#/lesson/...`) as a branch.
    OpenAsBranch(String),

    // Panels.
    ShowTab(&'static str),
    /// Fetches the prose outside the story, which a panel is about to show.
    LoadAllProse,
    /// *Show controls*: shows the timeline and the dock during a story.
    ShowControls,
    ToggleTray,
    ToggleInspector,
    TogglePresenter,
    /// Shows or hides the text column in presenter mode.
    ToggleColumn,
    ShowLogs(bool),
    ShowCauses(RecordId),
    HideCauses,
    /// Shows only what this node sees. `None` shows everything again.
    SeeAsNode(Option<NodeId>),

    // Menus and dialogs.
    OpenOverlay(Overlay),
    CloseOverlay,
    Share,
    ShowQrCode,
    OpenQuiz,
    AddToMyStory,

    // Notices.
    NotifySuccess(String),
    Warn(&'static str),
    DismissNotice(u32),
    CloseBanner,
}

/// A fault that waits for the next message on a link.
#[derive(Copy, Clone, PartialEq, Debug)]
pub struct ArmedFault {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// Whether a message in the other direction is spared.
    pub is_one_way: bool,
    /// What happens to that message.
    pub fault: MessageFault,
}

impl Command {
    /// Whether this command counts as working with the run. Changing tabs or closing a menu, for example, does not.
    pub(crate) fn works_with_run(&self) -> bool {
        use Command::*;
        match self {
            NotifySuccess(_) | Warn(_) | DismissNotice(_) | CloseBanner => false,
            OpenOverlay(_) | CloseOverlay | SetPartitionSide(_) => false,
            ShowTab(_) | LoadAllProse | ReplayWithout => false,
            ChooseInTray(choice) => matches!(choice, TrayChoice::Messages(..)),
            _ => true,
        }
    }

    /// Whether this command comes from a control of free play, a task or a playground.
    pub(crate) fn is_for_free_play(&self) -> bool {
        use Command::*;
        matches!(self, PauseUntilAct | UseReadingSpeed | Skip | SkipTo(_) | GoToOutcome)
            || matches!(self, ToggleTool(_) | ToggleArmedFault(_) | SetPartitionOptions(_) | Undo)
            || matches!(self, StartTask(_) | UndoUntilSolvable(_) | OpenPlayground | FollowSuggestion(_) | ShowSide(_))
            || matches!(self, ToggleTray | ShowLogs(_) | SeeAsNode(_) | AddToMyStory)
    }

    /// Whether it belongs to a control that a story hides at first. Its key, or the menu, then takes over too.
    pub(crate) fn is_of_hidden_control(&self) -> bool {
        use Command::*;
        matches!(self, TogglePlay | Step | StepBack | GoToNextEvent | ToggleTray | ToggleInspector)
    }
}
