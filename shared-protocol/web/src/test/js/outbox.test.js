import assert from 'node:assert/strict';
import {test} from 'node:test';
import {Outbox, addressOf, isBeingCancelled, isOpen, payloads, schedules, signed, transactionOf} from 'kindling-client';
import {key, seeded, seeds, textOf} from '../support/ledger.js';
import {Network} from '../support/network.js';

const ANNA = key(1);
const SHOP = addressOf(key(2).publicKey);
const FAULTS = ['down', 'lost-answer', 'false-refusal', 'swallows', 'withholds', 'lags', 'forges', 'garbage'];
const RESEND_MILLIS = 11_000;

const payment = reference => ({transfer: {payments: [{to: SHOP, amount: 100}], reference}});
const referenceOf = entry => transactionOf(entry).body.transfer.reference;
const made = network => network.ledger.final.map(({body}) => body.transfer.reference);
const submissions = fault => url => (url.pathname === '/v1/txs/next' ? fault : undefined);

/** An outbox with a synchronous store. */
function device(network, entries = []) {
  const store = {read: () => entries, write: next => (entries = JSON.parse(JSON.stringify(next)))};
  return {outbox: new Outbox(network.client(ANNA), ANNA, store), read: store.read};
}

async function settle(network, ...devices) {
  network.faultOf = () => undefined;
  for (let round = 0; round < 4; round++) {
    for (const {outbox} of devices) await outbox.flush();
    network.produce({millis: RESEND_MILLIS});
  }
}

/** Both devices send with the same nonce, and the transaction of the laptop becomes final. */
async function outrun(network, phone, reference = 'laptop') {
  const laptop = device(network);
  laptop.outbox.add(payment(reference));
  await phone.outbox.flush();
  network.produce({choose: () => -1});
  await laptop.outbox.flush();
  network.produce({choose: () => 1});
}

test('a synchronous store has a payment when add returns, and none once it is final', async context => {
  const network = new Network(context);
  const phone = device(network);

  phone.outbox.add(payment('dues'));

  assert.deepEqual(phone.read().map(referenceOf), ['dues']);
  await settle(network, phone);
  assert.deepEqual([made(network), phone.read()], [['dues'], []]);
});

test('a payment from before a fork stays undecided, whatever uses its nonce there', async context => {
  const network = new Network(context);
  const client = network.client(ANNA);
  const draft = await client.draft(payment('before'), ANNA.publicKey);
  const before = signed({body: {...draft, network: new Uint8Array(32).fill(9)}}, ANNA);
  const earlier = device(network);
  earlier.outbox.addSigned(before);
  const phone = device(network, [{...earlier.read()[0], state: 'pending', isSignedHere: true}]);

  phone.outbox.add(payment('after'));
  await settle(network, phone);

  assert.deepEqual(made(network), ['after']);
  assert.deepEqual([phone.read()[0].state, phone.read()[0].code], ['unproven', 'other-network']);
  assert.equal(await client.outcome(before), 'unknown');
});

test('a repetition that was added before a fork is not signed there', async context => {
  const network = new Network(context);
  const phone = device(network);
  network.faultOf = submissions('false-refusal');
  phone.outbox.add(payment('rent'));
  await phone.outbox.flush();
  phone.outbox.add(payment('rent'));
  const [repetition] = phone.read();
  assert.match(repetition.network, /^[0-9a-f]{64}$/);
  const inFork = device(network, [{...repetition, network: '09'.repeat(32)}]);

  await settle(network, inFork);

  assert.deepEqual([inFork.read()[0].id, inFork.read()[0].code], [undefined, 'other-network']);
});

test('an unsigned entry, also of an earlier release, is not signed in a fork', async context => {
  const network = new Network(context);
  const phone = device(network);
  phone.outbox.add(payment('rent'));
  const [{network: own, ...earlier}] = phone.read();
  assert.match(own, /^[0-9a-f]{64}$/);
  const client = network.client(ANNA);
  network.forkOf = {network: '09'.repeat(32)};

  for (const sign of [{network: '09'.repeat(32)}, {sharedNonce: 0}, {timeMillis: 0}]) {
    let entries = [{...earlier, ...sign}];
    await new Outbox(client, ANNA, {read: () => entries, write: next => (entries = next)}).flush();

    assert.deepEqual([entries[0].id, entries[0].code], [undefined, 'other-network']);
  }
});

test('an id is paid from the account of the client, not from that of its signer', context => {
  const client = new Network(context).client(ANNA, 0, key(5).publicKey);
  let entries = [];
  const store = {read: () => entries, write: next => (entries = next)};

  new Outbox(client, ANNA, store).add(payment('rent'), {id: 'rent-1'});

  assert.equal(entries[0].sender, Buffer.from(key(5).publicKey).toString('hex'));
});

test('entries of an account that may no longer be read end, and own payments are made', async context => {
  for (const hidden of ['history', 'account']) {
    await context.test(hidden, async inner => {
      const network = new Network(inner);
      const [phone, club] = [device(network), key(5)];
      const draft = await network.client(club).draft(payment('handover'), club.publicKey);
      phone.outbox.addSigned(signed({body: draft}, club));
      await phone.outbox.flush();
      network.produce();
      phone.outbox.add(payment('unsent'), club.publicKey);
      phone.outbox.add(payment('own'));
      network.faultOf = url => {
        if (!url.href.includes(textOf(club))) return undefined;
        return hidden === 'history' && url.pathname === '/v1/proof' ? 'withholds' : 'private';
      };

      for (let round = 0; round < 3; round++) {
        await phone.outbox.flush();
        network.produce();
      }

      assert.deepEqual(made(network), ['handover', 'own']);
      assert.deepEqual(
        phone.read().map(entry => [referenceOf(entry), entry.state, entry.code]),
        [
          ['handover', 'unproven', 'no-access'],
          ['unsent', 'expired', 'no-access']
        ]
      );
    });
  }
});

test('a write-off that a deposit overtakes ends, and what waits behind it is made', async context => {
  const network = new Network(context);
  const phone = device(network);
  phone.outbox.add(payloads.booking([{to: SHOP, amount: 5}], payloads.purpose({kind: 'write-off'})));
  phone.outbox.add(payment('later'));
  await phone.outbox.flush();

  network.faultOfBody = body => body.booking && 'no-such-debt';
  await settle(network, phone);

  assert.deepEqual([made(network), phone.read().map(entry => entry.code)], [['later'], ['no-such-debt']]);
});

test('a payment whose funds dues have taken is reported and cancelled, and later ones are made', async context => {
  const network = new Network(context);
  const phone = device(network);
  const large = {transfer: {payments: [{to: SHOP, amount: 10 ** 15}], reference: 'large'}};
  network.faultOf = submissions('swallows');
  phone.outbox.add(large);
  phone.outbox.add(payment('later'));
  await phone.outbox.flush();
  assert.deepEqual(
    phone.read().map(entry => entry.state),
    ['pending', 'pending']
  );

  network.faultOfBody = body => body.transfer?.reference === 'large' && 'balance-too-low';
  await settle(network, phone);
  await settle(network, phone);

  assert.deepEqual(
    network.ledger.final.map(({body}) => body.transfer?.reference ?? 'cancel'),
    ['cancel', 'later']
  );
  assert.deepEqual(
    phone.read().map(({state, code, isVoid}) => [state, code, isVoid]),
    [['refused', 'balance-too-low', true]]
  );
});

test('a payment that the ledger lets fail is not made, and not signed again', async context => {
  const network = new Network(context);
  const phone = device(network);
  phone.outbox.add(payment('void'));
  await phone.outbox.flush();
  const [entry] = phone.read();
  const {body} = transactionOf(entry);

  network.ledger.append({...body, transfer: undefined, expiry: 0, notarisation: Buffer.from(entry.id, 'hex')});
  await settle(network, phone);

  assert.deepEqual(phone.read(), [{...phone.read()[0], state: 'expired', code: 'transaction-failed'}]);
  assert.equal(network.ledger.final.length, 1);
  assert.equal(await network.client(ANNA).outcome({body}), 'not-made');
});

test('a payment that a peer keeps without funds is cancelled, so that no deposit makes it', async context => {
  const network = new Network(context);
  const phone = device(network);
  const isLarge = body => body.transfer?.reference === 'large';
  phone.outbox.add({transfer: {payments: [{to: SHOP, amount: 10 ** 15}], reference: 'large'}});
  await phone.outbox.flush();

  network.faultOfBody = body => isLarge(body) && 'balance-too-low';
  network.faultOf = url => (url.pathname === '/v1/txs/next' ? 'swallows' : 'holds');
  network.pass(11_000);
  await phone.outbox.flush();
  assert.deepEqual(phone.read().map(isBeingCancelled), [true]);
  network.faultOf = () => undefined;
  await settle(network, phone);
  network.faultOfBody = () => undefined;
  await settle(network, phone);

  assert.deepEqual(
    network.ledger.final.map(({body}) => Boolean(body.notarisation)),
    [true]
  );
  assert.deepEqual(
    phone.read().map(entry => [entry.state, entry.isVoid, isBeingCancelled(entry)]),
    [['refused', true, false]]
  );
});

test('an answer to a request that is closed after its submission ends, and later payments are made', async context => {
  const network = new Network(context);
  const phone = device(network);
  const terms = {payer: ANNA.publicKey, payee: SHOP, amount: 5, purpose: {}, schedule: schedules.once(), serial: 1};
  phone.outbox.add(payloads.answer(terms, 'accept'));
  phone.outbox.add(payment('later'));
  await phone.outbox.flush();
  assert.equal(phone.read()[0].state, 'pending');

  network.faultOfBody = body => body.answer && 'request-closed';
  await settle(network, phone);

  assert.deepEqual(made(network), ['later']);
  assert.deepEqual(
    phone.read().map(({state, code, isVoid}) => [state, code, isVoid]),
    [['refused', 'request-closed', true]]
  );
});

test('a payment that lost its place is sent again, also if its rival is far back in the history', async context => {
  const network = new Network(context);
  const [phone, laptop] = [device(network), device(network)];
  phone.outbox.add(payment('phone'));
  await outrun(network, phone);
  ['a', 'b', 'c'].forEach(reference => laptop.outbox.add(payment(reference)));
  await settle(network, laptop);

  await settle(network, phone);

  assert.deepEqual([made(network), phone.read()], [['laptop', 'a', 'b', 'c', 'phone'], []]);
});

test('in a checked child, a payment that has lost its place stays unproven and keeps its nonce', async context => {
  const network = new Network(context);
  network.ledger.charter.rules.branch = 73;
  network.produce();
  const phone = device(network);
  phone.outbox.add(payment('tea'));

  await outrun(network, phone);
  await settle(network, phone);
  phone.outbox.add(payment('tea'));
  await settle(network, phone);

  assert.deepEqual([made(network), phone.read().map(entry => entry.state)], [['laptop'], ['unproven']]);
  assert.equal(phone.read()[0].code, 'denied');

  phone.outbox.hide(phone.read()[0].ticket);
  phone.outbox.add(payment('tea'));
  await settle(network, phone);

  assert.deepEqual(made(network), ['laptop', 'tea']);
});

test('a final payment that all peers leave out of their proofs is not sent again', async context => {
  const network = new Network(context);
  const phone = device(network);
  phone.outbox.add(payment('dues'));
  await phone.outbox.flush();
  network.produce();

  network.faultOf = () => 'withholds';
  await phone.outbox.flush();

  assert.equal(phone.read()[0].state, 'unproven');
  await settle(network, phone);
  assert.deepEqual([made(network), phone.read()], [['dues'], []]);
});

test('a payment that lost its place to an equal one is reported, and not sent again', async context => {
  const network = new Network(context);
  const phone = device(network);
  phone.outbox.add(payment('dues'));

  await outrun(network, phone, 'dues');
  await settle(network, phone);

  assert.deepEqual(made(network), ['dues']);
  assert.equal(phone.read()[0].state, 'expired');
  assert.match(phone.read()[0].reason, /another tab or device/);
});

test('the repetition of a dismissed refusal is not taken for an equal payment of another device', async context => {
  const network = new Network(context);
  const [phone, laptop] = [device(network), device(network)];
  network.faultOf = submissions('false-refusal');
  phone.outbox.add(payment('coffee'));
  await phone.outbox.flush();
  phone.outbox.hide(phone.read()[0].ticket);
  network.pass(RESEND_MILLIS);
  laptop.outbox.add(payment('coffee'));
  network.faultOf = () => undefined;
  await laptop.outbox.flush();
  network.produce({choose: count => count - 1});

  phone.outbox.add(payment('coffee'));
  await settle(network, phone);

  assert.deepEqual([made(network), phone.read().map(entry => entry.code)], [['coffee'], ['sent-elsewhere']]);
});

test('a payment that another device made while it waited is reported, and the others are made', async context => {
  const network = new Network(context);
  const [old, restored] = [device(network), device(network)];
  ['coffee', 'dues', 'coffee', 'coffee'].forEach(reference => old.outbox.add(payment(reference)));
  ['dues', 'coffee', 'rent'].forEach(reference => restored.outbox.add(payment(reference)));
  await settle(network, restored);

  await settle(network, old);

  assert.deepEqual(made(network), ['dues', 'coffee', 'rent', 'coffee', 'coffee']);
  assert.deepEqual(
    old.read().map(entry => [referenceOf(entry), entry.code]),
    [
      ['coffee', 'sent-elsewhere'],
      ['dues', 'sent-elsewhere']
    ]
  );
});

test('a payment that has waited is made although an equal one was final before it was ordered', async context => {
  const network = new Network(context);
  const [phone, laptop] = [device(network), device(network)];
  laptop.outbox.add(payment('coffee'));
  await settle(network, laptop);
  phone.outbox.add(payment('coffee'));
  network.produce({millis: RESEND_MILLIS});

  await settle(network, phone);

  assert.deepEqual([made(network), phone.read()], [['coffee', 'coffee'], []]);
});

for (const aheadMillis of [600_000, -600_000]) {
  test(`a known nonce tells a twin from an earlier payment, with a clock ${aheadMillis} ms ahead`, async context => {
    const network = new Network(context);
    const [phone, laptop] = [device(network), device(network)];
    phone.outbox.add(payment('coffee'));
    await settle(network, phone);
    network.pass(aheadMillis);
    ['coffee', 'dues'].forEach(reference => phone.outbox.add(payment(reference), undefined, undefined, 1));
    network.pass(-aheadMillis);
    laptop.outbox.add(payment('dues'));
    await settle(network, laptop);

    await settle(network, phone);

    assert.deepEqual([made(network), phone.read().map(referenceOf)], [['coffee', 'dues', 'coffee'], ['dues']]);
  });
}

test('without a history, only a payment that may have a twin waits', async context => {
  const network = new Network(context);
  const [phone, laptop] = [device(network), device(network)];
  phone.outbox.add(payment('unsure'), undefined, undefined, 0);
  laptop.outbox.add(payment('rent'));
  await settle(network, laptop);
  phone.outbox.add(payment('sure'), undefined, undefined, 1);
  network.produce({millis: RESEND_MILLIS});
  network.faultOf = () => 'no-history';

  await assert.rejects(phone.outbox.flush(), {code: 'history-missing'});
  network.produce();

  assert.deepEqual(made(network), ['rent', 'sure']);
  await settle(network, phone);
  assert.deepEqual([made(network), phone.read()], [['rent', 'sure', 'unsure'], []]);
});

test('a transaction that was signed elsewhere is never signed again', async context => {
  const network = new Network(context);
  const phone = device(network);
  phone.outbox.addSigned(signed({body: await network.client().draft(payment('signed'), ANNA.publicKey)}, ANNA));

  await outrun(network, phone);
  await settle(network, phone);

  assert.deepEqual([made(network), phone.read()[0].state], [['laptop'], 'expired']);
});

test('a payment that is repeated after a false refusal counts once, whatever was paid in between', async context => {
  const network = new Network(context);
  const phone = device(network);
  phone.outbox.add(payment('dues'));
  network.faultOf = submissions('false-refusal');
  await phone.outbox.flush();
  phone.outbox.hide(phone.read()[0].ticket);

  phone.outbox.add(payment('coffee'));
  phone.outbox.add(payment('dues'));
  await settle(network, phone);

  assert.deepEqual([made(network), phone.read()], [['dues', 'coffee'], []]);
});

test('a payment that no block took within a week is reported as not made', async context => {
  const network = new Network(context);
  const phone = device(network);
  phone.outbox.add(payment('dues'));
  await phone.outbox.flush();

  network.produce({millis: 8 * 86_400_000});
  await settle(network, phone);

  assert.deepEqual([made(network), phone.read()[0].state], [[], 'expired']);
});

/** Devices with tabs, of which one runs at a time: from one request or transaction to the next. */
class Household {
  #network;
  #running;
  #paused;

  constructor(network) {
    this.#network = network;
    // A client compares peers by several requests at a time, which name no account of ours.
    const isComparison = ({searchParams: query}) =>
      query.has('accounts') && !query.get('accounts').includes(',') && !query.has('transactions');
    network.faultOf = url => (isComparison(url) ? undefined : this.#pause());
  }

  #pause() {
    return new Promise(resume => {
      this.#running.resume = resume;
      this.#paused.resolve();
    });
  }

  /** A tab reads a copy of the disk, which it renews only by its own transactions and before a flush. */
  open(disk) {
    const tab = {disk, copy: disk.entries};
    const update = async change => {
      await this.#pause();
      tab.copy = disk.write(change);
      await this.#pause();
    };
    return Object.assign(tab, {outbox: new Outbox(this.#network.client(ANNA), ANNA, {read: () => tab.copy, update})});
  }

  /** Continues a tab, or starts its next flush. A tab that gets no further step is as good as killed. */
  step(tab, fault) {
    return new Promise((resolve, reject) => {
      const {resume} = tab;
      [this.#running, this.#paused, tab.resume] = [tab, {resolve, reject}, undefined];
      if (resume) return resume(fault);
      tab.copy = tab.disk.entries;
      tab.outbox
        .flush(({body}) => tab.disk.reported.add(body.transfer.reference))
        .then(
          () => this.#paused.resolve(),
          error => (error.name === 'KindlingError' ? this.#paused.resolve() : this.#paused.reject(error))
        );
    });
  }

  /** Without faults, until nothing is left. The member repeats what is shown as refused. */
  async finish(tabs) {
    for (let round = 0; round < 60 && tabs.some(tab => tab.disk.entries.length); round++) {
      for (const tab of tabs) {
        tab.disk.entries.forEach(entry => tab.disk.repeatIfRefused(entry));
        do await this.step(tab);
        while (tab.resume);
      }
      this.#network.produce({millis: RESEND_MILLIS});
    }
  }
}

/** What the tabs of one device share, and what its member does. */
class Disk {
  entries = [];
  reported = new Set();

  constructor(network) {
    const store = {read: () => this.entries, write: entries => this.write(() => entries)};
    this.member = new Outbox(network.client(ANNA), ANNA, store);
  }

  write(change) {
    return (this.entries = JSON.parse(JSON.stringify(change(this.entries))));
  }

  repeatIfRefused(entry) {
    if (entry.state !== 'refused') return;
    this.member.hide(entry.ticket);
    this.member.add(payment(referenceOf(entry)));
  }
}

for (const seed of seeds(12)) {
  test(`three tabs and a second device pay once, despite faults and kills: seed ${seed}`, async context => {
    const [network, random] = [new Network(context), seeded(seed)];
    const household = new Household(network);
    const [phone, laptop] = [new Disk(network), new Disk(network)];
    const tabs = [phone, phone, phone, laptop].map(disk => household.open(disk));
    const [ordered, faults] = [[], []];

    for (let step = 0; step < 400; step++) {
      const [chance, index] = [random(100), random(tabs.length)];
      const {disk} = tabs[index];
      if (chance < 3) {
        ordered.push(`bill ${step}`);
        disk.member.add(payment(`bill ${step}`));
      } else if (chance < 6) {
        tabs[index] = household.open(disk);
      } else if (chance < 11) {
        network.produce({choose: random, millis: 1_000 + random(RESEND_MILLIS)});
      } else if (chance < 15) {
        disk.entries.forEach(entry => disk.repeatIfRefused(entry));
      } else {
        // A fault lasts for a while, so that it also hits all peers in a row.
        if (!random(4)) faults[index] = FAULTS[random(2 * FAULTS.length)];
        await household.step(tabs[index], faults[index]);
      }
    }
    await household.finish(tabs);

    assert.deepEqual([phone.entries, laptop.entries], [[], []]);
    assert.deepEqual(made(network).sort(), ordered.sort());
    assert.deepEqual([...phone.reported, ...laptop.reported].sort(), ordered);
    assert.ok(![...network.waiting.values()].some(body => network.ledger.admits(body)), 'nothing more can count');
  });
}

for (const seed of seeds(4)) {
  test(`equal payments of one device are all made, however long they wait: seed ${seed}`, async context => {
    const [network, random] = [new Network(context), seeded(seed)];
    const household = new Household(network);
    const [phone, laptop] = [new Disk(network), new Disk(network)];
    const tabs = [phone, phone, laptop].map(disk => household.open(disk));
    const ordered = [];

    for (let step = 0; step < 250; step++) {
      const [chance, tab] = [random(100), tabs[random(tabs.length)]];
      if (chance < 4) {
        ordered.push(tab.disk === phone ? 'coffee' : `bill ${step}`);
        tab.disk.member.add(payment(ordered.at(-1)));
      } else if (chance < 12) {
        network.produce({choose: random, millis: 1_000 + random(RESEND_MILLIS)});
      } else {
        await household.step(tab);
      }
      // A block and a later order do not share a millisecond.
      network.pass(1);
    }
    await household.finish(tabs);

    assert.deepEqual([made(network).sort(), phone.entries], [ordered.sort(), []]);
  });
}

test('a payment that loses its place is made once, after a kill at any step', async context => {
  for (let [steps, isDone] = [0, false]; !isDone; steps++) {
    await context.test(`step ${steps}`, async inner => {
      const network = new Network(inner);
      const rival = await network.client().draft(payment('laptop'), ANNA.publicKey);
      const [household, disk] = [new Household(network), new Disk(network)];
      const tab = household.open(disk);
      network.waiting.set('rival', rival);
      disk.member.add(payment('phone'));

      for (let step = 0; step < steps; step++) {
        await household.step(tab);
        if (!tab.resume) network.produce();
      }
      isDone = !disk.entries.some(isOpen) || steps > 100;
      await household.finish([household.open(disk)]);

      assert.deepEqual([made(network), [...disk.reported], disk.entries], [['laptop', 'phone'], ['phone'], []]);
    });
  }
});
