//! [`HomeStrings`] as it was released.

use super::tables;

tables! {
    /// Every fixed string of the home page.
    HomeStrings

    // The first screen
    promise_more: "Real algorithms run on this page. Crash a server, cut a link or lose a message, then rewind and try again. See whether the algorithm holds up.",
        "真正的算法就在这个网页里运行。让服务器崩溃、切断链路、丢掉消息，再倒回去重来，看算法能不能顶住。";
    hero_paying: "A customer pays.", "客户发起一笔付款。";
    hero_click: "Click the reply to lose it.", "点击这条回复，让它丢失。";
    hero_tap: "Tap the reply to lose it.", "轻点这条回复，让它丢失。";
    hero_lose: "Lose the reply", "丢掉回复";
    hero_lost: "No reply. The client waits, then tries again.", "收不到回复，客户端等待超时后重试。";
    hero_twice: "One payment, and the customer is charged twice.", "只付了一笔款，客户却被扣款两次。";
    hero_other: "You broke something else. See what happens.", "你制造了另一种故障，看看会怎样。";
    hero_spared: "No double charge so far. Try losing the reply.", "目前没有重复扣款。再试一次，让回复丢失。";
    hero_again: "Again", "再来一次";
    hero_fix: "Fix it: lesson {0}", "解决办法：第 {0} 课";
    start_raft: "Crash a leader", "让领导者崩溃";

    // The map
    no_stage_title: "The life of a fault", "故障的一生";
    map_intro: "Start anywhere, or follow the numbers.", "可以从任何一课开始，也可以按编号依次学习。";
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
    solved_count: "tasks solved: {0}", "已完成任务：{0}";
    after: "Builds on: {0}", "先修：{0}";
    famous: "All famous failures", "全部著名故障";

    // Not on the page. They are public, so they stay.
    hero_crash: "Crash the leader", "让领导者崩溃";
    hero_lesson: "Open the lesson", "进入课程";
    hero_leads: "{0} leads. Click a server to crash it, a link to cut it, or a message to lose it.",
        "{0} 是领导者。点服务器让它崩溃，点链路把它切断，点消息让它丢失。";
    hero_down: "{0} is down and {1} leads. Click {0} to start it again.", "{0} 已宕机，{1} 是领导者。点 {0} 让它重新启动。";
    hero_none: "There is no leader. Watch the timers: the first server whose timer runs out asks for votes.",
        "现在没有领导者。看定时器倒数：最先到时的服务器会请求投票。";
    hero_stuck: "Too few servers are running for a majority, so none can lead. Click one that is down to restart it.",
        "宕机的服务器太多，凑不成多数派，选不出领导者。点其中一台，让它重新启动。";
    start_raft_note: "Raft, about {0} minutes", "Raft，约 {0} 分钟";
    order_title: "All lessons in order", "推荐的学习顺序";
    order_intro: "You can start anywhere. To take the whole course, follow this list: each lesson comes after the lessons that it builds on.",
        "从哪一课开始都可以。想学完整门课程，可以按这个顺序来：每一课都排在它的先修课之后。";
    how_title: "What you can rely on", "你可以信赖什么";
    how_real_title: "You watch the real algorithm", "动起来的就是算法本身";
    how_real: "The same code runs on this page, in the tests and on the command line. Nothing is a scripted animation: every message that you see was really sent.",
        "网页、测试和命令行运行的是同一份实现。没有预先编排的动画，画出来的每一条消息都真的发送过。";
    how_again_title: "Every run can be repeated", "每次运行都能重现";
    how_again: "The same parameters, seed and actions give the same run, byte for byte, in every browser. Step back, branch off, or send the run to a friend as a link.",
        "同样的参数、随机种子和操作，在任何浏览器里都得到逐字节相同的运行。可以后退，可以另开分支，也可以用一个链接发给朋友。";
    how_checked_title: "Every claim is checked", "每个断言都经过检查";
    how_checked: "The algorithm’s properties are checked after every step. Broken variants show that the checks do catch mistakes.",
        "每走一步都会检查算法的性质。附带的错误变体说明，这些检查确实能抓住错误。";
    how_measured_title: "Theory meets measurement", "理论对照测量";
    how_measured: "Where there is a formula, its curve is drawn next to what the same code has just measured on this page. Common mistakes are drawn too, so you can see how far off they are.",
        "凡有公式之处，理论曲线都与同一份代码刚在页面上测得的结果画在一起；常见的错误也画在旁边，差多少一目了然。";
}
