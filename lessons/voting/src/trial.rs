//! The request with which free play tries each mode, and what counts as its success.

use crate::byzantine::{part, shown};
use crate::protocol::byzantine::{self, Byzantine, Command, Order};
use crate::protocol::majority::{self, Input};
use crate::protocol::{Note, Reply, Request, Voting, quorum};
use crate::{Mode, Record, World, lies};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, What};
use kit::session::TrialRequest;
use kit::session::playground::Played;

pub fn request(protocol: &Voting) -> TrialRequest<Voting> {
    match protocol {
        Voting::Majority(_) => TrialRequest::new(("request", "请求"), |it| *it == Request::Majority(Input(7)))
            .shown_by(is_right_result)
            .described_as(("gets the right result", "得到正确结果")),
        Voting::Quorum(_) => TrialRequest::new(("read", "读取"), |it| *it == Request::Quorum(quorum::Request::Read))
            .answered_with(|it| matches!(it, Reply::Quorum(quorum::Reply::Value(..)))),
        // A general that hears too little retreats, so only an attack shows that the order got through.
        Voting::Byzantine(_) => TrialRequest::new(("order to attack", "进攻命令"), |it| {
            *it == Request::Byzantine(Command(Order::Attack))
        })
        .sent_by(is_first_loyal)
        .shown_by(is_attack_obeyed)
        .described_as(("is obeyed by all loyal lieutenants", "得到所有忠诚副官的服从"))
        .explained_by(fast_clock),
    }
}

fn is_right_result(_: &World, record: &Record) -> bool {
    matches!(record.what, What::Noted { note: Note::Majority(majority::Note::Used { right: true, .. }), .. })
}

fn is_first_loyal(world: &World, id: NodeId) -> bool {
    world.ids().find(|it| kit::is_awake(world, *it) && !lies(world, *it)) == Some(id)
}

/// Whether every loyal lieutenant that runs has now decided to attack.
fn is_attack_obeyed(world: &World, record: &Record) -> bool {
    let is_loyal = |id: &NodeId| kit::is_awake(world, *id) && !lies(world, *id);
    let attacks = |id| part(world, id).is_some_and(|(_, battle)| battle.decided == Some(Order::Attack));
    matches!(record.what, What::Noted { note: Note::Byzantine(byzantine::Note::Decided { .. }), .. })
        && shown(world)
            .is_some_and(|(commander, _)| world.ids().filter(is_loyal).all(|id| id == commander || attacks(id)))
}

fn fast_clock(played: &Played<Voting>, lang: Lang) -> Option<String> {
    let is_fast = |id| played.world.slot(id).is_some_and(|slot| slot.clock.drift_ppm() > 0);
    let is_late = |note| matches!(Byzantine::note_of(note), Some(byzantine::Note::Ignored { .. }));
    let (_, id, _) = played.notes().find(|(_, id, note)| is_fast(*id) && is_late(note))?;
    Some(say!(
        lang,
        "G{id}'s clock runs fast, so its rounds end before the messages arrive.",
        "G{id} 的时钟走得快，消息还没到，它的回合就结束了。"
    ))
}
