//! Many tries at one system, in which no press is played twice. Most tries begin alike, and many a press finds no event,
//! which takes longest to establish.

use super::offered;
use crate::ui::model::challenge::attempt::Attempt;
use crate::ui::model::challenge::tools::Offer;
use std::cell::RefCell;
use std::rc::Rc;

#[derive(Clone, PartialEq)]
pub enum Press {
    GoOn,
    Step,
    Make(Offer),
}

impl Press {
    /// One of the presses that a script names. `None` if it is a move that is not offered.
    pub fn named(name: &str, attempt: &Attempt) -> Option<Self> {
        match name {
            "go" => Some(Self::GoOn),
            "step" => Some(Self::Step),
            act => offered(attempt, act).map(Self::Make),
        }
    }

    /// Returns whether anything has happened.
    fn play(&self, attempt: &mut Attempt) -> bool {
        match self {
            Self::GoOn => attempt.go_on().is_some(),
            Self::Step => attempt.step().is_some(),
            Self::Make(offer) => {
                attempt.make(offer);
                true
            }
        }
    }
}

/// An attempt after some presses, and what has come of each further one.
pub struct Moment {
    pub attempt: Attempt,
    tried: RefCell<Vec<(Press, Option<Rc<Moment>>)>>,
}

impl Moment {
    pub fn of(attempt: Attempt) -> Rc<Self> {
        Rc::new(Self { attempt, tried: RefCell::default() })
    }

    /// `None` if the press finds no event, and so changes nothing.
    pub fn after(&self, press: Press) -> Option<Rc<Self>> {
        let mut tried = self.tried.borrow_mut();
        if let Some((_, known)) = tried.iter().find(|(earlier, _)| *earlier == press) {
            return known.clone();
        }
        let mut attempt = self.attempt.clone();
        let next = press.play(&mut attempt).then(|| Self::of(attempt));
        tried.push((press, next.clone()));
        next
    }
}
