// Gives up a debt, as far as it is certain. Units that come back from a tab or another ledger repay the debt; once
// that is written off, they are a gift.
import {ACTIONS, KINDS, booking} from '../../kindling/payloads.js';
import {plan} from './plan.js';

/** @import {Fields} from '../../kindling/schema.js' */
/**
 * @typedef {object} Debtor
 * @property {Uint8Array} address
 * @property {string} text the same, as tabs name their payer
 * @property {number} debt
 * @property {{payer: string, amount: number, paid: number}[]} tabs those that are not closed
 * @property {{relation: string, state: string, sent: {state: string, amount: number}[]}[]} ledgers with its payments
 */
/** @typedef {{reason: 'no-such-debt' | 'debt-uncertain', refuses: boolean}} Objection */

/** It is never certain, because it meets debts that do not exist yet. @param {Partial<Fields<'Body'>>} payload */
export function isStandingWriteOff({answer}) {
  if (!answer || ACTIONS[answer.action] !== 'accept') return false;
  return answer.request.schedule.months > 0 && KINDS[answer.request.purpose.kind] === 'write-off';
}

/** The part of a debt that remains if everything comes back. @param {Debtor} debtor */
export function certainDebt({text, debt, tabs, ledgers}) {
  const running = ledgers.filter(({state}) => state !== 'ended');
  // This ledger does not know the balances of a child. What a later release names may be one, or be under way.
  if (running.some(({relation}) => relation !== 'partner' && relation !== 'parent')) return 0;
  const unspent = tabs.filter(({payer}) => payer === text).map(({amount, paid}) => amount - paid);
  const underWay = running.flatMap(({sent}) => sent.filter(({state}) => state !== 'arrived' && state !== 'returned'));
  return [...unspent, ...underWay.map(({amount}) => amount)].reduce((rest, units) => Math.max(0, rest - units), debt);
}

/**
 * @param {Debtor} debtor
 * @param {{amount?: number, purpose: Fields<'Purpose'>}} wish
 * @returns {import('./plan.js').Plan<Objection>}
 */
export function writeOffPlan(debtor, {amount = debtor.debt, purpose}) {
  if (!debtor.debt || amount > debtor.debt) return plan([], [{reason: 'no-such-debt', refuses: true}]);
  if (amount > certainDebt(debtor)) return plan([], [{reason: 'debt-uncertain', refuses: true}]);
  return plan([booking([{to: debtor.address, amount}], purpose)], []);
}
