//! The end of the game: what each cure was for, and what it cost.

use super::view::coin;
use crate::i18n::{Lang, Text};
use crate::lessons::design::scorecard::{Choice, Choices};
use yew::prelude::*;

struct Row {
    choices: &'static [Choice],
    cure: Text,
    purpose: Text,
    /// What it costs besides coins.
    drawback: Text,
}

#[rustfmt::skip]
static ROWS: [Row; 8] = [
    Row { choices: &[Choice::Servers, Choice::Checks], cure: Text::new("A spare server, deep checks", "备用服务器、深层检查"),
        purpose: Text::new("Requests avoid a server that cannot serve.", "请求避开无法服务的服务器。"),
        drawback: Text::new("Without a database, even cached pages fail.", "数据库不可用时，连缓存里的页面也打不开。") },
    Row { choices: &[Choice::Retries, Choice::Key], cure: Text::new("Retries with a key", "带幂等键的重试"),
        purpose: Text::new("A lost message costs no order and no second charge.", "消息丢失既不丢单，也不重复扣款。"),
        drawback: Text::new("Some users wait for seconds.", "有些用户要等好几秒。") },
    Row { choices: &[Choice::Payment, Choice::Fallback], cure: Text::new("Breaker and fallback", "熔断与降级"),
        purpose: Text::new("A slow provider holds up few workers.", "缓慢的支付方拖不住多少工作线程。"),
        drawback: Text::new("A confirmed order may never be paid.", "已确认的订单可能永远收不到款。") },
    Row { choices: &[Choice::Queue], cure: Text::new("A bounded queue", "有界队列"),
        purpose: Text::new("An overload ends when its cause does.", "起因消失，过载就随之结束。"),
        drawback: Text::new("A burst gets refusals.", "突发的请求会被拒绝。") },
    Row { choices: &[Choice::Caches], cure: Text::new("A second cache", "第二个缓存"),
        purpose: Text::new("The database is spared when a zone goes.", "失去一个可用区时，数据库不会被压垮。"),
        drawback: Text::new("Every page is kept twice.", "每个页面都要存两份。") },
    Row { choices: &[Choice::Standby], cure: Text::new("Three copies with Raft", "运行 Raft 的三份副本"),
        purpose: Text::new("Any one copy can fail, and no confirmed order is lost.", "任何一份副本出故障，都不丢已确认的订单。"),
        drawback: Text::new("Orders take longer, and one copy alone serves nobody.", "订单变慢；只剩一份副本时就停止服务。") },
    Row { choices: &[Choice::Zones], cure: Text::new("Three zones", "三个可用区"),
        purpose: Text::new("No zone takes the majority with it.", "哪个可用区都带不走多数派。"),
        drawback: Text::new("Every order must reach a second zone.", "每笔订单都得送到另一个可用区。") },
    Row { choices: &[Choice::Backup], cure: Text::new("A backup of the log", "日志备份"),
        purpose: Text::new("It undoes a deletion, which copies only repeat.", "副本只会照着删，备份才能找回。"),
        drawback: Text::new("The orders are missing until it is restored.", "恢复之前，订单一直缺失。") },
];

/// The coins are those that the design adds to the bare shop.
pub fn ending(choices: Choices, lang: Lang) -> Html {
    let row = |row: &'static Row| {
        let coins = row.choices.iter().map(|it| choices.price(*it).saturating_sub(Choices::default().price(*it))).sum();
        html! {
            <li>
                { coin(coins, lang) }
                <p>
                    <b>{ row.cure.get(lang) }{ lang.pick(". ", "。") }</b>{ row.purpose.get(lang) }
                    <span>{ lang.pick("The cost: ", "代价：") }{ row.drawback.get(lang) }</span>
                </p>
            </li>
        }
    };
    html! {
        <>
            <ul class="ending" data-role="ending">{ for ROWS.iter().map(row) }</ul>
            <p>{ lang.pick(
                "Six clients needed six designs. Before you choose a cure, ask what may fail, and what the client can bear.",
                "六位客户需要六种设计。选择对策之前，先问问什么可能出故障，客户又能承受什么。",
            ) }</p>
        </>
    }
}
