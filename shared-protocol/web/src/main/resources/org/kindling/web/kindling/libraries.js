// The libraries of this package. The wallet page replaces this file with one that loads them from its own host.
import nacl from 'tweetnacl';
import hashes from 'js-sha256';

const {sha256} = hashes;

export {nacl, sha256};

/** @param {URL} url of a file of this package */
export async function readText(url) {
  if (url.protocol !== 'file:') return (await fetch(url)).text();
  // In a variable, so that bundlers for browsers leave it alone.
  const files = 'node:fs/promises';
  return /** @type {Promise<string>} */ ((await import(files)).readFile(url, 'utf8'));
}
