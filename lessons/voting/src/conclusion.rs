//! The sentence that ends the account of a fault: why the vote still gave the right result, or why it gave none.

use crate::Mode;
use crate::outlook::{needed, outlook};
use crate::protocol::Voting;
use crate::protocol::majority::{Majority, Node, Note};
use engine::i18n::{Lang, say};
use engine::sim::{Input, NodeId, What};
use kit::session::{Aftermath, Conclusion};

pub fn conclusion(aftermath: &Aftermath<Voting>, lang: Lang) -> Conclusion {
    let reason = match aftermath.world.protocol() {
        Voting::Majority(majority) if majority.voters == 1 => explain_latest_vote(majority, aftermath, lang),
        _ => None,
    };
    reason.unwrap_or_else(|| outlook(aftermath.world, lang).sentence.into())
}

/// How a request ended for the client.
enum Ending {
    RightOutput,
    OtherOutput,
    GaveUp,
}

/// The reason for the client's latest result, or for its wait. `None` if a fault or a repair has come after the
/// result, or if no sentence here fits it.
fn explain_latest_vote(majority: &Majority, aftermath: &Aftermath<Voting>, lang: Lang) -> Option<Conclusion> {
    let (need, all) = (needed(majority), majority.modules);
    // The voter's id follows those of the modules.
    let voter_id = NodeId(majority.modules);
    // `vote` is the voter's note on the open request. When that request ends, the note moves into `ending`.
    let (mut vote, mut ending) = (None, None);
    for record in aftermath.all() {
        match &record.what {
            What::Input { input, .. } if !matches!(**input, Input::Request(..)) => ending = None,
            What::Noted { note, .. } => match Majority::note_of(note) {
                Some(note @ (Note::Voted { .. } | Note::NoMajority { .. } | Note::VoterFailed { .. })) => {
                    vote = Some((record.id, note))
                }
                Some(Note::Used { right, .. }) => {
                    let how = if *right { Ending::RightOutput } else { Ending::OtherOutput };
                    ending = Some((vote.take(), how));
                }
                _ => {}
            },
            What::Replied { reply: None, .. } => ending = Some((vote.take(), Ending::GaveUp)),
            _ => {}
        }
    }
    let client = aftermath.world.node(majority.client_id()).and_then(Majority::node_of);
    let waits = matches!(client, Some(Node::Client(client)) if client.waiting.is_some());
    if waits && ending.is_none() && aftermath.dropped.is_some() {
        let round = aftermath.world.slot(majority.client_id())?.disk.majority.rounds;
        let voter = Majority::node(aftermath.world, voter_id);
        if matches!(voter, Some(Node::Voter(voter)) if voter.round == round && voter.output.is_some()) {
            return Some(say!(
                lang,
                "The client still waits: the voter has decided, but its output has not arrived. A lost output is not sent again.",
                "客户端仍在等待：表决已经结束，但输出还没有送到。输出一旦丢失，就不会重发。"
            ).into());
        }
        return Some(
            say!(
                lang,
                "The client still waits. It needs the voter's output, and that needs {need} of {all} answers.",
                "客户端仍在等待。它需要表决器的输出，而表决器需要 {all} 个答案中的 {need} 个。"
            )
            .into(),
        );
    }
    let (vote, ending) = ending?;
    let since_request = aftermath.all().rev().take_while(|it| !matches!(it.what, What::Invoked { .. }));
    let mut deliveries = since_request.filter(|it| matches!(it.what, What::Delivered { to, .. } if to == voter_id));
    let has_heard_nothing = kit::is_awake(aftermath.world, voter_id) && deliveries.next().is_none();
    let sentence = match (vote.map(|(_, note)| note), ending) {
        (Some(Note::Voted { votes, .. }), Ending::RightOutput) => say!(
            lang,
            "The result is right: the voter got it from {votes} of {all} modules, which is all that it needs.",
            "结果正确：{all} 个模块中有 {votes} 个把它送到了表决器，这就够了。"
        ),
        (Some(Note::NoMajority { .. }), _) => say!(
            lang,
            "There is no result, because the voter did not get {need} equal answers in time.",
            "没有结果，因为表决器没能及时收到 {need} 个相同的答案。"
        ),
        (Some(Note::Voted { .. }), Ending::GaveUp) => say!(
            lang,
            "There is no result: the voter decided, but its output did not arrive in time, and nothing is sent twice.",
            "没有结果：表决器作出了决定，但它的输出没有及时送到，而消息都不会重发。"
        ),
        (None, Ending::GaveUp) if has_heard_nothing => say!(
            lang,
            "There is no result: no module's answer reached the voter in time, and nothing is sent twice.",
            "没有结果：没有哪个模块的答案及时送到表决器，而消息都不会重发。"
        ),
        (_, Ending::GaveUp) => say!(
            lang,
            "There is no result: nothing came from the only voter in time, and nothing is sent twice.",
            "没有结果：唯一的表决器没有及时送来消息，而消息都不会重发。"
        ),
        _ => return None,
    };
    Some(Conclusion::new(sentence, vote.map(|(record, _)| record).as_slice()))
}
