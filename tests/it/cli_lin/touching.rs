//! An operation that begins at the very time at which another ends. If both are of one client they keep their order;
//! otherwise they count as concurrent.

use super::{check, lin};
use crate::common::cli::text;
use netsplit::checks::linearizable::{Limits, Verdict};
use netsplit::histories::{LinModel, Recording};
use netsplit::i18n::Lang;
use oorandom::Rand32;

#[derive(Copy, Clone, Debug)]
struct Op {
    client: u32,
    is_put: bool,
    key: usize,
    value: u32,
    call: u32,
    end: Option<u32>,
}

fn to_edn(all: &[Op]) -> String {
    let record = |&Op { client, is_put, key, value, call, end }: &Op| {
        let f = if is_put { "put" } else { "get" };
        let end = end.map_or("nil".to_owned(), |end| end.to_string());
        format!("{{:client {client} :op :{f} :key {key} :value {value} :call {call} :return {end}}}\n")
    };
    all.iter().map(record).collect()
}

#[test]
fn a_client_reads_what_it_has_just_written() {
    let history = |reader: &str| {
        format!("{{:client 1 :op :write :value 1 :call 0 :return 10}}\n{{{reader} :op :read :call 10 :return 20}}\n")
    };
    check("register", &history(":client 1"), false);
    check("register", &history(":client 2"), true);
    check("register", &history("").replace(":client 1", ""), true);
    let shared = history(":client 1") + "{:client 1 :op :read :call 5 :return 6}";
    let output = lin(&["--model", "register", "-"], &shared);
    assert_eq!(output.status.code(), Some(0));
    assert!(text(&output.stderr).contains("line 3: client 1 begins this operation before"));
}

#[test]
fn the_order_of_clients_links_keys() {
    let op = |client, is_put, key, call| {
        let (value, end) = (u32::from(is_put), Some(call + 10));
        Op { client, is_put, key, value, call, end }
    };
    let all = [op(1, true, 0, 0), op(1, false, 1, 10), op(2, true, 1, 0), op(2, false, 0, 10)];
    let history = Recording::read(&to_edn(&all), LinModel::Kv, Some("0"), &mut drop).expect("it is valid");
    assert!(matches!(history.check(&Limits::of(1_000)).verdict, Verdict::Not(_)));
    let objection = history.objection(&[], 2, Lang::En).unwrap_or_default();
    assert!(objection.contains("The client rules this out"), "{objection}");
}

/// Whether the remaining operations can be linearized from the state `store`, by trying every order. Each client's
/// operations must be listed in that client's order.
fn has_order(remaining: &[Op], store: [u32; 2]) -> bool {
    let can_begin = |(nth, op): (usize, &Op)| {
        let must_come_first = |(at, other): (usize, &Op)| {
            other.end.is_some_and(|end| end < op.call || (other.client == op.client && at < nth))
        };
        let (mut rest, mut after) = (remaining.to_vec(), store);
        rest.remove(nth);
        after[op.key] = op.value;
        (op.is_put || after == store) && !remaining.iter().enumerate().any(must_come_first) && has_order(&rest, after)
    };
    remaining.iter().all(|op| op.end.is_none()) || remaining.iter().enumerate().any(can_begin)
}

#[test]
fn the_verdict_is_that_of_trying_every_order() {
    let mut linearizable_count = 0;
    for seed in 0..4_000 {
        let mut random = Rand32::new(seed);
        let mut below = |end| random.rand_range(0..end);
        let mut all = Vec::new();
        for client in 0..3 {
            let mut call = 0;
            for _ in 0..3 {
                let (is_put, key, value) = (below(2) == 0, below(2) as usize, below(2));
                // Most durations and gaps are zero, so that many times are equal.
                let at = call + below(3) / 2;
                let end = (below(12) > 0).then_some(at);
                all.push(Op { client, is_put, key, value, call, end });
                call = at + below(6) / 5;
            }
        }
        let records = to_edn(&all);
        let history = Recording::read(&records, LinModel::Kv, Some("0"), &mut drop).expect("it is valid");
        match history.check(&Limits::of(100_000)).verdict {
            Verdict::Linearizable(order) => {
                assert!(has_order(&all, [0; 2]) && history.is_complete(&order), "{records}");
                for (nth, next) in order.iter().enumerate() {
                    assert_eq!(history.objection(&order[..nth], *next, Lang::En), None, "{records}");
                }
                linearizable_count += 1;
            }
            verdict => assert!(matches!(verdict, Verdict::Not(_)) && !has_order(&all, [0; 2]), "{records}"),
        }
    }
    assert!((400..3_600).contains(&linearizable_count), "{linearizable_count}");
}
