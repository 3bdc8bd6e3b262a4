// What becomes of the orders, tabs and child ledgers of an account when its keys change.
import {addressOf, hex, listRequests, termsOf} from '../kindling/index.js';
import {isPayable} from '../kindling/requests.js';
import {p} from './dom.js';
import {t} from './language.js';
import {onDemand} from './modules.js';

/**
 * Needs a connection.
 * @type {(wallet: import('./wallet.js').Wallet, account: Uint8Array) => Promise<HTMLElement[]>}
 */
export async function keyChangeNotes(wallet, account) {
  if (!wallet.has('books')) return [];
  const {client} = wallet;
  const address = client.addressText(addressOf(account));
  const {listTabs} = await onDemand(import('../kindling/tabs.js'));
  const owed = await listRequests(client, address, {alive: true, only: ({payer}) => hex(payer) === hex(account)});
  const orders = owed
    .filter(request => !isPayable(request))
    .map(termsOf)
    .map(({payee, amount}) => `${wallet.label(payee)} (${wallet.amount(amount)})`);
  const notes = (await listTabs(client, address))
    .filter(({payer}) => payer === address)
    .map(({payee, amount, paid}) =>
      t('tabStays', {name: wallet.label(client.parseAddress(payee)), amount: wallet.amount(amount - paid)})
    );
  if (orders.length) notes.unshift(t(wallet.has('mandates') ? 'ordersWait' : 'ordersGoOn', {names: orders.join(', ')}));
  const {listPartners} = await onDemand(import('../kindling/partners.js'));
  for (const {relation, state, name, isChecked} of await listPartners(client)) {
    if (relation === 'child' && state !== 'ended') notes.push(t(isChecked ? 'leaveFirst' : 'childKeepsKeys', {name}));
  }
  return notes.map(text => p(text, 'bad'));
}
