// What the ledger says about files: the hashes of a file, and the inscriptions that add it or change its state.
import {bigEndian, concat, equal, fromHex, hex, sha256, tagged, utf8} from './bytes.js';
import {check} from './errors.js';
import {sha256 as hasher} from './libraries.js';

/** @typedef {{name: string, size: number, sha256: string, root: string}} FileEntry the hashes are in hex */
/** @typedef {Exclude<(typeof KINDS)[number], 'add'>} Change */
/**
 * @typedef {{kind: 'add', files: FileEntry[], attachedTo?: string} | {kind: Change, ids: string[]}} FileRecord
 *     `attachedTo`: the id of a payment's transaction or of a request; a document of the club has none
 */

const PREFIX = utf8('kindling-file-1:');
/** By their codes. */
const KINDS = /** @type {const} */ (['add', 'remove', 'restore', 'erase']);
const RECORD_BYTES_MAX = 61_440;
const FILE_BYTES_MAX = 64 * 2 ** 30;
const NAME_BYTES_MAX = 1_024;
const PART_BYTES_MAX = 255;
const HASH_BYTES = 32;
const ZERO = new Uint8Array(HASH_BYTES);
/** A leaf of the tree of BEP 52 covers so many bytes. */
const BLOCK_BYTES = 16_384;
const READ_BYTES = 64 * BLOCK_BYTES;

// A name may have the format characters that scripts and the flags of regions need, and those newer than Unicode 13.
const FLAG = /\u{1F3F4}[\u{E0030}-\u{E0039}\u{E0061}-\u{E007A}]{3,7}\u{E007F}/gu;
const OF_SCRIPTS =
  /\u200c|\u200d|[\u180e\u0600-\u0605\u06dd\u070f\u0890\u0891\u08e2\u{110BD}\u{110CD}\u{13439}-\u{1343F}]/gu;
const HARMFUL = /[\\\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/u;

/** Whether it is a relative path with slashes that leads nowhere upwards, and hides nothing. @param {string} name */
export const isName = name =>
  utf8(name).length <= NAME_BYTES_MAX &&
  !HARMFUL.test(name.replace(FLAG, '-').replace(OF_SCRIPTS, '-')) &&
  name.split('/').every(part => /[^. ]/.test(part) && utf8(part).length <= PART_BYTES_MAX);

/** @param {Omit<FileEntry, 'sha256'>} entry */
const isEntry = ({name, size, root}) =>
  isName(name) && Number.isInteger(size) && size >= 0 && size <= FILE_BYTES_MAX && (size > 0 || root === hex(ZERO));

/** @param {Omit<FileEntry, 'sha256'>} entry */
function checkEntry(entry) {
  check(isEntry(entry), 'bad-file', 'A file has at most 64 GiB, and a relative path of visible characters.');
}

/** @param {string} text */
export function hashOf(text) {
  check(/^[0-9a-f]{64}$/i.test(text), 'unreadable', 'An id or a hash has 64 hexadecimal digits.');
  return fromHex(text);
}

/**
 * Reads a file once for both hashes. It needs no WebCrypto, which browsers withhold over plain HTTP.
 * @param {Blob} file
 * @param {string} name
 * @param {(share: number) => void} [onProgress]
 * @returns {Promise<FileEntry>}
 */
export async function describe(file, name, onProgress) {
  const {size} = file;
  checkEntry({name, size, root: hex(ZERO)});
  const whole = hasher.create();
  /** The complete subtrees that lack their right sibling, by level. @type {(Uint8Array | undefined)[]} */
  const lefts = [];
  /** @type {(node: Uint8Array, level: number) => void} */
  const append = (node, level) => {
    const left = lefts[level];
    lefts[level] = left ? undefined : node;
    if (left) append(sha256(left, node), level + 1);
  };
  for (let at = 0; at < size; at += READ_BYTES) {
    onProgress?.(at / size);
    const bytes = new Uint8Array(await file.slice(at, at + READ_BYTES).arrayBuffer());
    whole.update(bytes);
    for (let from = 0; from < bytes.length; from += BLOCK_BYTES) {
      append(sha256(bytes.subarray(from, from + BLOCK_BYTES)), 0);
    }
  }
  // Leaves beyond the end of the file are zeros.
  /** @type {Uint8Array} */
  let padding = ZERO;
  for (let level = 0; level < lefts.length - 1; level++, padding = sha256(padding, padding)) {
    if (lefts[level]) append(padding, level);
  }
  return {name, size, sha256: whole.hex(), root: hex(lefts[lefts.length - 1] ?? ZERO)};
}

/** @param {FileEntry} entry */
function encoded(entry) {
  checkEntry(entry);
  const text = utf8(entry.name);
  return concat([bigEndian(entry.size, 8), hashOf(entry.sha256), hashOf(entry.root), bigEndian(text.length, 2), text]);
}

/** @param {string | undefined} id */
const attachment = id => (id === undefined ? [0] : concat([[1], hashOf(id)]));

/**
 * The same whenever this account adds this file under this name.
 * @type {(owner: Uint8Array, entry: FileEntry, attachedTo?: string) => string}
 */
export const idOf = (owner, entry, attachedTo) => hex(tagged('file', owner, attachment(attachedTo), encoded(entry)));

/**
 * For `Client#send` and `Outbox#add`, under any version of the rules.
 * @type {(record: FileRecord) => {inscription: Uint8Array}}
 */
export function payloadOf(record) {
  const items = record.kind === 'add' ? record.files.map(encoded) : record.ids.map(hashOf);
  const head = [PREFIX, [KINDS.indexOf(record.kind)], record.kind === 'add' ? attachment(record.attachedTo) : []];
  const inscription = concat([...head, ...items]);
  const isPossible = KINDS.includes(record.kind) && items.length > 0 && inscription.length <= RECORD_BYTES_MAX;
  check(isPossible, 'out-of-range', 'A record has a known kind, at least one file, and at most 60 KiB.');
  return {inscription};
}

/**
 * The record in a transaction; nothing unless its inscription is exactly one valid record.
 * @type {(body: {inscription?: Uint8Array}) => FileRecord | undefined}
 */
export function recordIn({inscription: bytes}) {
  if (!bytes || !equal(bytes.subarray(0, PREFIX.length), PREFIX)) return undefined;
  let at = PREFIX.length;
  /** @param {number} count */
  const take = count => bytes.subarray(at, (at += count));
  /** @param {number} count */
  const number = count => take(count).reduce((value, byte) => value * 256 + byte, 0);
  const hash = () => hex(take(HASH_BYTES));
  /** @type {<T>(read: () => T) => T[]} nothing if the last one is cut */
  const all = read => {
    const items = [];
    while (at < bytes.length) items.push(read());
    return at === bytes.length ? items : [];
  };
  let isText = true;
  const text = () => {
    const stored = take(number(2));
    const found = new TextDecoder('utf-8', {ignoreBOM: true}).decode(stored);
    isText &&= equal(utf8(found), stored);
    return found;
  };
  const kind = KINDS[number(1)];
  if (kind !== 'add') {
    const ids = all(hash);
    return kind && ids.length ? {kind, ids} : undefined;
  }
  const flag = number(1);
  const attached = flag ? {attachedTo: hash()} : {};
  const files = all(() => ({size: number(8), sha256: hash(), root: hash(), name: text()}));
  return flag <= 1 && isText && files.length && files.every(isEntry) ? {kind, files, ...attached} : undefined;
}
