//! A Python interpreter as a value: MicroPython in a WebAssembly module without imports.
//!
//! An interpreter is its 1 MiB of memory and nothing else. So it can be copied and rewound, reaches nothing, and gives
//! the same results for the same fuel in every host. `crates/rewrite` makes the module. `prelude.py` is what a program
//! finds in it, and guards nothing: all that comes out of a call is untrusted.

mod interpreter;
mod machine;
#[cfg(not(target_arch = "wasm32"))]
mod native;

pub use interpreter::{Call, Done, Op, Python, Stop};
pub use machine::{EXPORTS, Halt, Machine, Runtime};
#[cfg(not(target_arch = "wasm32"))]
pub use native::{Module, ModuleError};

/// The hash (XXH64) of the module that `cargo xtask workshop` makes.
pub const MODULE_HASH: u64 = 0xd35a_da6c_6bab_203b;

const PRELUDE: &str = include_str!("prelude.py");

/// The version of the language: a hash of the module and the prelude. Another version may give a program other runs.
pub fn language() -> u32 {
    xxhash_rust::xxh64::xxh64(PRELUDE.as_bytes(), MODULE_HASH) as u32
}
