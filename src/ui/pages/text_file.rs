//! Reads a file that the user chose as text, in whichever encoding it was saved.

use super::class::CLASS_SLOT;
use crate::ui::browser::chunks::Chunk;
use js_sys::Uint8Array;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

/// The text, and the name of its encoding if that had to be guessed.
pub async fn text_of(file: &File) -> Option<(String, Option<&'static str>)> {
    let bytes = Uint8Array::new(&JsFuture::from(file.array_buffer()).await.ok()?).to_vec();
    if let Some(text) = str::from_utf8(&bytes).ok().filter(|_| !bytes.contains(&0)) {
        return Some((text.to_owned(), None));
    }
    // The tables of other encodings are large, and the grader has them.
    Chunk::Class.fetch().await.ok()?;
    (CLASS_SLOT.get()?.decode)(&bytes).map(|(text, guess)| (text.into_owned(), guess))
}
