// @ts-check
// Updates the desk's picture or the progress of an operation with the server's own drawings. Without this script the page has a
// link that reloads it.

import { follow } from './live.js';

/** The longest time that a click takes. */
const CLICK_MS = 900;

const picture = document.getElementById('picture');
const status = document.getElementById('live');
const events = picture?.dataset.events;
if (picture && status && events) {
  // Changes the text only if it differs, so that screen readers announce it once.
  const announce = (text = '') => {
    if (status.textContent !== text) status.textContent = text;
  };
  const texts = status.dataset;
  // A click is lost if its button is replaced between pressing and releasing it.
  let pressedMs = -Infinity;
  for (const press of ['pointerdown', 'keydown']) picture.addEventListener(press, () => (pressedMs = performance.now()));
  /** @param {Element} control */
  const identify = (control) => control.id || ['href', 'name', 'value'].map((name) => control.getAttribute(name)).join();
  const stop = follow(events, ['picture', 'over'], ({ type, data }) => {
    if (type === 'picture' && picture.hasAttribute('data-every-second') && performance.now() - pressedMs < CLICK_MS) return;
    const at = document.activeElement;
    const focused = at && picture.contains(at) ? identify(at) : null;
    picture.innerHTML = data;
    // Keeps the focus on the same link or button of the picture.
    const control = [...picture.querySelectorAll('a, button')].find((one) => identify(one) === focused);
    if (control instanceof HTMLElement) control.focus({ preventScroll: true });
    if (type === 'picture') return announce(texts.live);
    // This was the last event; do not reconnect.
    stop();
    document.querySelectorAll('[data-until-over]').forEach((element) => element.remove());
    // The page itself shows the result; this tells screen readers to look at it.
    status.classList.add('hidden');
    announce(texts.over);
  }, async (refused) => {
    // An operator who is no longer signed in is redirected to the sign-in page.
    const page = refused ? await fetch(location.href, { method: 'HEAD' }).catch(() => null) : null;
    if (!page?.redirected) return announce(texts.noConnection);
    if (status.firstElementChild) return;
    const link = Object.assign(document.createElement('a'), { href: '/desk/sign-in', textContent: texts.signIn });
    status.replaceChildren(`${texts.signedOut} `, link);
  });
}
// Continues an operation with several steps. Without this script, the operator presses a button.
const goesOn = document.querySelector('form[data-goes-on]');
if (goesOn instanceof HTMLFormElement) goesOn.requestSubmit();
document.documentElement.dataset.ready = '';
