//! Presenter mode goes from story to story, and counts them. Part of the chunk `actions`.

use super::{LessonPage, Mode};
use crate::i18n::fill;
use crate::strings::PlayStrings;
use crate::ui::browser::chunks::Chunk;
use crate::ui::browser::enrolment;
use crate::ui::browser::site_url::{self, go_to};
use crate::ui::model::lecture::{LECTURE, Lecture};
use crate::ui::model::onward::Slide;
use crate::ui::model::route::{CARD, asked};
use crate::ui::model::walk::LAST_CARD;
use yew::prelude::*;

impl LessonPage {
    /// The lecture that is presented, and the place in it of the story that is shown.
    pub(super) fn lecture(&self) -> Option<(Lecture, usize)> {
        let (story, hash) = (self.modes.story().filter(|_| self.panes.presenter)?, site_url::asked());
        let lecture =
            Lecture::named(asked(&hash, LECTURE).unwrap_or("1"), story.lesson, enrolment::course().as_deref());
        let place = lecture.stories.iter().position(|it| *it == story)?;
        Some((lecture, place))
    }

    /// Presents a page that was just opened, if its address is a lecture's. Coming back from the next story, that shows the
    /// last thing before it.
    pub(super) fn join_lecture(&mut self) {
        let hash = site_url::asked();
        if asked(&hash, LECTURE).is_none() {
            return;
        }
        self.present(true);
        if asked(&hash, CARD).is_none() && self.begins_lesson() {
            self.panes.slide = Some(Slide::Opening);
        }
        if asked(&hash, CARD) == Some(LAST_CARD) {
            self.modes.turn_to(self.run.as_ref().map(|run| run.borrow().story().len()));
            if self.modes.has_playground() {
                self.open_playground();
            }
        }
        if let Some(next) = self.lecture().and_then(|(lecture, place)| lecture.stories.get(place + 1).copied()) {
            Chunk::Lesson(next.lesson).ahead();
        }
    }

    /// What follows a story's summary: its playground, or else the next story.
    pub(super) fn after_summary(&mut self) {
        if self.modes.has_playground() || self.next_story().is_none() {
            self.open_playground();
        }
    }

    /// Goes on to the next story, or to the last slide. `None` outside a lecture.
    pub(super) fn next_story(&mut self) -> Option<()> {
        let (lecture, place) = self.lecture()?;
        match lecture.address(place + 1, false) {
            Some(address) => go_to(&address),
            None => {
                self.pause();
                (self.panes.slide, self.panes.story, self.panes.inside) = (Some(Slide::Closing), false, false);
            }
        }
        Some(())
    }

    /// Whether the story is the first that the lecture has of its lesson.
    fn begins_lesson(&self) -> bool {
        self.lecture().is_some_and(|(it, place)| place == 0 || it.stories[place - 1].lesson != it.stories[place].lesson)
    }

    /// Goes back from the first card.
    pub(super) fn before_story(&mut self) -> Option<()> {
        if !self.begins_lesson() || self.panes.story {
            return self.previous_story();
        }
        self.pause();
        self.panes.slide = Some(Slide::Opening);
        Some(())
    }

    /// Goes back to the end of the story before, if the lecture has one.
    pub(super) fn previous_story(&self) -> Option<()> {
        let (lecture, place) = self.lecture().filter(|_| self.modes.shown().mode == Mode::Story)?;
        lecture.address(place.checked_sub(1)?, true).as_deref().map(go_to)
    }

    /// "Story 2 of 6 · 3/9".
    pub(super) fn lecture_counter(&self) -> Option<Html> {
        let ((lecture, place), strings) = (self.lecture()?, PlayStrings::of(self.lang()));
        let cards = &self.data.story;
        let within = match cards.iter().rposition(|card| card.reached.is_some()) {
            _ if self.panes.slide.is_some() => None,
            _ if self.modes.shown().player.is_some() => Some(strings.lecture_playground.to_owned()),
            _ if self.modes.shown().mode != Mode::Story => None,
            card => card.map(|card| format!("{}/{}", card + 1, cards.len())),
        };
        let story = fill(strings.lecture_story, &[&(place + 1).to_string(), &lecture.stories.len().to_string()]);
        Some(
            html! { <span class="hall__counter" data-role="counter">{ story }{ within.map(|it| format!(" · {it}")) }</span> },
        )
    }
}
