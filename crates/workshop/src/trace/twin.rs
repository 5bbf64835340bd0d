//! Finds out which line of a handler did what, by repeating each call in a twin: a second interpreter that runs an
//! instrumented copy of the program. (This is unrelated to the twin of a practice question.)
//!
//! A twin's memory is laid out differently, so it may act differently. Then it is dropped until the next restart, and
//! the server's own interpreter gives the changes, without lines.

use crate::effects::records;
use crate::program::Program;
use crate::protocol::{Look, Observer};
use core::cell::{Cell, RefCell};
use engine::sim::NodeId;
use python::{Call, Done, Op, Python};
use std::collections::{BTreeMap, VecDeque};

/// The budget of work for all twins of a trace. Later steps get no line numbers.
const FUEL_MAX: u64 = 4_000_000_000;

/// One item of a handler's output. The letter is its kind: `D`, `N` and `G` give a variable of `disk`, of `node`, or a
/// global, and lower-case letters are effects, such as `s` for a send. `rest` has the unparsed fields.
pub struct Entry {
    pub letter: u8,
    pub rest: String,
    pub line: Option<u32>,
}

/// What one call did.
pub struct Output {
    pub server: NodeId,
    pub entries: Vec<Entry>,
    /// Whether it gives every variable, so that any other has been deleted.
    pub is_complete: bool,
}

pub struct Twins {
    traced: Option<Program>,
    running: RefCell<BTreeMap<NodeId, Python>>,
    fuel_used: Cell<u64>,
    /// The outputs that the replay has not taken yet.
    outputs: RefCell<VecDeque<Output>>,
}

impl Twins {
    pub fn new(program: &Program) -> Self {
        Self {
            traced: program.traced(),
            running: RefCell::default(),
            fuel_used: Cell::new(0),
            outputs: RefCell::default(),
        }
    }

    /// The output of a server's handler. A server that has failed is not called, and has none.
    pub fn take(&self, server: NodeId) -> Option<Output> {
        let mut outputs = self.outputs.borrow_mut();
        let place = outputs.iter().position(|it| it.server == server)?;
        outputs.remove(place)
    }

    /// The output of a server's twin, if it has one that does the same.
    fn repeat(&self, server: NodeId, call: Call<'_>, done: &Done) -> Option<String> {
        let (traced, mut running) = (self.traced.as_ref()?, self.running.borrow_mut());
        let mut twin = match (running.remove(&server), call.op) {
            _ if done.stop.is_some() || self.fuel_used.get() > FUEL_MAX => return None,
            (_, Op::Boot) => (*traced.compiled).as_ref().ok()?.clone(),
            (twin, _) => twin?,
        };
        let again = twin.call(call, traced.fuel);
        self.fuel_used.set(self.fuel_used.get() + u64::from(again.fuel));
        // The text of a traceback (`e`) is not compared, since the twin's also lists the tracing calls.
        let [original, repeated] = [&done.text, &again.text]
            .map(|output| effects(output).map(|(letter, rest)| (letter, (letter != b'e').then_some(rest))));
        let is_same = original.eq(repeated) && again.stop.is_none();
        is_same.then(|| {
            running.insert(server, twin);
            again.text
        })
    }
}

impl Observer for Twins {
    fn called(&self, server: NodeId, call: Call<'_>, done: &Done, python: &Python) {
        let (entries, is_complete) = match self.repeat(server, call, done) {
            Some(output) => (with_lines(&output), call.op == Op::Boot),
            None => {
                let look = Look::of(python);
                (without_lines(&look, &done.text), look.error.is_none())
            }
        };
        self.outputs.borrow_mut().push_back(Output { server, entries, is_complete });
    }
}

impl core::fmt::Debug for Twins {
    fn fmt(&self, out: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        out.write_str("Twins")
    }
}

/// The items of an output other than variables and line numbers.
fn effects(output: &str) -> impl Iterator<Item = (u8, &str)> {
    records(output).filter(|(letter, _)| !b"DNGl".contains(letter))
}

/// Parses a twin's output. An item `l` gives the line of all items since the previous `l`; zero means unknown.
fn with_lines(output: &str) -> Vec<Entry> {
    let (mut entries, mut placed) = (Vec::<Entry>::new(), 0);
    for (letter, rest) in records(output) {
        if letter == b'l' {
            let line = rest.parse().ok().filter(|line| *line > 0);
            entries[placed..].iter_mut().for_each(|it| it.line = line);
            placed = entries.len();
        } else {
            let (rest, line) = (rest.to_owned(), None);
            entries.push(Entry { letter, rest, line });
        }
    }
    entries
}

/// The variables after a call, and its effects.
fn without_lines(look: &Look, output: &str) -> Vec<Entry> {
    let all = [(b'D', &look.disk), (b'N', &look.memory), (b'G', &look.globals)];
    let variables = all.into_iter().flat_map(|(letter, variables)| {
        variables.iter().map(move |(name, value)| (letter, format!("{name}\x01{value}")))
    });
    let effects = effects(output).map(|(letter, rest)| (letter, rest.to_owned()));
    let line = None;
    let entry = |(letter, rest)| Entry { letter, rest, line };
    variables.chain(effects).map(entry).collect()
}
