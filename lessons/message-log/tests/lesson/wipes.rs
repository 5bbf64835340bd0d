//! Late messages of a disk that has been replaced.

use engine::sim::NodeId;
use lesson_message_log::MessageLogLesson as This;
use lesson_message_log::protocol::Note;

const B3: NodeId = NodeId(2);

/// The changes of the in-sync set, if these acts deliver the old disk's ping (89) or fetch (90).
fn changes(late: &str) -> Vec<Note> {
    let script = format!(
        "100ms request P send; 950ms hold 89; 950ms hold 90; 1s crash B3; 1s cut B1>B3; 1s wipe B3; \
        1.4s pause B3; {late}; 1.8s resume B3; 2s end"
    );
    let run = testkit::played::<This>(&[], 1, &script);
    run.notes().map(|(_, note)| *note).filter(|note| matches!(note, Note::Joined(_) | Note::Removed(_))).collect()
}

#[test]
fn a_late_fetch_brings_a_broker_back_only_after_a_late_ping_and_until_its_next() {
    assert_eq!(changes("1.6s deliver 90"), [Note::Removed(B3)]);
    assert_eq!(changes("1.5s deliver 89; 1.6s deliver 90"), [Note::Removed(B3), Note::Joined(B3), Note::Removed(B3)]);
}
