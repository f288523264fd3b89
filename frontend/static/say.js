// @ts-check
// The texts for scripts, in the language of the page. They are part of the page and come from the same catalogue as its other
// texts (`text/src/areas/scripts.rs`).

const { lang } = document.documentElement;
const cases = new Intl.PluralRules(lang);

/** The forms of a text by plural category. @typedef {{[category: string]: string | undefined}} Counted */

/** The texts of a page with lists. @type {{[name: string]: string} & {titles: Counted, others: Counted}} */
export const say = JSON.parse(document.querySelector('#words')?.textContent || '{}');

/** Inserts a number into a text, in the plural form that goes with it. @param {Counted} text @param {number} number */
export const counted = (text, number) => (text[cases.select(number)] ?? text.other ?? '').replace('{n}', number.toLocaleString(lang));

/** Returns the name of a book whose title is not known. @param {string} item */
export const unnamed = (item) => say.book.replace('{n}', item);
