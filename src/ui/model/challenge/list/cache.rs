//! A cache that keeps an old price, and three patches for it.

use crate::sim::Micros;
use crate::ui::model::challenge::events::Pattern;
use crate::ui::model::challenge::picture::{Picture, PlateRows};
use crate::ui::model::challenge::program::Line;
use crate::ui::model::challenge::terms::Term;
use crate::ui::model::challenge::tools::Tool;
use crate::ui::model::challenge::{Challenge, Class, Held, NearMiss, Pace, Patch, Round};

const READ: Tool = Tool::new(("A1 reads", "A1 读取"), "request A1 read");
const RAISE: Tool = Tool::new(("A2 raises the price", "A2 涨价"), "request A2 raise");

const FIRST: Round = Round {
    task: "early-delete",
    settings: "",
    picture: Picture::new(&["A1 A2", "C DB"], 176.0, &[PlateRows::of("A", &[]), PlateRows::of("", &["price"])]),
    tools: &[READ, RAISE, Tool::HOLD],
    pace: Pace::stopping_at(&[Pattern::ANSWER]),
    best_moves: 4,
    system: (
        "If A1 finds the cache empty, it gets permission (a lease) to refill it. Emptying the cache cancels that lease.",
        "A1 发现缓存是空的，就会得到回填的许可（租约）。清空缓存会作废这份租约。",
    ),
    goal: ("A read after a finished raise gets the old price", "涨价完成之后的读取得到旧价格"),
    hints: [
        ("What does A1 put into the cache between A2's two steps?", "在 A2 的两步之间，A1 会把什么放进缓存？"),
        (
            "Raise, and hold up A2's message to DB. Let A1 read, and wait for its answer. Then let the message go, wait for A2's answer, and read again.",
            "涨价，扣住 A2 发给 DB 的消息。让 A1 读取，等它得到答复。然后放行消息，等 A2 得到答复，再读一次。",
        ),
    ],
    near_miss: Some(NearMiss {
        event: Pattern::note_with("stored", r#""price":12"#),
        why: ("The cache was refilled after the database had the new price.", "回填缓存时，数据库里已经是新价格了。"),
    }),
    evidence: None,
    is_win: None,
    flaw: (
        "A1 refilled the cache with the old price between A2's two steps. Nothing emptied the cache after that.",
        "在 A2 的两步之间，A1 用旧价格回填了缓存。此后再没有谁清空它。",
    ),
};

const DELETE_TWICE: Round = Round {
    tools: &[READ, RAISE, Tool::HOLD.at_once(2)],
    pace: Pace::stopping_at(&[Pattern::ANSWER, Pattern::note("wrote")]),
    best_moves: 5,
    hints: [
        (
            "Does A2 wait for the database's message to the cache, before it answers?",
            "A2 答复之前，会等数据库发给缓存的那条消息吗？",
        ),
        (
            "Get the old price into the cache, as before, and let A2's message go. When DB has raised the price, hold up its message to the cache. Read after A2 has its answer.",
            "像之前一样把旧价格放进缓存，再放行 A2 的消息。等 DB 涨价后，扣住它发给缓存的消息。等 A2 得到答复后再读取。",
        ),
    ],
    flaw: (
        "A1 refilled the cache with the old price, and the database's delete was late. Nobody waits for that delete, so the raise counted as finished.",
        "A1 用旧价格回填了缓存，而数据库的删除消息来晚了。没有谁等这条消息，所以涨价已经算完成了。",
    ),
    ..FIRST
};

pub static EARLY_DELETE: Challenge = Challenge {
    lesson: "cache",
    settings: "",
    start: "0s latency all fixed 50ms\n0s request A1 read\n500ms end",
    title: ("An old price in the cache", "缓存里的旧价格"),
    known_as: ("Stale cache", "缓存过时"),
    moral: ("A refill can slip between the delete and the write.", "回填可能插在删除和写入之间。"),
    program: &[
        Line::step("A1", ("ask the cache", "查缓存"), "get"),
        Line::step("A1", ("ask the database", "查数据库"), "query"),
        Line::step("A1", ("refill the cache", "回填缓存"), "store"),
        Line::step("A2", ("empty the cache", "清空缓存"), "delete"),
        Line::step("A2", ("then raise price", "再写入新价格"), "write"),
    ],
    terms: &[Term::new(("miss", "未命中"), ("the cache has no price", "缓存里没有价格"))],
    first: FIRST,
    remedy: (
        "A refill that has read the old price got its lease before the cache was emptied. So it is removed, or refused.",
        "读到旧价格的回填，其租约一定是在清空之前得到的。所以它要么被清掉，要么被拒绝。",
    ),
    patches: &[
        Patch {
            name: ("Let prices expire", "让价格过期"),
            settings: "lifetime_ms=5000",
            program: &[Line::in_text(("cache: forget a price after 5 s", "缓存：价格 5 s 后就忘掉"))],
            event: None,
            settles_in: Micros::from_s(1),
            class: Class::Useless {
                attack: "500ms request A2 raise\n625ms hold 8\n625ms request A1 read\n1.7s request A1 read\n2s end",
                why: ("Until the old price expires, it is still read.", "在旧价格过期之前，读到的仍然是它。"),
            },
        },
        Patch {
            name: ("Swap the two steps", "交换两步的顺序"),
            settings: "variant=none",
            program: &[
                Line::step("A2", ("raise the price", "写入新价格"), "write"),
                Line::step("A2", ("then empty cache", "再清空缓存"), "delete"),
            ],
            event: Some(Pattern::note("deleted")),
            settles_in: Micros::from_s(1),
            class: Class::Holds {
                held: Held::KnownAs(("This is cache-aside, with leases", "这就是带租约的旁路缓存")),
                system: FIRST.system,
                price: (
                    "A writer that crashes between its two steps leaves the old price in the cache.",
                    "写入方如果在两步之间崩溃，旧价格就会留在缓存里。",
                ),
            },
        },
        Patch {
            name: ("Empty the cache twice", "清空两次"),
            settings: "database_deletes=on",
            program: &[Line::in_text((
                "database: after each write, send the cache a delete too",
                "数据库：每次写入后，也给缓存发一条删除消息",
            ))],
            event: Some(Pattern::note("deleted")),
            settles_in: Micros::from_s(1),
            class: Class::Hole { id: "delete-twice", round: &DELETE_TWICE },
        },
    ],
};
