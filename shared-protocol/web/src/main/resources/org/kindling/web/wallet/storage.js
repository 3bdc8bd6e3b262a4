// What the browser keeps: one record for each network. Screens read a copy; every change reads the record anew.
import {transact} from './database.js';

/**
 * @typedef {object} Status the last that was proven
 * @property {number} units the balance less the debt
 * @property {number} [limit] what the account may owe
 * @property {number} [nonce]
 * @property {number} timeMillis
 * @property {number} role of the wallet's own key
 * @property {boolean} hasSigners whether the account has ever changed its keys
 * @property {number} recoveryDue 0 without a recovery
 * @property {boolean} [isRecovering] whether that can still be stopped
 * @property {number} [noticeDue] from when on other administrators can remove this one, at the earliest
 * @property {number} version of the rules
 * @property {number} [pledges] how many tabs and partnerships the ledger has ever had
 * @property {boolean} [isChild] whether the ledger is one
 */

/**
 * @typedef {object} Stored
 * @property {string} words or the seed, if the key is derived from the wallet of a parent
 * @property {string} seed
 * @property {boolean} isBackedUp whether the user has confirmed the words
 * @property {import('../kindling/client.js').Saved} client
 * @property {string} [invitation] the link, until the join is final
 * @property {boolean} [takesOver] whether that is for `account`, which the treasury still keeps
 * @property {string} [account] the first key of another account for which this wallet signs
 * @property {string[]} [shared] the first keys of all such accounts that were opened here
 * @property {Record<string, number>} [needed] how many sign for each of those, and for its own account
 * @property {Status} [proven]
 * @property {import('./books.js').KeptBooks} [books] from version 3 of the rules on
 * @property {import('../kindling/requests.js').ProvenRequest[]} [requests] what its accounts may still have to pay
 * @property {import('./takeover.js').Kept[]} [kept] the accounts that the treasury keeps, if the key signs for that
 * @property {boolean} [hasTabs] whether the account has been the payer of one; cheques have a database of their own
 * @property {import('../kindling/partners.js').Partner[]} [partners]
 * @property {Record<string, import('../kindling/partners.js').ChildAccount[]>} [owned] by a child's id and the owner
 * @property {Record<string, string>} [arrivals] the state of each payment to a partner, by the word of a peer
 * @property {boolean} [hasStopped] whether the ledger is a child that has ended or lost its validators
 * @property {boolean} [needsLink] whether the trusted validators no longer lead to the present ones
 * @property {import('./handover.js').Entry[]} outbox
 * @property {import('./uploads.js').Upload[]} [uploads] files that no peer has whole yet
 * @property {{id: string, cursor: string, timeMillis: number, body: string}[]} history proven, newest first
 * @property {import('../kindling/members.js').Member[]} members proven; also former ones
 * @property {string[]} invitations links that this administrator has made
 * @property {string[]} [adopted] the tickets that were taken over from an earlier page, or that were in a code
 */

const CURRENT = 'kindling-wallet-in-use';
/** A write to this key tells the other tabs to read again. */
const CHANGED = 'kindling-wallet-changed';

/** @type {Map<string, Stored>} */
let copy = new Map();
/** Keeps the transactions of this tab in order, so that the copy never goes back. @type {Promise<unknown>} */
let last = Promise.resolve();

/** @param {{key: string, change: (stored: Stored | undefined) => Stored | undefined}} [write] */
function inTurn(write) {
  const done = last.then(async () => {
    copy = await transact(write);
  });
  last = done.catch(() => undefined);
  return done;
}

/** Brings the copy up to date. */
export const load = () => inTurn();

/** @type {(fingerprint: string) => Stored | undefined} */
export const read = fingerprint => copy.get(fingerprint);

/** @type {(fingerprint: string, change: (stored: Stored | undefined) => Stored | undefined) => Promise<void>} */
export async function update(fingerprint, change) {
  await inTurn({key: fingerprint, change});
  try {
    localStorage.setItem(CHANGED, String(Math.random()));
  } catch {
    // The change is stored, so it must not be reported as failed. The other tabs see it at their next refresh.
  }
}

/** @param {() => void} listener called after another tab has changed a wallet */
export const onChange = listener => addEventListener('storage', ({key}) => key === CHANGED && load().then(listener));

/** The fingerprints of all wallets, that of the last used one first. */
export function networks() {
  const current = localStorage.getItem(CURRENT);
  return [...copy.keys()].sort((a, b) => Number(b === current) - Number(a === current));
}

/** @param {string} fingerprint */
export const use = fingerprint => localStorage.setItem(CURRENT, fingerprint);

/** @param {string} fingerprint */
export const forget = fingerprint => update(fingerprint, () => undefined);
