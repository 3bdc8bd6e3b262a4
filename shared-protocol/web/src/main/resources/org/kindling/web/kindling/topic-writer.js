// Sends posts in batches. A batch leaves when the one before it is final, so a lost nonce cannot change their order.
import {hex} from './bytes.js';
import {KindlingError} from './errors.js';
import {failureOf, findOutcomes, unanswered, withOutcome} from './outcomes.js';
import {encodeBatch} from './posts.js';
import {SPREAD_MILLIS} from './sending.js';
import {idOf, offer} from './submissions.js';
import {pause} from './waiting.js';

/** @import {Client} from './client.js' */

const POLL_MILLIS = 300;
const REPEAT_MILLIS = 3_000;

export class TopicWriter {
  #client;
  #name;
  #timeoutMillis;
  /** @type {{post: Uint8Array, resolve: (transaction: string) => void, reject: (error: unknown) => void}[]} */
  #calls = [];
  /** The failure of all further posts. @type {unknown} */
  #unsent;

  /** @param {Client} client @param {string} name @param {number} timeoutMillis */
  constructor(client, name, timeoutMillis) {
    this.#client = client;
    this.#name = name;
    this.#timeoutMillis = timeoutMillis;
  }

  /** @type {(post: Uint8Array) => Promise<string>} */
  send(post) {
    if (this.#unsent) return Promise.reject(this.#unsent);
    return new Promise((resolve, reject) => {
      if (this.#calls.push({post, resolve, reject}) === 1) queueMicrotask(() => this.#sendAll());
    });
  }

  /** Takes no further post, because the program may not have seen this failure yet. @param {unknown} error */
  stop(error) {
    const text = 'An earlier post has failed, so this Topic sends no more. Go on with a new Topic. The failure:';
    const behind = new KindlingError('not-next', `${text} ${Object(error).message}`);
    this.#unsent = withOutcome(behind, {outcome: 'not-made'});
  }

  async #sendAll() {
    while (this.#calls.length) {
      const {inscription, count} = encodeBatch(this.#name, this.#calls.map(call => call.post));
      try {
        const transaction = await this.#client.signAndSend({inscription});
        if (await this.#isMade(transaction)) {
          const id = idOf(transaction);
          for (const call of this.#calls.splice(0, count)) call.resolve(id);
        }
      } catch (error) {
        this.stop(error);
        this.#calls.splice(0).forEach((call, i) => call.reject(i < count ? error : this.#unsent));
      }
    }
  }

  /**
   * Waits until the nonce is decided. It repeats the transaction, because a peer can die with it or keep it back.
   * @param {import('./messages.js').Signable} transaction
   */
  async #isMade(transaction) {
    const client = this.#client;
    const start = Date.now();
    for (let repeated = start; ;) {
      await pause(POLL_MILLIS);
      const [finding] = (await findOutcomes(client, [transaction]).catch(unanswered)) ?? [];
      if (hex(finding?.final?.body.notarisation ?? []) === idOf(transaction)) {
        const failed = new KindlingError('transaction-failed', 'The post has failed in its block, or was cancelled.');
        throw failureOf(failed, transaction, 'not-made');
      }
      if (finding && finding.outcome !== 'unknown') return finding.outcome === 'made';
      if (Date.now() >= start + this.#timeoutMillis) {
        const late = 'The post is not final yet. With an id, post it by a new Topic; otherwise repeat its transaction.';
        throw failureOf(new KindlingError('not-yet', late), transaction);
      }
      if (Date.now() >= repeated + REPEAT_MILLIS) {
        repeated = Date.now();
        if (repeated >= start + SPREAD_MILLIS) client.peers.leave(client.peers.all[0]);
        await offer(client, [transaction]).catch(unanswered);
      }
    }
  }
}
