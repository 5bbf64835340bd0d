//! Adds the functions of the `.wat` files to the module. One named `new_X` takes the place of MicroPython's `X`.

use crate::Done;
use crate::symbols::{ADDRESSES, FREE_AT, FREE_BYTES, FUNCTIONS};
use walrus::{FunctionId, Module};

const ADDED: [&str; 4] =
    [include_str!("dicts.wat"), include_str!("hooks.wat"), include_str!("strings.wat"), include_str!("twister.wat")];

/// Patches MicroPython's module in WebAssembly's text format, where its functions have only numbers.
///
/// The functions in `FUNCTIONS` get their names, so that the added code can call them. Calls and table entries (`elem`)
/// of a replaced function are redirected to its `new_X`. Then the added code is appended, with a data segment that
/// zeroes the memory for its variables.
pub fn extended(published: &[u8]) -> Done<Vec<u8>> {
    let insert_address =
        |code: String, (name, address): &(&str, usize)| code.replace(&format!("@{name})"), &format!("{address})"));
    let added = ADDRESSES.iter().fold(ADDED.concat(), insert_address);
    let symbol = |number: &str| FUNCTIONS.iter().find(|it| number.parse() == Ok(it.1));
    let call_target = |number: &str| match symbol(number) {
        Some((name, _)) if added.contains(&format!("(func $new_{name} ")) => format!("$new_{name}"),
        _ => number.to_owned(),
    };
    let mut text = String::new();
    for line in wasmprinter::print_bytes(published)?.lines().map(str::trim) {
        if let Some(number) = line.strip_prefix("call ") {
            text += &format!("call {}", call_target(number));
        } else if let Some((number, rest)) = line.strip_prefix("(func (;").and_then(|it| it.split_once(";)"))
            && let Some((name, _)) = symbol(number)
        {
            text += &format!("(func ${name}{rest}");
        } else if let Some((head, numbers)) = line.split_once(" func ").filter(|_| line.starts_with("(elem")) {
            let numbers: Vec<_> = numbers.trim_end_matches(')').split(' ').map(call_target).collect();
            text += &format!("{head} func {})", numbers.join(" "));
        } else {
            text += line;
        }
        text.push('\n');
    }
    let unclosed_module = text.trim_end().strip_suffix(')').ok_or("no module")?;
    let zeros = "\\00".repeat(FREE_BYTES);
    Ok(wat::parse_str(format!("{unclosed_module}{added}(data (i32.const {FREE_AT}) \"{zeros}\"))"))?)
}

/// Whether a function comes from the `.wat` files.
pub fn is_added(module: &Module, id: FunctionId) -> bool {
    let name = module.funcs.get(id).name.as_deref();
    name.is_some_and(|name| ADDED.iter().any(|it| it.contains(&format!("(func ${name} "))))
}

/// For `new_X`, the function `X` that it replaces. Any other function is returned as it is.
pub fn original(module: &Module, id: FunctionId) -> FunctionId {
    let name = module.funcs.get(id).name.as_deref();
    let replaced = name.and_then(|name| module.funcs.by_name(name.strip_prefix("new_")?));
    replaced.unwrap_or(id)
}
