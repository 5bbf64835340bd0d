//! Which function carries out each command.

use super::clock::{Resume::Manually, Target};
use super::outbox::{Effect, Focus, NoticeKind};
use super::overlays::Overlay;
use super::{PageKind, RunPlayer, acts, playground, seeking, skip, story, switching};
use crate::sim::{Input, RecordId};
use crate::ui::model::command::Command;
use crate::ui::model::modes::Event;
use crate::ui::model::pace::{SPEED_MILLI_MAX, SPEED_MILLI_MIN};

impl RunPlayer {
    /// Carries out a command, and refreshes the snapshot.
    pub fn command(&mut self, command: Command) {
        self.outbox.before_command(&command);
        self.seeks_outcome &= !command.works_with_run();
        dispatch(self, command);
        self.refresh();
    }
}

pub fn dispatch(player: &mut RunPlayer, command: Command) {
    use Command::*;
    match command {
        TogglePlay | ContinueOrTogglePlay if player.clock.is_running() => player.clock.pause(Manually),
        TogglePlay | ContinueOrTogglePlay | Resume => player.clock.run(),
        Pause => player.clock.pause(Manually),
        PauseUntilAct => player.clock.pause_for_choice(),
        SetSpeed(milli) => player.clock.choose_speed(Some(milli.clamp(SPEED_MILLI_MIN, SPEED_MILLI_MAX))),
        UseReadingSpeed => player.clock.choose_speed(None),
        SetStopAtViolations(is_on) => player.set_interruptions(player.questions.are_enabled(), is_on),
        Step => seeking::step(player),
        StepBack => _ = seeking::pause_for_seek(player).step_back(),
        SeekStep(step) => seeking::pause_for_seek(player).seek(step),
        SeekTime(at) => seeking::pause_for_seek(player).seek_time(at),
        GoToNextEvent => seeking::go_to_next_event(player),
        GoBackOneSecond => seeking::go_back_a_second(player),
        Skip => skip::skip(player),
        SkipTo(at) => player.clock.run_to(Target::Time(at)),
        Answer(option) => story::answer(player, option),
        SetAskQuestions(is_on) => player.set_interruptions(is_on, player.stops_at_violations),
        Inject(inputs) => acts::act(player, &inputs),
        SendRequest(input) => send_request(player, input),
        PressOnStage(thing) => acts::press(player, thing),
        PressInFlightRow(messages, name) => acts::press_row(player, messages, name),
        ChooseInTray(choice) => acts::choose_in_tray(player, choice),
        ToggleTool(tool) => acts::toggle_tool(player, tool),
        ToggleArmedFault(fault) => acts::arm_fault(player, fault),
        SetPartitionSide(side) => acts::edit_partition(player, |draft| draft.side = side),
        SetPartitionOptions(options) => acts::edit_partition(player, |draft| draft.options = options),
        Undo => switching::undo(player),
        StartTask(task) => switching::start_task(player, task),
        UndoUntilSolvable(task) => switching::undo_until_solvable(player, task),
        HandIn(task) => acts::open(player, Overlay::HandIn(task)),
        OpenPlayground => playground::open(player),
        FollowSuggestion(index) => playground::press_suggestion(player, index),
        GoToOutcome => playground::go_to_outcome(player),
        ShowSide(side) => playground::show_side(player, side),
        Restart => switching::restart(player, None),
        RestartWith { params, seed } => switching::switch(player, Event::Restart(params, seed)),
        RestartWithNewSeed => switching::restart(player, Some((player.platform.random_seed)())),
        ReturnToPreviousRun => switching::return_to_previous_run(player),
        ReplaySharedRun => seeking::replay_shared_run(player),
        ShowBranch(id) => seeking::switch_branch(player, id),
        RenameBranch(id, name) => player.run.borrow_mut().name_branch(id, &name),
        OpenAsBranch(address) => switching::adopt(player, address),
        LoadAllProse => player.request_all_prose(),
        ShowControls => show_controls(player),
        ToggleTray => acts::toggle_tray(player),
        ToggleInspector => toggle_inspector(player),
        ToggleColumn => player.panels.toggle_column(),
        ShowLogs(is_shown) => player.panels.show_logs(is_shown),
        ShowCauses(event) => show_causes(player, event),
        HideCauses => player.panels.show_causes(Vec::new()),
        SeeAsNode(node) => switching::see_as(player, node),
        OpenOverlay(overlay) => acts::open(player, overlay),
        CloseOverlay => acts::close_overlay(player),
        Share => acts::open(player, Overlay::Share),
        ShowQrCode => acts::open(player, Overlay::QrCode),
        AddToMyStory => acts::open(player, Overlay::AddToMyStory),
        NotifySuccess(text) => player.outbox.notify(NoticeKind::Success, &text),
        Warn(text) => player.outbox.notify(NoticeKind::Error, text),
        DismissNotice(id) => player.outbox.dismiss(&|notice| notice.id == id),
        CloseBanner => player.origin.close_banner(),
        // `LessonModel` handles the rest. Other pages have no story and no tabs.
        Continue | Back | ShowCard(_) | ReplayCard | ReplayWithout | RepairAndContinue | DismissQuestion => {}
        ShowTab(_) | TogglePresenter | OpenQuiz => {}
    }
}

fn send_request(player: &mut RunPlayer, request: Input) {
    acts::act(player, &[request]);
    acts::play_unless_interrupted(player);
}

fn show_controls(player: &mut RunPlayer) {
    player.panels.show_controls(true);
    player.outbox.focus(Focus::TrayButton);
}

fn show_causes(player: &mut RunPlayer, event: RecordId) {
    player.panels.show_causes(player.run.borrow().why(event, player.lang));
    player.panels.show_inspector(true);
    player.outbox.focus(Focus::Causes);
}

fn toggle_inspector(player: &mut RunPlayer) {
    if player.page == PageKind::Embedded || player.panels.viewpoint().is_some() {
        return;
    }
    player.panels.toggle_inspector();
    let is_open = player.panels.has_inspector();
    player.outbox.focus(if is_open { Focus::Inspector } else { Focus::InspectorButton });
    if !player.panels.is_presenting() {
        player.outbox.emit(Effect::SaveInspector(is_open));
    }
}
