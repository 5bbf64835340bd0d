//! Metadata of a run that was opened from a shared link or a stored run: its note, opening moment, deadline and banner.

use crate::checks::{Kind, Verdict};
use crate::session::{MarkKind, PropertyView, Session};
use crate::sim::Micros;
use crate::ui::model::route::LessonRoute;
use crate::ui::model::sharer_note::decoded;

/// The time at which to report an *eventually* property as failed. No single step violates such a property, so the page
/// uses the time at which the failure search stopped waiting for it.
struct Deadline {
    branch: usize,
    at: Micros,
    /// The property's id. `None` means the first that is still pending.
    property: Option<String>,
}

#[derive(Default)]
pub struct Origin {
    /// What the sharer wrote about the run.
    note: Option<String>,
    /// The step and the time at which the link opens.
    shared_moment: Option<(u32, Micros)>,
    deadline: Option<Deadline>,
    /// Whether a banner says that the run is somebody else's.
    has_banner: bool,
    /// Whether the reader's own search has found it.
    is_found: bool,
}

pub fn current_branch(run: &Session) -> usize {
    run.branches().iter().position(|branch| branch.current).unwrap_or_default()
}

impl Origin {
    /// Reads the metadata of somebody else's run, which has just been opened from `route`.
    pub fn of(route: &LessonRoute, is_found: bool, run: &Session) -> Self {
        let mut origin = Self { has_banner: true, is_found, ..Self::default() };
        if route.run.is_some() {
            origin.note = route.said.as_deref().and_then(decoded);
            origin.shared_moment = Some((run.status().step, run.status().now));
        }
        origin.read_deadline(route, run);
        origin
    }

    pub fn with_note(note: Option<String>) -> Self {
        Self { note, ..Self::default() }
    }

    pub fn note(&self) -> Option<&str> {
        self.note.as_deref()
    }

    pub fn shared_moment(&self) -> Option<(u32, Micros)> {
        self.shared_moment
    }

    pub fn is_found(&self) -> bool {
        self.is_found
    }

    pub fn has_banner(&self) -> bool {
        self.has_banner
    }

    /// The time of the deadline, if the current branch has one.
    pub fn deadline_at(&self, run: &Session) -> Option<Micros> {
        self.deadline.as_ref().filter(|deadline| deadline.branch == current_branch(run)).map(|deadline| deadline.at)
    }

    /// The property that is still pending, if the run is exactly at its deadline.
    pub fn overdue_property(&self, run: &Session) -> Option<PropertyView> {
        let deadline = self.deadline.as_ref().filter(|_| self.deadline_at(run) == Some(run.status().now))?;
        run.properties().into_iter().find(|property| {
            let is_pending = property.kind == Kind::Eventually && matches!(property.verdict, Verdict::Pending);
            is_pending && deadline.property.as_deref().is_none_or(|id| id == property.id)
        })
    }

    /// Sets a deadline at the run's end if `route` names an overdue property, or names a deliberately broken variant of
    /// the protocol whose run has no violation.
    pub fn read_deadline(&mut self, route: &LessonRoute, run: &Session) {
        let is_variant = route.show.as_ref().is_some_and(|name| name.starts_with("variant."));
        let is_violated = run.marks().iter().any(|mark| mark.kind == MarkKind::Violation);
        let at = run.status().known_until;
        let deadline = Deadline { branch: current_branch(run), at, property: route.overdue.clone() };
        self.deadline = (route.overdue.is_some() || is_variant && !is_violated).then_some(deadline);
    }

    pub fn close_banner(&mut self) {
        self.has_banner = false;
    }

    /// Drops the note and the deadline, which apply only to the run as it was shared. If the act started a new branch,
    /// the original branch is unchanged and keeps its deadline.
    pub fn on_act(&mut self, has_branched: bool) {
        self.note = None;
        self.deadline.take_if(|_| !has_branched);
    }

    pub fn on_other_run(&mut self) {
        *self = Self { shared_moment: self.shared_moment, ..Self::default() };
    }
}
