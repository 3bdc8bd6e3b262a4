// Ed25519 keys and signatures.
import {concat, fromHex, hex, random} from './bytes.js';
import {holdsEquation, isWellFormed} from './curve.js';
import {check} from './errors.js';
import {nacl} from './libraries.js';

/** What stands before the seed in a private key of PKCS 8 (RFC 8410). */
const PKCS8_PREFIX = '302e020100300506032b657004220420';

/** A private key. It verifies each of its signatures with code that did not make it; see docs/decisions/0038. */
export class Key {
  #secret;
  /** @type {CryptoKey | undefined} */
  #imported;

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

  /**
   * Signs with TweetNaCl, and fails for the rare digest that it gets wrong. Prefer {@link Key#signAsync}.
   * @type {(digest: Uint8Array) => Uint8Array}
   */
  sign(digest) {
    const signature = nacl.sign.detached(digest, this.#secret);
    check(
      this.#isRight(digest, signature),
      'faulty-signature',
      'This device has computed a wrong signature, so nothing was sent. Try again, or use another device.'
    );
    return signature;
  }

  /**
   * Signs with WebCrypto, and as {@link Key#sign} where that lacks Ed25519, as over plain HTTP.
   * @param {Uint8Array} digest
   * @returns {Promise<Uint8Array>}
   */
  async signAsync(digest) {
    const signature = await this.#signedByWebCrypto(digest).catch(() => undefined);
    return signature && this.#isRight(digest, signature) ? signature : this.sign(digest);
  }

  /** @param {Uint8Array} digest */
  approve(digest) {
    return {operator: this.publicKey, signature: this.sign(digest)};
  }

  /** @param {Uint8Array} digest */
  async approveAsync(digest) {
    return {operator: this.publicKey, signature: await this.signAsync(digest)};
  }

  /** @type {(digest: Uint8Array, signature: Uint8Array) => boolean} */
  #isRight(digest, signature) {
    return isWellFormed(this.publicKey, signature) && holdsEquation(this.publicKey, digest, signature);
  }

  /** @param {Uint8Array} digest */
  async #signedByWebCrypto(digest) {
    if (!this.#imported) {
      const pkcs8 = concat([fromHex(PKCS8_PREFIX), this.#secret.subarray(0, 32)]);
      this.#imported = await crypto.subtle.importKey('pkcs8', pkcs8, 'Ed25519', false, ['sign']);
    }
    return new Uint8Array(await crypto.subtle.sign('Ed25519', this.#imported, Uint8Array.from(digest)));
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
