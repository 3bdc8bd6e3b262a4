import assert from 'node:assert/strict';
import {createHash} from 'node:crypto';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';
import {fileRecords, fromHex, hex} from 'kindling-client';
import {seeded, seeds} from '../support/ledger.js';

const {describe, idOf, isName, payloadOf, recordIn} = fileRecords;
const VECTORS = new URL('../../../../protocol/src/test/resources/vectors/files.txt', import.meta.url);
const BLOCK_BYTES = 16_384;

const sha256 = (...parts) => createHash('sha256').update(Buffer.concat(parts)).digest();

/** The tree of BEP 52, level by level. */
function rootOf(bytes) {
  const count = Math.ceil(bytes.length / BLOCK_BYTES);
  let nodes = Array.from({length: 2 ** Math.ceil(Math.log2(count))}, (_, i) =>
    i < count ? sha256(bytes.subarray(i * BLOCK_BYTES, (i + 1) * BLOCK_BYTES)) : Buffer.alloc(32)
  );
  while (nodes.length > 1) nodes = nodes.flatMap((node, i) => (i % 2 ? [] : sha256(node, nodes[i + 1])));
  return hex(nodes[0]);
}

function recordOf(random) {
  const hash = () => hex(sha256(Buffer.of(random(256))));
  const some = make => Array.from({length: 1 + random(3)}, make);
  const name = () => some(() => ['a.pdf', 'Büro', '収据', '<b>', '.x', '👩\u200d🚀'][random(6)]).join('/');
  const kind = ['add', 'add', 'add', 'remove', 'restore', 'erase'][random(6)];
  if (kind !== 'add') return {kind, ids: some(hash)};
  const files = some(() => ({name: name(), size: 1 + random(2 ** 32) * 16, sha256: hash(), root: hash()}));
  return {kind, files, ...(random(2) && {attachedTo: hash()})};
}

function vectors(kind) {
  const lines = readFileSync(VECTORS, 'utf8').split('\n');
  const found = lines.filter(line => line.startsWith(`${kind} `)).map(line => line.split(' ').slice(1));
  assert.ok(found.length >= 3, kind);
  return found;
}

const entryOf = (size, name) => describe(new Blob([Uint8Array.from({length: Number(size)}, (_, i) => i % 251)]), name);

test('hashes, records and ids are those of Java', async () => {
  for (const [size, whole, root] of vectors('content')) {
    assert.deepEqual(await entryOf(size, 'a'), {name: 'a', size: Number(size), sha256: whole, root});
  }
  for (const [owner, attachment, size, name, bytes, id] of vectors('add')) {
    const attached = attachment === '-' ? {} : {attachedTo: attachment};
    const record = {kind: 'add', files: [await entryOf(size, name)], ...attached};
    assert.equal(hex(payloadOf(record).inscription), bytes);
    assert.deepEqual(recordIn({inscription: fromHex(bytes)}), record);
    assert.equal(idOf(fromHex(owner), record.files[0], record.attachedTo), id);
  }
  for (const [kind, id, bytes] of vectors('change')) {
    assert.equal(hex(payloadOf({kind: kind.toLowerCase(), ids: [id]}).inscription), bytes);
  }
});

test('no name leaves its folder or hides a part of itself', () => {
  const refused = ['', '/etc', 'a//b', 'a/', '../a', 'a/. ./b', 'a\\b', 'a\nb', 'fdp.\u202eexe', '\ud800', '\ufeffa'];
  const tooLong = ['é'.repeat(128), 'a/'.repeat(512) + 'a'];
  const allowed = ['a', '.a/b..', 'é'.repeat(127), 'می\u200cرود', '🏴\u{e0067}\u{e0062}\u{e0073}\u{e007f}'];

  assert.deepEqual([...refused, ...tooLong, ...allowed].filter(isName), allowed);
});

test('a record that the peers would ignore is not made', async () => {
  const entry = await describe(new Blob(['text']), 'a');

  assert.throws(() => payloadOf({kind: 'add', files: [{...entry, name: '../a'}]}), {code: 'bad-file'});
  assert.throws(() => payloadOf({kind: 'add', files: [entry], attachedTo: 'abcd'}), {code: 'unreadable'});
  for (const ids of [[], Array(1_920).fill(entry.root)]) {
    assert.throws(() => payloadOf({kind: 'remove', ids}), {code: 'out-of-range'});
  }
});

for (const seed of seeds(3)) {
  test(`a file of any size has its SHA-256 and the root of BEP 52: seed ${seed}`, async () => {
    const random = seeded(seed);
    for (let round = 0; round < 8; round++) {
      const size = (1 + random(2 ** round + 1)) * BLOCK_BYTES - 1 + random(3);
      const bytes = Buffer.alloc(size, sha256(Buffer.of(round)).subarray(1));

      const entry = await describe(new Blob([bytes]), 'a');

      assert.deepEqual(entry, {name: 'a', size, sha256: hex(sha256(bytes)), root: rootOf(bytes)});
    }
  });

  test(`a record is read as it was written, and changed bytes as themselves or not at all: seed ${seed}`, () => {
    const random = seeded(seed);
    const verdicts = new Set();
    for (let round = 0; round < 300; round++) {
      const record = recordOf(random);
      const bytes = [...payloadOf(record).inscription];
      assert.deepEqual(recordIn({inscription: Uint8Array.from(bytes)}), record);
      const at = [random(bytes.length), 16 + random(10), bytes.length - random(8)][random(3)];
      bytes.splice(at, [0, 1, 1, Infinity][random(4)], ...(random(4) ? [random(2) ? random(256) : random(5)] : []));
      const inscription = Uint8Array.from(bytes);

      const found = recordIn({inscription});

      verdicts.add(Boolean(found));
      if (found) assert.deepEqual(payloadOf(found), {inscription});
    }
    assert.equal(verdicts.size, 2);
  });
}
