//! A Python interpreter as a value: MicroPython in a WebAssembly module without imports.
//!
//! An interpreter is its 1 MiB of memory and nothing else. So it can be copied and rewound, reaches nothing, and gives
//! the same results for the same fuel in every host. `crates/rewrite` makes the module. `prelude.py` is what a program
//! finds in it, and guards nothing: all that comes out of a call is untrusted.
//!
//! Three things make it behave as CPython does: the hooks of `runtime.py`, a pass over the source (`translate`), and
//! the `library`. `released.py` is the whole language of release 0.1.1, in which that release's links still play.

mod interpreter;
mod library;
mod machine;
#[cfg(not(target_arch = "wasm32"))]
mod native;
mod suspended;
mod translate;

pub use interpreter::{Call, Done, Op, Python, Stop};
pub use machine::{EXPORTS, Halt, Machine, Runtime};
#[cfg(not(target_arch = "wasm32"))]
pub use native::{Module, ModuleError};
pub use suspended::suspending_line;

use xxhash_rust::xxh64::xxh64;

/// The hash (XXH64) of the module that `cargo xtask workshop` makes.
pub(crate) const MODULE_HASH: u64 = 0xade3_d306_f6ca_3aa7;

const LOADER: &str = include_str!("loader.py");
/// The modules that every program gets, in the order of loading.
const CORE: [(&str, &str); 4] = [
    ("_runtime", include_str!("runtime.py")),
    ("_classes", include_str!("classes.py")),
    ("_disk", include_str!("disk.py")),
    ("_prelude", include_str!("prelude.py")),
];
const RELEASED: &str = include_str!("released.py");

/// The version of the language: a hash of all that makes it. Another version may give a program other runs.
pub fn language() -> u32 {
    let texts = CORE.iter().chain(library::FILES).map(|file| file.1);
    let add = |hash, text: &str| xxh64(text.as_bytes(), hash);
    texts.chain([LOADER]).fold(MODULE_HASH ^ translate::VERSION, add) as u32
}

/// The version of the language of [`Python::start_released`].
pub fn released_language() -> u32 {
    const RELEASED_MODULE_HASH: u64 = 0xd35a_da6c_6bab_203b;
    xxh64(RELEASED.as_bytes(), RELEASED_MODULE_HASH) as u32
}
