// What the examples in JavaScript share: their members, and a state that each member computes from a topic.
import {realpathSync} from 'node:fs';
import {pathToFileURL} from 'node:url';
import {Client, Key, addressOf} from 'kindling-client';
import {Topic} from 'kindling-client/topics';

/** @typedef {{name: string, address: string, key: Key, client: Client}} Member */

/** Whether Node was started with this module, which a test only imports. @param {string} url */
export const isProgram = url => url === pathToFileURL(realpathSync(process.argv[1])).href;

/** @type {(value: any, min: number, max: number) => boolean} */
export const isBetween = (value, min, max) => Number.isInteger(value) && value >= min && value <= max;

/**
 * Gives each of `MEMBERS="Anna=SEED Ben=SEED"` a client of its own, for the wallet link `LINK`.
 * @returns {Promise<Member[]>}
 */
export function connectMembers() {
  const {LINK, MEMBERS} = process.env;
  if (!LINK || !MEMBERS) throw new Error('LINK or MEMBERS is not set. deploy/examples/run sets both.');
  return Promise.all(
    MEMBERS.split(' ').map(async member => {
      const [name, seed] = member.split('=');
      const key = Key.of(seed);
      const client = await Client.connect(LINK, {key});
      return {name, key, client, address: client.addressText(addressOf(key.publicKey))};
    })
  );
}

/** Applies each post once to a state. It stores nothing: after a restart it reads the topic again. */
export class Replica {
  #state;
  #after = 0;

  /**
   * @param {Client} client
   * @param {string} name of the topic
   * @param {{apply: (post: import('kindling-client/topics').Post) => void}} state
   */
  constructor(client, name, state) {
    this.topic = new Topic(client, name);
    this.#state = state;
  }

  async catchUp() {
    for await (const post of this.topic.read({after: this.#after})) this.#apply(post);
  }

  /**
   * Follows the topic until a condition holds or the time is over, and tells which.
   * @param {() => unknown} holds
   * @param {number} [millis]
   */
  async until(holds, millis) {
    if (holds()) return true;
    const signal = millis ? AbortSignal.timeout(millis) : undefined;
    for await (const post of this.topic.follow({after: this.#after, signal})) {
      this.#apply(post);
      if (holds()) return true;
    }
    return false;
  }

  /** @param {import('kindling-client/topics').Post} post */
  #apply(post) {
    this.#state.apply(post);
    this.#after = post.number;
  }
}
