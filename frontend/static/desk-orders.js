// @ts-check
// Counts the ticked orders or books of a list, and adds the button that prints a sheet. The pages work without this script.

/** @param {HTMLFormElement} form */
function followSelection(form) {
  const all = /** @type {HTMLInputElement} */ (form.querySelector('[name=all]'));
  const count = /** @type {HTMLOutputElement} */ (form.querySelector('output'));
  const boxes = [.../** @type {NodeListOf<HTMLInputElement>} */ (form.querySelectorAll('tbody [type=checkbox]'))];
  const buttons = [...form.querySelectorAll('button')];

  const update = () => {
    const ticked = boxes.filter((box) => box.checked).length;
    all.checked = ticked === boxes.length;
    all.indeterminate = ticked > 0 && !all.checked;
    count.textContent = `${ticked} ${count.dataset.selected}`;
    for (const button of buttons) button.disabled = ticked === 0;
  };

  form.addEventListener('change', ({ target }) => {
    if (target === all) for (const box of boxes) box.checked = all.checked;
    update();
  });
  // The event comes before the boxes are reset. Its button is then disabled, and can't keep the focus.
  form.addEventListener('reset', () => setTimeout(() => {
    update();
    all.focus();
  }));
  form.addEventListener('keydown', (event) => {
    if (event.key !== 'Enter') return;
    // A key that is held down must not press the button to which it has led.
    if (event.repeat) return event.preventDefault();
    if (!(event.target instanceof HTMLInputElement)) return;
    event.preventDefault();
    buttons.find((button) => !button.disabled)?.focus();
  });
  // A browser restores the ticks when staff come back from a sheet.
  addEventListener('pageshow', update);
  update();
}

const list = document.querySelector('form[data-ticks]');
if (list instanceof HTMLFormElement) followSelection(list);

const printButton = document.getElementById('print');
if (printButton) {
  printButton.hidden = false;
  printButton.addEventListener('click', () => print());
}
document.documentElement.dataset.ready = '';

export {};
