// Byte strings, their texts and their hashes.
import {check} from './errors.js';
import {sha256 as hasher} from './libraries.js';

/** @param {(Uint8Array | number[])[]} parts */
export function concat(parts) {
  const all = new Uint8Array(parts.reduce((size, part) => size + part.length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}

/** @type {(a: Uint8Array, b: Uint8Array) => boolean} */
export const equal = (a, b) => a.length === b.length && a.every((byte, i) => byte === b[i]);

/** @type {(text: string) => Uint8Array} */
export const utf8 = text => new TextEncoder().encode(text);

const HEX = Array.from({length: 256}, (_, byte) => byte.toString(16).padStart(2, '0'));

/** @type {(bytes: Uint8Array | number[]) => string} */
export const hex = bytes => [...bytes].map(byte => HEX[byte]).join('');

/** @type {(text: string) => Uint8Array} */
export function fromHex(text) {
  check(/^([0-9a-f]{2})*$/i.test(text), 'unreadable', 'This is not hexadecimal.');
  return Uint8Array.from(text.match(/../g) ?? [], pair => parseInt(pair, 16));
}

/** @type {(bytes: Uint8Array) => string} */
export const base64 = bytes => btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(''));

/** @type {(bytes: Uint8Array) => string} */
export const base64Url = bytes => base64(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');

/**
 * Reads both alphabets.
 * @type {(text: string) => Uint8Array}
 */
export function fromBase64(text) {
  const plain = text
    .replaceAll('-', '+')
    .replaceAll('_', '/')
    .replace(/={1,2}$/, '');
  check(/^[A-Za-z0-9+/]*$/.test(plain) && plain.length % 4 !== 1, 'unreadable', 'This text was cut or changed.');
  return Uint8Array.from(atob(plain), character => character.charCodeAt(0));
}

/** @type {(value: number, size: number) => Uint8Array} */
export const bigEndian = (value, size) =>
  Uint8Array.from({length: size}, (_, i) => Math.floor(value / 256 ** (size - 1 - i)) % 256);

/** @type {(size: number) => Uint8Array} */
export const random = size => crypto.getRandomValues(new Uint8Array(size));

/** @type {(...parts: (Uint8Array | number[])[]) => Uint8Array} */
export const sha256 = (...parts) => new Uint8Array(hasher.arrayBuffer(concat(parts)));

/**
 * The hash in the domain `kindling/TAG`.
 * @type {(tag: string, ...parts: (Uint8Array | number[])[]) => Uint8Array}
 */
export function tagged(tag, ...parts) {
  const name = utf8(`kindling/${tag}`);
  return sha256([name.length], name, ...parts);
}

/**
 * The SHA-256 of a file of any size, which is what a notarisation stores.
 * @param {Blob} file
 * @param {(share: number) => void} [onProgress]
 * @returns {Promise<Uint8Array>}
 */
export async function hashFile(file, onProgress) {
  const chunk = 1 << 22;
  const state = hasher.create();
  for (let at = 0; at < file.size; at += chunk) {
    onProgress?.(at / file.size);
    state.update(new Uint8Array(await file.slice(at, at + chunk).arrayBuffer()));
  }
  return new Uint8Array(state.arrayBuffer());
}
