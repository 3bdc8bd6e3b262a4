// New requests, split bills and standing orders.
import {addressOf, fromHex, hex, payees, payloads, schedules} from '../kindling/index.js';
import {purposeRows, scheduleText} from './deeds.js';
import {field, form, h, open, p} from './dom.js';
import {
  actingFor,
  amountPart,
  creditNote,
  memberPart,
  membersPart,
  people,
  periodsPart,
  purposePart,
  reviewScreen
} from './fields.js';
import {t} from './language.js';
import {filePart, fileRow} from './picker.js';
import {demand} from './refusals.js';
import {requestsOf, twinOf, withUnsent} from './repeats.js';
import {sendOrPassOn} from './signing.js';

/** @import {Fields} from '../kindling/schema.js' */
/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */

/**
 * What the periods that have begun add up to.
 * @type {(wallet: Wallet, schedule: Fields<'Schedule'>, amount: number) => number}
 */
export const dueNow = (wallet, schedule, amount) =>
  schedule.months ? amount * schedules.dueAt(schedule, wallet.nowMillis) : 0;

/** @param {Wallet} wallet */
export const oldRulesNote = wallet => !wallet.has('mandates') && p(t('stillCollected'), 'bad');

/** @param {import('./repeats.js').Earlier} twin */
export const overlapNote = ({terms, periods}) =>
  p(t('overlaps', {periods: scheduleText({...terms.schedule, periods})}), 'bad');

/** @type {(wallet: Wallet, shares: Fields<'Share'>[]) => string} */
const payers = (wallet, shares) => shares.map(share => wallet.label(addressOf(share.payer))).join(', ');

/**
 * @param {Wallet} wallet
 * @param {Uint8Array} account
 * @param {Omit<Fields<'Ask'>, 'serial'> & {bill?: number, file?: import('./uploads.js').Chosen}} terms
 * @param {import('./repeats.js').Earlier[]} earlier requests of the account
 */
function askReview(wallet, account, {shares, purpose, schedule, bill, file}, earlier) {
  demand(shares.length, t('chooseSomebody'));
  const serial = payloads.newSerial();
  /** @param {Fields<'Share'>} share */
  const termsFor = share => ({...share, payee: addressOf(account), purpose, schedule, serial});
  const ask = payloads.ask(shares, purpose, schedule, serial);
  const again = shares.filter(share => twinOf(termsFor(share), earlier));
  const own = bill === undefined ? 0 : shares.reduce((rest, share) => rest - share.amount, bill);
  /** @type {(amount: number) => [string, string]} */
  const group = amount => [
    t('eachPays', {amount: wallet.amount(amount)}),
    payers(
      wallet,
      shares.filter(share => share.amount === amount)
    )
  ];
  return reviewScreen(wallet, {
    account,
    units: bill ?? shares[0].amount,
    rows: [
      ...[...new Set(shares.map(share => share.amount))].map(group),
      [t('yourShare'), own > 0 && wallet.amount(own)],
      ...purposeRows(purpose),
      [t('payBy'), scheduleText(schedule)],
      fileRow(file)
    ],
    notes: [again.length > 0 && p(t('askedBefore', {names: payers(wallet, again)}), 'bad')],
    label: t('sendRequest'),
    action: () => sendOrPassOn(wallet, ask, account, {file})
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
  const attachment = filePart(wallet);
  const review = async () => {
    const [units, keys] = [amount.read(), who.read().map(member => fromHex(member.key))];
    const shares = isSplit
      ? payloads.split(units, keys, addressOf(account))
      : keys.map(payer => ({payer, amount: units}));
    const terms = {shares, purpose: why.read(), schedule: schedules.once(due.value), bill: isSplit ? units : undefined};
    const earlier = withUnsent(await requestsOf(wallet, account), wallet.stored.outbox);
    open(askReview(wallet, account, {...terms, file: await attachment.read()}, earlier));
  };
  const fields = [...amount.content, ...why.content, field(t('optionalPayBy'), due)];
  return {
    title: t(isSplit ? 'splitBill' : 'askMembers'),
    content: [actingFor(wallet, account), form(t('review'), review, ...fields, ...who.content, ...attachment.content)]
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
  const review = async () => {
    const terms = {
      payer: account,
      payee: wallet.client.parseAddress(to.read().address),
      amount: amount.read(),
      purpose: why.read(),
      schedule: periods.read(),
      serial: payloads.newSerial()
    };
    const due = dueNow(wallet, terms.schedule, terms.amount);
    const twin = twinOf(terms, withUnsent(await requestsOf(wallet, account), wallet.stored.outbox));
    open(
      reviewScreen(wallet, {
        account,
        units: terms.amount,
        rows: [
          [t('to'), wallet.label(terms.payee)],
          ...purposeRows(terms.purpose),
          [t('howOften'), scheduleText(terms.schedule)]
        ],
        notes: [
          twin && overlapNote(twin),
          due > 0 && p(t('dueAtOnce', {amount: wallet.amount(due)}), 'bad'),
          creditNote(wallet, account, due),
          oldRulesNote(wallet),
          p(t('consentOnce'), 'quiet')
        ],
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
