//! What the playground says when the voter's output is lost, or a single module lies.

use engine::i18n::Lang;
use engine::sim::{Input, MessageFault, Micros, NodeId};
use kit::scene::Piece;
use testkit::suites::playground::Trial;

/// The side of the playground on which the majority decides.
const WITH_VOTE: usize = 0;
/// The suggested act "Compute 7²".
const COMPUTE: usize = 1;
/// The voter follows the three modules.
const VOTER: usize = 3;

#[test]
fn the_voter_shows_a_lost_output_and_the_wait_for_it_ends() {
    let mut trial = Trial::new(&lesson_voting::ENTRY, WITH_VOTE);
    assert!(trial.press(COMPUTE));
    let output = (0..100).find_map(|_| {
        trial.wait(Micros::from_ms(1));
        trial.run.scene(Micros::ZERO, Lang::En).messages.into_iter().find(|it| it.words.contains("output"))
    });
    assert!(trial.act(Input::Message(output.expect("the voter decides").id, MessageFault::Drop)));
    for (ms, outcome) in [(1, "no result so far"), (400, "no result arrived")] {
        trial.wait(Micros::from_ms(ms));
        let staging = trial.run.staging(Micros::ZERO, None, Lang::En);
        let fact = staging.plates[VOTER].facts.iter().find(|it| it.id == "output").expect("the voter has this row");
        assert!(matches!(&fact.value[..], [Piece::Chip(value, _)] if value == "49"), "{fact:?}");
        assert_eq!(trial.present()[WITH_VOTE].words, outcome);
    }
}

#[test]
fn no_lie_presumes_other_liars() {
    let lies = Trial::new(&lesson_voting::ENTRY, WITH_VOTE).run.lies(NodeId(0));
    assert!(!lies.is_empty() && lies.iter().all(|it| !it.label.get(Lang::En).contains("others")));
}
