// The encoding of posts and their tree, against the vectors that Java reads.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';
import {fromHex, hex} from 'kindling-client';
import * as format from '../../main/resources/org/kindling/web/kindling/posts.js';
import {seeded, seeds} from '../support/ledger.js';

const FILE = new URL('../../../../protocol/src/test/resources/vectors/topics.txt', import.meta.url);
const LINES = readFileSync(FILE, 'utf8').split('\n');
const POSTS = [['Swan'], ['Möwe', 'a-1'], ['']].map(([text, id]) => ({text, id}));

const vector = first => LINES.find(line => line.startsWith(`${first} `)).split(' ').slice(1);
const batchOf = posts => format.encodeBatch('boats', posts.map(format.encodePost)).inscription;

test('a batch has the bytes of its vector', () => {
  assert.deepEqual([hex(batchOf(POSTS))], vector('batch'));
  assert.deepEqual(format.decodeBatch('boats', batchOf(POSTS)), POSTS);
  assert.deepEqual(format.decodeBatch('goats', batchOf(POSTS)), []);
});

test('the path of the vector proves its post at one place only', () => {
  const made = {transaction: '02'.repeat(32), timeMillis: 1_800_000_000_000};
  const accounts = new Map(vector('entries').map((entry, i) => [entry, {nonce: Number(vector('words')[i])}]));

  const leaves = POSTS.map(post => format.leafOf(new Uint8Array(20).fill(1), {...post, ...made}));
  const [head, path] = [format.headIn({accounts}, 'boats'), vector('path').map(fromHex)];

  assert.deepEqual(leaves.map(hex), vector('leaves'));
  assert.deepEqual([0, 1, 2, 3].filter(from => format.hasRange(head, from, [leaves[1]], path)), [1]);
  assert.ok(format.hasRange(head, 0, leaves, []));
  assert.ok(!format.hasRange(head, 0, [...leaves, leaves[0]], []));
});

test('any posts are read back, and a damaged batch is read only if it is the encoding of other posts', () => {
  for (const next of seeds(300).map(seeded)) {
    const text = () => Array.from({length: next(5)}, () => ['a', '\0', '\ufeff', '\ufffd', '🚣'][next(5)]).join('');
    const posts = Array.from({length: 1 + next(3)}, () => ({text: text(), id: '~'.repeat(next(30)) || undefined}));
    const bytes = [...batchOf(posts)];

    bytes.splice(next(next(4) ? bytes.indexOf(0xff) : bytes.length), next(2), ...Array(next(2)).fill(next(256)));
    const read = format.decodeBatch('boats', Uint8Array.from(bytes));

    assert.deepEqual(format.decodeBatch('boats', batchOf(posts)), posts);
    if (read.length) assert.deepEqual([...batchOf(read)], bytes);
  }
});
