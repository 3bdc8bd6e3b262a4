import assert from 'node:assert/strict';
import {test} from 'node:test';
import {Client, addressOf, addressText, encode, entries, fromHex, hex, movements, pledges} from 'kindling-client';
import {
  Exit,
  childAccounts,
  childKey,
  childState,
  endPartner,
  foreignRecipient,
  leaveChild,
  listPartners,
  payPartner
} from 'kindling-client/partners';
import {concat, tagged, utf8} from '../../main/resources/org/kindling/web/kindling/bytes.js';
import {Key, isSigned} from '../../main/resources/org/kindling/web/kindling/keys.js';
import {wordsOf} from '../../main/resources/org/kindling/web/kindling/state.js';
import {Ledger, textOf} from '../support/ledger.js';
import {refusal} from '../support/network.js';
import {ANNA, BEN, Club, DAY, memoryStore} from '../support/pledges.js';

const BEN_ABROAD = addressText('ch', addressOf(BEN.publicKey));

/** Lists a member, and returns the entries that show it. */
function enlist(ledger, {publicKey}, name, role = 1) {
  const line = concat([publicKey, utf8(name)]);
  const words = wordsOf(word => entries.listing(addressOf(publicKey), word), line.length);
  words.forEach((entry, i) =>
    ledger.entries.set(hex(entry), i ? parseInt(hex(line.slice(6 * i - 6, 6 * i)), 16) : line.length)
  );
  ledger.entries.set(hex(entries.role(publicKey)), role);
  ledger.append();
  return [...words, entries.role(publicKey)];
}

/** A club that has sent 300 units to the ledger `chess`, and received 50. With a silence, that is its parent. */
function partnered(context, silenceMillis = 0, former = undefined) {
  const club = new Club(context);
  const other = new Ledger();
  const sides = former ? [former, other] : [other, club.ledger];
  const [first, second] = sides.map(ledger => fromHex(ledger.saved([]).fingerprint));
  const terms = {first, second, limit: 1_000, noticeMillis: 14 * DAY, silenceMillis};
  const id = pledges.partnershipId(terms);
  const address = pledges.pledgeAddress(id);
  club.ledger.entries
    .set(hex(entries.partner(address)), 50 * 8 + 2)
    .set(hex(entries.partnerTotals(address, 0)), 300)
    .set(hex(entries.partnerTotals(address, 1)), 200)
    .set(hex(entries.partnerName(address, tagged('pledge', [6], utf8('chess')))), 1);
  club.produce();
  const listed = {name: 'chess', network: 'Chess', addressPrefix: 'ch', termsHex: hex(encode('Partnership', terms))};
  club.routes['/v1/partners'] = () => ({partners: [listed]});
  const showMember = (ledger, name, role) => {
    const proof = encode('Proof', {...ledger.proof(enlist(ledger, BEN, name, role), []), charter: ledger.charter});
    club.routes[`/v1/partners/${id}/member`] = () => ({key: hex(BEN.publicKey), proofHex: hex(proof)});
  };
  return {club, client: club.client(ANNA), other, id, terms, listed, showMember};
}

test('the terms, the name and the totals of a partnership are proven', async context => {
  const {client, terms, listed} = partnered(context);
  const [{relation, state, owed, underWay, sendable}] = await listPartners(client);
  assert.deepEqual([relation, state, owed, underWay, sendable], ['partner', 'open', 150, 100, 750]);

  listed.name = 'choir';
  await assert.rejects(listPartners(client), {code: 'forged'});
  listed.termsHex = hex(encode('Partnership', {...terms, first: new Uint8Array(32)}));
  assert.deepEqual(await listPartners(client), []);
});

test('terms that name an earlier ledger count only once they have ended, as in a fork', async context => {
  const {club, client, other, id} = partnered(context, DAY, new Ledger());
  await assert.rejects(listPartners(client), {code: 'forged'});
  club.ledger.entries.set(hex(entries.partner(pledges.pledgeAddress(id))), 3);
  club.produce();

  const [{relation, state, fingerprint}] = await listPartners(client);
  assert.deepEqual([relation, state, fingerprint], ['child', 'ending', other.saved([]).fingerprint]);
});

test('the key for a child is that of ChildKeyTest', () => {
  const key = childKey(new Key(new Uint8Array(32).fill(1)), {fingerprint: '00'.repeat(32)});
  assert.equal(key.seed(), '4236ccc3cd0e7560b0bf3291a60520e7f271d0a82b11fc903cbb28542a96fa53');
});

test('an account of a checked child counts once, with its proven owner and balance', async context => {
  const {club, client, id} = partnered(context);
  const owner = addressOf(ANNA.publicKey);
  const place = tagged('pledge', [9], fromHex(id), addressOf(BEN.publicKey)).slice(0, 20);
  const set = kind => (value, word) =>
    club.ledger.entries.set(hex(tagged('pledge', [kind], place, [word]).slice(0, 20)), value);
  [70, 30].forEach(set(33));
  [20, ...[0, 6, 12, 18].map(at => parseInt(hex(owner.slice(at, at + 6)), 16))].forEach(set(34));
  club.produce();
  const accounts = [BEN, BEN, ANNA].map(({publicKey}) => ({key: hex(publicKey), balance: 999}));
  club.routes[`/v1/partners/${id}/accounts`] = () => ({accounts});

  const [account, ...others] = await childAccounts(client, {id}, owner);
  assert.deepEqual([account.balance, others], [70, []]);
  assert.equal(pledges.leaveIn(leaveChild({id}, account).pledging.act).amount, 100);
  assert.deepEqual(await childAccounts(client, {id}, addressOf(BEN.publicKey)), []);
});

test('the debt includes the bank transfers that only this ledger has booked', async context => {
  const {club, id} = partnered(context);
  club.ledger.version = 4;
  club.ledger.entries.set(hex(entries.partnerTotals(pledges.pledgeAddress(id), 5)), 120);
  club.produce();

  const [{owed, sendable}] = await listPartners(club.client(ANNA));
  assert.deepEqual([owed, sendable], [30, 750]);
});

test('a payment goes to the member that the other ledger has under that name', async context => {
  const {club, client, other, id, showMember} = partnered(context);
  enlist(club.ledger, ANNA, 'Anna');
  showMember(other, 'Bén');
  const recipient = await foreignRecipient(client, await listPartners(client), ' ben@Chess');
  const payload = await payPartner(client, recipient, 750, {reference: 'Board'});

  const [{to, amount, purpose, foreign}] = movements({sender: ANNA.publicKey, ...payload});
  assert.deepEqual([to, amount, purpose.reference], [pledges.pledgeAddress(id), 750, 'Board']);
  assert.deepEqual(foreign, {address: addressOf(BEN.publicKey), name: 'Bén'});
  assert.equal(payload.pledging.act.send.payment.payerName, 'Anna');
  await assert.rejects(payPartner(client, recipient, 751), {code: 'partner-limit', values: {sendable: 750}});
});

test('nothing is paid to a ledger that disagrees about past payments', async context => {
  const {client, other, listed, showMember} = partnered(context);
  showMember(other, 'Ben');
  listed.diverged = true;
  const recipient = await foreignRecipient(client, await listPartners(client), 'Ben@chess');

  await assert.rejects(payPartner(client, recipient, 1), {code: 'partner-diverged'});
});

test('another name, a former member, an old proof and a proof of another ledger are refused', async context => {
  const {club, client, other, showMember} = partnered(context);
  const partners = await listPartners(client);
  for (const [ledger, name, role, code] of [
    [other, 'Bea', 1, 'forged'],
    [other, 'Ben', 4, 'forged'],
    [club.ledger, 'Ben', 1, 'other-network'],
    [other, 'Ben', 1, 'stale']
  ]) {
    showMember(ledger, name, role);
    if (code === 'stale') club.pass(8 * DAY);
    await assert.rejects(foreignRecipient(client, partners, 'Ben@chess'), {code});
  }
});

test('an address needs no peer, and a text for this ledger is left alone', async context => {
  const {club, client} = partnered(context);
  const partners = await listPartners(client);
  const meant = async text => (await foreignRecipient(client, partners, text))?.address;
  club.isOffline = true;

  assert.deepEqual(
    await Promise.all([BEN_ABROAD, `${BEN_ABROAD}@chess`, textOf(BEN), 'Ben', 'ch1'].map(meant)),
    [BEN_ABROAD, BEN_ABROAD, undefined, undefined, undefined]
  );
  await assert.rejects(meant('@chess'), {code: 'unknown-member'});
  partners[0].relation = 'child';
  assert.equal(await meant('@chess'), addressText('ch', addressOf(ANNA.publicKey)));
  partners[0].isChecked = true;
  await assert.rejects(meant('@chess'), {code: 'unknown-member'});
  await assert.rejects(meant('Ben@choir'), {code: 'unknown-partner'});
  await assert.rejects(meant(`${BEN_ABROAD}x`), {code: 'bad-address'});
});

test('the end of a partnership is sent by the key itself, for whatever account it signs', async context => {
  const {club} = partnered(context);
  const client = new Client(club.client().save(), {key: ANNA, account: BEN.publicKey});

  await client.send(endPartner((await listPartners(client))[0]));

  const [body] = club.waiting.values();
  assert.deepEqual([pledges.actOf(body), body.sender, body.pledging.free], ['end', ANNA.publicKey, 1]);
});

test('in a child without validators, a choice is signed, kept, and posted until a peer takes it', async context => {
  const {club, client, id} = partnered(context, 30 * DAY);
  club.ledger.entries.set(hex(entries.child()), 1);
  club.produce();
  club.pass(45 * DAY);
  assert.deepEqual(await childState(client), {isChild: true, hasEnded: false, isStale: true});
  await assert.rejects(client.account(textOf(ANNA)), {code: 'stale'});
  const store = memoryStore();
  await new Exit(client, ANNA, store).choose(BEN_ABROAD);

  const exit = new Exit(client, ANNA, store);
  club.routes['/v1/exit-choices'] = () => refusal('busy', 503);
  await assert.rejects(exit.flush(), {code: 'busy'});
  assert.equal((await exit.choice()).isPosted, false);
  let posted;
  club.routes['/v1/exit-choices'] = (url, body) => (url.host === 'two.test' ? (posted = body) : refusal('busy', 503));
  await exit.flush();

  const digest = tagged('pledge', [5], fromHex(id), ANNA.publicKey, addressOf(BEN.publicKey));
  assert.ok(await isSigned(ANNA.publicKey, digest, fromHex(posted.approvals[0].signatureHex)));
  assert.deepEqual([posted.payee, (await exit.choice()).isPosted], [BEN_ABROAD, true]);
});
