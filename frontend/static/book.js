// @ts-check
// Updates the offer on a book's page while it is open: the last copy may be sold, or more may arrive. Without this script the
// page does not change, and buying checks the stock.

import { follow } from './live.js';

/** Minimum time between two reloads of the page, in milliseconds. Another frontend may still report the old stock. */
const MIN_RELOAD_INTERVAL_MS = 10_000;
const offer = /** @type {HTMLElement} */ (document.getElementById('offer'));

/** Reloads a page that was opened while the book was sold out, because it has no form. */
function reloadPage() {
  const name = `reloaded ${location.pathname}`;
  if (Date.now() - Number(sessionStorage.getItem(name)) < MIN_RELOAD_INTERVAL_MS) return;
  sessionStorage.setItem(name, String(Date.now()));
  location.reload();
}

follow(offer.dataset.events ?? '', ['offer'], ({ data }) => {
  const template = document.createElement('template');
  template.innerHTML = data.trim();
  // An unchanged text must not be announced again.
  if (template.innerHTML !== offer.innerHTML.trim()) offer.replaceChildren(template.content);
  const soldOut = offer.querySelector('.stock.out') !== null;
  for (const button of /** @type {NodeListOf<HTMLButtonElement>} */ (document.querySelectorAll('.buy button'))) button.disabled = soldOut;
  if (!soldOut && !document.querySelector('.buy')) reloadPage();
});
