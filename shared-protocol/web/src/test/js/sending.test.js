// The three outcomes of a payment without an id.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';
import {KindlingError, Outbox, addressOf, isOpen, signed} from 'kindling-client';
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
