// New requests, split bills, standing orders and dues.
import {addressOf, fromHex, hex, listRequests, payees, payloads, schedules} from '../kindling/index.js';
import {purposeRows, scheduleText} from './deeds.js';
import {field, form, h, open, p} from './dom.js';
import {
  actingFor,
  amountPart,
  creditNote,
  memberPart,
  membersPart,
  nameOf,
  people,
  periodsPart,
  purposePart,
  reviewScreen
} from './fields.js';
import {t} from './language.js';
import {filePart, fileRow} from './picker.js';
import {demand} from './refusals.js';
import {requestsOf, serialOf, twinOf, wasAskedForDues, withUnsent} from './repeats.js';
import {sendOrPassOn} from './signing.js';

/** @import {Fields} from '../kindling/schema.js' */
/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */

/**
 * What the periods that have begun add up to.
 * @type {(wallet: Wallet, schedule: Fields<'Schedule'>, amount: number) => number}
 */
const dueNow = (wallet, schedule, amount) =>
  schedule.months ? amount * schedules.dueAt(schedule, wallet.nowMillis) : 0;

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
 * @param {string} [leftOut] names
 */
function askReview(wallet, account, {shares, purpose, schedule, bill, file}, earlier, leftOut) {
  demand(shares.length, t('chooseSomebody'));
  const serial = payloads.newSerial();
  /** @param {Fields<'Share'>} share */
  const termsFor = share => ({...share, payee: addressOf(account), purpose, schedule, serial});
  const serials = shares.map(share => (schedule.months ? serialOf(termsFor(share), earlier) : serial));
  const asks = [...new Set(serials)].map(each => {
    const some = shares.filter((_, i) => serials[i] === each);
    return payloads.ask(some, purpose, schedule, each);
  });
  const again = shares.filter(share => (schedule.months ? wasAskedForDues : twinOf)(termsFor(share), earlier));
  const own = bill === undefined ? 0 : shares.reduce((rest, share) => rest - share.amount, bill);
  const due = dueNow(wallet, schedule, shares[0].amount);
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
      [t('leftOut'), leftOut],
      [t('yourShare'), own > 0 && wallet.amount(own)],
      ...purposeRows(purpose),
      [schedule.months ? t('howOften') : t('payBy'), scheduleText(schedule)],
      fileRow(file)
    ],
    notes: [
      again.length > 0 && p(t('askedBefore', {names: payers(wallet, again)}), 'bad'),
      due > 0 && p(t('dueAtOnce', {amount: wallet.amount(due)}), 'bad')
    ],
    label: t('sendRequest'),
    action: async () => {
      for (const ask of asks) await sendOrPassOn(wallet, ask, account, {file});
    }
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

/** @type {(wallet: Wallet, treasury: Uint8Array) => Screen} */
export function newDuesScreen(wallet, treasury) {
  const [amount, periods, why] = [amountPart(wallet, t('amountEach')), periodsPart(), purposePart(wallet, ['dues'])];
  const who = membersPart(wallet, t('whoPays'), people(wallet), () => true);
  const review = async () => {
    const [chosen, payee] = [who.read(), addressOf(treasury)];
    const dues = {payee, amount: amount.read(), purpose: why.read(), schedule: periods.read(), serial: 0};
    const {outbox} = wallet.stored;
    // Only the whole list tells who was asked, so this needs a connection.
    const final = await listRequests(wallet.client, wallet.client.addressText(payee));
    const earlier = withUnsent(final, outbox);
    const asked = chosen.filter(({key}) => wasAskedForDues({...dues, payer: fromHex(key)}, earlier));
    /** @param {typeof chosen} leftOut */
    const without = leftOut => {
      const rest = chosen.filter(member => !leftOut.includes(member));
      const shares = rest.map(({key}) => ({payer: fromHex(key), amount: dues.amount}));
      const names = leftOut.map(member => nameOf(wallet, member)).join(', ');
      open(askReview(wallet, treasury, {...dues, shares}, earlier, names));
    };
    if (!asked.length) return without([]);
    const again = membersPart(wallet, t('askAgain'), asked, () => false, true);
    const next = () => without(asked.filter(member => !again.read().includes(member)));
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
