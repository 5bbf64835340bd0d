//! `netsplit serve` as a user and a browser meet it.

use crate::common::cli::{assert_refused, program, run_with_stdin, text};
use flate2::read::GzDecoder;
use serde_json::Value;
use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use tempfile::TempDir;

const WASM: &str = "netsplit-web-0123abcd_bg.wasm";
const SECRET: &str = "not for visitors";

fn write(root: &Path, path: &str, text: &str) {
    let path = root.join(path);
    fs::create_dir_all(path.parent().expect("a folder")).expect("a new folder");
    fs::write(path, text).expect("a new file");
}

/// A folder with a small site in `site/`, and a secret beside it.
fn folder() -> TempDir {
    let root = TempDir::new().expect("a temporary folder");
    let headers = "/*\n  Content-Security-Policy: default-src 'self'\n\
        /text/*\n  Access-Control-Allow-Origin: *\n  Cache-Control: max-age=5\n";
    for (path, text) in [
        ("secret.txt", SECRET),
        ("site/.env", SECRET),
        ("site/_headers", headers),
        ("site/index.html", "home"),
        ("site/raft/index.html", "raft"),
        ("site/offline.js", ""),
        ("site/text/选 举.txt", "prose"),
        (&format!("site/{WASM}"), &"wasm".repeat(1_000)),
    ] {
        write(root.path(), path, text);
    }
    root
}

fn serve(root: &TempDir, args: &[&str]) -> Command {
    let mut program = program();
    program.current_dir(root.path()).arg("serve").args(args);
    program
}

/// A running server, which ends with its test.
struct Server {
    child: Child,
    port: u16,
    /// Its standard output.
    announcement: String,
}

impl Server {
    fn start(program: &mut Command) -> Self {
        let program = program.args(["--port", "0"]).stdout(Stdio::piped());
        let mut server =
            Self { child: program.spawn().expect("the program starts"), port: 0, announcement: String::new() };
        let mut output = BufReader::new(server.child.stdout.as_mut().expect("it is piped"));
        while !server.announcement.contains("Ctrl-C") && !server.announcement.starts_with('{') {
            let read = output.read_line(&mut server.announcement).expect("text");
            assert_ne!(read, 0, "it ended after: {}", server.announcement);
        }
        let (_, rest) = server.announcement.split_once("//127.0.0.1:").expect("an address");
        let (port, _) = rest.split_once('/').expect("a path");
        server.port = port.parse().expect("a port");
        server
    }

    fn serving(root: &TempDir) -> Self {
        Self::start(&mut serve(root, &["--site", "site"]))
    }

    /// Sends a method and a path just as they are written.
    fn send(&self, request: &str, headers: &[&str]) -> Response {
        let mut stream = TcpStream::connect(("127.0.0.1", self.port)).expect("it listens");
        let headers: String = headers.iter().flat_map(|line| [*line, "\r\n"]).collect();
        let request = format!("{request} HTTP/1.1\r\nHost: a\r\nConnection: close\r\n{headers}\r\n");
        stream.write_all(request.as_bytes()).expect("it reads");
        let mut bytes = Vec::new();
        stream.read_to_end(&mut bytes).expect("it answers");
        let end = bytes.windows(4).position(|four| four == b"\r\n\r\n");
        let (head, body) = bytes.split_at(end.expect("a head") + 4);
        Response {
            status: text(&head[9..12]).parse().expect("a status"),
            head: text(head).to_owned(),
            body: body.to_owned(),
        }
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

struct Response {
    status: u16,
    head: String,
    body: Vec<u8>,
}

impl Response {
    /// The value of a header; empty if there is none.
    fn header(&self, name: &str) -> &str {
        let mut lines = self.head.lines();
        let value = lines.find_map(|line| line.strip_prefix(name)?.strip_prefix(": "));
        value.unwrap_or_default()
    }
}

#[test]
fn files_come_with_their_types_and_the_headers_of_the_site() {
    let server = Server::serving(&folder());
    let (prose, wasm) = ("/text/%E9%80%89%20%E4%B8%BE.txt", format!("/{WASM}"));
    for (path, start, media_type, caching) in [
        ("/", "home", "text/html", "no-cache"),
        ("/raft/?a=b", "raft", "text/html", "no-cache"),
        ("/offline.js", "", "text/javascript", "no-cache"),
        (prose, "prose", "text/plain", "max-age=5"),
        (&wasm, "wasm", "application/wasm", "immutable"),
    ] {
        let response = server.send(&format!("GET {path}"), &[]);
        assert_eq!(response.status, 200, "{path}");
        assert!(text(&response.body).starts_with(start), "{path}");
        assert!(response.header("content-type").starts_with(media_type));
        assert!(response.header("cache-control").ends_with(caching));
        let policy = response.header("content-security-policy");
        assert_eq!(policy, "default-src 'self'");
        let origin = response.header("access-control-allow-origin");
        assert_eq!(origin == "*", path == prose, "{path}");
    }
}

#[test]
fn a_file_is_compressed_measured_and_revalidated() {
    let server = Server::serving(&folder());
    let (get, accept) = (format!("GET /{WASM}"), ["Accept-Encoding: gzip, br"]);
    let (plain, gzip) = (server.send(&get, &[]), server.send(&get, &accept));
    assert_eq!(plain.header("content-encoding"), "");
    assert_eq!(gzip.header("content-encoding"), "gzip");
    assert_eq!(gzip.header("vary"), "Accept-Encoding");
    let unpacked = std::io::read_to_string(GzDecoder::new(&gzip.body[..])).expect("gzip");
    assert_eq!(unpacked, text(&plain.body));
    assert_eq!(server.send("GET /", &accept).body, b"home", "gzip is longer");

    let head = server.send(&format!("HEAD /{WASM}"), &accept);
    assert_eq!((head.status, head.body.len()), (200, 0));
    assert_eq!(head.header("content-length"), gzip.body.len().to_string());

    let known = format!("If-None-Match: \"other\", {}", plain.header("etag"));
    let again = server.send(&get, &[&known]);
    assert_eq!((again.status, again.body.len()), (304, 0));
    assert_eq!(server.send("GET /", &[&known]).status, 200);
}

#[test]
fn what_is_no_file_is_redirected_or_refused() {
    let server = Server::serving(&folder());
    let moved = server.send("GET /raft?a=b", &[]);
    assert_eq!((moved.status, moved.header("location")), (301, "/raft/?a=b"));
    for path in ["/paxos/", "/text", "/text/", "/_headers", "//raft", "/%ff"] {
        assert_eq!(server.send(&format!("GET {path}"), &[]).status, 404, "{path}");
    }
    let posted = server.send("POST /", &[]);
    assert_eq!((posted.status, posted.header("allow")), (405, "GET, HEAD"));
}

#[test]
fn no_path_leaves_the_site() {
    let root = folder();
    #[cfg(unix)]
    for (to, link) in [("../secret.txt", "site/link.txt"), ("..", "site/up")] {
        std::os::unix::fs::symlink(to, root.path().join(link)).expect("a link");
    }
    let server = Server::serving(&root);
    let absolute = format!("/{}", root.path().join("secret.txt").display());
    for path in [
        "/../secret.txt",
        "/raft/../../secret.txt",
        "/%2e%2e/secret.txt",
        "/..%2fsecret.txt",
        "/%252e%252e/secret.txt",
        "/..\\secret.txt",
        "/..%5csecret.txt",
        "/C:/secret.txt",
        "/index.html%00",
        "/link.txt",
        "/up/secret.txt",
        "/.env",
        &absolute,
    ] {
        let response = server.send(&format!("GET {path}"), &[]);
        assert!([400, 404].contains(&response.status), "{path}");
        assert!(!text(&response.body).contains(SECRET), "{path}");
    }
}

#[test]
fn the_address_is_said_to_people_and_to_scripts() {
    let root = folder();
    let start = |args: &[&str]| Server::start(serve(&root, args).args(["--site", "site"]));
    let alone = start(&["--host", "localhost"]);
    assert!(alone.announcement.contains("Only this machine") && !alone.announcement.contains('█'));
    assert!(start(&["--lang", "zh"]).announcement.contains("只有本机"));
    let json = start(&["--json"]);
    let value: Value = serde_json::from_str(&json.announcement).expect("JSON");
    assert_eq!(value["urls"][0], format!("http://127.0.0.1:{}/", json.port));

    let open = start(&["--host", "0.0.0.0"]);
    assert_eq!(open.send("GET /", &[]).status, 200);
    assert!(!open.announcement.contains("//0.0.0.0"), "{}", open.announcement);
    let has_network = !open.announcement.contains("on no network");
    assert_eq!(open.announcement.contains('█'), has_network, "{}", open.announcement);
}

#[test]
fn a_page_is_told_the_address_that_is_announced_for_the_room() {
    let root = folder();
    write(root.path(), "site/raft/index.html", "<html lang=\"en\">");
    for host in ["127.0.0.1", "0.0.0.0"] {
        let server = Server::start(&mut serve(&root, &["--site", "site", "--host", host]));
        let room = server.announcement.split_once("network can open ");
        let room = room.and_then(|(_, rest)| rest.split_once("/ or scan"));
        let named = room.map(|(room, _)| format!("data-room=\"{room}\" "));
        let expect = format!("<html {}lang=\"en\">", named.unwrap_or_default());
        assert_eq!(text(&server.send("GET /raft/", &[]).body), expect);
    }
}

#[test]
fn what_cannot_be_served_is_refused_in_both_languages() {
    let root = folder();
    write(root.path(), "other/index.html", "");
    write(root.path(), "site/_headers", "/*\n  nonsense\n");
    let listener = TcpListener::bind("127.0.0.1:0").expect("a free port");
    let port = listener.local_addr().expect("an address").port();
    for (line, english, chinese) in [
        (&*format!("--port {port}"), "is taken", "已被占用"),
        ("--port 65536", "0 to 65535", "0 到 65535"),
        ("--host a.b", "an IP address", "IP 地址"),
        ("--port 0 --site none", "none cannot be", "无法读取 none"),
        ("--port 0 --site secret.txt", "cannot be read", "无法读取"),
        ("--port 0 --site other", "no built Netsplit", "不是构建好的"),
        ("--port 0 --site site", "line 2 of _headers", "第 2 行"),
    ] {
        let args: Vec<&str> = line.split(' ').collect();
        for (lang, expect) in [("en", english), ("zh-CN", chinese)] {
            let mut program = serve(&root, &args);
            program.env("PATH", "").env("XDG_CACHE_HOME", root.path());
            let output = run_with_stdin(program.args(["--lang", lang]), b"");
            assert_refused(&output, &args, expect);
        }
    }
    assert!(!root.path().join("netsplit").exists(), "nothing was built");
}

#[test]
#[cfg(unix)]
fn the_first_serve_builds_the_site_into_the_cache() {
    let root = folder();
    let cache = root.path().join("netsplit");
    // A stand-in for cargo, which prints how it was called, and copies `$SITE` as its result.
    let cargo = "#!/bin/sh\nPATH=/usr/bin:/bin\necho \"$* in $PWD, $NETSPLIT_TOOLS, [$CARGO_TARGET_DIR]\"\n\
        test -f Cargo.toml && test ! -e target && cp -R \"$SITE\" dist\n";
    write(root.path(), "cargo.txt", cargo);
    // Written by another process: a file that this one has open may be inherited by a child, and then cannot be run.
    let mut install = Command::new("install");
    let install = install.current_dir(root.path()).args(["cargo.txt", "cargo"]);
    assert!(install.status().expect("it starts").success());
    let serve_building = |site: &str| {
        let mut program = serve(&root, &[]);
        program.env("PATH", root.path()).env_remove("NETSPLIT_TOOLS");
        program.env("XDG_CACHE_HOME", root.path());
        program.env("CARGO_TARGET_DIR", "elsewhere");
        program.env("SITE", root.path().join(site));
        program
    };

    let failed = run_with_stdin(serve_building("none").args(["--port", "0"]), b"");
    assert_eq!((failed.status.code(), text(&failed.stdout)), (Some(2), ""));
    let ran = format!("netsplit/build, {}, []", cache.join("tools").display());
    for expect in ["once", "minutes", "xtask build in", &ran, "goes on from"] {
        assert!(text(&failed.stderr).contains(expect), "{failed:?}");
    }
    assert!(cache.join("build/Cargo.toml").is_file());

    // The folder `none` does not exist, so the second start succeeds only if it uses the cached site.
    for site in ["site", "none"] {
        let server = Server::start(serve_building(site).stderr(Stdio::null()));
        assert_eq!(server.send("GET /raft/", &[]).body, b"raft");
        assert!(!cache.join("build").exists());
    }
}
