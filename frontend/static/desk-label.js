// @ts-check
// Shows on the picture of a label what staff enter for a used copy.

const form = /** @type {HTMLFormElement} */ (document.getElementById('used-copy'));
/** @param {string} selector */
const find = (selector) => /** @type {HTMLInputElement} */ (form.querySelector(selector));

function update() {
  const number = find('#sku');
  find('#label-text').textContent = `${number.value} · ${find('[name=condition]:checked').dataset.name}`;
  find('#label-price').textContent = find('#price').value;
  // The bars are those of the proposed number.
  find('.price-label svg').style.visibility = number.value === number.defaultValue ? '' : 'hidden';
}

form.addEventListener('input', update);
update();

export {};
