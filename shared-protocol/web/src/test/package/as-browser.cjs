// Runs a bundle with the globals of a page, and none of Node.
const {readFileSync} = require('node:fs');
const {runInNewContext} = require('node:vm');

const globals = {console, crypto, TextEncoder, TextDecoder, atob, btoa};
runInNewContext(`globalThis.window = globalThis.self = globalThis; ${readFileSync(process.argv[2], 'utf8')}`, globals);
