// Paying by name, address or request, with a confirmation.
import {tagged, utf8} from '../kindling/bytes.js';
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
  movements,
  payees,
  payloads,
  recipient,
  requestText,
  searchMembers,
  signedAsync,
  transactionOf
} from '../kindling/index.js';
import {purposeRows} from './deeds.js';
import {VERBATIM, button, confirmation, facts, field, fill, form, h, open, p} from './dom.js';
import {actingFor, reviewScreen} from './fields.js';
import {t, typedAmount, when} from './language.js';
import {goHome} from './navigation.js';
import {demand} from './refusals.js';
import {scanner, shared} from './sharing.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */
/** @import {Fields} from '../kindling/schema.js' */
/** @import {Signable} from '../kindling/messages.js' */
/** @typedef {{to: Uint8Array, amount: number, reference: string}} Order */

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
    code = fields.get('id') ?? '';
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
    demand(units <= wallet.available, t('haveOnly', {amount: wallet.amount(wallet.available)}));
    const text = wallet.has('references') ? checkedReference(reference.value) : '';
    const order = {to: wallet.client.parseAddress(address), amount: units, reference: text};
    open(confirmScreen(wallet, order, isRequested, code));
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
      actingFor(wallet, wallet.account),
      scanner(take),
      form(
        t('review'),
        review,
        field(t(wallet.client.charter.rules.membership ? 'payTo' : 'payToAddress'), to),
        suggestions,
        more,
        field(unit.symbol ? t('amountIn', {unit: unit.symbol}) : t('amount'), amount),
        wallet.has('references') &&
          field(t(wallet.stored.books?.privateDebts ? 'optionalReference' : 'publicReference'), reference)
      )
    ]
  };
}

/**
 * The warning if an account has made the same payment, or is making it.
 * @type {(wallet: Wallet, account: Uint8Array, order: Order, isRequested: boolean) => string | undefined}
 */
export function repetition(wallet, account, {to, amount, reference}, isRequested) {
  /** @param {Fields<'Body'>} body */
  const isSame = body =>
    movements({...body, answer: body.answer ?? body.cosign?.answer}).some(
      each =>
        hex(each.from) === hex(addressOf(account)) &&
        each.purpose.reference === reference &&
        hex(each.to) === hex(to) &&
        each.amount === amount
    );
  const made = wallet.history.find(line => isSame(decode('Body', fromBase64(line.body))));
  if (made && (isRequested || reference || Date.now() - made.timeMillis < REPETITION_MILLIS)) {
    return t('paidOn', {time: when(made.timeMillis)});
  }
  const isOnItsWay = wallet.stored.outbox.some(
    entry => isOpen(entry) && isSame({...transactionOf(entry).body, sender: fromHex(entry.sender)})
  );
  return isOnItsWay ? t('paidOnItsWay') : undefined;
}

/**
 * @param {Wallet} wallet
 * @param {Order} order
 * @param {boolean} isRequested
 * @param {string} code names a request, which the ledger then lets an account pay once; may be empty
 * @returns {Screen}
 */
function confirmScreen(wallet, order, isRequested, code) {
  const {to, amount, reference} = order;
  const payments = [{to, amount}];
  const mark = tagged('wallet-request', utf8(JSON.stringify([code, hex(to), amount, reference])));
  // A member who was warned means to pay again.
  const payload = () =>
    code && wallet.has('books') && !warning.textContent
      ? payloads.booking(payments, payloads.purpose({reference}), mark)
      : {transfer: {payments, reference}};
  const address = wallet.client.addressText(to);
  const {feePerKibMin, membership} = wallet.client.charter.rules;
  const member = wallet.memberAt(address);
  const doubt = !member
    ? membership && 'toStranger'
    : member.role === ROLES.none && !member.isTreasury
      ? 'toFormer'
      : member.isMachine && 'toMachine';
  const warning = h('p', {class: 'bad', role: 'alert'});
  const pay = confirmation('', () => sendOrPassOn(wallet, payload()));
  // Another tab may pay the same while this screen is open.
  const onChange = () => {
    const text = repetition(wallet, wallet.account, order, isRequested) ?? '';
    if (pay.hasAttribute('aria-disabled') || (pay.textContent && warning.textContent === text)) return;
    fill(warning, text);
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
        [t('fee'), feePerKibMin > 0 && wallet.amount(feePerKibMin)]
      ]),
      doubt && p(t(doubt), 'bad'),
      warning,
      amount > (wallet.stored.proven?.units ?? 0) && p(t('usesCredit')),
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
  const mistake = movements(body).find(({from, to}) => hex(to) === own && hex(from) !== own);
  if (!mistake || body.inherit || !wallet.has('books')) return false;
  const corrected = wallet.history.map(line => hex(decode('Body', fromBase64(line.body)).booking?.corrects ?? []));
  if (corrected.includes(id)) return p(t('paidBack'), 'good');
  return button(t('payBack'), () => {
    demand(mistake.amount <= wallet.available, t('haveOnly', {amount: wallet.amount(wallet.available)}));
    open(
      reviewScreen(wallet, {
        account,
        units: mistake.amount,
        rows: [[t('to'), wallet.label(mistake.from)], ...purposeRows(mistake.purpose).slice(1)],
        label: t('payBack'),
        action: () => sendOrPassOn(wallet, payloads.payingBack(id, mistake))
      })
    );
  });
}

/**
 * Sends a payload. If the account needs several signers, it sends a vote or shows the text for the others.
 * @param {Wallet} wallet
 * @param {Partial<Fields<'Body'>>} payload
 * @param {Uint8Array} [account]
 * @param {boolean} [needsText] whether the ledger takes no vote for it
 */
export async function sendOrPassOn(wallet, payload, account = wallet.account, needsText = false) {
  const {client, stored} = wallet;
  const mayBeShared = stored.proven?.hasSigners || !wallet.isOwn(account);
  const body = mayBeShared && (await client.draft(payload, account).catch(() => undefined));
  const parts = stored.books?.privateDebts ? payloads.oneForEach(payload) : [payload];
  if (body && body.signers && body.signers.needed > 1) {
    const canVote = !needsText && wallet.has('books') && wallet.members.some(member => member.key === hex(account));
    const votes = parts.flatMap(part => payloads.cosign(account, part) ?? []);
    if (!canVote || votes.length < parts.length) return signAndPassOn(wallet, {body});
    for (const vote of votes) await wallet.send(vote, wallet.key.publicKey);
  } else {
    for (const part of parts) await wallet.send(part, account);
  }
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
