// Runs while the page is still being read, and asks for the files that its address needs. The script is the same in
// every page, so that one policy allows it everywhere; the element `files` lists them with their hashes.
globalThis.ahead = (() => {
  if (globalThis.isLeaving) return {};
  const files = JSON.parse(document.getElementById("files").text);
  const at = (file) => new URL(file, document.querySelector("link[rel=modulepreload]").href);
  const own = document.documentElement.dataset.page ?? "";
  const [, page, lesson] = /^#?\/?([^/?]*)\/?([^/?]*)/.exec(location.hash || own);
  const kept = (key) => {
    try { return localStorage.getItem(key); } catch { return null; }
  };
  const ofLesson = page === "lesson" && lesson && files[`/${lesson}`];
  const wanted = { ...files.all, ...(page ? ofLesson : files["/"]) };
  if (page === "challenges") {
    // The first challenge is next for somebody who has solved none.
    const isFirst = lesson === "next" && !kept("netsplit.challenges");
    Object.assign(wanted, files.challenges, lesson && files[`/${isFirst ? "retry" : lesson}`]);
  }
  // Most questions' names begin with their lesson's. The page itself asks for the other lessons.
  if (page === "what-if") Object.assign(wanted, files["/what-if/"], files[`/${lesson.split("-")[0] || "retry"}`]);
  const has = (key) => new RegExp(`[?&]${key}=`).test(location.hash);
  if (ofLesson) {
    // A lesson that does not open by playing itself waits for this chunk.
    if (location.hash.includes("?") || kept("netsplit.open") === "start") Object.assign(wanted, files.actions);
    if (has("run") || has("show")) Object.assign(wanted, files.links);
    if (has("embed")) Object.assign(wanted, files.tools);
    else if (has("task") || kept("netsplit.inside") === "open") Object.assign(wanted, files.panels);
  }
  if (ofLesson && location.hash) {
    const lang = /[?&]lang=(en|zh)/.exec(location.hash)?.[1] ?? kept("netsplit.lang")
      ?? navigator.languages.find((tag) => /^(en|zh)/i.test(tag)) ?? "en";
    const tag = /^zh/i.test(lang) ? "zh-CN" : "en";
    const preload = (text) => document.head.append(Object.assign(document.createElement("link"), { rel: "preload", as: "fetch", crossOrigin: "anonymous", href: at(`text/${lesson}.${text}.txt`) }));
    // The lesson's own page has this text in it.
    if (own !== `#/lesson/${lesson}` || tag !== document.documentElement.lang) preload(tag);
    if (has("show") && !has("run")) preload("runs");
    if (has("task") && !has("embed")) preload(`${tag}.more`);
  }
  // The answers, by the names of their chunks. chunks.js puts null in the place of one that it has taken or asked for.
  const answers = {};
  const ask = (list) => Promise.allSettled(Object.entries(list).map(([file, integrity]) => {
    const name = file.replace(/-\w+\.wasm$/, "").replaceAll("-", "_");
    if (!(name in answers)) answers[name] = fetch(at(file), { integrity });
    // The code that needs the file asks again, and reports a failure.
    return answers[name]?.catch(() => delete answers[name]);
  }));
  const all = ask(wanted);
  // A request takes a round trip to start. So what the first actions need is asked for while the line is still busy.
  if (ofLesson && !navigator.connection?.saveData) {
    ask(ofLesson).then(() => ask(files.actions));
    all.then(() => ask(files.tools));
  }
  return answers;
})();
