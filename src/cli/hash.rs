//! `netsplit hash`: which node has a key, under any scheme, so that anyone can compare.

use super::args::HashArgs;
use super::input::{self, Advice};
use super::output::Output;
use super::select::hint;
use super::words::{io_words, say};
use super::{Failure, Outcome, warn};
use crate::protocols::consistent_hashing::placement::{
    BadTable, Ketama, Maglev, Placement, Scheme, Settings, WeightedRendezvous, jump, key_hash,
};
use serde_json::json;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::io::{BufRead, Read};
use std::path::Path;

/// The largest number of nodes that are kept by name.
const NODES_MAX: usize = 100_000;
/// The largest number of points on a ring: they take 12 bytes each.
const POINTS_MAX: u64 = 20_000_000;
/// The largest table of Maglev's: its entries take 4 bytes each. It is prime itself.
const TABLE_MAX: u32 = 99_999_989;
/// The largest file of names, in bytes.
const FILE_MAX: u64 = 16 << 20;
/// Characters that editors do not show.
const INVISIBLE: [char; 6] = ['\u{ad}', '\u{200b}', '\u{200e}', '\u{200f}', '\u{2060}', '\u{feff}'];
/// The longest key, in bytes.
const KEY_MAX: u64 = 1 << 20;
/// The largest number of keys for `bounded`, which keeps them all in memory.
const KEPT_KEYS_MAX: usize = 2_000_000;
/// The largest total size of those keys, in bytes.
const KEPT_BYTES_MAX: usize = 64 << 20;

/// Finds the node of a key.
enum Finder {
    Owner(Placement),
    Weighted(WeightedRendezvous),
    /// A word that is a decimal number of 64 bits is that number; any other is hashed.
    Jump(u32),
    Ketama(Ketama),
}

impl Finder {
    fn owner(&self, key: &str) -> u32 {
        match self {
            Self::Owner(placement) => placement.owner(key_hash(key)),
            Self::Weighted(nodes) => nodes.owner(key_hash(key)),
            Self::Jump(buckets) => jump(number(key).unwrap_or_else(|| key_hash(key)), *buckets),
            Self::Ketama(ketama) => ketama.owner(key),
        }
    }
}

/// A decimal number as people write it: digits alone.
fn number(key: &str) -> Option<u64> {
    is_decimal(key).then(|| key.parse().ok()).flatten()
}

fn is_decimal(key: &str) -> bool {
    !key.is_empty() && key.bytes().all(|byte| byte.is_ascii_digit())
}

pub(super) fn hash(args: &HashArgs, output: &mut Output) -> Result<Outcome, Failure> {
    let scheme = scheme(&args.scheme)?;
    refuse_unsupported_options(args)?;
    let nodes = Nodes::of(args, scheme)?;
    let finder = finder(scheme, &nodes, settings(args, nodes.count())?)?;
    let mut keys = Keys::stdin();
    if let Finder::Owner(placement @ Placement::Bounded(..)) = &finder {
        // A node's capacity depends on the number of keys, so all are read first.
        let keys = keys.read_all()?;
        let mut results = Results::new(args, &nodes, output)?;
        let hashes: Vec<u64> = keys.iter().map(|key| key_hash(key)).collect();
        for (key, owner) in keys.iter().zip(placement.assign(&hashes)) {
            results.add(key, owner)?;
        }
        results.end()?;
    } else {
        let mut results = Results::new(args, &nodes, output)?;
        keys.try_for_each(|key| {
            let key = key?;
            if matches!(finder, Finder::Jump(_)) && is_decimal(&key) && number(&key).is_none() {
                warn(&say!(
                    "{key} does not fit into 64 bits; it was hashed as text",
                    "{key} 超出 64 位整数的范围；已按文本求哈希"
                ));
            }
            results.add(&key, finder.owner(&key))
        })?;
        results.end()?;
    }
    Ok(Outcome::Held)
}

/// Prints owners as they are found.
struct Results<'a> {
    args: &'a HashArgs,
    nodes: &'a Nodes,
    output: &'a mut Output,
    loads: BTreeMap<u32, u64>,
    /// The separator between the previous key and the next in JSON.
    separator: &'static str,
}

impl<'a> Results<'a> {
    fn new(args: &'a HashArgs, nodes: &'a Nodes, output: &'a mut Output) -> Result<Self, Failure> {
        if args.json {
            output.line(&format!("{{\"scheme\": {}, \"keys\": [", json!(args.scheme)))?;
        }
        Ok(Self { args, nodes, output, loads: BTreeMap::new(), separator: "" })
    }

    fn add(&mut self, key: &str, owner: u32) -> Result<(), Failure> {
        let name = self.nodes.name(owner);
        if !self.args.json {
            return Ok(self.output.line(&input::one_line(&format!("{key}\t{name}")))?);
        }
        *self.loads.entry(owner).or_default() += 1;
        let placed = json!({ "key": key, "owner": name });
        self.output.json_text(&format!("{}{placed}", self.separator))?;
        self.separator = ",";
        Ok(())
    }

    /// Ends the JSON with each node's number of keys. Above `NODES_MAX` nodes, those without keys are left out.
    fn end(self) -> Result<(), Failure> {
        if !self.args.json {
            return Ok(());
        }
        let keys = |node: u32| self.loads.get(&node).copied().unwrap_or(0);
        let load = |node: u32| json!({ "node": self.nodes.name(node), "keys": keys(node) });
        let loads: Vec<_> = match self.nodes.count() <= NODES_MAX {
            true => (0..self.nodes.count() as u32).map(load).collect(),
            false => self.loads.keys().copied().map(load).collect(),
        };
        Ok(self.output.json_text(&format!("], \"loads\": {}}}", json!(loads)))?)
    }
}

/// The nodes, by the numbers that schemes know them by.
enum Nodes {
    /// This many nodes, numbered from zero.
    Numbered(u32),
    /// By name and weight.
    Named(Vec<String>, Vec<u32>),
}

impl Nodes {
    fn count(&self) -> usize {
        match self {
            Self::Numbered(count) => *count as usize,
            Self::Named(names, _) => names.len(),
        }
    }

    fn name(&self, node: u32) -> Cow<'_, str> {
        match self {
            Self::Numbered(_) => Cow::Owned(node.to_string()),
            Self::Named(names, _) => Cow::Borrowed(&names[node as usize]),
        }
    }

    /// Parses `--nodes`.
    fn of(args: &HashArgs, scheme: Option<Scheme>) -> Result<Self, Failure> {
        let nodes = &args.nodes;
        let found = match number(nodes) {
            Some(_) if args.weights => {
                return Err(Failure::Input(say!(
                    "`--weights` needs a file of nodes; write a name and a weight on each line",
                    "`--weights` 需要一个文件：每行写一个节点的名字和权重"
                )));
            }
            // Jump hashing needs only the count, so it allows far more nodes.
            Some(count) if scheme == Some(Scheme::Jump) => Self::Numbered(checked_count(count, u32::MAX)?),
            Some(count) => Self::Numbered(checked_count(count, NODES_MAX as u32)?),
            None => read_node_file(Path::new(nodes), args.weights)?,
        };
        if found.count() == 0 {
            return Err(Failure::Input(say!(
                "`--nodes {nodes}` gives no node; write a number from 1, or a file with one name per line",
                "`--nodes {nodes}` 没有给出任何节点；请写不小于 1 的数，或每行一个节点名的文件"
            )));
        }
        if let Self::Named(names, _) = &found {
            check_names(nodes, names)?;
        }
        Ok(found)
    }
}

/// The scheme of that name; `None` for ketama, which has a hash of its own.
fn scheme(name: &str) -> Result<Option<Scheme>, Failure> {
    const KETAMA: &str = "ketama";
    if name == KETAMA {
        return Ok(None);
    }
    let known = Scheme::BY_HASH.into_iter().find(|scheme| scheme.name() == name);
    known.map(Some).ok_or_else(|| {
        let names = Scheme::BY_HASH.map(Scheme::name).into_iter().chain([KETAMA]);
        let hint = hint(name, &names.collect::<Vec<_>>());
        Failure::Input(say!("there is no scheme `{name}`; {hint}", "没有 `{name}` 这种方案；{hint}"))
    })
}

/// Refuses options that the scheme would silently ignore.
fn refuse_unsupported_options(args: &HashArgs) -> Result<(), Failure> {
    let options: [(&str, bool, &[&str]); 4] = [
        ("--weights", args.weights, &["rendezvous", "maglev", "ketama"]),
        ("--vnodes", args.vnodes.is_some(), &["ring", "bounded"]),
        ("--load-factor", args.load_factor.is_some(), &["bounded"]),
        ("--table", args.table.is_some(), &["maglev"]),
    ];
    for (option, given, schemes) in options {
        if given && !schemes.contains(&&*args.scheme) {
            let scheme = &args.scheme;
            let supported_by = schemes.join(&say!(" and ", " 和 "));
            return Err(Failure::Input(say!(
                "`{option}` is for {supported_by}, not for {scheme}; leave it out",
                "`{option}` 只用于 {supported_by}，不用于 {scheme}；请去掉它"
            )));
        }
    }
    Ok(())
}

fn settings(args: &HashArgs, nodes: usize) -> Result<Settings, Failure> {
    let default = Settings::default();
    let vnodes = args.vnodes.unwrap_or(default.vnodes);
    let has_points = [Scheme::Ring, Scheme::Bounded].iter().any(|scheme| scheme.name() == args.scheme);
    if has_points && u64::from(vnodes) * nodes as u64 > POINTS_MAX {
        let most = POINTS_MAX / nodes as u64;
        return Err(Failure::Input(say!(
            "{nodes} nodes with {vnodes} points each are too many; write `--vnodes {most}` or less",
            "{nodes} 个节点、每个 {vnodes} 个点，太多了；请写 `--vnodes {most}` 或更少"
        )));
    }
    let table = args.table.unwrap_or(default.table);
    if table > TABLE_MAX {
        return Err(Failure::Input(say!(
            "a table of {table} entries is too large; write a prime of at most {TABLE_MAX}",
            "{table} 项的查找表太大；请写一个不超过 {TABLE_MAX} 的质数"
        )));
    }
    Ok(Settings { vnodes, load_percent: args.load_factor.unwrap_or(default.load_percent), table })
}

fn finder(scheme: Option<Scheme>, nodes: &Nodes, settings: Settings) -> Result<Finder, Failure> {
    if let (Some(Scheme::Jump), count) = (scheme, nodes.count()) {
        return Ok(Finder::Jump(u32::try_from(count).unwrap_or(u32::MAX)));
    }
    let names: Vec<Cow<'_, str>> = (0..nodes.count() as u32).map(|node| nodes.name(node)).collect();
    let names: Vec<&str> = names.iter().map(|name| &**name).collect();
    let weights = match nodes {
        Nodes::Numbered(_) => vec![1; names.len()],
        Nodes::Named(_, weights) => weights.clone(),
    };
    let is_weighted = weights.windows(2).any(|pair| pair[0] != pair[1]);
    let placement = match scheme {
        None => return Ok(Finder::Ketama(Ketama::new(&names, &weights))),
        Some(Scheme::Rendezvous) if is_weighted => {
            return Ok(Finder::Weighted(WeightedRendezvous::new(&names, &weights)));
        }
        Some(Scheme::Maglev) => Maglev::weighted(&names, &weights, settings.table).map(Placement::Maglev),
        Some(scheme) => Placement::new(scheme, &names, settings),
    };
    placement.map(Finder::Owner).map_err(|bad| {
        let (table, nodes) = (settings.table, names.len());
        Failure::Input(match bad {
            BadTable::NotPrime(next) => say!(
                "the table size {table} is not prime; the next prime is {}",
                "查找表的大小 {table} 不是质数；下一个质数是 {}",
                next.min(TABLE_MAX)
            ),
            BadTable::TooSmall => say!(
                "a table of {table} entries is too small for {nodes} nodes; write a prime \
                 of at least 100 times the number of nodes",
                "{table} 项的查找表对 {nodes} 个节点来说太小；请写一个至少为节点数一百倍的质数"
            ),
        })
    })
}

/// The node count, if it is within the limit.
fn checked_count(count: u64, most: u32) -> Result<u32, Failure> {
    let fitting = u32::try_from(count).ok().filter(|count| *count <= most);
    fitting.ok_or_else(|| {
        Failure::Input(say!(
            "`--nodes {count}` is too many; write at most {most}",
            "`--nodes {count}` 太多；最多 {most} 个节点"
        ))
    })
}

fn check_names(nodes: &str, names: &[String]) -> Result<(), Failure> {
    if names.len() > NODES_MAX {
        let count = names.len();
        return Err(Failure::Input(say!(
            "`--nodes {nodes}` gives {count} nodes; list at most {NODES_MAX}",
            "`--nodes {nodes}` 给出了 {count} 个节点；最多 {NODES_MAX} 个"
        )));
    }
    let mut sorted: Vec<&String> = names.iter().collect();
    sorted.sort_unstable();
    match sorted.windows(2).find(|pair| pair[0] == pair[1]) {
        None => Ok(()),
        Some(pair) => {
            let name = pair[0];
            Err(Failure::Input(say!(
                "the node `{name}` is listed twice in {nodes}; give every node a different name",
                "节点 `{name}` 在 {nodes} 中出现了两次；请给每个节点不同的名字"
            )))
        }
    }
}

/// The nodes of a file: a name a line, and behind it the weight when they have weights.
fn read_node_file(path: &Path, has_weights: bool) -> Result<Nodes, Failure> {
    let advice = Advice {
        unreadable: say!(
            "write a number of nodes, or the path of a file with one name per line",
            "请写节点的数量，或文件的路径（每行一个节点名）"
        ),
        too_large: say!("list fewer nodes", "请少列一些节点"),
    };
    let text = input::text(path, FILE_MAX, &advice)?.replace("\r\n", "\n");
    let file = path.display();
    let (mut names, mut weights) = (Vec::new(), Vec::new());
    for (line, written) in (1..).zip(text.split(['\n', '\r']).map(without_comment)) {
        if written.is_empty() {
            continue;
        }
        if let Some(invisible) = written.chars().find(|letter| INVISIBLE.contains(letter)) {
            let code = u32::from(invisible);
            return Err(Failure::Input(say!(
                "{file}, line {line}: the name holds the invisible character U+{code:04X}, which would change its hash; remove it, and save the file as UTF-8",
                "{file}，第 {line} 行：名字中有不可见字符 U+{code:04X}，它会改变哈希值；请删掉它，并以 UTF-8 编码保存"
            )));
        }
        let (name, weight) = match has_weights {
            true => weighted(written).ok_or_else(|| {
                Failure::Input(say!(
                    "{file}, line {line}: `{written}` has no weight; write a name and a number from 1 to {}, as in `a 3`",
                    "{file}，第 {line} 行：`{written}` 没有权重；请写名字和 1 到 {} 之间的数，例如 `a 3`",
                    u32::MAX
                ))
            })?,
            false => (written, 1),
        };
        names.push(name.to_owned());
        weights.push(weight);
    }
    if let Some(name) = names.iter().find(|name| name.contains([',', ';', '\t', '"'])) {
        warn(&say!(
            "{file}: `{name}` is taken as the name of one node; if it is a list or a row of a table, write one bare name per line",
            "{file}：`{name}` 整个被当作一个节点的名字；如果它是列表或表格的一行，请每行只写一个名字"
        ));
    }
    Ok(Nodes::Named(names, weights))
}

/// A line of a node list without its comment, and without the byte order mark that joining files leaves there.
fn without_comment(line: &str) -> &str {
    let line = line.trim_start_matches('\u{feff}').trim();
    let begins_comment = |at: &usize| {
        let (before, rest) = line.split_at(*at);
        // `cache #1` is a name.
        let is_number = *at > 0 && rest[1..].starts_with(|it: char| it.is_ascii_digit());
        let is_mark = (rest.starts_with('#') && !is_number) || rest.starts_with("//");
        is_mark && (before.is_empty() || before.ends_with(char::is_whitespace))
    };
    let end = line.match_indices(['#', '/']).map(|it| it.0).find(begins_comment);
    line[..end.unwrap_or(line.len())].trim_end()
}

/// A name and the weight behind it.
fn weighted(written: &str) -> Option<(&str, u32)> {
    let (name, weight) = written.rsplit_once(char::is_whitespace)?;
    let weight = weight.parse().ok().filter(|weight| *weight > 0)?;
    Some((name.trim_end(), weight))
}

/// The lines of standard input; empty ones are no keys.
struct Keys {
    lines: std::io::StdinLock<'static>,
    line: u64,
}

impl Keys {
    fn stdin() -> Self {
        Self { lines: std::io::stdin().lock(), line: 0 }
    }

    /// Reads all keys into memory, up to the limits.
    fn read_all(self) -> Result<Vec<String>, Failure> {
        let (mut keys, mut bytes) = (Vec::new(), 0);
        for key in self {
            let key = key?;
            bytes += key.len();
            if keys.len() == KEPT_KEYS_MAX || bytes > KEPT_BYTES_MAX {
                let mib = KEPT_BYTES_MAX >> 20;
                return Err(Failure::Input(say!(
                    "`bounded` takes at most {KEPT_KEYS_MAX} keys and {mib} MiB; give fewer keys, or use another scheme",
                    "`bounded` 最多接受 {KEPT_KEYS_MAX} 个键、{mib} MiB；请减少键的数量，或改用其他方案"
                )));
            }
            keys.push(key);
        }
        Ok(keys)
    }

    fn read(&mut self) -> Result<Option<String>, Failure> {
        loop {
            let mut bytes = Vec::new();
            self.line += 1;
            let line = self.line;
            let mut limited = self.lines.by_ref().take(KEY_MAX + 1);
            let read = limited.read_until(b'\n', &mut bytes);
            if read.map_err(|error| unreadable(line, &io_words(&error)))? == 0 {
                return Ok(None);
            }
            if bytes.len() as u64 > KEY_MAX {
                let longest = KEY_MAX >> 20;
                let why = say!("it is longer than {longest} MiB", "它长于 {longest} MiB");
                return Err(unreadable(line, &why));
            }
            let not_text = |_| unreadable(line, &say!("it is not UTF-8", "它不是 UTF-8 编码"));
            let key = String::from_utf8(bytes).map_err(not_text)?;
            let key = key.trim_end_matches(['\n', '\r']);
            // Some editors begin a file with a byte order mark.
            let key = match line {
                1 => key.strip_prefix('\u{feff}').unwrap_or(key),
                _ => key,
            };
            if line == 1 && key.contains('\r') {
                warn(&say!(
                    "line 1 of standard input holds a carriage return, and is taken as one key; end each key with a line feed",
                    "标准输入第 1 行中有回车符，整行被当作一个键；请用换行符结束每个键"
                ));
            }
            if !key.is_empty() {
                return Ok(Some(key.to_owned()));
            }
        }
    }
}

impl Iterator for Keys {
    type Item = Result<String, Failure>;

    fn next(&mut self) -> Option<Self::Item> {
        self.read().transpose()
    }
}

fn unreadable(line: u64, why: &str) -> Failure {
    Failure::Input(say!(
        "line {line} of standard input cannot be a key: {why}; write one key per line",
        "标准输入第 {line} 行不能作为键：{why}；请每行写一个键"
    ))
}
