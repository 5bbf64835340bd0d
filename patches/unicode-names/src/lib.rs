//! What Ruff's parser needs of `unicode_names2`, without the names: `"\N{…}"` in a program is a syntax error.

/// No name is known.
pub fn character(_name: &str) -> Option<char> {
    None
}
