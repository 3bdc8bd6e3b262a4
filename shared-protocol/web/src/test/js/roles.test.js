// A client that has seen an administrator removed, and the exclusions that it is offered afterwards.
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {Client, addressOf, encode, hex, keysOf, listMembers} from 'kindling-client';
import {entries} from '../../main/resources/org/kindling/web/kindling/addresses.js';
import {tagged} from '../../main/resources/org/kindling/web/kindling/bytes.js';
import {changeDigest} from '../../main/resources/org/kindling/web/kindling/messages.js';
import {afterExclusion} from '../../main/resources/org/kindling/web/kindling/validators.js';
import {key} from '../support/ledger.js';
import {Network} from '../support/network.js';

const [FOUNDER, EVE, STRANGER] = [1, 2, 3].map(key);
const ADMIN = 3;

test('after a handover, only the successor and the keys that she promotes can exclude', async context => {
  const network = new Network(context);
  const {ledger} = network;
  const {charter} = ledger;
  charter.rules.membership = {admins: [FOUNDER.publicKey], needed: 1};
  ledger.version = 3;
  const assign = (member, role, changes) => {
    ledger.entries.set(hex(entries.role(member.publicKey)), 4 * changes + role);
    network.produce();
  };
  const listed = (member, role, changes) => ({key: hex(member.publicKey), role, changes, balance: 0});
  const approval = (signer, digest) => [{operator: signer.publicKey, signature: signer.sign(digest)}];
  const promotion = (member, sequence, signer) => {
    const content = {network: charter.network, member: member.publicKey, role: ADMIN, sequence};
    return {change: {content, approvals: approval(signer, changeDigest(content))}};
  };
  const client = network.client();
  const excludes = (signer, ...appointments) => {
    const {trust} = new Client(JSON.parse(JSON.stringify(client.save()))).save();
    const content = {network: charter.network, branch: 0, lastFinal: {slot: trust.slot}, absent: []};
    const approvals = approval(signer, tagged('recovery', encode('RecoveryContent', content)));
    return afterExclusion(client.charter, trust, {recovery: {content, approvals}, appointments, joins: []});
  };
  assign(FOUNDER, ADMIN, 0);
  network.members = [listed(FOUNDER, 'admin', 0)];
  await listMembers(client);
  assert.ok(await excludes(FOUNDER));

  assign(EVE, ADMIN, 1);
  assign(FOUNDER, 0, 1);
  // The peer hides the removal.
  network.members = [listed(FOUNDER, 'admin', 0), listed(EVE, 'admin', 1)];
  await listMembers(client);
  network.produce();
  await client.prove([]);

  await assert.rejects(excludes(FOUNDER), {code: 'untrusted'});
  await assert.rejects(excludes(STRANGER, promotion(STRANGER, 0, FOUNDER)), {code: 'untrusted'});
  await assert.rejects(excludes(FOUNDER, promotion(FOUNDER, 0, EVE)), {code: 'untrusted'});
  assert.ok(await excludes(EVE, promotion(EVE, 0, FOUNDER)));
  assert.ok(await excludes(FOUNDER, promotion(FOUNDER, 1, EVE)));
});

test('a list that reuses members proves only administrators and what is reported as changed', async context => {
  const network = new Network(context);
  const {ledger} = network;
  ledger.charter.rules.membership = {admins: [FOUNDER.publicKey], needed: 1};
  ledger.version = 3;
  const keys = [FOUNDER, ...Array.from({length: 30}, (_, i) => key(10 + i))].map(each => each.publicKey);
  keys.forEach((each, i) => ledger.entries.set(hex(entries.role(each)), i ? 1 : ADMIN));
  network.produce();
  network.members = keys.map((each, i) => {
    const named = {name: `Member ${i}`, namedIn: hex(each)};
    return {key: hex(each), role: i ? 'member' : 'admin', changes: 0, balance: 0, ...named};
  });
  const client = network.client();
  const known = (await listMembers(client)).map(member => ({...member, name: 'Known', namedIn: member.key}));
  const provenWith = async reuse => {
    const asked = [];
    network.faultOf = url => void asked.push(url.searchParams.get('accounts'));
    assert.equal((await listMembers(client, known, {reuse})).length, keys.length);
    return keys.flatMap((each, i) => (asked.join().includes(client.addressText(entries.role(each))) ? [i] : []));
  };
  network.members[1].balance = 5;
  network.members[2].debt = 5;
  network.members[3].namedIn = hex(EVE.publicKey);
  network.members[4].changes = 1;

  assert.deepEqual(await provenWith('names'), [0, 3, 4]);
  assert.deepEqual(await provenWith('unchanged'), [0, 1, 2, 3, 4]);
  assert.equal((await provenWith(undefined)).length, keys.length);
});

test('a place follows proven changes of keys, and not the word of a peer', async context => {
  const network = new Network(context);
  const {ledger} = network;
  const [first, second, third] = [10, 11, 12].map(each => key(each).publicKey);
  const store = (kind, owner, bytes) =>
    [bytes.length.toString(16), ...hex(bytes).match(/.{1,12}/g)].forEach((word, i) =>
      ledger.entries.set(hex(kind(addressOf(owner), i)), parseInt(word, 16))
    );
  const setKey = (account, signer) => {
    ledger.entries.set(hex(entries.keyChanges(addressOf(account))), 1);
    store(entries.signers, account, Uint8Array.of(1, ...signer));
  };
  ledger.version = 4;
  setKey(FOUNDER.publicKey, second);
  store(entries.holder, second, first);
  setKey(first, third);
  network.produce();
  const signersIfClaimed = async claimed => {
    network.faultOf = url => url.pathname.includes('accounts') && Response.json({keys: {signers: [hex(claimed)]}});
    return (await keysOf(network.client(), FOUNDER.publicKey)).signers.keys.map(hex);
  };

  assert.deepEqual(await signersIfClaimed(third), [hex(third)]);
  assert.deepEqual(await signersIfClaimed(STRANGER.publicKey), [hex(second)]);

  store(entries.signers, first, Uint8Array.of(1, ...STRANGER.publicKey, ...third));
  store(entries.holder, third, first);
  network.produce();
  assert.deepEqual(await signersIfClaimed(third), [hex(third)], 'with a further device');
  assert.deepEqual(await signersIfClaimed(STRANGER.publicKey), [hex(second)]);
});
