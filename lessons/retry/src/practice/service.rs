//! `retry/service`: the service charges for a payment, or recognises its key.

use super::{KEY_MAX, key_field, key_value};
use crate::protocol::policy::idempotency::Key;
use crate::protocol::{BACKUP, FIRST_CLIENT, Job, Note, Request, Retry, Timer};
use engine::i18n::{Lang, Text, say};
use practice::{Answer, Case, Explanation, Field, Form, Kind, Outcome, Prompt, View, WrongRule};
use serde::Serialize;

const CHARGE: &str = "charge";
const REPEAT: &str = "repeat";

#[derive(Serialize)]
pub struct Service {
    stored: Vec<Stored>,
    key: u64,
    attempt: u32,
    is_from_backup: bool,
}

#[derive(Serialize)]
struct Stored {
    key: u64,
    receipt: u64,
}

impl Kind for Service {
    type P = Retry;
    const ID: &str = "service";
    const TITLE: &Text = &Text::new("Charging or repeating a receipt", "扣款还是重发收据");
    const FORM: Form = Form::Do;
    const CASES: &[Case] = &[
        Case::new("new-payment", "A new payment", "一笔新的付款").answered(CHARGE),
        Case::new("known-retry", "A retry with a stored key", "重试带着已存的键").answered(REPEAT),
        Case::new("unknown-retry", "A retry whose key is not stored", "重试带着未存的键").answered(CHARGE),
        Case::new("known-first", "A first attempt with a stored key", "首次尝试带着已存的键").answered(REPEAT),
        Case::new("from-backup", "A payment that the backup passes on", "备用节点转交的付款"),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "Only the key decides. If it is stored, repeat its receipt and charge nothing. Otherwise charge, and store the key with the new receipt in the same transaction.",
            "只看幂等键。键已存在，就重发它的收据，不再扣款；否则扣款，并在同一个事务中存下键和新收据。",
        )
    }

    fn given(view: &View<'_, Retry>) -> Option<Self> {
        let Timer::Work(worker) = view.timer()? else { return None };
        let Job { from, call } = view.node?.service()?.workers.get(usize::from(*worker))?.as_ref()?;
        let key = call.key.filter(|key| key.client == FIRST_CLIENT && key.sequence <= KEY_MAX)?;
        let ledger = &view.disk.receipts;
        let look_up = |sequence| Some(Stored { key: sequence, receipt: ledger.receipt(Key { sequence, ..key })? });
        let stored = Vec::from_iter((1..=KEY_MAX).filter_map(look_up));
        // With no key or every key stored, there would be nothing to look up.
        let fits = stored.len() == ledger.len() && (1..KEY_MAX as usize).contains(&stored.len());
        let given = Self { stored, key: key.sequence, attempt: call.attempt, is_from_backup: *from == BACKUP };
        (fits && call.request != Request::Quote).then_some(given)
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let situation = match self.is_from_backup {
            true => lang.pick(
                "One of your workers now gets to a payment that the backup has passed on.",
                "你的一个工作线程现在处理到备用节点转交的一笔付款。",
            ),
            false => lang.pick(
                "One of your workers now gets to a payment from the client.",
                "你的一个工作线程现在处理到客户端发来的一笔付款。",
            ),
        };
        let chip = |it: &Stored| key_value(it.key, lang).captioned(say!(lang, "receipt {}", "收据 {}", it.receipt));
        Prompt::new(situation, lang.pick("No key has expired. What do you do?", "没有任何键过期。你怎么做？"))
            .role(lang.pick("service", "服务"))
            .state(Field::new("stored", lang.pick("stored keys", "已存的键"), self.stored.iter().map(chip)))
            .event(key_field(self.key, lang))
            .event(Field::words("attempt", lang.pick("attempt", "第几次尝试"), self.attempt))
            .option(CHARGE, lang.pick("Charge, and send a new receipt", "扣款，并发出新收据"))
            .option(REPEAT, lang.pick("Only repeat an earlier receipt", "不扣款，重发旧收据"))
            .ordered()
    }

    fn answer(&self, outcome: &Outcome<'_, Retry>) -> Option<Answer> {
        match outcome.notes.first()? {
            Note::Charged { .. } => Some(Answer::one(CHARGE)),
            Note::KnownKey { .. } => Some(Answer::one(REPEAT)),
            _ => None,
        }
    }

    fn state_after(&self, outcome: &Outcome<'_, Retry>, lang: Lang) -> Vec<Field> {
        let look_up = |sequence| {
            Some(Stored {
                key: sequence,
                receipt: outcome.disk.receipts.receipt(Key { client: FIRST_CLIENT, sequence })?,
            })
        };
        Self { stored: (1..=KEY_MAX).filter_map(look_up).collect(), ..*self }.prompt(lang).state
    }

    fn wrong_rules(&self, _: &Answer) -> Vec<WrongRule> {
        vec![WrongRule::new("charge the first attempt, and no other", if self.attempt == 1 { CHARGE } else { REPEAT })]
    }

    fn explain(&self, _: &Answer, lang: Lang) -> Explanation {
        let Self { key, attempt, .. } = *self;
        let index = self.stored.iter().position(|it| it.key == key);
        let (case, context) = match (attempt, index) {
            _ if self.is_from_backup => (
                "from-backup",
                say!(
                    lang,
                    "The backup uses the client's key, so the sender makes no difference.",
                    "备用节点沿用客户端的键，所以由谁发来并不重要。"
                ),
            ),
            (1, None) => (
                "new-payment",
                say!(
                    lang,
                    "Only its key identifies a payment, and your receipts belong to other keys.",
                    "一笔付款只由它的键来识别，而已有的收据都属于别的键。"
                ),
            ),
            (1, Some(_)) => (
                "known-first",
                say!(
                    lang,
                    "Even a first attempt can be a duplicate: the network can copy it, or a retry can overtake it.",
                    "首次尝试也可能是重复的：网络可能复制它，重试也可能比它先到。"
                ),
            ),
            (_, None) => (
                "unknown-retry",
                say!(
                    lang,
                    "This is attempt {attempt}, but that does not mean that an earlier one took effect.",
                    "虽然这是第 {attempt} 次尝试，但之前的尝试未必生效过。"
                ),
            ),
            (_, Some(_)) => (
                "known-retry",
                say!(
                    lang,
                    "The client tried again because no receipt had reached it.",
                    "客户端没有等到收据，所以重试。"
                ),
            ),
        };
        let explanation = match index {
            Some(index) => {
                let reason = say!(
                    lang,
                    "{context} Key {key} is stored, so you have charged for this payment already. You only repeat receipt {}.",
                    "{context}键 {key} 已存在，说明这笔付款已经扣过款，只需重发收据 {}。",
                    self.stored[index].receipt
                );
                Explanation::new(case, reason).outline_value("stored", index)
            }
            None => {
                let reason = say!(
                    lang,
                    "{context} Key {key} is not stored, so you have not charged for this payment yet. You charge, and store the key.",
                    "{context}已存的键中没有键 {key}，说明这笔付款还没扣过款，于是扣款并存下这个键。"
                );
                Explanation::new(case, reason).outline(&["stored"])
            }
        };
        explanation.outline(&["key"])
    }
}
