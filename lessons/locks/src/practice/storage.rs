//! `locks/storage`: the storage checks the token of a read or write.

use super::{lease_field, rounded_ms, seconds, token_field};
use crate::protocol::{Locks, Message, Token};
use core::cmp::Ordering::{Equal, Greater, Less};
use engine::i18n::{Lang, Text, say};
use practice::{Answer, Case, Explanation, Field, Form, Kind, Outcome, Prompt, View, WrongRule};
use serde::Serialize;

const ACCEPT_AND_CHANGE: &str = "accept-and-change-token";
const ACCEPT_AND_KEEP: &str = "accept-and-keep-token";
const REFUSE: &str = "refuse";

#[derive(Serialize)]
pub struct Storage {
    number: u64,
    highest: Token,
    /// The time since the highest token last arrived.
    silence_ms: u64,
    lease_ms: u64,
    from: String,
    token: Token,
    /// The number to write; `None` for a read.
    write: Option<u64>,
}

fn stored(number: u64, highest: Token, lang: Lang) -> [Field; 2] {
    [
        Field::words("number", lang.pick("number", "数值"), number),
        token_field("highest", lang.pick("highest token", "最大令牌"), highest),
    ]
}

impl Kind for Storage {
    type P = Locks;
    const ID: &str = "storage";
    const TITLE: &Text = &Text::new("Checking a fencing token", "检查防护令牌");
    const FORM: Form = Form::Do;
    const SECTION: &str = "explain.fence";
    const CASES: &[Case] = &[
        Case::new("next-token", "The next holder arrives", "下一个持有者到来").answered(ACCEPT_AND_CHANGE),
        Case::new("old-write", "A write with an old token", "携带旧令牌的写入").answered(REFUSE),
        Case::new("same-token", "The same token again", "同一令牌再次出现").answered(ACCEPT_AND_KEEP),
        Case::new("old-read", "A read with an old token", "携带旧令牌的读取").answered(REFUSE),
        Case::new("skipped-token", "A gap between the tokens", "令牌不连续").answered(ACCEPT_AND_CHANGE),
        Case::new("long-silence", "The same token after a long silence", "同一令牌很久之后才再出现")
            .answered(ACCEPT_AND_KEEP),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "Refuse a read or write whose token is below the highest that you have seen. Accept any other, and remember its token. You need no clock, and never ask the lock service.",
            "读写携带的令牌若小于你见过的最大令牌，就拒绝；否则接受，并记住这个令牌。你不需要时钟，也从不询问锁服务。",
        )
    }

    fn given(view: &View<'_, Locks>) -> Option<Self> {
        let (store, (from, message)) = (&view.disk.store, view.message()?);
        // A repeated write is only confirmed, whatever its token.
        let is_new = |attempt| store.visitors.get(from.index()).is_none_or(|it| it.written < attempt);
        let (token, write) = match *message {
            Message::Read(access) if access.token != store.highest => (access.token, None),
            Message::Write(access, number) if is_new(access.claim.attempt) => (access.token, Some(number)),
            _ => return None,
        };
        let seen_at = view.received().find_map(|(at, _, earlier)| match earlier {
            Message::Read(access) | Message::Write(access, _) if access.token == store.highest => Some(at),
            _ => None,
        })?;
        Some(Self {
            number: store.value,
            highest: store.highest,
            silence_ms: Some(rounded_ms(view.now - seen_at)).filter(|ms| *ms > 0)?,
            lease_ms: view.protocol.ttl.as_ms(),
            from: view.name(from),
            token,
            write,
        })
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let (from, silence) = (&self.from, seconds(self.silence_ms, lang));
        let situation = match self.write {
            Some(number) => say!(lang, "{from} wants to write {number}.", "{from} 请求写入 {number}。"),
            None => say!(lang, "{from} wants to read the number.", "{from} 请求读取数值。"),
        };
        let question = lang.pick(
            "A holder reads and then writes, and you apply the same fencing rule to both. What do you do?",
            "持有者先读后写，你对读和写采用同一条防护令牌规则。你怎么做？",
        );
        let [number, highest] = stored(self.number, self.highest, lang);
        Prompt::new(situation, question)
            .role(lang.pick("storage", "存储"))
            .state(number)
            .state(highest)
            .state(Field::words(
                "silence",
                lang.pick("last used", "上次使用"),
                say!(lang, "{silence} ago", "{silence}前"),
            ))
            .state(lease_field(self.lease_ms, lang))
            .event(token_field("token", lang.pick("token", "令牌"), self.token))
            .option(ACCEPT_AND_CHANGE, lang.pick("Accept, and change your highest token", "接受，并更新最大令牌"))
            .option(ACCEPT_AND_KEEP, lang.pick("Accept, and keep your highest token", "接受，最大令牌不变"))
            .option(REFUSE, lang.pick("Refuse, and keep your highest token", "拒绝，最大令牌不变"))
    }

    fn answer(&self, outcome: &Outcome<'_, Locks>) -> Option<Answer> {
        Some(Answer::one(match outcome.sends.first()? {
            (_, Message::Refused(..)) => REFUSE,
            _ if outcome.disk.store.highest == self.highest => ACCEPT_AND_KEEP,
            _ => ACCEPT_AND_CHANGE,
        }))
    }

    fn state_after(&self, outcome: &Outcome<'_, Locks>, lang: Lang) -> Vec<Field> {
        stored(outcome.disk.store.value, outcome.disk.store.highest, lang).into()
    }

    fn wrong_rules(&self, _: &Answer) -> Vec<WrongRule> {
        vec![WrongRule::new(
            "accept only a higher token",
            if self.token > self.highest { ACCEPT_AND_CHANGE } else { REFUSE },
        )]
    }

    fn explain(&self, _: &Answer, lang: Lang) -> Explanation {
        let Self { from, token, highest, .. } = self;
        let (case, reason) = match token.cmp(highest) {
            Less if self.write.is_some() => (
                "old-write",
                say!(
                    lang,
                    "Token {token} is below {highest}, so a newer holder has read the number since {from} did. If both wrote, an update would be lost. You refuse, however long ago token {highest} was used.",
                    "令牌 {token} 小于 {highest}，说明在 {from} 读取之后，已有更新的持有者读过数值。两者都写入就会丢失一次更新。无论令牌 {highest} 是多久以前用的，你都要拒绝。"
                ),
            ),
            Less => (
                "old-read",
                say!(
                    lang,
                    "Token {token} is below {highest}, so the lock has been granted again since {from} got that token. You refuse an old token on a read too, and your highest token never goes back.",
                    "令牌 {token} 小于 {highest}，说明 {from} 拿到这个令牌之后，锁又被授予过。携带旧令牌的读取同样要拒绝，最大令牌也从不倒退。"
                ),
            ),
            Equal if self.silence_ms > self.lease_ms => (
                "long-silence",
                say!(
                    lang,
                    "{from}'s lease may have ended, but you go by tokens, not by time. Token {token} is still your highest, so no newer holder has read or written. You accept the write, and your highest token stays.",
                    "{from} 的租约也许已经结束，但你只看令牌，不看时间。{token} 仍是最大令牌，说明没有更新的持有者读写过。你接受写入，最大令牌不变。"
                ),
            ),
            Equal => (
                "same-token",
                say!(
                    lang,
                    "{from} uses token {token} for both its read and its write. Only a lower token is refused: otherwise no holder could write after its own read. Your highest token stays at {highest}.",
                    "{from} 的读取和写入用的都是令牌 {token}。只有更小的令牌才会被拒绝，否则持有者读取之后就无法写入了。最大令牌仍是 {highest}。"
                ),
            ),
            Greater if *token == highest + 1 => (
                "next-token",
                say!(
                    lang,
                    "Token {token} is above {highest}, so the earlier lease was released or has expired. You accept, and remember {token} even for a read. That keeps a late write with token {highest} from slipping in before {from}'s own write.",
                    "令牌 {token} 大于 {highest}，说明先前的租约已释放或到期。你接受请求；即使只是读取，也要记住 {token}，这样携带令牌 {highest} 的迟到写入就无法插到 {from} 的写入之前。"
                ),
            ),
            Greater => (
                "skipped-token",
                say!(
                    lang,
                    "Token {token} is above {highest}. The gap does not matter, because a holder may lose the lock without ever reaching you. You accept, and remember {token} even for a read, which shuts out all older tokens.",
                    "令牌 {token} 大于 {highest}。不连续也没有关系，因为持有者可能还没访问到你就失去了锁。你接受请求；即使只是读取，也要记住 {token}，把更早的令牌都挡在门外。"
                ),
            ),
        };
        Explanation::new(case, reason).outline(&["highest", "token"])
    }
}
