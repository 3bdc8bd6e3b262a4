// The balance and the history.
import {decode, fromBase64, fromHex, isOpen, transactionOf} from '../kindling/index.js';
import {deed} from './deeds.js';
import {receiptScreen} from './documents.js';
import {button, confirmation, fill, h, open, p} from './dom.js';
import {isBehindGap} from './handover.js';
import {t, when} from './language.js';
import {moreScreen} from './more.js';
import {payScreen} from './pay.js';
import {receiveScreen} from './receive.js';
import {recoveryWarning} from './recovery.js';
import {hasCode, sentence, sentenceOf} from './refusals.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Child} Child */
/** @typedef {import('./handover.js').Entry} Entry */

/** While the validators run, a payment is final well within this time. */
const CONFIRMATION_MILLIS = 10_000;

/** By ticket; the outbox renews its own time whenever it repeats a payment. @type {Map<string, number>} */
const pendingSince = new Map();

/** @type {(wallet: Wallet, body: import('../kindling/schema.js').Fields<'Body'>, ...rest: Child[]) => HTMLElement} */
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

/**
 * What an entry waits for, or why it has failed.
 * @type {(wallet: Wallet, entry: Entry) => string}
 */
function progress({failure, validators, client, stored}, entry) {
  const {ticket, state, code, sentMillis = Date.now()} = entry;
  if (state === 'unproven') return t('unproven');
  if (state === 'refused' || state === 'expired') {
    return `${t(state === 'refused' ? 'refused' : 'notMade')}${code ? ` ${sentenceOf(code)}` : ''}`;
  }
  const forValidators = t(validators > 1 ? 'waitsForComputers' : 'waitsForComputer');
  if (hasCode(failure, 'unreachable')) return t(navigator.onLine ? 'waitsForReach' : 'waitsForConnection');
  if (hasCode(failure, 'stale', 'no-final-state')) return forValidators;
  if (isBehindGap(stored.outbox, entry, stored.proven?.nonce ?? Infinity)) return t('waitsForNext');
  if (state === 'waiting') return t(failure ? 'waiting' : 'sending');
  const since = pendingSince.get(ticket) ?? sentMillis;
  pendingSince.set(ticket, since);
  const isStalled = Date.now() > Math.max(since, stored.proven?.timeMillis ?? 0) + CONFIRMATION_MILLIS;
  return client.charter.rules.voting && isStalled ? forValidators : t('confirming');
}

/** @type {(wallet: Wallet, entry: Entry) => HTMLElement} */
function outboxLine(wallet, entry) {
  // Another device may send a copied one.
  const canCancel = !entry.id && !entry.isCopied && Boolean(wallet.failure);
  return line(
    wallet,
    {...transactionOf(entry).body, sender: fromHex(entry.sender)},
    p(progress(wallet, entry), isOpen(entry) ? 'quiet' : 'bad'),
    (!isOpen(entry) || canCancel) &&
      confirmation(t(isOpen(entry) ? 'cancel' : 'dismiss'), () => wallet.outbox.hide(entry.ticket), '')
  );
}

/** @type {(wallet: Wallet) => {text: string, style: string}} */
function status({failure, isFresh, stored: {proven, needsLink}, client}) {
  if (failure) {
    const sentences = [
      sentence(failure),
      hasCode(failure, 'unreachable', 'stale') ? t('paymentsWait') : needsLink && t('needsLink'),
      proven && t('balanceOf', {time: when(proven.timeMillis)})
    ];
    return {text: sentences.filter(Boolean).join(' '), style: 'bad'};
  }
  if (!isFresh || !proven) return {text: t('checking'), style: 'quiet'};
  return client.charter.rules.voting
    ? {text: t('verified', {time: when(proven.timeMillis)}), style: 'good'}
    : {text: t('unverified'), style: 'quiet'};
}

/** @type {(wallet: Wallet, onSwitch: () => void) => import('./dom.js').Screen} */
export function homeScreen(wallet, onSwitch) {
  const owner = p('', 'quiet');
  const balance = p('', 'amount');
  const state = h('p', {role: 'status'});
  const actions = h(
    'div',
    {class: 'row'},
    button(t('pay'), () => open(payScreen(wallet)), 'main'),
    button(t('receive'), () => open(receiveScreen(wallet))),
    button(t('more'), () => open(moreScreen(wallet, onSwitch)))
  );
  const warning = h('div', {class: 'stack'});
  const lines = h('ul', {class: 'list'});
  const empty = p(t('nothingYet'), 'quiet');
  const older = button(t('showOlder'), () => wallet.loadOlder());
  const finalText = wallet.client.charter.rules.voting ? t('final') : t('recorded');
  let shown = '';
  const onChange = () => {
    const {proven, outbox, members} = wallet.stored;
    const {text, style} = status(wallet);
    fill(owner, wallet.nameOf(wallet.address) || t('yourBalance'));
    if (state.textContent !== text) fill(state, text);
    fill(balance, proven ? wallet.amount(proven.units) : '…');
    state.className = style;
    const {history} = wallet;
    // Drawn anew only after a change, so that a keyboard or a screen reader keeps its place.
    const content = JSON.stringify([
      outbox.map(entry => [entry.ticket, progress(wallet, entry), entry.id, entry.isHidden, entry.isCopied]),
      history.map(each => each.id),
      members.map(member => [member.name, member.role, member.isMachine]),
      proven?.recoveryDue,
      !wallet.failure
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
        .map(entry => outboxLine(wallet, entry)),
      ...history.map(each => {
        const body = decode('Body', fromBase64(each.body));
        const receipt = button(
          `${finalText} · ${when(each.timeMillis)} ›`,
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
      // The status changes its height by itself; above the buttons it would move them away from under a finger.
      h('section', {class: 'card stack'}, h('div', {}, owner, balance), actions, state),
      warning,
      h('h2', {}, t('history')),
      lines,
      empty,
      older
    ]
  };
}
