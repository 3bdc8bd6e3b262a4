// Finds a value of URL-safe Base64 in a mail or a chat message, which may wrap it, quote it and go on after it.

/** Blanks, invisible hints, marks of quoted lines, soft breaks (RFC 2045) and escapes. */
const GAP = /[\s\p{Cf}>|=\\]+/u;
const STARTS_MAX = 8;
const ENDS_MAX = 256;

/**
 * What may be the value behind each occurrence of a marker, longest first. The end of a wrapped value cannot be seen,
 * so the caller recognises the whole one by its checksum or its signatures.
 * @param {string} text
 * @param {RegExp} marker global; without the characters of a gap
 * @returns {Generator<{found: RegExpMatchArray, value: string}>}
 */
export function* candidates(text, marker) {
  // Word processors replace hyphens.
  const pieces = text
    .replace(/[\u2013\u2014]/g, '--')
    .replace(/[\u2010\u2011]/g, '-')
    .split(GAP);
  const joined = pieces.join('');
  let length = 0;
  const gaps = new Set(pieces.map(piece => (length += piece.length)));
  for (const found of [...joined.matchAll(marker)].slice(0, STARTS_MAX)) {
    const start = found.index + found[0].length;
    let end = start + joined.slice(start).search(/[^\w-]|$/);
    for (let ends = 0; end > start && ends < ENDS_MAX; end--) {
      if (gaps.has(end) || /[^a-z\d]/i.test(joined[end])) {
        ends++;
        yield {found, value: joined.slice(start, end)};
      }
    }
  }
}
