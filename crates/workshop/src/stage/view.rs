//! Draws any student's program: its nodes as plates, and its messages as capsules. A server is drawn from its `Look`, a
//! snapshot of its variables and of what the program's optional `show()` returns.

use super::{Bench, assignment};
use crate::json::{self, cut, shown};
use crate::protocol::{Client, LEADER, Look, Message, Node, Note, Workshop, is_leader};
use core::cell::RefCell;
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::scene::{
    Capsule, Cell, Fact, Form, Glance, Glyph, NodeKind, Pictogram, Piece, Point, Shape, Spot, Tint, Zone, ring,
};
use kit::session::{NodeView, Params, Picture, Place};
use kit::{NOBODY, blank, placed, row};

/// With this many servers or more, they are drawn as dots.
const CROWD: u16 = 10;
/// Texts on a plate are cut to so many characters.
const NAME_CHARS: usize = 24;
const VALUE_CHARS: usize = 14;
const ROLE_CHARS: usize = 16;
const ANSWER_CHARS: usize = 20;
/// Texts on a capsule are cut to so many characters. A message's first field goes on a chip beside its type.
const TYPE_CHARS: usize = 20;
const TYPE_BESIDE_CHIP_CHARS: usize = 12;
const FIELD_NAME_CHARS: usize = 8;
const FIELD_VALUE_CHARS: usize = 9;
const REPLY_CHARS: usize = 10;
/// The most facts that a server gets from `show()`, or else from its variables.
const SHOWN_FACTS_MAX: usize = 3;
const VARIABLES_MAX: usize = 6;
/// The corners of the area that the ring of nodes fills, and the radius of a node.
const TOP_LEFT: Point = Point { x: 60.0, y: 50.0 };
const BOTTOM_RIGHT: Point = Point { x: 740.0, y: 570.0 };
const RADIUS: f64 = 40.0;
const CROWDED_RADIUS: f64 = 16.0;
const NAMES_MAX: usize = 2_000;

/// Interns a name, because the stage takes only `&'static str`. `NAMES_MAX` bounds the leak at 600 KB.
fn interned(name: &str) -> &'static str {
    thread_local! {
        static NAMES: RefCell<Vec<&'static str>> = const { RefCell::new(Vec::new()) };
    }
    NAMES.with_borrow_mut(|names| match names.iter().find(|known| **known == name) {
        Some(known) => *known,
        None if names.len() == NAMES_MAX => "…",
        None => {
            names.push(String::leak(name.to_owned()));
            names[names.len() - 1]
        }
    })
}

/// A colour from a hash of the word, so that equal words look alike.
fn tint(word: &str) -> Tint {
    Tint::cycle(word.bytes().fold(0u64, |sum, byte| (sum * 31 + u64::from(byte)) % 65_521) + 1)
}

fn client(world: &World<Workshop>, id: NodeId) -> Option<&Client> {
    match world.node(id)? {
        Node::Client(client) => Some(client),
        Node::Server(_) => None,
    }
}

fn look(world: &World<Workshop>, id: NodeId) -> &Look {
    world.slots()[id.index()].disk.stored.look()
}

fn client_facts(world: &World<Workshop>, id: NodeId, lang: Lang) -> Vec<Fact> {
    let workshop = world.protocol();
    if workshop.assignment.ops.is_empty() {
        // Without requests to make, the client only observes who leads.
        let leader_role = 0;
        let leader = world.player(leader_role).map_or(NOBODY.to_owned(), |id| workshop.name(id));
        return vec![Fact::words("leader", lang.pick("leader", "领导者"), leader)];
    }
    let fact = client(world, id).and_then(|client| match (&client.open, &client.last) {
        (Some((_, ask)), _) => Some(format!("{ask} → …")),
        (_, Some((ask, answer))) => Some(format!("{ask} → {}", shown(answer.as_deref().unwrap_or("?"), ANSWER_CHARS))),
        _ => None,
    });
    vec![Fact::words("request", "", fact.unwrap_or(NOBODY.to_owned()))]
}

/// What `show()` gives; without it, the node's variables.
fn server_facts(look: &Look) -> Vec<Fact> {
    let fact = |(name, value): &(String, String)| {
        let name = interned(&cut(name, NAME_CHARS));
        Fact::words(name, name, cut(value, VALUE_CHARS))
    };
    let mut facts: Vec<Fact> = look.facts.iter().take(SHOWN_FACTS_MAX).map(fact).collect();
    if !look.strip.is_empty() {
        let cell = |label: &String| Cell { label: label.clone(), tint: tint(label), solid: true };
        // The strip, a row of cells such as a log, takes the room of one fact.
        facts.truncate(SHOWN_FACTS_MAX - 1);
        facts.push(Fact::new("strip", "", vec![Piece::Cells(look.strip.iter().map(cell).collect(), 0)]));
    }
    if facts.is_empty() {
        let on_disk = look.disk.iter().map(|it| (it, true));
        let in_memory = look.memory.iter().filter(|(name, _)| name != "role");
        let all = on_disk.chain(in_memory.map(|it| (it, false)));
        // Values that can be read whole come first.
        let (short, long): (Vec<_>, Vec<_>) = all.partition(|((_, value), _)| value.len() <= VALUE_CHARS);
        for (variable, is_on_disk) in short.into_iter().chain(long).take(VARIABLES_MAX) {
            let mut fact = fact(variable);
            fact.durable = is_on_disk;
            facts.push(fact);
        }
    }
    facts
}

impl Picture for Bench {
    type Memo = ();

    fn places(params: &Params) -> Vec<Place> {
        let count = assignment(params).servers + assignment(params).clients;
        let points = ring(count, TOP_LEFT, BOTTOM_RIGHT);
        placed(points, if count > CROWD { CROWDED_RADIUS } else { RADIUS }).collect()
    }
    /// Clients are left of the servers on a laptop, and below them on a phone. Positions are fractions of the stage.
    fn zones(params: &Params, lang: Lang) -> Vec<Zone> {
        let (count, clients) = (assignment(params).servers, assignment(params).clients);
        let server_ids = (0..count).map(NodeId);
        let servers = match count {
            1 => Zone::of(Form::Line, server_ids)
                .on_laptop(Spot::on_stage().x(0.92).y(0.5).box_width_px(230.0).box_rows(3))
                .on_phone(Spot::on_stage().x(0.5).y(0.0).box_width_px(240.0).box_rows(3)),
            CROWD.. => Zone::of(Form::Ring, server_ids)
                .on_laptop(Spot::on_stage().x(0.27..=0.98).y(0.03..=0.98))
                .on_phone(Spot::on_stage().x(0.02..=0.98).y(0.03..=0.74))
                .captioned(lang.pick("Servers", "服务器")),
            5.. => Zone::of(Form::Ring, server_ids)
                .on_laptop(Spot::on_stage().x(0.27..=1.0).y(0.0..=1.0).box_width_px(156.0).box_rows(2))
                .on_phone(Spot::on_stage().x(0.0..=1.0).y(0.0..=0.68).box_width_px(122.0).box_rows(1)),
            _ => Zone::of(Form::Ring, server_ids)
                .on_laptop(Spot::on_stage().x(0.32..=1.0).y(0.0..=1.0).box_width_px(176.0).box_rows(3))
                .on_phone(Spot::on_stage().x(0.0..=1.0).y(0.0..=0.6).box_width_px(128.0).box_rows(2)),
        };
        let clients = Zone::of(Form::Line, (count..count + clients).map(NodeId))
            .on_laptop(Spot::on_stage().x(0.0).y(0.06..=0.94).box_width_px(132.0).box_rows(1))
            .on_phone(Spot::on_stage().x(0.0..=1.0).y(1.0).box_width_px(118.0).box_rows(1));
        vec![servers, clients]
    }

    fn kind(world: &World<Workshop>, id: NodeId, lang: Lang) -> NodeKind {
        match (Self::is_server(world, id), world.protocol().assignment.ops) {
            (true, _) => NodeKind::new(Pictogram::Server, lang.pick("Server", "服务器")),
            (_, []) => NodeKind::new(Pictogram::Eye, lang.pick("Observer", "观察者")),
            _ => NodeKind::new(Pictogram::Laptop, lang.pick("Client", "客户端")),
        }
    }
    fn facts(world: &World<Workshop>, id: NodeId, lang: Lang) -> Option<Vec<Fact>> {
        Some(match Self::is_server(world, id) {
            true if world.protocol().assignment.servers >= CROWD => Vec::new(),
            true => server_facts(look(world, id)),
            false => client_facts(world, id, lang),
        })
    }
    fn capsule(message: &Message, lang: Lang) -> Option<Capsule> {
        Some(match message {
            Message::Peer(kind, fields) => match json::fields(fields).first().filter(|it| it.0 != "type") {
                Some((name, value)) => {
                    let chip = format!("{} {}", cut(name, FIELD_NAME_CHARS), shown(value, FIELD_VALUE_CHARS));
                    Capsule::new(cut(kind, TYPE_BESIDE_CHIP_CHARS)).carrying(chip, tint(kind))
                }
                None => Capsule::new(cut(kind, TYPE_CHARS)),
            },
            Message::Ask(number, ask) => {
                Capsule::new(ask.to_string()).carrying(format!("#{number}"), Tint::cycle((*number).into()))
            }
            Message::Answer(number, value) => {
                let words = match &**value {
                    "null" => say!(lang, "reply", "回答"),
                    value => say!(lang, "reply {}", "回答 {}", shown(value, REPLY_CHARS)),
                };
                Capsule::new(words).carrying(format!("#{number}"), Tint::cycle((*number).into()))
            }
        })
    }
    fn moment(note: &Note, lang: Lang) -> Option<&'static str> {
        match note {
            Note::Role(role) if is_leader(role) => Some(LEADER),
            Note::Failed(_) => Some(lang.pick("error", "出错")),
            _ => None,
        }
    }
    fn name(world: &World<Workshop>, id: NodeId) -> String {
        world.protocol().name(id)
    }
    fn is_server(world: &World<Workshop>, id: NodeId) -> bool {
        world.protocol().is_server(id)
    }
    fn is_linked(world: &World<Workshop>, a: NodeId, b: NodeId) -> bool {
        let servers = world.protocol().assignment.servers;
        let is_server = |id: NodeId| id.0 < servers;
        // Links to clients are drawn only for a single server.
        match servers {
            1 => is_server(a) || is_server(b),
            _ => servers < CROWD && is_server(a) && is_server(b),
        }
    }
    fn glance(world: &World<Workshop>, id: NodeId, lang: Lang) -> Glance {
        let Some(Node::Server(server)) = world.node(id) else {
            return blank(if Self::is_server(world, id) { Shape::Circle } else { Shape::Square });
        };
        let has_plate = world.protocol().assignment.servers < CROWD;
        let role_from_show = has_plate.then(|| look(world, id).role.as_ref()).flatten();
        let role = match server.has_failed {
            true => lang.pick("error", "出错"),
            false => role_from_show.unwrap_or(&server.role),
        };
        Glance {
            role: cut(role, ROLE_CHARS),
            crowned: is_leader(&server.role),
            tint: if role.is_empty() { Tint::NEUTRAL } else { tint(role) },
            ..blank(Shape::Circle)
        }
    }
    fn inspect(world: &World<Workshop>, id: NodeId, lang: Lang) -> NodeView {
        let (look, name, is_up) = (look(world, id), Self::name(world, id), world.node(id).is_some());
        let on_disk = look.disk.iter().map(|it| (it, "disk."));
        let in_memory = look.memory.iter().map(|it| (it, "node."));
        let in_memory = in_memory.chain(look.globals.iter().map(|it| (it, "")));
        let variable = |((name, value), prefix): (&(String, String), &str)| {
            row(interned(&format!("{prefix}{name}")), value, prefix == "disk.")
        };
        let all = on_disk.chain(in_memory.filter(|_| is_up));
        let mut rows: Vec<_> = all.map(variable).collect();
        let durable = false;
        if let Some(error) = look.error.as_ref().filter(|_| is_up) {
            rows.push(row("show()", error.words(&name, world.protocol().program.source()).get(lang), durable));
        }
        if let Some((number, ask)) = client(world, id).and_then(|client| client.open) {
            rows.push(row("request", format!("#{number}: {ask}"), durable));
        }
        let role = if is_up { Self::glance(world, id, lang).role } else { kit::down(lang).to_owned() };
        NodeView { name, role, rows }
    }
    fn glyph(message: &Message) -> Glyph {
        match message {
            Message::Peer(kind, _) => Glyph {
                letters: interned(&cut(kind, 60).chars().take(2).collect::<String>()),
                shape: Shape::Circle,
                tint: tint(kind),
            },
            Message::Ask(..) => Glyph { letters: "?", shape: Shape::Square, tint: Tint::NEUTRAL },
            Message::Answer(..) => Glyph { letters: "!", shape: Shape::Square, tint: Tint::NEUTRAL },
        }
    }
}
