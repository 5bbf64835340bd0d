use super::*;
use crate::lessons::find;
use crate::sim::{Input, Micros, NodeFault, NodeId};
use crate::ui::model::walk::walk_to;

fn at(lesson: &str, card: &str) -> Box<Session> {
    let entry = find(lesson).unwrap();
    let mut run = (entry.open)(entry.first_params(), 1).unwrap();
    walk_to(&mut run, card);
    run
}

/// A file of format 1, which every later release has to open.
fn file() -> String {
    let [lost, leader] = [at("retry", "lost-reply"), at("raft", "leader")].map(|run| run.link().unwrap());
    format!(
        "Format: 1\nStory: Week 3: <b>loss</b>\n\nMoment: The reply is lost\nText: Run: # it was charged.\nText: 客户端并不知道。\n\
         Question: Ask again?\nAnswer: Yes\nReason: It has a key.\nNumbers: yes\nRun: {lost}\n\nMoment: A leader\nRun: {leader}\n"
    )
}

fn story() -> Story {
    Story::read(&file(), Lang::En).unwrap()
}

#[test]
fn a_story_comes_back_from_its_file_and_its_link() {
    let story = story();
    assert_eq!((story.name(), story.lessons()), ("Week 3: <b>loss</b>", vec!["retry", "raft"]));
    assert_eq!(story.moments[0].text, "Run: # it was charged.\n客户端并不知道。");
    assert_eq!(story.write(), file());
    let link = format!(" https://example.org/?s=1{}", story.hash().unwrap());
    assert_eq!(Story::of_link(&format!("{link})."), Lang::En), Ok(story));
    assert_eq!(Story::of_link(&link[..link.len() - 4], Lang::En).unwrap_err(), StoryStrings::EN.link_damaged);
}

#[test]
fn a_file_opens_as_people_save_and_type_it() {
    let (file, story) = (file(), story());
    for (clean, typed) in [
        ("\n", "\r\n"),
        ("\n", "\r"),
        ("\n", " \n\n\t"),
        ("Format: 1", "\u{feff}# My notes"),
        ("Question: ", "QUESTION ："),
        ("Answer: ", "Answer:\n"),
        ("Answer: Yes\nReason", "  Answer: Yes\n    Reason"),
        ("Answer: Yes\nReason", "  answer: Yes\n  reason"),
        ("Run: # it", "Run:\n # it"),
        ("has a key", "has\na key"),
        ("客户端", "客户\n端"),
        ("Week 3:", "Week\n  3:"),
        ("Format: 1", "#\u{a0}A comment\nFormat: 1"),
        ("Run: 2.", "Run: https://example.org/#/lesson/x?run=2.\n"),
    ] {
        assert!(file.contains(clean));
        assert_eq!(Story::read(&file.replace(clean, typed), Lang::En).as_ref(), Ok(&story), "{typed:?}");
    }
}

#[test]
fn a_continued_sentence_may_begin_like_a_field() {
    let typed = file().replace("Yes\nReason: It", "Yes, for one\n  reason: it");
    let moment = &Story::read(&typed, Lang::En).unwrap().moments[0];
    assert_eq!((&*moment.answer, &*moment.reason), ("Yes, for one reason: it has a key.", ""));
}

#[test]
fn a_damaged_file_names_its_line_and_the_cause() {
    let file = file();
    let last = &file[file.rfind("Moment").unwrap()..];
    for (clean, damaged, line, cause) in [
        ("Format: 1", "Format: 3", 1, "format"),
        ("Answer:", "Anwser:", 8, "must begin"),
        ("Reason:", "Reason", 9, "must begin"),
        ("Answer: Yes\n", "", 4, "needs its answer"),
        ("Question: Ask again?\n", "", 4, "needs a question"),
        ("Moment: A leader\n", "", 13, "twice"),
        ("Moment: The reply is lost\n", "", 4, "wrong place"),
        ("\n\nMoment: A leader", "\n多写的一句。\nMoment: A leader", 12, "must begin"),
        ("Numbers: yes", "Numbers: 3", 10, "yes"),
        ("Run: 2.", "Run: 2.A", 11, "damaged"),
        (last, "Moment: Cut off", 13, "no line “Run:”"),
        ("Ask again?", &"长".repeat(201), 7, "201 characters"),
        ("Question", "Text: c\nText: d\nText: e\nQuestion", 9, "4 lines"),
        (last, &last.repeat(MOMENTS_MAX), 71, "30 moments"),
    ] {
        let why = Story::read(&file.replace(clean, damaged), Lang::En).unwrap_err();
        assert!(why.starts_with(&format!("Line {line}: ")) && why.contains(cause), "{damaged}: {why}");
    }
}

#[test]
fn typed_words_cannot_add_a_field() {
    let mut story = story();
    let typed = Moment {
        title: "a\nRun: x\u{202e}".to_owned(),
        text: "\n b\rMoment: c \n\n".to_owned(),
        ..story.moments[1].clone()
    };
    story.add(typed.checked(Lang::En).unwrap(), Lang::En).unwrap();
    assert_eq!(story.moments[2].title, "a Run: x");
    assert_eq!(Story::read(&story.write(), Lang::En), Ok(story));
}

#[test]
fn a_clicker_passes_each_question_and_skips_it_on_the_way_back() {
    use {Phase::*, Position::*};
    let story = story();
    let way = [Opening, Moment(0, Text), Moment(0, Question), Moment(0, Answer), Moment(1, Text), Closing];
    assert_eq!(way.map(|it| it.next(&story)), [1, 2, 3, 4, 5, 5].map(|place| way[place]));
    assert_eq!(way.map(|it| it.previous(&story)), [0, 0, 1, 1, 1, 4].map(|place| way[place]));
}

#[test]
fn a_moment_leads_only_to_a_later_one_with_the_same_past() {
    let (mut earlier, later) = (at("retry", "lost-reply"), at("retry", "last"));
    assert!(leads_to(&earlier, &later));
    assert!(!leads_to(&later, &earlier) && !leads_to(&at("raft", "leader"), &later));
    earlier.inject(Input::node(NodeId(0), NodeFault::Slow(Micros::from_ms(1)))).unwrap();
    assert!(!leads_to(&earlier, &later));
}

#[test]
fn pointers_make_format_2_and_number_their_sentences() {
    let mut run = at("retry", "lost-reply");
    while run.scene(Micros::ZERO, Lang::En).messages.iter().all(|it| it.lost.is_some()) {
        run.seek(run.status().step - 1);
    }
    let message = run.scene(Micros::ZERO, Lang::En).messages[0].id;
    let file = format!(
        "Format: 2\nStory: S\n\nMoment: M\nText: a\nPointer: node 1\nText: b\nText: c\nPointer: message {}\nText: d\n\
         Pointer: link 0 1\nRun: {}\n",
        message.0,
        run.link().unwrap()
    );
    let mut story = Story::read(&file, Lang::En).unwrap();
    assert_eq!(Story::of_link(&story.hash().unwrap(), Lang::En).unwrap().write(), file);
    let moment = &mut story.moments[0];
    let card = moment.pointer_card(&run, Lang::En).unwrap();
    assert_eq!((card.told(), card.trails[0].id), (4, message));
    assert!(!moment.has_dangling_pointer(&run, Lang::En));
    moment.pointers[1] = Some(Thing::Node(NodeId(99)));
    assert!(moment.has_dangling_pointer(&run, Lang::En));
    assert_eq!(moment.pointer_card(&run, Lang::En), Some(card));
    moment.pointers.fill(None);
    assert!(story.write().starts_with("Format: 1\n"));
    for (clean, damaged, fault) in [
        ("node 1", "node S1", "Line 6: A pointer looks like"),
        ("Text: a\n", "", "Line 5: Each line"),
        ("Text: d\n", "", "Line 10: Each line"),
        ("Run:", "Numbers: yes\nRun:", "Line 4: A moment has either"),
        ("Format: 2", "Format: 1", "Line 6: A line must begin"),
    ] {
        let why = Story::read(&file.replace(clean, damaged), Lang::En).unwrap_err();
        assert!(why.starts_with(fault), "{why}");
    }
}

#[test]
fn pointers_move_with_their_sentences() {
    let [a, b, c] = [0, 1, 2].map(|id| Some(Thing::Node(NodeId(id))));
    for (text, pointers) in [
        ("a\nc", [a, c, None, None]),
        ("a\nb", [a, b, None, None]),
        ("new\na\nb\nc", [None, a, b, c]),
        ("a\n\nchanged\nc", [a, b, c, None]),
        ("", [None; 4]),
    ] {
        let mut moment = Moment { text: "a\nb\nc".to_owned(), pointers: [a, b, c, None], ..Moment::default() };
        moment.set_text(text.to_owned());
        assert_eq!(moment.pointers, pointers, "{text}");
    }
}

#[test]
fn a_lost_reply_stays_in_the_picture_without_a_pointer() {
    let moment = Moment { text: "a".to_owned(), pointers: [Some(Thing::Node(NodeId(0))); 4], ..Moment::default() };
    let card = moment.pointer_card(&at("retry", "lost-reply"), Lang::En).unwrap();
    assert!(matches!(&card.trails[..], [trail] if matches!(trail.ending, kit::board::Ending::Lost(..))), "{card:?}");
}
