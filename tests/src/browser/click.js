// The body of a function that clicks `element`, and tells whether the browser now leaves the page.
//
// It aims and clicks in one step. Mouse events from outside can miss: a page that has just opened may still scroll to its focused element.

/** Returns the element under the centre, or null if another element covers it. */
const aim = () => {
  const [box] = element.getClientRects();
  const hit = box ? document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2) : null;
  return element.contains(hit) ? hit : null;
};
if (!aim()) element.scrollIntoView({ block: 'center', inline: 'center', behavior: 'instant' });
const target = aim();
if (!target) return false;
if (target.closest(':disabled')) return null;

/** Returns whether the browser goes on with its usual action. */
const send = (type) => target.dispatchEvent(new PointerEvent(type, { bubbles: true, cancelable: true, detail: 1 }));

if (send('pointerdown')) {
  const control = target.closest('a[href], button, input, select, textarea, summary, [tabindex]');
  if (control) control.focus({ preventScroll: true, focusVisible: false });
  else document.activeElement?.blur();
}
send('pointerup');

// In a page without scripts, this listener is not called, and nothing can hold a form back.
let submission;
addEventListener('submit', (event) => (submission = event), { capture: true, once: true });
const button = target.closest('button, input');
const form = button?.type === 'submit' ? button.form : null;
const isComplete = form?.noValidate || button?.formNoValidate || form?.matches(':valid');
const link = target.closest('a[href]:not([download], [target])');
const leadsAway = link && (!link.hash || link.href.split('#')[0] !== location.href.split('#')[0]);

const leaves = send('click') && Boolean(form ? isComplete && !submission?.defaultPrevented : leadsAway);
return { leaves, page: performance.timeOrigin };
