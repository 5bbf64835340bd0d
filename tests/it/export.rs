//! A run in the formats of other tools: what is exported is the run, and can be read again.

mod notes;
mod stored;
mod usable;

use netsplit::i18n::Lang;
use netsplit::lessons;
use netsplit::session::export::{Format, export};
use netsplit::session::words::{NamesOf, parse, play};
use netsplit::session::{Params, Session};
use std::collections::BTreeMap;
use std::io::Write as _;
use std::process::{Command, Stdio};

/// Writes, reads, a crash, and a message that is lost.
const SCRIPT: &str = "\
300ms request C1 put x 1
500ms request C1 get x
600ms cut S1>S2
700ms crash leader
1.5s request C1 put x 2
3s request C1 get x
";

/// A run of Raft, played to four seconds.
fn run() -> Box<Session> {
    let entry = lessons::find("raft").expect("the lesson is there");
    let mut run = (entry.open)(Params::defaults(entry.params), 1).expect("its defaults open");
    run.set_questions(false);
    let script = parse(SCRIPT, &NamesOf(&run)).expect("the script can be read");
    play(&mut run, &script).expect("the script can be played");
    let until = netsplit::sim::Micros::from_s(4);
    run.advance(until, 100_000);
    run
}

/// Runs `netsplit` on `input`. Returns the exit status, and standard output followed by standard error.
fn netsplit(arguments: &[&str], input: &str) -> (i32, String) {
    let mut child = Command::new(env!("CARGO_BIN_EXE_netsplit"))
        .args(arguments)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("it starts");
    let mut stdin = child.stdin.take().expect("it reads");
    stdin.write_all(input.as_bytes()).expect("it takes it");
    drop(stdin);
    let output = child.wait_with_output().expect("it ends");
    let words = String::from_utf8_lossy(&output.stdout) + String::from_utf8_lossy(&output.stderr);
    (output.status.code().unwrap_or(-1), words.into_owned())
}

#[test]
fn the_history_is_judged_as_in_the_run_and_a_false_answer_is_seen() {
    let history = export(&run(), Format::Edn, Lang::En);
    let (code, words) = netsplit(&["lin", "--model", "kv", "-"], &history);
    assert_eq!(code, 0, "{words}");
    let wrong = history.replace(":type :ok, :f :read, :value [\"x\" 2]", ":type :ok, :f :read, :value [\"x\" 1]");
    assert_ne!(wrong, history, "{history}");
    let (code, words) = netsplit(&["lin", "--model", "kv", "-"], &wrong);
    assert_eq!(code, 1, "{words}");
}

#[test]
fn the_table_and_the_list_have_every_event_once() {
    let run = run();
    let count = run.record_count() as usize;
    let table = export(&run, Format::Csv, Lang::Zh);
    let mut reader = csv::Reader::from_reader(table.as_bytes());
    let rows: Vec<csv::StringRecord> = reader.records().map(|row| row.expect("a row")).collect();
    assert_eq!(rows.len(), count);
    let list = export(&run, Format::Json, Lang::En);
    let list: Vec<serde_json::Value> = serde_json::from_str(&list).expect("JSON");
    assert_eq!(list.len(), count);
    for (k, event) in list.iter().enumerate() {
        assert_eq!(event["record"], k, "in order");
        assert!(event["cause"].as_u64().is_none_or(|cause| cause < k as u64), "{event}");
    }
}

#[test]
fn clocks_grow_and_what_is_received_was_sent_before() {
    let log = export(&run(), Format::Shiviz, Lang::En);
    let (pattern, log) = log.split_once("\n\n").expect("a pattern and an empty delimiter");
    assert_eq!(pattern, r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)");
    let lines: Vec<&str> = log.lines().collect();
    assert!(lines.len() > 100 && lines.len().is_multiple_of(2));
    let mut last: BTreeMap<&str, BTreeMap<String, u64>> = BTreeMap::new();
    for pair in lines.chunks(2) {
        let (host, clock) = pair[0].split_once(' ').expect("a host and a clock");
        let clock: BTreeMap<String, u64> = serde_json::from_str(clock).expect("a clock");
        let before = last.entry(host).or_default();
        assert_eq!(clock[host], before.get(host).unwrap_or(&0) + 1, "{pair:?}");
        assert!(before.iter().all(|(clock_host, count)| clock[clock_host] >= *count), "{pair:?}");
        *before = clock.clone();
        if let Some((_, rest)) = pair[1].split_once(" receives from ") {
            let from = rest.split(':').next().expect("a sender");
            let known = &last[from];
            assert!(clock[from] > 0 && clock[from] <= known[from], "{pair:?}");
        }
    }
}

type Clock = BTreeMap<String, usize>;

/// The clocks of each host's events, if ShiViz's parser (`js/model/parser.js`) finds all of them in this file.
fn shiviz_hosts(file: &str) -> Result<BTreeMap<&str, Vec<Clock>>, &'static str> {
    let head = concat!(r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)", "\n\n");
    let log = file.strip_prefix(head).ok_or("no pattern")?.trim();
    // In JavaScript, a dot matches none of these.
    let lines: Vec<&str> = log.split(['\n', '\r', '\u{2028}', '\u{2029}']).collect();
    if !lines.len().is_multiple_of(2) {
        return Err("not two lines per event");
    }
    let mut hosts: BTreeMap<&str, Vec<Clock>> = BTreeMap::new();
    for pair in lines.chunks(2) {
        let (host, clock) = pair[0].split_once(char::is_whitespace).ok_or("no clock")?;
        let clock: Clock = serde_json::from_str(clock).map_err(|_| "no clock")?;
        if host.is_empty() || !clock.contains_key(host) {
            return Err("no own count");
        }
        hosts.entry(host).or_default().push(clock);
    }
    Ok(hosts)
}

/// Checks a log against the rules of ShiViz's graph (`js/model/modelGraph.js`). A host numbers its events 1, 2, 3, and
/// each vector clock is the maximum of the host's previous clock and the clocks of the events that it has just learnt
/// of.
///
/// ShiViz defines the last two rules below, but does not enforce them.
fn shiviz_reads(file: &str) -> Result<(), &'static str> {
    let hosts = shiviz_hosts(file)?;
    for (host, clocks) in &hosts {
        let mut before = &Clock::new();
        for (number, clock) in (1..).zip(clocks) {
            if clock[*host] != number {
                return Err("own counts are not 1, 2, 3");
            }
            let mut implied = before.clone();
            let has_advanced =
                |(clock_host, count): &(&String, &usize)| clock_host != host && before.get(*clock_host) < Some(*count);
            for (other, count) in clock.iter().filter(has_advanced) {
                let events = hosts.get(other.as_str()).ok_or("an unknown host")?;
                let cause = count.checked_sub(1).and_then(|at| events.get(at));
                for (clock_host, count) in cause.ok_or("an unknown event")? {
                    let known = implied.entry(clock_host.clone()).or_default();
                    *known = (*known).max(*count);
                }
            }
            if implied.insert((*host).to_owned(), number) >= Some(number) {
                return Err("a cycle");
            }
            if implied != *clock {
                return Err("not the clock of its causes");
            }
            before = clock;
        }
    }
    Ok(())
}

#[test]
fn each_rule_of_shiviz_refuses_a_damaged_log() {
    let good = export(&played("logs-and-clocks", "0s end"), Format::Shiviz, Lang::En);
    let (head, _) = good.split_once("\n\n").expect("a pattern");
    // A bar separates lines.
    for (log, expect) in [
        (r#"A {"A":1}|a|B {"A":1, "B":1}|b"#, None),
        ("", Some("not two lines per event")),
        (r#"A {"A":1}|a|more"#, Some("not two lines per event")),
        (r#"A 1 {"A 1":1}|a"#, Some("no clock")),
        (r#"A {A:1}|a"#, Some("no clock")),
        (r#"A {"B":1}|a"#, Some("no own count")),
        (r#"A {"A":2}|a"#, Some("own counts are not 1, 2, 3")),
        (r#"A {"A":1}|a|A {"A":3}|b"#, Some("own counts are not 1, 2, 3")),
        (r#"A {"A":1, "B":1}|a"#, Some("an unknown host")),
        (r#"A {"A":1}|a|B {"A":2, "B":1}|b"#, Some("an unknown event")),
        (r#"A {"A":1, "B":1}|a|B {"A":1, "B":1}|b"#, Some("a cycle")),
        (r#"A {"A":1}|a|B {"A":1, "B":1}|b|C {"B":1, "C":1}|c"#, Some("not the clock of its causes")),
    ] {
        let file = format!("{head}\n\n{}\n", log.replace('|', "\n"));
        assert_eq!(shiviz_reads(&file).err(), expect, "{log}");
    }
    assert_eq!(shiviz_reads("A {\"A\":1}\na\n"), Err("no pattern"));
}

#[test]
fn the_diagram_has_every_message_and_shows_which_were_lost() {
    let run = run();
    let diagram = export(&run, Format::Mermaid, Lang::En);
    assert!(diagram.starts_with("sequenceDiagram\n    participant S1\n"));
    let sent = diagram.lines().filter(|line| line.contains("->>") || line.contains("-x"));
    let all = run.space_time(netsplit::sim::Micros::ZERO, run.status().now, usize::MAX);
    assert_eq!(sent.count(), all.arrows.len());
    assert!(diagram.contains("-x"), "the crash lost something");
    assert!(diagram.contains("Note over S5: becomes leader of term 1"), "{diagram}");
}

#[test]
fn the_command_line_prints_it_and_names_the_formats() {
    let raft = ["run", "raft", "--until", "1s", "--export"];
    for format in Format::ALL {
        let (code, words) = netsplit(&[&raft[..], &[format.name()]].concat(), "");
        assert!(code == 0 && !words.is_empty(), "{}: {words}", format.name());
    }
    let (code, words) = netsplit(&[&raft[..], &["pdf"]].concat(), "");
    assert_eq!(code, 2);
    assert!(words.contains("csv, json, edn, mermaid, shiviz, otlp"), "{words}");
}

fn played(lesson: &str, script: &str) -> Box<Session> {
    let entry = lessons::find(lesson).expect("the lesson is there");
    let mut run = (entry.open)(Params::defaults(entry.params), 1).expect("its defaults open");
    let script = parse(script, &NamesOf(&run)).expect("the script can be read");
    play(&mut run, &script).expect("the script can be played");
    run
}

/// The spans of an OTLP export, each as the services on its path from the root. Failed spans are marked with `!`.
fn otlp_paths(run: &Session) -> Vec<String> {
    let file: serde_json::Value = serde_json::from_str(&export(run, Format::Otlp, Lang::Zh)).expect("JSON");
    let mut paths: BTreeMap<(&str, &str), String> = BTreeMap::new();
    for resource in file["resourceSpans"].as_array().expect("a list") {
        let span = &resource["scopeSpans"][0]["spans"][0];
        let text = |key: &str| span[key].as_str().expect("a string");
        let (trace, id) = (text("traceId"), text("spanId"));
        assert!(netsplit::protocols::tracing::parse(&format!("00-{trace}-{id}-01")).is_some());
        assert!(text("startTimeUnixNano") <= text("endTimeUnixNano"));
        let above = match text("parentSpanId") {
            "" => "",
            parent => &paths[&(trace, parent)],
        };
        let service = resource["resource"]["attributes"][0]["value"]["stringValue"].as_str();
        let mark = if span["status"]["code"] == 2 { "!" } else { "" };
        let node = service.and_then(|service| service.rsplit(' ').next());
        let path = format!("{above}{}{mark}", node.expect("a name"));
        assert_eq!(paths.insert((trace, id), path), None);
    }
    let mut paths: Vec<String> = paths.into_values().collect();
    paths.sort();
    paths
}

#[test]
fn otlp_has_the_tree_of_an_order() {
    let run = played("tracing", "1s lie W fails-100\n1s request U order\n2s end");
    assert_eq!(otlp_paths(&run).join(" "), "F FF FFO FFOO FFOO FFOO FFOOD FFOOS FFOOSS FFOOSSD FFOOW!");
    let latest = run.spans(netsplit::sim::Micros::ZERO, run.status().now, 1, Lang::En);
    assert_eq!(latest.len(), 5, "the waterfall shows all ancestors of a span");
}

#[test]
fn otlp_has_the_messages_of_a_lesson_without_spans() {
    let run = played("logs-and-clocks", "1s cut B1>B2\n1s request B1 pay B2\n2s end");
    assert_eq!(otlp_paths(&run), ["netsplit", "netsplitB1", "netsplitB1!", "netsplitL"]);
}

#[test]
fn a_counter_history_is_accepted_unless_a_read_is_stale() {
    let entry = lessons::find("counters").expect("the lesson is there");
    for (reader, expect) in [("C1", 0), ("C2", 1)] {
        let mut run = (entry.open)(Params::defaults(entry.params), 1).expect("defaults hold");
        run.set_questions(false);
        let script = format!("0s request C1 add 5\n0s request C1 sub 2\n300ms request {reader} read\n1s end");
        let script = parse(&script, &NamesOf(&run)).expect("the script is well formed");
        play(&mut run, &script).expect("the script plays");
        let history = export(&run, Format::Edn, Lang::En);
        let (code, words) = netsplit(&["lin", "--model", "counter", "-"], &history);
        assert_eq!(code, expect, "{words}");
    }
}

#[test]
fn a_voting_history_has_the_values_that_were_read() {
    let args = "run voting --param mode=quorum --export edn --script -";
    let script = "0s request C1 add 5\n2s request C1 read\n4s end";
    let (_, history) = netsplit(&args.split(' ').collect::<Vec<_>>(), script);
    assert!(history.contains(":ok, :f :read, :value 5"), "{history}");
    let (code, words) = netsplit(&["lin", "--model", "counter", "-"], &history);
    assert_eq!(code, 0, "{words}");
}

#[test]
fn a_quorum_history_has_keys_deletions_and_conflicts() {
    let history = |second: &str| {
        let script = format!(
            "0s request C1 put 1\n{second}\n1s request C1 get\n2s request C1 put 3\n\
             3s request C1 get S2\n4s request C1 delete\n5s request C2 get\n6s end"
        );
        export(&played("quorum-replication", &script), Format::Edn, Lang::En)
    };
    let (sound, conflict) = (history(""), history("0s request C2 put 2"));
    let stale = sound.replace(":read, :value [\"x\" 3]", ":read, :value [\"x\" 1]");
    for (history, expect) in [(sound, 0), (stale, 1), (conflict, 1)] {
        let (code, words) = netsplit(&["lin", "--model", "kv", "-"], &history);
        assert_eq!(code, expect, "{words}");
    }
}

#[test]
fn a_history_stays_readable_after_a_client_gives_up_or_crashes() {
    let script = "0s partition C1 | S2,S3\n0s request C1 put x 1\n8s request C1 put x 2\n8.1s crash C1\n\
        8.2s restart C1\n8.2s heal all\n9s request C1 get x\n10s end";
    let history = export(&played("shared-memory", script), Format::Edn, Lang::En);
    assert!(history.contains(":info"), "{history}");
    let (code, words) = netsplit(&["lin", "--model", "kv", "-"], &history);
    assert_eq!(code, 0, "{words}");
}

#[test]
fn every_lesson_exports_a_run_in_every_format() {
    for entry in lessons::all() {
        let id = entry.about.id;
        let runs = std::fs::read_to_string(crate::common::record_path(id, "runs.txt"));
        let runs = runs.expect("every lesson has stored runs");
        let link = runs.split_whitespace().nth(1).expect("a name and a link");
        let run = (entry.open_link)(link).expect("a stored run opens");
        for format in Format::ALL {
            let text = export(&run, format, Lang::En);
            let is_whole = match format {
                Format::Json | Format::Otlp => serde_json::from_str::<serde_json::Value>(&text).is_ok(),
                Format::Edn => text.matches(":invoke").count() >= run.history(usize::MAX, Lang::En).len(),
                _ => text.lines().count() > 3,
            };
            assert!(is_whole, "{id} {format:?}");
        }
    }
}
