// Posts as the ledger has them: batches in inscriptions, and the tree of each topic. See docs/protocol/theory.md.
import {bigEndian, concat, equal, fromHex, tagged, utf8} from './bytes.js';
import {check} from './errors.js';
import {accountIn} from './state.js';

/** @typedef {{text: string, id?: string}} Content */
/** @typedef {{size: number, root: Uint8Array}} Head the number of posts that the state counts, and their tree */

export const TEXT_BYTES_MAX = 16_384;
/** Less than an inscription may have, because peers keep the end of a quota for payments. */
const BATCH_BYTES = 48 * 1024;
const BATCH_POSTS_MAX = 256;
/** A batch is filled up to pay for the entries that it can add to the state. */
const BYTES_MIN = {topic: 81, peak: 162, id: 27};
const FILLER = 0xff;
const PREFIX = utf8('kindling/post');
const ROOT_WORD_BYTES = [6, 6, 6, 6, 6, 2];
const ADDRESS_BYTES = 20;

/** @param {unknown} name */
export const isTopicName = name => typeof name === 'string' && /^[a-z0-9][a-z0-9._-]{0,63}$/.test(name);

/** @param {unknown} id */
export const isPostId = id => id === undefined || (typeof id === 'string' && /^[!-~]{1,128}$/.test(id));

/** Half of a surrogate pair has no encoding in UTF-8. @param {unknown} text */
export const isText = text => typeof text === 'string' && !/\p{Surrogate}/u.test(text);

/** @type {(content: Content) => Uint8Array} */
export function encodePost({text, id}) {
  check(isPostId(id), 'bad-id', 'The id of a post has 1 to 128 printable ASCII characters, and no blanks.');
  check(isText(text), 'bad-post', 'A post is a text of whole characters, or a value that JSON can express.');
  const bytes = utf8(text);
  check(
    bytes.length <= TEXT_BYTES_MAX,
    'bad-post',
    `This post has ${bytes.length} bytes, and may have ${TEXT_BYTES_MAX}. Add it as a file, and post the file's id.`
  );
  return concat([[id?.length ?? 0], utf8(id ?? ''), bigEndian(bytes.length, 2), bytes]);
}

/**
 * The inscription with as many of the first encoded posts as fit.
 * @type {(topic: string, posts: Uint8Array[], bytesMax?: number) => {inscription: Uint8Array, count: number}}
 */
export function encodeBatch(topic, posts, bytesMax = BATCH_BYTES) {
  const start = concat([PREFIX, [topic.length], utf8(topic)]);
  let room = bytesMax - start.length;
  const fitting = posts.slice(0, BATCH_POSTS_MAX).filter(post => (room -= post.length) >= 0);
  const batch = concat([start, ...fitting]);
  const [peaks, ids] = [fitting.length.toString(2).length, fitting.filter(([idBytes]) => idBytes).length];
  const missing = BYTES_MIN.topic + BYTES_MIN.peak * peaks + BYTES_MIN.id * ids - batch.length;
  return {inscription: concat([batch, new Uint8Array(Math.max(0, missing)).fill(FILLER)]), count: fitting.length};
}

/**
 * The posts of a topic in an inscription; none unless it is exactly what {@link encodeBatch} writes.
 * @type {(topic: string, inscription: Uint8Array) => Content[]}
 */
export function decodeBatch(topic, inscription) {
  const decoder = new TextDecoder('utf-8', {ignoreBOM: true});
  let at = PREFIX.length + 1 + topic.length;
  /** @param {number} size */
  const take = size => inscription.subarray(at, (at += size));
  /** @type {Content[]} */
  const posts = [];
  while (at < inscription.length && inscription[at] !== FILLER && posts.length < BATCH_POSTS_MAX) {
    const [idBytes] = take(1);
    const id = idBytes ? decoder.decode(take(idBytes)) : undefined;
    const [high = 0, low = 0] = take(2);
    const text = decoder.decode(take(256 * high + low));
    if (!isPostId(id) || utf8(text).length > TEXT_BYTES_MAX) return [];
    posts.push({text, id});
  }
  const canonical = encodeBatch(topic, posts.map(encodePost), Infinity).inscription;
  return isTopicName(topic) && equal(canonical, inscription) ? posts : [];
}

/** @type {(topic: string) => Uint8Array[]} */
export function headEntries(topic) {
  const address = tagged('topic', [0], utf8(topic)).slice(0, ADDRESS_BYTES);
  const length = 1 + ROOT_WORD_BYTES.length;
  return Array.from({length}, (_, word) => tagged('topic', [16], address, [word]).slice(0, ADDRESS_BYTES));
}

/** @type {(proven: import('./proofs.js').Proven, topic: string) => Head} */
export function headIn(proven, topic) {
  const [size, ...words] = headEntries(topic).map(entry => accountIn(proven, entry).nonce);
  return {size, root: concat(words.map((word, i) => bigEndian(word - 1, ROOT_WORD_BYTES[i])))};
}

/** @type {(sender: Uint8Array, post: Content & {transaction: string, timeMillis: number}) => Uint8Array} */
export const leafOf = (sender, {transaction, timeMillis, id = '', text}) =>
  tagged('topic', [1], sender, fromHex(transaction), bigEndian(timeMillis, 8), [id.length], utf8(id), utf8(text));

/**
 * Whether a tree with the shape of RFC 9162 has exactly these leaves from a place on.
 * @param {Head} head
 * @param {number} from
 * @param {Uint8Array[]} leaves
 * @param {Uint8Array[]} path the roots of the subtrees beside the leaves, from left to right
 */
export function hasRange({size, root}, from, leaves, path) {
  const until = from + leaves.length;
  let used = 0;
  /** @type {(start: number, end: number) => Uint8Array} */
  function node(start, end) {
    if (end <= from || start >= until) return path[used++] ?? new Uint8Array();
    if (end - start === 1) return tagged('history-node', [0], leaves[start - from]);
    let split = 1;
    while (split * 2 < end - start) split *= 2;
    return tagged('history-node', [1], node(start, start + split), node(start + split, end));
  }
  return from >= 0 && until <= size && equal(node(0, size), root) && used === path.length;
}
