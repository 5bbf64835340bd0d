//! Minifies the page's scripts, and shortens the names by which the wasm imports its functions.
//!
//! wasm-bindgen gives each import a long name with sixteen random digits, in both files. Those compress badly, and a
//! first visit waits for both files.

use std::fs;
use std::path::Path;

use crate::policy::integrity;
use crate::tree::Tree;
use crate::wasm;

/// Writes `{stem}.js` and `{stem}_bg.wasm` into `dist`, and returns the name and hash of each. `import_module` is the
/// module name under which the wasm imports the script.
pub fn put(
    tree: &Tree,
    (script, wasm, import_module): (&Path, &Path, &str),
    dist: &Path,
    stem: &str,
) -> Result<Vec<(String, String)>, String> {
    let minified = minify(tree, script, &["--module"])?;
    let bytes = fs::read(wasm).map_err(|error| format!("{}: {error}", wasm.display()))?;
    let (bytes, names) = wasm::shortened(&wasm::without_null_segments(&bytes)?, import_module)?;
    let script = renamed(&minified, &names);
    let script = String::from_utf8_lossy(&script).replace("{integrity}", &integrity(&bytes));
    let mut hashes = Vec::new();
    for (suffix, bytes) in [(".js", script.into_bytes()), ("_bg.wasm", bytes)] {
        hashes.push((format!("{stem}{suffix}"), integrity(&bytes)));
        let path = dist.join(format!("{stem}{suffix}"));
        fs::write(&path, bytes).map_err(|error| format!("{}: {error}", path.display()))?;
    }
    Ok(hashes)
}

/// Minifies a page's inline scripts, and joins those that follow each other, since each needs a hash in the policy.
pub fn minify_inline(tree: &Tree, html: &str) -> Result<String, String> {
    let file = tree.compiled("inline.js");
    let mut parts = html.split("<script>");
    let mut page = parts.next().unwrap_or_default().to_owned();
    let mut joined = String::new();
    for part in parts {
        let (code, rest) = part.split_once("</script>").ok_or("a <script> of the page does not end")?;
        joined += code;
        if rest == "\n" {
            joined += "\n;";
            continue;
        }
        fs::write(&file, std::mem::take(&mut joined)).map_err(|error| format!("{}: {error}", file.display()))?;
        page += &format!("<script>{}</script>{rest}", String::from_utf8_lossy(&minify(tree, &file, &[])?).trim_end());
    }
    Ok(page)
}

fn minify(tree: &Tree, script: &Path, options: &[&str]) -> Result<Vec<u8>, String> {
    let mut terser = tree.npm_tool("terser/bin/terser");
    terser.arg(script).args(options).args(["--mangle", "--compress", "passes=3"]);
    let output = terser.output().map_err(|error| format!("terser could not be run: {error}"))?;
    if !output.status.success() {
        let message = String::from_utf8_lossy(&output.stderr);
        return Err(format!("terser could not shorten {}: {message}", script.display()));
    }
    Ok(output.stdout)
}

/// Replaces each identifier that is in `names` with the short name for its index.
fn renamed(script: &[u8], names: &[Vec<u8>]) -> Vec<u8> {
    let mut out = Vec::with_capacity(script.len());
    for token in script.chunk_by(|a, b| is_identifier_byte(*a) == is_identifier_byte(*b)) {
        match names.iter().position(|name| name == token) {
            Some(index) => out.extend(wasm::short(index).bytes()),
            None => out.extend(token),
        }
    }
    out
}

fn is_identifier_byte(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || byte == b'_' || byte == b'$'
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_script_gives_by_short_names() {
        let names = [b"__wbg_add_cf82".to_vec(), b"__wbg_key_423d".to_vec()];
        let script = b"{__wbg_add_cf82:f,__wbg_key_423d:g,x__wbg_key_423d:h,\"a\":W.__wbg_add_cf82}";
        let shorter = String::from_utf8(renamed(script, &names)).unwrap();
        assert_eq!(shorter, "{a:f,b:g,x__wbg_key_423d:h,\"a\":W.a}");
    }
}
