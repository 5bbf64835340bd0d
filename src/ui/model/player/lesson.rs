//! The model of a lesson's page. It handles the commands that move through the lesson (tabs, *Continue*, *Back* and
//! presenter mode), and passes all others on to its [`RunPlayer`].
//!
//! [`RunPlayer::refresh`] says why some commands refresh halfway.

use super::clock::{Resume, Target};
use super::dispatch::dispatch;
use super::outbox::Focus;
use super::overlays::Overlay;
use super::playground::{self, ClickerStep, WITH_SAFEGUARD, WITHOUT_SAFEGUARD};
use super::presenter::Presenter;
use super::questions::NO_OPTION;
use super::{PageKind, RunPlayer, acts, cards, frames, seeking, story, switching};
use crate::ui::model::command::Command;
use crate::ui::model::modes::{MEASURE_TAB, Mode, PLAY_TAB, PRACTICE_TAB, READING_TAB, STORY_TAB, hides_stage};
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
        if command.is_of_hidden_control() && self.player.modes.shown().mode == Mode::Story {
            self.player.panels.show_controls(true);
        } else if matches!(command, Command::RestartWith { .. }) {
            self.player.panels.show_controls(false);
        }
        // The speed slider sends many commands, and a playing run is refreshed by its frames anyway.
        let needs_refresh = !(matches!(command, Command::SetSpeed(_)) && self.player.clock.is_running());
        if self.player.modes.is_autoplay() {
            self.handle_during_autoplay(command);
        } else {
            self.handle(command);
        }
        if needs_refresh {
            self.player.refresh();
        }
    }

    /// Leaves a lecture's slide or a tab that hides the stage, if the command needs the stage.
    fn uncover_stage_for(&mut self, command: &Command) {
        use Command::*;
        let leaves_slide = matches!(command, Step | StepBack | ToggleInspector | ToggleColumn | TogglePresenter);
        if leaves_slide || command.is_for_free_play() {
            self.presenter.leave_slide();
        }
        let needs_stage = match command {
            Share | SetAskQuestions(_) | SetStopAtViolations(_) => false,
            ShowCard(_) | ReplayCard | ChooseInTray(_) | PressInFlightRow(..) => false,
            TogglePresenter | ShowQrCode if self.player.modes.tab() == PRACTICE_TAB => false,
            _ => command.works_with_run() && !command.is_for_free_play(),
        };
        if needs_stage && hides_stage(self.player.modes.tab()) {
            let tab = if self.player.is_free() { PLAY_TAB } else { STORY_TAB };
            switching::show_tab(&mut self.player, tab);
            self.player.refresh();
        }
    }

    /// *Continue* ends autoplay with a fresh run for the story. Stepping or seeking makes the run the learner's own.
    fn handle_during_autoplay(&mut self, command: Command) {
        use Command::*;
        if matches!(command, Continue | Resume)
            || matches!(command, ContinueOrTogglePlay) && !self.player.clock.is_running()
        {
            self.start_story();
            // If the new run is already at its first card, stay there so that the learner can read it.
            if cards::latest(&self.player).is_some() {
                return self.player.outbox.focus(Focus::ContinueButton);
            }
        } else if matches!(command, Step | StepBack | GoToNextEvent | SeekStep(_) | SeekTime(_) | SetSpeed(_)) {
            switching::take_over(&mut self.player);
        }
        self.handle(command);
    }

    /// Ends autoplay, if it is active, by starting a fresh run for the story.
    fn start_story(&mut self) {
        if self.player.modes.is_autoplay() {
            switching::restart(&mut self.player, None);
        }
        self.player.refresh();
    }

    fn handle(&mut self, command: Command) {
        if let Some(next) = self.situation().decide(&command) {
            // The violation's card has the focus, and is about to disappear.
            let resumes = matches!(command, Command::Resume | Command::ContinueOrTogglePlay);
            if resumes && self.player.snapshot.violation.is_some() {
                self.player.outbox.focus(Focus::ContinueOrRunButton);
            }
            return self.carry_out(next);
        }
        let player = &mut self.player;
        match command {
            Command::DismissQuestion if player.snapshot.question.is_none() && player.questions.guess().is_some() => {
                player.questions.drop_guess();
                player.outbox.focus(Focus::PlayTab);
            }
            Command::DismissQuestion => self.pass_question(),
            Command::RepairAndContinue => {
                let repairs = (player.platform.repairs)(&player.run.borrow());
                acts::inject(player, &repairs);
                player.refresh();
                self.carry_out(self.situation().next_in_story());
            }
            Command::TogglePresenter if player.page == PageKind::Lesson => {
                player.present(!player.panels.is_presenting())
            }
            Command::OpenQuiz => {
                player.request_all_prose();
                acts::open(player, Overlay::Quiz);
            }
            Command::ShowTab(tab) => self.show_tab(tab),
            Command::ShowCard(index) => self.show_card(index),
            Command::ReplayCard => {
                story::go_to_card(player, story::previous_card_step(player).unwrap_or(0));
                player.refresh();
                story::play_to_next_card(player);
            }
            Command::ReplayWithout => story::start_replay_without(player),
            other => dispatch(player, other),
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
            Next::BackToStory if player.panels.is_presenting() => self.show_tab(STORY_TAB),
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

    fn show_tab(&mut self, tab: &'static str) {
        let player = &mut self.player;
        if tab != PLAY_TAB {
            player.request_all_prose();
        }
        match tab {
            MEASURE_TAB => {
                player.panels.show_measurements();
                player.outbox.focus(Focus::Measurements);
            }
            _ if hides_stage(tab) => self.show_tab_without_stage(tab),
            _ => switching::show_tab(player, tab),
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
