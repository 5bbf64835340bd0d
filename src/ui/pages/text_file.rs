//! Reads a file that the user chose as text, in whichever encoding it was saved.

use super::class::CLASS_SLOT;
use crate::homework::text::Decoded;
use crate::ui::browser::chunks::Chunk;
use js_sys::Uint8Array;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

/// The text, and the name of its encoding if that had to be guessed.
pub async fn text_of(file: &File) -> Option<(String, Option<&'static str>)> {
    read(file, |decoded| (decoded.text.to_string(), decoded.guess())).await
}

/// See [`Decoded::without_guess`].
pub async fn text_without_guess(file: &File) -> Option<String> {
    read(file, |decoded| decoded.without_guess().into_owned()).await
}

async fn read<T>(file: &File, take: fn(Decoded) -> T) -> Option<T> {
    let bytes = Uint8Array::new(&JsFuture::from(file.array_buffer()).await.ok()?).to_vec();
    let decoded = match str::from_utf8(&bytes) {
        Ok(text) => Decoded::of_utf8(text),
        Err(_) => {
            // The tables of other encodings are large, and the grader has them.
            Chunk::Class.fetch().await.ok()?;
            (CLASS_SLOT.get()?.decode)(&bytes)
        }
    };
    decoded.unless_binary().map(take)
}
