// A request for a payment, as a QR code and a link, and the payments that arrive while it is shown.
import {random} from '../kindling/bytes.js';
import {checkedReference, decode, fromBase64, hex} from '../kindling/index.js';
import {deed} from './deeds.js';
import {facts, field, fill, form, h, p} from './dom.js';
import {t} from './language.js';
import {page, shared} from './sharing.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */

const CLOCK_ERROR_MILLIS = 300_000;

/** @type {(wallet: Wallet) => import('./dom.js').Screen} */
export function receiveScreen(wallet) {
  const amount = h('input', {inputmode: 'decimal', autocomplete: 'off'});
  const reference = h('input', {autocomplete: 'off'});
  const request = h('div', {});
  const arrivals = h('div', {class: 'stack', role: 'status'});
  let asked = {units: 0, text: '', timeMillis: 0, earlier: new Set()};
  let shown = '[]';
  /** @param {ReturnType<typeof deed>} payment */
  const card = ({title, units = 0, note}) => {
    const isAsked = (!asked.units || units === asked.units) && (!asked.text || note === asked.text);
    const heading = h('strong', {class: isAsked ? 'good' : 'bad'}, t(isAsked ? 'received' : 'receivedOther'));
    return h('div', {class: 'card'}, heading, p(wallet.amount(units), 'amount'), p(title), note && p(note));
  };
  const onChange = () => {
    // A payment of yesterday that is only loaded now must not pass for the one that is awaited.
    const payments = wallet.history
      .filter(line => !asked.earlier.has(line.id) && line.timeMillis > asked.timeMillis)
      .map(line => deed(wallet, decode('Body', fromBase64(line.body))))
      .filter(({units = 0}) => units > 0);
    if (JSON.stringify(payments) === shown) return;
    shown = JSON.stringify(payments);
    fill(arrivals, ...payments.map(card));
    scrollTo(0, 0);
  };
  /** Whatever follows the latest final block is new, also if this clock is ahead. @param {typeof asked} shownNow */
  const followLedgerTime = async shownNow => {
    const proven = await wallet.client.prove([]).catch(() => undefined);
    shownNow.timeMillis = Math.min(shownNow.timeMillis, proven?.timeMillis ?? Infinity);
    onChange();
  };
  const draw = () => {
    const units = amount.value.trim() ? wallet.parseAmount(amount.value) : 0;
    const text = checkedReference(reference.value);
    const fields = new URLSearchParams({
      pay: wallet.address,
      network: wallet.fingerprint.slice(0, 8),
      ...(units && {units: `${units}`}),
      ...(units && wallet.has('books') && {once: hex(random(8))}),
      ...(text && {for: text})
    });
    const earlier = new Set(wallet.history.map(line => line.id));
    asked = {units, text, timeMillis: Date.now() - CLOCK_ERROR_MILLIS, earlier};
    onChange();
    void followLedgerTime(asked);
    const label = units ? t('requestFor', {amount: wallet.amount(units)}) : t('requestAny');
    fill(request, shared(`${page()}#${fields}`, label));
    scrollTo(0, 0);
  };
  draw();
  const name = wallet.nameOf(wallet.address);
  return {
    title: t('receive'),
    onChange,
    content: [
      arrivals,
      request,
      form(
        t('askAmount'),
        draw,
        field(t('amount'), amount),
        wallet.has('references') && field(t('reference'), reference)
      ),
      name ? p(t('payByName', {name}), 'quiet') : facts([[t('yourAddress'), wallet.address]])
    ]
  };
}
