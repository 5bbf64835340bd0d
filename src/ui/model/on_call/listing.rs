//! The cases by name. Lists and the search use these without the code that plays them.

use crate::ui::model::challenge::Words;
use crate::ui::model::challenge::progress::Progress;
use crate::ui::model::route::challenge_hash;

/// In the place of a challenge's lesson.
pub const ON_CALL: &str = "on-call";
/// A night has so many ticks to win.
pub const TICKS: usize = 3;

pub struct Listed {
    /// Its name in addresses and in the stored progress. Like the title, it does not give the cause away.
    pub id: &'static str,
    pub lesson: &'static str,
    pub title: Words,
}

impl Listed {
    /// Its name among the challenges. The stored progress has the fewest ticks that were missed.
    pub fn challenge_id(&self) -> String {
        format!("{ON_CALL}/{}", self.id)
    }

    pub fn hash(&self) -> String {
        challenge_hash(&self.challenge_id(), None)
    }

    /// Its number in the list, from one.
    pub fn number(&self) -> usize {
        LISTED.iter().take_while(|other| other.id != self.id).count() + 1
    }

    /// The most ticks that were won on one night. `None` if it is not solved.
    pub fn ticks(&self, progress: &Progress) -> Option<usize> {
        Some(TICKS.saturating_sub(progress.moves(&self.challenge_id())?))
    }
}

/// The first case that is not solved, or else the first.
pub fn next(progress: &Progress) -> &'static Listed {
    LISTED.iter().find(|it| it.ticks(progress).is_none()).unwrap_or(&LISTED[0])
}

/// The alerts are kept out of [`Listed`], so that the list of challenges need not download them.
macro_rules! listed {
    ($($name:ident { $id:literal, $lesson:literal, $title:expr, $alert:expr $(,)? })*) => {
        $(pub static $name: Listed = Listed { id: $id, lesson: $lesson, title: $title };)*

        /// In rising order of difficulty.
        pub static LISTED: &[&Listed] = &[$(&$name),*];

        impl Listed {
            /// What the users have noticed.
            pub fn alert(&self) -> Words {
                match self.id {
                    $($id => $alert,)*
                    _ => self.title,
                }
            }
        }
    };
}

listed! {
    HANGING_READS {
        "hanging-reads", "consistent-hashing",
        ("Your first night", "你的第一晚"),
        ("Reads from the store hang.", "对存储的读取卡住了。"),
    }
    FAILED_PAYMENTS {
        "failed-payments", "retry",
        ("Payments that fail", "失败的付款"),
        ("Many payments end in an error.", "很多付款以出错告终。"),
    }
    WRONG_RESULTS {
        "wrong-results", "voting",
        ("Seven times seven", "七乘七"),
        ("The results come in time, but they are wrong.", "结果来得很及时，但都是错的。"),
    }
    FAILED_ORDERS {
        "failed-orders", "load-balancing",
        ("Whose fault is it?", "是谁的错？"),
        ("About every third order fails.", "大约每三个订单就有一个失败。"),
    }
    LATE_ANSWERS {
        "late-answers", "consistent-hashing",
        ("Up, but late", "都在线，却很慢"),
        ("The store answers, but often too late.", "存储有答复，但经常太迟。"),
    }
    MISSING_VALUE {
        "missing-value", "quorum-replication",
        ("Saved, and gone", "存了，又没了"),
        ("Some reads do not find the value that was just saved.", "有些读取找不到刚刚保存的值。"),
    }
    TIMEOUTS {
        "timeouts", "load-balancing",
        ("Every third page", "每三个页面就有一个"),
        ("About every third page request times out.", "大约每三个页面请求就有一个超时。"),
    }
    FAILED_JOBS {
        "failed-jobs", "locks",
        ("Jobs that give up", "半途而废的作业"),
        ("Jobs get the lock, and then fail.", "作业拿到了锁，然后失败了。"),
    }
    NO_ANSWERS {
        "no-answers", "raft",
        ("Five servers, no answers", "五台服务器，没有答复"),
        ("Most requests to the cluster get no answer in time.", "发给集群的请求大多不能及时得到答复。"),
    }
    MAINTENANCE {
        "maintenance", "paxos",
        ("Maintenance night", "维护之夜"),
        ("During maintenance, most answers come late or never.", "维护期间，大多数请求的答复太迟，或根本没有答复。"),
    }
    STUCK_TRANSFERS {
        "stuck-transfers", "shards",
        ("All lights are green", "指示灯全是绿的"),
        ("Transfers between accounts hang.", "账户之间的转账卡住了。"),
    }
}
