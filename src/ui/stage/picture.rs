//! Exports a drawing on the page as a standalone picture: a file with its own colours and fonts, and a caption.
//!
//! The drawing is saved as it appears on the page, with the browser's computed styles, so the picture matches what
//! the reader sees, including the theme.

use crate::i18n::{Lang, fill};
use crate::scene::width;
use crate::session::Session;
use crate::strings::{DiagramStrings, Strings};
use crate::ui::browser::download::{self, download};
use crate::ui::stage::px;
use html_escape::encode_double_quoted_attribute as escaped;
use js_sys::encode_uri_component;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{
    CanvasRenderingContext2d, CssStyleDeclaration, Element, HtmlCanvasElement, HtmlImageElement, Node, Window,
};
use yew::prelude::*;

/// Something that can be saved as a picture.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Picture {
    /// The stage.
    Stage,
    /// The space-time diagram, while its tab is open.
    SpaceTime,
}

impl Picture {
    const fn selector(self) -> &'static str {
        match self {
            Self::Stage => "svg.stage__svg",
            Self::SpaceTime => ".space-time__svg",
        }
    }

    const fn name(self) -> &'static str {
        match self {
            Self::Stage => "stage",
            Self::SpaceTime => "space-time",
        }
    }

    /// The drawing on the page, if present.
    pub fn drawing(self) -> Option<Element> {
        let document = web_sys::window()?.document()?;
        document.query_selector(self.selector()).ok()?
    }
}

/// The separator between the parts of a caption.
const SEPARATOR: &str = " · ";
/// Pixels per drawing unit in a raster image.
const DENSITY: f64 = 2.0;
/// The caption's font size and line height, as fractions of the drawing's width.
const FONT_SIZE: f64 = 0.021;
const LINE_HEIGHT: f64 = 0.03;
/// For sizing the caption, a drawing counts as at least this wide.
const WIDTH_MIN: f64 = 560.0;

/// The caption for a picture of a run: the lesson, the seed, the moment and the broken variant, if any.
pub fn caption(run: &Session, lang: Lang) -> String {
    let strings = Strings::of(lang);
    let title = run.about().title.get(lang);
    let seed = format!("{} {}", strings.more().seed.to_lowercase(), run.seed());
    let now = run.status().now.to_string();
    let mut parts = vec![strings.site_name.to_owned(), title.to_owned(), seed, now];
    if let Some(variant) = run.params().broken_variant(run.param_specs()) {
        parts.push(fill(strings.actions().variant_is_broken, &[variant.label.get(lang)]));
    }
    if !run.old_rules_warnings(lang).is_empty() {
        parts.push(strings.actions().has_old_rules.to_owned());
    }
    parts.join(SEPARATOR)
}

/// The buttons that save a picture, as vectors and as pixels.
pub fn buttons(lang: Lang, picture: Picture, caption: &Callback<(), String>) -> Html {
    let strings = DiagramStrings::of(lang);
    let (svg, png) = match picture {
        Picture::Stage => (strings.stage_svg, strings.stage_png),
        Picture::SpaceTime => (strings.space_time_svg, strings.space_time_png),
    };
    let button = |words: &'static str, extension: &'static str| {
        let caption = caption.clone();
        let press = move |_: MouseEvent| {
            let caption = caption.emit(());
            spawn_local(async move {
                // A drawing that has gone meanwhile, or a browser that makes no files, leaves nothing to save.
                let _ = save_picture(picture, extension, &caption).await;
            });
        };
        html! {
            <button type="button" class="btn" data-role={format!("{}-{extension}", picture.name())} onclick={press}>
                { words }
            </button>
        }
    };
    html! { <>{ button(svg, "svg") }{ button(png, "png") }</> }
}

/// The buttons for every picture that the page can be saved as just now.
pub fn pictures(lang: Lang, run: &Session) -> Html {
    let strings = DiagramStrings::of(lang);
    let caption = caption(run, lang);
    let caption = Callback::from(move |()| caption.clone());
    let is_open = Picture::SpaceTime.drawing().is_some();
    html! {
        <>
            <h3>{ strings.pictures }</h3>
            <div class="exports">
                { buttons(lang, Picture::Stage, &caption) }
                if is_open {
                    { buttons(lang, Picture::SpaceTime, &caption) }
                }
            </div>
            if !is_open {
                <p class="quiet">{ strings.pictures_note }</p>
            }
        </>
    }
}

async fn save_picture(picture: Picture, extension: &str, caption: &str) -> Option<()> {
    let drawn = drawn(&picture.drawing()?, caption)?;
    let stem = format!("netsplit-{}", picture.name());
    // A host's policy may forbid the `data:` image that a PNG is made from. The reader then gets the SVG.
    if extension == "png"
        && let Ok(address) = png_url(&drawn).await
    {
        return download(&format!("{stem}.png"), &address);
    }
    download::save(&format!("{stem}.svg"), &drawn.text)
}

/// A picture as the text of an SVG file, and its size.
#[allow(missing_docs)]
pub struct Drawn {
    pub text: String,
    size: (f64, f64),
}

/// Rasterises the picture, and returns the PNG as a `data:` URL.
async fn png_url(drawn: &Drawn) -> Result<String, JsValue> {
    let document = web_sys::window().and_then(|window| window.document());
    let document = document.ok_or(JsValue::NULL)?;
    let image = HtmlImageElement::new()?;
    let text = String::from(encode_uri_component(&drawn.text));
    image.set_src(&format!("data:image/svg+xml;charset=utf-8,{text}"));
    JsFuture::from(image.decode()).await?;
    let canvas: HtmlCanvasElement = document.create_element("canvas")?.dyn_into()?;
    let (wide, high) = (drawn.size.0 * DENSITY, drawn.size.1 * DENSITY);
    canvas.set_width(wide as u32);
    canvas.set_height(high as u32);
    let context = canvas.get_context("2d")?.ok_or(JsValue::NULL)?;
    let context: CanvasRenderingContext2d = context.dyn_into()?;
    context.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, wide, high)?;
    canvas.to_data_url()
}

/// The inherited styles. Each is written only where it differs from the parent's.
const STYLES: [&str; 14] = [
    "fill",
    "stroke",
    "stroke-width",
    "stroke-dasharray",
    "stroke-dashoffset",
    "stroke-linecap",
    "stroke-linejoin",
    "fill-opacity",
    "stroke-opacity",
    "font-size",
    "font-weight",
    "letter-spacing",
    "text-anchor",
    "paint-order",
];
/// The styles that are not inherited, with their default values.
const OWN_STYLES: [(&str, &str); 2] = [("opacity", "1"), ("transform", "none")];
/// The geometry attributes.
const GEOMETRY: [&str; 21] = [
    "id",
    "d",
    "x",
    "y",
    "x1",
    "y1",
    "x2",
    "y2",
    "cx",
    "cy",
    "r",
    "rx",
    "ry",
    "width",
    "height",
    "points",
    "clip-path",
    "textLength",
    "lengthAdjust",
    "dominant-baseline",
    "pathLength",
];
/// How browsers report a transparent colour.
const TRANSPARENT: &str = "rgba(0, 0, 0, 0)";

type Styles = [String; STYLES.len()];

/// Serialises an SVG element of the page as a standalone file, with the caption below it.
pub fn drawn(drawing: &Element, caption: &str) -> Option<Drawn> {
    let window = web_sys::window()?;
    let style = window.get_computed_style(drawing).ok()??;
    let view_box = drawing.get_attribute("viewBox")?;
    let view_box: Vec<f64> = view_box.split(' ').filter_map(|n| n.parse().ok()).collect();
    let [_, _, wide, high] = view_box[..] else {
        return None;
    };
    let (font_size, line) = (wide.max(WIDTH_MIN) * FONT_SIZE, wide.max(WIDTH_MIN) * LINE_HEIGHT);
    let lines = lines(caption, font_size, wide - 2.0 * font_size);
    let size = (wide, high + line * (lines.len() as f64 + 0.6));
    let font = style.get_property_value("font-family").ok()?;
    let font = escaped(&font);
    let text_colour = style.get_property_value("color").ok()?;
    let background = background(&window, drawing);
    let (width, height) = (px(size.0), px(size.1));
    let mut text = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" \
         height=\"{height}\" font-family=\"{font}\"><title>{}</title>\
         <rect width=\"{width}\" height=\"{height}\" fill=\"{background}\"/>",
        escaped(caption),
    );
    write_children(&window, drawing, &Styles::default(), &mut text);
    for (number, words) in (1..).zip(lines) {
        let (x, y) = (px(font_size), px(high + line * f64::from(number)));
        let words = escaped(&words);
        text += &format!("<text x=\"{x}\" y=\"{y}\" font-size=\"{x}\" fill=\"{text_colour}\">{words}</text>");
    }
    text += "</svg>\n";
    Some(Drawn { text, size })
}

/// Wraps the caption, breaking it only at its separators.
fn lines(caption: &str, font_size: f64, max_width: f64) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for part in caption.split(SEPARATOR) {
        match lines.last_mut() {
            Some(line) if width(&format!("{line}{SEPARATOR}{part}"), font_size) <= max_width => {
                *line = format!("{line}{SEPARATOR}{part}");
            }
            _ => lines.push(part.to_owned()),
        }
    }
    lines
}

/// The background colour behind a drawing.
fn background(window: &Window, drawing: &Element) -> String {
    let mut next = Some(drawing.clone());
    while let Some(element) = next {
        let style = window.get_computed_style(&element).ok().flatten();
        let colour = style.and_then(|style| style.get_property_value("background-color").ok());
        if let Some(colour) = colour.filter(|colour| colour != TRANSPARENT && !colour.is_empty()) {
            return colour;
        }
        next = element.parent_element();
    }
    "white".to_owned()
}

fn write_children(window: &Window, parent: &Element, inherited: &Styles, out: &mut String) {
    let children = parent.child_nodes();
    for node in (0..children.length()).filter_map(|k| children.item(k)) {
        if node.node_type() == Node::TEXT_NODE {
            *out += &escaped(&node.node_value().unwrap_or_default());
        } else if let Some(element) = node.dyn_ref::<Element>() {
            write_element(window, element, inherited, out);
        }
    }
}

fn write_element(window: &Window, element: &Element, inherited: &Styles, out: &mut String) {
    let Ok(Some(style)) = window.get_computed_style(element) else {
        return;
    };
    let (tag, value) = (element.tag_name(), |name| value(&style, name));
    if value("display") == "none" || value("visibility") == "hidden" {
        return;
    }
    let styles = STYLES.map(value);
    let [fill, stroke, ..] = &styles;
    let is_shape = !matches!(tag.as_str(), "g" | "text" | "tspan" | "title" | "clipPath");
    // Shapes that are only click targets are invisible. (Clip shapes are black, the default colour.)
    if is_shape && fill == "none" && stroke == "none" {
        return;
    }
    *out += &format!("<{tag}");
    for name in GEOMETRY {
        if let Some(attribute) = element.get_attribute(name) {
            *out += &format!(" {name}=\"{}\"", escaped(&attribute));
        }
    }
    let own_value = |name| match value(name) {
        // WebKit leaves the attribute `transform` out of the computed style.
        none if none == "none" => element.get_attribute(name).unwrap_or(none),
        computed => computed,
    };
    let own = OWN_STYLES.map(|(name, usual)| (name, own_value(name), usual.to_owned()));
    let all = STYLES.into_iter().zip(&styles).zip(inherited);
    let all = all.map(|((name, value), inherited)| (name, value.clone(), inherited.clone()));
    for (name, value, implied) in all.chain(own) {
        if value != implied && !value.is_empty() {
            *out += &format!(" {name}=\"{}\"", escaped(&value));
        }
    }
    *out += ">";
    write_children(window, element, &styles, out);
    *out += &format!("</{tag}>");
}

/// A computed style as the value of an SVG attribute: without `px`, and with `none` for transparent.
fn value(style: &CssStyleDeclaration, name: &str) -> String {
    let value = style.get_property_value(name).unwrap_or_default();
    match value.as_str() {
        TRANSPARENT => "none".to_owned(),
        _ => value.replace("px", ""),
    }
}
