// The 24 words of a wallet (BIP 39), and its key (SLIP 10, m/44'/19268'/0'); the same as those of `kindling wallet`.
import {regroup} from './addresses.js';
import {bigEndian, concat, random, sha256, utf8} from './bytes.js';
import {check} from './errors.js';
import {Key} from './keys.js';
import {nacl} from './libraries.js';
import {WORDS} from './wordlist.js';

const COUNT = 24;
const ROUNDS = 2048;
const PATH = [44, 19268, 0];

/** @type {(key: Uint8Array, message: Uint8Array) => Uint8Array} */
function hmacSha512(key, message) {
  const short = key.length > 128 ? nacl.hash(key) : key;
  /** @param {number} pad */
  const padded = pad => Uint8Array.from({length: 128}, (_, i) => (short[i] ?? 0) ^ pad);
  return nacl.hash(concat([padded(0x5c), nacl.hash(concat([padded(0x36), message]))]));
}

/** @param {Uint8Array} [entropy] 32 bytes; random if left out */
export async function newWords(entropy = random(32)) {
  return regroup([...entropy, sha256(entropy)[0]], 8, 11)
    .map(index => WORDS[index])
    .join(' ');
}

/**
 * Reads words as people type them: in any case, with numbers, or only their first four letters.
 * @param {string} text
 */
export async function parseWords(text) {
  const plain = text.normalize('NFKC').toLowerCase();
  const numbered = Array.from(plain.matchAll(/(\d{1,2})[^\p{L}\d]*(\p{L}+)/gu));
  const typed =
    numbered.length === COUNT
      ? numbered.sort((a, b) => Number(a[1]) - Number(b[1])).map(found => found[2])
      : (plain.match(/\p{L}+/gu) ?? []);
  const count = typed.length;
  check(count === COUNT, 'bad-words', `A wallet has ${COUNT} words, and these are ${count}.`, {count});
  const indexes = typed.map(start =>
    WORDS.findIndex(word => (start.length < 4 ? word === start : word.startsWith(start)))
  );
  const position = indexes.indexOf(-1) + 1;
  check(!position, 'bad-words', `Word ${position} is not one of the possible words.`, {position});
  const bytes = regroup(indexes, 11, 8);
  check(sha256(bytes.slice(0, 32))[0] === bytes[32], 'bad-words', 'One word is wrong, or two are in the wrong order.');
  return indexes.map(index => WORDS[index]).join(' ');
}

/** @param {string} text */
export async function keyOfWords(text) {
  const sentence = utf8(await parseWords(text));
  let round = hmacSha512(sentence, concat([utf8('mnemonic'), bigEndian(1, 4)]));
  let stretched = round;
  for (let i = 1; i < ROUNDS; i++) {
    round = hmacSha512(sentence, round);
    stretched = stretched.map((byte, at) => byte ^ round[at]);
  }
  const node = PATH.reduce(
    (parent, index) => hmacSha512(parent.slice(32), concat([[0], parent.slice(0, 32), bigEndian(index + 2 ** 31, 4)])),
    hmacSha512(utf8('ed25519 seed'), stretched)
  );
  return new Key(node.slice(0, 32));
}
