//! The layout of the modules, voters and client, and the facts on their plates.
//!
//! The client sends an *input* to the modules. Each sends its square, the *answer*, to the voters. A voter sends the
//! majority's answer, its *output*, to the client. In the layout, `x` and `y` are fractions of the stage.

use super::super::{Mode, ModePlates, ModeWording, PENDING, RIGHT, WRONG, World, lies};
use super::view::{computed, is_right};
use crate::protocol;
use crate::protocol::majority::{Client, Input, Majority, Message, Node, Output, Timer, Variant, Voter};
use engine::i18n::{Lang, say};
use engine::sim::NodeId;
use kit::scene::{Cell, Fact, Form, NodeKind, Pictogram, Piece, Spot, Tint, Zone};
use kit::session::NodeFacts;
use kit::{NOBODY, timer_arc};

impl ModePlates for Majority {
    /// Inputs go up, answers down and outputs to the left, so their arrows stay apart.
    fn zones(&self) -> Vec<Zone> {
        let (form, inset, phone_bottom_y) = match self.modules {
            ..=3 => (Form::Line, 0.1, 0.0),
            _ => (Form::Grid, 0.0, 0.3),
        };
        let modules = Zone::of(form, self.module_ids())
            .on_laptop(Spot::on_stage().x(inset..=1.0 - inset).y(0.0).box_width_px(200.0).box_rows(2))
            .on_phone(Spot::on_stage().x(0.0..=1.0).y(0.0..=phone_bottom_y).box_width_px(114.0).box_rows(2));
        let (voters_on_laptop, voters_on_phone) = match self.voters {
            1 => (
                Spot::on_stage().x(1.0).y(1.0).box_width_px(250.0).box_rows(3).large(),
                Spot::on_stage().x(1.0).y(1.0).box_width_px(156.0).box_rows(3),
            ),
            _ => (
                Spot::on_stage().x(0.45..=1.0).y(1.0..=0.45).box_width_px(190.0).box_rows(3),
                Spot::on_stage().x(1.0).y(0.52..=1.0).box_width_px(156.0).box_rows(1),
            ),
        };
        vec![
            modules,
            Zone::of(Form::Line, self.voter_ids()).on_laptop(voters_on_laptop).on_phone(voters_on_phone),
            Zone::of(Form::Line, [self.client_id()])
                .on_laptop(Spot::on_stage().x(0.0).y(1.0).box_width_px(220.0).box_rows(2))
                .on_phone(Spot::on_stage().x(0.0).y(1.0).box_width_px(130.0).box_rows(2)),
        ]
    }
    fn kind(&self, id: NodeId, lang: Lang) -> NodeKind {
        let (pictogram, en, zh) = match id {
            _ if self.is_module(id) => (Pictogram::Processor, "Module", "模块"),
            _ if id == self.client_id() => (Pictogram::Laptop, "Client", "客户端"),
            _ => (Pictogram::Ballot, "Voter", "表决器"),
        };
        NodeKind::new(pictogram, lang.pick(en, zh))
    }
    fn facts(&self, world: &World, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
        // Inputs are numbered by `round`. State from an earlier round is hidden, or it would look like the new result.
        let round = world.slot(self.client_id());
        let round = round.map_or(0, |slot| slot.disk.majority.rounds);
        let timer = |timer| timer_arc(world.slot(id)?, &protocol::Timer::Majority(timer));
        match Self::node(world, id) {
            Some(Node::Module { .. }) => module_facts(world, id, round, lang, facts),
            Some(Node::Voter(state)) => {
                let mut idle = Voter::default();
                if self.variants.has(Variant::InputUnchecked) {
                    idle.answers.clone_from(&state.answers);
                }
                let state = if state.round >= round { state } else { &idle };
                facts.timer(timer(Timer::Deadline));
                voter_facts(self, world, id, state, lang, facts);
            }
            Some(Node::Client(state)) => {
                client_facts(world, state, round, lang, facts.timer(timer(Timer::GiveUp)));
            }
            None => {}
        }
        // The voters' ids follow those of the modules.
        let is_only_voter = self.voters == 1 && id.0 == self.modules;
        if is_only_voter && lies(world, id) {
            let role = lang.pick("no one checks it", "单点故障");
            facts.role(role).tint(WRONG);
        }
    }
}

/// The colour of a value, the same on messages and plates. A message does not say which input it answers, so only a
/// value that is not a square gets the colour for wrong. Squares take turns among three colours that pass no verdict.
pub fn tint(value: u32) -> Tint {
    const SQUARE_TINTS: [Tint; 3] = [Tint(1), Tint(2), Tint(4)];
    let root = value.isqrt();
    if root * root == value { SQUARE_TINTS[root as usize % SQUARE_TINTS.len()] } else { WRONG }
}

fn verdict_tint(right: bool) -> Tint {
    if right { RIGHT } else { WRONG }
}

fn chip(value: u32) -> Piece {
    Piece::Chip(value.to_string(), tint(value))
}

fn nothing() -> Vec<Piece> {
    vec![Piece::Words(NOBODY.to_owned())]
}

fn marked_output(output: Output, right: bool, lang: Lang) -> Vec<Piece> {
    match output {
        Output::Value(value) if right => {
            vec![chip(value), Piece::Good(say!(lang, "right", "正确"))]
        }
        Output::Value(value) => vec![chip(value), Piece::Bad(say!(lang, "wrong", "错误"))],
        Output::NoMajority => vec![Piece::Bad(Majority::reply(&output, lang))],
    }
}

fn module_facts(world: &World, id: NodeId, round: u64, lang: Lang, facts: &mut NodeFacts) {
    let last = computed(world, id).filter(|last| last.round >= round);
    let input = last.map_or("x²".to_owned(), |last| format!("{}²", last.input.0));
    let answer = last.map(|last| {
        let right = last.answer.is_some_and(|value| is_right(last.input, value));
        facts.tint(verdict_tint(right));
        match last.answer {
            Some(value) => marked_output(Output::Value(value), right, lang),
            None => vec![Piece::Bad(say!(lang, "silent", "无声"))],
        }
    });
    facts.show(Fact::words("input", lang.pick("computes", "计算"), input));
    facts.show(Fact::new("answer", "", answer.unwrap_or_default()));
}

/// The input of a round, as the modules remember it.
fn input_of(world: &World, round: u64) -> Option<Input> {
    let last = |id| computed(world, id).filter(|last| last.round == round);
    Some(world.ids().find_map(last)?.input)
}

/// The output that a voter sent in a round. A faulty voter does not store that, so it is read from the message in
/// flight, or from the client.
fn sent_output(majority: &Majority, world: &World, id: NodeId, round: u64) -> Option<Output> {
    let flights = world.in_flight().values().filter(|flight| flight.from == id);
    let mut outputs = flights.filter_map(|flight| match Majority::message_of(&flight.payload)? {
        Message::Output { round: output_round, output } if *output_round == round => Some(*output),
        _ => None,
    });
    outputs.next().or_else(|| {
        let Node::Client(client) = Majority::node(world, majority.client_id())? else {
            return None;
        };
        let is_from_this_voter = majority.voters == 1 && client.waiting.is_none();
        let (output, _is_right) = client.last?;
        is_from_this_voter.then_some(output)
    })
}

fn voter_facts(majority: &Majority, world: &World, id: NodeId, state: &Voter, lang: Lang, facts: &mut NodeFacts) {
    if let (Some(output), Some(input)) = (state.output, input_of(world, state.round)) {
        facts.tint(verdict_tint(matches!(output, Output::Value(value) if is_right(input, value))));
    }
    // A voter that keeps old answers replaces them module by module, so it matters whose each is.
    let keeps_answers = majority.variants.has(Variant::InputUnchecked);
    let cells = state.answers.iter().map(|(module, value)| {
        let label = if keeps_answers { format!("M{}: {value}", module.0 + 1) } else { value.to_string() };
        Cell { label, tint: tint(*value), solid: false }
    });
    let cells_left_out = 0;
    let answers = match state.answers.is_empty() {
        true => nothing(),
        false => vec![Piece::Cells(cells.collect(), cells_left_out)],
    };
    let of_all = |count| say!(lang, "{count} of {}", "{count}/{}", majority.modules);
    let (label, votes) = match state.output {
        Some(Output::Value(value)) => {
            let same = state.answers.iter().filter(|(_, other)| *other == value).count();
            // A broken voter settles for less than a majority.
            let piece = if same * 2 > usize::from(majority.modules) { Piece::Good } else { Piece::Bad };
            let votes = vec![chip(value), piece(of_all(same))];
            (lang.pick("agree", "一致"), votes)
        }
        _ => {
            let votes = vec![Piece::Words(of_all(majority.threshold().into()))];
            (lang.pick("must agree", "需要一致"), votes)
        }
    };
    // A lost output leaves no trace, but a sound voter has sent what it decided.
    let is_sound = majority.voter_fault_ppm == 0 && !lies(world, id);
    let decided = state.output;
    let sent = sent_output(majority, world, id, state.round).or(decided.filter(|_| is_sound));
    let output = sent.map(|sent| match sent {
        Output::Value(value) if decided == Some(sent) => vec![chip(value)],
        // The voter found no majority, or sent something other than it decided.
        _ => {
            let right = false;
            marked_output(sent, right, lang)
        }
    });
    let is_silent = world.slot(id).is_some_and(|slot| slot.lie == protocol::majority::lies::SILENT);
    let output = output.unwrap_or_else(|| match decided {
        Some(_) if !is_silent => vec![Piece::Words(say!(lang, "unknown", "未知"))],
        _ => nothing(),
    });
    let answers_label = if keeps_answers { lang.pick("keeps", "保留") } else { lang.pick("counted", "计入") };
    facts.show(Fact::new("answers", answers_label, answers));
    facts.show(Fact::new("majority", label, votes));
    facts.show(Fact::new("output", lang.pick("output", "输出"), output));
}

fn client_facts(world: &World, client: &Client, round: u64, lang: Lang, facts: &mut NodeFacts) {
    let (input, result, tint) = match (&client.waiting, client.last) {
        (Some(waiting), _) => (Some(waiting.input), vec![Piece::Words(say!(lang, "waiting", "等待中"))], PENDING),
        (None, Some((output, right))) => {
            (input_of(world, round), marked_output(output, right, lang), verdict_tint(right))
        }
        (None, None) => (None, nothing(), Tint::NEUTRAL),
    };
    let input = input.map_or(NOBODY.to_owned(), |input| format!("{}²", input.0));
    facts.tint(tint).show(Fact::words("input", lang.pick("asks for", "请求"), input));
    facts.show(Fact::new("result", lang.pick("result", "结果"), result));
}
