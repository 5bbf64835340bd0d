//! Links in the forms that people share, and error messages for links that cannot be played.

use crate::session::api::limits::LinkError;
use engine::i18n::{Lang, say};
use engine::sim::ENGINE_VERSION;

/// The value of `run=` in a page address, or else the text itself.
pub fn link_value(link: &str) -> &str {
    let value = link.rsplit_once("run=").map_or(link, |(_, value)| value);
    value.split(['&', '#']).next().unwrap_or(value).trim()
}

/// Why a link cannot be played; `lesson` is the lesson it was opened in.
pub fn link_words(error: &LinkError, lesson: Option<&str>, lang: Lang) -> String {
    match error {
        LinkError::TooLong => say!(
            lang,
            "the link is too long to be one; copy it again from the page",
            "这个链接太长，不可能是分享链接；请从网页上重新复制"
        ),
        LinkError::Damaged => say!(
            lang,
            "the link is damaged: characters are missing or changed; copy the whole link again",
            "链接已损坏：有字符缺失或被改动；请重新复制完整的链接"
        ),
        LinkError::OtherVersion(version) => say!(
            lang,
            "the link is of engine {version}, and this is engine {ENGINE_VERSION}: it would not \
             replay the same; open it with the netsplit that made it",
            "这个链接由引擎版本 {version} 生成，当前是版本 {ENGINE_VERSION}，重放结果可能不同；\
             请用生成它的那个 netsplit 打开"
        ),
        LinkError::OtherLesson(of) => {
            let id = lesson.unwrap_or_default();
            say!(
                lang,
                "the link is of lesson `{of}`, not `{id}`; write `netsplit run {of} --link ...`",
                "这个链接属于 `{of}` 这一课，不是 `{id}`；请用 `netsplit run {of} --link ...`"
            )
        }
        LinkError::Refused => match lesson {
            Some(id) => say!(
                lang,
                "the link holds something that `{id}` does not take; copy it again from the page",
                "链接中有 `{id}` 不接受的内容；请从网页上重新复制"
            ),
            None => say!(
                lang,
                "the link holds something that its lesson does not take; copy it again from the page",
                "链接中有该课不接受的内容；请从网页上重新复制"
            ),
        },
    }
}
