//! Which replies serve a client, in each lesson that has replies which do not.

use netsplit::lessons;
use netsplit::session::{ReplyOf, Wording};
use netsplit::sim::Micros;

#[track_caller]
fn check<L: Wording>(serving: &[ReplyOf<L>], fallbacks: &[ReplyOf<L>], failures: &[ReplyOf<L>]) {
    for (replies, expected) in [(serving, (true, false)), (fallbacks, (false, true)), (failures, (false, false))] {
        for reply in replies {
            assert_eq!((L::serves(reply), L::is_fallback(reply)), expected, "{reply:?}");
        }
    }
}

#[test]
fn results_and_proper_refusals_serve_but_errors_and_fallbacks_do_not() {
    {
        use lessons::dns_failover::{DnsLesson, protocol::Outcome::*, protocol::Site};
        check::<DnsLesson>(&[Served(Site::B)], &[], &[TimedOut(Site::A), NoSuchName, NoAddress]);
    }
    {
        use lessons::hdfs::{HdfsLesson, protocol::Reply::*};
        check::<HdfsLesson>(&[Written(0, 3), Read(0, 2), Done], &[], &[Unreadable, Failed, Refused, Busy]);
    }
    {
        use lessons::isolation::{IsolationLesson, protocol::Answer};
        let failures = [Answer::Conflict, Answer::Deadlock, Answer::Aborted];
        check::<IsolationLesson>(&[Answer::Ok, Answer::Value(0), Answer::Refused], &[], &failures);
    }
    {
        use lessons::load_balancing::{BalancingLesson, protocol::Outcome::*};
        check::<BalancingLesson>(&[Served], &[], &[Error, Busy, NoDatabase, NoServer, Timeout]);
    }
    {
        use lessons::locks::{LocksLesson, protocol::Reply::*};
        check::<LocksLesson>(&[Added, Value(0)], &[], &[Failed]);
    }
    {
        use lessons::retry::{RetryLesson, protocol::Reply::*, protocol::Why};
        let [fresh, cached] = [false, true].map(|cached| Price { price: 5, cached });
        let failures = [false, true].map(|unknown| Failed { why: Why::Attempts, unknown });
        check::<RetryLesson>(&[Paid { receipt: 1 }, fresh], &[Accepted, cached], &failures);
    }
    check::<lessons::self_healing::SelfHealingLesson>(&[true], &[], &[false]);
    {
        use lessons::tracing::{TracingLesson, protocol::Reply};
        let took = Micros::from_ms(80);
        check::<TracingLesson>(&[Reply { ok: true, took }], &[], &[Reply { ok: false, took }]);
    }
    {
        use lessons::transactions::{TransactionsLesson, protocol::Reason::*, protocol::Reply::*};
        let failures = [Busy, Timeout, Cancelled, Backlog].map(Aborted);
        check::<TransactionsLesson>(&[Committed, Sum(0), Aborted(Funds), Aborted(Frozen)], &[], &failures);
    }
    {
        use lessons::voting::protocol::{Reply::*, majority::Output, quorum::Reply};
        let serving = [Majority(Output::Value(7)), Quorum(Reply::Passed(1, 7))];
        let failures = [Majority(Output::NoMajority), Quorum(Reply::Refused), Quorum(Reply::TooFew)];
        check::<lessons::voting::VotingLesson>(&serving, &[], &failures);
    }
}
