//! Whose seeds a run has. A course with a key gives each ID a `Seat` of 256 seeds, and a run earns its point only with
//! one of its own student's. Where it has those of another ID, only the teacher knows whether that ID was mistyped.

use crate::hand_in::names::with_local_part;
use crate::identity::answers::work_label;
use crate::identity::class::Class;
use crate::identity::work::{Answer, Fit, Open, Rows, Why, Work};
use crate::replay::check::Checked;
use crate::seat::Seat;
use engine::i18n::{Lang, say};
use std::collections::{BTreeMap, BTreeSet};

/// The verdict on the seed of a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Seeds {
    Own,
    /// The teacher has said that its student made it.
    Confirmed,
    /// The course accepts passes from before it had own seeds.
    Earlier,
    /// Only a platform's internal number is known of its student, so that their seeds cannot be derived.
    Unchecked,
    Foreign,
    /// They are another ID's, and the teacher is asked about that under this label.
    Open(String),
}

impl Seeds {
    pub const fn earn_the_point(&self) -> bool {
        !matches!(self, Self::Foreign | Self::Open(_))
    }

    /// What the teacher should know. `id` is the one that gives the seeds, if that is known.
    pub fn remark(&self, id: Option<&str>, lang: Lang) -> Option<String> {
        Some(match (self, id) {
            (Self::Own, _) => return None,
            (Self::Confirmed, _) => {
                say!(lang, "you have confirmed that the seed is this student's", "你已确认这个种子是该生自己用的")
            }
            (Self::Earlier, _) => say!(
                lang,
                "not this student's seed, but the course accepts passes from before it had own seeds",
                "用的不是这名学生的种子，但课程接受启用各自的种子之前完成的作业"
            ),
            (Self::Unchecked, _) => say!(
                lang,
                "the link came without an ID, so its seed was not checked; a roster with the students' IDs would do that",
                "链接没有附带学号，因此未核对种子；提供带学号的名单即可核对"
            ),
            (_, Some(id)) => say!(
                lang,
                "the run does not have this student's seed, but the seed of ID {id}",
                "这次运行用的不是这名学生的种子，而是学号 {id} 的种子"
            ),
            (_, None) => say!(lang, "the run does not have this student's seed", "这次运行用的不是这名学生的种子"),
        })
    }
}

/// An ID, and who has it.
pub(super) struct Owner<'a> {
    pub id: &'a str,
    /// The students who have it in the list, or else those who give it.
    pub rows: Rows,
    /// Whether it is also given by work that is nobody's, or nobody's yet.
    is_also_a_strangers: bool,
}

impl Owner<'_> {
    /// Whether nobody but these students has the ID.
    pub fn is_among(&self, rows: &Rows) -> bool {
        !self.is_also_a_strangers && self.rows.is_subset(rows)
    }
}

pub(super) struct Seats<'a> {
    class: &'a Class<'a>,
    key: &'a str,
    accepts_any_seed: bool,
    owners: BTreeMap<Seat, Owner<'a>>,
    /// The authors who have handed in a run of each seat.
    users: BTreeMap<Seat, BTreeSet<usize>>,
}

impl<'a> Seats<'a> {
    pub fn new(class: &'a Class<'a>, checked: &[Checked], key: &'a str, accepts_any_seed: bool) -> Self {
        let mut seats = Self { class, key, accepts_any_seed, owners: BTreeMap::new(), users: BTreeMap::new() };
        for (row, listed) in class.roster.listed.iter().enumerate().filter(|_| class.has_list) {
            listed
                .ids
                .iter()
                .flat_map(|id| with_local_part(id))
                .for_each(|id| _ = seats.owner_mut(id).rows.insert(row));
        }
        for work in &class.work {
            let ids = work.student.ids.iter().flat_map(|id| with_local_part(id)).chain(work.typed_id());
            ids.for_each(|id| seats.add_given(id, work));
        }
        for hand_in in checked {
            seats.users.entry(Seat::holding(hand_in.seed)).or_default().insert(class.author_of(hand_in));
        }
        seats
    }

    fn owner_mut(&mut self, id: &'a str) -> &mut Owner<'a> {
        let blank = Owner { id, rows: Rows::new(), is_also_a_strangers: false };
        self.owners.entry(Seat::of(self.key, id)).or_insert(blank)
    }

    /// An ID is its listed student's, however it is spelled. One that is not listed is theirs who give it.
    fn add_given(&mut self, id: &'a str, work: &Work<'_>) {
        let (class, mut listed) = (self.class, self.class.roster.with_id(id));
        // A list that is made from the hand-ins is believed only where an account has the ID.
        listed.retain(|row| class.has_list || class.roster.listed[*row].number.as_deref() == Some(id));
        let is_borrowed = matches!(&work.fit, Fit::Open(open) if open.why == Why::Conflict)
            || matches!(work.answer, Some(Answer::Copied(_)));
        if !listed.is_empty() {
            // Of two listed IDs that differ only in their zeros, the exact one decides.
            let owner = self.owner_mut(id);
            if owner.rows.is_empty() {
                owner.rows = listed;
            }
        } else if !is_borrowed {
            match (work.owners(), work.open()) {
                (Some((rows, _)), _) | (_, Some(Open { why: Why::SharedId, named: rows, .. })) => {
                    self.owner_mut(id).rows.extend(rows)
                }
                _ => self.owner_mut(id).is_also_a_strangers = true,
            }
        }
    }

    pub fn owner(&self, hand_in: &Checked) -> Option<&Owner<'a>> {
        self.owners.get(&Seat::holding(hand_in.seed))
    }

    /// Whether a run has the seeds of the ID that was typed beside it.
    pub fn has_typed_seeds(&self, hand_in: &Checked) -> bool {
        self.class.work_of(hand_in).typed_id().is_some_and(|id| Seat::of(self.key, id).has(hand_in.seed))
    }

    /// The verdict on a run. `is_owners_run` says that the student whose
    /// seeds it has handed in the same run.
    pub fn verdict(&self, hand_in: &Checked, is_owners_run: bool) -> Seeds {
        let (class, seat, owner) = (self.class, Seat::holding(hand_in.seed), self.owner(hand_in));
        let (work, is_typed) = (class.work_of(hand_in), self.has_typed_seeds(hand_in));
        let is_typed_in_list = || work.typed_id().is_some_and(|id| !class.roster.with_id(id).is_empty());
        match (work.owners(), &work.answer) {
            (Some((rows, _)), _) if owner.is_some_and(|owner| owner.is_among(rows)) => Seeds::Own,
            (_, Some(Answer::Theirs(_))) if is_typed => Seeds::Confirmed,
            // No mark depends on open work, nor on a stranger's.
            (None, answer) if is_typed && (answer.is_none() || !is_typed_in_list()) => Seeds::Own,
            _ if owner.is_none() && self.accepts_any_seed => Seeds::Earlier,
            (None, _) | (_, Some(Answer::Copied(_))) => Seeds::Foreign,
            // The page writes the ID that gives the seeds, so this line was made from the owner's.
            _ if !seat.is_personal() || is_owners_run && !is_typed => Seeds::Foreign,
            (Some((rows, _)), _)
                if owner.is_none() && self.users[&seat].len() == 1 && self.is_id_unknown(work, rows) =>
            {
                Seeds::Unchecked
            }
            (Some((rows, _)), _) => {
                let label = format!("{}-seeds-{:04x}", work_label(work), seat.tag());
                match class.answers.to(&label, &class.roster) {
                    Some(Answer::Theirs(theirs)) if theirs == *rows => Seeds::Confirmed,
                    Some(Answer::Copied(_) | Answer::Nobodys) => Seeds::Foreign,
                    _ => Seeds::Open(label),
                }
            }
        }
    }

    fn is_id_unknown(&self, work: &Work<'_>, rows: &Rows) -> bool {
        let mut listed_ids = rows.iter().flat_map(|row| &self.class.roster.listed[*row].ids);
        work.student.basis.is_platform() && work.given_ids().next().is_none() && listed_ids.all(|id| id.contains('@'))
    }
}
