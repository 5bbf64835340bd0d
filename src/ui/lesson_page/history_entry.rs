//! Saves the learner's position, so that Reload, Back and Forward restore it and the map of lessons shows progress.

use super::Props;
use crate::ui::browser::enrolment;
use crate::ui::browser::resume::{self, Keeper};
use crate::ui::model::player::{PageKind, RunPlayer, cards};
use crate::ui::model::run::OpenedRun;
use crate::ui::model::story_progress::Standing;
use crate::ui::site::story_progress::keep_visit;

/// The page's entry in the browser's history. It remembers the values last saved, to avoid repeated writes.
#[derive(Default)]
pub struct HistoryEntry {
    /// `None` in an iframe and for a stored run, which are not restored.
    id: Option<String>,
    run: Option<OpenedRun>,
    /// Saves the link of `run` when the page is hidden or this value is dropped.
    run_saver: Option<Keeper>,
    task: Option<String>,
    is_presenting: bool,
    progress: Option<Standing>,
}

impl HistoryEntry {
    pub fn of(props: &Props) -> Self {
        let id = if props.route.embed || props.opened.is_some() { None } else { resume::entry() };
        Self { id, task: props.route.task.clone(), ..Self::default() }
    }

    pub fn id(&self) -> Option<&str> {
        self.id.as_deref()
    }

    pub fn save(&mut self, player: &RunPlayer) {
        // Viewing a lesson in another site's iframe does not count as progress.
        let progress = cards::progress(player).filter(|_| player.page() == PageKind::Lesson);
        if let Some(new) = progress.clone().filter(|_| progress != self.progress) {
            keep_visit(Standing { is_in_course: enrolment::course().is_some(), ..new });
        }
        self.progress = progress;
        let Some(id) = &self.id else { return };
        let run = Some(OpenedRun(player.run().clone()));
        // Autoplay and *Replay without …* are temporary runs, so they are not saved.
        if self.run != run && !player.modes().is_autoplay() && player.replay_without().is_none() {
            self.run = run;
            self.run_saver = Keeper::new(id, player.run().clone());
        }
        if let Some(saver) = &self.run_saver {
            saver.set_owner(player.modes().saved_owner());
        }
        if self.task.as_deref() != player.sandbox().task() {
            self.task = player.sandbox().task().map(str::to_owned);
            resume::set_task(id, self.task.as_deref());
        }
        if self.is_presenting != player.panels().is_presenting() {
            self.is_presenting = player.panels().is_presenting();
            resume::set_presented(Some(id), self.is_presenting);
        }
    }
}
