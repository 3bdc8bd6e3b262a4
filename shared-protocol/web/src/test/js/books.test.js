// The books, against the vectors that Java writes.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';
import * as kindling from 'kindling-client';
import {chequeText, parseCheque, trueCheque} from 'kindling-client/tabs';
import {standingEntries, standingIn} from '../../main/resources/org/kindling/web/kindling/books.js';
import {progressOf, removalEntries} from '../../main/resources/org/kindling/web/kindling/requests.js';
import {key, seeded, seeds} from '../support/ledger.js';

const {Key, addressOf, decode, encode, entries, fromHex, fundsOf, hex, movements, payloads, schedules} = kindling;
const [TREASURY, ANNA, BEN] = [1, 2, 3].map(number => key(number).publicKey);
const DUES = payloads.purpose({kind: 'dues', category: 'Rowing', reference: 'Dues 2027'});
const MONTHLY = schedules.every(1, '2027-01-31', '2027-12-31', 60);
const ORDER = {payer: ANNA, payee: addressOf(TREASURY), amount: 1_000, purpose: DUES, schedule: MONTHLY, serial: 77};

function vector(name) {
  const file = new URL(`../../../../protocol/src/test/resources/vectors/wire/${name}.txt`, import.meta.url);
  const lines = readFileSync(file, 'utf8').split('\n');
  const bytes = fromHex(lines.flatMap(line => (line.startsWith('  ') ? [line.trim()] : [])).join(''));
  return {...Object.fromEntries(lines.map(line => line.split(' '))), bytes};
}

const bodyOf = name => decode('Transaction', vector(name).bytes).body;
const rows = body => movements(body).map(({from, to, amount}) => [hex(from), hex(to), amount]);

test('an order has the encoding, the id, the entry, the collector and the periods of its vector', () => {
  const {bytes, id, entry, collector, 'second-period': second} = vector('request');

  assert.deepEqual(encode('Request', ORDER), bytes);
  assert.equal(kindling.requestId(ORDER), id);
  assert.equal(hex(entries.request(addressOf(ANNA), fromHex(id))), entry);
  assert.equal(hex(new Key(payloads.collectorSeed(id)).publicKey), collector);
  assert.deepEqual(
    [second - 1, Number(second)].map(millis => schedules.dueAt(MONTHLY, millis)),
    [1, 2]
  );
  assert.deepEqual(
    [1, 2].map(period => schedules.dateOf(MONTHLY, period)),
    ['2027-02-28', '2027-03-31']
  );
});

test('each builder gives the payload of its vector', () => {
  const {corrects, once} = bodyOf('transaction-booking').booking;
  const deposit = payloads.purpose({kind: 'deposit', category: 'Bank', reference: 'Zoë, January'});
  const shares = [
    {payer: ANNA, amount: 1_000},
    {payer: BEN, amount: 500}
  ];
  const built = {
    booking: {booking: {...payloads.booking([{to: addressOf(ANNA), amount: 2_550}], deposit, once).booking, corrects}},
    ask: payloads.ask(shares, DUES, MONTHLY, 77),
    answer: payloads.answer(ORDER, 'stop'),
    collect: payloads.collect(ORDER, 1, 2),
    configure: payloads.configure('credit-limit', 5_000, ANNA),
    cosign: payloads.cosign(ANNA, payloads.answer(ORDER, 'accept'))
  };

  for (const [kind, payload] of Object.entries(built)) {
    assert.deepEqual(encode('Body', payload), encode('Body', {[kind]: bodyOf(`transaction-${kind}`)[kind]}), kind);
  }
});

test('only bookings, collections, paid requests and inherited amounts move something', () => {
  const [treasury, anna] = [TREASURY, ANNA].map(each => hex(addressOf(each)));
  const single = {...ORDER, schedule: schedules.once()};

  assert.deepEqual(rows(bodyOf('transaction-booking')), [[treasury, anna, 2_550]]);
  assert.deepEqual(rows(bodyOf('transaction-collect')), [[anna, treasury, 2_000]]);
  assert.deepEqual(rows(bodyOf('inherited-books')), [[anna, treasury, 350]]);
  assert.deepEqual(rows({sender: ANNA, ...payloads.answer(single, 'accept')}), [[anna, treasury, 1_000]]);
  assert.deepEqual(rows({sender: ANNA, ...payloads.answer(single, 'decline')}), []);
  assert.deepEqual(rows({sender: ANNA, ...payloads.answer(ORDER, 'accept')}), []);
  assert.deepEqual(
    ['ask', 'cosign', 'configure'].flatMap(kind => rows(bodyOf(`transaction-${kind}`))),
    []
  );
});

test('a bill is split to the last unit, and the payee is not asked', () => {
  const amounts = (bill, payee) => payloads.split(bill, [TREASURY, ANNA, BEN], payee).map(share => share.amount);

  assert.deepEqual(amounts(10_000, new Uint8Array(20)), [3_334, 3_333, 3_333]);
  assert.deepEqual(amounts(10_001, addressOf(ANNA)), [3_334, 3_333]);
  assert.deepEqual(amounts(1, addressOf(BEN)), [1]);
});

test('a signer that repeats a payment with a mark votes for the same request', () => {
  const back = payloads.payingBack('ab'.repeat(32), movements(bodyOf('transaction-booking'))[0]);

  assert.deepEqual(payloads.cosign(ANNA, back), payloads.cosign(ANNA, back));
  assert.notDeepEqual(payloads.cosign(ANNA, back, 1), payloads.cosign(ANNA, back));
  assert.equal(payloads.cosign(ANNA, {notarisation: new Uint8Array(32)}), undefined);
});

test('a co-signed pay back keeps its mark, and its row names what it corrects', () => {
  const back = payloads.payingBack('ab'.repeat(32), movements(bodyOf('transaction-booking'))[0]);
  const terms = decode('Request', encode('Request', payloads.cosign(ANNA, back).cosign.answer.request));

  assert.equal(hex(terms.once), hex(back.booking.once));
  assert.equal(hex(movements({sender: BEN, ...payloads.collect(terms, 0, 1)})[0].corrects), 'ab'.repeat(32));
});

test('the next removal of either party stops an order', () => {
  const stored = 2 + 8 * 2_048 * (12 + 2_048 * (3 + 256 * 5));

  assert.deepEqual(removalEntries(ORDER, stored), [
    entries.removals(addressOf(ANNA), 4),
    entries.removals(addressOf(TREASURY), 6)
  ]);
});

test('each period begins at midnight of its date, whatever the first day and the zone', () => {
  for (const random of seeds(200).map(seeded)) {
    const first = new Date((1 + random(40_000)) * 86_400_000).toISOString().slice(0, 10);
    const [months, zone] = [[1, 3, 12][random(3)], random(1_681) - 840];
    const schedule = schedules.every(months, first, `${Number(first.slice(0, 4)) + 5}-06-30`, zone);
    const period = random(schedule.periods);
    const begin = Date.parse(schedules.dateOf(schedule, period)) - zone * 60_000;

    assert.deepEqual(
      [begin - 1, begin].map(millis => schedules.dueAt(schedule, millis)),
      [period, period + 1],
      first
    );
  }
  for (const date of ['2027-02-30', '1969-12-31', '31.01.2027', '2027-13-01']) {
    assert.throws(() => schedules.once(date), {code: 'bad-date'});
  }
  assert.throws(() => schedules.every(1, '2027-02-01', '2027-01-31'), {code: 'bad-schedule'});
});

test('an order has arrears, and the removal of its payer stops it', () => {
  const [{value: stored}] = bodyOf('inherited-books').inherit.part.entries;
  const [may, july] = ['2027-05-15', '2027-07-15'].map(Date.parse);

  assert.deepEqual(
    [0, may].map(removedMillis => progressOf(MONTHLY, {stored, removedMillis}, july)),
    [
      {state: 'active', paid: 3, periods: 12, late: 3},
      {state: 'stopped', paid: 3, periods: 4, late: 1}
    ]
  );
});

function standing(...numbers) {
  const all = [...standingEntries(ANNA).map(entry => [entry, 0]), ...numbers];
  const accounts = new Map(all.map(([entry, nonce]) => [hex(entry), {balance: 0, nonce}]));
  return standingIn({accounts, header: {version: 3}}, ANNA, false);
}

test('credit counts as funds, but not beyond the limit, and not after a removal', () => {
  const owing = [
    [entries.debt(addressOf(ANNA)), 300],
    [entries.defaultLimit(), 1_001]
  ];
  const member = [entries.role(ANNA), 1];

  assert.equal(standing(...owing).units, -300);
  assert.equal(fundsOf(standing(...owing, member)), 700);
  assert.equal(fundsOf(standing(...owing, member, [entries.limit(ANNA), 1])), 0);
  assert.equal(fundsOf(standing(...owing)), 0);
});

test('a recovery runs until the clock of the ledger has passed its time and all pauses', () => {
  const due = entries.recoveryDue(addressOf(ANNA));
  const at = clock =>
    standing([due, 1_000], [entries.pausedBefore(due), 50], [entries.paused(), 250], [entries.clock(), clock]);

  assert.deepEqual([at(1_199).recoveryDue, at(1_199).isRecovering, at(1_200).isRecovering], [1_200, true, false]);
});

test('a tab and a cheque have the id, the address, the text and the signature of their vectors', async () => {
  const [{bytes, id, address}, {text}] = [vector('tab'), vector('cheque')];
  const terms = decode('Tab', bytes);
  const store = {update: async change => void change([{id, signer: hex(terms.signer)}])};

  assert.deepEqual([kindling.pledges.tabId(terms), hex(kindling.pledges.pledgeAddress(id))], [id, address]);
  const cheque = await trueCheque(store, text);
  assert.deepEqual([cheque.total, cheque.amount, chequeText(cheque)], [750, 250, text]);
  assert.deepEqual(parseCheque(`https://club.example/#${text}&more`), cheque);
});

test('each act of a tab or a partnership moves what its vector says', () => {
  const [own, other] = [TREASURY, ANNA].map(each => hex(addressOf(each)));
  const tab = vector('tab').address;
  const ledger = hex(kindling.pledges.pledgeAddress(hex(bodyOf('transaction-pledging-end').pledging.act.pledge)));
  const expected = {
    'open-tab': [[own, tab, 4_000]],
    notice: [],
    settle: [[tab, other, 750]],
    'close-tab': [
      [tab, other, 250],
      [tab, own, 3_250]
    ],
    open: [[own, ledger, 50_000]],
    locate: [],
    send: [[own, ledger, 1_200]],
    follow: [],
    report: [[ledger, other, 1_200]],
    end: [],
    return: [[ledger, own, 1_200]],
    exit: [[ledger, other, 2_550]],
    release: [[ledger, own, 49_000]]
  };
  for (const [act, moved] of Object.entries(expected)) {
    assert.deepEqual(rows(bodyOf(`transaction-pledging-${act}`)), moved, act);
  }
  const [{purpose, foreign}] = movements(bodyOf('transaction-pledging-report'));
  assert.deepEqual([purpose.reference, foreign.name, hex(foreign.address)], ['Regatta', 'Zoë', own]);

  const opening = bodyOf('transaction-pledging-open');
  opening.pledging.act.open.role = 2;
  assert.deepEqual(rows(opening), [], 'a parent reserves nothing');
});
