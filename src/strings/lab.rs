//! The strings of the lab, which a first visit does not wait for: see [`super`].

use super::tables;

tables! {
    /// Every fixed string of the lab.
    LabStrings

    // Strings shared by the pages outside the lessons
    comma: ", ", "、";
    colon: ": ", "：";
    guide: "Printable guide", "可打印的教师指南";

    // Homework
    tasks_intro: "These are your solved tasks, each with its run. They leave this browser only when you hand them in or export them.",
        "这里列出你在本浏览器中完成的任务，以及完成任务的那次运行。除非你提交或导出，这些内容不会离开本浏览器。";
    task_asks: "What it asks", "任务内容";
    hand_in_all: "Hand in all solved tasks…", "提交全部已完成的任务……";
    open_run: "Open the run", "打开这次运行";
    export: "Export as a file", "导出为文件";
    import: "Import a file…", "导入文件……";
    imported: "Imported: {0} added. Your existing work is unchanged.", "导入完成：新增 {0} 项，原有内容都在。";
    left_out: "{0} left out: this version has no such task.", "另有 {0} 项未导入：当前版本没有对应的任务。";
    unsolved: "{0} left out: the run does not solve its task.", "另有 {0} 项未导入：运行没有完成对应的任务。";
    import_oversized: "This file is too large to be homework. Choose the file that was exported here. Nothing was changed.",
        "文件太大，不会是作业文件。请选择从这里导出的文件。原有内容没有变动。";
    import_foreign: "This file is not homework. Choose the file that was exported here. Nothing was changed.",
        "这不是作业文件。请选择从这里导出的文件。原有内容没有变动。";
    import_newer: "This file was exported by a newer version of this site. Reload the page, then import it again. Nothing was changed.",
        "这个文件由更新版本的网站导出。请刷新页面后重新导入。原有内容没有变动。";
    import_damaged: "This file is damaged: something in it is missing or changed. Export it again from the original browser. Nothing was changed.",
        "文件已损坏，有内容缺失或被改动。请在原来的浏览器里重新导出。原有内容没有变动。";
    import_unread: "The browser could not read this file. Choose it again. Nothing was changed.",
        "浏览器无法读取这个文件，请重新选择。原有内容没有变动。";
    forget: "Forget all…", "全部清除……";
    forget_sure: "Forget every solved task, its run, your designs, your drafts in Python, your progress in the stories, and your name and ID in this browser? The courses, exams, stories and briefs under “My courses” stay. A file that you exported here is not affected, but it holds only your name and solved tasks.",
        "要清除本浏览器中所有已完成的任务、对应的运行、你的设计、Python 草稿、故事的学习进度，以及你的姓名和学号吗？“我的课程”中的课程、试卷、故事和委托会保留。从这里导出的文件不受影响，但其中只有姓名和已完成的任务。";
    forget_yes: "Yes, forget my work", "确认清除";
    forget_no: "No, keep it", "取消";
    forgotten: "Your work has been forgotten.", "你的学习记录已清除。";

    // Grading
    grade_title: "Grade homework", "批改作业";
    grade_hand_ins: "The hand-ins", "学生提交的作业";
    grade_intro: "Choose or drop what your platform gives you: a ZIP file, a folder, or the export of a form. You can also paste lines. Every run is played again in this browser, and nothing is sent anywhere.",
        "选择或拖入平台给出的内容：ZIP 文件、文件夹，或表单导出的文件；也可以直接粘贴文字。每次运行都会在本浏览器中重放，不会发送到任何地方。";
    grade_lines: "Student submissions", "学生提交的内容";
    grade_start: "Grade", "评分";
    grade_files: "Choose files…", "选择文件……";
    grade_folder: "Choose a folder…", "选择文件夹……";
    grade_pasted: "Pasted text", "粘贴的文字";
    grade_unread: "The browser could not read it, or it is too large: the limits are 64 MiB for a file, and 256 MiB for a ZIP file or all together. Use the command line, or unpack it. If it is a folder, choose it with the button.",
        "浏览器无法读取，或文件太大：单个文件最多 64 MiB，ZIP 文件或全部文件合计最多 256 MiB。请改用命令行，或先解压。如果它是文件夹，请用按钮选择。";
    grade_done: "{0} of {1} graded, {2} solved.", "已评分 {0} / {1} 份，其中 {2} 份完成了任务。";
    grade_name: "Name", "姓名";
    grade_task: "Task", "任务";
    grade_solved: "Solved", "完成";
    grade_why: "Why", "原因";
    grade_steps: "Steps", "步数";
    grade_faults: "Faults", "故障";
    grade_yes: "yes", "是";
    grade_no: "no", "否";

    // A teacher makes a course
    teach_lecture: "Give a lecture", "讲一堂课";
    teach_lecture_note: "A clicker drives a lesson's stories, questions and playgrounds.", "一课的讲解、提问和试验场都可以用翻页笔操作。";
    teach_prepare: "Prepare a lesson", "备课";
    manual: "Manual", "使用手册";
    manual_lecture: "A first lecture", "第一堂课";
    manual_term: "A course for a term", "安排一个学期";
    manual_moodle: "How to set work in Moodle", "如何在 Moodle 中布置作业";
    manual_publishing: "How to publish the site", "如何发布网站";
    manual_grading: "How to grade", "如何批改";
    teach_offline: "Teach without a network", "没有网络也能上课";
    teach_offline_note: "Save the site in this browser before you go to the lecture hall.", "去教室之前，先把整个网站保存在这个浏览器里。";
    teach_paths: "Start from a path", "从一条路线开始";
    teach_path_minutes: "Their first stories take {0} minutes in all.", "各课的第一个故事共需 {0} 分钟。";
    teach_as_student: "What a student sees:", "学生看到的页面：";
    teach_course: "Make a course", "制作课程";
    teach_intro: "Choose the lessons, and what your class will see of each. One link holds everything: no account is needed, and nothing is stored on a server.",
        "选择要上的课，再选定班级能看到其中的哪些内容。一个链接就包含全部设置：无需账号，服务器上也不保存任何数据。";
    teach_title: "Course title (optional)", "课程的标题（可不填）";
    teach_title_left: "At most {0} characters; {1} left.", "最多 {0} 个字符，还可输入 {1} 个。";
    teach_languages: "Languages", "语言";
    teach_both: "English and 中文", "中文和 English";
    teach_lessons: "Lessons, in the order in which you tick them", "选择要上的课（按勾选的先后排列）";
    teach_last_story: "One story stays ticked, unless the lesson has a quiz. Stories earn no marks, and students may skip them.",
        "没有布置测验的课至少要保留一个讲解。讲解不计分，学生可以跳过。";
    teach_tasks: "Tasks: {0}", "任务：{0}";
    teach_variants: "Broken variants: {0}", "错误变体：{0}";
    teach_result: "The link for your class", "发给班级的链接";
    teach_none: "Tick a lesson, and its link appears here.", "勾选一课后，链接会出现在这里。";
    teach_copy: "Copy the link", "复制链接";
    teach_open: "Open the course", "打开课程";

    // A course
    teach_present: "Present this lecture", "演示这堂课";
    teach_present_lesson: "Lesson to present", "要演示的课";
    teach_withheld: "Because the solutions are hidden, the course leaves out the stories that give away one of its tasks: {0}. To keep one, tick it under its lesson.",
        "因为隐藏了解答，会透露任务解法的讲解已从课程中去掉：{0}。如需保留，请在对应的课下勾选。";
    teach_story: "Tell a story of your own", "讲你自己的故事";
    teach_story_note: "Collect moments from any lessons, add your own sentences and questions, and present them or share them as one link.",
        "从各课中收集场景，配上你自己的文字和问题，然后演示，或用一个链接分享。";
    teach_story_open: "My story", "我的故事";
    teach_stories: "Stories of your own, which earn no marks", "你自己的故事（不计分）";
    teach_story_kept: "as this browser has it now", "这个浏览器中现在的版本";
    teach_story_link: "To add another story, paste its link", "要加入别的故事，请粘贴它的链接";
    course_stories: "Stories by your teacher", "老师的故事";
    teach_instructions: "Instructions for your students (optional)", "给学生的要求（可选）";
    teach_instructions_help: "Say where to hand in, and by when. Students read this on the course's page and wherever they hand in.", "说明交到哪里、何时截止。学生会在课程页面和每个提交作业的地方看到。";
    teach_workload: "Tasks set: {0}. Allow about {1} minutes for them, besides stories and programs. That is a rough estimate.",
        "已布置 {0} 个任务，约需 {1} 分钟，不含讲解和编程作业。这只是粗略估计。";
    teach_variants_note: "Broken variants that students may try. They are not homework.", "学生可以试用的错误变体，它们不是作业。";
    teach_no_server: "You need no server if your learning platform takes SCORM packages: download the package below, and upload it there.",
        "如果你的学习平台支持 SCORM 课件包，就不需要服务器：下载下方的课件包，上传到平台即可。";
    course_optional: "Optional experiments, which earn no marks", "选做的实验（不计分）";
    course_variants_note: "In the lesson's tab “Experiments” you can run versions of the algorithm that have a deliberate bug.", "在本课的“实验”标签页中，可以运行故意留有错误的算法版本。";
    course_hand_in: "Go to handing in", "去提交作业";
    teach_last_course: "Use the course that you opened last", "使用最近打开的课程";
    course_present: "Present its stories", "演示其中的故事";
    course_open: "Open the lesson", "进入本课";
    course_story: "Then story {0}: {1}", "接着看故事 {0}：{1}";
    course_variants: "Broken variants: {0}", "错误变体：{0}";
    course_change: "Change this course (for teachers)", "修改课程（教师）";
    course_none: "No course has been opened in this browser yet. Open your teacher's link once, and the course will appear here.",
        "本浏览器还没有打开过课程。请向授课教师索取链接，打开一次之后，就能从这里进入。";
    course_lacks: "This version of the site lacks some of this course: {0}. Reload the page; if that does not help, tell whoever gave you the link.",
        "当前版本的网站缺少这门课程中的以下内容：{0}。请刷新页面；如果仍然缺少，请告诉给你链接的人。";
    course_damaged: "This course link is damaged: something in it is missing or changed. Ask for the whole link again. You can still open every lesson from the lesson map.",
        "这门课程的链接已损坏，有内容缺失或被改动。请让对方重新发送完整的链接。你也可以从各课地图进入任何一课。";
    course_newer: "This course link was made by a newer version of this site. Reload the page; if that does not help, ask for the link again.",
        "这门课程的链接由更新版本的网站生成。请刷新页面；如果仍然打不开，请让对方重新发送。";

    // A guide
    guides_minutes: "First story: {0} min", "第一个故事：{0} 分钟";
    guides_intro: "For each lesson: how to teach it, the tasks with their solutions, common mistakes, and sources. Made to be printed.",
        "每一课都有：教学建议、任务与解答、常见误解和资料来源，适合打印。";
    guide_title: "Teacher guide", "教师指南";
    guide_lesson: "The lesson", "本课页面";
    guide_challenge_title: "Before you explain: let them try", "讲解之前：先让学生试一试";
    guide_challenge_note: "Begin with this lesson's challenge. It states a goal, offers a few buttons, and earns no marks. Let the students try it alone or in pairs, and ask one of them to say what went wrong in the system. Then begin the story.",
        "先从本课的挑战开始。挑战给出一个目标和几个按钮，不计分。让学生独自或两人一组试一试，再请一位学生说说系统哪里出了错，然后开始讲解。";
    guide_challenge: "The challenge", "本课的挑战";
    guide_on_call_title: "Afterwards: a night on call", "讲解之后：值一晚班";
    guide_on_call_note: "Here the fault is hidden, and the students find it by asking the nodes. It earns no marks. Each student gets a random night; add ?night=1 to the address to give everyone the same one.",
        "这里的故障是隐藏的，学生要通过询问节点把它找出来，不计分。每位学生随机得到一晚；在地址后面加上 ?night=1，所有人就会得到同一晚。";
    guide_tasks: "Tasks, with solutions", "任务与解答";
    guide_solution: "A solution, as a run", "一种解答（可播放的运行）";

    // Broken on purpose
    broken_intro: "Every protocol here has variants that leave out one rule. Each entry gives the mistake, the property that it breaks, and a run that shows it. It also names real systems with the same mistake, or the closest known case.",
        "这里的每个协议都有去掉一条规则的变体。每个变体列出：错在哪里、破坏了哪条性质、一次能看到出错的运行，以及据我们所知犯过同样错误或最接近它的真实系统。";
    famous: "Famous failures", "著名故障";
    famous_intro: "Each of these happened to a real system or was described for one. Each opens a run from a lesson with the same kind of fault: play it, stop where you like, and change what happened.",
        "下列故障都发生在真实系统中，或是对真实系统的分析。点开任何一个，就能看到某一课中同类故障的一次运行：可以播放、随时停下，亲手改写经过。";
    famous_source: "Source:", "来源：";
    broken_all: "All lessons", "所有课";
    broken_here: "Link to: {0}", "链接到：{0}";
    broken_breaks: "What it breaks", "破坏的性质";
    broken_found: "With the settings of this command, random faults find it within {0} runs:",
        "按这条命令的设置随机注入故障，{0} 次运行以内即可发现：";
    broken_real: "In real systems", "真实案例";

    // Side by side
    compare_intro: "The same faults strike several runs at the same time. See what differs. A click on a server or a link breaks it in every run.",
        "同样的故障同时发生在几次运行中，看看它们有什么不同。点击服务器或链路，每次运行中的它都会出故障。";
    compare_ahead: "Skip 10 s", "快进 10 秒";
    compare_numbers: "Costs and results of each run", "每次运行的代价与成果";
    compare_messages: "Messages", "消息数";
    compare_bytes: "Bytes", "字节数";
    compare_served: "Served", "成功";
    compare_failed: "Failed", "失败";
    compare_fallbacks: "Fallbacks", "改用备用";
    compare_pending: "Pending", "未结束";
    compare_unserved: "Longest time with none served", "最长多久没有请求成功";
    compare_each: "Bytes per served request", "每个成功请求的字节数";
    compare_counts: "A request is served if the client gets what it asked for, and has failed if the client gets an error or gives up. A fallback is a substitute, such as the last known price, and counts as neither. A request is pending while its client waits, or if the client crashed while waiting.",
        "客户端得到了所要的结果，请求就算成功；得到错误或者放弃，就算失败。“改用备用”指得到的是替代结果（例如上次的价格），既不算成功，也不算失败。客户端还在等待，或者在等待时崩溃了，请求就算未结束。";
    compare_caveats: "A served request may still be slow, or carry wrong data. A client that waits for each answer asks less often during an outage, so fewer requests are served even if none fails. The time with none served includes time in which nobody asked.",
        "成功的请求也可能很慢，或者带回错误的数据。如果客户端要等到答复才发下一个请求，服务中断时它发的请求就会变少，所以即使没有请求失败，成功的请求也会减少。没有请求成功的时间也包括无人发请求的时间。";
    compare_open: "Open", "打开";
    compare_over: "One of these runs has reached its limit of 150,000 steps (fewer if it has very many faults, requests or messages). All of them stop here. Restart them to go on.",
        "其中一次运行达到了 150,000 步的上限（故障、请求或消息极多时上限更低），所以全部停在这里。重新开始即可继续。";
    compare_own: "Your own runs", "你自己的运行";
    compare_own_how: "In a lesson, choose the settings, do what you like, and copy the link under Share. Do the same with other settings. Paste both links here.",
        "在一课中选好设置，做你想做的事，再从“分享”中复制链接。换一种设置，再复制一个。把两个链接粘贴到这里。";
    compare_own_happens: "Each run has the settings of its link. The seed, and everything that was done, come from the first link.",
        "每次运行使用各自链接中的设置；种子和所做的操作都取自第一个链接。";
    compare_first: "First link", "第一个链接";
    compare_second: "Second link", "第二个链接";
    compare_go: "Compare", "比较";

    // Build the rule
    build_rules: "Rules", "规则";
    build_note: "Some of these lines make up the rule. Others are wrong, or change nothing. Choose the lines that are needed, and no others. The protocol then runs with exactly these lines, under random faults.",
        "下面有些行属于这条规则，有些是错的，还有些加不加都一样。请只选必需的那几行。协议会严格按你选的内容运行，并承受各种随机故障。";
    build_try: "Try it", "试一试";
    build_trying: "Run {0} of {1}", "第 {0} 次运行，共 {1} 次";
    build_broke: "These lines failed in run {0}:", "第 {0} 次运行就出了问题：";
    build_play: "Play the run that failed", "播放出错的那次运行";
    build_held: "Solved: {0} runs under random faults broke nothing, and every line is needed.", "完成：在 {0} 次带随机故障的运行中没有出错，而且每一行都是必需的。";
    build_idle_one: "{0} runs broke nothing, but one of your lines is not needed. Leave it out.", "{0} 次运行都没有出错，但你选的行中有一行是多余的。请把它去掉。";
    build_idle: "{0} runs broke nothing, but {1} of your lines are not needed. Leave them out.", "{0} 次运行都没有出错，但你选的行中有 {1} 行是多余的。请把它们去掉。";
    build_doubt: "{0} runs broke nothing, but the rule is not right yet. More runs would show a failure.", "{0} 次运行都没有出错，但规则还不对：运行更多次就会暴露问题。";
    build_why: "What each line does", "每一行的作用";

    // Find me a failure
    search_title: "Find me a failure", "帮我找一个反例";
    search_note: "The search tries faults until a property breaks. It then simplifies the failure.",
        "搜索会不断尝试各种故障，直到某条性质被违反，再把反例尽量精简。";
    search_property: "Property", "性质";
    search_any: "Any property", "任意一条性质";
    search_how: "What to try", "尝试方式";
    search_random_first: "Random faults, then every schedule", "先随机故障，再穷举每一种调度";
    search_every_only: "Every schedule, and list what can happen", "只穷举每一种调度，并列出能观察到的情形";
    search_disks: "Random disk faults", "随机磁盘故障";
    search_disks_note: "Algorithms assume that a confirmed write is on disk. These faults break that assumption, so even a correct algorithm may fail.",
        "算法假定已确认的写入一定在磁盘上。这些故障打破了这一假设，因此正确的算法也可能出错。";
    disks_sound: "Only what the lesson claims to survive", "仅限本课声称能承受的";
    disks_tear: "Torn writes: a crash in mid-write", "写入撕裂：写盘中途崩溃";
    disks_lose: "Lost writes", "写入丢失";
    disks_lie: "Lying disks: writes stay in a cache", "磁盘说谎：写入只留在缓存里";
    disks_all: "All three", "以上三种";
    search_long: "How long", "搜索力度";
    search_effort: "{0} runs, {1} states, up to {2} s", "最多 {0} 次运行、{1} 个状态、{2} 秒";
    search_effort_every: "{1} states, up to {2} s", "最多 {1} 个状态、{2} 秒";
    search_budgets: "Limits for trying every schedule", "穷举调度的限度";
    search_budgets_note: "Messages may arrive in any order, or never. Everything else may happen at most this many times:",
        "消息可以按任意顺序到达，也可以永不到达。其余事件最多发生的次数：";
    budget_timers: "Timers that fire", "定时器触发";
    budget_requests: "Requests", "客户端请求";
    budget_crashes: "Crashes", "崩溃";
    budget_drops: "Messages dropped", "丢弃的消息";
    budget_duplicates: "Messages duplicated", "重复的消息";
    budget_lies: "Lies", "说谎";
    budget_disks: "Disk faults", "磁盘故障";
    search_start: "Search", "开始搜索";
    search_stop: "Stop", "停止";
    search_begins: "Starting the search…", "正在开始搜索……";
    search_random: "{0} of {1} runs under random faults, {2} steps; {3} runs a second",
        "已在随机故障下运行 {0} / {1} 次，共 {2} 步，每秒 {3} 次";
    search_every: "{0} of {1} states, {2} actions deep; {3} states a second",
        "已检查 {0} / {1} 个状态，深度 {2}，每秒 {3} 个";
    search_shrinking: "Found. Simplifying it: {0} actions left after {1} runs",
        "找到了，正在精简：尝试 {1} 次后还剩 {0} 个操作";
    search_found: "“{0}” is violated", "“{0}”被违反";
    search_overdue: "“{0}” is overdue", "“{0}”迟迟没有实现";
    search_overdue_note: "An “eventually” property has no definite moment of violation. The branch stops where the search gave up waiting.",
        "“终将”类性质没有确定的违反时刻：这个分支会停在搜索放弃等待的那一刻。";
    search_small: "Actions needed to break it: {0} (when first found: {1}). The search began at {3}; the property breaks {2} later.",
        "从 {3} 起，只需 {0} 个操作，该性质就会在 {2} 之后被违反（最初找到时用了 {1} 个操作）。";
    search_small_overdue: "Actions needed: {0} (when first found: {1}). The search began at {2}.",
        "从 {2} 起，只需 {0} 个操作就会如此（最初找到时用了 {1} 个操作）。";
    search_tried: "It was found in run {0}.", "这是第 {0} 次运行中找到的。";
    search_tried_every: "It was found among {0} states.", "这是检查 {0} 个状态时找到的。";
    search_play: "Show it as a branch", "作为分支查看";
    search_copy: "Copy its link", "复制链接";
    search_smallest: "Open the smallest run from the start (actions: {0}, servers: {1})",
        "打开从头开始的最小反例：{0} 个操作、{1} 台服务器";
    search_no_link: "The run is too long for a link.", "这次运行太长，无法生成链接。";
    search_nothing: "Nothing was found in {0} runs under random faults ({1} steps), and in {2} states while trying every schedule.",
        "没有找到：已在随机故障下运行 {0} 次（共 {1} 步），并在穷举调度时检查了 {2} 个状态。";
    search_nothing_claimed: "No property broke while its assumptions held, in {0} runs under random faults ({1} steps), and in {2} states while trying every schedule.",
        "假设成立期间，没有性质被违反：已在随机故障下运行 {0} 次（共 {1} 步），并在穷举调度时检查了 {2} 个状态。";
    search_in_fact: "But one run broke an assumption of “{0}”, and that promise was then in fact broken:",
        "但有一次运行破坏了“{0}”的假设，这条保证也确实被打破了：";
    search_passed_over: "Already violated, so not searched for: {0}.", "此前已被违反、因此没有搜索的性质：{0}。";
    search_stopped: "Stopped. Nothing had been found. {0}", "已停止，到此为止没有找到。{0}";
    stopped_random: "{0} of {1} runs were tried, {2} steps in all.", "已运行 {0} / {1} 次，共 {2} 步。";
    stopped_every: "{0} of {1} states were checked, {2} actions deep.", "已检查 {0} / {1} 个状态，深度 {2}。";
    search_stopped_late: "Stopped while simplifying a failure. Search again to find it again.",
        "在精简反例时停止了。重新搜索即可再次得到它。";
    search_no_proof: "This is not a proof: more faults, or different ones, may still break it.", "这不是证明：故障再多一些，或者换成别的故障，仍可能触发问题。";
    search_broken: "This property is already violated. Go back to a moment before the violation, then search.",
        "这条性质此前已被违反。请退回到违反之前再搜索。";
    search_states: "{0} states, {1} actions deep. ", "共 {0} 个状态，深度 {1}。";
    end_complete: "All states within the limits were checked.", "限度之内的状态已全部检查。";
    end_violated: "The search stopped at the first violation.", "遇到第一个违反后停止。";
    end_states: "The search reached its limit on states.", "因达到状态数上限而停止。";
    end_memory: "The search reached its limit on memory.", "因达到内存上限而停止。";
    end_time: "The search reached its limit on time.", "因达到时间上限而停止。";
    way_broken: "Actions until it is violated: {0}.", "{0} 步即被违反。";
    way_seen: "Actions until it is seen: {0}.", "{0} 步即可观察到。";
    way_holds: "Holds in every state that was checked.", "在检查过的所有状态中都成立。";
    way_unseen: "Not seen.", "没有观察到。";
    search_no_thread: "The background search could not start, or stopped responding. Try again, or search on the command line: netsplit fuzz --help",
        "搜索所需的后台线程未能启动，或已停止响应。请重试，或改用命令行搜索：netsplit fuzz --help";
    search_too_long: "This run is too long to search from here. Go back to an earlier moment, then search.",
        "这次运行太长，无法从这里搜索。请退回到较早的时刻再试。";
    search_unread: "The search could not read this run. Reload the page, then search again.",
        "搜索无法读取这次运行。请刷新页面后重试。";

    // The history
    linear_title: "Is the history linearizable?", "历史可线性化吗？";
    linear_note: "It is if every operation can be placed at one instant between its request and its answer, so that a single copy, carrying out the operations in that order, would have given the same answers. Not every lesson promises this.",
        "如果能在每个操作的调用与答复之间各取一个瞬间，使得单个副本按这些瞬间逐一执行也会给出同样的答复，历史就是可线性化的。并非每一课都承诺这一点。";
    linear_check: "Check it up to this moment", "检查到当前时刻为止的历史";
    linear_works: "Looking for an order…", "正在寻找顺序……";
    linear_none: "No client has sent a request yet.", "还没有客户端发出请求。";
    linear_no_model: "Clients read and write nothing here, so there is no single copy to compare their answers with.",
        "这里的客户端不读写任何数据，没有可以对照的单个副本，因此谈不上是否可线性化。";
    linear_yes: "Linearizable", "可线性化";
    linear_order: "An order that shows it", "能说明这一点的一种顺序";
    linear_no: "Not linearizable", "不可线性化";
    linear_prefix: "Up to the answer to {0}’s “{1}” ({2}, at {3}), everything can be put in order; with that answer, no order is possible.",
        "在 {0} 的“{1}”得到答复（{2}，{3}）之前，所有操作都能排出顺序；加上这个答复就排不出来了。";
    linear_core: "These operations cannot be ordered, with or without the others:", "无论去掉其余哪些操作，下面这几个都排不出顺序：";
    linear_core_one: "This operation fits nowhere, with or without the others:", "无论去掉其余哪些操作，下面这个都无处可放：";
    linear_before: "An order of the operations before it", "此前操作的一种顺序";
    linear_not_longest: "An earlier answer may already make an order impossible: the search gave up before it could tell.", "也许加上更早的某个答复就已排不出顺序：搜索在得出结论之前放弃了。";
    linear_not_smallest: "A smaller set may exist: the search for it gave up.", "也许更少的操作就够了：对最小集合的搜索已放弃。";
    linear_unknown: "outcome unknown", "结果未知";
    linear_gave_up: "Not known: the search gave up after {0} configurations.", "检查了 {0} 个中间状态后放弃，结论未知。";
    linear_sum: "Up to {0}. Operations: {1} ({2} with unknown outcome). Configurations explored: {3}.",
        "截至 {0}：共 {1} 个操作，其中 {2} 个结果未知；检查了 {3} 个中间状态。";

    // Measurements
    plot_name: "{0}. Plotted: {1} against {2}. The numbers are in the table below.",
        "{0}。纵轴为{1}，横轴为{2}。具体数字见下方表格。";
    plot_theory: "Theory", "理论";
    plot_mistake: "Mistake:", "常见错误：";
    plot_spread: "Bars: {0}.", "误差线：{0}。";
    plot_interval: "95 % interval", "95% 置信区间";
    plot_tenths: "10th to 90th percentile", "第 10 到第 90 百分位";
    plot_numbers: "Numbers", "数据";
    plot_series: "Series", "系列";
    plot_mean: "Mean", "均值";
    plot_rms: "Root mean square", "均方根";
    plot_share: "Share", "比例";
    plot_median: "Median", "中位数";
    plot_from: "from", "自";
    plot_to: "to", "至";
    plot_max: "largest", "最大";
    plot_trials: "trials", "试验次数";
    measure_empty: "Nothing has been measured yet, and there is no formula to draw.", "尚未测量，此处也没有公式可画。";
    measure_choice: "Experiment", "实验";
    measure_run: "Measure", "开始测量";
    measure_on: "Go on", "继续";
    measure_again: "Measure again", "重新测量";
    measure_stop: "Stop", "停止";
    measure_done: "{0} of {1} trials", "已完成 {0} / {1} 次试验";
    measure_settings: "Parameters, trials and seed", "参数、试验次数与种子";
    measure_trials: "Trials per point", "每个点的试验次数";
    measure_command: "The same numbers on the command line:", "在命令行得到相同的数字：";
    search_from: "Start from", "搜索起点";
    search_from_known: "Settings known to break this variant", "已知能让此变体出错的设置";
    search_from_here: "The moment shown", "当前时刻";
    search_open_run: "Open this run", "打开这次运行";
    way_unclaimed: "Not claimed on some paths, because an assumption is broken there.",
        "在一些路径上不作保证，因为那里的假设不再成立。";
}
