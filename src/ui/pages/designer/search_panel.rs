//! The button of *Break my design*, and what its search found.

use super::controller::{Controller, Msg};
use super::scorecard::{is_reachable, route_to};
use super::search::Search;
use super::work::{FoundFault, SEARCH_RUNS};
use crate::i18n::say;
use crate::lessons::design::scorecard::Level;
use crate::ui::widgets::icons::{Sign, icon};
use yew::prelude::*;

impl Controller {
    pub(super) fn search_panel(&self, ctx: &Context<Self>) -> Html {
        let (lang, search) = (self.prefs.lang(), &self.search);
        let name = match search {
            Search::Running { .. } => lang.pick("Stop the search", "停止搜索"),
            _ => lang.pick("Break my design", "攻破我的设计"),
        };
        let raft = is_reachable("raft").then(|| route_to("raft").hash());
        let fault = |FoundFault { at, until, words, .. }: &FoundFault| {
            let when = match until {
                Some(until) if until.to_string() == at.to_string() => {
                    say!(lang, "at {at}, for an instant", "在 {at}，只有一瞬间")
                }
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
                    <button type="button" class="btn" data-role="watch-find" onclick={ctx.link().callback(|_| Msg::WatchFind)}>
                        { icon(Sign::Play) }{ lang.pick("Watch the order get lost", "看订单怎样丢失") }
                    </button>
                }
                if matches!(search, Search::Found(_) | Search::Nothing) {
                    <p data-role="last-words">
                        { lang.pick(
                            "With two copies, a shop that loses one must either stop or risk orders. With three copies and a majority, it need do neither, and the last client can pay for three. ",
                            "只有两份副本时，失去一份，网店就只能停业，或者冒险丢单。有三份副本和多数派，就两样都不必；最后一位客户买得起三份。",
                        ) }
                        <a href={raft}>{ lang.pick("That is how Raft works.", "Raft 正是这样做的。") }</a>
                    </p>
                    { Level::briefs().last().map(|market| self.onward(market, "to-market")) }
                }
            </section>
        }
    }
}
