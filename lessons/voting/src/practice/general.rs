//! `voting/general`: a lieutenant of OM(1) decides.
//!
//! OM(1) is the Byzantine generals' algorithm with one round of relaying. A message's *path* lists the generals that it
//! has passed through, from the commander to its sender.

use crate::Mode;
use crate::byzantine::view::tint;
use crate::byzantine::words;
use crate::protocol::Voting;
use crate::protocol::byzantine::{Byzantine, Note, Order, Path};
use engine::i18n::{Lang, Text, say};
use kit::joined;
use practice::{Answer, Case, Explanation, Field, Form, Kind, Outcome, Prompt, Value, View, WrongRule};
use serde::Serialize;

const ATTACK: &str = "attack";
const RETREAT: &str = "retreat";

#[derive(Serialize)]
pub struct General {
    commander: Report,
    relayed: Vec<Report>,
    /// `None` when a round's time is up.
    arriving: Option<Report>,
}

#[derive(Serialize)]
struct Report {
    from: String,
    /// `None` if nothing came in time.
    order: Option<Order>,
}

impl Report {
    fn value(&self, lang: Lang) -> Value {
        match self.order {
            Some(order) => Value::chip(words::order(order, lang), tint(order)),
            None => Value::words(lang.pick("missing", "未收到")),
        }
    }
}

impl Kind for General {
    type P = Voting;
    const ID: &str = "general";
    const TITLE: &Text = &Text::new("A lieutenant's decision", "副官的决定");
    const FORM: Form = Form::Do;
    const CASES: &[Case] = &[
        Case::new("confirmed", "The majority confirms your order", "多数与你收到的命令一致"),
        Case::new("outvoted", "The majority contradicts your order", "多数与你收到的命令相反"),
        Case::new("tie", "Neither order has a majority", "两种命令都不占多数").answered(RETREAT),
        Case::new("missing", "A message is missing", "有消息没有到达"),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "Take the majority of the order that the commander sent you and those that the other lieutenants relay. Each counts once, and a missing message counts as retreat. If there is no majority, retreat.",
            "把司令官发给你的命令和其他副官转告的命令放在一起取多数。每条各算一票，缺少的消息按撤退计。没有多数就撤退。",
        )
    }

    fn given(view: &View<'_, Voting>) -> Option<Self> {
        let Voting::Byzantine(protocol) = view.protocol else { return None };
        let node = Byzantine::node_of(view.node?).filter(|it| protocol.m == 1 && it.battles.len() == 1)?;
        let commander = node.last?;
        let battle = node.battles.get(&commander).filter(|it| it.decided.is_none())?;
        let arriving = view.message().and_then(|(_, message)| Byzantine::message_of(message));
        let sender = arriving.map(|it| it.path.last());
        // A question begins with a relayed report or a timeout, not with the order itself.
        if sender == Some(commander) {
            return None;
        }
        let report = |path: Path| Report {
            from: view.name(path.last()),
            order: battle.heard.get(path).filter(|it| !it.missing).map(|it| it.order),
        };
        let direct = Path::of(commander);
        let others = protocol.general_ids().filter(|id| *id != commander && *id != view.me && Some(*id) != sender);
        let given = Self {
            commander: report(direct),
            relayed: others.filter_map(|id| direct.then(id)).map(report).collect(),
            arriving: arriving.map(|it| Report { from: view.name(it.path.last()), order: Some(it.order) }),
        };
        let is_contested = given.votes_for(Order::Attack) > 0 && given.votes_for(Order::Retreat) > 0;
        is_contested.then_some(given)
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let commander = &self.commander.from;
        let question = say!(
            lang,
            "You are loyal and follow OM(1), with one round of relaying. {commander} is the commander, and the default order is retreat. What do you decide?",
            "你是忠诚的，执行 OM(1)，即只转告一轮。{commander} 是司令官，默认命令是撤退。你如何决定？"
        );
        let prompt = match &self.arriving {
            Some(report) => {
                let situation =
                    say!(lang, "The last report arrives, from {}.", "最后一条转告到了，来自 {}。", report.from);
                let label = say!(lang, "{commander} said", "{commander} 说");
                Prompt::new(situation, question).event(Field::new("arriving", &label, [report.value(lang)]))
            }
            None => Prompt::new(lang.pick("The time for messages is up.", "等待消息的时间到了。"), question),
        };
        let told = say!(lang, "order from {commander}", "{commander} 的命令");
        let relayed = self.relayed.iter().map(|it| it.value(lang).captioned(&it.from));
        prompt
            .role(lang.pick("lieutenant", "副官"))
            .state(Field::new("order", &told, [self.commander.value(lang)]))
            .state(Field::new("relayed", lang.pick("relayed", "他人转告"), relayed))
            .option(ATTACK, lang.pick("Attack", "进攻"))
            .option(RETREAT, lang.pick("Retreat", "撤退"))
            .ordered()
    }

    fn answer(&self, outcome: &Outcome<'_, Voting>) -> Option<Answer> {
        let Note::Decided { order, .. } = Byzantine::note_of(outcome.notes.last()?)? else { return None };
        Some(Answer::one(if *order == Order::Attack { ATTACK } else { RETREAT }))
    }

    fn wrong_rules(&self, _: &Answer) -> Vec<WrongRule> {
        let heard = |order| self.reports().filter(|it| it.order == Some(order)).count();
        vec![WrongRule::new(
            "leave a missing message out",
            if heard(Order::Attack) > heard(Order::Retreat) { ATTACK } else { RETREAT },
        )]
    }

    fn explain(&self, answer: &Answer, lang: Lang) -> Explanation {
        let commander = &self.commander.from;
        let (attack, retreat) = (self.votes_for(Order::Attack), self.votes_for(Order::Retreat));
        let decided = if answer.has(ATTACK) { Order::Attack } else { Order::Retreat };
        let (case, verdict) = match self.commander.order {
            _ if attack == retreat => (
                "tie",
                say!(
                    lang,
                    "In a tie, every loyal lieutenant takes the same default, retreat, whatever the commander said.",
                    "平票时，无论司令官说了什么，每位忠诚的副官都采用同一个默认命令：撤退。"
                ),
            ),
            Some(order) if order != decided => (
                "outvoted",
                say!(
                    lang,
                    "You follow the majority. The commander may be a traitor, so the order that you got is just one vote.",
                    "你服从多数。司令官也可能是叛徒，所以你直接收到的命令只算一票。"
                ),
            ),
            _ => (
                "confirmed",
                say!(lang, "A majority is enough, so you {}.", "过半即可，所以你{}。", words::order(decided, lang)),
            ),
        };
        let silent = Vec::from_iter(self.reports().filter(|it| it.order.is_none()).map(|it| it.from.clone()));
        let explanation = match silent.is_empty() {
            true => Explanation::new(
                case,
                say!(
                    lang,
                    "{commander}'s order and all the reports together make {attack} for attack and {retreat} for retreat. {verdict}",
                    "{commander} 的命令加上所有转告，进攻 {attack} 票，撤退 {retreat} 票。{verdict}"
                ),
            ),
            false => Explanation::new(
                "missing",
                say!(
                    lang,
                    "Nothing came in time from {}, and each missing message counts as retreat. In all, that makes {attack} for attack and {retreat} for retreat. {verdict}",
                    "{} 的消息没有按时到达，缺少的消息都按撤退计。合计进攻 {attack} 票，撤退 {retreat} 票。{verdict}",
                    joined(silent, lang.pick(" or ", "、"))
                ),
            ),
        };
        let explanation = explanation.outline(&["order", "relayed"]);
        if self.arriving.is_some() { explanation.outline(&["arriving"]) } else { explanation }
    }
}

impl General {
    fn reports(&self) -> impl Iterator<Item = &Report> {
        [&self.commander].into_iter().chain(&self.relayed).chain(&self.arriving)
    }

    fn votes_for(&self, order: Order) -> usize {
        self.reports().filter(|it| it.order.unwrap_or(Order::Retreat) == order).count()
    }
}
