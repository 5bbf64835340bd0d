//! Known answers: interleavings that were recorded from PostgreSQL, and scenarios from a separate model of the rules.

use engine::checks::Verdict;
use engine::i18n::Lang;
use engine::sim::What;
use kit::session::Wording;
use lesson_isolation::IsolationLesson as This;
use lesson_isolation::protocol::{Answer, DB, Key, Note};
use testkit::scenarios::{check_scenarios, lines, list, settings};
use testkit::{Played, played};

fn balances(run: &Played<This>) -> String {
    Key::ALL.map(|key| format!("{key}={}", run.world.slots()[DB.index()].disk.newest(key).value)).join(" ")
}

/// Plays a recorded line's statements, one each second, and returns the line that this protocol gives. A line is `name
/// | level | steps | balances`. A step is `request = reply`, with `@n` if the reply waited until step n.
fn replayed(line: &'static str, variant: &'static str) -> String {
    let [name, level, steps, _] = Vec::from_iter(line.split(" | "))[..] else { panic!("{line}") };
    let requests = Vec::from_iter((1..).zip(steps.split("; ").map(|step| step.split_once(" = ").unwrap().0)));
    let script = String::from_iter(requests.iter().map(|(second, request)| format!("{second}s request {request}; ")));
    let settings = settings::<This>(&format!("level={level} variant={variant} clients=3 idle_ms=0"));
    let run = played::<This>(&settings, 1, &format!("{script}{}s end", requests.len() + 1));
    // Each reply has its client and its second, which is also the number of a step. A client's replies come in
    // the order of its requests.
    let mut replies = Vec::from_iter(run.records.iter().filter_map(|record| match record.what {
        What::Replied { node, reply: Some(reply), .. } => {
            Some((format!("C{}", node.0), record.at.0 / 1_000_000, reply))
        }
        _ => None,
    }));
    let steps = requests.iter().map(|(asked_s, request)| {
        let Some(index) = replies.iter().position(|(client, ..)| request.starts_with(client)) else {
            return format!("{request} = nothing");
        };
        let (_, answered_s, reply) = replies.remove(index);
        let wait = if answered_s == *asked_s { String::new() } else { format!(" @{answered_s}") };
        format!("{request} = {}{wait}", This::reply(&reply, Lang::En))
    });
    [name, level, &Vec::from_iter(steps).join("; "), &balances(&run)].join(" | ")
}

#[test]
fn every_interleaving_gives_the_replies_waits_and_values_of_postgresql() {
    let files = [
        include_str!("postgresql/classic.txt"),
        include_str!("postgresql/locking.txt"),
        include_str!("postgresql/random.txt"),
    ];
    let recorded = Vec::from_iter(files.into_iter().flat_map(lines));
    assert_eq!(recorded.len(), 277);
    for line in &recorded {
        assert_eq!(replayed(line, "none"), *line);
    }
    for variant in ["dirty-read", "no-conflict-check", "early-unlock", "no-detection"] {
        assert!(recorded.iter().any(|line| replayed(line, variant) != *line), "{variant} passes too");
    }
}

/// A run in the format of `scenarios.txt`: the balances, the replies, the aborts and timeouts, and the lamps that are
/// off.
fn outcome(run: &Played<This>) -> String {
    let replies = run.world.protocol().client_ids().map(|id| {
        let own = run.replies().filter(|(client, _)| *client == id);
        format!("C{}={} ", id.0, list(own.map(|(_, reply)| This::reply(reply, Lang::En))))
    });
    let events = run.notes().filter_map(|(_, note)| match note {
        Note::Answered { client, answer: Answer::Conflict, .. } => Some(format!("C{}:conflict", client.0)),
        Note::Answered { client, answer: Answer::Deadlock, .. } => Some(format!("C{}:deadlock", client.0)),
        Note::Expired { client, .. } => Some(format!("C{}:expired", client.0)),
        _ => None,
    });
    let anomalies = run
        .run
        .properties()
        .into_iter()
        .filter(|it| it.id != "answered" && matches!(it.verdict, Verdict::Witnessed(..)));
    // A lamp is named after the opposite of its anomaly: "no-dirty-read" for "dirty-read", and "serializable"
    // for "not-serializable".
    let off = anomalies.map(|it| it.id.strip_prefix("not-").map_or_else(|| format!("no-{}", it.id), str::to_owned));
    format!("{} {}events={} off={}", balances(run), String::from_iter(replies), list(events), list(off))
}

#[test]
fn every_scenario_gives_its_outcome() {
    assert_eq!(check_scenarios(include_str!("scenarios.txt"), outcome), 23);
}

#[test]
fn a_program_or_a_restart_silently_aborts_the_single_statements_before_it() {
    for (between, expected) in
        [("300ms request C1 deposit y 10", "x=50 y=60 z=2"), ("300ms crash C1; 300ms restart C1", "x=50 y=50 z=2")]
    {
        let script = format!("0s request C1 put x 1; {between}; 1s request C1 put z 2; 1s request C1 commit; 2s end");
        let run = played::<This>(&[], 1, &script);
        assert!(run.replies().all(|(_, reply)| *reply == Answer::Ok), "{between}");
        assert_eq!(balances(&run), expected);
    }
}
