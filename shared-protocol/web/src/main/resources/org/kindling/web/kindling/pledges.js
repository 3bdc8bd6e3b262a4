// What tabs and partnerships have in common: an account without a key, and acts that move units into and out of it.
import {addressOf} from './addresses.js';
import {fromHex, hex, tagged} from './bytes.js';
import {encode, present} from './codec.js';
import {shownName} from './text.js';

/** @import {Fields} from './schema.js' */
/** @typedef {(typeof ACTS)[number]} Act */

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

/** @type {(body: Partial<Fields<'Body'>>) => Act | undefined} */
export const actOf = ({pledging}) => ACTS.find(act => pledging?.act[act]);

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
  const tab = act.openTab ?? act.notice ?? act.settle?.tab;
  const terms = (opening ?? follow)?.terms;
  const pledge = tab ? tabId(tab) : terms ? partnershipId(terms) : hex(present(act.pledge));
  const address = pledgeAddress(pledge);
  const sent = send && {reference: send.payment.reference, ...abroad(send.payment.payee, send.payeeName)};
  return [
    {from: sender, to: address, amount: depositOf(act), ...sent},
    ...payouts(act).map(payout => ({from: address, ...payout}))
  ]
    .filter(({amount}) => amount > 0)
    .map(({reference = '', ...moved}) => ({
      ...moved,
      purpose: {kind: 0, category: '', reference},
      act: ACTS.find(each => act[each]),
      pledge,
      ...(tab && {tab})
    }));
}
