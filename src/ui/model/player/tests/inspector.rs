//! What the model hands to the inspector.

use super::Page;
use crate::i18n::Lang;
use crate::session::EventKind;
use crate::ui::model::command::Command;

#[test]
fn why_goes_back_to_the_first_cause_however_often_something_happened_since() {
    let mut page = Page::open("#/lesson/raft?card=leader");
    page.press("questions");
    for _ in 0..900 {
        page.press("step");
    }
    assert!(page.player().snapshot.status.step >= 900);
    let messages = page.player().run.borrow().events(None, 50, None, &[EventKind::Message], Lang::En);
    let arrival = messages.iter().find(|row| row.words.contains("receives")).unwrap();
    page.command(Command::ShowCauses(arrival.id));
    let first = &page.player().panels.causes()[0].words;
    assert!((1..=5).any(|server| *first == format!("S{server} starts")), "{first}");
}
