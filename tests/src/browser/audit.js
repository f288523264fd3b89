// The body of a function that runs axe-core on the open page, and returns its violations as texts.
// `given[0]` has the ids of the rules, or is null for all of them.

// Contrast takes most of axe's time, and a list has the same kind of text in each row. So the rule looks at the first and the last
// element of each kind: those with the same tags, classes, colours and type all the way up.
const kinds = new Map();
const samples = new Map();
for (const element of document.querySelectorAll('body, body *')) {
  element.removeAttribute('data-contrast-sample');
  const { color, backgroundColor, opacity, fontSize, fontWeight } = getComputedStyle(element);
  const look = [element.tagName, element.getAttribute('class'), color, backgroundColor, opacity, fontSize, fontWeight];
  const kind = `${kinds.get(element.parentElement)}>${look}`;
  kinds.set(element, kind);
  const hasText = [...element.childNodes].some((node) => node instanceof Text && /[\p{L}\p{N}]/u.test(node.data));
  if ((hasText || element.matches('input, select, textarea')) && element.checkVisibility()) {
    samples.set(kind, [samples.get(kind)?.[0] ?? element, element]);
  }
}
for (const element of [...samples.values()].flat()) element.setAttribute('data-contrast-sample', '');
axe.configure({ rules: [{ id: 'color-contrast', selector: '[data-contrast-sample]' }] });

// Selectors for the report, and style sheets for rules that are off, would take time too.
const options = { resultTypes: ['violations'], reporter: 'no-passes', selectors: false, preload: false };
const { violations } = await axe.run(document, given[0] ? { ...options, runOnly: given[0] } : options);
return violations.map(({ id, help, nodes }) => `${id}: ${help} at ${nodes.map((node) => node.html).join(' | ')}`);
