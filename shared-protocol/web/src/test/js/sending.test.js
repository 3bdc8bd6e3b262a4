// The three outcomes of a payment without an id.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';
import {Key, KindlingError, Outbox, addressOf, isOpen, signed} from 'kindling-client';
import {idOf, offer} from '../../main/resources/org/kindling/web/kindling/submissions.js';
import {sentence} from '../../main/resources/org/kindling/web/wallet/refusals.js';
import {key, seeded, seeds, textOf} from '../support/ledger.js';
import {Network, URLS, problem, refusal, withTimers} from '../support/network.js';

const {answers} = JSON.parse(readFileSync(new URL('../resources/submissions.json', import.meta.url), 'utf8'));
const [ANNA, SHOP] = [key(1), textOf(key(2))];
const NEXT = '/v1/txs/next';

const payment = amount => ({transfer: {payments: [{to: addressOf(key(2).publicKey), amount}]}});
const inStep = context => Object.assign(new Network(context), {isInStep: true});
const signedBy = async (client, amount) => signed({body: await client.draft(payment(amount), ANNA.publicKey)}, ANNA);
const failureOf = promise => promise.then(assert.fail, error => error);
const responseOf = ({status, contentType, body}, id = '') =>
  new Response(body.replaceAll('$ID', id) || null, {status, headers: {'Content-Type': contentType}});

async function readingOf(network, client, transaction, answer) {
  network.faultOf = url => url.pathname === NEXT && responseOf(answer, idOf(transaction));
  const verdicts = await offer(client, [transaction]).catch(error => assert.ok(error instanceof KindlingError, error));
  return verdicts?.[0].reading ?? 'unknown';
}

test('the recorded answers are read as the Java client reads them', async context => {
  const network = inStep(context);
  const client = network.client(ANNA);
  const transaction = await signedBy(client, 1);

  for (const answer of answers) {
    assert.equal(await readingOf(network, client, transaction, answer), answer.reading, answer.name);
  }
});

for (const seed of seeds(2)) {
  test(`no answer without the id is an acknowledgement, and none breaks the client: seed ${seed}`, async context => {
    const [network, random] = [inStep(context), seeded(seed)];
    const client = network.client(ANNA);
    const transaction = await signedBy(client, 1);
    const values = [undefined, null, 422, 409, '422', 'not-next', 'logged', [], {toString: 1}, ['$ID'], true];

    for (let round = 0; round < 100; round++) {
      const element = {...problem('not-next'), id: '', level: 'logged'};
      for (const field of Object.keys(element)) if (!random(3)) element[field] = values[random(values.length)];
      const answer = {status: [200, 200, 422][random(3)], body: JSON.stringify(random(4) ? [element] : element)};

      assert.notEqual(await readingOf(network, client, transaction, answer), 'accepted', answer.body);
    }
  });
}

test('whatever replaces the answer, a payment is unknown, and is found made later', async context => {
  const network = inStep(context);
  const client = network.client(ANNA);

  for (const [count, answer] of answers.filter((_, i) => i % 4 === 0).entries()) {
    network.faultOf = url => url.pathname === NEXT && responseOf(answer);
    const error = await failureOf(client.pay(SHOP, 1));
    network.produce();

    assert.deepEqual([error.outcome, error.id], ['unknown', network.ledger.final[count].id], answer.name);
    assert.deepEqual([await client.outcome(error.transaction), network.waiting.size], ['made', count + 1]);
  }
});

test('no status ends an entry of an outbox, or has a sentence that calls it failed', async context => {
  const network = inStep(context);
  let entries = [];
  const outbox = new Outbox(network.client(ANNA), ANNA, {read: () => entries, write: next => (entries = next)});
  outbox.add(payment(1));

  for (const status of [400, 403, 404, 409, 422, 504]) {
    network.faultOf = url => url.pathname === NEXT && refusal('balance-too-low', status);

    assert.match(sentence(await failureOf(outbox.flush())), /No connection|has a problem/);
    assert.deepEqual(entries.map(isOpen), [true]);
  }
});

test('a payment that fails before it is signed is not made', async context => {
  const network = inStep(context);
  network.faultOf = () => 'down';

  await assert.rejects(network.client(ANNA).pay(SHOP, 1), {code: 'unreachable', outcome: 'not-made', id: undefined});
  await assert.rejects(network.client().pay(SHOP, 1), {code: 'no-key', outcome: 'not-made'});
});

test('a payment that one peer may have does not fail as not-next by the word of another', async context => {
  const network = inStep(context);
  network.faultOf = url =>
    url.pathname === NEXT && (url.origin === URLS[0] ? 'lost-answer' : Response.json([problem('not-next', 409)]));

  await assert.rejects(network.client(ANNA).pay(SHOP, 1), {code: 'unreachable', outcome: 'unknown'});
});

test('a transaction is not made only once its rival is final and proven', async context => {
  const network = inStep(context);
  const client = network.client(ANNA);
  const [own, rival] = [await signedBy(client, 1), await signedBy(client, 2)];
  await client.repeat(rival);
  await assert.rejects(client.repeat(own), {code: 'not-next', outcome: 'unknown'});

  network.produce();
  network.produce({millis: 8 * 86_400_000});
  network.faultOf = () => 'withholds';
  assert.deepEqual([await client.outcome(own), await client.outcome(rival)], ['unknown', 'unknown']);

  network.faultOf = () => undefined;
  await assert.rejects(client.repeat(own), {code: 'nonce-used', outcome: 'not-made', id: idOf(own)});
  assert.equal(await client.repeat(rival), idOf(rival));
});

test('a payment that is cancelled before it has an answer is not signed again', async context => {
  const network = inStep(context);
  network.faultOf = url => {
    const [[id, body] = []] = network.waiting;
    if (!body) return url.pathname === NEXT ? 'lost-answer' : undefined;
    network.waiting.clear();
    network.ledger.append({...body, transfer: undefined, notarisation: new Uint8Array(Buffer.from(id, 'hex'))});
    network.faultOf = () => undefined;
  };

  const paying = withTimers(context, network.client(ANNA).send(payment(1)));

  await assert.rejects(paying, {code: 'cancelled', outcome: 'not-made'});
  assert.equal(network.waiting.size, 0);
});

test('in a checked child, a proven rival makes no client sign a payment again', async context => {
  const network = inStep(context);
  network.ledger.charter.rules.branch = 73;
  network.produce();
  const paying = [1, 2].map(units => network.client(ANNA, 5_000).pay(SHOP, units));
  // Both must have signed before either arrives, or they are no rivals.
  const held = [];
  network.faultOf = url => url.pathname === NEXT && held.length < 2 && new Promise(resolve => held.push(resolve));
  while (held.length < 2) await new Promise(setImmediate);
  for (const release of held) release();

  const results = await withTimers(context, Promise.allSettled(paying), () => {
    network.includeAll();
    network.pass(50);
  });

  assert.deepEqual(results.map(result => result.reason?.outcome ?? 'made').sort(), ['made', 'unknown']);
  assert.equal(network.ledger.final.length, 1);
});

test('a rival is found in a page of the history that is longer than was asked for', async context => {
  const network = new Network(context);
  const client = network.client(ANNA);
  const own = await signedBy(client, 1);
  for (let nonce = 0; nonce < 34; nonce++) network.ledger.append({...own.body, ...payment(2), nonce});
  const lines = network.ledger.final.map(({id}) => ({id})).reverse();
  network.faultOf = url => url.pathname.endsWith('/history') && Response.json({lines});

  assert.equal(await client.outcome(own), 'not-made');
});

test('two programs with one key get all their payments made, also equal ones of one millisecond', async context => {
  const network = inStep(context);
  const paying = [3, 5].flatMap(count => {
    const client = network.client(ANNA, 1e9);
    return Array.from({length: count}, () => client.pay(SHOP, 1));
  });

  const ids = await withTimers(context, Promise.all(paying), () => network.includeAll());
  network.includeAll();

  assert.deepEqual(network.ledger.final.map(({id}) => id).sort(), ids.sort());
});

test('a peer that has not heard of an acknowledged payment does not give its nonce to the next', async context => {
  const network = inStep(context);
  const client = network.client(ANNA);
  const first = await client.pay(SHOP, 1);
  network.waiting.clear();

  const second = await client.pay(SHOP, 2);

  assert.deepEqual([...network.waiting.keys()], [first, second]);
});

test('only a peer that lacks the other route gets the one that replaces, and only for a free nonce', async context => {
  const [network, {fetch}, paths] = [inStep(context), globalThis, []];
  let epoch = '1';
  globalThis.fetch = async (url, options) => {
    paths.push(new URL(url).pathname);
    if (url.endsWith('/v1/network')) return Response.json({addressPrefix: 'kd', epoch});
    return url.endsWith(NEXT) ? refusal('method', 405) : fetch(url, options);
  };
  const rival = await signedBy(network.client(), 2);
  await assert.rejects(network.client(ANNA).pay(SHOP, 1), {outcome: 'unknown'});

  epoch = undefined;
  const id = await network.client(ANNA).pay(SHOP, 1);
  await assert.rejects(network.client(ANNA).repeat(rival), {code: 'not-next'});

  assert.deepEqual([[...network.waiting.keys()], paths.filter(path => path === '/v1/txs').length], [[id], 1]);
});

test('many payments share proof, nonce and key, and are signed beside a request', async context => {
  const network = inStep(context);
  const client = network.client(new Key());
  await client.pay(SHOP, 1);
  const [imports, signatures] = ['importKey', 'sign'].map(name => context.mock.method(crypto.subtle, name).mock);
  const requests = [];
  network.faultOf = url => void requests.push(`${url.pathname.split('/')[2]} ${signatures.callCount()}`);

  const ids = await Promise.all(Array.from({length: 130}, () => client.pay(SHOP, 1)));

  assert.deepEqual([requests, imports.callCount()], [['accounts 0', 'txs 128', 'txs 130', 'txs 130'], 0]);
  assert.deepEqual([...network.waiting.keys()].slice(1), ids);
});

test('what was signed behind a failure is never sent, and its calls leave no gap', async context => {
  const network = inStep(context);
  const client = network.client(ANNA);
  const offered = [];
  network.faultOfBody = ({nonce, transfer}) => {
    if (transfer.payments[0].amount === 3) offered.push(nonce);
    return transfer.payments[0].amount === 2 && 'balance-too-low';
  };

  const amounts = [1, 0.5, ...Array(61).fill(1), 2, 3];
  const results = await Promise.allSettled(amounts.map(amount => client.pay(SHOP, amount)));

  assert.deepEqual(results.flatMap(({reason}) => reason?.outcome ?? []), ['not-made', 'unknown']);
  assert.deepEqual([offered, network.waiting.size], [[62], 63]);
});

for (const [when, heard] of [['between two requests', 64], ['after a part of a request', 30]]) {
  test(`the next peer gets what was acknowledged by one that dies ${when}`, async context => {
    const network = inStep(context);
    let requests = 0;
    network.faultOfBody = ({nonce}) => requests === 1 && nonce >= heard && 'too-many-pending';
    network.faultOf = url => {
      if (url.pathname === NEXT && ++requests === 2) network.waiting.clear();
      return requests > 1 && url.origin === URLS[0] && 'down';
    };
    const client = network.client(ANNA);

    const ids = await Promise.all(Array.from({length: 70}, () => client.pay(SHOP, 1)));

    assert.deepEqual([...network.waiting.keys()], ids);
  });
}

test('peers that acknowledge and forget again and again do not hold a payment for ever', async context => {
  const network = inStep(context);
  const client = network.client(ANNA);
  await client.pay(SHOP, 1);
  network.faultOf = () => network.waiting.clear();

  await assert.rejects(client.pay(SHOP, 2), {code: 'not-next', outcome: 'unknown'});
});

const refuseFirst = network => (network.faultOfBody = body => body.transfer.payments[0].amount === 1 && 'not-a-member');
const cancelFirst = (network, client, {body}) => {
  network.waiting.clear();
  return client.submit(signed({body: {...body, transfer: undefined, notarisation: new Uint8Array(32)}}, ANNA));
};
const amountsIn = network => [...network.waiting.values()].map(body => body.transfer?.payments[0].amount ?? 0);

for (const [what, happen, amounts] of [
  ['all payments', () => undefined, [1, 2, 3, 4]],
  ['the payment behind a refused one', refuseFirst, [3, 2, 4]],
  ['the cancellation of a payment', cancelFirst, [0, 2, 3, 4]]
]) {
  test(`after two timeouts, a peer that has heard nothing gets ${what}`, async context => {
    const network = inStep(context);
    const client = network.client(ANNA);
    await Promise.all([1, 2].map(amount => client.pay(SHOP, amount)));
    await happen(network, client, {body: [...network.waiting.values()][0]});
    network.waiting.clear();
    network.produce({millis: 12_000});

    await Promise.all([3, 4].map(amount => client.pay(SHOP, amount)));

    assert.deepEqual(amountsIn(network), amounts);
  });
}

test('a rival keeps its place, and the lost nonce of another program blocks nothing', async context => {
  const network = inStep(context);
  const [client, other] = [network.client(ANNA), network.client(ANNA)];
  for (const [i, payer] of [client, other, client].entries()) await payer.pay(SHOP, i + 1);
  network.waiting.clear();
  // The other program has restarted, or it would repeat its own payment.
  await network.client(ANNA).pay(SHOP, 4);

  await Promise.all([5, 6].map(amount => client.pay(SHOP, amount)));

  assert.deepEqual(amountsIn(network), [4, 5, 3, 6]);
});

for (const [what, faultOf] of [
  ['has forgotten it', () => undefined],
  ['has died', url => url.origin === URLS[0] && 'down']
]) {
  test(`a dropped payment that is paid anew is made once, although its peer ${what}`, async context => {
    const network = inStep(context);
    const client = network.client(ANNA);
    await client.pay(SHOP, 1);
    network.produce({millis: 20_000, choose: () => -1});
    network.waiting.clear();
    network.faultOf = faultOf;

    const anew = await client.pay(SHOP, 1);

    assert.deepEqual([...network.waiting.keys()], [anew]);
  });
}

test('a repetition goes to no further peer once the payment may have been dropped', async context => {
  const network = inStep(context);
  const client = network.client(ANNA);
  await client.pay(SHOP, 1);
  network.waiting.clear();
  network.faultOf = url => {
    if (url.href !== URLS[0] + NEXT) return undefined;
    network.pass(20_000);
    return 'down';
  };

  await client.pay(SHOP, 2);

  assert.deepEqual(amountsIn(network), [2]);
});

test('the payments of a peer that has died are made, although the next call comes after an hour', async context => {
  const network = inStep(context);
  const client = network.client(ANNA);
  await Promise.all([1, 2].map(amount => client.pay(SHOP, amount)));
  network.waiting.clear();
  network.faultOf = url => url.origin === URLS[0] && 'down';
  await withTimers(context, new Promise(resolve => setTimeout(resolve, 20_000)), () => network.pass(50));
  network.produce({millis: 3_600_000});

  await client.pay(SHOP, 3);

  assert.deepEqual(amountsIn(network), [1, 2, 3]);
});

test('a payment is made although its peer dies some seconds later, and no further call comes', async context => {
  const network = inStep(context);
  await network.client(ANNA).pay(SHOP, 1);
  const wait = millis => withTimers(context, new Promise(done => setTimeout(done, millis)), () => network.pass(50));
  await wait(5_000);
  network.waiting.clear();
  network.faultOf = url => url.origin === URLS[0] && 'down';

  await wait(8_000);

  assert.deepEqual(amountsIn(network), [1]);
});

test('a peer that cannot prove a recent state does not name the nonce', async context => {
  const network = inStep(context);
  const client = network.client(ANNA);
  await client.pay(SHOP, 1);
  network.produce({millis: 100});
  network.faultOf = ({origin, pathname}) => {
    if (origin !== URLS[1]) return origin === URLS[0] && 'down';
    if (pathname.startsWith('/v1/accounts/')) return Response.json({nextNonce: 0});
    return pathname === NEXT ? 'swallows' : 'garbage';
  };

  await client.pay(SHOP, 2);

  assert.deepEqual(amountsIn(network), [1, 2]);
});

test('the payments behind a gap are sent before the call that fills it ends', async context => {
  const network = inStep(context);
  const client = network.client(ANNA);
  await Promise.all([1, 2, 3].map(amount => client.pay(SHOP, amount)));
  refuseFirst(network);
  network.waiting.clear();

  await client.pay(SHOP, 4);

  assert.deepEqual(amountsIn(network), [4, 2, 3]);
});
