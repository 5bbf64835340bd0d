//! Why a request has survived a fault, or what it waits for.

use crate::outlook::{outlook, runs};
use crate::protocol::{BACKUP, FIRST_CLIENT, Message, Note, Reply, Retry, Why};
use crate::view::is_open;
use engine::i18n::{Lang, say};
use engine::sim::{RecordId, What};
use kit::session::{Aftermath, Conclusion};

/// What became of the affected request if there is one client, and otherwise what the system can still do.
pub fn conclusion(aftermath: &Aftermath<Retry>, lang: Lang) -> Conclusion {
    let outcome = (aftermath.world.protocol().clients == 1).then(|| request_outcome(aftermath, lang)).flatten();
    outcome.unwrap_or_else(|| outlook(aftermath.world, lang).sentence.into())
}

/// Whose call the service has carried out.
#[derive(Copy, Clone, PartialEq)]
enum Caller {
    Attempt(u32),
    Backup,
}

/// What the service has done with the calls of one request.
#[derive(Default)]
struct Payment {
    /// Whether the request began among the records, so that none of its calls is missed.
    is_whole: bool,
    has_retried: bool,
    has_timed_out: bool,
    was_stopped_by_breaker: bool,
    has_asked_backup: bool,
    charge: Option<(RecordId, Caller)>,
    /// The last call that the service recognised by its key.
    repeat: Option<(RecordId, Caller)>,
}

impl Payment {
    /// Of the latest request with this number. A client that has lost its disk uses numbers again.
    fn of(aftermath: &Aftermath<Retry>, sequence: u64) -> Self {
        let (mut payment, mut records) = (Self::default(), aftermath.all().peekable());
        while let Some(record) = records.next() {
            // The service answers right after its note.
            let call = records.peek().and_then(|next| match &next.what {
                What::Sent { to: BACKUP, .. } => Some((record.id, Caller::Backup)),
                What::Sent { payload, .. } => match **payload {
                    Message::Answer { attempt, .. } => Some((record.id, Caller::Attempt(attempt))),
                    _ => None,
                },
                _ => None,
            });
            match record.what {
                What::Invoked { op, .. } if op == sequence => payment = Self { is_whole: true, ..Self::default() },
                What::Noted { note: Note::WillRetry { sequence: it, .. }, .. } if it == sequence => {
                    payment.has_retried = true
                }
                What::Noted { note: Note::TimedOut { sequence: it, .. }, .. } if it == sequence => {
                    payment.has_timed_out = true
                }
                What::Noted { note: Note::StoppedTrying { sequence: it, why: Why::Breaker }, .. } if it == sequence => {
                    payment.was_stopped_by_breaker = true
                }
                What::Noted { note: Note::AskedBackup { sequence: it }, .. } if it == sequence => {
                    payment.has_asked_backup = true
                }
                What::Noted { note: Note::Charged { id, .. }, .. } if id.sequence == sequence => payment.charge = call,
                What::Noted { note: Note::KnownKey { id }, .. } if id.sequence == sequence => payment.repeat = call,
                _ => {}
            }
        }
        payment
    }

    fn was_never_sent(&self) -> bool {
        self.is_whole && self.was_stopped_by_breaker && !self.has_timed_out && !self.has_retried
    }

    /// Why a payment that the service has confirmed came about. `None` if nothing went wrong with it.
    fn success(&self, lang: Lang) -> Option<Conclusion> {
        let Some((charge, caller)) = self.charge else {
            let (repeat, _) = self.repeat.filter(|_| self.is_whole)?;
            let sentence = say!(
                lang,
                "This payment was never charged. The client used an old key again, so the service took it for an earlier payment.",
                "这笔付款根本没有扣款。客户端重用了旧的幂等键，所以服务把它当成了之前的一笔付款。"
            );
            return Some(Conclusion::new(sentence, &[repeat]));
        };
        let sentence = match (caller, self.repeat.map(|(_, caller)| caller)) {
            (Caller::Backup, _) => say!(
                lang,
                "The last delayed payment is charged, because the backup kept it until the service answered.",
                "最后一笔被耽误的付款已完成，因为备用节点一直保存着它，直到服务答复。"
            ),
            (Caller::Attempt(attempt), Some(Caller::Backup)) => say!(
                lang,
                "Attempt {attempt} was charged, but no receipt came in time. The key made the backup's copy harmless.",
                "第 {attempt} 次尝试已经扣款，但收据没有及时送到。幂等键使备用节点转交的那一份没有再扣款。"
            ),
            (Caller::Attempt(attempt), Some(_)) => say!(
                lang,
                "Attempt {attempt} was charged. The payment arrived again, and the key kept the service from charging twice.",
                "第 {attempt} 次尝试已经扣款。这笔付款再次送达，幂等键使服务没有重复扣款。"
            ),
            (Caller::Attempt(1), None) if self.has_retried => say!(
                lang,
                "Attempt 1 was charged, and its receipt came after the timeout.",
                "第 1 次尝试已经扣款，它的收据在超时之后才送到。"
            ),
            (Caller::Attempt(1), None) => return None,
            (Caller::Attempt(_), None) => say!(
                lang,
                "The affected payment succeeded, because the client asked again.",
                "受影响的那笔付款成功了，因为客户端重发了请求。"
            ),
        };
        Some(Conclusion::new(
            sentence,
            &Vec::from_iter([charge].into_iter().chain(self.repeat.map(|(record, _)| record))),
        ))
    }

    /// Why the client has reported a failure, in the record `end`.
    fn failure(&self, end: RecordId, lang: Lang) -> Conclusion {
        let charge = self.unnoticed_charge(lang);
        let more = match (&charge, self.has_asked_backup) {
            (_, true) => lang.pick("The backup did not confirm it either.", "备用节点也没有确认。"),
            (Some(_), false) => lang.pick("So the client reported a failure.", "所以客户端报告了失败。"),
            (None, false) => lang.pick("It is not sent again.", "它不会再被重发。"),
        };
        let failed = match self.was_never_sent() {
            true => say!(
                lang,
                "The request failed: the open breaker stopped it before it was sent.",
                "请求失败了：断路器已断开，它还没发出就被拦下了。"
            ),
            false => say!(
                lang,
                "The request failed, because no attempt succeeded in time.",
                "请求失败了，因为没有一次尝试及时成功。"
            ),
        };
        charge.unwrap_or_else(|| Conclusion::new(failed, &[end])).then(more, lang)
    }

    /// Says that an attempt was charged although the client has no receipt, if so.
    fn unnoticed_charge(&self, lang: Lang) -> Option<Conclusion> {
        let (charge, Caller::Attempt(attempt)) = self.charge? else { return None };
        let sentence = say!(
            lang,
            "Attempt {attempt} was charged, but no receipt came in time.",
            "第 {attempt} 次尝试已经扣款，但收据没有及时送到。"
        );
        let key =
            self.repeat.map_or("", |_| lang.pick(" Its key prevented a second charge.", "幂等键防止了重复扣款。"));
        Some(Conclusion::new(sentence + key, &[charge]))
    }
}

/// What has become of the only client's latest request that needed a retry or failed. The present state comes first.
fn request_outcome(aftermath: &Aftermath<Retry>, lang: Lang) -> Option<Conclusion> {
    let world = aftermath.world;
    let kept = &world.slot(BACKUP)?.disk.kept;
    if let Some(oldest) = kept.first().filter(|_| runs(world, BACKUP)) {
        let payment = Payment::of(aftermath, oldest.id.sequence);
        let holds = match kept.len() {
            1 if payment.was_never_sent() => say!(
                lang,
                "The open breaker stopped the payment before it was sent. The backup holds it, and sends it until a receipt comes.",
                "断路器已断开，这笔付款还没发出就被拦下了。备用节点保存着它，会不断转交，直到收到收据。"
            ),
            1 if payment.has_timed_out => say!(
                lang,
                "The client got no receipt in time, so the backup holds a payment, and sends it until one comes.",
                "客户端没有及时等到收据，所以备用节点保存着一笔付款，会不断转交，直到收到收据。"
            ),
            _ => say!(
                lang,
                "Unconfirmed payments that the backup holds: {}. It sends each until a receipt comes.",
                "备用节点保存着 {} 笔未确认的付款，会不断转交，直到每笔都收到收据。",
                kept.len()
            ),
        };
        let charge = payment.unnoticed_charge(lang);
        return Some(charge.map_or_else(|| holds.clone().into(), |charge| charge.then(&holds, lang)));
    }
    let client = world.node(FIRST_CLIENT)?.client()?;
    if is_open(client) {
        return Some(
            say!(
                lang,
                "Too many of its latest calls failed, so the client's breaker is open. It allows calls again after a pause.",
                "最近的调用失败太多，所以客户端的断路器断开了，要等一段时间才会再放行调用。"
            )
            .into(),
        );
    }
    let awaits_lost_message = !client.ops.is_empty() && aftermath.dropped.is_some();
    latest_ending(aftermath, lang).or_else(|| {
        let sentence = say!(
            lang,
            "The client has no answer yet. Only a timeout tells it of a loss.",
            "客户端还没有得到答复。它只能靠超时发现丢失。"
        );
        awaits_lost_message.then(|| sentence.into())
    })
}

/// The latest request since the fault that has ended after some trouble. `None` once a newer one is in trouble, or a
/// success has followed a failure.
fn latest_ending(aftermath: &Aftermath<Retry>, lang: Lang) -> Option<Conclusion> {
    /// How many plain successes are looked past. Each costs a pass over the records.
    const SUCCESSES_MAX: usize = 8;
    let mut successes = 0;
    for record in aftermath.records.iter().rev() {
        let sequence = match record.what {
            What::Noted { note: Note::Settled { id }, .. } => id.sequence,
            What::Replied { op, reply: Some(Reply::Paid { .. }), .. } => op,
            What::Replied { op, reply: Some(Reply::Failed { .. }), .. } if successes == 0 => {
                return Some(Payment::of(aftermath, op).failure(record.id, lang));
            }
            What::Replied { .. } | What::Noted { note: Note::WillRetry { .. }, .. } => return None,
            _ => continue,
        };
        successes += 1;
        let reason = Payment::of(aftermath, sequence).success(lang);
        if reason.is_some() || successes == SUCCESSES_MAX {
            return reason;
        }
    }
    None
}
