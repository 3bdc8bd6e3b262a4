// Paying by name, address or request, with a confirmation.
import {
  ROLES,
  addressOf,
  checkedReference,
  decode,
  fromBase64,
  fromHex,
  hex,
  isOpen,
  missingSignatures,
  payees,
  recipient,
  requestText,
  searchMembers,
  signedAsync,
  transactionOf
} from '../kindling/index.js';
import {deed} from './deeds.js';
import {VERBATIM, button, confirmation, facts, field, fill, form, h, open, p} from './dom.js';
import {t, typedAmount, when} from './language.js';
import {goHome} from './navigation.js';
import {demand} from './refusals.js';
import {scanner, shared} from './sharing.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */
/** @import {Fields} from '../kindling/schema.js' */
/** @import {Signable} from '../kindling/messages.js' */

const SUGGESTIONS_MAX = 12;
/** For this long, an equal payment without a request or a reference counts as a repetition. */
const REPETITION_MILLIS = 86_400_000;

/** @type {(wallet: Wallet, request?: string) => Screen} */
export function payScreen(wallet, request) {
  const {unit} = wallet.client;
  const to = h('input', {...VERBATIM, required: ''});
  const amount = h('input', {inputmode: 'decimal', autocomplete: 'off', required: ''});
  const reference = h('input', {autocomplete: 'off'});
  const suggestions = h('div', {class: 'row chips'});
  const more = p(t('moreNames'), 'quiet');
  let isRequested = false;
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
    showPayee(fields.get('pay') ?? '');
    amount.value = /^\d{1,15}$/.test(fields.get('units') ?? '') ? typedAmount(unit, Number(fields.get('units'))) : '';
    reference.value = fields.get('for') ?? '';
  };
  let shown = '';
  const suggest = () => {
    // The names may arrive after the request.
    if (to.value && to.value === requested.address) showPayee(requested.address);
    const others = payees(wallet.members).filter(member => member.address !== wallet.address);
    const found = [...new Set(searchMembers(others, to.value).map(member => member.name))];
    const names = found.filter(name => name !== to.value).slice(0, SUGGESTIONS_MAX);
    more.hidden = found.length <= SUGGESTIONS_MAX;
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
  // Without a connection the stored names serve.
  const loaded = wallet.loadMembers().catch(() => undefined);
  const review = async () => {
    if (to.value.includes('#pay=')) take(to.value);
    await loaded;
    const address = recipient(
      wallet.client,
      wallet.stored.members,
      to.value === requested.shown ? requested.address : to.value.trim()
    );
    const units = wallet.parseAmount(amount.value);
    demand(units > 0, t('amountZero'));
    demand(units <= available(wallet), t('haveOnly', {amount: wallet.amount(available(wallet))}));
    const text = wallet.has('references') ? checkedReference(reference.value) : '';
    const transfer = {payments: [{to: wallet.client.parseAddress(address), amount: units}], reference: text};
    open(confirmScreen(wallet, {transfer}, isRequested));
  };
  to.addEventListener('input', () => {
    if (to.value.includes(`network=${wallet.fingerprint.slice(0, 8)}`) && to.value.includes('#pay=')) take(to.value);
    suggest();
  });
  if (request) take(request);
  return {
    title: t('pay'),
    onChange: suggest,
    content: [
      scanner(take),
      form(
        t('review'),
        review,
        field(t(wallet.client.charter.rules.membership ? 'payTo' : 'payToAddress'), to),
        suggestions,
        more,
        field(unit.symbol ? t('amountIn', {unit: unit.symbol}) : t('amount'), amount),
        wallet.has('references') && field(t('publicReference'), reference)
      )
    ]
  };
}

/** The balance without what is on its way. @param {Wallet} wallet */
function available(wallet) {
  const {proven, outbox} = wallet.stored;
  const leaving = outbox
    .filter(isOpen)
    .map(entry => deed(wallet, {...transactionOf(entry).body, sender: wallet.account}).units ?? 0);
  return Math.max(
    0,
    leaving.reduce((rest, units) => rest + units, proven?.units ?? 0)
  );
}

/**
 * The warning if this account has made the same payment, or is making it.
 * @type {(wallet: Wallet, transfer: Fields<'Transfer'>, isRequested: boolean) => string | undefined}
 */
function repetition(wallet, {payments: [{to, amount}], reference}, isRequested) {
  /** @param {Fields<'Body'>} body */
  const isSame = ({sender, transfer}) =>
    wallet.isOwn(sender) &&
    transfer?.reference === reference &&
    transfer.payments.some(each => hex(each.to) === hex(to) && each.amount === amount);
  const made = wallet.history.find(line => isSame(decode('Body', fromBase64(line.body))));
  if (made && (isRequested || reference || Date.now() - made.timeMillis < REPETITION_MILLIS)) {
    return t('paidOn', {time: when(made.timeMillis)});
  }
  const isOnItsWay = wallet.stored.outbox.some(
    entry => isOpen(entry) && isSame({...transactionOf(entry).body, sender: fromHex(entry.sender)})
  );
  return isOnItsWay ? t('paidOnItsWay') : undefined;
}

/** @type {(wallet: Wallet, payload: {transfer: Fields<'Transfer'>}, isRequested: boolean) => Screen} */
function confirmScreen(wallet, payload, isRequested) {
  const {
    payments: [{to, amount}],
    reference
  } = payload.transfer;
  const address = wallet.client.addressText(to);
  const {feePerKibMin, membership} = wallet.client.charter.rules;
  const member = wallet.memberAt(address);
  const doubt = !member
    ? membership && 'toStranger'
    : member.role === ROLES.none
      ? 'toFormer'
      : member.isMachine && 'toMachine';
  const warning = h('p', {class: 'bad', role: 'alert'});
  const pay = confirmation('', () => sendOrPassOn(wallet, payload));
  // Another tab may pay the same while this screen is open.
  const onChange = () => {
    const text = repetition(wallet, payload.transfer, isRequested) ?? '';
    if (pay.hasAttribute('aria-disabled') || (pay.textContent && warning.textContent === text)) return;
    fill(warning, text);
    fill(pay, t(text ? 'payAgain' : 'payAmount', {amount: wallet.amount(amount)}));
  };
  return {
    title: t('confirm'),
    onChange,
    content: [
      p(wallet.amount(amount), 'amount'),
      facts([
        [t('from'), wallet.stored.account && wallet.label(addressOf(wallet.account))],
        [t('to'), member && wallet.label(to)],
        [t('address'), !member?.isMachine && !wallet.isKnownByName(address) && address],
        [t('reference'), reference],
        [t('fee'), feePerKibMin > 0 && wallet.amount(feePerKibMin)]
      ]),
      doubt && p(t(doubt), 'bad'),
      warning,
      p(t('irreversible'), 'quiet'),
      pay
    ]
  };
}

/**
 * Sends a payload, or shows the request for the other signers if the account needs them.
 * @type {(wallet: Wallet, payload: Partial<Fields<'Body'>>) => Promise<void>}
 */
export async function sendOrPassOn(wallet, payload) {
  const {client, account, stored} = wallet;
  const body = stored.proven?.hasSigners && (await client.draft(payload, account).catch(() => undefined));
  if (body && body.signers && body.signers.needed > 1) return signAndPassOn(wallet, {body});
  await wallet.send(payload);
  return goHome();
}

/**
 * Signs, and sends the transaction if that completes it.
 * @type {(wallet: Wallet, transaction: Signable) => Promise<void>}
 */
export async function signAndPassOn(wallet, transaction) {
  const isComplete = transaction.approvals && missingSignatures(transaction) <= 0;
  const next = isComplete ? transaction : await signedAsync(transaction, wallet.key);
  if (missingSignatures(next) > 0) return open(passOnScreen(next));
  await wallet.outbox.addSigned(next);
  wallet.refresh();
  return goHome();
}

/** @type {(transaction: Signable) => Screen} */
const passOnScreen = transaction => ({
  title: t('signaturesNeeded'),
  content: [
    p(t('passOn', {count: missingSignatures(transaction)})),
    shared(requestText(transaction), t('requestToSign')),
    button(t('done'), goHome)
  ]
});
