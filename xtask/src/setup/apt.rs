//! Debian's packages.

use std::fs;
use std::process::Command;
use std::thread;
use std::time::{Duration, Instant};

use crate::run;
use crate::tree::Tree;

/// How long to wait while another program holds one of apt's locks. A new system's first update can take minutes.
const LOCK_WAIT_MAX: Duration = Duration::from_secs(10 * 60);
/// The time between two tries.
const LOCK_PAUSE: Duration = Duration::from_secs(5);

/// The systems whose packages set-up knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Distribution {
    Debian,
    /// It has Debian's fonts and WebKit, but not its browsers, which are snaps there.
    Ubuntu,
    Other,
}

/// The system that this is, or that it names as its base.
pub fn distribution(tree: &Tree) -> Distribution {
    match (fs::read_to_string("/etc/os-release"), tree.which("apt-get")) {
        (Ok(os_release), Some(_)) => named_in(&os_release),
        _ => Distribution::Other,
    }
}

/// Whether all of Debian's packages can be installed.
pub fn is_debian(tree: &Tree) -> bool {
    distribution(tree) == Distribution::Debian
}

fn named_in(os_release: &str) -> Distribution {
    let says = |wanted| {
        os_release.lines().any(|line| match line.split_once('=') {
            Some(("ID" | "ID_LIKE", names)) => names.split([' ', '"']).any(|name| name == wanted),
            _ => false,
        })
    };
    match (says("ubuntu"), says("debian")) {
        (true, _) => Distribution::Ubuntu,
        (_, true) => Distribution::Debian,
        _ => Distribution::Other,
    }
}

/// Installs any of `packages` that are missing.
pub fn install(tree: &Tree, what: &str, why: &str, packages: &[&str]) -> Result<(), String> {
    let mut query = tree.command("dpkg-query");
    query.args(["--show", "--showformat=${db:Status-Status} ${Package}\n"]);
    // dpkg-query fails when it does not know one of the packages, and still lists the others.
    let known = query.args(packages).output().map(|output| output.stdout);
    let known = String::from_utf8(known.unwrap_or_default()).unwrap_or_default();
    let missing = missing(packages, &known);
    if missing.is_empty() {
        run::say(&format!("{what} is there ({}).", packages.join(", ")));
        return Ok(());
    }
    run::announce(what, &format!("{why}; apt-get installs {}", missing.join(", ")));
    let install = ["install", "-y", "--no-install-recommends"];
    let installed = apt_get(tree, &["update"]).and_then(|()| apt_get(tree, &[install.as_slice(), &missing].concat()));
    installed.map_err(|problem| {
        format!(
            "{problem}\n  To do it by hand: apt-get update && apt-get install \
             --no-install-recommends {}",
            missing.join(" ")
        )
    })
}

/// The packages that are not installed, according to the output of `dpkg-query`.
fn missing<'a>(packages: &[&'a str], known: &str) -> Vec<&'a str> {
    let is_installed = |name: &str| {
        let line = format!("installed {name}");
        known.lines().any(|known| known == line)
    };
    let names = packages.iter().copied();
    names.filter(|name| !is_installed(name)).collect()
}

/// A command with the rights of root, through sudo if need be.
fn as_root(tree: &Tree, program: &str) -> Result<Command, String> {
    if run::ask(tree.command("id").arg("-u")).is_some_and(|id| id.trim() == "0") {
        return Ok(tree.command(program));
    }
    if tree.which("sudo").is_none() {
        return Err(format!("`{program}` must run as root: become root, or install sudo"));
    }
    let mut sudo = tree.command("sudo");
    sudo.arg(program);
    Ok(sudo)
}

/// apt-get without questions, and in English for [`is_about_a_lock`]. `env` sets the variables, since sudo passes none on.
fn apt_get(tree: &Tree, arguments: &[&str]) -> Result<(), String> {
    let mut command = as_root(tree, "env")?;
    command.args(["LC_ALL=C", "DEBIAN_FRONTEND=noninteractive", "apt-get", "-q"]);
    when_unlocked(command.args(arguments), LOCK_PAUSE, LOCK_WAIT_MAX, &mut run::tell)
}

/// Runs apt-get, and again after each `pause` while another program holds one of its locks.
///
/// apt's own `DPkg::Lock::Timeout` waits for dpkg's locks only, not for those of the lists and the downloads.
fn when_unlocked(
    apt_get: &mut Command,
    pause: Duration,
    wait_max: Duration,
    tell: &mut dyn FnMut(&str),
) -> Result<(), String> {
    let (started, seconds_max) = (Instant::now(), wait_max.as_secs());
    let (mut said, mut heartbeat) = (Vec::new(), None);
    loop {
        let mut lock = None;
        // What the first try said is not repeated by the later ones.
        let is_first = heartbeat.is_none();
        let mut on_line = |line: &str| {
            if is_about_a_lock(line) {
                lock = Some(line.to_owned());
            }
            if is_first {
                said.push(line.to_owned());
            }
            if is_first || !said.iter().any(|earlier| earlier == line) {
                tell(line);
            }
        };
        let succeeded = match is_first {
            true => run::watch(apt_get, on_line)?,
            false => run::lines(apt_get, &mut on_line).map_err(|error| format!("apt-get could not run: {error}"))?,
        };
        let lock = match (succeeded, lock) {
            (true, _) => return Ok(()),
            (false, None) => return Err("apt-get failed; its own words are above".into()),
            (false, Some(lock)) => lock,
        };
        if started.elapsed() >= wait_max {
            return Err(format!(
                "another program still holds apt's lock after {seconds_max} s. Let it finish, then run this again.\n  {lock}"
            ));
        }
        if is_first {
            tell(&format!(
                "    Another program holds apt's lock, perhaps the system's updater. Waiting for up to {seconds_max} s."
            ));
            heartbeat = Some(run::Heartbeat::start("waiting for apt"));
        }
        thread::sleep(pause);
    }
}

/// Whether apt-get says that a lock is held. For a lock that it may not open, it says "Could not open lock file".
fn is_about_a_lock(line: &str) -> bool {
    line.starts_with("E: Could not get lock ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn debian_and_its_relatives_are_told_from_others() {
        let check = |os_release, expect| assert_eq!(named_in(os_release), expect);
        check("NAME=\"Debian\"\nID=debian\n", Distribution::Debian);
        check("ID=ubuntu\nID_LIKE=debian\n", Distribution::Ubuntu);
        check("ID=linuxmint\nID_LIKE=\"ubuntu debian\"\n", Distribution::Ubuntu);
        check("ID=fedora\nHOME_URL=\"https://debian\"\n", Distribution::Other);
    }

    #[test]
    fn only_what_is_not_installed_is_missing() {
        let known = "installed curl\nconfig-files chromium\n";
        assert_eq!(missing(&["curl", "chromium", "xvfb"], known), ["chromium", "xvfb"]);
    }

    #[cfg(unix)]
    mod locks {
        use super::*;

        const HELD: &str = "E: Could not get lock /var/lib/apt/lists/lock. It is held by process 7 (apt-get)";

        /// Runs a stand-in for apt-get that fails with `error` so many times: the result, the tries, and what was told.
        fn tried(error: &str, failures: usize, wait_max_s: u64) -> (Result<(), String>, usize, Vec<String>) {
            let name = format!("netsplit-apt-{}-{:?}", std::process::id(), thread::current().id());
            let tries = std::env::temp_dir().join(name);
            let script = r#"echo >> "$0"; [ $(wc -l < "$0") -gt "$1" ] || { echo "$2" >&2; exit 100; }; echo Done"#;
            let mut stand_in = Command::new("sh");
            stand_in.args(["-c", script]).arg(&tries).args([&failures.to_string(), error]);
            let (pause, wait_max) = (Duration::from_millis(10), Duration::from_secs(wait_max_s));
            let mut told = Vec::new();
            let result = when_unlocked(&mut stand_in, pause, wait_max, &mut |line| told.push(line.to_owned()));
            let count = fs::read(&tries).unwrap().len();
            fs::remove_file(tries).unwrap();
            (result, count, told)
        }

        #[test]
        fn a_held_lock_is_waited_for_and_announced_once() {
            let (result, tries, told) = tried(HELD, 3, 600);
            assert_eq!((result, tries), (Ok(()), 4));
            assert_eq!((told.len(), &*told[0], &*told[2]), (3, HELD, "Done"));
            assert!(told[1].ends_with("Waiting for up to 600 s."), "{told:?}");
            assert_eq!(tried(HELD, 0, 600), (Ok(()), 1, vec!["Done".to_owned()]));
        }

        #[test]
        fn a_lock_that_stays_is_given_up_with_its_holder() {
            let problem = tried(HELD, 1_000_000, 1).0.unwrap_err();
            assert!(problem.contains("after 1 s") && problem.ends_with(HELD), "{problem}");
        }

        #[test]
        fn other_failures_are_not_tried_again() {
            for error in [
                "E: Unable to locate package chromium",
                "E: Could not open lock file /var/lib/apt/lists/lock - open (13: Permission denied)",
            ] {
                let (result, tries, told) = tried(error, 1, 600);
                assert!(result.is_err());
                assert_eq!((tries, told), (1, vec![error.to_owned()]));
            }
        }
    }
}
