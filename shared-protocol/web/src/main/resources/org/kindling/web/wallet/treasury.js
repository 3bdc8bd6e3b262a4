// The club's account: what it owes, bookings and dues.
import {present} from '../kindling/codec.js';
import {fromHex, hex, listRequests, parseLink, payloads, termsOf} from '../kindling/index.js';
import {asTold, isPayable} from '../kindling/requests.js';
import {bookingScreen} from './booking.js';
import {button, fill, folded, h, open, p} from './dom.js';
import {duesPayers, newDuesScreen} from './dues.js';
import {t} from './language.js';
import {onDemand} from './modules.js';
import {isAlive, requestLine, requestsScreen} from './requests.js';
import {limitScreen, privacyScreen} from './settings.js';
import {message, page} from './sharing.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */

const partnersModule = () => onDemand(import('./partners.js'));
const signersModule = () => onDemand(import('./signers.js'));
const statementModule = () => onDemand(import('./statement.js'));
const successionModule = () => onDemand(import('./succession.js'));
const treasurerModule = () => onDemand(import('./treasurer.js'));

const PRIVATE_ACCESS = 2;

/** What people see in place of the treasury's balance. @param {Wallet} wallet */
export function totals(wallet) {
  const {circulating, owedToMembers, owedByMembers} = present(wallet.stored.books?.treasury);
  const parts = {balances: wallet.amount(owedToMembers), debts: wallet.amount(owedByMembers)};
  return {
    heading: t(circulating < 0 ? 'membersOwe' : 'clubOwes'),
    amount: wallet.amount(Math.abs(circulating)),
    note: owedByMembers ? t('lessDebts', parts) : ''
  };
}

/** @param {Wallet} wallet */
export function totalsLines(wallet) {
  const {heading, amount, note} = totals(wallet);
  const others = wallet.pledges.partners
    .filter(({owed, relation}) => owed && relation !== 'parent')
    .map(({owed, network: name}) =>
      p(t(owed > 0 ? 'owedToClub' : 'owedByClub', {name, amount: wallet.amount(Math.abs(owed))}))
    );
  return h('div', {}, p(heading, 'quiet'), p(amount, 'total'), note && p(note, 'quiet'), ...others);
}

/** For its signers, and for administrators. @type {(wallet: Wallet) => Screen} */
export function treasuryScreen(wallet) {
  // Without a connection the stored names serve.
  const loaded = wallet.loadMembers().catch(() => undefined);
  const treasury = present(wallet.treasury);
  const card = h('section', {class: 'card club'});
  const choices = h('div', {class: 'stack'});
  /** @type {(label: string, screen: () => Screen | Promise<Screen>, style?: string) => HTMLElement} */
  const to = (label, screen, style) => button(label, async () => open(await loaded.then(screen)), style);
  const isPrivate = wallet.client.charter.rules.membership?.access === PRIVATE_ACCESS;
  let shown = '';
  const onChange = () => {
    fill(card, totalsLines(wallet));
    const {signsForTreasury: signs, isAdmin, votesOnCredit} = wallet;
    if (shown === `${signs} ${isAdmin} ${votesOnCredit}`) return;
    shown = `${signs} ${isAdmin} ${votesOnCredit}`;
    fill(
      choices,
      signs
        ? h(
            'div',
            {class: 'row'},
            to(t('kindDeposit'), () => bookingScreen(wallet, 'deposit'), 'main'),
            to(t('kindExpense'), () => bookingScreen(wallet, 'expense')),
            to(t('kindDues'), () => duesScreen(wallet))
          )
        : p(t('onlySigners'), 'quiet'),
      to(t('members'), async () => (await treasurerModule()).treasurerScreen(wallet)),
      to(t('clubStatement'), async () => (await statementModule()).statementScreen(wallet, true)),
      wallet.pledges.partners.length > 0 &&
        to(t('otherClubs'), async () => (await partnersModule()).partnersScreen(wallet)),
      signs && to(t('requests'), () => requestsScreen(wallet, treasury, false)),
      signs && to(t('kindCorrection'), () => bookingScreen(wallet, 'correction')),
      h('h2', {}, t('settings')),
      votesOnCredit && to(t('creditLimit'), () => limitScreen(wallet)),
      isAdmin && isPrivate && to(t('privateDebts'), () => privacyScreen(wallet)),
      signs && to(t('signatures'), async () => (await signersModule()).signersScreen(wallet)),
      signs && to(t('handOver'), async () => (await successionModule()).handOverScreen(wallet))
    );
  };
  return {title: t('treasury'), onChange, content: [card, choices]};
}

/** @type {(wallet: Wallet) => Promise<Screen>} */
async function duesScreen(wallet) {
  const {key, address} = present(wallet.stored.books?.treasury);
  const treasury = fromHex(key);
  const proven = await listRequests(wallet.client, address, {
    only: ({purpose, schedule}) => payloads.KINDS[purpose.kind] === 'dues' && schedule.months > 0
  });
  const all = proven.map(asTold);
  const payers = all.map(request => hex(termsOf(request).payer));
  const order = wallet.stored.members.map(member => member.key);
  // All that can still be paid, and otherwise the newest of each member.
  const shown = all
    .filter((request, i) => isAlive(request) || payers.indexOf(payers[i]) === i)
    .sort((a, b) => order.indexOf(payers[all.indexOf(a)]) - order.indexOf(payers[all.indexOf(b)]));
  const late = shown.filter(request => request.arrears || isPayable(request) || request.state === 'declined');
  const others = shown.filter(request => !late.includes(request));
  const arrears = wallet.amount(late.reduce((sum, request) => sum + request.arrears, 0));
  const exempt = duesPayers(wallet).flatMap(member => (payers.includes(member.key) ? [] : [member.name]));
  const invited = wallet.stored.invitations
    .map(link => present(parseLink(link).invitation))
    .filter(({name, uses}) => name && uses === 1 && !wallet.stored.members.some(member => member.name === name))
    .map(({name}) => name);
  /** @param {typeof all} some */
  const list = some => h('ul', {class: 'list'}, ...some.map(request => requestLine(wallet, request, treasury)));
  const text = t('reminderToAll', {name: wallet.client.charter.rules.name, url: page()});
  const remind = () => open({title: t('remind'), content: [message(text, t('remind'))]});
  return {
    title: t('kindDues'),
    content: [
      all.length
        ? h(
            'div',
            {class: 'card'},
            p(t('notPaid', {count: late.length, all: shown.length}), 'quiet'),
            p(arrears, 'amount')
          )
        : p(t('duesHow')),
      late.length > 0 && list(late),
      late.length > 0 && button(t('remind'), remind, 'main'),
      others.length > 0 && folded(t('nothingDue', {count: others.length}), list(others)),
      all.length > 0 && exempt.length > 0 && p(t('withoutDues', {names: exempt.join(', ')}), 'quiet'),
      invited.length > 0 && p(t('onlyInvited', {names: invited.join(', ')}), 'quiet'),
      button(t('newDues'), () => open(newDuesScreen(wallet, treasury)), all.length ? '' : 'main')
    ]
  };
}
