//! The picture: nodes on the stage, and their variables under the names of the paper.

mod logs;
mod plates;

pub(crate) use plates::{facts, has_just_led, soonest, term_of};

use super::setup::{PARAMS, Story};
use super::{RaftLesson, asked, outlook};
use crate::protocol::{AppendResult, Disk, Entry, Index, Message, Raft, Server};
use crate::words::term_tint;
use engine::i18n::Lang;
use engine::sim::{InFlight, NodeId, World};
use kit::scene::{self, Cell, Column, NodeTable, Pictogram, Point, SceneSet, Zone};
use kit::session::{Logs, Params, Picture, Place, ViewRow};
use kit::{NOBODY, disk_row, joined, memory_row, number, placed};

/// How many cells of a log the stage shows: the last.
const CELLS_MAX: usize = 7;
/// How many entries of a log the State tab shows: the last.
const ENTRIES_MAX: usize = 8;

static TABLE: NodeTable = NodeTable::ring(
    Pictogram::Server,
    &[
        Column::fact("term", ("term", "任期")),
        Column::variable("votedFor", ("voted for", "投票给")),
        Column::log(("log", "日志")),
    ],
);

impl Picture for RaftLesson {
    type Memo = ();

    /// Servers in a ring, clients below.
    fn places(params: &Params) -> Vec<Place> {
        let chosen = params.of(&PARAMS);
        let (servers, clients) = (chosen.count("nodes"), chosen.count("clients"));
        let radius = if servers > 5 { 35.0 } else { 46.0 };
        let (from, to) = (Point { x: 96.0, y: 132.0 }, Point { x: 704.0, y: 446.0 });
        placed(scene::ring(servers, from, to), radius).chain(placed(scene::row(clients, 574.0), 30.0)).collect()
    }
    fn zones(params: &Params, _: Lang) -> Vec<Zone> {
        let chosen = params.of(&PARAMS);
        plates::zones(chosen.count("nodes"), chosen.count("clients"))
    }
    fn table(_: &Params) -> Option<&'static NodeTable> {
        Some(&TABLE)
    }
    fn name(world: &World<Raft>, id: NodeId) -> String {
        let servers = world.protocol().servers;
        if id.0 < servers { format!("S{}", id.0 + 1) } else { format!("C{}", id.0 - servers + 1) }
    }
    fn is_server(world: &World<Raft>, id: NodeId) -> bool {
        world.protocol().is_server(id)
    }
    fn logs(params: &Params) -> Option<Logs<Raft>> {
        let is_about_elections = matches!(Story::of(params), Story::Usual | Story::PreVote);
        Some(logs::logs().open(!is_about_elections))
    }
    /// With several clients, each is linked only to the server whose answer it waits for.
    fn is_linked(world: &World<Raft>, a: NodeId, b: NodeId) -> bool {
        let (raft, low, high) = (world.protocol(), a.min(b), a.max(b));
        if raft.clients == 1 || raft.is_server(high) {
            return true;
        }
        // Links decide on which side of a partition a client is drawn. One that reaches everybody takes no side.
        if world.network().cuts().next().is_some() {
            return raft.is_server(low) && world.network().cuts().any(|(from, _)| from == high);
        }
        let client = world.node(high).and_then(|node| node.client());
        client.is_some_and(|it| it.waiting.is_some() && it.server == low)
    }
    fn sets(world: &World<Raft>, lang: Lang) -> Vec<SceneSet> {
        plates::majorities(world, lang).unwrap_or_default()
    }
    fn side(world: &World<Raft>, nodes: &[NodeId], lang: Lang) -> Option<String> {
        outlook::side(world, nodes, lang)
    }
    /// A heartbeat that tells its receiver nothing new, and the answer that tells the leader nothing new.
    fn is_background(world: &World<Raft>, message: &InFlight<Raft>) -> bool {
        let server = |id| world.node(id).and_then(|node| node.server());
        match &*message.payload {
            Message::AppendEntries(append) => {
                let knows = |server: &Server| server.commit_index >= append.leader_commit;
                let follows = |server: &Server| server.leader == Some(message.from);
                append.entries.is_empty() && server(message.to).is_some_and(|server| knows(server) && follows(server))
            }
            Message::AppendEntriesReply(reply) => match reply.result {
                AppendResult::Success { match_index } => server(message.to).is_none_or(|leader| {
                    let known = leader.match_index.get(message.from.index());
                    known.is_none_or(|known| *known >= match_index)
                }),
                AppendResult::Conflict { .. } | AppendResult::StaleTerm => false,
            },
            _ => false,
        }
    }
}

/// The last cells of a log, each in the colour of its term.
fn strip(disk: &Disk, commit_index: Index) -> (Vec<Cell>, u32) {
    let snapshot = disk.log.snapshot().map(|snapshot| Cell {
        label: format!("≤{}", snapshot.last_index),
        tint: term_tint(snapshot.last_term),
        solid: true,
    });
    let cell = |(index, entry): (u64, &Entry)| Cell {
        label: logs::value(entry),
        tint: term_tint(entry.term),
        solid: index <= commit_index,
    };
    let entries = disk.log.numbered();
    let hidden = (entries.len() + snapshot.iter().len()).saturating_sub(CELLS_MAX);
    let shown = entries.skip(hidden.saturating_sub(snapshot.iter().len())).map(cell);
    let cells = snapshot.filter(|_| hidden == 0).into_iter().chain(shown);
    (cells.collect(), number(hidden))
}

fn server_rows(world: &World<Raft>, disk: &Disk, server: Option<&Server>, lang: Lang) -> Vec<ViewRow> {
    let named = |id: Option<NodeId>| id.map_or(NOBODY.to_owned(), |id| RaftLesson::name(world, id));
    let mut rows = vec![
        disk_row("currentTerm", disk.current_term.to_string()),
        disk_row("votedFor", named(disk.voted_for)),
        disk_row("log[]", log(disk)),
    ];
    let raft = world.protocol();
    if raft.membership {
        let members = raft.members(&disk.log).into_iter();
        let members = members.map(|id| RaftLesson::name(world, id));
        rows.push(disk_row(lang.pick("members", "成员"), joined(members, " ")));
    }
    let Some(server) = server else {
        return rows;
    };
    let votes = server.votes.iter().map(|id| RaftLesson::name(world, *id));
    let values = server.register.values.iter();
    let indexes = |of: &[u64]| of.iter().map(u64::to_string).collect::<Vec<_>>().join(" ");
    rows.extend([
        memory_row("commitIndex", server.commit_index.to_string()),
        memory_row("lastApplied", server.last_applied.to_string()),
        memory_row("leader", named(server.leader)),
        memory_row("votes", joined(votes, " ")),
        memory_row("nextIndex[]", indexes(&server.next_index)),
        memory_row("matchIndex[]", indexes(&server.match_index)),
        memory_row(
            lang.pick("state machine", "状态机"),
            joined(values.map(|(key, value)| format!("{key}={value}")), " "),
        ),
    ]);
    rows
}

/// The last entries as `index:term command`.
fn log(disk: &Disk) -> String {
    let entries = disk.log.numbered();
    let hidden = entries.len().saturating_sub(ENTRIES_MAX);
    let shown = entries.skip(hidden);
    let words = |(index, entry): (u64, &Entry)| {
        let asked = match entry.is_no_op() {
            true => NOBODY.to_owned(),
            false => asked::command(entry.command),
        };
        format!("{index}:{} {asked}", entry.term)
    };
    let is_whole = hidden == 0 && disk.log.covered() == 0;
    let more = if is_whole { "" } else { "… " };
    format!("{more}{}", joined(shown.map(words), ", "))
}
