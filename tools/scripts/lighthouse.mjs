// Measures every kind of page on a simulated slow phone. runme.sh runs this in a sandbox, whose address and data directory
// are in the environment:
// lighthouse.mjs TOOLS REPORTS FIGURES [--publish] [PAGE...]

import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { cpus } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { FLAGS } from './browser.mjs';
import { outOfReach } from './lighthouse_offline.mjs';
import { prepared } from './lighthouse_visit.mjs';

const [tools, reports, figures, ...rest] = process.argv.slice(2);
const { SHOP_ORIGIN: shop, DATA_DIR: data } = process.env;
const runDirectory = join(data, 'run');
const publish = rest.includes('--publish');
const named = rest.filter((one) => one !== '--publish');
const { resolve } = createRequire(join(tools, 'package.json'));
const load = async (name) => (await import(pathToFileURL(resolve(name)))).default;
const [lighthouse, puppeteer] = [await load('lighthouse'), await load('puppeteer-core')];

/** Number of runs; timings are their medians. */
const RUNS = 3;
const CATEGORIES = ['performance', 'accessibility', 'best-practices', 'seo'];

/** Pages of one customer and search results are meant to be hidden from search engines. */
const UNLISTED = ['is-crawlable'];
/** A missing page has status 404, which two audits count as a fault. */
const NOT_THERE = [...UNLISTED, 'http-status-code', 'errors-in-console'];

/** Every kind of page: its name, the audits to skip, and its path. */
const pagesOf = ({ topic, order, list, served, invoice }) => [
  ['home', [], '/'],
  ['search results', UNLISTED, '/find?q=the'],
  ['topic', [], topic],
  ['book', [], '/books/1'],
  ['own page', [], '/pages/staff-picks'],
  ['cart', UNLISTED, '/cart'],
  ['checkout', UNLISTED, '/checkout'],
  ['order', UNLISTED, order],
  ['cancel', UNLISTED, `${order}/cancel`],
  ['withdraw', UNLISTED, `${served}/withdraw`],
  ['invoice', UNLISTED, invoice],
  ['terms', [], '/shop/terms'],
  ['new password', UNLISTED, '/password/code'],
  ['my orders', UNLISTED, '/orders'],
  ['lists', [], '/lists'],
  ['list', UNLISTED, list],
  ['sign in', UNLISTED, '/sign-in'],
  ['sign up', UNLISTED, '/sign-up'],
  ['about', [], '/about'],
  ['offline', UNLISTED, '/offline'],
  ['404', NOT_THERE, '/nothing/here'],
];

const median = (values) => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)];

/** Runs Lighthouse once, and again if it could not record the page. */
async function look(browser, path, skipAudits, onlyCategories, tries = 3) {
  const { lhr, report } = await lighthouse(shop + path, {
    port: Number(new URL(browser.wsEndpoint()).port),
    output: 'html',
    logLevel: 'error',
    disableFullPageScreenshot: true,
    ignoreStatusCode: true,
    skipAudits,
    onlyCategories,
  });
  if (lhr.runtimeError && tries > 1) return look(browser, path, skipAudits, onlyCategories, tries - 1);
  if (lhr.runtimeError) throw new Error(`${path}: ${lhr.runtimeError.message}`);
  return { lhr, report };
}

/** Returns the failed audits of a page. */
function faults({ categories, audits }) {
  const failed = Object.values(categories).flatMap(({ id, auditRefs }) =>
    id === 'performance' ? [] : auditRefs.filter(({ weight, id }) => weight > 0 && audits[id]?.score !== null && audits[id]?.score < 1));
  return failed.map(({ id }) => {
    const where = audits[id].details?.items?.map((item) => item.node?.snippet ?? item.description ?? item.source ?? '').filter(Boolean) ?? [];
    return `${id}: ${audits[id].title} ${where.slice(0, 3).join(' | ')}`.trim();
  });
}

/** Returns a page's row of the table, and prints its failed audits. */
async function measurePage(browser, [name, skip, path]) {
  const first = await look(browser, path, skip, CATEGORIES);
  await writeFile(join(reports, `${name.replaceAll(' ', '-')}.html`), first.report);
  const runs = [first.lhr];
  while (runs.length < RUNS) runs.push((await look(browser, path, skip, ['performance'])).lhr);
  const scores = CATEGORIES.map((id) =>
    Math.round(median(runs.filter(({ categories }) => categories[id]).map(({ categories }) => categories[id].score)) * 100));
  const of = (audit) => runs.map(({ audits }) => audits[audit].numericValue);
  const [lcp, tbt] = [median(of('largest-contentful-paint')), median(of('total-blocking-time'))];
  const cls = Math.max(...of('cumulative-layout-shift'));
  const timings = [`${(lcp / 1000).toFixed(2)} s`, `${Math.round(tbt)} ms`, cls === 0 ? '0' : cls.toFixed(4)];
  for (const fault of faults(first.lhr)) console.error(`  ${name}: ${fault}`);
  return `| ${[name, ...scores, ...timings].join(' | ')} |`;
}

await mkdir(reports, { recursive: true });
const browser = await puppeteer.launch({ executablePath: process.env.CHROME_PATH, args: FLAGS });
const lines = [
  '| page | performance | accessibility | best practices | SEO | LCP | TBT | CLS |',
  '|---|--:|--:|--:|--:|--:|--:|--:|',
];
const addRow = (row) => {
  lines.push(row);
  if (row) console.log(row);
};
try {
  const places = await prepared(browser, shop);
  const all = pagesOf(places);
  const unknown = named.filter((name) => !all.some(([candidate]) => candidate === name));
  if (unknown.length > 0) throw new Error(`There is no page called ${unknown.join(', ')}: ${all.map(([name]) => name).join(', ')}.`);
  console.log(lines.join('\n'));
  for (const page of all.filter(([name]) => named.length === 0 || named.includes(name))) addRow(await measurePage(browser, page));
  if (named.length === 0) {
    for (const row of ['', '| the shop is out of reach | median | slowest |', '|---|--:|--:|']) addRow(row);
    for (const row of await outOfReach(browser, shop, runDirectory, places)) addRow(row);
  }
} finally {
  await browser.close();
}
const { version } = createRequire(join(tools, 'package.json'))('lighthouse/package.json');
lines.push('', `Medians of ${RUNS} runs of Lighthouse ${version} (mobile, simulated throttling) on ${cpus().length} threads of ${cpus()[0].model.trim()}.`);
console.log(`\n${lines.at(-1)}\nReports: ${reports}`);
if (publish && named.length === 0) await writeFile(figures, `${lines.join('\n')}\n`);
process.exit(0);
