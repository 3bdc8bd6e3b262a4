// The wallet proves the members that it needs, and takes no name from the word of a peer.
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {addressOf, entries, hex, recipient, transactionId} from 'kindling-client';
import {sha256, utf8} from '../../main/resources/org/kindling/web/kindling/bytes.js';
import {Names} from '../../main/resources/org/kindling/web/wallet/names.js';
import {Network, withTimers} from '../support/network.js';

/** The first members have these names in the ledger; the names of the others are only claimed. */
const NAMES = ['Club', 'Anna', 'Zoë', 'Zoe', 'Ben', 'Ben'];

function club(context, size) {
  const network = new Network(context);
  const {ledger} = network;
  const keys = Array.from({length: size}, (_, i) => sha256(utf8(String(i))));
  ledger.charter.rules.membership = {admins: [keys[0]], needed: 1};
  ledger.version = 3;
  const client = network.client();
  keys.slice(0, 30).forEach((key, i) => ledger.entries.set(hex(entries.role(key)), i ? 1 : 3));
  network.members = keys.map((key, i) => {
    const body = {network: client.charter.network, sender: key, rename: {key, name: NAMES[i] ?? `Member ${i}`}};
    if (NAMES[i]) ledger.append(body);
    const named = {name: body.rename.name, namedIn: hex(transactionId(body))};
    const address = client.addressText(addressOf(key));
    return {key: hex(key), address, role: i ? 'member' : 'admin', changes: 0, balance: 0, ...named};
  });
  const seen = {stored: [], entries: 0};
  network.faultOf = url => void (seen.entries += url.searchParams.get('accounts')?.split(',').length ?? 0);
  let write;
  const written = new Promise(resolve => (write = async all => resolve((seen.stored = all))));
  const names = new Names(client, {read: () => seen.stored, write, onChange: () => undefined});
  const payee = async text => recipient(client, await names.meant(await names.claimed(), [text]), text);
  return {network, members: network.members, names, seen, written, payee};
}

test('the first screen and a payment take as many proven entries with 300 members as with 30', async context => {
  const counts = [];

  for (const size of [30, 300]) {
    await context.test(`${size} members`, async inner => {
      const {members, names, seen, payee} = club(inner, size);
      await names.refresh(await names.claimed(), [members[2].address]);

      assert.deepEqual(names.proven.map(member => member.name).sort(), ['Club', 'Zoe', 'Zoë']);
      assert.equal(await payee('anna'), members[1].address);
      assert.deepEqual(seen.stored, [], 'a part is never stored as the whole');
      counts.push(seen.entries);
    });
  }

  assert.equal(counts[1], counts[0]);
});

test('a claimed name is neither shown nor paid, and namesakes are noticed', async context => {
  const {members, names, payee} = club(context, 30);
  await assert.rejects(payee('Ben'), {code: 'ambiguous-member'});
  Object.assign(members[9], {name: 'Anna', namedIn: members[1].namedIn, address: members[1].address});
  members[2].name = 'Anna';
  members[1].name = 'Hidden';

  await assert.rejects(payee('Anna'), {code: 'unknown-member'});
  await assert.rejects(payee('Member 10'), {code: 'unknown-member'});
  assert.deepEqual(names.proven.flatMap(member => member.name || []).sort(), ['Ben', 'Ben', 'Club', 'Zoë']);
});

test('the others follow in the background, and a payee is still proven anew', async context => {
  const {network, members, names, written, payee} = club(context, 30);
  await names.refresh(await names.claimed(), []);
  assert.equal((await withTimers(context, written)).length, 30);

  network.ledger.entries.set(hex(entries.role(Buffer.from(members[1].key, 'hex'))), 4);
  network.produce();

  await assert.rejects(payee('Anna'), {code: 'former-member'});
  assert.equal(names.ofAddress(members[1].address).role, 0);
});
