//! Chooses the nodes that the stage highlights while no card is shown: before and at a question, and at the summary.
//!
//! The stage takes its highlights from a `Card`, so these functions make one that draws no pins.

use crate::i18n::Lang;
use crate::scene::Subject;
use crate::session::Session;
use crate::sim::{Micros, NodeId};
use kit::board::{Card, Staging};

/// A card that highlights these nodes without numbering them. Pins after a `None` are not drawn.
pub fn unpinned(nodes: Vec<NodeId>) -> Card {
    Card { pins: vec![None, Some(Subject::Nodes(nodes))], ..Card::default() }
}

/// The highlights while the run heads for a card that is hidden, lest it answer a question: the nodes that have taken
/// part since the last card.
pub fn before_card(run: &Session, card_index: usize, lang: Lang) -> Card {
    unpinned(run.card(card_index, lang).others)
}

/// Until its card is reached, keeps on the stage the nodes that it showed `before`. Otherwise a node that only waits would
/// vanish, and come back with its next message.
pub fn keep_actors(staging: &mut Staging, before: &Staging) {
    let Some(card) = staging.card.as_mut().filter(|card| !card.is_reached) else { return };
    for id in before.card.iter().flat_map(|earlier| earlier.actors(&before.scene)) {
        kit::add_once(&mut card.others, id);
    }
}

/// The stage at a question or the summary. It highlights the last card's nodes, and hides messages that were lost
/// before that card. `linger` is how long a lost message usually stays visible.
pub fn after_card(run: &Session, linger: Micros, lang: Lang) -> Staging {
    let story = run.story();
    let last = story
        .iter()
        .enumerate()
        .rev()
        .find_map(|(index, card)| card.reached.map(|reached| (run.card(index, lang), reached)));
    let Some((card, (step, at))) = last else {
        return run.staging(linger, None, lang);
    };
    let mut staging = run.staging(linger.min(run.status().now - at), None, lang);
    // `is_reached` dims all other nodes. That must not hide a non-periodic message, or an act made since the card.
    let is_quiet = staging.scene.messages.iter().all(|message| staging.periodic.contains(&message.id));
    let is_reached = is_quiet && run.script().0.iter().all(|act| act.step < step);
    staging.card = Some(Card { is_reached, ..unpinned(card.actors(&staging.scene)) });
    staging
}

#[cfg(all(test, not(feature = "split")))]
mod tests {
    use super::*;
    use crate::lessons::find;
    use crate::ui::model::walk::{Stop, Walk};

    #[test]
    fn a_question_shows_no_pin_and_no_loss_from_before_its_card() {
        let retry = find("retry").unwrap();
        let (mut run, mut walk) = ((retry.open)(retry.first_params(), 1).unwrap(), Walk::default());
        // The third question comes after two messages were lost, and a third reached the crashed service.
        for _ in 0..3 {
            while walk.next(&mut run).unwrap() != Stop::Question {}
        }
        let lost = |staging: &Staging| staging.scene.messages.iter().filter(|it| it.lost.is_some()).count();
        let long = Micros::from_s(60);
        let staging = after_card(&run, long, Lang::En);
        assert_eq!((lost(&run.staging(long, None, Lang::En)), lost(&staging)), (3, 1));
        let card = staging.card.unwrap();
        assert_eq!(card.told(), 0);
        assert!(!card.actors(&staging.scene).is_empty());
    }
}
