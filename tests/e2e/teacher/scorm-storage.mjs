// What a SCORM package keeps when requests are lost or tabs compete. These tests open no page.
//
// The `Ledger` reports solved tasks to the learning platform (LMS), and keeps a copy in the browser's storage. `tracks`
// are the SCORM values on the platform's server. A short run fits into one response of the report; a long one needs
// several.

import assert from 'node:assert/strict';
import { Ledger, hashed, opened, responses, resumed, suspended } from '../support/launcher.mjs';
import { player, responsesIn, runsIn } from '../support/moodle.mjs';

const TASKS = ['raft/a', 'raft/b', 'raft/c'];
const COURSE = { query: 'l=raft', tasks: TASKS };
/** A made-up link of a run. Different values of `first` give different links. */
const runOf = (length, first) => `2.${Array.from({ length }, (_, nth) => ((first + nth * nth) % 31).toString(36)).join('')}`;
const SHORT = Object.fromEntries(TASKS.map((task, nth) => [task, runOf(80, nth)]));
const LONG = Object.fromEntries(TASKS.map((task, nth) => [task, runOf(900 - 300 * nth, nth)]));
const lines = (runs, tasks = TASKS) => tasks.map((task) => `${task}=${runs[task]}`);

/** The server's values for a new attempt by the student s1. */
const attempt = (tracks = {}) => ({ 'cmi.core.student_id': 's1', ...tracks });

/** A stand-in for one browser's localStorage, as the getter that `Ledger` takes. */
function browser(stored = []) {
  const items = new Map(stored);
  return () => ({ getItem: (key) => items.get(key) ?? null, setItem: (key, value) => items.set(key, value), removeItem: (key) => items.delete(key) });
}

/** A launch, as the page makes it. While `isOffline` is set, its requests are lost. */
function launch(tracks, storage, { course = COURSE, refused, path } = {}) {
  const tab = { isOffline: false };
  const api = player(tracks, (changed) => tab.isOffline || Object.assign(tracks, changed), refused);
  const lms = { get: (name) => String(api.LMSGetValue(name)), set: (name, value) => api.LMSSetValue(name, String(value)) === 'true', commit: () => api.LMSCommit() === 'true' };
  const ledger = new Ledger(lms, course, storage, path);
  ledger.open();
  if (ledger.hasNews) ledger.send();
  return Object.assign(tab, { api, ledger, solve: (task, run) => ledger.solve(task, run) && ledger.send() });
}

/** Checks that the server has these tasks: as score, as status, for a new browser, and in its report. */
function check(tracks, runs, tasks = TASKS) {
  assert.equal(tracks['cmi.core.score.raw'], ['33.33', '66.67', '100'][tasks.length - 1]);
  assert.equal(tracks['cmi.core.lesson_status'], tasks.length === 3 ? 'completed' : 'incomplete');
  assert.deepEqual([...resumed(tracks['cmi.suspend_data']).keys()], tasks);
  assert.deepEqual(runsIn(tracks), lines(runs, tasks));
}

/** A browser whose storage is full. */
const fullBrowser = () => ({ getItem: () => null, setItem: () => assert.fail('the storage is full'), removeItem() {} });

/** A seeded generator (linear congruential) of random integers below a bound. */
function dice(seed) {
  let state = seed;
  return (bound) => ((state = (Math.imul(state, 1664525) + 1013904223) >>> 0) >>> 12) % bound;
}

export default {
  'opening sets no score, and leaving sets the time'() {
    const tracks = attempt();
    const { ledger, api } = launch(tracks, browser());
    ledger.close(3_723_900);
    api.LMSFinish();
    assert.deepEqual(tracks, attempt({ 'cmi.core.lesson_status': 'incomplete', 'cmi.core.exit': 'suspend', 'cmi.core.session_time': '01:02:03' }));
  },

  "unsent work arrives after the teacher's words have changed"() {
    const [tracks, storage] = [attempt(), browser()];
    const tab = launch(tracks, storage, { course: { ...COURSE, query: 'b=brief-bank:A:B&do=Monday&l=raft&title=One&v=1' } });
    tab.isOffline = true;
    tab.solve('raft/a', SHORT['raft/a']);
    launch(tracks, storage, { course: { ...COURSE, query: 'b=brief-bank::&my=2.a&words=2.b&l=raft&title=Two&v=1' } });
    check(tracks, SHORT, ['raft/a']);
  },

  'unsent work that 0.1.5 keyed by those words arrives too, and does not outlast a reset'() {
    const course = { ...COURSE, query: 'do=Monday&l=raft&title=One&v=1' };
    const [tracks, storage] = [attempt(), browser([[`netsplit.package.${hashed(course.query)}.raft/a.s1`, SHORT['raft/a']]])];
    launch(tracks, storage, { course }).ledger.delivered();
    check(tracks, SHORT, ['raft/a']);
    for (const nth of [1, 2]) assert.equal(launch(attempt(), storage, { course }).ledger.count, 0, `launch ${nth}`);
  },

  "a teacher's reset removes what the LMS had, but neither a preview nor a lost request does"() {
    for (const isRelaunched of [false, true]) {
      const [tracks, storage] = [attempt(), browser()];
      const tab = launch(tracks, storage);
      tab.solve('raft/a', SHORT['raft/a']);
      if (isRelaunched) launch(tracks, storage);
      else tab.ledger.delivered();
      tab.isOffline = true;
      tab.solve('raft/b', SHORT['raft/b']);
      assert.equal(launch(attempt({ 'cmi.core.lesson_mode': 'browse' }), storage).ledger.count, 2);
      const reset = attempt();
      launch(reset, storage);
      check(reset, SHORT, ['raft/b']);
    }
  },

  'unsent work arrives after the teacher has edited a quiz, and does not outlast a reset'() {
    const sent = { query: 'own=k&quiz=raft:a.20&l=raft&v=2', tasks: ['raft/a', 'raft/quiz-a'] };
    const edited = { query: 'own=k&quiz=raft:b.20&was=raft:a.20&l=raft&v=3', tasks: ['raft/a', 'raft/quiz-b'], earlierTasks: { 'raft/quiz-a': 'raft/quiz-b' } };
    const runs = { 'raft/a': runOf(80, 1), 'raft/quiz-a': runOf(60, 2) };
    for (const paths of [['', ''], [1, 2].map((upload) => `/pluginfile.php/7/mod_scorm/content/${upload}/index.html`)]) {
      const [tracks, storage] = [attempt(), browser()];
      const tab = launch(tracks, storage, { course: sent, path: paths[0] });
      tab.isOffline = true;
      for (const task of sent.tasks) tab.solve(task, runs[task]);
      const later = (tracks, course = edited) => launch(tracks, storage, { course, path: paths[1] }).ledger;
      assert.equal(later(attempt(), { ...edited, query: edited.query.replace('own=k', 'own=other') }).count, 0);
      later(tracks).delivered();
      assert.equal(tracks['cmi.core.score.raw'], '100');
      assert.deepEqual(runsIn(tracks), lines(runs, sent.tasks));
      assert.equal(later(tracks).hasNews, false);
      assert.equal(later(attempt()).count, 0);
    }
  },

  'a preview after a reset brings nothing back'() {
    const [storage, reset] = [browser(), attempt({ 'cmi.core.lesson_mode': 'browse' })];
    const tab = launch(attempt(), storage);
    tab.solve('raft/a', SHORT['raft/a']);
    tab.ledger.delivered();
    launch(reset, storage).api.LMSFinish();
    assert.equal(launch(Object.assign(reset, { 'cmi.core.lesson_mode': 'normal' }), storage).ledger.count, 0);
    assert.equal(reset['cmi.core.score.raw'], undefined);
  },

  'two activities with one package keep their tasks apart, and each can be reset'() {
    for (const [folder, isDelivered] of [['/', true], ['/mod_scorm/content/1/', false]]) {
      const [storage, a, b] = [browser(), attempt(), attempt()];
      const open = (tracks) => launch(tracks, storage, { path: `/${tracks === b ? 8 : 7}${folder}launch.html` });
      const tab = open(a);
      tab.solve('raft/a', SHORT['raft/a']);
      if (isDelivered) tab.ledger.delivered();
      assert.deepEqual([b, a, b].map((tracks) => open(tracks).ledger.count), [0, 1, 0]);
      open(b).solve('raft/b', SHORT['raft/b']);
      assert.deepEqual([b, a, b, attempt()].map((tracks) => open(tracks).ledger.count), [1, 1, 1, 0]);
      Object.assign(open(a), { isOffline: true }).solve('raft/b', SHORT['raft/b']);
      assert.deepEqual([b, a].map((tracks) => open(tracks).ledger.count), [1, 2]);
    }
  },

  'what a lost request held is sent again, in this visit or the next'() {
    for (const runs of [SHORT, LONG]) {
      for (const isLeft of [false, true]) {
        const [tracks, storage] = [attempt(), browser()];
        const tab = launch(tracks, storage);
        tab.isOffline = true;
        for (const task of TASKS) tab.solve(task, runs[task]);
        tab.isOffline = false;
        if (isLeft) launch(tracks, storage);
        else tab.ledger.send();
        check(tracks, runs);
      }
    }
  },

  'no task is lost by any order of tabs, tasks and lost requests in one browser'() {
    for (let seed = 0; seed < 500; seed += 1) {
      const [roll, tracks, storage, done] = [dice(seed), attempt(), browser(), new Set()];
      const runs = Object.fromEntries(TASKS.map((task) => [task, [SHORT, LONG][roll(2)][task]]));
      const tabs = [launch(tracks, storage), launch(tracks, storage)];
      for (let step = 0; step < 8 || done.size === 0; step += 1) {
        const [nth, task] = [roll(2), TASKS[roll(3)]];
        tabs[nth].isOffline = roll(2) === 0;
        if (roll(3) === 0) tabs[nth] = launch(tracks, storage);
        else if (done.add(task)) tabs[nth].solve(task, runs[task]);
      }
      if (roll(2) === 0) launch(tracks, storage);
      else Object.assign(tabs[0], { isOffline: false }).ledger.send();
      assert.doesNotThrow(() => check(tracks, runs, [...done].sort()), `seed ${seed}`);
    }
  },

  'two devices keep both short runs at once, and everything once the first opens again'() {
    for (const runs of [SHORT, LONG]) {
      const [tracks, laptop] = [attempt(), browser()];
      const [one, other] = [launch(tracks, laptop), launch(tracks, browser())];
      one.solve('raft/a', runs['raft/a']);
      other.solve('raft/c', runs['raft/c']);
      assert.deepEqual(runsIn(tracks), lines(runs, runs === SHORT ? ['raft/a', 'raft/c'] : ['raft/c']));
      launch(tracks, laptop);
      check(tracks, runs, ['raft/a', 'raft/c']);
    }
  },

  async 'after six idle minutes, a student with one device answers once, and two of four tasks score 50'() {
    const course = { ...COURSE, tasks: [...TASKS, 'raft/d'] };
    for (const [pass, input] of [['wait', 'click'], ['sleep', 'keydown'], ['wait', 'wheel']]) {
      const tracks = attempt();
      const tab = await opened(tracks, browser(), course);
      await tab[pass](360);
      assert.deepEqual([tab.isAsking(), tab.status()], [false, 'Tasks solved: 0 of 4']);
      tab.input(input);
      await tab.answer('no');
      for (const task of ['raft/a', 'raft/b']) await tab.solve(task, SHORT[task]);
      assert.deepEqual([tab.isAsking(), tab.status(), tab.reloads], [false, 'Tasks solved: 2 of 4', 0]);
      tab.fire('pagehide');
      assert.deepEqual([tracks['cmi.core.score.raw'], runsIn(tracks)], ['50', lines(SHORT, ['raft/a', 'raft/b'])]);
      assert.ok(tracks['cmi.core.session_time']);
    }
  },

  async 'a task that waits after a break is sent with the answer, and a full score without one'() {
    const tracks = attempt();
    const tab = await opened(tracks, browser(), COURSE);
    tab.sleep(360);
    await tab.solve('raft/a', SHORT['raft/a']);
    assert.deepEqual([tracks['cmi.core.score.raw'], tab.isMarked], [undefined, true]);
    assert.match(tab.status(), /1 of 3 · This is not sent until you answer/);
    await tab.answer('no');
    check(tracks, SHORT, ['raft/a']);
    tab.sleep(360);
    for (const task of TASKS) await tab.solve(task, SHORT[task]);
    check(tracks, SHORT);
  },

  async 'after a break, a tab keeps working offline, in review, without a platform and without storage'() {
    for (const answer of ['no', 'yes']) {
      const [tracks, storage] = [attempt(), browser()];
      const tab = Object.assign(await opened(tracks, storage, COURSE), { isOffline: true });
      tab.sleep(360);
      tab.input('click');
      await tab.answer(answer);
      await tab.solve('raft/a', SHORT['raft/a']);
      assert.deepEqual([tab.isAsking(), tab.reloads], [false, 0]);
      assert.match(tab.status(), /1 of 3 · .*open.* again.* in this browser/);
      tab.isOffline = false;
      await (answer === 'no' ? tab.wait(70) : opened(tracks, storage, COURSE));
      check(tracks, SHORT, ['raft/a']);
    }
    for (const [mode, hasPlatform, words] of [['review', true, /1 of 3 · This is a preview/], ['normal', false, /1 of 3 · No learning platform/]]) {
      const tab = await opened(attempt({ 'cmi.core.lesson_mode': mode }), browser(), COURSE, { hasPlatform });
      tab.sleep(360);
      await tab.solve('raft/a', SHORT['raft/a']);
      assert.equal(tab.isAsking(), false);
      assert.match(tab.status(), words);
    }
    const withoutCopy = await opened(attempt(), fullBrowser, COURSE);
    withoutCopy.sleep(360);
    await withoutCopy.solve('raft/a', SHORT['raft/a']);
    await withoutCopy.answer('yes');
    assert.equal(withoutCopy.reloads, 0);
    assert.match(withoutCopy.status(), /cannot keep them.*“Hand in”/);
  },

  async 'a forgotten tab lowers no score and drops no run, and its win arrives when it opens the activity again'() {
    const course = { ...COURSE, tasks: [...TASKS, 'raft/d'] };
    for (const [length, pass] of [[80, 'wait'], [400, 'wait'], [400, 'sleep']]) {
      const runs = Object.fromEntries(course.tasks.map((task, nth) => [task, runOf(length, nth)]));
      const [tracks, storage] = [attempt(), browser()];
      const laptop = await opened(tracks, storage, course);
      await laptop[pass](3600);
      const lab = await opened(tracks, browser(), course);
      for (const task of TASKS) await lab.solve(task, runs[task]);
      lab.fire('pagehide');
      const before = { ...tracks };
      assert.equal(before['cmi.core.score.raw'], '75');

      await laptop.solve('raft/d', runs['raft/d']);
      assert.equal(tracks['cmi.core.score.raw'], '75');
      await laptop.answer('yes');
      assert.equal(laptop.reloads, 1);
      laptop.fire('pagehide');
      assert.deepEqual(tracks, before);

      assert.equal((await opened(tracks, storage, course)).status(), 'Tasks solved: 4 of 4');
      assert.deepEqual([tracks['cmi.core.score.raw'], runsIn(tracks)], ['100', lines(runs, course.tasks)]);
    }
  },

  async 'after a long break nothing writes unasked: no retry, other tab, change of language or leaving'() {
    const [tracks, storage] = [attempt(), browser()];
    const tab = await opened(tracks, storage, COURSE);
    tab.isOffline = true;
    await tab.solve('raft/a', SHORT['raft/a']);
    await tab.wait(310);
    const notice = tab.status();
    Object.assign(tab, { isOffline: false, writes: 0 });
    await tab.wait(120);
    await (await opened(tracks, storage, COURSE)).solve('raft/b', SHORT['raft/b']);
    tab.input('keydown');
    for (const type of ['online', 'visibilitychange', 'storage']) tab.fire(type);
    tab.storage.setItem('netsplit.lang', 'zh-CN');
    await tab.wait(10);
    tab.fire('pagehide');
    assert.equal(tab.writes, 0);
    assert.match(notice, /until you answer/);
    assert.match(tab.status(), /2 \/ 3 · 回答关于其他设备/);
    check(tracks, SHORT, ['raft/a', 'raft/b']);
  },

  async 'short breaks stop nothing, and a long one is not mentioned once all is sent'() {
    const tracks = attempt();
    const tab = await opened(tracks, browser(), COURSE);
    for (const type of ['keydown', 'wheel', 'click', 'pointerdown']) {
      await tab.wait(240);
      tab.input(type);
    }
    await tab.wait(240);
    for (const task of TASKS) await tab.solve(task, SHORT[task]);
    check(tracks, SHORT);
    await tab.wait(600);
    tab.input('click');
    assert.deepEqual([tab.status(), tab.isMarked, tab.isAsking()], ['Tasks solved: 3 of 3', false, false]);
  },

  async "a design or a quiz's attempt is there at the same student's next launch, or is refused"() {
    for (const name of ['drafts.design', 'drafts.design.0a1b.7', 'replaced.design', 'attempt.raft.quiz-a']) {
      const [key, storage] = [`netsplit.${name}`, browser()];
      const open = async (id, where = storage) => (await opened(attempt({ 'cmi.core.student_id': id }), where, COURSE)).storage;
      (await open('s1')).setItem(key, 'level=1&servers=2');
      assert.deepEqual([(await open('s1')).getItem(key), (await open('s2')).getItem(key)], ['level=1&servers=2', null]);
      (await open('s1')).removeItem(key);
      assert.equal((await open('s1')).getItem(key), null);
      for (const refusing of [await open('s1', fullBrowser), await open('')]) {
        assert.throws(() => refusing.setItem(key, 'level=2'), /cannot be kept/);
      }
    }
  },

  'the state of 0.1.0 opens whole, and a gap in its report is mended without overwriting a run'() {
    const tracks = attempt({
      'cmi.suspend_data': `raft/a=${SHORT['raft/a']},b`,
      'cmi.core.score.raw': '66.67',
      'cmi.interactions.1.id': 'raft.b.0',
      'cmi.interactions.1.student_response': `(s1),raft/b,?run=${SHORT['raft/b']}`,
    });
    assert.deepEqual([...launch(tracks, browser()).ledger.solved], [['raft/a', SHORT['raft/a']], ['raft/b', '']]);
    check(tracks, SHORT, ['raft/a', 'raft/b']);
    launch(tracks, browser()).solve('raft/c', SHORT['raft/c']);
    check(tracks, SHORT);
  },

  "the browser's copy and the suspended data of e1105632 open whole"() {
    // As that commit wrote them: two tasks were delivered, and the request with a long run was lost. They never change.
    const runs = { 'raft/a': '2.a', 'raft/b': '2.b', 'raft/c': `2.${'c'.repeat(300)}` };
    const copy = [
      ['netsplit.package.1v0ymlt.raft/a.s1', '2.a'],
      ['netsplit.package.1v0ymlt.raft/b.s1', '2.b'],
      ['netsplit.package.1v0ymlt.raft/c.s1', `${runs['raft/c']} 3`],
      ['netsplit.package.1v0ymlt.delivered.s1', 'raft/a raft/b'],
    ];
    const kept = { 'cmi.suspend_data': 'raft/a=2.a,b=2.b @1fmmy9t:0:3', 'cmi.core.score.raw': '66.67' };
    const elsewhere = launch(attempt(kept), browser()).ledger;
    assert.deepEqual([[...elsewhere.solved.values()], elsewhere.hasNews], [['2.a', '2.b'], false]);
    const [begun, reset] = [attempt({ 'cmi.core.lesson_status': 'incomplete' }), attempt()];
    for (const tracks of [begun, reset]) launch(tracks, browser(copy));
    check(begun, runs);
    check(reset, runs, ['raft/c']);
  },

  'a package with other tasks leaves the runs of the one that it replaces'() {
    const tracks = attempt();
    launch(tracks, browser(), { course: { query: 'l=raft:b', tasks: ['raft/b'] } }).solve('raft/b', SHORT['raft/b']);
    launch(tracks, browser()).solve('raft/a', SHORT['raft/a']);
    assert.match(responsesIn(tracks)[0], /raft\/b/);
    check(tracks, SHORT, ['raft/a', 'raft/b']);
  },

  'the copy fills a new attempt, but not that of another student or course'() {
    const [tracks, storage] = [attempt(), browser()];
    for (const id of ['s1', '']) launch(attempt({ 'cmi.core.student_id': id }), storage).solve('raft/b', LONG['raft/b']);
    launch(tracks, storage);
    check(tracks, LONG, ['raft/b']);
    for (const id of ['s2', '']) assert.equal(launch(attempt({ 'cmi.core.student_id': id }), storage).ledger.count, 0);
    assert.equal(launch(attempt(), storage, { course: { ...COURSE, query: 'own=1&l=raft' } }).ledger.count, 0);
  },

  'long runs that were given the same slots are moved apart'() {
    const tracks = attempt();
    launch(tracks, () => ({ getItem: (key) => `${LONG[TASKS.find((task) => key.includes(task))]} 3`, setItem() {} }));
    check(tracks, LONG);
  },

  'a visit that solves nothing adds nothing to the report'() {
    const [tracks, storage] = [attempt(), browser()];
    launch(tracks, storage).solve('raft/b', LONG['raft/b']);
    const before = { ...tracks };
    assert.equal(launch(tracks, storage).ledger.hasNews, false);
    assert.deepEqual(tracks, before);
  },

  'the score is recorded without the optional elements, and without storage'() {
    const forbidden = () => assert.fail('storage is forbidden');
    const tracks = attempt();
    const tab = launch(tracks, forbidden, { refused: /score\.m|interactions|preference/ });
    assert.equal(tab.solve('raft/a', SHORT['raft/a']), true);
    assert.deepEqual([tracks['cmi.core.score.raw'], tab.ledger.takesRuns, tab.ledger.isCopied], ['33.33', false, false]);
    assert.equal(launch(attempt(), browser(), { refused: /score\.raw/ }).solve('raft/a', SHORT['raft/a']), false);
    assert.equal(launch(attempt(), () => ({ getItem: () => 'a b,c' })).ledger.count, 0);
  },

  "every task fits the LMS's limits, and as many runs as can"() {
    const solved = new Map(Array.from({ length: 100 }, (_, nth) => [`lesson-${nth % 7}/task-${nth}`, `2.${'A'.repeat(60 + 9 * nth)}`]));
    const text = suspended(solved, `@${'1'.repeat(300)}`);
    assert.ok(text.length > 3800 && text.length <= 4096, `${text.length} characters`);
    const back = resumed(text);
    assert.deepEqual([...back.keys()].sort(), [...solved.keys()].sort());
    assert.ok([...back].every(([task, run]) => [solved.get(task), ''].includes(run)));
    const pieces = responses('s1', 'raft/two-terms', solved.get('lesson-1/task-99'));
    assert.ok(pieces.length > 3 && pieces.every((piece) => piece.length <= 255));
    assert.equal(pieces.join('').replaceAll('more:', ''), `(s1),raft/two-terms,?run=${solved.get('lesson-1/task-99')}`);
  },
};
