// Opens the built site in a browser and keeps what each address shows first: `node pages.mjs DIST OUT LESSON...`.
//
// For the home page and for each lesson, in each language, it writes OUT/<name>.<language>.html, whose first lines
// are the title, the description and the minutes that it takes, DIST/pictures/<name>.<language>.png, the picture
// that a chat or a search engine shows of it, and DIST/pictures/<name>.svg, its picture on the map.

import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { launch } from '../tests/e2e/browser.mjs';
import { serve } from '../tests/e2e/server.mjs';

const [dist, out, ...lessons] = process.argv.slice(2);
const LANGUAGES = ['en', 'zh-CN'];
const SCREEN = { width: 1280, height: 800 };
const PHONE = { width: 390, height: 844 };
/** What stands for the folder of the site's files until a page is written that knows it. */
const ROOT = '@root/';
/** What the look of a shape depends on, and what it is where nothing is said. */
const LOOKS = [['fill', 'rgb(0, 0, 0)'], ['stroke', 'none'], ['stroke-width', '1px'], ['stroke-dasharray', 'none'], ['stroke-linecap', 'butt'], ['opacity', '1']];
/** What Open Graph's readers show at its full size. */
const CARD = { width: 1200, height: 630 };

const site = await serve(dist);
const browser = await launch();
await mkdir(out, { recursive: true });
await mkdir(join(dist, 'pictures'), { recursive: true });
try {
  for (const lang of LANGUAGES) await inLanguage(lang);
  await touchIcon();
} finally {
  await browser.close();
  site.close();
}

async function inLanguage(lang) {
  const context = await browser.newContext({
    viewport: SCREEN,
    locale: lang,
    colorScheme: 'light',
    // Nothing starts by itself, so that every build sees the same.
    reducedMotion: 'reduce',
    // Visits must not find what an earlier one kept.
    serviceWorkers: 'block',
  });
  const page = await context.newPage();
  await page.goto(site.address);
  await page.waitForSelector('.map .map__lesson');
  await page.waitForSelector('.glimpse svg');
  const abouts = await page.evaluate(lessonsOnMap);
  const home = await page.evaluate(() => ({
    title: document.title,
    description: document.querySelector('.hero__more').textContent,
    minutes: '',
  }));
  await keep(page, 'home', lang, home);
  for (const id of lessons) {
    await page.goto(`${site.address}#/lesson/${id}`);
    await page.reload();
    await page.waitForSelector('.lesson .prose');
    const about = abouts[id];
    if (!about) throw new Error(`The map does not list ${id}.`);
    await keep(page, id, lang, { ...about, title: await page.title() });
  }
  await context.close();
}

/** The icon for a home screen of iOS, which takes no SVG and rounds the corners itself. */
async function touchIcon() {
  const page = await browser.newPage({ viewport: { width: 180, height: 180 } });
  await page.setContent(`<body style="margin:18px;background:#fff"><img src="${site.address}favicon.svg" width="144" style="display:block">`);
  await page.screenshot({ path: join(dist, 'pictures', 'icon.png') });
}

/** What the map says of each lesson. */
function lessonsOnMap() {
  const text = (node, selector) => node.querySelector(selector).textContent.trim();
  const about = (node) => [
    node.getAttribute('href').split('/').pop(),
    {
      heading: node.querySelector('.map__title').firstChild.textContent,
      description: text(node, '.map__summary'),
      minutes: text(node, 'small').replace(/\D/g, ''),
    },
  ];
  return Object.fromEntries([...document.querySelectorAll('a.map__lesson')].map(about));
}

/**
 * What the page shows, with the parts of a lesson in the order in which a phone has them: while the file comes, what
 * is there already then stays where it is.
 */
function inOrder(tall) {
  const body = document.body.cloneNode(true);
  // A phone lays the stage out in its own way. The style sheet shows one of the two.
  body.querySelector('.stage svg').insertAdjacentHTML('afterend', tall.replace('class="stage__svg', '$& stage__svg--tall').replaceAll(/ data-pick="[^"]*"/g, ''));
  // On a screen of another shape it stands in the middle.
  for (const stage of body.querySelectorAll('.stage svg')) stage.removeAttribute('preserveAspectRatio');
  const lesson = body.querySelector('.lesson');
  for (const part of ['.lesson__controls', '.lesson__stage']) {
    const found = lesson?.querySelector(`:scope > ${part}`);
    if (found) lesson.prepend(found);
  }
  // The site's policy refuses style attributes. Only the timeline and bars need theirs, and the app soon draws them.
  for (const mark of body.querySelectorAll('.timeline__track > *, .lanes > *')) mark.remove();
  // What a closed dropdown holds comes with a later chunk, and may or may not be there yet.
  for (const panel of body.querySelectorAll('.dropdown__panel')) panel.replaceChildren();
  for (const styled of body.querySelectorAll('[style]')) styled.removeAttribute('style');
  return body.innerHTML;
}

/** Gives the window another size, and waits until the stage is laid out for it. */
async function resize(page, size) {
  await page.setViewportSize(size);
  await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
}

/** Keeps what the page shows, and a picture of it. */
async function keep(page, name, lang, about) {
  await resize(page, PHONE);
  const tall = await page.$eval('.stage svg', (stage) => stage.outerHTML);
  await resize(page, SCREEN);
  const body = (await page.evaluate(inOrder, tall)).replaceAll(/src="[^"]*pictures\//g, `src="${ROOT}pictures/`);
  const lines = [about.title, about.heading ?? about.title, about.description, about.minutes, body];
  await writeFile(join(out, `${name}.${lang}.html`), lines.join('\n'));
  const drawing = await page.evaluate(small, LOOKS);
  if (lang === LANGUAGES[0]) await writeFile(join(dist, 'pictures', `${name}.svg`), drawing);
  await resize(page, CARD);
  await page.evaluate(makeCard, about);
  await resize(page, CARD);
  await page.screenshot({ path: join(dist, 'pictures', `${name}.${lang}.png`) });
  await page.setViewportSize(SCREEN);
}

/** The stage as a small picture that stands by itself: its shapes in their colours, without words. A plate keeps only its pictogram. */
function small(looks) {
  const original = document.querySelector('.stage svg');
  const stage = original.parentElement.appendChild(original.cloneNode(true));
  for (const part of stage.querySelectorAll('.notes, .fact, .node__role, .sign, .arc, .chip')) part.remove();
  for (const wire of stage.querySelectorAll('.link__wire')) wire.style.cssText = 'stroke: var(--edge); stroke-width: 3';
  for (const emblem of stage.querySelectorAll('.node__emblem')) {
    const [plate, own] = [emblem.parentElement.querySelector('.node__shape').getBBox(), emblem.getBBox()];
    const scale = Math.min(plate.width, plate.height, 150) / own.width;
    const group = emblem.parentElement.appendChild(document.createElementNS(stage.namespaceURI, 'g'));
    const middle = ({ x, y, width, height }, by) => `${Math.round(by * (x + width / 2))} ${Math.round(by * (y + height / 2))}`;
    group.setAttribute('transform', `translate(${middle(plate, 1)}) scale(${(scale * 0.9).toFixed(2)}) translate(${middle(own, -1)})`);
    group.append(emblem, emblem.nextElementSibling);
  }
  const { x, y, width, height } = stage.getBBox();
  const drawn = (node) => {
    const style = getComputedStyle(node);
    if (node.localName === 'text' || style.display === 'none' || style.visibility === 'hidden') return '';
    const inner = [...node.children].map(drawn).join('');
    const isGroup = node.localName === 'g';
    if (isGroup && !inner) return '';
    const kept = [...node.attributes].filter(({ name }) => !/^(class|id|style|role|tabindex|aria-.*|data-.*)$/.test(name) && !looks.some(([look]) => look === name));
    const isSeen = (name) => !/^(none|.*, 0\))$/.test(style.getPropertyValue(name));
    if (!isGroup && !isSeen('fill') && !isSeen('stroke')) return '';
    const worn = isGroup ? [] : looks.map(([name, usual]) => ({ name, value: style.getPropertyValue(name), usual }));
    const told = worn.filter(({ value, usual }) => value !== usual);
    const all = [...kept, ...told].map(({ name, value }) => ` ${name}="${value.replaceAll('"', '')}"`).join('');
    return `<${node.localName}${all}>${inner}</${node.localName}>`;
  };
  const shapes = [...stage.children].map(drawn).join('');
  stage.remove();
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="${[x, y, width, height].map(Math.round).join(' ')}">${shapes}</svg>\n`;
}

/** Leaves on the page the name, what it is about, and the stage. */
function makeCard({ title, heading, description }) {
  const stage = document.querySelector('.stage svg');
  const card = document.createElement('div');
  card.style.cssText =
    'position:fixed;inset:0;z-index:99;display:grid;grid-template-columns:420px 1fr;gap:32px;align-items:center;' +
    'padding:48px;box-sizing:border-box;background:var(--page, #fff)';
  const words = document.createElement('div');
  const say = (tag, text, size) => {
    const line = words.appendChild(document.createElement(tag));
    line.textContent = text;
    line.style.cssText = `font-size:${size}px;line-height:1.25;margin:0 0 20px`;
  };
  say('p', 'Netsplit', 26);
  say('h1', heading ?? title.split(' · ').pop(), heading ? 60 : 44);
  say('p', description, 26);
  // The stage lays itself out anew for this box.
  const frame = stage.parentElement;
  frame.style.cssText = 'height:534px;min-height:0';
  card.append(words, frame);
  document.body.append(card);
}
