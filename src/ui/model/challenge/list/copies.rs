//! Challenges on data that several servers keep.

use crate::sim::Micros;
use crate::ui::model::challenge::events::Pattern;
use crate::ui::model::challenge::picture::{Picture, PlateRows};
use crate::ui::model::challenge::terms::Term;
use crate::ui::model::challenge::tools::Tool;
use crate::ui::model::challenge::{Challenge, Class, Held, NearMiss, Pace, Patch, Round};
use kit::session::Returned;

pub static STALE_READ: Challenge = Challenge {
    lesson: "quorum-replication",
    settings: "repair=off compare_ms=0 read_fan=r",
    start: "0s latency all fixed 20ms\n100ms end",
    title: ("Written, and not to be found", "写入了，却读不到"),
    known_as: ("Stale read", "读到旧值"),
    moral: ("A read must ask a server that the write has reached.", "读取必须问到写入到达过的服务器。"),
    program: &[],
    terms: &[
        Term::new(("S1:1", "S1:1"), ("the first write that S1 accepted", "S1 接受的第一次写入")),
        Term::new(("“–”", "“–”"), ("nothing was found", "什么也没读到")),
    ],
    first: Round {
        task: "stale-read",
        settings: "",
        picture: Picture::new(
            &["C1 S3 C2", "S1 - S2"],
            108.0,
            &[PlateRows::of("S", &["copy"]).labelled(("has", "存有")), PlateRows::of_clients("C")],
        ),
        tools: &[
            Tool::new(("Write at S1", "在 S1 写入"), "request C1 put 1"),
            Tool::new(("Read at S2", "在 S2 读取"), "request C2 get"),
            Tool::HOLD,
        ],
        pace: Pace::stopping_at(&[Pattern::ANSWER]).and_before_a_fault_at(&[Pattern::SENDING.of("S1")]),
        best_moves: 3,
        system: (
            "Three servers keep copies of x. A write is answered once one of them has it, and a read is answered from one copy.",
            "三台服务器各存一份 x。只要有一台存下，写入就得到答复；读取也只看一份。",
        ),
        goal: ("A read misses a write that was answered before it began", "写入得到答复之后才开始的读取，没有读到它"),
        hints: [
            ("Which message brings the write to the server that is read?", "是哪条消息把写入带给被读取的那台服务器？"),
            (
                "Write, and hold up “store” from S1 to S2. Read after C1 has its answer.",
                "写入，扣住 S1 发给 S2 的那条消息。等 C1 得到答复后再读取。",
            ),
        ],
        near_miss: Some(NearMiss {
            event: Pattern::answer(Some(Returned::Value(None))),
            why: (
                "That read found nothing, but it began before any write was answered.",
                "这次读取什么也没读到，但它开始时还没有写入得到答复。",
            ),
        }),
        evidence: None,
        is_win: None,
        flaw: (
            "The write waited for one server, and the read was answered from the copy of another. Nothing made the two meet.",
            "写入只等了一台服务器，读取看的是另一台上的那份。没有任何规则保证两者相遇。",
        ),
    },
    remedy: (
        "Let a write wait for two servers, and a read ask two. Among three, any two pairs share a server.",
        "让写入等两台服务器，读取也问两台。三台之中，任意两组两台必有一台相同。",
    ),
    patches: &[Patch {
        name: ("Two of three", "三台中的两台"),
        settings: "r=2 w=2",
        program: &[],
        event: None,
        settles_in: Micros::from_s(1),
        class: Class::Holds {
            held: Held::Because((
                "Of any two servers that a read asks, at least one has the answered write.",
                "读取问到的任意两台服务器中，至少有一台存着已答复的写入。",
            )),
            system: (
                "Three servers keep copies of x. A write is answered once two of them have it, and a read takes the newer of two copies.",
                "三台服务器各存一份 x。有两台存下，写入才得到答复；读取在两份中取较新的。",
            ),
            price: (
                "Reads and writes take longer, and fail while two of the three servers are out of reach.",
                "读和写都更慢；三台服务器中有两台联系不上时，读写都会失败。",
            ),
        },
    }],
};

pub static BREAK_MACHINE: Challenge = Challenge {
    lesson: "consistent-hashing",
    settings: "",
    start: "100ms request C1 put k2 1\n200ms request C1 put k3 1\n300ms request C1 put k4 1\n600ms end",
    title: ("Three copies, two crashes", "三份副本，两次崩溃"),
    known_as: ("Shared failure domain", "共同的故障域"),
    moral: ("Two copies on one machine are one copy.", "同一台机器上的两份副本只能算一份。"),
    program: &[],
    terms: &[
        Term::new(
            ("ring", "环"),
            ("the router's plan of which nodes keep which keys", "路由器的分配方案，规定哪些节点存哪些键"),
        ),
        Term::new(("replica", "副本"), ("a node that keeps a copy", "键的一份拷贝，或存着它的节点")),
        Term::new(
            ("version", "版本"),
            ("a number that rises with each write of a key", "一个键每写入一次就增大的编号"),
        ),
    ],
    first: Round {
        task: "break-machine",
        settings: "",
        picture: Picture::new(&["S1 S2 S3", "C1 R1 -", "S4 - S5"], 112.0, &[PlateRows::of("S", &["keys"])]),
        tools: &[
            Tool::new(("Read a key", "读取键"), "request C1 get {0}").on("k2 k3 k4"),
            Tool::crash(("Crash a node", "让节点崩溃"), "S1 S2 S3 S4 S5").at_once(2),
        ],
        pace: Pace::stopping_at(&[Pattern::ANSWER, Pattern::note("suspects")]),
        best_moves: 2,
        system: (
            "The router stores each key (k2, k3, k4) three times on servers, called nodes, to survive two crashes. It picks the places by a hash, and may pick one node twice.",
            "路由器为每个键（k2、k3、k4）在服务器（叫作节点）上保存三份副本，目的是经得起两个节点崩溃。它按哈希值选位置，可能两次选中同一个节点。",
        ),
        goal: ("After two crashes, a stored key cannot be read", "两次崩溃之后，一个已存的键无法读取"),
        hints: [
            ("On how many nodes is each key?", "每个键各在几个节点上？"),
            (
                "Only S4 and S5 have k3. Crash both, before time passes.",
                "只有 S4 和 S5 存着 k3。趁时间还没过去，让两者都崩溃。",
            ),
        ],
        near_miss: Some(NearMiss {
            event: Pattern::note("suspects"),
            why: (
                "The router has noticed a crash, and now has new copies made.",
                "路由器已经发现了崩溃，正在补做副本。",
            ),
        }),
        evidence: None,
        is_win: None,
        flaw: (
            "Two of the key's three copies had their place on the same node. So two crashes were enough. If a running node shows the key too, that does not help: the router reads only from the places in its present ring.",
            "这个键的三份副本里，有两份落在同一个节点上。所以两次崩溃就够了。即使还有正在运行的节点显示着这个键，也无济于事：路由器只从当前的环指定的位置读取。",
        ),
    },
    remedy: ("When placing a copy, skip every node that already has one.", "放置副本时，跳过已经有一份副本的节点。"),
    patches: &[Patch {
        name: ("Three different nodes", "三个不同的节点"),
        settings: "variant=none",
        program: &[],
        event: None,
        settles_in: Micros::from_ms(100),
        class: Class::Holds {
            held: Held::Because((
                "Each key is on three different nodes, so two crashes leave one copy.",
                "每个键都在三个不同的节点上，所以两次崩溃之后还剩一份。",
            )),
            system: (
                "The router stores each key (k2, k3, k4) three times on servers, called nodes, to survive two crashes. It picks three different nodes.",
                "路由器为每个键（k2、k3、k4）在服务器（叫作节点）上保存三份副本，目的是经得起两个节点崩溃。它把副本放在三个不同的节点上。",
            ),
            price: (
                "Placing a key takes a little longer, since some places have to be skipped.",
                "放置一个键要多花一点时间，因为有些位置必须跳过。",
            ),
        },
    }],
};
