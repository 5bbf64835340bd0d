//! The programs that set-up can install: their versions, and where each is to be had.

/// A program that is installed into a folder of the project's own.
pub struct Tool {
    /// Its name, which is also that of its folder.
    pub name: &'static str,
    /// The version that is installed.
    pub version: &'static str,
    /// Which other versions of the user's will do.
    pub accepts: Accepts,
    /// The programs that it must bring. The first tells its version.
    pub programs: &'static [&'static str],
    /// What it is needed for.
    pub why: &'static str,
    /// The makers' releases.
    pub releases: &'static [Release],
    /// Its package in conda-forge.
    pub conda: Option<&'static str>,
    /// How to compile it.
    pub source: Option<Source>,
}

/// Which installations of a tool are used, besides the project's own.
#[derive(Clone, Copy)]
pub enum Accepts {
    /// That version or a newer one.
    AtLeast(&'static str),
    /// The same version.
    Same,
    /// None, since the program does not tell its version.
    Own,
}

/// An archive that a tool's makers publish.
pub struct Release {
    /// The system and the processor, as `std::env::consts` names them.
    pub host: (&'static str, &'static str),
    /// Its address.
    pub url: &'static str,
    /// Its SHA-256, in hexadecimal.
    pub sha256: &'static str,
    /// Whether everything in it lies in one folder.
    pub is_nested: bool,
}

/// A tool's crate.
pub struct Source {
    /// Its name.
    pub package: &'static str,
    /// Further arguments of `cargo install`, which leave out what is not needed.
    pub arguments: &'static [&'static str],
    /// Further flags for the C compiler.
    pub c_flags: &'static str,
    /// How long two cores take.
    pub takes: &'static str,
}

impl Tool {
    /// The release for a system and a processor.
    pub fn release(&self, host: (&str, &str)) -> Option<&Release> {
        self.releases.iter().find(|release| release.host == host)
    }
}

macro_rules! releases {
    ($start:literal, nested: $nested:literal, $($os:literal $arch:literal $end:literal $sha256:literal,)*) => {
        &[$(Release { host: ($os, $arch), url: concat!($start, $end), sha256: $sha256, is_nested: $nested }),*]
    };
}

pub const ALL: [&Tool; 6] = [&TRUNK, &WASM_BINDGEN, &BINDGEN_ALONE, &SPLITTER, &BINARYEN, &NODE];

/// Trunk 0.22 is accepted, but not installed: conda-forge has no build of it, and a machine that cannot reach GitHub
/// would have to compile it.
pub const TRUNK: Tool = Tool {
    name: "trunk",
    version: "0.21.14",
    accepts: Accepts::AtLeast("0.21.14"),
    programs: &["trunk"],
    why: "it serves the site, and builds it again when a file changes",
    releases: releases! {
        "https://github.com/trunk-rs/trunk/releases/download/v0.21.14/trunk-", nested: false,
        "linux" "x86_64" "x86_64-unknown-linux-musl.tar.gz"
            "a67f4054b249fe9acc5fabc25de1aebf19783aca3ad6ff64bf34d7da44d0ea20",
        "linux" "aarch64" "aarch64-unknown-linux-musl.tar.gz"
            "e8e2a2bb423ce6702ab9f4f02f8c9ae99d790f0301f7634e986b2dd8706019cc",
        "macos" "x86_64" "x86_64-apple-darwin.tar.gz"
            "f1ba0e3bbe24e0ae219c6d22c33e24e2825c1608dd27c2556e323495110f1a95",
        "macos" "aarch64" "aarch64-apple-darwin.tar.gz"
            "764e299dd50d89442a4e96a236349f57961984b701e74d3dbdb39cd1c9f5101e",
        "windows" "x86_64" "x86_64-pc-windows-msvc.zip"
            "cd6ac15b9daff0365e5695036791ef2ce3c63f61c014f5a8c532363266e4569c",
    },
    conda: Some("trunk=0.21.14"),
    source: Some(Source {
        package: "trunk",
        // Without its default features, trunk does not look for updates and does not need OpenSSL.
        arguments: &["--locked", "--no-default-features", "--features", "rustls"],
        // GCC 16 refuses the AVX-512 code of the libdeflate that trunk's lock file pins.
        c_flags: "-DLIBDEFLATE_ASSEMBLER_DOES_NOT_SUPPORT_AVX512VNNI \
                  -DLIBDEFLATE_ASSEMBLER_DOES_NOT_SUPPORT_VPCLMULQDQ",
        takes: "6 to 10 minutes",
    }),
};

pub const WASM_BINDGEN: Tool = Tool {
    name: "wasm-bindgen",
    version: "0.2.132",
    accepts: Accepts::Same,
    programs: &["wasm-bindgen", "wasm-bindgen-test-runner"],
    why: "it writes the JavaScript around the wasm, and runs tests in a browser",
    releases: releases! {
        "https://github.com/wasm-bindgen/wasm-bindgen/releases/download/0.2.132/wasm-bindgen-0.2.132-", nested: true,
        "linux" "x86_64" "x86_64-unknown-linux-musl.tar.gz"
            "b541dbefbab6f8aa68dd86bc0f52a3877bd5ef042bc851639616536ead9bc630",
        "linux" "aarch64" "aarch64-unknown-linux-gnu.tar.gz"
            "3cd5cea0fe583f0eb83a65727bbb5b996c080f97b618855c0635dee43686a7d6",
        "macos" "x86_64" "x86_64-apple-darwin.tar.gz"
            "33a0e720fe634227bb59deda081c22b9526007bd706e6af73547c16be77c78ff",
        "macos" "aarch64" "aarch64-apple-darwin.tar.gz"
            "b269bd7c7f44fb375227c587962e97dc45a5fdded31947d316ec0920c3ac5bdc",
        "windows" "x86_64" "x86_64-pc-windows-msvc.tar.gz"
            "f3d052c0278859568b04c5e7a23594b8eae7a2f009c7ac5a33299e447ac938b5",
    },
    conda: None,
    source: Some(Source {
        package: "wasm-bindgen-cli",
        // Its default feature is TLS, which a driver on this machine does not need. Not --locked: its lock file names
        // a package that registries have withdrawn.
        arguments: &[
            "--no-default-features",
            "--bin=wasm-bindgen",
            "--bin=wasm-bindgen-test-runner",
            "--config=profile.release.opt-level=0",
            // Every edit of the page waits for these four.
            "--config=profile.release.package.wasmparser.opt-level=1",
            "--config=profile.release.package.walrus.opt-level=1",
            "--config=profile.release.package.wasm-encoder.opt-level=1",
            "--config=profile.release.package.wasm-bindgen-cli-support.opt-level=1",
        ],
        c_flags: "",
        takes: "2 minutes",
    }),
};

/// wasm-bindgen for those who run no test. From source, it takes half the time without the test runner.
pub const BINDGEN_ALONE: Tool = Tool {
    name: "wasm-bindgen-alone",
    programs: &["wasm-bindgen"],
    why: "it writes the JavaScript around the wasm",
    source: Some(Source {
        package: "netsplit-bindgen",
        arguments: &[
            "--locked",
            "--path=xtask/bindgen",
            "--config=profile.release.opt-level=0",
            "--target-dir=target/xtask/bindgen",
        ],
        c_flags: "",
        takes: "1 minute",
    }),
    ..WASM_BINDGEN
};

/// Its input is generated by `wasm_split_helpers`.
pub const SPLITTER: Tool = Tool {
    name: "wasm-split",
    version: "0.2.4",
    accepts: Accepts::Own,
    programs: &["wasm-split-cli"],
    why: "it splits the page into chunks, so that a visit loads one lesson",
    releases: &[],
    conda: None,
    source: Some(Source {
        package: "wasm_split_cli_support",
        arguments: &["--locked", "--features", "build-binary", "--config=profile.release.opt-level=0"],
        c_flags: "",
        takes: "1 minute",
    }),
};

/// Where it cannot be had, the package of npm stands in, which takes five times as long. Both stay at 132 until the
/// checksums of a later release's archives are recorded here, since the size budgets must hold with either.
pub const BINARYEN: Tool = Tool {
    name: "binaryen",
    version: "132",
    // conda-forge's version.
    accepts: Accepts::AtLeast("121"),
    programs: &["wasm-opt"],
    why: "it makes the page's wasm small",
    releases: releases! {
        "https://github.com/WebAssembly/binaryen/releases/download/version_132/binaryen-version_132-", nested: true,
        "linux" "x86_64" "x86_64-linux.tar.gz" "195ddc94f9bc89f45abdabb0b9eea86023d727ba90eac8b35b80f2544fc30572",
        "linux" "aarch64" "aarch64-linux.tar.gz" "c58562417836c5d0493d89bdefc434933bdc097db641b483df86bcfa557a107f",
        "macos" "x86_64" "x86_64-macos.tar.gz" "40c3de90bb3766bd0282a895e139a6f50253dba49b4f5bb89e66faca162d832e",
        "macos" "aarch64" "arm64-macos.tar.gz" "98aad827847af7ef990ed7098d885725c8e5b5aae75073403635617ae4e259aa",
        "windows" "x86_64" "x86_64-windows.tar.gz" "2089428ec98c899b45ee5d00636ddd6e2da8636cc473ef50b165cc25793ef7cb",
    },
    conda: Some("binaryen>=121,<=132"),
    source: None,
};

pub const NODE: Tool = Tool {
    name: "node",
    version: "26.15.1",
    accepts: Accepts::AtLeast("26.0.0"),
    programs: &["node", "npm"],
    why: "the site's build and the browser tests run on it",
    releases: releases! {
        "https://nodejs.org/dist/v26.15.1/node-v26.15.1-", nested: true,
        "linux" "x86_64" "linux-x64.tar.gz" "1866b4e5a0116e006cdffd40c32980429760613406df18fa5e8900efd0a662cd",
        "linux" "aarch64" "linux-arm64.tar.gz" "445cbe20f8dd106dabd470c81bcb0f7758684dac81dc2b68dffcb8af6de927b5",
        "macos" "x86_64" "darwin-x64.tar.gz" "e03baed9ebdf74d98987bff133984d3546458ace517fe6669c6e995ff0c61a32",
        "macos" "aarch64" "darwin-arm64.tar.gz" "61736b6519adcc3142aba5a7cffe0763cd750f96b58a27ea4c95f109d9fe6515",
    },
    conda: Some("nodejs=26"),
    source: None,
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wasm_bindgen_has_the_version_of_the_lock_file() {
        let lock = include_str!("../../../Cargo.lock").replace('\r', "");
        let entry = format!("name = \"wasm-bindgen\"\nversion = \"{}\"", WASM_BINDGEN.version);
        assert!(lock.contains(&entry), "pin the version of Cargo.lock here, with its checksums");
        let alone = include_str!("../../bindgen/Cargo.toml");
        assert_eq!(alone.matches(WASM_BINDGEN.version).count(), 2, "xtask/bindgen has it as its own and its library's");
    }

    #[test]
    fn every_release_is_of_the_pinned_version_and_has_a_checksum() {
        for tool in ALL {
            for Release { url, sha256, .. } in tool.releases {
                assert!(url.starts_with("https://") && url.contains(tool.version), "{url}");
                assert!(sha256.len() == 64 && sha256.bytes().all(|byte| byte.is_ascii_hexdigit()), "{url}");
            }
        }
    }

    #[test]
    fn each_system_gets_its_own_release() {
        let check = |tool: &Tool, host, end: &str| {
            let url = tool.release(host).map_or("none", |release| release.url);
            assert!(url.ends_with(end), "{host:?}: {url}");
        };
        check(&TRUNK, ("macos", "aarch64"), "trunk-aarch64-apple-darwin.tar.gz");
        check(&WASM_BINDGEN, ("windows", "x86_64"), "x86_64-pc-windows-msvc.tar.gz");
        check(&NODE, ("linux", "aarch64"), "linux-arm64.tar.gz");
        check(&NODE, ("freebsd", "x86_64"), "none");
    }
}
