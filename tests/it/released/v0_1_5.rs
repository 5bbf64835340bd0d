//! The native public items of release 0.1.5 that the earlier lists lack, in the macros of `v0_1_1`.
//! This file never changes. If it does not compile, restore or re-export what it names.
#![allow(unused, deprecated, irrefutable_let_patterns, clippy::all)]

/// A value of any type, for the macros.
fn any<T>() -> T {
    unreachable!("nothing here is called")
}

mod engine {
    use engine::checks::{Monitor, Watch};
    use engine::checks::linearizable::{Model, Part};
    use engine::protocols::client::Serves;
    use engine::protocols::register::Command;
    use engine::sim::{NodeId, Protocol};

    members!([This: Model] This {
        fn defers(&This, &This::Input) -> bool;
        fn serves(&This, &This::State, &This::Input, &This::Input, &This::Output) -> bool;
        fn evident(&This, &[Part<'_, This>]) -> Option<Vec<u32>>;
    });
    members!([P: Protocol, A1: Monitor<P>] Watch<P> { fn except_while(Watch<P>, A1) -> Watch<P>; });
    members!([This: Serves] This { fn addressed(&This, Command) -> (Option<NodeId>, Command); });
}

mod homework {
    use homework::syllabus;
    use homework::syllabus::Syllabus;

    items!([] syllabus { const INSTRUCTIONS_CHARS_MAX: usize; });
    fields!([] Syllabus { instructions: String });
}

mod kit {
    use core::hash::Hash;
    use engine::checks::{Kind, Monitor, Watch};
    use engine::i18n::{Lang, Text};
    use engine::sim::{Micros, NodeId, Protocol, Record, RecordId, World};
    use kit::{Memory, PropertyRow};
    use kit::scene::{Fact, Site, Spot, Subject};
    use kit::session::{Claims, Picture, ReadTraffic, RequestOf, Seen, Service, TaskCondition, Teaching, Traffic};

    fn is_monitor<P: Protocol>(_: impl Monitor<P>) {}

    const _: () = { use kit::{checklist, teaching}; };
    members!([P: Protocol, This: Memory<P>] This { fn observe(&mut This, &World<P>, &[Record<P>]); });
    compiles!([P: Protocol, M: Default + Clone + Hash + 'static] {
        is_monitor::<P>(kit::when::<P>(any::<fn(&World<P>, &[Record<P>]) -> bool>()));
        is_monitor::<P>(kit::when_remembered::<P, M>(any::<fn(&mut M, &World<P>, &[Record<P>]) -> bool>()));
        is_monitor::<P>(kit::when_lasting::<P>(any::<Micros>(), any::<fn(&World<P>) -> bool>()));
    });
    compiles!([] { let _: (&'static str, Kind, Text, Text) = any::<PropertyRow>(); });
    items!([P: Protocol, A1: Monitor<P>] kit { fn property<P>(PropertyRow, A1) -> Watch<P>; });
    members!([] Fact { fn piled(Fact, usize) -> Fact; });
    fields!([] Site { label: &'static str, nodes: Vec<NodeId>, is_offline: bool });
    members!([] Site { fn new(&'static str, Vec<NodeId>, bool) -> Site; });
    members!([] Spot { fn stacked(Spot) -> Spot; });
    variants!([] Subject { Timed(Vec<RecordId>), Links(Vec<(NodeId, NodeId)>), Chart(usize) });
    fields!([] TaskCondition { is_lost: bool });
    members!([P: Protocol] Seen<'_, P> {
        fn links(&Seen<'_, P>, &[NodeId], &[NodeId]) -> Option<Subject>;
        fn chart(&Seen<'_, P>, usize) -> Option<Subject>; fn timed(&Seen<'_, P>, Option<Subject>) -> Option<Subject>;
    });
    variants!([] Traffic { Asked, Failed, Served });
    members!([] Traffic { fn ended(bool) -> Traffic; });
    compiles!([P: Protocol] { let _: fn(&World<P>, &[Record<P>]) -> Option<Traffic> = any::<ReadTraffic<P>>(); });
    members!([P: Protocol] Service<P> {
        fn new(&'static str) -> Service<P>; fn only(Service<P>, fn(&P::Request) -> bool) -> Service<P>;
        fn failing_with(Service<P>, fn(&P::Reply) -> bool) -> Service<P>;
        fn of_stream(&'static str, ReadTraffic<P>) -> Service<P>; fn for_each_client(Service<P>) -> Service<P>;
    });
    members!([This: Claims] This { const SERVICES: &'static [Service<This::P>]; });
    members!([This: Picture] This { const SHOWS_CLOCKS: bool; fn sites(&World<This::P>, Lang) -> Vec<Site>; });
    members!([This: Teaching] This { fn is_setting(&RequestOf<This>) -> bool; });
}

mod lesson_design {
    use engine::sim::{NodeId, Protocol};
    use lesson_design::protocol::Shop;
    use lesson_raft::protocol::{Message as RaftMessage, Term, Timer as RaftTimer};

    // These have no public path of their own, nor have the types that are written as `_`.
    type Message = <Shop as Protocol>::Message;
    type Note = <Shop as Protocol>::Note;
    type Request = <Shop as Protocol>::Request;
    type Timer = <Shop as Protocol>::Timer;
    variants!([] Message { Declined(_), Raft(RaftMessage), Leads(Term) });
    variants!([] Note {
        DeclinesCard { order: u32 }, ToldOfCard { call: _ }, Stands { term: Term }, Elected { term: Term }, Follows,
    });
    variants!([] Request { Rush, EndRush, DeclineCards, SubmitOwn { terms: [u16; 7], choices: [u8; 14] } });
    variants!([] Timer { Refusal(NodeId, _), Raft(RaftTimer) });
}
