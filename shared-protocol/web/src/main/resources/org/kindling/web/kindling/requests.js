// Requests and standing orders. A peer names their terms; the entry at the hash of those proves them and their state.
import {addressOf, entries} from './addresses.js';
import {equal, fromHex, hex, tagged} from './bytes.js';
import {decode, encode} from './codec.js';
import {KINDS} from './payloads.js';
import {ACCOUNTS_MAX} from './proofs.js';
import {dueAt} from './schedules.js';
import {accountIn} from './state.js';

/** @import {Fields} from './schema.js' */
/** @typedef {import('./client.js').Client} Client */
/**
 * @typedef {object} ProvenRequest plain JSON
 * @property {string} id
 * @property {string} terms in hex; see {@link termsOf}
 * @property {(typeof STATES)[number] | 'overdue'} state `active`: an order to which the payer has consented
 * @property {number} paid how many periods are
 * @property {number} periods how many are to be paid at most; nothing is left to pay once both are equal
 * @property {number} arrears the units that are due and not paid; also before the payer has consented
 * @property {string[]} cosigned the keys of the payer's signers that have voted for it
 * @property {Told} [told] what no proof shows
 * @property {string} [prepaid] the proven state of dues that `asTold` shows as paid
 */
/**
 * @typedef {object} Told the word of a peer
 * @property {boolean} needsConsent it was agreed, but is not collected until the payer accepts it again
 * @property {number} paidByHand the units of bookings that count for these dues
 * @property {number} arrears without those, and without the periods after the payer's removal
 */

/** By their codes; `Progress` of Java has the encoding. */
const STATES = /** @type {const} */ (['unknown', 'open', 'active', 'paid', 'declined', 'withdrawn', 'stopped']);
const STAGES = 8;
const COUNTS = 2_048;
const REMOVALS = 256;
const SIGNERS_MAX = 16;
const PAGE_REQUESTS = 500;
const PAGES_MAX = 20;

/** @param {Fields<'Request'>} terms */
export const requestId = terms => hex(tagged('books', [0], encode('Request', terms)));

/** @type {(request: {terms: string}) => Fields<'Request'>} */
export const termsOf = request => decode('Request', fromHex(request.terms));

/** Whether it waits for an answer of the payer. @param {ProvenRequest} request */
export const isUnanswered = ({state}) => state === 'open' || state === 'overdue';

/** Whether the payer can accept or decline it. @param {ProvenRequest} request */
export const isPayable = request =>
  isUnanswered(request) || Boolean(request.told?.needsConsent && request.paid < request.periods);

/**
 * As people see it. A peer can only lower what is due.
 * @type {(request: ProvenRequest) => ProvenRequest}
 */
export function asTold(request) {
  if (!request.told) return request;
  const {amount, schedule} = termsOf(request);
  const paid = Math.min(schedule.periods, request.paid + Math.floor(request.told.paidByHand / amount));
  const [periods, arrears] = [Math.max(paid, request.periods), Math.min(request.arrears, request.told.arrears)];
  const runs = isUnanswered(request) || request.state === 'active';
  const state = paid > request.paid && paid === (runs ? periods : schedule.periods) ? 'paid' : request.state;
  return {...request, state, paid, periods, arrears, ...(runs && state === 'paid' && {prepaid: request.state})};
}

/** Only dues can be paid by hand. @type {(answer: any, terms: Fields<'Request'>, proven: number) => {told?: Told}} */
function toldIn(answer, {purpose, schedule}, proven) {
  /** @type {(value: any, otherwise: number) => number} */
  const units = (value, otherwise) => (Number.isSafeInteger(value) && value >= 0 ? value : otherwise);
  const needsConsent = answer.needsConsent === true;
  const paidByHand = KINDS[purpose.kind] === 'dues' ? units(answer.paidByHand, 0) : 0;
  const arrears = paidByHand || (schedule.months && isUnanswered(answer)) ? units(answer.arrears, proven) : proven;
  return needsConsent || paidByHand || arrears < proven ? {told: {needsConsent, paidByHand, arrears}} : {};
}

/**
 * The entries with the first removals of the payer and of the payee after the consent.
 * @type {(terms: Fields<'Request'>, stored: number) => Uint8Array[]}
 */
export function removalEntries({payer, payee}, stored) {
  const both = Math.floor(stored / STAGES / COUNTS / COUNTS);
  return [
    entries.removals(addressOf(payer), (both % REMOVALS) + 1),
    entries.removals(payee, Math.floor(both / REMOVALS) + 1)
  ];
}

/**
 * @param {Fields<'Schedule'>} schedule
 * @param {{stored: number, removedMillis: number}} numbers its entry, and the removal of a party after the consent
 * @param {number} millis
 * @returns {Pick<ProvenRequest, 'state' | 'paid' | 'periods'> & {late: number}}
 */
export function progressOf(schedule, {stored, removedMillis}, millis) {
  const stage = STATES[stored % STAGES];
  const [paid, periods] = [1, COUNTS].map(unit => Math.floor(stored / STAGES / unit) % COUNTS);
  const isRemoved = stage === 'active' && removedMillis > 0;
  const due = stage !== 'open' && !schedule.months ? 1 : dueAt(schedule, isRemoved ? removedMillis : millis);
  const late = Math.max(0, Math.min(periods, due) - paid);
  if (isRemoved) return {state: 'stopped', paid, periods: paid + late, late};
  return {state: stage === 'open' && late ? 'overdue' : stage, paid, periods, late};
}

/**
 * With the present time: the clock of a device may be behind that of the ledger.
 * @type {(client: Client, addresses: Uint8Array[]) => Promise<{at: (address: Uint8Array) => number, millis: number}>}
 */
export async function numbersAt(client, addresses) {
  const numbers = new Map();
  let millis = Date.now();
  for (let from = 0; from < addresses.length; from += ACCOUNTS_MAX) {
    const part = addresses.slice(from, from + ACCOUNTS_MAX);
    const proven = await client.prove([...new Map(part.map(address => [hex(address), address])).values()]);
    part.forEach(address => numbers.set(hex(address), accountIn(proven, address).nonce));
    millis = Math.max(millis, proven.timeMillis);
  }
  return {at: address => numbers.get(hex(address)) ?? 0, millis};
}

/**
 * Those of some requests that the state has, whether or not a peer lists them: their periods, by id.
 * @type {(client: Client, all: Fields<'Request'>[]) => Promise<Map<string, number>>}
 */
export async function storedPeriods(client, all) {
  /** @param {Fields<'Request'>} terms */
  const entryOf = terms => entries.request(addressOf(terms.payer), fromHex(requestId(terms)));
  const {at, millis} = await numbersAt(client, all.map(entryOf));
  const found = new Map();
  for (const terms of all) {
    const stored = at(entryOf(terms));
    if (stored) found.set(requestId(terms), progressOf(terms.schedule, {stored, removedMillis: 0}, millis).periods);
  }
  return found;
}

/**
 * The final requests in which an account is payer or payee, newest first. A peer can leave one out, but cannot invent
 * one or change its terms or its state.
 * @param {Client} client
 * @param {string} account its address
 * @param {{alive?: boolean, only?: (terms: Fields<'Request'>) => boolean}} [filter] `alive`: it can still be paid
 * @returns {Promise<ProvenRequest[]>}
 */
export async function listRequests(client, account, {alive = false, only = () => true} = {}) {
  const own = client.parseAddress(account);
  const query = new URLSearchParams({account, count: String(PAGE_REQUESTS), ...(alive && {alive: 'true'})});
  /** @type {Map<string, {cosigned?: string[]}>} */
  const listed = new Map();
  for (let pages = 0; pages < PAGES_MAX; pages++) {
    /** @type {{requests: {termsHex: string, cosigned?: string[]}[], next?: string}} */
    const page = await client.ask(peer => peer.json(`/v1/requests?${query}`));
    for (const answer of page.requests.slice(0, PAGE_REQUESTS)) listed.set(answer.termsHex.toLowerCase(), answer);
    if (!page.next) break;
    query.set('before', page.next);
  }
  const all = [...listed].flatMap(([text, answer]) => {
    const signers = [...new Set(answer.cosigned)].slice(0, SIGNERS_MAX);
    const terms = termsOf({terms: text});
    const [id, payer] = [requestId(terms), addressOf(terms.payer)];
    if (!(equal(payer, own) || equal(terms.payee, own)) || !only(terms)) return [];
    const votes = signers.map(key => entries.cosigned(payer, tagged('books', [253], fromHex(id), fromHex(key))));
    return [{id, text, answer, terms, signers, votes, entry: entries.request(payer, fromHex(id))}];
  });
  const {at: number, millis} = await numbersAt(
    client,
    all.flatMap(({entry, votes}) => [entry, ...votes])
  );
  /** @param {(typeof all)[0]} request */
  const removals = ({terms, entry}) =>
    STATES[number(entry) % STAGES] === 'active' ? removalEntries(terms, number(entry)) : [];
  const {at: removed} = await numbersAt(client, all.flatMap(removals));
  return all.flatMap(each => {
    const [removedMillis = 0] = removals(each)
      .map(removed)
      .filter(Boolean)
      .sort((a, b) => a - b);
    const numbers = {stored: number(each.entry), removedMillis};
    const {late, ...progress} = progressOf(each.terms.schedule, numbers, millis);
    if (!numbers.stored || (alive && progress.paid === progress.periods)) return [];
    const cosigned = each.signers.filter((_, i) => number(each.votes[i]));
    const arrears = late * each.terms.amount;
    const told = toldIn(each.answer, each.terms, arrears);
    return [{id: each.id, terms: each.text, ...progress, arrears, cosigned, ...told}];
  });
}
