//! For *Why?*: the steps at which a variant's missing rule mattered. They reach the violation through a shard's state.

use crate::groups::Record;
use crate::protocol::{Account, Note, Shards, Variant};
use engine::i18n::Text;
use engine::sim::What;
use kit::session::Cause;

const NO_TABLE: Text =
    Text::new("The table of answered requests has stayed behind.", "已答复请求的表没有跟着迁移过来。");
const NO_LOCK: Text = Text::new(
    "The lock has stayed behind, and without it a commit changes no balance.",
    "锁没有跟着迁移过来；没有锁，提交就不会改变余额。",
);
const OLD_COPY: Text = Text::new("This copy is from an earlier move.", "这个副本来自更早的一次迁移。");
const CLOSED: Text = Text::new("That transfer has already had its outcome here.", "那笔转账的结果早已在这里生效。");

type Find = fn(Notes) -> Option<Vec<Cause>>;

/// The notes up to some moment.
#[derive(Copy, Clone)]
struct Notes<'a>(&'a [&'a Record]);

/// One of them, and those before it.
struct Found<'a> {
    record: &'a Record,
    note: Note,
    before: Notes<'a>,
}

impl<'a> Notes<'a> {
    fn last(self, is_wanted: impl Fn(Note) -> bool) -> Option<Found<'a>> {
        self.0.iter().enumerate().rev().find_map(|(index, record)| match record.what {
            What::Noted { note, .. } if is_wanted(note) => {
                Some(Found { record, note, before: Notes(&self.0[..index]) })
            }
            _ => None,
        })
    }

    /// The last move of an account: its freeze, and the installation of its copy.
    fn last_move(self, of: Account) -> Option<[Found<'a>; 2]> {
        let installed = self.last(|it| matches!(it, Note::Installed { account, .. } if account == of))?;
        let froze = installed.before.last(|it| matches!(it, Note::Froze { account, .. } if account == of))?;
        Some([froze, installed])
    }
}

impl Found<'_> {
    fn cause(&self) -> Cause {
        Cause { record: self.record.id, remark: None }
    }

    fn remarking(&self, remark: Text) -> Cause {
        Cause { record: self.record.id, remark: Some(remark) }
    }
}

pub fn further_causes(shards: &Shards, notes: &[&Record]) -> Vec<Cause> {
    let finders: [(Variant, Find); 6] = [
        (Variant::FreezeInMemory, |notes| {
            Some(vec![notes.last(|it| matches!(it, Note::FrozeInMemory { .. }))?.cause()])
        }),
        (Variant::PrepareInMemory, |notes| {
            Some(vec![notes.last(|it| matches!(it, Note::PreparedInMemory { .. }))?.cause()])
        }),
        (Variant::AnswersStay, first_execution),
        (Variant::LockStays, lost_lock),
        (Variant::OldInstall, old_copy),
        (Variant::LatePrepare, second_prepare),
    ];
    let of_variant = finders.into_iter().filter(|(variant, _)| shards.variants.has(*variant));
    of_variant.filter_map(|(_, find)| find(Notes(notes))).flatten().collect()
}

fn first_execution(notes: Notes) -> Option<Vec<Cause>> {
    let request = |note: Note| match note {
        Note::Deposited { account, client, sequence, .. }
        | Note::Began { account, client, sequence, .. }
        | Note::Froze { account, client, sequence } => Some((account, client, sequence)),
        _ => None,
    };
    let second = notes.last(|it| request(it).is_some())?;
    let (account, ..) = request(second.note)?;
    let [froze, installed] = second.before.last_move(account)?;
    let first = installed.before.last(|it| request(it) == request(second.note))?;
    Some(vec![first.cause(), froze.cause(), installed.remarking(NO_TABLE), second.cause()])
}

fn lost_lock(mut notes: Notes) -> Option<Vec<Cause>> {
    loop {
        let last = notes.last(|it| matches!(it, Note::Installed { .. }))?;
        if let Note::Installed { account: payee, .. } = last.note
            && let Some([froze, installed]) = notes.last_move(payee)
            && let Some(lock) = froze.before.last(|it| {
                matches!(it, Note::Prepared { account } | Note::Credited { account, .. } | Note::Unlocked { account }
                    | Note::Installed { account, .. } if account == payee)
            })
            && matches!(lock.note, Note::Prepared { .. })
        {
            return Some(vec![lock.cause(), froze.cause(), installed.remarking(NO_LOCK)]);
        }
        notes = last.before;
    }
}

/// The group had given the shard away since it first installed that copy.
fn old_copy(notes: Notes) -> Option<Vec<Cause>> {
    let installed = notes.last(|_| true)?;
    let Note::Installed { account, .. } = installed.note else { return None };
    let deleted = installed.before.last(|it| it == Note::Deleted { account })?;
    Some(vec![deleted.cause(), installed.remarking(OLD_COPY)])
}

fn second_prepare(notes: Notes) -> Option<Vec<Cause>> {
    let credited = notes.last(|_| true)?;
    let Note::Credited { account: payee, amount: paid, .. } = credited.note else { return None };
    let prepared = credited.before.last(|it| it == Note::Prepared { account: payee })?;
    let is_same = |it| matches!(it, Note::Credited { account, amount, .. } if (account, amount) == (payee, paid));
    Some(vec![prepared.before.last(is_same)?.cause(), prepared.remarking(CLOSED), credited.cause()])
}
