//! Handles choosing and performing an act (a fault or a request) with a menu, a tool, or the tray that lists all acts.

use super::clock::Resume;
use super::outbox::{Effect, Focus, NoticeKind};
use super::overlays::{Overlay, TrayChoice};
use super::{PageKind, RunPlayer, story, switching};
use crate::session::{Advance, Session};
use crate::sim::{Input, MessageId};
use crate::strings::values::input_error;
use crate::ui::model::command::ArmedFault;
use crate::ui::model::modes::{Event, TASKS_TAB};
use crate::ui::model::partition::PartitionDraft;
use crate::ui::model::stage_tool::{StageTool, toggled};
use crate::ui::model::thing::Thing;

pub fn open(player: &mut RunPlayer, overlay: Overlay) {
    if matches!(overlay, Overlay::Menu(_) | Overlay::Partition(_)) {
        player.outbox.emit(Effect::RemoveStageHint);
    }
    player.clock.pause_for_choice();
    player.overlays.open(overlay);
}

pub fn close_overlay(player: &mut RunPlayer) {
    if player.overlays.partition().is_some() && player.overlays.is_tray_open() {
        player.outbox.focus(Focus::TrayNetworkRow);
    }
    player.overlays.close();
    player.clock.on_overlay_closed();
}

pub fn toggle_tray(RunPlayer { overlays, clock, outbox, .. }: &mut RunPlayer) {
    let is_open = !overlays.is_tray_open();
    overlays.close();
    overlays.show_tray(is_open);
    clock.on_tray_toggled(is_open);
    outbox.emit(Effect::ClearHover);
    outbox.emit(Effect::RemoveStageHint);
    if !is_open {
        outbox.focus(Focus::TrayButton);
    }
}

/// Selects what the tray acts on. Selecting messages pauses the run, so that they cannot arrive before the act.
pub fn choose_in_tray(player: &mut RunPlayer, choice: TrayChoice) {
    let selects_messages = matches!(choice, TrayChoice::Messages(..));
    let previous = player.overlays.choose(choice);
    if selects_messages {
        player.clock.pause_for_choice();
    } else if matches!(previous, Some(TrayChoice::Messages(..))) {
        close_overlay(player);
    }
}

/// Uses the selected tool on all messages of a row. Without a tool for messages, it selects them in the tray.
pub fn press_row(player: &mut RunPlayer, messages: Vec<MessageId>, name: String) {
    if let Some(fault) = player.tool().fault() {
        return act(player, &Vec::from_iter(messages.into_iter().map(|id| Input::Message(id, fault))));
    }
    if !player.overlays.is_tray_open() {
        toggle_tray(player);
    }
    player.overlays.close();
    choose_in_tray(player, TrayChoice::Messages(messages, name));
}

/// Edits the draft of a network partition. If the partition chooser is closed, it first opens with an empty draft.
pub fn edit_partition(player: &mut RunPlayer, edit: impl FnOnce(&mut PartitionDraft)) {
    if player.overlays.partition().is_none() {
        open(player, Overlay::Partition(PartitionDraft::default()));
    }
    let mut draft = player.overlays.partition().cloned().unwrap_or_default();
    edit(&mut draft);
    player.overlays.open(Overlay::Partition(draft));
}

/// Selects a tool, or deselects it if it is already selected.
pub fn toggle_tool(player: &mut RunPlayer, tool: StageTool) {
    let tool = if tool == player.tool() { StageTool::Look } else { tool };
    switching::take_over(player);
    player.sandbox.choose_tool(tool);
    close_overlay(player);
    // Only these two tools pause. Tools that act on messages need the run to keep sending them.
    if matches!(tool, StageTool::Crash | StageTool::Cut) {
        player.clock.pause_for_choice();
    }
}

/// Arms a fault, which will hit the next message on a link. Arming the same fault again cancels it.
pub fn arm_fault(player: &mut RunPlayer, awaited: ArmedFault) {
    switching::take_over(player);
    player.sandbox.toggle_armed_fault(awaited, &player.snapshot.staging.scene);
    close_overlay(player);
}

/// Handles a press on a node, a link or a message of the stage.
pub fn press(player: &mut RunPlayer, thing: Thing) {
    if let Thing::Node(id) = thing {
        if player.overlays.partition().is_some() {
            let nodes = player.snapshot.nodes.clone();
            return edit_partition(player, |draft| draft.toggle(id, &nodes));
        }
        if let Some(option) = story::option_naming(player, id) {
            return story::answer(player, option);
        }
    }
    let scene = &player.snapshot.staging.clone().scene;
    match (thing, player.tool().fault()) {
        (Thing::Node(_), _) if player.tool() == StageTool::Crash => act(player, &toggled(scene, thing)),
        (Thing::Link(..), _) if player.tool() == StageTool::Cut => act(player, &toggled(scene, thing)),
        (Thing::Link(from, to), Some(fault)) => arm_fault(player, ArmedFault { from, to, is_one_way: false, fault }),
        (Thing::Message(id), Some(fault)) => act(player, &[Input::Message(id, fault)]),
        // The pressed message has already left the stage, so it gets no menu.
        (Thing::Message(id), None) if scene.messages.iter().all(|message| message.id != id) => {}
        _ => open(player, Overlay::Menu(thing)),
    }
}

/// Performs the learner's act. `Modes` decides whether it goes into the story's run or into the learner's own run.
pub fn act(player: &mut RunPlayer, inputs: &[Input]) {
    switching::end_replay_without(player);
    let was_free = player.is_free();
    let is_in_tray = player.overlays.is_tray_open();
    let stays_paused = is_in_tray && player.clock.stays_paused_in_tray(&player.snapshot.status);
    player.outbox.withdraw_return_offer();
    switching::switch(player, Event::Act { has_card: player.page == PageKind::Lesson });
    player.sandbox.on_act(inputs);
    // After an act, *See as this node* ends by showing what came of it, and not with the story.
    player.panels.see_as(player.panels.viewpoint(), false);
    player.questions.drop_guess();
    player.outbox.emit(Effect::RemoveStageHint);
    player.outbox.focus(Focus::AwayFromFault);
    if was_free != player.is_free() {
        player.outbox.focus(Focus::AwayFromStory);
    }
    if stays_paused {
        player.clock.pause(Resume::OnTrayClose);
    }
    let stop = ends_automatic_requests(&player.run.borrow(), inputs).then_some(Input::StopSchedules);
    inject(player, &[stop.as_slice(), inputs].concat());
    if !is_in_tray && player.modes.tab() == TASKS_TAB && matches!(inputs, [Input::Request(..)]) {
        play_unless_interrupted(player);
    }
}

/// Whether `inputs` should stop autoplay's repeating requests, as a valid request from the learner does.
/// `StopSchedules` stops every schedule, so this is false if a repeating fault is active too.
fn ends_automatic_requests(run: &Session, inputs: &[Input]) -> bool {
    let script = run.script().0;
    let since_stop = script.iter().rev().take_while(|entry| entry.input != Input::StopSchedules);
    let mut are_requests = since_stop.filter_map(|entry| match &entry.input {
        Input::Every(schedule) => Some(matches!(schedule.input, Input::Request(..))),
        _ => None,
    });
    let has_request = inputs.iter().any(|input| matches!(input, Input::Request(..)) && run.check(input).is_ok());
    has_request && are_requests.next() == Some(true) && are_requests.all(|is_request| is_request)
}

/// Injects inputs into the run. An error is shown only if the run refuses all of them.
pub fn inject(player: &mut RunPlayer, inputs: &[Input]) {
    let branches_before = player.run.borrow().branches().len();
    let refusals = player.modes.inject(inputs);
    let branches = player.run.borrow().branches();
    let has_branched = branches.len() > branches_before;
    // Stop playing towards the next card, or the faults that the story injects would be reported as the learner's.
    player.clock.clear_target();
    player.modes.select_card(None);
    if refusals.len() < inputs.len() {
        player.origin.on_act(has_branched);
        player.clock.on_act(player.overlays.is_tray_open());
    } else if let Some(error) = refusals.first() {
        player.outbox.notify(NoticeKind::Info, input_error(player.strings(), *error));
    }
    if has_branched {
        player.outbox.notify_of_branch(&branches, player.strings());
    }
    if !player.is_free() && player.run.borrow().question_waits() && !player.clock.resumes(Resume::Manually) {
        player.stop(Advance::Question);
    }
    if player.run.borrow().just_broken().is_some() && switching::pauses_at_violations(player) {
        player.stop(Advance::Violation);
    }
    close_overlay(player);
}

/// Plays, unless the last act has raised a question or violated a property.
pub fn play_unless_interrupted(player: &mut RunPlayer) {
    player.refresh();
    if player.snapshot.violation.is_none() && player.snapshot.question.is_none() {
        player.clock.run();
    }
}
