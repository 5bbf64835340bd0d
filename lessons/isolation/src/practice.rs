//! The questions of the tab *Practice*.

mod anomaly;
mod write;

use crate::protocol::Key;
use crate::{IsolationLesson, OPENING};
use serde::Serializer;

practice::kinds!(IsolationLesson: write::Write, anomaly::Anomaly);

fn by_name<S: Serializer>(account: &Key, to: S) -> Result<S::Ok, S::Error> {
    to.collect_str(account)
}
