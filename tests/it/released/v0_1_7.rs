//! The native public items of release 0.1.7 that the earlier lists lack, in the macros of `v0_1_1`.
//! This file never changes. If it does not compile, restore or re-export what it names.
#![allow(unused, deprecated, irrefutable_let_patterns, clippy::all)]

/// A value of any type, for the macros.
fn any<T>() -> T {
    unreachable!("nothing here is called")
}

mod kit {
    use core::hash::Hash;
    use core::ops::RangeInclusive;
    use engine::checks::Monitor;
    use engine::i18n::{Lang, Text};
    use engine::sim::{Micros, NodeId, Protocol, Record, Slot, World};
    use kit::Question;
    use kit::scene::{Column, Extent, Form, NodeTable, Pictogram, Spot, Subject, TimerArc, Zone};
    use kit::session::story::{Card, Script};
    use kit::session::{NoteRow, Params, Picture, Prediction, Seen, ViewRow};

    fn is_monitor<P: Protocol>(_: impl Monitor<P>) {}

    items!([A1: Fn(Lang) -> String, B1: IntoIterator<Item = String>, C1: Into<String>] kit {
        const NO: usize; const YES: usize;
        fn bilingual(A1) -> Text; fn join_with(B1, &str) -> String; fn count_as_u32(usize) -> u32;
        fn disk_row(&'static str, C1) -> ViewRow; fn memory_row(&'static str, C1) -> ViewRow;
    });
    items!([P: Protocol, A1: Iterator<Item = NodeId>] kit {
        fn can_deliver<P>(&World<P>, NodeId, NodeId) -> bool; fn can_talk<P>(&World<P>, NodeId, NodeId) -> bool;
        fn count_reachable<P>(&World<P>, NodeId, A1) -> usize; fn runs_at_full_speed<P>(&World<P>, NodeId) -> bool;
        fn node_option_index<P>(&World<P>, A1, NodeId) -> Option<usize>;
        fn timer_arc<P>(&Slot<P>, &P::Timer) -> Option<TimerArc>;
    });
    items!([L: Picture, A1: Iterator<Item = NodeId>] kit { fn node_options<L>(&World<L::P>, Text, A1) -> Vec<Text>; });
    items!([P: Protocol, T, A1: Fn(NodeId, &P::Note) -> Option<T>] kit {
        fn find_in_notes<P, T>(&[Record<P>], A1) -> Option<T>;
    });
    compiles!([P: Protocol, A1: Fn(&World<P>, &[Record<P>]) -> bool + Clone + 'static] {
        is_monitor::<P>(kit::event_monitor::<P>(any::<Text>(), any::<A1>()));
        is_monitor::<P>(kit::progress_monitor::<P>(any::<fn(&World<P>, &[Record<P>]) -> Option<Text>>()));
    });
    compiles!([P: Protocol, M: Default + Clone + Hash + 'static] {
        let observe = any::<fn(&mut M, &World<P>, &[Record<P>]) -> Option<Text>>();
        is_monitor::<P>(kit::stateful_monitor::<P, M>(observe));
        is_monitor::<P>(kit::stateful_note_monitor::<P, M>(observe));
    });
    compiles!([P: Protocol] {
        let _: Prediction<P> = Question::<P>::new(any::<&'static str>())
            .asked_when(any::<fn(&World<P>, &[Record<P>]) -> bool>())
            .options(any::<fn(&World<P>) -> Vec<Text>>())
            .answer(any::<fn(&World<P>, &[Record<P>]) -> Option<usize>>())
            .within(any::<Micros>())
            .otherwise(any::<usize>());
    });

    members!([] Column {
        fn fact(&'static str, (&'static str, &'static str)) -> Column;
        fn variable(&'static str, (&'static str, &'static str)) -> Column;
        fn log((&'static str, &'static str)) -> Column;
    });
    members!([] NodeTable {
        fn ring(Pictogram, &'static [Column]) -> NodeTable; fn row(Pictogram, &'static [Column]) -> NodeTable;
    });
    members!([] Extent { fn from(f64) -> Extent; fn from(RangeInclusive<f64>) -> Extent; });
    members!([A1: Into<Extent>] Spot {
        fn on_stage() -> Spot; fn x(Spot, A1) -> Spot; fn y(Spot, A1) -> Spot;
        fn box_width_px(Spot, f64) -> Spot; fn box_rows(Spot, u8) -> Spot;
    });
    members!([A1: IntoIterator<Item = NodeId>] Zone {
        fn of(Form, A1) -> Zone; fn on_laptop(Zone, Spot) -> Zone; fn on_phone(Zone, Spot) -> Zone;
    });

    fields!([] NoteRow { repeated: Option<String> });
    members!([P: Protocol] Seen<'_, P> { fn once_card_reached(&Seen<'_, P>, Subject) -> Option<Subject>; });
    members!([This: Picture] This {
        const OBSERVED: &'static [&'static str];
        fn table(&Params) -> Option<&'static NodeTable>;
    });
    members!([P: Protocol] Card<P> {
        fn waits_for_message(Card<P>) -> Card<P>; fn fast_forward(Card<P>) -> Card<P>;
        fn offer_replay(Card<P>, &'static [(&'static str, i64)], fn(&World<P>, Lang) -> String) -> Card<P>;
        fn compare_outcomes_after(Card<P>, Micros) -> Card<P>;
    });
    members!([P: Protocol] Script<P> {
        fn demonstration_only(Script<P>) -> Script<P>;
        fn gives_away_tasks(Script<P>, &'static [&'static str]) -> Script<P>;
        fn recommends_tasks(Script<P>, &'static [&'static str]) -> Script<P>;
    });
}

/// The forms with named fields. Those of `broken!`, `task!` and `mistake!` read a lesson's scripts, so they are in the
/// release's lesson in `tests/released/`.
mod kit_macros {
    use engine::i18n::Lang;
    use engine::sim::{Protocol, World};
    use kit::scene::Tint;
    use kit::session::{Lesson, MessageRow, NoteRow, Param, Wanted};

    static PARAMS: [Param; 7] = [
        kit::param!(latency 1..=100, default: 20),
        kit::param!("range", 1..=9, default: 3, label: ("a", "甲"), help: ("b", "乙")),
        kit::param!("flag", flag, default: 0, label: ("a", "甲"), help: ("b", "乙")),
        kit::param!("numbers", one of [3, 5], default: 3, label: ("a", "甲"), help: ("b", "乙")),
        kit::param!("names", among ["x" => ("x", "子"), "y" => ("y", "丑")], default: "x",
            label: ("a", "甲"), help: ("b", "乙")),
        kit::param!("names_from_one", among from 1 ["x" => ("x", "子"), "y" => ("y", "丑")], default: "y",
            label: ("a", "甲"), help: ("b", "乙")),
        kit::param!(edition, help: ("b", "乙")),
    ];

    enum Variant { Lacks, Errs, Idles }

    kit::built! {
        rule "first", search_settings: ["range" = 2, "names" = "y"] {
            line "needed" => { role: Needed, if_left_out: Variant::Lacks }
            line "wrong" => { role: Wrong, if_included: Variant::Errs }
        }
        rule "second" {
            line "idle" => { role: Idle, if_included: Variant::Idles }
        }
    }

    fn message(message: &Option<u8>, wanted: Wanted) -> MessageRow {
        kit::messages! { wanted, match message {
            Some(number) if *number > 0 => {
                kind: Data, exchange: Asks, letters: "S", handler: "on_store",
                label: ("store", "保存"), chip: (number.to_string(), Tint(1)),
                description: ("store {}", "保存 {}", number),
            }
            _ => { kind: Control, exchange: Acks, letters: "A", handler: "on_ack", label: { String::new() } }
        }}
    }

    fn note<P: Protocol>(note: &Option<u8>, world: Option<&World<P>>, lang: Lang) -> NoteRow {
        kit::notes! { world, lang, match note {
            Some(term) if *term > 0 => {
                rank: Major, text: ("wins term {}", "赢得任期 {}", term), text_if_repeated: ("wins # terms", "赢得 # 个任期"),
                timeline_mark: Role, history_label: ("wins", "当选"), begins_state: ("leads", "领导"), tint: Tint(1),
            }
            _ => { rank: Minor, text: { String::new() }, ends_state: true }
        }}
    }

    fn goal<This: Lesson>() {
        let _ = kit::checklist!(|_, step| {
            step.is_empty(), impossible_if step.is_empty() => ("a", "甲");
        });
    }
}

mod practice {
    use engine::i18n::Lang;
    use engine::sim::{Micros, NodeId, Protocol, Record, Slot, World};
    use kit::scene::Tint;
    use practice::{Answer, Case, Choice, Explanation, Field, Form, Kind, Outcome, Prompt, Value, View};

    fn yields<T>(_: impl Iterator<Item = T>, _: T) {}

    const _: () = { use practice::{Practice, kinds}; };
    items!([] practice { const CANNOT_TELL: &'static str; const NO: &'static str; const YES: &'static str; });
    members!([This: Kind] This {
        type P;
        const ID: &'static str; const FORM: Form; const CASES: &'static [Case]; const SECTION: &'static str;
        const VARIATIONS: u8;
        fn rule(Lang) -> &'static str; fn given(&View<'_, This::P>) -> Option<This>; fn prompt(&This, Lang) -> Prompt;
        fn answer(&This, &Outcome<'_, This::P>) -> Option<Answer>; fn explain(&This, &Answer, Lang) -> Explanation;
        fn reveal(&Slot<This::P>, Lang) -> Option<Field>; fn truth(&This, &Outcome<'_, This::P>, Lang) -> String;
    });
    variants!([] Form { Do, Know, WorkOut });
    fields!([] Case { id: &'static str, answer: Option<&'static str> });
    members!([] Case {
        fn new(&'static str, &'static str, &'static str) -> Case; fn answered(Case, &'static str) -> Case;
        fn title(&Case, Lang) -> &'static str;
    });
    fields!([] Answer { ids: Vec<String> });
    members!([A1: ToString, B1: IntoIterator<Item = String>] Answer {
        fn one(A1) -> Answer; fn all(B1) -> Answer; fn truth(bool) -> Answer; fn has(&Answer, &str) -> bool;
        fn number(&Answer) -> u64;
    });
    fields!([] Explanation { case: &'static str, reason: String, deciding: Vec<(String, Option<usize>)> });
    members!([] Explanation {
        fn new(&'static str, String) -> Explanation; fn outline(Explanation, &[&str]) -> Explanation;
        fn outline_value(Explanation, &str, usize) -> Explanation;
    });

    fields!([] Choice { id: String, text: String });
    fields!([] Value { words: String, tint: Option<Tint>, caption: String, columns: u16 });
    members!([A1: ToString] Value {
        fn words(A1) -> Value; fn chip(A1, Tint) -> Value; fn captioned(Value, A1) -> Value;
        fn spanning(Value, u16) -> Value;
    });
    fields!([] Field { id: String, label: String, values: Vec<Value> });
    members!([A1: IntoIterator<Item = Value>, B1: ToString] Field {
        fn new(&str, &str, A1) -> Field; fn words(&str, &str, B1) -> Field; fn or(Field, &str) -> Field;
    });
    fields!([] Prompt {
        situation: String, question: String, options: Vec<Choice>, is_choose_all: bool, is_ordered: bool, role: String,
        state: Vec<Field>, event: Vec<Field>, headings: Vec<String>,
    });
    members!([A1: Into<String>, B1: Into<String>, C1: ToString, D1: IntoIterator<Item = C1>] Prompt {
        fn new(A1, B1) -> Prompt; fn option(Prompt, C1, A1) -> Prompt; fn listed(Prompt, D1) -> Prompt;
    });
    members!([A1: IntoIterator<Item = String>] Prompt {
        fn claim(Prompt, Lang) -> Prompt; fn ordered(Prompt) -> Prompt; fn choose_all(Prompt) -> Prompt;
        fn role(Prompt, &str) -> Prompt; fn state(Prompt, Field) -> Prompt; fn event(Prompt, Field) -> Prompt;
        fn headings(Prompt, A1) -> Prompt;
    });

    fields!([P: Protocol] View<'_, P> {
        protocol: &P, me: NodeId, node: Option<&P::Node>, disk: &P::Disk, now: Micros, variation: u8,
    });
    members!([P: Protocol] View<'_, P> {
        fn name(&View<'_, P>, NodeId) -> String; fn message(&View<'_, P>) -> Option<(NodeId, &P::Message)>;
        fn timer(&View<'_, P>) -> Option<&P::Timer>; fn request(&View<'_, P>) -> Option<P::Request>;
        fn everything(&View<'_, P>) -> Option<(&World<P>, &[Record<P>])>;
    });
    compiles!([P: Protocol] {
        yields(any::<&View<'_, P>>().received(), any::<(Micros, NodeId, &P::Message)>());
        yields(any::<&View<'_, P>>().sent(), any::<(Micros, NodeId, &P::Message)>());
    });
    fields!([P: Protocol] Outcome<'_, P> {
        me: NodeId, node: &P::Node, disk: &P::Disk, sends: &[(NodeId, P::Message)], notes: &[P::Note],
        replies: &[(u64, Option<P::Reply>)], world: &World<P>, trace: &[Record<P>],
    });
}

mod testkit {
    use testkit::practice::{Act, Search};

    const _: () = { use testkit::practice_tests; };
    variants!([] Act {
        Request, Line(&'static str), Crash, Restart, Pause, Resume, Partition, Cut, Heal, Drop, Duplicate, Delay, Fire, Lie,
    });
    members!([] Search {
        fn of(&'static [&'static str]) -> Search; fn settings(Search, &'static str) -> Search;
        fn opening(Search, &'static str) -> Search; fn acts(Search, &'static [Act]) -> Search;
        fn acts_max(Search, u64) -> Search; fn gap_max_ms(Search, u64) -> Search;
    });
}

mod lessons {
    use practice::Practice;

    items!([] lesson_broadcast { const PRACTICE: Practice; });
    items!([] lesson_consistency { const PRACTICE: Practice; });
    items!([] lesson_consistent_hashing { const PRACTICE: Practice; });
    items!([] lesson_heartbeat { const PRACTICE: Practice; });
    items!([] lesson_isolation { const PRACTICE: Practice; });
    items!([] lesson_locks { const PRACTICE: Practice; });
    items!([] lesson_logs_and_clocks { const PRACTICE: Practice; });
    items!([] lesson_message_log { const PRACTICE: Practice; });
    items!([] lesson_paxos { const PRACTICE: Practice; });
    items!([] lesson_quorum_replication { const PRACTICE: Practice; });
    items!([] lesson_raft { const PRACTICE: Practice; });
    items!([] lesson_retry { const PRACTICE: Practice; });
    items!([] lesson_transactions { const PRACTICE: Practice; });
    items!([] lesson_voting { const PRACTICE: Practice; });
}
