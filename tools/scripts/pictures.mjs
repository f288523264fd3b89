// Takes the pictures of the storefront and the desk for the README and the manual. runme.sh runs this in a sandbox, whose address and
// data directory are in the environment:
// pictures.mjs TOOLS PICTURES BOOKEND

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { FLAGS, placeOrder, pressed, saveSettings, signInAtDesk } from './browser.mjs';

/** @typedef {import('puppeteer-core').Page} Page */
/** @typedef {'packed' | 'paid' | 'shipped'} Step the value of a form on an order's page at the desk */
/** @typedef {{name: string, items: number[], isDelivery?: boolean, steps: Step[]}} SampleOrder */

const [tools, pictures, program] = process.argv.slice(2);
const shop = process.env.SHOP_ORIGIN ?? '';
if (!tools || !pictures || !program || !shop) throw new Error('Run this with ./runme.sh pictures.');
/** @type {import('puppeteer-core')} */
const puppeteer = createRequire(join(tools, 'package.json'))('puppeteer-core');

const VIEWPORT = { width: 1280, height: 890 };
/** Every renewed picture stays in the history of the repository. */
const MAX_BYTES = 200_000;

const SETTINGS = {
  name: 'Corner Books',
  email: 'shop@example.org',
  time_zone: 'Europe/Berlin',
  bank: 'IBAN DE89 3704 0044 0532 0130 00',
  address: '1 Example Street',
  country: 'DE',
  delivery: 'DE 3.90; 0 from 30',
  vat: 'DE 7',
  tax_number: 'DE123456789',
  suppliers: 'Example Wholesale; orders@example.org; 17:00; 2',
};
const ADDRESS = { street: 'Lindenweg 4', postal_code: '04109', city: 'Leipzig', country: 'DE' };

/** A bookseller's own file. The last two books have to be ordered. */
const BOOKS = `isbn,title,authors,topic,price,units,supply
9780141439587,Emma,Jane Austen,novels,9.00,3,
9780141441146,Jane Eyre,Charlotte Brontë,novels,8.50,2,
9780141439549,Middlemarch,George Eliot,novels,11.00,0,Example Wholesale
9780141439556,Wuthering Heights,Emily Brontë,novels,8.00,0,Example Wholesale
`;

/**
 * The orders of a morning, oldest first. Items are books of the opening stock.
 * @type {SampleOrder[]}
 */
const ORDERS = [
  { name: 'Ada Brandt', items: [5, 11], steps: ['packed', 'paid', 'shipped'] },
  { name: 'Jonas Okafor', items: [8], isDelivery: true, steps: ['packed', 'paid', 'shipped'] },
  { name: 'Mira Lindqvist', items: [7], isDelivery: true, steps: ['packed', 'shipped'] },
  { name: 'Tomas Vidal', items: [9, 10], steps: ['packed'] },
  { name: 'Hana Sato', items: [6], isDelivery: true, steps: ['paid', 'packed'] },
  { name: 'Elif Demir', items: [11], steps: [] },
  { name: 'Paul Moreau', items: [5, 9], isDelivery: true, steps: [] },
  { name: 'Lena Novak', items: [13, 14], steps: [] },
];

/**
 * Places an order, and takes it through its steps at the desk.
 * @param {Page} page
 * @param {SampleOrder} order
 */
async function handleOrder(page, { name, items, isDelivery, steps }) {
  const email = `${name.toLowerCase().replace(' ', '.')}@example.org`;
  const customer = isDelivery ? { name, email, address: ADDRESS, payment: 'invoice' } : { name, email };
  const lines = items.map((item) => ({ item, quantity: 1 }));
  const { number } = await placeOrder(shop, { lines, customer });
  for (const step of steps) {
    await page.goto(`${shop}/desk/orders/${number}`);
    // A form that is not the next action is folded away.
    await page.$$eval('details', (all) => all.forEach((details) => (details.open = true)));
    await pressed(page, `form:has([value=${step}]) button`);
  }
}

/**
 * Uploads `BOOKS`, and waits for the result of the check.
 * @param {Page} page
 */
async function checkBooks(page) {
  const file = join(tools, 'books.csv');
  await writeFile(file, BOOKS);
  await page.goto(`${shop}/desk/imports`);
  await (await page.waitForSelector('input[type=file]'))?.uploadFile(file);
  // The second choice is the shop's own books.
  await page.$eval('select#supplier', (select) => (select.selectedIndex = 1));
  await pressed(page, '#upload .primary');
  await page.waitForSelector('#confirm');
}

/**
 * Orders a book that the shop has to get from its supplier.
 * @param {string} title
 * @param {string} name of the customer
 */
async function orderMissingBook(title, name) {
  const find = async () => (await (await fetch(`${shop}/api/v1/books?q=${encodeURIComponent(title)}`)).json()).books[0];
  let book;
  do book = await find();
  while (book?.title !== title);
  await placeOrder(shop, { lines: [{ item: book.id, quantity: 1, wait: true }], customer: { name, email: 'customer@example.org' } });
}

/**
 * Saves the visible part of the open page.
 * @param {Page} page
 * @param {string} name
 */
async function takePicture(page, name) {
  await page.waitForNetworkIdle({ concurrency: 2 });
  // Covers are loaded lazily, so the page is ready before they are.
  await page.$$eval('img', (images) => {
    const visible = images.filter((image) => image.getBoundingClientRect().top < window.innerHeight);
    return Promise.all(visible.map((image) => image.decode()));
  });
  const picture = await page.screenshot();
  if (picture.length > MAX_BYTES) throw new Error(`${name} has ${picture.length} bytes; at most ${MAX_BYTES}.`);
  const file = join(pictures, name);
  await writeFile(file, picture);
  console.log(`${file}: ${Math.round(picture.length / 1000)} kB`);
}

/**
 * Opens a demo, kills and restarts an order replica, and stops a catalog. The pauses fill the charts.
 * @param {Page} page
 */
async function takeSystemPicture(page) {
  const demo = spawn(program ?? '', ['demo'], { stdio: ['ignore', 'pipe', 'inherit'] });
  try {
    for await (const line of createInterface({ input: demo.stdout })) {
      if (!line.includes('/desk/demo/')) continue;
      await page.goto(line.trim());
      break;
    }
    for (const [action, replica] of [['kill', 'orderA'], ['start', 'orderA'], ['stop', 'catalogB']]) {
      await sleep(25_000);
      await pressed(page, `button[name=${action}][value=${replica}]`);
    }
    await sleep(25_000);
    await takePicture(page, 'system.png');
  } finally {
    demo.kill();
    await once(demo, 'exit');
  }
}

await mkdir(pictures, { recursive: true });
const browser = await puppeteer.launch({ executablePath: process.env.CHROME_PATH, args: FLAGS, defaultViewport: VIEWPORT });
try {
  const page = await browser.newPage();
  await page.emulateMediaFeatures([
    { name: 'prefers-color-scheme', value: 'light' },
    { name: 'prefers-reduced-motion', value: 'reduce' },
  ]);
  await page.goto(shop);
  await takePicture(page, 'storefront.png');
  await signInAtDesk(page, shop);
  await saveSettings(page, shop, SETTINGS);
  for (const order of ORDERS) await handleOrder(page, order);
  // Without a mail server the outbox empties within seconds.
  do await page.goto(`${shop}/desk/today`);
  while (await page.$('a[href$="waiting-mail"]'));
  await takePicture(page, 'desk.png');

  await page.setViewport({ ...VIEWPORT, height: 640 });
  await checkBooks(page);
  await takePicture(page, 'import.png');
  await pressed(page, '#confirm .primary');
  await orderMissingBook('Middlemarch', 'Ada Brandt');
  await page.goto(`${shop}/desk/to-order`);
  await takePicture(page, 'purchasing.png');
  await page.goto(`${shop}/desk/scan`);
  for (const isbn of ['9780141439587', '9780141441146']) await page.type('#code', `${isbn}\n`);
  await page.waitForSelector('.scan-lines li:nth-child(2)');
  await takePicture(page, 'scan.png');

  await page.setViewport(VIEWPORT);
  await takeSystemPicture(page);
} finally {
  await browser.close();
}
