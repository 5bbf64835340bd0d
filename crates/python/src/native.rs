//! The host of the command line and of tests: wasmi, or Wasmtime with the feature of that name. Their interfaces are
//! nearly the same.

use crate::MODULE_HASH;
use crate::machine::{EXPORTS, Halt, Machine, Runtime};
use std::rc::Rc;
#[cfg(not(feature = "wasmtime"))]
use wasmi as host;
// A feature cannot take a dependency away, so cargo would call wasmi unused.
#[cfg(feature = "wasmtime")]
use {wasmi as _, wasmtime as host};

/// Why the module cannot be used.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ModuleError {
    /// It is not the module of this release. This is its hash.
    Other(u64),
    /// The host refused it, in these words.
    Refused(String),
}

/// The compiled module. Threads share it.
#[derive(Clone)]
pub struct Module(host::Module);

impl Module {
    /// Where `cargo xtask workshop` puts the module, from the top of the checkout.
    pub const PATH: &str = "target/workshop/python.wasm";
    /// Whether programs run as machine code. Otherwise they are about ten times slower.
    pub const IS_COMPILED: bool = cfg!(feature = "wasmtime");

    /// Compiles the module. Wasmtime reserves 4 GiB of address space for each running node, which spares it a check of
    /// every address.
    pub fn new(bytes: &[u8]) -> Result<Self, ModuleError> {
        Self::compile(bytes, false)
    }

    /// Like [`Module::new`], for a process whose address space is limited: a node reserves little more than its memory.
    /// Results and fuel are the same, but Wasmtime is slower.
    pub fn compact(bytes: &[u8]) -> Result<Self, ModuleError> {
        Self::compile(bytes, true)
    }

    fn compile(bytes: &[u8], is_compact: bool) -> Result<Self, ModuleError> {
        let hash = xxhash_rust::xxh64::xxh64(bytes, 0);
        if hash != MODULE_HASH {
            return Err(ModuleError::Other(hash));
        }
        let module = engine(is_compact).and_then(|engine| host::Module::new(&engine, bytes));
        module.map(Self).map_err(|error| ModuleError::Refused(error.to_string()))
    }

    /// A runtime for this thread.
    pub fn runtime(&self) -> Rc<Runtime> {
        let module = self.0.clone();
        Runtime::new(move || Some(Box::new(Instance::new(&module)?)))
    }
}

#[cfg(feature = "wasmtime")]
fn engine(is_compact: bool) -> Result<host::Engine, host::Error> {
    let mut config = host::Config::new();
    config.max_wasm_stack(1 << 20).wasm_backtrace_max_frames(None);
    if is_compact {
        // A memory that cannot move has a constant bound, which is the cheapest to check.
        config
            .memory_reservation(crate::interpreter::MEMORY_BYTES as u64)
            .memory_may_move(false)
            .memory_guard_size(64 << 10);
    }
    host::Engine::new(&config)
}

/// wasmi reserves no address space.
#[cfg(not(feature = "wasmtime"))]
fn engine(_is_compact: bool) -> Result<host::Engine, host::Error> {
    let mut config = host::Config::default();
    Ok(host::Engine::new(config.set_max_recursion_depth(20_000)))
}

#[cfg(feature = "wasmtime")]
fn is_trap(error: &host::Error) -> bool {
    let trap = error.downcast_ref::<host::Trap>();
    trap.is_some_and(|trap| *trap != host::Trap::StackOverflow)
}

#[cfg(not(feature = "wasmtime"))]
fn is_trap(error: &host::Error) -> bool {
    let trap = error.as_trap_code();
    trap.is_some_and(|trap| trap != host::TrapCode::StackOverflow)
}

struct Instance {
    store: host::Store<()>,
    functions: Vec<host::Func>,
    memory: host::Memory,
}

impl Instance {
    fn new(module: &host::Module) -> Option<Self> {
        let mut store = host::Store::new(module.engine(), ());
        let instance = host::Instance::new(&mut store, module, &[]).ok()?;
        let mut export = |name| instance.get_export(&mut store, name);
        let memory = export("memory")?.into_memory()?;
        let functions = EXPORTS.iter().map(|(name, ..)| export(name)?.into_func());
        let functions = functions.collect::<Option<_>>()?;
        Some(Self { store, functions, memory })
    }
}

impl Machine for Instance {
    fn call(&mut self, export: usize, args: [i32; 4]) -> Result<i32, Halt> {
        let (_, count, has_result) = EXPORTS[export];
        let (args, mut result) = (args.map(host::Val::I32), [host::Val::I32(0)]);
        let results = &mut result[..usize::from(has_result)];
        match self.functions[export].call(&mut self.store, &args[..count], results) {
            Ok(()) => result[0].i32().ok_or(Halt::Host),
            Err(error) if is_trap(&error) => Err(Halt::Trap),
            Err(_) => Err(Halt::Host),
        }
    }

    fn read(&self, at: usize, to: &mut [u8]) {
        to.copy_from_slice(&self.memory.data(&self.store)[at..at + to.len()]);
    }

    fn write(&mut self, at: usize, from: &[u8]) {
        self.memory.data_mut(&mut self.store)[at..at + from.len()].copy_from_slice(from);
    }
}
