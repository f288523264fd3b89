// @ts-check
// Adds and removes rows of the settings without a request, shows what a country proposes, and keeps entries from being lost.
// Without this script, the buttons of rows send their form, and the proposals are filled in when it is saved.

/** Whether the form has entries that are not saved. */
let isUnsaved = document.querySelector('[data-unsaved]') !== null;

/**
 * Lets the buttons of a table add and remove rows in place.
 * @param {HTMLFormElement} form
 * @param {HTMLElement} table
 */
function editRows(form, table) {
  const list = table.querySelector('ul');
  const pattern = table.querySelector('template');
  const add = form.querySelector(`[name=add][value=${table.dataset.table}]`);
  if (!list || !pattern || !(add instanceof HTMLElement)) return;
  let nextNumber = list.children.length;
  add.addEventListener('click', (event) => {
    event.preventDefault();
    list.insertAdjacentHTML('beforeend', pattern.innerHTML.replace(/(?<=[.-])ROW\b/g, String(nextNumber++)));
    list.lastElementChild?.querySelector('select')?.focus();
  });
  list.addEventListener('click', (event) => {
    const row = event.target instanceof Element ? event.target.closest('[name=remove]')?.closest('li') : null;
    if (!row) return;
    event.preventDefault();
    (row.nextElementSibling?.querySelector('select') ?? add).focus();
    row.remove();
    isUnsaved = true;
  });
  // Screen readers name a row by its first field.
  list.addEventListener('change', ({ target }) => {
    const cells = target instanceof HTMLSelectElement ? target.closest('.cells') : null;
    const title = cells?.querySelector('select')?.selectedOptions[0]?.text;
    if (!cells || !title) return;
    cells.setAttribute('aria-label', title);
    cells.querySelector('[name=remove] span')?.replaceChildren(`: ${title}`);
  });
}

/**
 * Chooses the first of these values that a list has.
 * @param {string} id
 * @param {string[]} values
 */
function propose(id, values) {
  const list = document.getElementById(id);
  if (!(list instanceof HTMLSelectElement) || list.disabled) return;
  list.value = values.find((value) => [...list.options].some((option) => option.value === value)) ?? list.value;
}

/** @param {HTMLSelectElement} country */
function followCountry(country) {
  const { currency, zones, code } = country.selectedOptions[0].dataset;
  if (currency) propose('currency', [currency]);
  if (zones) {
    const own = Intl.DateTimeFormat().resolvedOptions().timeZone;
    propose('time_zone', zones.split(' ').includes(own) ? [own] : zones.split(' '));
  }
  if (code) document.querySelector('[for=address-postal_code]')?.replaceChildren(code);
  propose('region', ['']);
}

for (const form of document.querySelectorAll('form')) {
  if (!form.hasAttribute('data-settings')) continue;
  form.addEventListener('input', () => (isUnsaved = true));
  form.addEventListener('submit', () => (isUnsaved = false));
  for (const table of form.querySelectorAll('div')) if (table.dataset.table) editRows(form, table);
}
addEventListener('beforeunload', (event) => {
  if (isUnsaved) event.preventDefault();
});

const country = document.getElementById('country');
if (country instanceof HTMLSelectElement) country.addEventListener('change', () => followCountry(country));

// Mails need the shop's address, which is most likely the one of this page.
const url = document.getElementById('url');
document.getElementById('smtp')?.addEventListener('input', () => {
  if (url instanceof HTMLInputElement) url.value ||= location.origin;
});
document.documentElement.dataset.ready = '';
