//! The trace of the run on the stage, and what the page keeps of it while the run is rewound.

use super::told::{Print, SideText};
use crate::i18n::Lang;
use crate::session::Session;
use crate::ui::browser::deferred::Slice;
use crate::ui::pages::workshop::run_stage::first_broken;
use std::cell::RefCell;
use std::rc::Rc;
use workshop::{Program, Trace};

/// How many steps are traced between two looks at the clock.
const STRIDE: u32 = 10;
/// Before a run is shown, its first `BRIEF_STEPS` steps are traced, and then further ones for up to `BRIEF_MS`.
const BRIEF_STEPS: u32 = 200;
const BRIEF_MS: f64 = 500.0;

/// A value that is compared by its address.
pub struct Shared<T>(pub Rc<T>);

impl<T> Clone for Shared<T> {
    fn clone(&self) -> Self {
        Self(self.0.clone())
    }
}

impl<T> PartialEq for Shared<T> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

#[derive(Clone, PartialEq)]
pub struct Tracing {
    pub trace: Shared<RefCell<Trace>>,
    /// In each language, the steps that led to each of a failure's conflicting facts. `None` until the run fails.
    pub sides: Option<Shared<[Vec<SideText>; 2]>>,
    /// Everything printed up to the furthest step that the run has reached.
    pub prints: Shared<RefCell<Vec<Print>>>,
    /// The number of the last step whose prints are kept.
    pub printed_until: u32,
    /// Whether the trace has yet to reach the present moment.
    pub is_behind: bool,
}

impl Tracing {
    pub fn new(program: &Program) -> Self {
        Self {
            trace: Shared(Rc::new(RefCell::new(Trace::new(program)))),
            sides: None,
            prints: Shared(Rc::default()),
            printed_until: 0,
            is_behind: false,
        }
    }

    /// Clears the failure and the prints, for when the stage switches to another run or branch.
    pub fn forget(&mut self) {
        (self.sides, self.prints, self.printed_until) = (None, Shared(Rc::default()), 0);
    }

    /// Follows a run that is not shown yet. False if that takes too long.
    pub fn follow_briefly(&mut self, run: &Session) -> bool {
        self.trace.0.borrow_mut().follow_for(run, BRIEF_STEPS);
        self.follow(run, first_broken(&run.properties()).is_some(), Slice::of(BRIEF_MS));
        !self.is_behind
    }

    /// Follows a run for one slice of time.
    pub fn follow(&mut self, run: &Session, is_broken: bool, slice: Slice) {
        let mut trace = self.trace.0.borrow_mut();
        loop {
            self.is_behind = !trace.follow_for(run, STRIDE);
            if !self.is_behind || slice.is_over() {
                break;
            }
        }
        let steps = trace.steps();
        let new_steps = &steps[steps.partition_point(|it| it.number <= self.printed_until)..];
        for step in new_steps {
            self.prints.0.borrow_mut().extend(Print::all_of(step));
            self.printed_until = step.number;
        }
        if is_broken && !self.is_behind && self.sides.is_none() {
            let sides = trace.sides();
            let describe = |lang| sides.iter().map(|it| SideText::new(&trace, it, lang)).collect();
            self.sides = Some(Shared(Rc::new(Lang::ALL.map(describe))));
        }
    }

    pub fn sides(&self, lang: Lang) -> &[SideText] {
        self.sides.as_ref().map_or(&[], |sides| lang.pick(&sides.0[0], &sides.0[1]))
    }
}
