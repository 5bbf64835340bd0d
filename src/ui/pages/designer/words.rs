//! The page's texts on levels, incidents, parts and choices.

use super::clients::client;
use crate::i18n::{Lang, Text, say};
use crate::lessons::design::scorecard::{Choice, Choices, Cure, Incident, Level, Need};
use crate::ui::model::design::part::Part;

/// What *Hint* points at.
#[derive(Clone, Copy, PartialEq)]
pub enum Hint {
    Cure(Cure),
    Bill,
    Nothing,
    Impossible,
    NoneLeft,
    /// A cure for one incident can be wrong for the client, so a brief has a hint of its own.
    OfClient(&'static Text),
}

pub fn level_name(level: Level, lang: Lang) -> String {
    if let Some(client) = client(level) {
        return client.name.get(lang).to_owned();
    }
    match level {
        _ if level.own_brief().is_some() => say!(lang, "A teacher’s brief", "教师的委托"),
        Level::OPEN => say!(lang, "Open level", "开放关"),
        _ => say!(lang, "Level {}", "第 {} 关", level.number()),
    }
}

/// A level's heading, and the introduction below it.
pub fn level(level: Level, lang: Lang) -> (&'static str, &'static str) {
    #[rustfmt::skip]
    const LEVELS: [[&str; 4]; 9] = [
        ["A server crashes. Can your shop stay open?", "一台服务器宕机了。你的网店还能营业吗？",
         "Change the shop in the drawing until it survives. Parts cost coins. After each change, the scorecard tests your shop again.",
         "在图中改动网店，直到它经得起考验。部件要花金币。每次改动后，记分卡都会重新测试。"],
        ["The network loses messages. Does every order get through?", "网络会丢消息。每笔订单都能完成吗？",
         "Survive that, and the crash of level 1 too. New choices are marked in the drawing.",
         "既要经受丢包，也要经受第 1 关的宕机。图中标出了新的选项。"],
        ["The payment provider is slow. Does it drag you down?", "支付方变慢了。它会拖垮你吗？",
         "It is another company, so you cannot make it faster. Survive that, and the two incidents before it.",
         "它是别的公司，你没法让它变快。既要经受它，也要经受前两种事故。"],
        ["The cache is away for 2 s. Does your shop come back?", "缓存宕机 2 秒。你的网店能恢复吗？",
         "It restarts empty. Survive that, and the three incidents before it.",
         "它重启后是空的。既要经受它，也要经受前三种事故。"],
        ["The database crashes for good. Are the orders safe?", "数据库永久宕机。订单保得住吗？",
         "The shop must stay open, and keep every order that it has confirmed.",
         "网店要继续营业，还要保住每一笔已确认的订单。"],
        ["Somebody deletes all orders. Can you get them back?", "有人删除了全部订单。你能找回来吗？",
         "Nothing has crashed: the database did what it was told.",
         "没有任何部件宕机：数据库只是照命令办事。"],
        ["A whole zone goes dark. Can the other carry on?", "整个可用区掉线。另一个撑得住吗？",
         "A zone is a data centre. Its parts go offline together.",
         "可用区就是一个数据中心，里面的部件会一起掉线。"],
        ["The network splits. Who is the primary?", "网络分区了。谁才是主库？",
         "Every part runs, and the balancer reaches both sides. But the sides cannot talk to each other.",
         "所有部件都在运行，均衡器也联系得上两边，但两边互不相通。"],
        ["No design is safe from everything.", "没有哪个设计万无一失。",
         "Here you have every part of the levels, no budget, and two more incidents. No known design passes all ten.",
         "这里有各关的全部部件，不限预算，还多了两种事故。已知的设计都不能通过全部十项。"],
    ];
    if let Some(client) = client(level) {
        return (client.wish.get(lang), client.story.get(lang));
    }
    let teachers_brief = ["Design a shop for this client.", "为这位客户设计一家网店。", "", ""];
    let [title_en, title_zh, en, zh] = LEVELS.get(usize::from(level.number()) - 1).copied().unwrap_or(teachers_brief);
    (lang.pick(title_en, title_zh), lang.pick(en, zh))
}

/// Describes what happens in an incident.
pub fn incident(incident: Incident, lang: Lang) -> &'static str {
    let (en, zh) = match incident {
        Incident::Server => ("Server 1 is down for 21 s.", "服务器 1 宕机 21 秒。"),
        Incident::Loss => {
            ("For 16 s, one in ten of the users’ messages is lost.", "16 秒内，用户收发的消息每十条丢一条。")
        }
        Incident::Provider => {
            ("For 18 s, the provider takes over 4 s for each payment.", "18 秒内，支付方处理每次支付都要 4 秒多。")
        }
        Incident::Cache => ("Every cache is down for 2 s, and restarts empty.", "所有缓存宕机 2 秒，重启后是空的。"),
        Incident::Database => ("The database that takes the orders crashes for good.", "接收订单的数据库永久宕机。"),
        Incident::Deletion => (
            "All orders are deleted. After 4 s, a backup is restored if there is one.",
            "全部订单被删除。如果有备份，4 秒后恢复。",
        ),
        Incident::Zone => (
            "Zone B is offline for 10 s. Then, 2 s later, zone A goes for good.",
            "可用区 B 掉线 10 秒。再过 2 秒，可用区 A 永久掉线。",
        ),
        Incident::Split => (
            "For 30 s, the servers and the database on the left cannot reach those on the right, or the monitor.",
            "30 秒内，左侧的服务器和数据库联系不上右侧的，也联系不上监视器。",
        ),
        Incident::Monitor => ("The monitor, if there is one, crashes for good.", "如果有监视器，它会永久宕机。"),
        Incident::Calm => (
            "Nothing goes wrong. On such a day, every shop must serve 95 % or more.",
            "一切正常。这样的日子里，任何网店的服务率都不能低于 95%。",
        ),
        Incident::Rush => (
            "For 10 s, users send 200 requests a second, of which 40 are orders.",
            "10 秒内，用户每秒发出 200 个请求，其中 40 个是订单。",
        ),
        Incident::Cards => (
            "The provider declines every seventh card, and for 18 s takes over 4 s to answer. Telling a user of a declined card counts as serving them.",
            "支付方每七张卡拒绝一张，而且 18 秒内每次答复都要 4 秒多。告知用户卡被拒，也算提供了服务。",
        ),
        Incident::Spares => (
            "The first database is well, but every other database and the monitor crash for good.",
            "第一个数据库完好，但其余的数据库和监视器都永久宕机。",
        ),
        Incident::Encore => (
            "Zone B is offline for 10 s. Just as it returns, zone A goes for good.",
            "可用区 B 掉线 10 秒。它刚回来，可用区 A 就永久掉线。",
        ),
    };
    lang.pick(en, zh)
}

/// An incident's nth fault in English and Chinese: first as a tag on the affected part, then as a label for the chart.
#[rustfmt::skip]
fn faults(incident: Incident, nth: usize) -> [&'static str; 4] {
    match (incident, nth) {
        (Incident::Server, _) => ["down for 21 s", "宕机 21 秒", "Server 1 is down", "服务器 1 宕机"],
        (Incident::Loss, _) => ["messages lost", "消息丢失", "Messages are lost", "消息丢失"],
        (Incident::Provider, _) => ["slow for 18 s", "变慢 18 秒", "The provider is slow", "支付方变慢"],
        (Incident::Cache, _) => ["down for 2 s", "宕机 2 秒", "No cache", "没有缓存"],
        (Incident::Database, _) => ["crashes", "宕机", "A database is down", "一个数据库宕机"],
        (Incident::Deletion, _) => ["orders deleted", "订单被删", "Orders deleted", "订单被删"],
        (Incident::Zone | Incident::Encore, 0) => ["offline first", "先掉线", "Zone B is offline", "可用区 B 掉线"],
        (Incident::Zone | Incident::Encore, _) => ["goes for good", "永久掉线", "Zone A is offline", "可用区 A 掉线"],
        (Incident::Split, _) => ["split", "分区", "The network is split", "网络分区"],
        (Incident::Calm, _) => [""; 4],
        (Incident::Rush, _) => ["4 × as many", "四倍客流", "Four times as many users", "用户是平时的四倍"],
        (Incident::Cards, _) => ["declines cards", "拒绝银行卡", "The provider is slow, and declines cards", "支付方变慢，并拒绝银行卡"],
        (Incident::Spares, _) => ["crashes", "宕机", "The spares are down", "备用部件宕机"],
        (Incident::Monitor, _) => ["crashes", "宕机", "The monitor or third copy is down", "监视器或第三份副本宕机"],
    }
}

pub fn fault(incident: Incident, nth: usize, lang: Lang) -> &'static str {
    let [en, zh, ..] = faults(incident, nth);
    lang.pick(en, zh)
}

pub fn fault_label(incident: Incident, nth: usize, lang: Lang) -> &'static str {
    let [.., en, zh] = faults(incident, nth);
    lang.pick(en, zh)
}

/// A part's noun, its job in a few words, and its description, each in English and Chinese.
#[rustfmt::skip]
fn part_texts(part: Part) -> [(&'static str, &'static str); 3] {
    match part {
        Part::Users => [("Users", "用户"), ("50 requests a second", "每秒 50 个请求"),
            ("They send 50 requests a second: 40 for pages, and 10 orders. An attempt fails if it has no answer after 1.5 s.",
             "他们每秒发出 50 个请求：40 个要页面，10 个是订单。1.5 秒没有答复，这次尝试就算失败。")],
        Part::Balancer => [("Balancer", "均衡器"), ("shares out requests", "分配请求"),
            ("It gives the requests to the servers in turn. If none passes its checks, it refuses every request.", "它把请求轮流交给各台服务器。如果没有一台通过检查，它就拒绝所有请求。")],
        Part::Provider => [("Provider", "支付方"), ("charges for orders", "为订单扣款"),
            ("The payment provider charges the user for an order, whenever a server asks it to.", "服务器一请求，支付方就为订单向用户扣款。")],
        Part::Server(_) => [("Server", "服务器"), ("serves pages, takes orders", "提供页面，接收订单"),
            ("Each has four workers. A worker holds one request until it is answered. All servers have the same settings.",
             "每台有四个工作线程。线程接下请求后，要到答复为止才放手。所有服务器的设置都相同。")],
        Part::Cache(_) => [("Cache", "缓存"), ("remembers pages", "记住页面"),
            ("It answers requests for pages, so that the database need not. With two, each server reads that of its own side.",
             "它答复页面请求，免得去问数据库。有两个时，每台服务器读自己那一侧的。")],
        Part::Database => [("Database", "数据库"), ("stores orders", "保存订单"),
            ("It stores the orders, and has every page that the cache lacks.", "它保存订单；缓存里没有的页面，也由它提供。")],
        Part::Standby => [("Standby", "备库"), ("copies the orders", "复制订单"),
            ("A second database of the same size and price, which gets a copy of every change. It serves nobody until it is made the primary.",
             "第二个数据库，规格和价格相同，会收到每一次改动的副本。被提升为主库之前，它不提供服务。")],
        Part::ThirdCopy => [("Database 3", "数据库 3"), ("copies and votes", "复制并投票"),
            ("Three databases elect their own leader, and go on while any two can talk. Without a zone of its own, this one is in zone A.",
             "三个数据库自己选举领导者，只要任意两个互通就能继续。如果没有自己的可用区，这一个就在可用区 A。")],
        Part::ZoneC => [("Zone C", "可用区 C"), ("a third data centre", "第三个数据中心"),
            ("A third data centre, for the third database alone.", "第三个数据中心，里面只放第三个数据库。")],
        Part::Monitor => [("Monitor", "监视器"), ("promotes the standby", "提升备库"),
            ("When the primary falls silent, it makes the standby the new primary. That is called failover. It stands outside the zones, in a site that costs nothing here.",
             "主库没有音讯时，它把备库提升为新的主库。这叫作故障切换。它放在各可用区之外，这里不计那个机房的费用。")],
        Part::Backup => [("Backup", "备份"), ("saves the orders", "另存订单"),
            ("It saves orders apart from the databases, and never deletes any.", "它在数据库之外另存订单，而且从不删除。")],
        Part::ZoneB => [("Zone B", "可用区 B"), ("a second data centre", "第二个数据中心"),
            ("A second data centre. The parts on the right stand in it.", "第二个数据中心。右侧的部件都在它里面。")],
    }
}

fn pick((en, zh): (&'static str, &'static str), lang: Lang) -> &'static str {
    lang.pick(en, zh)
}

pub fn noun(part: Part, lang: Lang) -> &'static str {
    pick(part_texts(part)[0], lang)
}

pub fn job(part: Part, lang: Lang) -> &'static str {
    pick(part_texts(part)[1], lang)
}

pub fn description(part: Part, lang: Lang) -> &'static str {
    pick(part_texts(part)[2], lang)
}

/// A part's name in the drawing.
pub fn name(part: Part, choices: Choices, lang: Lang) -> String {
    match part {
        Part::Server(nth) => format!("{} {nth}", noun(part, lang)),
        Part::Cache(nth) if Part::Cache(2).is_in(choices) => format!("{} {nth}", noun(part, lang)),
        Part::Database if choices.has_raft() => say!(lang, "Database 1", "数据库 1"),
        Part::Standby if choices.has_raft() => say!(lang, "Database 2", "数据库 2"),
        Part::Database if Part::Standby.is_in(choices) => say!(lang, "Primary", "主库"),
        _ => noun(part, lang).to_owned(),
    }
}

/// A part's name within a sentence: "server 1", or "the standby".
pub fn in_sentence(part: Part, choices: Choices, lang: Lang) -> String {
    let name = name(part, choices, lang).to_lowercase();
    match name.ends_with(|letter: char| letter.is_ascii_digit()) {
        true => say!(lang, "{name}", "{name} "),
        false => say!(lang, "the {name}", "{name}"),
    }
}

pub fn removal(part: Part, lang: Lang) -> &'static str {
    match part {
        Part::Server(_) => lang.pick("Remove a server", "去掉一台服务器"),
        Part::Cache(_) => lang.pick("Remove a cache", "去掉一个缓存"),
        _ => lang.pick("Remove it", "去掉它"),
    }
}

/// Names a choice that is removed because it depends on another removed choice.
pub fn dropped(choice: Choice, lang: Lang) -> &'static str {
    match choice {
        Choice::Fallback => lang.pick("the fallback", "降级"),
        Choice::Caches => lang.pick("the second cache", "第二个缓存"),
        Choice::Zones => lang.pick("zone C", "可用区 C"),
        Choice::Failover => lang.pick("the monitor", "监视器"),
        _ => lang.pick("fencing", "隔离旧主库"),
    }
}

/// Why a part cannot be bought yet.
pub fn needs(need: Need, lang: Lang) -> &'static str {
    match need.other {
        Choice::Servers => lang.pick("needs a second server", "需要第二台服务器"),
        _ => lang.pick("needs a standby", "需要先有备库"),
    }
}

/// A question that leads to a cure without naming it.
#[rustfmt::skip]
fn leading_question(cure: Cure) -> (&'static str, &'static str) {
    match (cure.choice, cure.value) {
        (Choice::Servers, _) => ("who else could do this server’s work?", "还有谁能分担这台服务器的工作？"),
        (Choice::Checks, _) => ("how would anybody learn whether a server can still serve?", "怎样才能知道一台服务器还能不能服务？"),
        (Choice::Retries, 0) => ("does this client leave time for a second attempt?", "这位客户留出了再试一次的时间吗？"),
        (Choice::Retries, 1) => ("how soon must a second attempt come, to be in time?", "第二次尝试要多快发出才来得及？"),
        (Choice::Retries, _) => ("would the same request succeed a little later?", "同一个请求，稍后再发会不会成功？"),
        (Choice::Key, _) => ("how can a repeated payment be told from a new one?", "怎样分辨重复的扣款和新的扣款？"),
        (Choice::Payment, _) => ("is it worth waiting for a call that keeps failing?", "一再失败的调用，还值得等吗？"),
        (Choice::Fallback, _) => ("must an order be paid before it is confirmed?", "订单一定要先付款才能确认吗？"),
        (Choice::Queue, 0) => ("must a request be refused, if a worker will soon be free?", "工作线程很快就会空出来，还有必要拒绝请求吗？"),
        (Choice::Queue, _) => ("what good is an answer after its user has left?", "用户已经走了，答复还有什么用？"),
        (Choice::Database, _) => ("which part do the workers wait for?", "工作线程都在等哪个部件？"),
        (Choice::Caches, _) => ("what could spare the database the pages?", "什么能替数据库挡下页面请求？"),
        (Choice::Standby, _) => ("where else is an order when it is confirmed, and how long may that take?", "订单确认时，别处有它的副本吗？为此可以等多久？"),
        (Choice::Failover, _) => ("who decides that the copy takes over?", "由谁决定让副本接替？"),
        (Choice::Backup, _) => ("which copy has the newest orders, and repeats no deletion?", "哪种副本既有最新的订单，又不会跟着删除？"),
        (Choice::Zones, _) => ("what good is a spare in the same building?", "备用部件放在同一栋楼里，有什么用？"),
        (Choice::Fencing, 0) => ("whose permission does the primary need?", "主库需要谁的许可？"),
        (Choice::Fencing, _) => ("what stops a primary that nobody can reach?", "谁都联系不上的主库，靠什么停下？"),
    }
}

pub fn hint(hint: Hint, lang: Lang) -> String {
    match hint {
        Hint::Cure(cure) => {
            let part = noun(Part::hinted(cure), lang);
            say!(
                lang,
                "Hint: {} Press “{part}” in the drawing.",
                "提示：{}请按图中的“{part}”。",
                pick(leading_question(cure), lang)
            )
        }
        Hint::Bill => say!(
            lang,
            "Hint: press the purse. Is there something that this shop can do without?",
            "提示：按一下钱包。有没有可以不要的东西？"
        ),
        Hint::OfClient(hint) => say!(lang, "Hint: {}", "提示：{}", hint.get(lang)),
        Hint::Nothing => say!(lang, "Nothing has failed.", "没有未通过的项目。"),
        Hint::NoneLeft => say!(
            lang,
            "No hint is left for this incident. Its targets may be in conflict, or out of reach.",
            "这种事故没有更多提示了。各项目标可能互相冲突，或者无法达到。"
        ),
        Hint::Impossible => say!(
            lang,
            "Hint: compare “Zone” with “Two zones” for each kind of standby.",
            "提示：对每种备库，比较“可用区”和“接连掉线”两项。"
        ),
    }
}

pub fn left(coins: i16, lang: Lang) -> String {
    let (count, unit) = (coins.abs(), if coins.abs() == 1 { "coin" } else { "coins" });
    match (coins < 0, lang) {
        (true, Lang::En) => format!("{count} {unit} over"),
        (false, Lang::En) => format!("{count} {unit} left"),
        (true, Lang::Zh) => format!("超支 {count} 枚金币"),
        (false, Lang::Zh) => format!("还剩 {count} 枚金币"),
    }
}

pub fn value(choice: Choice, value: u8, lang: Lang) -> &'static str {
    let named = choice.param().kind.choices().iter().find(|it| it.value == i64::from(value));
    named.map_or(if value == 0 { lang.pick("off", "关") } else { lang.pick("on", "开") }, |it| it.label.get(lang))
}

/// Describes a changed choice, such as "retries, from off to backoff".
pub fn change(choice: Choice, from: u8, to: u8, lang: Lang) -> String {
    // The drawing has a part for this choice, and no setting.
    if choice == Choice::Failover {
        return if to > 0 {
            say!(lang, "a monitor", "加了监视器")
        } else {
            say!(lang, "no monitor", "去掉了监视器")
        };
    }
    let (name, from, to) =
        (choice.param().label.get(lang).to_lowercase(), value(choice, from, lang), value(choice, to, lang));
    say!(lang, "{name}, from {from} to {to}", "{name}，从“{from}”改为“{to}”")
}

/// A choice's short name, then the question that it answers, then the meaning of each of its values.
#[rustfmt::skip]
fn choice_texts(choice: Choice) -> &'static [(&'static str, &'static str)] {
    match choice {
        Choice::Checks => &[("checks", "检查"), ("Does it check that a server is healthy?", "它检查服务器是否健康吗？"),
            ("Every server gets its turn, dead or alive.", "不论死活，每台服务器都会轮到。"),
            ("It asks each server twice a second, and skips those that do not answer.", "每秒问每台服务器两次，跳过没有回应的。"),
            ("The same, but a server answers only if its database does.", "同上，但服务器只在它的数据库有回应时才回应。")],
        Choice::Retries => &[("retries", "重试"), ("What does a user do when an attempt fails?", "一次尝试失败后，用户怎么办？"),
            ("Gives up.", "放弃。"),
            ("Tries again at once, up to twice.", "立即再试，最多两次。"),
            ("Tries again after about 1 s, and once more after about 4 s.", "约 1 秒后再试，再过约 4 秒试最后一次。")],
        Choice::Key => &[("key", "幂等键"), ("Do payments carry an idempotency key?", "扣款请求带幂等键吗？"),
            ("Every request to charge is a new charge.", "每个扣款请求都是一次新的扣款。"),
            ("The provider recognises an order that it has charged before.", "支付方能认出已经扣过款的订单。")],
        Choice::Payment => &[("payment", "支付"), ("How long does a worker wait for the provider?", "工作线程等支付方多久？"),
            ("As long as it takes.", "多久都等。"),
            ("0.9 s at most, for every order.", "每笔订单最多等 0.9 秒。"),
            ("0.9 s at most. After three timeouts in a row, it does not call for 2 s.", "最多等 0.9 秒。连续三次超时后，2 秒内不再调用。")],
        Choice::Fallback => &[("fallback", "降级"), ("Is an order confirmed if the wait ends without a payment?", "等到最后也没有完成支付，还确认订单吗？"),
            ("The order fails.", "订单失败。"),
            ("The order is confirmed anyway, and charged later.", "照样确认订单，稍后再扣款。")],
        Choice::Queue => &[("queue", "队列"), ("What if all workers are busy?", "工作线程都在忙，怎么办？"),
            ("Every request waits its turn.", "每个请求都排队等候。"),
            ("Up to five requests wait. Others are refused at once, so that no wait is long.", "最多五个请求排队，其余的立刻拒绝，所以谁都不会久等。")],
        Choice::Database => &[("size", "规格"), ("How fast is it?", "它有多快？"),
            ("25 queries a second.", "每秒 25 次查询。"),
            ("83 queries a second.", "每秒 83 次查询。")],
        Choice::Standby => &[("copy", "复制"), ("When does the primary confirm an order?", "主库什么时候确认订单？"),
            ("There is no standby.", "没有备库。"),
            ("At once. Copies follow every second.", "立即确认，副本每秒发送一次。"),
            ("Only when the standby has a copy.", "等备库有了副本才确认。"),
            ("When the standby has a copy. After 1 s without an answer, it goes on alone.", "等备库有了副本再确认；1 秒没有回应，就独自继续。"),
            ("When two of three copies have it. This buys a third database. They elect their primary, and need no monitor.", "再加第三份副本，三份中有两份收到就确认。主库由它们选出，不需要监视器。")],
        Choice::Backup => &[("saves", "保存"), ("What does it save?", "它保存什么？"),
            ("There is no backup.", "没有备份。"),
            ("The table as it is, every 5 s.", "每 5 秒保存一次当时的整张表。"),
            ("Every order that the database has ever written.", "数据库写入过的每一笔订单。")],
        _ => &[("fencing", "隔离"), ("What stops the old primary?", "靠什么让旧主库停下？"),
            ("Only the news that it has been replaced.", "只靠“你已被替换”的通知。"),
            ("It serves only while it has a lease, which the monitor keeps renewing.", "它只在持有租约时提供服务，租约由监视器不断续期。")],
    }
}

pub fn short_name(choice: Choice, lang: Lang) -> &'static str {
    pick(choice_texts(choice)[0], lang)
}

pub fn question(choice: Choice, lang: Lang) -> &'static str {
    pick(choice_texts(choice)[1], lang)
}

pub fn meaning(choice: Choice, value: u8, lang: Lang) -> &'static str {
    pick(choice_texts(choice)[2 + usize::from(value)], lang)
}
