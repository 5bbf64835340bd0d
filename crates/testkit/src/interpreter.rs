//! The Python interpreter, for the tests that run programs.

use std::path::Path;
use std::process::Command;
use std::sync::LazyLock;

/// The bytes of the interpreter. It is made if the checkout lacks it, so that plain `cargo test` works in a new clone.
pub fn interpreter() -> &'static [u8] {
    static BYTES: LazyLock<Option<Vec<u8>>> = LazyLock::new(|| {
        let top = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        let read = || std::fs::read(top.join("target/workshop/python.wasm")).ok();
        read().or_else(|| {
            Command::new(env!("CARGO")).args(["xtask", "workshop"]).current_dir(&top).status().ok()?;
            read()
        })
    });
    BYTES.as_deref().expect("`cargo xtask workshop` could not make the interpreter; it says above what to install")
}
