// The payloads of a club's books, for `Client#send` and `Outbox#add`. They need version 3 of the rules.
import {addressOf} from './addresses.js';
import {equal, fromHex, hex, random, tagged} from './bytes.js';
import {check} from './errors.js';
import {once} from './schedules.js';
import {checkedReference, printable} from './text.js';

/** @import {Fields} from './schema.js' */
/** @typedef {Partial<Fields<'Body'>>} Payload */
/** @typedef {(typeof KINDS)[number]} Kind */
/** @typedef {Exclude<(typeof ACTIONS)[number], ''>} Action */
/** @typedef {Exclude<(typeof SETTINGS)[number], ''>} Setting */

// Each by its code.
export const KINDS = /** @type {const} */ ([
  'payment',
  'deposit',
  'withdrawal',
  'dues',
  'expense',
  'correction',
  'write-off'
]);
export const ACTIONS = /** @type {const} */ (['', 'accept', 'decline', 'withdraw', 'stop']);
export const SETTINGS = /** @type {const} */ ([
  '',
  'treasury',
  'credit-limit',
  'private-debts',
  'stall',
  'block-size',
  'reversal-period'
]);

const CATEGORY_CHARACTERS_MAX = 40;
const PARTIES_MAX = 256;
const SERIAL_BYTES = 8;

/** @type {(names: readonly string[], name: string) => number} */
function codeOf(names, name) {
  check(name && names.includes(name), 'out-of-range', `${name} is none of: ${names.filter(Boolean).join(', ')}.`);
  return names.indexOf(name);
}

/** @param {{amount: number}[]} parts */
function checkParts(parts) {
  check(parts.length >= 1 && parts.length <= PARTIES_MAX, 'bad-parties', `Name 1 to ${PARTIES_MAX} accounts.`);
  const arePositive = parts.every(({amount}) => Number.isSafeInteger(amount) && amount > 0);
  check(arePositive, 'bad-amount', 'An amount is a whole number above zero.');
}

/**
 * A random serial also keeps others from guessing the id of a request.
 * @param {Uint8Array} [source] the mark of a booking, from which every signer gets the same
 */
export const newSerial = (source = random(SERIAL_BYTES)) =>
  Number(BigInt.asUintN(53, BigInt('0x' + hex(source.slice(0, SERIAL_BYTES)))));

/**
 * What a booking or a request is for.
 * @param {{kind?: Kind, category?: string, reference?: string}} [words]
 * @returns {Fields<'Purpose'>}
 */
export function purpose({kind = 'payment', category = '', reference = ''} = {}) {
  const heading = category.trim().normalize();
  check(
    [...heading].length <= CATEGORY_CHARACTERS_MAX && printable(heading) === heading,
    'bad-category',
    `A category is one line of at most ${CATEGORY_CHARACTERS_MAX} characters.`
  );
  return {kind: codeOf(KINDS, kind), category: heading, reference: checkedReference(reference)};
}

/**
 * @param {Fields<'Payment'>[]} payments
 * @param {Fields<'Purpose'>} why
 * @param {Uint8Array} [mark] 32 bytes that an account can use only once
 * @returns {Payload}
 */
export function booking(payments, why, mark = undefined) {
  checkParts(payments);
  return {booking: {payments, purpose: why, once: mark}};
}

/**
 * Returns what a transaction has brought; the ledger accepts that once.
 * @type {(id: string, mistake: import('./books.js').Movement) => Payload}
 */
export const payingBack = (id, {from, amount, purpose: why}) => ({
  booking: {
    payments: [{to: from, amount}],
    purpose: {...why, kind: codeOf(KINDS, 'correction')},
    corrects: fromHex(id),
    once: tagged('books', [254], fromHex(id))
  }
});

/**
 * Opens a request to each payer; the sender is the payee.
 * @param {Fields<'Share'>[]} shares each with the first key of an account
 * @param {Fields<'Purpose'>} why
 * @param {Fields<'Schedule'>} [schedule]
 * @param {number} [serial] the same terms with the same serial can be asked only once
 * @returns {Payload}
 */
export function ask(shares, why, schedule = once(), serial = newSerial()) {
  checkParts(shares);
  check(
    new Set(shares.map(share => hex(share.payer))).size === shares.length,
    'bad-parties',
    'A payer is there twice.'
  );
  return {ask: {shares, purpose: why, schedule, serial}};
}

/**
 * Divides a bill to the last unit; the first payers get one unit more than the others. A share of zero is left out, and
 * so is that of the payee, which takes part if it is listed.
 * @type {(bill: number, among: Uint8Array[], payee: Uint8Array) => Fields<'Share'>[]}
 */
export function split(bill, among, payee) {
  const rest = bill % among.length;
  return among
    .map((payer, i) => ({payer, amount: (bill - rest) / among.length + Number(i < rest)}))
    .filter(({payer, amount}) => amount > 0 && !equal(addressOf(payer), payee));
}

/**
 * `accept` pays a single request, or consents to an order, which need not have been asked for.
 * @type {(request: Fields<'Request'>, action: Action) => Payload}
 */
export const answer = (request, action) => ({answer: {request, action: codeOf(ACTIONS, action)}});

/**
 * Validators collect by themselves. Only the key with the seed {@link collectorSeed} can send it.
 * @type {(order: Fields<'Request'>, first: number, periods: number) => Payload}
 */
export const collect = (order, first, periods) => ({collect: {order, first, periods}});

/** @param {string} id of an order */
export const collectorSeed = id => tagged('books', [255], fromHex(id));

/**
 * One administrator's vote, sent by its own key.
 * @param {Setting} setting
 * @param {number | undefined} value undefined for the default; 1 for the treasury
 * @param {Uint8Array} [member] the first key of the treasury, or of the member whose limit it is
 * @returns {Payload}
 */
export const configure = (setting, value, member = undefined) => ({
  configure: {
    // The period is encoded as the limit of a key of zeros, which every release can read.
    setting: codeOf(SETTINGS, setting === 'reversal-period' ? 'credit-limit' : setting),
    member: setting === 'reversal-period' ? new Uint8Array(32) : member,
    value: value === undefined ? 0 : value + 1
  }
});

/**
 * What one of several signers sends with its own key. A payment to one recipient becomes a vote for a new request.
 * @param {Uint8Array} account its first key
 * @param {Payload} act
 * @param {number} [ended] how many requests with the mark of the act were declined or withdrawn
 * @returns {Payload | undefined} nothing if all must sign one transaction for it
 */
export function cosign(account, act, ended = 0) {
  if (act.ask || act.answer) return {cosign: {account, ask: act.ask, answer: act.answer}};
  const payments = (act.booking ?? act.transfer)?.payments ?? [];
  if (payments.length !== 1) return undefined;
  const [{to: payee, amount}] = payments;
  const why = act.booking?.purpose ?? purpose({reference: act.transfer?.reference});
  const {corrects, once: mark} = act.booking ?? {};
  const serial = Math.abs(newSerial(mark) - ended);
  const terms = {payer: account, payee, amount, purpose: why, schedule: once(), serial};
  return cosign(account, answer({...terms, corrects, once: mark}, 'accept'));
}

/**
 * With private debts, a transaction with several parties can be shown to none of them. A mark holds for one
 * transaction, so such a booking stays whole.
 * @type {(payload: Payload) => Payload[]}
 */
export function oneForEach(payload) {
  const {ask: asked, booking: booked} = payload;
  if (asked) return asked.shares.map(share => ({ask: {...asked, shares: [share]}}));
  if (!booked || booked.once || booked.payments.length === 1) return [payload];
  return booked.payments.map(payment => ({booking: {...booked, payments: [payment]}}));
}
