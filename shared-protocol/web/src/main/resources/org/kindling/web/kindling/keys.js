// Ed25519 keys and signatures.
import {fromHex, hex, random} from './bytes.js';
import {holdsEquation, isWellFormed} from './curve.js';
import {nacl} from './libraries.js';

/** A private key. */
export class Key {
  #secret;

  /** @param {Uint8Array} [seed] 32 bytes; random if left out */
  constructor(seed = random(32)) {
    const pair = nacl.sign.keyPair.fromSeed(seed);
    this.#secret = pair.secretKey;
    /** @type {Uint8Array} */
    this.publicKey = pair.publicKey;
  }

  /** @param {string} seed as {@link Key#seed} gives it */
  static of(seed) {
    return new Key(fromHex(seed));
  }

  /** The secret, in hex. */
  seed() {
    return hex(this.#secret.slice(0, 32));
  }

  /** @type {(digest: Uint8Array) => Uint8Array} */
  sign(digest) {
    return nacl.sign.detached(digest, this.#secret);
  }

  /** @param {Uint8Array} digest */
  approve(digest) {
    return {operator: this.publicKey, signature: this.sign(digest)};
  }
}

/**
 * Verifies with WebCrypto, which is faster, and in JavaScript where that lacks Ed25519, as over plain HTTP.
 * @type {(key: Uint8Array, message: Uint8Array, signature: Uint8Array) => Promise<boolean>}
 */
export async function isSigned(key, message, signature) {
  if (!isWellFormed(key, signature)) return false;
  try {
    const imported = await crypto.subtle.importKey('raw', Uint8Array.from(key), 'Ed25519', false, ['verify']);
    return await crypto.subtle.verify('Ed25519', imported, Uint8Array.from(signature), Uint8Array.from(message));
  } catch {
    return holdsEquation(key, message, signature);
  }
}

/**
 * Whether all approvals are signatures of a digest, each by another key.
 * @type {(approvals: {operator: Uint8Array, signature: Uint8Array}[], digest: Uint8Array) => Promise<boolean>}
 */
export async function areSigned(approvals, digest) {
  const results = await Promise.all(approvals.map(each => isSigned(each.operator, digest, each.signature)));
  return results.every(Boolean) && new Set(approvals.map(each => hex(each.operator))).size === approvals.length;
}
