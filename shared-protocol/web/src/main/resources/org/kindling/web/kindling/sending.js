// The calls of `Client#send`, in their order.
import {base64, hex} from './bytes.js';
import {encode} from './codec.js';
import {KindlingError, check} from './errors.js';
import {missingSignatures, signedAsync, transactionId} from './messages.js';
import {isRefusal} from './peers.js';
import {pause, unreachable} from './waiting.js';

/** @import {Fields} from './schema.js' */
/** @typedef {(sender: Uint8Array) => Promise<(payload: Call['payload']) => Fields<'Body'>>} Drafter */
/** @typedef {{key: import('./keys.js').Key, account?: Uint8Array, timeoutMillis: number, drafter: Drafter}} Options */

/** Payments to one address in a request; with the longest references they fit into its body. */
const SHARED_MAX = 64;
const ROOM_MILLIS = 500;
const NO_ROOM = ['too-many-pending', 'nonce-too-far', 'mempool-full'];

/** @typedef {{payload: Partial<Fields<'Body'>>, resolve: (id: string) => void, reject: (error: any) => void}} Call */

/** @type {WeakMap<object, Sender>} */
const senders = new WeakMap();

/** @type {(client: import('./client.js').Client, options: Options, payload: Call['payload']) => Promise<string>} */
export function sendInTurn(client, options, payload) {
  const sender = senders.get(client) ?? new Sender(client, options);
  senders.set(client, sender);
  return sender.send(payload);
}

class Sender {
  #client;
  #options;
  /** The first ones are being sent. @type {Call[]} */
  #calls = [];

  /** @param {import('./client.js').Client} client @param {Options} options */
  constructor(client, options) {
    this.#client = client;
    this.#options = options;
  }

  /** @type {(payload: Call['payload']) => Promise<string>} */
  send(payload) {
    return new Promise((resolve, reject) => {
      if (this.#calls.push({payload: {...payload}, resolve, reject}) === 1) this.#sendAll();
    });
  }

  /** Payments that are made while the peer is asked for the nonce share the answer, and one request. */
  async #sendAll() {
    const {key, account, drafter} = this.#options;
    while (this.#calls.length) {
      const [{payload}] = this.#calls;
      const isOwn = payload.cosign || payload.configure || payload.pledging?.free;
      const sender = isOwn ? key.publicKey : (account ?? key.publicKey);
      const [terms] = await Promise.allSettled([drafter(sender)]);
      const first = this.#calls.slice(0, SHARED_MAX);
      const end = first.findIndex(call => call.payload.transfer?.payments?.length !== 1);
      const calls = end < 0 ? first : first.slice(0, end || 1);
      if (terms.status === 'rejected') calls.forEach(call => call.reject(terms.reason));
      else await this.#sendTogether(calls, terms.value);
      this.#calls.splice(0, calls.length);
    }
  }

  /**
   * A refusal is a peer's word, so the payments behind a failed one are not signed again.
   * @param {Call[]} calls
   * @param {(payload: Call['payload']) => Fields<'Body'>} draft
   */
  async #sendTogether(calls, draft) {
    /** @type {(Call & {transaction: import('./messages.js').Signable})[]} */
    const signed = [];
    for (const call of calls) {
      try {
        const body = draft(call.payload);
        const transaction = await signedAsync({body: {...body, nonce: body.nonce + signed.length}}, this.#options.key);
        check(!missingSignatures(transaction), 'wrong-signers', 'Several keys must sign for this account.');
        signed.push({...call, transaction});
      } catch (error) {
        call.reject(error);
      }
    }
    const items = signed.map(each => ({transaction: base64(encode('Transaction', each.transaction))}));
    // A peer of an earlier release refuses the route. What is not accepted here goes alone.
    const shared = items.length > 1 ? this.#client.peers.all[0].json('/v1/txs/next', items) : Promise.resolve([]);
    const answers = await shared.catch(error => isRefusal(error) && []);
    /** @type {{error: unknown} | undefined} */
    let failure;
    for (const [index, {transaction, resolve, reject}] of signed.entries()) {
      const id = hex(transactionId(transaction.body));
      if (answers[index]?.id === id) resolve(id);
      // Sent alone, it could replace the payment of another program.
      else if (answers[0]?.reason === 'not-next' && answers[index]?.reason === 'not-next') {
        reject(new KindlingError('not-next', 'Another program has paid with this key meanwhile.'));
      } else if (failure) {
        // Without a verdict the peer may have taken it.
        const isLeft = answers && (!answers.length || answers[index]?.status < 500) && isRefusal(failure.error);
        reject(isLeft ? new KindlingError('not-next', 'The payment before this one was refused.') : unreachable());
      } else {
        await this.#submitPatiently(transaction).then(resolve, error => {
          reject(error);
          failure = {error};
        });
      }
    }
  }

  /** Waits for a block while the peers have no room. @param {import('./messages.js').Signable} transaction */
  async #submitPatiently(transaction) {
    for (const end = Date.now() + this.#options.timeoutMillis; ; await pause(ROOM_MILLIS)) {
      try {
        return await this.#client.submit(transaction);
      } catch (error) {
        if (!(error instanceof KindlingError && NO_ROOM.includes(error.code)) || Date.now() >= end) throw error;
      }
    }
  }
}
