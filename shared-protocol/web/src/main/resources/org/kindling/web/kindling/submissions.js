// The one way in which signed transactions reach a peer. No answer proves that one was not made; see outcomes.js.
import {addressOf} from './addresses.js';
import {base64, hex} from './bytes.js';
import {encode} from './codec.js';
import {KindlingError} from './errors.js';
import {transactionId} from './messages.js';
import {errorOf, isRefusal} from './peers.js';
import {hasFeature} from './state.js';
import {unreachable} from './waiting.js';

/** @import {Client} from './client.js' */
/** @import {Signable} from './messages.js' */
/** @import {Peer} from './peers.js' */
/**
 * @typedef {{reading: 'accepted', error?: undefined} |
 *     {reading: 'refused' | 'unknown' | 'no-room' | 'out-of-turn', error: KindlingError}} Verdict the word of a peer
 */

const NEXT = '/v1/txs/next';
const NO_ROOM = [
  '422 too-many-pending',
  '422 nonce-too-far',
  '422 mempool-full',
  '503 too-fast',
  '503 too-many-unsettled'
];
const OUT_OF_TURN = ['409 not-next', '422 nonce-used', '422 nonce-gap', '422 conflicting-transaction'];
/** Where peers differ, the later of these counts. */
const READINGS = ['refused', 'unknown', 'out-of-turn', 'no-room', 'accepted'];
/** A peer may be updated while a client runs. */
const RELEASE_MILLIS = 60_000;

/** @type {WeakMap<Peer, {isLacking: boolean, untilMillis: number}>} */
const releases = new WeakMap();

/** @param {Signable} transaction */
export const idOf = transaction => hex(transactionId(transaction.body));

/** @param {Verdict} verdict */
export const mustWait = ({reading}) => reading === 'no-room' || reading === 'out-of-turn';

/** @type {(element: any, id: string) => Verdict} */
function verdictOf(element, id) {
  if (element?.id === id && typeof element.level === 'string') return {reading: 'accepted'};
  const {status, fault, title, detail} = element ?? {};
  if (!Number.isInteger(status) || [fault, title, detail].some(text => typeof text !== 'string')) throw unreachable();
  const error = errorOf({reason: fault, ...element}, status);
  if (NO_ROOM.includes(`${status} ${fault}`)) return {reading: 'no-room', error};
  if (OUT_OF_TURN.includes(`${status} ${fault}`)) return {reading: 'out-of-turn', error};
  return {reading: status === 422 || status === 403 ? 'refused' : 'unknown', error};
}

/**
 * Only the elements of an array are verdicts: a status may be that of a gateway, which has passed the request on.
 * @type {(peer: Peer, path: string, transactions: Signable[]) => Promise<Verdict[]>}
 */
async function post(peer, path, transactions) {
  const items = transactions.map(each => ({transaction: base64(encode('Transaction', each))}));
  const answer = await peer.json(path, items);
  if (!Array.isArray(answer) || answer.length !== items.length) throw unreachable();
  return transactions.map((each, i) => verdictOf(answer[i], idOf(each)));
}

/**
 * Whether a peer says that it is of a release before payment ids.
 * @type {(client: Client, peer: Peer) => Promise<boolean>}
 */
export async function isEarlierRelease(client, peer) {
  const {addressPrefix, epoch} = await peer.json('/v1/network');
  if (addressPrefix !== client.charter.rules.addressPrefix) throw unreachable();
  return epoch === undefined;
}

/**
 * Whether a peer is known to have only the route that replaces.
 * @type {(client: Client, peer: Peer) => Promise<boolean>}
 */
export async function lacksNext(client, peer) {
  if (hasFeature(await client.version(), 'books')) return false;
  const known = releases.get(peer);
  if (known && Date.now() < known.untilMillis) return known.isLacking;
  let isLacking = await isEarlierRelease(client, peer);
  if (isLacking) {
    const {status, code} = await peer.json(NEXT, []).catch(error => error);
    isLacking = status === 405 && code === 'method';
    if (!isLacking && status !== 400) throw unreachable();
  }
  releases.set(peer, {isLacking, untilMillis: Date.now() + RELEASE_MILLIS});
  return isLacking;
}

/**
 * @type {(client: Client, peer: Peer, sender: Uint8Array) =>
 *     Promise<{nextNonce: number, keys?: {needed: number, signers: string[]}}>}
 */
export async function accountAt(client, peer, sender) {
  const account = await peer.json(`/v1/accounts/${client.addressText(addressOf(sender))}`);
  if (!Number.isSafeInteger(account.nextNonce) || account.nextNonce < 0) throw unreachable();
  return account;
}

/**
 * Does the work of the missing route, as far as a client can: a transaction goes only to a free nonce.
 * @type {(client: Client, peer: Peer, transactions: Signable[]) => Promise<Verdict[]>}
 */
async function postIfNext(client, peer, transactions) {
  /** @param {Signable} transaction */
  const isInTurn = async transaction => {
    const {sender, nonce} = transaction.body;
    if ((await accountAt(client, peer, sender)).nextNonce === nonce) return true;
    const known = await peer.json(`/v1/txs/${idOf(transaction)}`).catch(() => ({}));
    return known.id === idOf(transaction) && known.status !== 'dropped' && !known.obstacle;
  };
  /** @type {Verdict[]} */
  const verdicts = [];
  for (const transaction of transactions) {
    if (verdicts.some(verdict => verdict.error) || !(await isInTurn(transaction))) break;
    verdicts.push(...(await post(peer, '/v1/txs', [transaction])));
  }
  const error = new KindlingError('not-next', 'Another transaction has this nonce, or an earlier one is missing.', 409);
  return transactions.map((_, i) => verdicts[i] ?? {reading: 'out-of-turn', error});
}

/**
 * Offers transactions of one sender to one peer after the other, until they are accepted or must wait. Fails if no peer
 * gives verdicts.
 * @param {Client} client
 * @param {Signable[]} transactions in the order of their nonces
 * @param {object} [options]
 * @param {boolean} [options.mayReplace] only if the caller has chosen the nonce
 * @param {boolean} [options.isOverdue] also passes a peer that says to wait. If that were done at once, a peer that has
 *     not heard of the rival yet would acknowledge a second transaction with its nonce
 * @param {Set<Signable>} [options.doubtful] gains those that a peer may have taken without saying so
 * @param {() => boolean} [options.isWanted] once false, no further peer is asked, and there may be no verdicts
 */
export async function offer(client, transactions, {mayReplace = false, isOverdue = false, doubtful, isWanted} = {}) {
  /** @type {Verdict[]} */
  const verdicts = [];
  /** @type {(peer: Peer, some: Signable[]) => Promise<Verdict[]>} */
  const offerAt = async (peer, some) => {
    if (mayReplace) return post(peer, '/v1/txs', some);
    return (await lacksNext(client, peer)) ? postIfNext(client, peer, some) : post(peer, NEXT, some);
  };
  try {
    await client.ask(async peer => {
      if (isWanted && !isWanted()) return;
      const left = [...transactions.keys()].filter(i => verdicts[i]?.reading !== 'accepted');
      const some = left.map(i => transactions[i]);
      const heard = await offerAt(peer, some).catch(error => {
        for (const each of some) doubtful?.add(each);
        throw verdicts.length || (isRefusal(error) && error.code !== 'not-a-member') ? unreachable() : error;
      });
      left.forEach((at, i) => {
        if (heard[i].reading === 'unknown') doubtful?.add(some[i]);
        if (READINGS.indexOf(heard[i].reading) > READINGS.indexOf(verdicts[at]?.reading)) verdicts[at] = heard[i];
      });
      const first = heard.find(verdict => verdict.error);
      // With the status of a refusal, each further peer is asked once.
      if (first?.error && (isOverdue || !mustWait(first))) throw new KindlingError(first.error.code, '', 422);
    });
  } catch (error) {
    if (!verdicts.length) throw error;
  }
  return verdicts;
}
