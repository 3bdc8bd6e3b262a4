// The entries of the state, against the file that Java's StateVectorsTest reads.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';
import {Key, addressOf, charges, entries, hex, payloads} from 'kindling-client';
import {FIRST_VERSIONS, expiryOf, isPast, stateOf} from '../../main/resources/org/kindling/web/kindling/state.js';

const FILE = new URL('../../../../protocol/src/test/resources/vectors/state.txt', import.meta.url);
const KEY = new Key(new Uint8Array(32).fill(1)).publicKey;

function lines(first) {
  const found = readFileSync(FILE, 'utf8')
    .split('\n')
    .filter(line => line.startsWith(`${first} `))
    .map(line => line.split(' ').slice(1));
  assert.ok(found.length, `no line with ${first}`);
  return found;
}

const table = first => Object.fromEntries(lines(first));
const stateWith = (entry, nonce) => stateOf({accounts: new Map([[hex(entry), {balance: 0, nonce}]])});

test('every entry has the address of its kind, and is read there', () => {
  const kinds = {
    idleMillis: ['idle'],
    role: ['member', KEY],
    uses: ['invitation', KEY],
    renamed: ['renamed', KEY],
    keyChanges: ['key-changes', addressOf(KEY)],
    recoveryMillis: ['recovery-delay', addressOf(KEY)],
    recoveryDue: ['recovery-due', addressOf(KEY)],
    signers: ['signers', addressOf(KEY), 0],
    nextSigners: ['next-signers', addressOf(KEY), 0],
    noticeDue: ['notice', KEY],
    holder: ['holder', addressOf(KEY), 0],
    promoted: ['promoted', KEY],
    clock: ['clock'],
    paused: ['paused'],
    pausedBefore: ['paused-before', addressOf(KEY)],
    supply: ['supply'],
    treasury: ['treasury', 0],
    debt: ['debt', addressOf(KEY)],
    debts: ['debts'],
    limit: ['limit', KEY],
    defaultLimit: ['default-limit'],
    privateDebts: ['private-debts'],
    blinding: ['blinding', 0],
    request: ['request', addressOf(KEY), new Uint8Array(32)],
    booked: ['booked', addressOf(KEY), new Uint8Array(32)],
    removals: ['removals', addressOf(KEY), 0],
    cosigned: ['cosigned', addressOf(KEY), new Uint8Array(32)],
    listing: ['listing', addressOf(KEY), 0],
    pledges: ['pledges'],
    child: ['child'],
    tab: ['tab', addressOf(KEY)],
    pledgeDue: ['pledge-due', addressOf(KEY)],
    partner: ['partner', addressOf(KEY)],
    partnerTotals: ['partner-totals', addressOf(KEY), 0],
    partnerName: ['partner-name', addressOf(KEY), new Uint8Array(32)]
  };
  const settings = ['limit', 'defaultLimit', 'privateDebts'];
  assert.deepEqual(Object.keys(entries), Object.keys(kinds));
  for (const [name, [kind, ...subject]] of Object.entries(kinds)) {
    const entry = entries[name](...subject);
    const read = stateWith(entry, 7)[name];
    assert.equal(hex(entry), table('entry')[kind], name);
    if (read) assert.equal(read(...subject), settings.includes(name) ? 6 : 7, name);
  }
});

test('a member has its role and sequence', () => {
  for (const [stored, role, sequence] of lines('member').map(line => line.map(Number))) {
    assert.deepEqual(stateWith(entries.role(KEY), stored).member(KEY), {role, sequence, isKnown: role + sequence > 0});
  }
});

test('only the marked transaction has the latest name', () => {
  for (const [id, stored] of lines('mark')) {
    const renamed = stateWith(entries.renamed(KEY), Number(stored));
    assert.equal(renamed.isLatestName(KEY, id), true);
    assert.equal(renamed.isLatestName(KEY, `00${id.slice(2)}`), false);
    assert.equal(renamed.isLatestName(KEY, undefined), false);
    assert.equal(stateWith(entries.renamed(KEY), 0).isLatestName(KEY, undefined), true);
  }
});

test('a charge is known by its mark and its kind', () => {
  const reversal = kind => charges.reversal('0'.repeat(64), payloads.purpose({kind}));
  const all = {deposit: reversal('deposit'), expense: reversal('expense'), closing: charges.closing()};

  for (const [name, terms] of Object.entries(all)) {
    assert.equal(hex(terms.once), table('charge')[name]);
    assert.equal(charges.chargeOf(terms), name === 'closing' ? name : 'reversal');
    assert.equal(charges.chargeOf({...terms, purpose: payloads.purpose()}), undefined);
  }
  assert.equal(charges.chargeOf(reversal('write-off')), undefined);
});

test('an expiry is a height or a time', () => {
  for (const [encoded, kind] of lines('expiry')) {
    const last = Number(encoded);
    assert.deepEqual(expiryOf(last), {kind, last});
    assert.equal(isPast(last, last, last), false);
    assert.equal(isPast(last, last + 1, 0), kind === 'height');
    assert.equal(isPast(last, 0, last + 1), kind === 'time');
  }
});

test('every feature has the first version that the protocol gives it', () => {
  for (const [feature, version] of Object.entries(FIRST_VERSIONS)) {
    assert.equal(version, Number(table('feature')[feature]), feature);
  }
});
