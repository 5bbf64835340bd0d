//! The workshop's tests. They need the interpreter that `cargo xtask workshop` makes.

mod common;
mod ladder;
