// @ts-check
// Runs on every page of the desk: shows the numbers in the menu, lets the key "/" go to the search box, and marks outdated results.

export {};

/** Shows the current numbers. If the shop does not answer, the last ones stay. */
async function showBadges() {
  const response = await fetch('/desk/badges', { redirect: 'error' }).catch(() => null);
  /** @type {Record<string, number | null> | null} */
  const counts = response?.ok ? await response.json().catch(() => null) : null;
  if (!counts) return;
  for (const badge of document.querySelectorAll('[data-badge]')) {
    if (!(badge instanceof HTMLElement) || !badge.firstElementChild) continue;
    const count = counts[badge.dataset.badge ?? ''] ?? 0;
    badge.firstElementChild.textContent = count > 999 ? '999+' : String(count);
    badge.hidden = count === 0;
  }
}

showBadges();
// The desk is often left open all day.
setInterval(() => document.hidden || showBadges(), 30_000);

document.addEventListener('keydown', (event) => {
  const isTyping = event.target instanceof Element && event.target.matches('input, textarea, select');
  if (event.key !== '/' || isTyping || event.ctrlKey || event.metaKey || event.altKey) return;
  event.preventDefault();
  document.getElementById('desk-search')?.focus();
});
// A sum that the server has computed is wrong once its form changes.
document.addEventListener('input', ({ target }) => {
  if (target instanceof HTMLInputElement) target.form?.querySelector('[data-outdated-by-input]')?.classList.add('outdated');
});
// A changed answer about an upload's rows applies only after the preview is updated, so the old preview can't be confirmed.
document.getElementById('reading')?.addEventListener('change', () => {
  for (const button of document.querySelectorAll('main button.primary')) button.setAttribute('disabled', '');
});

document.documentElement.dataset.ready = '';

// A preview answers a form. This makes the Back button open the empty form, and not the browser's warning.
if (document.getElementById('preview')) history.replaceState(null, '', location.href);
