// Follows docs/shop/first-day.md in a temporary shop, and takes its pictures in one language. It needs Node.js 26, Chromium in
// CHROME_PATH, and puppeteer-core installed in the folder TOOLS:
// BOOKEND sandbox -- node first_day.mjs TOOLS PICTURES BOOKEND en|de

import { execFileSync } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { FLAGS, pressed, saveSettings } from './browser.mjs';

/** @typedef {import('puppeteer-core').Page} Page */

const [tools, pictures, bookend, language] = process.argv.slice(2);
const shop = process.env.SHOP_ORIGIN ?? '';
if (!shop || !['en', 'de'].includes(language)) throw new Error('Run this with ./runme.sh pictures.');
/** @type {import('puppeteer-core')} */
const puppeteer = createRequire(join(tools, 'package.json'))('puppeteer-core');

const VIEWPORT = { width: 1100, height: 560 };
const PASSWORD = 'a shelf of first editions';
const BOOK = { isbn: '9780141439587', title: 'Emma', authors: 'Jane Austen', price: '9', units: '3' };
const CUSTOMER = { name: language === 'de' ? 'Testkundin' : 'Test Customer', email: 'customer@example.org' };
const SETTINGS = {
  name: language === 'de' ? 'Bücherecke' : 'Corner Books',
  address: '1 Example Street',
  country: 'DE',
  time_zone: 'Europe/Berlin',
  vat: 'DE 7',
  tax_number: 'DE123456789',
  bank: 'IBAN DE89 3704 0044 0532 0130 00',
};

/**
 * @param {Page} page
 * @param {Record<string, string>} fields texts by the names of their fields
 */
async function fillForm(page, fields) {
  for (const [name, text] of Object.entries(fields)) await page.locator(`main [name=${name}]`).fill(text);
}

/**
 * Saves one element, or else the visible part of the page.
 * @param {Page} page
 * @param {string} name
 * @param {string} [selector]
 */
async function takePicture(page, name, selector) {
  const element = selector ? await page.waitForSelector(selector) : null;
  const picture = element ? await element.screenshot() : await page.screenshot();
  const file = join(pictures, `${name}.${language}.png`);
  await writeFile(file, picture);
  console.log(`${file}: ${Math.round(picture.length / 1000)} kB`);
}

const welcomeLink = execFileSync(bookend, ['up'], { encoding: 'utf8' }).match(/http\S+\/desk\/welcome\S+/)?.[0];
if (!welcomeLink) throw new Error('`bookend up` printed no welcome link.');

const args = [...FLAGS, `--accept-lang=${language}`];
const browser = await puppeteer.launch({ executablePath: process.env.CHROME_PATH, args, defaultViewport: VIEWPORT });
try {
  const page = await browser.newPage();
  await page.emulateMediaFeatures([
    { name: 'prefers-color-scheme', value: 'light' },
    { name: 'prefers-reduced-motion', value: 'reduce' },
  ]);
  await page.goto(welcomeLink);
  await takePicture(page, 'welcome', '.entrance');
  await fillForm(page, { name: 'Admin', password: PASSWORD, repeat: PASSWORD });
  await pressed(page, 'main .primary');
  await page.goto(`${shop}/desk/today`);
  await takePicture(page, 'checklist');

  await saveSettings(page, shop, SETTINGS);
  await page.goto(`${shop}/desk/books/samples`);
  await pressed(page, '[value=archive]');
  await page.goto(`${shop}/desk/books/new`);
  await fillForm(page, BOOK);
  await pressed(page, 'main .primary');

  await page.goto(page.url().replace('/desk', ''));
  await pressed(page, '#buy .now');
  await fillForm(page, CUSTOMER);
  await pressed(page, '#order');
  // The checkout rewrites its address as it is sent, which counts as a navigation.
  await page.waitForSelector('#checkout', { hidden: true });

  await page.goto(`${shop}/desk/today`);
  await pressed(page, 'main table a[href^="/desk/orders/"]');
  await takePicture(page, 'pack');
  await pressed(page, '.next-action .primary');
  await page.click('.next-action [value=card]');
  await pressed(page, '.next-action .primary');
  await takePicture(page, 'paid');
} finally {
  await browser.close();
}
