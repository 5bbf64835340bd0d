//! Installs a tool in the quickest way that is open: the makers' release, conda-forge, or its source.

use std::env::{self, consts};
use std::fs;
use std::path::Path;
use std::process::Command;

use super::catalog::{Accepts, Release, Source, TRUNK, Tool};
use super::download;
use crate::chunks::io_error;
use crate::run;
use crate::tree::{Tree, cargo_bin};

/// Settings that compile tools fast. They run for seconds, so optimising them further does not pay.
const QUICK_BUILD: [(&str, &str); 4] = [
    ("CARGO_PROFILE_RELEASE_OPT_LEVEL", "1"),
    ("CARGO_PROFILE_RELEASE_LTO", "off"),
    ("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16"),
    ("CARGO_PROFILE_RELEASE_DEBUG", "0"),
];

/// A way to get a tool.
enum Method<'a> {
    Release(&'a Release),
    Conda(&'a str),
    Source(&'a Source),
}

/// The ways that a machine may try, the quickest first.
fn methods<'a>(tool: &'a Tool, host: (&str, &str), has_micromamba: bool) -> Vec<Method<'a>> {
    let release = tool.release(host).map(Method::Release);
    let conda = tool.conda.filter(|_| has_micromamba).map(Method::Conda);
    let source = tool.source.as_ref().map(Method::Source);
    [release, conda, source].into_iter().flatten().collect()
}

/// Installs a tool into its own folder, unless one that will do is there.
pub fn ready(tree: &Tree, tool: &Tool) -> Result<(), String> {
    let Tool { name, version, .. } = tool;
    if is_there(tree, tool) {
        run::say(&format!("{name} is there."));
        return Ok(());
    }
    let folder = tree.folder_of(tool);
    let why = format!("{}; it goes to {}", tool.why, folder.display());
    run::announce(&format!("{name} {version}"), &why);
    let has_micromamba = tree.which("micromamba").is_some();
    for method in methods(tool, (consts::OS, consts::ARCH), has_micromamba) {
        clear(&folder)?;
        let tried = match method {
            Method::Release(release) => download::unpack(tree, release, &folder),
            Method::Conda(package) => from_conda(tree, package, &folder),
            Method::Source(source) => from_source(tree, source, version, &folder),
        };
        match tried {
            Ok(()) if is_there(tree, tool) => return Ok(()),
            Ok(()) => run::say("What came does not run on this system."),
            Err(problem) => run::say(&format!("That way is closed: {problem}.")),
        }
    }
    clear(&folder)?;
    let wanted = match tool.accepts {
        Accepts::AtLeast(oldest) => format!("{oldest} or newer"),
        Accepts::Same | Accepts::Own => (*version).to_owned(),
    };
    let advice = if tree.which("curl").is_some() { "Behind a proxy? Set HTTPS_PROXY" } else { "Install curl" };
    Err(format!(
        "{name} {wanted} could not be had; the reasons are above. {advice}. Or put {} into {}",
        tool.programs.join(" and "),
        folder.display()
    ))
}

/// Whether the tool's programs are found, in a version that will do.
pub fn is_there(tree: &Tree, tool: &Tool) -> bool {
    let version = || run::ask(tree.command(tool.programs[0]).arg("--version"));
    let is_own = |path: &Path| path.starts_with(tree.folder_of(tool));
    let mut programs = tool.programs.iter();
    programs.all(|program| tree.which(program).is_some())
        && match tool.accepts {
            Accepts::AtLeast(oldest) => version().is_some_and(|it| parse_version(&it) >= parse_version(oldest)),
            Accepts::Same => version().is_some_and(|it| parse_version(&it) == parse_version(tool.version)),
            Accepts::Own => tree.which(tool.programs[0]).is_some_and(|path| is_own(&path)),
        }
}

/// The version in the output of `--version`: `trunk 0.21.14`, `wasm-bindgen 0.2.1 (1a2b3c)` or `v26.0.0`.
fn parse_version(text: &str) -> Vec<u32> {
    let version = text.trim_start_matches(|letter: char| !letter.is_ascii_digit());
    let parts = version.trim_end().split(['.', '-', '+', ' ']).take(3);
    parts.map_while(|part| part.parse().ok()).collect()
}

fn clear(folder: &Path) -> Result<(), String> {
    match folder.exists() {
        true => fs::remove_dir_all(folder).map_err(|error| io_error(folder, &error)),
        false => Ok(()),
    }
}

fn from_conda(tree: &Tree, package: &str, folder: &Path) -> Result<(), String> {
    let mut micromamba = tree.command("micromamba");
    micromamba.env("MAMBA_REMOTE_CONNECT_TIMEOUT_SECS", "5");
    micromamba.env("MAMBA_REMOTE_MAX_RETRIES", "0");
    micromamba.args(["create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge"]);
    run::stream(micromamba.arg("--prefix").arg(folder).arg(package))
}

fn from_source(tree: &Tree, source: &Source, version: &str, folder: &Path) -> Result<(), String> {
    run::say(&format!("It is compiled from source ({}).", source.takes));
    let mut cargo = tree.command("cargo");
    let c_flags = env::var("CFLAGS").unwrap_or_default() + " " + source.c_flags;
    cargo.envs(QUICK_BUILD).env("CFLAGS", c_flags.trim());
    cargo.env_remove("CARGO_TARGET_DIR");
    cargo.args(["install", source.package, "--version", version]);
    run::stream(cargo.args(source.arguments).arg("--root").arg(folder))
}

/// Links the project's trunk into cargo's `bin` folder, so that plain `trunk serve` works. A user's own trunk is left
/// alone.
pub fn offer_trunk(tree: &Tree) {
    let own = tree.which("trunk");
    let Some(own) = own.filter(|path| path.starts_with(tree.folder_of(&TRUNK))) else {
        return;
    };
    let (Some(folder), None) = (cargo_bin(), tree.users("trunk")) else {
        let users = tree.users("trunk").and_then(|path| run::ask(Command::new(path).arg("--version")));
        if users.is_some_and(|it| parse_version(&it) < parse_version(TRUNK.version)) {
            run::say(&format!("Your own trunk is older. If plain `trunk serve` fails, run {}.", own.display()));
        }
        return;
    };
    let link = folder.join(format!("trunk{}", consts::EXE_SUFFIX));
    // No trunk was found, so any file of this name is a dangling link.
    let _ = fs::remove_file(&link);
    // conda-forge's program finds its libraries from where it lies, so a copy will not do there.
    #[cfg(unix)]
    let linked = std::os::unix::fs::symlink(&own, &link);
    #[cfg(not(unix))]
    let linked = fs::copy(&own, &link).map(drop);
    run::say(&match linked {
        Ok(()) => format!("You had no trunk, so {} now leads to this one.", link.display()),
        Err(error) => format!("For plain `trunk serve`, put {} on your PATH ({error}).", own.display()),
    });
}

#[cfg(test)]
mod tests {
    use super::super::catalog::{NODE, SPLITTER, WASM_BINDGEN};
    use super::*;

    #[test]
    fn ready_made_comes_first_and_the_source_last() {
        let check = |tool, host, has_micromamba, expect: &[&str]| {
            let name = |method: &Method| match method {
                Method::Release(_) => "release",
                Method::Conda(_) => "conda",
                Method::Source(_) => "source",
            };
            let methods = methods(tool, host, has_micromamba);
            assert_eq!(methods.iter().map(name).collect::<Vec<_>>(), expect);
        };
        check(&TRUNK, ("linux", "x86_64"), true, &["release", "conda", "source"]);
        check(&TRUNK, ("macos", "aarch64"), false, &["release", "source"]);
        check(&TRUNK, ("windows", "aarch64"), true, &["conda", "source"]);
        check(&WASM_BINDGEN, ("windows", "x86_64"), true, &["release", "source"]);
        check(&SPLITTER, ("linux", "x86_64"), true, &["source"]);
        check(&NODE, ("freebsd", "x86_64"), false, &[]);
    }

    #[test]
    fn versions_are_read_and_compared_by_number() {
        assert_eq!(parse_version("wasm-bindgen 0.2.130 (1a2b3c4)\r\n"), [0, 2, 130]);
        assert!(parse_version("trunk 0.22.0-rc.1\n") >= parse_version("0.21.14"));
        assert!(parse_version("trunk 0.21.9\n") < parse_version("0.21.14"));
        assert!(parse_version("unknown") < parse_version("0.21.14"));
    }

    #[test]
    fn a_node_before_26_is_too_old() {
        let Accepts::AtLeast(oldest) = NODE.accepts else {
            panic!("a newer Node will do");
        };
        let will_do = |version| parse_version(version) >= parse_version(oldest);
        assert_eq!(["v25.9.0\n", "v26.0.0\n", "v27.1.0\n"].map(will_do), [false, true, true]);
    }
}
