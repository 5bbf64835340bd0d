//! The strings of free play.

use super::tables;

tables! {
    /// The strings of the tab *Play* and of the tools. They come with the chunk `actions`.
    PlayStrings

    // The tools
    tools: "Tools", "工具";
    crash: "Crash", "崩溃";
    crash_hint: "Press a node to crash it, or to restart it.", "按下节点，让它崩溃或重启。";
    cut: "Cut", "切断";
    cut_hint: "Press a link to cut it, or draw round some nodes and confirm.", "按下链路将它切断，或把要隔离的节点圈起来，再确认。";
    drop: "Drop", "丢弃";
    delay: "Delay", "推迟";
    catch_hint: "Messages wait halfway for 3 s. Press one, or a link's end for the next one there.",
        "消息会在半路等 3 秒。按下一条消息；按下链路的一端，则作用于那里的下一条消息。";
    put_down: "Press the tool again to put it down.", "再按一次这个工具，即可放下它。";
    drop_next: "drop the next", "丢弃下一条";
    delay_next: "delay the next", "推迟下一条";
    copy_next: "duplicate the next", "复制下一条";

    // The foot of the stage
    in_flight: "List of the messages in flight", "在途消息列表";
    all_in_flight: "The whole list ({0})", "完整列表（{0}）";
    none_in_flight: "No message is in flight.", "没有在途的消息。";
    only_periodic: "Only routine messages, such as heartbeats, are in flight.", "在途的只有心跳之类的例行消息。";
    state: "Values", "各项值";

    // The tab
    free_play: "Free play", "自由操作";
    title: "Break something", "制造一个故障";
    intro: "This run is yours. Press a node, a link or a message, and choose what happens to it. This page then tells what follows, event by event.",
        "这次运行由你做主。按下节点、链路或消息，再选择要对它做什么。页面会逐条告诉你随后发生了什么。";
    followed: "What followed", "随后发生的事";
    now: "Now:", "现在：";
    no_lines: "Nothing notable has happened since.", "此后还没有发生值得一提的事。";
    one_more_step: "Show 1 step", "展开 1 步";
    more_steps: "Show {0} steps", "展开 {0} 步";
    fewer_steps: "Fewer", "收起";
    same_outcome: "the same", "相同";
    show_earlier: "Show earlier acts", "查看更早的操作";
    every_event: "Show every step", "查看每一步";
    only_summary: "Show only the summary", "只看要点";
    go_to_cause: "Go to the moment of this cause", "回到这个原因发生的那一刻";
    go_to: "Go to this moment", "回到这一刻";
    idle: "Nothing more happens by itself. Send a request, break something, or repair a fault.", "现在不会自行发生任何事。请发一个请求、制造故障，或修复故障。";
    still_true: "Still true:", "仍然成立：";
    broken: "This guarantee was broken:", "这条保证被打破了：";
    because: "It does not apply, because {0}", "它在这里不适用，因为{0}";
    not_promised: "Not guaranteed here:", "这次运行无法保证：";
    guess: "Guess, if you like: {0}", "愿意的话，猜一猜：{0}";
    undo: "Undo", "撤销";
    repairs: "Repairs", "修复操作";
    repair_all: "Repair everything", "全部修复";
    to_story: "Back to the story", "回到讲解";

    // The playground
    to_playground: "Open the guided playground", "打开引导式试验场";
    try_it: "Try it", "试一试";
    done: "done", "已完成";
    press_to_start: "Nothing is moving. Press “{0}” to see the effect.", "现在没有消息在传递。按“{0}”，看看有什么影响。";
    nothing_yet: "Nothing has happened yet", "还没有发生任何事";
    comparison_limit: "Beyond 50,000 events, the two outcomes no longer follow the clock.", "事件超过 50,000 个后，两侧的结果不再随时钟更新。";
    to_outcome: "See the end", "看最终结果";
    outcome_stays: "Unless you act again, this outcome does not change in the next {0}.", "除非你再做点什么，否则这个结果在接下来的 {0} 内不会改变。";
    outcome_varies: "There is no final outcome in the next {0}: at least one side keeps changing.", "接下来的 {0} 内没有最终结果：至少有一侧还在不断变化。";
    side_so_far: "{0}, so far", "{0}（到目前为止）";
    side_at: "{0}, at {1}", "{0}（{1} 时）";
    same_acts: "Same acts: {0}", "同样的操作：{0}";
    watch: "Watch", "观看";
    side_outcome: " {0}: {1}.", "{0}：{1}。";
    no_counterpart: "With “{0}”, this act is not possible, and is left out: {1}.", "在“{0}”一侧，这一步做不了：{1}。";
    not_possible: "A part of that suggestion is not possible in the run as it is now.", "按这次运行现在的状态，这个建议有一部分做不了。";
    start_again: "Start again", "从头再来";

    // The table of logs
    logs: "Logs", "日志";
    compare_logs: "Compare logs", "对比日志";
    logs_from: "First column shown", "显示的第一列";
    logs_down: "crashed", "已崩溃";
    logs_stored: "stored", "已存储";
    logs_overwritten: "overwritten", "已被覆盖";
    logs_snapshot: "snapshot to {0}", "快照至 {0}";
    logs_ends: "its log ends at {0}", "日志止于 {0}";

    // Why the clock stands
    your_move: "Your move", "等你操作";
    act_or_skip: "Act or skip", "操作或快进";
    on_hold: "On hold", "等你选择";
    press_run: "Press Run", "请按“运行”";
    all_quiet: "All is quiet", "一切平静";
    violation: "Violation", "出现违反";
    limit_reached: "At the limit", "已达上限";
    stopped: "Stopped", "已停止";

    // Speed
    reading: "Normal", "正常";
    fast: "Fast", "快速";
    fastest: "Fastest", "最快";
    skip: "Skip ahead", "快进";
    skip_hint: "Skip to the next change of the goal, the outcome or the next event", "快进到条件变化、得出结果或下一个事件";

    // Tasks
    no_change: "No condition changed in {0}. It may take more time, or an act of yours.", "过了 {0}，没有条件发生变化。可能还需要时间，也可能需要你先做点什么。";
    no_change_due: "No condition will change by itself for now. It takes an act of yours.", "眼下不会有条件自行变化，需要你先做点什么。";
    make_current: "Work on this task", "做这个任务";
    all_tasks: "All tasks", "全部任务";
    task_text: "What to do", "任务说明";
    conditions: "What the task needs", "任务的条件";
    met: "met: ", "已满足：";
    lost: "This can no longer come true in this run.", "在这次运行中，这一条已经无法满足。";
    undo_loss_hint: "Takes back your acts until it can come true again", "撤销你的操作，直到这一条又有可能满足";
    not_met: "not met: ", "未满足：";

    // Why?
    all_causes: "Every step on the way", "途中的每一步";

    // A lecture
    see_as: "See as this node", "以这个节点的视角看";
    you_are: "You are {0}.", "你是 {0}。";
    see_as_note: "You see only your own state and what has reached you. Cause a fault with “Faults and requests”. Can you tell from here what it was?", "你只能看到自己的状态和收到的消息。用“故障与请求”制造一个故障：从这里能看出是什么故障吗？";
    see_all: "See everything", "回到全局视角";
    see_story: "Back to the story", "回到讲解";
    add_to_story: "Add to my story", "加入我的故事";
    lecture_story: "Story {0} of {1}", "故事 {0} / {1}";
    lecture_playground: "playground", "试验场";
    lecture_over: "End of the lecture", "本堂课到此结束";
    lecture_again_in_course: "To replay it, and break it yourself, open your course's link.", "要重放并亲手制造故障，请打开课程的链接。";
    lecture_again: "Replay it, and break it yourself:", "可以在这里重放，并亲手制造故障：";
}
