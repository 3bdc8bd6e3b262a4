// What a transaction moves, whatever its payload, as in `Movement` of Java.
import {addressOf} from './addresses.js';
import {ACTIONS} from './payloads.js';
import {pledgeMovements} from './pledges.js';

/** @import {Fields} from './schema.js' */
/** @import {ProvenTransaction} from './proofs.js' */
/** @typedef {{addressText: (address: Uint8Array) => string}} Network such as a client */
/**
 * @typedef {object} MovementSummary as in the HTTP API; those of an account add up to the change of its balance
 * @property {'payment' | 'fee' | 'stake' | 'stake-returned' | 'reward' | 'inherited' | 'inherited-debt'} kind
 * @property {string} [payer] absent if the units come from no account
 * @property {string} [payee] absent if they go to none
 * @property {number} amount
 * @property {string} [reference]
 */
/** @typedef {ProvenTransaction & {movements: MovementSummary[]}} FinalTransaction */

/**
 * The rows of a statement that a transaction makes. Fees, stakes and rewards are none.
 * @type {(body: Fields<'Body'>) => import('./books.js').Movement[]}
 */
export function movements({sender, transfer, booking, answer, collect, inherit, pledging}) {
  const own = addressOf(sender);
  if (pledging) return pledgeMovements(own, pledging.act);
  const request = collect?.order ?? answer?.request;
  if (request) {
    const periods = collect?.periods ?? Number(ACTIONS[answer?.action ?? 0] === 'accept' && !request.schedule.months);
    const {payer, payee, amount, purpose, corrects} = request;
    return periods ? [{from: addressOf(payer), to: payee, amount: amount * periods, purpose, corrects}] : [];
  }
  const purpose = booking?.purpose ?? {kind: 0, category: '', reference: transfer?.reference ?? ''};
  /** @type {Fields<'Payment'>[][]} */
  const [paid, owed] = [(booking ?? transfer)?.payments ?? inherit?.part.balances ?? [], inherit?.part.debts ?? []];
  return [
    ...paid.map(({to, amount}) => ({from: own, to, amount, purpose, corrects: booking?.corrects})),
    ...owed.map(({to, amount}) => ({from: to, to: own, amount, purpose}))
  ];
}

/** @type {(network: Network, body: Fields<'Body'>) => MovementSummary[]} */
export function allMovements(network, body) {
  const sender = network.addressText(addressOf(body.sender));
  const balances = body.inherit?.part.balances.length ?? Infinity;
  /** @type {MovementSummary[]} */
  const all = movements(body).map(({from, to, amount, purpose: {reference}}, index) => {
    const payer = network.addressText(from);
    if (index >= balances) return {kind: 'inherited-debt', payer, amount};
    const kind = body.inherit ? 'inherited' : 'payment';
    return {kind, payer, payee: network.addressText(to), amount, ...(reference && {reference})};
  });
  if (body.stake) all.push({kind: 'stake', payer: sender, amount: body.stake.amount});
  if (body.withdrawal) all.push({kind: 'stake-returned', payee: sender, amount: body.withdrawal.amount});
  all.push({kind: 'fee', payer: sender, amount: body.fee});
  return all.filter(({amount}) => amount > 0);
}

/** @type {(network: Network, transaction: ProvenTransaction) => FinalTransaction} */
export const withMovements = (network, transaction) => ({
  ...transaction,
  movements: allMovements(network, transaction.body)
});

/**
 * Programs of e06d6fb know no payment but `body.transfer`, so every other one gets a view of that name. Copies, JSON
 * and the encoding of the body leave it out.
 * @param {Network} network
 * @param {ProvenTransaction} transaction
 * @param {string[]} addresses the view has a reference if the payments of these accounts agree on it
 */
export function watched(network, transaction, addresses) {
  const whole = withMovements(network, transaction);
  const paid = whole.movements.filter(({kind}) => kind === 'payment');
  if (!paid.length || whole.body.transfer) return whole;
  const own = paid.filter(({payee}) => addresses.some(address => address.toLowerCase() === payee));
  const references = new Set((own.length ? own : paid).map(({reference = ''}) => reference));
  const value = {
    payments: movements(whole.body).map(({to, amount}) => ({to, amount})),
    reference: references.size === 1 ? [...references][0] : '',
    isView: true
  };
  return {...whole, body: Object.defineProperty({...whole.body}, 'transfer', {value, enumerable: false})};
}
