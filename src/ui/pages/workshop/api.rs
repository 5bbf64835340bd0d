//! The names of `netsplit.pyi`, each with a line of help: for the tab *Functions*, and for the editor's completion.

use crate::i18n::Text;

/// How each name is used, and what it does.
#[rustfmt::skip]
pub static API: [(&str, Text); 22] = [
    ("reply(req, value)", Text::new("Answers a client. The value is optional.", "回答客户端。值可以省略。")),
    ("send(to, \"type\", x=1)", Text::new("Sends a message. It may be lost, late or doubled. It travels as JSON: no sets, and keys become texts.", "发送消息。消息可能丢失、迟到或重复。它以 JSON 传输：不能含集合，键会变成字符串。")),
    ("set_timer(\"name\", ms)", Text::new("Fires once, and replaces a timer of that name.", "只触发一次，会取代同名的定时器。")),
    ("cancel_timer(\"name\")", Text::new("Stops a timer, if it is set.", "取消已设置的定时器。")),
    ("disk.x", Text::new("Variables that survive a crash.", "崩溃后仍然保留的变量。")),
    ("node.x", Text::new("Variables that a crash loses, like global variables and timers.", "崩溃时会丢失的变量；全局变量和定时器也会丢失。")),
    ("me", Text::new("This server's number: `1` at S1.", "本服务器的编号：在 S1 上是 `1`。")),
    ("nodes", Text::new("The numbers of all servers, such as `(1, 2, 3)`.", "所有服务器的编号，例如 `(1, 2, 3)`。")),
    ("peers", Text::new("The numbers of the other servers, such as `(2, 3)` at S1.", "其他服务器的编号，例如在 S1 上是 `(2, 3)`。")),
    ("def on_first_start()", Text::new("Runs once, on an empty disk.", "磁盘为空时运行一次。")),
    ("def on_start()", Text::new("Runs at the start, and after every crash.", "启动时和每次崩溃之后运行。")),
    ("def on_request(req)", Text::new("A client asks. `req` is a dict, which may be kept or sent on.", "客户端发来请求。`req` 是字典，可以保存或转发。")),
    ("def on_message(src, msg)", Text::new("Server `src` has sent `msg[\"type\"]`, with fields such as `msg[\"x\"]`.", "服务器 `src` 发来了 `msg[\"type\"]`，以及 `msg[\"x\"]` 等字段。")),
    ("def on_timer(name)", Text::new("A timer has run out.", "定时器到期。")),
    ("announce(\"type\", x=1)", Text::new("Tells the checks, where the task asks for it.", "在题目要求时，把情况告知检查。")),
    ("can_commit(txn)", Text::new("In the assignment on commits: whether this server can commit the transaction.", "用于事务提交的作业：本服务器能否提交该事务。")),
    ("now()", Text::new("This server's clock, in milliseconds. It may jump.", "本服务器的时钟（毫秒），可能跳变。")),
    ("randint(a, b)", Text::new("A random whole number from `a` to `b`.", "`a` 到 `b` 之间的随机整数，含两端。")),
    ("print(…)", Text::new("Appears in the console below the stage.", "显示在舞台下方的控制台里。")),
    ("def show()", Text::new("Optional, for the stage: `{\"role\": …, \"facts\": {…}, \"strip\": […]}`.", "可选，决定舞台上显示什么：`{\"role\": …, \"facts\": {…}, \"strip\": […]}`。")),
    ("Message", Text::new("The type of `msg`, for annotations.", "`msg` 的类型，用于类型标注。")),
    ("Request", Text::new("The type of `req`, for annotations.", "`req` 的类型，用于类型标注。")),
];
