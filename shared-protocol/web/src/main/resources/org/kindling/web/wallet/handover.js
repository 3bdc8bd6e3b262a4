// The code with which a wallet moves, and the rules by which its copies make a payment once; see docs/decisions/0037.
import {base64Url, concat, equal, tagged, utf8} from '../kindling/bytes.js';
import {VALID_MILLIS} from '../kindling/drafts.js';
import {fromBase64, isOpen, transactionOf} from '../kindling/index.js';
import {candidates} from '../kindling/mail.js';
import {t} from './language.js';
import {Refusal, demand} from './refusals.js';

/** @typedef {import('../kindling/outbox.js').Entry} Entry */
/**
 * @typedef {object} Handover
 * @property {string} words
 * @property {string} link of the network, with the invitation until the join is final
 * @property {string} [account]
 * @property {Entry[]} outbox
 * @property {number} timeMillis when the code was made
 */

const PREFIX = 'kindling-wallet:';
const CHECKSUM_BYTES = 4;
/** An old code could send a payment that its owner has long made in cash. */
const CODE_MILLIS = 86_400_000;

/** Whether an entry may still take effect. @param {Entry} entry */
export const isLive = entry => entry.state !== 'expired' && !entry.isVoid;

/** Undefined until it is signed or copied. @param {Entry} entry */
const nonceOf = entry => (entry.id ? transactionOf(entry).body.nonce : entry.sharedNonce);

/**
 * Gives each entry that may still take effect one nonce for good, so that it can be copied.
 * @param {Entry[]} outbox
 * @param {(sender: string) => number} finalNonce the last proven one; if it is out of date, the entry is not made
 * @returns {Entry[]}
 */
export function pinned(outbox, finalNonce) {
  const taken = outbox.filter(isOpen).map(entry => `${entry.sender} ${nonceOf(entry)}`);
  /** @param {Entry} entry */
  const withNonce = entry => {
    if (entry.id || entry.sharedExpiry) return entry;
    const sharedExpiry = Date.now() + VALID_MILLIS;
    if (entry.sharedNonce !== undefined) return {...entry, sharedExpiry};
    let nonce = finalNonce(entry.sender);
    while (taken.includes(`${entry.sender} ${nonce}`)) nonce++;
    taken.push(`${entry.sender} ${nonce}`);
    return {...entry, sharedNonce: nonce, sharedExpiry};
  };
  return keptPinned(outbox.map(entry => (isLive(entry) ? {...withNonce(entry), isCopied: true} : entry)));
}

/**
 * Denies the outbox a second nonce for a copied entry, because each copy could choose another one.
 * @param {Entry[]} outbox
 */
export const keptPinned = outbox => outbox.map(entry => (entry.isCopied ? {...entry, isSignedHere: false} : entry));

/**
 * Whether a copied entry waits because an earlier one was not made, and no other payment has taken its nonce.
 * @type {(outbox: Entry[], entry: Entry, finalNonce: number) => boolean}
 */
export function isBehindGap(outbox, entry, finalNonce) {
  if (!entry.isCopied) return false;
  const own = nonceOf(entry) ?? 0;
  const taken = outbox.filter(other => other.sender === entry.sender && isOpen(other)).map(nonceOf);
  for (let nonce = finalNonce; nonce < own; nonce++) {
    if (!taken.includes(nonce)) return true;
  }
  return false;
}

/** @param {Uint8Array} content */
const withChecksum = content => concat([content, tagged('wallet-handover', content).slice(0, CHECKSUM_BYTES)]);

/** No URL, because a browser would keep that in its history. @param {Handover} handover */
export const codeOf = handover => PREFIX + base64Url(withChecksum(utf8(JSON.stringify(handover))));

/** Whether a text has the form of a code, whole or not. @param {string} text */
export const isCode = text => text.includes(PREFIX);

/** @type {(value: string) => Handover | undefined} */
function unlessDamaged(value) {
  try {
    const bytes = fromBase64(value);
    const content = bytes.slice(0, -CHECKSUM_BYTES);
    const found = equal(withChecksum(content), bytes) && JSON.parse(new TextDecoder().decode(content));
    const isWhole =
      [found.words, found.link].every(text => typeof text === 'string') &&
      /^([0-9a-f]{64})?$/.test(found.account ?? '') &&
      found.outbox.every(
        (/** @type {Entry} */ entry) =>
          entry.isCopied && transactionOf(entry).body && (entry.id || Number.isInteger(entry.sharedNonce))
      );
    return isWhole ? found : undefined;
  } catch {
    return undefined;
  }
}

/** @param {string} text with a code of {@link codeOf} */
export function parseCode(text) {
  for (const {value} of candidates(text, new RegExp(PREFIX, 'g'))) {
    const handover = unlessDamaged(value);
    if (!handover) continue;
    demand(Date.now() < handover.timeMillis + CODE_MILLIS, t('codeOld'));
    return handover;
  }
  throw new Refusal(t('codeDamaged'));
}
