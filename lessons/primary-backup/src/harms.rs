//! The challenges' lines of promise and fact.

use crate::protocol::{Index, Note, Record, Store};
use crate::store::{disk, serving};
use engine::i18n::{Lang, say};
use engine::protocols::served::Note::Server;
use engine::sim::NodeId;
use kit::distinct;
use kit::session::harm::{Figure, Harm, Played, TaskHarm};

pub const ALL: &[TaskHarm<Store>] = &[("lose-one", lost_write), ("break-alone", two_primaries)];

/// A server has answered a write from this place of its log.
struct Answer {
    server: NodeId,
    index: Index,
    /// The client, and its number for the write.
    write: (NodeId, u64),
    /// Whether the write was applied before. `index` is then only the latest place that is committed.
    is_duplicate: bool,
}

/// Each server's first answer to each write.
fn answers(played: &Played<Store>) -> Vec<Answer> {
    let mut answers: Vec<Answer> = Vec::new();
    let mut duplicate_step = None;
    for (record, server, note) in played.notes() {
        if let Server(Note::Duplicate { .. }) = note {
            duplicate_step = Some(record.step);
        }
        if let Server(Note::Answered { client, sequence, index }) = *note
            && answers.iter().all(|earlier| (earlier.server, earlier.write) != (server, (client, sequence)))
        {
            answers.push(Answer {
                server,
                index,
                write: (client, sequence),
                is_duplicate: duplicate_step == Some(record.step),
            });
        }
    }
    answers
}

fn write_of(record: &Record) -> (NodeId, u64) {
    (record.asked.client, record.asked.sequence)
}

fn lost_write(played: &Played<Store>, lang: Lang) -> Harm {
    let takeover = played.notes().rfind(|(.., note)| matches!(note, Server(Note::Serves(_))));
    let Some((_, primary, _)) = takeover else { return Harm::default() };
    let log = disk(played.world, primary).map_or(&[][..], |disk| &disk.log);
    // A write that its client repeats can be answered by both servers.
    let writes = distinct(answers(played).into_iter().map(|answer| answer.write));
    let kept = writes.iter().filter(|write| log.iter().any(|record| write_of(record) == **write)).count();
    let promise = Figure::new(lang.pick("writes answered", "已答复的写入"), writes.len());
    Harm::new(promise, Figure::new(say!(lang, "of these, primary S{primary} has", "其中主节点 S{primary} 存有"), kept))
        .parted_if(kept < writes.len() && serving(played.world).contains(&primary), [primary])
}

/// Two primaries do harm once each has answered another record from the same place of its log.
fn two_primaries(played: &Played<Store>, lang: Lang) -> Harm {
    let answers = answers(played);
    let record = |answer: &Answer| {
        let record = disk(played.world, answer.server)?.after(answer.index.checked_sub(1)?).first()?;
        (write_of(record) == answer.write).then_some(record)
    };
    let differ = |one: &Answer, other: &Answer| match (record(one), record(other)) {
        (Some(own), Some(others)) => own != others,
        // A server that has stepped down may have deleted its record since.
        _ => one.write != other.write && !one.is_duplicate && !other.is_duplicate,
    };
    let rivals = answers.iter().find_map(|one| {
        let other = answers.iter().find(|other| other.index == one.index && differ(one, other))?;
        Some([one.server, other.server])
    });
    let primaries = distinct(serving(played.world).into_iter().chain(rivals.into_iter().flatten()));
    let names = primaries.iter().map(|id| format!("S{id}"));
    let fact = Figure::list(lang.pick("act as primary", "自认为是主节点"), names, lang);
    Harm::new(Figure::new(lang.pick("primaries allowed", "允许的主节点数"), 1), fact)
        .parted_if(rivals.is_some(), primaries)
}
