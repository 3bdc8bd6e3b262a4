// Requests on which the treasury's signers vote in the payer's place, as in `Charge` of Java. They need version 4.
import {equal, fromHex, tagged} from './bytes.js';
import {encode} from './codec.js';
import {KINDS, answer, purpose} from './payloads.js';

/** @import {Fields} from './schema.js' */
/** @typedef {Pick<Fields<'Request'>, 'purpose' | 'corrects' | 'once'>} Ground what the terms of a charge say of it */

export const REVERSIBLE = [KINDS.indexOf('deposit'), KINDS.indexOf('expense')];

/** @type {(booking: Uint8Array, kind: number) => Uint8Array} */
const reversalMark = (booking, kind) => tagged('books', [240, kind], booking);
const closingMark = () => tagged('books', [241]);

/** @type {(terms: Ground) => 'reversal' | 'closing' | undefined} */
export function chargeOf({purpose: {kind}, corrects, once}) {
  if (!once) return undefined;
  if (KINDS[kind] === 'withdrawal' && equal(once, closingMark())) return 'closing';
  const isMarked = corrects && REVERSIBLE.some(booked => equal(once, reversalMark(corrects, booked)));
  return isMarked && KINDS[kind] === 'correction' ? 'reversal' : undefined;
}

/** Of the transaction with this id and purpose. @type {(id: string, booked: Fields<'Purpose'>) => Ground} */
export const reversal = (id, booked) => ({
  purpose: {...booked, kind: KINDS.indexOf('correction')},
  corrects: fromHex(id),
  once: reversalMark(fromHex(id), booked.kind)
});

/** @returns {Ground} */
export const closing = () => ({
  purpose: purpose({kind: 'withdrawal', reference: 'Closing of the account'}),
  once: closingMark()
});

/**
 * What each signer of the treasury sends with its own key.
 * @type {(treasury: Uint8Array, terms: Fields<'Request'>) => Partial<Fields<'Body'>>}
 */
export const vote = (treasury, terms) => ({cosign: {account: treasury, ...answer(terms, 'accept')}});

/**
 * For a kept account: a signer of the treasury names an invitation with it, and that then names the member's key.
 * @param {Uint8Array} network
 * @param {Uint8Array} account its first key
 * @param {Uint8Array} named
 * @param {import('./keys.js').Key} approver
 * @returns {Promise<Partial<Fields<'Body'>>>}
 */
export async function takeover(network, account, named, approver) {
  const content = {network, account, sequence: 0, signers: {needed: 1, keys: [named]}};
  const approval = await approver.approveAsync(tagged('account-keys', [1], encode('KeyRecoveryContent', content)));
  return {recoverKeys: {content, approvals: [approval]}};
}
