//! The strings about recorded histories. They come with the chunk of the pages.

super::tables! {
    /// The strings about recorded histories, in one language.
    HistoryStrings

    // The verdict and its drawing
    holds: "Linearizable", "可线性化";
    fails: "Not linearizable", "不可线性化";
    undecided: "No verdict", "尚无结论";
    witness: "The operations may have taken effect in this order:", "一种可能的生效顺序：";
    core: "These operations cannot be ordered, with or without the others:", "无论去掉其余哪些操作，下面这几个都排不出顺序：";
    core_one: "This operation fits nowhere, with or without the others:", "无论去掉其余哪些操作，下面这个都无处可放：";
    not_smallest: "A smaller set may exist: the search ended early.", "也许更少的操作就够了：最小集合的搜索没有完成。";
    before: "An order of the operations before the failure:", "出错之前各操作的一种顺序：";
    nil_note: "Here a read of nil means that the object was empty. Knossos treats nil as an unknown answer. If you mean that, leave such reads out.",
        "这里读到 nil 表示其中没有值；而对 Knossos 来说，nil 表示不知道读到了什么。如果你指的是后者，请去掉这些读操作。";
    release_note: "Here only the holder can release a lock. Knossos lets any process release it. If you mean that, record the release under the holder's process.",
        "这里只有持有者才能释放锁；而 Knossos 允许任何进程释放。如果你指的是后者，请把这次释放记在持有者的进程号下。";
    legend_time: "Time runs from left to right.", "时间从左向右推进。";
    legend_order: "Numbers give the order.", "数字表示生效顺序。";
    legend_core: "× marks the conflict.", "× 标出排不出顺序的操作。";

    // Sequential and causal consistency
    sequential_witness: "This order keeps the order of each client, and explains every read:", "下面的顺序保持了各客户端自己的顺序，也能解释每次读取：";
    causal_holds: "No read misses a write that it causally follows. This is the weakest standard definition of causal consistency (CC). Causal memory and causal convergence demand more.",
        "没有哪次读取漏掉因果上在它之前的写入。这里采用的是因果一致性最弱的标准定义（CC）；因果内存和因果收敛的要求更高。";
    no_order: "No order of these operations keeps the order of each client and explains their reads:", "下面这些操作，排不出既保持各客户端自己的顺序、又能解释其中各次读取的顺序：";
    unwritten: "This read returns a value that no operation wrote:", "这次读取返回的值，没有任何操作写入过：";
    cycle: "These operations form a cycle, because the first also follows the last:", "下面这些操作构成了环，因为第一个操作又排在最后一个之后：";
    missed: "The last of these operations finds the initial value, although it follows the first, which wrote to that key:",
        "最后一个操作读到的是初始值，但它排在第一个操作之后，而那个操作已经写入了这个键：";
    chain_note: "Each operation follows the one above it: either the same client asked for both, or it reads what that one wrote. So the history fails even the weakest standard definition of causal consistency (CC).",
        "每个操作都排在上一个之后：两者出自同一个客户端，或者它读到了上一个操作写入的值。因此，这段历史连因果一致性最弱的标准定义（CC）也不满足。";
    strongest: "Strongest level that it meets: {0}.", "它满足的最强级别：{0}。";
    strongest_known: "Strongest level that it is known to meet: {0}.", "已知它满足的最强级别：{0}。";
    no_level: "It is not even causally consistent, which is the weakest level that is checked.", "它连因果一致性也不满足，而这是所检查的最弱级别。";
    level_undecided: "The check of “{0}” reached its limit without a verdict.", "对“{0}”的检查达到上限，尚无结论。";
    level_refused: "Weaker levels were not checked to the end. {0}", "更弱的级别未能检查完。{0}";

    // The form
    intro: "Check a history recorded by the clients of any system. It is linearizable if every operation can be placed at one instant between its call and its answer, so that a single copy would have given the same answers.",
        "检查任意系统的客户端记录下来的历史。如果能在每个操作的调用与答复之间各取一个瞬间，使单个副本按此顺序执行也给出同样的答复，历史就是可线性化的。";
    to_form: "Check your own", "检查自己的历史";
    private: "The check runs on your device. Nothing leaves your browser.", "检查在你的设备上进行，任何内容都不会离开浏览器。";
    examples: "Examples:", "示例：";
    text: "Paste a history, or drop a file here", "粘贴历史，或把文件拖到这里";
    formats: "Formats", "格式说明";
    untimed: "The history gives only each client’s own order, so linearizability cannot be checked. The weaker levels can.",
        "这段历史只给出了各客户端自己的顺序，所以无法检查可线性化，但可以检查较弱的级别。";
    formats_help: "Jepsen’s log, EDN and JSON are accepted. An operation begins with invoke. It ends with ok (it happened), fail (it did not happen) or info (its outcome is unknown). Here is one event in each format:",
        "支持 Jepsen 的日志、EDN 和 JSON。操作以 invoke 开始，以 ok（已生效）、fail（未生效）或 info（结果未知）结束。同一个事件的三种写法如下：";
    model: "Model", "模型";
    initial: "Initial value", "初始值";
    initial_help: "Leave it blank if the object began empty. For a semaphore, enter the number of permits. For a bank, enter the balances:",
        "对象一开始为空则不必填写。信号量填许可数，银行填各账户的余额：";
    fields: "Fields (--field)", "字段（--field）";
    fields_help: "Leave it blank unless a message asks which field is which. For example:", "没有提示要求指明字段时不必填写。例如：";
    check: "Check", "检查";
    stop: "Stop", "停止";
    choose: "Choose a file", "选择文件";
    loaded: "{0} is loaded. It is too long to show here.", "已载入 {0}。内容太长，不在这里显示。";

    // The check
    working: "Looking for an order…", "正在寻找顺序……";
    explaining: "Looking for the operations that conflict…", "正在寻找相互矛盾的操作……";
    stopped: "The search was stopped.", "搜索已停止。";
    too_large: "The history is larger than {0} MiB. Check it on the command line with netsplit lin.", "历史超过 {0} MiB。请在命令行用 netsplit lin 检查。";
    unreadable: "The file cannot be read as text. Unpack it if it is compressed, and save it as UTF-8.", "无法按文本读取这个文件。如果是压缩文件，请先解压，并以 UTF-8 编码保存。";
    no_thread: "The browser could not run the check. Try again, or use netsplit lin on the command line.", "浏览器未能完成检查。请重试，或在命令行使用 netsplit lin。";
    empty: "The text contains no operation of a client. Choose an example to see the format.", "其中没有客户端的操作。可以选一个示例看看格式。";
    at_line: "Line {0}: {1}", "第 {0} 行：{1}";
    at_initial: "Initial value: {0}", "初始值：{0}";
    at_fields: "Fields: {0}", "字段：{0}";
    set_initial: "enter {0} as the initial value", "请把初始值填为 {0}";
    at_limit: "The search reached its limit of {0} configurations. On the command line, netsplit lin --limit searches further.", "搜索达到了 {0} 个中间状态的上限。在命令行用 netsplit lin --limit 可以提高上限。";
    at_memory: "The search reached its limit of {0} MB. On the command line, netsplit lin --max-mb searches further.", "搜索达到了 {0} MB 的内存上限。在命令行用 netsplit lin --max-mb 可以提高上限。";
    drawing: "The operations of each client", "各客户端的操作";
    operation: "Operation", "操作";
    client: "Client", "客户端";
    lines: "Lines", "所在行";
    more: "… and {0} more.", "……还有 {0} 个。";

    // An order by hand
    hand_title: "Try an order yourself", "自己排一排";
    hand_help: "Choose the operations in the order in which they could have taken effect. An operation with an unknown outcome may be left out.",
        "按可能的生效顺序依次选择操作。结果未知的操作可以不选。";
    hand_too_long: "To try an order by hand, use a history of at most {0} operations and {1} KiB.", "历史不超过 {0} 个操作和 {1} KiB 时，可以自己动手排顺序。";
    your_order: "Your order", "你排的顺序";
    placed: "Operations placed: {0} of {1}.", "共 {1} 个操作，已排好 {0} 个。";
    complete: "Your order explains every answer, so the history is linearizable.", "你排的顺序能解释所有答复，因此历史可线性化。";
    undo: "Undo", "撤销";
    restart: "Start again", "重新开始";
}
