//! Builds the page's wasm, in five steps. Cargo compiles one module. `wasm-split` cuts it into hundreds of *pieces*.
//! `wasm-merge` joins those into the few *chunks* that `plan.rs` chooses. `wasm-bindgen` writes the page's script, and
//! `wasm-opt` shrinks each file.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::{env, fs};

use crate::plan::{self, Chunks};
use crate::policy::integrity;
use crate::run;
use crate::scripts;
use crate::setup::{self, small_std, toolchain::TARGET};
use crate::tree::Tree;
use crate::wasm;

/// The file name prefix of the page's script and wasm.
pub const PAGE: &str = "netsplit-web";
/// The module name from which the splitter's pieces import.
const SPLIT: &str = "__wasm_split";
/// The module name from which merged chunks import. `chunks.js` provides it.
const HOST_MODULE: &str = "e";
/// Loads chunks.
const LOADER: &str = include_str!("../chunks.js");
/// Starts the page.
const START: &str = include_str!("../start.js");

/// Only the wasm features that the page is built with: browsers reject some newer ones.
const FEATURES: [&str; 9] = [
    "--mvp-features",
    "--enable-bulk-memory",
    "--enable-bulk-memory-opt",
    "--enable-mutable-globals",
    "--enable-nontrapping-float-to-int",
    "--enable-sign-ext",
    "--enable-reference-types",
    "--enable-multivalue",
    "--enable-call-indirect-overlong",
];

/// The size optimisations for a first visit's wasm. Of the options tried, these give the smallest brotli output;
/// iterating until nothing changes takes twice as long and gains nothing.
const SMALL: [&str; 9] = [
    "--strip-producers",
    "--strip-target-features",
    "--zero-filled-memory",
    "--low-memory-unused",
    "--flatten",
    "--rereloop",
    "-Oz",
    "-Oz",
    "--reorder-functions-by-name",
];

/// The optimisations for all other chunks. They take two thirds of the time, and the output is 1 % larger.
pub const QUICK: [&str; 4] = ["--zero-filled-memory", "--low-memory-unused", "-Oz", "--reorder-functions-by-name"];

/// The page's files in `dist`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Page {
    /// The name that the page's script and wasm share.
    pub stem: String,
    /// The name and the file of each chunk.
    pub files: Vec<(String, String)>,
    /// The pieces merged into each chunk.
    pub chunks: Chunks,
    /// The hash of each script and wasm file, by its name.
    pub hashes: BTreeMap<String, String>,
    /// Whether it has the standard library that is built for size.
    pub has_small_std: bool,
    /// Whether the compiler has warnings about it.
    pub has_warnings: bool,
}

impl Page {
    /// The hash of one of its files.
    pub fn hash(&self, file: &str) -> &str {
        self.hashes.get(file).map_or("", String::as_str)
    }

    /// The file of a chunk.
    pub fn file(&self, chunk: &str) -> Option<&str> {
        let mut files = self.files.iter();
        let (_, file) = files.find(|(name, _)| name == chunk)?;
        Some(file)
    }
}

/// Builds the page's wasm, its chunks and its script, and puts them into `dist`.
pub fn build(tree: &Tree, dist: &Path) -> Result<Page, String> {
    let work = tree.path("target/xtask/page");
    if work.exists() {
        fs::remove_dir_all(&work).map_err(|error| io_error(&work, &error))?;
    }
    fs::create_dir_all(&work).map_err(|error| io_error(&work, &error))?;
    run::announce("The page", "cargo compiles it to WebAssembly, with all lessons (about 5 minutes on two cores)");
    let has_small_std = small_std::is_used(tree, || compile(tree, &["unicode_names2"], true).map(drop));
    let has_warnings = compile(tree, &["netsplit", "--bin", PAGE, "--features", "split"], has_small_std)?;
    let compiled = tree.compiled(&format!("{TARGET}/web/{PAGE}.wasm"));
    run::announce("The chunks", "the page's wasm is split at the lessons");
    let mut split = tree.command("wasm-split-cli");
    split.arg(&compiled).arg(&work).args(["--out-name", PAGE]).env("RUST_LOG", "error");
    run::stream(&mut split)?;
    let script = read(&work.join(format!("{SPLIT}.js")))?;
    let data_ends = |path: &Path| wasm::data_ends(&fs::read(path).map_err(|error| io_error(path, &error))?);
    // The first data segment holds the constants. A piece with data beyond it has mutable statics.
    let constants_end = data_ends(&compiled)?.first().copied().unwrap_or_default();
    let has_variables = |piece: &str| {
        let ends = data_ends(&work.join(format!("{piece}.wasm")));
        !ends.is_ok_and(|ends| ends.iter().all(|end| *end <= constants_end))
    };
    let chunks = plan::chunks(&plan::pieces(&script)?, has_variables);
    join(tree, &work, &chunks)?;
    let mut bindgen = tree.command("wasm-bindgen");
    bindgen.args(["--target", "web", "--keep-lld-exports", "--no-typescript"]);
    bindgen.arg("--out-dir").arg(&work).arg(work.join(format!("{PAGE}.wasm")));
    run::stream(&mut bindgen)?;
    shrink(tree, &work, &optimisation_jobs(&chunks))?;
    let page = put(tree, &work, dist, chunks)?;
    Ok(Page { has_small_std, has_warnings, ..page })
}

/// Each wasm file with its optimisation flags. The slowest come first, so that the build does not end up waiting on a
/// single core.
fn optimisation_jobs(chunks: &Chunks) -> Vec<(String, &'static [&'static str])> {
    let lessons = plan::lessons(chunks);
    let is_in_first_visit = |name: &&String| {
        let needed = |lesson: &&str| plan::needs(chunks, lesson).contains(&name.as_str());
        [plan::ACTIONS, plan::CHALLENGES, plan::WHAT_IF].contains(&name.as_str())
            || lessons.contains(&name.as_str())
            || lessons.iter().any(needed)
    };
    let (first, rest): (Vec<_>, Vec<_>) = chunks.keys().partition(is_in_first_visit);
    let page = (format!("{PAGE}_bg"), &SMALL[..]);
    let first = first.into_iter().map(|name| (name.clone(), &SMALL[..]));
    let rest = rest.into_iter().map(|name| (name.clone(), &QUICK[..]));
    [page].into_iter().chain(first).chain(rest).collect()
}

/// Compiles a package for the site. `what` is its name, and any options after that. Returns whether it has warnings.
fn compile(tree: &Tree, what: &[&str], has_small_std: bool) -> Result<bool, String> {
    let mut cargo = tree.command("cargo");
    cargo.args(["build", "--profile", "web", "--target", TARGET, "--package"]).args(what);
    // The splitter reads relocations.
    let mut flags = format!("{} -Clink-arg=--emit-relocs", rust_flags());
    if has_small_std {
        cargo.args(small_std::FOR_CARGO).env(small_std::ALLOWED, "1");
        flags = format!("{flags} {}", small_std::FOR_RUSTC.join(" "));
    }
    run::compile(cargo.env("RUSTFLAGS", flags.trim()))
}

/// Extra flags for rustc, added to those already set: local crate paths should not leak, and the same source should
/// produce the same site everywhere.
fn rust_flags() -> String {
    let mut flags = env::var("RUSTFLAGS").unwrap_or_default();
    let home = env::var_os("CARGO_HOME").map(PathBuf::from);
    let home = home.or_else(|| Some(env::home_dir()?.join(".cargo")));
    let sources = home.map(|home| home.join("registry/src")).unwrap_or_default();
    for source in fs::read_dir(sources).into_iter().flatten().flatten() {
        let path = source.path();
        // A path with a space would be read as two flags.
        if !path.to_string_lossy().contains(' ') {
            flags += &format!(" --remap-path-prefix={}=crates", path.display());
        }
    }
    flags.trim().to_owned()
}

/// Joins the pieces of every chunk. The arguments go through a file: there are hundreds of pieces, and Windows takes a
/// command of at most 32,767 characters.
fn join(tree: &Tree, work: &Path, chunks: &Chunks) -> Result<(), String> {
    let merges = chunks.iter().map(|(chunk, pieces)| prepare_merge(work, chunk, pieces));
    let merges = serde_json::Value::from(merges.collect::<Result<Vec<_>, _>>()?);
    let list = work.join("merges.json");
    fs::write(&list, merges.to_string()).map_err(|error| io_error(&list, &error))?;
    run::say(&format!("Joining the pieces of {} chunks, which takes about half a minute.", chunks.len()));
    // Not the native wasm-merge: that of conda-forge is too old to join these modules. It warns about the names in every piece.
    run::quietly(tree.command("node").current_dir(work).arg(tree.path("xtask/merge.mjs")).arg(list))
}

/// Returns wasm-merge's arguments for one chunk. Every piece imports the page's memory, table and stack pointer. This
/// writes a module that imports them once and re-exports them, or the chunk would get several memories.
fn prepare_merge(work: &Path, chunk: &str, pieces: &[String]) -> Result<Vec<String>, String> {
    let mut imports = Vec::new();
    for piece in pieces {
        let path = work.join(format!("{piece}.wasm"));
        let bytes = fs::read(&path).map_err(|error| io_error(&path, &error))?;
        for import in wasm::imports(&bytes).map_err(|problem| format!("{piece}: {problem}"))? {
            if !imports.contains(&import) {
                imports.push(import);
            }
        }
    }
    let first = work.join(format!("{chunk}.imports.wasm"));
    fs::write(&first, wasm::passing_on(HOST_MODULE, &imports)).map_err(|error| io_error(&first, &error))?;
    let mut arguments = Vec::from_iter(FEATURES.iter().map(|it| (*it).to_owned()));
    arguments.extend([format!("{chunk}.imports.wasm"), SPLIT.to_owned()]);
    for (index, piece) in pieces.iter().enumerate() {
        arguments.extend([format!("{piece}.wasm"), format!("c{index}")]);
    }
    arguments.extend(["-g".to_owned(), "-o".to_owned(), format!("{chunk}.wasm")]);
    Ok(arguments)
}

/// Makes wasm files small, as many at once as there are cores.
fn shrink(tree: &Tree, work: &Path, files: &[(String, &'static [&'static str])]) -> Result<(), String> {
    run::announce("Smaller wasm", "wasm-opt shrinks the page and its chunks, several at once (a minute)");
    run::with_progress("files shrunk", files, tree.cores(), |(name, opt_flags)| {
        optimise(tree, &work.join(format!("{name}.wasm")), opt_flags)
    })
}

/// Makes one wasm file small, in place.
pub fn optimise(tree: &Tree, file: &Path, opt_flags: &[&str]) -> Result<(), String> {
    let mut opt = setup::wasm_opt(tree);
    run::quietly(opt.args(FEATURES).args(opt_flags).arg(file).arg("-o").arg(file))
}

/// Writes the chunks to `dist` under content-hashed names, then the page that references them.
fn put(tree: &Tree, work: &Path, dist: &Path, chunks: Chunks) -> Result<Page, String> {
    let mut names: Vec<String> = chunks.keys().cloned().collect();
    // This chunk lists the hashes of others, so it is written last.
    names.sort_by_key(|name| name == plan::LINKS);
    let mut page = Page { chunks, ..Page::default() };
    for chunk in names {
        let path = work.join(format!("{chunk}.wasm"));
        let mut bytes = fs::read(&path).map_err(|error| io_error(&path, &error))?;
        if chunk == plan::LINKS {
            bytes.extend(wasm::custom("files", &manifest_json(&page, plan::is_listed_by_links)));
        }
        let file = format!("{}-{}.wasm", chunk.replace('_', "-"), hashed(&bytes));
        page.hashes.insert(file.clone(), integrity(&bytes));
        let path = dist.join(&file);
        fs::write(&path, bytes).map_err(|error| io_error(&path, &error))?;
        page.files.push((chunk, file));
    }
    let script = work.join(format!("{PAGE}.js"));
    let with_loader = with_loader(&read(&script)?, &page)? + START;
    fs::write(&script, &with_loader).map_err(|error| io_error(&script, &error))?;
    let wasm = work.join(format!("{PAGE}_bg.wasm"));
    let bytes = fs::read(&wasm).map_err(|error| io_error(&wasm, &error))?;
    page.stem = format!("{PAGE}-{}", hashed(&(with_loader, bytes)));
    let import_key = format!("./{PAGE}_bg.js");
    let hashes = scripts::put(tree, (&script, &wasm, &import_key), dist, &page.stem)?;
    page.hashes.extend(hashes);
    Ok(page)
}

/// wasm-bindgen's script, with the chunk loader replacing the imports of the splitter's script (one per split point,
/// all with the same name).
fn with_loader(script: &str, page: &Page) -> Result<String, String> {
    let is_import = |line: &str| line.starts_with("import * as ") && line.contains(SPLIT);
    let import_key = format!("\"./{SPLIT}.js\": ");
    let mut out = LOADER.replace("{files}", &manifest_json(page, |name| !plan::is_listed_by_links(name)));
    let mut has_replaced = false;
    for line in script.lines().filter(|line| !is_import(line)) {
        match line.trim_start().starts_with(&import_key) {
            false => out += line,
            true if has_replaced => continue,
            true => {
                has_replaced = true;
                out += &format!("{import_key}SPLITS,");
            }
        }
        out.push('\n');
    }
    match has_replaced {
        true => Ok(out),
        false => {
            Err(format!("wasm-bindgen made another script than this knows how to complete: it gives no {SPLIT}.js"))
        }
    }
}

/// The file, the hash and the dependencies of each wanted chunk, as JSON.
fn manifest_json(page: &Page, is_wanted: fn(&str) -> bool) -> String {
    let one = |(chunk, file): &(String, String)| {
        let needs = plan::needs(&page.chunks, chunk);
        let words = [file.as_str(), page.hash(file)].into_iter().chain(needs);
        let words: Vec<String> = words.map(|word| format!("{word:?}")).collect();
        is_wanted(chunk).then(|| format!("{chunk:?}: [{}]", words.join(", ")))
    };
    let files: Vec<String> = page.files.iter().filter_map(one).collect();
    format!("{{{}}}", files.join(","))
}

/// A short content hash, as eight hexadecimal digits.
pub fn hashed(content: &impl Hash) -> String {
    let mut hasher = DefaultHasher::new();
    content.hash(&mut hasher);
    // Half the hash is enough to distinguish versions, and every page embeds all the names.
    format!("{:08x}", hasher.finish() >> 32)
}

fn read(path: &Path) -> Result<String, String> {
    fs::read_to_string(path).map_err(|error| io_error(path, &error))
}

/// The error of a file, with its name.
pub fn io_error(path: &Path, error: &std::io::Error) -> String {
    format!("{}: {error}", path.display())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn page() -> Page {
        let chunk = |name: &str| (name.to_owned(), vec![format!("split_{name}")]);
        Page {
            has_small_std: true,
            has_warnings: false,
            stem: String::new(),
            files: vec![("raft".into(), "raft-1.wasm".into()), ("shared".into(), "shared-2.wasm".into())],
            chunks: ["raft", "shared"].map(chunk).into(),
            hashes: [("raft-1.wasm".into(), "sha256-r".into())].into(),
        }
    }

    #[test]
    fn the_script_loads_its_chunks_instead_of_importing_the_splitters() {
        let imports = "import * as import1 from \"./__wasm_split.js\"\n\
            import * as import2 from \"./__wasm_split.js\"\n";
        let import_key = "  \"./__wasm_split.js\": import1,\n  \"./__wasm_split.js\": import2,\n";
        let script = format!("{imports}let wasm;\nuse({{\n{import_key}}});\n");
        let with_loader = with_loader(&script, &page()).unwrap();
        assert!(!with_loader.contains("import * as"), "{with_loader}");
        let file = "\"raft\": [\"raft-1.wasm\", \"sha256-r\", \"shared\"],";
        assert!(with_loader.contains(file), "{with_loader}");
        let end = "let wasm;\nuse({\n\"./__wasm_split.js\": SPLITS,\n});\n";
        assert!(with_loader.ends_with(end), "{with_loader}");
    }

    #[test]
    fn a_script_of_another_wasm_bindgen_is_an_error() {
        assert!(with_loader("let wasm;", &page()).is_err());
    }

    #[test]
    fn other_content_has_another_name() {
        assert_ne!(hashed(&"a"), hashed(&"b"));
        assert_eq!(hashed(&"a").len(), 8);
    }
}
