// What the browser keeps: one record for each network. Every change reads it anew, because other tabs may write too.

/**
 * @typedef {object} Status the last that was proven
 * @property {number} units the balance
 * @property {number} timeMillis
 * @property {number} role of the wallet's own key
 * @property {boolean} hasSigners whether the account has ever changed its keys
 * @property {number} recoveryDue 0 without a recovery
 * @property {number} version of the rules
 */

/**
 * @typedef {object} Stored
 * @property {string} words
 * @property {string} seed
 * @property {boolean} isBackedUp whether the user has confirmed the words
 * @property {import('../kindling/client.js').Saved} client
 * @property {string} [invitation] the link, until the join is final
 * @property {string} [account] the first key of another account for which this wallet signs
 * @property {Status} [proven]
 * @property {boolean} [needsLink] whether the trusted validators no longer lead to the present ones
 * @property {import('../kindling/outbox.js').Entry[]} outbox
 * @property {{id: string, cursor: string, timeMillis: number, body: string}[]} history proven, newest first
 * @property {import('../kindling/members.js').Member[]} members proven
 * @property {string[]} invitations links that this administrator has made
 */

const PREFIX = 'kindling-wallet:';
const CURRENT = 'kindling-wallet-in-use';

/** @type {(fingerprint: string) => Stored | undefined} */
export const read = fingerprint => JSON.parse(localStorage.getItem(PREFIX + fingerprint) ?? 'null') ?? undefined;

/** @type {(fingerprint: string, change: Partial<Stored>) => void} */
export const write = (fingerprint, change) =>
  localStorage.setItem(PREFIX + fingerprint, JSON.stringify({...read(fingerprint), ...change}));

/** The fingerprints of all wallets, that of the last used one first. */
export function networks() {
  const all = Object.keys(localStorage).flatMap(key => (key.startsWith(PREFIX) ? [key.slice(PREFIX.length)] : []));
  return all.sort((a, b) => Number(b === localStorage.getItem(CURRENT)) - Number(a === localStorage.getItem(CURRENT)));
}

/** @param {string} fingerprint */
export const use = fingerprint => localStorage.setItem(CURRENT, fingerprint);

/** @param {string} fingerprint */
export const forget = fingerprint => localStorage.removeItem(PREFIX + fingerprint);
