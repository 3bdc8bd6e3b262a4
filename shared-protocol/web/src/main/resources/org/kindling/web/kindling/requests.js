// Requests and standing orders. A peer names their terms; the entry at the hash of those proves them and their state.
import {addressOf, entries} from './addresses.js';
import {equal, fromHex, hex, tagged} from './bytes.js';
import {ACCOUNTS_MAX} from './client.js';
import {decode, encode} from './codec.js';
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
 */

/** By their codes; `Progress` of Java has the encoding. */
const STATES = /** @type {const} */ (['unknown', 'open', 'active', 'paid', 'declined', 'withdrawn', 'stopped']);
const STAGES = 8;
const COUNTS = 2_048;
const SIGNERS_MAX = 16;
const PAGE_REQUESTS = 500;
const PAGES_MAX = 20;

/** @param {Fields<'Request'>} terms */
export const requestId = terms => hex(tagged('books', [0], encode('Request', terms)));

/** @type {(request: {terms: string}) => Fields<'Request'>} */
export const termsOf = request => decode('Request', fromHex(request.terms));

/** Whether it waits for an answer of the payer. @param {ProvenRequest} request */
export const isUnanswered = ({state}) => state === 'open' || state === 'overdue';

/** @param {number} stored */
const removalsIn = stored => Math.floor(stored / STAGES / COUNTS / COUNTS);

/**
 * @param {Fields<'Schedule'>} schedule
 * @param {{stored: number, removedMillis: number}} numbers its entry, and the removal of the payer after its consent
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

/** @type {(client: Client, addresses: Uint8Array[]) => Promise<(address: Uint8Array) => number>} */
async function numbersAt(client, addresses) {
  const numbers = new Map();
  for (let from = 0; from < addresses.length; from += ACCOUNTS_MAX) {
    const part = addresses.slice(from, from + ACCOUNTS_MAX);
    const proven = await client.prove([...new Map(part.map(address => [hex(address), address])).values()]);
    part.forEach(address => numbers.set(hex(address), accountIn(proven, address).nonce));
  }
  return address => numbers.get(hex(address)) ?? 0;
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
  /** @type {Map<string, string[]>} */
  const listed = new Map();
  for (let pages = 0; pages < PAGES_MAX; pages++) {
    /** @type {{requests: {termsHex: string, cosigned?: string[]}[], next?: string}} */
    const page = await client.ask(peer => peer.json(`/v1/requests?${query}`));
    for (const {termsHex, cosigned = []} of page.requests.slice(0, PAGE_REQUESTS)) {
      listed.set(termsHex.toLowerCase(), [...new Set(cosigned)].slice(0, SIGNERS_MAX));
    }
    if (!page.next) break;
    query.set('before', page.next);
  }
  const all = [...listed].flatMap(([text, signers]) => {
    const terms = termsOf({terms: text});
    const [id, payer] = [requestId(terms), addressOf(terms.payer)];
    if (!(equal(payer, own) || equal(terms.payee, own)) || !only(terms)) return [];
    const votes = signers.map(key => entries.cosigned(payer, tagged('books', [253], fromHex(id), fromHex(key))));
    return [{id, text, terms, payer, signers, votes, entry: entries.request(payer, fromHex(id))}];
  });
  const number = await numbersAt(
    client,
    all.flatMap(({entry, votes}) => [entry, ...votes])
  );
  /** @param {(typeof all)[0]} request */
  const removal = ({payer, entry}) => entries.removals(payer, removalsIn(number(entry)) + 1);
  const active = all.filter(each => STATES[number(each.entry) % STAGES] === 'active');
  const removed = await numbersAt(client, active.map(removal));
  return all.flatMap(each => {
    const numbers = {stored: number(each.entry), removedMillis: removed(removal(each))};
    const {late, ...progress} = progressOf(each.terms.schedule, numbers, Date.now());
    if (!numbers.stored || (alive && progress.paid === progress.periods)) return [];
    const cosigned = each.signers.filter((_, i) => number(each.votes[i]));
    return [{id: each.id, terms: each.text, ...progress, arrears: late * each.terms.amount, cosigned}];
  });
}
