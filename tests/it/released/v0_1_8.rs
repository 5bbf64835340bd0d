//! The native public items of release 0.1.8 that the earlier lists lack, in the macros of `v0_1_1`.
//! This file never changes. If it does not compile, restore or re-export what it names.
#![allow(unused, deprecated, irrefutable_let_patterns, clippy::all)]

/// A value of any type, for the macros.
fn any<T>() -> T {
    unreachable!("nothing here is called")
}

mod kit {
    use engine::i18n::Lang;
    use engine::protocols::client::Serves;
    use engine::sim::{Micros, NodeId, Protocol, Record, RecordId, World};
    use kit::RequestNumbers;
    use kit::session::{Aftermath, Conclusion, Lesson, Outlook, Picture, Progress, Teaching};

    items!([L: Picture<P: Serves>] kit {
        fn client_obstacle<L>(&World<L::P>, NodeId, &dyn Fn(NodeId) -> Option<NodeId>, Lang) -> Option<String>;
    });
    members!([P: Protocol] RequestNumbers {
        fn default() -> RequestNumbers;
        fn follow<P>(&mut RequestNumbers, &World<P>, &[Record<P>]) -> Option<(NodeId, u64)>;
    });
    fields!([P: Protocol] Aftermath<'_, P> { earlier: Vec<&Record<P>> });
    members!([P: Protocol] Aftermath<'_, P> { fn noted(&Aftermath<'_, P>) -> _; fn all(&Aftermath<'_, P>) -> _; });
    fields!([] Conclusion { sentence: String, credited: Vec<RecordId> });
    members!([] Conclusion {
        fn new(String, &[RecordId]) -> Conclusion; fn then(Conclusion, &str, Lang) -> Conclusion;
        fn from(String) -> Conclusion;
    });
    fields!([] Outlook { node: Option<NodeId>, sentence: String, progress: Progress });
    members!([] Outlook {
        fn new(Option<NodeId>, String) -> Outlook; fn promising_if(Outlook, bool) -> Outlook;
        fn denying_if(Outlook, bool) -> Outlook;
    });
    variants!([] Progress { Promised, Denied, Unstated });
    members!([This: Teaching] This {
        const ROUND_TRIPS: u64;
        fn timeout(&<This as Lesson>::P) -> Option<Micros>;
        fn reason(&Aftermath<'_, <This as Lesson>::P>, Lang) -> Option<Conclusion>;
    });
}

mod practice {
    use engine::i18n::{Lang, Text};
    use practice::{Answer, Field, Kind, Outcome, Prompt, RingMark, Value, WrongRule};

    members!([This: Kind] This {
        const TITLE: &'static Text; const LEGEND: Option<&'static Text>;
        fn wrong_rules(&This, &Answer) -> Vec<WrongRule>;
        fn state_after(&This, &Outcome<'_, <This as Kind>::P>, Lang) -> Vec<Field>;
    });
    fields!([] WrongRule { name: &'static str, answer: Option<Answer> });
    members!([A1: ToString, B1: IntoIterator<Item = String>] WrongRule {
        fn new(&'static str, A1) -> WrongRule; fn all(&'static str, B1) -> WrongRule;
        fn only_if(WrongRule, bool) -> WrongRule;
    });
    fields!([] RingMark { position: u8, value: Value, is_inside: bool });
    fields!([] Prompt { ring: Vec<RingMark> });
    members!([A1: IntoIterator<Item = (u8, Value)>] Prompt { fn ring(Prompt, A1, A1) -> Prompt; });
}
