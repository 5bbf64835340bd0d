//! Stands in for `wasm-bindgen` where its release cannot be downloaded. It takes only the options that xtask gives.

use std::env;
use std::process::ExitCode;

use wasm_bindgen_cli_support::Bindgen;

fn main() -> ExitCode {
    match run(env::args().skip(1)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(problem) => {
            eprintln!("error: {problem}");
            ExitCode::FAILURE
        }
    }
}

fn run(mut arguments: impl Iterator<Item = String>) -> Result<(), String> {
    let (mut bindgen, mut folder) = (Bindgen::new(), None);
    // The library's default differs from that of the command line.
    bindgen.omit_default_module_path(false);
    while let Some(argument) = arguments.next() {
        let mut value = || arguments.next().ok_or_else(|| format!("`{argument}` needs a value"));
        match argument.as_str() {
            "--version" => {
                println!("wasm-bindgen {}", env!("CARGO_PKG_VERSION"));
                return Ok(());
            }
            "--target" if value()? == "web" => _ = bindgen.web(true).map_err(|error| error.to_string())?,
            "--no-typescript" => _ = bindgen.typescript(false),
            "--keep-lld-exports" => _ = bindgen.keep_lld_exports(true),
            "--out-name" => _ = bindgen.out_name(&value()?),
            "--out-dir" => folder = Some(value()?),
            option if option.starts_with('-') => return Err(format!("this needs the whole wasm-bindgen: `{option}`")),
            input => _ = bindgen.input_path(input),
        }
    }
    bindgen.generate(folder.ok_or("`--out-dir` is missing")?).map_err(|error| format!("{error:#}"))
}
