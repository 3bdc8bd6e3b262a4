// The balance and the history.
import {KindlingError, decode, fromBase64, fromHex, isOpen, transactionOf} from '../kindling/index.js';
import {deed} from './deeds.js';
import {receiptScreen} from './documents.js';
import {button, confirmation, fill, h, open, p, sentence, when} from './dom.js';
import {moreScreen} from './more.js';
import {payScreen} from './pay.js';
import {receiveScreen} from './receive.js';
import {recoveryWarning} from './recovery.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Child} Child */

const STATES = {
  waiting: 'Waiting',
  pending: 'Pending',
  refused: 'Refused',
  expired: 'Not made',
  unproven: 'Not confirmed. Look at your balance before you repeat it'
};

/** @param {unknown} failure */
const isOffline = failure => failure instanceof KindlingError && failure.code === 'unreachable';

/** @type {(wallet: Wallet, body: import('../kindling/codec.js').Message, ...rest: Child[]) => HTMLElement} */
function line(wallet, body, ...rest) {
  const {title, units, note} = deed(wallet, body);
  const amount = units === undefined ? '' : `${units > 0 ? '+' : '−'}${wallet.amount(Math.abs(units))}`;
  return h(
    'li',
    {},
    h('strong', {}, title),
    h('strong', {class: (units ?? 0) > 0 ? 'good' : ''}, amount),
    note && p(note),
    ...rest
  );
}

/** @type {(wallet: Wallet, entry: import('../kindling/outbox.js').Entry) => HTMLElement} */
function unsettled(wallet, entry) {
  const waiting = !wallet.failure ? 'Sending' : isOffline(wallet.failure) && 'Waiting for a connection';
  const state = (entry.state === 'waiting' && waiting) || STATES[entry.state];
  return line(
    wallet,
    {...transactionOf(entry).body, sender: fromHex(entry.sender)},
    p(entry.reason ? `${state}: ${entry.reason}` : state, isOpen(entry) ? 'quiet' : 'bad'),
    (!isOpen(entry) || (!entry.id && Boolean(wallet.failure))) &&
      confirmation(isOpen(entry) ? 'Cancel' : 'Dismiss', () => wallet.outbox.hide(entry.ticket), '')
  );
}

/** @type {(wallet: Wallet) => {text: string, style: string}} */
function status({failure, isFresh, stored: {proven, needsLink}, client}) {
  if (failure) {
    const remedy = needsLink && !sentence(failure).includes('link') ? ' Ask a member for a new link, and open it.' : '';
    const why = isOffline(failure)
      ? 'No connection. Payments wait here until there is one.'
      : sentence(failure) + remedy;
    return {text: `${why}${proven ? ` This is the balance of ${when(proven.timeMillis)}.` : ''}`, style: 'bad'};
  }
  if (!isFresh || !proven) return {text: 'Checking…', style: 'quiet'};
  return client.charter.rules.voting
    ? {text: `✓ Verified, as of ${when(proven.timeMillis)}`, style: 'good'}
    : {text: 'By the word of a peer: without validators, nothing is final.', style: 'quiet'};
}

/** @type {(wallet: Wallet, onSwitch: () => void) => import('./dom.js').Screen} */
export function homeScreen(wallet, onSwitch) {
  const owner = p('', 'quiet');
  const balance = p('', 'amount');
  const state = h('p', {role: 'status'});
  const warning = h('div', {class: 'stack'});
  const lines = h('ul', {class: 'list'});
  const empty = p('Nothing yet.', 'quiet');
  const older = button('Show older', () => wallet.loadOlder());
  const settled = wallet.client.charter.rules.voting ? 'Final' : 'In a block';
  let shown = '';
  const onChange = () => {
    const {proven, outbox, members} = wallet.stored;
    const {text, style} = status(wallet);
    fill(owner, wallet.nameOf(wallet.address) || 'Your balance');
    if (state.textContent !== text) fill(state, text);
    fill(balance, proven ? wallet.amount(proven.units) : '…');
    state.className = style;
    const {history} = wallet;
    // Drawn anew only after a change, so that a keyboard or a screen reader keeps its place.
    const content = JSON.stringify([
      outbox.map(entry => [entry.ticket, entry.state, entry.id, entry.isHidden]),
      history.map(each => each.id),
      members.map(member => member.name),
      proven?.recoveryDue,
      !wallet.failure,
      isOffline(wallet.failure)
    ]);
    older.hidden = !wallet.older;
    if (content === shown) return;
    shown = content;
    fill(warning, ...recoveryWarning(wallet));
    warning.hidden = !warning.childElementCount;
    fill(
      lines,
      ...outbox
        .filter(entry => !entry.isHidden && !history.some(each => each.id === entry.id))
        .reverse()
        .map(entry => unsettled(wallet, entry)),
      ...history.map(each => {
        const body = decode('Body', fromBase64(each.body));
        const receipt = button(
          `${settled} · ${when(each.timeMillis)} ›`,
          () => open(receiptScreen(wallet, {...each, body})),
          'plain'
        );
        return line(wallet, body, receipt);
      })
    );
    empty.hidden = lines.childElementCount > 0;
  };
  return {
    title: wallet.client.charter.rules.name,
    onChange,
    content: [
      h('section', {class: 'card'}, owner, balance, state),
      warning,
      h(
        'div',
        {class: 'row'},
        button('Pay', () => open(payScreen(wallet)), 'main'),
        button('Receive', () => open(receiveScreen(wallet))),
        button('More', () => open(moreScreen(wallet, onSwitch)))
      ),
      h('h2', {}, 'History'),
      lines,
      empty,
      older
    ]
  };
}
