// Amounts and names as people write them; the rules are those of the commands.
import {check} from './errors.js';

/** @typedef {{symbol: string, decimals: number}} Unit */

const INVISIBLE = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/u;
const FIRST_STAND_IN = 0xe01ef;
/** Joiners and tags, which a stored name has as variation selectors. */
const REPLACED = [0x200c, 0x200d, 0x180e, ...Array.from({length: 80}, (_, i) => 0xe0030 + i)];

/** @type {(unit: Unit, units: number) => string} */
export function amountNumber({decimals}, units) {
  const digits = String(units).padStart(decimals + 1, '0');
  return decimals ? `${digits.slice(0, -decimals)}.${digits.slice(-decimals)}` : digits;
}

/** @type {(unit: Unit, units: number) => string} */
export const amountText = (unit, units) => `${amountNumber(unit, units)} ${unit.symbol}`.trim();

/** @type {(unit: Unit, text: string) => number} */
export function parseAmount({symbol, decimals}, text) {
  const typed = text.trim();
  const number = typed.endsWith(symbol) ? typed.slice(0, typed.length - symbol.length).trim() : typed;
  const [, whole, separator, fraction = ''] = /^(\d{1,16})(?:([.,])(\d{1,16}))?$/.exec(number) ?? [];
  const example = decimals ? '1250.5' : '1250';
  check(whole, 'bad-amount', `Write the amount as in ${example}.`);
  check(
    fraction.length !== 3 || (separator === '.' && decimals >= 3),
    'bad-amount',
    `${number} is ambiguous. Write it without a separator of thousands, as in ${example}.`
  );
  check(fraction.length <= decimals, 'bad-amount', `Amounts have ${decimals ? `at most ${decimals}` : 'no'} decimals.`);
  const units = Number(whole + fraction.padEnd(decimals, '0'));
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
 * A cell that a spreadsheet would run as a formula gets an apostrophe.
 * @param {string[][]} rows
 */
export const csv = rows =>
  rows
    .map(
      row =>
        row.map(cell => `"${(/^\s*[=+\-@]/.test(cell) ? `'${cell}` : cell).replaceAll('"', '""')}"`).join(',') + '\r\n'
    )
    .join('');
