//! The challenges' lines of promise and fact.

use crate::HeartbeatLesson;
use crate::protocol::{Heartbeat, Note};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, Record, What};
use kit::session::Picture;
use kit::session::harm::{Figure, Harm, Played, TaskHarm};

pub const ALL: &[TaskHarm<Heartbeat>] = &[("false-alarm", false_alarm)];

/// Whether a server is down after these records, or has not been heard since it started.
fn has_crashed(records: &[&Record<Heartbeat>], server: NodeId) -> bool {
    let mut is_heard = false;
    for record in records.iter().rev() {
        match record.what {
            What::Delivered { from, .. } => is_heard |= from == server,
            What::Booted { node } if node == server => return !is_heard,
            _ if record.crashed() == Some(server) => return true,
            _ => {}
        }
    }
    false
}

fn false_alarm(played: &Played<Heartbeat>, lang: Lang) -> Harm {
    let (mut shown, mut is_false) = (None, false);
    for (index, record) in played.records.iter().enumerate() {
        if let What::Noted { note: Note::Suspected { node }, .. } = record.what {
            let is_right = has_crashed(&played.records[..index], node);
            // A false alarm stays in view when a true one follows.
            if !(is_false && is_right) {
                (shown, is_false) = (Some(HeartbeatLesson::name(played.world, node)), !is_right);
            }
        }
    }
    let (belief, fact) = match shown {
        Some(server) if is_false => {
            (say!(lang, "{server} crashed", "{server} 崩溃了"), lang.pick("it had not", "它没有崩溃"))
        }
        Some(server) => (say!(lang, "{server} crashed", "{server} 崩溃了"), lang.pick("it had", "它确实崩溃了")),
        None => ("–".to_owned(), "–"),
    };
    let promise = Figure::new(lang.pick("the alarm said", "警报说"), belief);
    Harm::new(promise, Figure::new(lang.pick("in fact", "实际上"), fact))
        .parted_if(is_false, [played.world.protocol().monitor()])
}
