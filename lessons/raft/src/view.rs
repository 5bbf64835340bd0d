//! The picture: nodes on the stage, and their variables under the names of the paper.

mod logs;
mod plates;

pub(crate) use plates::{facts, has_just_led, soonest, term_of};

use super::setup::{PARAMS, Story};
use super::{RaftLesson, asked, outlook};
use crate::protocol::{AppendResult, Disk, Entry, Index, Message, Raft, Server};
use crate::words::term_tint;
use engine::i18n::{Lang, say};
use engine::sim::{InFlight, NodeId, World};
use kit::scene::{self, Cell, Column, NodeTable, Pictogram, Point, SceneSet, Zone};
use kit::session::{Logs, Params, Picture, Place, ViewRow};
use kit::{NOBODY, count_as_u32, disk_row, joined, memory_row, placed};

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
        // Sizes and positions are in stage coordinates.
        let server_radius = if servers > 5 { 35.0 } else { 46.0 };
        let (top_left, bottom_right) = (Point { x: 96.0, y: 132.0 }, Point { x: 704.0, y: 446.0 });
        let (client_radius, client_y) = (30.0, 574.0);
        let ring = placed(scene::ring(servers, top_left, bottom_right), server_radius);
        ring.chain(placed(scene::row(clients, client_y), client_radius)).collect()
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
    /// Servers are always linked, and so is a single client. With several clients, each is linked only to the server
    /// whose answer it waits for.
    fn is_linked(world: &World<Raft>, a: NodeId, b: NodeId) -> bool {
        // Clients have higher ids than servers.
        let (raft, low, high) = (world.protocol(), a.min(b), a.max(b));
        let are_both_servers = raft.is_server(high);
        if raft.clients == 1 || are_both_servers {
            return true;
        }
        let (client_id, peer) = (high, low);
        // During a partition, links decide on which side a client is drawn. So a client with a cut link is linked to
        // all servers, and any other client to none.
        if world.network().cuts().next().is_some() {
            return raft.is_server(peer) && world.network().cuts().any(|(from, _)| from == client_id);
        }
        let client = world.node(client_id).and_then(|node| node.client());
        client.is_some_and(|client| client.waiting.is_some() && client.server == peer)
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

/// The last cells of a log, each in the colour of its term, and the number of cells hidden before them. A snapshot
/// takes the first cell, so it is the first to be hidden. The plate shows the current term, so only an entry of an
/// earlier term names its own.
fn strip(disk: &Disk, commit_index: Index, lang: Lang) -> (Vec<Cell>, u32) {
    let snapshot = disk.log.snapshot().map(|snapshot| Cell {
        label: format!("≤{}", snapshot.last_index),
        tint: term_tint(snapshot.last_term),
        solid: true,
    });
    let cell = |(index, entry): (u64, &Entry)| Cell {
        label: match entry.term == disk.current_term {
            true => logs::value(entry, lang),
            false => format!("{} t{}", logs::value(entry, lang), entry.term),
        },
        tint: term_tint(entry.term),
        solid: index <= commit_index,
    };
    let entries = disk.log.numbered();
    let snapshot_cells = usize::from(snapshot.is_some());
    let hidden_cells = (snapshot_cells + entries.len()).saturating_sub(CELLS_MAX);
    let hidden_entries = hidden_cells.saturating_sub(snapshot_cells);
    let shown_entries = entries.skip(hidden_entries).map(cell);
    let shown_snapshot = snapshot.filter(|_| hidden_cells == 0);
    (shown_snapshot.into_iter().chain(shown_entries).collect(), count_as_u32(hidden_cells))
}

/// The variables of the State tab. `server` is `None` while the server is down, and only its disk is shown.
fn server_rows(world: &World<Raft>, disk: &Disk, server: Option<&Server>, lang: Lang) -> Vec<ViewRow> {
    let named = |id: Option<NodeId>| id.map_or(NOBODY.to_owned(), |id| RaftLesson::name(world, id));
    let mut rows = vec![
        disk_row("currentTerm", disk.current_term.to_string()),
        disk_row("votedFor", named(disk.voted_for)),
        disk_row("log[]", log(disk, lang)),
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
fn log(disk: &Disk, lang: Lang) -> String {
    let entries = disk.log.numbered();
    let hidden = entries.len().saturating_sub(ENTRIES_MAX);
    let shown = entries.skip(hidden);
    let words = |(index, entry): (u64, &Entry)| {
        let asked = match entry.is_no_op() {
            true => NOBODY.to_owned(),
            false => asked::command(entry.command),
        };
        say!(lang, "{index}: {asked} (term {})", "{index}：{asked}（任期 {}）", entry.term)
    };
    let entries_in_snapshot = disk.log.covered();
    let is_whole = hidden == 0 && entries_in_snapshot == 0;
    let more = if is_whole { "" } else { "… " };
    format!("{more}{}", joined(shown.map(words), ", "))
}
