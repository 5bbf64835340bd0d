//! Cargo's progress bar, which it draws only on a terminal unless it is asked to.

use std::process::Command;

/// Makes cargo draw its bar into a pipe too.
pub fn ask_for_bar(cargo: &mut Command) {
    cargo.env("CARGO_TERM_PROGRESS_WHEN", "always").env("CARGO_TERM_PROGRESS_WIDTH", "80");
}

/// How far a build is, if this is cargo's bar: `Building [==>   ] 12/340: syn, serde`.
pub fn parse_bar(bar: &str) -> Option<String> {
    let counts = bar.split_once("Building")?.1.split_once("] ")?.1;
    let (done, all) = counts.split([':', ' ']).next()?.split_once('/')?;
    Some(format!("{} of {} crates and build scripts", done.parse::<u32>().ok()?, all.parse::<u32>().ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_bar_of_a_build_is_read() {
        for bar in ["    Building [=>   ] 12/340: syn, a(build.rs)  ", "\x1b[96m    Building\x1b[0m [   ] 12/340   "] {
            assert_eq!(parse_bar(bar).as_deref(), Some("12 of 340 crates and build scripts"));
        }
        assert_eq!(parse_bar("Building dependency tree... [50%] a/b"), None);
    }
}
