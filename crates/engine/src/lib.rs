//! Runs a distributed protocol under faults, and checks what it claims. The same seed always gives the same run.
//!
//! Implement [`Protocol`](sim::Protocol), and hand it to a [`Check`]. Here node 0 sends a message until it is
//! acknowledged, and node 1 counts it. A lost acknowledgement makes it count twice:
//!
//! ```
//! use netsplit_engine::Check;
//! use netsplit_engine::sim::{Cx, Micros, NodeId, Protocol};
//!
//! #[derive(Clone, Debug)]
//! struct Once;
//!
//! impl Protocol for Once {
//!     type Node = ();
//!     type Disk = u32; // how many messages the node has received
//!     type Message = ();
//!     type Timer = ();
//!     type Request = (); type Reply = (); type Note = ();
//!
//!     fn node_count(&self) -> u16 { 2 }
//!     fn boot(&self, _: &mut u32, cx: &mut Cx<Self>) { cx.arm((), Micros::ZERO) }
//!     fn on_timer(&self, _: &mut (), received: &mut u32, _: (), cx: &mut Cx<Self>) {
//!         if cx.me() == NodeId(0) && *received == 0 {
//!             cx.send(NodeId(1), ());
//!             cx.arm((), Micros::from_ms(100));
//!         }
//!     }
//!     fn on_message(&self, _: &mut (), received: &mut u32, from: NodeId, _: &(), cx: &mut Cx<Self>) {
//!         *received += 1;
//!         if cx.me() == NodeId(1) { cx.send(from, ()) }
//!     }
//! }
//!
//! let report = Check::new(Once)
//!     .always("counted once", |world| world.slots()[1].disk <= 1)
//!     .eventually("counted", |world| world.slots()[1].disk >= 1)
//!     .fuzz(0..1000);
//! println!("{report}"); // the seed, the shrunk script and the end of the trace
//! assert_eq!(report.assert_fails().property, "counted once");
//! ```
//!
//! `docs/library.md` in the repository leads through a larger example.
//!
//! - [`sim`]: worlds of nodes, links, clocks and disks, and the faults that strike them.
//! - [`checks`]: monitors with a memory, and the checker of linearizability.
//! - [`explore`]: the searches behind [`Check`], also for models that are no protocols.
//! - [`protocols`]: parts for protocols, such as a register with its clients.
//! - [`i18n`]: text in English and Chinese, which a [`Check`] does not need.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod check;
pub mod checks;
pub mod explore;
pub mod i18n;
#[allow(missing_docs)]
pub mod internal;
pub mod protocols;
pub mod sim;

pub use check::{Cause, Check, Failure, Report};
