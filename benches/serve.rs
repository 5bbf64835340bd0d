//! A class arrives: `cargo bench --bench serve`, after `cargo xtask build`. The promise is that 300 first visits at
//! once all succeed.
//!
//! `NETSPLIT_PROGRAM` names another executable, and `NETSPLIT_SITE` another folder than `dist/`.

use flate2::read::GzDecoder;
use serde_json::Value;
use std::collections::BTreeSet;
use std::error::Error;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::RwLock;
use std::time::{Duration, Instant};
use std::{env, fs, thread};

const VISITS: usize = 300;
/// As many as a browser opens to one host.
const CONNECTIONS: usize = 6;
/// The time of one visit is the median of this many.
const VISITS_ALONE: usize = 21;
/// A visit that has not ended by then has failed.
const TIMEOUT: Duration = Duration::from_secs(60);
const STACK_BYTES: usize = 128 << 10;
const LESSON: &str = "raft";

type Fallible<T> = Result<T, Box<dyn Error>>;

fn main() -> Fallible<()> {
    let path = |name, default| env::var_os(name).map_or(PathBuf::from(default), PathBuf::from);
    let program = path("NETSPLIT_PROGRAM", env!("CARGO_BIN_EXE_netsplit"));
    let site = path("NETSPLIT_SITE", "dist");
    let paths = first_visit(&site).map_err(|error| format!("{}: {error}; run `cargo xtask build`", site.display()))?;
    let mut command = Command::new(program);
    command.args(["serve", "--json", "--port", "0", "--site"]);
    let mut server = command.arg(&site).stdout(Stdio::piped()).spawn()?;
    let measured = address(&mut server).and_then(|address| measure(address, &site, paths));
    server.kill()?;
    server.wait()?;
    measured
}

fn address(server: &mut Child) -> Fallible<SocketAddr> {
    let mut line = String::new();
    BufReader::new(server.stdout.as_mut().ok_or("no output")?).read_line(&mut line)?;
    let announcement: Value = serde_json::from_str(&line).map_err(|_| "the server did not start")?;
    let port = announcement["urls"][0].as_str().and_then(|url| {
        let (_, port) = url.strip_suffix('/')?.rsplit_once(':')?;
        port.parse::<u16>().ok()
    });
    let port = port.ok_or("the site must be built without a path in `--public-url`")?;
    Ok((Ipv4Addr::LOCALHOST, port).into())
}

/// The lesson's page, then the files that it links to and the chunks that it lists.
fn first_visit(site: &Path) -> Fallible<Vec<String>> {
    let page = fs::read_to_string(site.join(LESSON).join("index.html"))?;
    let (_, list) = page.split_once("id=\"files\">").ok_or("no list of files")?;
    let list: Value = serde_json::from_str(list.split("</script>").next().unwrap_or_default())?;
    let chunks = [&list["all"], &list[format!("/{LESSON}")]].into_iter();
    let chunks = chunks.filter_map(Value::as_object).flat_map(|of| of.keys());
    let links = page.split("=\"../").skip(1);
    let links = links.filter_map(|rest| rest.split('"').next());
    let links = links.filter(|link| !link.ends_with(".png") && site.join(link).is_file());
    let files: BTreeSet<String> = chunks.cloned().chain(links.map(str::to_owned)).collect();
    Ok([format!("{LESSON}/")].into_iter().chain(files).collect())
}

fn measure(address: SocketAddr, site: &Path, paths: Vec<String>) -> Fallible<()> {
    // Raised after the server has started, so that the server does not inherit the higher limit.
    rlimit::increase_nofile_limit((2 * VISITS * CONNECTIONS) as u64)?;
    let files = paths.into_iter().map(|path| fetch_and_verify(address, site, path));
    let files = files.collect::<Fallible<Vec<File>>>()?;
    let size_kib = files.iter().map(|file| file.body.len()).sum::<usize>() >> 10;
    println!("a first visit: {} files, {size_kib} KiB", files.len());

    let mut alone = Vec::new();
    for _ in 0..VISITS_ALONE {
        let started = Instant::now();
        visit(address, &files, started + TIMEOUT)?;
        alone.push(started.elapsed());
    }
    alone.sort();
    let alone = alone[VISITS_ALONE / 2];
    let (failures, together) = visit_concurrently(address, &files)?;
    println!("{} of {VISITS} succeeded", VISITS - failures.len());
    let ratio = together.div_duration_f64(alone);
    println!("together they took {ratio:.0} times as long as one ({together:.1?}, {alone:.1?})");
    failures.into_iter().next().map_or(Ok(()), |first| Err(first.into()))
}

/// The failures of all visits, and the time until the last had ended.
fn visit_concurrently(address: SocketAddr, files: &[File]) -> io::Result<(Vec<io::Error>, Duration)> {
    // The write lock holds all visitors back until every thread has been spawned.
    let gate = RwLock::new(());
    thread::scope(|scope| {
        let closed = gate.write();
        let wait_and_visit = || {
            drop(gate.read());
            visit(address, files, Instant::now() + TIMEOUT)
        };
        let visits = (0..VISITS).map(|_| small_thread().spawn_scoped(scope, wait_and_visit));
        let visits = visits.collect::<io::Result<Vec<_>>>()?;
        let started = Instant::now();
        drop(closed);
        let ended = visits.into_iter().map(|it| it.join().expect("no panic"));
        Ok((ended.filter_map(Result::err).collect(), started.elapsed()))
    })
}

fn small_thread() -> thread::Builder {
    thread::Builder::new().stack_size(STACK_BYTES)
}

/// A path, and the compressed body that it must be answered with.
struct File {
    path: String,
    body: Vec<u8>,
}

/// Compares a response with the file on disk, so that visits need only compare bytes.
fn fetch_and_verify(address: SocketAddr, site: &Path, path: String) -> Fallible<File> {
    let body = Connection::open(address, Instant::now() + TIMEOUT)?.get(&path)?;
    let index = if path.ends_with('/') { "index.html" } else { "" };
    let expected = fs::read(site.join(format!("{path}{index}")))?;
    let mut unpacked = Vec::new();
    if body != expected {
        GzDecoder::new(&body[..]).read_to_end(&mut unpacked)?;
        if unpacked != expected {
            return Err(format!("{path} differs from its file").into());
        }
    }
    Ok(File { path, body })
}

/// Fetches the page, then the other files side by side. All connections stay open until the visit ends.
fn visit(address: SocketAddr, files: &[File], deadline: Instant) -> io::Result<()> {
    let (page, rest) = files.split_first().expect("there is a page");
    let mut connections = vec![Connection::open(address, deadline)?];
    connections[0].fetch(page)?;
    for _ in 1..CONNECTIONS.min(rest.len()) {
        connections.push(Connection::open(address, deadline)?);
    }
    thread::scope(|scope| {
        let lanes = connections.iter_mut().enumerate().map(|(lane, connection)| {
            let mut own = rest.iter().skip(lane).step_by(CONNECTIONS);
            small_thread().spawn_scoped(scope, move || own.try_for_each(|it| connection.fetch(it)))
        });
        let mut lanes = lanes.collect::<io::Result<Vec<_>>>()?.into_iter();
        lanes.try_for_each(|lane| lane.join().expect("no panic"))
    })
}

struct Connection {
    stream: BufReader<TcpStream>,
    deadline: Instant,
}

impl Connection {
    fn open(address: SocketAddr, deadline: Instant) -> io::Result<Self> {
        let stream = BufReader::new(TcpStream::connect_timeout(&address, time_left(deadline)?)?);
        Ok(Self { stream, deadline })
    }

    fn fetch(&mut self, file: &File) -> io::Result<()> {
        match self.get(&file.path)? == file.body {
            true => Ok(()),
            false => Err(io::Error::other(format!("{} has changed", file.path))),
        }
    }

    fn get(&mut self, path: &str) -> io::Result<Vec<u8>> {
        let request = format!("GET /{path} HTTP/1.1\r\nHost: localhost\r\nAccept-Encoding: gzip\r\n\r\n");
        let stream = self.stream.get_mut();
        stream.set_read_timeout(Some(time_left(self.deadline)?))?;
        stream.write_all(request.as_bytes())?;
        let mut head = String::new();
        while self.stream.read_line(&mut head)? > "\r\n".len() {}
        let mut lines = head.lines();
        let length = lines.find_map(|line| line.strip_prefix("content-length: ")?.parse().ok());
        let length = length.filter(|_| head.starts_with("HTTP/1.1 200"));
        let mut body = vec![0; length.ok_or_else(|| io::Error::other(format!("{path}: {head}")))?];
        self.stream.read_exact(&mut body)?;
        Ok(body)
    }
}

fn time_left(deadline: Instant) -> io::Result<Duration> {
    let time_left = deadline.checked_duration_since(Instant::now());
    time_left.ok_or_else(|| io::ErrorKind::TimedOut.into())
}
