//! Decides where to insert tracing calls into a student's program, so that a trace can show which line changed a
//! variable or sent a message.
//!
//! A tracing call (defined in `library/_tracer.py`) takes a line number. It compares the program's variables with their
//! previous values, and attributes all new changes and output to that line. For example, on line 7:
//!
//! - The statement `disk.term += 1` is followed by the statement `_ns_at(7)`.
//! - The call `node.votes.add(src)` becomes `_ns_at(7, node.votes.add(src))`, which has the same value.
//!
//! Comparing variables is slow, so code that changes nothing gets no tracing call.

use super::Writer;
use ruff_python_ast::{Expr, ExprCall, Stmt};

/// The tracing function that checks every variable: the globals, and the attributes of `disk` and `node`.
const TRACE_ALL_VARIABLES: &str = "_ns_at";
/// The cheaper tracing function, which checks only the globals.
const TRACE_GLOBALS: &str = "_ns_after";

/// The workshop's functions that produce output. They change no variable, but their output needs a line number.
#[rustfmt::skip]
const OUTPUT_FUNCTIONS: [&str; 7] = ["announce", "can_commit", "cancel_timer", "print", "reply", "send", "set_timer"];
/// Functions that are assumed to change no variable, so their calls are not traced. `super()` would also stop working
/// if it were wrapped in another call.
#[rustfmt::skip]
const PURE_FUNCTIONS: [&str; 22] = [
    "abs", "all", "any", "bool", "dict", "enumerate", "int", "isinstance", "len", "list", "max", "min", "now", "randint",
    "range", "set", "sorted", "str", "sum", "super", "tuple", "zip",
];
/// The read-only methods of a dict.
const PURE_METHODS: [&str; 4] = ["get", "items", "keys", "values"];

/// Whether the target of an assignment is like `a` or `a, b`, and not like `node.a` or `a[0]`.
fn binds_only_names(target: &Expr) -> bool {
    match target {
        Expr::Tuple(tuple) => tuple.elts.iter().all(Expr::is_name_expr),
        _ => target.is_name_expr(),
    }
}

impl Writer<'_> {
    /// The name of the tracing function to call after `statement`, if it needs one and tracing is on.
    pub(super) fn tracer_after_statement(&self, statement: &Stmt) -> Option<&'static str> {
        let tracer = match statement {
            // Binding a name may change a global, but mutates no object.
            Stmt::Assign(assignment) if assignment.targets.iter().all(binds_only_names) => TRACE_GLOBALS,
            Stmt::Assign(_) | Stmt::AugAssign(_) | Stmt::AnnAssign(_) | Stmt::Delete(_) => TRACE_ALL_VARIABLES,
            _ => return None,
        };
        self.is_traced.then_some(tracer)
    }

    /// The name of the tracing function to wrap around `call`, if it needs one and tracing is on.
    pub(super) fn tracer_around_call(&self, call: &ExprCall) -> Option<&'static str> {
        match &*call.func {
            _ if !self.is_traced => None,
            Expr::Name(name) if OUTPUT_FUNCTIONS.contains(&&*name.id) => Some(TRACE_GLOBALS),
            Expr::Name(name) if PURE_FUNCTIONS.contains(&&*name.id) => None,
            // The program defines this function, so its body has tracing calls of its own.
            Expr::Name(name) if self.source.contains(&format!("\ndef {}(", name.id)) => None,
            Expr::Attribute(method) if PURE_METHODS.contains(&method.attr.as_str()) => None,
            _ => Some(TRACE_ALL_VARIABLES),
        }
    }
}
