//! The strings of the tray, of the menus and of the partition's chooser.

use super::tables;

tables! {
    /// They come with the chunk `tools`.
    TrayStrings

    // The tray
    tray: "Faults and requests", "故障与请求";
    messages: "Messages", "消息";
    nodes_and_links: "Nodes and links", "节点与链路";
    network: "Network", "整个网络";
    no_messages: "None now. To catch one, send a request while the clock stands.", "现在没有。想抓住一条消息，可以在时钟停住时发一个请求。";
    choose_node: "Choose a node to crash it, or to cut its links.", "选一个节点，让它崩溃，或切断它的链路。";
    all: "all", "全部";
    all_of: "all {0} × {1}", "全部 {0} 条“{1}”";
    held: "{0}, held", "{0}（已扣住）";
    full_menu: "Full menu…", "完整菜单…";
    next_page: "{0}/{1}: turn the page", "{0}/{1}：翻页";

    // Menus
    cut_off: "Cut off…", "隔离…";
    heal_one_way: "Heal {0}→{1}", "恢复 {0}→{1}";
    direction: "For", "方向";
    next_message: "Next message", "下一条消息";
    on_next: "{0} the next message", "{0}下一条消息";

    // A partition
    partition_panel: "Partition the network", "划分网络";
    choose_side: "Nothing is cut yet. Press the nodes of one side, or draw round them.", "尚未切断。请按下一侧的节点，或把它们圈起来。";
    chosen_side: "The side to cut off", "要隔离的一侧";
    spare_clients: "Clients reach both sides", "客户端可达两侧";
    one_way: "One way: this side can still send", "单向：这一侧仍能发出消息";
    keep_cuts: "Keep present cuts", "保留现有的切断";
    cut_off_these: "Cut off {0}", "隔离 {0}";
    from_those: "from {0}", "另一侧：{0}";
    node_count: "{0} nodes", "{0} 个节点";
    side_missing: "Each side needs a node.", "每一侧至少要有一个节点。";
    cut_already: "No open link joins these sides.", "两侧之间已没有连通的链路。";
}
