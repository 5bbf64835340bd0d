//! The strings of menus, dialogs and tabs, which a first look does not wait for: see
//! [`super`].

use super::tables;

tables! {
    /// Every fixed string of menus, dialogs, and the inspector.
    MoreStrings

    keys_setting: "Keyboard shortcuts", "键盘快捷键";
    start_setting: "Open lessons paused, at the start of the story", "打开一课时停在讲解开头，不自动播放";
    explained: "In more depth", "深入讲解";
    loss: "Loss", "丢失率";
    duplication: "Duplication", "重复率";
    reordering: "Reordering", "乱序率";
    every_link: "Every link", "所有链路";
    pause_role: "Pause {0}", "暂停{0}";
    schedule_every: "Every", "每隔";
    schedule_times: "Times (0: no limit)", "次数（0 表示不限）";
    tab_state: "State", "状态";
    tab_events: "Events", "事件";
    tab_space_time: "Space-time", "时空图";
    tab_code: "Code", "代码";
    tab_checks: "Checks", "检查";
    tab_measure: "Measure", "测量";
    tab_waterfall: "Spans", "跨度";
    variable: "Variable", "变量";
    on_disk: "on disk", "在磁盘上";
    on_disk_note: "Survives a crash", "崩溃后仍保留";
    just_changed: "just changed", "刚刚变化";
    state_caption: "The variables of each node at this moment", "此刻各节点的变量";
    no_value: "none", "无";
    filter_node: "Node", "节点";
    filter_kind: "Kind", "类型";
    all_nodes: "All nodes", "全部节点";
    all_kinds: "All kinds", "全部类型";
    events_caption: "What happened up to this moment, latest first", "到此刻为止发生的事，最新的在前";
    column_what: "What happened", "发生了什么";
    older: "Older", "更早";
    newest: "Newest", "最新";
    no_events: "Nothing has happened yet. Press Run, or take a step.", "还没有发生任何事。按“运行”，或前进一步。";
    no_events_filtered: "Nothing of this kind so far.", "到目前为止没有这类事件。";
    why_times: " ({0} times)", "（共 {0} 次）";
    why_title: "Why did this happen?", "为什么会发生？";
    why_of: "Why: {0}", "为什么：{0}";
    why_note: "From the first cause to the event itself:", "从最初的原因到这个事件：";
    why_close: "Stop showing why", "不再显示原因";
    space_time_name: "Space-time diagram: a line for each node, arrows for messages",
        "时空图：每个节点一条线，箭头表示消息";
    space_time_empty: "Nothing has been sent in this window.", "这个时间窗口内没有消息。";
    check_holding: "holding", "成立";
    check_violated: "violated", "被违反";
    check_witnessed: "seen", "已见到";
    check_pending: "not seen yet", "尚未见到";
    check_at: "at {0}, step {1}", "于 {0}，第 {1} 步";
    code_name: "The source of the protocol, as it was compiled", "协议的源代码（与编译时相同）";
    code_lit: "The last step ran {0} because: {1}", "上一步运行了 {0}，原因：{1}";
    code_unlit: "The last step ran no handler.", "上一步没有运行任何处理函数。";
    code_old: "You can skip the shaded names that begin with old::. They keep corrected faults, so that old links still replay.",
        "带底纹、以 old:: 开头的名字可以跳过。它们保留着已修正的错误，以便旧链接仍能重放。";
    code_rule: "What your rule changes:", "你搭的规则改动了：";
    code_go: "Show it", "定位";
    code_coming: "Loading the source…", "正在加载源代码……";
    code_missing: "The source could not be loaded. The run works without it. Check the connection, then try again.",
        "源代码未能加载，运行不受影响。请检查网络连接，然后重试。";
    checks_all_hold: "All properties hold so far.", "到目前为止所有性质都成立。";
    checks_violated: "{0} violated.", "有 {0} 条性质被违反。";
    task_solved: "solved", "已完成";
    task_open: "not yet", "未完成";
    hand_in_open: "Hand in…", "提交……";
    hand_in_title: "Hand in", "提交作业";
    hand_in_note: "Send this text to your teacher, or save it as a file to upload. Each line has your name and ID, a task, and the link of the run that solved it.",
        "请把这段文字交给老师，或保存为文件后上传。每一行包含你的姓名和学号、一个任务，以及完成该任务的那次运行的链接。";
    instructions: "Your teacher's instructions", "老师的要求";
    hand_in_more: "If the course has further tasks:", "如果课程里还有别的任务：";
    hand_in_rest: "hand them all in at once", "一次提交全部任务";
    hand_in_text: "What to send", "要提交的文字";
    hand_in_save: "Save as a file", "保存为文件";
    hand_in_nameless: "Write your name, and the text to send appears here.", "填写姓名后，要提交的文字会出现在这里。";
    outside_course: "Your course sets this task, but you are outside it. A run that you make here earns no point there.",
        "你的课程布置了这个任务，但你现在不在课程中。在这里完成的运行，在课程中不计分。";
    enter_course: "Work on it in the course", "进入课程做这个任务";
    your_name: "Your name", "姓名";
    your_id: "Your student ID", "你的学号";
    name_and_id_first: "Both are part of everything you hand in. Write them the way your teacher knows them. Leave the ID empty only if you have none.",
        "提交的内容都会带上姓名和学号，请按老师认得的写法填写。只有在没有学号时才可以不填。";
    name_first: "It is part of everything you hand in. Write it the way your teacher knows it.",
        "提交的内容都会带上姓名，请按老师认得的写法填写。";
    no_run: "Its run was not saved. Solve the task again to hand it in.",
        "当时没有保留运行记录，重新完成一次才能提交。";
    pages: "More of this site", "本站其他页面";
    task_solved_here: "solved in this run, step {0}", "在这次运行的第 {0} 步完成";
    task_solved_before: "solved earlier", "以前完成过";
    task_set_up: "Set up this task", "按任务要求设置";
    task_unfit: "This task needs other settings.", "这个任务需要其他设置。";
    tasks_count: "{0} of {1} solved", "已完成 {0} / {1}";
    what_if_links: "What if: compare with your own numbers", "假设分析：用自己的数字来比较";
    variants_intro: "Each broken variant leaves out one rule. Choose one, and make a property fail.",
        "每个变体都少了一条规则。选一个，想办法让某条性质被违反。";
    more_variants: "{0} more variants", "还有 {0} 个变体";
    variant_running: "running", "正在运行";
    variant_run: "Run this one", "运行这个";
    variant_search: "Find a run that fails", "搜索出错的运行";
    mistakes: "Common misconceptions", "常见误解";
    show_run: "Show me a run", "看一次运行";
    solutions: "Solutions, as runs", "任务解答（可播放的运行）";
    setup_note: "Your choices take effect in a new run.", "这里的选择在新的运行中生效。";
    more_settings: "More settings", "更多设置";
    seed_note: "The same seed gives the same run.", "相同的种子得到相同的运行。";
    seed_bad: "The seed must be a whole number from 0 to {0}.", "种子应为 0 到 {0} 之间的整数。";
    number_bad: "Enter a whole number from {0} to {1}.", "请输入 {0} 到 {1} 之间的整数。";
    span_bad: "Enter two whole numbers from {0} to {1}, the smaller first, such as 150-155.",
        "请输入 {0} 到 {1} 之间的两个整数，小的在前，例如 150-155。";
    restart_with: "Restart with these settings", "用这些设置重新开始";
    defaults: "Defaults", "默认值";
    export_title: "Save the run up to here", "保存到此刻为止的运行";
    export_csv: "All events (CSV)", "全部事件（CSV）";
    export_json: "All events (JSON)", "全部事件（JSON）";
    export_edn: "Clients’ history (Jepsen EDN)", "客户端历史（Jepsen EDN）";
    export_mermaid: "Sequence diagram (Mermaid)", "时序图（Mermaid）";
    export_shiviz: "Log with vector clocks (upload it to ShiViz)", "带向量时钟的日志（上传到 ShiViz）";
    export_otlp: "Spans for Jaeger (OTLP JSON)", "供 Jaeger 使用的跨度（OTLP JSON）";
    share_title: "Share this run", "分享这次运行";
    share_note: "Anyone who opens this link gets exactly this run, up to this moment, and can continue from there.",
        "打开这个链接的人会得到到此刻为止完全相同的运行，并可以接着做。";
    share_link: "Link", "链接";
    share_embed: "For slides and course pages", "用于课件和课程网页";
    share_digest: "Digest", "摘要";
    share_digest_note: "If the digest is the same, the run is the same.", "摘要相同，运行就相同。";
    share_moment: "Moment", "时刻";
    share_say: "Add a sentence of your own (up to {0} characters)", "加上你自己的一句话（最多 {0} 个字符）";
    share_say_note: "Anyone who opens the link reads it beside the run, marked as yours.", "打开链接的人会在运行画面旁看到它，并注明出自你。";
    copy: "Copy", "复制";
    copy_by_hand: "Your browser did not allow copying. The text is selected: press Ctrl+C.",
        "浏览器不允许网页复制。文字已选中，请按 Ctrl+C。";
    show_story: "Show the story", "显示讲解";
    blank: "The screen is blank. Press any key to return.", "屏幕已黑屏，按任意键返回。";
    presenter_end: "End presenting", "结束演示";
    hide_story: "Hide the story", "隐藏讲解";
    predict_show: "Show the answer", "公布答案";
    share_question: "Share this question", "分享这道题";
    copy_question: "Copy its link", "复制链接";
    question_code: "Show its QR code", "显示二维码";
    qr_title: "This moment on your phone", "在手机上打开这一刻";
    qr_name: "QR code of this moment's address", "这一刻的网址的二维码";
    qr_note: "Scan it: the same run opens at the same moment.", "扫一扫，打开同一次运行的同一时刻。";
    qr_too_long: "This run is too long for a code that can be scanned from the back row. Share its link instead, or go back to an earlier moment and begin again from there.",
        "这次运行太长，做成二维码后排会扫不清。请改为分享链接，或者回到更早的时刻另做操作。";
    link_long: "This link has {0} characters, and a learning platform’s field for links may refuse more than 2,000. Put it into the text of a page or a document instead. A story can also be shared as a file, and a course as a SCORM package.",
        "这个链接有 {0} 个字符，而学习平台的链接栏可能不接受超过 2,000 个字符的链接。请把它放进页面或文档的正文里。故事也可以用文件分享，课程也可以做成 SCORM 课件包。";
    link_only_here: "Other machines cannot open a link to this address. Start the server on a network with “netsplit serve --host 0.0.0.0” and reload this page, or put the site on a host.",
        "其他设备打不开指向这个地址的链接。请接入网络，用“netsplit serve --host 0.0.0.0”启动服务器并刷新本页，或者把网站部署到主机上。";
    link_in_room: "The link names this machine's address in its network. It opens only in that network, and while the server runs.",
        "链接使用本机在所在网络中的地址，只能在该网络内、服务器运行期间打开。";
    open_here: "Open in Netsplit", "在 Netsplit 中打开";
    quiz_title: "Questions for the class", "课堂提问";
    quiz_note: "Questions about common mistakes. Let everyone vote, discuss it with a neighbour, and vote again. In presenter mode, press M.",
        "针对常见误解的选择题。先让大家投票，再与邻座讨论，然后重新投票。演示模式下按 M 键即可出题。";
    quiz_answer: "Show the answer", "显示答案";
    quiz_next: "Next question", "下一题";
    quiz_back: "Back", "返回";
    quiz_count: "Question {0} of {1}", "第 {0} 题，共 {1} 题";
    help_title: "Help", "帮助";
    help_keys: "Keys", "按键";
    help_shapes: "What you see", "图例";
    help_space: "continue the story, or stop", "继续讲解，或停止";
    help_pages: "the story: forward and back, also with a clicker. While presenting, the arrows do the same, unless you hold Shift.", "讲解：前进与返回，翻页笔也可以。演示时，不按 Shift 的方向键作用相同。";
    help_left: "step back", "后退一步";
    help_right: "step", "前进一步";
    help_dot: "next event worth seeing", "下一个重要事件";
    help_i: "look inside: state, events, code, checks", "看看内部：状态、事件、代码、检查";
    help_p: "presenter mode", "演示模式";
    help_blank: "while presenting: blank the screen, and nothing else", "演示时：只用来黑屏";
    help_q: "a QR code of this moment", "这一刻的二维码";
    help_m: "questions for the class", "课堂提问";
    help_options: "answer a question", "回答问题";
    help_question: "this help", "本帮助";
    help_escape: "close a menu or dialog", "关闭菜单或对话框";
    help_enter: "open the menu of the focused item", "打开所选对象的菜单";
    shape_node: "A node. Its colour is its term, role or state. A fact with a disk beside it survives a crash.",
        "节点。颜色表示任期、角色或状态。带磁盘图标的内容在崩溃后仍然保留。";
    shape_down: "A node that has crashed.", "已崩溃的节点。";
    shape_arc: "A timer, as a bar or a ring: it fires when that has run out.", "定时器，画成长条或圆环：走完时触发。";
    shape_message: "A message. Its shape and colour are its kind. A filled one asks, an outlined one answers, and a grey dot is routine, such as a heartbeat.",
        "消息。形状和颜色表示种类：实心的是请求，空心的是答复，灰点是心跳之类的例行消息。";
    shape_lost: "A lost message, shown where it was lost.", "丢失的消息，停在丢失的地方。";
    shape_cut: "A cut link.", "被切断的链路。";
    shape_cells: "What a node stores, such as its log. Solid: settled. Dashed: not settled yet, or a copy.",
        "节点保存的内容，例如日志：实线已经确定；虚线尚未确定，或只是副本。";
    shape_dot: "A vote, an answer or a worker. Filled: given, or busy.",
        "选票、答复或工作线程：实心表示已给出，或正忙。";
    check_unclaimed: "not claimed", "不作保证";
    check_since: "Not claimed since {0}, because {1}", "自 {0} 起不作保证，因为{1}";
    check_waiting: "not yet", "尚未实现";
    checks_waiting: "None is violated so far. Still waited for: {0}.", "到目前为止没有性质被违反；有 {0} 条尚未实现。";
    checks_unclaimed: "This run has broken an assumption. Not claimed: {0}.", "这次运行破坏了前提，有 {0} 条性质不作保证。";

    // Kinds of events and of properties
    kind_fault: "Fault", "故障";
    kind_note: "Event", "事件";
    kind_message: "Message", "消息";
    kind_timer: "Timer", "定时器";
    kind_client: "Client", "客户端";
    kind_always: "always", "始终";
    kind_sometimes: "sometimes", "有时";
    kind_eventually: "eventually", "终将";
    always_note: "must hold after every step", "每一步之后都必须成立";
    sometimes_note: "happens in some runs", "在某些运行中会发生";
    eventually_note: "happens once all faults are over, and counts only while it stays true", "故障全部消除后终将发生，并且只在仍然成立时才算数";

    // Shared by menus, tabs and pages
    stop_schedules: "Stop schedules", "停止定时故障";
    column_time: "Time", "时间";
    go_there: "Go to {0}", "转到 {0}";
    search_open: "Find a failure, check the history…", "搜索反例、检验历史……";
    copied: "Copied.", "已复制。";
    print: "Print", "打印";
    seed: "Seed", "随机种子";
    part_solve: "Solve", "解题";
    part_build: "Build", "搭规则";
    part_variants: "Variants", "变体";
    part_setup: "Set-up", "设置";
    close: "Close", "关闭";
    node: "Node", "节点";
    now: "now", "现在";
    inspector: "Inspector", "检查面板";
}
