//! A release from its makers: fetched, checked against its pinned checksum, and unpacked.
//!
//! curl and tar come with nearly every system. Libraries for the same would double the time that xtask takes to
//! compile.

use std::fs;
use std::path::Path;

use sha2::{Digest, Sha256};

use super::apt::{self, Distribution};
use super::catalog::Release;
use crate::chunks::io_error;
use crate::run;
use crate::tree::Tree;

/// Leaves a network that does not answer within seconds.
const IMPATIENT: [&str; 6] = ["--connect-timeout", "5", "--speed-limit", "10000", "--speed-time", "10"];

/// Puts what a release holds into `folder`. Nothing is unpacked unless the checksum is the pinned one.
pub fn unpack(tree: &Tree, release: &Release, folder: &Path) -> Result<(), String> {
    fs::create_dir_all(folder).map_err(|error| io_error(folder, &error))?;
    if tree.which("curl").is_none() && apt::distribution(tree) != Distribution::Other {
        apt::install(tree, "curl", "it downloads the tools", &["curl"])?;
    }
    tree.which("curl").ok_or("curl is missing")?;
    let archive = folder.join("archive");
    let mut curl = tree.command("curl");
    curl.args(["--fail", "--location", "--silent", "--show-error"]);
    curl.args(IMPATIENT).arg("--output").arg(&archive);
    run::stream(curl.arg(release.url)).map_err(|_| "the download failed")?;
    let bytes = fs::read(&archive).map_err(|error| io_error(&archive, &error))?;
    let found = sha256(&bytes);
    if found != release.sha256 {
        return Err(format!("the download has the checksum {found}, not {}", release.sha256));
    }
    // The first tar on the PATH may be one that reads no ZIP, as that of Git Bash is.
    let mut unpacked = Err("tar is missing".to_owned());
    for program in tree.every("tar") {
        let mut tar = tree.command(&program.to_string_lossy());
        // By a relative name, since GNU tar reads `C:` as a host.
        tar.current_dir(folder).args(["-xf", "archive"]);
        unpacked = unpacked.or_else(|_| run::stream(tar.args(release.is_nested.then_some("--strip-components=1"))));
    }
    unpacked?;
    fs::remove_file(&archive).map_err(|error| io_error(&archive, &error))
}

fn sha256(bytes: &[u8]) -> String {
    let digest = Sha256::digest(bytes);
    digest.iter().map(|byte| format!("{byte:02x}")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_checksum_is_sha256() {
        assert!(sha256(b"abc").starts_with("ba7816bf8f01cfea414140de5dae2223"));
    }

    #[test]
    fn only_the_pinned_archive_is_unpacked() {
        let tree = Tree::find().expect("cargo runs the tests");
        let top = std::env::temp_dir().join(format!("netsplit-release-{}", std::process::id()));
        fs::create_dir_all(top.join("tool-1")).expect("a folder");
        fs::write(top.join("tool-1/tool"), "a program").expect("a file");
        let mut tar = tree.command("tar");
        run::stream(tar.current_dir(&top).args(["-czf", "a.tar.gz", "tool-1"])).expect("tar runs");
        let pinned = sha256(&fs::read(top.join("a.tar.gz")).expect("an archive"));
        let check = |file: &str, sha256: &str, into: &str| {
            let path = top.join(file).display().to_string().replace('\\', "/");
            let release = Release {
                host: ("", ""),
                url: format!("file:///{}", path.trim_start_matches('/').replace(' ', "%20")).leak(),
                sha256: sha256.to_owned().leak(),
                is_nested: true,
            };
            let unpacked = unpack(&tree, &release, &top.join(into));
            assert_eq!(top.join(into).join("tool").is_file(), unpacked.is_ok());
            unpacked
        };
        assert_eq!(check("a.tar.gz", &pinned, "right"), Ok(()));
        let problem = check("a.tar.gz", &sha256(b"other"), "changed").expect_err("it differs");
        assert!(problem.contains(&pinned), "{problem}");
        assert!(check("none.tar.gz", &pinned, "missing").is_err());
        fs::remove_dir_all(&top).expect("a folder");
    }
}
