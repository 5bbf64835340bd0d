//! Saved mails and mailboxes: the author, the text and the attachments.
//!
//! The author is not always in `From:`. A mailing list may replace the sender, and a text may quote other mails, as when a
//! colleague forwards them or saves several into one file. Work is then credited to the author named above it.

use super::links::links;
use super::markup::{is_markup, shown};
use crate::hand_in::who::{Basis, Who};
use crate::text::format_of;
use mailparse::body::Body;
use mailparse::{MailHeaderMap, ParsedMail, SingleInfo, addrparse, parse_mail};

/// Fields that programs write into a mail's header, and that a quotation of one leaves out.
const TRANSPORT_FIELDS: [&str; 4] = ["MIME-Version:", "Content-Type:", "Received:", "Return-Path:"];
/// How mail programs mark a forwarded mail, in lower case, and how they name the author of a quoted one.
const FORWARD_PREFIXES: [&str; 6] = ["fw:", "fwd:", "wg:", "tr:", "rv:", "转发"];
const FORWARD_BANNERS: [&str; 3] = ["forwarded message", "weitergeleitete nachricht", "转发的邮件"];
const FROM_FIELDS: [&str; 4] = ["From", "Von", "De", "发件人"];
/// How many lines of a header are searched for a field.
const HEADER_LINES_MAX: usize = 1_000;
/// A larger picture among a mail's text is more likely a screenshot than a logo.
const LOGO_BYTES_MAX: usize = 64 << 10;

/// A part of a mail.
pub enum Part {
    Text(String),
    /// Text that was forwarded, with its author.
    Quoted(Who, String),
    /// An attachment, with its name.
    File(String, Vec<u8>),
    /// The name of a part that cannot be decoded.
    Damaged(String),
    /// The name of a logo or a digital signature.
    Signature(String),
}

/// The sender and the parts; `None` if these bytes are no mail.
pub fn read(bytes: &[u8]) -> Option<(Option<Who>, Vec<Part>)> {
    let bytes = trim_bom_and_space(bytes);
    is_field(bytes).then_some(())?;
    let mail = parse_mail(bytes).ok()?;
    let from = mail.headers.get_first_value("From")?;
    let mut parts = Vec::new();
    collect(&mail, &mut parts);
    let sender = author_behind_list(&mail, &from).map_or_else(|| author(&from), who);
    let is_forward = split_quoted(&mail, sender.as_ref(), &mut parts);
    // The files of one forwarded mail are its author's, unless the sender hands in something too.
    let mut authors = parts.iter().filter_map(|part| if let Part::Quoted(who, _) = part { Some(who) } else { None });
    let has_own = parts.iter().any(|part| matches!(part, Part::Text(text) if !links(text).is_empty()));
    let forwarded = authors.next().filter(|_| is_forward && authors.next().is_none() && !has_own).cloned();
    parts.extend(header_text(&mail, &parts));
    Some((forwarded.or(sender), parts))
}

/// The subject or the header, if it has a link that the text lacks. A note that begins "From: Ada" looks like a header.
fn header_text(mail: &ParsedMail<'_>, parts: &[Part]) -> Option<Part> {
    let is_in_text = |link: &str| {
        parts.iter().any(|part| matches!(part, Part::Text(text) | Part::Quoted(_, text) if text.contains(link)))
    };
    let header = String::from_utf8_lossy(mail.get_headers().get_raw_bytes()).into_owned();
    let mut texts = [header].into_iter().chain(mail.headers.get_first_value("Subject"));
    texts.find(|text| links(text).iter().any(|it| it.is_whole && !is_in_text(it.link))).map(Part::Text)
}

fn who(address: SingleInfo) -> Option<Who> {
    Who::new(&address.display_name.unwrap_or_default(), &[address.addr], Basis::Sender)
}

/// The mails of a mailbox in the format mbox; `None` if these bytes are none.
pub fn mailbox(bytes: &[u8]) -> Option<Vec<&[u8]>> {
    let bytes = trim_bom_and_space(bytes);
    is_from_line(bytes).then_some(())?;
    let (mut starts, mut at) = (Vec::new(), 0);
    while let Some(line) = lines(&bytes[at..]).next() {
        let start = at;
        at += line.len();
        if !is_from_line(line) {
            continue;
        }
        // Thunderbird's exports may repeat the line, quoted.
        let is_repeat = |next: &&[u8]| {
            let quotes = next.iter().take_while(|it| **it == b'>').count();
            quotes > 0 && is_from_line(&next[quotes..]) || next.trim_ascii().is_empty()
        };
        at += lines(&bytes[at..]).take_while(is_repeat).map(<[u8]>::len).sum::<usize>();
        // A body line may begin with "From" too, and a real separator may lack its time, so check that a header
        // follows.
        let has_time = line.windows(3).any(|it| matches!(it, [b'0'..=b'9', b':', b'0'..=b'9']));
        let head = trim_bom_and_space(&bytes[at..]);
        let is_separator = has_time || line.trim_ascii() == b"From";
        let is_header = has_field(head, &TRANSPORT_FIELDS) || has_field(head, &["Subject:"]);
        if has_field(head, &["From:"]) || is_separator && is_header {
            starts.push((start, at));
        }
    }
    // What stands before the first mail is read too.
    if starts.first().is_some_and(|first| first.0 > 0) {
        starts.insert(0, (0, 0));
    }
    let ends = starts.iter().skip(1).map(|it| it.0).chain([bytes.len()]);
    (!starts.is_empty()).then(|| starts.iter().zip(ends).map(|(start, end)| &bytes[start.1..end]).collect())
}

/// Without a byte order mark and empty lines at the start.
fn trim_bom_and_space(bytes: &[u8]) -> &[u8] {
    bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes).trim_ascii_start()
}

fn lines(bytes: &[u8]) -> impl Iterator<Item = &[u8]> {
    bytes.split_inclusive(|byte| *byte == b'\n')
}

fn is_from_line(line: &[u8]) -> bool {
    matches!(line.strip_prefix(b"From"), Some([b' ' | b'\r' | b'\n', ..]))
}

/// Whether bytes begin with a header that has one of these fields.
fn has_field(bytes: &[u8], names: &[&str]) -> bool {
    let is_named = |line: &[u8]| {
        let is_match = |name: &&str| line.get(..name.len()).is_some_and(|it| it.eq_ignore_ascii_case(name.as_bytes()));
        names.iter().any(is_match)
    };
    let header = lines(bytes).take_while(|line| !line.trim_ascii().is_empty() && !is_from_line(line));
    is_field(bytes) && header.take(HEADER_LINES_MAX).any(is_named)
}

/// Whether bytes begin with a field of a mail's header.
fn is_field(bytes: &[u8]) -> bool {
    let end = bytes.iter().position(|it| !it.is_ascii_alphanumeric() && *it != b'-');
    end.is_some_and(|end| end > 0 && bytes[end] == b':')
}

fn address(text: &str) -> Option<SingleInfo> {
    addrparse(text).ok()?.extract_single_info()
}

/// The author in the value of `From:`. What is no address, as Outlook writes it, is taken for a name.
fn author(from: &str) -> Option<Who> {
    address(from).map_or_else(|| Who::new(from, &[""; 0], Basis::Sender), who)
}

/// The author of a mail that a mailing list sent under its own address.
fn author_behind_list(mail: &ParsedMail<'_>, from: &str) -> Option<SingleInfo> {
    let field = |name| mail.headers.get_first_value(name);
    let is_list = from.contains(" via ") || field("List-Id").is_some() || field("List-Post").is_some();
    let list = [field("To"), field("List-Post")].into_iter().flatten().collect::<String>();
    let is_author = |it: &SingleInfo| !list.contains(&it.addr) && !from.contains(&it.addr);
    let is_own = address(from).is_some_and(|it| !list.contains(&it.addr)) && !from.contains(" via ");
    let mut named =
        ["X-Original-From", "Reply-To", "X-Original-Sender"].into_iter().filter_map(|name| address(&field(name)?));
    named.find(is_author).filter(|_| is_list && !is_own)
}

/// Splits the text of a mail at each quoted `From:` line, except those that name the recipient. Returns whether the mail
/// says that it forwards them.
fn split_quoted(mail: &ParsedMail<'_>, sender: Option<&Who>, parts: &mut Vec<Part>) -> bool {
    let Some(Part::Text(text)) = parts.first() else { return false };
    let text = if is_markup(text) { shown(text) } else { text.clone() };
    let field = |name| mail.headers.get_first_value(name).unwrap_or_default();
    // A gateway may have put "[EXT]" first.
    let has_prefix = |rest: &str| FORWARD_PREFIXES.iter().any(|mark| rest.trim_start().starts_with(mark));
    let is_forward = field("Subject").to_lowercase().split(']').any(has_prefix)
        || FORWARD_BANNERS.iter().any(|words| text.to_lowercase().contains(words));
    // A reply quotes the teacher after `>`, and the student's answer may follow that.
    let before_field = if is_forward { &['>', ' ', '*', '\u{feff}', '\u{c}'][..] } else { &['\u{feff}', '\u{c}'] };
    let to = field("To");
    let quoted_author = |line: &str, next: &str| {
        let (key, value) = line.trim_start_matches(before_field).split_once([':', '：'])?;
        let is_in_header = next.split_once([':', '：']).is_some() && links(next).is_empty();
        let value = value.trim_start_matches('*').replace("[mailto:", "<").replace(']', ">");
        let is_from = FROM_FIELDS.contains(&key.trim()) && (is_in_header || is_forward && value.contains('@'));
        let mut author = is_from.then(|| author(&value))??;
        let is_recipient = match author.ids.first() {
            Some(address) => to.to_lowercase().contains(address) || to.trim() == author.name,
            None => to.split(['<', ';']).any(|name| name.trim().trim_matches('"') == author.name),
        };
        // A student may forward the sheet with a solution attached. A roster then has the sender, and not the author.
        if let Some(sender) = sender.filter(|_| author.has_id()) {
            author.ids.extend_from_slice(&sender.ids);
        }
        (!is_recipient).then_some(author)
    };
    let mut split = vec![Part::Text(String::new())];
    for (line, next) in text.lines().zip(text.lines().skip(1).chain([""])) {
        match (quoted_author(line, next), split.last_mut()) {
            (Some(author), _) => split.push(Part::Quoted(author, String::new())),
            (None, Some(Part::Text(text) | Part::Quoted(_, text))) => text.extend([line, "\n"]),
            (None, _) => {}
        }
    }
    parts.splice(..1, split);
    is_forward
}

/// A part's content. `None` if it is not in its encoding, or if that is unknown and the part is no text.
fn decoded(mail: &ParsedMail<'_>, is_text: bool) -> Option<Vec<u8>> {
    // `mailparse` takes the field for "7bit" if it has as much as a space beside the name.
    let field = mail.headers.get_first_value("Content-Transfer-Encoding").unwrap_or_default().to_lowercase();
    let encoding = ["base64", "quoted-printable"].into_iter().find(|name| field.contains(name));
    let is_plain = is_text || field.trim().is_empty() || field.contains("bit") || field.contains("binary");
    let raw = match mail.get_body_encoded() {
        Body::Base64(body) | Body::QuotedPrintable(body) => body.get_raw(),
        Body::SevenBit(body) | Body::EightBit(body) => body.get_raw(),
        Body::Binary(body) => body.get_raw(),
    };
    match Body::new(raw, &mail.ctype, &encoding.map(str::to_owned)) {
        Body::Base64(body) | Body::QuotedPrintable(body) => body.get_decoded().ok(),
        _ => is_plain.then(|| raw.to_vec()),
    }
}

/// A text that names no character set is UTF-8 if it can be.
fn text_of(mail: &ParsedMail<'_>, bytes: &[u8]) -> Option<String> {
    let Body::SevenBit(text) = Body::new(bytes, &mail.ctype, &None) else { return None };
    let unnamed = str::from_utf8(bytes).ok().filter(|_| !mail.ctype.params.contains_key("charset"));
    unnamed.map(str::to_owned).or_else(|| text.get_as_string().ok())
}

/// Whether a part is a digital signature, or a small picture that stands within the `earlier` text or is called a logo.
fn is_of_signature(mail: &ParsedMail<'_>, name: &str, bytes: &[u8], earlier: &[Part]) -> bool {
    let (kind, field) = (&*mail.ctype.mimetype, |name| mail.headers.get_first_value(name).unwrap_or_default());
    let source = format!("cid:{}", field("Content-ID").trim_matches(['<', '>', ' ']));
    let is_shown =
        source != "cid:" && earlier.iter().any(|it| matches!(it, Part::Text(text) if text.contains(&source)));
    let is_inline = field("Content-Disposition").to_lowercase().starts_with("inline");
    let is_picture = kind.starts_with("image/") || matches!(format_of(bytes), Some("png" | "jpg" | "gif"));
    let is_logo =
        is_picture && bytes.len() <= LOGO_BYTES_MAX && (is_shown || is_inline || name.to_lowercase().contains("logo"));
    is_logo || kind.ends_with("-signature")
}

fn collect(mail: &ParsedMail<'_>, parts: &mut Vec<Part>) {
    let kind = &*mail.ctype.mimetype;
    for (at, part) in mail.subparts.iter().enumerate() {
        let first = parts.len();
        collect(part, parts);
        // The last alternative is the richest text, usually HTML, which keeps the targets of hyperlinks.
        if kind == "multipart/alternative" && at + 1 < mail.subparts.len() {
            parts.extract_if(first.., |part| matches!(part, Part::Text(_))).for_each(drop);
        }
    }
    if let Some(boundary) = mail.ctype.params.get("boundary").filter(|_| !mail.subparts.is_empty()) {
        // Without its closing line the mail is cut off, and so may its last attachment be.
        let end = format!("--{boundary}--");
        let is_whole = lines(mail.raw_bytes).any(|line| line.starts_with(end.as_bytes()));
        if let Some(Part::File(name, _)) = parts.pop_if(|last| !is_whole && matches!(last, Part::File(..))) {
            parts.push(Part::Damaged(name));
        }
        return;
    }
    let name = mail.get_content_disposition().params.remove("filename");
    let name = name.or_else(|| mail.ctype.params.get("name").cloned());
    let is_text = name.is_none() && kind.starts_with("text/");
    let name = name.unwrap_or_else(|| kind.replace('/', "."));
    parts.push(match decoded(mail, is_text).filter(|_| !kind.starts_with("multipart/")) {
        None => Part::Damaged(name),
        Some(bytes) if is_text => text_of(mail, &bytes).map_or(Part::Damaged(name), Part::Text),
        Some(bytes) if is_of_signature(mail, &name, &bytes, parts) => Part::Signature(name),
        Some(bytes) => Part::File(name, bytes),
    });
}
