//! 100,000 steps of five Raft servers with a writing client, as the page takes them: with properties, checkpoints and
//! trace. `benches/against.mjs` times it in wasm.

use netsplit::lessons::raft::RaftLesson;
use netsplit::session::{Advance, Lesson, Params, Session};
use netsplit::sim::Micros;

fn main() {
    let specs = RaftLesson::PARAMS;
    let params = Params::defaults(specs).with(specs, "write_every_ms", 500);
    let run = params.and_then(|params| Session::new::<RaftLesson>(params, 1));
    let mut run = run.expect("these parameters are allowed");
    run.set_questions(false);
    assert_eq!(run.advance(Micros::MAX, 100_000), Advance::Budget);
}
