//! The strings of *My story*.

super::tables! {
    /// The strings of its editor, its dialog, its presentation and its file.
    StoryStrings

    // The editor
    name: "My story", "我的故事";
    intro: "Make a presentation from moments of any lesson. Stop at a card or anywhere in a run, open the menu ··· at the top right, and choose “Add to my story”.",
        "用任何一课中的场景组成你自己的演示。停在某张卡片或运行中的任何一刻，打开右上角的菜单 ···，选择“加入我的故事”。";
    to_lessons: "Choose a lesson", "选择一课";
    story_title: "Title of the story", "故事的标题";
    count: "Moments: {0} of at most {1}.", "已有 {0} 个场景，最多 {1} 个。";
    story_count: "Stories: {0} of at most {1}. They are kept in this browser only, so save their files too.", "已有 {0} 个故事，最多 {1} 个。它们只保存在这个浏览器里，请同时保存文件。";
    moments: "Moments: {0}", "{0} 个场景";
    untitled: "Untitled", "未命名";
    unsaved: "Not saved", "未能保存";
    present: "Present", "演示";
    present_here: "Present from here", "从这里演示";
    edit: "Edit", "编辑";
    earlier: "Move up", "上移";
    later: "Move down", "下移";
    delete: "Delete", "删除";
    undo: "Undo", "撤销";
    moved: "“{0}” is now moment {1}.", "“{0}”现在是第 {1} 个场景。";
    deleted: "“{0}” was deleted.", "已删除“{0}”。";
    story_added: "“{0}” was added to your stories. {1}", "“{0}”已加入你的故事列表。{1}";
    copy_added: "The copy was added to your stories.", "副本已加入你的故事列表。";
    story_known: "“{0}” is among your stories already. {1}", "你的故事列表中已经有“{0}”。{1}";
    copy_known: "This story is among your stories already, so no copy was added.", "你的故事列表中已经有这个故事，因此没有再添加副本。";
    gone: "This story is not in this browser's list. If you deleted it, look in the bin under “My story”.",
        "这个浏览器的列表中没有这个故事。如果你删除过它，请到“我的故事”的回收站中查找。";
    too_many_stories: "Nothing was added, since this browser keeps at most {0} stories. Save one as a file, delete it, and try again.",
        "未能加入：这个浏览器最多保存 {0} 个故事。请先把一个故事保存为文件并删除，然后重试。";
    delete_story: "Delete this story", "删除这个故事";
    begin_new: "Begin a new story", "开始新的故事";
    save_file: "Save as a file", "保存为文件";
    open_file: "Open a file", "打开文件";
    share: "Share", "分享";
    link: "Link to the story", "故事的链接";
    link_note: "The link holds the story as it is now. After a change, copy it again.", "链接里是故事现在的内容。修改之后请重新复制。";
    link_long: "This story is too long for a link, which has at most 16,000 characters. Share its file, or split it.", "故事太长，放不进最多 16,000 个字符的链接。请分享文件，或把它拆开。";
    to_course: "Put it in a course", "放入课程";
    course_long: "It is too long for a course, whose link has at most 8,000 characters.", "它太长，放不进课程：课程的链接最多 8,000 个字符。";
    not_kept: "This browser refuses to keep the story. Save it as a file before you close the page.", "这个浏览器拒绝保存故事。关闭页面前，请把它保存为文件。";
    changed_elsewhere: "This moment was changed or deleted in another tab.", "这个场景已在另一个标签页中被修改或删除。";

    // A moment's form
    title: "Title", "标题";
    text: "Sentences", "正文";
    text_help: "Up to {0} sentences, with {1} characters in all. Press Enter to begin the next.", "最多 {0} 条，共 {1} 个字符。按回车键开始下一条。";
    numbers: "At a lesson's card, keep its arrows and numbers. Your first sentence goes with number 1, and so on.", "若这一刻是课中的卡片，保留它的箭头和编号。第 1 条对应编号 1，依此类推。";
    pointers: "Point at the picture (optional).", "在图中指出（可选）。";
    pointers_no_text: "Write a sentence first. Then press the node, link or message that it is about.", "先写一条正文，再按下它所说的节点、链路或消息。";
    pointers_next: "Press the node, link or message that sentence {0} is about.", "请按下第 {0} 条正文所说的节点、链路或消息。";
    pointers_preview: "Choose a sentence, then press what it is about. The rest fades or is left out.", "先选择一条正文，再按下它所说的对象，其余部分会变淡或隐去。";
    sentence: "Sentence {0}", "第 {0} 条";
    lost_message: "Point at the lost message {0}", "指向丢失的消息 {0}";
    pointers_replace: "Your pointers will replace the card's arrows and numbers.", "你指定的对象会取代卡片原有的箭头和编号。";
    pointer_remove: "Remove pointer {0}", "取消第 {0} 条的指向";
    pointers_show: "Preview", "预览";
    pointer_dangling: "A sentence points at something that this run does not have. Edit the moment, and point again.", "有一条正文指向这次运行中不存在的对象。请编辑这个场景，重新指定。";
    ask: "Ask a question after these sentences (optional)", "在正文之后提一个问题（可选）";
    question: "Question", "问题";
    answer: "Answer", "答案";
    reason: "Reason", "理由";
    add_to: "Story", "故事";
    new_story: "A new story", "新的故事";
    add: "Add", "加入";
    save: "Save", "保存";
    added: "This is moment {0} of your story.", "已加入，这是故事的第 {0} 个场景。";
    stay: "Back to the lesson", "回到本课";
    open: "Open my story", "打开我的故事";

    // The presentation
    loading: "Replaying the story's runs…", "正在重放故事中的运行……";
    by_sharer: "The words of this story are its author's, not Netsplit's.", "这个故事的文字出自它的作者，不是 Netsplit 的课文。";
    copy: "Edit a copy", "编辑副本";
    end: "End of the story", "故事到此结束";
    full_screen: "Full screen", "全屏";
    empty: "This story has no moments.", "这个故事里没有任何场景。";
    run_refused: "The run of moment {0} cannot be opened.", "第 {0} 个场景的运行无法打开。";
    too_many_steps: "The runs of a story may have {0} steps in all. Moment {1} goes beyond that.", "一个故事中的运行总共最多 {0} 步，到第 {1} 个场景时已经超出。";

    // The file
    file_help: "# A story for Netsplit. Edit the words, or move whole moments, and open it again under “My story”.\n# A moment may have the lines Text (up to four), Question, Answer and Reason. Run takes a link from “Share”.\n",
        "# 这是 Netsplit 的故事文件。可以修改文字或调换整个片刻，再到“我的故事”中打开。\n# 每个片刻可以有 Text（正文，最多四行）、Question（问题）、Answer（答案）和 Reason（理由）。Run 可以填“分享”给出的链接。\n";
    not_opened: "{0} was not opened, and your stories are unchanged. {1}", "未能打开 {0}，你的故事保持不变。{1}";
    file_large: "A story's file has at most 2 MiB.", "故事文件最大为 2 MiB。";
    not_text: "It could not be read as text. Save it as plain text in UTF-8.", "无法把它当作文本读取。请保存为 UTF-8 编码的纯文本。";
    guessed: "The file is not UTF-8, and was read as {0}. Check its words.", "文件不是 UTF-8 编码，已按 {0} 读取，请核对文字。";
    at_line: "Line {0}: {1}", "第 {0} 行：{1}";
    no_field: "A line must begin with one of these names and a colon: {0}. To continue the line just above it, begin it with a space.",
        "每行必须以下列名称之一和冒号开头：{0}。若要接续紧挨着的上一行，请以空格开头。";
    twice: "This field is given twice. Is a line “Moment:” missing before it?", "这一项出现了两次。前面是否少了 Moment 行？";
    misplaced: "This line is in the wrong place. Format and Story come before the first Moment, and all else after it.", "这一行位置不对。Format 和 Story 应在第一个 Moment 之前，其余各项在它之后。";
    other_format: "This version of Netsplit reads only formats 1 and 2.", "这个版本的 Netsplit 只能读取格式 1 和 2。";
    yes_or_no: "Write “yes” or “no”.", "请填写 yes 或 no。";
    pointer_misplaced: "Each line “Pointer:” needs a line “Text:” of its own above it.", "每个 Pointer 行的上面都要有它自己的 Text 行。";
    pointer_damaged: "A pointer looks like “node 0”, “link 0 1” or “message 7”.", "Pointer 的写法是 node 0、link 0 1 或 message 7。";
    numbers_and_pointers: "A moment has either “Numbers: yes” or pointers. Delete one of them.", "一个场景不能同时有 Numbers: yes 和 Pointer，请删去其中一种。";
    no_run: "This moment has no line “Run:”.", "这个场景缺少 Run 行。";
    run_damaged: "The run's link is damaged: characters are missing or changed.", "运行的链接已损坏：有字符缺失或被改动。";
    run_has_code: "A story cannot have a run of a Python program.", "故事中不能使用 Python 程序的运行。";
    link_damaged: "This is not the whole link of a story. Copy it again, up to its last character.", "这不是完整的故事链接。请重新复制，不要漏掉末尾的字符。";
    newer: "This was made with a later version of Netsplit.", "它是用更新版本的 Netsplit 制作的。";
    no_title: "A moment needs a title.", "场景需要一个标题。";
    no_answer: "A question needs its answer.", "问题需要有答案。";
    no_question: "An answer or a reason needs a question.", "有答案或理由，就需要有问题。";
    too_long: "“{0}” has {1} characters, and may have {2}.", "“{0}”有 {1} 个字符，最多只能有 {2} 个。";
    too_many_lines: "A moment's sentences may take {0} lines at most.", "一个场景的正文最多 {0} 行。";
    too_many_moments: "A story has at most {0} moments.", "一个故事最多有 {0} 个场景。";
}
