//! *Break my design*: the failure search on the learner's own shop.

use super::controller::{Controller, Msg};
use super::scorecard::{is_reachable, route_to};
use super::work::{Find, News, Order, SEARCH_RUNS};
use crate::i18n::{Lang, Text, say};
use crate::lessons::design::scorecard::Choices;
use crate::sim::Micros;
use crate::ui::lab::thread::Thread;
use crate::ui::widgets::icons::{Sign, icon};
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

    /// How it stands, in words that change too seldom to flood a screen reader.
    fn status(&self, lang: Lang) -> String {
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

impl Controller {
    pub(super) fn search_panel(&self, ctx: &Context<Self>) -> Html {
        let (lang, search) = (self.prefs.lang(), &self.search);
        let name = match search {
            Search::Running { .. } => lang.pick("Stop the search", "停止搜索"),
            _ => lang.pick("Break my design", "攻破我的设计"),
        };
        let raft = is_reachable("raft").then(|| route_to("raft").hash());
        let fault = |(at, until, words): &(Micros, Option<Micros>, Text)| {
            let when = match until {
                Some(until) => say!(lang, "from {at} to {until}", "从 {at} 到 {until}"),
                None => say!(lang, "from {at} on", "从 {at} 起"),
            };
            html! { <li>{ words.get(lang).to_owned() }{ " " }<small>{ when }</small></li> }
        };
        html! {
            <section class="breaker" aria-label={lang.pick("Break my design", "攻破我的设计")}>
                <button type="button" class="btn btn--primary" data-role="break" onclick={ctx.link().callback(|_| Msg::Search)}>
                    { icon(Sign::Fault) }{ name }
                </button>
                if let Search::Running { runs, .. } = search {
                    <progress max={(2 * SEARCH_RUNS).to_string()} value={runs.map(|runs| runs.to_string())}
                        aria-label={lang.pick("Runs of the search", "搜索的运行次数")} />
                }
                <p role="status">{ search.status(lang) }</p>
                if let Search::Found(find) = search {
                    <ol data-role="faults">{ for find.faults.iter().map(fault) }</ol>
                    <p class="quiet">{ lang.pick(
                        "U is the users, B the balancer, P the provider, S a server, C a cache, D1 the first primary, D2 the standby, M the monitor and BK the backup.",
                        "U 是用户，B 是均衡器，P 是支付方，S 是服务器，C 是缓存，D1 是原主库，D2 是备库，M 是监视器，BK 是备份。",
                    ) }</p>
                    <button type="button" class="btn" data-role="watch-find" onclick={ctx.link().callback(|_| Msg::WatchFind)}>
                        { icon(Sign::Play) }{ lang.pick("Watch the order get lost", "看订单怎样丢失") }
                    </button>
                }
                if matches!(search, Search::Found(_) | Search::Nothing) {
                    <p data-role="last-words">
                        { lang.pick(
                            "With two copies, a shop that loses one must either stop or risk orders. With three copies and a majority, it need do neither. ",
                            "只有两份副本时，失去一份，网店就只能停业，或者冒险丢单。有三份副本和多数派，就两样都不必。",
                        ) }
                        <a href={raft}>{ lang.pick("That is how Raft works.", "Raft 正是这样做的。") }</a>
                    </p>
                }
            </section>
        }
    }
}
