//! The picture: the replicas with their votes, and the client.
//!
//! The replicas decide between two requests, A and B. A replica *accepts* the primary's proposal, is *prepared* once it
//! has enough prepare votes, and *executes* after a quorum of commit votes. Its prepare votes are a *proof*, which it
//! takes into a view change. With `pbft.votes` off, replicas simply trust the primary.

use crate::PbftLesson;
use crate::protocol::{CLIENT, Client, Pbft, Timer, Value, required};
use crate::replicas::{R1, R2, R3, R4, client, lies, replica};
use crate::words::{chip, colour, short_lie};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::scene::{Column, Fact, Form, NodeKind, NodeTable, Pictogram, Piece, Spot, Tint, Zone};
use kit::session::{Lesson, NodeFacts, Params, Picture};
use kit::{layouts, memory_row, row_if, timer_arc};

const PLATE_ROWS: u8 = 3;
const ON_DISK: bool = true;

const COLUMNS: &[Column] = &[
    Column::fact("view", ("view", "视图")),
    Column::variable("progress", ("progress", "进度")),
    Column::variable("tally", ("tally", "计票")),
];

impl Picture for PbftLesson {
    type Memo = ();

    fn zones(params: &Params, _: Lang) -> Vec<Zone> {
        let replicas = Self::protocol(params).replicas;
        if replicas > 4 {
            return layouts::ring((0..=replicas).map(NodeId), PLATE_ROWS);
        }
        // Up to four replicas stand in two rows. `x` and `y` are fractions of the stage.
        let laptop_row = Spot::on_stage().x(0.24..=1.0).box_width_px(220.0).box_rows(PLATE_ROWS);
        let phone_row = Spot::on_stage().x(0.0..=1.0).box_width_px(142.0).box_rows(PLATE_ROWS);
        let row = |ids: &[NodeId]| Zone::of(Form::Line, ids.iter().copied());
        let client = Zone::of(Form::Line, [CLIENT])
            .on_laptop(Spot::on_stage().x(0.0).y(0.5).box_width_px(150.0).box_rows(1))
            .on_phone(Spot::on_stage().x(0.5).y(0.5).box_width_px(110.0).box_rows(1));
        vec![
            row(if replicas == 3 { &[R1] } else { &[R1, R4] })
                .on_laptop(laptop_row.y(0.02))
                .on_phone(phone_row.y(0.02)),
            row(&[R2, R3]).on_laptop(laptop_row.y(1.0)).on_phone(phone_row.y(1.0)),
            client,
        ]
    }
    fn table(_: &Params) -> Option<&'static NodeTable> {
        Some(&const { NodeTable::ring(Pictogram::Server, COLUMNS) })
    }
    fn kind(_: &World<Pbft>, id: NodeId, lang: Lang) -> NodeKind {
        match id {
            CLIENT => NodeKind::new(Pictogram::Laptop, lang.pick("Client", "客户端")),
            _ => NodeKind::new(Pictogram::Server, lang.pick("Replica", "副本")),
        }
    }
    fn name(_: &World<Pbft>, id: NodeId) -> String {
        if id == CLIENT { "C".to_owned() } else { format!("R{}", id.0) }
    }
    fn is_server(_: &World<Pbft>, id: NodeId) -> bool {
        id != CLIENT
    }
    /// All replicas are linked. Of the client's links, only the one to the first primary is drawn.
    fn is_linked(_: &World<Pbft>, a: NodeId, b: NodeId) -> bool {
        match (a, b) {
            (CLIENT, other) | (other, CLIENT) => other == R1,
            _ => true,
        }
    }
    fn side(world: &World<Pbft>, nodes: &[NodeId], lang: Lang) -> Option<String> {
        let count = nodes.iter().filter(|id| **id != CLIENT).count() as u32;
        let all = world.protocol().replicas;
        (count > 0).then(|| match count >= world.protocol().quorum() {
            true => say!(lang, "{count} of {all}: a quorum", "{count}/{all}：达到法定人数"),
            false => say!(lang, "{count} of {all}: no quorum", "{count}/{all}：不足法定人数"),
        })
    }
}

fn with_chip(id: &'static str, label: &'static str, value: Value) -> Fact {
    let (words, tint) = chip(value);
    Fact::new(id, label, vec![Piece::Chip(words, tint)])
}

pub fn facts(world: &World<Pbft>, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    facts.timer(world.slot(id).and_then(|slot| timer_arc(slot, &Timer::Timeout)));
    match client(world) {
        _ if id != CLIENT => replica_facts(world, id, lang, facts),
        Some(client) => client_facts(client, lang, facts),
        None => {}
    }
}

fn client_facts(client: &Client, lang: Lang, facts: &mut NodeFacts) {
    let label = lang.pick("result", "结果");
    let result = match client.result {
        Some(value) => with_chip("result", label, value),
        None => Fact::words("result", label, if client.has_asked { lang.pick("waits", "等待") } else { "–" }),
    };
    facts.show_as(label, result).inspect(|| {
        let replies = [Value::A, Value::B].map(|value| format!("{value:?}: {}", client.replies.count(value)));
        [memory_row(lang.pick("replies", "答复数"), replies.join(", "))]
    });
    if let Some(value) = client.result {
        let count = client.replies.count(value);
        let (words, tint) = chip(value);
        let count = if count == 1 {
            say!(lang, "1 reply", "1 个答复")
        } else {
            say!(lang, "{count} replies", "{count} 个答复")
        };
        facts.show(Fact::new("replies", "", vec![Piece::Words(count), Piece::Chip(words, tint)]));
    }
    if !client.has_asked {
        let requests = [Value::A, Value::B].map(chip).map(|(words, tint)| Piece::Chip(words, tint));
        facts.show(Fact::new("requests", lang.pick("has", "请求"), Vec::from(requests)));
    }
}

fn replica_facts(world: &World<Pbft>, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let pbft = world.protocol();
    let replica = replica(world, id);
    let is_primary = pbft.primary(replica.view) == id && !replica.is_changing();
    // The furthest stage that the replica has reached, and with which request.
    let (label, value) = match (replica.executed, replica.accepted, replica.prepared) {
        (Some(it), ..) => (lang.pick("executed", "已执行"), Some(it.value)),
        (_, Some(value), _) if replica.is_prepared() => (lang.pick("prepared", "已准备好"), Some(value)),
        (_, Some(value), _) if is_primary && !lies(world, id) => (lang.pick("proposed", "已提议"), Some(value)),
        (_, Some(value), _) => (lang.pick("accepted", "已接受"), Some(value)),
        (_, None, Some(proof)) => (lang.pick("has proof for", "有证明"), Some(proof.value)),
        (_, None, None) => (lang.pick("accepted", "已接受"), None),
    };
    let request = value.map_or(Fact::words("request", label, "–"), |value| with_chip("request", label, value));
    facts.inspect(|| [row_if(lang.pick("progress", "进度"), value.map(|it| format!("{label} {it:?}")), ON_DISK)]);
    // The votes that it is collecting. The proposal stands for the primary's prepare, so one prepare fewer is needed.
    let (vote_kind, count, needed) = match replica.accepted {
        Some(value) if replica.is_prepared() => {
            (lang.pick("commits", "提交票"), replica.commits.count(value), pbft.quorum())
        }
        _ if replica.is_changing() => {
            let view_changes = replica.changes.iter().filter(|it| it.view == replica.view).count();
            (lang.pick("votes", "票数"), view_changes as u32, pbft.quorum())
        }
        value => (lang.pick("prepares", "准备票"), value.map_or(0, |it| replica.prepares.count(it)), pbft.quorum() - 1),
    };
    let view_label =
        if replica.is_changing() { lang.pick("wants view", "要求视图") } else { lang.pick("view", "视图") };
    facts
        .role(if is_primary { lang.pick("primary", "主节点") } else { lang.pick("backup", "备份节点") })
        .crowned(is_primary)
        .tint(value.map_or(Tint::NEUTRAL, colour))
        .show_as(lang.pick("request", "请求"), request.on_disk())
        .show_as(lang.pick("view", "视图"), Fact::words("view", view_label, replica.view.to_string()).on_disk());
    let count = count.min(needed);
    // A liar shows its lie in place of its tally.
    let lie = short_lie(world.slots()[id.index()].lie, lang);
    facts.inspect(|| {
        let subject = if replica.is_changing() { lang.pick("new view", "新视图") } else { vote_kind };
        let tally = pbft.votes.then(|| format!("{subject} {count}/{needed}"));
        [row_if(lang.pick("tally", "计票"), lie.map(str::to_owned).or(tally), ON_DISK)]
    });
    if let Some(words) = lie {
        facts.show(Fact::new("votes", "", vec![Piece::Bad(words.to_owned())]));
        if is_primary && has_two_quorums(world, id) {
            facts.show(Fact::new("quorum", "", vec![Piece::Bad(say!(lang, "in both quorums", "同时属于两组"))]));
        }
    } else if pbft.votes {
        facts.show_as(
            vote_kind,
            Fact::words("votes", vote_kind, say!(lang, "{count} of {needed}", "{count}/{needed}")).on_disk(),
        );
        details(world, id, lang, facts);
    }
}

/// Whether two backups each form a quorum with the primary alone.
fn has_two_quorums(world: &World<Pbft>, primary: NodeId) -> bool {
    let pbft = world.protocol();
    pbft.quorum() == 2
        && pbft.replica_ids().filter(|id| *id != primary && replica(world, *id).is_prepared()).count() == 2
}

/// Further facts, which a plate has room for only when a story's card points at them.
fn details(world: &World<Pbft>, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let (pbft, replica) = (world.protocol(), replica(world, id));
    let (primary, quorum) = (pbft.primary(replica.view), pbft.quorum());
    if replica.is_prepared() {
        let needed = quorum - 1;
        let words = say!(lang, "{needed} of {needed}", "{needed}/{needed}");
        facts.show(Fact::words("prepares", lang.pick("prepares", "准备票"), words).on_disk());
    }
    // A primary shows the newest proof among the view changes that it received, or else its own.
    let received = required(&replica.changes).filter(|_| id == primary);
    let proof = match received.or(replica.prepared.map(|it| it.value)) {
        Some(value) => with_chip("proof", lang.pick("has proof for", "有证明"), value),
        None => Fact::words("proof", lang.pick("proof", "证明"), lang.pick("none", "无")),
    };
    // The proposal and a backup's own prepare are a quorum of two.
    let members = match quorum == 2 && id != primary && replica.is_prepared() {
        true => format!("R{}+R{}", primary.0, id.0),
        false => say!(lang, "any {quorum}", "{quorum} 个"),
    };
    facts.show(proof.on_disk()).show(Fact::words("quorum", lang.pick("quorum", "法定人数"), members));
    // Shown for an honest replica too: the others cannot tell that it is honest.
    facts.show(Fact::new("trust", "", vec![Piece::Bad(say!(lang, "may lie", "可能说谎"))]));
}
