//! Types that are kept only because removing them would break the public API.

use crate::ui::model::prose::Prose;
use crate::ui::model::thing::Thing;
use crate::ui::site::share::Shared;
use std::rc::Rc;

/// A menu or a dialog. The page uses the private `Overlay`.
#[doc(hidden)]
#[derive(Clone, PartialEq, Debug)]
pub enum Open {
    Menu(Thing),
    Tool(Tool),
    Share(Rc<Shared>),
    Code(Rc<Shared>),
    HandIn(&'static str),
    Quiz,
}

/// A panel that the tray opens.
#[doc(hidden)]
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Tool {
    Partition,
    Links,
    Schedule,
    Ask,
    Things,
}

/// The loading state of a lesson's prose.
#[doc(hidden)]
#[derive(Copy, Clone, PartialEq, Debug)]
pub enum Words {
    Waiting,
    Missing,
    Here(Prose),
}
