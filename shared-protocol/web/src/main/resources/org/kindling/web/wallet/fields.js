// The parts of the forms about a club's books, and their confirmation.
import {addressOf, decode, fromBase64, fromHex, movements, payees, payloads, schedules} from '../kindling/index.js';
import {KIND_WORDS} from './deeds.js';
import {button, choice, confirmation, facts, field, h, p} from './dom.js';
import {t} from './language.js';
import {demand} from './refusals.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Child} Child */
/** @typedef {import('../kindling/members.js').Member} Member */
/**
 * @template T
 * @typedef {{content: Child[], read: () => T}} Part
 */

/** @type {(wallet: Wallet, member: Member) => string} */
export const nameOf = (wallet, member) => wallet.label(wallet.client.parseAddress(member.address));

/** @type {(wallet: Wallet, keys: string[]) => string} */
export const namesOf = (wallet, keys) => keys.map(key => wallet.label(addressOf(fromHex(key)))).join(', ');

/** The present members that are people with a name. @param {Wallet} wallet */
export const people = wallet => payees(wallet.members).filter(member => !member.isTreasury);

/** @type {(wallet: Wallet, label?: string, value?: string) => Part<number>} */
export function amountPart(wallet, label = t('amount'), value = '') {
  const {symbol} = wallet.client.unit;
  const input = h('input', {inputmode: 'decimal', autocomplete: 'off', required: '', value});
  const read = () => {
    const units = wallet.parseAmount(input.value);
    demand(units > 0, t('amountZero'));
    return units;
  };
  return {content: [field(symbol ? `${label} (${symbol})` : label, input)], read};
}

/**
 * @param {Wallet} wallet
 * @param {import('../kindling/payloads.js').Kind[]} kinds to choose from
 * @returns {Part<import('../kindling/schema.js').Fields<'Purpose'>>}
 */
export function purposePart(wallet, kinds) {
  const kind = choice(kinds.map((each, i) => [i, KIND_WORDS[payloads.KINDS.indexOf(each)]]));
  const reference = h('input', {autocomplete: 'off'});
  const category = h('input', {autocomplete: 'off', list: 'categories'});
  const used = wallet.history.flatMap(line => movements(decode('Body', fromBase64(line.body))));
  const known = [...new Set(used.map(each => each.purpose.category))].filter(Boolean);
  return {
    content: [
      kinds.length > 1 && field(t('kind'), kind),
      field(t('optionalReference'), reference),
      field(t('optionalCategory'), category),
      h('datalist', {id: 'categories'}, ...known.map(value => h('option', {value})))
    ],
    read: () =>
      payloads.purpose({kind: kinds[Number(kind.value)], category: category.value, reference: reference.value})
  };
}

/** @type {(wallet: Wallet, label: string, members: Member[]) => Part<Member>} */
export function memberPart(wallet, label, members) {
  const select = choice(members.map((member, i) => [i, nameOf(wallet, member)]));
  select.required = true;
  if (members.length > 1) select.prepend(h('option', {value: '', selected: ''}, t('choose')));
  if (members.length > 1) select.value = '';
  return {content: [field(label, select)], read: () => members[Number(select.value)]};
}

/** @type {(label: string, isChecked: boolean) => {box: HTMLInputElement, element: HTMLElement}} */
export function checkbox(label, isChecked) {
  const box = h('input', {type: 'checkbox'});
  box.checked = isChecked;
  return {box, element: h('label', {class: 'check'}, box, label)};
}

/**
 * @param {Wallet} wallet
 * @param {string} label
 * @param {Member[]} members
 * @param {(one: Member) => boolean} isChosen
 * @returns {Part<Member[]>}
 */
export function membersPart(wallet, label, members, isChosen, mayBeEmpty = false) {
  const all = members.map(member => checkbox(nameOf(wallet, member), isChosen(member)));
  /** @param {boolean} isChecked */
  const set = isChecked => all.forEach(({box}) => (box.checked = isChecked));
  const both = h(
    'div',
    {class: 'row chips'},
    button(t('all'), () => set(true)),
    button(t('none'), () => set(false))
  );
  const boxes = h('div', {class: 'checks'}, ...all.map(each => each.element));
  const read = () => {
    const chosen = members.filter((_, i) => all[i].box.checked);
    demand(chosen.length || mayBeEmpty, t('chooseSomebody'));
    return chosen;
  };
  return {content: [h('fieldset', {}, h('legend', {}, label), both, boxes)], read};
}

/** Today on this device, as in a field for dates. */
export const today = () => new Date(Date.now() - new Date().getTimezoneOffset() * 60_000).toISOString().slice(0, 10);

/** @returns {Part<import('../kindling/schedules.js').Schedule>} */
export function periodsPart() {
  const months = choice([
    [1, t('monthly')],
    [3, t('quarterly')],
    [12, t('yearly')]
  ]);
  const first = h('input', {type: 'date', required: '', value: today()});
  const last = h('input', {type: 'date', required: '', value: `${Number(today().slice(0, 4)) + 1}-12-31`});
  return {
    content: [field(t('howOften'), months), field(t('firstDay'), first), field(t('lastDay'), last)],
    read: () => schedules.every(Number(months.value), first.value, last.value)
  };
}

/**
 * Says for which account the wallet acts, if it can act for several.
 * @type {(wallet: Wallet, account: Uint8Array) => Child}
 */
export function actingFor(wallet, account) {
  if (wallet.isTreasury(account)) return p(t('forTreasury'), 'acting club');
  const name = wallet.label(addressOf(account));
  if (!wallet.isOwn(account) || wallet.stored.account) return p(t('forAccount', {name}), 'acting');
  return wallet.accounts.length > 1 && p(t('forYourself', {name}), 'acting');
}

/** Says so if a payment needs credit. @type {(wallet: Wallet, payer: Uint8Array, amount: number) => Child} */
export function creditNote(wallet, payer, amount) {
  const {units = 0, limit = 0} = wallet.stored.proven ?? {};
  return wallet.isOwn(payer) && limit > 0 && amount > Math.max(0, units) && p(t('usesCredit'));
}

/**
 * @typedef {object} Review
 * @property {Uint8Array} [account] that acts
 * @property {number} [units]
 * @property {[string, string | false | undefined][]} rows
 * @property {Child[]} [notes]
 * @property {string} label of the button
 * @property {() => unknown} action
 */

/** @type {(wallet: Wallet, review: Review) => import('./dom.js').Screen} */
export const reviewScreen = (wallet, {account, units, rows, notes = [], label, action}) => ({
  title: t('confirm'),
  content: [
    account && actingFor(wallet, account),
    units !== undefined && p(wallet.amount(units), 'amount'),
    facts(rows),
    ...notes,
    confirmation(label, action)
  ]
});
