//! The example is a program of its own: it builds outside the workspace, and needs the engine alone. So does its
//! released copy.

use std::fs;
use std::path::Path;
use std::process::Command;

#[test]
fn the_example_builds_outside_the_workspace_and_finds_its_bug() {
    let engine = Path::new(env!("CARGO_MANIFEST_DIR"));
    let folder = tempfile::tempdir().unwrap();
    let manifest = format!(
        "[package]\nname = \"course\"\nversion = \"0.1.0\"\nedition = \"2024\"\n\n[dependencies]\n\
         netsplit-engine = {{ path = {engine:?} }}\nserde = {{ version = \"1\", features = [\"derive\"] }}\n"
    );
    fs::create_dir(folder.path().join("src")).unwrap();
    fs::write(folder.path().join("Cargo.toml"), manifest).unwrap();
    fs::copy(engine.join("examples/register.rs"), folder.path().join("src/main.rs")).unwrap();
    fs::create_dir(folder.path().join("src/bin")).unwrap();
    fs::copy(engine.join("../../tests/released/register.rs"), folder.path().join("src/bin/released.rs")).unwrap();
    // The versions that are downloaded already.
    fs::copy(engine.join("../../Cargo.lock"), folder.path().join("Cargo.lock")).unwrap();
    let run = |program: &str, words: &[&str]| {
        let mut cargo = Command::new(env!("CARGO"));
        cargo.args(["run", "--quiet", "--offline", "--bin", program, "--"]).args(words).current_dir(&folder);
        cargo.env("CARGO_TARGET_DIR", Path::new(env!("CARGO_TARGET_TMPDIR")).join("outside"));
        let output = cargo.env("CARGO_PROFILE_DEV_DEBUG", "false").output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8(output.stdout).unwrap()
    };

    for program in ["course", "released"] {
        let broken = run(program, &[]);
        assert_eq!(broken.matches("\"what is acknowledged is on the backup\" is violated").count(), 2, "{broken}");
        let mended = run(program, &["--mended"]);
        assert!(mended.contains("No failure in 1000 runs") && mended.contains("No failure in all"), "{mended}");
    }

    let broken = run("course", &[]);
    let manual = fs::read_to_string(engine.join("../../docs/library.md")).unwrap();
    let random = broken.split("\n\n== Every").next().unwrap();
    assert!(manual.contains(random), "docs/library.md does not show:\n{random}");

    let lock = fs::read_to_string(folder.path().join("Cargo.lock")).unwrap();
    let own: Vec<&str> = lock
        .lines()
        .filter(|line| line.starts_with("name = \"netsplit") || line.starts_with("name = \"lesson"))
        .collect();
    assert_eq!(own, ["name = \"netsplit-engine\""]);
}
