// The page that an LMS opens. It frames the course, and stands in for the browser's storage: that belongs to the LMS's
// origin, so it would hand one student's work to the next.

import { Ledger, hasCredit } from './ledger.js';

/**
 * @typedef {object} Api The calls of SCORM 1.2 that are made here.
 * @property {(empty: '') => string} LMSInitialize
 * @property {(empty: '') => string} LMSCommit
 * @property {(empty: '') => string} LMSFinish
 * @property {(name: string) => string} LMSGetValue
 * @property {(name: string, value: string) => string} LMSSetValue
 */

const WORDS = {
  en: {
    score: 'Tasks solved: {0} of {1}',
    full: 'Full screen',
    alone: 'No learning platform answers, so nothing is recorded. Use “Hand in” before you leave.',
    ended: 'The learning platform has ended this visit, so nothing is recorded. Open the activity again.',
    question: 'Have you worked on this activity on another device?',
    reason: 'This page was not used for over five minutes. If you solved tasks meanwhile on another device or in another browser, it must open the activity again to count them too.',
    no: 'No, continue here',
    yes: 'Yes, open it again',
    unanswered: 'This is not sent until you answer the question about other devices.',
    stale: 'This page sends no results for now. This browser keeps the tasks that you solve. To send them, leave the activity and open it again in this browser.',
    staleWithoutCopy: 'This page sends no results for now, and this browser cannot keep them. Use “Hand in”, and send the text to your teacher.',
    refused: 'The learning platform did not record this. Use “Hand in”, and send the text to your teacher.',
    offline: 'No connection, so this may not be recorded yet. If this message stays, open the activity again later in this browser.',
    offlineWithoutCopy: 'No connection, so this may not be recorded yet. If this message stays, use “Hand in”.',
    noCredit: 'This is a preview or a review, which may not count. Open the activity in the normal way.',
    noRuns: 'The platform takes the score, but not your runs. If your teacher asks for them, use “Hand in”.',
  },
  'zh-CN': {
    score: '已完成任务：{0} / {1}',
    full: '全屏',
    alone: '没有连上学习平台，成绩不会被记录。离开前请使用“提交”。',
    ended: '学习平台已结束本次访问，成绩不会被记录。请重新打开这个活动。',
    question: '你在其他设备上做过这个活动吗？',
    reason: '本页已闲置超过五分钟。如果你在此期间用其他设备或浏览器完成过任务，就需要重新打开这个活动，才能把它们一并计入。',
    no: '没有，在这里继续',
    yes: '做过，重新打开',
    unanswered: '回答关于其他设备的问题之后，才会上报成绩。',
    stale: '本页暂不上报成绩。你完成的任务会保存在这个浏览器中。要上报成绩，请退出这个活动，再用这个浏览器重新打开。',
    staleWithoutCopy: '本页暂不上报成绩，这个浏览器也无法保存成绩。请使用“提交”，并把文字发给老师。',
    refused: '学习平台没有记下这次成绩。请使用“提交”，并把文字发给老师。',
    offline: '网络已断开，成绩可能还没有记下。如果这条提示一直不消失，请稍后用这个浏览器重新打开这个活动。',
    offlineWithoutCopy: '网络已断开，成绩可能还没有记下。如果这条提示一直不消失，请使用“提交”。',
    noCredit: '当前是预览或复习模式，成绩可能不计入。请以正常方式打开这个活动。',
    noRuns: '学习平台只记录分数，不记录运行过程。如果老师需要，请使用“提交”。',
  },
};
/** How often in a row a change must be sent without a sign of failure. An LMS may answer "true" for a lost request. */
const SENDS = 2;
const PAUSE_MS = 5000;
const PAUSE_MS_MAX = 60_000;
const PROBE_MS_MAX = 10_000;
/** The longest break after which the LMS is written to without a question: enough to look something up, but hardly to work elsewhere. */
const BREAK_MS_MAX = 5 * 60_000;
/** What shows that the student is here. A screen reader or voice control may send only the click. */
const INPUTS = ['pointerdown', 'click', 'keydown', 'wheel'];
/** The least height at which a lesson shows its card beside the stage. */
const HEIGHT_MIN = 360;
/** Attempts at quizzes, the latest designs, and the designs that those replaced. */
const DRAFT = /^netsplit\.(attempt|drafts\.design|replaced\.design)(\.|$)/;
const SOLVED = /^netsplit\.solved\.([\w-]+)/;

/**
 * The window that has the LMS's API: this one, or one above it.
 * @param {Window & { API?: Api } | null} at
 * @returns {Window & { API?: Api } | undefined}
 */
function playerOf(at) {
  try {
    if (at?.API) return at;
  } catch {
    // A window of another origin does not show what it has.
  }
  return at && at.parent !== at ? playerOf(at.parent) : undefined;
}

/** The API, if it begins a visit. After a reload of this frame alone, Moodle's throws. */
function initialized(/** @type {Api | undefined} */ api) {
  try {
    return String(api?.LMSInitialize('')) === 'true' ? api : undefined;
  } catch {
    return undefined;
  }
}

/** @type {{ query: string, key: string | null, tasks: string[], lang: keyof typeof WORDS }} */
const course = await (await fetch('course.json')).json();
const player = playerOf(window) ?? playerOf(window.top?.opener);
const api = initialized(player?.API);
/** When the student last used the course, by the wall clock: `performance.now()` may stand still while a laptop sleeps. */
let used_ms = Date.now();
/** Whether the student has said that another device was used since the launch. */
let hasUsedOtherDevice = false;
/** How sending stands. `owed` counts down from `SENDS`, and a new `turn` ends the one before. */
const post = { isAccepted: true, isOffline: false, owed: 0, turn: 0 };

/**
 * Whether another device may have written since the launch. An LMS answers from what it read then, so this page cannot
 * catch up, and a write could undo that work. Only the student knows.
 */
function isStale() {
  return hasUsedOtherDevice || Math.abs(Date.now() - used_ms) > BREAK_MS_MAX;
}

function isComplete() {
  return ledger.count === course.tasks.length;
}

/** A full score lowers nothing, so it is sent after any break. */
function mayWrite() {
  return !isStale() || (post.owed > 0 && isComplete());
}

/** @type {import('./ledger.js').Lms} */
const lms = {
  get: (name) => String(api?.LMSGetValue(name) ?? ''),
  set: (name, value) => mayWrite() && String(api?.LMSSetValue(name, String(value))) === 'true',
  commit: () => mayWrite() && String(api?.LMSCommit('')) === 'true',
};

const ledger = new Ledger(lms, course, () => localStorage, location.pathname);
const mayNotCount = !hasCredit(lms) && (ledger.hasNews || ledger.count < course.tasks.length);
const kept = new Map([
  ['netsplit.lang', lms.get('cmi.student_preference.language') === 'zh-CN' ? 'zh-CN' : course.lang],
  ['netsplit.name', lms.get('cmi.core.student_name')],
  [course.key ? `netsplit.id.${course.key}` : 'netsplit.id', lms.get('cmi.core.student_id')],
]);
const [status, button, frame, dialog] = /** @type {[HTMLElement, HTMLElement, HTMLIFrameElement, HTMLDialogElement]} */ (
  ['p', 'button', 'iframe', 'dialog'].map((name) => document.querySelector(name))
);
const [question, reason, no, yes] = /** @type {HTMLElement[]} */ (
  ['#question', '#reason', '#no', '#yes'].map((name) => document.querySelector(name))
);
post.isAccepted = ledger.open();

/** Whether a break keeps back results that would count. */
function isPaused() {
  return Boolean(api) && hasCredit(lms) && isStale() && !isComplete();
}

function ask() {
  if (isPaused() && !hasUsedOtherDevice && !dialog.open) dialog.showModal();
}

function noteUse(/** @type {Event & { pointerType?: string }} */ event) {
  if (!isStale()) used_ms = Date.now();
  // A tap would end on whichever answer appeared below the finger, so the question waits for its click.
  else if (event.type !== 'pointerdown' || event.pointerType === 'mouse') ask();
}

/**
 * What the student must know besides the score.
 * @returns {keyof typeof WORDS.en | undefined}
 */
function trouble() {
  if (!api) return player ? 'ended' : 'alone';
  if (isPaused() && hasUsedOtherDevice) return ledger.isCopied ? 'stale' : 'staleWithoutCopy';
  if (isPaused() && post.owed > 0) return 'unanswered';
  if (post.isOffline) return ledger.isCopied ? 'offline' : 'offlineWithoutCopy';
  if (!post.isAccepted) return 'refused';
  if (mayNotCount) return 'noCredit';
  return ledger.takesRuns ? undefined : 'noRuns';
}

function show() {
  const lang = kept.get('netsplit.lang') === 'zh-CN' ? 'zh-CN' : 'en';
  const [words, why] = [WORDS[lang], trouble()];
  const score = words.score.replace('{0}', String(ledger.count)).replace('{1}', String(course.tasks.length));
  const text = why ? `${score} · ${words[why]}` : score;
  // A screen reader repeats a status that is set again.
  if (status.textContent !== text) status.textContent = text;
  status.classList.toggle('unsent', isPaused() && post.owed > 0);
  button.textContent = words.full;
  question.textContent = words.question;
  reason.textContent = words.reason;
  no.textContent = words.no;
  yes.textContent = words.yes;
  document.documentElement.lang = lang;
}

/**
 * How the package's server answers. An error, or a page for logging in, is a bad answer.
 * @returns {Promise<'well' | 'badly' | 'not'>}
 */
function probe() {
  const answer = fetch('course.json', { cache: 'no-store', signal: AbortSignal.timeout(PROBE_MS_MAX) });
  const isOwn = async (/** @type {Response} */ it) => (await it.json().catch(() => null))?.query === course.query && it.ok;
  return answer.then(async (it) => ((await isOwn(it)) ? 'well' : 'badly'), () => 'not');
}

function hasFailed() {
  return post.isOffline || !post.isAccepted;
}

/** Sends the progress until it has most likely arrived. */
async function deliver() {
  const turn = ++post.turn;
  post.owed = SENDS;
  for (let pause_ms = PAUSE_MS; api && turn === post.turn && mayWrite(); ) {
    // The LMS's request blocks the page, so it is not made while it is known to fail.
    const isSent = !post.isOffline || (await probe()) !== 'not';
    // From a hidden or closing tab Moodle sends beacons, which keep no order, and answers "true" for each.
    const isTrusted = !document.hidden || !hasFailed();
    const isAccepted = isSent && ledger.send(hasFailed() || (!document.hidden && post.owed < SENDS));
    if (isSent && !isAccepted) post.isAccepted = false;
    const answer = isSent ? await probe() : 'not';
    if (turn !== post.turn) return;
    post.isOffline = answer === 'not';
    if (!post.isOffline) post.isAccepted = isAccepted && isTrusted && answer === 'well';
    post.owed = hasFailed() ? SENDS : post.owed - 1;
    show();
    if (post.owed === 0) return ledger.delivered();
    await new Promise((done) => setTimeout(done, pause_ms));
    if (!post.isAccepted) pause_ms = Math.min(2 * pause_ms, PAUSE_MS_MAX);
  }
  ask();
  show();
}

function resume() {
  used_ms = Date.now();
  if (post.owed > 0) deliver();
  show();
}

/** Has the LMS launch the package again, unless that would lose tasks, or end in the browser's error page. */
async function relaunch() {
  hasUsedOtherDevice = true;
  show();
  if ((ledger.isCopied || post.owed === 0) && (await probe()) !== 'not') player?.location.reload();
}

function onAnswer(/** @type {HTMLElement} */ answer, /** @type {() => void} */ act) {
  answer.addEventListener('click', (event) => {
    // The first half of a double click may have opened the dialog.
    if (event.detail > 1) return;
    dialog.close();
    act();
  });
}

const storage = {
  getItem(/** @type {string} */ key) {
    const lesson = SOLVED.exec(key)?.[1];
    if (!lesson) return kept.get(key) ?? (DRAFT.test(key) ? ledger.draft(key) : null);
    const own = [...ledger.solved].filter(([task]) => task.startsWith(`${lesson}/`));
    return own.map(([task, run]) => `${task.slice(lesson.length + 1)}=${run}`).join(' ');
  },
  setItem(/** @type {string} */ key, /** @type {string} */ value) {
    const lesson = SOLVED.exec(key)?.[1];
    if (DRAFT.test(key)) {
      // As when a browser's storage refuses: the page holds the draft, and warns the student.
      if (!ledger.keepDraft(key, value)) throw new Error('The draft cannot be kept.');
    } else if (!lesson) kept.set(key, value);
    const tasks = lesson ? value.split(' ').map((task) => task.split('=')) : [];
    if (tasks.filter(([id, run = '']) => ledger.solve(`${lesson}/${id}`, run)).length > 0) deliver();
    if (key === 'netsplit.lang' && lms.set('cmi.student_preference.language', value)) lms.commit();
    show();
  },
  removeItem(/** @type {string} */ key) {
    if (DRAFT.test(key)) ledger.keepDraft(key, '');
    kept.delete(key);
  },
};
Object.assign(window, { netsplitStorage: storage });

addEventListener('storage', () => {
  if (!ledger.merge()) return;
  deliver();
  show();
  frame.contentWindow?.dispatchEvent(new Event('storage'));
});
addEventListener('online', () => {
  if (post.owed > 0) deliver();
});
addEventListener('visibilitychange', () => {
  if (!document.hidden && post.owed > 0) deliver();
});
addEventListener('pagehide', () => {
  // Finishing writes too, and some LMSs then store every value that they hold.
  if (!mayWrite()) return;
  post.turn += 1;
  // What has arrived is not sent again: by now another device may have written more.
  if (post.owed > 0) ledger.send(hasFailed());
  ledger.close(performance.now());
  api?.LMSFinish('');
});
frame.addEventListener('load', () => {
  for (const type of INPUTS) frame.contentWindow?.addEventListener(type, noteUse, { capture: true, passive: true });
});
onAnswer(no, resume);
onAnswer(yes, relaunch);

// An LMS's frame often ends below the window's edge, and Continue with it. The course takes only the part that is in view.
new IntersectionObserver((changes) => {
  const { intersectionRect, isIntersecting } = changes[changes.length - 1];
  const height = Math.floor(Math.max(intersectionRect.bottom, HEIGHT_MIN));
  if (isIntersecting) document.body.style.setProperty('--in-view', `${height}px`);
}, { threshold: Array.from({ length: 101 }, (_, nth) => nth / 100) }).observe(document.documentElement);

button.hidden = !document.fullscreenEnabled;
button.addEventListener('click', () => (document.fullscreenElement ? document.exitFullscreen() : document.documentElement.requestFullscreen()));
if (ledger.hasNews) deliver();
show();
frame.src = `index.html#/course?${course.query}`;
