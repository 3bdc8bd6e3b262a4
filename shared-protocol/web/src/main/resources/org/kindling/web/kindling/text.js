// Amounts and names as people write them.
import {check} from './errors.js';

/** @typedef {{symbol: string, decimals: number}} Unit */

const INVISIBLE = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/u;
const FIRST_STAND_IN = 0xe01ef;
/** Joiners and tags, which a stored name has as variation selectors. */
const REPLACED = [0x200c, 0x200d, 0x180e, ...Array.from({length: 80}, (_, i) => 0xe0030 + i)];
const FORMULA = /^(?!-\d+(\.\d+)?$)\s*[=+\-@]/;
const PLAIN = /^(?<whole>\d{0,16})(?:(?<point>[.,])(?<fraction>\d{0,16}))?$/;
/** Groups of three digits, whose separator is not that of the decimals. */
const GROUPED = /^(?<whole>[1-9]\d{0,2}([., ])\d{3}(?:\2\d{3}){0,4})(?:(?!\2)[.,](?<fraction>\d{0,16}))?$/;
/**
 * The currencies of each sign, as in `Unit` of Java. What `Intl` knows of signs differs between browsers.
 * @type {Record<string, string[]>}
 */
const SIGNS = {
  '€': ['EUR'],
  '£': ['GBP'],
  $: ['USD', 'CAD', 'AUD', 'NZD', 'MXN', 'ARS', 'CLP', 'COP', 'SGD', 'HKD'],
  '¥': ['JPY', 'CNY'],
  '₹': ['INR'],
  R$: ['BRL'],
  kr: ['DKK', 'ISK', 'NOK', 'SEK'],
  zł: ['PLN']
};

/** @type {(unit: Unit, units: number) => string} */
export function amountNumber({symbol, decimals}, units) {
  if (units < 0) return `-${amountNumber({symbol, decimals}, -units)}`;
  const digits = String(units).padStart(decimals + 1, '0');
  return decimals ? `${digits.slice(0, -decimals)}.${digits.slice(-decimals)}` : digits;
}

/** @type {(unit: Unit, units: number) => string} */
export const amountText = (unit, units) => `${amountNumber(unit, units)} ${unit.symbol}`.trim();

/**
 * Removes the symbol of the unit, or the sign of that currency.
 * @type {(symbol: string, text: string) => string}
 */
function withoutUnit(symbol, text) {
  const names = [symbol, symbol.toLowerCase(), ...Object.keys(SIGNS).filter(sign => SIGNS[sign].includes(symbol))];
  const [after, before] = [names.find(name => text.endsWith(name)), names.find(name => text.startsWith(name))];
  return (after ? text.slice(0, -after.length) : text.slice(before?.length)).trim();
}

/** Unicode has the digits of each script in a row, from 0 to 9. @param {string} digit */
function digitValue(digit) {
  const code = digit.codePointAt(0) ?? 0;
  let first = code;
  while (/\p{Nd}/u.test(String.fromCodePoint(first - 1))) first--;
  return String((code - first) % 10);
}

/**
 * Reads `25.50`, `,5`, `25.-`, `€25`, `1.234,50`, `1 234.50` and the digits of any script. Refuses `1,000`.
 * @type {(unit: Unit, text: string) => number}
 */
export function parseAmount({symbol, decimals}, text) {
  const number = withoutUnit(symbol, text.replace(/[\u200e\u200f\u061c]/g, '').trim())
    .replace(/\p{Nd}/gu, digitValue)
    .replace(/[\u066b\uff0e]/g, '.')
    .replace(/\uff0c/g, ',')
    .replace(/[\p{Zs}'\u2019\u066c]/gu, ' ')
    .replace(/([.,])[-\u2013\u2014]{1,2}$/, '$1');
  const {whole = '', point, fraction = ''} = (PLAIN.exec(number) ?? GROUPED.exec(number))?.groups ?? {};
  const example = decimals ? '1250.5' : '1250';
  check(whole || fraction, 'bad-amount', `Write the amount as in ${example}.`);
  check(
    !point || fraction.length !== 3 || (point === '.' && decimals >= 3),
    'bad-amount',
    `${number} is ambiguous. Write it without a separator of thousands, as in ${example}.`
  );
  check(fraction.length <= decimals, 'bad-amount', `Amounts have ${decimals ? `at most ${decimals}` : 'no'} decimals.`);
  const units = Number(whole.replace(/\D/g, '') + fraction.padEnd(decimals, '0'));
  check(Number.isSafeInteger(units), 'bad-amount', 'This amount is too large.');
  return units;
}

/** @type {(text: string, change: (code: number) => number) => string} */
const mapped = (text, change) => String.fromCodePoint(...Array.from(text, each => change(each.codePointAt(0) ?? 0)));

/** @param {string} name */
export function storedName(name) {
  const stored = mapped(name.trim().normalize(), code =>
    REPLACED.includes(code) ? FIRST_STAND_IN - REPLACED.indexOf(code) : code
  );
  check(!INVISIBLE.test(stored), 'bad-name', 'A name has no line breaks or invisible characters.');
  check(new TextEncoder().encode(stored).length <= 64, 'bad-name', 'This name is too long.');
  return stored;
}

/** @param {string} stored */
export const shownName = stored => mapped(stored, code => REPLACED[FIRST_STAND_IN - code] ?? code);

/** @type {(a: string, b: string) => boolean} */
export function isSameName(a, b) {
  const [one, other] = [a, b].map(name =>
    name
      .replace(/\u200c|\u200d|\ufe0f/g, '')
      .normalize()
      .trim()
      .toLowerCase()
  );
  return one === other;
}

/**
 * Replaces characters that could hide or reorder the text around them.
 * @param {string} text
 */
export const printable = text =>
  mapped(text, code => (INVISIBLE.test(String.fromCodePoint(code)) && !REPLACED.includes(code) ? 0xfffd : code));

/** @param {string} text */
export function checkedReference(text) {
  const reference = text.trim().normalize();
  check(
    [...reference].length <= 140 && printable(reference) === reference,
    'bad-reference',
    'A reference is one line of at most 140 characters.'
  );
  return reference;
}

/**
 * A cell that a spreadsheet would run as a formula gets an apostrophe; a negative amount is none.
 * @param {string[][]} rows
 */
export const csv = rows =>
  rows
    .map(
      row => row.map(cell => `"${(FORMULA.test(cell) ? `'${cell}` : cell).replaceAll('"', '""')}"`).join(',') + '\r\n'
    )
    .join('');
