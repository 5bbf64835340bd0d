//! Generators of scripts, class lists and homework files. About a third of their output is damaged.

use netsplit::lessons::{self, Entry};
use netsplit::sim::Random;
use serde_json::json;

/// Every act. Capital letters stand for a node, a link, a time, a percentage and a message.
const ACTS: &str = "crash N;restart N;wipe N;pause N;resume N;slow N T;skew N -T;drift N P;lie N M;\
    disk N lies;disk N loses;disk N tears;disk N sound;cut L;heal L;partition N,N | N;\
    latency L fixed T;latency L uniform T T;latency L normal T T;latency L exponential T T;loss L P;\
    duplication L P;reordering L P;drop M;delay M T;duplicate M;deliver M;hold M;release M;\
    fire N 0x00;request N 0x00;request N 0x000101;stop schedules";
/// Fragments that mean something to a parser, a terminal or a spreadsheet.
const JUNK: &str = "\"|,|;|\t|\r|\n| |\0|\u{1b}|\u{9b}|\u{feff}|界|=|@|#|-|.|:|{|}|[|\\|null|18446744073709551616";
const NAMES: &str = "Ada|艾达||Lovelace, Ada|=1+2|\u{1b}=1+2|\t@A|a\nb|a\rb|\"";

pub fn any<'a, T>(all: &'a [T], random: &mut Random) -> &'a T {
    &all[random.below(all.len() as u64) as usize]
}

fn one_of<'a>(list: &'a str, separator: char, random: &mut Random) -> &'a str {
    let all: Vec<&str> = list.split(separator).collect();
    all[random.below(all.len() as u64) as usize]
}

fn damaged(text: String, random: &mut Random) -> Vec<u8> {
    let mut bytes = text.into_bytes();
    while random.below(3) == 0 {
        let from = random.below(bytes.len() as u64) as usize;
        let to = bytes.len().min(from + random.below(12) as usize);
        let new = match random.below(5) {
            0 => Vec::new(),
            1 => vec![random.below(256) as u8],
            2 => bytes[from..to].repeat(random.below(2_000) as usize),
            _ => one_of(JUNK, '|', random).into(),
        };
        bytes.splice(from..to, new);
    }
    bytes
}

/// A script: random acts, followed in half of the cases by one of the lesson's own scripts.
pub fn script(entry: &Entry, random: &mut Random) -> String {
    let mut text = String::new();
    let has_own = random.below(2) == 0;
    let mut at_ms = 0;
    for _ in 0..=random.below(3) {
        at_ms += if has_own { 0 } else { random.below(500) };
        text += &format!("{at_ms}ms ");
        let repeat = one_of("||every T: |every T x9 undo T: ", '|', random);
        for letter in repeat.chars().chain(one_of(ACTS, ';', random).chars()) {
            let same = letter.to_string();
            let values = match letter {
                'N' => "1;2;3;4;6;1;2;65536",
                'L' => "all;all;1>2;2-3;1>1",
                'T' => "0s;1ms;1ms;40ms;1s;600s;86400s;18446744073709551615us",
                'P' => "0%;10%;100%;100%;900%",
                'M' => "0;1;7;65535",
                _ => &same,
            };
            text += one_of(values, ';', random);
        }
        text.push('\n');
    }
    match has_own {
        true => text += any((entry.breakages)(), random).script,
        false if random.below(100) == 0 => text += "1000000000s end",
        false => text += "3s end",
    }
    String::from_utf8_lossy(&damaged(text, random)).into_owned()
}

/// The lesson, task and link of every stored solution.
pub fn solutions() -> Vec<[String; 3]> {
    let mut all = Vec::new();
    for id in lessons::all().iter().map(|entry| entry.about.id) {
        let path = crate::common::record_path(id, "runs.txt");
        let runs = std::fs::read_to_string(path).expect("every lesson has stored runs");
        let tasks = runs.lines().filter_map(|line| line.strip_prefix("task.")?.split_once(' '));
        all.extend(tasks.map(|(task, link)| [id, task, link].map(str::to_owned)));
    }
    all
}

pub fn class_list(solutions: &[[String; 3]], random: &mut Random) -> Vec<u8> {
    let (separator, ending) = (one_of(",|;|\t", '|', random), one_of("\n|\r\n|\r", '|', random));
    let mut text = one_of("|\u{feff}|name,task,link\n", '|', random).replace(',', separator);
    for _ in 0..=random.below(2) {
        let [_, task, link] = any(solutions, random);
        let name = one_of(NAMES, '|', random);
        text += &format!("\"{name}\"{separator}{task}{separator}{link}{ending}");
    }
    damaged(text, random)
}

pub fn homework_file(solutions: &[[String; 3]], random: &mut Random) -> Vec<u8> {
    let name = one_of(NAMES, '|', random);
    let mut file = json!({ "netsplit": "homework", "version": 1, "name": name });
    for _ in 0..=random.below(2) {
        let [lesson, task, link] = any(solutions, random);
        file["solved"][lesson][task] = json!(link);
    }
    damaged(file.to_string(), random)
}
