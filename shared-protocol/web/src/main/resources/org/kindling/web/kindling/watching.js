// Follows the final transactions of a network across the loss of peers.
import {KindlingError, check} from './errors.js';
import {watched} from './movements.js';
import {isRefusal} from './peers.js';
import {TRANSACTIONS_MAX} from './proofs.js';
import {pause, unlessAborted} from './waiting.js';

/**
 * @typedef {object} Unproven the own part of a transaction that private debts hide, by the word of a peer
 * @property {string} id
 * @property {string} cursor
 * @property {import('./movements.js').MovementSummary[]} movements
 */
/**
 * @typedef {object} Filter
 * @property {string[]} [addresses]
 * @property {string[]} [kinds] `payment`, `notarisation`, `inscription`, `stake`, `keys`, `administration`, `request`
 * @property {string} [after] the cursor of the last handled transaction, or a height; by default from now on
 * @property {AbortSignal} [signal] ends the iteration
 * @property {(part: Unproven) => unknown} [onUnproven] is awaited in its turn; without it, such a payment ends the
 *     iteration with `unprovable-payment`
 */
/**
 * @typedef {object} Prover
 * @property {() => Promise<void>} compare learns further peers
 * @property {(ids: string[]) => Promise<import('./proofs.js').ProvenTransaction[]>} allFinal fails if one is missing
 */
/** @typedef {import('./client.js').Client} Client */

/** @type {(a: string, b: string) => number} */
export function compareCursors(a, b) {
  const [[height, index = 1e9], [otherHeight, otherIndex = 1e9]] = [a, b].map(text => text.split('.').map(Number));
  return height - otherHeight || index - otherIndex;
}

/**
 * What one peer streams, in order.
 * @param {AsyncGenerator<any[]>} stream
 * @param {Prover} prover
 * @param {Filter} filter
 * @returns {AsyncGenerator<import('./proofs.js').ProvenTransaction | Unproven>}
 */
async function* read(stream, prover, {signal, onUnproven}) {
  for await (const group of stream) {
    const events = group.filter(event => event.transaction);
    while (events.length) {
      const batch = events.splice(0, TRANSACTIONS_MAX);
      const ids = batch.filter(event => !event.partial).map(event => String(event.transaction.id));
      const proven = ids.length ? await unlessAborted(prover.allFinal(ids), signal) : [];
      for (const {partial, kind, cursor, transaction, movements} of batch) {
        if (!partial) {
          yield* proven.splice(0, 1);
          continue;
        }
        check(/^\d{1,15}\.\d{1,4}$/.test(cursor) && Array.isArray(movements), 'forged', 'An event is malformed.');
        if (onUnproven) {
          yield {id: String(transaction.id), cursor: String(cursor), movements};
        } else if (kind === 'payment') {
          const message =
            `The payment at ${cursor} also pays others, and debts are private, so it cannot be proven. ` +
            'Watch with onUnproven, which gets the own part as the word of a peer.';
          throw new KindlingError('unprovable-payment', message, 422);
        }
      }
    }
  }
}

/** @param {Client} client @param {Prover} prover @param {Filter} filter */
async function* eachOnce(client, prover, filter) {
  const {addresses = [], kinds = [], after, signal} = filter;
  /** @type {string} */
  let cursor;
  try {
    cursor = after ?? String((await unlessAborted(client.prove([]), signal)).header.height);
  } catch (error) {
    if (signal?.aborted) return;
    throw error;
  }
  // An unproven cursor could skip what is proven, so the next stream repeats these parts.
  const reported = new Set();
  for (let failures = 1; !signal?.aborted; failures++) {
    const peer = client.peers.all[0];
    const query = new URLSearchParams({
      after: cursor,
      with: 'books,movements',
      ...(addresses.length && {address: addresses.join()}),
      ...(kinds.length && {kind: kinds.join()})
    });
    try {
      await unlessAborted(prover.compare(), signal);
      for await (const found of read(peer.events(`/v1/events/final?${query}`, signal), prover, filter)) {
        check(compareCursors(found.cursor, cursor) > 0, 'forged', 'The peer repeats a transaction.');
        if ('body' in found) [cursor, failures] = [found.cursor, 0];
        if (reported.has(found.id)) continue;
        if (!('body' in found)) reported.add(found.id);
        yield found;
        if (signal?.aborted) return;
      }
    } catch (error) {
      if (signal?.aborted) return;
      const isLasting = isRefusal(error) || !(error instanceof KindlingError);
      if (isLasting && failures >= client.peers.all.length) throw error;
      client.peers.leave(peer);
      await pause(Math.min(100 * failures, 3_000), signal);
    }
  }
}

/**
 * @param {Client} client
 * @param {Prover} prover
 * @param {Filter} filter
 * @returns {AsyncGenerator<import('./movements.js').FinalTransaction>}
 */
export async function* watchFinal(client, prover, filter) {
  for await (const found of eachOnce(client, prover, filter)) {
    if ('body' in found) yield watched(client, found, filter.addresses ?? []);
    else await filter.onUnproven?.(found);
  }
}
