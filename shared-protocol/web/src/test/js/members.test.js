// People, machines and names, by the examples that Java's PeopleTest reads too.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';
import {hex} from '../../main/resources/org/kindling/web/kindling/bytes.js';
import {
  ROLES,
  isSimilarName,
  markMachines,
  namesake,
  payees,
  recipient,
  searchMembers
} from '../../main/resources/org/kindling/web/kindling/members.js';

const examples = JSON.parse(readFileSync(new URL('../resources/people.json', import.meta.url), 'utf8'));
const keyOf = place => new Uint8Array(32).fill(place);

/** Each member has its place in the list as its address. */
function clubOf({members}) {
  const admins = members.flatMap(({founding}, place) => (founding ? [keyOf(place)] : []));
  const rules = {name: examples.network, addressPrefix: 'kd', membership: {admins}};
  const listed = members.map(({name, role, balance}, place) => ({
    key: hex(keyOf(place)),
    address: place,
    name,
    role: ROLES[role],
    balance
  }));
  return {client: {charter: {rules}}, members: markMachines(rules, listed)};
}

test('names that differ in case and accents are similar', () => {
  for (const [one, other, expected] of examples.similar) assert.equal(isSimilarName(one, other), expected, one);
});

for (const club of examples.clubs) {
  const {client, members} = clubOf(club);

  test(`machines are told from people in ${club.about}`, () =>
    assert.deepEqual(
      members.map(member => member.isMachine),
      club.members.map(member => member.machine)
    ));

  test(`a name means one member in ${club.about}`, () => {
    for (const [text, expected] of Object.entries(club.paid)) {
      if (typeof expected === 'number') assert.equal(recipient(client, members, text), expected, text);
      else assert.throws(() => recipient(client, members, text), {code: expected}, text);
    }
    for (const [text, expected] of Object.entries(club.found)) {
      const found = searchMembers(members, text).map(member => member.address);
      assert.deepEqual(found, expected, text);
    }
  });
}

test('only present people with a name are offered, and only present members hold a name', () => {
  const {members} = clubOf(examples.clubs[0]);

  const offered = payees(members).map(member => member.name);

  assert.deepEqual(offered, ['choir', 'Zoë', 'Zoe Ott', 'René', 'Rene', 'Dóra', 'Ben', 'Cleo']);
  assert.equal(namesake(members, 'dora'), members[9]);
  assert.equal(namesake(members, 'dora', members[9].key), undefined);
  assert.equal(namesake(members, ''), undefined);
});
