//! The checkout that the tasks work on, and the environment in which its tools run.

use std::env::{self, consts};
use std::ffi::OsString;
use std::fs::{self, File};
use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;

use etcetera::BaseStrategy;

use crate::setup::catalog::{self, Tool};

/// The variable that limits how many cores cargo uses. These tasks keep to it too.
const JOBS: &str = "CARGO_BUILD_JOBS";

/// The top folder of this checkout.
#[derive(Clone)]
pub struct Tree {
    top: PathBuf,
    /// Where cargo puts what it has compiled.
    target: PathBuf,
    /// Where tools are installed. It is outside the checkout, so that a new clone and `cargo clean` keep them.
    tools: PathBuf,
    /// How many cores its commands may use, if not all.
    cores_max: Option<NonZeroUsize>,
}

impl Tree {
    /// Finds the checkout through cargo, which passes the package's location to the programs it runs.
    pub fn find() -> Result<Self, String> {
        let package = env::var_os("CARGO_MANIFEST_DIR")
            .ok_or("cargo did not say where the checkout is: run this as `cargo xtask`")?;
        let top = Path::new(&package).parent();
        let top = top.ok_or("the package `xtask` must lie in the checkout's top folder")?;
        let target = top.join(env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into()));
        let cores_max = env::var(JOBS).ok().and_then(|jobs| jobs.parse().ok());
        Ok(Self { top: top.into(), target, tools: tools()?, cores_max })
    }

    /// How many cores its commands may use.
    pub fn cores(&self) -> usize {
        self.cores_max.or_else(|| thread::available_parallelism().ok()).map_or(2, usize::from)
    }

    /// The same checkout, whose commands leave half of the cores to other work. Compilers that have to share a core
    /// evict each other's caches, and take a tenth to two thirds more processor time.
    pub fn on_half_the_cores(&self) -> Self {
        Self { cores_max: NonZeroUsize::new(self.cores().div_ceil(2)), ..self.clone() }
    }

    /// Limits a command to the cores that it may use.
    pub fn limit_cores(&self, command: &mut Command) {
        for variable in [JOBS, "BINARYEN_CORES"] {
            command.envs(self.cores_max.map(|cores| (variable, cores.to_string())));
        }
    }

    /// A checkout that a test makes up in this folder.
    #[cfg(test)]
    pub fn at(top: &Path) -> Self {
        Self { top: top.into(), target: top.join("elsewhere"), tools: top.join("tools"), cores_max: None }
    }

    /// A path given relative to the top folder.
    pub fn path(&self, relative: &str) -> PathBuf {
        self.top.join(relative)
    }

    /// A path given relative to the folder that cargo compiles to.
    pub fn compiled(&self, relative: &str) -> PathBuf {
        self.target.join(relative)
    }

    /// Waits until no other task holds the lock of this name, and holds it until the result is dropped. Where files cannot
    /// be locked, a task that runs alone still works.
    #[must_use]
    pub fn lock(&self, name: &str) -> Option<File> {
        fs::create_dir_all(&self.target).ok()?;
        File::create(self.compiled(&format!("{name}.lock"))).ok().filter(|file| file.lock().is_ok())
    }

    /// The folder that a tool is installed to.
    pub fn folder_of(&self, tool: &Tool) -> PathBuf {
        self.among_tools(&format!("{}-{}", tool.name, tool.version))
    }

    /// A path given relative to the folder of all tools.
    pub fn among_tools(&self, relative: &str) -> PathBuf {
        self.tools.join(relative)
    }

    /// The text of a file in the checkout, with the line ends of Unix.
    pub fn read(&self, relative: &str) -> Result<String, String> {
        fs::read_to_string(self.path(relative))
            .map(|text| text.replace("\r\n", "\n"))
            .map_err(|error| format!("cannot read {relative}: {error}"))
    }

    /// A command that runs in the top folder and sees the project's tools first.
    pub fn command(&self, program: &str) -> Command {
        let mut command = Command::new(on_system(program, consts::OS));
        command.current_dir(&self.top).env("PATH", self.search_path());
        command.env("CARGO_TARGET_DIR", &self.target);
        self.limit_cores(&mut command);
        if program == "trunk" {
            set_no_color(&mut command, env::var_os("NO_COLOR"));
        }
        for (name, _) in env::vars_os() {
            if name.to_str().is_some_and(is_of_outer_cargo) {
                command.env_remove(&name);
            }
        }
        command
    }

    /// A command that compiles with plain rustc, whatever the shell has exported. Cargo keeps clippy's output apart,
    /// and `serve` and the tests share one build for wasm.
    pub fn without_clippy(&self, program: &str) -> Command {
        let mut command = self.command(program);
        command.env_remove("RUSTC_WORKSPACE_WRAPPER");
        command
    }

    /// A program of an npm package. Node is given its script, since Windows does not start the shims of npm.
    pub fn npm_tool(&self, script: &str) -> Command {
        let mut node = self.command("node");
        node.arg(self.path("node_modules").join(script));
        node
    }

    /// Every program of this name on the PATH, in its order.
    pub fn every(&self, program: &str) -> Vec<PathBuf> {
        env::split_paths(&self.search_path()).filter_map(|folder| find(program, [folder].into_iter())).collect()
    }

    /// Where a program of this name would be found, if anywhere.
    pub fn which(&self, program: &str) -> Option<PathBuf> {
        find(program, env::split_paths(&self.search_path()))
    }

    /// Where the user has a program of this name, if anywhere.
    pub fn users(&self, program: &str) -> Option<PathBuf> {
        find(program, users_folders())
    }

    /// The project's tools, then everything else. Archives, conda and cargo each have their place for programs.
    fn search_path(&self) -> OsString {
        let places = |tool| {
            let folder = self.folder_of(tool);
            [folder.join("bin"), folder.join("Library").join("bin"), folder]
        };
        let own = catalog::ALL.into_iter().flat_map(places);
        let folders = own.filter(|folder| folder.is_dir()).chain(users_folders());
        env::join_paths(folders).unwrap_or_else(|_| env::var_os("PATH").unwrap_or_default())
    }
}

/// Any `NO_COLOR` that is not empty asks for no colours, but trunk 0.21 starts only with `true` or `false`.
fn set_no_color(trunk: &mut Command, users: Option<OsString>) {
    if users.is_some_and(|value| !value.is_empty()) {
        trunk.env("NO_COLOR", "true");
    } else {
        trunk.env_remove("NO_COLOR");
    }
}

/// `NETSPLIT_TOOLS`, or a folder in the user's cache.
fn tools() -> Result<PathBuf, String> {
    if let Some(named) = env::var_os("NETSPLIT_TOOLS") {
        return std::path::absolute(named).map_err(|error| format!("NETSPLIT_TOOLS: {error}"));
    }
    let folders = etcetera::base_strategy::choose_native_strategy();
    let folders = folders.map_err(|error| format!("{error}: name a folder for tools in NETSPLIT_TOOLS"))?;
    Ok(folders.cache_dir().join("netsplit").join("tools"))
}

fn users_folders() -> impl Iterator<Item = PathBuf> {
    let path: Vec<PathBuf> = env::split_paths(&env::var_os("PATH").unwrap_or_default()).collect();
    cargo_bin().into_iter().chain(path)
}

fn find(program: &str, folders: impl Iterator<Item = PathBuf>) -> Option<PathBuf> {
    folders
        .map(|folder| folder.join(on_system(program, consts::OS)))
        .flat_map(|path| [path.with_extension("exe"), path])
        .find(|path| path.is_file())
}

/// The folder into which `cargo install` puts programs.
pub fn cargo_bin() -> Option<PathBuf> {
    let home = || env::home_dir().map(|home| home.join(".cargo"));
    let cargo_home = env::var_os("CARGO_HOME").map(PathBuf::from).or_else(home)?;
    Some(cargo_home.join("bin"))
}

/// npm is a script on Windows, which is only found by its whole name.
fn on_system<'a>(program: &'a str, os: &str) -> &'a str {
    match (program, os) {
        ("npm", "windows") => "npm.cmd",
        _ => program,
    }
}

/// Whether cargo or rustup set this variable for the program that they started, this one.
fn is_of_outer_cargo(name: &str) -> bool {
    const NAMES: [&str; 6] =
        ["CARGO", "CARGO_BIN_NAME", "CARGO_CRATE_NAME", "CARGO_PRIMARY_PACKAGE", "RUST_RECURSION_COUNT", "OUT_DIR"];
    NAMES.contains(&name) || name.starts_with("CARGO_PKG_") || name.starts_with("CARGO_MANIFEST_")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_outer_cargos_variables_do_not_leak_into_children() {
        for name in ["CARGO", "CARGO_PKG_NAME", "CARGO_MANIFEST_DIR"] {
            assert!(is_of_outer_cargo(name), "{name}");
        }
    }

    #[test]
    fn two_halves_use_all_cores_and_tell_cargo_so() {
        for (cores, half) in [(1, "1"), (2, "1"), (7, "4"), (16, "8")] {
            let tree = Tree { cores_max: NonZeroUsize::new(cores), ..Tree::at(Path::new("/top")) };
            let cargo = tree.on_half_the_cores().command("cargo");
            assert!(cargo.get_envs().any(|it| it == (JOBS.as_ref(), Some(half.as_ref()))), "{cores} cores");
        }
        assert!(Tree::at(Path::new("/top")).command("cargo").get_envs().all(|(name, _)| name != JOBS));
    }

    #[test]
    fn no_shim_of_windows_is_started_by_a_bare_name() {
        assert_eq!(on_system("npm", "windows"), "npm.cmd");
        assert_eq!(on_system("npm", "macos"), "npm");
        let tree = Tree::find().expect("cargo runs the tests");
        assert_eq!(tree.npm_tool("binaryen/bin/wasm-opt").get_program(), "node");
    }

    #[test]
    fn trunk_gets_no_color_as_it_can_read_it() {
        for (users, passed) in [(Some("1"), Some("true")), (Some(""), None), (None, None)] {
            let mut trunk = Command::new("trunk");
            set_no_color(&mut trunk, users.map(OsString::from));
            assert_eq!(Vec::from_iter(trunk.get_envs()), [("NO_COLOR".as_ref(), passed.map(AsRef::as_ref))]);
        }
    }

    #[test]
    fn what_the_user_set_is_kept() {
        for name in ["CARGO_HOME", "CARGO_TARGET_DIR", "RUSTUP_HOME", "RUSTUP_TOOLCHAIN", "PATH"] {
            assert!(!is_of_outer_cargo(name), "{name}");
        }
    }
}
