//! What Ruff's parser needs of `unicode-normalization`, without the tables. It only normalises names, and the
//! interpreter reads a name as it is written.

use std::str::Chars;

/// The one form that the parser asks for.
pub trait UnicodeNormalization {
    /// The characters as they are.
    fn nfkc(&self) -> Chars<'_>;
}

impl UnicodeNormalization for str {
    fn nfkc(&self) -> Chars<'_> {
        self.chars()
    }
}
