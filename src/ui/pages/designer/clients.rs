//! The clients of the briefs, in their own words. The lesson's tests of briefs check what is said here of designs.

use crate::i18n::Text;
use crate::lessons::design::scorecard::Level;

pub struct Client {
    brief: &'static str,
    pub name: Text,
    pub wish: Text,
    pub story: Text,
    pub hint: Text,
    /// What every winning design gives up.
    pub given_up: Text,
    /// Why the cheapest design that wins level 8 does not do.
    pub against_level_8: Text,
}

pub fn client(level: Level) -> Option<&'static Client> {
    let id = level.name();
    CLIENTS.iter().find(|client| client.brief == id)
}

static CLIENTS: &[Client] = &[
    Client {
        brief: "start-up",
        name: Text::new("Start-up", "创业公司"),
        wish: Text::new("“We have two coins to spare.”", "“我们只剩两枚金币。”"),
        story: Text::new(
            "“We are a start-up. We can apologise for a few lost orders, but one double charge would ruin our name.”",
            "“我们是创业公司。丢几笔订单还能道歉，重复扣一次款就会毁掉名声。”",
        ),
        hint: Text::new(
            "some cures are free. How good must the backup really be?",
            "有些对策不花钱。备份真的需要那么好吗？",
        ),
        given_up: Text::new(
            "A deletion costs the newest orders, and a crash of the server or of the database closes the shop.",
            "误删会丢掉最新的订单；服务器或数据库一宕机，网店就得停业。",
        ),
        against_level_8: Text::new(
            "Level 8’s design costs nearly three times what this client has.",
            "第 8 关的设计，花费将近这位客户预算的三倍。",
        ),
    },
    Client {
        brief: "news",
        name: Text::new("News site", "新闻网站"),
        wish: Text::new("“Readers matter. Subscriptions can wait.”", "“读者要紧，订阅可以等。”"),
        story: Text::new(
            "“We are a news site. An order is only a subscription, but our pages must stay up whatever breaks.”",
            "“我们是新闻网站。订单不过是订阅，但无论什么坏了，页面都得打得开。”",
        ),
        hint: Text::new(
            "the cache has every page. Do pages need a database, or only a free worker?",
            "缓存里有全部页面。页面需要的是数据库，还是只要一个空闲的工作线程？",
        ),
        given_up: Text::new(
            "If the database crashes, the subscriptions are gone, and nobody can buy one.",
            "数据库一宕机，已有的订阅全部丢失，新的也买不了。",
        ),
        against_level_8: Text::new(
            "Level 8’s design is too dear: it pays to protect orders, which this client can do without.",
            "第 8 关的设计太贵：它花钱保护订单，而这位客户并不需要。",
        ),
    },
    Client {
        brief: "tickets",
        name: Text::new("Tickets", "票务"),
        wish: Text::new("“Everybody comes at noon.”", "“所有人都在中午涌进来。”"),
        story: Text::new(
            "“We sell concert tickets. When a sale opens, hardly anybody may be turned away or kept waiting, and a sold ticket stays sold.”",
            "“我们卖演唱会门票。开售时几乎不能拒绝任何人，也不能让人久等；卖出的票必须算数。”",
        ),
        hint: Text::new(
            "40 orders a second all reach one part. Can it answer so many?",
            "每秒 40 笔订单都落到同一个部件上。它处理得过来吗？",
        ),
        given_up: Text::new(
            "The coins went into capacity and a backup, so nothing takes over if the database crashes.",
            "金币都花在了容量和备份上，所以数据库宕机时没有谁来接替。",
        ),
        against_level_8: Text::new(
            "Level 8’s design is too dear, and its small database cannot keep up with a rush: a standby adds no capacity.",
            "第 8 关的设计太贵，而且小型数据库应付不了抢购：备库并不增加容量。",
        ),
    },
    Client {
        brief: "taxi",
        name: Text::new("Taxi", "打车"),
        wish: Text::new("“Better quick than certain.”", "“答复快，比万无一失更要紧。”"),
        story: Text::new(
            "“We send taxis. A rider in the rain will not wait. If we lose a few bookings, they can call again.”",
            "“我们派出租车。雨中的乘客不会等。丢几笔订单的话，他们可以再叫一次。”",
        ),
        hint: Text::new("which of the safe settings make somebody wait?", "那些稳妥的设置里，哪些会让人等？"),
        given_up: Text::new(
            "An order can be confirmed before it has a second copy. There is also just one server, and no backup.",
            "订单可能还没有第二份副本就得到确认。而且只有一台服务器，也没有备份。",
        ),
        against_level_8: Text::new(
            "Level 8’s design is too dear. Its backoff makes riders wait, and its fencing stops a healthy primary when the monitor crashes.",
            "第 8 关的设计太贵。它的退避让乘客久等；监视器一宕机，它的隔离还会让健康的主库停下。",
        ),
    },
    Client {
        brief: "bank",
        name: Text::new("Bank", "银行"),
        wish: Text::new("“Refuse if you must. Never be wrong.”", "“可以拒绝，绝不能出错。”"),
        story: Text::new(
            "“We are a bank. We can ask a customer to come back later. But a transfer that we confirm is paid, and is never lost.”",
            "“我们是银行。可以请客户稍后再来，但确认过的转账必须已经付款，而且永不丢失。”",
        ),
        hint: Text::new(
            "what may be confirmed before it is certain? Refusing quickly keeps workers free for pages.",
            "还没有把握的事，能先确认吗？尽快拒绝，工作线程才有空处理页面。",
        ),
        given_up: Text::new(
            "While the standby is away or the provider is slow, orders fail.",
            "备库失联或支付方变慢期间，订单都会失败。",
        ),
        against_level_8: Text::new(
            "Level 8’s design is too dear. Its fallback confirms orders that are never paid, and its primary goes on alone, which can lose orders.",
            "第 8 关的设计太贵。它的降级会确认永远收不到款的订单；它的主库还会独自继续，因而可能丢单。",
        ),
    },
    Client {
        brief: "market",
        name: Text::new("Market", "电商平台"),
        wish: Text::new("“Survive everything.”", "“什么都得扛住。”"),
        story: Text::new(
            "“We run a large market, and can neither close nor lose an order. We hear that a standby has a further way to copy now.”",
            "“我们经营大型电商平台，既不能停业，也不能丢单。听说备库多了一种复制方式。”",
        ),
        hint: Text::new(
            "begin with level 8’s cures. How many copies, in how many zones, leave a majority when one zone goes?",
            "先用上第 8 关的对策。要有几份副本、放在几个可用区，才能在失去一个可用区后仍有多数派？",
        ),
        given_up: Text::new(
            "No other client could afford it. It would also fail the tickets’ rush and the bank’s declined cards, and stop when the taxi’s spares crash.",
            "别的客户都买不起它。它也过不了票务的抢购和银行的拒付；打车公司的备用部件一宕机，它还会停业。",
        ),
        against_level_8: Text::new(
            "Level 8’s design has two copies, so when one is away it must stop or risk orders.",
            "第 8 关的设计只有两份副本，一份失联时，就只能停业，或者冒险丢单。",
        ),
    },
];
