//! rustfmt lays out all logic. Only a table may be exempt.

use super::Breach;
use super::source::{Source, closing, words};

/// How many exempt functions with logic each folder still has. A figure may only fall; other folders have none.
const REMAINING: &[(&str, usize)] = &[
    ("crates/kit/", 1),
    ("crates/workshop/", 8),
    ("lessons/checkpoint-rollback/", 17),
    ("lessons/consistent-hashing/", 11),
    ("lessons/counters/", 15),
    ("lessons/dns-failover/", 13),
    ("lessons/hdfs/", 13),
    ("lessons/heartbeat/", 18),
    ("lessons/load-balancing/", 15),
    ("lessons/locks/", 14),
    ("lessons/logs-and-clocks/", 13),
    ("lessons/monitoring/", 12),
    ("lessons/paxos/", 9),
    ("lessons/primary-backup/", 17),
    ("lessons/quorum-replication/", 18),
    ("lessons/raft/", 9),
    ("lessons/redundancy/", 18),
    ("lessons/retry/", 6),
    ("lessons/self-healing/", 16),
    ("lessons/shared-memory/", 13),
    ("lessons/tracing/", 12),
    ("lessons/transactions/", 13),
    ("lessons/voting/", 26),
];

const LOGIC: [&str; 5] = ["let", "if", "for", "while", "loop"];

const SKIPPED: &str = "rustfmt::skip is for tables: move the table into a constant, and let \
    rustfmt lay out the function";
const FEWER: &str = "fewer functions are exempt from rustfmt now: lower the figure in REMAINING";

/// Each exempt function or module with logic in it.
pub fn in_code(source: &Source) -> Vec<Breach> {
    let code = &source.code;
    let with_logic = |(at, _): (usize, &str)| {
        let open = at + code[at..].find(['{', '='])?;
        code[open..].starts_with('{').then_some(())?;
        let mut head = words(&code[at..open]).map(|(_, word)| word);
        head.find(|word| ["fn", "mod", "impl"].contains(word))?;
        let name = head.next()?;
        let mut body = words(&code[open..closing(code, open)]);
        body.any(|(_, word)| LOGIC.contains(&word)).then(|| Breach {
            path: source.path.to_owned(),
            line: source.line(at),
            found: format!("`{name}`"),
            rule: SKIPPED,
        })
    };
    let marks = code.match_indices("rustfmt::skip");
    marks.filter_map(with_logic).collect()
}

pub fn breaches(files: &[(String, String)]) -> Vec<Breach> {
    let sources = files.iter().filter(|(path, _)| path.ends_with(".rs"));
    let found = sources.flat_map(|(path, text)| in_code(&Source::new(path, text)));
    beyond(found.collect(), REMAINING)
}

/// Leaves out the folders that have exactly their figure.
fn beyond(mut found: Vec<Breach>, remaining: &[(&str, usize)]) -> Vec<Breach> {
    for (folder, allowed) in remaining {
        let is_inside = |breach: &Breach| breach.path.starts_with(folder);
        let count = found.iter().filter(|it| is_inside(it)).count();
        if count <= *allowed {
            found.retain(|it| !is_inside(it));
        }
        found.extend((count < *allowed).then(|| Breach {
            path: file!().to_owned(),
            line: 1,
            found: format!("{count} in {folder}"),
            rule: FEWER,
        }));
    }
    found
}

#[test]
fn exempt_logic_is_caught_and_a_table_is_not() {
    let check = |item: &str, expect: &[_]| {
        let text = format!("#[rustfmt::skip]\n{item}\nfn other() {{ let a = 1; }}");
        super::source::check(in_code, "src/a.rs", &text, expect);
    };
    check("pub fn f() { if a { b } }", &[(1, "f", SKIPPED)]);
    check("mod m { fn f() { let a = 1; } }", &[(1, "m", SKIPPED)]);
    check("fn rows() -> Vec<A> { vec![A { b: \"if\" }] }", &[]);
    check("const A: [fn(); 1] = [|| { let a = 1; }];", &[]);
}

#[test]
fn the_remaining_exemptions_can_neither_rise_nor_go_unused() {
    let rules = |allowed| {
        let text = "#[rustfmt::skip] fn f() { loop {} }";
        let found = in_code(&Source::new("a/b.rs", text));
        let left = beyond(found, &[("a/", allowed)]);
        Vec::from_iter(left.iter().map(|breach| breach.rule))
    };
    assert_eq!([0, 1, 2].map(rules), [&[SKIPPED][..], &[], &[FEWER]]);
}
