//! The response to one request.

use super::site::{File, INDEX, Site};
use hyper::body::Bytes;
use hyper::header::{self, HeaderMap, HeaderName, HeaderValue};
use hyper::{Method, Request, Response, StatusCode};
use percent_encoding::percent_decode_str;

const TEXT: &str = "text/plain; charset=utf-8";
const IMMUTABLE: &str = "public, max-age=31536000, immutable";
/// Browsers ask again each time, since another build may be served at the same address.
const REVALIDATED: &str = "no-cache";

/// The response as to GET: for HEAD, hyper sends its length and leaves the body out.
pub(super) fn answer<B>(site: &Site, request: &Request<B>) -> Response<Bytes> {
    let path = percent_decode_str(request.uri().path()).decode_utf8_lossy();
    let inside = path.strip_prefix(site.base());
    let mut response = match inside {
        _ if ![Method::GET, Method::HEAD].contains(request.method()) => {
            let mut response = status_response(StatusCode::METHOD_NOT_ALLOWED);
            set(&mut response, header::ALLOW, "GET, HEAD");
            response
        }
        Some(inside) => below_base(site, inside, request),
        None if path == "/" || site.base().strip_suffix('/') == Some(&path) => redirect(site.base(), request),
        None => status_response(StatusCode::NOT_FOUND),
    };
    let site_headers = site.rules.of(&format!("/{}", inside.unwrap_or_default()));
    response.headers_mut().extend(site_headers);
    response
}

fn below_base<B>(site: &Site, path: &str, request: &Request<B>) -> Response<Bytes> {
    let name = match path.is_empty() || path.ends_with('/') {
        true => format!("{path}{INDEX}"),
        false => path.to_owned(),
    };
    if let Some(file) = site.file(&name) {
        file_response(&name, file, request.headers())
    } else if site.file(&format!("{path}/{INDEX}")).is_some() {
        // The links of a page are relative to its folder.
        redirect(&format!("{}/", request.uri().path()), request)
    } else {
        status_response(StatusCode::NOT_FOUND)
    }
}

fn file_response(name: &str, file: &File, request_headers: &HeaderMap) -> Response<Bytes> {
    let mut response = Response::new(Bytes::new());
    let caching = match is_hashed(name) {
        true => IMMUTABLE,
        false => REVALIDATED,
    };
    set(&mut response, header::CACHE_CONTROL, caching);
    set(&mut response, header::ETAG, &file.etag);
    set(&mut response, header::VARY, "Accept-Encoding");
    let is_current = |tag: &str| tag == "*" || file.etag.strip_prefix("W/") == Some(tag);
    if list(request_headers, header::IF_NONE_MATCH).any(|tag| is_current(tag.trim_start_matches("W/"))) {
        *response.status_mut() = StatusCode::NOT_MODIFIED;
        return response;
    }
    set(&mut response, header::CONTENT_TYPE, &media_type(name));
    let gzip = accepts_gzip(request_headers).then(|| file.gzip()).flatten();
    if gzip.is_some() {
        set(&mut response, header::CONTENT_ENCODING, "gzip");
    }
    response.map(|_| gzip.unwrap_or_else(|| file.bytes.clone()))
}

fn redirect<B>(path: &str, request: &Request<B>) -> Response<Bytes> {
    let query = request.uri().query();
    let query = query.map_or_else(String::new, |query| format!("?{query}"));
    let mut response = status_response(StatusCode::MOVED_PERMANENTLY);
    set(&mut response, header::LOCATION, &format!("{path}{query}"));
    response
}

/// A response that says only its status.
fn status_response(status: StatusCode) -> Response<Bytes> {
    let mut response = Response::new(format!("{status}\n").into());
    *response.status_mut() = status;
    set(&mut response, header::CONTENT_TYPE, TEXT);
    set(&mut response, header::CACHE_CONTROL, REVALIDATED);
    response
}

fn set(response: &mut Response<Bytes>, name: HeaderName, value: &str) {
    if let Ok(value) = HeaderValue::from_str(value) {
        response.headers_mut().insert(name, value);
    }
}

/// The items of a header that is a list.
fn list(headers: &HeaderMap, name: HeaderName) -> impl Iterator<Item = &str> {
    let values = headers.get_all(name).into_iter();
    let values = values.filter_map(|value| value.to_str().ok());
    values.flat_map(|value| value.split(',')).map(str::trim)
}

/// RFC 9110, 12.5.3: a coding's own weight counts before that of `*`, and a weight of 0 refuses it.
fn accepts_gzip(request_headers: &HeaderMap) -> bool {
    let accepts = |wanted: &str| {
        list(request_headers, header::ACCEPT_ENCODING).find_map(|item| {
            let (coding, weight) = item.split_once(';').unwrap_or((item, ""));
            let weight = weight.split_once('=').map(|(_, q)| q.trim().parse::<f32>());
            let is_wanted = coding.trim().eq_ignore_ascii_case(wanted);
            is_wanted.then_some(weight != Some(Ok(0.0)))
        })
    };
    accepts("gzip").or_else(|| accepts("*")).unwrap_or(false)
}

fn media_type(name: &str) -> String {
    // The workshop's stub is Python's, which no table lists.
    let name = name.replace(".pyi", ".txt");
    let media_type = mime_guess::from_path(name).first_or_octet_stream();
    if media_type.type_() == "text" { format!("{media_type}; charset=utf-8") } else { media_type.to_string() }
}

/// Whether a name holds the hash of its content, by the rule of `HASH` in `static/offline.js`.
fn is_hashed(name: &str) -> bool {
    let (stem, _) = name.rsplit_once('.').unwrap_or_default();
    let stem = stem.strip_suffix("_bg").unwrap_or(stem);
    let (_, hash) = stem.rsplit_once('-').unwrap_or_default();
    let is_digit = |byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f');
    (8..=16).contains(&hash.len()) && hash.bytes().all(is_digit)
}

#[cfg(test)]
mod tests {
    use super::super::site::tests::site;
    use super::*;

    #[test]
    fn gzip_is_sent_only_to_those_who_accept_it() {
        for (value, expect) in [
            ("gzip, deflate, br", true),
            ("br;q=1, GZIP; q=0.5", true),
            ("*", true),
            ("*, gzip;q=0", false),
            ("gzip;q=0.000", false),
            ("identity", false),
            ("", false),
        ] {
            let request_headers = [(header::ACCEPT_ENCODING, HeaderValue::from_static(value))];
            assert_eq!(accepts_gzip(&HeaderMap::from_iter(request_headers)), expect, "{value}");
        }
    }

    #[test]
    fn only_names_with_a_hash_are_immutable() {
        for name in ["raft-0123abcd.wasm", "netsplit-web-0123abcd_bg.wasm"] {
            assert!(is_hashed(name), "{name}");
        }
        for name in ["offline.js", "dns-failover.png", "a-0123abcd/index.html"] {
            assert!(!is_hashed(name), "{name}");
        }
    }

    #[test]
    fn a_site_that_was_built_for_a_path_is_served_there() {
        let page = "<link rel=\"modulepreload\" href=\"/sub/a.js\">";
        let site = site(&[(INDEX, page), ("a.js", ""), ("_headers", "/a.js\n  A: 1")]);
        let get = |path| answer(&site, &Request::get(path).body(()).unwrap());
        assert_eq!(get("/sub/").body(), page);
        assert_eq!(get("/sub/a.js").headers()["a"], "1");
        assert_eq!(get("/").headers()["location"], "/sub/");
        assert_eq!(get("/sub?a").headers()["location"], "/sub/?a");
        assert_eq!(get("/a.js").status(), 404);
    }
}
