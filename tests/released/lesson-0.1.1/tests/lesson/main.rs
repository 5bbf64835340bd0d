//! The tests that every lesson passes.

testkit::lesson_tests!(lesson_released::ENTRY);
