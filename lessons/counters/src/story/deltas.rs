//! Replicas send only the slots that changed, and catch up after a lost delta and a crash.

use super::{
    Card, Script, arrived_count, client_request, confirms, drop_one, drops, fact_of_all, fact_of_updated,
    gossip_questions, r1_sends,
};
use super::{count_from_r1, fact_of_peers, is_nonempty_delta, is_settled, request};
use crate::CountersLesson as This;
use crate::cluster::{R1, R2, agree, own};
use crate::protocol::Request::Add;
use kit::scene::Subject;
use kit::{crash, everybody_runs, is_down, restart_somebody, track};

pub const SCRIPT: Script = Script::new("deltas", track!("Deltas", "增量", ["mode" = "delta"]), CARDS, gossip_questions);

const CARDS: &[Card] = &[
    Card::new("deltas", everybody_runs).pins(|seen| vec![seen.fact(R1, "slots"), fact_of_all(seen, "sends")]),
    Card::new("first", |_, records| confirms(records, 2))
        .act(|world| request(world, R1, Add(2)))
        .pins(|seen| vec![client_request(seen), fact_of_updated(seen, "slots"), seen.fact(R1, "first")]),
    Card::new("known", |world, _| own(world, R2).p > 0 && is_settled(world))
        .act(|world| request(world, R2, Add(4)).filter(|_| own(world, R2).p == 0))
        .fast_forward()
        .pins(|seen| vec![client_request(seen), fact_of_all(seen, "slots"), seen.fact(R1, "acks")]),
    Card::new("small", |_, records| r1_sends(records, is_nonempty_delta))
        .act(|world| request(world, R1, Add(3)).filter(|_| agree(world)))
        .pins(|seen| vec![fact_of_updated(seen, "slots"), fact_of_updated(seen, "slots").and(count_from_r1(seen))]),
    Card::new("dropped", drops)
        .act(|world| drop_one(world, |from, message| from == R1 && is_nonempty_delta(message)))
        .waits_for_message()
        .pins(|seen| vec![seen.message(|it| it.lost), seen.fact(R1, "again")]),
    Card::new("crashed", |world, _| is_down(world, R1))
        .act(|world| crash(world, R1))
        .pins(|seen| vec![seen.fact(R1, "slots"), seen.fact(R1, "acks"), fact_of_peers(seen, "slots")]),
    Card::new("behind", |_, records| r1_sends(records, is_nonempty_delta))
        .act(restart_somebody::<This>)
        .pins(|seen| vec![Some(Subject::fact(R1, "acks")), count_from_r1(seen)]),
    Card::new("caught-up", |world, _| agree(world))
        .pins(|seen| vec![arrived_count(seen, &|from, _| from == R1), fact_of_all(seen, "value")]),
];
