//! Everything that a learner can ask for, and which function handles it.

use super::clock::{Resume, Target};
use super::outbox::{Effect, Focus, NoticeKind};
use super::overlays::{Overlay, TrayChoice};
use super::{PageKind, RunPlayer, acts, playground, seeking, skip, story, switching};
use crate::sim::{Input, MessageId, NodeId};
use crate::ui::model::act::Act;
use crate::ui::model::free_play_act::PlayAct;
use crate::ui::model::modes::Event;
use crate::ui::model::pace::{SPEED_MILLI_MAX, SPEED_MILLI_MIN};

/// Adding a variant to [`Act`] or [`Ask`] would break the public API, so add new commands here or to [`PlayAct`].
#[derive(Clone, PartialEq, Debug)]
pub enum Command {
    /// Any press or key, such as *Share*. Faults and requests come as `Act::Inject`.
    Act(Act),
    /// A control of free play or of a playground.
    Play(PlayAct),
    Ask(Ask),
    Open(Overlay),
    ChooseInTray(TrayChoice),
    /// A press on a row of the list of messages in flight: its messages, and its words.
    PressRow(Vec<MessageId>, String),
    /// Puts these nodes on one side of the partition that is being chosen.
    ChooseSide(Vec<NodeId>),
    /// Sends the lesson's main request, and plays.
    Request(Input),
    CloseBanner,
    DismissNotice(u32),
}

/// A request to move within a lesson.
#[derive(Copy, Clone, PartialEq, Debug)]
pub enum Ask {
    /// Show the tab of this name.
    Tab(&'static str),
    /// Show the story's card with this index.
    Turn(usize),
    /// Replay the run from the previous card to the current one.
    Again,
    /// *Replay without …*: play the story's faults on a system that lacks a safeguard.
    Without,
}

impl Command {
    /// Whether this command counts as working with the run. Changing tabs or closing a menu, for example, does not.
    pub fn works_with_run(&self) -> bool {
        match self {
            Self::Act(Act::Notice(_) | Act::Warn(_) | Act::CloseMenus | Act::MoreWords) => false,
            Self::Act(_) | Self::Play(_) | Self::Request(_) | Self::Ask(Ask::Turn(_) | Ask::Again) => true,
            other => matches!(other, Self::ChooseInTray(TrayChoice::Messages(..)) | Self::PressRow(..)),
        }
    }
}

impl RunPlayer {
    /// Carries out a command, and refreshes the snapshot.
    pub fn command(&mut self, command: Command) {
        self.outbox.before_command(&command);
        dispatch(self, command);
        self.refresh();
    }
}

pub fn dispatch(player: &mut RunPlayer, command: Command) {
    match command {
        Command::Act(act) => dispatch_act(player, act),
        Command::Play(act) => dispatch_play_act(player, act),
        Command::Open(overlay) => acts::open(player, overlay),
        Command::ChooseInTray(choice) => acts::choose_in_tray(player, choice),
        Command::PressRow(messages, name) => acts::press_row(player, messages, name),
        Command::ChooseSide(side) => acts::edit_partition(player, |draft| draft.side = side),
        Command::Request(input) => {
            acts::act(player, &[input]);
            acts::play_unless_interrupted(player);
        }
        Command::CloseBanner => player.origin.close_banner(),
        Command::DismissNotice(id) => player.outbox.dismiss(&|notice| notice.id == id),
        // `LessonModel` handles this. Other pages have no tabs or cards.
        Command::Ask(_) => {}
    }
}

fn dispatch_act(player: &mut RunPlayer, act: Act) {
    match act {
        Act::TogglePlay | Act::Onward if player.clock.is_running() => player.clock.pause(Resume::Manually),
        Act::TogglePlay | Act::Onward | Act::GoOn => player.clock.run(),
        Act::Pause => player.clock.pause(Resume::Manually),
        Act::Speed(milli) => player.clock.choose_speed(Some(milli.clamp(SPEED_MILLI_MIN, SPEED_MILLI_MAX))),
        Act::Step => seeking::step(player),
        Act::StepBack => _ = seeking::pause_for_seek(player).step_back(),
        Act::Seek(step) => seeking::pause_for_seek(player).seek(step),
        Act::SeekTime(at) => seeking::pause_for_seek(player).seek_time(at),
        Act::Branch(id) => seeking::switch_branch(player, id),
        Act::SecondBack => seeking::go_back_a_second(player),
        Act::NextInteresting => seeking::go_to_next_event(player),
        Act::Replay => seeking::replay_shared_run(player),
        Act::NameBranch(id, name) => player.run.borrow_mut().name_branch(id, &name),
        Act::Inject(inputs) => acts::act(player, &inputs),
        Act::Menu(thing) => acts::press(player, thing),
        Act::CloseMenus => acts::close_overlay(player),
        Act::Share => acts::open(player, Overlay::Share),
        Act::Code => acts::open(player, Overlay::QrCode),
        Act::HandIn(task) => acts::open(player, Overlay::HandIn(task)),
        Act::Answer(option) => story::answer(player, option),
        Act::Questions(is_on) => player.set_interruptions(is_on, player.stops_at_violations),
        Act::Stops(is_on) => player.set_interruptions(player.questions.are_enabled(), is_on),
        Act::Restart { params, seed } => switching::switch(player, Event::Restart(params, seed)),
        Act::Rerun => switching::restart(player, None),
        Act::NewSeed => switching::restart(player, Some((player.platform.random_seed)())),
        Act::Return => switching::return_to_previous_run(player),
        Act::Adopt(address) => switching::adopt(player, address),
        Act::Inside if player.page == PageKind::Embedded || player.panels.viewpoint().is_some() => {}
        Act::Inside => toggle_inspector(player),
        Act::Why(event) => {
            player.panels.show_causes(player.run.borrow().why(event, player.lang));
            player.panels.show_inspector(true);
            player.outbox.focus(Focus::Causes);
        }
        Act::WhyNot => player.panels.show_causes(Vec::new()),
        Act::Story => player.panels.toggle_column(),
        Act::MoreWords => player.request_all_prose(),
        Act::Notice(text) => player.outbox.notify(NoticeKind::Success, &text),
        Act::Warn(text) => player.outbox.notify(NoticeKind::Error, text),
        // `LessonModel` handles these. Other pages have no story.
        Act::Continue | Act::StoryBack | Act::PassQuestion | Act::Repair | Act::Presenter | Act::Quiz => {}
    }
}

fn dispatch_play_act(player: &mut RunPlayer, act: PlayAct) {
    match act {
        PlayAct::ReadingSpeed => player.clock.choose_speed(None),
        PlayAct::Wait => player.clock.pause_for_choice(),
        PlayAct::SkipTo(at) => player.clock.run_to(Target::Time(at)),
        PlayAct::SeeAs(node) => switching::see_as(player, node),
        PlayAct::Skip => skip::skip(player),
        PlayAct::Tray => acts::toggle_tray(player),
        PlayAct::Await(awaited) => acts::arm_fault(player, awaited),
        PlayAct::PartitionOptions(options) => acts::edit_partition(player, |draft| draft.options = options),
        PlayAct::Tool(tool) => acts::toggle_tool(player, tool),
        PlayAct::AddToStory => acts::open(player, Overlay::AddToMyStory),
        PlayAct::StartTask(task) => switching::start_task(player, task),
        PlayAct::Undo => switching::undo(player),
        PlayAct::UndoLoss(task) => switching::undo_until_solvable(player, task),
        PlayAct::Logs(is_shown) => player.panels.show_logs(is_shown),
        PlayAct::Playground => playground::open(player),
        PlayAct::Suggest(index) => playground::press_suggestion(player, index),
        PlayAct::Side(side) => playground::show_side(player, side),
    }
}

fn toggle_inspector(player: &mut RunPlayer) {
    player.panels.toggle_inspector();
    let is_open = player.panels.has_inspector();
    player.outbox.focus(if is_open { Focus::Inspector } else { Focus::InspectorButton });
    if !player.panels.is_presenting() {
        player.outbox.emit(Effect::SaveInspector(is_open));
    }
}
