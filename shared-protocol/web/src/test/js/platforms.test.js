// The package in bundles, in old browsers and with the `fetch` of Node.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {once} from 'node:events';
import {readFileSync, readdirSync} from 'node:fs';
import {createServer} from 'node:http';
import {tmpdir} from 'node:os';
import {test} from 'node:test';
import {fileURLToPath} from 'node:url';
import {setFlagsFromString} from 'node:v8';
import {runInNewContext} from 'node:vm';
import {buildSync, transformSync} from 'esbuild';
import {Client, hex, keyOfWords, newWords} from 'kindling-client';
import {Ledger} from '../support/ledger.js';

const WEB = new URL('../../main/resources/org/kindling/web/', import.meta.url);
const source = path => readFileSync(new URL(path, WEB), 'utf8');

test('a bundle for Node needs no other file to derive a key', async () => {
  const contents = `import {hex, keyOfWords, newWords} from 'kindling-client';
    newWords(new Uint8Array(32)).then(keyOfWords).then(key => console.log(hex(key.publicKey)));`;
  const stdin = {contents, resolveDir: fileURLToPath(WEB)};
  const [bundle] = buildSync({stdin, bundle: true, platform: 'node', write: false}).outputFiles;

  const printed = execFileSync(process.execPath, ['-'], {input: bundle.text, cwd: tmpdir(), encoding: 'utf8'});

  assert.equal(printed.trim(), hex((await keyOfWords(await newWords(new Uint8Array(32)))).publicKey));
});

test('the page has no syntax and no well-known function that Safari 15 or Chrome 100 lacks', () => {
  const later = [
    /\.(at|findLast|findLastIndex|toSorted|toReversed|toSpliced|with|throwIfAborted|randomUUID|showModal)\(/,
    /AbortSignal\.\w+\(|Object\.(hasOwn|groupBy)|Promise\.withResolvers|Array\.fromAsync|URL\.canParse/,
    /structuredClone|BroadcastChannel|navigator\.locks/
  ];
  // Both have property escapes; esbuild also asks for the latest version of Unicode.
  const supported = {'regexp-unicode-property-escapes': true};
  for (const path of readdirSync(WEB, {recursive: true}).filter(name => name.endsWith('.js'))) {
    const [old, latest] = [['safari15', 'chrome100'], 'esnext'].map(target =>
      transformSync(source(path), {target, supported})
    );
    assert.equal(old.code, latest.code, path);
    later.forEach(pattern => assert.equal(pattern.exec(old.code)?.[0], undefined, path));
  }
});

test('the script that says that a browser is too old has the syntax of ES5', () => {
  const [old, latest] = ['es5', 'esnext'].map(target => transformSync(source('wallet/retry.js'), {target}));
  assert.equal(old.code, latest.code);
});

/** A client of a stub on loopback that signs in anyone, and leaves all other requests to a function. */
async function stubbed(context, answer) {
  const server = createServer((request, response) =>
    ['/v1/session', '/v1/wallets'].includes(request.url) ? response.end('{"urls": []}') : answer(response)
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  context.after(() => server.close().closeAllConnections());
  return new Client(new Ledger().saved([`http://127.0.0.1:${server.address().port}`]), {patienceMillis: 0});
}

test('a stream ends on its signal and closes its connection, also after a garbage collection', async context => {
  setFlagsFromString('--expose-gc');
  let closed;
  const client = await stubbed(context, response => {
    closed = once(response, 'close');
    response.write(': open\n\n');
  });
  const stop = new AbortController();
  const events = client.peers.all[0].events('/v1/events/final', stop.signal);
  await events.next();
  const next = events.next();
  await new Promise(setImmediate);
  runInNewContext('gc')();

  stop.abort();

  await assert.rejects(next, {code: 'unreachable'});
  await closed;
});

for (const after of ['0', undefined]) {
  test(`watch ends on its signal while a peer is silent, ${after ? 'with' : 'without'} a cursor`, async context => {
    const stop = new AbortController();
    const client = await stubbed(context, () => stop.abort());

    assert.equal((await client.watch({after, signal: stop.signal}).next()).done, true);
  });
}

test('a redirect is not followed', async context => {
  let requests = 0;
  const client = await stubbed(context, response => response.writeHead(302, {Location: `/${++requests}`}).end());

  await assert.rejects(client.prove([]), {code: 'unreachable'});
  assert.equal(requests, 1);
});
