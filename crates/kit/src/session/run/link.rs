//! Links: a run as text that can be sent to a friend.
//!
//! The text is the engine version in decimal, a dot, and the base64url encoding of a four-byte checksum and a
//! deflated postcard of [`Shared`]. The version is in plain text, so that another engine's link can be distinguished
//! from a damaged one. Every earlier version is read: it lacks the parameter that selects a corrected protocol.
//!
//! A link carries its whole branch and a moment within it, so that a friend can play the run from its start. All of it is
//! checked on the way in, sizes before contents. The sharer's comment is no part of it: see `ui::said`.

use super::link_format::remove_marks;
use super::queries::{QUERIES, Queries};
use crate::chunk::Missing;
use crate::session::api::limits::LinkError;
use crate::session::lesson::params::Params;
use crate::session::script::Script;
use base64ct::{Base64UrlUnpadded, Encoding};
use engine::i18n::Lang;
use engine::internal::words::{Speaker, Told, tell};
use engine::sim::{ENGINE_VERSION, Micros};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use serde::{Deserialize, Serialize};
use xxhash_rust::xxh64::xxh64;

/// The maximum link length, in characters: as much as common chat programs and learning platforms accept.
pub const LINK_CHARS_MAX: usize = 16_000;
/// The most that a link may unpack to.
const UNPACKED_BYTES_MAX: usize = 256 * 1024;
const CHECKSUM_BYTES: usize = 4;
/// The name of the lesson that a link is of.
pub fn lesson_of(link: &str) -> Result<String, LinkError> {
    Shared::decode(link).map(|shared| shared.lesson)
}

/// The acts of a link up to its shared moment, without running it.
pub fn script_of(link: &str) -> Result<Script, LinkError> {
    Shared::decode(link).map(|shared| shared.script.before(shared.step))
}

/// The run that a link refers to, and the position within it.
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs)]
pub struct Origin {
    /// Its parameters.
    pub params: Params,
    pub seed: u64,
    /// The time that is shown.
    pub now: Micros,
    /// How far it is known.
    pub known_until: Micros,
}

impl Origin {
    /// The origin of a link.
    pub fn of(link: &str) -> Result<Self, LinkError> {
        let Shared { mut params, seed, now, known_until, .. } = Shared::decode(link)?;
        remove_marks(&mut params);
        Ok(Self { params, seed, now, known_until })
    }

    /// Whether a run with one origin can be a branch of a run with the other.
    pub fn is_same_run(&self, other: &Self) -> bool {
        (&self.params, self.seed) == (&other.params, other.seed)
    }
}

/// The contents of a link. [`super::link_format::LinkFormat`] reads and writes the marks among its parameters.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct Shared {
    pub lesson: String,
    /// Its parameters.
    pub params: Params,
    pub seed: u64,
    /// The acts performed.
    pub script: Script,
    /// The moment that was shared: after this many steps ...
    pub step: u32,
    /// ... at this time.
    pub now: Micros,
    /// How far the run was known: the friend's timeline is as long as the sender's.
    pub steps_known: u32,
    /// The time that goes with it.
    pub known_until: Micros,
}

/// The codec that writes and reads links and describes records. The page fetches it when the reader interacts: the
/// initial view does not need it, and it is a third of the size of a lesson.
struct Codec {
    encode: fn(&Shared, &[u8]) -> Result<String, LinkError>,
    decode: fn(&str) -> Result<Shared, LinkError>,
    tell: fn(&Told, &dyn Speaker, Lang) -> String,
    queries: Queries,
}

static CODEC: Codec = Codec { encode: Shared::to_link, decode: Shared::from_link, tell, queries: QUERIES };

crate::chunk! {
    links;
    /// The codec.
    fn fetch_codec() -> &'static Codec { &CODEC }
}

/// The codec, once loaded.
#[cfg(feature = "split")]
mod loaded {
    use super::Codec;
    use std::cell::Cell;

    thread_local! {
        static CODEC: Cell<Option<&'static Codec>> = const { Cell::new(None) };
    }

    pub fn set(codec: &'static Codec) {
        CODEC.set(Some(codec));
    }

    pub fn get() -> Option<&'static Codec> {
        CODEC.get()
    }
}

/// In a build without chunks, the codec is always loaded.
#[cfg(not(feature = "split"))]
mod loaded {
    use super::{CODEC, Codec};

    pub const fn set(_: &'static Codec) {}

    pub const fn get() -> Option<&'static Codec> {
        Some(&CODEC)
    }
}

/// Fetches the link codec. Without it, links can be neither created nor opened.
pub async fn fetch_links() -> Result<(), Missing> {
    if loaded::get().is_none() {
        loaded::set(fetch_codec().await?);
    }
    Ok(())
}

/// Whether links can be written and read.
pub fn has_links() -> bool {
    loaded::get().is_some()
}

/// A description of a record; empty until the page has fetched the codec.
pub(super) fn in_words(told: &Told, speaker: &dyn Speaker, lang: Lang) -> String {
    loaded::get().map_or_else(String::new, |codec| (codec.tell)(told, speaker, lang))
}

/// `None` until the page has fetched the codec.
pub(super) fn queries() -> Option<&'static Queries> {
    loaded::get().map(|codec| &codec.queries)
}

impl Shared {
    /// The run as text.
    pub fn encode(&self) -> Result<String, LinkError> {
        self.encode_with(&[])
    }

    pub(super) fn encode_with(&self, appendix: &[u8]) -> Result<String, LinkError> {
        loaded::get().map_or(Err(LinkError::Refused), |codec| (codec.encode)(self, appendix))
    }

    /// Decodes a run from the text of a link.
    pub fn decode(text: &str) -> Result<Self, LinkError> {
        loaded::get().map_or(Err(LinkError::Refused), |codec| (codec.decode)(text))
    }

    fn to_link(&self, appendix: &[u8]) -> Result<String, LinkError> {
        let mut plain = postcard::to_vec(self).map_err(|_| LinkError::TooLong)?;
        plain.extend_from_slice(appendix);
        if plain.len() > UNPACKED_BYTES_MAX {
            return Err(LinkError::TooLong);
        }
        let text = seal_link(&plain);
        if text.len() > LINK_CHARS_MAX { Err(LinkError::TooLong) } else { Ok(text) }
    }

    fn from_link(text: &str) -> Result<Self, LinkError> {
        match Self::read_with_appendix(text)? {
            (shared, appendix) if appendix.is_empty() => Ok(shared),
            _ => Err(LinkError::Refused),
        }
    }

    fn read_with_appendix(text: &str) -> Result<(Self, Vec<u8>), LinkError> {
        let plain = unseal_link(text)?;
        match postcard::take_from_bytes::<Self>(&plain) {
            Ok((shared, appendix)) if shared.script.is_sound() => Ok((shared, appendix.to_vec())),
            Ok(_) => Err(LinkError::Refused),
            Err(_) => Err(LinkError::Damaged),
        }
    }
}

/// Splits a link into a plain link to its run, and the extra bytes after the run: see [`crate::session::Supplied`].
pub fn split_link(link: &str) -> Result<(String, Vec<u8>), LinkError> {
    let (shared, appendix) = Shared::read_with_appendix(link)?;
    Ok((shared.to_link(&[])?, appendix))
}

/// Packs the postcard of a [`Shared`] into the text of a link, which [`Shared::decode`] unpacks before examining the
/// contents.
pub fn seal_link(plain: &[u8]) -> String {
    let packed = compress_to_vec(plain, 9);
    let mut bytes = checksum(&packed).to_vec();
    bytes.extend_from_slice(&packed);
    format!("{ENGINE_VERSION}.{}", Base64UrlUnpadded::encode_string(&bytes))
}

/// The inverse of [`seal_link`].
pub fn unseal_link(text: &str) -> Result<Vec<u8>, LinkError> {
    let text = text.trim();
    if text.len() > LINK_CHARS_MAX {
        return Err(LinkError::TooLong);
    }
    let (version, body) = text.split_once('.').ok_or(LinkError::Damaged)?;
    let version: u32 = version.parse().map_err(|_| LinkError::Damaged)?;
    // A chat may have taken the sentence's punctuation into the link. The checksum tells whether the rest is whole.
    let is_not_base64 = |letter: char| !letter.is_ascii_alphanumeric() && !"-_".contains(letter);
    let body = body.split(is_not_base64).next().unwrap_or(body);
    let bytes = Base64UrlUnpadded::decode_vec(body).map_err(|_| LinkError::Damaged)?;
    let (sum, packed) = bytes.split_at_checked(CHECKSUM_BYTES).ok_or(LinkError::Damaged)?;
    if sum != checksum(packed) {
        return Err(LinkError::Damaged);
    }
    if !(1..=ENGINE_VERSION).contains(&version) {
        return Err(LinkError::OtherVersion(version));
    }
    decompress_to_vec_with_limit(packed, UNPACKED_BYTES_MAX).map_err(|_| LinkError::Damaged)
}

fn checksum(packed: &[u8]) -> [u8; CHECKSUM_BYTES] {
    let [a, b, c, d, ..] = xxh64(packed, 0).to_le_bytes();
    [a, b, c, d]
}
