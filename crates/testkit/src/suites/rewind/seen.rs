//! A snapshot of all that a run shows at one time, for comparing runs.

use engine::i18n::Lang;
use engine::sim::Micros;
use kit::scene::Scene;
use kit::session::{NodeView, Operation, PropertyView, Session, Status, StoryView};

/// How long lost messages stay in a scene.
const LINGER: Micros = Micros::from_ms(300);
const ALL: usize = usize::MAX;

/// A run's visible state, without what a rewound run knows of its future.
#[derive(Clone, PartialEq, Debug)]
pub struct Seen {
    status: Status,
    digest: u64,
    records: u32,
    scene: Scene,
    views: Vec<NodeView>,
    properties: Vec<PropertyView>,
    history: Vec<Operation>,
    story: Vec<StoryView>,
    script: kit::session::script::Script,
    trace: String,
}

impl Seen {
    /// Takes a snapshot of the run's current state.
    pub fn of(session: &Session) -> Self {
        let mut trace = String::new();
        let printed = session.print_trace(&mut trace, Lang::En);
        printed.expect("a string takes what is printed");
        // The rest depends on what was done later: the next step may be an act of the script.
        let Status { step, now, .. } = session.status();
        let status = Status {
            step,
            now,
            next_at: None,
            steps_known: 0,
            known_until: Micros::ZERO,
            at_limit: false,
            in_past: false,
        };
        Self {
            status,
            digest: session.digest(),
            records: session.record_count(),
            scene: session.scene(LINGER, Lang::En),
            views: session.views(Lang::En),
            properties: session.properties(),
            history: session.history(ALL, Lang::En),
            story: session.story(),
            script: session.script(),
            trace,
        }
    }

    pub fn now(&self) -> Micros {
        self.status.now
    }
}

/// Describes how two snapshots differ, if they do.
pub fn difference(one: &Seen, other: &Seen) -> Option<String> {
    if one == other {
        return None;
    }
    let mut lines = one.trace.lines().zip(other.trace.lines()).enumerate();
    let first = lines.find(|(_, (a, b))| a != b);
    let trace_difference = first.map(|(number, (a, b))| format!("line {number}: {a:?}, then {b:?}"));
    let parts = [
        ("status", one.status == other.status),
        ("digest", one.digest == other.digest),
        ("records", one.records == other.records),
        ("scene", one.scene == other.scene),
        ("views", one.views == other.views),
        ("properties", one.properties == other.properties),
        ("history", one.history == other.history),
        ("story", one.story == other.story),
        ("script", one.script == other.script),
    ];
    let differing = parts.iter().filter(|(_, same)| !same).map(|(part, _)| *part);
    let differing: Vec<&str> = differing.collect();
    let (at, then) = (&one.status, &other.status);
    Some(format!("{differing:?} at {at:?}, {then:?}; {trace_difference:?}"))
}

/// Tests [`difference`] itself: it must name the part of a snapshot that was changed.
pub fn a_difference_in_any_part_is_named(entry: &kit::entry::Entry) {
    let params = kit::session::Params::defaults(entry.params);
    let mut session = (entry.open)(params, 1).expect("defaults hold");
    session.set_questions(false);
    session.advance(Micros::from_ms(500), u32::MAX);
    let seen = Seen::of(&session);
    assert_eq!(difference(&seen, &seen.clone()), None);
    type Change = fn(&mut Seen);
    let changes: [(&str, Change); 8] = [
        ("status", |seen| seen.status.step += 1),
        ("digest", |seen| seen.digest ^= 1),
        ("records", |seen| seen.records += 1),
        ("scene", |seen| drop(seen.scene.nodes.pop())),
        ("views", |seen| drop(seen.views.pop())),
        ("properties", |seen| drop(seen.properties.pop())),
        ("story", |seen| drop(seen.story.pop())),
        ("line 0", |seen| seen.trace.insert(0, '!')),
    ];
    for (part, change) in changes {
        let mut changed = seen.clone();
        change(&mut changed);
        let words = difference(&seen, &changed).expect(part);
        assert!(words.contains(part), "{part}: {words}");
    }
}
