// Paying by name, address or request, with a confirmation.
import {
  ROLES,
  addressOf,
  checkedReference,
  decode,
  fromBase64,
  hex,
  movements,
  payees,
  payloads,
  recipient,
  searchMembers
} from '../kindling/index.js';
import {marked} from '../kindling/marks.js';
import {purposeRows} from './deeds.js';
import {VERBATIM, button, confirmation, facts, field, fill, form, h, open, p} from './dom.js';
import {actingFor, creditNote, reviewScreen} from './fields.js';
import {t, typedAmount} from './language.js';
import {onDemand} from './modules.js';
import {filePart, fileRow} from './picker.js';
import {demand, hasCode} from './refusals.js';
import {codeUse, releasesTwin, repetition, requestsOf} from './repeats.js';
import {waitingButton} from './requests.js';
import {scanner} from './sharing.js';
import {sendOrPassOn} from './signing.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */
/** @typedef {import('./uploads.js').Chosen} Chosen */
/** @import {Fields} from '../kindling/schema.js' */

const partnersModule = () => onDemand(import('./partners.js'));

const SUGGESTIONS_MAX = 12;

/** @type {<T extends {name?: string}>(all: T[], text: string) => T[]} */
const matching = (all, text) =>
  searchMembers(all, text)
    .filter(each => each.name)
    .sort((a, b) => String(a.name).localeCompare(String(b.name)));

/** @type {(wallet: Wallet, request?: string) => Screen} */
export function payScreen(wallet, request) {
  const {unit} = wallet.client;
  const to = h('input', {...VERBATIM, required: ''});
  const amount = h('input', {inputmode: 'decimal', autocomplete: 'off', required: ''});
  const reference = h('input', {autocomplete: 'off'});
  const suggestions = h('div', {class: 'row chips'});
  const more = p(t('moreNames'), 'quiet');
  const attachment = filePart(wallet);
  let isRequested = false;
  let code = '';
  /** The payee of a request, and the text that stands for it in the field. */
  let requested = {address: '', shown: ''};
  /** @param {string} address */
  const showPayee = address => {
    requested = {address, shown: (to.value = wallet.nameOf(address) || address)};
  };
  /** @param {string} text */
  const take = text => {
    const fields = new URLSearchParams(text.slice(text.indexOf('#') + 1));
    demand(fields.has('pay'), t('noRequest'));
    demand(wallet.fingerprint.startsWith(fields.get('network') ?? '-'), t('otherNetwork'));
    isRequested = fields.has('units');
    code = fields.get('once') ?? '';
    showPayee(fields.get('pay') ?? '');
    amount.value = /^\d{1,15}$/.test(fields.get('units') ?? '') ? typedAmount(unit, Number(fields.get('units'))) : '';
    reference.value = fields.get('for') ?? '';
  };
  let shown = '';
  /** @type {import('../kindling/members.js').Claimed | undefined} */
  let claimed;
  const suggest = () => {
    // The names may arrive after the request.
    if (to.value && to.value === requested.address) showPayee(requested.address);
    const others = payees(wallet.names.proven).filter(member => member.address !== wallet.address);
    const found = [...new Set(matching(others, to.value).map(member => member.name))];
    const offered = claimed?.all.filter(each => each.role !== 'none' && !each.machine) ?? [];
    const hinted = matching(offered, to.value).filter(each => each.address !== wallet.address);
    const wanted = [requested.address, ...hinted.slice(0, SUGGESTIONS_MAX).map(each => each.address)];
    if (claimed) wallet.names.learn(claimed, each => wanted.includes(each.address)).catch(() => undefined);
    const names = found.filter(name => name !== to.value).slice(0, SUGGESTIONS_MAX);
    more.hidden = Math.max(found.length, hinted.length) <= SUGGESTIONS_MAX;
    if (shown === names.join('\n')) return;
    shown = names.join('\n');
    fill(
      suggestions,
      ...names.map(name =>
        button(name, () => {
          to.value = name;
          requested = {address: '', shown: ''};
          suggest();
          amount.focus();
        })
      )
    );
  };
  const loaded = wallet.names.claimed();
  loaded
    .then(list => {
      claimed = list;
      suggest();
      return wallet.names.refresh(list, []);
    })
    .catch(() => undefined);
  const readOrder = () => {
    const units = wallet.parseAmount(amount.value);
    demand(units > 0, t('amountZero'));
    demand(units <= wallet.available, t('haveOnly', {amount: wallet.amount(wallet.available)}));
    return {amount: units, reference: wallet.has('references') ? checkedReference(reference.value) : ''};
  };
  const clubs = (wallet.stored.partners ?? []).filter(partner => partner.state === 'open');
  const examples = clubs.map(partner => `${t('name')}@${partner.name}`).join(', ');
  const review = async () => {
    if (to.value.includes('#pay=')) take(to.value);
    const payee = to.value === requested.shown ? requested.address : to.value.trim();
    // Without a connection the earlier proofs serve.
    const meant = loaded.then(list => wallet.names.meant(list, [payee, wallet.address]));
    const members = await meant.catch(() => wallet.names.proven);
    let address;
    try {
      address = recipient(wallet.client, members, payee);
    } catch (error) {
      if (!wallet.stored.partners?.length || !hasCode(error, 'unknown-member', 'bad-address')) throw error;
      const order = {...readOrder(), file: await attachment.read()};
      const foreign = await (await partnersModule()).foreignScreen(wallet, payee, order);
      if (!foreign) throw error;
      return open(foreign);
    }
    // With the payee in the id, a code cannot use up that of another one.
    const id = code && address === requested.address ? `code:${address}:${code}` : '';
    const order = {...readOrder(), to: wallet.client.parseAddress(address), isRequested, id};
    const isShared = wallet.signersNeeded(wallet.account) > 1;
    const requests = isShared ? await requestsOf(wallet, wallet.account) : [];
    const hasTwin = await releasesTwin(wallet, wallet.account, [order]);
    return open(confirmScreen(wallet, {...order, hasTwin}, requests, await attachment.read()));
  };
  /** @param {boolean} isComplete a hand scanner types a link key by key */
  const onEdit = isComplete => {
    const isLink = to.value.includes(`network=${wallet.fingerprint.slice(0, 8)}`) && to.value.includes('#pay=');
    if (isComplete && isLink) take(to.value);
    suggest();
  };
  to.addEventListener('input', event => {
    const {inputType, data} = /** @type {InputEvent} */ (event);
    onEdit(inputType === 'insertFromPaste' || data === to.value);
  });
  to.addEventListener('keydown', event => onEdit(event.key === 'Enter'));
  to.addEventListener('change', () => onEdit(true));
  if (request) take(request);
  return {
    title: t('pay'),
    onChange: suggest,
    content: [
      actingFor(wallet, wallet.account),
      scanner(take),
      form(
        t('review'),
        review,
        field(t(wallet.client.charter.rules.membership ? 'payTo' : 'payToAddress'), to),
        suggestions,
        more,
        examples && p(t('foreignHow', {examples}), 'quiet'),
        field(unit.symbol ? t('amountIn', {unit: unit.symbol}) : t('amount'), amount),
        wallet.has('references') &&
          field(t(wallet.stored.books?.privateDebts ? 'optionalReference' : 'publicReference'), reference),
        ...attachment.content
      )
    ]
  };
}

/**
 * @param {Wallet} wallet
 * @param {import('./repeats.js').Order & {id: string, hasTwin: boolean}} order `id`: that of a code, or empty
 * @param {import('../kindling/requests.js').ProvenRequest[]} requests of the account
 * @param {Chosen} [file]
 * @returns {Screen}
 */
function confirmScreen(wallet, order, requests, file) {
  const {to, amount, reference} = order;
  const address = wallet.client.addressText(to);
  const {feePerKibMin, membership} = wallet.client.charter.rules;
  const member = wallet.memberAt(address);
  const doubt = !member
    ? membership && 'toStranger'
    : member.role === ROLES.none && !member.isTreasury
      ? 'toFormer'
      : member.isMachine && 'toMachine';
  const warning = h('p', {class: 'bad', role: 'alert'});
  const offer = h('div', {class: 'stack'});
  const transfer = {payments: [{to, amount}], reference};
  const booking = order.id ? marked(order.id, {transfer}) : undefined;
  const pay = confirmation('', () => sendOrPassOn(wallet, booking ? {booking} : {transfer}, wallet.account, {file}));
  // Another tab may pay the same while this screen is open.
  const onChange = () => {
    const used = booking && codeUse(wallet, wallet.account, booking.once);
    const {text: equal = '', waiting} = repetition(wallet, wallet.account, order, requests) ?? {};
    const text = used ? `${used} ${t('codeOnce')}` : equal;
    if (pay.hasAttribute('aria-disabled') || (pay.textContent && warning.textContent === text)) return;
    fill(warning, text);
    fill(offer, waiting && waitingButton(wallet, waiting));
    offer.hidden = !waiting;
    pay.hidden = Boolean(used);
    fill(pay, t(text ? 'payAgain' : 'payAmount', {amount: wallet.amount(amount)}));
  };
  return {
    title: t('confirm'),
    onChange,
    content: [
      actingFor(wallet, wallet.account),
      p(wallet.amount(amount), 'amount'),
      facts([
        [t('to'), member && wallet.label(to)],
        [t('address'), !member?.isMachine && !wallet.isKnownByName(address) && address],
        [t('reference'), reference],
        fileRow(file),
        [t('fee'), feePerKibMin > 0 && wallet.amount(feePerKibMin)]
      ]),
      doubt && p(t(doubt), 'bad'),
      warning,
      offer,
      creditNote(wallet, wallet.account, amount),
      p(t('irreversible'), 'quiet'),
      pay
    ]
  };
}

/**
 * Returns a payment that the account has received, if it has not done that yet.
 * @type {(wallet: Wallet, id: string, body: Fields<'Body'>) => import('./dom.js').Child}
 */
export function payBackButton(wallet, id, body) {
  const {account} = wallet;
  const own = hex(addressOf(account));
  const received = movements(body).filter(({from, to}) => hex(to) === own && hex(from) !== own);
  if (!received.length || body.inherit || body.pledging || !wallet.has('books')) return false;
  const mistake = {...received[0], amount: received.reduce((sum, {amount}) => sum + amount, 0)};
  const moved = wallet.history.flatMap(line => movements(decode('Body', fromBase64(line.body))));
  if (moved.some(({from, corrects = []}) => hex(from) === own && hex(corrects) === id)) return p(t('paidBack'), 'good');
  return button(t('payBack'), () => {
    demand(mistake.amount <= wallet.available, t('haveOnly', {amount: wallet.amount(wallet.available)}));
    open(
      reviewScreen(wallet, {
        account,
        units: mistake.amount,
        rows: [[t('to'), wallet.label(mistake.from)], ...purposeRows(mistake.purpose).slice(1)],
        notes: [creditNote(wallet, account, mistake.amount)],
        label: t('payBack'),
        action: () => sendOrPassOn(wallet, payloads.payingBack(id, mistake))
      })
    );
  });
}
