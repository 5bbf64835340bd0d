//! [`DiagramStrings`] as it was released.

use super::tables;

tables! {
    /// Every fixed string of the diagrams that are fetched when they are opened.
    DiagramStrings
    comma: ", ", "、";

    // The clients' history
    history_title: "What the clients saw", "客户端看到了什么";
    history_note: "A bar runs from a request to its answer. Dashed: the client gave up, and cannot know whether the request took effect. No right end: the client is still waiting. The bands behind show how long each fault lasted. Click a bar, or its request in the table, to see why it ended that way.",
        "横条从发出请求一直画到得到答复。虚线框：客户端放弃了，无法知道请求是否生效。没有右端：仍在等待。背后的色带是故障，宽度就是它持续的时间。点击横条，或表格里的请求，查看为什么是这个结果。";
    history_name: "The requests of each client over time, as in the table below",
        "各客户端的请求随时间的分布，下方表格内容相同";
    history_table: "As a table (the last {0})", "以表格查看：最近 {0} 个请求";
    column_request: "Request", "请求";
    column_outcome: "Outcome", "结果";
    outcome_unknown: "unknown", "未知";
    outcome_pending: "still waiting", "仍在等待";

    // The wide view
    wide_on: "Wide view", "宽视图";
    wide_off: "Back to the stage", "返回舞台";

    // The space-time diagram
    pane: "The space-time diagram: arrow keys move it, plus and minus zoom, Home and End go to the start and to now",
        "时空图：方向键移动，加号和减号缩放，Home 和 End 转到开头和现在";
    handling: "Click an arrow or a mark to see why it happened. Drag to move; the wheel zooms (in the narrow view with Ctrl).",
        "点击箭头或标记，查看它为什么发生。拖动可移动，滚轮可缩放（窄视图中需按住 Ctrl）。";
    earlier: "Earlier", "更早";
    later: "Later", "更晚";
    present: "To now", "回到现在";
    sorts: "What is shown", "显示的内容";
    left_out: "{0} of {1} messages and events are drawn; the most frequent kinds are hidden. Zoom in or hide some kinds to see the rest.",
        "共 {1} 条消息和事件，只画出 {0} 条，省略的是最常见的种类。放大，或隐藏一些种类，即可看到其余部分。";
    find: "Find events", "查找事件";
    find_earlier: "Earlier hit", "更早的结果";
    find_later: "Later hit", "更晚的结果";
    find_on: "Looking…", "正在查找……";
    find_none: "Nothing found.", "没有找到。";
    find_at: "{0} of {1}, at {2}: {3}", "第 {0} 个，共 {1} 个，于 {2}：{3}";
    compare: "Compare with another branch", "与另一分支比较";
    compare_none: "One branch", "只看一个分支";
    compare_with: "Below it: {0}", "下方显示：{0}";
    compare_same: "Both branches are the same in this window.", "在这个时间窗口内，两个分支完全相同。";
    compare_news: "Messages and events unique to one branch are highlighted: {0} above, {1} below.",
        "突出显示的是某一分支独有的消息和事件：上方 {0} 条，下方 {1} 条。";
    parted: "diverge at {0}", "在 {0} 分开";

    // The State tab
    state_whole: "Click a variable to see its full values.", "点击变量名可查看完整取值。";

    // Pictures
    pictures: "Save a picture", "保存图片";
    pictures_note: "The space-time diagram can be saved here too while its tab is open.",
        "打开时空图标签页后，也可以在这里保存时空图。";
    stage_svg: "Stage (SVG)", "舞台（SVG）";
    stage_png: "Stage (PNG)", "舞台（PNG）";
    space_time_svg: "Diagram (SVG)", "时空图（SVG）";
    space_time_png: "Diagram (PNG)", "时空图（PNG）";

    // The cut in the space-time diagram
    cut_on: "Draw a cut", "画一个割集";
    cut_off: "Remove the cut", "移除割集";
    cut_hint: "A cut divides the events of each node into those before it and those after it. Drag a handle, or move it with the arrow keys: down includes the next event, up excludes the last one; Home and End go to the ends of the window.",
        "割集把每个节点的事件分为之前和之后两部分。拖动手柄，或用方向键移动：向下纳入下一个事件，向上排除最后一个；Home 与 End 移到窗口两端。";
    cut_handle: "Cut of {0}", "{0} 的割集位置";
    cut_after: "{0}, after: {1}", "{0}，位于此事件之后：{1}";
    cut_before_all: "{0}, before every event in this window", "{0}，位于窗口内所有事件之前";
    cut_consistent: "Consistent: every message received before the cut was also sent before it.",
        "一致：割集内收到的每条消息，都是在割集内发出的。";
    cut_broken: "Not consistent: received before the cut, but sent after it: {0}.",
        "不一致：以下消息在割集内收到，却在割集之后才发出：{0}。";
    cut_in_flight: "In flight across the cut (the state of the channels): {0}.", "穿过割集、仍在途中的消息（信道状态）：{0}。";
    cut_channels_empty: "No message is in flight across the cut: every channel is empty.",
        "没有消息穿过割集：所有信道都为空。";
    cut_message: "{0} from {1} to {2}", "{1} 发给 {2} 的 {0}";
    cut_message_lost: "{0} from {1} to {2} (lost later)", "{1} 发给 {2} 的 {0}（后来丢失）";
    cut_and_more: "{0} and {1} more", "{0} 等，另有 {1} 条";
    cut_crowded: "A cut can be judged only while every message is drawn and one branch is shown. Zoom in, or show one branch.",
        "只有画出全部消息且只看一个分支时，才能判断割集。请放大，或只看一个分支。";
    cut_messages: "Messages that the cut divides", "被割集分开的消息";
    cut_breaks: "breaks the cut", "破坏一致性";
    cut_crosses: "in flight", "在途";
    cut_table: "The last event of each node before the cut", "各节点在割集之前的最后一个事件";
    cut_column_event: "Last event before the cut", "割集之前的最后一个事件";
    cut_none: "none in this window", "窗口内没有";

    // The waterfall
    waterfall_name: "Waterfall: one bar per span of work. The table below has the same data",
        "瀑布图：每个跨度一行，长度即耗时，下方表格内容相同";
    waterfall_hint: "The length of a bar is how long the work took. Its parts are listed below it. Click a row, or press Enter on it, to go to its start.",
        "横条的长度就是耗时，组成部分列在它下方。点击一行，或在上面按 Enter 键，转到它的开始时刻。";
    waterfall_empty: "Nothing was under way in this window.", "这个时间窗口内没有进行中的工作。";
    waterfall_table: "As a table ({0})", "以表格查看：{0} 项";
    span_open: "{0}: {1}, since {2}, still open", "{0}：{1}，始于 {2}，尚未结束";
    span_done: "{0}: {1}, from {2}, took {3}", "{0}：{1}，始于 {2}，耗时 {3}";
    span_failed: "{0}: {1}, from {2}, failed after {3}", "{0}：{1}，始于 {2}，{3} 后失败";
    span_told: "{0}: {1}", "{0}：{1}";
    column_span: "Span", "跨度";
    column_took: "Took", "耗时";
    took_open: "still open", "尚未结束";
    failed: "failed", "失败";
}
