//! The tests that every lesson passes, and this lesson's known answers.
#![cfg(not(target_arch = "wasm32"))]

use lesson_my_protocol::MyProtocolLesson as This;
use lesson_my_protocol::protocol::Note;

mod practice;

testkit::lesson_tests!(lesson_my_protocol::ENTRY, lacks { Rules: "it has only one variant" });

#[test]
fn the_timer_tells_rising_numbers() {
    let played = testkit::played::<This>(kit::given!["tell_every_ms" = 400], 1, "1s end");
    let notes: Vec<Note> = played.notes().map(|(_, note)| *note).collect();
    assert_eq!(notes, [Note::Took(1), Note::Took(2)]);
    assert_eq!(played.failed(), [""; 0]);
}
