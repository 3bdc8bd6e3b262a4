// The client and its choice of peers, against peers that fail and lie at random.
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {KindlingError, addressOf} from 'kindling-client';
import {key, seeded, seeds, textOf} from '../support/ledger.js';
import {Network, URLS, problem, withTimers} from '../support/network.js';

const ANNA = key(1);
const FAULTS = ['down', 'lost-answer', 'forges', 'garbage'];

function pay(network, count) {
  const {ledger} = network;
  for (let i = 0; i < count; i++) {
    const transfer = {payments: [{to: addressOf(key(2).publicKey), amount: 1}]};
    const nonce = ledger.nonceOf(ANNA.publicKey);
    ledger.append({network: ledger.charter.network, sender: ANNA.publicKey, nonce, transfer});
  }
}

for (const seed of seeds(6)) {
  test(`one honest peer is enough, and without one no lie is believed: seed ${seed}`, async context => {
    const [network, random] = [new Network(context), seeded(seed)];
    const client = network.client();

    for (let round = 1; round <= 12; round++) {
      pay(network, 1);
      const faults = URLS.map(() => FAULTS[random(FAULTS.length + 2)]);
      network.faultOf = url => faults[URLS.indexOf(url.origin)];
      const answer = client.account(textOf(ANNA));

      if (faults.includes(undefined)) {
        assert.equal((await answer).nonce, round, `${faults}`);
        assert.equal(faults[URLS.indexOf(client.peers.all[0].url)], undefined, 'it stays with the honest peer');
      } else {
        await assert.rejects(answer, KindlingError, `${faults}`);
      }
      assert.deepEqual(client.save().peers.sort(), [...URLS].sort());
    }
  });

  test(`pay signs one transaction, however many answers are lost: seed ${seed}`, async context => {
    const [network, random] = [new Network(context), seeded(seed)];
    const client = network.client(ANNA);
    const honest = URLS[random(URLS.length)];
    const isFaulty = url => url.pathname === '/v1/txs/next' && url.origin !== honest;
    network.faultOf = url => (isFaulty(url) ? ['down', 'lost-answer', 'false-refusal'][random(3)] : undefined);

    const id = await client.pay(textOf(key(2)), 100);

    assert.deepEqual([...network.waiting.keys()], [id]);
  });

  test(`watch gives each transaction once and in order, across broken streams: seed ${seed}`, async context => {
    const [network, random] = [new Network(context), seeded(seed)];
    pay(network, 10);
    const faults = ['down', 'lost-answer', 'forges', 'garbage', 'withholds'];
    network.faultOf = () => faults[random(3 * faults.length)];
    const events = network.client().watch({after: '0'});

    for (const {id} of network.ledger.final) assert.equal((await withTimers(context, events.next())).value.id, id);

    await events.return();
  });
}

for (const fault of [undefined, 'lost-answer', 'down']) {
  test(`concurrent payments share a request, and each is made once: ${fault}`, async context => {
    const [network, paths] = [new Network(context), []];
    const client = network.client(ANNA);
    network.faultOf = url => (paths.push(url.pathname) && url.href === `${URLS[0]}/v1/txs/next` ? fault : undefined);

    const ids = await Promise.all(Array.from({length: 10}, () => client.pay(textOf(key(2)), 1)));

    assert.deepEqual([...network.waiting.keys()], ids);
    assert.equal(paths.filter(path => /^.v1.(txs|accounts)/.test(path)).length, fault ? 3 : 2);
  });
}

test('payments whose nonce another program has taken do not replace its payment', async context => {
  const network = new Network(context);
  const client = network.client(ANNA);
  const [peer] = client.peers.all;
  const json = peer.json.bind(peer);
  const taken = problem('not-next', 409);
  peer.json = async (path, body) => (path === '/v1/txs/next' ? [taken, taken] : json(path, body));
  client.peers.all = [peer];

  const results = await Promise.allSettled([1, 2].map(units => client.pay(textOf(key(2)), units)));

  assert.deepEqual(
    results.map(result => result.reason?.code),
    ['not-next', 'not-next']
  );
  assert.equal(network.waiting.size, 0);
});

test('behind a refused payment, only one that the peer has left fails as not-next', async context => {
  const network = new Network(context);
  const client = network.client(ANNA);
  const [peer] = client.peers.all;
  const json = peer.json.bind(peer);
  const answers = [problem('balance-too-low'), problem('undecided', 503), problem('not-next', 409)];
  peer.json = async (path, body) => (path === '/v1/txs/next' ? answers : json(path, body));
  client.peers.all = [peer];
  network.faultOfBody = () => 'balance-too-low';

  const results = await Promise.allSettled(answers.map(() => client.pay(textOf(key(2)), 1)));

  assert.deepEqual(
    results.map(result => result.reason.code),
    ['balance-too-low', 'unreachable', 'not-next']
  );
});

test('only a failed transfer, or an answer that is of no peer, is reported as unreachable', async context => {
  const network = new Network(context);
  const client = network.client();
  const mistake = new TypeError('a mistake of the program');
  const head = peer => peer.json('/v1/accounts/any');

  for (const fault of ['down', 'garbage']) {
    network.faultOf = () => fault;
    await assert.rejects(client.ask(head), {code: 'unreachable'}, fault);
  }
  network.faultOf = url => (url.origin === URLS[1] ? undefined : 'down');
  await assert.rejects(
    client.ask(peer => head(peer).then(() => Promise.reject(mistake))),
    mistake
  );
});

test('watch reports a mistake of its caller, and does not try again for ever', async context => {
  const network = new Network(context);
  pay(network, 1);

  await assert.rejects(withTimers(context, network.client().watch({after: 0}).next()), TypeError);
});

test('watch gives nothing after its signal, although more has arrived', async context => {
  const [network, stop] = [new Network(context), new AbortController()];
  pay(network, 3);
  const events = network.client().watch({after: '0', signal: stop.signal});
  await events.next();

  stop.abort();

  assert.equal((await events.next()).done, true);
});
