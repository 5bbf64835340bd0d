//! Why leaders come and go, in a lesson whose servers elect one.

use super::acts::{can_deliver, is_awake};
use crate::session::{Aftermath, Conclusion, NoteOf, Picture};
use engine::i18n::{Lang, say};
use engine::sim::{Input, NodeId, What};

/// Leadership counts as unstable from this many new leaders on.
const LEADERS_MIN: usize = 3;

/// Says that leaders come and go since the last fault or repair, and names a server that unseats them. `None` if
/// leadership is stable. `is_candidacy` and `is_victory` recognise the notes of a server that stands, and that wins.
pub fn unstable_leadership<L: Picture>(
    aftermath: &Aftermath<'_, L::P>,
    [is_candidacy, is_victory]: [fn(&NoteOf<L>) -> bool; 2],
    lang: Lang,
) -> Option<Conclusion> {
    let world = aftermath.world;
    let is_act =
        |what: &What<L::P>| matches!(what, What::Input { input, .. } if !matches!(**input, Input::Request(..)));
    let (mut candidates, mut victories) = (Vec::new(), Vec::new());
    for record in aftermath.records.iter().rev().take_while(|it| !is_act(&it.what)) {
        match &record.what {
            What::Noted { node, note } if is_candidacy(note) => candidates.push(*node),
            What::Noted { note, .. } if is_victory(note) => victories.push(record),
            _ => {}
        }
    }
    // The latest victory comes first. A leader that has lasted longer than all the changes before it is stable.
    let (latest, earliest) = (victories.first()?, victories.get(LEADERS_MIN - 1).and(victories.last())?);
    if world.now() - latest.at > latest.at - earliest.at {
        return None;
    }
    let keeps_standing = |id: &NodeId| candidates.iter().filter(|it| *it == id).count() >= LEADERS_MIN;
    let is_deaf = |id: &NodeId| {
        let others = || world.ids().filter(|other| other != id && L::is_server(world, *other));
        is_awake(world, *id)
            && others().all(|other| !can_deliver(world, other, *id))
            && others().any(|other| can_deliver(world, *id, other))
    };
    let sentence = match world.ids().filter(keeps_standing).find(is_deaf).map(|id| L::name(world, id)) {
        Some(name) => say!(
            lang,
            "Leaders come and go. {name} hears no other server, so it stands for election again and again, and that unseats them.",
            "领导者不断更换。{name} 听不到其他服务器，于是一次次发起竞选，迫使领导者下台。"
        ),
        None => say!(
            lang,
            "Leaders come and go: a server that does not hear the leader in time stands for election, and unseats it.",
            "领导者不断更换：没能及时听到领导者的服务器会发起竞选，迫使它下台。"
        ),
    };
    Some(Conclusion::new(sentence, &[latest.id]))
}
