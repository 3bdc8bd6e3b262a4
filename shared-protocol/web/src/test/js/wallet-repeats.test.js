import assert from 'node:assert/strict';
import {test} from 'node:test';
import {addressOf, base64, encode, hex, payloads, requestId, schedules} from 'kindling-client';
import {duesPlan, serialOf} from '../../main/resources/org/kindling/web/wallet/plans/dues.js';
import * as repeats from '../../main/resources/org/kindling/web/wallet/repeats.js';
import {key} from '../support/ledger.js';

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
