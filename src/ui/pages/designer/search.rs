//! *Break my design*: the failure search on the learner's own shop.

use super::work::{Find, News, Order, SEARCH_RUNS};
use crate::i18n::{Lang, say};
use crate::lessons::design::scorecard::Choices;
use crate::ui::lab::thread::Thread;
use yew::prelude::*;

pub enum Search {
    Idle,
    Running {
        /// Dropping it stops the search.
        _thread: Thread,
        /// See [`News::Searching`].
        runs: Option<u32>,
    },
    Found(Find),
    Nothing,
    Failed,
}

impl Search {
    /// Starts it, or stops it if it runs.
    pub fn toggle(&mut self, choices: Choices, on_news: Callback<Option<News>>) {
        *self = match self {
            Self::Running { .. } => Self::Idle,
            _ => Order::Search(choices)
                .start(on_news)
                .map_or(Self::Failed, |_thread| Self::Running { _thread, runs: Some(0) }),
        };
    }

    pub fn take(&mut self, news: Option<News>) {
        let Self::Running { runs, .. } = self else { return };
        match news {
            Some(News::Searching(done)) => *runs = done,
            Some(News::Searched(find)) => *self = find.map_or(Self::Nothing, Self::Found),
            _ => *self = Self::Failed,
        }
    }

    pub fn found(&self) -> Option<&Find> {
        match self {
            Self::Found(find) => Some(find),
            _ => None,
        }
    }

    /// The status line. It leaves out the running count, which would flood a screen reader.
    pub fn status(&self, lang: Lang) -> String {
        // The search has two halves: with sound disks, and with faulty ones.
        let all = 2 * SEARCH_RUNS;
        match self {
            Self::Idle => String::new(),
            Self::Running { runs: Some(_), .. } => say!(lang, "Trying random faults…", "正在尝试随机故障……"),
            Self::Running { .. } => say!(
                lang,
                "An order was lost. Leaving out the faults that are not needed…",
                "丢了一笔订单。正在去掉多余的故障……"
            ),
            Self::Nothing => say!(
                lang,
                "None of {all} runs lost an order. That proves nothing about other runs.",
                "{all} 次运行都没有丢单。这并不能证明别的运行也不会。"
            ),
            Self::Failed => say!(lang, "The search could not run. Try it again.", "搜索没能运行，请再试一次。"),
            Self::Found(find) if find.needs_bad_disk => say!(
                lang,
                "With sound disks, none of {SEARCH_RUNS} runs lost an order. With a faulty disk, these faults lose one:",
                "磁盘完好时，{SEARCH_RUNS} 次运行都没有丢单。磁盘有问题时，下面这些故障会丢一笔："
            ),
            Self::Found(find) => match find.faults.len() {
                1 => say!(lang, "One fault makes your shop lose an order:", "一个故障就让你的网店丢了一笔订单："),
                count => say!(
                    lang,
                    "These {count} faults make your shop lose an order. The search found no way with fewer.",
                    "这 {count} 个故障让你的网店丢了一笔订单。搜索没有找到更少的办法。"
                ),
            },
        }
    }
}
