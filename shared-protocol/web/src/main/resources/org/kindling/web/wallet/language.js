// Texts, amounts and times in the language and the formats that the browser asks for.
import {amountNumber, parseAmount} from '../kindling/index.js';
import de from './texts/de.js';
import en from './texts/en.js';
import es from './texts/es.js';
import fr from './texts/fr.js';

/** @typedef {keyof typeof en} TextName */
/** @typedef {import('../kindling/text.js').Unit} Unit */

/** @type {Record<string, typeof en>} */
export const TEXTS = {en, de, fr, es};

/** A browser may name a locale of its system that is no language tag. */
const wanted = (globalThis.navigator?.languages ?? []).map(tag => /^[a-z]{2,3}(-[A-Z]{2}\b)?/.exec(tag)?.[0] ?? 'en');

export const language = wanted.map(tag => tag.split('-')[0]).find(code => code in TEXTS) ?? 'en';

/** Numbers and dates follow the first choice, also if there are no texts for it. */
const locale = `${wanted[0] ?? 'en'}-u-nu-latn`;
const numbers = new Intl.NumberFormat(locale);
const point = numbers.formatToParts(0.5).find(part => part.type === 'decimal')?.value ?? '.';
export const hasDecimalComma = point === ',';

/** @type {(name: TextName, values?: Record<string, string | number>) => string} */
export const t = (name, values = {}) => TEXTS[language][name].replace(/\{(\w+)}/g, (_, key) => String(values[key]));

/**
 * Groups only the whole part, which a double holds exactly.
 * @type {(unit: Unit, units: number) => string}
 */
export function shownAmount(unit, units) {
  if (units < 0) return `−${shownAmount(unit, -units)}`;
  const [whole, fraction] = amountNumber(unit, units).split('.');
  return `${numbers.format(Number(whole))}${fraction ? point + fraction : ''} ${unit.symbol}`.trim();
}

/** An amount for a field. @type {(unit: Unit, units: number) => string} */
export const typedAmount = (unit, units) => amountNumber(unit, units).replace('.', point);

/**
 * Three digits are decimals only behind the locale's own point, so a German `1.500` is never one and a half.
 * @type {(unit: Unit, text: string) => number}
 */
export const readAmount = (unit, text) =>
  parseAmount(unit, point === ',' ? text.replace(/[.,]/g, sign => (sign === '.' ? ',' : '.')) : text);

/** @param {number} bytes */
export function shownSize(bytes) {
  const [unit, value] = bytes < 1e6 ? ['kilobyte', Math.ceil(bytes / 1e3)] : ['megabyte', Math.ceil(bytes / 1e5) / 10];
  return value.toLocaleString(locale, {style: 'unit', unit}).replace(/\p{Cf}/gu, '').replace(' ', '\u00a0');
}

/** @param {number} millis */
export const when = millis =>
  new Date(millis).toLocaleString(locale, {dateStyle: 'medium', timeStyle: 'short'}).replace(/\p{Cf}/gu, '');

/** @type {(date: string, options?: Intl.DateTimeFormatOptions) => string} as in 2027-01-31 */
export const day = (date, options = {dateStyle: 'medium'}) =>
  new Date(date).toLocaleDateString(locale, {...options, timeZone: 'UTC'}).replace(/\p{Cf}/gu, '');
