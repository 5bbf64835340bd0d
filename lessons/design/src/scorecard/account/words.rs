//! Turns each event that explains a run's result into a sentence, in English and Chinese.

use super::{Event, Occurrence, Strain, faults};
use crate::protocol::{Message, Note, Part, Shop, Wait, is_order};
use crate::state::{self, ShopWorld};
use crate::view::name;
use crate::words::{request_name, wait_name};
use engine::i18n::{Lang, say};
use engine::sim::NodeId;

/// "server S1", or "the balancer". In Chinese, one that ends in a name ends in a space too.
fn title(shop: &Shop, id: NodeId, lang: Lang) -> String {
    let name = name(shop, id);
    match shop.design.part(id) {
        Part::Users => say!(lang, "the user", "用户"),
        Part::Balancer => say!(lang, "the balancer", "均衡器"),
        Part::Provider => say!(lang, "the provider", "支付方"),
        Part::Database(_) => say!(lang, "database {name}", "数据库 {name} "),
        Part::Server(_) => say!(lang, "server {name}", "服务器 {name} "),
        Part::Cache(_) => say!(lang, "cache {name}", "缓存 {name} "),
        Part::Monitor => say!(lang, "the monitor", "监视器"),
        Part::Backup => say!(lang, "the backup", "备份"),
    }
}

fn describe_note(world: &ShopWorld, request: u32, note: Note, who: &str, lang: Lang) -> String {
    let it = request_name(request, lang);
    match note {
        Note::NoServer { .. } => {
            say!(lang, "the balancer has no healthy server for {it}.", "均衡器没有健康的服务器来处理{it}。")
        }
        Note::Queues { wait, ahead, .. } => say!(
            lang,
            "{who} has no free worker: most wait for {}. So {it} joins the queue, as number {}.",
            "{who}没有空闲的工作线程，多数在等{}。{it} 排在队列的第 {} 位。",
            wait_name(wait, lang),
            ahead + 1
        ),
        Note::Refuses { wait, .. } => say!(
            lang,
            "{who} refuses {it}: its queue is full, and most workers wait for {}.",
            "{who}拒绝了{it}：队列已满，多数工作线程在等{}。",
            wait_name(wait, lang)
        ),
        Note::Fails { wait: Wait::Provider, .. } => {
            say!(lang, "{who} has no payment for {it}, and reports a failure.", "{who}没能为{it} 完成支付，报告失败。")
        }
        Note::Fails { .. } => say!(
            lang,
            "{who} gets no result for {it} from its database, and reports a failure.",
            "{who}没能从数据库得到{it} 的结果，报告失败。"
        ),
        Note::Defers { .. } => say!(
            lang,
            "{who} has no receipt for {it}. It confirms the order, and will ask the provider later.",
            "{who}没有拿到{it} 的回执。它先确认订单，稍后再请支付方扣款。"
        ),
        Note::DeclinesCard { .. } => {
            say!(lang, "the provider declines the card of {it}.", "支付方拒绝了{it} 的银行卡。")
        }
        Note::ToldOfCard { .. } => say!(lang, "the user is told that the card is declined.", "用户得知银行卡被拒。"),
        Note::Stands { .. } => {
            say!(lang, "{who} hears from no leader, and asks for votes.", "{who}没有领导者的音讯，开始拉票。")
        }
        Note::Elected { term } => say!(
            lang,
            "{who} has two of the three votes, and leads term {term}.",
            "{who}得到三票中的两票，成为任期 {term} 的领导者。"
        ),
        Note::GoesAlone => say!(lang, "{who} stops waiting for its standby.", "{who}不再等待备库。"),
        Note::Charges { .. } => say!(lang, "the provider charges {it}.", "支付方为{it} 扣款。"),
        Note::ChargesAgain { .. } => say!(
            lang,
            "the provider does not recognise {it}, and charges it again.",
            "支付方认不出{it}，又扣了一次款。"
        ),
        Note::Deletes { orders } => say!(
            lang,
            "somebody deletes all {orders} orders in the database.",
            "有人删除了数据库里的全部 {orders} 笔订单。"
        ),
        Note::Restores { orders } => say!(
            lang,
            "the backup gives {orders} orders back, but it never saved {it}.",
            "备份恢复了 {orders} 笔订单，但它从未保存过{it}。"
        ),
        _ if state::lost(world).contains(request) => say!(
            lang,
            "the monitor has heard nothing from D1, and makes D2 the primary. D2 never gets {it}.",
            "监视器没有 D1 的音讯，把 D2 提升为主库。D2 始终没有收到{it}。"
        ),
        _ => say!(lang, "D2 becomes the primary.", "D2 成为主库。"),
    }
}

fn describe_event(world: &ShopWorld, request: u32, occurrence: &Occurrence, lang: Lang) -> String {
    let shop = world.protocol();
    let (it, who) = (request_name(request, lang), title(shop, occurrence.node, lang));
    match &occurrence.event {
        Event::Fault(input) => faults::words(world, input, occurrence.node, &|id| title(shop, id, lang), lang),
        Event::Rush => say!(lang, "four times as many users begin to come.", "涌来的用户变成平时的四倍。"),
        Event::Note(own) => describe_note(world, request, *own, &who, lang),
        Event::Retry(call) => say!(
            lang,
            "the user sends {it} again, as attempt {}.",
            "用户再次发出{it}，这是第 {} 次尝试。",
            call.attempt
        ),
        Event::Lost { message: Message::Ask(..), is_random: true, .. } => {
            say!(lang, "the network loses {it} on its way in.", "{it} 在去的路上被网络丢掉。")
        }
        Event::Lost { is_random: true, .. } => {
            say!(lang, "the network loses the answer to {it}.", "{it} 的答复被网络丢掉。")
        }
        Event::Lost { message: Message::Ask(..), from, .. } => say!(
            lang,
            "{} sends {it} to {who}, where it never arrives.",
            "{}把{it} 发给{who}，但没能送达。",
            title(shop, *from, lang)
        ),
        Event::Lost { .. } => {
            say!(lang, "a message about {it} does not reach {who}.", "关于{it} 的一条消息没能送达{who}。")
        }
        Event::Strain(Strain::NoMajority) => say!(
            lang,
            "that leaves fewer than two of the three databases, which is no majority.",
            "三个数据库剩下不到两个，凑不成多数派。"
        ),
        Event::Commit(_) if shop.design.has_raft() => {
            say!(lang, "a majority has {it}, so {who} reports it as stored.", "多数派已有{it}，于是{who}报告它已保存。")
        }
        Event::Commit(None) => say!(lang, "{who} stores {it}.", "{who}保存{it}。"),
        Event::Commit(Some(true)) => {
            say!(lang, "{who} stores {it}, and the standby has a copy.", "{who}保存{it}，备库也有了副本。")
        }
        Event::Commit(Some(false)) => say!(
            lang,
            "{who} reports {it} as stored, although the standby has no copy.",
            "{who}报告{it} 已保存，可是备库还没有副本。"
        ),
        Event::End { is_served: true, .. } if is_order(request) => {
            say!(lang, "the user is told that {it} is confirmed.", "用户得知{it} 已确认。")
        }
        Event::End { is_served: true, .. } => say!(lang, "the user gets the page.", "用户收到页面。"),
        Event::End { call, has_timed_out, .. } => describe_giving_up(call.attempt, *has_timed_out, lang),
        Event::Strain(Strain::NoLease) => {
            say!(
                lang,
                "the lease of {who} has run out, so it refuses all work.",
                "{who}的租约到期，于是它拒绝一切请求。"
            )
        }
        Event::Strain(Strain::WaitsForStandby) => {
            say!(
                lang,
                "{who} waits for its standby, and confirms no order meanwhile.",
                "{who}在等备库，期间一笔订单也不确认。"
            )
        }
        Event::Strain(Strain::Busy) => say!(lang, "queries begin to pile up at {who}.", "查询开始在{who}堆积。"),
        Event::Served { percent } => {
            say!(
                lang,
                "others fail too: {percent} % of the latest requests were served.",
                "别的请求也在失败：最近的请求中，{percent}% 得到服务。"
            )
        }
    }
}

fn describe_giving_up(attempts: u8, has_timed_out: bool, lang: Lang) -> String {
    let why = match has_timed_out {
        true => lang.pick("has no answer after 1.5 s", "等了 1.5 秒没有答复"),
        false => lang.pick("gets an error", "收到错误"),
    };
    match attempts {
        1 => say!(lang, "the user {why}, and gives up.", "用户{why}，只好放弃。"),
        _ => say!(
            lang,
            "the user {why}. That was attempt {attempts}, and the last.",
            "用户{why}。这已是第 {attempts} 次尝试，只好放弃。"
        ),
    }
}

/// The sentence for one event. `world` is the state at the end of the run.
pub fn sentence(world: &ShopWorld, request: u32, occurrence: &Occurrence, lang: Lang) -> String {
    tidy_sentence(&describe_event(world, request, occurrence, lang))
}

/// Capitalises the first letter, and removes the space that a name leaves before Chinese punctuation.
pub fn tidy_sentence(words: &str) -> String {
    let mut words = words.replace(" 、", "、").replace(" ，", "，").replace(" 。", "。");
    if let Some(first) = words.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    words
}
