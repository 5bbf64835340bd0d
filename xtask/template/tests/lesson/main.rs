//! The tests that every lesson passes.

testkit::lesson_tests!(
    lesson_my_protocol::ENTRY,
    lacks {
        Rules: "it has only one variant",
        Experiments: "it has nothing to measure yet",
        Curves: "it has no experiment",
    }
);
