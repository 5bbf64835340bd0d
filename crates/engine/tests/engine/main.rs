//! The engine's tests, as one program.
#![cfg(not(target_arch = "wasm32"))]

mod check;
mod consistency;
mod faults;
mod gossip;
mod linearizable;
mod models;
mod outside;
mod properties;
mod served;
mod unclaimed;
mod worlds;
