// What the numbers of a proven state mean. The tests compare all this with the vectors of the protocol.
import {entries} from './addresses.js';
import {bigEndian, concat, hex} from './bytes.js';
import {check} from './errors.js';

/** @typedef {import('./proofs.js').Proven} Proven */

/** The features of the rules that clients ask for, each with the first version that has it. */
export const FIRST_VERSIONS = {
  'expiry-by-time': 2,
  references: 2,
  'key-changes': 2,
  renaming: 2,
  books: 3,
  'bank-transfers': 4,
  reversals: 4,
  'kept-accounts': 4,
  pauses: 3,
  'present-keys': 4,
  'guarded-treasury': 4,
  mandates: 4,
  'checked-children': 4,
  pledges: 3
};

/** @typedef {keyof typeof FIRST_VERSIONS} Feature */

const ROLE_CODES = 4;
const STAGE_CODES = 8;
const MARK_DIGITS = 12;
const TIME_MIN = 1e12;
const WORD_BYTES = 6;

/** @type {(version: number, feature: Feature) => boolean} */
export const hasFeature = (version, feature) => version >= FIRST_VERSIONS[feature];

/**
 * The end of the validity of a transaction or an invitation, which is encoded as one number.
 * @type {(encoded: number) => {kind: 'height' | 'time', last: number}}
 */
export const expiryOf = encoded => ({kind: encoded < TIME_MIN ? 'height' : 'time', last: encoded});

/** @type {(encoded: number, height: number, timeMillis: number) => boolean} */
export function isPast(encoded, height, timeMillis) {
  const {kind, last} = expiryOf(encoded);
  return (kind === 'time' ? timeMillis : height) > last;
}

/** @type {(proven: Proven, address: Uint8Array) => import('./proofs.js').Account} */
export function accountIn(proven, address) {
  const account = proven.accounts.get(hex(address));
  check(account, 'incomplete', 'The proof lacks what was asked for.');
  return account;
}

/**
 * The entries of a value with so many bytes: its length, and then its words.
 * @type {(at: (word: number) => Uint8Array, size: number) => Uint8Array[]}
 */
export const wordsOf = (at, size) => Array.from({length: 1 + Math.ceil(size / WORD_BYTES)}, (_, word) => at(word));

/**
 * Reads entries by their meaning. The proof must have been asked for their addresses, see `entries`.
 * @param {Proven} proven
 */
export function stateOf(proven) {
  /** @param {Uint8Array} entry */
  const number = entry => accountIn(proven, entry).nonce;
  /** Undefined for the default. @param {Uint8Array} entry */
  const setting = entry => (number(entry) ? number(entry) - 1 : undefined);
  return {
    idleMillis: () => number(entries.idleMillis()),
    /** A key that is validator and administrator counts as an administrator. @param {Uint8Array} key */
    member(key) {
      const stored = number(entries.role(key));
      return {role: stored % ROLE_CODES, sequence: Math.floor(stored / ROLE_CODES), isKnown: stored > 0};
    },
    /** @param {Uint8Array} invitation */
    uses: invitation => number(entries.uses(invitation)),
    /** Whether no transaction after this one has changed the name. @type {(key: Uint8Array, id?: string) => boolean} */
    isLatestName: (key, id = '') => [0, parseInt(id.slice(0, MARK_DIGITS), 16)].includes(number(entries.renamed(key))),
    /** @param {Uint8Array} address */
    keyChanges: address => number(entries.keyChanges(address)),
    /** @param {Uint8Array} address */
    recoveryMillis: address => number(entries.recoveryMillis(address)),
    /** @param {Uint8Array} address */
    recoveryDue: address => number(entries.recoveryDue(address)),
    /** 1 for a former administrator that may be a member's later key. @param {Uint8Array} key */
    promoted: key => number(entries.promoted(key)),
    clock: () => number(entries.clock()),
    /** The time in an entry plus the pauses since it was set; 0 if it has none. @param {Uint8Array} entry */
    prolonged: entry => number(entry) && number(entry) + number(entries.paused()) - number(entries.pausedBefore(entry)),
    supply: () => number(entries.supply()),
    /** @param {Uint8Array} address */
    debt: address => number(entries.debt(address)),
    debts: () => number(entries.debts()),
    /** @param {Uint8Array} key */
    limit: key => setting(entries.limit(key)),
    defaultLimit: () => setting(entries.defaultLimit()),
    privateDebts: () => setting(entries.privateDebts()),
    /** How many tabs and partnerships were ever opened. */
    pledges: () => number(entries.pledges()),
    /** 1 in a child ledger, and 2 once that has ended. */
    child: () => number(entries.child()),
    /** The code of the stage of a tab or a partnership, and its running total. @param {Uint8Array} entry */
    status: entry => ({stage: number(entry) % STAGE_CODES, total: Math.floor(number(entry) / STAGE_CODES)}),
    /** @param {(word: number) => Uint8Array} at */
    bytes(at) {
      const size = number(at(0));
      const words = wordsOf(at, size).slice(1);
      return concat(words.map((entry, i) => bigEndian(number(entry), Math.min(WORD_BYTES, size - i * WORD_BYTES))));
    }
  };
}
