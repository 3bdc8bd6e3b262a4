// Payments with ids.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';
import {KindlingError, Outbox, addressOf, base64, encode, entries, hex, payloads} from 'kindling-client';
import {markOf, readMarks} from '../../main/resources/org/kindling/web/kindling/marks.js';
import {key, seeded, seeds, textOf} from '../support/ledger.js';
import {refusal, withTimers} from '../support/network.js';
import {ANNA, Club} from '../support/pledges.js';

const CASES = JSON.parse(readFileSync(new URL('../resources/submissions.json', import.meta.url), 'utf8'));
const SHOP = textOf(key(2));
const PATIENT = 1e9;

const payment = amount => ({transfer: {payments: [{to: addressOf(key(2).publicKey), amount}]}});

function found(context) {
  const club = Object.assign(new Club(context), {isInStep: true});
  const settle = promise => withTimers(context, promise, () => club.includeAll());
  // Time passes with requests, so that a slow machine sees the same.
  club.faultOf = () => club.pass(200);
  return {club, settle, pay: (id, units) => settle(club.client(ANNA, PATIENT).payOnce(id, SHOP, units))};
}

function device(club, stored = []) {
  const store = {read: () => stored, write: next => (stored = JSON.parse(JSON.stringify(next)))};
  return {outbox: new Outbox(club.client(ANNA), ANNA, store), read: store.read};
}

test('ids have the marks that the Java client gives them', () => {
  for (const {id, mark} of CASES.marks) assert.equal(hex(markOf(id)), mark, id);
  for (const id of [...CASES.invalidIds, 17, undefined]) assert.throws(() => markOf(id), {code: 'bad-id'});
});

test('a repetition gets the first receipt, and other terms are refused', async context => {
  const {club, pay} = found(context);

  const paid = await pay('refund-17', 5);

  assert.deepEqual(paid, {id: 'refund-17', transaction: club.ledger.final[0].id, isRepetition: false});
  assert.deepEqual(await pay('refund-17', 5), {...paid, isRepetition: true});
  await assert.rejects(pay('refund-17', 6), {code: 'id-reused', outcome: 'not-made', first: paid.transaction});
  assert.equal(club.waiting.size, 1);
});

test('a call does not send again what its owner is cancelling', async context => {
  const {club} = found(context);
  const cancel = () => {
    for (const [id, {booking, ...body}] of club.waiting) {
      if (booking) club.waiting.set(id, {...body, notarisation: Buffer.from(id, 'hex')});
    }
  };

  const call = withTimers(context, club.client(ANNA, 60_000).payOnce('mistake', SHOP, 5), cancel);

  await assert.rejects(call, {code: 'cancelled', outcome: 'unknown'});
  assert.equal(club.waiting.size, 1);
});

test('a restarted outbox pays a cancelled id only if it is added again', async context => {
  const {club} = found(context);
  const first = device(club);
  first.outbox.add(payment(5), {id: 'mistake'});
  let atSending;
  club.faultOf = url => void (url.pathname.startsWith('/v1/txs') && (atSending ??= first.read()));
  await first.outbox.flush();
  const [[id, body]] = club.waiting;
  club.waiting.set(id, {...body, booking: undefined, notarisation: Buffer.from(id, 'hex')});
  const {outbox, read} = device(club, atSending);

  await outbox.flush();
  await outbox.flush();
  assert.deepEqual([read()[0].code, club.waiting.size], ['cancelled', 1]);

  outbox.add(payment(5), {id: 'mistake'});
  await outbox.flush();
  assert.deepEqual([read()[0].state, club.waiting.size], ['pending', 2]);
});

test('an outbox does not sign a cancelled plain payment again', async context => {
  const {club} = found(context);
  const {outbox, read} = device(club);
  outbox.add(payment(5));
  await outbox.flush();
  const [[id, body]] = club.waiting;
  club.waiting.set(id, {...body, transfer: undefined, notarisation: Buffer.from(id, 'hex')});
  club.includeAll();

  await outbox.flush();

  assert.deepEqual([read()[0].state, read()[0].code, club.waiting.size], ['expired', 'cancelled', 1]);
});

test('a second outbox respects the cancellation of an earlier attempt by the first', async context => {
  const {club} = found(context);
  let stored = [];
  const store = {read: () => stored, update: async change => void (stored = change(stored))};
  const [first, second] = [0, 1].map(() => new Outbox(club.client(ANNA), ANNA, store));
  await first.add(payment(5), {id: 'mistake'});
  club.faultOf = () => 'down';
  await assert.rejects(second.flush());
  club.faultOf = () => undefined;
  await first.flush();
  const [[id, body]] = club.waiting;
  club.waiting.clear();
  club.pass(60_000);
  await first.flush();
  assert.equal(stored[0].sentIds.length, 2);
  club.waiting = new Map([[id, {...body, booking: undefined, notarisation: Buffer.from(id, 'hex')}]]);

  await second.flush();

  assert.deepEqual([stored[0].code, club.waiting.size], ['cancelled', 1]);
});

test('concurrent ids share a request, also if one is given twice', async context => {
  const [{club, settle}, paths] = [found(context), []];
  const client = club.client(ANNA, PATIENT);
  club.faultOf = url => void paths.push(url.pathname);

  const paid = await settle(Promise.all([...'abcdea'].map(id => client.payOnce(id, SHOP, 1))));

  assert.deepEqual(paid[5], {...paid[0], isRepetition: true});
  assert.deepEqual([club.ledger.final.length, paths.filter(path => path.startsWith('/v1/txs')).length], [5, 1]);
});

for (const seed of seeds(3)) {
  test(`programs that pay the same ids through faulty peers get the same receipts: seed ${seed}`, async context => {
    const [{club, settle}, random] = [found(context), seeded(seed)];
    const faults = ['down', 'lost-answer', 'swallows', 'withholds', 'forges', 'garbage'];
    club.faultOf = () => club.pass(100) ?? (random(12) ? faults[random(4 * faults.length)] : refusal('gateway', 404));
    const job = async ids => {
      const client = club.client(ANNA, PATIENT);
      return (await Promise.all([...ids].map(id => client.payOnce(id, SHOP, 1)))).map(paid => paid.transaction);
    };

    const [first, second] = await settle(Promise.all([job('abcd'), job('dcba')]));

    assert.deepEqual(first, second.reverse());
    assert.deepEqual(club.ledger.final.flatMap(({id, body}) => (body.booking ? id : [])).sort(), first.sort());
  });

  test(`any answer about marks is read or refused: seed ${seed}`, () => {
    const random = seeded(seed);
    const any = () => [undefined, null, 7, 'ab', 'final', 'CgA=', '%', [], {toString: 1}][random(9)];

    for (let round = 0; round < 300; round++) {
      const marks = random(5) ? [any(), {mark: 'ab', state: any(), transaction: any()}] : any();
      try {
        assert.equal(typeof readMarks({marks, missingNonce: any()}, ['ab']).uses[0].state, 'string');
      } catch (error) {
        assert.ok(error instanceof KindlingError, error);
      }
    }
  });
}

test('an id is paid only by a proof of its transaction or, after a fork, of its mark', async context => {
  const {club, pay} = found(context);
  await pay('other', 5);
  const other = base64(encode('Transaction', {body: club.ledger.final[0].body}));

  for (const transaction of [other, undefined]) {
    club.routes['/v1/marks'] = () => ({marks: [{mark: hex(markOf('a')), state: 'final', transaction}]});
    await assert.rejects(club.client(ANNA).payOnce('a', SHOP, 5), {code: 'not-yet', outcome: 'unknown', id: 'a'});
  }
  club.ledger.entries.set(hex(entries.booked(addressOf(ANNA.publicKey), markOf('a'))), 1);
  club.produce();

  assert.deepEqual(await pay('a', 5), {id: 'a', isRepetition: true});
});

test('a gap before a waiting id is filled', async context => {
  const {club, pay} = found(context);
  const booking = payloads.booking(payment(5).transfer.payments, payloads.purpose(), markOf('a'));
  club.waiting.set('stuck', {...(await club.client().draft(booking, ANNA.publicKey)), nonce: 1});

  assert.equal((await pay('a', 5)).transaction, club.ledger.final[1].id);
  assert.deepEqual(club.ledger.final[0].body.notarisation, new Uint8Array(32));
});

test('earlier peers and rules are refused before anything is sent', async context => {
  const {club, pay} = found(context);
  club.routes = {'/v1/marks': () => refusal('unknown-path', 404), '/v1/network': () => ({addressPrefix: 'kd'})};
  await assert.rejects(pay('a', 1), {code: 'no-payment-ids'});

  club.ledger.version = 2;
  club.produce();

  await assert.rejects(pay('a', 1), {code: 'rules-too-old', outcome: 'not-made'});
  assert.equal(club.waiting.size, 0);
});

test('an outbox pays an id once, also when it is added again after it was final', async context => {
  const [{club}, receipts] = [found(context), []];
  const first = device(club);
  for (const id of 'aba') first.outbox.add(payment(5), {id});
  await first.outbox.flush();
  first.outbox.discard(first.read()[0].ticket);
  club.includeAll();

  const {outbox, read} = device(club, first.read());
  await outbox.flush((_, paid) => receipts.push(paid.id));
  outbox.add(payment(5), {id: 'a'});
  outbox.add(payment(6), {id: 'b'});
  await outbox.flush((_, paid) => receipts.push(paid.id));

  assert.deepEqual([receipts, club.waiting.size], [['a', 'b', 'a'], 2]);
  assert.deepEqual(read().map(entry => [entry.paymentId, entry.state, entry.code]), [['b', 'expired', 'id-reused']]);
});

test('a refused id holds up no other, and is sent again only when it is added again', async context => {
  const {club} = found(context);
  const {outbox, read} = device(club);
  const settle = async () => {
    for (let round = 0; round < 3; round++) await outbox.flush().then(() => club.includeAll());
    return [read().map(entry => entry.code), club.ledger.final.length];
  };
  club.faultOfBody = body => body.booking.payments[0].amount > 5 && 'balance-too-low';
  outbox.add(payment(6), {id: 'a'});
  outbox.add(payment(5), {id: 'b'});
  await outbox.flush();
  club.faultOfBody = () => undefined;
  assert.deepEqual(await settle(), [['balance-too-low'], 1]);

  outbox.add(payment(6), {id: 'a'});

  assert.deepEqual(await settle(), [[], 2]);
});
