// What has become of signed transactions, by proofs alone; see docs/decisions/0033.
import {addressOf} from './addresses.js';
import {equal} from './bytes.js';
import {KindlingError} from './errors.js';
import {TRANSACTIONS_MAX} from './proofs.js';
import {accountIn, isPast} from './state.js';
import {idOf} from './submissions.js';
import {unreachable} from './waiting.js';

/** @import {Client} from './client.js' */
/** @import {Signable} from './messages.js' */
/** @import {ProvenTransaction} from './proofs.js' */
/** @typedef {'made' | 'not-made' | 'unknown'} Outcome */
/**
 * @typedef {object} Finding
 * @property {Outcome} outcome always unknown without validators
 * @property {ProvenTransaction} [final] the transaction with its sender and nonce: itself, or a rival
 * @property {boolean} isUsed whether the account is past its nonce
 * @property {boolean} isLate whether the ledger is past its expiry
 * @property {import('./proofs.js').Account} account
 */

const CHECKED_RULES_ID = 73;
const HISTORY_PAGES_MAX = 32;
const PAGE_LINES_MAX = 8_192;
/** More nonces cost less of a public listener's allowance if they are looked up in the history. */
const SINGLE_LOOKUPS_MAX = 8;

/**
 * A copy of an error for one caller, with what that needs in order to go on.
 * @type {(error: any, more: Partial<KindlingError>) => KindlingError}
 */
export function withOutcome(error, more) {
  const own = error instanceof KindlingError ? new KindlingError(error.code, error.message) : Object(error);
  return Object.assign(own, error, more);
}

/** @type {(error: unknown, transaction: Signable, outcome?: 'not-made' | 'unknown') => KindlingError} */
export const failureOf = (error, transaction, outcome = 'unknown') =>
  withOutcome(error, {outcome, id: idOf(transaction), transaction});

/**
 * Whether a parent could count this payment beside a repetition, whatever its checked child proves; see decision 73.
 * @param {Signable['body']} body
 */
export const isIrrefutable = ({branch, transfer, booking, pledging}) =>
  branch === CHECKED_RULES_ID && Boolean(transfer ?? pledging?.act.send ?? (booking && !booking.once));

/** Ignores a failure of the peers, but not a mistake of a program. @type {(error: unknown) => undefined} */
export function unanswered(error) {
  if (!(error instanceof KindlingError)) throw error;
}

/** @param {unknown} value @returns {value is string} */
export const isId = value => typeof value === 'string' && /^[0-9a-f]{64}$/.test(value);

/**
 * The proven transactions of a sender, newest first. The history of a peer only says where to look.
 * @param {Client} client
 * @param {Uint8Array} sender
 * @returns {AsyncGenerator<ProvenTransaction>}
 */
export async function* sentBy(client, sender) {
  const address = client.addressText(addressOf(sender));
  const query = new URLSearchParams({kind: 'transaction', count: String(TRANSACTIONS_MAX)});
  for (let pages = 0; pages < HISTORY_PAGES_MAX; pages++) {
    /** @type {{lines: {id: string, from?: string}[], next?: string}} */
    const page = await client.ask(async peer => {
      const answer = await peer.json(`/v1/accounts/${address}/history?${query}`);
      if (!Array.isArray(answer.lines)) throw unreachable();
      return answer;
    });
    const own = page.lines.filter(line => isId(line?.id) && (line.from ?? address) === address);
    // A page ends with a whole block, so it can be longer than was asked for.
    for (const ids = own.slice(0, PAGE_LINES_MAX).map(line => line.id); ids.length;) {
      const proven = await client.transactions(ids.splice(0, TRANSACTIONS_MAX));
      yield* proven.filter(each => equal(each.body.sender, sender)).sort((a, b) => b.body.nonce - a.body.nonce);
    }
    if (!page.next) return;
    query.set('before', page.next);
  }
}

/** @typedef {(client: Client, sender: Uint8Array, nonces: number[]) => Promise<ProvenTransaction[]>} Search */

/** @type {Search} */
async function inHistory(client, sender, nonces) {
  const found = [];
  for await (const sent of sentBy(client, sender)) {
    found.push(sent);
    if (sent.body.nonce <= Math.min(...nonces)) break;
  }
  return found;
}

/** Finds nothing at a peer of an earlier release. @type {Search} */
async function byNonce(client, sender, nonces) {
  const path = `/v1/accounts/${client.addressText(addressOf(sender))}/nonces/`;
  const ids = [];
  for (const nonce of nonces) {
    const answer = await client.peers.all[0].json(path + nonce).catch(unanswered);
    if (!isId(answer?.id)) break;
    ids.push(answer.id);
  }
  return client.transactions(ids);
}

/**
 * A peer can leave a transaction out of a proof. So one is not made only if another is final with its nonce, or if a
 * final state past its expiry has the nonce unused.
 * @param {Client} client
 * @param {Signable[]} transactions of one sender, at most {@link TRANSACTIONS_MAX}
 * @returns {Promise<Finding[]>}
 */
export async function findOutcomes(client, transactions) {
  const {sender} = transactions[0].body;
  const proven = await client.prove([addressOf(sender)], transactions.map(idOf));
  const account = accountIn(proven, addressOf(sender));
  const found = [...proven.transactions];
  /** @param {number} nonce */
  const finalWith = nonce => found.find(({body}) => body.nonce === nonce && equal(body.sender, sender));
  const missing = () => transactions.map(({body}) => body.nonce).filter(at => at < account.nonce && !finalWith(at));
  for (const search of missing().length > SINGLE_LOOKUPS_MAX ? [inHistory, byNonce] : [byNonce, inHistory]) {
    if (proven.isFinal && missing().length) found.push(...(await search(client, sender, missing())));
  }
  return transactions.map(transaction => {
    const {nonce, expiry, network} = transaction.body;
    // A fork may have inherited its effect, and counts nonces anew.
    if (!equal(network, client.charter.network)) return {outcome: 'unknown', isUsed: false, isLate: false, account};
    const [final, isUsed] = [finalWith(nonce), nonce < account.nonce];
    const isLate = isPast(expiry, proven.header.height, proven.timeMillis);
    const isDecided = proven.isFinal && (final || (isLate && !isUsed));
    const otherwise = isIrrefutable(transaction.body) ? 'unknown' : 'not-made';
    const outcome = !isDecided ? 'unknown' : final?.id === idOf(transaction) ? 'made' : otherwise;
    return {outcome, final, isUsed, isLate, account};
  });
}
