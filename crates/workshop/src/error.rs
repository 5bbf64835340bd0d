//! The errors of a student's program, such as exceptions and exceeded limits, and their messages and hints.

use crate::effects::{BYTES_MAX, COUNT_MAX, NAME_CHARS_MAX, REPLY_BYTES_MAX, traceback};
use crate::invisible::{self, Invisible};
use crate::json::cut;
use crate::protocol::TIMERS_MAX;
use engine::i18n::{Text, text};
use python::{Done, Stop};
use serde::Serialize;

#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Error {
    /// An exception: its line in the program, and Python's own words.
    Raised(Option<u32>, String),
    /// The handler used up its budget of work, at this line.
    Endless(Option<u32>),
    TooDeep(Option<u32>),
    /// The program used a real clock or JavaScript, at this line.
    Unavailable(Option<u32>),
    /// The interpreter's memory is full or corrupt.
    Broken,
    /// The function on this line is never called, and has nearly the name of this handler, which is missing.
    Misspelt(u32, &'static str),
    /// This call was given something that JSON cannot hold.
    NotJson(String),
    NoRequest,
    LongName,
    LongReply,
    TooMuch,
    TooManyTimers,
    /// The handler's output cannot be parsed.
    Damaged,
    /// The program announced "can_commit" instead of calling that function.
    OwnVote,
}

impl Error {
    /// The error with which a call ended.
    pub fn of(done: &Done) -> Option<Self> {
        let traceback = traceback(&done.text);
        let line = traceback.and_then(|text| {
            let (_, rest) = text.rsplit_once("File \"node.py\", line ")?;
            leading_number(rest)
        });
        Some(match done.stop {
            Some(Stop::Fuel) => Self::Endless(line),
            Some(Stop::Depth) => Self::TooDeep(line),
            Some(Stop::Unavailable) => Self::Unavailable(line),
            Some(_) => Self::Broken,
            None => {
                let is_frame = |it: &&str| it.starts_with("Traceback") || it.starts_with("  File ");
                let words = traceback?.lines().find(|line| !is_frame(line));
                let words = words.unwrap_or_default().trim_end_matches([':', ' ']);
                Self::Raised(line, cut(words, 200))
            }
        })
    }

    /// What went wrong at a node, with the line and a hint where there are any.
    pub fn words(&self, node: &str, source: &str) -> Text {
        let line = match *self {
            Self::Raised(line, _) | Self::Endless(line) => line,
            Self::TooDeep(line) | Self::Unavailable(line) => line,
            Self::Misspelt(line, _) => Some(line),
            _ => None,
        };
        // The source up to the failing line. For an unclosed bracket, Python names a line beyond the end.
        let lines: Vec<_> = source.lines().take(line.unwrap_or(0) as usize).collect();
        let invisibles = invisible::all_in(source);
        let cause = invisibles.iter().find(|it| it.line == lines.len());
        let cause = cause.or_else(|| invisibles.iter().find(|it| self.mentions(it)));
        let Text { en, zh } = match (self, cause) {
            // The usual hint would mislead.
            (Self::Raised(_, words), Some(cause)) => cause.after(&Text::same(words.clone())),
            (_, Some(cause)) => cause.after(&self.description(&lines)),
            (_, None) => invisible::noted(self.description(&lines), source),
        };
        match Some(lines.len()).filter(|line| *line > 0) {
            Some(line) => Text::made(format!("{node}, line {line}: {en}"), format!("{node}，第 {line} 行：{zh}")),
            None => Text::made(format!("{node}: {en}"), format!("{node}：{zh}")),
        }
    }

    /// Whether the exception mentions the identifier that contains this invisible character.
    fn mentions(&self, invisible: &Invisible) -> bool {
        let Self::Raised(_, words) = self else {
            return false;
        };
        let mut names = words.split([' ', '\'']).filter(|name| !name.is_empty());
        names.any(|name| name == invisible.name)
    }

    /// The message and its hint, without a location. `lines` is the source up to and including the failing line.
    fn description(&self, lines: &[&str]) -> Text {
        match self {
            Self::Raised(_, words) => match hint(words, lines) {
                Some(Text { en, zh }) => Text::made(format!("{words}. {en}"), format!("{words}。{zh}")),
                None => Text::same(words.clone()),
            },
            Self::Endless(_) => Text::new(
                "The handler did not end. A handler cannot wait: set a timer, and return.",
                "处理函数没有结束。处理函数不能等待：请设置定时器，然后返回。",
            ),
            Self::TooDeep(_) => TOO_DEEP.clone(),
            Self::Unavailable(_) => Text::new(
                "A node has no real clock and no browser. To wait, use set_timer(). For the time, use now().",
                "节点没有真实的时钟，也无法访问浏览器。要等待，请用 set_timer()；要读时间，请用 now()。",
            ),
            Self::Misspelt(_, handler) => text!(
                "Nothing calls this function. Did you mean {handler}?",
                "这个函数不会被调用。是否想写 {handler}？"
            ),
            Self::Broken => Text::new(
                "Python broke down. Its memory is full or damaged.",
                "Python 无法继续运行：内存已满或已损坏。",
            ),
            Self::NotJson(call) => text!(
                "{call} was given something that is not JSON, such as an infinite number.",
                "{call} 的参数无法写成 JSON，例如无穷大。"
            ),
            Self::NoRequest => {
                Text::new("reply(…) was given a request that no client made.", "reply(…) 收到的请求不是客户端发出的。")
            }
            Self::LongName => text!(
                "A type or a timer's name has more than {NAME_CHARS_MAX} characters.",
                "消息类型或定时器名称超过了 {NAME_CHARS_MAX} 个字符。"
            ),
            Self::LongReply => text!(
                "reply(…) was given more than {REPLY_BYTES_MAX} bytes.",
                "reply(…) 的回答超过了 {REPLY_BYTES_MAX} 字节。"
            ),
            Self::TooMuch => text!(
                "One handler sent, printed or set more than {COUNT_MAX} things, or more than {0} KB.",
                "一个处理函数发送、打印或设置的内容超过了 {COUNT_MAX} 项或 {0} KB。",
                BYTES_MAX / 1000
            ),
            Self::TooManyTimers => {
                text!("More than {TIMERS_MAX} timers are set at once.", "同时设置的定时器超过了 {TIMERS_MAX} 个。")
            }
            Self::OwnVote => Text::new(
                "A program cannot announce “can_commit”. Call can_commit(txn), which gives the answer.",
                "程序不能宣布“can_commit”。请调用 can_commit(txn)，由它给出回答。",
            ),
            Self::Damaged => Text::new("The node's output is damaged.", "节点的输出已损坏。"),
        }
    }
}

fn leading_number(text: &str) -> Option<u32> {
    text.split(|it: char| !it.is_ascii_digit()).next()?.parse().ok()
}

/// Extracts the line number from a violation's message, such as "S1, line 3: …".
pub fn line_of(why: &Text) -> Option<u32> {
    let (place, _) = why.en.split_once(':')?;
    leading_number(place.split_once(", line ")?.1)
}

static TOO_DEEP: Text = Text::new("Calls are nested too deeply. Use a loop.", "调用嵌套太深。请改用循环。");

/// Each hint, after the fragments of exception messages that select it. The first match wins.
#[rustfmt::skip]
static HINTS: &[(&[&str], Text)] = &[
    (&["Expected an indented block"], Text::new("After a colon, the next line must be indented.", "冒号后面的下一行必须缩进。")),
    (&["IndentationError"], Text::new("Indent the lines of a block alike, by four spaces.", "同一代码块的各行缩进要一致，每层四个空格。")),
    (&["'Disk' object doesn't", "'Disk' object isn't", "'Node' object doesn't", "'Node' object isn't"], Text::new("disk and node are not dicts: write disk.total.", "disk 和 node 不是字典，请写成 disk.total。")),
    (&["'Disk' object has no attribute"], Text::new("Give it a first value in on_first_start().", "请在 on_first_start() 里给它一个初始值。")),
    (&["'Node' object has no attribute"], Text::new("A crash empties node. Give it a value in on_start().", "崩溃会清空 node。请在 on_start() 里给它赋值。")),
    (&["name of a timer is a str"], Text::new("Write it as a text, such as f'retry {value}'.", "请写成字符串，例如 f'retry {value}'。")),
    (&["there is no node '"], Text::new("A server is a number, not a text. Use int().", "服务器编号是数字，不是字符串。请用 int() 转换。")),
    (&["KeyError"], Text::new("The dict lacks this key. In a message, every key arrives as a str.", "字典里没有这个键。消息里的键在到达时都会变成字符串。")),
    (&["local variable referenced before"], Text::new("Keep what outlasts a handler in node or disk.", "需要跨处理函数保留的数据，请放进 node 或 disk。")),
    (&["ImportError", "AttributeError: module "], Text::new("This Python has only part of CPython's library.", "这里的 Python 只有 CPython 标准库的一部分。")),
    (&["'range' object has no", "'bool' object has no", "'function' object has no", "'generator' object has no", "'__cause__'", "'__traceback__'", "'__doc__'", "name 'UnboundLocalError'", "name 'RecursionError'"], Text::new("If CPython has this, the workshop's Python lacks it.", "如果 CPython 有这个功能，那么这里的 Python 没有。")),
    (&["object to str implicitly", "join expects a list of str"], Text::new("A str is needed here. Unlike in CPython, a member of an enum does not do: use its value.", "这里需要字符串。与 CPython 不同，枚举成员不能代替字符串，请用它的 value。")),
    (&[" cannot hold a "], Text::new("A disk holds numbers, texts, containers, and objects of the program's top-level classes.", "磁盘只能保存数字、字符串、容器，以及程序顶层定义的类的对象。")),
    (&["is not JSON serializable"], Text::new("Messages and answers travel as JSON. Turn a set into a list, a dataclass into asdict(…), and an enum into its value.", "消息和回答以 JSON 传输。请把集合转成列表，dataclass 用 asdict(…) 转换，枚举用它的 value。")),
    (&["TypeError: keys must be"], Text::new("In a message, a key cannot be a tuple. Send a list of pairs.", "消息里的键不能是元组。请改发由键值对组成的列表。")),
    (&["changed size during iteration"], Text::new("Loop over a copy: for key in list(…).", "请遍历它的副本：for key in list(…)。")),
    (&["has no function on_", "TypeError: on_message()", "TypeError: on_request()", "TypeError: on_timer()", "TypeError: on_start()", "TypeError: on_first_start()"], Text::new("The handlers are on_first_start(), on_start(), on_message(src, msg), on_request(req) and on_timer(name).", "处理函数有 on_first_start()、on_start()、on_message(src, msg)、on_request(req) 和 on_timer(name)。")),
    (&["name 'true'", "name 'false'", "name 'null'"], Text::new("Python writes True, False and None.", "Python 里要写成 True、False 和 None。")),
    (&["'NoneType'"], Text::new("A value here is None. Test for that first.", "这里有一个值是 None，请先判断。")),
    (&["'list', 'tuple'", "'tuple', 'list'"], Text::new("A tuple in a message arrives as a list. Use lists on both sides.", "消息里的元组在到达时会变成列表。请在两边都使用列表。")),
    (&["TypeError: send() takes"], Text::new("Count the arguments. A message's fields need names: send(to, \"ask\", term=1).", "请核对参数个数。消息的字段要写出名字：send(to, \"ask\", term=1)。")),
    (&["MemoryError"], Text::new("A node has about 600 KB. Garbage is collected only between handlers.", "每个节点约有 600 KB 内存，而且只在两次处理之间回收。")),
    (&["OSError"], Text::new("A node has no files. Use disk.", "节点没有文件，请使用 disk。")),
    (&["unsupported type for __hash__"], Text::new("A list or a dict cannot be a key, or a member of a set. A tuple in a message arrives as a list: use tuple(…).", "列表和字典不能作为键，也不能放进集合。消息里的元组在到达时会变成列表，请用 tuple(…) 转换。")),
];

fn hint(words: &str, lines: &[&str]) -> Option<Text> {
    let code = lines.last().unwrap_or(&"");
    if code.contains(['：', '（', '）', '，', '；', '“', '”', '‘', '’', '【', '】', '\u{3000}'])
        && (words.starts_with("SyntaxError") || words.starts_with("NameError"))
    {
        return Some(Text::new("This line has full-width punctuation. Use ASCII.", "这一行有全角标点，请改用半角。"));
    }
    if words.starts_with("SyntaxError") {
        return Some(syntax_hint(without_comment(code)));
    }
    if let Some((_, name)) = words.split_once("'dict' object has no attribute ") {
        let name = name.trim_matches('\'');
        return Some(text!(
            "A message or a request is a dict: write [\"{name}\"], not .{name}.",
            "消息和请求都是字典，请写成 [\"{name}\"]，而不是 .{name}。"
        ));
    }
    if words.contains("recursion depth") || words.contains("pystack exhausted") {
        return Some(TOO_DEEP.clone());
    }
    let found = HINTS.iter().find(|(fragments, _)| fragments.iter().any(|it| words.contains(it)));
    found.map(|(_, hint)| hint.clone())
}

/// A line without its comment.
fn without_comment(line: &str) -> &str {
    line.split('#').next().unwrap_or_default().trim()
}

fn syntax_hint(code: &str) -> Text {
    let first = code.split([' ', '(', ':']).next().unwrap_or_default();
    let is_condition = matches!(first, "if" | "elif" | "while");
    let opens = is_condition || matches!(first, "def" | "for" | "else" | "try" | "except" | "class");
    match () {
        () if opens && !code.contains(':') => {
            Text::new("This line needs a colon at its end.", "这一行的末尾缺少冒号。")
        }
        () if is_condition && code.contains(" = ") => {
            Text::new("Compare with ==, not with =.", "比较要用 ==，不是 =。")
        }
        () => Text::new(
            "Check the brackets and quotes here and in the line before.",
            "请检查这一行和上一行的括号与引号。",
        ),
    }
}
