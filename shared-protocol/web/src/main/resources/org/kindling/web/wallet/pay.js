// Paying by name, address or request, with a confirmation.
import {
  amountNumber,
  check,
  checkedReference,
  decode,
  fromBase64,
  fromHex,
  hex,
  isOpen,
  missingSignatures,
  parseAmount,
  recipient,
  requestText,
  signed,
  transactionOf
} from '../kindling/index.js';
import {deed} from './deeds.js';
import {VERBATIM, button, confirmation, facts, field, fill, form, h, open, p, when} from './dom.js';
import {goHome} from './navigation.js';
import {scanner, shared} from './sharing.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */
/** @typedef {import('../kindling/codec.js').Message} Message */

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
  let isRequested = false;
  /** @param {string} text */
  const take = text => {
    const fields = new URLSearchParams(text.slice(text.indexOf('#') + 1));
    check(fields.has('pay'), 'bad-request', 'This is no request for a payment.');
    check(
      wallet.fingerprint.startsWith(fields.get('network') ?? '-'),
      'other-network',
      'This request is for another network.'
    );
    isRequested = fields.has('units');
    to.value = fields.get('pay') ?? '';
    amount.value = /^\d{1,15}$/.test(fields.get('units') ?? '') ? amountNumber(unit, Number(fields.get('units'))) : '';
    reference.value = fields.get('for') ?? '';
  };
  let shown = '';
  const suggest = () => {
    const names = [
      ...new Set(wallet.stored.members.filter(member => member.address !== wallet.address).map(member => member.name))
    ]
      .filter(name => name && name !== to.value && name.toLowerCase().includes(to.value.trim().toLowerCase()))
      .sort()
      .slice(0, SUGGESTIONS_MAX);
    if (shown === names.join('\n')) return;
    shown = names.join('\n');
    fill(
      suggestions,
      ...names.map(name =>
        button(name, () => {
          to.value = name;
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
    const address = recipient(wallet.client, wallet.stored.members, to.value.trim());
    const units = parseAmount(unit, amount.value);
    check(units > 0, 'bad-amount', 'The amount must be above zero.');
    check(units <= available(wallet), 'balance-too-low', `You have only ${wallet.amount(available(wallet))}.`);
    const text = wallet.hasSecondRules ? checkedReference(reference.value) : '';
    const transfer = {payments: [{to: wallet.client.parseAddress(address), amount: units}], reference: text};
    open(confirmScreen(wallet, {transfer}, isRequested));
  };
  to.addEventListener('input', () => {
    if (to.value.includes(`network=${wallet.fingerprint.slice(0, 8)}`) && to.value.includes('#pay=')) take(to.value);
    suggest();
  });
  if (request) take(request);
  return {
    title: 'Pay',
    onChange: suggest,
    content: [
      scanner(take),
      form(
        'Review',
        review,
        field('To: a name, an address or a request', to),
        suggestions,
        field(unit.symbol ? `Amount in ${unit.symbol}` : 'Amount', amount),
        wallet.hasSecondRules && field('Reference (optional; all members can read it)', reference)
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
 * @type {(wallet: Wallet, transfer: Message, isRequested: boolean) => string | undefined}
 */
function repetition(wallet, {payments: [{to, amount}], reference}, isRequested) {
  /** @param {Message} body */
  const isSame = ({sender, transfer}) =>
    wallet.isOwn(sender) &&
    transfer?.reference === reference &&
    transfer.payments.some((/** @type {Message} */ each) => hex(each.to) === hex(to) && each.amount === amount);
  const made = wallet.history.find(line => isSame(decode('Body', fromBase64(line.body))));
  if (made && (isRequested || reference || Date.now() - made.timeMillis < REPETITION_MILLIS)) {
    return `You have paid this already, on ${when(made.timeMillis)}.`;
  }
  const isOnItsWay = wallet.stored.outbox.some(
    entry => isOpen(entry) && isSame({...transactionOf(entry).body, sender: fromHex(entry.sender)})
  );
  return isOnItsWay ? 'You have paid this already. That payment is on its way.' : undefined;
}

/** @type {(wallet: Wallet, payload: Message, isRequested: boolean) => Screen} */
function confirmScreen(wallet, payload, isRequested) {
  const {
    payments: [{to, amount}],
    reference
  } = payload.transfer;
  const address = wallet.client.addressText(to);
  const {feePerKibMin, membership} = wallet.client.charter.rules;
  const isStranger = membership && !wallet.stored.members.some(member => member.address === address);
  const warning = h('p', {class: 'bad', role: 'alert'});
  const pay = confirmation('', () => sendOrPassOn(wallet, payload));
  // Another tab may pay the same while this screen is open.
  const onChange = () => {
    const text = repetition(wallet, payload.transfer, isRequested) ?? '';
    if (pay.hasAttribute('aria-disabled') || (pay.textContent && warning.textContent === text)) return;
    fill(warning, text);
    fill(pay, `Pay ${wallet.amount(amount)}${text && ' again'}`);
  };
  return {
    title: 'Confirm',
    onChange,
    content: [
      p(wallet.amount(amount), 'amount'),
      facts([
        ['To', wallet.nameOf(address)],
        ['Address', address],
        ['Reference', reference],
        ['Fee', feePerKibMin > 0 && wallet.amount(feePerKibMin)]
      ]),
      isStranger && p('This address belongs to no member that this wallet knows.', 'bad'),
      warning,
      p('A payment cannot be taken back.', 'quiet'),
      pay
    ]
  };
}

/**
 * Sends a payload, or shows the request for the other signers if the account needs them.
 * @type {(wallet: Wallet, payload: Message) => Promise<void>}
 */
export async function sendOrPassOn(wallet, payload) {
  const {client, account, stored} = wallet;
  const body = stored.proven?.hasSigners && (await client.draft(payload, account).catch(() => undefined));
  if (body && body.signers?.needed > 1) return signAndPassOn(wallet, {body});
  await wallet.send(payload);
  return goHome();
}

/**
 * Signs, and sends the transaction if that completes it.
 * @type {(wallet: Wallet, transaction: Message) => Promise<void>}
 */
export async function signAndPassOn(wallet, transaction) {
  const isComplete = transaction.approvals && missingSignatures(transaction) <= 0;
  const next = isComplete ? transaction : signed(transaction, wallet.key);
  if (missingSignatures(next) > 0) return open(passOnScreen(next));
  await wallet.outbox.addSigned(next);
  wallet.refresh();
  return goHome();
}

/** @type {(transaction: Message) => Screen} */
const passOnScreen = transaction => ({
  title: 'More signatures needed',
  content: [
    p(
      `Nothing is sent yet: ${missingSignatures(transaction)} more must sign. Give them this for “Co-sign” in their` +
        ' wallets. It is void if the account sends something else first.'
    ),
    shared(requestText(transaction), 'Request to sign'),
    button('Done', goHome)
  ]
});
