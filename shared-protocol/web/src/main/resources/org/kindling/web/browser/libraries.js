// Served in place of kindling/libraries.js. Both scripts define globals.
import '../lib/nacl.js';
import '../lib/sha256.js';

export const {nacl, sha256} = /** @type {any} */ (globalThis);
