// Reads a debt and what can still repay it, and explains why it cannot be written off.
import {entries, hex, listRequests, movements, payloads, termsOf} from '../kindling/index.js';
import {isPayable} from '../kindling/requests.js';
import {stateOf} from '../kindling/state.js';
import {t} from './language.js';
import {onDemand} from './modules.js';
import {certainDebt, isStandingWriteOff, writeOffPlan} from './plans/write-off.js';
import {demand} from './refusals.js';
import {onTheirWay} from './repeats.js';

/** @import {Fields} from '../kindling/schema.js' */
/** @import {Debtor} from './plans/write-off.js' */
/** @typedef {import('./wallet.js').Wallet} Wallet */

/** The most that a peer lists. */
const PAYMENTS_MAX = 500;

/** @param {{purpose: Fields<'Purpose'>}} act */
const isWriteOff = ({purpose}) => payloads.KINDS[purpose.kind] === 'write-off';

/** @param {Fields<'Body'>} body */
const writeOffsIn = body => movements(body).filter(isWriteOff);

/** @type {(moved: {to: Uint8Array, amount: number}[], address: Uint8Array) => number} */
const sumTo = (moved, address) => moved.reduce((sum, {to, amount}) => sum + (hex(to) === hex(address) ? amount : 0), 0);

/** @type {(wallet: Wallet, account: string) => Promise<Pick<Debtor, 'tabs' | 'ledgers'>>} */
async function pledgesOf({client}, account) {
  const {listTabs} = await onDemand(import('../kindling/tabs.js'));
  const {foreignPayments, listPartners} = await onDemand(import('../kindling/partners.js'));
  const ledgers = [];
  for (const other of await listPartners(client)) {
    ledgers.push({...other, sent: await foreignPayments(client, other, {account, count: String(PAYMENTS_MAX)})});
  }
  // A peer takes a tab for closed before that is final, and so before the proven debt has fallen.
  const tabs = await listTabs(client, account, {alive: false});
  return {tabs: tabs.filter(tab => !tab.isClosed), ledgers};
}

/**
 * Needs a connection. Write-offs that are agreed or in the outbox count as made.
 * @type {(wallet: Wallet, address: Uint8Array) => Promise<Debtor>}
 */
export async function readDebtor(wallet, address) {
  const {client, stored} = wallet;
  const text = client.addressText(address);
  const prove = async () => stateOf(await client.prove([entries.debt(address), entries.pledges()]));
  const before = await prove();
  const pledges = before.pledges() ? await pledgesOf(wallet, text) : {tabs: [], ledgers: []};
  const requests = await listRequests(client, text, {alive: true, only: isWriteOff});
  const agreed = requests
    .filter(request => !isPayable(request))
    .reduce((sum, request) => sum + termsOf(request).amount * (request.periods - request.paid), 0);
  // A tab may have been opened or closed meanwhile.
  const debt = Math.min(before.debt(address), (await prove()).debt(address));
  const unsent = sumTo(onTheirWay(stored.outbox).flatMap(writeOffsIn), address);
  return {address, text, debt: Math.max(0, debt - agreed - unsent), ...pledges};
}

/** @type {(wallet: Wallet, debtor: Debtor) => string} */
export const uncertainty = (wallet, debtor) => t('debtUncertain', {amount: wallet.amount(certainDebt(debtor))});

/**
 * Fails with the objection if a payload of the treasury writes off more than is certain.
 * @type {(wallet: Wallet, payload: Partial<Fields<'Body'>>, sender: Uint8Array) => Promise<void>}
 */
export async function checkWriteOffs(wallet, payload, sender) {
  demand(!isStandingWriteOff(payload), t('debtUncertain', {amount: wallet.amount(0)}));
  const all = wallet.isTreasury(sender) ? writeOffsIn(/** @type {Fields<'Body'>} */ ({...payload, sender})) : [];
  for (const {to, purpose} of all) {
    const debtor = await readDebtor(wallet, to);
    const {refusal} = writeOffPlan(debtor, {amount: sumTo(all, to), purpose});
    demand(refusal?.reason !== 'no-such-debt', t('owesOnly', {amount: wallet.amount(debtor.debt)}));
    demand(!refusal, uncertainty(wallet, debtor));
  }
}
