//! All operations that replace the shown run or discard part of it: changing tabs, restarting, starting a task and
//! *Undo*. [`on_run_changed`] resets the state that belonged to the previous run.

use super::clock::{Clock, Resume};
use super::explanation::ActExplanation;
use super::origin::Origin;
use super::outbox::{Effect, Focus, NoticeKind};
use super::overlays::Overlays;
use super::{RunPlayer, playground, seeking, skip};
use crate::lessons::{SEED, living_run};
use crate::sim::NodeId;
use crate::ui::model::modes::{Event, Mode, Modes, PLAY_TAB, STORY_TAB, TASKS_TAB};
use crate::ui::model::route::Route;
use crate::ui::model::run::cell;
use crate::ui::model::stories::task_params;
use std::rc::Rc;

impl RunPlayer {
    /// Shows an unrelated run, perhaps of another lesson. A `note` takes the place of the story's cards.
    pub fn load(&mut self, modes: Modes, note: Option<String>) {
        self.modes = modes;
        on_run_changed(self);
        self.clock = Clock::new(self.run.borrow().speed_milli());
        self.origin = Origin::with_note(note);
        self.overlays = Overlays::default();
        self.outbox.dismiss(&|_| true);
        apply_interruptions(self);
    }

    /// Chooses whether questions and violations pause the run.
    pub fn set_interruptions(&mut self, asks_questions: bool, stops_at_violations: bool) {
        self.questions.enable(asks_questions);
        self.stops_at_violations = stops_at_violations;
        apply_interruptions(self);
    }
}

/// Whether a violation pauses the run. It never does in a playground, which must play on to show its outcomes,
/// nor for a node that cannot see it.
pub fn pauses_at_violations(player: &RunPlayer) -> bool {
    player.stops_at_violations && player.modes.playground().is_none() && player.panels.viewpoint().is_none()
}

/// Tells the shown run whether to pause at questions and at violations.
pub fn apply_interruptions(player: &RunPlayer) {
    let mut run = player.run.borrow_mut();
    let may_ask = !player.modes.is_autoplay() && player.modes.playground().is_none();
    run.set_questions(player.questions.are_enabled() && may_ask);
    run.set_violation_stops(pauses_at_violations(player));
}

/// Switches to the run that `Modes` now shows, gives it a new `RunId`, pauses, and resets the per-run state.
pub fn on_run_changed(player: &mut RunPlayer) {
    player.run = player.modes.shown_run();
    player.generation += 1;
    player.clock.on_run_changed();
    player.sandbox.on_run_changed();
    player.questions.drop_guess();
    player.panels.show_causes(Vec::new());
    player.explanation = ActExplanation::default();
}

/// Replaces a run that autoplay has finished. The clock keeps running.
pub fn restart_autoplay(player: &mut RunPlayer) {
    if let Some(run) = player.modes.lesson().and_then(|lesson| living_run(lesson, lesson.first_params(), SEED, true)) {
        player.run = cell(run);
        player.autoplay_round += 1;
        player.modes.restart_autoplay(player.run.clone());
    }
}

/// Lets `Modes` decide which run an event leads to, and shows that run.
pub fn switch(player: &mut RunPlayer, event: Event) {
    end_replay_without(player);
    let mode_before = player.modes.shown().mode;
    let is_restart = matches!(event, Event::Restart(..));
    let is_return = matches!(event, Event::Return);
    let was_stopped_by_hand = player.modes.shown().is_started_by_run_button && player.clock.resumes(Resume::Manually);
    // *See as this node* ends with a change of tab or of parameters, and on returning to the previous run.
    let ends_viewpoint = match &event {
        Event::Restart(params, _) => params != player.run.borrow().params(),
        other => matches!(other, Event::Tab(_) | Event::Return),
    };
    if ends_viewpoint && player.panels.viewpoint().is_some() {
        player.panels.see_as(None, false);
        apply_interruptions(player);
    }
    let result = player.modes.step(event);
    let is_other_run = !Rc::ptr_eq(&player.run, &player.modes.shown_run());
    if is_other_run {
        on_run_changed(player);
        player.origin.on_other_run();
        player.overlays.close();
        player.sandbox.forget_skips();
    }
    if is_other_run || mode_before != player.modes.shown().mode {
        player.questions.show(false);
        player.clock.end_drive();
        apply_interruptions(player);
    }

    // Decide whether the run plays, or what it waits for.
    let may_start = result.is_new && !(player.platform.prefers_reduced_motion)();
    if is_other_run && player.modes.playground().is_some() {
        playground::enter(player);
    } else if may_start && player.modes.tab() == PLAY_TAB {
        player.clock.run();
    } else if may_start && is_restart && player.modes.tab() == TASKS_TAB {
        // Some tasks need an act at the very start.
        player.clock.pause(Resume::OnAct);
    } else if result.is_copy && !was_stopped_by_hand {
        player.clock.pause(Resume::OnCloseOrAct);
    }
    if is_return {
        player.sandbox.return_to_previous_task();
    } else if result.offers_return {
        player.sandbox.remember_task();
    }
    if result.offers_return {
        player.outbox.notify(NoticeKind::ReturnOffer, player.strings().actions().run_left);
    }
    if result.is_refused {
        player.outbox.notify(NoticeKind::Error, player.strings().actions().link_refused);
    }
}

/// Goes back from *Replay without …* to the story's run.
pub fn end_replay_without(player: &mut RunPlayer) {
    if player.replay_without.is_some() {
        player.replay_without = None;
        player.modes.step(Event::EndReplayWithout);
        on_run_changed(player);
        player.outbox.focus(Focus::ContinueButton);
        player.refresh();
    }
}

/// Switches to free play, in which the learner controls the run.
pub fn take_over(player: &mut RunPlayer) {
    end_replay_without(player);
    if !player.is_free() {
        switch(player, Event::TakeOver);
    }
}

/// Plays the run as one node sees it, or with `None` shows everything again. A story is seen in a paused copy, so that
/// nothing gives its next card away, and the reader then returns to it.
pub fn see_as(player: &mut RunPlayer, node: Option<NodeId>) {
    player.overlays.close();
    if node.is_none() && player.panels.returns_to_story() {
        show_tab(player, STORY_TAB);
        return player.outbox.focus(Focus::ContinueButton);
    }
    let shown = player.modes.shown();
    let follows_story = shown.mode == Mode::Story && shown.own && shown.interrupted.is_none();
    if node.is_some() {
        take_over(player);
        player.panels.show_inspector(false);
        if follows_story {
            player.clock.pause(Resume::OnAct);
        } else if !(player.platform.prefers_reduced_motion)() {
            player.clock.run();
        }
    }
    player.panels.see_as(node, follows_story);
    apply_interruptions(player);
    player.outbox.focus(Focus::TrayButton);
}

pub fn show_tab(player: &mut RunPlayer, tab: &'static str) {
    player.panels.show_inspector(false);
    if tab != player.modes.tab() {
        player.overlays.show_tray(false);
    }
    switch(player, Event::Tab(tab));
}

/// Begins again with the same parameters, and with the same seed unless another is given.
pub fn restart(player: &mut RunPlayer, seed: Option<u64>) {
    end_replay_without(player);
    let params = player.run.borrow().params().clone();
    let seed = seed.map_or(player.run.borrow().seed(), player.platform.student_seed);
    switch(player, Event::Restart(params, seed));
}

pub fn return_to_previous_run(player: &mut RunPlayer) {
    player.outbox.withdraw_return_offer();
    switch(player, Event::Return);
}

/// Begins a run with a task's own parameters.
pub fn start_task(player: &mut RunPlayer, id: &str) {
    player.request_all_prose();
    show_tab(player, TASKS_TAB);
    let task = player.run.borrow().tasks().into_iter().find(|task| task.id == id);
    let seed = (player.platform.student_seed)(player.run.borrow().seed());
    if let Some(params) = task.and_then(|task| task_params(player.modes.lesson()?, task.params)) {
        switch(player, Event::Restart(params, seed));
        player.sandbox.start_task(id);
    }
}

/// Shows a run that a search has found: as a branch if it continues this run, or else on a page of its own.
pub fn adopt(player: &mut RunPlayer, address: String) {
    let Route::Lesson(route) = Route::parse(&address) else { return };
    end_replay_without(player);
    player.clock.clear_target();
    player.clock.pause(Resume::Manually);
    let story = player.modes.shown().copy_for_story().filter(|_| player.modes.shown().mode == Mode::Story);
    let is_branch = player.run.borrow_mut().adopt(route.run.as_deref().unwrap_or_default()) == Ok(true);
    if !is_branch {
        return player.outbox.emit(Effect::Navigate(address));
    }
    player.sandbox.forget_skips();
    player.origin.read_deadline(&route, &player.run.borrow());
    switch(player, Event::Adopt(story.map(Box::new)));
    apply_interruptions(player);
    player.outbox.notify_of_branch(&player.run.borrow().branches(), player.strings());
}

/// Undoes the last *Skip* if no act has followed it, or else the last act. That is the last of the whole branch, also
/// after a rewind, since undoing an earlier one would discard all that follow it.
pub fn undo(player: &mut RunPlayer) {
    let step_now = player.run.borrow().status().step;
    let step_after_last_act = player.run.borrow().script().0.last().map_or(0, |act| act.step + 1);
    let Some((step, at)) = player.sandbox.pop_skip(step_after_last_act..step_now) else {
        if step_now < step_after_last_act && player.can_undo() {
            seeking::pause_for_seek(player).seek(step_after_last_act);
        }
        // While the clock runs, the explanation may still be that of an earlier act.
        player.refresh();
        return undo_act(player);
    };
    player.modes.take_back(step, at);
    on_run_changed(player);
    player.clock.pause(Resume::OnAct);
}

pub fn undo_act(player: &mut RunPlayer) {
    if let Some(playground) = player.modes.playground_mut() {
        playground.undo(&mut player.run.borrow_mut());
    } else if let Some(report) = player.explanation.report().filter(|report| report.is_own) {
        let (step, at) = report.last;
        player.modes.take_back(step, at);
    } else {
        return;
    }
    on_run_changed(player);
    player.sandbox.forget_skips();
    playground::play_plans_or_wait(player);
    player.refresh();
    if player.explanation.report().is_none() {
        player.outbox.focus(Focus::Column);
    }
}

/// Undoes acts until all conditions of a task can be met again. If no act is left to undo, restarts the task.
pub fn undo_until_solvable(player: &mut RunPlayer, task: &str) {
    const UNMEETABLE: Option<bool> = None;
    while skip::conditions(&player.run.borrow(), task).contains(&UNMEETABLE) {
        let step_before = player.run.borrow().status().step;
        undo_act(player);
        let has_gone_back = player.run.borrow().status().step < step_before;
        if !has_gone_back {
            start_task(player, task);
            break;
        }
    }
    player.outbox.focus(Focus::Task);
}
