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
    Variant::None => { label: ("Correct", "正确的算法") }
    Variant::NoLease => {
        id: "no-lease",
        label: ("No leases", "没有租约"),
        breaks: "fresh",
        found_within_runs: 300,
        example_seed: 1,
    }
    Variant::DeleteFirst => {
        id: "delete-first",
        label: ("Deletes before the write", "先删缓存再写库"),
        settings: ["database_deletes" = "off"],
        breaks: "fresh",
        found_within_runs: 300,
        example_seed: 1,
    }
    Variant::UpdateOnWrite => {
        id: "update-on-write",
        label: ("Writers update the cache", "写者更新缓存"),
        settings: ["database_deletes" = "off"],
        breaks: "fresh",
        found_within_runs: 300,
        example_seed: 1,
    }
    Variant::LeaseForever => {
        id: "lease-forever",
        label: ("Leases never expire", "租约永不到期"),
        settings: ["read_only" = "on"],
        breaks: "answered",
        found_within_runs: 300,
        example_seed: 1,
    }
    Variant::NoReplay => {
        id: "no-replay",
        label: ("The database forgets its deletes", "数据库不补发删除"),
        when: ["database_deletes" = "on"],
        settings: ["database_deletes" = "on"],
        breaks: "repair",
        found_within_runs: 300,
        example_seed: 1,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "fresh" {
        line "first" => { role: Wrong, if_included: Variant::DeleteFirst }
        line "lease" => { role: Needed, if_left_out: Variant::NoLease }
        line "update" => { role: Wrong, if_included: Variant::UpdateOnWrite }
        line "void" => { role: Needed, if_left_out: Variant::DeleteKeepsLease }
        line "empty" => { role: Idle, if_included: Variant::StoresOnlyIfEmpty }
        line "each" => { role: Wrong, if_included: Variant::LeaseForEachMiss }
    }
}

#[rustfmt::skip]
static PARAMS: [Param; 10] = [
    param!("apps", 2..=4, default: 2,
        label: ("Apps", "应用数"),
        help: ("Each app reads and writes by itself.", "每个应用自己读写。")),
    param!("variant", variants VARIANTS,
        help: ("Changes one rule to show its purpose.", "改动一条规则，看看它为何存在。")),
    param!("database_deletes", flag, default: 0,
        label: ("The database deletes too", "数据库也发删除"),
        help: (
            "After each write, the database repeats a delete of its own until the cache confirms it.",
            "每次写入之后，数据库自己也发送删除，直到缓存确认为止。",
        )),
    param!("read_only", flag, default: 0,
        label: ("Reads only", "只读"),
        help: ("The price never changes.", "价格从不改变。")),
    param!("lease_ms", 500..=10_000 "ms", default: 2_000,
        label: ("A lease lasts", "租约时长"),
        help: ("After this time, another reader can get a lease.", "过了这段时间，其他读者就能得到租约。")),
    param!("wait_ms", 20..=500 "ms", default: 200,
        label: ("A waiting reader asks again after", "等待的读者再次询问的间隔"),
        help: ("It waits while another reader has the lease.", "租约在其他读者手里时，它就要等待。")),
    param!("lifetime_ms", 0..=60_000 "ms", default: 0,
        label: ("The cache keeps a price for", "缓存的有效期"),
        help: ("Also called time to live (TTL). Zero means no limit.", "也称生存时间（TTL）。0 表示不限。")),
    param!(latency 1..=1_000, default: 50),
    param!("resend_ms", 100..=5_000 "ms", default: 1_000,
        label: ("Resend after", "重发间隔"),
        help: ("How long a node waits for an answer.", "节点等待答复的时间。")),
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
            variants: kit::variants(params, &PARAMS, VARIANT_BY_CHOICE),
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
}
