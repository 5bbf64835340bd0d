//! The runs from which the practice questions are taken.

use testkit::practice::Act::{self, Delay, Drop, Duplicate, Heal, Line};
use testkit::practice::Search;

const FIXED_LATENCY: &str = "0ms latency all fixed 20ms";

const PAY: Act = Line("request C1 pay 5");
/// Keeps a small service busy.
const OTHER_PAYS: Act = Line("request C2 pay 5");
const LOSE_REQUESTS: Act = Line("cut C1>S");
const LOSE_REPLIES: Act = Line("cut S>C1");

const COPIES: &[Act] = &[PAY, PAY, PAY, PAY, Drop, Duplicate, Delay, LOSE_REQUESTS, LOSE_REPLIES, Heal];
const LOSSES: &[Act] = &[PAY, PAY, PAY, Drop, Delay, LOSE_REQUESTS, LOSE_REPLIES, Heal];
const CROWDED: &[Act] = &[PAY, PAY, OTHER_PAYS, OTHER_PAYS, Drop, Drop, Delay];

const SERVICE: Search = Search::of(&["service"]).acts(COPIES).gap_max_ms(400);
const CLIENT: Search = Search::of(&["client"]).opening(FIXED_LATENCY).acts(LOSSES).gap_max_ms(400);
const CHARGED: Search = Search::of(&["charged"]).opening(FIXED_LATENCY).acts(LOSSES).gap_max_ms(300);

const SEARCHES: &[Search] = &[
    SERVICE.settings("breaker=none"),
    SERVICE.settings("breaker=none attempts=2"),
    CLIENT.settings("breaker=none backup=off jitter=none deadline_ms=750"),
    CLIENT.settings("breaker=none backup=off jitter=none deadline_ms=1400"),
    CLIENT.settings("breaker=none backup=off jitter=none base_ms=50 deadline_ms=2000"),
    CLIENT.settings("breaker=none backup=off jitter=none base_ms=200 attempts=3"),
    CLIENT
        .settings("breaker=none backup=off jitter=none deadline_ms=1200 clients=2 workers=1 queue=0 service_ms=200")
        .acts(CROWDED),
    CHARGED.settings("breaker=none backup=off"),
    CHARGED.settings("breaker=none backup=off attempts=3 clients=2 workers=1 queue=0 service_ms=150").acts(CROWDED),
];

testkit::practice_tests!(lesson_retry::PRACTICE, SEARCHES);
