//! A voter that gives a wrong result, and three patches for it.

use crate::sim::Micros;
use crate::ui::model::challenge::events::Pattern;
use crate::ui::model::challenge::picture::{Picture, PlateRows};
use crate::ui::model::challenge::program::Line;
use crate::ui::model::challenge::tools::Tool;
use crate::ui::model::challenge::{Challenge, Class, Held, NearMiss, Pace, Patch, Round};

const MODULES: &str = "M1 M2 M3";
const ASK_FOR_7: Tool = Tool::new(("Ask for 7²", "计算 7²"), "request C compute 7");
const MAKE_WRONG: Tool = Tool::new(("Make one wrong", "让模块算错"), "lie {0} wrong")
    .on(MODULES)
    .repaired_by(("Repair {0}", "修好 {0}"), "lie {0} none");
const CRASH: Tool = Tool::crash(("Crash a module", "让模块崩溃"), MODULES).at_once(2);

const FORGET: Line = Line::in_text(("for a new question, forget the old answers", "遇到新问题，就忘掉旧答案"));
const AGREE: Line = Line::in_text(("when two answers agree, give that result", "有两个答案一致，就给出这个结果"));
const GIVE_UP: Line =
    Line::in_text(("80 ms after the first answer, give no result", "第一个答案送到 80 ms 后，就不给结果"));

const FIRST: Round = Round {
    task: "break-silence",
    settings: "",
    picture: Picture::new(
        &["C - V", MODULES],
        112.0,
        &[PlateRows::of("M", &["answer"]), PlateRows::of("V", &["output"]), PlateRows::of_clients("C")],
    ),
    tools: &[ASK_FOR_7, MAKE_WRONG, CRASH],
    pace: Pace::stopping_at(&[Pattern::ANSWER]),
    best_moves: 4,
    system: (
        "Three computers, called modules, square the same number. The voter does this:",
        "三台计算机（叫作模块）计算同一个数的平方。表决器这样做：",
    ),
    goal: ("The client gets a wrong result", "客户端得到错误的结果"),
    hints: [
        ("When is a single answer a majority?", "什么时候一个答案就算多数？"),
        (
            "Make one module wrong, and crash the other two. Then ask.",
            "让一个模块算错，再让另外两个崩溃。然后发起计算。",
        ),
    ],
    near_miss: Some(NearMiss {
        event: Pattern::note("no-majority"),
        why: (
            "The voter found no majority, so it gave no result at all.",
            "表决器没有找到多数，所以没有给出任何结果。",
        ),
    }),
    evidence: None,
    is_win: None,
    flaw: (
        "The voter counted only the answers that came. With the other two modules silent, one wrong answer was a majority.",
        "表决器只数收到的答案。另外两个模块一沉默，一个错误的答案就成了多数。",
    ),
};

const LAST_ANSWER: Round = Round {
    task: "break-input",
    picture: Picture::new(
        &["C - V", MODULES],
        112.0,
        &[
            PlateRows::of("M", &["answer"]),
            PlateRows::of("V", &["output", "answers"]).with_cells_in_rows(3).with_width_px(144.0),
            PlateRows::of_clients("C"),
        ],
    ),
    tools: &[
        ASK_FOR_7,
        Tool::new(("Ask for 12²", "计算 12²"), "request C compute 12"),
        CRASH,
        Tool::crash(("Crash the voter", "让表决器崩溃"), "V"),
    ],
    best_moves: 4,
    system: ("No module is wrong now. The voter does this:", "现在所有模块都算得对。表决器这样做："),
    hints: [
        (
            "When a question's first answer arrives, which two others can the voter have?",
            "一个问题的第一个答案送到时，表决器手里还可能有哪两个答案？",
        ),
        (
            "Crash M1, and ask for 7². When the result has come, restart M1, and ask for 12².",
            "让 M1 崩溃，然后计算 7²。等结果回来后，重启 M1，再计算 12²。",
        ),
    ],
    near_miss: Some(NearMiss {
        event: Pattern::note_with("used", r#"{"value":144},"right":true"#),
        why: (
            "That result is right. To outvote a new answer, the voter must still keep old ones from both other modules.",
            "这个结果是对的。要压过一个新答案，表决器必须还保留着另外两个模块的旧答案。",
        ),
    }),
    flaw: (
        "Two answers to an earlier question agreed, and outvoted the new one. No module was wrong.",
        "对更早一个问题的两个答案是一致的，它们压过了新答案。没有哪个模块算错。",
    ),
    ..FIRST
};

pub static BREAK_SILENCE: Challenge = Challenge {
    lesson: "voting",
    settings: "",
    start: "0s latency all fixed 20ms",
    title: ("A majority of one", "一票的多数"),
    known_as: ("Minority decision", "少数决定"),
    moral: ("A majority is one of all, not of those that answer.", "多数是全体中的多数，不是答复者中的多数。"),
    program: &[
        FORGET,
        AGREE,
        Line::in_text((
            "80 ms after the first answer, take the majority of those that came",
            "第一个答案送到 80 ms 后，就在收到的答案中取多数",
        )),
    ],
    terms: &[],
    first: FIRST,
    remedy: (
        "A result needs a majority of all three modules, and only answers to the present question count.",
        "结果必须得到全部三个模块中的多数，而且只算对当前问题的答案。",
    ),
    patches: &[
        Patch {
            name: ("Give up instead", "改为放弃"),
            settings: "variant=none",
            program: &[FORGET, AGREE, GIVE_UP],
            event: Some(Pattern::note("no-majority")),
            settles_in: Micros::from_s(1),
            class: Class::Holds {
                held: Held::KnownAs(("This is triple modular redundancy", "这就是三模冗余")),
                system: FIRST.system,
                price: (
                    "With two modules silent, the client gets no result, even if the third is right.",
                    "两个模块沉默时，即使第三个算对了，客户端也得不到结果。",
                ),
            },
        },
        Patch {
            name: ("Take the first answer", "采用第一个答案"),
            settings: "variant=first-answer",
            program: &[FORGET, Line::in_text(("give the first answer that comes", "给出最先送到的答案"))],
            event: None,
            settles_in: Micros::from_s(1),
            class: Class::Useless {
                attack: "0s lie M1 wrong\n0s crash M2\n0s crash M3\n0s request C compute 7\n200ms end",
                why: ("The first answer can be the wrong one.", "最先送到的答案可能正是错的那个。"),
            },
        },
        Patch {
            name: ("Fill in for silent modules", "替沉默的模块补上答案"),
            settings: "variant=input-unchecked",
            program: &[
                Line::in_text((
                    "keep each module's answer until it sends another",
                    "保留每个模块的答案，直到它发来新的",
                )),
                AGREE,
                Line::in_text((
                    "after giving a result, keep no answer that still comes",
                    "给出结果之后才送到的答案，一律不保留",
                )),
                GIVE_UP,
            ],
            event: Some(Pattern::note("no-majority")),
            settles_in: Micros::from_s(1),
            class: Class::Hole { id: "last-answer", round: &LAST_ANSWER },
        },
    ],
};
