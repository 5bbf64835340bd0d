//! The strings of a lesson that does more than play by itself.

use super::tables;

tables! {
    /// The strings that come with the chunk `actions`.
    ActionStrings
    // Links and stored runs
    run_missing: "The stored run could not be loaded. Check the connection, then try again.",
        "自带的运行未能加载。请检查网络连接，然后重试。";
    more_words_missing: "The text of this tab could not be loaded. Check the connection, then open the tab again.",
        "这个标签页的文字未能加载。请检查网络连接，然后重新打开标签页。";
    overdue: "After {0}, this promise is still not kept: {1}", "已经过去 {0}，这个承诺仍未兑现：{1}";
    link_cut: "This shared run stops here, at the limit of a run. Its link may name a later moment.",
        "这次分享的运行已达上限，停在这里。链接指向的时刻可能更晚。";
    replaying: "Replaying the run…", "正在重放这次运行……";
    replay_stop: "Stop", "停止";
    replay_stopped: "You stopped the replay.", "你已停止重放。";
    open_start: "Open the lesson from the start", "从头打开这一课";
    link_shared: "This is a shared run. Watch it from the start, or continue from here.",
        "这是别人分享的一次运行。可以从头观看，也可以从这里接着做。";
    link_found: "The search found this run. Watch it from the start, or continue from here.",
        "这是搜索找到的一次运行。可以从头观看，也可以从这里接着做。";
    link_said: "This is a shared run. The note in quotation marks is by the person who shared it, not part of the lesson.",
        "这是别人分享的一次运行。引号里的话出自分享者，不是课文。";
    said_story: "You are watching somebody else's run. The lesson tells its own story when you start it.",
        "你正在看别人的一次运行。从头打开这一课，就能看到它自己的讲解。";
    said_by: "says the person who shared this run", "分享这次运行的人说";
    link_stored: "This run comes with the lesson. Watch it from the start, or step through it.",
        "这是本课自带的一次运行。可以从头观看，也可以单步执行。";
    link_play: "Play from the start", "从头播放";
    link_too_long: "This run is too long for a link. Go back to an earlier moment and do something there: the new branch will be shorter.",
        "这次运行内容太多，放不进链接。请回到更早的时刻另做操作：从那里开始的分支更短。";
    link_longer: "This link is longer than any this page makes. Ask for it again.",
        "这个链接比本页面能生成的任何链接都长。请让对方重新发送。";
    link_damaged: "This link is damaged: characters are missing or changed. Ask for the whole link again.",
        "这个链接已损坏：有字符缺失或被改动。请让对方重新发送完整的链接。";
    link_other_version: "This link was made with engine version {0}. In this version, {1}, the run could turn out differently, so it was not opened.",
        "这个链接由引擎版本 {0} 生成，在当前版本 {1} 中重放，结果可能不同，因此没有打开。";
    link_other_lesson: "This link belongs to another lesson: {0}.", "这个链接属于另一课：{0}。";
    link_refused: "This link is complete, but contains something that this lesson does not have.",
        "这个链接是完整的，但其中有这一课没有的内容。";

    // Transport
    transport: "Playback", "播放控制";
    step: "Step", "前进一步";
    step_back: "Step back", "后退一步";
    next_interesting: "Next event worth seeing", "下一个重要事件";
    restart: "Restart", "重新开始";
    new_seed: "New seed", "换随机种子";
    run_left: "The run you left has been kept.", "刚才的运行还在。";
    run_return: "Go back to it", "回到那次运行";
    speed: "Speed", "速度";
    speed_own: "other", "自定";
    speed_times: "1 s here is {0} in the system", "现实中的 1 秒是系统中的 {0}";
    step_at: "Step {0}", "第 {0} 步";
    step_meaning: "Each step is one event: a message arrives, a timer fires, or you act.", "每一步是一个事件：消息到达、定时器触发，或你的一次操作。";
    question_waits: "The story has a question for you.", "有一道预测题等你回答：见讲解栏。";

    // Timeline
    zoom_in: "Zoom in", "放大";
    zoom_out: "Zoom out", "缩小";
    mark_fault: "Fault or repair", "故障或恢复";
    mark_role: "Role change", "角色变化";
    mark_commit: "Commit", "提交";
    mark_client: "Client", "客户端";
    mark_violation: "Property violated", "性质被违反";
    branch: "Branch {0}", "分支 {0}";
    branch_main: "Main run", "主线";
    branch_rename: "Rename branch", "重命名分支";
    branch_from: "from {0}, step {1}", "起于“{0}”第 {1} 步";

    // Faults
    faults: "Faults", "故障";
    heal_all: "Heal all", "全部恢复";
    apply: "Apply", "应用";
    partition: "Partition…", "网络分区…";
    crash_role: "Crash {0}", "让{0}崩溃";
    chaos: "Schedule…", "定时故障…";
    tracks: "Parts of this lesson", "本课的各部分";

    // Why an act was refused
    error_no_node: "There is no such node.", "没有这个节点。";
    error_no_message: "That message is no longer in flight.", "这条消息已不在途中。";
    error_no_timer: "That timer is not running.", "这个定时器没有启动。";
    error_same_node: "A link needs two different nodes.", "链路需要两个不同的节点。";
    error_already_down: "It is already down.", "它已经宕机了。";
    error_node_down: "It is down. Restart it first.", "它已宕机，请先重启它。";
    error_not_down: "It is already running.", "它已经在运行。";
    error_already_paused: "It is already paused.", "它已经暂停了。";
    error_node_paused: "It is paused. Resume it first.", "它已暂停，请先让它继续。";
    error_not_paused: "It is not paused.", "它没有暂停。";
    error_already_held: "It is already held.", "它已经被扣住了。";
    error_not_held: "It is not held.", "它没有被扣住。";
    error_nobody: "No node has that role now. Run on until one does.",
        "现在没有节点担任这个角色。继续播放，等有节点担任时再试。";
    error_bad_request: "The node does not understand this request.", "节点不理解这个请求。";
    error_no_disk: "These nodes keep nothing on disk.", "这些节点不在磁盘上保存内容。";
    error_out_of_range: "That number is out of range.", "这个数超出了引擎允许的范围。";
    error_too_many: "There are too many already. Stop some first.", "数量已达上限，请先停掉一些。";

    // Inspector
    inspector_close: "Close the inside view", "关闭内部视图";
    why: "Why?", "为什么？";

    // Story
    story_step: "{0} of {1}", "第 {0} 段，共 {1} 段";
    story_skipped: "Skipped: a later event came first.", "已跳过：后面的事件先发生了。";
    story_quiet: "» Only timers and heartbeats are pending, so time runs fast.", "» 现在只有定时器和心跳，时间加快。";
    story_numbers: "» Single messages matter less than numbers here, so time runs fast.", "» 这里数字比单条消息更重要，时间加快。";
    story_slow: "Time runs slowly, so that each message can be followed.", "时间放慢，以便看清每条消息。";
    prompt_title: "Explain it before you go on", "先自己解释，再继续";
    prompt_answer: "Compare with a model answer", "对照参考答案";
    story_broken: "A fault keeps the story from continuing.", "有故障还在，讲解无法继续。";
    story_stuck: "The story cannot continue from here. Go back, or restart it.", "讲解无法从这里继续。请返回，或从头开始。";
    no_practice: "This lesson has no practice questions.", "本课没有练习题。";
    card_unknown: "This story has no card “{0}”, so it opens at its start.", "这个故事没有名为“{0}”的段落，所以从头开始。";
    end_task: "Task: {0}", "任务：{0}";
    end_variant: "Remove a rule: {0}", "去掉一条规则：{0}";
    end_build: "Build the rule: {0}", "搭规则：{0}";
    end_lesson: "Next lesson: {0}", "下一课：{0}";
    violation_go_on: "Go on", "继续";
    violation_back: "Back a second", "退回一秒";
    violation_share: "Share this", "分享这一刻";
    violation_stop: "Stop when a property breaks", "性质被违反时暂停";
    has_old_rules: "Runs with old rules, which have since been corrected", "采用旧规则运行，这些规则后来已经修正";
    use_corrected: "Start again with the corrected rules", "用修正后的规则重新开始";
    rule_is_built: "Runs with a rule from the tab “Build”", "采用“搭规则”一栏中选出的规则";
    variant_is_broken: "Broken on purpose: {0}", "故意出错：{0}";
    request_open: "A request is still open, but no answer to it is in sight. Repair a fault, or let the clock run.",
        "还有一个请求没有结束，但暂时等不到答复。请修复一个故障，或者让时钟继续走。";
    nothing_interesting: "Nothing important will happen by itself. Send a request, or cause or repair a fault.",
        "不会自行发生重要的事。请发一个请求，或者制造、修复一个故障。";
    story_waiting: "The run has not reached this yet.", "运行还没有走到这里。";
    predict: "What happens next?", "接下来会发生什么？";
    predict_right: "Right.", "答对了。";
    predict_wrong: "Not this time.", "这次不对。";
    predict_lucky: "You guessed it.", "猜中了。";
    predict_unlucky: "This run goes another way.", "这次运行出现了另一种结果。";
    predict_answer: "In this run the answer is “{0}”.", "这次运行的答案是“{0}”。";
    predict_chosen: "You chose “{0}”. ", "你选了“{0}”。";
    predict_ahead: "The simulator ran ahead, and the answer was “{0}”.", "模拟器提前算出了后面的经过，答案是“{0}”。";
    predict_waited: "The simulator ran {1} ahead, and by then the answer was “{0}”.", "模拟器提前算出了后面 {1} 的经过，到那时为止，答案是“{0}”。";
    predict_undecided: "This run gives no answer. The simulator ran {0} ahead, and nothing in that time settles the question.", "这次运行给不出答案。模拟器提前算出了后面 {0} 的经过，其中没有能回答这个问题的事。";
    predict_skip: "Go on without answering", "不回答，继续";
    predict_go_on: "Go on and see", "继续，看结果";
    predict_ask: "Ask me questions", "向我提问";
    task_solved_now: "Task solved: {0}", "任务已完成：{0}";
    unkept: "Your browser could not save this (private window or full storage). Export your homework, or copy your submissions, before you leave this lesson.",
        "浏览器未能保存（无痕窗口，或存储空间已满）。离开本课之前，请先导出作业或复制提交内容。";

    // Notices
    notices: "Notices", "通知";
}
