//! The guided search beside the usual one, on broken variants of Raft and Paxos: `cargo bench --bench guided`.
//!
//! For each variant, the two searches take turns on one thread until each has 20 finds. A search goes through the
//! seeds in order, and no seed depends on another, so each find starts anew. The time is that of the processor. The
//! targets: figure 8 ten times as fast, twice as fast in the geometric mean, nowhere six times slower, and at most 12 acts
//! for figure 8 at the median. A number as an argument is the first seed.

use cpu_time::ThreadTime;
use netsplit::lessons::{self, Entry};
use netsplit::session::{ParamError, Params, Search};

const FINDS: usize = 20;
/// As `netsplit fuzz --minimise` has it.
const SHRINK_MAX: u32 = 5_000;
const FIGURE_8: &str = "commit-by-counting";
/// Its declared settings make this variant easy to find, so it is searched in the default ones.
const IN_DEFAULTS: &str = "stale-promise-counted";
const VARIANTS: [(&str, &str); 11] = [
    ("raft", FIGURE_8),
    ("raft", "term-vote-apart"),
    ("raft", "vote-not-persisted"),
    ("raft", "stale-ack-counted"),
    ("raft", "truncates-always"),
    ("raft", "log-kept"),
    ("raft", "members-forgotten"),
    ("paxos", "promise-forgotten"),
    ("paxos", "accept-promises-nothing"),
    ("paxos", "ballot-reused"),
    ("paxos", IN_DEFAULTS),
];

/// One search of one variant.
struct Timed {
    search: Search,
    next_seed: u64,
    seconds: f64,
    failing_seeds: Vec<u64>,
}

impl Timed {
    fn find(&mut self, entry: &Entry, params: &Params) {
        let start = ThreadTime::now();
        let fails = |seed: &u64| {
            entry.searches.run(&self.search, params, *seed).expect("the settings are allowed").violation.is_some()
        };
        let seed = (self.next_seed..u64::MAX).find(fails).expect("the variant is broken");
        self.seconds += start.elapsed().as_secs_f64();
        self.failing_seeds.push(seed);
        self.next_seed = seed + 1;
    }
}

fn main() {
    let first_seed = std::env::args().find_map(|word| word.parse().ok()).unwrap_or(0);
    println!("{:<30} {:>9} {:>9} {:>7}", "milliseconds for a find", "usual", "guided", "ratio");
    let mut ratios = Vec::new();
    for (lesson, variant) in VARIANTS {
        let entry = lessons::find(lesson).expect("the lesson is there");
        let params = settings(entry, variant);
        let new = |search| Timed { search, next_seed: first_seed, seconds: 0.0, failing_seeds: Vec::new() };
        let (mut usual, mut guided) = (new(Search::USUAL), new(Search::GUIDED));
        for _ in 0..FINDS {
            usual.find(entry, &params);
            guided.find(entry, &params);
        }
        let ratio = usual.seconds / guided.seconds;
        let [usual_ms, guided_ms] = [&usual, &guided].map(|search| search.seconds * 1e3 / FINDS as f64);
        println!("{:<30} {usual_ms:>9.0} {guided_ms:>9.0} {ratio:>7.2}", format!("{lesson} {variant}"));
        ratios.push(ratio);
        if variant == FIGURE_8 {
            let acts = |timed: &Timed| {
                median_acts(
                    timed
                        .failing_seeds
                        .iter()
                        .map(|seed| entry.searches.minimise(&timed.search, &params, *seed, SHRINK_MAX)),
                )
            };
            let (usual, guided) = (acts(&usual), acts(&guided));
            println!("{:<30} {usual:>9} {guided:>9}", "  its acts, shrunk, median");
        }
    }
    let mean = (ratios.iter().map(|ratio| ratio.ln()).sum::<f64>() / ratios.len() as f64).exp();
    println!("geometric mean {mean:.2}, lowest {:.2}", ratios.into_iter().fold(f64::MAX, f64::min));
}

fn settings(entry: &Entry, variant: &str) -> Params {
    let breakage = (entry.breakages)().iter().find(|it| it.variant == variant).expect("the variant is there");
    let mut settings = breakage.params.to_vec();
    settings.retain(|(key, _)| variant != IN_DEFAULTS || *key == "variant");
    Params::defaults(entry.params).with_each(entry.params, &settings).expect("the lesson has these settings")
}

fn median_acts(shrunk: impl Iterator<Item = Result<Option<netsplit::session::Minimised>, ParamError>>) -> f64 {
    let mut acts = Vec::from_iter(shrunk.map(|it| it.ok().flatten().expect("it is found again").violation.acts));
    acts.sort();
    (acts[(acts.len() - 1) / 2] + acts[acts.len() / 2]) as f64 / 2.0
}
