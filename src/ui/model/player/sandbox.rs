//! The state of free play: the selected tool, a fault that waits for a message, the current task, and uses of *Skip*.

use crate::scene::{Scene, SceneMessage};
use crate::sim::{Input, MessageId, Micros};
use crate::ui::model::command::ArmedFault;
use crate::ui::model::stage_tool::StageTool;
use std::ops::Range;

#[derive(Default)]
pub struct Sandbox {
    tool: StageTool,
    /// True from the choice of a tool to the next act.
    shows_tool_hint: bool,
    last_act_hit_message: bool,
    /// A fault that waits for the next message on a link, and the highest message id on the stage when it was armed.
    /// Only a message with a higher id triggers the fault.
    armed: Option<(ArmedFault, Option<MessageId>)>,
    /// The step and the time of each press of *Skip* in a task since the last act. *Undo* returns to them.
    skips: Vec<(u32, Micros)>,
    /// The id of the task that the learner works on.
    task: Option<String>,
    /// The task of the previous run, to which the learner can return.
    previous_task: Option<String>,
    /// Whether the presenter has stepped through the playground both with and without its safeguard.
    has_compared_sides: bool,
    /// The suggestions that the presenter's clicker has pressed in this run. After a fault, one may never count as done.
    clicked_suggestions: Vec<usize>,
}

fn newest_message(scene: &Scene) -> Option<MessageId> {
    scene.messages.iter().map(|message| message.id).max()
}

impl Sandbox {
    pub fn tool(&self) -> StageTool {
        self.tool
    }

    pub fn shows_tool_hint(&self) -> bool {
        self.shows_tool_hint
    }

    pub fn armed_fault(&self) -> Option<ArmedFault> {
        self.armed.map(|(awaited, _)| awaited)
    }

    /// Whether the learner is about to press a message with their tool, so that messages should stop halfway.
    pub fn is_aiming_at_message(&self) -> bool {
        self.tool.fault().is_some() && self.armed.is_none() && !self.last_act_hit_message
    }

    pub fn has_skipped(&self) -> bool {
        !self.skips.is_empty()
    }

    pub fn task(&self) -> Option<&str> {
        self.task.as_deref()
    }

    pub fn has_compared_sides(&self) -> bool {
        self.has_compared_sides
    }

    pub fn has_clicked(&self, suggestion: usize) -> bool {
        self.clicked_suggestions.contains(&suggestion)
    }

    pub fn on_suggestion_clicked(&mut self, suggestion: usize) {
        self.clicked_suggestions.push(suggestion);
    }

    pub fn choose_tool(&mut self, tool: StageTool) {
        self.tool = tool;
        self.shows_tool_hint = true;
        self.last_act_hit_message = false;
    }

    pub fn put_tool_down(&mut self) {
        self.tool = StageTool::Look;
    }

    /// Arms a fault, or disarms it if it is armed already.
    pub fn toggle_armed_fault(&mut self, awaited: ArmedFault, scene: &Scene) {
        self.armed = (self.armed_fault() != Some(awaited)).then_some((awaited, newest_message(scene)));
    }

    /// The message that the armed fault will hit, if one is in flight.
    ///
    /// A rewind brings lower ids back. No message in flight has a higher id than one that is still to be sent, so the
    /// remembered id is lowered to the highest in flight.
    pub fn awaited_message<'a>(&mut self, scene: &'a Scene) -> Option<&'a SceneMessage> {
        let (ArmedFault { from, to, is_one_way, .. }, newest) = self.armed.as_mut()?;
        *newest = newest_message(scene).min(*newest);
        scene.messages.iter().find(|message| {
            let ends = (message.from, message.to);
            let is_on_link = ends == (*from, *to) || !*is_one_way && ends == (*to, *from);
            is_on_link && Some(message.id) > *newest && message.lost.is_none()
        })
    }

    /// Disarms the fault, and returns it as an input on this message.
    pub fn trigger_armed_fault(&mut self, message: MessageId) -> Option<Input> {
        self.armed.take().map(|(awaited, _)| Input::Message(message, awaited.fault))
    }

    pub fn push_skip(&mut self, step: u32, at: Micros) {
        self.skips.push((step, at));
    }

    /// Removes the last skip that began at one of these steps, and returns where it began.
    pub fn pop_skip(&mut self, steps: Range<u32>) -> Option<(u32, Micros)> {
        self.skips.retain(|(step, _)| steps.contains(step));
        self.skips.pop()
    }

    pub fn forget_skips(&mut self) {
        self.skips.clear();
    }

    pub fn start_task(&mut self, task: &str) {
        self.task = Some(task.to_owned());
    }

    pub fn remember_task(&mut self) {
        self.previous_task = self.task.clone();
    }

    pub fn return_to_previous_task(&mut self) {
        core::mem::swap(&mut self.task, &mut self.previous_task);
    }

    pub fn on_sides_compared(&mut self) {
        self.has_compared_sides = true;
    }

    pub fn on_act(&mut self, inputs: &[Input]) {
        self.shows_tool_hint = false;
        self.last_act_hit_message = matches!(inputs, [Input::Message(..), ..]);
        self.forget_skips();
    }

    pub fn on_run_changed(&mut self) {
        self.shows_tool_hint = false;
        self.last_act_hit_message = false;
        self.armed = None;
        self.has_compared_sides = false;
        self.clicked_suggestions.clear();
    }
}
