//! Four generals agree, whether a lieutenant lies or the commander.
//!
//! The story has three *battles*, which are runs of the algorithm. Nobody lies in the first, the last lieutenant relays
//! the opposite order in the second, and the commander G1 gives different orders in the third.

use super::battles::{COMMANDER, G1, G2, G3, LIEUTENANT, battles, command, lied, order_attack, outcome};
use super::{Card, Script, decisions, delay};
use crate::byzantine::{all_decided, battle_on_stage, decided, words};
use crate::protocol::Voting;
use crate::protocol::byzantine::lies::{OPPOSITE, SPLIT};
use crate::protocol::byzantine::{Byzantine, Note, Order};
use crate::{HONEST, Mode, Record, VotingLesson as This, World, lie_then, lies};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, LinkTo, Micros, NodeFault, NodeId, What};
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction, Seen};
use kit::{Question, everybody_runs, given, track};

pub const SCRIPT: Script = Script::new(
    "generals",
    track!("Byzantine: agree despite liars", "拜占庭：有人说谎也能达成一致", ["mode" = "byzantine", "story" = "usual"]),
    CARDS,
    questions,
)
.playground(playground);

const CARDS: &[Card] = &[
    Card::new("generals", everybody_runs).pins(|seen| {
        vec![Some(Subject::Nodes(generals(seen))), seen.facts(&loyal(seen), "goal"), seen.fact(G1, "doubt")]
    }),
    Card::new("order", commanded).act(attack).pins(|seen| vec![orders(seen), lieutenants(seen)]),
    Card::new("relay", relayed).pins(|seen| {
        let (leader, mut reporters) = (commander(seen), generals(seen));
        reporters.retain(|id| *id != leader && sent(seen, &|from| from == *id).is_some());
        vec![seen.facts(&reporters, "order"), sent(seen, &|id| id != leader)]
    }),
    Card::new("agreed", all_decided)
        .pins(|seen| vec![Some(Subject::Nodes(loyal(seen))), lieutenants(seen), given_order(seen)]),
    Card::new("lieutenant", lied::<LIEUTENANT>).act(lieutenant_lies).pins(|seen| {
        // The card is reached at the lie, so the latest note of any kind is the liar's.
        let liar = seen.noted(|_| true).unwrap_or(commander(seen));
        vec![seen.fact(liar, "order"), false_reports(seen), lieutenants(seen)]
    }),
    Card::new("outvoted-lie", all_decided).pins(|seen| vec![false_reports(seen), lieutenants(seen), given_order(seen)]),
    Card::new("commander", lied::<COMMANDER>)
        .act(commander_lies)
        .pins(|seen| vec![given_order(seen), orders(seen), seen.facts(&loyal(seen), "goal")]),
    Card::new("same", all_decided)
        .pins(|seen| {
            // Reversed, so that this pin does not crowd the first lieutenant's plate, which has the other two.
            let last_first = loyal(seen).into_iter().rev().collect();
            vec![
                seen.facts(&loyal(seen), "order"),
                lieutenants(seen),
                seen.once_card_reached(Subject::Nodes(last_first)),
            ]
        })
        .offer_replay(given!["m" = 0], decisions),
];

fn generals(seen: &Seen<'_, Voting>) -> Vec<NodeId> {
    Byzantine::of(seen.world).map_or_else(Vec::new, |it| it.general_ids().collect())
}

fn commander(seen: &Seen<'_, Voting>) -> NodeId {
    battle_on_stage(seen.world).map_or(G1, |(id, _)| id)
}

fn loyal(seen: &Seen<'_, Voting>) -> Vec<NodeId> {
    let leader = commander(seen);
    generals(seen).into_iter().filter(|id| *id != leader && !lies(seen.world, *id)).collect()
}

fn lieutenants(seen: &Seen<'_, Voting>) -> Option<Subject> {
    seen.nodes(&loyal(seen))
}

fn given_order(seen: &Seen<'_, Voting>) -> Option<Subject> {
    seen.fact(commander(seen), "order")
}

/// The messages of the battle on the stage whose sender passes the test.
fn sent(seen: &Seen<'_, Voting>, is_sender: &dyn Fn(NodeId) -> bool) -> Option<Subject> {
    let battle = battle_on_stage(seen.world).map_or(0, |(_, number)| number);
    seen.messages(|sent| {
        is_sender(sent.from) && Byzantine::message_of(sent.payload).is_some_and(|it| it.battle == battle)
    })
}

fn orders(seen: &Seen<'_, Voting>) -> Option<Subject> {
    let leader = commander(seen);
    sent(seen, &|id| id == leader)
}

fn false_reports(seen: &Seen<'_, Voting>) -> Option<Subject> {
    let leader = commander(seen);
    sent(seen, &|id| id != leader && lies(seen.world, id))
}

fn attack(world: &World) -> Option<Input> {
    command(world, Order::Attack)
}

fn traitor(world: &World) -> Option<NodeId> {
    Byzantine::of(world)?.general_ids().last()
}

fn commanded(_: &World, records: &[Record]) -> bool {
    Byzantine::noted(records, |note| matches!(note, Note::Commanded { .. }))
}

/// Whether a lieutenant passes an order on. Its path then names more senders than the commander.
fn relayed(_: &World, records: &[Record]) -> bool {
    records.iter().any(|record| match &record.what {
        What::Sent { payload, .. } => Byzantine::message_of(payload).is_some_and(|message| message.path.len() > 1),
        _ => false,
    })
}

/// Makes the last lieutenant a traitor. Once he is one, the commander orders an attack.
fn lieutenant_lies(world: &World) -> Option<Input> {
    lie_then(world, traitor(world)?, OPPOSITE, attack)
}

/// Makes the commander the only traitor. Once he is, he gives his orders.
fn commander_lies(world: &World) -> Option<Input> {
    match traitor(world)? {
        id if lies(world, id) => Some(Input::node(id, NodeFault::Lie(HONEST))),
        _ => lie_then(world, G1, SPLIT, attack),
    }
}

fn questions(_: &Params) -> Vec<Prediction<Voting>> {
    vec![
        Question::<Voting>::new("lying-lieutenant")
            .asked_when(lied::<LIEUTENANT>)
            .options(outcomes)
            .answer(actual_outcome)
            .within(Micros::from_s(10))
            .or_undecided(),
        Question::<Voting>::new("lying-commander")
            .asked_when(lied::<COMMANDER>)
            .options(outcomes)
            .answer(actual_outcome)
            .within(Micros::from_s(10))
            .or_undecided(),
    ]
}

// The indexes of `outcomes`.
const ALL_ATTACK: usize = 0;
const ALL_RETREAT: usize = 1;
const DIVIDED: usize = 2;

/// The possible outcomes for the loyal lieutenants.
fn outcomes(_: &World) -> Vec<Text> {
    vec![
        Text::new("all of them attack", "都进攻"),
        Text::new("all of them retreat", "都撤退"),
        Text::new("some attack, some retreat", "有的进攻，有的撤退"),
    ]
}

/// The option in [`outcomes`] that matches their decisions.
fn actual_outcome(world: &World, records: &[Record]) -> Option<usize> {
    if !all_decided(world, records) {
        return None;
    }
    let orders = decided(world)?;
    let attack = orders.iter().filter(|order| **order == Order::Attack);
    Some(match attack.count() {
        0 => ALL_RETREAT,
        some if some == orders.len() => ALL_ATTACK,
        _ => DIVIDED,
    })
}

/// The commander lies to three lieutenants, who compare their orders or just obey.
fn playground() -> Playground<Voting> {
    let reports = Safeguard::new(
        (Text::new("Orders compared", "副官互相转告"), given!["mode" = "byzantine"]),
        (Text::new("Blind obedience", "副官直接服从"), given!["variant" = "one-round-short"]),
    );
    let scene = Text::new(
        "G1 commands three lieutenants, who must all attack or all retreat. Comparing orders means reporting them to each other and following the majority.",
        "G1 指挥三位副官，三人必须同进同退。若互相转告命令，每人就按多数行动。",
    );
    let start = [WaitMs(1), Do(|_| Some(delay(LinkTo::All, 20))), WaitMs(9)];
    let lie = Do(|_| Some(Input::node(G1, NodeFault::Lie(SPLIT))));
    Playground::new(reports, Micros::from_ms(45), outcome, explain)
        .asks(Text::new("Can a lying commander divide his lieutenants?", "说谎的司令官能分裂副官吗？"))
        .start(scene, &start)
        .suggest(Text::new("Make G1 a traitor", "让 G1 叛变"), &[lie, WaitMs(5)])
        .suggest(Text::new("Let G1 give orders", "让 G1 下令"), &[Do(order_attack), WaitMs(45)])
}

/// Explains the latest battle from the view of G3, whose order differs from the others' if G1 lies. Before any
/// battle, announces the traitor.
fn explain(played: &Played<Voting>, lang: Lang) -> Vec<Sentence> {
    let Some(battle) = battles(played).pop() else {
        let lie = played.records.iter().find(|it| matches!(it.what, What::Input { .. }));
        let words = say!(
            lang,
            "From now on G1 gives conflicting orders. The others do not know that.",
            "从现在起 G1 会下达互相矛盾的命令，而其他人并不知情。"
        );
        return Vec::from_iter(lie.map(|record| Sentence::new(*record, G1, words)));
    };
    let mut sentences = vec![battle.opening(lang)];
    let [attack, retreat] = [Order::Attack, Order::Retreat].map(|order| battle.votes(G3, order));
    if let Some((record, order)) = battle.decision(G3) {
        let order = words::order(order, lang);
        let orders_heard = attack + retreat;
        let words = match orders_heard {
            1 => say!(
                lang,
                "G3 does not learn what the others were told, and obeys his own order: {order}.",
                "G3 不知道别人收到了什么，只管服从自己的命令：{order}。"
            ),
            _ => say!(
                lang,
                "G3 counts his order and the others' reports: {attack} for attack, {retreat} for retreat.",
                "G3 统计自己的命令和别人的转告：{attack} 票进攻，{retreat} 票撤退。"
            ),
        };
        sentences.push(Sentence::new(record, G3, words));
    }
    if let Some((record, order)) = battle.end() {
        let order = words::order(order, lang);
        let words = if battle.failure(lang).is_some() {
            say!(
                lang,
                "The others obey theirs too, so one traitor has divided the loyal lieutenants.",
                "别人也各自服从，于是一个叛徒就分裂了忠诚的副官。"
            )
        } else if battle.has_loyal_commander() {
            say!(lang, "Nobody lied in this battle, so all {order}.", "这场战斗中没有人说谎，所以全体{order}。")
        } else {
            say!(
                lang,
                "The others count the same orders, so all {order}, without knowing who lied.",
                "别人统计的也是这组命令，所以全体{order}，而不必知道谁说了谎。"
            )
        };
        sentences.push(Sentence::new(record, G2, words));
    }
    sentences
}
