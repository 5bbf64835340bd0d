//! `heartbeat/running`, the question of the tab *Practice*: what a monitor and a server can know about each other.
//!
//! The learner sees one node's view at one step of a run, and answers yes, no or "cannot tell". `given` picks the steps
//! that make a question, `answer` says what was true in that run, and `explain` says what the node could know.

use crate::protocol::{Heartbeat, LocalUs, Message, Node};
use crate::view::{ALIVE, SUSPECTED};
use crate::{HeartbeatLesson, OPENING};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Micros, NodeId, Power};
use practice::{
    Answer, CANNOT_TELL, Case, Explanation, Field, Form, Kind, NO, Outcome, Prompt, Value, View, WrongRule, YES,
};
use serde::Serialize;

practice::kinds!(HeartbeatLesson: Running);

/// Each period is asked about twice: did the other node run in it, and was it down throughout?
const PERIODS: [Period; 5] =
    [Period::Now, Period::Sending, Period::LastMs(100), Period::LastMs(300), Period::LastMs(600)];

#[derive(Copy, Clone, Serialize)]
#[serde(rename_all = "snake_case")]
enum Period {
    Now,
    /// When the newest heartbeat was sent.
    Sending,
    LastMs(u64),
}

/// One question: the learner plays a monitor or a server, and is asked whether the node `other` ran in a period.
#[derive(Serialize)]
struct Running {
    other: String,
    period: Period,
    /// Whether the question is "was it down throughout?" rather than "did it run?".
    claims_down: bool,
    /// Whether a suspicion begins now. Otherwise a message arrives.
    times_out: bool,
    was_trusted: bool,
    silence_ms: u64,
    /// How long ago a server sent the newest heartbeat that has been answered; `None` for the monitor.
    asked_ms: Option<u64>,
    #[serde(skip)]
    other_id: NodeId,
    #[serde(skip)]
    period_start: Micros,
}

impl Kind for Running {
    type P = Heartbeat;
    const ID: &str = "running";
    const TITLE: &Text = &Text::new("Knowing whether a node runs", "判断节点是否在运行");
    const FORM: Form = Form::Know;
    const SECTION: &str = "explain.freshness";
    const VARIATIONS: u8 = 2 * PERIODS.len() as u8;
    const CASES: &[Case] = &[
        Case::new("silence", "Silence proves no crash", "静默不能证明崩溃").answered(CANNOT_TELL),
        Case::new("when-sent", "What a heartbeat proves", "心跳能证明什么").answered(YES),
        Case::new("just-heard", "A message tells only of the past", "消息只能说明过去").answered(CANNOT_TELL),
        Case::new(
            "not-down",
            "A recent heartbeat was answered, so there was no long outage",
            "最近的心跳得到答复，可见没有长时间宕机",
        )
        .answered(NO),
        Case::new("ran-since", "An answer is newer than its heartbeat", "答复一定晚于对应的心跳").answered(YES),
        Case::new("old-news", "A message may be older than it seems", "消息可能比看上去更旧").answered(CANNOT_TELL),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "A message proves only that its sender was running when it sent it, which may be long ago. An answer also tells you when: after you sent the heartbeat that it answers. Silence proves nothing, because messages can be lost or late.",
            "消息只能证明发送者在发出它时还在运行，而那可能是很久以前。答复还能限定时间：它一定是在你发出对应的心跳之后才发出的。静默什么也证明不了，因为消息可能丢失或迟到。",
        )
    }

    /// A question arises when a new heartbeat or acknowledgement arrives, or when a trusted node times out.
    fn given(view: &View<'_, Heartbeat>) -> Option<Self> {
        let (peers, first_peer_id, is_server) = match view.node? {
            Node::Monitor(monitor) => (&monitor.servers, 0, false),
            Node::Server(server) => (&server.monitors, view.protocol.servers, true),
            Node::Member(_) => return None,
        };
        let mut others = peers.iter().zip((first_peer_id..).map(NodeId));
        // `watched` is what this node knows of the other. `arriving` is the sending time in the message that
        // arrives now, or `None` at a timeout.
        let ((watched, other_id), arriving) = match view.message() {
            Some((from, Message::Heartbeat { sent_at } | Message::Ack { sent_at })) => {
                let sender_with_news = others.find(|(peer, id)| *id == from && peer.newest < Some(*sent_at))?;
                (sender_with_news, Some(*sent_at))
            }
            Some(_) => return None,
            None => {
                let timed_out = others.find(|(peer, _)| peer.trusted && true_time(peer.fresh_until) <= view.now)?;
                (timed_out, None)
            }
        };
        let (heard_at, ..) = view.received().find(|(_, from, _)| *from == other_id)?;
        let sent_at = true_time(arriving.or(watched.newest)?);
        let asked_ms = is_server.then_some((view.now - sent_at).as_ms());
        let (period, claims_down) = (PERIODS[usize::from(view.variation / 2)], view.variation % 2 == 1);
        let period_start = match period {
            Period::Now => view.now,
            Period::Sending if !is_server && !claims_down => sent_at,
            // If the period began exactly when the heartbeat was sent, rounding would decide the answer.
            Period::LastMs(ms) if ms < view.now.as_ms() && asked_ms != Some(ms) => view.now - Micros::from_ms(ms),
            _ => return None,
        };
        // The detector ignores a message that a newer one has overtaken. If the last arrival was such a message, the
        // silence shown would not be the detector's, so there is no question.
        (heard_at == true_time(watched.heard_at?)).then(|| Self {
            other: view.name(other_id),
            period,
            claims_down,
            times_out: arriving.is_none(),
            was_trusted: watched.trusted,
            silence_ms: (view.now - heard_at).as_ms(),
            asked_ms,
            other_id,
            period_start,
        })
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let other = &self.other;
        let situation = match (self.times_out, self.asked_ms) {
            (true, _) => say!(lang, "You time out, and begin to suspect {other}.", "等待超时，你开始怀疑 {other}。"),
            (false, None) => say!(lang, "A heartbeat arrives from {other}.", "{other} 的心跳到了。"),
            (false, Some(_)) => {
                say!(lang, "{other}'s answer to one of your heartbeats arrives.", "{other} 对你某次心跳的答复到了。")
            }
        };
        let claim = match (self.period, self.claims_down) {
            (Period::Now, false) => say!(lang, "Is {other} running now?", "{other} 此刻在运行吗？"),
            (Period::Now, true) => say!(lang, "Is {other} down now?", "{other} 此刻处于宕机状态吗？"),
            (Period::Sending, _) => say!(
                lang,
                "Was {other} running at the sending time of the last heartbeat that you got from it?",
                "你最近收到的那次心跳发出时，{other} 在运行吗？"
            ),
            (Period::LastMs(ms), false) => {
                say!(lang, "Has {other} run at any time in the last {ms} ms?", "最近 {ms} 毫秒内，{other} 运行过吗？")
            }
            (Period::LastMs(ms), true) => say!(
                lang,
                "Has {other} been down for all of the last {ms} ms?",
                "最近 {ms} 毫秒内，{other} 一直宕机吗？"
            ),
        };
        let question = say!(
            lang,
            "Messages can be lost or take any time, and clocks are not synchronised. {claim}",
            "消息可能丢失，延迟没有上界，各节点的时钟也不同步。{claim}"
        );
        let verdict = match self.was_trusted {
            true => Value::chip(lang.pick("trusted", "受信任"), ALIVE),
            false => Value::chip(lang.pick("suspected", "被怀疑"), SUSPECTED),
        };
        let heard = if self.times_out {
            lang.pick("last heard", "上次收到")
        } else {
            lang.pick("previously heard", "前一次收到")
        };
        let prompt = Prompt::new(situation, question)
            .claim(lang)
            .state(Field::new("verdict", &say!(lang, "{other} until now", "此前的 {other}"), [verdict]))
            .state(Field::words("silence", heard, say!(lang, "{} ms ago", "{} 毫秒前", self.silence_ms)));
        let Some(ms) = self.asked_ms else { return prompt.role(lang.pick("monitor", "监控器")) };
        let (prompt, sent) =
            (prompt.role(lang.pick("server", "服务器")), say!(lang, "sent {ms} ms ago", "{ms} 毫秒前发出"));
        match self.times_out {
            true => prompt.state(Field::words("asked", lang.pick("last answered heartbeat", "最近获答复的心跳"), sent)),
            false => prompt.event(Field::words("asked", lang.pick("for your heartbeat", "对应的心跳"), sent)),
        }
    }

    fn answer(&self, outcome: &Outcome<'_, Heartbeat>) -> Option<Answer> {
        let was_down = self.down_since(outcome).is_some_and(|at| at < self.period_start);
        Some(Answer::truth(was_down == self.claims_down))
    }

    fn wrong_rules(&self, _: &Answer) -> Vec<WrongRule> {
        let by_wording = match (self.period, self.asked_ms, self.claims_down) {
            (Period::Sending, ..) => YES,
            (Period::Now, ..) | (_, None, _) => CANNOT_TELL,
            (.., true) => NO,
            (.., false) => YES,
        };
        let is_silent = matches!(self.period, Period::LastMs(ms) if self.times_out && self.silence_ms >= ms);
        vec![WrongRule::new("an answer proves recent life", by_wording).only_if(!is_silent)]
    }

    fn explain(&self, _: &Answer, lang: Lang) -> Explanation {
        let (other, silence_ms) = (&self.other, self.silence_ms);
        let silence = || {
            let reason = say!(
                lang,
                "You have heard nothing from {other} for {silence_ms} ms. It may have been down all that time, or it may be running while messages are lost or late. A suspicion is only a guess.",
                "你已有 {silence_ms} 毫秒没收到 {other} 的消息。它可能一直宕机，也可能仍在运行，只是消息丢失或迟到了。怀疑只是一种猜测。"
            );
            Explanation::new("silence", reason).outline(&["silence"])
        };
        match (self.period, self.asked_ms) {
            (Period::Now, _) if self.times_out => silence(),
            (Period::LastMs(ms), _) if self.times_out && silence_ms >= ms => silence(),
            (Period::Now, _) => Explanation::new(
                "just-heard",
                say!(
                    lang,
                    "{other} was running when it sent this message. It may still be running, or it may have crashed while the message was on its way. The message arrives in both cases.",
                    "{other} 发出这条消息时还在运行。它可能仍在运行，也可能在消息传送途中崩溃了；两种情况下消息都照样到达。"
                ),
            ),
            (Period::Sending, _) => Explanation::new(
                "when-sent",
                say!(
                    lang,
                    "A server that is down sends nothing, so {other} was running then. No delay or suspicion changes that. But the heartbeat says nothing about any later time.",
                    "宕机的服务器发不出消息，所以 {other} 当时在运行，延迟和怀疑都改变不了这一点。但对此后的情况，这次心跳什么也说明不了。"
                ),
            ),
            (Period::LastMs(ms), None) => Explanation::new(
                "old-news",
                say!(
                    lang,
                    "You know when the heartbeat arrived, but not how long it travelled. {other} may have sent it more than {ms} ms ago and crashed at once, or it may have kept running.",
                    "你知道心跳何时到达，却不知道它在途中走了多久。{other} 可能早在最近 {ms} 毫秒之前就发出了它并随即崩溃，也可能一直在运行。"
                ),
            ),
            (Period::LastMs(ms), Some(asked_ms)) if asked_ms < ms => {
                let reason = say!(
                    lang,
                    "{other} has answered a heartbeat that you sent {asked_ms} ms ago by your own clock. It can only have done so after that. So it ran at some time in the last {ms} ms, even if it is down now.",
                    "{other} 答复了你在 {asked_ms} 毫秒前（按你自己的时钟）发出的心跳，而答复只能发生在那之后。所以即使它现在已宕机，最近 {ms} 毫秒内也一定运行过。"
                );
                Explanation::new(if self.claims_down { "not-down" } else { "ran-since" }, reason).outline(&["asked"])
            }
            (Period::LastMs(ms), Some(asked_ms)) => {
                let reason = say!(
                    lang,
                    "The answer proves only that {other} ran at some time since you sent that heartbeat, {asked_ms} ms ago. It may have answered and crashed more than {ms} ms ago, or it may have kept running.",
                    "答复只能证明：你在 {asked_ms} 毫秒前发出那次心跳之后，{other} 运行过。它可能早在最近 {ms} 毫秒之前就已答复并崩溃，也可能一直在运行。"
                );
                Explanation::new("old-news", reason).outline(&["asked"])
            }
        }
    }

    fn truth(&self, outcome: &Outcome<'_, Heartbeat>, lang: Lang) -> String {
        let other = &self.other;
        match self.down_since(outcome).map(|at| (outcome.world.now() - at).as_ms()) {
            Some(0) => say!(lang, "{other} has just crashed.", "{other} 刚刚崩溃。"),
            Some(ms) => say!(lang, "{other} crashed {ms} ms ago.", "{other} 已在 {ms} 毫秒前崩溃。"),
            None => say!(lang, "{other} is running.", "{other} 正在运行。"),
        }
    }
}

impl Running {
    /// When the other node crashed, if it is down.
    fn down_since(&self, outcome: &Outcome<'_, Heartbeat>) -> Option<Micros> {
        let Power::Down(crash) = &outcome.world.slot(self.other_id)?.power else { return None };
        Some(outcome.trace[crash.0 as usize].at)
    }
}

/// In the questions' runs every clock shows the true time, although no node can know that.
fn true_time(reading: LocalUs) -> Micros {
    Micros(reading.unsigned_abs())
}
