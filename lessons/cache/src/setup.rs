//! The parameters, the broken variants and the rule to build.

use crate::protocol::{LookAside, Variant};
use crate::{CacheLesson as This, view, words};
use engine::i18n::Text;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Rows, Stage};
use kit::{broken, built, param};

static ABOUT: About = About {
    id: "cache",
    stage: Stage::Prevent,
    title: Text::new("Caches and stale data", "缓存与过时数据"),
    minutes: 40,
    after: &["retry"],
};

broken! {
    correct "Correct" "正确的算法";
    "no-lease" "No leases" "没有租约"
        [] breaks "fresh" in 300, shown [] by 1;
    "delete-first" "Deletes before the write" "先删缓存再写库"
        ["database_deletes" = "off"] breaks "fresh" in 300, shown [] by 1;
    "update-on-write" "Writers update the cache" "写者更新缓存"
        ["database_deletes" = "off"] breaks "fresh" in 300, shown [] by 1;
    "lease-forever" "Leases never expire" "租约永不到期"
        ["read_only" = "on"] breaks "answered" in 300, shown [] by 1;
    "no-replay" "The database forgets its deletes" "数据库不补发删除"
        ["database_deletes" = "on"] breaks "repair" in 300, shown [] by 1;
}

/// In the order of that table.
const NAMED: [Variant; 6] = [
    Variant::None,
    Variant::NoLease,
    Variant::DeleteFirst,
    Variant::UpdateOnWrite,
    Variant::LeaseForever,
    Variant::NoReplay,
];

built! {
    "fresh" {
        Wrong "first" Variant::DeleteFirst;
        Needed "lease" Variant::NoLease;
        Wrong "update" Variant::UpdateOnWrite;
        Needed "void" Variant::DeleteKeepsLease;
        Idle "empty" Variant::StoresOnlyIfEmpty;
        Wrong "each" Variant::LeaseForEachMiss;
    }
}

#[rustfmt::skip]
static PARAMS: [Param; 10] = [
    param!("apps", 2..=4, 2, "Apps", "应用数",
        "Each app reads and writes by itself.",
        "每个应用自己读写。"),
    param!("variant", variants VARIANTS,
        "Changes one rule to show its purpose.",
        "改动一条规则，看看它为何存在。"),
    param!("database_deletes", flag, 0, "The database deletes too", "数据库也发删除",
        "After each write, the database repeats a delete of its own until the cache confirms it.",
        "每次写入之后，数据库自己也发送删除，直到缓存确认为止。"),
    param!("read_only", flag, 0, "Reads only", "只读",
        "The price never changes.",
        "价格从不改变。"),
    param!("lease_ms", 500..=10_000 "ms", 2_000, "A lease lasts", "租约时长",
        "After this time, another reader can get a lease.",
        "过了这段时间，其他读者就能得到租约。"),
    param!("wait_ms", 20..=500 "ms", 200, "A waiting reader asks again after", "等待的读者再次询问的间隔",
        "It waits while another reader has the lease.",
        "租约在其他读者手里时，它就要等待。"),
    param!("lifetime_ms", 0..=60_000 "ms", 0, "The cache keeps a price for", "缓存的有效期",
        "Also called time to live (TTL). Zero means no limit.",
        "也称生存时间（TTL）。0 表示不限。"),
    param!(latency 1..=1_000, 50),
    param!("resend_ms", 100..=5_000 "ms", 1_000, "Resend after", "重发间隔",
        "How long a node waits for an answer.",
        "节点等待答复的时间。"),
    param!("rule", built of RULES),
];

impl Lesson for This {
    type P = LookAside;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Keep a cache from holding an old value for good, and its misses from flooding the database.",
        "不让缓存一直留着旧值，也不让未命中的请求压垮数据库。",
    );
    const QUESTION: Text =
        Text::new("The price has changed. Will the cache keep the old one?", "价格已经改了，缓存会留着旧的吗？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const SPEED_MILLI: u32 = 50;
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(10), Micros::from_ms(30));
    const CLIENTS_FAIL: bool = true;
    const NOTE_FIELDS: &'static [(&'static str, &'static str)] = &[
        ("Served Queried", "node price"),
        ("Granted", "node lease"),
        ("Stored Refused Deleted Evicted Wrote Offered", "price"),
        ("Voided Expired", "lease"),
    ];
    const ROWS: Option<Rows<LookAside>> = Some(Rows::new(words::message, words::note, view::facts));

    fn protocol(params: &Params) -> LookAside {
        let chosen = params.of(&PARAMS);
        LookAside {
            apps: chosen.count("apps"),
            is_read_only: chosen.is_on("read_only"),
            database_deletes: chosen.is_on("database_deletes"),
            lease: chosen.ms("lease_ms"),
            wait: chosen.ms("wait_ms"),
            resend: chosen.ms("resend_ms"),
            lifetime: chosen.ms("lifetime_ms"),
            variants: kit::variants(params, &PARAMS, &NAMED),
        }
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }
    /// Long enough for a miss, and for the quiet time to outlast a lease and several resends.
    fn pace(params: &Params) -> Micros {
        let us = |key| params.ms(&PARAMS, key).0;
        Micros((12 * us("latency_ms")).max(us("resend_ms") / 2).max(us("lease_ms") / 4))
    }
    fn offers(params: &Params, key: &str, value: i64) -> bool {
        (key, value) != ("variant", Variant::NoReplay as i64) || Self::protocol(params).database_deletes
    }
}
