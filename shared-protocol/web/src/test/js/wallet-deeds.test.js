import assert from 'node:assert/strict';
import {test} from 'node:test';
import {addressOf, decode, encode, hex, payloads} from 'kindling-client';
import {deed, details, wordsOf} from '../../main/resources/org/kindling/web/wallet/deeds.js';
import {key} from '../support/ledger.js';

const [ANNA, BAR, BEN] = [1, 2, 3].map(number => key(number).publicKey);
const NAMES = {[hex(addressOf(ANNA))]: 'Anna', [hex(addressOf(BAR))]: 'Bar'};
const TAB = {payer: ANNA, payee: addressOf(BAR), signer: ANNA, amount: 20, untilMillis: 1, noticeMillis: 1_000};
const SETTLE = {tab: TAB, paid: 2, total: 7, amount: 1, signature: new Uint8Array(64).fill(1)};
const pledge = new Uint8Array(32).fill(7);
const TO_BEN = {payer: addressOf(ANNA), payerName: 'Anna', payee: addressOf(BEN), amount: 12, reference: 'Boat'};
const FROM_BEN = {payer: addressOf(BEN), payerName: 'Ben', payee: addressOf(ANNA), amount: 3};

const walletOf = account => ({
  account,
  address: hex(addressOf(account)),
  client: {addressText: hex},
  stored: {partners: [{id: hex(pledge), name: 'rowing', addressPrefix: 'kd'}]},
  label: address => NAMES[hex(address)],
  isKnownByName: address => address in NAMES,
  amount: String
});
const bodyOf = act => decode('Body', encode('Body', {network: pledge, sender: ANNA, pledging: {act}}));
const lineOf = (account, act) => deed(walletOf(account), bodyOf(act));

test('a vote on the period of reversals has the encoding of a limit, and is not shown as one', () => {
  const vote = payloads.configure('reversal-period', 7);
  const body = decode('Body', encode('Body', {network: pledge, sender: ANNA, ...vote}));

  assert.deepEqual(vote, payloads.configure('credit-limit', 7, new Uint8Array(32)));
  assert.equal(deed(walletOf(ANNA), body).note, 'Settings');
});

test('the payer and the payee of a tab each read their own side', () => {
  const closing = {settle: {...SETTLE, closes: 1}};
  const note = 'Purchases of 5 settled · Closed; any rest went back';

  assert.equal(lineOf(ANNA, {openTab: TAB}).units, -20);
  assert.equal(lineOf(ANNA, {settle: SETTLE}).units, undefined);
  assert.equal(lineOf(ANNA, {notice: TAB}).note, 'The rest was asked for');
  assert.deepEqual(lineOf(ANNA, closing), {title: 'Tab at Bar', note, units: 13});
  assert.deepEqual(lineOf(BAR, closing), {title: 'Tab of Anna', note, units: 5});
});

test('a payment between ledgers names the other member, and a batch shows only the own part', () => {
  const batch = {payments: [FROM_BEN, {...FROM_BEN, payee: addressOf(BAR), amount: 9, reference: 'Beer'}]};
  const sent = lineOf(ANNA, {pledge, send: {payment: TO_BEN, payeeName: 'Ben'}});
  const returned = lineOf(ANNA, {pledge, giveBack: {payments: [TO_BEN]}});
  const received = lineOf(ANNA, {pledge, report: {root: pledge, batch}});

  assert.deepEqual(sent, {title: 'To Ben@rowing', note: 'Boat', units: -12});
  assert.deepEqual(received, {title: 'From Ben@rowing', note: '', units: 3});
  assert.match(returned.title, /^Came back from rowing \(…\w{4}\)$/);
  assert.equal(returned.units, 12);
});

test('a second signer sees who can pay from a tab, and the address behind a foreign name', () => {
  const rowsOf = act => Object.fromEntries(details(bodyOf(act), wordsOf(walletOf(BAR))).rows);
  const tab = rowsOf({openTab: {...TAB, signer: BEN}});

  assert.deepEqual([tab['Pays 20 to'], tab['Who can pay from it']], ['Tab at Bar', hex(BEN)]);
  assert.match(rowsOf({pledge, send: {payment: TO_BEN, payeeName: 'Ben'}})['Pays 12 to'], /^Ben@rowing \(kd1\w+\)$/);
});

test('a second signer learns that a notarisation can cancel or release payments', () => {
  const said = notarisation => {
    const {rows} = details({sender: ANNA, notarisation}, wordsOf(walletOf(BAR)));
    return rows.filter(([, value]) => value).join(' ');
  };

  assert.match(said(pledge), /cancels the transaction with this id/);
  assert.match(said(new Uint8Array(32)), /Releases transactions that wait/);
  assert.doesNotMatch(said(new Uint8Array(32)), /Notarises/);
});

test('an objection of a signer is not shown as a recovery', () => {
  const stored = {books: {control: {needed: 2, signers: [ANNA, BEN].map(hex)}}};
  const titleOf = (...keys) => {
    const content = {account: BAR, sequence: 2, signers: {needed: 2, keys}};
    const body = {sender: ANNA, recoverKeys: {content, approvals: [{operator: ANNA}]}};
    return deed({...walletOf(ANNA), stored, isTreasury: () => true}, body).title;
  };

  assert.equal(titleOf(ANNA, BEN), 'Present signers of Bar confirmed');
  assert.equal(titleOf(ANNA, BAR), 'Recovery of Bar');
});
