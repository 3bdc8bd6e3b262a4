// No wrong signature leaves a key, whichever code has made it.
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {Key, Outbox, addressOf, fromHex, hex} from 'kindling-client';
import nacl from 'tweetnacl';
import {holdsEquation} from '../../main/resources/org/kindling/web/kindling/curve.js';
import {key} from '../support/ledger.js';
import {Network} from '../support/network.js';

// Found by a search for scalars with large bytes, whose product overflows a carry of TweetNaCl 0.14.5.
const SEED = fromHex('16b58d'.padStart(64, '0'));
const DIGEST = fromHex('380cd'.padStart(64, '0'));
/** By OpenSSL. */
const SIGNATURE =
  '425bc1e0f71d0f1c64e553ea6435219d33f52ce3d0b73777c4e8a8635fcca705' +
  'f35f2d821d2ad3c58b07430f849f4e8158f5a450fcaecb4544e82c93e9c3890e';

const withoutWebCrypto = context => context.mock.getter(globalThis, 'crypto', () => ({}));

test('a digest that TweetNaCl signs wrongly gets its right signature from WebCrypto', async () => {
  assert.notEqual(hex(nacl.sign.detached(DIGEST, nacl.sign.keyPair.fromSeed(SEED).secretKey)), SIGNATURE);

  assert.equal(hex(await new Key(SEED).signAsync(DIGEST)), SIGNATURE);
});

test('without WebCrypto that digest gets no signature, and another one the same as with it', async context => {
  const [signer, other] = [new Key(SEED), new Uint8Array(32)];
  const expected = await signer.signAsync(other);
  withoutWebCrypto(context);

  assert.throws(() => signer.sign(DIGEST), {code: 'faulty-signature'});
  await assert.rejects(signer.signAsync(DIGEST), {code: 'faulty-signature'});
  assert.deepEqual(await signer.signAsync(other), expected);
});

test('a wrong signature of WebCrypto is replaced', async context => {
  context.mock.method(crypto.subtle, 'sign', async () => key(2).sign(DIGEST).buffer);

  assert.deepEqual(await key(1).signAsync(DIGEST), key(1).sign(DIGEST));
});

test('a payment waits while its signature is wrong, and is made once it is right', async context => {
  const network = new Network(context);
  let entries = [];
  const outbox = new Outbox(network.client(key(1)), key(1), {read: () => entries, write: next => (entries = next)});
  outbox.add({transfer: {payments: [{to: addressOf(key(2).publicKey), amount: 1}]}});
  const wrong = key(2).sign(DIGEST);
  const {detached} = nacl.sign;
  const webCrypto = context.mock.method(crypto.subtle, 'sign', async () => wrong.buffer);
  context.mock.method(nacl.sign, 'detached', (digest, secret) =>
    hex(secret.slice(32)) === hex(key(1).publicKey) ? wrong : detached(digest, secret)
  );

  await assert.rejects(outbox.flush(), {code: 'faulty-signature'});
  assert.deepEqual([network.waiting.size, entries[0].state, entries[0].id], [0, 'waiting', undefined]);
  webCrypto.mock.restore();
  await outbox.flush();

  assert.deepEqual([...network.waiting.keys()], [entries[0].id]);
});

test('a key that is used often accepts and refuses the same signatures with its table', async context => {
  const signer = new Key(SEED);
  const fallback = context.mock.method(nacl.sign, 'detached');

  for (let round = 0; round < 200; round++) {
    const digest = new Uint8Array(32).fill(round);
    const signature = await signer.signAsync(digest);
    signature[round % 64] ^= 128 >> Math.floor(round / 64);
    assert.ok(!holdsEquation(signer.publicKey, digest, signature), `round ${round}`);
  }

  assert.equal(fallback.mock.callCount(), 0);
  assert.throws(() => signer.sign(DIGEST), {code: 'faulty-signature'});
});
