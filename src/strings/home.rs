//! The strings of the home page, which a visit to another lesson does not wait for: see
//! [`super`].

use super::tables;

tables! {
    /// Every fixed string of the home page.
    HomeStrings

    // The first screen
    promise_more: "Real algorithms run in your browser, with no account. Crash a server, lose a message, or ",
        "真正的算法就在你的浏览器里运行，无需注册。让服务器崩溃、让消息丢失，或";
    on_call: "find a hidden fault", "找出隐藏的故障";
    start_challenges: "Start the challenges", "开始挑战";
    continue_challenges: "Continue the challenges", "继续挑战";
    start: "Start lesson 1", "开始第 1 课";
    hero_paying: "A customer pays.", "客户发起一笔付款。";
    hero_click: "Click the reply to drop it.", "点击这条回复，把它丢弃。";
    hero_tap: "Tap the reply to drop it.", "轻点这条回复，把它丢弃。";
    hero_lose: "Drop the reply", "丢弃回复";
    hero_lost: "No reply. The client waits, then tries again.", "收不到回复，客户端等待超时后重试。";
    hero_twice: "One payment, and the customer is charged twice.", "只付了一笔款，客户却被扣款两次。";
    hero_other: "You broke something else. See what happens.", "你制造了另一种故障，看看会怎样。";
    hero_spared: "No double charge so far. Try dropping the reply.", "目前没有重复扣款。再试一次，把回复丢弃。";
    hero_again: "Again", "再来一次";
    hero_fix: "Repair it", "去修复它";
    search: "Find a topic", "查找主题";
    search_example: "A symptom, a term or a product", "现象、术语或产品名";
    search_mails: "The customer got two e-mails", "客户收到了两封邮件";
    search_old_data: "Old data after saving", "保存后看到的还是旧数据";
    search_lock: "Two workers hold one lock", "两个进程同时拿到了锁";
    featured: "Five algorithms to know", "值得掌握的五个算法";
    featured_note: "Each has stories, playgrounds and a lecture plan.", "每个都配有故事、试验场和讲课方案。";
    all_lessons: "All lessons ↓", "各课一览 ↓";
    design: "Build a shop under a budget, and see where it fails.", "在预算之内搭一个网店，看看它在哪里出问题。";
    design_won: "Levels won: {0} of {1}", "已通过 {0} 关，共 {1} 关";
    design_story: "Watch its story first", "先看它的故事";
    what_if: "Compare your options with your own numbers.", "用你自己的数字比较各种方案。";
    practice: "Be the node", "当一回节点";
    practice_note: "Decide in a Raft server's place. The algorithm marks you.", "替一台 Raft 服务器做决定，由算法判对错。";

    // The map
    no_stage_title: "All lessons: the life of a fault", "各课一览：故障的一生";
    path_show: "Show a path", "选择路线";
    path_all: "All", "全部";
    path_size: "{0} lessons, in this order. Their first stories take {1} minutes in all.", "共 {0} 课，请按顺序学习。各课的第一个故事共需 {1} 分钟。";
    path_course: "For teachers: start a course from this path", "教师：以这条路线创建课程";
    stage_prevent: "Prevent", "预防";
    stage_prevent_note: "Keep faults from causing harm", "让故障不造成影响";
    stage_detect: "Detect", "检测";
    stage_detect_note: "Notice that something failed", "发现故障已经发生";
    stage_locate: "Locate", "定位";
    stage_locate_note: "Find out where the fault is", "找到故障在哪里";
    stage_recover: "Recover", "恢复";
    stage_recover_note: "Repair the damage", "消除故障的后果";
    stage_agree: "Agree", "共识";
    stage_agree_note: "Reach agreement despite faults", "有故障也能达成一致";
    best_round: "Best practice round: {0} of {1}", "练习最好成绩：{0} / {1}";
    solved_count: "tasks solved: {0}", "已完成任务：{0}";
    after: "Builds on: {0}", "先修：{0}";
    stories_one: "1 story", "1 个故事";
    stories_count: "{0} stories", "{0} 个故事";
    stories_of: "{0} of {1} stories", "学完 {0} / {1}";
    stories_finished: "finished", "已学完";
    story_card: "card {0} of {1}", "第 {0} / {1} 段";
    failure_real: "It really happened", "真实事故";
    failure_play: "Play this failure →", "重放这次故障 →";

    // Below the map
    workshop: "Write the node, in Python", "用 Python 编写节点";
    workshop_note: "The assignments lead from “exactly once” to Raft. Netsplit looks for a run that breaks your code, and shows it.",
        "作业从“恰好一次”一直到 Raft。Netsplit 会寻找让你的代码出错的运行，并演示给你看。";
    workshop_open: "Open the workshop →", "进入编程工坊 →";
    famous_note: "DynamoDB's retry storm, Cloudflare's half-broken switch and others, as runs that you can change.",
        "DynamoDB 的重试风暴、Cloudflare 半坏的交换机等等，都是可以动手改变的运行。";
    famous_open: "Play a failure →", "重放一次故障 →";
    teach: "Teach with it", "用于教学";
    teach_note: "Lecture plans, a presenter mode for a clicker, and homework that is graded from a link.",
        "讲课方案、可用翻页笔的演示模式，以及凭链接批改的作业。";
    teach_open: "For teachers →", "教师入口 →";
}
