//! `locks/still-holder`: what a worker can know about the lock that it was granted.
//!
//! The learner sees a holder's view at one step of a run, and answers yes, no or "cannot tell". `given` picks the steps
//! that make a question, `answer` says what was true in that run, and `explain` says what the worker could know. K is
//! the lock service.

use super::{lease_field, rounded_ms, seconds, token_field};
use crate::facts::book;
use crate::protocol::{Grant, Locks, Message, Node, Phase, Timer, Token};
use engine::i18n::{Lang, Text, say};
use practice::{Answer, CANNOT_TELL, Case, Explanation, Field, Form, Kind, NO, Outcome, Prompt, View, WrongRule, YES};
use serde::Serialize;

#[derive(Serialize)]
pub struct StillHolder {
    token: Token,
    lease_ms: u64,
    renewal_ms: u64,
    /// The time since the sending of the last request that the service granted or renewed.
    age_ms: u64,
    /// How many renewals the worker has sent after that request.
    unconfirmed: u64,
    event: Event,
    claim: Claim,
}

#[derive(Copy, Clone, Serialize)]
#[serde(rename_all = "snake_case")]
enum Event {
    RenewalDue,
    WriteDue,
    LeaseEnded,
    Refused,
}

/// The statement that the learner has to judge.
#[derive(Copy, Clone, Serialize)]
#[serde(rename_all = "snake_case")]
enum Claim {
    StillHolder,
    GrantedAgain,
}

impl Kind for StillHolder {
    type P = Locks;
    const ID: &str = "still-holder";
    const TITLE: &Text = &Text::new("Knowing whether you hold the lock", "判断是否仍持有锁");
    const FORM: Form = Form::Know;
    const SECTION: &str = "explain.clocks";
    const VARIATIONS: u8 = 2;
    const CASES: &[Case] = &[
        Case::new("lease-runs", "A lease that has time left", "租约尚未到期").answered(YES),
        Case::new("lock-lost", "A reply which proves that the lock is lost", "证明锁已失去的答复").answered(NO),
        Case::new("no-reply", "Renewals without a reply", "续期没有回音").answered(CANNOT_TELL),
        Case::new("no-successor", "No new holder during a lease", "租约期内不会有新持有者").answered(NO),
        Case::new("fenced-off", "A refusal proves a newer token", "被拒绝说明已有更新的令牌").answered(YES),
        Case::new("successor-unseen", "A new holder is not announced", "有了新持有者也不会通知你")
            .answered(CANNOT_TELL),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "Unless you release it, the lock is yours for one lease length from the sending of your last confirmed request. Later renewals may or may not have reached K. K does not tell you of a new holder, but a refusal by the storage proves that there has been one.",
            "只要你不释放，从最近一次获确认的请求发出时算起，锁在一个租约时长内都属于你。之后的续期可能到达了 K，也可能没有。K 不会通知你有了新持有者，但存储的拒绝能证明这一点。",
        )
    }

    fn given(view: &View<'_, Locks>) -> Option<Self> {
        let Node::Worker(worker) = view.node? else { return None };
        let token = worker.holds().then_some(worker.token)?;
        let bad_news = |message: &Message| match *message {
            Message::Lost(it) if it == token => Some(Event::LeaseEnded),
            Message::Refused(attempt, _) if attempt == worker.attempt => Some(Event::Refused),
            _ => None,
        };
        let event = match view.timer() {
            Some(Timer::Renew) => Event::RenewalDue,
            Some(Timer::Job) if worker.phase == Phase::Decided => Event::WriteDue,
            _ => bad_news(view.message()?.1)?,
        };
        let confirmations = view.received().filter_map(|(.., message)| match *message {
            Message::Granted(Grant { token: it, sent, .. }) | Message::Extended(it, sent) if it == token => Some(sent),
            _ => None,
        });
        let sent = confirmations.max()?;
        let renewals = view.sent().filter(|(.., it)| matches!(it, Message::KeepAlive(_, at) if *at > sent));
        let given = Self {
            token,
            lease_ms: view.protocol.ttl.as_ms(),
            renewal_ms: view.protocol.renewal().as_ms(),
            age_ms: rounded_ms(view.now - sent),
            unconfirmed: renewals.count() as u64,
            event,
            claim: [Claim::StillHolder, Claim::GrantedAgain][usize::from(view.variation)],
        };
        // Earlier bad news would settle the question, but the prompt does not show it.
        (given.is_clear_cut() && view.received().all(|(.., it)| bad_news(it).is_none())).then_some(given)
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let situation = match self.event {
            Event::RenewalDue => lang.pick("It is time to renew your lease.", "该为租约续期了。"),
            Event::WriteDue => lang
                .pick("You checked your lease earlier, and now send your write.", "你先前检查过租约，现在发出写入。"),
            Event::LeaseEnded => lang.pick("K replies that your lease has ended.", "K 答复说你的租约已结束。"),
            Event::Refused => lang.pick("The storage refuses your token.", "存储拒绝了你的令牌。"),
        };
        let claim = match self.claim {
            Claim::StillHolder => {
                lang.pick("Does K still count you as the holder right now?", "此刻 K 仍把你当作持有者吗？")
            }
            Claim::GrantedAgain => lang.pick("Has K granted the lock again since then?", "此后 K 又授予过这把锁吗？"),
        };
        let question = say!(
            lang,
            "All clocks run at the same rate. The storage checks only tokens, and the lock service K never ends a lease early. It granted you the lock with token {}. {claim}",
            "所有时钟快慢一致，存储只检查令牌，锁服务 K 从不提前收回租约。它曾把锁和令牌 {} 授予你。{claim}",
            self.token
        );
        let age = say!(lang, "sent {} ago", "{}前发出", seconds(self.age_ms, lang));
        Prompt::new(situation, question)
            .role(lang.pick("worker", "工作节点"))
            .state(token_field("token", lang.pick("token", "令牌"), self.token))
            .state(lease_field(self.lease_ms, lang))
            .state(Field::words("renewal", lang.pick("renewal interval", "续期间隔"), seconds(self.renewal_ms, lang)))
            .state(Field::words("age", lang.pick("last request that K confirmed", "K 最近确认的请求"), age))
            .state(Field::words("unconfirmed", lang.pick("renewals sent since", "此后发出的续期"), self.unconfirmed))
            .claim(lang)
    }

    fn answer(&self, outcome: &Outcome<'_, Locks>) -> Option<Answer> {
        // A crashed service counts nobody as the holder, whatever its disk says.
        outcome.world.node(Locks::SERVICE).map(|_| Answer::truth(self.is_true(outcome)))
    }

    fn wrong_rules(&self, _: &Answer) -> Vec<WrongRule> {
        let has_no_news = matches!(self.event, Event::RenewalDue | Event::WriteDue);
        let as_holder = match self.claim {
            Claim::StillHolder => YES,
            Claim::GrantedAgain => NO,
        };
        vec![
            WrongRule::new("the lock is yours until you are told otherwise", as_holder).only_if(has_no_news),
            WrongRule::new("only a reply proves anything", CANNOT_TELL).only_if(has_no_news),
        ]
    }

    fn explain(&self, _: &Answer, lang: Lang) -> Explanation {
        let (token, age, lease) = (self.token, seconds(self.age_ms, lang), seconds(self.lease_ms, lang));
        let case_for = |still_holder, granted_again| match self.claim {
            Claim::StillHolder => still_holder,
            Claim::GrantedAgain => granted_again,
        };
        let by_reply = |case, reason| Explanation::new(case, reason).outline(&["token"]);
        let by_time = |case, reason| Explanation::new(case, reason).outline(&["lease", "age"]);
        match (self.event, self.claim) {
            (Event::Refused, _) => by_reply(case_for("lock-lost", "fenced-off"), say!(lang,
                "The storage refuses token {token} only if it has seen a higher one. Only K issues tokens, so it has ended your lease and granted the lock again.",
                "存储只有见过更大的令牌，才会拒绝令牌 {token}。令牌只由 K 发放，可见它已结束你的租约，并再次授予了锁。")),
            (Event::LeaseEnded, Claim::StillHolder) => by_reply("lock-lost", say!(lang,
                "K has ended the lease of token {token}, and no renewal brings an ended lease back. So the reply is still true, however long it travelled.",
                "K 已结束令牌 {token} 的租约，而已结束的租约无法靠续期恢复。所以无论这条答复在路上走了多久，它依然成立。")),
            (Event::LeaseEnded, Claim::GrantedAgain) => by_reply("successor-unseen", say!(lang,
                "A lease expires whether or not anyone is waiting. The lock may still be free, or K may have granted it again. Its reply about token {token} is the same either way.",
                "无论有没有人在等，租约都会到期。锁可能仍然空闲，也可能已被再次授予；两种情况下，K 对令牌 {token} 的答复都一样。")),
            _ if self.age_ms < self.lease_ms => by_time(case_for("lease-runs", "no-successor"), say!(lang,
                "K counts {lease} from the arrival of a request that you sent only {age} ago. So your lease still runs even without another renewal, and K cannot have granted the lock again. This holds now, but perhaps not when your next message arrives.",
                "K 从请求到达时起计时 {lease}，而这个请求是你 {age}前才发出的。即使不再续期，租约此刻也仍然有效，K 不可能再次授予锁。不过等你的下一条消息到达时就未必了。")),
            (_, Claim::StillHolder) => by_time("no-reply", say!(lang,
                "You could rely on the lease for {lease}, and {age} have passed. If your renewals reached K and only the replies are missing, you are still the holder. If they did not, the lease may have expired. So you must stop trusting it.",
                "租约只保证 {lease}，现在已过去 {age}。如果续期到达了 K，只是答复没有送到，你就仍是持有者；如果续期没有到达，租约就可能已经到期。所以你不能再信任它。"))
                .outline(&["unconfirmed"]),
            (_, Claim::GrantedAgain) => by_time("successor-unseen", say!(lang,
                "You could rely on the lease for {lease}, and {age} have passed. K may have granted the lock again, but only if a worker asked for it after an expiry. K would not tell you, which is why the storage checks tokens.",
                "租约只保证 {lease}，现在已过去 {age}。如果租约到期后有节点申请，K 就已再次授予锁，否则就没有。K 不会通知你，所以存储才需要检查令牌。")),
        }
    }

    fn truth(&self, outcome: &Outcome<'_, Locks>, lang: Lang) -> String {
        match (self.claim, self.is_true(outcome)) {
            (Claim::StillHolder, true) => say!(lang, "K still counts you as the holder.", "K 仍把你当作持有者。"),
            (Claim::StillHolder, false) => say!(lang, "K has ended your lease.", "K 已结束你的租约。"),
            (Claim::GrantedAgain, true) => say!(lang, "K has granted the lock again.", "K 已再次授予锁。"),
            (Claim::GrantedAgain, false) => say!(lang, "K has not granted the lock again.", "K 没有再次授予锁。"),
        }
    }
}

impl StillHolder {
    /// Whether the lesson's rule alone answers the question. It does not near the end of a lease, where the allowance
    /// for drift decides, or after a pause without renewals, where a restart of the service may prolong the lease.
    fn is_clear_cut(&self) -> bool {
        let is_near_end = self.age_ms.abs_diff(self.lease_ms) < self.lease_ms / 10;
        // A running worker renews once an interval. If it is two renewals behind, it must have been paused.
        let two_renewals_behind_ms = (self.unconfirmed + 2) * self.renewal_ms;
        let slept_past_lease = self.age_ms >= self.lease_ms.max(two_renewals_behind_ms);
        let hinges_on_renewals =
            matches!((self.event, self.claim), (Event::RenewalDue | Event::WriteDue, Claim::StillHolder));
        !(is_near_end || slept_past_lease && hinges_on_renewals)
    }

    fn is_true(&self, outcome: &Outcome<'_, Locks>) -> bool {
        let book = book(outcome.world);
        match self.claim {
            Claim::StillHolder => book.entry(self.token).is_some(),
            Claim::GrantedAgain => {
                let last_token = book.generation;
                last_token > self.token
            }
        }
    }
}
