// `kindling-client/topics`: named logs of signed posts, in one final order. The wallet page does not load this.
import {KindlingError, check} from './errors.js';
import {unanswered, withOutcome} from './outcomes.js';
import {encodePost, isTopicName} from './posts.js';
import {TopicReader, isCount} from './topic-reader.js';
import {TopicWriter} from './topic-writer.js';
import {pause, unlessAborted} from './waiting.js';

export {TEXT_BYTES_MAX} from './posts.js';

/** @typedef {import('./topic-reader.js').Post} Post */
/** @typedef {{after?: number, signal?: AbortSignal}} ReadOptions `after` is the last handled number; 0 by default */

const TIMEOUT_MILLIS = 60_000;
/** After a round without posts, because a peer may answer at once instead of waiting for one. */
const IDLE_MILLIS = 200;

/** Whether the peers are away, behind or busy. @param {unknown} error */
const isTransient = error =>
  error instanceof KindlingError &&
  (['unreachable', 'stale'].includes(error.code) || [429, 503].includes(error.status));

/** One topic. Keep the object: its posts share transactions, and are made in the order of the calls. */
export class Topic {
  #client;
  #name;
  #writer;

  /**
   * @param {import('./client.js').Client} client
   * @param {string} name
   * @param {{timeoutMillis?: number}} [options] how long an accepted post may take to be final; a minute by default
   */
  constructor(client, name, {timeoutMillis = TIMEOUT_MILLIS} = {}) {
    const rule = "1 to 64 of a-z, 0-9, '.', '_' and '-', and begins with a letter or a digit";
    check(isTopicName(name), 'bad-topic', `The name of a topic has ${rule}.`);
    check(client.charter.rules.voting, 'no-finality', 'Topics need a network with validators.');
    this.#client = client;
    this.#name = name;
    this.#writer = new TopicWriter(client, name, timeoutMillis);
  }

  /**
   * Posts, and waits until that is final. A failure has an `outcome`, and also fails all later posts of this object.
   * @param {unknown} content a text as it is, and any other value as JSON
   * @param {{id?: string}} [options] of the posts of an account with one id, readers get only the first
   * @returns {Promise<string>} the id of the transaction
   */
  post(content, {id} = {}) {
    try {
      return this.#writer.send(encodePost({text: typeof content === 'string' ? content : JSON.stringify(content), id}));
    } catch (error) {
      this.#writer.stop(error);
      return Promise.reject(withOutcome(error, {outcome: 'not-made'}));
    }
  }

  /** The number of the last final post; proven if the topic began under version 4 of the rules. */
  count() {
    return this.#reader(0).count();
  }

  /**
   * The verified posts up to the present end. The signal fails it as `aborted`, so that no part passes for the whole.
   * @param {ReadOptions} [options]
   * @returns {AsyncGenerator<Post, void>}
   */
  async *read({after = 0, signal} = {}) {
    yield* postsOf(this.#reader(after), signal);
    check(!signal?.aborted, 'aborted', 'Reading was stopped before the end of the topic.');
  }

  /**
   * As {@link Topic#read}, and then each new post, until the signal. It waits for as long as no peer answers.
   * @param {ReadOptions} [options]
   * @returns {AsyncGenerator<Post, void>}
   */
  async *follow({after = 0, signal} = {}) {
    const reader = this.#reader(after);
    while (!signal?.aborted) {
      const before = reader.after;
      try {
        yield* postsOf(reader, signal);
      } catch (error) {
        if (!isTransient(error)) throw error;
      }
      if (signal?.aborted) return;
      // The peer holds its answer until there is a post. Whatever it says, the next proof decides.
      const news = this.#client.peers.all[0].json(`/v1/topics/${this.#name}?after=${reader.after}`);
      const idle = reader.after === before && pause(IDLE_MILLIS, signal);
      await Promise.all([unlessAborted(news, signal).catch(unanswered), idle]);
    }
  }

  /** @param {number} after */
  #reader(after) {
    check(isCount(after), 'bad-number', `"after" is the number of a post or 0, not ${JSON.stringify(after)}.`);
    return new TopicReader(this.#client, this.#name, after);
  }
}

/** Ends at once on the signal. @param {TopicReader} reader @param {AbortSignal} [signal] */
async function* postsOf(reader, signal) {
  const pages = reader.pages();
  try {
    while (!signal?.aborted) {
      const page = await unlessAborted(pages.next(), signal);
      if (page.done) return;
      for (const post of page.value) if (!signal?.aborted) yield post;
    }
  } catch (error) {
    if (!signal?.aborted) throw error;
  }
}
