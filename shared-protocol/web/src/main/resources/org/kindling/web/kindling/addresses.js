// Addresses, their Bech32m texts (BIP 350), and the addresses of the state's own entries.
import {tagged} from './bytes.js';
import {check} from './errors.js';

const ALPHABET = 'qpzry9x8gf2tvdw0s3jn54khce6mua7l';
const GENERATOR = [0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3];
const BECH32M = 0x2bc830a3;
const SIZE = 20;

/** @type {(key: Uint8Array) => Uint8Array} */
export const addressOf = key => tagged('address', key).slice(0, SIZE);

/** Where the state keeps what is not a balance: the kinds of Java's EntryKind that clients read. See state.js. */
export const entries = {
  idleMillis: () => tagged('rules', [17]).slice(0, SIZE),
  /** @param {Uint8Array} key */
  role: key => tagged('membership', [18], key).slice(0, SIZE),
  /** @param {Uint8Array} invitation */
  uses: invitation => tagged('membership', [19], invitation).slice(0, SIZE),
  /** @param {Uint8Array} key */
  renamed: key => tagged('membership', [27], key).slice(0, SIZE),
  /** @param {Uint8Array} address */
  keyChanges: address => tagged('account-keys', [16], address, [0]).slice(0, SIZE),
  /** @param {Uint8Array} address */
  recoveryMillis: address => tagged('account-keys', [17], address, [0]).slice(0, SIZE),
  /** @param {Uint8Array} address */
  recoveryDue: address => tagged('account-keys', [19], address, [0]).slice(0, SIZE),
  /** @type {(address: Uint8Array, word: number) => Uint8Array} */
  signers: (address, word) => tagged('account-keys', [18], address, [word]).slice(0, SIZE),
  /** @type {(address: Uint8Array, word: number) => Uint8Array} */
  nextSigners: (address, word) => tagged('account-keys', [20], address, [word]).slice(0, SIZE),
  /** @param {Uint8Array} key */
  noticeDue: key => tagged('membership', [24], key).slice(0, SIZE),
  /** @type {(address: Uint8Array, word: number) => Uint8Array} */
  holder: (address, word) => tagged('membership', [28], address, [word]).slice(0, SIZE),
  /** @param {Uint8Array} key */
  promoted: key => tagged('membership', [40], key).slice(0, SIZE),
  clock: () => tagged('rules', [22]).slice(0, SIZE),
  paused: () => tagged('rules', [24]).slice(0, SIZE),
  /** @param {Uint8Array} entry */
  pausedBefore: entry => tagged('rules', [26], entry, [0]).slice(0, SIZE),
  supply: () => tagged('rules', [28]).slice(0, SIZE),
  /** @param {number} word */
  treasury: word => tagged('books', [16, word]).slice(0, SIZE),
  /** @param {Uint8Array} address */
  debt: address => tagged('books', [17], address, [0]).slice(0, SIZE),
  debts: () => tagged('books', [18]).slice(0, SIZE),
  /** @param {Uint8Array} key */
  limit: key => tagged('books', [19], key).slice(0, SIZE),
  defaultLimit: () => tagged('books', [20]).slice(0, SIZE),
  privateDebts: () => tagged('books', [22]).slice(0, SIZE),
  /** @param {number} word */
  blinding: word => tagged('books', [67, word]).slice(0, SIZE),
  /** @type {(address: Uint8Array, mark: Uint8Array) => Uint8Array} */
  request: (address, mark) => tagged('books', [23], address, mark).slice(0, SIZE),
  /** @type {(address: Uint8Array, mark: Uint8Array) => Uint8Array} */
  booked: (address, mark) => tagged('books', [24], address, mark).slice(0, SIZE),
  /** @type {(address: Uint8Array, word: number) => Uint8Array} */
  removals: (address, word) => tagged('books', [25], address, [word]).slice(0, SIZE),
  /** @type {(address: Uint8Array, mark: Uint8Array) => Uint8Array} */
  cosigned: (address, mark) => tagged('books', [27], address, mark).slice(0, SIZE),
  /** @type {(address: Uint8Array, word: number) => Uint8Array} */
  listing: (address, word) => tagged('membership', [30], address, [word]).slice(0, SIZE),
  pledges: () => tagged('pledge', [16]).slice(0, SIZE),
  child: () => tagged('pledge', [17]).slice(0, SIZE),
  /** @param {Uint8Array} address of a pledge, as in the following ones */
  tab: address => tagged('pledge', [18], address, [0]).slice(0, SIZE),
  /** @param {Uint8Array} address */
  pledgeDue: address => tagged('pledge', [19], address, [0]).slice(0, SIZE),
  /** @param {Uint8Array} address */
  partner: address => tagged('pledge', [20], address, [0]).slice(0, SIZE),
  /** @type {(address: Uint8Array, word: number) => Uint8Array} */
  partnerTotals: (address, word) => tagged('pledge', [22], address, [word]).slice(0, SIZE),
  /** @type {(address: Uint8Array, mark: Uint8Array) => Uint8Array} */
  partnerName: (address, mark) => tagged('pledge', [31], address, mark).slice(0, SIZE)
};

/** @type {(prefix: string, words: number[]) => number} */
function checksum(prefix, words) {
  const codes = Array.from(prefix, character => character.charCodeAt(0));
  return [...codes.map(code => code >> 5), 0, ...codes.map(code => code & 31), ...words].reduce(
    (sum, word) =>
      GENERATOR.reduce(
        (next, term, bit) => ((sum >>> (25 + bit)) & 1 ? next ^ term : next),
        ((sum & 0x1ffffff) << 5) ^ word
      ),
    1
  );
}

/**
 * Splits the bits of numbers anew; none may be left over.
 * @type {(values: Iterable<number>, from: number, to: number) => number[]}
 */
export function regroup(values, from, to) {
  const bits = Array.from(values, value => value.toString(2).padStart(from, '0')).join('');
  return Array.from({length: bits.length / to}, (_, i) => parseInt(bits.slice(i * to, (i + 1) * to), 2));
}

/** @type {(prefix: string, address: Uint8Array) => string} */
export function addressText(prefix, address) {
  const words = regroup(address, 8, 5);
  const sum = checksum(prefix, [...words, 0, 0, 0, 0, 0, 0]) ^ BECH32M;
  return `${prefix}1${[...words, ...regroup([sum], 30, 5)].map(word => ALPHABET[word]).join('')}`;
}

/** @type {(prefix: string, text: string) => Uint8Array} */
export function parseAddress(prefix, text) {
  const lower = text.toLowerCase();
  check(lower.startsWith(`${prefix}1`), 'bad-address', `Addresses of this network begin with ${prefix}1.`);
  const words = Array.from(lower.slice(prefix.length + 1), character => ALPHABET.indexOf(character));
  check(
    words.length === 38 &&
      !words.includes(-1) &&
      checksum(prefix, words) === BECH32M &&
      [lower, text.toUpperCase()].includes(text),
    'bad-address',
    'This address is mistyped or incomplete.'
  );
  return Uint8Array.from(regroup(words.slice(0, 32), 5, 8));
}
