// What tabs and partnerships have in common: an account without a key, and acts that move units into and out of it.
import {addressOf} from './addresses.js';
import {fromHex, hex, tagged} from './bytes.js';
import {decode, encode, present} from './codec.js';
import {shownName} from './text.js';

/** @import {Fields} from './schema.js' */
/** @typedef {(typeof ACTS)[number] | 'leave' | 'withdraw'} Act */

const ACTS = /** @type {const} */ ([
  'openTab',
  'notice',
  'settle',
  'open',
  'locate',
  'send',
  'follow',
  'report',
  'end',
  'giveBack',
  'exit',
  'release'
]);
const PARENT = 2;

/** @param {Fields<'Tab'>} terms */
export const tabId = terms => hex(tagged('pledge', [0], encode('Tab', terms)));

/** @param {Fields<'Partnership'>} terms */
export const partnershipId = terms => hex(tagged('pledge', [1], encode('Partnership', terms)));

/** Where the units of a tab or a partnership are. @param {string} id */
export const pledgeAddress = id => tagged('pledge', [254], fromHex(id)).slice(0, 20);

/**
 * The two acts of checked children are written as reports without a root, which earlier releases can read.
 * @type {(act: Fields<'PledgeAct'>) => Act | undefined}
 */
const kindOf = act =>
  (!act.report?.root.some(Boolean) && /** @type {Act[]} */ (['leave', 'withdraw'])[(act.report?.status ?? 0) - 1]) ||
  ACTS.find(each => act[each]);

/** @type {(body: Partial<Fields<'Body'>>) => Act | undefined} */
export const actOf = ({pledging}) => pledging && kindOf(pledging.act);

/** @param {Fields<'PledgeAct'>} [act] */
export const leaveIn = act =>
  act && kindOf(act) === 'leave' ? decode('ExitBalance', present(act.report?.evidence)) : undefined;

/** The units that go from the sender into the pledge. @type {(act?: Fields<'PledgeAct'>) => number} */
export const depositOf = act =>
  act?.openTab?.amount ?? act?.send?.payment.amount ?? (act?.open?.role === PARENT ? 0 : (act?.open?.terms.limit ?? 0));

/** @type {(address: Uint8Array, stored?: string) => {foreign: {address: Uint8Array, name: string}}} */
const abroad = (address, stored = '') => ({foreign: {address, name: shownName(stored)}});

/** @type {(act: Fields<'PledgeAct'>) => {to: Uint8Array, amount: number, reference?: string}[]} */
function payouts({settle, report, giveBack, exit, release}) {
  if (settle) {
    const {tab, paid, closes} = settle;
    const total = settle.total || paid;
    return [
      {to: tab.payee, amount: total - paid},
      {to: addressOf(tab.payer), amount: closes ? tab.amount - total : 0}
    ];
  }
  /** @type {[Fields<'Remittance'>[], Fields<'ExitBalance'>[]]} */
  const [payments, balances] = [(report?.batch ?? giveBack)?.payments ?? [], exit?.balances ?? []];
  return [
    ...payments.map(({payer, payerName, payee, amount, reference}) => ({
      ...(report ? {to: payee, ...abroad(payer, payerName)} : {to: payer, ...abroad(payee)}),
      amount,
      reference
    })),
    ...balances.map(({account, payee, amount}) => ({to: payee, amount, ...abroad(addressOf(account))})),
    ...(release ? [release] : [])
  ];
}

/**
 * The part of `movements` for an act.
 * @type {(sender: Uint8Array, act: Fields<'PledgeAct'>) => import('./books.js').Movement[]}
 */
export function pledgeMovements(sender, act) {
  const {send, open: opening, follow} = act;
  const withdraw = kindOf(act) === 'withdraw' && decode('Remittance', present(act.report?.evidence));
  const tab = act.openTab ?? act.notice ?? act.settle?.tab;
  const terms = (opening ?? follow)?.terms;
  const pledge = tab ? tabId(tab) : terms ? partnershipId(terms) : hex(present(act.pledge));
  const address = pledgeAddress(pledge);
  const sent = send && {reference: send.payment.reference, ...abroad(send.payment.payee, send.payeeName)};
  /** @type {{from: Uint8Array, to: Uint8Array, amount: number, reference?: string}[]} */
  const moves = [
    {from: sender, to: address, amount: depositOf(act), ...sent},
    ...(withdraw ? [{from: withdraw.payer, to: address, amount: withdraw.amount, ...abroad(withdraw.payee)}] : []),
    ...payouts(act).map(payout => ({from: address, ...payout}))
  ];
  return moves
    .filter(({amount}) => amount > 0)
    .map(({reference = '', ...moved}) => ({
      ...moved,
      purpose: {kind: 0, category: '', reference},
      act: kindOf(act),
      pledge,
      ...(tab && {tab})
    }));
}
