// The body of a function that runs axe-core on the open page. Returns its violations as texts, and the new looks that it has checked.
// `given[0]` has the ids of the rules, or is null for all of them. `given[1]` has the looks that were checked on earlier pages.

// Contrast takes most of axe's time, and most texts of a shop look alike. So the rule checks only the first and the last text of each
// new look. A look is the colour and type of a text, with the backgrounds below it and the ancestors that may lie over something else.
const [rules, knownLooks] = [given[0], new Set(given[1])];
const backdrops = new Map();
const samples = new Map();
for (const element of document.querySelectorAll('html, body, body *')) {
  element.removeAttribute('data-contrast-sample');
  const { color, backgroundColor, backgroundImage, opacity, position, fontSize, fontWeight } = getComputedStyle(element);
  const isFloating = !['static', 'relative'].includes(position);
  const layer = [backgroundColor, backgroundImage !== 'none', opacity, isFloating && element.getAttribute('class')].join();
  const isInvisibleLayer = layer === 'rgba(0, 0, 0, 0),false,1,false';
  const backdrop = `${backdrops.get(element.parentElement) ?? ''}${isInvisibleLayer ? '' : `${layer}>`}`;
  backdrops.set(element, backdrop);
  const look = `${backdrop}${[color, fontSize, fontWeight]}`;
  const hasText = [...element.childNodes].some((node) => node instanceof Text && /[\p{L}\p{N}]/u.test(node.data));
  // axe ignores disabled controls and hidden texts, so they can't stand for their look.
  const isIgnored = () => element.closest(':disabled, [aria-disabled=true]') || !element.checkVisibility({ visibilityProperty: true });
  if ((hasText || element.matches('input, select, textarea')) && !knownLooks.has(look) && !isIgnored()) {
    samples.set(look, [samples.get(look)?.[0] ?? element, element]);
  }
}
for (const element of [...samples.values()].flat()) element.setAttribute('data-contrast-sample', '');
axe.configure({ rules: [{ id: 'color-contrast', selector: '[data-contrast-sample]' }] });

// Selectors for the report, and style sheets for rules that are off, would take time too.
const options = { resultTypes: ['violations'], reporter: 'no-passes', selectors: false, preload: false };
const { violations } = await axe.run(document, rules ? { ...options, runOnly: rules } : options);
const texts = violations.map(({ id, help, nodes }) => `${id}: ${help} at ${nodes.map((node) => node.html).join(' | ')}`);
return [texts, [...samples.keys()]];
