// The screens that set up dues.
import {present} from '../kindling/codec.js';
import {addressOf, hex, listRequests} from '../kindling/index.js';
import {MACHINE_NAME} from '../kindling/members.js';
import {requestId, storedPeriods} from '../kindling/requests.js';
import {dueNow} from './asking.js';
import {purposeRows, scheduleText} from './deeds.js';
import {form, open, p} from './dom.js';
import {actingFor, amountPart, membersPart, namesOf, periodsPart, purposePart, reviewScreen} from './fields.js';
import {day, t} from './language.js';
import {batched, duesPlan} from './plans/dues.js';
import {demand} from './refusals.js';
import {blinded, withUnsent} from './repeats.js';
import {sendOrPassOn} from './signing.js';

/** @import {Payload} from '../kindling/payloads.js' */
/** @import {Objection, Wish} from './plans/dues.js' */
/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */
/** @typedef {import('./plans/plan.js').Plan<Objection> & {sent: Payload[]}} Plan */

/** The present people, whatever their role. @param {Wallet} wallet */
export const duesPayers = wallet =>
  wallet.members.filter(({name, isTreasury}) => name && !isTreasury && !MACHINE_NAME.test(name));

/** @param {{payloads: Payload[]}} plan */
const asksOf = plan => plan.payloads.map(({ask}) => present(ask));

/**
 * Only the whole list tells who was asked, so this needs a connection.
 * @type {(wallet: Wallet, wish: Wish) => Promise<Plan>}
 */
async function planned({client, stored}, wish) {
  const {payee} = wish.dues;
  const requests = withUnsent(await listRequests(client, client.addressText(payee)), stored.outbox);
  for (const unlisted = new Map(); ; ) {
    const plan = duesPlan({requests, unlisted}, wish);
    const wanted = asksOf(plan).flatMap(({shares, ...common}) => shares.map(share => ({...common, ...share, payee})));
    const actual = await blinded(client, wanted);
    const found = await storedPeriods(client, actual);
    if (!found.size) return {...plan, sent: batched(actual)};
    const ids = actual.map(requestId);
    found.forEach((periods, id) => unlisted.set(requestId(wanted[ids.indexOf(id)]), periods));
  }
}

/** Members with the same objection share a sentence. @type {(wallet: Wallet, objections: Objection[]) => string[]} */
function warnings(wallet, objections) {
  /** @type {(objection: Objection) => string} */
  const words = ({reason, gap}) => {
    if (gap) return t(gap.isAvoidable ? 'duesBeginOn' : 'duesGap', {first: day(gap.first), last: day(gap.last)});
    return reason === 'other-terms' ? t('duesDiffer') : '';
  };
  return [...new Set(objections.map(words))].filter(Boolean).map(text => {
    const keys = objections.filter(each => words(each) === text).map(({key}) => key);
    return `${namesOf(wallet, keys)}: ${text}`;
  });
}

/** @type {(wallet: Wallet, treasury: Uint8Array, wish: Wish, plan: Plan) => Screen} */
function duesReview(wallet, treasury, {dues, payers}, plan) {
  const [asks, notes] = [asksOf(plan), warnings(wallet, plan.objections)];
  demand(asks.length, notes.join(' ') || t('duesComplete'));
  /** What each payer owes at once. @type {Map<string, number>} */
  const owed = new Map();
  /** @type {[string, string][]} */
  const rows = [];
  for (const {shares, schedule} of asks) {
    const keys = shares.map(({payer}) => hex(payer));
    keys.forEach(key => owed.set(key, (owed.get(key) ?? 0) + dueNow(wallet, schedule, dues.amount)));
    rows.push([t('eachPays', {amount: wallet.amount(dues.amount)}), namesOf(wallet, keys)]);
    rows.push([t('howOften'), scheduleText(schedule)]);
  }
  const [due, leftOut] = [Math.max(...owed.values()), payers.filter(key => !owed.has(key))];
  return reviewScreen(wallet, {
    account: treasury,
    units: dues.amount,
    rows: [...rows, [t('leftOut'), namesOf(wallet, leftOut)], ...purposeRows(dues.purpose)],
    notes: [...notes.map(text => p(text, 'bad')), due > 0 && p(t('dueAtOnce', {amount: wallet.amount(due)}), 'bad')],
    label: t('sendRequest'),
    action: async () => {
      for (const payload of plan.sent) await sendOrPassOn(wallet, payload, treasury);
    }
  });
}

/** @type {(wallet: Wallet, treasury: Uint8Array) => Screen} */
export function newDuesScreen(wallet, treasury) {
  const [amount, periods, why] = [amountPart(wallet, t('amountEach')), periodsPart(), purposePart(wallet, ['dues'])];
  const who = membersPart(wallet, t('whoPays'), duesPayers(wallet), () => true);
  const review = async () => {
    const [chosen, payee] = [who.read(), addressOf(treasury)];
    const dues = {payee, amount: amount.read(), purpose: why.read(), schedule: periods.read()};
    const wish = {dues, payers: chosen.map(({key}) => key), again: []};
    const plan = await planned(wallet, wish);
    const ended = plan.objections.filter(({reason}) => reason === 'waived' || reason === 'just-asked');
    const spared = chosen.filter(member => ended.some(({key}) => key === member.key));
    if (!spared.length) return open(duesReview(wallet, treasury, wish, plan));
    const again = membersPart(wallet, t('askAgain'), spared, () => false, true);
    const next = async () => {
      const wider = {...wish, again: again.read().map(({key}) => key)};
      open(duesReview(wallet, treasury, wider, await planned(wallet, wider)));
    };
    const content = [actingFor(wallet, treasury), p(t('duesAsked'), 'bad'), form(t('review'), next, ...again.content)];
    return open({title: t('newDues'), content});
  };
  return {
    title: t('newDues'),
    content: [
      actingFor(wallet, treasury),
      form(t('review'), review, ...amount.content, ...periods.content, ...why.content, ...who.content)
    ]
  };
}
