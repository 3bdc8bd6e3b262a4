// The canonical Protocol Buffers encoding. An absent field is 0, '', [] or, for bytes and messages, undefined.
import {concat, equal, utf8} from './bytes.js';
import {check} from './errors.js';
import {SCHEMA} from './schema.js';

/** @import {Fields, Schema} from './schema.js' */
/** @typedef {Record<string, any>} Message with the fields that schema.js lists */
/** @typedef {{tag: number, name: string, type: string, isList: boolean}} Field */

/** @type {Record<string, number>} */
const WIRE_TYPES = {uint: 0, fixed64: 1, fixed32: 5};
/** @type {Record<string, number>} */
const FIXED_SIZES = {fixed64: 8, fixed32: 4};
const DELIMITED = 2;
const UNREADABLE = 'This is damaged, or was made by a later release.';

/** @type {Record<string, Field[]>} */
const FIELDS = Object.fromEntries(
  Object.entries(SCHEMA).map(([message, fields]) => [
    message,
    Array.from(fields.matchAll(/(\d+) (\w+) (\w+)(\*?)/g), ([, number, name, type, star]) => ({
      tag: Number(number) * 8 + (WIRE_TYPES[type] ?? DELIMITED),
      name,
      type,
      isList: star === '*'
    }))
  ])
);

/**
 * An optional field that this message must have. Its absence is a TypeError, like that of any other field.
 * @type {<T>(field: T | undefined) => T}
 */
export function present(field) {
  if (field === undefined) throw new TypeError('A field of a message is missing.');
  return field;
}

/** @param {number} value */
function varint(value) {
  check(Number.isSafeInteger(value) && value >= 0, 'out-of-range', `${value} is no whole number up to 2^53 - 1.`);
  const bytes = [];
  for (; value >= 128; value = Math.floor(value / 128)) bytes.push((value % 128) + 128);
  return [...bytes, value];
}

/**
 * @template {keyof Schema} Name
 * @param {Name} type
 * @param {Partial<Fields<Name>>} message
 */
export function encode(type, message) {
  return write(type, message);
}

/** @type {(type: string, message: Message) => Uint8Array} */
function write(type, message) {
  const parts = [];
  for (const field of FIELDS[type]) {
    const given = message[field.name];
    if (given?.isView) continue; // see `watched` in movements.js
    for (const value of field.isList ? (given ?? []) : given ? [given] : []) {
      parts.push(varint(field.tag));
      if (field.type === 'uint') {
        parts.push(varint(value));
      } else if (field.type in FIXED_SIZES) {
        parts.push(value);
      } else {
        const bytes = field.type in FIELDS ? write(field.type, value) : field.type === 'string' ? utf8(value) : value;
        check(!Number(field.type) || bytes.length === Number(field.type), 'unreadable', UNREADABLE);
        parts.push(varint(bytes.length), bytes);
      }
    }
  }
  return concat(parts);
}

/**
 * Refuses every encoding but the canonical one, so that hashes of the result are those of the bytes.
 * @template {keyof Schema} Name
 * @param {Name} type
 * @param {Uint8Array} bytes
 * @returns {Fields<Name>}
 */
export function decode(type, bytes) {
  const message = read(type, bytes);
  check(equal(write(type, message), bytes), 'unreadable', UNREADABLE);
  return /** @type {Fields<Name>} */ (message);
}

/** @type {(type: string, bytes: Uint8Array) => Message} */
function read(type, bytes) {
  let at = 0;
  const number = () => {
    let value = 0;
    for (let factor = 1; ; factor *= 128) {
      check(at < bytes.length && factor <= 2 ** 49, 'unreadable', UNREADABLE);
      value += (bytes[at] % 128) * factor;
      check(Number.isSafeInteger(value), 'unreadable', UNREADABLE);
      if (bytes[at++] < 128) return value;
    }
  };
  /** @param {Field} field */
  const value = field => {
    if (field.type === 'uint') return number();
    const size = FIXED_SIZES[field.type] ?? number();
    check(size <= bytes.length - at, 'unreadable', UNREADABLE);
    const content = bytes.subarray(at, (at += size));
    if (field.type in FIELDS) return read(field.type, content);
    return field.type === 'string' ? new TextDecoder('utf-8', {ignoreBOM: true}).decode(content) : content;
  };
  /** @type {Message} */
  const message = {};
  for (const field of FIELDS[type]) {
    message[field.name] = field.isList ? [] : field.type === 'uint' ? 0 : field.type === 'string' ? '' : undefined;
  }
  while (at < bytes.length) {
    const tag = number();
    const field = FIELDS[type].find(known => known.tag === tag);
    check(field, 'unreadable', UNREADABLE);
    if (field.isList) message[field.name].push(value(field));
    else message[field.name] = value(field);
  }
  return message;
}
