// What a chosen file would give away; `kindling file add` looks for the same.
import {decode} from '../kindling/codec.js';
import {parseLink} from '../kindling/index.js';
import {WORDS} from '../kindling/wordlist.js';

const SEARCHED_BYTES = 2 ** 20;
const ENTRIES_MAX = 200;
const NAME = /\.(wallet|capsule|invitation|kindling|letter)$|^network\.spec$/i;
const MAGICS = ['KINDFIL\0', 'KINDLOG\0', 'KINDNET\0', 'kindling statement proof '];
/** Without gaps: wallet files, codes that move a wallet, capsules, offers to partners, PEM and tokens. */
const KEYS =
  /kindling(-wallet-\d[\da-f]{64}|(-wallet|-partner)?:[\w-]{150})|PRIVATEKEY-----[\w+/]{40}|^[\da-f]{64}$/i;
const MARKUP = /<[^<>]*>|&#?\w{1,8};|\\(par|line|tab|cell|[nrt])/g;
const TYPED = new Set(WORDS.flatMap(word => [word, word.slice(0, 4)]));
/** Of 24 words in a row; one may be mistyped. */
const [WORD_COUNT, DISTINCT_MIN] = [24, 18];
/** Exif's entry GPSLatitudeRef in both byte orders; XMP; videos. */
const PLACES = [
  ...['N', 'S'].flatMap(side => [`\0\x01\0\x02\0\0\0\x02${side}`, `\x01\0\x02\0\x02\0\0\0${side}`]),
  ...['exif:GPSLatitude', '\xa9xyz\0', 'location.ISO6709']
];

/** One character for each byte. @param {Blob} content */
const rawText = async content => new TextDecoder('latin1').decode(await content.arrayBuffer());

/** @param {() => unknown} parse */
function holds(parse) {
  try {
    return Boolean(parse());
  } catch {
    return false;
  }
}

/** @param {string} text */
function hasWords(text) {
  const words = (text.toLowerCase().match(/[a-z]+/g) ?? []).filter(word => word !== 'word');
  let known = 0;
  return words.some((word, at) => {
    known += Number(TYPED.has(word)) - Number(TYPED.has(words[at - WORD_COUNT]));
    return known >= WORD_COUNT - 1 && new Set(words.slice(Math.max(0, at - WORD_COUNT), at + 1)).size >= DISTINCT_MIN;
  });
}

/** @param {string} raw in any encoding, of which only the ASCII counts */
function isSecret(raw) {
  const text = raw.replaceAll('\0', '').replace(/=\r?\n/g, '').replace(/[^ -~]+/g, ' ');
  /** @param {string} form */
  const has = form =>
    KEYS.test(form.replace(/[ >]/g, '')) ||
    form.split(/(?=#join)/).some(link => link.startsWith('#join') && holds(() => parseLink(link).invitation)) ||
    hasWords(form);
  return MAGICS.some(magic => raw.includes(magic)) || has(text) || has(text.replace(MARKUP, ' '));
}

/** The beginning of an entry of a ZIP file. @param {Blob} packed */
async function inflated(packed) {
  let raw = '';
  try {
    const reader = packed.stream().pipeThrough(new DecompressionStream('deflate-raw')).getReader();
    for (let part = await reader.read(); !part.done && raw.length < SEARCHED_BYTES; part = await reader.read()) {
      raw += new TextDecoder('latin1').decode(part.value);
    }
  } catch {
    // It is not compressed, or in a way that this browser lacks.
  }
  return raw;
}

/**
 * Whether it has a key, the words of a wallet, an invitation or a spec; also inside ZIP and office documents.
 * @param {File} file
 */
export async function hasSecret(file) {
  const start = await rawText(file.slice(0, SEARCHED_BYTES));
  const bytes = await file.arrayBuffer();
  if (NAME.test(file.name) || isSecret(start) || holds(() => decode('Spec', new Uint8Array(bytes)).addressPrefix)) {
    return true;
  }
  const view = new DataView(bytes);
  const zip = start.startsWith('PK') ? await rawText(file) : '';
  // The central directory has the size and the place of each entry (PKWARE's APPNOTE, 4.3.12).
  for (let at = 0, count = 0; (at = zip.indexOf('PK\x01\x02', at + 1)) > 0 && count < ENTRIES_MAX; count++) {
    const header = at + 46 <= zip.length ? view.getUint32(at + 42, true) : at;
    if (header + 30 > at) continue;
    const from = header + 30 + view.getUint16(header + 26, true) + view.getUint16(header + 28, true);
    if (isSecret(await inflated(file.slice(from, from + view.getUint32(at + 20, true))))) return true;
  }
  return false;
}

/** Whether a photo or a video tells where it was taken. @param {Blob} file */
export async function hasLocation(file) {
  const ends = await rawText(new Blob([file.slice(0, SEARCHED_BYTES), file.slice(-SEARCHED_BYTES)]));
  return PLACES.some(place => ends.includes(place));
}
