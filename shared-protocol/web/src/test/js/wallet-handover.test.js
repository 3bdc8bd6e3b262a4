import assert from 'node:assert/strict';
import {test} from 'node:test';
import {Outbox, addressOf, isOpen, transactionOf} from 'kindling-client';
import {
  codeOf,
  isBehindGap,
  keptPinned,
  parseCode,
  pinned
} from '../../main/resources/org/kindling/web/wallet/handover.js';
import {key, seeded, seeds} from '../support/ledger.js';
import {Network} from '../support/network.js';

const ANNA = key(1);
const SHOP = addressOf(key(2).publicKey);
const FAULTS = ['down', 'lost-answer', 'swallows', 'withholds', 'lags'];
const RESEND_MILLIS = 11_000;

const payment = reference => ({transfer: {payments: [{to: SHOP, amount: 100}], reference}});
const made = network => network.ledger.final.map(({body}) => body.transfer.reference);
const code = outbox => codeOf({words: 'some words', link: '#join=', outbox, timeMillis: Date.now()});

/** An outbox with a store like that of the page. */
function device(network, entries = []) {
  const store = {read: () => entries, write: next => (entries = keptPinned(next))};
  const handOver = () => code((entries = pinned(entries, () => network.ledger.nonceOf(ANNA.publicKey))));
  return {outbox: new Outbox(network.client(ANNA), ANNA, store), read: store.read, handOver};
}

for (const seed of seeds(6, 200)) {
  test(`copies of a wallet make a payment once, or all say that it was not made (${seed})`, async context => {
    const below = seeded(seed);
    const network = new Network(context);
    const old = device(network);
    const references = ['dues', 'cake', 'coffee'];
    for (const reference of references) {
      old.outbox.add(payment(reference));
      if (below(3) === 0) await old.outbox.flush();
    }
    const text = old.handOver();
    const devices = [old];
    const hasRival = seed % 2 === 0;

    network.faultOf = () => FAULTS[below(5 * FAULTS.length)];
    const laptop = device(network);
    for (let step = 0; step < 12; step++) {
      if (step % 5 === 0) devices.push(device(network, parseCode(text).outbox));
      if (hasRival && step % 4 === 0) laptop.outbox.add(payment(`other ${step}`));
      await [laptop, ...devices][below(devices.length + 1)].outbox.flush().catch(() => undefined);
      if (below(2)) network.produce({choose: below, millis: RESEND_MILLIS});
    }
    network.faultOf = () => undefined;
    for (let round = 0; round < 8; round++) {
      for (const {outbox} of [...devices, laptop]) await outbox.flush();
      network.produce({choose: below, millis: RESEND_MILLIS});
    }

    for (const reference of references) {
      const times = made(network).filter(each => each === reference).length;
      const left = devices.flatMap(each =>
        each.read().filter(entry => transactionOf(entry).body.transfer.reference === reference)
      );
      assert.ok(times === 1 || (times === 0 && hasRival), `${reference} was made ${times} times`);
      assert.equal(left.length, times ? 0 : devices.length, `what the devices show of ${reference}`);
      assert.ok(!left.some(isOpen));
    }
  });
}

test('a copied payment is not taken for an earlier, equal one, also by a phone that is behind', async context => {
  const network = new Network(context);
  const laptop = device(network);
  laptop.outbox.add(payment('coffee'));
  await laptop.outbox.flush();
  network.produce({millis: RESEND_MILLIS});
  network.produce({millis: RESEND_MILLIS});
  const offline = device(network);
  network.pass(-300_000);
  offline.outbox.add(payment('coffee'));
  network.pass(300_000);
  const moved = device(
    network,
    pinned(offline.read(), () => 0)
  );

  for (let round = 0; round < 3; round++) {
    await moved.outbox.flush();
    network.produce({millis: RESEND_MILLIS});
  }

  assert.deepEqual(made(network), ['coffee']);
  assert.deepEqual(
    moved.read().map(entry => entry.state),
    ['expired']
  );
});

test('a copied payment gives way to an equal one of another device, but not to its equal neighbour', async context => {
  const network = new Network(context);
  const [offline, restored] = [device(network), device(network)];
  ['drink', 'coffee', 'coffee', 'dues'].forEach(reference => offline.outbox.add(payment(reference)));
  restored.outbox.add(payment('dues'));
  await restored.outbox.flush();
  network.produce({millis: RESEND_MILLIS});
  const copied = pinned(offline.read(), () => 0);
  const [old, moved] = [device(network, copied), device(network, copied)];

  for (const {outbox} of [moved, moved, moved, moved, old, old, old]) {
    await outbox.flush();
    network.produce({millis: RESEND_MILLIS});
  }

  assert.deepEqual(made(network), ['dues', 'coffee', 'coffee']);
  for (const {read} of [moved, old]) {
    assert.deepEqual(
      read().map(entry => entry.code),
      ['displaced', 'sent-elsewhere']
    );
  }
});

test('a copied payment is known to wait for a nonce that none has', context => {
  const phone = device(new Network(context));
  ['dues', 'beer'].forEach(reference => phone.outbox.add(payment(reference)));
  const [dues, beer] = pinned(phone.read(), () => 3);
  const withGap = [{...dues, state: 'expired'}, beer];

  assert.deepEqual(
    [isBehindGap([dues, beer], beer, 3), isBehindGap(withGap, beer, 3), isBehindGap(withGap, beer, 4)],
    [false, true, false]
  );
});

test('a copied repetition is not taken for the payment of another device by a phone that is behind', async context => {
  const network = new Network(context);
  const [phone, laptop] = [device(network), device(network)];
  network.faultOf = url => (url.pathname === '/v1/txs/next' ? 'false-refusal' : undefined);
  phone.outbox.add(payment('coffee'));
  await phone.outbox.flush();
  network.faultOf = () => undefined;
  network.pass(RESEND_MILLIS);
  laptop.outbox.add(payment('coffee'));
  await laptop.outbox.flush();
  network.produce({choose: count => count - 1});
  network.pass(-300_000);
  phone.outbox.add(payment('coffee'));
  network.pass(300_000);
  phone.handOver();

  await phone.outbox.flush();
  await phone.outbox.flush();

  assert.deepEqual([made(network), phone.read().map(entry => entry.code)], [['coffee'], ['sent-elsewhere']]);
});

test('a code survives wrapping, and one that is cut or changed anywhere is refused', () => {
  const below = seeded(1);
  const text = code([]);
  const start = text.indexOf(':') + 1;

  assert.equal(parseCode(`Here:\n${text.replace(/.{30}/g, '$&\n')}\nBye`).words, 'some words');
  for (let i = 0; i < 300; i++) {
    const at = start + below(text.length - start - 1);
    const other = String.fromCharCode(65 + below(26));
    for (const damaged of [text.slice(0, at), text.slice(0, at) + other + text.slice(at + 1)]) {
      if (damaged !== text) assert.throws(() => parseCode(damaged), /cut or changed/);
    }
  }
});

test('a code with a payment that has no fixed nonce is refused, and so is one of yesterday', context => {
  const network = new Network(context);
  const phone = device(network);
  phone.outbox.add(payment('dues'));

  assert.throws(() => parseCode(code(phone.read())), /cut or changed/);
  const text = phone.handOver();
  assert.equal(parseCode(text).outbox.length, 1);
  network.produce({millis: 86_400_000});
  assert.throws(() => parseCode(text), /more than a day old/);
});
