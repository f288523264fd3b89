// @ts-check
// Goes on with long work that takes several requests, such as an import from the till, so that staff need not press "Continue".

// Most of these pages are responses to forms. Reloading one, or going back to it, would otherwise show the browser's error page.
history.replaceState(null, '', /** @type {HTMLElement} */ (document.querySelector('script[data-address]')).dataset.address);

const status = /** @type {HTMLElement | null} */ (document.querySelector('[data-working]'));
status?.closest('form')?.addEventListener('submit', () => (status.textContent = status.dataset.working ?? ''));

const button = /** @type {HTMLButtonElement | null} */ (document.querySelector('[data-continues]'));
if (button) {
  button.form?.requestSubmit();
  button.disabled = true;
}

export {};
