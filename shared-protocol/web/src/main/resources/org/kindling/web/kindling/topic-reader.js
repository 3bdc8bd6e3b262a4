// Reads a topic page by page, and compares each page with the proven state before a program sees it.
import {addressOf} from './addresses.js';
import {fromHex} from './bytes.js';
import {present} from './codec.js';
import {KindlingError, check} from './errors.js';
import {isId} from './outcomes.js';
import {decodeBatch, hasRange, headEntries, headIn, isPostId, isText, leafOf} from './posts.js';
import {slotMillis} from './proofs.js';
import {compareCursors} from './watching.js';

/** @import {Client} from './client.js' */
/** @import {Head} from './posts.js' */
/**
 * @typedef {object} Post
 * @property {number} number its place in the topic, from 1
 * @property {string} sender the address of the account that has signed it
 * @property {number} timeMillis when the slot of its block began
 * @property {string} transaction
 * @property {string} [id]
 * @property {string} text
 * @property {any} data the text as JSON; undefined if it is none
 */
/** @typedef {{post: Post, index: number, repeats?: string}} Line `repeats` is a transaction that has used the id */
/** @typedef {{earlier: number, earlierIn?: string, lines: Line[], path: Uint8Array[]}} Page */

/** The topic to which the ledger appends the names of all others. */
const DIRECTORY = '_topics';
const FIRST_COUNTING_VERSION = 4;
const PAGE_POSTS_MAX = 1_000;

/** @type {(holds: unknown) => asserts holds} */
const checkPosts = holds => check(holds, 'forged', 'A peer has withheld, reordered, changed or invented a post.');

/** @param {any} value */
export const isCount = value => Number.isSafeInteger(value) && value >= 0;

/** @param {string} text */
function jsonIn(text) {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** @type {(answer: any, after: number) => Page} */
function pageOf({earlier, earlierIn, posts, path = []}, after) {
  checkPosts(isCount(earlier) && (!earlier || isId(earlierIn)) && Array.isArray(path) && path.every(isId));
  checkPosts(Array.isArray(posts) && posts.length <= PAGE_POSTS_MAX);
  const lines = posts.map((line, i) => {
    const {number, sender, time, transaction, index, id, text, repeats} = line ?? {};
    const timeMillis = isText(time) ? Date.parse(time) : NaN;
    checkPosts(number === after + 1 + i && isCount(timeMillis) && isId(transaction) && isPostId(id) && isText(text));
    // An address is also valid in capitals, and programs compare senders as texts.
    checkPosts(isText(sender) && /^[!-@[-~]+$/.test(sender) && (repeats === undefined || isId(repeats)));
    return {post: {number, sender, timeMillis, transaction, id, text, data: jsonIn(text)}, index, repeats};
  });
  return {earlier, earlierIn: earlier ? earlierIn : undefined, lines, path: path.map(fromHex)};
}

/** A place in a topic. Posts from before version 4 of the rules, the earlier ones, come first and are in no tree. */
export class TopicReader {
  #client;
  #name;
  #after;
  /** Known once the state counts posts, as it cannot change then. @type {number | undefined} */
  #earlier;
  /** Of the last earlier post. */
  #position = {cursor: '0.0', index: -1};
  /** @type {TopicReader | undefined} */
  #directory;
  #isListed = false;
  /** The last post that was read, if it is in the tree. @type {Post | undefined} */
  #last;

  /** @param {Client} client @param {string} name @param {number} after */
  constructor(client, name, after) {
    this.#client = client;
    this.#name = name;
    this.#after = after;
  }

  /** The number of the last post that was read. */
  get after() {
    return this.#after;
  }

  async count() {
    const head = await this.#head();
    return (await this.#page(head, 0)).earlier + head.size;
  }

  /**
   * Goes on to the present end. One proof serves all pages.
   * @returns {AsyncGenerator<Post[]>}
   */
  async *pages() {
    const head = await this.#head();
    if (this.#last && this.#after < present(this.#earlier) + head.size) {
      const [{post}] = (await this.#page(head, 1, this.#after - 1)).lines;
      const message = `Post ${post.number} has changed, as after a restore from a backup. Read from 0.`;
      const {transaction, timeMillis} = this.#last;
      check(post.transaction === transaction && post.timeMillis === timeMillis, 'forged', message);
    }
    for (let end = (this.#earlier ?? Infinity) + head.size; this.#after < end;) {
      const {earlier, lines} = await this.#page(head, PAGE_POSTS_MAX);
      end = Math.min(end, earlier + head.size);
      if (head.size) this.#earlier = earlier;
      this.#after += lines.length;
      if (this.#after > earlier) this.#last = lines[lines.length - 1]?.post;
      yield lines.filter(line => !line.repeats).map(line => line.post);
    }
  }

  /** @returns {Promise<Head>} */
  async #head() {
    try {
      return headIn(await this.#client.prove(headEntries(this.#name), [], {topic: this.#name}), this.#name);
    } catch (error) {
      if (Object(error).code !== 'private-debts' || this.#name === DIRECTORY) throw error;
    }
    // Under private debts a peer proves no absent entry, so the directory must show that the topic is empty.
    checkPosts(!this.#isListed);
    this.#directory ??= new TopicReader(this.#client, DIRECTORY, 0);
    for await (const names of this.#directory.pages()) this.#isListed ||= names.some(({text}) => text === this.#name);
    return this.#isListed ? this.#head() : {size: 0, root: new Uint8Array()};
  }

  /** @type {(head: Head, count: number, after?: number) => Promise<Page>} */
  #page(head, count, after = this.#after) {
    const path = `/v1/topics/${this.#name}/posts?after=${after}&count=${count}&size=${head.size}`;
    return this.#client.ask(async peer => {
      const page = pageOf(await peer.json(path).catch(explainOldPeer), after);
      const {earlier, lines} = page;
      checkPosts(earlier === (this.#earlier ?? earlier) && (lines.length || !count || after >= earlier + head.size));
      if (lines.length && after >= earlier) {
        const leaves = lines.map(({post}) => leafOf(this.#client.parseAddress(post.sender), post));
        checkPosts(hasRange(head, after - earlier, leaves, page.path));
      }
      await this.#checkEarlier(page, after < earlier ? lines : []);
      return page;
    });
  }

  /** @param {Page} page @param {Line[]} uncounted */
  async #checkEarlier({earlier, earlierIn, lines}, uncounted) {
    const batches = await this.#earlierBatches([
      ...(earlierIn && this.#earlier === undefined ? [earlierIn] : []),
      ...uncounted.map(({post}) => post.transaction),
      ...lines.flatMap(({repeats}) => repeats ?? [])
    ]);
    for (const {post, repeats} of lines) {
      const first = repeats && batches[repeats];
      if (first) checkPosts(post.id && first.sender === post.sender && first.posts.some(({id}) => id === post.id));
    }
    let position = this.#position;
    for (const {post, index} of uncounted) {
      const {sender, timeMillis, cursor, posts} = batches[post.transaction];
      checkPosts(post.number <= earlier && post.sender === sender && post.timeMillis === timeMillis);
      checkPosts(isCount(index) && posts[index]?.text === post.text && posts[index].id === post.id);
      checkPosts((compareCursors(cursor, position.cursor) || index - position.index) > 0);
      position = {cursor, index};
    }
    this.#position = position;
  }

  /** Fails unless each of these transactions has earlier posts of the topic. @param {string[]} ids */
  async #earlierBatches(ids) {
    const {charter} = this.#client;
    const {genesisTimeMillis, voting} = charter.rules;
    const batches = Object.fromEntries(
      (await this.#client.transactions([...new Set(ids)])).map(({id, body, cursor, timeMillis, version = 0}) => {
        const slot = Math.floor((timeMillis - genesisTimeMillis) / present(voting).slotMillis);
        const sender = this.#client.addressText(addressOf(body.sender));
        checkPosts(body.inscription && version < FIRST_COUNTING_VERSION);
        const posts = decodeBatch(this.#name, body.inscription);
        return [id, {sender, cursor, posts, timeMillis: slotMillis(charter, slot)}];
      })
    );
    checkPosts(ids.every(id => batches[id]?.posts.length));
    return batches;
  }
}

/** @param {KindlingError} error */
function explainOldPeer(error) {
  if (error.status !== 404) throw error;
  throw new KindlingError('no-topics', 'The peers are too old for topics. Update one of them.', 404);
}
