//! The model of a lesson's page. It handles the commands that move through the lesson (tabs, *Continue*, *Back* and
//! presenter mode), and passes all others on to its [`RunPlayer`].
//!
//! An [`Act`] is any press or key, not only a fault or a request. Three of them move forward: `Continue` is the story's
//! button, `Onward` is the space key, which also pauses, and `GoOn` is the button that resumes after a violation.
//! [`RunPlayer::refresh`] says why some commands refresh halfway.

use super::clock::{Resume, Target};
use super::command::dispatch;
use super::outbox::Focus;
use super::overlays::Overlay;
use super::playground::{self, ClickerStep, WITH_SAFEGUARD, WITHOUT_SAFEGUARD};
use super::presenter::Presenter;
use super::questions::NO_OPTION;
use super::{Ask, Command, PageKind, RunPlayer, acts, cards, frames, seeking, story, switching};
use crate::ui::model::act::Act;
use crate::ui::model::modes::{MEASURE_TAB, PLAY_TAB, PRACTICE_TAB, READING_TAB, STORY_TAB, hides_stage};
use crate::ui::model::onward::{Next, Question, Situation};

pub struct LessonModel {
    pub(super) player: RunPlayer,
    pub(super) presenter: Presenter,
}

impl LessonModel {
    pub fn player(&self) -> &RunPlayer {
        &self.player
    }

    pub fn player_mut(&mut self) -> &mut RunPlayer {
        &mut self.player
    }

    pub fn presenter(&self) -> &Presenter {
        &self.presenter
    }

    /// Carries out a command, and refreshes the snapshot.
    pub fn command(&mut self, command: Command) {
        self.player.outbox.before_command(&command);
        self.uncover_stage_for(&command);
        // The speed slider sends many commands, and a playing run is refreshed by its frames anyway.
        let needs_refresh = !(matches!(command, Command::Act(Act::Speed(_))) && self.player.clock.is_running());
        match command {
            Command::Act(act) if self.player.modes.is_autoplay() => self.act_during_autoplay(act),
            Command::Act(act) => self.act(act),
            Command::Ask(ask) => self.navigate(ask),
            other => dispatch(&mut self.player, other),
        }
        if needs_refresh {
            self.player.refresh();
        }
    }

    /// Leaves a lecture's slide or a tab that hides the stage, if the command needs the stage.
    fn uncover_stage_for(&mut self, command: &Command) {
        use Act::{Inside, Presenter, Questions, Share, Step, StepBack, Stops, Story};
        if matches!(command, Command::Play(_) | Command::Act(Step | StepBack | Inside | Story | Presenter)) {
            self.presenter.leave_slide();
        }
        let needs_stage = match command {
            Command::Act(Share | Questions(_) | Stops(_)) => false,
            Command::Act(Presenter | Act::Code) if self.player.modes.tab() == PRACTICE_TAB => false,
            Command::Act(_) | Command::Request(_) => command.works_with_run(),
            _ => false,
        };
        if needs_stage && hides_stage(self.player.modes.tab()) {
            let tab = if self.player.is_free() { PLAY_TAB } else { STORY_TAB };
            switching::show_tab(&mut self.player, tab);
            self.player.refresh();
        }
    }

    /// *Continue* ends autoplay with a fresh run for the story. Stepping or seeking makes the run the learner's own.
    fn act_during_autoplay(&mut self, act: Act) {
        use Act::{Continue, GoOn, NextInteresting, Onward, Seek, SeekTime, Speed, Step, StepBack};
        if matches!(act, Continue | GoOn) || matches!(act, Onward) && !self.player.clock.is_running() {
            self.start_story();
            // If the new run is already at its first card, stay there so that the learner can read it.
            if cards::latest(&self.player).is_some() {
                return self.player.outbox.focus(Focus::ContinueButton);
            }
        } else if matches!(act, Step | StepBack | NextInteresting | Seek(_) | SeekTime(_) | Speed(_)) {
            switching::take_over(&mut self.player);
        }
        self.act(act);
    }

    /// Ends autoplay, if it is active, by starting a fresh run for the story.
    fn start_story(&mut self) {
        if self.player.modes.is_autoplay() {
            switching::restart(&mut self.player, None);
        }
        self.player.refresh();
    }

    fn act(&mut self, act: Act) {
        if let Some(next) = self.situation().decide(&act) {
            // The violation's card has the focus, and is about to disappear.
            if matches!(act, Act::GoOn | Act::Onward) && self.player.snapshot.violation.is_some() {
                self.player.outbox.focus(Focus::ContinueOrRunButton);
            }
            return self.carry_out(next);
        }
        let player = &mut self.player;
        match act {
            Act::PassQuestion if player.snapshot.question.is_none() && player.questions.guess().is_some() => {
                player.questions.drop_guess();
                player.outbox.focus(Focus::PlayTab);
            }
            Act::PassQuestion => self.pass_question(),
            Act::Repair => {
                let repairs = (player.platform.repairs)(&**player.run.borrow());
                acts::inject(player, &repairs);
                player.refresh();
                self.carry_out(self.situation().next_in_story());
            }
            Act::Presenter if player.page == PageKind::Lesson => player.present(!player.panels.is_presenting()),
            Act::Quiz => {
                player.request_all_prose();
                acts::open(player, Overlay::Quiz);
            }
            other => dispatch(player, Command::Act(other)),
        }
    }

    /// The facts from which `Situation::decide` chooses what *Continue*, *Back*, *Run* and the space key do.
    fn situation(&self) -> Situation {
        let player = &self.player;
        let shown = player.modes.shown();
        let can_go_to_summary = player.snapshot.violation.is_none() && shown.selected_card.is_none();
        Situation {
            mode: shown.mode,
            question: match &player.snapshot.question {
                None => Question::None,
                Some(question) if question.answer.is_some() => Question::Answered,
                Some(_) if player.questions.is_shown() => Question::Open,
                Some(_) => Question::Unseen,
            },
            slide: self.presenter.slide(),
            is_story_tab: player.modes.tab() == STORY_TAB,
            is_presenting: player.panels.is_presenting(),
            is_clock_running: player.clock.is_running(),
            is_animated: player.is_animating(),
            has_note: player.note().is_some(),
            is_started_by_run_button: shown.is_started_by_run_button,
            has_unfinished_drive: player.clock.drive().is_some(),
            is_replay_without: player.replay_without.is_some(),
            is_playground: player.modes.playground().is_some(),
            is_at_summary: cards::is_at_summary(player),
            has_more: !cards::has_reached_last(player) || can_go_to_summary,
        }
    }

    fn carry_out(&mut self, next: Next) {
        let Self { player, presenter } = self;
        match next {
            Next::Stay => {}
            Next::FinishAnimation => frames::finish_animation(player),
            Next::LeaveSlide => presenter.leave_slide(),
            Next::StoryBefore => presenter.go_back_from_start(player),
            Next::ReplayShared => seeking::replay_shared_run(player),
            Next::EndReplayWithout => switching::end_replay_without(player),
            Next::PlaygroundOnward => self.go_forward_in_playground(),
            Next::PlaygroundBack => match player.explanation.playground() {
                Some(view) if view.side == WITHOUT_SAFEGUARD => playground::show_side(player, WITH_SAFEGUARD),
                Some(view) if view.has_acts => switching::undo_act(player),
                _ => self.carry_out(Next::BackToStory),
            },
            Next::AfterSummary if presenter.lecture(player).is_some() && !player.modes.has_playground() => {
                presenter.go_to_next_story(player)
            }
            Next::AfterSummary => playground::open(player),
            Next::BackToStory if player.panels.is_presenting() => self.navigate(Ask::Tab(STORY_TAB)),
            Next::BackToStory => {}
            Next::CardBefore => match story::previous_card_step(player) {
                Some(step) => story::go_to_card(player, step),
                None => presenter.go_back_from_start(player),
            },
            Next::ShowQuestion => story::show_question(player),
            Next::RevealAnswer => story::answer(player, NO_OPTION),
            Next::PassQuestion => self.pass_question(),
            Next::Drive => story::play_to_next_card(player),
            Next::Play => player.clock.run(),
            Next::PlayByHand => {
                player.modes.play_by_hand();
                player.clock.run();
            }
            Next::Pause => player.clock.pause(Resume::Manually),
        }
    }

    /// Dismisses the question. Playback resumes if the learner had started it; otherwise the story continues.
    fn pass_question(&mut self) {
        self.player.run.borrow_mut().pass_question();
        self.player.outbox.focus(Focus::ContinueOrRunButton);
        let situation = self.situation();
        self.carry_out(if situation.learner_controls_playback() { Next::Play } else { situation.next_in_story() });
    }

    fn go_forward_in_playground(&mut self) {
        let Self { player, presenter } = self;
        let Some(step) = playground::next_clicker_step(player) else { return };
        match step {
            ClickerStep::Suggestion(index) => playground::press_suggestion(player, index),
            ClickerStep::Outcome(at) => player.clock.run_to(Target::Time(at)),
            ClickerStep::OtherSide => playground::show_side(player, WITHOUT_SAFEGUARD),
            ClickerStep::OptionalSuggestion(index) => {
                playground::show_side(player, WITH_SAFEGUARD);
                frames::finish_animation(player);
                player.refresh();
                player.sandbox.on_sides_compared();
                playground::press_suggestion(player, index);
            }
            ClickerStep::Leave if presenter.lecture(player).is_some() => presenter.go_to_next_story(player),
            ClickerStep::Leave => self.carry_out(Next::BackToStory),
        }
        if let ClickerStep::Suggestion(index) | ClickerStep::OptionalSuggestion(index) = step {
            self.player.sandbox.on_suggestion_clicked(index);
        }
    }

    fn navigate(&mut self, ask: Ask) {
        let player = &mut self.player;
        if matches!(ask, Ask::Tab(tab) if tab != PLAY_TAB) {
            player.request_all_prose();
        }
        match ask {
            Ask::Tab(MEASURE_TAB) => {
                player.panels.show_measurements();
                player.outbox.focus(Focus::Measurements);
            }
            Ask::Tab(tab) if hides_stage(tab) => self.show_tab_without_stage(tab),
            Ask::Tab(tab) => switching::show_tab(player, tab),
            Ask::Turn(index) => self.show_card(index),
            // Plays from the previous card to this one again.
            Ask::Again => {
                story::go_to_card(player, story::previous_card_step(player).unwrap_or(0));
                player.refresh();
                story::play_to_next_card(player);
            }
            Ask::Without => story::start_replay_without(player),
        }
    }

    /// Pauses the run behind such a tab. *Reading* also leaves presenter mode.
    fn show_tab_without_stage(&mut self, tab: &'static str) {
        // End autoplay first: its run is not saved, so a reload would not return to this tab.
        self.start_story();
        self.presenter.leave_slide();
        if self.player.panels.is_presenting() && tab == READING_TAB {
            self.player.present(false);
        }
        self.player.clock.pause(Resume::Manually);
        switching::show_tab(&mut self.player, tab);
    }

    /// Shows a card's text. If the run has already reached that card, it also seeks to the card's step.
    fn show_card(&mut self, index: usize) {
        switching::show_tab(&mut self.player, STORY_TAB);
        if self.player.modes.is_autoplay() {
            self.player.outbox.focus(Focus::ContinueButton);
        }
        self.start_story();
        match self.player.snapshot.cards.get(index).and_then(|card| card.reached) {
            Some((step, _)) => story::go_to_card(&mut self.player, step),
            None => self.player.clock.pause(Resume::Manually),
        }
        self.player.modes.select_card(Some(index));
    }
}
