// Finds what a new payment, request or order would repeat.
import {entries} from '../kindling/addresses.js';
import {tagged} from '../kindling/bytes.js';
import {
  addressOf,
  decode,
  fromBase64,
  fromHex,
  hex,
  isOpen,
  listRequests,
  movements,
  payloads,
  requestId,
  schedules,
  termsOf,
  transactionOf
} from '../kindling/index.js';
import {paidUnder} from '../kindling/marks.js';
import {newSerial, oneForEach} from '../kindling/payloads.js';
import {asTold, numbersAt, storedPeriods} from '../kindling/requests.js';
import {within} from '../kindling/waiting.js';
import {t, when} from './language.js';
import {areSameDues} from './plans/dues.js';

/** @import {Fields} from '../kindling/schema.js' */
/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('../kindling/requests.js').ProvenRequest} ProvenRequest */
/** @typedef {{to: Uint8Array, amount: number, reference: string}} Order */
/**
 * @typedef {{terms: Fields<'Request'>, state: string, periods: number}} Earlier `periods`: how many are paid, or still
 *     can be
 */

/** For this long, an equal payment without a request or a reference counts as a repetition. */
const REPETITION_MILLIS = 86_400_000;
/** A payment needs no connection, so it waits only this long for a peer. */
const HELD_UP_MILLIS = 1_000;

/**
 * Whether an equal payment, perhaps of another device, waits behind the nonce that these would take. `own` is their id.
 * @type {(wallet: Pick<Wallet, 'client'>, account: Uint8Array, all: Fields<'Payment'>[], own?: string) =>
 *     Promise<boolean>}
 */
export const releasesTwin = ({client}, account, all, own = '') =>
  within(HELD_UP_MILLIS, async () => {
    /** @type {{heldUp?: {id: string, to: string, amount: number}[]}} */
    const {heldUp = []} = await client.peers.all[0].json(`/v1/accounts/${client.addressText(addressOf(account))}`);
    return all.some(({to, amount}) =>
      heldUp.some(each => each.id !== own && each.to === client.addressText(to) && each.amount === amount)
    );
  }).catch(() => false);

const IMPORTED = /^Bank transfer of (\d{4}-\d\d-\d\d)$/;
const DAY_MILLIS = 86_400_000;
/** How old an import may be, and how far two files may shift the date of one transfer. */
const [IMPORT_DAYS, SHIFT_DAYS] = [70, 6];
const IMPORTS_MILLIS = 3_000;

/**
 * The warning if a recent import has booked the amount of a deposit. The next import asks in any case.
 * @param {Pick<Wallet, 'client'>} wallet
 * @param {Pick<Fields<'Request'>, 'payer' | 'payee' | 'amount' | 'purpose'>} deposit
 * @returns {Promise<string>}
 */
export async function importedBefore({client}, {payer, payee, amount, purpose: {kind, category, reference}}) {
  const isCash = [category, reference].some(text => /^(cash|bargeld|efectivo|espèces)$/i.test(text));
  if (payloads.KINDS[kind] !== 'deposit' || isCash) return '';
  const own = IMPORTED.exec(reference)?.[1];
  return within(IMPORTS_MILLIS, async () => {
    // A deposit by hand may be for another member than the bank names.
    for (const account of own ? [payee] : [payee, addressOf(payer)]) {
      const path = `/v1/accounts/${client.addressText(account)}/history?kind=transaction&count=100`;
      for (const line of (await client.peers.all[0].json(path)).lines) {
        const date = IMPORTED.exec(line.reference ?? '')?.[1];
        if (!date || line.booking?.kind !== 'deposit' || Math.max(line.sent, line.received) !== amount) continue;
        const apart = own ? Date.parse(own) - Date.parse(date) : Date.now() - Date.parse(line.time);
        if (Math.abs(apart) <= (own ? SHIFT_DAYS : IMPORT_DAYS) * DAY_MILLIS) return t('importedBefore', {date});
      }
    }
    return '';
  }).catch(() => '');
}

/**
 * All requests of an account; without a connection, the stored ones.
 * @type {(wallet: Wallet, account: Uint8Array) => Promise<ProvenRequest[]>}
 */
export const requestsOf = ({client, stored}, account) =>
  listRequests(client, client.addressText(addressOf(account))).catch(() => stored.requests ?? []);

/** @type {(outbox: import('../kindling/outbox.js').Entry[]) => Fields<'Body'>[]} */
export const onTheirWay = outbox =>
  outbox.filter(isOpen).map(entry => ({...transactionOf(entry).body, sender: fromHex(entry.sender)}));

/**
 * Final requests, and those that the outbox is about to make.
 * @type {(requests: ProvenRequest[], outbox: import('../kindling/outbox.js').Entry[]) => Earlier[]}
 */
export function withUnsent(requests, outbox) {
  const unsent = onTheirWay(outbox).flatMap(body => {
    const {ask, answer} = body.cosign ?? body;
    if (!ask) return answer ? [answer.request] : [];
    const {shares, ...common} = ask;
    return shares.map(share => ({...common, ...share, payee: addressOf(body.cosign?.account ?? body.sender)}));
  });
  const all = new Map(unsent.map(terms => [requestId(terms), {terms, state: 'open', periods: terms.schedule.periods}]));
  requests.forEach(request => all.set(request.id, {...asTold(request), terms: termsOf(request)}));
  return [...all.values()];
}

/** @type {(a: Fields<'Request'>, b: Fields<'Request'>) => boolean} */
const haveSameParties = (a, b) => hex(a.payer) === hex(b.payer) && hex(a.payee) === hex(b.payee);

/** Whether two orders cover a common day. @type {(terms: Fields<'Request'>, earlier: Earlier) => boolean} */
function overlaps({schedule}, {terms: {schedule: other}, periods}) {
  const {dateOf} = schedules;
  if (!schedule.months || !other.months || !periods) return false;
  return dateOf(schedule, 0) < dateOf(other, periods) && dateOf(other, 0) < dateOf(schedule, schedule.periods);
}

/**
 * Another request or order for the same thing that is paid, or still can be.
 * @type {(wanted: Fields<'Request'>, earlier: Earlier[]) => Earlier | undefined}
 */
export const twinOf = (wanted, earlier) =>
  earlier.find(other => {
    const {terms, periods} = other;
    if (!periods || !haveSameParties(wanted, terms) || requestId(terms) === requestId(wanted)) return false;
    const isEqual = terms.amount === wanted.amount && terms.purpose.reference === wanted.purpose.reference;
    if (!wanted.schedule.months) return isEqual && !terms.schedule.months;
    return (isEqual || areSameDues(wanted, terms)) && overlaps(wanted, other);
  });

/**
 * The warning if this wallet has used the mark of a code. The ledger refuses what another device has paid.
 * @type {(wallet: Pick<Wallet, 'history' | 'stored'>, account: Uint8Array, mark: Uint8Array) => string}
 */
export function codeUse({history, stored}, account, mark) {
  const line = history.find(({body}) => paidUnder(decode('Body', fromBase64(body)), account, mark));
  if (line) return t('paidOn', {time: when(line.timeMillis)});
  return onTheirWay(stored.outbox).some(body => paidUnder(body, account, mark)) ? t('paidOnItsWay') : '';
}

/**
 * The warning if an account has made the same payment, or is making it.
 * @param {Pick<Wallet, 'history' | 'stored'>} wallet
 * @param {Uint8Array} account
 * @param {Order & {isRequested?: boolean, hasTwin?: boolean}} order `hasTwin`: by {@link releasesTwin}
 * @param {ProvenRequest[]} [requests] of the account; a signer's history has its votes, but not what became of them
 * @returns {{text: string, waiting?: ProvenRequest} | undefined}
 */
export function repetition({history, stored}, account, {to, amount, reference, isRequested, hasTwin}, requests = []) {
  /** @param {Partial<Fields<'Body'>>} body */
  const isSame = ({cosign, ...body}) =>
    movements(/** @type {Fields<'Body'>} */ ({sender: account, ...body, answer: body.answer ?? cosign?.answer})).some(
      each =>
        hex(each.from) === hex(addressOf(account)) &&
        each.purpose.reference === reference &&
        hex(each.foreign?.address ?? each.to) === hex(to) &&
        each.amount === amount
    );
  const known = new Map([...(stored.requests ?? []), ...requests].map(request => [request.id, request]));
  const equal = [...known.values()].filter(request => isSame(payloads.answer(termsOf(request), 'accept')));
  const waiting = equal.find(request => request.paid < request.periods);
  if (waiting) return {text: t('equalWaits'), waiting};
  if (hasTwin) return {text: t('paidOnItsWay')};
  const isNamed = Boolean(isRequested || reference);
  for (const {body: encoded, timeMillis} of history) {
    const body = decode('Body', fromBase64(encoded));
    if (!isSame(body) || !(isNamed || Date.now() - timeMillis < REPETITION_MILLIS)) continue;
    const vote = body.cosign?.answer;
    const paid = vote ? known.get(requestId(vote.request))?.paid : 1;
    if (paid !== 0) return {text: t(paid ? 'paidOn' : 'signedOn', {time: when(timeMillis)})};
  }
  if (onTheirWay(stored.outbox).some(isSame)) return {text: t('paidOnItsWay')};
  return isNamed && equal.some(request => request.paid) ? {text: t('paidBefore')} : undefined;
}

/** @param {number} number */
const eightBytes = number => fromHex(number.toString(16).padStart(16, '0'));

/**
 * A shared random serial would give each payer the ids of the others' requests. A counted one must stay.
 * @type {typeof oneForEach}
 */
export const apart = payload =>
  oneForEach(payload).map(({ask}, i, all) =>
    ask && all.length > 1 && ask.serial >= 2 ** 31
      ? {ask: {...ask, serial: newSerial(tagged('mask', [6], eightBytes(ask.serial), ask.shares[0].payer))}}
      : all[i]
  );

/**
 * What stands for each request with a counted serial: itself if it exists, or else one that members cannot guess.
 * @type {(client: Wallet['client'], all: Fields<'Request'>[]) => Promise<Fields<'Request'>[]>}
 */
export async function blinded(client, all) {
  const words = [0, 1].map(entries.blinding);
  const key = words.map((await numbersAt(client, words)).at);
  if (!key[0]) return all;
  const stored = await storedPeriods(client, all);
  return all.map(terms => {
    const pad = newSerial(tagged('mask', [5], ...key.map(eightBytes), fromHex(requestId({...terms, serial: 0}))));
    return stored.has(requestId(terms)) ? terms : {...terms, serial: Number(BigInt(terms.serial) ^ BigInt(pad))};
  });
}
