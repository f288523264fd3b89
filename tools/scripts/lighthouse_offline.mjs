// Measures how long visited pages take while the shop hangs or is stopped.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { opened } from './browser.mjs';

const SLOWER = 4;
const RELOADS = 5;

/** Records when the page's script is ready, in milliseconds since the start of the navigation. */
const notesReady = () => {
  const note = () => {
    if (document.documentElement?.hasAttribute('data-ready')) globalThis.readyAt ??= performance.now();
  };
  new MutationObserver(note).observe(document, { attributes: true, childList: true, subtree: true });
};

/** Reloads a page several times. Returns the times until it was ready, the shortest first. */
async function reloads(page) {
  const took = [];
  while (took.length < RELOADS) {
    await page.reload({ waitUntil: 'domcontentloaded' });
    await page.waitForFunction(() => globalThis.readyAt !== undefined);
    took.push(await page.evaluate(() => globalThis.readyAt));
  }
  return took.toSorted((a, b) => a - b);
}

/** Returns a row of the table. `took` is in milliseconds, the fastest first. */
function row(what, took) {
  const inSeconds = (ms) => `${(ms / 1000).toFixed(2)} s`;
  return `| ${what} | ${inSeconds(took[Math.floor(took.length / 2)])} | ${inSeconds(took.at(-1))} |`;
}

/** Sends a signal to replicas by their process ids. */
async function signalled(runDirectory, names, signal) {
  for (const name of names) process.kill(Number(await readFile(join(runDirectory, `${name}.pid`), 'utf8')), signal);
}

/** Measures pages while the frontend or all catalogs hang, then offline with a slower processor. */
export async function outOfReach(browser, shop, runDirectory, { list }) {
  const page = await browser.newPage();
  await page.evaluateOnNewDocument(notesReady);
  const seen = [['home', '/'], ['book', '/books/1'], ['list', list]];
  await opened(page, `${shop}/`);
  await page.evaluate(async () => {
    await navigator.serviceWorker.ready;
    if (!navigator.serviceWorker.controller)
      await new Promise((resolve) => navigator.serviceWorker.addEventListener('controllerchange', resolve));
  });
  for (const [, path] of seen) await opened(page, shop + path);
  const rows = [];
  for (const [what, names] of [['the frontend hangs', ['frontend']], ['all catalogs hang', ['catalogA', 'catalogB']]]) {
    await opened(page, `${shop}/books/1`);
    await signalled(runDirectory, names, 'SIGSTOP');
    try {
      rows.push(row(`${what}: book, until ready`, await reloads(page)));
    } finally {
      await signalled(runDirectory, names, 'SIGCONT');
    }
  }
  await signalled(runDirectory, ['frontend'], 'SIGKILL');
  await page.emulateCPUThrottling(SLOWER);
  for (const [name, path] of seen) {
    await opened(page, shop + path);
    rows.push(row(`offline, a processor ${SLOWER} × slower: ${name}, until ready`, await reloads(page)));
  }
  await page.close();
  return rows;
}
