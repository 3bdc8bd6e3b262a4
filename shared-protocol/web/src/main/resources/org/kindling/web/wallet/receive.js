// A request for a payment, as a QR code and a link.
import {checkedReference, parseAmount} from '../kindling/index.js';
import {facts, field, fill, form, h} from './dom.js';
import {page, shared} from './sharing.js';

/** @type {(wallet: import('./wallet.js').Wallet) => import('./dom.js').Screen} */
export function receiveScreen(wallet) {
  const amount = h('input', {inputmode: 'decimal', autocomplete: 'off'});
  const reference = h('input', {autocomplete: 'off'});
  const request = h('div', {});
  const draw = () => {
    const units = amount.value.trim() ? parseAmount(wallet.client.unit, amount.value) : 0;
    const text = checkedReference(reference.value);
    const fields = new URLSearchParams({
      pay: wallet.address,
      network: wallet.fingerprint.slice(0, 8),
      ...(units && {units: `${units}`}),
      ...(text && {for: text})
    });
    fill(
      request,
      shared(`${page()}#${fields}`, units ? `Request for ${wallet.amount(units)}` : 'Request for any amount')
    );
    request.scrollIntoView({block: 'nearest'});
  };
  draw();
  return {
    title: 'Receive',
    content: [
      request,
      facts([
        ['Your name', wallet.nameOf(wallet.address)],
        ['Your address', wallet.address]
      ]),
      form('Ask for this amount', draw, field('Amount', amount), wallet.hasSecondRules && field('Reference', reference))
    ]
  };
}
