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
  if (ofLesson && kept("netsplit.inside") === "open") Object.assign(wanted, files.panels);
  // A lesson that does not open by playing itself waits for this chunk.
  if (ofLesson && (location.hash.includes("?") || kept("netsplit.open") === "start")) Object.assign(wanted, files.actions);
  if (ofLesson && location.hash) {
    const lang = /[?&]lang=(en|zh)/.exec(location.hash)?.[1] ?? kept("netsplit.lang")
      ?? navigator.languages.find((tag) => /^(en|zh)/i.test(tag)) ?? "en";
    const tag = /^zh/i.test(lang) ? "zh-CN" : "en";
    const href = at(`text/${lesson}.${tag}.txt`);
    // The lesson's own page has this text in it.
    if (own !== `#/lesson/${lesson}` || tag !== document.documentElement.lang) document.head.append(Object.assign(document.createElement("link"), { rel: "preload", as: "fetch", crossOrigin: "anonymous", href }));
  }
  return Object.fromEntries(Object.entries(wanted).map(([file, integrity]) => {
    const answer = fetch(at(file), { integrity });
    // The code that uses the answer reports a failure.
    answer.catch(() => {});
    // A file is named after its chunk.
    return [file.replace(/-\w+\.wasm$/, "").replaceAll("-", "_"), answer];
  }));
})();
