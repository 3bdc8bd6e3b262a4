import assert from 'node:assert/strict';
import {test} from 'node:test';
import {addressOf, base64, encode, entries, fromHex, hex, payloads, requestId, schedules} from 'kindling-client';
import {marked} from '../../main/resources/org/kindling/web/kindling/marks.js';
import {asTold, isPayable} from '../../main/resources/org/kindling/web/kindling/requests.js';
import {duesPlan, serialOf} from '../../main/resources/org/kindling/web/wallet/plans/dues.js';
import * as repeats from '../../main/resources/org/kindling/web/wallet/repeats.js';
import {key} from '../support/ledger.js';
import {Network} from '../support/network.js';

const {repetition, twinOf, withUnsent} = repeats;
const [TREASURY, ANNA, BEN] = [1, 2, 3].map(number => key(number).publicKey);
const monthly = (first, last) => schedules.every(1, first, last, 0);
const DUES = {
  payer: ANNA,
  payee: addressOf(TREASURY),
  amount: 500,
  purpose: payloads.purpose({kind: 'dues', category: 'Rowing'}),
  schedule: monthly('2027-01-01', '2027-12-31'),
  serial: 0
};
const BOAT = payloads.booking([{to: addressOf(ANNA), amount: 900}], payloads.purpose({reference: 'Boat'}));
const VOTE = payloads.cosign(TREASURY, BOAT);

const proven = (terms, paid, periods) => ({id: requestId(terms), terms: hex(encode('Request', terms)), paid, periods});
const earlier = (...requests) => withUnsent(requests, []);

function warning(requests, {hasVoted = true} = {}) {
  const body = base64(encode('Body', {network: new Uint8Array(32).fill(1), sender: BEN, ...VOTE}));
  const wallet = {history: hasVoted ? [{body, timeMillis: Date.now()}] : [], stored: {outbox: []}};
  return repetition(wallet, TREASURY, {to: addressOf(ANNA), amount: 900, reference: 'Boat'}, requests);
}

test('the serial of dues counts the equal ones, also those in the outbox, which are not asked for again', () => {
  const ask = payloads.ask([{payer: ANNA, amount: 500}], DUES.purpose, DUES.schedule, 0);
  const outbox = [{state: 'waiting', sender: hex(TREASURY), transaction: base64(encode('Transaction', {body: ask}))}];
  const view = {requests: withUnsent([], outbox), unlisted: new Map()};

  assert.deepEqual(duesPlan(view, {dues: DUES, payers: [hex(ANNA)], again: []}).payloads, []);
  assert.equal(serialOf(DUES, earlier(proven({...DUES, amount: 1}, 0, 12))), 0);
  assert.equal(serialOf(DUES, withUnsent([], outbox)), 1);
  assert.equal(serialOf(DUES, withUnsent([proven(DUES, 0, 12)], outbox)), 1);
  assert.equal(serialOf(DUES, earlier(proven(DUES, 0, 0), proven({...DUES, serial: 1}, 0, 12))), 2);
});

test('a payer is warned only of other periods that are paid or still can be', () => {
  const summer = {...DUES, amount: 700, schedule: monthly('2027-07-01', '2027-12-31')};

  assert.ok(twinOf(summer, earlier(proven(DUES, 12, 12))));
  assert.ok(!twinOf(summer, earlier(proven(DUES, 6, 6))));
  assert.ok(!twinOf(summer, earlier(proven(DUES, 0, 0), proven(summer, 0, 6))));
});

test('a code is used only by a payment of this account with its mark', () => {
  const booking = marked('code:1', BOAT);
  const body = base64(encode('Body', {network: new Uint8Array(32).fill(1), sender: BEN, booking}));
  const wallet = {history: [{body, timeMillis: 0}], stored: {outbox: []}};

  assert.match(repeats.codeUse(wallet, BEN, booking.once), /paid this already/);
  assert.equal(repeats.codeUse(wallet, TREASURY, booking.once), '');
  assert.equal(repeats.codeUse(wallet, BEN, marked('code:2', BOAT).once), '');
});

test('the word of a peer lowers arrears, and neither raises them nor reopens what is paid', () => {
  const late = {...proven(DUES, 0, 12), state: 'overdue', arrears: 1_000};
  const shown = (paidByHand, arrears) => asTold({...late, told: {needsConsent: false, paidByHand, arrears}});

  assert.deepEqual([shown(700, 500).paid, shown(700, 500).arrears], [1, 500]);
  assert.equal(shown(0, 9_000).arrears, 1_000);
  assert.equal(shown(6_000, 0).state, 'paid');
  assert.deepEqual([shown(6_000, 0).prepaid, shown(700, 500).prepaid], ['overdue', undefined]);
  assert.ok(isPayable({...proven(DUES, 1, 2), state: 'stopped', told: {needsConsent: true}}));
  assert.ok(!isPayable({...proven(DUES, 2, 2), state: 'stopped', told: {needsConsent: true}}));
});

test('a payer is warned of an equal payment that waits behind a missing nonce', async context => {
  const network = new Network(context);
  const wallet = {client: network.client(key(3)), history: [], stored: {outbox: []}};
  const rent = {to: addressOf(ANNA), amount: 3000, reference: 'Rent'};
  const warned = async order =>
    repetition(wallet, BEN, {...order, hasTwin: await repeats.releasesTwin(wallet, BEN, [order])})?.text;
  network.faultOf = () => Response.json({heldUp: [{to: wallet.client.addressText(rent.to), amount: 3000}]});

  assert.match(await warned(rent), /on its way/);
  assert.equal(await warned({...rent, amount: 1}), undefined);
  network.faultOf = () => 'down';
  assert.equal(await warned(rent), undefined);
});

test('any payment of a transaction can have a twin, but the transaction is not its own', async context => {
  const network = new Network(context);
  const wallet = {client: network.client(key(1))};
  const to = addressOf(ANNA);
  const payments = [1, 3000].map(amount => ({to, amount}));
  network.faultOf = () => Response.json({heldUp: [{id: 'held', to: wallet.client.addressText(to), amount: 3000}]});

  assert.equal(await repeats.releasesTwin(wallet, BEN, payments, 'other'), true);
  assert.equal(await repeats.releasesTwin(wallet, BEN, payments, 'held'), false);
});

test('an equal request repeats one that was not declined', () => {
  const dinner = {...DUES, purpose: payloads.purpose({reference: 'Dinner'}), schedule: schedules.once()};
  const again = {...dinner, serial: 1};

  assert.ok(twinOf(again, earlier(proven(dinner, 1, 1))));
  assert.ok(!twinOf(again, earlier(proven(dinner, 0, 0))));
  assert.ok(!twinOf({...again, amount: 1}, earlier(proven(dinner, 0, 1))));
});

test('a co-signed payment counts by what became of it, whoever has begun it', () => {
  const terms = VOTE.cosign.answer.request;

  assert.equal(warning([proven(terms, 0, 0)]), undefined);
  assert.equal(warning([proven(terms, 0, 1)], {hasVoted: false}).waiting.id, requestId(terms));
  assert.match(warning([proven(terms, 1, 1)]).text, /paid this already/);
  assert.match(warning([proven(terms, 1, 1)], {hasVoted: false}).text, /equal payment before/);
  assert.match(warning([]).text, /may have been made/);
});

test('a deposit with the amount of an imported transfer gets a warning, unless it is cash', async () => {
  const line = {reference: 'Bank transfer of 2021-01-13', booking: {kind: 'deposit'}, sent: 500, received: 0};
  const json = async () => ({lines: [{...line, time: new Date().toISOString()}]});
  const wallet = {client: {addressText: hex, peers: {all: [{json}]}}};
  for (const [amount, reference, warns] of [
    [500, '', true],
    [501, '', false],
    [500, 'Cash', false],
    [500, 'Bank transfer of 2021-01-15', true],
    [500, 'Bank transfer of 2021-02-13', false]
  ]) {
    const purpose = payloads.purpose({kind: 'deposit', reference});
    const text = await repeats.importedBefore(wallet, {payer: TREASURY, payee: addressOf(BEN), amount, purpose});
    assert.equal(Boolean(text), warns, `${amount} ${reference}`);
  }
});

test('a counted request gets the twin of the specification, unless it exists', async () => {
  const parties = {payer: new Uint8Array(32), payee: new Uint8Array(20)};
  const terms = {...parties, amount: 3, purpose: payloads.purpose({kind: 'dues'}), schedule: schedules.once()};
  const state = new Map();
  const prove = async all => ({accounts: new Map(all.map(hex).map(at => [at, {nonce: state.get(at) ?? 0}]))});
  const serial = async () => (await repeats.blinded({prove}, [{...terms, serial: 1}]))[0].serial;
  assert.equal(await serial(), 1);
  [0, 1].forEach(word => state.set(hex(entries.blinding(word)), word + 1));
  assert.equal(await serial(), 7768775172207067);
  state.set(hex(entries.request(addressOf(terms.payer), fromHex(requestId({...terms, serial: 1})))), 1);
  assert.equal(await serial(), 1);
});

test('payers share a counted serial, but no random one', () => {
  const shares = [ANNA, BEN].map(payer => ({payer, amount: 1}));
  const serials = serial => repeats.apart({ask: {shares, serial}}).map(({ask}) => ask.serial);
  assert.deepEqual(serials(1), [1, 1]);
  assert.equal(new Set([2 ** 40, ...serials(2 ** 40)]).size, 3);
});
