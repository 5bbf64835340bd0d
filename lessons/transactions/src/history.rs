//! The clients' history, checked against accounts that serve one request at a time.

use super::queries::Record;
use crate::protocol::{Amounts, OPENING_BALANCE, Reply, Request};
use engine::checks::linearizable::{Judged, Model, Told, Verdict, judged, recorded};
use engine::i18n::Text;
use engine::sim::What;

/// The sequential model, with its number of accounts. An operation's input is the change of each balance. An audit
/// changes none, and its output is the sum.
#[derive(Clone, Debug)]
struct Accounts(u16);

impl Model for Accounts {
    type Input = Amounts;
    type Output = Option<i32>;
    type State = Amounts;

    fn start(&self) -> Amounts {
        core::array::from_fn(|bank| if bank < usize::from(self.0) { OPENING_BALANCE } else { 0 })
    }

    fn apply(&self, before: &Amounts, changes: &Amounts) -> Option<(Amounts, Option<i32>)> {
        let after: Amounts = core::array::from_fn(|bank| before[bank] + changes[bank]);
        let is_audit = after == *before;
        let sum = is_audit.then(|| after.iter().sum());
        after.iter().all(|balance| *balance >= 0).then_some((after, sum))
    }

    fn observes(&self, _: &Amounts, sum: &Option<i32>) -> bool {
        sum.is_some()
    }
}

/// Whether the transactions in these records are strictly serializable.
pub fn judge(records: &mut dyn Iterator<Item = &Record>, limit: u64) -> Judged {
    let records: Vec<&Record> = records.collect();
    // A run's first message goes to the coordinator, whose id is the number of banks.
    let bank_count = records.iter().find_map(|record| match record.what {
        What::Sent { to, .. } => Some(to.0),
        _ => None,
    });
    judge_with_banks(records, bank_count, limit)
}

/// Reports a history that is not strictly serializable. Requests and answers do not tell the number of banks.
pub fn not_serializable<const BANKS: u16>(history: &[Record]) -> Option<Text> {
    const CONFIGURATIONS_MAX: u64 = 10_000;
    let report = judge_with_banks(history.iter().collect(), Some(BANKS), CONFIGURATIONS_MAX).report;
    matches!(report.verdict, Verdict::Not(_))
        .then(|| Text::new("The clients' history is not strictly serializable.", "客户端的历史不满足严格可串行化。"))
}

fn judge_with_banks(records: Vec<&Record>, bank_count: Option<u16>, limit: u64) -> Judged {
    let to_input = |request: &Request| {
        let (_participants, changes) = request.legs(bank_count?)?;
        // The checker judges each key separately. Transactions span accounts, so all share the key `()`.
        Some(((), changes))
    };
    let to_output = |reply: &Reply| match *reply {
        Reply::Committed => Told::Answer(None),
        Reply::Sum(sum) => Told::Answer(Some(sum)),
        Reply::Aborted(_) => Told::Failed,
    };
    judged(&Accounts(bank_count.unwrap_or(0)), &recorded(records, to_input, to_output), limit)
}
