//! Why another replica has become the primary after a fault.

use crate::protocol::{Note, Pbft};
use engine::i18n::{Lang, say};
use kit::add_once;
use kit::session::{Aftermath, Conclusion};

/// `None` unless a new primary has proposed since the fault, after a quorum asked for its view.
pub fn view_change(aftermath: &Aftermath<Pbft>, lang: Lang) -> Option<Conclusion> {
    let (proposal, primary, view) = aftermath.noted().rev().find_map(|(record, id, note)| match *note {
        Note::Proposed(view @ 1.., _) => Some((record, id, view)),
        _ => None,
    })?;
    let (mut askers, mut first_request) = (Vec::new(), None);
    for (record, id, _) in
        aftermath.noted().filter(|(record, _, note)| *record < proposal && **note == Note::AskedForView(view))
    {
        add_once(&mut askers, id);
        first_request = first_request.or(Some(record));
    }
    let pbft = aftermath.world.protocol();
    let (count, new, old) = (askers.len(), primary.0, pbft.primary(view - 1).0);
    let sentence = say!(
        lang,
        "R{new} became the primary, because {count} replicas gave up on R{old} and asked for view {view}, which is R{new}'s turn.",
        "R{new} 成了主副本，因为有 {count} 个副本不再等 R{old}，要求进入视图 {view}，而这个视图轮到 R{new}。"
    );
    (count as u32 >= pbft.quorum()).then_some(Conclusion::new(sentence, &[first_request?, proposal]))
}
