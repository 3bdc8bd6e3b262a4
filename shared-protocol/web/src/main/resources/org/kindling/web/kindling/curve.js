// The signature rule of docs/protocol/wire.md in BigInt arithmetic. It is not constant-time: never give it a secret.
import {concat, hex} from './bytes.js';
import {nacl} from './libraries.js';

/** @typedef {[x: bigint, y: bigint, z: bigint, t: bigint]} Point in the extended coordinates of RFC 8032 */

const BITS = (1n << 255n) - 1n;
const PRIME = BITS - 18n;
const ORDER = (1n << 252n) + 27742317777372353535851937790883648493n;
/** Judging a key costs as much as a signature, so the verdicts on this many are kept. */
const KEYS_MAX = 1_024;
/** A table takes 2 MB and 8,192 additions. A verification then needs 64, in place of 150 and 256 doublings. */
const TABLE_AFTER_USES = 32;
const TABLES_MAX = 16;

/** @type {(a: bigint) => bigint} */
const reduced = a => ((a % PRIME) + PRIME) % PRIME;

/** A shorter congruent number, since 2^255 = 19. Shifts are faster than a division. @param {bigint} a */
const folded = a => (a & BITS) + 19n * (a >> 255n);

/** Congruent to the product, and below 2^256 in size. @type {(a: bigint, b: bigint) => bigint} */
const times = (a, b) => folded(folded(a * b));

/** @type {(base: bigint, exponent: bigint) => bigint} */
function power(base, exponent) {
  let result = 1n;
  for (const bit of exponent.toString(2)) {
    result = times(result, result);
    if (bit === '1') result = times(result, base);
  }
  return result;
}

const D = times(-121665n, power(121666n, PRIME - 2n));
const ROOT_OF_MINUS_ONE = power(2n, PRIME / 4n);
/** @type {Point} */
const IDENTITY = [0n, 1n, 1n, 0n];
const BASE = /** @type {Point} */ (decoded(reduced(times(4n, power(5n, PRIME - 2n)))));

/** @type {Map<bigint, Point | undefined>} */
const keys = new Map();
/** @type {Map<Point, {uses: number, table?: bigint[][][]}>} */
const frequent = new Map();
/** @type {bigint[][][] | undefined} */
let baseTable;

/** @type {(bytes: Uint8Array) => bigint} */
const littleEndian = bytes => BigInt(`0x${hex(Uint8Array.from(bytes).reverse())}`);

/**
 * Undefined unless the number is the canonical encoding of a point.
 * @param {bigint} encoding
 * @returns {Point | undefined}
 */
function decoded(encoding) {
  const y = encoding & BITS;
  const [u, v] = [times(y, y) - 1n, times(D, times(y, y)) + 1n];
  const guess = times(u, power(times(u, v), PRIME / 8n));
  const root = [guess, times(guess, ROOT_OF_MINUS_ONE)].find(x => reduced(times(v, times(x, x)) - u) === 0n);
  if (y >= PRIME || root === undefined) return undefined;
  const x = [reduced(root), reduced(-root)].find(each => (each & 1n) === encoding >> 255n);
  return x === undefined ? undefined : [x, y, 1n, times(x, y)];
}

/** @type {(point: Point) => bigint} */
function encoded([x, y, z]) {
  // Euclid's algorithm is faster than a power.
  let [inverse, other] = [0n, 1n];
  for (let a = PRIME, b = reduced(z); b;) {
    const quotient = a / b;
    [a, b, inverse, other] = [b, a - quotient * b, other, inverse - quotient * other];
  }
  return reduced(times(y, inverse)) | ((reduced(times(x, inverse)) & 1n) << 255n);
}

/** @type {(e: bigint, f: bigint, g: bigint, h: bigint) => Point} */
const completed = (e, f, g, h) => [times(e, f), times(g, h), times(f, g), times(e, h)];

/** What a sum needs of its second point. @type {(point: Point) => bigint[]} */
const addend = ([x, y, z, t]) => [y - x, y + x, 2n * z, times(t, 2n * D)];

/** @type {(p: Point, q: bigint[]) => Point} */
function sum([x, y, z, t], q) {
  const [a, b, c, d] = [folded((y - x) * q[0]), folded((y + x) * q[1]), folded(t * q[3]), folded(z * q[2])];
  return completed(b - a, d - c, d + c, b + a);
}

/** @type {(point: Point, count: number) => Point[]} */
function multiplesOf(point, count) {
  const [multiples, step] = [[IDENTITY], addend(point)];
  while (multiples.length < count) multiples.push(sum(multiples[multiples.length - 1], step));
  return multiples;
}

/** @type {(point: Point) => Point} */
function doubled([x, y, z]) {
  const [a, b] = [times(x, x), times(y, y)];
  return completed(times(-2n * x, y), times(2n * z, z) + a - b, a - b, a + b);
}

/**
 * The sum of multiples of points, which share their doublings; four bits at a time.
 * @type {(...terms: [scalar: bigint, point: Point][]) => Point}
 */
function combined(...terms) {
  const tables = terms.map(([scalar, point]) => ({
    digits: scalar.toString(16).padStart(64, '0'),
    multiples: multiplesOf(point, 16).map(addend)
  }));
  let result = IDENTITY;
  for (let at = 0; at < 64; at++) {
    result = doubled(doubled(doubled(doubled(result))));
    for (const {digits, multiples} of tables) {
      if (digits[at] !== '0') result = sum(result, multiples[parseInt(digits[at], 16)]);
    }
  }
  return result;
}

/** The multiple of a point for each value of each byte of a scalar. @param {Point} point */
const tableOf = point =>
  Array.from({length: 32}, () => {
    const multiples = multiplesOf(point, 257);
    point = multiples[256];
    return multiples.map(addend);
  });

/** [s]B + [k]A, without doublings for a key that is used often. @type {(s: bigint, k: bigint, key: Point) => Point} */
function withBase(s, k, key) {
  if (!frequent.has(key) && frequent.size === TABLES_MAX) frequent.clear();
  const known = frequent.get(key) ?? {uses: 0};
  frequent.set(key, known);
  if (++known.uses <= TABLE_AFTER_USES) return combined([s, BASE], [k, key]);
  baseTable ??= tableOf(BASE);
  known.table ??= tableOf(key);
  let result = IDENTITY;
  for (let at = 0; at < 32; at++, s >>= 8n, k >>= 8n) {
    result = sum(sum(result, baseTable[at][Number(s & 255n)]), known.table[at][Number(k & 255n)]);
  }
  return result;
}

/**
 * Undefined unless the key is a point of prime order.
 * @param {Uint8Array} key
 */
function pointOf(key) {
  const encoding = littleEndian(key);
  if (!keys.has(encoding)) {
    if (keys.size === KEYS_MAX) keys.clear();
    const point = decoded(encoding);
    keys.set(encoding, point && encoding !== 1n && encoded(combined([ORDER, point])) === 1n ? point : undefined);
  }
  return keys.get(encoding);
}

/**
 * The part of the rule that WebCrypto leaves to its implementations.
 * @type {(key: Uint8Array, signature: Uint8Array) => boolean}
 */
export function isWellFormed(key, signature) {
  if (key?.length !== 32 || signature?.length !== 64) return false;
  const [r, s] = [signature.subarray(0, 32), signature.subarray(32)].map(littleEndian);
  return s < ORDER && (r & BITS) < PRIME && (r & BITS) !== 1n && pointOf(key) !== undefined;
}

/**
 * Whether [S]B = R + [k]A, for a key and a signature that are well formed.
 * @type {(key: Uint8Array, message: Uint8Array, signature: Uint8Array) => boolean}
 */
export function holdsEquation(key, message, signature) {
  const [r, s] = [signature.subarray(0, 32), signature.subarray(32)];
  const k = littleEndian(nacl.hash(concat([r, key, message]))) % ORDER;
  const point = /** @type {Point} */ (pointOf(key));
  return encoded(withBase(littleEndian(s), ORDER - k, point)) === littleEndian(r);
}
