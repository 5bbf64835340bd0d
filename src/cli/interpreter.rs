//! Python for `check` and `grade`: where its module comes from, and a check on all cores.

use super::words::{io_words, say};
use super::{Failure, input, interrupt, warn};
use python::{Module, ModuleError, Python};
use std::cell::OnceCell;
use std::io::{self, Cursor, IsTerminal, Read};
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use workshop::{Assignment, Checker, Program, Report};
use zip::ZipArchive;

/// Names the file of the module, for a program that carries no site and has left its checkout.
const VARIABLE: &str = "NETSPLIT_PYTHON";
/// Many times the size of the module.
const MODULE_BYTES_MAX: u64 = 16 << 20;

thread_local! {
    /// An interpreter that has only just started. A process loads one module at most.
    static STARTED: OnceCell<Option<Python>> = const { OnceCell::new() };
}

pub(super) struct Interpreter(Module);

impl Interpreter {
    /// Loads the module. `site` is the ZIP of the site, if the executable carries one.
    pub fn load(site: Option<&[u8]>) -> Result<Self, Failure> {
        let named = std::env::var_os(VARIABLE).filter(|path| !path.is_empty());
        let (name, bytes) = match (named, site) {
            (None, Some(zip)) => (
                say!("the site in this program", "本程序内置的网站"),
                carried(zip),
            ),
            (named, _) => {
                let made = Path::new(env!("CARGO_MANIFEST_DIR")).join(Module::PATH);
                let path = named.map_or(made, PathBuf::from);
                let bytes = input::bytes(&path, MODULE_BYTES_MAX);
                (path.display().to_string(), bytes)
            }
        };
        let module = bytes.map_err(|error| io_words(&error)).and_then(|bytes| {
            Module::new(&bytes).map_err(|error| match error {
                ModuleError::Refused(why) => why,
                _ => say!("it is not the one of this version", "它不属于这个版本"),
            })
        });
        let module = module.map_err(|why| {
            Failure::Input(say!(
                "Python cannot be loaded from {name}: {why}; `cargo xtask workshop` makes it, and {VARIABLE} can name its file",
                "无法从 {name} 加载 Python：{why}；请运行 `cargo xtask workshop` 生成它，也可以用 {VARIABLE} 指定它的文件"
            ))
        })?;
        if !Module::IS_COMPILED && io::stderr().is_terminal() {
            warn(&say!(
                "a build with `--features wasmtime` runs Python about ten times faster",
                "构建时加上 `--features wasmtime`，Python 的运行速度约为现在的十倍"
            ));
        }
        Ok(Self(module))
    }

    /// A clean source, compiled for this thread.
    fn program(&self, source: &str) -> Option<Program> {
        STARTED.with(|started| {
            let python = started.get_or_init(|| Python::start(&self.0.runtime()));
            Program::new(python.as_ref()?, source).ok()
        })
    }

    /// What [`workshop::check`] reports, or the runs up to a Ctrl-C; `None` if the host failed. `on_run` is told how
    /// many runs have passed.
    pub fn check(
        &self,
        assignment: &'static Assignment,
        source: &str,
        seeds: &Range<u64>,
        on_run: &(dyn Fn(u64) + Sync),
    ) -> Option<(Program, Report)> {
        let program = self.program(source)?;
        let checker = Checker::new(assignment, program.clone());
        let calm = checker.calm().ok()?;
        if calm.failure.is_some() {
            return Some((program, Report::new(0, calm.costs, calm.failure)));
        }
        let count = seeds.end - seeds.start;
        let (next, passed) = (AtomicU64::new(0), AtomicU64::new(0));
        // Seeds are taken in order, and each is run to its end, so none below the lowest find is left out.
        let lowest = AtomicU64::new(count);
        let search = |_: rayon::BroadcastContext<'_>| {
            let checker = Checker::new(assignment, self.program(source)?);
            while !interrupt::is_asked() {
                let place = next.fetch_add(1, Relaxed);
                if place >= lowest.load(Relaxed) {
                    break;
                }
                if checker.fails(seeds.start + place) == Ok(false) {
                    on_run(passed.fetch_add(1, Relaxed) + 1);
                } else {
                    lowest.fetch_min(place, Relaxed);
                }
            }
            Some(())
        };
        let searched: Option<()> = rayon::broadcast(search).into_iter().collect();
        searched?;
        let report = match lowest.into_inner() {
            place if place == count => Report::new(passed.into_inner(), calm.costs, None),
            place => {
                // A run that fails there and not here was a failure of the host.
                let failure = checker.failure(seeds.start + place).ok()??;
                Report::new(place + 1, calm.costs, Some(failure))
            }
        };
        Some((program, report))
    }
}

/// The module in the ZIP of a site.
fn carried(zip: &[u8]) -> io::Result<Vec<u8>> {
    let mut archive = ZipArchive::new(Cursor::new(zip))?;
    let is_it = |name: &&str| name.starts_with("workshop/python-") && name.ends_with(".wasm");
    let name = archive.file_names().find(is_it).map(str::to_owned);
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
    fn the_module_is_found_among_the_files_of_a_site() {
        let site = |names: &[&str]| {
            let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
            for name in names {
                zip.start_file(*name, SimpleFileOptions::default()).unwrap();
                zip.write_all(name.as_bytes()).unwrap();
            }
            carried(zip.finish().unwrap().get_ref()).ok()
        };
        let (chunk, module) = ("workshop-1.wasm", "workshop/python-1.wasm");
        let found = site(&[chunk, "workshop/python-1.wasm.br", module]);
        assert_eq!(found.as_deref(), Some(module.as_bytes()));
        assert_eq!(site(&[chunk]), None);
    }
}
