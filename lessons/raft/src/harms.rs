//! The challenges' lines of promise and fact.

use crate::protocol::{AppendEntries, Entry, Index, Message, Note, Raft, Term};
use crate::story::leaders;
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, What};
use kit::session::harm::{Figure, Harm, Played, TaskHarm};
use kit::{add_once, distinct};

pub const ALL: &[TaskHarm<Raft>] = &[
    ("two-leaders", two_leaders),
    ("break-vote", two_votes),
    ("break-log", leader_lacks_write),
    ("break-commit", leader_lacks_write),
];

/// The highest term that has had a leader, and all of its leaders.
fn last_elected(played: &Played<Raft>) -> (Term, Vec<NodeId>) {
    let term_won = |note: &Note| if let Note::BecameLeader { term } = note { Some(*term) } else { None };
    let highest = played.notes().filter_map(|(.., note)| term_won(note)).max().unwrap_or(1);
    let victories = played.notes().filter(|(.., note)| term_won(note) == Some(highest));
    (highest, distinct(victories.map(|(_, id, _)| id)))
}

fn servers(label: impl Into<String>, ids: &[NodeId], lang: Lang) -> Figure {
    Figure::list(label, ids.iter().map(|id| format!("S{id}")), lang)
}

fn two_leaders(played: &Played<Raft>, lang: Lang) -> Harm {
    let (believers, (_, elected)) = (leaders(played.world), last_elected(played));
    let promise = servers(lang.pick("think they are leader", "自认为是领导者"), &believers, lang);
    Harm::new(promise, servers(lang.pick("last elected", "最近当选的"), &elected, lang))
        .parted_if(true, believers.into_iter().filter(|id| !elected.contains(id)))
}

fn two_votes(played: &Played<Raft>, lang: Lang) -> Harm {
    let (term, winners) = last_elected(played);
    let fact = servers(say!(lang, "term {term} has", "任期 {term} 选出了"), &winners, lang);
    Harm::new(Figure::new(lang.pick("leaders per term", "每个任期的领导者数"), 1), fact)
        .parted_if(winners.len() > 1, winners)
}

/// Each entry that a leader has committed. Every log may have lost it since, so it is looked up in the entries that its
/// leader had last sent or stored.
fn committed_entries<'a>(played: &Played<'a, Raft>) -> Vec<&'a Entry> {
    let (mut sent, mut delivered, mut committed) = (Vec::new(), None, Vec::new());
    let mut held: Vec<(NodeId, &AppendEntries)> = Vec::new();
    for record in &played.records {
        match &record.what {
            What::Sent { message, from, payload, .. } => {
                if let Message::AppendEntries(append) = &**payload {
                    sent.push((message, append));
                    held.push((*from, append));
                }
            }
            What::Delivered { message, .. } => delivered = sent.iter().rfind(|(id, _)| *id == message).map(|it| it.1),
            What::Noted { node, note: Note::Appended { .. } } => held.extend(delivered.map(|append| (*node, append))),
            What::Noted { node, note: Note::Committed { index } } => {
                let own = || held.iter().rev().filter(|(id, _)| id == node);
                for entry in (1..=*index).filter_map(|index| own().find_map(|(_, append)| entry_at(append, index))) {
                    add_once(&mut committed, entry);
                }
            }
            _ => {}
        }
    }
    committed
}

fn entry_at(append: &AppendEntries, index: Index) -> Option<&Entry> {
    append.entries.get(index.checked_sub(append.prev_log_index + 1)? as usize)
}

/// A client that repeats its write gives it a second entry. The rounds with two clients ask for a lost write, and so take
/// such entries for one. The round with one client asks only for a lost entry.
fn leader_lacks_write(played: &Played<Raft>, lang: Lang) -> Harm {
    let Some(&leader) = last_elected(played).1.last() else { return Harm::default() };
    let counts_writes = played.world.protocol().clients > 1;
    let identity = |entry: &Entry| (entry.client, entry.sequence, if counts_writes { 0 } else { entry.term });
    let committed = distinct(committed_entries(played).into_iter().map(identity));
    let log = played.world.slots()[leader.index()].disk.log.entries();
    let kept = committed.iter().filter(|wanted| log.iter().any(|entry| identity(entry) == **wanted)).count();
    let label = if counts_writes {
        ("writes committed", "已提交的写入")
    } else {
        ("entries committed", "已提交的条目")
    };
    let fact = Figure::new(say!(lang, "of these, leader S{leader} has", "其中领导者 S{leader} 存有"), kept);
    Harm::new(Figure::new(lang.pick(label.0, label.1), committed.len()), fact)
        .parted_if(kept < committed.len(), [leader])
}
