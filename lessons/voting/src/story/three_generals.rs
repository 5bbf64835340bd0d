//! Why three generals are too few.
//!
//! G1 commands in three *battles* (runs of the algorithm), each with another traitor:
//! 1. G1 tells G2 to attack, and the others to retreat.
//! 2. G1 orders an attack, but G3 reports a retreat.
//! 3. G1 orders a retreat, but G2 reports an attack.
//!
//! Without G4's report, the first battle looks to G2 like the second, so he must attack. To G3 it looks like the third,
//! so he must retreat. Two loyal lieutenants then disagree.
//!
//! The story has four generals, and its replays repeat the acts with three, so no act names G4. On a lieutenant's
//! plate, the fact "order" is what G1 said, and "last" is G4's report.

use super::battles::{self, Battle, COMMANDER, G1, G2, G3, LIEUTENANT, battles, command, lied, order_attack};
use super::{Card, Script, decisions, delay};
use crate::byzantine::{all_decided, battle_on_stage, decided, part, view, words};
use crate::protocol::byzantine::lies::{OPPOSITE, SPLIT, Tell, lie_to};
use crate::protocol::byzantine::{Byzantine, Command, Order};
use crate::protocol::{Request, Voting};
use crate::{HONEST, Mode, Record, VotingLesson as This, World, lie_then, lies};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Latency, LinkChange, LinkTo, Micros, NodeFault, NodeId};
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::story::Pins;
use kit::session::{Params, Prediction, Seen};
use kit::{Question, ask, everybody_runs, given, track};

pub const SCRIPT: Script = Script::new(
    "three-generals",
    track!("Why three generals are too few", "为什么三位将军不够", ["mode" = "byzantine", "story" = "three-generals"]),
    CARDS,
    questions,
)
.playground(playground)
.demonstration_only()
.gives_away_tasks(&["three-generals"])
.recommends_tasks(&["two-traitors"]);

const CARDS: &[Card] = &[
    Card::new("viewpoint", everybody_runs)
        .pins(|seen| vec![seen.facts(&[G3, G2, fourth(seen)], "goal"), seen.fact(G1, "doubt"), seen.node(G2)]),
    Card::new("two-orders", lied::<COMMANDER>)
        .act(first_battle)
        .pins(|seen| vec![seen.fact(G1, "order"), to_g2(seen, G1), sent(seen, G1, |to| to != G2)]),
    Card::new("one-against-one", is_tied::<COMMANDER>).pins(tie_pins),
    Card::new("fourth-report", all_decided)
        .pins(|seen| vec![to_g2(seen, fourth(seen)), seen.node(G2), seen.nodes(&[G3, fourth(seen)])])
        .offer_replay(given!["generals" = 3, "variant" = "tie-keeps-own"], agreement),
    Card::new("other-traitor", lied::<LIEUTENANT>)
        .act(second_battle)
        .pins(|seen| vec![seen.fact(G1, "order"), seen.node(G3), to_g2(seen, G3)]),
    Card::new("same-view", is_tied::<LIEUTENANT>).pins(tie_pins),
    Card::new("must-attack", all_decided)
        .pins(|seen| vec![to_g2(seen, fourth(seen)), seen.node(G2), seen.fact(G2, "last")])
        .offer_replay(given!["generals" = 3], obedience),
    Card::new("third-traitor", |world, records| lies(world, G2) && lied::<LIEUTENANT>(world, records))
        .act(third_battle)
        .pins(|seen| vec![seen.fact(G1, "order"), seen.node(G2), sent(seen, G2, |to| to == G3)]),
    Card::new("must-retreat", all_decided)
        .pins(|seen| vec![seen.fact(G3, "order"), sent(seen, G2, |to| to == G3), seen.node(G3)]),
];

fn tie_pins(seen: &Seen<'_, Voting>) -> Pins {
    vec![seen.fact(G2, "order"), to_g2(seen, G3), seen.fact(G2, "last")]
}

fn fourth(seen: &Seen<'_, Voting>) -> NodeId {
    seen.world.ids().last().unwrap_or(G3)
}

/// A general's messages in the battle on the stage.
fn sent(seen: &Seen<'_, Voting>, from: NodeId, is_receiver: fn(NodeId) -> bool) -> Option<Subject> {
    let battle = battle_on_stage(seen.world).map(|(_, number)| number);
    seen.messages(|sent| {
        let number = Byzantine::message_of(sent.payload).map(|it| it.battle);
        number == battle && sent.from == from && is_receiver(sent.to)
    })
}

fn to_g2(seen: &Seen<'_, Voting>, from: NodeId) -> Option<Subject> {
    sent(seen, from, |to| to == G2)
}

fn agreement(world: &World, lang: Lang) -> String {
    let (Some(own), Some(orders)) = (decision(world, G2), decided(world)) else {
        return decisions(world, lang);
    };
    let action = words::order(own, lang);
    match orders.iter().all(|order| *order == own) {
        true => say!(lang, "the loyal all {action}", "忠诚的副官都{action}"),
        false => say!(lang, "the loyal disagree", "忠诚的副官行动不一"),
    }
}

fn obedience(world: &World, lang: Lang) -> String {
    let commanded = Byzantine::node(world, G1).and_then(|node| node.commanded);
    let (Some(own), Some((_, order))) = (decision(world, G2), commanded) else {
        return decisions(world, lang);
    };
    let action = words::order(own, lang);
    match order == own {
        true => say!(lang, "G2 obeys: {action}", "G2 服从命令：{action}"),
        false => say!(lang, "G2 disobeys: {action}", "G2 违抗命令：{action}"),
    }
}

/// Fixes the delays, so that G3's report reaches G2 before G4's. `None` once that is done.
fn fix_delays(world: &World) -> Option<Input> {
    let delay_max_us = Byzantine::of(world)?.delay_max.0;
    let [usual, short] = [2, 4].map(|divisor| Latency::Fixed(Micros(delay_max_us / divisor)));
    let network = world.network();
    if network.default_settings().latency != usual {
        return Some(Input::Link(LinkTo::All, LinkChange::Latency(usual)));
    }
    let faster = Input::Link(LinkTo::OneWay(G3, G2), LinkChange::Latency(short));
    (network.settings(G3, G2).latency != short).then_some(faster)
}

fn first_battle(world: &World) -> Option<Input> {
    let lie = lie_to(HONEST, G2, Tell::Attack);
    fix_delays(world).or_else(|| lie_then(world, G1, lie, |it| command(it, Order::Retreat)))
}

fn second_battle(world: &World) -> Option<Input> {
    if lies(world, G1) {
        return Some(Input::node(G1, NodeFault::Lie(HONEST)));
    }
    fix_delays(world).or_else(|| lie_then(world, G3, OPPOSITE, |it| command(it, Order::Attack)))
}

fn third_battle(world: &World) -> Option<Input> {
    if lies(world, G3) {
        return Some(Input::node(G3, NodeFault::Lie(HONEST)));
    }
    fix_delays(world).or_else(|| lie_then(world, G2, OPPOSITE, |it| command(it, Order::Retreat)))
}

/// Whether G2 has heard attack from G1 and retreat from G3, and still waits for G4. The traitor must be the
/// [`COMMANDER`] G1 or the [`LIEUTENANT`] G3, as the parameter says.
fn is_tied<const G1_LIES: bool>(world: &World, _: &[Record]) -> bool {
    let (Some(byzantine), Some((G1, battle))) = (Byzantine::of(world), part(world, G2)) else {
        return false;
    };
    let votes = view::votes(byzantine, &battle.heard, G1, G2);
    let tie = [Some(Order::Attack), Some(Order::Retreat), None];
    let traitor = if G1_LIES { G1 } else { G3 };
    let has_timed_out = false;
    lies(world, traitor) && votes == tie.map(|order| (order, has_timed_out))
}

fn decision(world: &World, id: NodeId) -> Option<Order> {
    let (_, battle) = part(world, id)?;
    battle.decided
}

// The options of both questions.
const ATTACKS: usize = 0;
const RETREATS: usize = 1;

fn questions(_: &Params) -> Vec<Prediction<Voting>> {
    let options = |_: &World| vec![Text::new("G2 attacks", "G2 进攻"), Text::new("G2 retreats", "G2 撤退")];
    let answer = |world: &World, _: &[Record]| {
        decision(world, G2).map(|order| if order == Order::Retreat { RETREATS } else { ATTACKS })
    };
    vec![
        Question::<Voting>::new("first-tie")
            .asked_when(is_tied::<COMMANDER>)
            .options(options)
            .answer(answer)
            .within(Micros::from_s(10))
            .or_undecided(),
        Question::<Voting>::new("second-tie")
            .asked_when(is_tied::<LIEUTENANT>)
            .options(options)
            .answer(answer)
            .within(Micros::from_s(10))
            .or_undecided(),
    ]
}

/// Among three generals one lie makes a tie. No rule for ties withstands all three traitors.
fn playground() -> Playground<Voting> {
    let tie = Safeguard::new(
        (
            Text::new("A tie means retreat", "平票算撤退"),
            given!["mode" = "byzantine", "story" = "three-generals", "generals" = 3],
        ),
        (Text::new("G1's order breaks ties", "平票以 G1 为准"), given!["variant" = "tie-keeps-own"]),
    );
    let scene = Text::new(
        "G1 commands; G2 and G3 compare his orders. The loyal must act alike, and obey a loyal commander. Try each traitor.",
        "G1 下令，G2 和 G3 互相转告。忠诚者必须行动一致，并服从忠诚的司令官。每个叛徒都试一试。",
    );
    let start = [WaitMs(1), Do(|_| Some(delay(LinkTo::All, 20))), WaitMs(9)];
    let commander = [
        Do(|_| Some(Input::node(G1, NodeFault::Lie(SPLIT)))),
        Do(|world| make_loyal(world, G3, G2)),
        Do(order_attack),
        WaitMs(45),
    ];
    let lieutenant = [
        Do(|_| Some(Input::node(G3, NodeFault::Lie(OPPOSITE)))),
        Do(|world| make_loyal(world, G1, G2)),
        Do(order_attack),
        WaitMs(45),
    ];
    let other_lieutenant = [
        Do(|_| Some(Input::node(G2, NodeFault::Lie(OPPOSITE)))),
        Do(|world| make_loyal(world, G1, G3)),
        Do(|_| Some(ask(G1, &Request::Byzantine(Command(Order::Retreat))))),
        WaitMs(45),
    ];
    Playground::new(tie, Micros::from_ms(45), outcome, explain)
        .asks(Text::new("Why are three generals too few for one traitor?", "为什么三位将军容忍不了一个叛徒？"))
        .start(scene, &start)
        .suggest(Text::new("Let G1 lie", "让 G1 说谎"), &commander)
        // A playground's first side must survive all suggested acts. G3's lie defeats it, so these are only offered.
        .offer(Text::new("Let G3 lie instead", "改让 G3 说谎"), &lieutenant)
        .offer(Text::new("Let G2 lie instead", "改让 G2 说谎"), &other_lieutenant)
}

/// Makes the last battle's traitor loyal: `other` if he lies, and otherwise `one`.
fn make_loyal(world: &World, one: NodeId, other: NodeId) -> Option<Input> {
    Some(Input::node(if lies(world, other) { other } else { one }, NodeFault::Lie(HONEST)))
}

/// The outcome of the latest battle, unless the rule for ties failed only in an earlier one.
fn outcome(played: &Played<Voting>, lang: Lang) -> Outcome {
    let latest = battles::outcome(played, lang);
    match battles(played).iter().find_map(|it| it.failure(lang)) {
        Some(failure) if latest.is_good != Some(false) => {
            Outcome::new(false, say!(lang, "earlier, {failure}", "此前 {failure}"))
        }
        _ => latest,
    }
}

/// Explains the latest battle as G2 sees it, or G3 if G2 is the traitor.
fn explain(played: &Played<Voting>, lang: Lang) -> Vec<Sentence> {
    let mut earlier = battles(played);
    let Some(battle) = earlier.pop() else {
        return Vec::new();
    };
    let id = if battle.has_lied(G2) { G3 } else { G2 };
    let (mut sentences, heard) = (vec![battle.opening(lang)], battle.heard(id));
    let is_tie = matches!(heard[..], [(_, one), (_, other)] if one != other);
    if let Some((record, order)) = battle.decision(id).filter(|_| is_tie) {
        let order = words::order(order, lang);
        let has_heard_same_before = earlier.iter().any(|it| it.heard(id) == heard && !it.has_lied(id));
        let words = match has_heard_same_before {
            false => say!(
                lang,
                "G{id} hears one word against another, and cannot tell who lies. His rule says: {order}.",
                "G{id} 听到两种说法，分不清谁在说谎，只好按规则{order}。"
            ),
            true => say!(
                lang,
                "G{id} hears exactly the same as in an earlier battle, so he does the same: {order}.",
                "G{id} 听到的与此前一场完全相同，所以做法也相同：{order}。"
            ),
        };
        sentences.push(Sentence::new(record, id, words));
    }
    if let Some((record, _)) = battle.end().filter(|_| is_tie) {
        let node = if battle.has_loyal_commander() { G1 } else { G3 };
        sentences.push(Sentence::new(record, node, conclusion(&battle, &earlier, lang)));
    }
    sentences
}

/// What a battle with a tie shows of the rule.
fn conclusion(battle: &Battle<'_>, earlier: &[Battle<'_>], lang: Lang) -> String {
    let has_failed = earlier.iter().any(|it| it.failure(lang).is_some());
    match battle.failure(lang) {
        Some(_) if battle.has_loyal_commander() => say!(
            lang,
            "That disobeys a loyal commander. In a tie, he must follow G1's order.",
            "这违抗了忠诚的司令官。平票时，他必须照 G1 的命令做。"
        ),
        Some(_) => say!(
            lang,
            "G3 obeys the opposite order. They need a fourth general to break the tie.",
            "G3 服从的却是相反的命令。要打破平票，还需要第四位将军。"
        ),
        None if battle.has_lied(G2) && battle.decision(G3).is_some_and(|(_, order)| order == Order::Retreat) => say!(
            lang,
            "He has to, since G1 is loyal. So attacking in every tie would fail too.",
            "G1 是忠诚的，他只能如此。所以平票就进攻同样行不通。"
        ),
        None if has_failed => say!(
            lang,
            "That works now, but the same rule failed in an earlier battle.",
            "这次做对了，但同一条规则在此前一场失败了。"
        ),
        None => say!(
            lang,
            "That works this time. Now try another traitor: does the rule still work?",
            "这次做对了。再换一个叛徒试试：这条规则还管用吗？"
        ),
    }
}
