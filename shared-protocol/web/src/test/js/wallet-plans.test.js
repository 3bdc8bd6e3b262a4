// The wallet's plans, by the cases that those of Java pass. The wallet forces nothing, and replaces no dues.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';
import {addressOf, fromHex, hex, payloads, requestId, schedules} from 'kindling-client';
import {duesPlan} from '../../main/resources/org/kindling/web/wallet/plans/dues.js';
import {handoverPlan} from '../../main/resources/org/kindling/web/wallet/plans/handover.js';
import {
  lockedMembers,
  removalPlan,
  signsWithLaterKey
} from '../../main/resources/org/kindling/web/wallet/plans/removal.js';
import {isStandingWriteOff, writeOffPlan} from '../../main/resources/org/kindling/web/wallet/plans/write-off.js';

/** @typedef {Record<string, any>} Json */

const CASES = JSON.parse(readFileSync(new URL('../resources/plans.json', import.meta.url), 'utf8'));
const NAMES = ['Club', 'Anna', 'Ben', 'Cleo'];

/** A key is its name, padded with zeros. @param {string} name */
const key = name => Buffer.from(name).toString('hex').padEnd(64, '0');

/** @param {Uint8Array} bytes */
const nameOf = bytes => Buffer.from(bytes).toString().replaceAll('\0', '');

/** @param {string} name */
const address = name => addressOf(fromHex(key(name)));

/** @param {Json} terms */
const duesOf = ({amount, kind = 'dues', category, first, months = 1, periods}) => ({
  payee: address('Club'),
  amount,
  purpose: payloads.purpose({kind, category}),
  schedule: {...schedules.once(first, 0), months, periods}
});

/** @param {Json} view */
function booksOf({orders = []}) {
  const all = orders.map(({payer, serial = 0, state, paid = 0, late = 0, unlisted, ...terms}) => ({
    terms: {...duesOf(terms), payer: fromHex(key(payer)), serial},
    periods: ['open', 'overdue', 'active'].includes(state) ? terms.periods : paid + late,
    state,
    unlisted
  }));
  const unlisted = new Map(all.filter(each => each.unlisted).map(each => [requestId(each.terms), each.periods]));
  return {requests: all.filter(each => !each.unlisted), unlisted};
}

/** @param {Json} view */
function clubOf({accounts = [], adminsNeeded = 1}) {
  const all = [...new Set([...NAMES, ...accounts.map(each => each.name)])].map(name => {
    const given = accounts.find(each => each.name === name) ?? {};
    const {role = name === 'Club' ? 'admin' : 'member', signers = [name], needed = 1, recoveryMillis = 0} = given;
    const isPerson = role !== 'none' && name !== 'Club';
    const ownsSigner = signers.join() === 'demoted';
    return {key: key(name), role, isPerson, ownsSigner, signers: signers.map(key), needed, recoveryMillis};
  });
  return {treasury: key('Club'), accounts: all, adminsNeeded};
}

/** @param {Json} view @param {string} name */
const debtorOf = ({accounts = [], tabs = [], ledgers = []}, name) => ({
  address: address(name),
  text: name,
  debt: accounts.find(each => each.name === name)?.debt ?? 0,
  tabs,
  ledgers: ledgers.map(other => ({...other, sent: other.sent.filter(({payer}) => payer === name)}))
});

/** @param {Json} payload */
function payloadText({ask, booking, setKeys}) {
  if (ask) {
    const {shares, schedule, serial} = ask;
    const payers = shares.map(({payer, amount}) => `${nameOf(payer)}=${amount}`).join(' ');
    return `ask ${payers} ${schedules.dateOf(schedule, 0)} ${schedule.periods}x${schedule.months} #${serial}`;
  }
  if (booking) {
    const [{to, amount}] = booking.payments;
    return `${payloads.KINDS[booking.purpose.kind]} ${NAMES.find(name => hex(address(name)) === hex(to))}=${amount}`;
  }
  const {signers, recoveryMillis} = setKeys;
  const recovery = recoveryMillis ? `, recovery ${recoveryMillis}` : '';
  return `signers ${signers.needed} of ${signers.keys.map(nameOf).join(' ')}${recovery}`;
}

/** @param {Json} objection */
function objectionText({reason, key: about = '', gap = {}, refuses}) {
  const words = [reason, nameOf(fromHex(about)), gap.first, gap.last, gap.isAvoidable && 'avoidable'];
  return words.filter(Boolean).join(' ') + (refuses ? '!' : '');
}

/** @type {Record<string, (view: Json, wish: Json) => Json>} */
const PLANS = {
  dues: (view, wish) => {
    const payers = wish.payers.map(key);
    return duesPlan(booksOf(view), {dues: duesOf(wish), payers, again: wish.asksAgain ? payers : []});
  },
  writeOff: (view, {member, amount}) =>
    writeOffPlan(debtorOf(view, member), {amount, purpose: payloads.purpose({kind: 'write-off'})}),
  removal: (view, {member, writeOff}) => removalPlan(clubOf(view), key(member), writeOff && debtorOf(view, member)),
  handover: (view, {member, successor}) => handoverPlan(clubOf(view), key(member), key(successor))
};

for (const kind of Object.keys(CASES).filter(each => each !== 'about')) {
  for (const {name, view, wish, ...expected} of CASES[kind]) {
    test(`${kind}: ${name}`, context => {
      const plan = PLANS[kind](view, wish);

      const heir = view.accounts?.find(({name}) => name === wish.successor)?.signers?.[0] ?? wish.successor;
      const steps = [
        plan.promotion && `role ${heir} ${plan.promotion}`,
        ...plan.payloads.map(payloadText),
        plan.demotion && `role ${wish.member} ${plan.demotion}`
      ].filter(Boolean);
      const ends = expected.payloads.some(text => /^(stop|withdraw) /.test(text));
      const refuses = expected.objections.some(text => text.endsWith('!'));
      if (wish.force || (wish.replaces && (ends || refuses))) {
        context.diagnostic('a wish that only commands have');
        assert.deepEqual(steps, []);
        assert.ok(plan.objections.length);
      } else {
        assert.deepEqual({payloads: steps, objections: plan.objections.map(objectionText)}, expected);
      }
    });
  }
}

test('dues of more payers than a transaction holds take several', () => {
  const payers = Array.from({length: 257}, (_, i) => `Member ${i}`);

  const plan = PLANS.dues({}, {payers, amount: 1, first: '2027-01-01', periods: 1});

  assert.equal(plan.payloads.map(({ask}) => ask.shares.length).join(), '256,1');
});

test('a later key of a member is found among the signers of the treasury', () => {
  const accounts = [
    {name: 'Club', signers: ['Anna', 'new']},
    {name: 'Ben', signers: ['new']}
  ];

  assert.equal(NAMES.filter(name => signsWithLaterKey(clubOf({accounts}), key(name))).join(), 'Ben');
});

test('a removal names the members whose accounts need the key', () => {
  for (const [anna, ben, isLocked] of [
    [{signers: ['Ben']}, {}, true],
    [{signers: ['Anna', 'Ben']}, {}, false],
    [{signers: ['Anna', 'Ben'], needed: 2}, {}, true],
    [{signers: ['new']}, {signers: ['new']}, true],
    [{signers: ['new']}, {}, false],
    [{signers: ['Ben'], role: 'none'}, {}, true],
    [{signers: ['Anna', 'Ben'], role: 'none'}, {}, false]
  ]) {
    const accounts = [
      {name: 'Anna', ...anna},
      {name: 'Ben', ...ben}
    ];

    assert.deepEqual(lockedMembers(clubOf({accounts}), key('Ben')), isLocked ? [key('Anna')] : []);
  }
});

test('each part of a divided booking names what it corrects, and one with a mark stays whole', () => {
  const payments = ['Anna', 'Ben'].map(name => ({to: address(name), amount: 1}));
  const booking = {payments, purpose: payloads.purpose({kind: 'correction'}), corrects: new Uint8Array(32)};

  assert.deepEqual(
    payloads.oneForEach({booking}),
    payments.map(payment => ({booking: {...booking, payments: [payment]}}))
  );
  assert.equal(payloads.oneForEach({booking: {...booking, once: new Uint8Array(32)}}).length, 1);
});

test('the consent to a standing write-off is recognised', () => {
  const sender = fromHex(key('Club'));
  const order = {...duesOf({amount: 3, kind: 'write-off', first: '2030-01-01', periods: 4}), payer: sender};
  const isStanding = (terms, action) => isStandingWriteOff(payloads.answer({...order, ...terms}, action));

  assert.ok(isStanding({}, 'accept'));
  assert.ok(!isStanding({}, 'decline'));
  assert.ok(!isStanding({purpose: payloads.purpose({kind: 'dues'})}, 'accept'));
  assert.ok(!isStanding({schedule: schedules.once('2030-01-01', 0)}, 'accept'));
});
