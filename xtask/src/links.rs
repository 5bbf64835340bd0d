//! The URLs of the site's pages, and their metadata for search engines and chat apps.

use html_escape::encode_double_quoted_attribute as escaped;
use std::fmt::Write as _;

use crate::pages::{HOME, OEMBED, PICTURES, Snapshot};

/// A placeholder for the site root in URLs, used until the page's depth is known.
pub const ROOT: &str = "@root/";
/// The tags of the languages, the one without a folder of its own first.
pub const LANGS: [&str; 2] = ["en", "zh-CN"];
/// The height that a frame 800 pixels wide asks for; `src/ui/site/share.rs` offers the same.
const FRAME_HEIGHT: u32 = 489;

/// The folder of a page, relative to the site.
pub fn path(name: &str, lang: &str) -> String {
    let lang = match lang {
        "en" => String::new(),
        lang => format!("{lang}/"),
    };
    match name {
        HOME => lang,
        name => format!("{lang}{name}/"),
    }
}

/// The style of the site's URLs, chosen by `--public-url`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Links {
    /// Relative URLs such as `../../`, which work wherever the site is hosted.
    Relative,
    /// URLs that start with this path, such as `/sub/`.
    Path(String),
    /// The site's absolute URL is known. Metadata uses it, and other links stay relative.
    Absolute(String),
}

impl Links {
    /// Parses the value of `--public-url`.
    pub fn parse(public_url: Option<&str>) -> Self {
        let with_slash = |url: &str| format!("{}/", url.trim_end_matches('/'));
        match public_url {
            None | Some("./") => Self::Relative,
            Some(url) if url.starts_with('/') => Self::Path(with_slash(url)),
            Some(url) => Self::Absolute(with_slash(url)),
        }
    }

    /// The URL prefix for a page at the given folder depth.
    pub fn root(&self, depth: usize) -> String {
        match self {
            Self::Path(path) => path.clone(),
            _ if depth == 0 => "./".to_owned(),
            _ => "../".repeat(depth),
        }
    }

    /// The URL of a path in the site: absolute if possible.
    fn href(&self, path: &str) -> String {
        match self {
            Self::Absolute(site) => format!("{site}{path}"),
            _ => format!("{ROOT}{path}"),
        }
    }

    /// The metadata in a page's head.
    pub fn head(&self, snapshot: &Snapshot) -> String {
        let Snapshot { name, lang, .. } = snapshot;
        let here = self.href(&path(name, lang));
        let picture = self.href(&picture(snapshot));
        let (heading, description) = (escaped(&snapshot.heading), escaped(&snapshot.description));
        let mut head = format!("<link rel=\"canonical\" href=\"{here}\">\n");
        let _ = writeln!(head, "<link rel=\"apple-touch-icon\" href=\"{ROOT}{PICTURES}/icon.png\">");
        let others = LANGS.map(|lang| (lang, lang));
        for (tag, lang) in others.into_iter().chain([("x-default", "en")]) {
            let href = self.href(&path(name, lang));
            let _ = writeln!(head, "<link rel=\"alternate\" hreflang=\"{tag}\" href=\"{href}\">");
        }
        if snapshot.lesson().is_some() && self.oembed(snapshot).is_some() {
            let href = self.href(&format!("{OEMBED}/{name}.{lang}.json"));
            let _ = writeln!(
                head,
                "<link rel=\"alternate\" type=\"application/json+oembed\" href=\"{href}\" title=\"{heading}\">"
            );
        }
        let open_graph = [
            ("og:type", "website"),
            ("og:site_name", "Netsplit"),
            ("og:title", &heading),
            ("og:description", &description),
            ("og:url", &here),
            ("og:image", &picture),
            ("og:image:width", "1200"),
            ("og:image:height", "630"),
            ("og:locale", if lang == "en" { "en_GB" } else { "zh_CN" }),
        ];
        for (property, content) in open_graph {
            let _ = writeln!(head, "<meta property=\"{property}\" content=\"{content}\">");
        }
        // The rest of the card's content comes from the tags above.
        head += "<meta name=\"twitter:card\" content=\"summary_large_image\">\n";
        let _ = writeln!(head, "<script type=\"application/ld+json\">{}</script>", self.json_ld(snapshot));
        head
    }

    /// The page as schema.org describes it.
    fn json_ld(&self, snapshot: &Snapshot) -> String {
        let Snapshot { name, lang, minutes, .. } = snapshot;
        let kind = if name == HOME { "WebSite" } else { "LearningResource" };
        let mut fields = vec![
            ("@context", "https://schema.org".to_owned()),
            ("@type", kind.to_owned()),
            ("name", snapshot.heading.clone()),
            ("description", snapshot.description.clone()),
            ("inLanguage", lang.clone()),
            ("url", self.href(&path(name, lang))),
            ("image", self.href(&picture(snapshot))),
        ];
        if name != HOME {
            fields.push(("learningResourceType", "interactive simulation".to_owned()));
        }
        fields.extend(snapshot.lesson().map(|_| ("timeRequired", format!("PT{minutes}M"))));
        let line = |(key, value): &(&str, String)| format!("{}:{}", json_string(key), json_string(value));
        let lines: Vec<String> = fields.iter().map(line).collect();
        format!("{{{},\"isAccessibleForFree\":true}}", lines.join(","))
    }

    /// The response for a page that embeds the lesson (oEmbed 1.0, type `rich`). `None` if absolute URLs are not
    /// known.
    pub fn oembed(&self, snapshot: &Snapshot) -> Option<String> {
        let Self::Absolute(site) = self else { return None };
        let Snapshot { name, lang, .. } = snapshot;
        let frame = format!(
            "<iframe src=\"{site}{}#/lesson/{name}?embed=1\" title=\"{}\" width=\"800\" height=\"{FRAME_HEIGHT}\"></iframe>",
            path(name, lang),
            escaped(&snapshot.heading)
        );
        let fields = [
            ("version", "1.0"),
            ("type", "rich"),
            ("provider_name", "Netsplit"),
            ("provider_url", site),
            ("title", &snapshot.heading),
            ("thumbnail_url", &self.href(&picture(snapshot))),
            ("html", &frame),
        ]
        .map(|(key, value)| format!("{}:{}", json_string(key), json_string(value)));
        let sizes =
            format!("\"width\":800,\"height\":{FRAME_HEIGHT},\"thumbnail_width\":1200,\"thumbnail_height\":630");
        Some(format!("{{{},{sizes}}}\n", fields.join(",")))
    }

    /// The list of pages for search engines. `None` where whole addresses are not known.
    pub fn sitemap(&self, names: &[&str]) -> Option<String> {
        let Self::Absolute(site) = self else { return None };
        let mut out = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
            <urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\" xmlns:xhtml=\"http://www.w3.org/1999/xhtml\">\n"
            .to_owned();
        for name in names {
            let others: String = LANGS
                .iter()
                .map(|lang| {
                    let href = path(name, lang);
                    format!("<xhtml:link rel=\"alternate\" hreflang=\"{lang}\" href=\"{site}{href}\"/>")
                })
                .collect();
            for lang in LANGS {
                let _ = writeln!(out, "<url><loc>{site}{}</loc>{others}</url>", path(name, lang));
            }
        }
        Some(out + "</urlset>\n")
    }
}

/// The file of a page's picture, relative to the site.
fn picture(snapshot: &Snapshot) -> String {
    format!("{PICTURES}/{}.{}.png", snapshot.name, snapshot.lang)
}

/// A JSON string that is safe to embed in a script.
fn json_string(text: &str) -> String {
    serde_json::Value::from(text).to_string().replace('<', "\\u003c")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn snapshot(name: &str) -> Snapshot {
        Snapshot {
            name: name.into(),
            lang: "zh-CN".into(),
            title: "Raft · Netsplit".into(),
            heading: "Raft </script>".into(),
            description: "\"选举\"".into(),
            minutes: "40".into(),
            body: String::new(),
        }
    }

    #[test]
    fn addresses_are_as_deep_as_their_page_or_whole() {
        let check = |url: Option<&str>, depth, root: &str, href: &str| {
            let links = Links::parse(url);
            assert_eq!(links.root(depth), root, "{url:?}");
            assert_eq!(links.href("raft/"), href, "{url:?}");
        };
        check(None, 0, "./", "@root/raft/");
        check(Some("./"), 2, "../../", "@root/raft/");
        check(Some("/sub"), 2, "/sub/", "@root/raft/");
        check(Some("https://a.example/b"), 1, "../", "https://a.example/b/raft/");
    }

    #[test]
    fn the_head_tells_search_engines_and_chats() {
        let links = Links::parse(Some("https://a.example/"));
        let head = links.head(&snapshot("raft"));
        let parts = [
            "rel=\"canonical\" href=\"https://a.example/zh-CN/raft/\"",
            "hreflang=\"en\" href=\"https://a.example/raft/\"",
            "hreflang=\"x-default\" href=\"https://a.example/raft/\"",
            "property=\"og:image\" content=\"https://a.example/pictures/raft.zh-CN.png\"",
            "content=\"&quot;选举&quot;\"",
            "\"@type\":\"LearningResource\",\"name\":\"Raft \\u003c/script>\",\"description\":\"\\\"选举\\\"\"",
            "\"timeRequired\":\"PT40M\"",
            "rel=\"apple-touch-icon\" href=\"@root/pictures/icon.png\"",
            "application/json+oembed\" href=\"https://a.example/oembed/raft.zh-CN.json\"",
        ];
        for part in parts {
            assert!(head.contains(part), "{part} is not in\n{head}");
        }
        let home = links.head(&snapshot(HOME));
        assert!(home.contains("\"@type\":\"WebSite\"") && !home.contains("oembed"), "{home}");
    }

    #[test]
    fn what_needs_whole_addresses_is_left_out_without_them() {
        let links = Links::parse(Some("https://a.example/"));
        let oembed = links.oembed(&snapshot("raft")).unwrap();
        let frame = "<iframe src=\\\"https://a.example/zh-CN/raft/#/lesson/raft?embed=1\\\"".replace('<', "\\u003c");
        assert!(oembed.contains(&frame), "{oembed}");
        assert_eq!(oembed.matches("489").count(), 2, "{oembed}");
        let sitemap = links.sitemap(&[HOME, "raft"]).unwrap();
        assert_eq!(sitemap.matches("<loc>").count(), 4);
        assert!(sitemap.contains("<loc>https://a.example/zh-CN/raft/</loc>"), "{sitemap}");
        for links in [Links::Relative, Links::Path("/sub/".into())] {
            assert_eq!((links.oembed(&snapshot("raft")), links.sitemap(&[])), (None, None));
            assert!(!links.head(&snapshot("raft")).contains("oembed"));
        }
    }
}
