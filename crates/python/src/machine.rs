//! The interface to a WebAssembly host, such as a browser or wasmi, which provides instances of MicroPython's module.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// The functions that are called, each with its number of parameters and whether it has a result.
pub const EXPORTS: [(&str, usize, bool); 11] = [
    ("__wasm_call_ctors", 0, false),
    ("mp_js_init", 2, false),
    ("proxy_c_init", 0, false),
    ("malloc", 1, true),
    ("mp_js_do_exec", 3, false),
    ("mp_js_do_import", 2, false),
    ("proxy_c_to_js_lookup_attr", 3, false),
    ("proxy_c_to_js_call", 4, false),
    ("reset", 2, false),
    ("fuel", 0, true),
    ("reason", 0, true),
];

/// Indexes into [`EXPORTS`].
#[derive(Copy, Clone)]
pub(crate) enum Export {
    Constructors,
    Init,
    InitProxy,
    Malloc,
    Exec,
    Import,
    Attribute,
    Call,
    Reset,
    Fuel,
    Reason,
}

/// Why a call did not return.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Halt {
    /// The module trapped, as it would in every host.
    Trap,
    /// The host ran out of stack or memory. That says nothing about the program.
    Host,
}

/// An instance of the module. It is only given addresses within its memory.
pub trait Machine {
    /// Calls the function at this place in [`EXPORTS`] with as many arguments as it takes.
    fn call(&mut self, export: usize, args: [i32; 4]) -> Result<i32, Halt>;
    /// Copies from its memory.
    fn read(&self, at: usize, to: &mut [u8]);
    /// Copies to its memory.
    fn write(&mut self, at: usize, from: &[u8]);
}

type Make = dyn Fn() -> Option<Box<dyn Machine>>;

/// The machines of one thread. They are costly to make, so they are used again.
pub struct Runtime {
    make: Box<Make>,
    spare: RefCell<Vec<Box<dyn Machine>>>,
    has_failed: Cell<bool>,
}

impl Runtime {
    /// A runtime that gets its machines from this function.
    pub fn new(make: impl Fn() -> Option<Box<dyn Machine>> + 'static) -> Rc<Self> {
        Rc::new(Self { make: Box::new(make), spare: RefCell::default(), has_failed: Cell::new(false) })
    }

    /// Returns and clears the flag that the host itself has failed. If it was set, results since the last call are
    /// void.
    pub fn take_failure(&self) -> bool {
        self.has_failed.take()
    }

    pub(crate) fn fail(&self) {
        self.has_failed.set(true);
    }

    /// A machine whose memory is as the module defines it.
    pub(crate) fn fresh(&self) -> Option<Box<dyn Machine>> {
        (self.make)()
    }

    /// A spare machine, or a new one. The caller must overwrite its memory.
    pub(crate) fn lend(&self) -> Option<Box<dyn Machine>> {
        self.spare.borrow_mut().pop().or_else(|| self.fresh())
    }

    pub(crate) fn take_back(&self, machine: Box<dyn Machine>) {
        self.spare.borrow_mut().push(machine);
    }
}
