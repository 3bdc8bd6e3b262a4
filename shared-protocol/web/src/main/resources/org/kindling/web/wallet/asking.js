// New requests, split bills, standing orders and dues.
import {addressOf, fromHex, hex, payees, payloads, schedules} from '../kindling/index.js';
import {purposeRows, scheduleText} from './deeds.js';
import {field, form, h, open, p} from './dom.js';
import {
  actingFor,
  amountPart,
  memberPart,
  membersPart,
  people,
  periodsPart,
  purposePart,
  reviewScreen
} from './fields.js';
import {t} from './language.js';
import {sendOrPassOn} from './pay.js';
import {demand} from './refusals.js';

/** @import {Fields} from '../kindling/schema.js' */
/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */

/** What the periods that have begun add up to. @type {(schedule: Fields<'Schedule'>, amount: number) => number} */
const dueNow = (schedule, amount) => (schedule.months ? amount * schedules.dueAt(schedule, Date.now()) : 0);

/**
 * @param {Wallet} wallet
 * @param {Uint8Array} account
 * @param {{shares: Fields<'Share'>[], purpose: Fields<'Purpose'>, schedule: Fields<'Schedule'>, bill?: number}} terms
 */
function askReview(wallet, account, {shares, purpose, schedule, bill}) {
  demand(shares.length, t('chooseSomebody'));
  const payload = payloads.ask(shares, purpose, schedule);
  const own = bill === undefined ? 0 : shares.reduce((rest, share) => rest - share.amount, bill);
  const due = dueNow(schedule, shares[0].amount);
  /** @type {(amount: number) => [string, string]} */
  const group = amount => [
    t('eachPays', {amount: wallet.amount(amount)}),
    shares
      .filter(share => share.amount === amount)
      .map(share => wallet.label(addressOf(share.payer)))
      .join(', ')
  ];
  return reviewScreen(wallet, {
    account,
    units: bill ?? shares[0].amount,
    rows: [
      ...[...new Set(shares.map(share => share.amount))].map(group),
      [t('yourShare'), own > 0 && wallet.amount(own)],
      ...purposeRows(purpose),
      [schedule.months ? t('howOften') : t('payBy'), scheduleText(schedule)]
    ],
    notes: [due > 0 && p(t('dueAtOnce', {amount: wallet.amount(due)}), 'bad')],
    label: t('sendRequest'),
    action: () => sendOrPassOn(wallet, payload, account)
  });
}

/** @type {(wallet: Wallet, account: Uint8Array, isSplit: boolean) => Screen} */
export function askScreen(wallet, account, isSplit) {
  const isTreasury = wallet.isTreasury(account);
  const treasury = isSplit || isTreasury ? [] : wallet.members.filter(member => member.isTreasury);
  const others = [...treasury, ...people(wallet)].filter(member => isSplit || member.key !== hex(account));
  const amount = amountPart(wallet, t(isSplit ? 'bill' : 'amountEach'));
  const who = membersPart(wallet, t(isSplit ? 'among' : 'whoPays'), others, member => member.key === hex(account));
  const why = purposePart(wallet, isTreasury ? ['payment', 'dues', 'withdrawal', 'correction'] : ['payment']);
  const due = h('input', {type: 'date'});
  const review = () => {
    const [units, keys] = [amount.read(), who.read().map(member => fromHex(member.key))];
    const shares = isSplit
      ? payloads.split(units, keys, addressOf(account))
      : keys.map(payer => ({payer, amount: units}));
    const terms = {shares, purpose: why.read(), schedule: schedules.once(due.value), bill: isSplit ? units : undefined};
    open(askReview(wallet, account, terms));
  };
  return {
    title: t(isSplit ? 'splitBill' : 'askMembers'),
    content: [
      actingFor(wallet, account),
      form(t('review'), review, ...amount.content, ...why.content, field(t('optionalPayBy'), due), ...who.content)
    ]
  };
}

/**
 * @param {Wallet} wallet
 * @param {Uint8Array} treasury
 * @param {string[]} paying the keys of the members whose dues still run
 * @returns {Screen}
 */
export function newDuesScreen(wallet, treasury, paying) {
  const [amount, periods, why] = [amountPart(wallet, t('amountEach')), periodsPart(), purposePart(wallet, ['dues'])];
  const who = membersPart(wallet, t('whoPays'), people(wallet), member => !paying.includes(member.key));
  const review = () => {
    const shares = who.read().map(member => ({payer: fromHex(member.key), amount: amount.read()}));
    open(askReview(wallet, treasury, {shares, purpose: why.read(), schedule: periods.read()}));
  };
  return {
    title: t('newDues'),
    content: [
      actingFor(wallet, treasury),
      paying.length > 0 && p(t('duesRun'), 'quiet'),
      form(t('review'), review, ...amount.content, ...periods.content, ...why.content, ...who.content)
    ]
  };
}

/** @type {(wallet: Wallet, account: Uint8Array) => Screen} */
export function orderScreen(wallet, account) {
  const to = memberPart(
    wallet,
    t('to'),
    payees(wallet.members).filter(member => member.key !== hex(account))
  );
  const [amount, periods, why] = [amountPart(wallet), periodsPart(), purposePart(wallet, ['payment'])];
  const review = () => {
    const terms = {
      payer: account,
      payee: wallet.client.parseAddress(to.read().address),
      amount: amount.read(),
      purpose: why.read(),
      schedule: periods.read(),
      serial: payloads.newSerial()
    };
    const due = dueNow(terms.schedule, terms.amount);
    open(
      reviewScreen(wallet, {
        account,
        units: terms.amount,
        rows: [
          [t('to'), wallet.label(terms.payee)],
          ...purposeRows(terms.purpose),
          [t('howOften'), scheduleText(terms.schedule)]
        ],
        notes: [due > 0 && p(t('dueAtOnce', {amount: wallet.amount(due)}), 'bad'), p(t('consentOnce'), 'quiet')],
        label: t('agree'),
        action: () => sendOrPassOn(wallet, payloads.answer(terms, 'accept'), account)
      })
    );
  };
  return {
    title: t('newOrder'),
    content: [
      actingFor(wallet, account),
      form(t('review'), review, ...to.content, ...amount.content, ...periods.content, ...why.content)
    ]
  };
}
