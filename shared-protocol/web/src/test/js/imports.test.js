// The directions in which modules depend on each other. Imports on demand count; those of types do not.
import assert from 'node:assert/strict';
import {readdirSync} from 'node:fs';
import {test} from 'node:test';
import {fileURLToPath} from 'node:url';
import {buildSync} from 'esbuild';

const WEB = fileURLToPath(new URL('../../main/resources/org/kindling/web/', import.meta.url));
const {inputs} = buildSync({
  absWorkingDir: WEB,
  entryPoints: readdirSync(WEB, {recursive: true}).filter(name => name.endsWith('.js')),
  external: ['../lib/*'],
  packages: 'external',
  format: 'esm',
  outdir: 'unused',
  bundle: true,
  splitting: true,
  metafile: true,
  write: false
}).metafile;
const IMPORTS = Object.fromEntries(
  Object.entries(inputs).map(([file, {imports}]) => [file, imports.map(each => each.path)])
);

/** @type {(imports: Record<string, string[]>) => string[]} */
function cycles(imports) {
  const seen = new Set();
  /** @type {(file: string, path: string[]) => string[]} */
  const visit = (file, path) => {
    if (path.includes(file)) return [[...path.slice(path.indexOf(file)), file].join(' > ')];
    if (seen.has(file)) return [];
    seen.add(file);
    return (imports[file] ?? []).flatMap(next => visit(next, [...path, file]));
  };
  return Object.keys(imports).flatMap(file => visit(file, []));
}

test('no module imports itself through others', () => {
  assert.deepEqual(cycles(IMPORTS), []);
});

test('a cycle is found, also through an import on demand', () => {
  assert.notDeepEqual(cycles({...IMPORTS, 'wallet/cosign.js': ['wallet/more.js']}), []);
  assert.deepEqual(cycles({a: ['b', 'c'], b: ['c'], c: ['d'], d: ['b']}), ['b > c > d > b']);
});

test('plans import no screen, text, storage or client', () => {
  const used = Object.keys(IMPORTS).flatMap(file => (file.startsWith('wallet/plans/') ? IMPORTS[file] : []));
  const allowed = /^wallet\/plans\/|^kindling\/(bytes|codec|payloads|requests|schedules)\.js$/;

  assert.ok(used.length);
  used.forEach(file => assert.match(file, allowed));
});
