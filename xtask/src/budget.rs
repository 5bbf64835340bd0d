//! The download size of each visit, and whether it is within budget.

use std::collections::{BTreeMap, BTreeSet};

use crate::chunks::Page;
use crate::links::path;
use crate::pages::{OEMBED, PICTURES};
use crate::plan;
use crate::site::{OFFLINE, is_fetched_ahead};
use crate::workshop;

/// The built site: the path of each file, and its text if it can name other files.
pub type Site = BTreeMap<String, Option<String>>;

/// Each budget of a site with the ordinary standard library, in percent. That library adds about 6 % to the first load.
const ORDINARY_STD_PERCENT: u64 = 108;

/// The download limit for one kind of visit, after brotli compression.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Budget {
    /// What a first visit to a lesson waits for: about three seconds on a slow phone line.
    First,
    /// A first visit through a shared link, which also waits for the chunks `actions` and `links`.
    Link,
    /// A first visit in an embedded frame, or up to the first menu, which also needs the chunk `tools`.
    Frame,
    /// A first visit to a task, which also needs `actions`, `links`, `panels` and the rest of the lesson's text.
    Task,
    /// All that a first visit loads without a click, with what the service worker keeps for offline use.
    Whole,
    /// The additional download for opening a second lesson.
    Further,
    /// The additional download for opening a lesson's lab (its experiments and searches).
    Lab,
    /// A first visit to a challenge.
    Challenge,
    /// A first visit to a case of *On call*.
    OnCall,
    /// A first visit to a question of *What if*.
    WhatIf,
    /// The workshop's chunk, the interpreter and the editor.
    Workshop,
}

impl Budget {
    /// The budget in bytes: up to 5 % above the largest size that docs/benchmarks.md gives, so that a cure or better
    /// wording does not fail a build.
    const fn bytes_max(self) -> u64 {
        match self {
            Self::First => 367 * 1024,
            Self::Link => 644 * 1024,
            Self::Frame => 832 * 1024,
            Self::Task => 843 * 1024,
            Self::Whole => 1218 * 1024,
            Self::Further => 112 * 1024,
            Self::Lab => 265 * 1024,
            Self::Challenge => 575 * 1024,
            Self::OnCall => 620 * 1024,
            Self::WhatIf => 590 * 1024,
            Self::Workshop => 702 * 1000,
        }
    }

    /// The budget's label, to be followed by a lesson name.
    const fn label(self) -> &'static str {
        match self {
            Self::First => "first load of",
            Self::Link => "a link to",
            Self::Frame => "a frame with",
            Self::Task => "a task of",
            Self::Whole => "whole first visit to",
            Self::Further => "going on to",
            Self::Lab => "the lab of",
            Self::Challenge => "a challenge on",
            Self::OnCall => "On call on",
            Self::WhatIf => "What if on",
            Self::Workshop => "opening the",
        }
    }
}

/// The files that one visit loads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Load {
    /// The budget that applies.
    pub budget: Budget,
    /// Whether the site has the standard library that is built for size.
    pub has_small_std: bool,
    /// The lesson's name.
    pub lesson: String,
    /// The files.
    pub sizes: Vec<Size>,
}

impl Load {
    fn bytes_max(&self) -> u64 {
        let percent = if self.has_small_std { 100 } else { ORDINARY_STD_PERCENT };
        self.budget.bytes_max() * percent / 100
    }
}

/// The files that each kind of visit to a lesson loads, named by its chunk.
pub fn files(site: &Site, page: &Page, lesson: &str) -> [(Budget, BTreeSet<String>); 7] {
    let chunk = |name: &str| page.file(name).map(str::to_owned);
    let needs = plan::needs(&page.chunks, lesson).into_iter();
    let further = needs.filter(|name| *name != plan::SHARED).chain([lesson]);
    let further = further.filter_map(chunk).collect();
    let first = first_visit(site, page, lesson);
    let lab = format!("{lesson}_lab");
    let needs = plan::needs(&page.chunks, &lab).into_iter();
    let lab = needs.chain([lab.as_str()]).filter_map(chunk);
    let lab = lab.filter(|file| !first.contains(file)).collect();
    let ahead = site.keys().filter(|file| is_fetched_ahead(file, page, lesson));
    let whole = first.iter().chain(ahead).cloned().collect();
    let first_plus = |names: &[&str]| {
        let needs = names.iter().flat_map(|name| plan::needs(&page.chunks, name));
        let chunks = needs.chain(names.iter().copied()).filter_map(chunk);
        first.iter().cloned().chain(chunks).collect()
    };
    let mut task: BTreeSet<String> = first_plus(&[plan::PANELS]);
    let more = format!("text/{}.zh-CN.more.txt", lesson.replace('_', "-"));
    task.extend(site.contains_key(&more).then_some(more));
    [
        (Budget::Link, first_plus(&[plan::ACTIONS, plan::LINKS])),
        (Budget::Frame, first_plus(&[plan::TOOLS])),
        (Budget::Task, task),
        (Budget::First, first),
        (Budget::Whole, whole),
        (Budget::Further, further),
        (Budget::Lab, lab),
    ]
}

/// The files of a first visit to a page that has this chunk and runs a lesson. Its address is in the home page.
pub fn page_files(site: &Site, page: &Page, chunk: &str, lesson: &str) -> BTreeSet<String> {
    let chunks = plan::needs(&page.chunks, chunk).into_iter().chain([chunk]);
    let mut files = first_visit(site, page, lesson);
    files.retain(|file| !file.ends_with("index.html"));
    files.extend(chunks.filter_map(|name| page.file(name)).chain(["index.html"]).map(str::to_owned));
    files
}

/// The files that only the workshop loads.
pub fn workshop_files(site: &Site, page: &Page) -> (Budget, BTreeSet<String>) {
    let is_code = |path: &&str| path.ends_with(".js") || path.ends_with(".wasm");
    let paths = site.keys().map(String::as_str);
    let own = paths.filter(|path| path.starts_with(workshop::FOLDER)).filter(is_code);
    let files = own.chain(page.file(plan::WORKSHOP)).map(str::to_owned);
    (Budget::Workshop, files.collect())
}

/// The files loaded on a first visit to a lesson: its page and text in whichever language is larger, the files
/// referenced by the page and its styles, the script and the wasm, and the lesson's chunk with its dependencies.
///
/// The page and the script reference every chunk, but only some are loaded. The service worker is excluded because it
/// starts after everything has loaded. So are the pictures, which are not meant for visitors, and the workshop's files.
fn first_visit(site: &Site, page: &Page, lesson: &str) -> BTreeSet<String> {
    let mut reached = BTreeSet::new();
    let chunks = plan::needs(&page.chunks, lesson).into_iter().chain([lesson]);
    let chunks: Vec<&str> = chunks.filter_map(|name| page.file(name)).collect();
    let own = path(&lesson.replace('_', "-"), "zh-CN") + "index.html";
    let mut to_visit = vec![own, format!("{}_bg.wasm", page.stem)];
    to_visit.extend(chunks.iter().map(|file| (*file).to_owned()));
    let is_other_chunk = |path: &str| page.files.iter().any(|(_, file)| file == path);
    while let Some(path) = to_visit.pop() {
        let Some((path, text)) = site.get_key_value(&path) else {
            continue;
        };
        if path != OFFLINE
            && ![PICTURES, OEMBED, workshop::FOLDER].iter().any(|folder| path.starts_with(folder))
            && reached.insert(path.clone())
            && let Some(text) = text
        {
            let named = site.keys().filter(|other| names(text, other));
            to_visit.extend(named.filter(|path| !is_other_chunk(path)).cloned());
        }
    }
    reached
}

/// Whether a text names this file: by its last part, since the rest depends on the public address.
fn names(text: &str, path: &str) -> bool {
    path.rsplit('/').next().is_some_and(|name| text.contains(name))
}

/// One file's sizes in bytes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Size {
    /// Relative to `dist/`.
    pub path: String,
    /// On disk.
    pub raw: u64,
    /// As most hosts send it.
    pub brotli: u64,
    /// As a host without brotli sends it.
    pub gzip: u64,
}

/// The files of the first visit that loads most, largest first, and the total of each visit.
pub fn table(loads: &[Load]) -> String {
    let mut text = format!("{:>10} {:>10} {:>10}  file\n", "raw", "gzip", "brotli");
    let firsts = loads.iter().filter(|load| load.budget == Budget::First);
    let most = firsts.max_by_key(|load| total(load).brotli);
    let mut files: Vec<&Size> = most.iter().flat_map(|load| &load.sizes).collect();
    files.sort_by_key(|size| std::cmp::Reverse(size.brotli));
    let totals: Vec<Size> = loads.iter().map(total).collect();
    for size in files.into_iter().chain(&totals) {
        text += &format!("{:>10} {:>10} {:>10}  {}\n", size.raw, size.gzip, size.brotli, size.path);
    }
    text
}

/// Returns an error stating the excess if a visit goes over its budget.
pub fn verdict(loads: &[Load]) -> Result<(), String> {
    let is_over = |load: &&Load| total(load).brotli > load.bytes_max();
    let excess = |load: &&Load| total(load).brotli - load.bytes_max();
    let Some(load) = loads.iter().filter(is_over).max_by_key(excess) else {
        return Ok(());
    };
    Err(format!(
        "{} {} is {} bytes with brotli, {} over the budget of {}: load later what is not needed by \
         then, or find what grew with `twiggy top` on the .wasm file",
        load.budget.label(),
        load.lesson,
        total(load).brotli,
        excess(&load),
        load.bytes_max()
    ))
}

fn total(load: &Load) -> Size {
    let (label, limit) = (load.budget.label(), load.bytes_max());
    Size {
        path: format!("{label} {}, of at most {limit} with brotli", load.lesson),
        raw: load.sizes.iter().map(|size| size.raw).sum(),
        brotli: load.sizes.iter().map(|size| size.brotli).sum(),
        gzip: load.sizes.iter().map(|size| size.gzip).sum(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn size(brotli: u64) -> Size {
        Size { path: "a.wasm".into(), raw: 3 * brotli, brotli, gzip: 2 * brotli }
    }

    fn load(budget: Budget, lesson: &str, sizes: &[u64]) -> Load {
        Load {
            budget,
            has_small_std: true,
            lesson: lesson.into(),
            sizes: sizes.iter().map(|brotli| size(*brotli)).collect(),
        }
    }

    fn site_and_page() -> (Site, Page) {
        let names = [
            "actions",
            "challenges",
            "lab",
            "links",
            "panels",
            "raft",
            "raft_lab",
            "retry",
            "retry_lab",
            "shared",
            "tools",
            "workshop",
        ];
        let page = Page {
            stem: "page-1".into(),
            files: names.map(|name| (name.into(), format!("{name}.wasm"))).into(),
            chunks: names.map(|name| (name.into(), vec![])).into(),
            ..Page::default()
        };
        let html = "import page-1.js raft.wasm retry.wasm <link href='./app.css'> offline.js \
            ../../pictures/raft.zh-CN.png oembed/raft.zh-CN.json";
        let mut files: Vec<(String, Option<&str>)> = vec![
            ("index.html".into(), Some("home")),
            ("zh-CN/raft/index.html".into(), Some(html)),
            ("pictures/raft.zh-CN.png".into(), None),
            ("oembed/raft.zh-CN.json".into(), None),
            ("page-1.js".into(), Some("page-1_bg.wasm raft.wasm lab.wasm workshop/start.js")),
            ("page-1_bg.wasm".into(), None),
            ("app.css".into(), Some("@font-face { src: url(fonts/sans.woff2) }")),
            ("fonts/sans.woff2".into(), None),
            ("offline.js".into(), Some("text/raft.en.txt text/retry.zh-CN.txt")),
            ("workshop/start.js".into(), Some("python-1.wasm")),
            ("workshop/python-1.wasm".into(), None),
            ("workshop/LICENSES.txt".into(), None),
            ("text/raft.en.txt".into(), None),
            ("text/raft.zh-CN.more.txt".into(), None),
            ("text/raft.zh-CN.txt".into(), None),
            ("text/retry.zh-CN.txt".into(), None),
        ];
        files.extend(names.map(|name| (format!("{name}.wasm"), None)));
        let owned = |(path, text): (String, Option<&str>)| (path, text.map(str::to_owned));
        (files.into_iter().map(owned).collect(), page)
    }

    #[test]
    fn each_visit_has_its_files_and_no_others() {
        let (site, page) = site_and_page();
        let [link, frame, task, first, whole, further, lab] =
            super::files(&site, &page, "raft").map(|(_, files)| files);
        assert_eq!(Vec::from_iter(link.difference(&first)), ["actions.wasm", "links.wasm"]);
        assert_eq!(Vec::from_iter(frame.difference(&link)), ["tools.wasm"]);
        assert_eq!(
            Vec::from_iter(task.difference(&first)),
            ["actions.wasm", "links.wasm", "panels.wasm", "text/raft.zh-CN.more.txt"]
        );
        let expected = [
            "app.css",
            "fonts/sans.woff2",
            "page-1.js",
            "page-1_bg.wasm",
            "raft.wasm",
            "shared.wasm",
            "zh-CN/raft/index.html",
        ];
        let ahead = [
            "actions.wasm",
            "index.html",
            "links.wasm",
            "offline.js",
            "panels.wasm",
            "text/raft.en.txt",
            "text/raft.zh-CN.more.txt",
            "text/raft.zh-CN.txt",
            "tools.wasm",
        ];
        assert_eq!(Vec::from_iter(whole.difference(&first)), ahead);
        assert_eq!(Vec::from_iter(first), expected);
        assert_eq!(Vec::from_iter(further), ["raft.wasm"]);
        assert_eq!(Vec::from_iter(lab), ["lab.wasm", "links.wasm", "raft_lab.wasm"]);
        let challenge = page_files(&site, &page, plan::CHALLENGES, "raft");
        let added = challenge.iter().filter(|file| !expected.contains(&file.as_str()));
        assert_eq!(Vec::from_iter(added), ["challenges.wasm", "index.html", "links.wasm"]);
        let own = ["workshop.wasm", "workshop/python-1.wasm", "workshop/start.js"];
        assert_eq!(Vec::from_iter(workshop_files(&site, &page).1), own);
    }

    #[test]
    fn the_limit_itself_is_within_the_budget() {
        for budget in [
            Budget::First,
            Budget::Link,
            Budget::Frame,
            Budget::Task,
            Budget::Whole,
            Budget::Further,
            Budget::Lab,
            Budget::Challenge,
            Budget::OnCall,
            Budget::WhatIf,
            Budget::Workshop,
        ] {
            let most = budget.bytes_max();
            let check = |sizes: &[u64]| verdict(&[load(budget, "raft", sizes)]);
            assert_eq!(check(&[most - 10, 10]), Ok(()));
            let problem = check(&[most, 1]).expect_err("over the limit");
            assert!(problem.contains(&(most + 1).to_string()), "{problem}");
        }
    }

    #[test]
    fn a_site_with_the_ordinary_standard_library_has_budgets_of_its_own() {
        let check = |kib: u64| verdict(&[Load { has_small_std: false, ..load(Budget::First, "raft", &[kib * 1024]) }]);
        assert!(check(396).is_ok() && check(397).is_err());
    }

    #[test]
    fn what_is_over_is_caught_in_any_lesson() {
        let loads =
            [load(Budget::First, "raft", &[1]), load(Budget::Further, "retry", &[Budget::Further.bytes_max() + 1])];
        let problem = verdict(&loads).expect_err("over the limit");
        assert!(problem.starts_with("going on to retry"), "{problem}");
    }

    #[test]
    fn the_table_has_the_files_of_the_largest_and_every_total() {
        let loads = [
            load(Budget::First, "raft", &[1, 2]),
            load(Budget::First, "retry", &[1]),
            load(Budget::Lab, "retry", &[7]),
        ];
        let table = table(&loads);
        assert_eq!(table.lines().count(), 6, "{table}");
        let has = |label: &str| table.lines().any(|line| line.contains(label));
        assert!(has(" 9          6          3  first load of raft"), "{table}");
        assert!(has(" 3          2          1  first load of retry"), "{table}");
        assert!(has(" 21         14          7  the lab of retry"), "{table}");
    }
}
