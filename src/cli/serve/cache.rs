//! The site of an executable that carries none: built once from its source, and kept in the user's cache.
//!
//! A site's folder is named `site-PROGRAM-SOURCE`, by the hashes of both. The source's hash tells versions apart even
//! if they compile to the same executable; the program's finds the site again once the source is gone.

use super::super::warn;
use super::super::words::{io_words, say};
use super::source::{CACHE_TAG, Source};
use std::ffi::OsString;
use std::fs::{self, File, TryLockError};
use std::path::{self, Path, PathBuf};
use std::process::Command;
use std::time::Instant;
use std::{env, io};
use xxhash_rust::xxh64::xxh64;

/// The variable that tells `cargo xtask` where to keep its tools.
const TOOLS: &str = "NETSPLIT_TOOLS";

/// The folder of this program's site, which is built if need be.
pub(super) fn site() -> Result<PathBuf, String> {
    let folder = folder(env::consts::OS, |name| env::var_os(name)).ok_or_else(|| {
        say!(
            "there is no cache folder to build the site in; set XDG_CACHE_HOME, or name a built site with `--site`",
            "没有可用来构建网站的缓存文件夹；请设置 XDG_CACHE_HOME，或用 `--site` 指定构建好的网站"
        )
    })?;
    let program = env::current_exe().and_then(fs::read).map_err(|error| {
        let error = io_words(&error);
        say!(
            "this program cannot read its own file: {error}; name a built site with `--site`",
            "本程序无法读取自身的文件：{error}；请用 `--site` 指定构建好的网站"
        )
    })?;
    let cache = Cache { folder, prefix: format!("site-{:016x}-", xxh64(&program, 0)) };
    let source = Path::new(env!("CARGO_MANIFEST_DIR"));
    cache.site(source, |copy| cache.run_xtask(copy))
}

/// The sites that any version has built. Nothing is built for this.
pub(in crate::cli) fn all_sites(variable: impl Fn(&str) -> Option<OsString>) -> Vec<PathBuf> {
    let prefix = "site-".to_owned();
    let cache = folder(env::consts::OS, variable).map(|folder| Cache { folder, prefix });
    cache.iter().flat_map(Cache::sites).collect()
}

/// Netsplit's cache on a system, named as in `env::consts::OS`, with these environment variables.
fn folder(system: &str, variable: impl Fn(&str) -> Option<OsString>) -> Option<PathBuf> {
    let path = |name| variable(name).filter(|it| !it.is_empty()).map(PathBuf::from);
    // The XDG specification has relative paths ignored.
    let chosen = path("XDG_CACHE_HOME").filter(|path| path.has_root());
    let caches = chosen.or_else(|| match system {
        "windows" => path("LOCALAPPDATA"),
        "macos" => Some(path("HOME")?.join("Library").join("Caches")),
        _ => Some(path("HOME")?.join(".cache")),
    });
    Some(caches?.join("netsplit"))
}

struct Cache {
    folder: PathBuf,
    /// How the names of this program's sites begin.
    prefix: String,
}

impl Cache {
    /// The site of a source. `build` makes `dist/` in a copy of it.
    fn site(&self, source: &Path, build: impl FnOnce(&Path) -> Result<(), String>) -> Result<PathBuf, String> {
        let unreadable = |error| unusable(source, &error);
        let Some(found) = Source::find(source).map_err(unreadable)? else {
            return self.sites().next().ok_or_else(|| gone(source));
        };
        let hash = found.hash().map_err(unreadable)?;
        let site = self.folder.join(format!("{}{hash:016x}", self.prefix));
        if !site.is_dir() {
            let _lock = self.lock().map_err(|it| unusable(&self.folder, &it))?;
            // Whoever held the lock may have built it.
            if !site.is_dir() {
                self.build(&found, &site, build)?;
            }
        }
        Ok(site)
    }

    /// This program's sites: one, except while a newer one replaces it.
    fn sites(&self) -> impl Iterator<Item = PathBuf> {
        let entries = fs::read_dir(&self.folder).into_iter().flatten().flatten();
        let own = entries.filter(|it| it.file_name().to_string_lossy().starts_with(&self.prefix));
        own.map(|entry| entry.path())
    }

    /// Waits until no other process builds. The system releases the lock however its holder ends.
    fn lock(&self) -> io::Result<File> {
        fs::create_dir_all(&self.folder)?;
        let signature = "Signature: 8a477f597d28d172789f06886806bc55\n";
        fs::write(self.folder.join(CACHE_TAG), signature)?;
        let mut options = File::options();
        let file = options.create(true).write(true).truncate(false);
        let file = file.open(self.folder.join("lock"))?;
        match file.try_lock() {
            Ok(()) => {}
            Err(TryLockError::Error(error)) => return Err(error),
            Err(TryLockError::WouldBlock) => {
                warn(&say!(
                    "another `netsplit serve` is building the site; waiting for it",
                    "另一个 `netsplit serve` 正在构建网站；等待它完成"
                ));
                file.lock()?;
            }
        }
        Ok(file)
    }

    fn build(
        &self,
        source: &Source,
        site: &Path,
        build: impl FnOnce(&Path) -> Result<(), String>,
    ) -> Result<(), String> {
        let (cache, copy) = (self.folder.display(), self.folder.join("build"));
        warn(&say!(
            "building the site from its source, once, in {cache}; this needs the network and takes about 15 minutes on two cores",
            "正在 {cache} 中从源代码构建网站，只需一次；需要联网，双核机器上约需 15 分钟"
        ));
        let started = Instant::now();
        let unwritable = |error| unusable(&copy, &error);
        source.copy_to(&copy).map_err(unwritable)?;
        build(&copy)?;
        // A site appears whole or not at all.
        fs::rename(copy.join("dist"), site).map_err(unwritable)?;
        // What cannot be removed only takes up space. Each is moved first, so that no half of a site keeps its name.
        for (older, number) in self.sites().filter(|other| other != site).zip(0..) {
            let _ = fs::rename(older, copy.join(format!("older-{number}")));
        }
        let _ = fs::remove_dir_all(&copy);
        let seconds = started.elapsed().as_secs();
        let (minutes, seconds) = (seconds / 60, seconds % 60);
        warn(&say!("the site was built in {minutes} min {seconds} s", "网站构建完成，用时 {minutes} 分 {seconds} 秒"));
        Ok(())
    }

    fn run_xtask(&self, copy: &Path) -> Result<(), String> {
        let tools = env::var_os(TOOLS).and_then(|tools| path::absolute(tools).ok());
        let status = Command::new("cargo")
            .args(["xtask", "build"])
            .current_dir(copy)
            .env_remove("CARGO_TARGET_DIR")
            .env(TOOLS, tools.unwrap_or_else(|| self.folder.join("tools")))
            // Standard output is for the address.
            .stdout(io::stderr())
            .status();
        let status = status.map_err(|error| {
            let error = io_words(&error);
            say!(
                "cargo cannot be run: {error}; install Rust, or name a built site with `--site`",
                "无法运行 cargo：{error}；请安装 Rust，或用 `--site` 指定构建好的网站"
            )
        })?;
        let copy = copy.display();
        status.success().ok_or_else(|| {
            say!(
                "`cargo xtask build` failed in {copy}; mend what it reports above, and `netsplit serve` goes on from there",
                "`cargo xtask build` 在 {copy} 中失败；解决上面报告的问题后，`netsplit serve` 会从中断处继续"
            )
        })
    }
}

fn gone(source: &Path) -> String {
    let source = source.display();
    say!(
        "the site is not built, and its source in {source} is gone; install netsplit again with `cargo install --force`, \
         or name a built site with `--site`",
        "网站尚未构建，而 {source} 中的源代码已不存在；请用 `cargo install --force` 重新安装 netsplit，\
         或用 `--site` 指定构建好的网站"
    )
}

fn unusable(folder: &Path, error: &io::Error) -> String {
    let (folder, error) = (folder.display(), io_words(error));
    say!(
        "the site cannot be built: {folder}: {error}; mend that, or name a built site with `--site`",
        "无法构建网站：{folder}：{error}；请解决这个问题，或用 `--site` 指定构建好的网站"
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::Barrier;
    use std::sync::atomic::{AtomicU32, Ordering};
    use std::thread;
    use tempfile::TempDir;

    #[test]
    fn each_system_has_its_own_place_for_caches() {
        let check = |system, set: &[(&str, &str)], expect: Option<&str>| {
            let variable = |name: &str| Some(set.iter().find(|it| it.0 == name)?.1.into());
            let expect = expect.map(|caches| Path::new(caches).join("netsplit"));
            assert_eq!(folder(system, variable), expect, "{system} {set:?}");
        };
        let (home, local) = (("HOME", "/a"), ("LOCALAPPDATA", r"C:\a\AppData\Local"));
        check("linux", &[home], Some("/a/.cache"));
        check("linux", &[home, ("XDG_CACHE_HOME", "/b")], Some("/b"));
        check("linux", &[home, ("XDG_CACHE_HOME", "b")], Some("/a/.cache"));
        check("linux", &[("HOME", ""), local], None);
        check("macos", &[home], Some("/a/Library/Caches"));
        check("macos", &[home, ("XDG_CACHE_HOME", "/b")], Some("/b"));
        check("windows", &[home, local], Some(local.1));
        check("windows", &[home], None);
    }

    /// A source whose site is a copy of its file `page`, and a cache beside it.
    struct Machine {
        top: TempDir,
        builds: AtomicU32,
    }

    impl Machine {
        fn new() -> Self {
            let machine = Self { top: TempDir::new().unwrap(), builds: AtomicU32::new(0) };
            machine.write("source/xtask/Cargo.toml", "");
            machine.write("source/page", "one");
            machine
        }

        fn path(&self, path: &str) -> PathBuf {
            self.top.path().join(path)
        }

        fn write(&self, path: &str, text: &str) {
            fs::create_dir_all(self.path(path).parent().unwrap()).unwrap();
            fs::write(self.path(path), text).unwrap();
        }

        fn cache(&self, program: &str) -> Cache {
            Cache { folder: self.path("cache"), prefix: format!("site-{program}-") }
        }

        /// The page that a program serves.
        fn serve(&self, program: &str) -> Result<String, String> {
            let site = self.cache(program).site(&self.path("source"), |copy| {
                self.builds.fetch_add(1, Ordering::Relaxed);
                let lock = File::open(self.path("cache/lock")).unwrap();
                assert!(lock.try_lock().is_err(), "a build holds the lock");
                fs::create_dir(copy.join("dist")).unwrap();
                fs::copy(copy.join("page"), copy.join("dist/page")).unwrap();
                Ok(())
            });
            Ok(fs::read_to_string(site?.join("page")).unwrap())
        }
    }

    #[test]
    fn runs_at_once_share_one_build() {
        let (machine, start) = (Machine::new(), Barrier::new(8));
        thread::scope(|scope| {
            for _ in 0..8 {
                scope.spawn(|| {
                    start.wait();
                    assert_eq!(machine.serve("a").unwrap(), "one");
                });
            }
        });
        assert_eq!(machine.builds.load(Ordering::Relaxed), 1);
        assert!(!machine.path("cache/build").exists() && !machine.path("source/dist").exists());
    }

    #[test]
    fn the_newest_site_outlives_its_source_but_only_for_its_own_program() {
        let machine = Machine::new();
        assert_eq!(machine.serve("a").unwrap(), "one");
        machine.write("source/page", "two");
        assert_eq!(machine.serve("a").unwrap(), "two");
        assert_eq!(machine.cache("a").sites().count(), 1);
        fs::remove_dir_all(machine.path("source")).unwrap();
        assert_eq!(machine.serve("a").unwrap(), "two");
        assert!(machine.serve("b").unwrap_err().contains("install netsplit"));
    }

    #[test]
    fn a_second_try_keeps_what_was_compiled_and_follows_the_source() {
        let machine = Machine::new();
        for file in ["target/a", ".git/a", "out/CACHEDIR.TAG", "old/a"] {
            machine.write(&format!("source/{file}"), "");
        }
        let fail = || {
            let cache = machine.cache("a");
            assert!(cache.site(&machine.path("source"), |_| Err("no".into())).is_err());
            assert_eq!(cache.sites().count(), 0);
        };
        let copy = machine.path("cache/build");
        let has = |paths: [&str; 4]| paths.map(|path| copy.join(path).exists());
        fail();
        let paths = ["target", ".git", "out", "old"];
        assert_eq!(has(paths), [false, false, false, true]);
        machine.write("cache/build/target/compiled", "");
        let page = File::options().write(true).open(copy.join("page")).unwrap();
        page.set_modified(std::time::UNIX_EPOCH).unwrap();
        fs::remove_dir_all(machine.path("source/old")).unwrap();
        fail();
        assert_eq!(has(paths), [true, false, false, false]);
        let modified = page.metadata().unwrap().modified().unwrap();
        assert_eq!(modified, std::time::UNIX_EPOCH);
    }
}
