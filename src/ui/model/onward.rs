//! What *Continue* does, and what the keys do that play, go on or go back.

use super::command::Command;
use super::modes::Mode;

/// The state of the prediction question at which the run is paused.
#[derive(Copy, Clone, PartialEq, Eq, Debug, Default)]
pub enum Question {
    #[default]
    None,
    /// It is pending, but hidden while the card is read.
    Unseen,
    /// It is shown, and waits for its answer.
    Open,
    Answered,
}

/// A lecture's first or last slide, which covers the stage.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Slide {
    Opening,
    Closing,
}

/// All that the decision depends on.
#[derive(Copy, Clone, Debug, Default)]
pub struct Situation {
    pub mode: Mode,
    pub question: Question,
    pub is_story_tab: bool,
    pub is_presenting: bool,
    pub slide: Option<Slide>,
    pub is_clock_running: bool,
    /// The run plays towards a moment at which it will stop: a card, or the end of a press or of a shared run.
    pub is_animated: bool,
    /// The run has its sharer's note, which any other run would lose.
    pub has_note: bool,
    /// The reader has pressed *Run* in the story, so the cards turn as the run reaches them.
    pub is_started_by_run_button: bool,
    /// The story is on its way to a card, though the clock may be paused.
    pub has_unfinished_drive: bool,
    /// *Replay without …* is shown in the place of the story's run.
    pub is_replay_without: bool,
    pub is_playground: bool,
    pub is_at_summary: bool,
    /// The story has a card or its summary still to show.
    pub has_more: bool,
}

/// What the page does.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Next {
    FinishAnimation,
    LeaveSlide,
    /// Goes to the lecture's previous story.
    StoryBefore,
    Stay,
    /// Plays a shared run again, up to its moment.
    ReplayShared,
    /// Goes back from a replay to the story's run.
    EndReplayWithout,
    PlaygroundOnward,
    PlaygroundBack,
    /// Opens the story's playground, or the lecture's next story.
    AfterSummary,
    BackToStory,
    CardBefore,
    ShowQuestion,
    RevealAnswer,
    /// Plays on in the learner's run without an answer.
    PassQuestion,
    /// Lets the story move the run to its next card.
    Drive,
    Play,
    /// Plays the story's run without the story's acts.
    PlayByHand,
    Pause,
}

impl Situation {
    /// What a command does in this situation; the first matching arm wins. `None` if the situation does not affect it.
    pub fn decide(&self, command: &Command) -> Option<Next> {
        use Command::{Back, Continue, ContinueOrTogglePlay, Resume, TogglePlay};
        let is_asking_audience = self.is_presenting && self.question == Question::Open;
        Some(match command {
            Continue | ContinueOrTogglePlay if self.slide == Some(Slide::Closing) => Next::Stay,
            Back if self.slide == Some(Slide::Opening) => Next::StoryBefore,
            Continue | ContinueOrTogglePlay | Back if self.slide.is_some() => Next::LeaveSlide,
            Continue | Resume | ContinueOrTogglePlay | Back if self.is_replay_without => Next::EndReplayWithout,
            Continue if self.is_animated => Next::FinishAnimation,
            Continue | Back if self.has_note && self.is_presenting && self.question == Question::None => {
                Next::ReplayShared
            }
            Continue if self.is_playground => Next::PlaygroundOnward,
            Back if self.is_playground => Next::PlaygroundBack,
            Continue | ContinueOrTogglePlay if self.is_presenting && self.is_at_summary => Next::AfterSummary,
            // The story cannot advance the learner's run, so a presenter's remote returns to the story's run.
            Continue | Back if self.is_learners_run() && self.question == Question::None => Next::BackToStory,
            // A remote cannot choose an option, so one press reveals the answer, and the next moves on.
            Continue | ContinueOrTogglePlay if is_asking_audience => Next::RevealAnswer,
            Continue => self.next_in_story(),
            Back => Next::CardBefore,
            ContinueOrTogglePlay if self.learner_controls_playback() || self.is_clock_running => self.toggle(),
            Resume | ContinueOrTogglePlay if self.learner_controls_playback() || !self.has_more => Next::Play,
            Resume | ContinueOrTogglePlay => self.next_in_story(),
            TogglePlay => self.toggle(),
            _ => return None,
        })
    }

    /// How the story goes on. A question that waits is shown first, and passed the next time.
    pub fn next_in_story(&self) -> Next {
        match self.question {
            Question::Unseen => Next::ShowQuestion,
            _ if self.is_learners_run() => Next::PassQuestion,
            _ => Next::Drive,
        }
    }

    /// Whether the run moves by Play, and not by Continue.
    pub fn learner_controls_playback(&self) -> bool {
        self.mode == Mode::Free || self.is_started_by_run_button
    }

    fn is_learners_run(&self) -> bool {
        self.mode == Mode::Free && !self.is_story_tab
    }

    fn toggle(&self) -> Next {
        match self.mode {
            _ if self.is_clock_running => Next::Pause,
            Mode::Story if self.is_replay_without => Next::Play,
            Mode::Story if self.has_unfinished_drive => self.next_in_story(),
            Mode::Story => Next::PlayByHand,
            Mode::Alive | Mode::Free => Next::Play,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Next::*;
    use super::*;

    fn story() -> Situation {
        Situation { is_story_tab: true, has_more: true, ..Situation::default() }
    }

    /// Checks Continue, the space key, Play and Back.
    #[track_caller]
    fn check(situation: Situation, expect: [Next; 4]) {
        let commands = [Command::Continue, Command::ContinueOrTogglePlay, Command::TogglePlay, Command::Back];
        assert_eq!(commands.map(|command| situation.decide(&command)), expect.map(Some));
    }

    #[test]
    fn at_a_card_the_story_goes_on_and_play_leaves_its_acts_out() {
        check(story(), [Drive, Drive, PlayByHand, CardBefore]);
        check(Situation { has_unfinished_drive: true, ..story() }, [Drive, Drive, Drive, CardBefore]);
        check(
            Situation { has_unfinished_drive: true, is_clock_running: true, is_animated: true, ..story() },
            [FinishAnimation, Pause, Pause, CardBefore],
        );
        check(Situation { is_started_by_run_button: true, ..story() }, [Drive, PlayByHand, PlayByHand, CardBefore]);
        assert_eq!(story().decide(&Command::Step), None);
    }

    #[test]
    fn a_question_is_shown_before_it_is_passed_and_a_hall_gets_its_answer() {
        let asked = |question, is_presenting| Situation { question, is_presenting, ..story() };
        check(asked(Question::Unseen, true), [ShowQuestion, ShowQuestion, PlayByHand, CardBefore]);
        check(asked(Question::Open, false), [Drive, Drive, PlayByHand, CardBefore]);
        check(asked(Question::Open, true), [RevealAnswer, RevealAnswer, PlayByHand, CardBefore]);
        check(asked(Question::Answered, true), [Drive, Drive, PlayByHand, CardBefore]);
    }

    #[test]
    fn after_the_summary_only_a_lecture_goes_further() {
        let summary = Situation { is_at_summary: true, has_more: false, ..story() };
        check(summary, [Drive, Play, PlayByHand, CardBefore]);
        check(Situation { is_presenting: true, ..summary }, [AfterSummary, AfterSummary, PlayByHand, CardBefore]);
    }

    #[test]
    fn a_slide_is_left_only_towards_the_lecture() {
        let at = |slide| Situation { slide: Some(slide), is_presenting: true, is_playground: true, ..story() };
        check(at(Slide::Opening), [LeaveSlide, LeaveSlide, PlayByHand, StoryBefore]);
        check(at(Slide::Closing), [Stay, Stay, PlayByHand, LeaveSlide]);
    }

    #[test]
    fn a_clicker_keeps_a_sharers_note() {
        let noted = Situation { mode: Mode::Free, has_note: true, is_presenting: true, is_playground: true, ..story() };
        check(noted, [ReplayShared, Play, Play, ReplayShared]);
    }

    #[test]
    fn a_replay_ends_before_anything_else() {
        let replay = Situation { is_replay_without: true, is_presenting: true, question: Question::Open, ..story() };
        check(replay, [EndReplayWithout, EndReplayWithout, Play, EndReplayWithout]);
    }

    #[test]
    fn the_story_never_drives_the_learners_run() {
        let own = Situation { mode: Mode::Free, is_story_tab: false, ..story() };
        check(own, [BackToStory, Play, Play, BackToStory]);
        check(Situation { question: Question::Open, ..own }, [PassQuestion, Play, Play, CardBefore]);
        check(Situation { is_playground: true, ..own }, [PlaygroundOnward, Play, Play, PlaygroundBack]);
        assert_eq!(own.decide(&Command::Resume), Some(Play));
    }
}
