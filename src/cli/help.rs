//! The Chinese text of `--help`. The English text is next to each argument, in `args`.

use super::output::is_coloured;
use super::words::lang;
use crate::i18n::Lang;
use clap::{Arg, Command};
use std::io::Write;

const TEMPLATE: &str = "{about-with-newline}\n用法：{usage}\n\n{all-args}{after-help}";

/// The description of the whole program.
const ABOUT: &str = "真实的容错算法，以及让它们出错的各种办法：运行与网页上的完全相同。

退出状态：0 表示完成且所有性质成立，1 表示有性质被违反，2 表示用法或输入有误，
3 表示得出结论之前就达到了上限，130 表示被 Ctrl-C 中断。";

/// Every command and its description.
const COMMANDS: &[(&str, &str)] = &[
    ("lessons", "列出各课及其参数、请求和说谎方式。"),
    ("run", "运行一课，输出这次运行的摘要，以及各条性质是否成立。"),
    ("fuzz", "在随机故障下运行一课，每个种子一次，直到有性质被违反。"),
    ("explore", "由近及远地遍历一课或一个模型能到达的所有状态，直到有性质被违反。"),
    ("measure", "反复测量一课自身的代码，并与理论值对照；不写实验时列出可以测量的内容。"),
    ("compare", "并排运行几次，同一时刻发生同样的故障，输出各自的代价与成果；不写名称时列出全部比较。"),
    ("what-if", "按你给出的数值，让各个方案经历同样的事故，输出客户端得到的结果；不写问题时列出全部问题。"),
    ("design", "用某一关的事故检验一家网店的设计，输出记分卡。过关时退出状态为 0，否则为 1。"),
    ("check", "把你的 Python 程序当作某个编程作业的节点，在随机故障下运行，直到有一次运行失败。"),
    ("grade", "逐一重放全班提交的运行，判断各自的任务是否完成。"),
    ("questions", "输出一课的练习题及其答案和理由。"),
    ("hash", "从标准输入读取键（每行一个），按指定的放置方案给出每个键所在的节点。"),
    ("lin", "判断一段记录下来的历史是否可线性化，或是否满足顺序一致性、因果一致性，并给出作为证明的顺序或操作。"),
    ("script", "说明脚本的写法，每种操作各举一例。"),
    ("serve", "向本机或教室的网络提供网站，直到按下 Ctrl-C。"),
    ("help", "显示整个程序或某个命令的说明。"),
];

/// Every argument: its command (`*` for all that have it), its name, its description.
const ARGUMENTS: &[(&str, &str, &str)] = &[
    ("*", "help", "显示说明。"),
    ("*", "version", "显示版本。"),
    ("*", "lang", "使用的语言：en 或 zh-CN；不写则跟随终端的语言。"),
    ("*", "json", "输出 JSON。"),
    ("*", "nodes", "服务器的数量。"),
    (
        "*",
        "variant",
        "错误变体的名称。`fuzz` 会用该课为此指定的参数来寻找它，写 `all` 则依次寻找每个变体。",
    ),
    ("*", "params", "这一课的一个参数；可以写多次。"),
    ("*", "keep_going", "发现违反之后继续。"),
    ("*", "max_seconds", "大约这么多秒之后停止，并输出已有的结果。"),
    (
        "lessons",
        "variants",
        "不列参数，改为列出故意设置的错误：每个变体违反什么，以及能说明它的最短运行。",
    ),
    ("design", "level", "关卡：1 到 8；`open` 是开放关，有全部部件和另外两种事故，不限预算；不写则为 8。"),
    ("design", "brief", "不选关卡，改选一位客户的委托：start-up、news、tickets、taxi、bank 或 market。自己编写的委托，请填其任务 ID 中 `brief-` 之后的部分。"),
    ("design", "params", "设计中的一个选项；可以写多次。其余选项与初始设计相同。"),
    ("questions", "lesson", "一节带有“练习”标签页的课。使用 --export 时，也可以是任何一课、`all` 或试卷的链接。"),
    ("questions", "kind", "只输出这一种题型，例如 `vote`。使用 --export 时，`guide` 表示固定题目。"),
    ("questions", "count", "抽取这么多道不同的题，各题型和情形轮流出现；不写则输出全部。"),
    ("questions", "seed", "决定 --count 和 --versions 抽到哪些题；不写则为 1。"),
    ("questions", "export", "输出一个文件：html 是纸质试卷，key 是参考答案，moodle 是 Moodle XML 题库。"),
    ("questions", "title", "试卷或题库的标题。"),
    ("questions", "date", "考试的日期与时间，按所写的原样印出。"),
    ("questions", "instructions", "题目上方的考试说明；不写则说明没有部分得分。"),
    ("questions", "points", "纸质试卷上每道题的分值；不写则为 1，写 0 则不印分值。"),
    ("questions", "versions", "生成这么多套试卷，各套的情形相同而时刻不同；不写则为一套。"),
    ("questions", "only", "只输出这个字母所指的那一套试卷。纸质试卷有多套时必须给出。"),
    ("questions", "whole_pools", "把试卷所用题型的全部题目，以及所用各课的固定题目，都放入 Moodle 题库。"),
    ("questions", "site_url", "参考答案中的链接所指向的网站；不写则取试卷链接中的网站，或 `netsplit serve` 的地址。"),
    ("run", "lesson", "课名；`netsplit lessons` 会列出各课。"),
    ("run", "seed", "决定这次运行中的所有随机数；不写则为 1。"),
    (
        "run",
        "link",
        "分享链接中的运行：含有 `run=...` 的网页地址，或 `run=` 之后的部分。",
    ),
    ("run", "script", "要执行的脚本；`-` 表示从标准输入读取。脚本的写法见 `netsplit script`。"),
    (
        "run",
        "until",
        "运行到什么时刻，例如 `30s`。不写则到脚本结束或链接所指的时刻；两者都没有时为 10 s。",
    ),
    ("run", "trace", "输出发生的一切，每行一个事件，并标出脚本所用的消息编号。"),
    (
        "run",
        "history",
        "输出客户端的请求与答复，每行一个请求，并说明是否可线性化。",
    ),
    ("run", "export", "把这次运行输出为其他工具的格式，不输出别的：csv 和 json 含全部事件；edn 是 Jepsen 写法的客户端历史（netsplit lin 能读）；mermaid 是时序图；shiviz 是带向量时钟的日志（请上传文件，不要粘贴）；otlp 是供 Jaeger 使用的跨度。"),
    ("run", "key", "与 `--export edn` 一起用：只输出这个键的历史，写成单个寄存器的历史。Knossos 的命令行不认 [键 值] 形式的值，需要这个选项。"),
    ("run", "explain", "用网页上的句子，输出每个故障之后发生的事。"),
    ("run", "print_script", "把这次运行输出为可以重放的脚本。"),
    ("fuzz", "lesson", "课名，或 `all`。"),
    (
        "fuzz",
        "seeds",
        "种子的范围：含 A，不含 B。寻找变体时可以不写：从 0 开始，次数以该课给出的上限为准。",
    ),
    (
        "fuzz",
        "disk_faults",
        "加入磁盘故障：lies（谎称已写入）、loses（丢失写入）和 tears（写到一半崩溃）；也可只列出其中几种，如 `--disk-faults=tears`。丢失写入可能使正确的协议出错。",
    ),
    (
        "fuzz",
        "late_messages",
        "扣留或复制个别消息，在重启、清空磁盘或更换领导者之后随即送达。客户端也会崩溃；你没有设定的参数由每个种子随机抽取。只检查安全性。",
    ),
    (
        "fuzz",
        "lasting_faults",
        "让一部分故障永远持续，即本课声称能承受的那些。健康客户端的每个请求仍须得到服务，每条关于进展的保证仍须兑现。",
    ),
    (
        "fuzz",
        "guided",
        "每个种子的常规运行结束后，从保存的状态继续，并针对事件注入故障。这能找到需要多个罕见事件才会出现的违反。与 `--minimise` 一起使用时，还会寻找更短的运行。",
    ),
    (
        "fuzz",
        "minimise",
        "精简找到的运行，并输出为脚本：操作更少、节点更少、发生更早。",
    ),
    (
        "fuzz",
        "keep_going",
        "发现违反之后继续，并输出每一个违反性质的种子。",
    ),
    (
        "explore",
        "what",
        "课名；或 model:two-phase-commit、model:tcommit、model:paxos。",
    ),
    ("explore", "seed", "决定这一课运行中的所有随机数；不写则为 1。"),
    ("explore", "property", "只看该课的这一条性质；不写则看全部。"),
    (
        "explore",
        "drops",
        "最多丢弃多少条消息（不适用于模型）；不写则为 0。只是永不到达的消息不计在内。",
    ),
    ("explore", "duplicates", "最多重复多少条消息（不适用于模型）；不写则为 0。"),
    ("explore", "crashes", "服务器最多崩溃多少次（不适用于模型）；不写则为 0。"),
    ("explore", "timers", "定时器最多触发多少次（不适用于模型）；不写则为 2。"),
    ("explore", "requests", "用户最多发出多少次请求（不适用于模型）；不写则为 1。"),
    ("explore", "lies", "节点最多开始说谎多少次（不适用于模型）；不写则为 0。"),
    (
        "explore",
        "disks",
        "服务器的磁盘最多出多少次故障：谎称已写入、丢失一次写入，或写到一半断电（不适用于模型）；不写则为 0。",
    ),
    (
        "explore",
        "n",
        "资源管理器的数量（model:two-phase-commit、model:tcommit）；不写则为 3。",
    ),
    ("explore", "acceptors", "接受者的数量（model:paxos）；不写则为 3。"),
    ("explore", "values", "值的数量（model:paxos）；不写则为 2。"),
    ("explore", "ballots", "提案编号（ballot）的数量（model:paxos）；不写则为 2。"),
    (
        "explore",
        "symmetry",
        "若模型或这一课声明了可以互换的对象，把互换后相同的状态算作一个。",
    ),
    (
        "explore",
        "max_states",
        "最多保存多少个状态；探索一课时，不写则为 1000000。",
    ),
    (
        "explore",
        "max_mb",
        "最多用多少百万字节保存状态；不写则为 2000。",
    ),
    ("explore", "max_seconds", "最多搜索多少秒。"),
    (
        "compare",
        "what",
        "比较的名称，或者两次以上运行的链接。每次运行使用各自链接中的设置；种子和所做的操作取自第一个链接。",
    ),
    ("compare", "seed", "决定各次运行中的所有随机数。"),
    ("compare", "until", "运行到什么时刻；不写则为 60s。"),
    ("what-if", "question", "问题的名称，或网页上某张表的地址；不写则列出全部问题，以及各自的数值和每一行的设置。"),
    ("what-if", "params", "这个问题的一个数值；可以写多次。"),
    ("what-if", "rows", "一行的各项设置，用逗号分隔，例如 `300,3,200`；末尾省略的取默认值。最多写六次，这些行会取代表中原有的行。"),
    ("what-if", "seed", "每格第一次运行的种子，其余各次依次加一；不写则取地址中的种子，或 1。"),
    ("what-if", "sweep", "另外按大约七种规模尝试同一种事故，指出每一行在哪里撑不住。"),
    ("what-if", "csv", "输出 CSV：每次运行一行，含各项数据和链接。"),
    ("measure", "experiment", "实验名称；不写则列出全部实验。"),
    ("measure", "params", "实验的一个参数；可以写多次。"),
    ("measure", "trials", "每个点试验多少次。"),
    ("measure", "seed", "决定每次试验中的所有随机数；不写则为 1。"),
    ("check", "assignment", "编程作业的名称，见下面的列表。"),
    ("check", "file", "程序；`-` 表示从标准输入读取。"),
    ("check", "seeds", "种子的范围：含 A，不含 B，每个种子运行一次；不写则为 0..500。"),
    ("check", "starter", "输出起始程序。"),
    ("check", "trace", "输出失败的那次运行的每一步：打印的内容、消息、变量的变化及其行号。没有失败时，输出一次无故障的运行。"),
    (
        "grade",
        "files",
        "收到的作业，保持平台给出的原样即可：ZIP 文件、文件夹、网页导出的文件、CSV、XLSX、HTML、邮件、文本或 `.py` 文件；`-` 表示从标准输入读取。列表的列为 name、task、link（姓名、任务、链接）。任务写作 `任务`、`课名/任务`、`workshop/编程作业` 或它的标题。

结果以 CSV 写到标准输出：name、task、solved（yes 或 no）、why（原因）、steps（运行的步数）、faults（用到的故障及次数）、digest（分享时刻的摘要）。无法评分的提交也占一行，并说明原因。如果某个文件中没有可以评分的内容，会在标准错误中指出，退出状态为 2。如果有作业不清楚属于谁，受影响的成绩会留空，退出状态也是 2。",
    ),
    ("grade", "course", "课程的链接。它决定哪些任务计分，以及每名学生是否使用自己的种子。"),
    ("grade", "marks", "输出成绩：每名学生一行，每个任务一列，另有总分和备注。"),
    ("grade", "into", "输出这份成绩册，并在其中一列填入总分：Moodle 的评分工作表或其他平台导出的 CSV。原文件不会改动。"),
    ("grade", "column", "要填写的列的标题或序号；无法自动确定时使用。"),
    ("grade", "roster", "全班名单（CSV、XLSX、ODS 或 HTML）。会在每份作业的路径、所在行或发件人中查找名单里的学号、邮箱、小组和姓名。`--into` 的成绩册也起同样的作用。"),
    ("grade", "name_column", "表格中姓名一列的标题或序号。姓和名分作两列时，写两次。"),
    ("grade", "id_column", "表格中学号一列的标题或序号。"),
    ("grade", "max", "完成全部任务所得的成绩；成绩册没有写明满分时使用。与 `--marks` 同用时会增加一列 `grade`。"),
    ("grade", "count_site_runs", "网站自带的运行也计分。"),
    ("grade", "ignore_seeds", "即使运行用的是学生各自的种子，也不要求 `--course`，直接输出成绩。这时抄来的运行也会得分。"),
    ("grade", "count_shared_runs", "分不清是学生的还是题目自带的运行，一律计分。"),
    ("grade", "ignore_shared_runs", "这类运行一律不计分。"),
    ("grade", "ignore_unread", "即使有可能提高成绩的内容无法读取（例如 PDF 或损坏的链接），也照常给出成绩。"),
    ("grade", "same_student", "按提示给出的写法，回答关于某份作业的问题。`A=B` 把作业 A 计入学生 B 名下，`A=B:copied` 把它记在 B 名下但不计分，`A=none` 表示它不是本班的作业。只写一个学号时，填写这个学号的人都算作同一名学生。可以多次给出。"),
    ("grade", "output", "把结果写入这个文件，而不是标准输出。如果没有结果，文件保持原样。"),
    ("grade", "seeds", "检查程序所用的种子：含 A，不含 B；不写则为 0..500。"),
    (
        "hash",
        "scheme",
        "modulo、ring、bounded、rendezvous、jump、maglev 或 ketama。键和节点名用 XXH64 求哈希，ketama 则用 MD5。对 jump 而言，十进制数字组成的键就是那个 64 位整数。",
    ),
    (
        "hash",
        "nodes",
        "节点的数量，此时节点名为 0、1……；或每行一个节点名的文件，其中 `#` 之后是注释。",
    ),
    (
        "hash",
        "vnodes",
        "每个节点在环上的点数（ring、bounded）；不写则为 100。",
    ),
    (
        "hash",
        "load_factor",
        "任何节点的键数都不超过平均值的这么多倍，向上取整（bounded）；不写则为 1.25。",
    ),
    (
        "hash",
        "table",
        "查找表的大小，须为质数（maglev）；不写则为 65537。",
    ),
    (
        "hash",
        "weights",
        "节点带有权重：文件的每一行写名字和一个整数（rendezvous、maglev、ketama）。",
    ),
    ("lin", "model", "客户端使用的对象：register、cas-register、kv、lock、reentrant-lock、fenced-lock、semaphore、queue、unordered-queue、set、counter、bank 或 versioned-kv。"),
    ("lin", "files", "历史文件，可以有多个，每个各得一个结论；`-` 表示从标准输入读取。"),
    (
        "lin",
        "limit",
        "对每个键最多检查多少个中间状态（哪些操作已经生效，以及由此得到的状态）；不写则为 5000000。",
    ),
    ("lin", "max_mb", "每个键最多用多少百万字节；不写则为 2000。"),
    ("lin", "max_seconds", "最多检查多少秒。"),
    (
        "lin",
        "initial",
        "历史开始之前对象中的值，按 EDN 书写；不写则为空。计数器写一个数，信号量写许可的个数，银行写各账户的余额：{0 10, 1 20}。",
    ),
    ("lin", "field", "指明哪个字段是什么，例如 `--field output=val`；可以写多次。角色有 client、op、key、value、version、output、status、call、return 和 ignore。嵌套的字段写成 `reply.val`。`--field 2=delete` 说明某个编号代表哪种操作。"),
    ("lin", "svg", "输出 SVG 图：每个客户端一行，并标出生效顺序或相互矛盾的操作。"),
    ("lin", "no_why", "只给出结论，不说明原因。"),
    ("lin", "consistency", "要检查的一致性模型：linearizable（可线性化）、sequential（顺序一致性）或 causal（因果一致性）；不写则为 linearizable。后两种只接受读和写，并且把所有键放在一起判断。"),
    (
        "serve",
        "host",
        "监听的 IP 地址；不写则为 127.0.0.1。写 0.0.0.0 时，同一网络中的任何人都能打开网站，并会输出二维码。",
    ),
    ("serve", "port", "监听的端口；不写则为 8000。写 0 则任选一个空闲端口。"),
    (
        "serve",
        "site",
        "构建好的网站所在的文件夹。不写则使用本程序内置的网站；没有内置时，从源代码构建一次，存入用户的缓存。",
    ),
];

/// The end of the help of `explore`.
const COUNTS: &str = "深度是到达已发现的最远状态所需的最少动作数，初始状态的深度为 0。
TLC 和 Stateright 统计的是这条路径上的状态数，因此比这里多 1。";

/// The text that follows the help for `hash`.
const SCHEMES: &str = r#"H(text, seed) 是 text 各字节的 XXH64；H(text) 即 seed 为 0。key 是键，NAME 是节点的名字。
节点按在列表中的位置从 0 开始编号，共 n 个；w 是节点的权重，默认为 1。

  modulo      H(key) mod n
  ring        节点的各个点为 H("NAME-0")、H("NAME-1")……；键属于位于 H(key) 或其后的第一个点，
              最后一个点之后回到第一个
  bounded     同 ring，但跳过已满的节点：共 m 个键、负载系数为 c 时，每个节点最多 c m / n 个
              （向上取整）。键按给出的顺序放置，最多 2000000 个、64 MiB
  rendezvous  H(b, H(NAME)) 最大的节点，其中 b 是 H(key) 的 8 个字节，低位在前。权重不全相同时取
              -权重 / ln x 最大者，其中 x 是（上述哈希的高 53 位 + 1/2）/ 2^53
  jump        Lamping 与 Veach 2014，图 1，输入为 H(key)；键本身是 64 位整数时直接用它
  maglev      Eisenbud 等 2016，3.4 节，offset = H(NAME, 0) mod M，skip = H(NAME, 1) mod (M - 1) + 1；
              键属于第 H(key) mod M 项。在第 r = 0、1……轮，若 floor((r + 1) w / W) > floor(r w / W)，
              则该节点填一项；W 是最大的权重
  ketama      同 libketama：r 从 0 到 L - 1，"NAME-r" 的 MD5 摘要给出四个 32 位的点，低位字节在前；
              键的位置是其摘要的前 32 位，键属于该位置或其后的第一个点。多个节点的点重合时，取名字按
              字节排序最靠前者。L = floor(f(f(f(w) / f(S)) * 40 * n))，其中 S 是权重之和，f 表示舍入到
              单精度。权重相同时 L 通常为 40，但节点数为 61 或 122 时是 39

对 modulo、jump 和 maglev 来说，列表的顺序有影响。
文本输出会把制表符以外的控制字符替换为 U+FFFD；需要原样的键时请用 --json。"#;

/// The text that follows the help for `lin`.
const HISTORIES: &str = r#"历史是按发生顺序排列的事件。每个事件属于一个进程（用数字或名字表示）：它发起一个操作（invoke），
或者得知所发起的操作如何结束：ok 表示完成；fail 表示没有发生；info 表示结果未知，之后任何时刻
都可能生效，也可能永远不会。一个进程同一时刻只做一件事；得到 info 之后，用数字表示的客户端
以新的进程号继续。故障（:nemesis）只计数，不检查。

Jepsen 的日志，历来的各种写法都可以，也可以夹杂其他行：
  INFO  jepsen.util - 0 :invoke :write 3
  INFO  jepsen.util - 0 :ok     :write 3
EDN，一个接一个的映射，或放在一个向量里；也可以是依次写有 process、type、f、value 的向量：
  {:process 0, :type :invoke, :f :put, :key "a", :value "x"}
JSON，一个接一个的对象，或放在一个数组里：
  {"process": 0, "type": "ok", "f": "cas", "value": [1, 2]}
也可以每个操作写一条记录，带上调用和返回的时间（数字或 ISO 8601 格式）：
  {"client": 1, "op": "get", "key": "a", "call": 30, "output": "x", "return": 40}
没有读取的字段会被列出。如果其中某个可能决定结论，须先用 --field 说明它是什么，才会检查。

各个模型支持的 f，以及 value 的含义：
  register      read（读到的值，null 表示没有值）、write、delete
  cas-register  另有 cas：[旧值 新值]；ok 且值为 false 表示比较过，但没有设置
  kv            get、put、append（字符串）、cas、delete；各个键分别检查。键写在 key 里，
                或随值给出：[键 值]。空字符串等同于没有值。
  versioned-kv  get、put，带有 version 和 err（OK、ErrVersion、ErrNoKey、ErrMaybe），同 MIT 6.5840
  lock          acquire、release（由持有者释放）；没有 value
  reentrant-lock、semaphore   同上；信号量有几个许可由 --initial 给出
  fenced-lock   acquire 的答复是一个令牌，比之前的都大
  queue         enqueue、dequeue（取出的值，null 表示队列为空）；先进先出
  unordered-queue   同上，但不保证顺序；drain 的答复是剩余的全部值
  set           add、remove（或 delete）、read（全部元素的列表）
  counter       add、increment、decrement（按给出的值，不写则为 1）、read
  bank          transfer {:from 0, :to 1, :amount 5}，余额不足时会被拒绝；read（各账户的余额，或总额）。
                各账户最初的余额由 --initial 给出
其他模型的历史也可以用 key 指明是多个对象中的哪一个。

Knossos 把读到 null 当作不知道读到了什么；这里 null 表示其中没有值。

退出状态：0 表示满足所选级别，1 表示不满足，2 表示用法或输入有误，3 表示检查到达上限后放弃，
两者都无法断定。有多个文件时，按 2、1、3、0 的顺序，取第一个在各文件中出现的状态。"#;

/// The command with its help in the language that was chosen.
pub(super) fn in_language(command: Command) -> Command {
    match lang() {
        Lang::En => command,
        Lang::Zh => chinese(command),
    }
}

fn chinese(mut command: Command) -> Command {
    // The parser's built-in arguments and commands exist only after this call.
    command.build();
    with_chinese_headings(command)
        .about(ABOUT)
        .mut_args(|argument| translated("*", argument))
        .mut_subcommands(translate_subcommand)
}

/// Translates a subcommand and, recursively, its own subcommands.
fn translate_subcommand(command: Command) -> Command {
    let name = command.get_name().to_owned();
    let about = COMMANDS.iter().find(|(owner, _)| *owner == name);
    let about = about.map_or("", |(_, about)| *about);
    let command = with_chinese_headings(command)
        .about(about)
        .mut_args(|argument| translated(&name, argument))
        .mut_subcommands(translate_subcommand);
    match &*name {
        "lin" => command.after_help(HISTORIES),
        "hash" => command.after_help(SCHEMES),
        "explore" => command.after_help(COUNTS),
        _ => command,
    }
}

fn with_chinese_headings(command: Command) -> Command {
    command.long_about(None).help_template(TEMPLATE).subcommand_help_heading("命令").subcommand_value_name("命令")
}

/// Prints the help or the version, which clap delivers as an error.
pub(super) fn print(help: &clap::Error) -> std::io::Result<()> {
    if lang() == Lang::En {
        return help.print();
    }
    let rendered = help.render();
    let mut text = match is_coloured() {
        true => rendered.ansi().to_string(),
        false => rendered.to_string(),
    };
    // Text that the parser writes regardless of its configuration.
    text = text.replace("[OPTIONS]", "[选项]");
    for heading in ["命令", "参数", "选项"] {
        text = text.replace(&format!("{heading}:"), &format!("{heading}："));
    }
    std::io::stdout().write_all(text.as_bytes())
}

/// Gives an argument its Chinese help. That text names defaults and values itself, so clap's lists are hidden.
fn translated(command: &str, argument: Arg) -> Arg {
    let words = words(command, argument.get_id().as_str());
    let heading = match argument.is_positional() {
        true => "参数",
        false => "选项",
    };
    let short = words.split("\n\n").next().unwrap_or_default();
    argument.help(short).long_help(words).help_heading(heading).hide_default_value(true).hide_possible_values(true)
}

fn words(command: &str, argument: &str) -> &'static str {
    let lookup = |command| {
        let mut all = ARGUMENTS.iter();
        all.find(|(owner, name, _)| *owner == command && *name == argument)
    };
    lookup(command).or_else(|| lookup("*")).map_or("", |&(_, _, text)| text)
}

#[cfg(test)]
mod tests {
    use super::super::args::Args;
    use super::*;
    use clap::CommandFactory;

    #[test]
    fn every_argument_has_chinese_words_and_no_words_are_left_over() {
        let command = Args::command();
        let mut used = Vec::new();
        for command in command.get_subcommands() {
            let name = command.get_name();
            assert!(COMMANDS.iter().any(|(owner, _)| *owner == name), "{name}");
            for argument in command.get_arguments() {
                let id = argument.get_id().as_str();
                assert!(!words(name, id).is_empty(), "{name} {id}");
                used.extend([(name.to_owned(), id.to_owned()), ("*".to_owned(), id.to_owned())]);
            }
        }
        let added = ["help", "version", "lang"];
        for (owner, name, _) in ARGUMENTS {
            let is_used = used.contains(&((*owner).to_owned(), (*name).to_owned()));
            assert!(is_used || added.contains(name), "{owner} {name}");
        }
        let known = |name| command.find_subcommand(name).is_some() || name == "help";
        assert!(COMMANDS.iter().all(|(name, _)| known(*name)));
    }

    #[test]
    fn the_models_of_histories_are_all_named() {
        use clap::ValueEnum;
        for model in crate::histories::Object::value_variants() {
            assert!(words("lin", "model").contains(model.name()), "{model:?}");
        }
    }

    #[test]
    fn defaults_are_said_as_they_are() {
        let command = Args::command();
        for command in command.get_subcommands() {
            for argument in command.get_arguments() {
                let Some(default) = argument.get_default_values().first() else {
                    continue;
                };
                let (name, id) = (command.get_name(), argument.get_id().as_str());
                if argument.get_action().takes_values() {
                    let expect = format!("不写则为 {}", default.to_string_lossy());
                    assert!(words(name, id).contains(&expect), "{name} {id}: {expect}");
                }
            }
        }
    }
}
