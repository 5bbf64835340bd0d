//! Tests of `Trace`: each handler's effects with their lines, and a failure's sides, which are the steps that led to
//! each of two conflicting events.

use crate::common::*;
use engine::i18n::Lang;
use engine::sim::{Input, Micros, NodeFault, NodeId};
use kit::session::{STEPS_MAX, Session};
use netsplit_workshop::trace::Step;
use netsplit_workshop::{CodeLink, Scenario, Trace};

fn traced(source: &str, run: &Session) -> Trace {
    let mut trace = Trace::new(&program(source));
    trace.follow(run);
    trace
}

/// The sides of the first failure of a program, as text.
fn sides_of(id: &str, source: &str, first_seed: u64) -> Vec<String> {
    let checker = checker(id, source);
    let seed = (first_seed..500).find(|seed| checker.fails(*seed).unwrap());
    let failure = checker.failure(seed.unwrap()).unwrap().unwrap();
    rendered_sides(source, &failure.scenario.play(assignment(id), &program(source)))
}

fn rendered_sides(source: &str, run: &Session) -> Vec<String> {
    let trace = traced(source, run);
    let texts = trace.sides().into_iter().map(|side| render(&trace, &side.steps));
    texts.collect()
}

/// Steps as text: each heading, and below it the effects after their lines.
fn render(trace: &Trace, steps: &[Step]) -> String {
    let mut text = String::new();
    for step in steps {
        text += &format!("{}\n", trace.heading(step, Lang::En));
        for effect in &step.effects {
            let line = effect.line.map_or("-".to_owned(), |line| line.to_string());
            text += &format!("  {line} {}\n", trace.words(step, effect, Lang::En));
        }
    }
    text
}

/// The sides, as text, for the mistake of this name in the assignment's `wrong.txt`.
fn sides_of_mistake(id: &str, name: &str) -> Vec<String> {
    let wrong = wrong_ones(id).into_iter().find(|it| it.name == name).unwrap();
    sides_of(id, &wrong.source, wrong.seed.unwrap())
}

fn crash(ms: u64) -> [(u64, Input); 2] {
    let at_server = |fault| Input::node(NodeId(0), fault);
    [(ms, at_server(NodeFault::Crash)), (ms + 1, at_server(NodeFault::Restart))]
}

#[test]
fn a_trace_follows_a_run_back_and_forth_and_into_a_branch() {
    let source = solution("exactly-once", "reference.py");
    let mut run = play("exactly-once", &source, &[], 600);
    let (mut trace, end) = (Trace::new(&program(&source)), run.status().step);
    assert!(!trace.follow_for(&run, 10));
    trace.follow(&run);
    let all = render(&trace, trace.steps());
    let last = trace.steps().last().unwrap().clone();

    run.seek(last.number - 1);
    assert!(trace.follow_for(&run, 0), "a rewind plays nothing");
    assert!(trace.step(last.number).is_none());
    run.seek(end);
    assert!(trace.follow_for(&run, 0));
    assert_eq!(render(&trace, trace.steps()), all);

    run.seek(end / 2);
    run.inject(crash(0)[0].1.clone()).unwrap();
    run.advance(Micros::from_ms(600), STEPS_MAX);
    trace.follow(&run);
    let fresh = traced(&source, &run);
    assert_eq!(render(&trace, trace.steps()), render(&fresh, fresh.steps()));
    assert_eq!(trace.steps().last().unwrap().number, end / 2 + 1);
}

#[test]
fn a_repeated_request_shows_both_deliveries_and_what_the_crash_forgot() {
    let sides = sides_of_mistake("exactly-once", "table-in-memory");
    assert_eq!(sides.len(), 2);
    assert!(!sides[0].contains("a repeat of"), "{}", sides[0]);
    for part in ["S1 crashes", "forgets node.last = {", "a repeat of step"] {
        assert!(sides[1].contains(part), "{part} in {}", sides[1]);
    }
}

#[test]
fn a_request_that_counted_twice_is_shown_where_it_counted_again() {
    let sides = sides_of_mistake("exactly-once", "old-duplicate-runs-again");
    let (_, last) = sides[1].rsplit_once("S1 gets ").unwrap();
    assert!(last.contains("a repeat of") && last.contains("disk.total: "), "{last}");
}

#[test]
fn a_cost_that_is_too_high_names_the_type_of_message() {
    let source = solution("cheap-broadcast", "reference.py").replace("=list(values)", "=list(disk.values)");
    let failure = checker("cheap-broadcast", &source).calm().unwrap().failure;
    let why = failure.unwrap().why.en;
    assert!(why.ends_with("Messages of the type “tell” make up 50 %."), "{why}");
}

#[test]
fn each_leader_is_shown_with_its_votes_and_their_senders() {
    // The link that `netsplit check` gave. It spends half a minute looking for a run that needs no restart.
    let link = CodeLink::read(include_str!("../vote-in-memory.txt").trim()).unwrap();
    let mut run = link.load(&program(&link.source)).unwrap();
    while run.replay().is_some() {}
    let sides = rendered_sides(&link.source, &run);
    assert_eq!(sides.len(), 2);
    for side in &sides {
        for part in [" gets vote(", " sends vote(", " gets ask("] {
            assert!(side.matches(part).count() >= 2, "{part} in {side}");
        }
        assert!(side.contains("announces leader("), "{side}");
    }
    let both = sides.concat();
    let restarts = both.split(" restarts\n").skip(1);
    let mut first_effects = restarts.filter_map(|it| it.lines().next());
    assert!(first_effects.any(|it| it.contains("disk.voted_for: ") && it.ends_with("→ None")), "{both}");
}

#[test]
fn an_index_is_shown_with_both_ways_by_which_it_was_filled() {
    let sides = sides_of_mistake("raft", "any-log-wins");
    assert_eq!(sides.len(), 2);
    for side in &sides {
        for part in ["disk.log[", "announces leader(", "announces applied("] {
            assert!(side.contains(part), "{part} in {side}");
        }
    }
    assert!(sides[1].contains(" gets ask("), "the vote for the short log: {}", sides[1]);
}

#[test]
fn each_chosen_value_is_shown_with_its_acceptances() {
    let sides = sides_of_mistake("paxos", "own-value-despite-an-accepted-one");
    assert_eq!(sides.len(), 2);
    for side in &sides {
        for part in [" gets accepted(", " gets accept(", " gets promise("] {
            assert!(side.matches(part).count() >= 2, "{part} in {side}");
        }
    }
}

#[test]
fn a_missing_answer_has_one_side_with_the_answer_that_was_lost() {
    let sides = sides_of_mistake("exactly-once", "never-repeats-an-answer");
    assert_eq!(sides.len(), 1);
    assert!(sides[0].contains(" (lost)\n") && sides[0].contains("a repeat of"), "{sides:?}");
}

const LINES: &str = "\
seen = 0
def on_first_start():
    disk.log = []
def note(req):
    global seen
    seen += 1
    disk.log.append(['x' * 40, req['client']])
def on_request(req):
    print('got', req['client'])
    note(req)
    set_timer('later', 1)
    send(me, 'ping', flags=[True, None], text='null')
    reply(req,
          req['amount'])
def on_timer(name):
    del disk.log[0:]
    announce('cleared', count=seen)
def on_message(src, msg):
    node.pinged = True
    cancel_timer('other')
";

#[test]
fn every_effect_has_its_line() {
    let run = play("exactly-once", LINES, &crash(60), 65);
    let (trace, x) = (traced(LINES, &run), "x".repeat(40));
    let request = &trace.steps()[1].delivery().unwrap().text;
    let expected = format!(
        "\
S1 starts
  1 seen = 0
  3 disk.log = []
S1 gets {request} from C1
  9 print: got 1
  6 seen: 0 → 1
  7 disk.log[0:] added: ['{x}', 1]
  11 sets the timer “later” to 0.001 s
  12 sends ping(flags=[True, None], text=\"null\") to S1
  13 sends reply(number=1, value=6) to C1
S1 gets ping(flags=[True, None], text=\"null\") from S1
  19 node.pinged = True
  20 cancels the timer “other”
S1's timer “later” fires
  16 disk.log[0:] removed: ['{x}', 1]
  17 announces cleared(count=1)
S1 crashes
  - forgets node.pinged = True
  - forgets seen = 1
S1 restarts
  1 seen = 0
"
    );
    assert_eq!(render(&trace, trace.steps()), expected);
    let [request, ping, timer] = [1, 2, 3].map(|place| &trace.steps()[place]);
    let origins = [ping.origin(), timer.origin(), trace.origin(ping.delivery().unwrap().id)];
    let origins = origins.map(|it| it.map(|it| (it.step, it.line.unwrap())));
    assert_eq!(origins, [12, 11, 12].map(|line| Some((request.number, line))));
    let changed = |step: &Step| trace.last_change(NodeId(0), "disk.log", step.number).unwrap().0;
    assert_eq!([ping, timer].map(|it| changed(it).line), [Some(7), Some(16)]);
}

#[test]
fn a_long_value_is_told_by_what_differs() {
    let pad = "'[{(,: \\'\"' * 5";
    for (before, change, expected) in [
        ("[PAD, 1, 2, 3]", "del node.v[2:]", "node.v[2:] removed: 2, 3"),
        ("[PAD, 1, 2]", "node.v[1] = 5", "node.v[1]: 1 → 5"),
        ("[PAD, 1, 2]", "node.v.insert(1, 0)", "node.v[1:1] added: 0"),
        ("{'a': PAD, 2: [1]}", "node.v[2] += [7]", "node.v[2]: [1] → [1, 7]"),
        ("{'a': PAD, 2: 3}", "del node.v[2]", "node.v[2] removed: 3"),
        ("{PAD, 1}", "node.v ^= {1, 2}", "node.v removed: 1; node.v added: 2"),
        ("Box(PAD, 1)", "node.v.count += 1", "node.v.count: 1 → 2"),
        ("[1]", "del node.v", "node.v removed: [1]"),
    ] {
        let source = format!(
            "PAD = {pad}\nclass Box:\n def __init__(self, pad, count): self.pad, self.count = pad, count\n\
             def on_start():\n node.v = {before}\n {change}\n"
        );
        let trace = traced(&source, &play("exactly-once", &source, &[], 1));
        let (last, line) = trace.steps()[0].changes().last().unwrap();
        assert_eq!((&*last.words(Lang::En), line), (expected, Some(6)));
    }
}

#[test]
fn a_twin_that_acts_differently_gives_no_lines() {
    let source = "\
def on_start():
    node.count = 0
def on_request(req):
    node.count += 1
    print(id([]))
";
    let run = play("exactly-once", source, &[], 60);
    let trace = traced(source, &run);
    let (text, printed) = (render(&trace, trace.steps()), printed(&run));
    let ending = format!("  - node.count: 0 → 1\n  - print: {}\n", printed[0]);
    assert!(text.starts_with("S1 starts\n  2 node.count = 0\n"), "{text}");
    assert!(text.ends_with(&ending), "{text}");
}

#[test]
fn an_error_follows_what_its_handler_did_before_it() {
    let source = "def on_request(req):\n node.a = '\\x1b'\n print('\\x1b\\u202e!')\n reply(req)\n 1 / 0\n";
    let trace = traced(source, &play("exactly-once", source, &[], 60));
    let sides = trace.sides();
    let text = render(&trace, &sides[0].steps);
    let effects = "\n  2 node.a = '\\x1b'\n  3 print:   !\n  5 S1, line 5: ZeroDivisionError";
    assert!(sides.len() == 1 && text.contains(effects), "{text}");
}

#[test]
fn a_link_of_the_released_language_has_changes_without_lines() {
    let old = program(LINES).released().unwrap();
    let mut scenario = Scenario::fresh(1);
    scenario.until = Micros::from_ms(60);
    let link = scenario.play(assignment("exactly-once"), &old).link().unwrap();
    let mut run = CodeLink::read(&link).unwrap().load(&program(LINES)).unwrap();
    while run.replay().is_some() {}
    let trace = traced(LINES, &run);
    let text = render(&trace, trace.steps());
    assert!(text.contains("\n  - disk.log[0:] added: "), "{text}");
}

#[test]
fn looking_inside_gives_whole_values_or_a_sign() {
    let source = "top = [1]\ndef on_start():\n disk.a = 'x' * 5000\n disk.log = [[1, {'type': 'add', 'client': 1, 'number': n}] for n in range(180)]\n node.b = 'y' * 40000\n";
    let view = play("exactly-once", source, &[], 1).views(Lang::En).remove(0);
    let rows = format!("{:?}", view.rows);
    for part in [&format!("'{}'", "x".repeat(5000)), "179}]]", "yyy…", "\"top\""] {
        assert!(rows.contains(part), "{part:.20} in {}", rows.replace(['x', 'y'], ""));
    }
}
