// Drives Chromium through the pages of a sandbox, whose data directory is in the environment.

import { readFile } from 'node:fs/promises';

/** @typedef {import('puppeteer-core').Page} Page */

/** Options of Chromium. Most stop the browser's own requests. */
export const FLAGS = [
  '--accept-lang=en',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--disable-dev-shm-usage',
  // Chromium does not start as root with its sandbox.
  ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
];

/**
 * Clicks an element, and waits for the page that it opens.
 * @param {Page} page
 * @param {string} selector
 * @throws if that page is an error page
 */
export async function pressed(page, selector) {
  // A locator tries again if a live page has just replaced the element.
  const [response] = await Promise.all([page.waitForNavigation(), page.locator(selector).click()]);
  if (response && !response.ok()) throw new Error(`${selector} led to ${response.status()} at ${response.url()}`);
}

/**
 * Opens a page, and waits until its script is ready.
 * @param {Page} page
 * @param {string} url
 */
export async function opened(page, url) {
  await page.goto(url);
  await page.waitForSelector('html[data-ready]');
}

/**
 * Signs in at the desk with the operators' token.
 * @param {Page} page
 * @param {string} shop
 */
export async function signInAtDesk(page, shop) {
  const token = await readFile(`${process.env.DATA_DIR}/operator.token`, 'utf8');
  await page.goto(`${shop}/desk/sign-in`);
  await page.type('[name=name]', 'Ann');
  await page.type('[name=token]', token.trim());
  await pressed(page, 'main button');
}

/**
 * Saves settings at the desk.
 * @param {Page} page
 * @param {string} shop
 * @param {Record<string, string>} settings texts by the names of their fields
 */
export async function saveSettings(page, shop, settings) {
  await page.goto(`${shop}/desk/settings`);
  const status = await page.evaluate(async (texts) => {
    const token = document.querySelector('[name=token]')?.getAttribute('value') ?? '';
    const response = await fetch('/desk/settings', { method: 'POST', body: new URLSearchParams({ ...texts, token }) });
    return response.status;
  }, settings);
  if (status !== 200) throw new Error(`The settings were refused with ${status}`);
}

/**
 * Places an order through the API.
 * @param {string} shop
 * @param {{lines: {item: number, quantity: number, wait?: boolean}[], customer?: object}} order
 * @returns {Promise<{number: number, uuid: string}>}
 */
export async function placeOrder(shop, order) {
  const response = await fetch(`${shop}/api/v1/orders`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(order),
  });
  if (!response.ok) throw new Error(`An order was refused: ${await response.text()}`);
  return response.json();
}
