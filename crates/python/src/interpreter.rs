//! A sandboxed MicroPython interpreter that can be started, called and copied.
//!
//! Every call goes to `entry` in the prelude, our Python code around the student's program, and returns one string. A
//! call is limited by its fuel: a budget of loop iterations and function calls. Arguments cross through the bridge that
//! MicroPython has for JavaScript. A `Machine` is the WebAssembly instance that executes the call.

use crate::machine::{Export, Halt, Machine, Runtime};
use crate::translate::{Refusal, translate};
use crate::{CORE, LOADER, RELEASED, library};
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Mutex;

pub(crate) const MEMORY_BYTES: usize = 1 << 20;
const PAGE_BYTES: usize = 4096;
const STACK_WORDS: i32 = 4096;
const HEAP_BYTES: i32 = 640 << 10;

/// A value crosses MicroPython's bridge as three words, of which the first is its kind.
const VALUE_BYTES: i32 = 12;
const INTEGER: i32 = 3;
const TEXT: i32 = 5;

/// The operation that loads a module. `loader.py` handles it, so it is not an `Op`.
const LOAD: i32 = 8;
const LOAD_FUEL: u32 = 50_000_000;
/// Precedes a traceback in the result of a call.
const TRACEBACK_MARKER: &str = "\0e";
/// How a traceback begins a line of the program.
const FRAME_PREFIX: &str = "File \"node.py\", line ";

type Page = Rc<[u8; PAGE_BYTES]>;

/// What the prelude is asked to do: see `entry` there.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Op {
    /// Hands over a message.
    Message,
    /// Fires a timer.
    Timer,
    /// Hands over a client's request.
    Request,
    /// Runs the program, and starts the node from a disk.
    Boot,
    /// Writes the disk out.
    Disk,
    /// Compiles the program.
    Compile,
    /// Describes the node.
    Look,
    /// Compiles the program so that later calls also report its changes and lines.
    Trace,
}

/// The arguments of the prelude's `entry`.
#[derive(Copy, Clone, Debug)]
pub struct Call<'a> {
    /// What to do.
    pub op: Op,
    /// The operation's text: a message or request as JSON, a timer's name, a saved disk, or the source.
    pub text: &'a str,
    /// For `Message`, the sender. For `Boot`, the number of servers times 256, plus this server's number.
    pub number: i32,
    /// The seed of `random`.
    pub seed: i32,
    /// What `now()` gives.
    pub now_ms: i32,
}

impl<'a> Call<'a> {
    /// A call whose numbers are zero.
    pub fn new(op: Op, text: &'a str) -> Self {
        Self { op, text, number: 0, seed: 0, now_ms: 0 }
    }
}

/// Why the sandbox ended a call.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Stop {
    /// Its fuel was spent.
    Fuel,
    /// Its calls were nested too deeply.
    Depth,
    /// It asked for a clock, or for JavaScript.
    Unavailable,
    /// The interpreter broke down: its memory is full or damaged.
    Broken,
}

/// The result of a call.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Done {
    /// What it returned.
    pub text: String,
    /// Set even if the program caught the exception that was to stop it.
    pub stop: Option<Stop>,
    /// The fuel that it used; all of it after a stop.
    pub fuel: u32,
}

/// Addresses that never change once the interpreter has started.
#[derive(Copy, Clone)]
struct Bridge {
    /// Room for a result and five arguments.
    values: i32,
    /// The bridge's handle of the Python function `entry`.
    entry: i32,
    /// The C function of `sys.exit`, which the sandbox calls to raise the exception that stops a program.
    raiser: i32,
}

/// The first interpreter of this process, right after its prelude. The prelude always leaves the same memory, so the
/// other threads copy this instead of running it again.
static FIRST_START: Mutex<Option<(Bridge, Vec<[u8; PAGE_BYTES]>)>> = Mutex::new(None);

/// An interpreter. A copy shares the pages of memory that are the same.
pub struct Python {
    runtime: Rc<Runtime>,
    bridge: Bridge,
    /// Its memory when it was last copied.
    pages: RefCell<Rc<[Page]>>,
    /// The machine that holds it, from its first call on.
    live: Option<Box<dyn Machine>>,
    is_released: bool,
    /// The line of the program from which each line of its translation comes.
    lines: Rc<[u32]>,
}

impl Python {
    /// An interpreter that has run the prelude. `None` if the host cannot run it.
    pub fn start(runtime: &Rc<Runtime>) -> Option<Self> {
        // A page has one thread, and starts one interpreter.
        if cfg!(target_arch = "wasm32") {
            return Self::run_prelude(runtime);
        }
        let mut first = FIRST_START.lock().ok()?;
        if let Some((bridge, pages)) = &*first {
            // A host that can make no machine is found out here, as it is by the prelude.
            runtime.take_back(runtime.lend()?);
            return Some(Self::of_pages(runtime, *bridge, pages.iter().copied().map(Rc::new).collect()));
        }
        let python = Self::run_prelude(runtime)?;
        *first = Some((python.bridge, python.pages.borrow().iter().map(|page| **page).collect()));
        Some(python)
    }

    fn run_prelude(runtime: &Rc<Runtime>) -> Option<Self> {
        let mut python = Self::begin(runtime, LOADER)?;
        let mut failures = CORE.iter().filter_map(|(name, text)| python.load(name, text));
        failures.next().is_none().then(|| python.resting())
    }

    /// An interpreter of the language of release 0.1.1, which is MicroPython's own.
    pub fn start_released(runtime: &Rc<Runtime>) -> Option<Self> {
        let mut python = Self::begin(runtime, RELEASED)?;
        python.is_released = true;
        Some(python.resting())
    }

    /// Whether it came from [`Python::start_released`].
    pub fn is_released(&self) -> bool {
        self.is_released
    }

    fn begin(runtime: &Rc<Runtime>, main: &str) -> Option<Self> {
        let mut machine = runtime.fresh()?;
        let bridge = boot(&mut *machine, main).ok()?;
        let zero = Rc::new([0; PAGE_BYTES]);
        let mut python = Self::of_pages(runtime, bridge, vec![zero; MEMORY_BYTES / PAGE_BYTES].into());
        python.live = Some(machine);
        Some(python)
    }

    fn of_pages(runtime: &Rc<Runtime>, bridge: Bridge, pages: Rc<[Page]>) -> Self {
        let (runtime, pages) = (Rc::clone(runtime), RefCell::new(pages));
        Self { runtime, bridge, pages, live: None, is_released: false, lines: Rc::default() }
    }

    /// Loads a module. Returns `None` on success, and otherwise the failed call.
    fn load(&mut self, name: &str, source: &str) -> Option<Done> {
        let done = self.enter([LOAD, name.len() as i32, 0, 0], &[name, source].concat(), LOAD_FUEL);
        Some(done).filter(|done| done.stop.is_some() || !done.text.is_empty())
    }

    /// The same interpreter without its machine. Until its next call, a copy costs nothing.
    pub fn resting(self) -> Self {
        self.clone()
    }

    /// The runtime that it runs in.
    pub fn runtime(&self) -> Rc<Runtime> {
        Rc::clone(&self.runtime)
    }

    /// Calls the prelude. Line numbers in a traceback refer to the student's source.
    pub fn call(&mut self, call: Call<'_>, fuel: u32) -> Done {
        let numbers = [call.op as i32, call.number, call.seed, call.now_ms];
        let mut done = match call.op {
            Op::Compile | Op::Trace if !self.is_released => self.compile(call, fuel),
            _ => self.enter(numbers, call.text, fuel),
        };
        if let Some(at) = done.text.rfind(TRACEBACK_MARKER).filter(|_| !self.lines.is_empty()) {
            let traceback = done.text.split_off(at);
            done.text += &in_source_lines(&traceback, &self.lines);
        }
        done
    }

    fn compile(&mut self, call: Call<'_>, fuel: u32) -> Done {
        let is_traced = call.op == Op::Trace;
        let translation = match translate(call.text, is_traced) {
            Ok(translation) => translation,
            Err(Refusal { line, message }) => {
                let text = format!("\0eTraceback (most recent call last):\n  {FRAME_PREFIX}{line}\n{message}\n");
                return Done { text, stop: None, fuel: 0 };
            }
        };
        let tracer = if is_traced { "from _tracer import Tracer" } else { "" };
        for (name, source) in library::needed(&format!("{}{tracer}", translation.text)) {
            if let Some(failure) = self.load(&name, &source) {
                return failure;
            }
        }
        self.lines = translation.lines.into();
        self.enter([call.op as i32, 0, 0, 0], &translation.text, fuel)
    }

    fn enter(&mut self, numbers: [i32; 4], text: &str, fuel: u32) -> Done {
        let (bridge, given) = (self.bridge, i32::try_from(fuel).unwrap_or(i32::MAX));
        let mut done = Done { text: String::new(), stop: Some(Stop::Broken), fuel };
        let Some(machine) = self.machine() else {
            self.runtime.fail();
            return done;
        };
        let returned = enter(machine, bridge, numbers, text, given);
        let [reason, left] = [Export::Reason, Export::Fuel].map(|it| run(machine, it, &[]));
        // The numbers are those of `Reason` in `crates/rewrite`.
        done.stop = match reason {
            Ok(0) if returned.is_ok() => None,
            Ok(1) => Some(Stop::Fuel),
            Ok(2) => Some(Stop::Depth),
            Ok(3) => Some(Stop::Unavailable),
            _ => done.stop,
        };
        if let (None, Ok(left)) = (done.stop, left) {
            done.fuel = given.abs_diff(left);
        }
        match returned {
            Ok(text) => done.text = text,
            Err(Halt::Trap) => {}
            Err(Halt::Host) => self.runtime.fail(),
        }
        done
    }

    /// The machine that holds this interpreter. A fresh copy first borrows one, and writes its pages into it.
    fn machine(&mut self) -> Option<&mut dyn Machine> {
        if self.live.is_none() {
            let mut machine = self.runtime.lend()?;
            for (index, page) in self.pages.get_mut().iter().enumerate() {
                machine.write(index * PAGE_BYTES, &page[..]);
            }
            self.live = Some(machine);
        }
        Some(&mut **self.live.as_mut()?)
    }
}

impl Clone for Python {
    fn clone(&self) -> Self {
        let mut pages = self.pages.borrow_mut();
        if let Some(machine) = &self.live {
            let mut now = [0; PAGE_BYTES];
            let page = |(index, old): (usize, &Page)| {
                machine.read(index * PAGE_BYTES, &mut now);
                match is_same(old, &now) {
                    true => Rc::clone(old),
                    false => Rc::new(now),
                }
            };
            *pages = pages.iter().enumerate().map(page).collect();
        }
        Self {
            runtime: Rc::clone(&self.runtime),
            bridge: self.bridge,
            pages: RefCell::new(Rc::clone(&pages)),
            live: None,
            is_released: self.is_released,
            lines: Rc::clone(&self.lines),
        }
    }
}

impl Drop for Python {
    fn drop(&mut self) {
        if let Some(machine) = self.live.take() {
            self.runtime.take_back(machine);
        }
    }
}

/// Replaces the translation's line numbers in a traceback by those of the source.
fn in_source_lines(traceback: &str, lines: &[u32]) -> String {
    let mut frames = traceback.split(FRAME_PREFIX);
    let mut text = frames.next().unwrap_or_default().to_owned();
    for frame in frames {
        let rest = frame.trim_start_matches(|it: char| it.is_ascii_digit());
        let line: usize = frame[..frame.len() - rest.len()].parse().unwrap_or(1);
        text += &format!("{FRAME_PREFIX}{}{rest}", lines[line.clamp(1, lines.len()) - 1]);
    }
    text
}

/// Compares two pages. In wasm, `==` goes byte by byte, so this takes 16 bytes at a time there.
fn is_same(one: &[u8; PAGE_BYTES], other: &[u8; PAGE_BYTES]) -> bool {
    if cfg!(not(target_arch = "wasm32")) {
        return one == other;
    }
    let (one, other) = (one.as_chunks::<16>().0, other.as_chunks::<16>().0);
    let mut at = 0;
    while at < one.len() && u128::from_ne_bytes(one[at]) == u128::from_ne_bytes(other[at]) {
        at += 1;
    }
    at == one.len()
}

fn run(machine: &mut dyn Machine, export: Export, args: &[i32]) -> Result<i32, Halt> {
    let mut all = [0; 4];
    all[..args.len()].copy_from_slice(args);
    machine.call(export as usize, all)
}

/// Checks that `bytes` bytes from the untrusted address `at` lie within the memory.
fn checked_address(at: i32, bytes: usize) -> Result<usize, Halt> {
    let fits = |at: &usize| *at > 0 && bytes <= MEMORY_BYTES.saturating_sub(*at);
    let at = usize::try_from(at).ok().filter(|at| *at < MEMORY_BYTES);
    at.filter(fits).ok_or(Halt::Trap)
}

/// Copies a text into the interpreter, which frees it.
fn put(machine: &mut dyn Machine, text: &str) -> Result<i32, Halt> {
    let bytes = i32::try_from(text.len() + 1).map_err(|_| Halt::Trap)?;
    let at = run(machine, Export::Malloc, &[bytes])?;
    machine.write(checked_address(at, text.len() + 1)?, text.as_bytes());
    Ok(at)
}

/// Copies a name into the interpreter as a zero-terminated C string.
fn put_name(machine: &mut dyn Machine, name: &str) -> Result<i32, Halt> {
    put(machine, &format!("{name}\0"))
}

/// Reads a value of the bridge: its kind, and two words of content.
fn value(machine: &dyn Machine, at: i32) -> Result<[i32; 3], Halt> {
    let mut words = [[0; 4]; 3];
    machine.read(checked_address(at, VALUE_BYTES as usize)?, words.as_flattened_mut());
    Ok(words.map(i32::from_le_bytes))
}

fn boot(machine: &mut dyn Machine, main: &str) -> Result<Bridge, Halt> {
    run(machine, Export::Reset, &[i32::MAX])?;
    run(machine, Export::Constructors, &[])?;
    run(machine, Export::Init, &[STACK_WORDS, HEAP_BYTES])?;
    run(machine, Export::InitProxy, &[])?;
    let values = run(machine, Export::Malloc, &[6 * VALUE_BYTES])?;
    let source = put(machine, main)?;
    run(machine, Export::Exec, &[source, main.len() as i32, values])?;
    let name = put_name(machine, "__main__")?;
    run(machine, Export::Import, &[name, values])?;
    let main = value(machine, values)?[1];
    let mut attribute = |name| {
        let name = put_name(machine, name)?;
        run(machine, Export::Attribute, &[main, name, values])?;
        Ok(value(machine, values)?[1])
    };
    let (entry, exit) = (attribute("entry")?, attribute("EXIT_ADDRESS")?);
    Ok(Bridge {
        values,
        entry,
        // The third word of a built-in function is its C function.
        raiser: value(machine, exit)?[2],
    })
}

fn enter(machine: &mut dyn Machine, bridge: Bridge, numbers: [i32; 4], text: &str, fuel: i32) -> Result<String, Halt> {
    run(machine, Export::Reset, &[fuel, bridge.raiser])?;
    let text = [TEXT, text.len() as i32, put(machine, text)?];
    let [op, number, seed, now] = numbers.map(|it| [INTEGER, it, 0]);
    let args = [op, number, seed, now, text].map(|value| value.map(i32::to_le_bytes));
    let args_at = bridge.values + VALUE_BYTES;
    machine.write(args_at as usize, args.as_flattened().as_flattened());
    run(machine, Export::Call, &[bridge.entry, 5, args_at, bridge.values])?;
    let [TEXT, length, at] = value(machine, bridge.values)? else {
        return Err(Halt::Trap);
    };
    let length = usize::try_from(length).map_err(|_| Halt::Trap)?;
    let at = checked_address(at, length)?;
    let mut bytes = vec![0; length];
    machine.read(at, &mut bytes);
    String::from_utf8(bytes).or_else(|it| Ok(String::from_utf8_lossy(it.as_bytes()).into_owned()))
}
