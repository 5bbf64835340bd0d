// A course as a SCORM package, on two stand-ins for a learning platform (LMS): the library scorm-again, and a mock of
// Moodle.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { strFromU8, unzipSync } from 'fflate';
import { saved, solve, teacher, written } from '../support/classroom.mjs';
import { netsplit } from '../support/cli.mjs';
import { Lesson } from '../support/lesson.mjs';
import { follow } from '../lesson/playground.mjs';
import { player, responsesIn, runsIn } from '../support/moodle.mjs';
import { answerer } from './quiz.mjs';

const COURSE = 'own=0a1b&l=retry:recognised;locks:herd;raft:two-terms,no-leader&title=Week%20%3C3%3E&v=1';
const FOLDER = 'lms/content/7/';
const TYPES = { html: 'text/html', js: 'text/javascript', css: 'text/css', svg: 'image/svg+xml' };
const STUDENT = { 'cmi.core.student_id': 's1', 'cmi.core.student_name': 'One' };
const PLAYER = '<!doctype html><link rel="icon" href="data:,"><style>iframe { width: 100%; height: 95vh }</style><script src="api.js"></script>';

/** Serves a package's files as Moodle does: no folder has an index, and wasm has no media type of its own. */
async function lms(visits, page, files) {
  const api = await readFile(new URL('../../../node_modules/scorm-again/dist/scorm12.min.js', import.meta.url));
  const own = { 'lms/player.html': PLAYER, 'lms/api.js': api };
  await page.context().route(`${visits.address}lms/**`, (route) => {
    const path = new URL(route.request().url()).pathname.slice(1);
    const body = own[path] ?? files[path.slice(FOLDER.length)];
    if (!body) return route.fulfill({ status: 404 });
    return route.fulfill({ body: Buffer.from(body), contentType: TYPES[path.split('.').pop()] ?? 'application/octet-stream' });
  });
}

/** Opens the package for a student under scorm-again, and returns the frame of the course. */
async function launched(visits, page, id, suspended = '') {
  await page.goto(`${visits.address}lms/player.html`);
  await page.evaluate(([id, suspended]) => {
    window.API = new window.Scorm12API({ logLevel: 5 });
    window.API.loadFromJSON({ core: { student_id: id, student_name: `Student, ${id}` }, suspend_data: suspended }, 'cmi');
    document.body.append(Object.assign(document.createElement('iframe'), { src: 'content/7/launch.html', allow: 'fullscreen' }));
  }, [id, suspended]);
  await page.frameLocator('iframe').frameLocator('iframe').locator('[data-id=two-terms]').waitFor();
  return page.frames().at(-1);
}

/** The SCORM values that scorm-again has recorded. */
const recorded = (page) => page.evaluate(() => window.API.renderCMIToJSONObject().cmi);

/** A mock of Moodle that holds the package. `tracks` is what its server has; `cut` takes the network away, or gives it back. */
async function moodle(visits, options = {}) {
  const page = await teacher(visits, COURSE, options);
  const files = unzipSync(await saved(page, 'package'));
  assert.match(await page.locator('[data-role=package-settings]').innerText(), /“Maximum grade” at 100/);
  await lms(visits, page, files);
  const tracks = { ...STUDENT };
  let isCut = false;
  await page.context().route(`${visits.address}lms/**`, (route) => {
    if (isCut) return route.abort('internetdisconnected');
    if (!route.request().url().endsWith('/tracks')) return route.fallback();
    Object.assign(tracks, route.request().postDataJSON());
    return route.fulfill({ body: 'true' });
  });
  return { page, tracks, cut: (is) => page.context().setOffline((isCut = is)) };
}

/** Opens the package in Moodle's frame, which is 633 px high wherever it begins; gives the frame of the course. */
async function played(visits, page, tracks, { top = 0, width = 1200 } = {}) {
  await page.goto(`${visits.address}lms/player.html`);
  await page.evaluate(`window.player = ${player}`);
  await page.evaluate(([tracks, top, width]) => {
    window.API = window.player(tracks, (changed) => {
      const request = new XMLHttpRequest();
      request.open('POST', 'tracks', false);
      request.send(JSON.stringify((window.posted = changed)));
    });
    const style = `position: absolute; top: ${top}px; left: 0; width: ${width}px; height: 633px; border: 0`;
    document.body.append(Object.assign(document.createElement('iframe'), { src: 'content/7/launch.html', style }));
  }, [tracks, top, width]);
  await page.frameLocator('iframe').frameLocator('iframe').locator('[data-id=two-terms]').waitFor();
  return page.frames().at(-1);
}

/** Leaves the package, and makes both Moodle and the browser forget the student's work. */
async function forget(visits, { page, tracks }) {
  await page.goto(`${visits.address}lms/player.html`);
  await page.evaluate(() => (localStorage.clear(), sessionStorage.clear()));
  for (const name of Object.keys(tracks)) if (!(name in STUDENT)) delete tracks[name];
}

/** Keeps a task as the course's page does when it is solved. */
const keep = (frame, lesson, task) => frame.evaluate(([lesson, task]) => parent.netsplitStorage.setItem(`netsplit.solved.${lesson}`, task), [lesson, task]);
/** Waits until the package's status bar shows this text. */
const bar = (page, text) => page.frameLocator('iframe').locator('[role=status]').filter({ hasText: text }).waitFor();

/** Opens the lesson Raft in the course's frame. */
async function raft(page, frame) {
  await frame.locator('[data-lesson=raft]').getByRole('link', { name: /Open the lesson/ }).click();
  return new Lesson(Object.assign(frame, { mouse: page.mouse, keyboard: page.keyboard }), page.context());
}

function checkManifest(files) {
  const manifest = strFromU8(files['imsmanifest.xml']);
  assert.match(manifest, /<schemaversion>1\.2<.*<title>Week &lt;3&gt;<.*adlcp:scormtype="sco" href="launch\.html"/s);
  const listed = [...manifest.matchAll(/<file href="(.*?)"/g)].map(([, name]) => name);
  assert.deepEqual([...listed, 'imsmanifest.xml'].sort(), Object.keys(files).sort());
  assert.deepEqual(listed.filter((name) => /paxos|offline|challenges|on-call|class|home/.test(name)), []);
}

/** A playground opens by its address, and earns no score. */
async function checkPlayground(visits, page) {
  const frame = await launched(visits, page, 's1');
  await frame.evaluate(() => (location.hash = '#/lesson/retry?play=1'));
  assert.deepEqual(await follow(new Lesson(frame, page.context())), ['charged once', 'charged twice']);
  assert.equal(Number((await recorded(page)).core.score.raw), 0);
}

/** Fast-forwards through the launcher's pauses, until it has checked its server `count` times more. */
async function skipRetries(page, launcher, count) {
  let checks = 0;
  page.on('response', (response) => response.url().endsWith('/course.json') && checks++);
  for (let skips = 0; checks < count; skips++) {
    assert.ok(skips < 120, 'the package tries again');
    await launcher.evaluate(() => globalThis.fastForward(() => false, 1000, 1000));
  }
}

/** A task that is solved without a network is called unrecorded, and is sent when the network is back. */
async function checkNoNetwork(visits, { page, tracks, cut }) {
  const lesson = await raft(page, await played(visits, page, tracks));
  await solve(lesson);
  await cut(true);
  await keep(lesson.page, 'locks', 'herd=2.b');
  await bar(page, /2 of 4 · No connection/);
  assert.equal(tracks['cmi.core.score.raw'], '25');
  await cut(false);
  await bar(page, /2 of 4$/);
  assert.deepEqual([tracks['cmi.core.score.raw'], runsIn(tracks).length], ['50', 2]);

  await cut(true);
  await keep(lesson.page, 'retry', 'recognised=2.c');
  await bar(page, /3 of 4 · No connection/);
  await page.evaluate(() => document.querySelector('iframe').remove());
  assert.match(await page.evaluate(() => window.posted['cmi.core.session_time']), /^00:\d\d:\d\d$/);
  await cut(false);
  await played(visits, page, tracks);
  assert.deepEqual([tracks['cmi.core.score.raw'], runsIn(tracks).length], ['75', 3]);

  // The last write to arrive may be the one whose pieces are shifted.
  const cells = responsesIn(tracks).map((cell) => `" ${cell}"`);
  const report = await written('report.csv', `Full name,Username,${cells.map((_, nth) => `Response ${nth}`)}\nOne,s1,${cells}\n`);
  // Two of the three links are made up, and so cannot be read.
  assert.equal(netsplit('grade', report, '--course', COURSE, '--marks', '--ignore-unread').json.students[0].total, 1);
}

/** The marks of a report in which one student has another's runs. Grading asks about that, and is told that they are copied. */
function marksWithCopy(report, course) {
  const args = ['grade', report, '--course', course, '--marks'];
  let answer = '';
  assert.throws(() => netsplit(...args), (error) => Boolean((answer = /--same-student (\S+:copied)/.exec(String(error))?.[1] ?? '')));
  return netsplit(...args, '--same-student', answer).json.students;
}

/** A warning stays while the platform answers badly, and while a hidden tab cannot tell. */
async function checkBadAnswers(visits, { page, tracks }) {
  const frame = await played(visits, page, tracks);
  const hide = (value) => frame.parentFrame().evaluate((value) => {
    Object.defineProperty(document, 'hidden', { value, configurable: true });
    document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));
  }, value);
  const asked = /\/(tracks|course\.json)$/;
  await page.route(asked, (route) => route.fulfill({ body: '<h1>Log in</h1>' }));
  await keep(frame, 'raft', 'two-terms=2.a');
  await bar(page, /1 of 4 · The learning platform did not record/);
  await hide(true);
  await page.unroute(asked);
  await skipRetries(page, frame.parentFrame(), 2);
  await bar(page, /did not record/);
  await hide(false);
  await bar(page, /1 of 4$/);
  assert.equal(tracks['cmi.core.score.raw'], '25');
}

/** Two tabs keep each other's tasks, and a preview says that it may not count. */
async function checkTwoTabs(visits, { page, tracks }) {
  const other = await page.context().newPage();
  visits.watch(other, []);
  const [first, second] = [await played(visits, page, tracks), await played(visits, other, tracks)];
  assert.equal(tracks['cmi.core.score.raw'], undefined);
  await keep(first, 'raft', 'two-terms=2.a');
  await second.locator('.task--solved').waitFor();
  await keep(second, 'raft', 'no-leader=2.b');
  await bar(page, /2 of 4$/);
  assert.deepEqual([tracks['cmi.core.score.raw'], runsIn(tracks)], ['50', ['raft/no-leader=2.b', 'raft/two-terms=2.a']]);

  await played(visits, other, { ...tracks, 'cmi.core.lesson_mode': 'browse', 'cmi.core.credit': 'no-credit' });
  await bar(other, /2 of 4 · This is a preview/);
  await other.close();
}

/** A student who finishes and leaves at once is complete in any order of requests, and a reloaded frame says what to do. */
async function checkLeavingAtOnce(visits, { page, tracks }) {
  const frame = await played(visits, page, tracks);
  for (const [lesson, tasks] of [['raft', 'two-terms=2.a no-leader=2.b'], ['locks', 'herd=2.c']]) await keep(frame, lesson, tasks);
  await keep(frame, 'retry', 'recognised=2.d');
  assert.deepEqual([tracks['cmi.core.score.raw'], tracks['cmi.core.lesson_status']], ['100', 'completed']);
  await page.evaluate(() => {
    const { LMSSetValue } = window.API;
    window.API.LMSInitialize = () => null.scoid;
    document.querySelector('iframe').contentWindow.addEventListener('beforeunload', () => {
      window.values = [];
      window.API.LMSSetValue = (name, value) => (window.values.push([name, value]), LMSSetValue(name, value));
    });
    document.querySelector('iframe').contentWindow.location.reload();
  });
  await bar(page, /Open the activity again/);
  const results = (await page.evaluate(() => window.values)).filter(([name]) => /raw|status/.test(name));
  assert.deepEqual(results.filter(([, value]) => !['100', 'completed'].includes(value)), []);
}

/** A key in the course keeps the page sending. After a long break it asks, and goes on in place or opens the activity again. */
async function checkBreaks(visits, { page, tracks }) {
  const frame = await played(visits, page, tracks);
  const pass = (minutes) => frame.parentFrame().evaluate((ms) => globalThis.fastForward(() => false, ms, ms), minutes * 60_000);
  await pass(4);
  await frame.locator('[data-id=two-terms] a').first().press('Shift');
  await pass(4);
  await keep(frame, 'raft', 'two-terms=2.a');
  assert.equal(tracks['cmi.core.score.raw'], '25');
  await pass(2);
  const dialog = page.frameLocator('iframe').getByRole('dialog', { name: /another device/ });
  await frame.locator('[data-id=two-terms] a').first().press('Shift');
  await dialog.getByRole('button', { name: 'No, continue here' }).click();
  await keep(frame, 'raft', 'no-leader=2.b');
  assert.equal(tracks['cmi.core.score.raw'], '50');
  await pass(6);
  await keep(frame, 'locks', 'herd=2.c');
  await Promise.all([page.waitForEvent('load'), dialog.getByRole('button', { name: 'Yes, open it again' }).click()]);
  assert.equal(tracks['cmi.core.score.raw'], '50');
  await played(visits, page, tracks);
  assert.equal(tracks['cmi.core.score.raw'], '75');
}

export default {
  async 'a level of Design a system goes on at the next launch, is won, and earns its score'(visits) {
    const page = await teacher(visits, 'l=design:level-1;raft:two-terms&v=1');
    await lms(visits, page, unzipSync(await saved(page, 'package')));
    let frame = await launched(visits, page, 's1');
    await frame.locator('[data-id=level-1] a').first().click();
    await frame.locator('[data-part=server-2]').click();
    await page.waitForFunction(() => Object.keys(localStorage).some((key) => key.includes('drafts.design')));
    frame = await launched(visits, page, 's1');
    await frame.locator('[data-id=level-1] a').first().click();
    await frame.locator('[data-part=balancer]').click();
    await frame.locator('[name=checks][value=shallow]').click();
    await page.frameLocator('iframe').getByText('Tasks solved: 1 of 2').waitFor();
    await page.waitForFunction(() => window.API.cmi.core.score.raw === '50');
  },

  async 'a quiz in a package goes on at the next launch, earns its score, and is graded from the report'(visits) {
    const course = 'own=0a1b&quiz=raft:vote.45&l=raft:two-terms&v=2';
    const page = await teacher(visits, course);
    await lms(visits, page, unzipSync(await saved(page, 'package')));
    const answer = answerer('raft');
    for (const [first, last] of [[1, 1], [2, 10]]) {
      const frame = await launched(visits, page, 's1');
      await frame.click('[data-role=take-quiz]');
      for (let place = first; place <= last; place++) await answer(frame, place, place > 1);
    }
    await page.waitForFunction(() => window.API.cmi.core.score.raw === '50');
    const cells = Object.values((await recorded(page)).interactions).flatMap((one) => [one.id, `"${one.student_response}"`]);
    const heads = cells.map((_, nth) => `${nth % 2 ? 'Response' : 'Question'} ${nth >> 1}`);
    const report = await written('report.csv', `Full name,Username,${heads}\nOne,s1,${cells}\nTwo,s2,${cells}\n`);
    assert.deepEqual(marksWithCopy(report, course).map((it) => it.total), [1, 0]);
  },

  async 'a package scores a task but no playground, resumes, keeps two students of one browser apart, and is graded'(visits) {
    const page = await teacher(visits, COURSE);
    const zip = await saved(page, 'package');
    if (process.env.NETSPLIT_FIGURES) console.log('a package of three lessons', zip.length);
    assert.ok(zip.length < 2.6e6, `${zip.length} bytes`);
    const files = unzipSync(zip);
    checkManifest(files);
    await lms(visits, page, files);
    await checkPlayground(visits, page);

    let frame = await launched(visits, page, 's1');
    assert.match(await frame.locator('[data-role=id-given]').innerText(), /s1$/);
    const lesson = await raft(page, frame);
    await solve(lesson);
    await page.frameLocator('iframe').getByText('Tasks solved: 1 of 4').waitFor();
    await page.waitForFunction(() => window.API.cmi.interactions.childArray.length > 0);
    await lesson.tab('Tasks').click();
    await frame.locator('[data-id=two-terms] [data-role=hand-in]').click();
    const line = await frame.locator('dialog[open] textarea').inputValue();
    assert.ok(line.startsWith(`"Student, s1 (s1)",raft/two-terms,${visits.address}#/lesson/raft?run=`), line);
    const { core, suspend_data: suspended, interactions } = await recorded(page);
    assert.deepEqual([core.score.raw, core.lesson_status, core.exit], ['25', 'incomplete', 'suspend']);
    // No way leads out of the course.
    await frame.evaluate(() => (location.hash = '#/lesson/paxos'));
    await frame.locator('[data-page=course] .task--solved').waitFor();

    frame = await launched(visits, page, 's2');
    assert.equal(await frame.locator('.task--solved').count(), 0);
    assert.equal((await recorded(page)).core.score.raw, '');
    // In another browser, only the LMS knows the progress.
    await page.evaluate(() => localStorage.clear());
    frame = await launched(visits, page, 's1', suspended);
    assert.equal(await frame.locator('.task--solved').count(), 1);
    assert.equal((await recorded(page)).core.score.raw, '25');
    assert.deepEqual(await page.evaluate(() => Object.keys(localStorage).filter((key) => /solved|name|\.id\./.test(key))), []);

    const cells = Object.values(interactions).flatMap((one) => [one.id, `"${one.student_response}"`]).join();
    const report = await written('report.csv', `Full name,Username,Question 0,Response 0\nOne,s1,${cells}\nTwo,s2,${cells}\n`);
    const students = marksWithCopy(report, COURSE);
    assert.deepEqual(students.map(({ name, total }) => [name, total]), [['One', 1], ['Two', 0]]);
  },

  async 'a task is called unrecorded while the platform answers badly or the network is away, and is sent afterwards'(visits) {
    const expect = [];
    const platform = await moodle(visits, { expect });
    await checkBadAnswers(visits, platform);
    await forget(visits, platform);
    expect.push(/ERR_INTERNET_DISCONNECTED/);
    await checkNoNetwork(visits, platform);
  },

  async 'neither a second tab, a break nor leaving at once loses a task, and a preview and a reloaded frame say what they are'(visits) {
    // The reload ends the frame's check of its server, if one is under way.
    const platform = await moodle(visits, { expect: [/course\.json \(net::ERR_ABORTED\)$/] });
    await checkTwoTabs(visits, platform);
    await forget(visits, platform);
    await checkBreaks(visits, platform);
    await forget(visits, platform);
    await checkLeavingAtOnce(visits, platform);
  },

  async "Continue is in view in Moodle's default frame and popup"(visits) {
    const { page, tracks } = await moodle(visits);
    const places = [
      { view: { width: 1366, height: 768 }, top: 255, width: 714 },
      { view: { width: 1366, height: 650 }, top: 255, width: 714 },
      { view: { width: 1366, height: 500 }, top: 60, width: 1000 },
      { view: { width: 800, height: 500 }, top: 60, width: 714 },
    ];
    for (const { view, ...place } of places) {
      await page.setViewportSize(view);
      const frame = await played(visits, page, tracks, place);
      await raft(page, frame);
      await frame.locator('.story__onward').waitFor();
      await page.evaluate(() => scrollTo(0, 0));
      await frame.waitForFunction(() => new Promise((done) => {
        const seen = ([{ intersectionRatio }]) => intersectionRatio > 0.99 && done(true);
        new IntersectionObserver(seen, { threshold: 0.995 }).observe(document.querySelector('.story__onward'));
      }));
    }
  },
};
