//! The link to a run as a QR code, for the phones of an audience.

use super::share::Shared;
use crate::strings::Strings;
use crate::strings::values;
use crate::ui::browser::classroom_url;
use crate::ui::browser::sheet::Sheet;
use crate::ui::widgets::dialog::Dialog;
use core::fmt::Write as _;
use qrcodegen::{QrCode, QrCodeEcc, QrSegment, Version};
use yew::prelude::*;

/// The largest code that a phone can read from the last row: 109 squares wide, for addresses of 1,091 letters.
const VERSION_MAX: u8 = 23;

/// The white border that scanners need, in squares.
const MARGIN: i32 = 4;

/// The QR code, filling the screen. The key that opened it also closes it, as do the keys of a clicker.
pub fn code_dialog(strings: &Strings, shared: &Shared, on_close: &Callback<()>) -> Html {
    let more = strings.more();
    let close = on_close.clone();
    let on_key = move |event: KeyboardEvent| {
        let key = crate::ui::browser::keyboard::key_name(&event);
        if matches!(&*key, "q" | "PageDown" | "PageUp") || key.starts_with("Arrow") {
            event.prevent_default();
            close.emit(());
        }
    };
    let content = match &shared.address {
        Err(error) => problem(values::link_error(strings, error).into()),
        Ok(address) if classroom_url::is_out_of_reach(address) => classroom_url::note(strings, address),
        Ok(address) => match code(&classroom_url::for_others(address)) {
            Some(code) => html! { <>{ to_svg(&code, more.qr_name) }<p>{ more.qr_note }</p></> },
            None => problem(more.qr_too_long.into()),
        },
    };
    html! {
        <div class="code" onkeydown={on_key}>
            <Sheet css={include_str!("../../../static/qr-code.css")} />
            <Dialog title={more.qr_title} {on_close}>{ content }</Dialog>
        </div>
    }
}

fn problem(words: AttrValue) -> Html {
    html! { <p class="notice notice--bad">{ words }</p> }
}

/// Encodes an address, or returns `None` if the code would be too large.
fn code(address: &str) -> Option<QrCode> {
    let segments = QrSegment::make_segments(address);
    let (ecc, min, max) = (QrCodeEcc::Low, Version::MIN, Version::new(VERSION_MAX));
    QrCode::encode_segments_advanced(&segments, ecc, min, max, None, true).ok()
}

/// Draws the code as one path, with a rectangle for each horizontal run of dark squares. It is black on white in every
/// theme, since many scanners read nothing else.
fn to_svg(code: &QrCode, name: &'static str) -> Html {
    let size = code.size();
    let mut d = String::new();
    for y in 0..size {
        let mut x = 0;
        while x < size {
            let dark = (x..size).take_while(|x| code.get_module(*x, y)).count() as i32;
            if dark > 0 {
                // Writing to a `String` cannot fail.
                let _ = write!(d, "M{x} {y}h{dark}v1H{x}z");
            }
            x += dark + 1;
        }
    }
    let whole = size + 2 * MARGIN;
    html! {
        <svg class="code__squares" viewBox={format!("-{MARGIN} -{MARGIN} {whole} {whole}")} role="img" aria-label={name}
            data-version={code.version().value().to_string()}>
            <path {d} />
        </svg>
    }
}
