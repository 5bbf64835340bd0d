//! Finds the Python interpreter, a WebAssembly module, for `check` and `grade`, and checks a program on all cores.

use super::words::{io_words, say};
use super::{address_space, input, interrupt, serve, warn};
use python::{Module, ModuleError, Python};
use std::cell::OnceCell;
use std::ffi::OsString;
use std::io::{self, Cursor, IsTerminal, Read};
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::{env, fs};
use workshop::{Assignment, Checker, Program, Report};
use zip::ZipArchive;

/// The environment variable that names the module's file, overriding the search for it.
const VARIABLE: &str = "NETSPLIT_PYTHON";
/// Many times the size of the module.
const MODULE_BYTES_MAX: u64 = 16 << 20;

thread_local! {
    /// This thread's freshly started interpreter. One is enough, since a process loads at most one module.
    static STARTED: OnceCell<Option<Python>> = const { OnceCell::new() };
}

/// Compiles a program in an interpreter.
type Compile<'a> = dyn Fn(&Python) -> Option<Program> + Sync + 'a;

pub(super) struct Interpreter(Module);

impl Interpreter {
    /// Loads the module. `site` is the ZIP of the site, if the executable carries one.
    pub fn load(site: Option<&[u8]>) -> Result<Self, String> {
        let named = env::var_os(VARIABLE).filter(|path| !path.is_empty());
        let module = match (named, site) {
            (Some(path), _) => load_file(Path::new(&path)),
            (None, Some(zip)) => compiled(&say!("the site in this program", "本程序内置的网站"), module_in_zip(zip)),
            (None, None) => find_built_module(Path::new(env!("CARGO_MANIFEST_DIR")), |it| env::var_os(it)),
        };
        let module = module.map_err(|why| {
            say!(
                "{why}; after `cargo install`, run `netsplit serve` once, which builds it with the site; \
                 in a checkout, `cargo xtask workshop` makes it; {VARIABLE} can name its file",
                "{why}；用 `cargo install` 安装后，请运行一次 `netsplit serve`，它会连同网站一起构建 Python；\
                 在源代码目录中，可运行 `cargo xtask workshop` 生成它；也可以用 {VARIABLE} 指定它的文件"
            )
        })?;
        if !Module::IS_COMPILED && io::stderr().is_terminal() {
            warn(&say!(
                "a build with `--features wasmtime` runs Python about ten times faster",
                "构建时加上 `--features wasmtime`，Python 的运行速度约为现在的十倍"
            ));
        }
        Ok(Self(module))
    }

    /// The program, compiled for this thread.
    fn program(&self, compile: &Compile<'_>) -> Option<Program> {
        STARTED.with(|started| {
            let python = started.get_or_init(|| Python::start(&self.0.runtime()));
            compile(python.as_ref()?)
        })
    }

    /// What [`workshop::check`] reports, or the runs up to a Ctrl-C; `None` if the host failed. `on_run` is told how
    /// many runs have passed.
    pub fn check(
        &self,
        assignment: &'static Assignment,
        compile: &Compile<'_>,
        seeds: &Range<u64>,
        on_run: &(dyn Fn(u64) + Sync),
    ) -> Option<(Program, Report)> {
        let program = self.program(compile)?;
        let checker = Checker::new(assignment, program.clone());
        let fault_free = checker.calm().ok()?;
        if fault_free.failure.is_some() {
            return Some((program, Report::new(0, fault_free.costs, fault_free.failure)));
        }
        let count = seeds.end - seeds.start;
        let (next, passed) = (AtomicU64::new(0), AtomicU64::new(0));
        // Threads take seeds in order and finish each, so no seed below the lowest failing one is skipped.
        let lowest_failing = AtomicU64::new(count);
        let search = |_: rayon::BroadcastContext<'_>| {
            let checker = Checker::new(assignment, self.program(compile)?);
            while !interrupt::is_asked() {
                let offset = next.fetch_add(1, Relaxed);
                if offset >= lowest_failing.load(Relaxed) {
                    break;
                }
                if checker.fails(seeds.start + offset) == Ok(false) {
                    on_run(passed.fetch_add(1, Relaxed) + 1);
                } else {
                    lowest_failing.fetch_min(offset, Relaxed);
                }
            }
            Some(())
        };
        let searched: Option<()> = rayon::broadcast(search).into_iter().collect();
        searched?;
        let report = match lowest_failing.into_inner() {
            offset if offset == count => Report::new(passed.into_inner(), fault_free.costs, None),
            offset => {
                // Replay the failing seed on this thread. If it passes now, the host failed, and not the program.
                let failure = checker.failure(seeds.start + offset).ok()??;
                Report::new(offset + 1, fault_free.costs, Some(failure))
            }
        };
        Some((program, report))
    }
}

/// Compiles the module. `name` says where the bytes came from, for the error message.
fn compiled(name: &str, bytes: io::Result<Vec<u8>>) -> Result<Module, String> {
    let module = bytes.map_err(|error| io_words(&error)).and_then(|bytes| {
        let module = match address_space::limit_bytes() {
            Some(_) => Module::compact(&bytes),
            None => Module::new(&bytes),
        };
        module.map_err(|error| match error {
            ModuleError::Refused(why) => why,
            _ => say!("it is not the one of this version", "它不属于这个版本"),
        })
    });
    module.map_err(|why| say!("Python cannot be loaded from {name}: {why}", "无法从 {name} 加载 Python：{why}"))
}

fn load_file(path: &Path) -> Result<Module, String> {
    let bytes = input::bytes(path, MODULE_BYTES_MAX);
    compiled(&path.display().to_string(), bytes)
}

/// This version's module, from the checkout or from a site that `netsplit serve` has built.
fn find_built_module(checkout: &Path, variable: impl Fn(&str) -> Option<OsString>) -> Result<Module, String> {
    let sites = [vec![checkout.join("dist")], serve::all_sites(variable)].concat();
    let made = Some(checkout.join(Module::PATH)).filter(|path| path.exists());
    let mut refusal = None;
    for path in made.into_iter().chain(sites.iter().flat_map(|it| modules(it))) {
        match load_file(&path) {
            Ok(module) => return Ok(module),
            Err(why) => refusal = refusal.or(Some(why)),
        }
    }
    Err(refusal.unwrap_or_else(|| say!("Python is not built yet", "Python 尚未构建")))
}

/// The files of modules in the folder of a site.
fn modules(site: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(site.join("workshop")).into_iter().flatten();
    let own = entries.flatten().filter(|it| is_module(&it.file_name().to_string_lossy()));
    own.map(|entry| entry.path()).collect()
}

fn is_module(name: &str) -> bool {
    name.starts_with("python-") && name.ends_with(".wasm")
}

/// The module in the ZIP of a site.
fn module_in_zip(zip: &[u8]) -> io::Result<Vec<u8>> {
    let mut archive = ZipArchive::new(Cursor::new(zip))?;
    let is_module_path = |name: &String| name.strip_prefix("workshop/").is_some_and(is_module);
    let name = archive.file_names().flatten().map(String::from).find(is_module_path);
    let file = archive.by_name(&name.ok_or(io::ErrorKind::NotFound)?)?;
    let mut bytes = Vec::new();
    file.take(MODULE_BYTES_MAX).read_to_end(&mut bytes)?;
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::Write;
    use zip::{ZipWriter, write::SimpleFileOptions};

    #[test]
    fn the_module_is_found_in_a_built_site_past_those_of_other_versions() {
        let module = testkit::interpreter().to_vec();
        for site in ["checkout/dist", "netsplit/site-1-2"] {
            let top = tempfile::TempDir::new().unwrap();
            let write = |path: &str, bytes: &[u8]| {
                let path = top.path().join(path);
                fs::create_dir_all(path.parent().unwrap()).unwrap();
                fs::write(path, bytes).unwrap();
            };
            let variable = |name: &str| (name == "XDG_CACHE_HOME").then(|| top.path().into());
            let is_found = || find_built_module(&top.path().join("checkout"), variable).is_ok();
            assert!(!is_found());
            write(&format!("checkout/{}", Module::PATH), b"older");
            write("netsplit/site-0-0/workshop/python-0.wasm", b"older");
            assert!(!is_found());
            write(&format!("{site}/workshop/python-1.wasm"), &module);
            assert!(is_found(), "{site}");
        }
    }

    #[test]
    fn the_module_is_found_among_the_files_of_a_site() {
        let site = |names: &[&str]| {
            let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
            for name in names {
                zip.start_file(*name, SimpleFileOptions::default()).unwrap();
                zip.write_all(name.as_bytes()).unwrap();
            }
            module_in_zip(zip.finish().unwrap().get_ref()).ok()
        };
        let (chunk, module) = ("workshop-1.wasm", "workshop/python-1.wasm");
        let found = site(&[chunk, "workshop/python-1.wasm.br", module]);
        assert_eq!(found.as_deref(), Some(module.as_bytes()));
        assert_eq!(site(&[chunk]), None);
    }
}
