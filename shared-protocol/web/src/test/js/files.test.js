// The files of a club, against peers that fail and lie.
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {fileRecords, files} from 'kindling-client';
import {key, seeded, seeds} from '../support/ledger.js';
import {Network, URLS, withTimers} from '../support/network.js';
import {FilePeers} from '../support/file-peers.js';

const ANNA = key(1);
const MIB = 2 ** 20;
const BYTES = Uint8Array.from({length: 2.5 * MIB}, (_, i) => i % 251);
const NAME = {name: 'minutes.pdf'};

function world(context) {
  const network = new Network(context);
  return {peers: new FilePeers(network), client: network.client(ANNA), ledger: network.ledger};
}

test('a second add goes on where the upload broke, and lists nothing twice', async context => {
  const {peers, client, ledger} = world(context);
  peers.faultOf = url => (Number(url.searchParams.get('offset')) >= MIB ? 'down' : undefined);
  await assert.rejects(files.add(client, new Blob([BYTES]), NAME), {code: 'unreachable'});
  peers.faultOf = () => undefined;
  const shares = [];

  const onProgress = (step, share) => step === 'uploading' && shares.push(share);
  const file = await files.add(client, new Blob([BYTES]), {...NAME, onProgress});

  assert.deepEqual(shares, [0.4, 0.6, 0.8]);
  assert.equal(ledger.final.length, 1);
  assert.equal(Buffer.compare(await files.get(client, file.id), BYTES), 0);
});

for (const isDiscarded of [false, true]) {
  test(`an upload outlasts a proxy's timeout, and learns that it is ${isDiscarded ? 'wrong' : 'whole'}`, async t => {
    const {client} = world(t);
    const direct = globalThis.fetch;
    const offsets = [];
    globalThis.fetch = async (url, options) => {
      const answer = await direct(url, options);
      if (options.method !== 'PUT') return answer;
      const count = offsets.push(Number(new URL(url).searchParams.get('offset')) / MIB);
      if (count === 6) return new Response('<h1>Gateway Time-out</h1>', {status: 504});
      if (count === 7) return Response.json({reason: 'busy'}, {status: 503});
      return count === 8 && isDiscarded ? Response.json({received: 0}) : answer;
    };

    await withTimers(t, files.add(client, new Blob([BYTES]), NAME));

    assert.deepEqual(offsets, [0, 0, 0.5, 1, 1.5, 2, 2.5, 2.5, ...(isDiscarded ? [0] : [])]);
  });
}

test('nothing is signed unless a peer has room, and a peer of an earlier release hides no reason', async context => {
  const {peers, client, ledger} = world(context);

  for (const [faults, code] of [
    [['old', 'old', 'down'], 'no-files'],
    [['old', 'not-storing', 'old'], 'not-storing']
  ]) {
    peers.faultOf = url => faults[URLS.indexOf(url.origin)];
    await assert.rejects(files.add(client, new Blob(['text']), NAME), {code});
  }

  assert.equal(ledger.final.length, 0);
});

test('a peer cannot rename a file, move it to another payment or invent one', async context => {
  const {peers, client} = world(context);
  const [paid, other] = ['aa', 'bb'].map(byte => byte.repeat(32));
  const file = await files.add(client, new Blob(['text']), {...NAME, attachedTo: paid});

  peers.change = answer => ({...answer, name: 'forged.pdf', attachedTo: other, ownerKey: other});
  assert.deepEqual(await files.list(client), [file]);
  assert.deepEqual(await files.list(client, {attachedTo: [other]}), []);
  peers.change = answer => ({...answer, id: other});
  assert.deepEqual(await files.list(client), []);
});

test('a wait for copies that do not come ends with its reason', async context => {
  const {client} = world(context);

  await assert.rejects(files.add(client, new Blob(['text']), {...NAME, copies: 1, timeoutMillis: 0}), /Fewer than 1/);
});

for (const seed of seeds(3)) {
  test(`get gives the bytes of the record if one peer is honest, and never others: seed ${seed}`, async context => {
    const [{peers, client}, random] = [world(context), seeded(seed)];
    const {id} = await files.add(client, new Blob([BYTES]), NAME);
    // This peer names the hash of what the liars send.
    const {sha256} = await fileRecords.describe(new Blob([BYTES.map(byte => byte ^ 1)]), 'any');
    peers.change = answer => ({...answer, sha256});

    for (let round = 0; round < 4; round++) {
      const faults = URLS.map(() => ['tampers', 'tampers-and-dies', 'cuts', undefined][random(4)]);
      peers.faultOf = url => faults[URLS.indexOf(url.origin)];
      const bytes = files.get(client, id);

      if (faults.includes(undefined)) assert.equal(Buffer.compare(await bytes, BYTES), 0, `${faults}`);
      else await assert.rejects(bytes, {code: /forged-file|unreachable/}, `${faults}`);
    }
  });
}
