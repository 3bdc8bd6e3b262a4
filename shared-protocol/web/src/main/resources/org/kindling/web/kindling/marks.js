// Payment ids, and what the ledger knows of their marks.
import {addressOf} from './addresses.js';
import {movements} from './books.js';
import {equal, fromBase64, hex, tagged, utf8} from './bytes.js';
import {decode, encode} from './codec.js';
import {KindlingError, check} from './errors.js';
import {purpose} from './payloads.js';
import {isRefusal} from './peers.js';
import {isEarlierRelease} from './submissions.js';
import {unreachable} from './waiting.js';

/** @import {Client} from './client.js' */
/** @import {Fields} from './schema.js' */
/** @typedef {Fields<'Booking'> & {once: Uint8Array}} Marked */
/** @typedef {{state: string, transaction?: import('./messages.js').Signable}} Use the word of a peer */

export const MARKS_MAX = 48;

/** @param {string} id */
export function markOf(id) {
  const isValid = typeof id === 'string' && /^[!-~]{1,128}$/.test(id);
  check(isValid, 'bad-id', 'A payment id has 1 to 128 printable ASCII characters, and no blanks.');
  return tagged('books', [252], utf8(id));
}

/** @type {(id: string, payload: import('./payloads.js').Payload) => Marked} */
export function marked(id, {booking, transfer}) {
  const once = markOf(id);
  const terms = booking ?? (transfer && {payments: transfer.payments, purpose: purpose(transfer)});
  check(terms && equal(booking?.once ?? once, once), 'bad-id', 'Only a payment without a mark can have an id.');
  return {...decode('Booking', encode('Booking', terms)), once};
}

/**
 * What a transaction pays under a mark of an account, also by a request of several signers.
 * @type {(body: Fields<'Body'>, sender: Uint8Array, mark: Uint8Array) => Marked | undefined}
 */
export function paidUnder(body, sender, mark) {
  const {once, purpose: why, corrects} = body.booking ?? body.collect?.order ?? body.answer?.request ?? {};
  const paid = movements(body).filter(({from}) => equal(from, addressOf(sender)));
  if (!once || !why || !equal(once, mark) || !paid.length) return undefined;
  return {payments: paid.map(({to, amount}) => ({to, amount})), purpose: why, corrects, once};
}

/** @type {(answer: any, marks: string[]) => {uses: Use[], missingNonce?: number}} */
export function readMarks(answer, marks) {
  const uses = marks.map(mark => {
    const found = Array.isArray(answer.marks) && answer.marks.find((/** @type {any} */ each) => each?.mark === mark);
    if (typeof found?.state !== 'string') throw unreachable();
    const {state, transaction} = found;
    if (typeof transaction !== 'string') return {state};
    return {state, transaction: decode('Transaction', fromBase64(transaction))};
  });
  return {uses, missingNonce: Number.isSafeInteger(answer.missingNonce) ? answer.missingNonce : undefined};
}

/** @param {Client} client @param {Uint8Array} sender @param {Uint8Array[]} marks at most {@link MARKS_MAX} */
export const lookUpMarks = (client, sender, marks) =>
  client.ask(async peer => {
    const path = `/v1/marks?account=${client.addressText(addressOf(sender))}&marks=${marks.map(hex).join()}`;
    try {
      return readMarks(await peer.json(path), marks.map(hex));
    } catch (error) {
      if (!isRefusal(error) || ['private-debts', 'not-a-member'].includes(Object(error).code)) throw error;
      if (!(await isEarlierRelease(client, peer))) throw unreachable();
      throw new KindlingError('no-payment-ids', 'The peers are too old for payment ids. Update one of them.', 404);
    }
  });

/**
 * Which transactions their account cancels, by the word of a peer.
 * @type {(client: Client, sender: Uint8Array, ids: string[]) => Promise<unknown[]>}
 */
export const lookUpCancelled = (client, sender, ids) =>
  client.ask(async peer => {
    const answer = await peer.json(`/v1/marks?account=${client.addressText(addressOf(sender))}&sent=${ids.join()}`);
    if (!Array.isArray(answer.marks)) throw unreachable();
    return Array.isArray(answer.cancelled) ? answer.cancelled : [];
  });
