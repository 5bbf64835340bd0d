//! Drives the web worker that tests the design, one incident at a time. When the learner's own design wins, the worker
//! also makes the link that proves the win, which is saved as homework.

use super::work::{News, Order};
use crate::lessons::design::scorecard::Address;
use crate::session::TaskView;
use crate::ui::browser::enrolment;
use crate::ui::lab::thread::Thread;
use crate::ui::model::design::editor::{Editor, Tested};
use crate::ui::model::route::DESIGN;
use crate::ui::site::progress::keep_solved;
use yew::Callback;

#[derive(Default)]
pub struct Judging {
    pub has_failed: bool,
    /// Whether the browser has refused to keep a win.
    pub is_win_unsaved: bool,
    thread: Option<Thread>,
    is_busy: bool,
    /// The win that was last handed to the thread.
    submitted: Option<Address>,
    /// The submitted win, if the worker could make no link for it.
    unrecorded: Option<Address>,
}

impl Judging {
    /// Whether a win is still on its way into the reader's homework. Leaving the page would lose it.
    pub fn is_recording(&self, editor: &Editor) -> bool {
        self.is_busy && self.submitted == Some(editor.design())
    }

    /// Whether the design wins, but could not be put into the reader's homework.
    pub fn is_unrecorded(&self, editor: &Editor) -> bool {
        self.unrecorded == Some(editor.design())
    }

    pub fn try_again(&mut self) {
        self.has_failed = false;
        if self.unrecorded.take().is_some() {
            self.submitted = None;
        }
    }

    /// Gives the thread its next order, if it is free and there is one.
    pub fn work(&mut self, editor: &Editor, on_news: Callback<Option<News>>) {
        if self.is_busy || self.has_failed {
            return;
        }
        let order = match editor.wanted() {
            Some(incident) => Order::Test(editor.level, editor.choices, incident),
            None if editor.is_won() && editor.is_own() && self.submitted != Some(editor.design()) => {
                self.submitted = Some(editor.design());
                Order::Submit(editor.level, editor.choices, enrolment::seed(1))
            }
            None => return,
        };
        match &self.thread {
            Some(thread) => thread.order(&order.bytes()),
            None => self.thread = order.start(on_news),
        }
        self.is_busy = self.thread.is_some();
        self.has_failed = self.thread.is_none();
    }

    pub fn take(&mut self, editor: &mut Editor, news: Option<News>) {
        self.is_busy = false;
        match news {
            // A late result for another level is dropped, since that level's targets may differ.
            Some(News::Tested(level, ..)) if level != editor.level => {}
            Some(News::Tested(_, choices, incident, cell)) => editor.take(incident, Tested { choices, cell }),
            Some(News::Submitted(_, None)) => self.unrecorded = self.submitted,
            Some(News::Submitted(level, link)) => {
                self.unrecorded = None;
                // `TaskView` needs a static id, so each win leaks a few bytes.
                let solved =
                    level.task().map(|id| TaskView { id: id.leak(), params: &[], fits: true, solved: Some(0) });
                let (_, is_kept) = keep_solved(DESIGN, solved.as_slice(), &Callback::from(move |()| link.clone()));
                self.is_win_unsaved |= !is_kept;
            }
            _ => *self = Self { has_failed: true, is_win_unsaved: self.is_win_unsaved, ..Self::default() },
        }
    }
}
