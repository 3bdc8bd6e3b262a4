// A long text as several QR codes, which a camera may read in any order.
import {hex, tagged, utf8} from '../kindling/bytes.js';

/** A phone reads a code of this size from another phone's screen. */
const FRAME_CHARACTERS = 440;
const FRAME = /^kindling-part:([1-9]\d{0,2})\/([1-9]\d{0,2}):([0-9a-f]{8}):(.+)$/;

/** @param {string} text */
const checksumOf = text => hex(tagged('wallet-frames', utf8(text))).slice(0, 8);

/** @param {string} text one line of ASCII */
export function framesOf(text) {
  const count = Math.ceil(text.length / FRAME_CHARACTERS);
  const checksum = checksumOf(text);
  return Array.from({length: count}, (_, i) => {
    const part = text.slice(i * FRAME_CHARACTERS, (i + 1) * FRAME_CHARACTERS);
    return `kindling-part:${i + 1}/${count}:${checksum}:${part}`;
  });
}

/**
 * Adds a frame to those of the same text. A text that is no frame is whole as it is.
 * @param {string[]} parts what the last call has left
 * @param {string} scanned
 * @returns {{text?: string, parts: string[], count: number}}
 */
export function collected(parts, scanned) {
  const [, position, all, checksum] = FRAME.exec(scanned) ?? [];
  const count = Number(all);
  if (!checksum || Number(position) > count) return {text: scanned, parts, count: 1};
  const matches = [...parts, scanned].map(part => FRAME.exec(part) ?? []);
  const same = matches.filter(match => match[2] === all && match[3] === checksum);
  const found = new Map(same.map(match => [Number(match[1]), match]));
  if (found.size < count) return {parts: Array.from(found.values(), match => String(match[0])), count};
  const text = Array.from({length: count}, (_, i) => found.get(i + 1)?.[4]).join('');
  return {...(checksumOf(text) === checksum && {text}), parts: [], count};
}
