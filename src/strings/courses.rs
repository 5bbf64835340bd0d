//! The strings of the page for teachers.

// Native tests leave out the views, which read most of these.
#![cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]

super::tables! {
    /// The strings of its views, and of the file of *My courses*.
    CourseStrings

    // The views
    lecture: "Lecture", "讲课";
    quizzes: "Quizzes and exams", "测验与考试";
    grade: "Grade", "批改";

    // Quizzes and exams
    make_exam: "An exam on paper, or a bank for Moodle", "纸质试卷或 Moodle 题库";
    make_exam_note: "Choose questions from real runs and from the guides. Print up to 26 versions and their key, or save a file for Moodle.",
        "从真实的运行和教师指南中选题。可以打印最多 26 套试卷及参考答案，也可以保存为 Moodle 题库文件。";
    new_exam: "New exam or bank", "新建试卷或题库";
    in_class: "Ask the class", "课堂提问";
    in_class_note: "A round of practice has six questions from real runs, and earns no marks. Press P there to present it, and let the class vote.",
        "一轮练习有六道题，都取自真实的运行，不计分。打开后按 P 演示，让全班投票。";
    in_class_lesson: "Lesson to practise", "要练习的课";
    in_class_open: "Open its practice", "打开练习";
    sheet: "Print a worksheet", "打印学习单";
    sheet_note: "The sheet has all of a guide's questions and tasks. The answers are in the guide, which students can open too.",
        "学习单包含教师指南中的全部问题和任务。答案在指南中，学生也能打开。";
    sheet_lesson: "Lesson to print", "要打印的课";
    sheet_answers: "Guide with answers", "带答案的指南";

    // The list
    name: "My courses", "我的课程";
    empty: "To set homework, press “New course”. Choose lessons and tasks, and give your class one link, or a SCORM package. Your courses, exams, stories and briefs will be listed here.",
        "要布置作业，请点击“新建课程”。选好课和任务，给全班一个链接或一个 SCORM 课件包。你的课程、试卷、故事和委托都会列在这里。";
    courses: "Courses", "课程";
    stories: "Stories", "故事";
    briefs: "Briefs", "委托";
    course: "Course", "课程";
    story: "Story", "故事";
    brief: "Brief", "委托";
    exam: "Exam", "试卷";
    exams: "Exams", "试卷";
    exam_draft: "Draft exam", "试卷草稿";
    one_question: "1 question", "1 道题";
    questions: "{0} questions", "{0} 道题";
    one_version: "1 version", "1 套";
    versions: "{0} versions", "{0} 套";
    no_lesson: "No lesson yet", "还没有选课";
    one_story: "1 story", "1 个故事";
    story_count: "{0} stories", "{0} 个故事";
    one_quiz: "{0} quiz", "{0} 个测验";
    quiz_count: "{0} quizzes", "{0} 个测验";
    one_task: "1 task", "1 个任务";
    tasks: "{0} tasks", "{0} 个任务";
    one_moment: "1 moment", "1 个场景";
    moments: "{0} moments", "{0} 个场景";
    your_story: "your story “{0}”", "你的故事“{0}”";
    own_seeds: "each student has their own seeds", "每名学生有各自的种子";
    version: "{0} (version {1})", "{0}（版本 {1}）";
    numbered: "{0} ({1})", "{0}（{1}）";
    draft: "Draft", "草稿";
    draft_changed: "Draft · changed {0}", "草稿 · {0}修改";
    changed: "Changed {0}", "{0}修改";
    handed_out: "Handed out", "已发出";
    handed_out_on: "Handed out {0}", "{0}发出";
    today: "today", "今天";
    on_day: "on {0}", "{0}";
    new_course: "New course", "新建课程";
    save_all: "Save all as a file", "全部保存为文件";
    restore: "Restore from a file…", "从文件恢复……";
    try_brief: "Try it", "试玩";
    more: "More for “{0}”", "“{0}”的更多操作";
    duplicate: "Make a copy", "创建副本";
    copy_suffix: " (copy)", "（副本）";
    rename: "Rename", "重命名";
    new_name: "New name", "新名称";
    cancel: "Cancel", "取消";
    added: "“{0}” was added.", "已加入“{0}”。";
    added_with_new_seeds: "“{0}” was added. It has new seeds, so students must pass it anew.", "已加入“{0}”。它使用新的种子，所以学生需要重新完成。";
    added_with_old_programs: "“{0}” was added. It has new seeds, so students must pass its tasks anew. Programs that passed the original course would count again.",
        "已加入“{0}”。它使用新的种子，所以学生需要重新完成任务。但在原课程中通过的程序仍会得分。";
    added_with_old_passes: "“{0}” was added. Hand-ins for the original course would count for it too. To ask for new work, edit it and give each student their own seeds.",
        "已加入“{0}”。为原课程提交的作业在这里也会得分。如果要求学生重做，请编辑它，并给每名学生各自的种子。";
    brought_back: "It is back in the list.", "已恢复到列表中。";
    erased: "It was deleted for good.", "已彻底删除。";
    full: "This browser keeps at most {0} courses, as many exams and as many briefs. Save the file under “My courses”, and delete some there.",
        "这个浏览器最多保存 {0} 门课程，试卷和委托的上限也各是这么多。请在“我的课程”中保存文件，再删除一些。";
    refused: "This browser refuses to keep some of your work. Save the file under “My courses” before you close the page.",
        "这个浏览器拒绝保存你的部分内容。关闭页面前，请在“我的课程”中保存文件。";
    no_room_for_name: "The course's link has no room for a longer name.", "课程的链接放不下更长的名称。";
    changed_elsewhere: "This was changed or deleted in the meantime. Try again.", "这一项刚刚被修改或删除了，请重试。";

    // The editor
    edit_quiz: "Your quiz", "你的测验";
    accepts_earlier: "Passes of the version that you handed out still count", "学生在已发出的版本中取得的成绩仍然有效";
    accepts_earlier_note: "Grade everybody with this new link, whichever version they passed.", "无论学生完成的是哪个版本，都请用这个新链接批改。";
    accepts_shared_seeds: "That version had no own seeds, so a copied link still earns its point.", "那个版本没有各自的种子，所以抄来的链接仍会得分。";
    refuses_earlier_note: "Students who passed that version must pass again.", "已通过那个版本的学生需要重做。";
    dropped_tasks: "Tasks that were in the version that you handed out, but are not in this one: {0}. With the new link, students who solved them get no points for them.",
        "已发出的版本中有 {0} 个任务不在这个版本里。用新链接批改时，完成了这些任务的学生得不到相应的分数。";
    has_successor: "You have since handed out a newer version of this course. A link that you make here lacks its changes, so what students did for that version may not count.",
        "你后来又发出了这门课程的新版本。在这里生成的链接不含那些改动，学生为新版本完成的作业可能不计分。";
    edit_successor: "Edit the newest version", "编辑最新版本";
    older_versions: "Older versions ({0})", "较早的版本（{0}）";
    kept_as_draft: "This course is saved under “My courses” as a draft. Once you copy or open its link, or download its package, that version is kept for grading.",
        "这门课程已作为草稿保存在“我的课程”中。复制或打开链接、下载课件包之后，该版本会保留下来，供批改使用。";
    kept_as_final: "This version is saved under “My courses”, for grading. A further change begins a new draft, with a new link.",
        "这个版本已保存在“我的课程”中，供批改使用。再作修改会另建一份草稿，链接也会不同。";
    left_out: "This version of the site does not know these parts of the course: {0}. They are left out of the link and the marks on this page. Your original link is unchanged.",
        "当前版本的网站不认识课程中的这些内容：{0}。本页的链接和成绩都不包含它们。你原来的链接不受影响。";
    to_grade: "The course to grade", "要批改的课程";
    choose: "None of your courses", "不选择你的课程";

    // The file
    kept_here: "Your work is kept in this browser only. Safari deletes it after seven days of use without a visit here. {0}",
        "这些内容只保存在这个浏览器中；如果你有七天用过 Safari 却没有打开本站，Safari 就会删除它们。{0}";
    backup_none: "Save the file as a backup.", "请保存为文件，用作备份。";
    backup_whole: "No entry has changed since your last backup.", "上次备份之后，各项都没有改动。";
    backup_lacks_one: "1 entry has changed since your last backup.", "上次备份之后，有 1 项改动过。";
    backup_lacks: "{0} entries have changed since your last backup.", "上次备份之后，有 {0} 项改动过。";
    restored: "Restored from {0}. Added: {1}. Here already: {2}. Nothing was replaced.", "已从 {0} 恢复：新增 {1} 项，原本已有 {2} 项。没有替换任何内容。";
    not_restored: "{0} was not restored, and nothing was changed. {1}", "未能从 {0} 恢复，原有内容没有变动。{1}";
    item_not_restored: "{0} {1} of the file was not restored. {2}", "文件中的第 {1} 个{0}未能恢复。{2}";
    file_large: "It is larger than 16 MiB, or has more than 100 entries in one list.", "文件超过 16 MiB，或某个列表超过 100 项。";
    file_incomplete: "It lacks one of the lists “courses”, “drafts”, “stories” and “briefs”.", "文件缺少 courses、drafts、stories、briefs 中的某个列表。";
    file_foreign: "It is not a file that “Save all as a file” made.", "它不是“全部保存为文件”生成的文件。";
    file_cut: "It breaks off in line {0}. Copy the whole file again.", "文件在第 {0} 行中断了。请重新复制完整的文件。";
    file_damaged: "It is damaged in line {0} ({1}).", "文件第 {0} 行已损坏（{1}）。";
    link_damaged: "Its link is damaged: characters are missing or changed.", "它的链接已损坏：有字符缺失或被改动。";
}
