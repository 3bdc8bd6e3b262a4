// The view of members and their keys. All keys are in hex, and an account is named by its first one.
import {fromHex} from '../../kindling/bytes.js';
import {present} from '../../kindling/codec.js';

/**
 * @typedef {object} Account
 * @property {string} key
 * @property {(typeof ROLE_NAMES)[number]} role
 * @property {boolean} isPerson whether it is a present member, and neither the treasury nor a machine
 * @property {string[]} signers
 * @property {boolean} [ownsSigner] whether its only signer is a member only because it was an administrator
 * @property {number} needed
 * @property {number} recoveryMillis
 */
/** @typedef {{treasury: string, accounts: Account[], adminsNeeded: number}} Club with former members */

/** Each by its code in a decision. */
export const ROLE_NAMES = /** @type {const} */ (['none', 'member', 'validator', 'admin', 'validator-admin']);

/** @type {(club: Club, key: string) => Account | undefined} */
export const accountOf = (club, key) => club.accounts.find(account => account.key === key);

/** @param {Club} club */
export const treasuryIn = club => present(accountOf(club, club.treasury));

/**
 * The member for which a key without a role signs alone; otherwise the key itself.
 * @type {(club: Club, key: string) => string}
 */
export function holderOf(club, key) {
  if (accountOf(club, key)) return key;
  return club.accounts.find(each => each.key !== club.treasury && each.signers.join() === key)?.key ?? key;
}

/**
 * Gives the treasury these signers, and keeps the delay of its recovery.
 * @type {(club: Club, keys: string[], needed: number) => import('../../kindling/payloads.js').Payload}
 */
export const changeOfSigners = (club, keys, needed) => ({
  setKeys: {signers: {needed, keys: [...keys].sort().map(fromHex)}, recoveryMillis: treasuryIn(club).recoveryMillis}
});
