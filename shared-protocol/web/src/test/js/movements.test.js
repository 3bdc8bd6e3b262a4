// Movements against those that MovementsIT has compared with a ledger, and in a watch.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';
import {addressOf, addressText, decode, fromBase64, movements, payloads, transactionId} from 'kindling-client';
import {watched} from '../../main/resources/org/kindling/web/kindling/movements.js';
import {key, textOf} from '../support/ledger.js';
import {Network, withTimers} from '../support/network.js';

const [ANNA, SHOP] = [1, 2].map(key);
const RECORDED = readFileSync(new URL('../resources/movements.jsonl', import.meta.url), 'utf8');

for (const line of RECORDED.trim().split('\n')) {
  const recorded = JSON.parse(line);

  test(`${recorded.kind} has the ${recorded.movements.length} movements of Java, and each payment once`, () => {
    const network = {addressText: address => addressText(recorded.prefix, address)};
    const {body} = decode('Transaction', fromBase64(recorded.transaction));
    const paid = recorded.movements.filter(({kind}) => kind === 'payment');

    const seen = watched(network, {body}, [paid[0]?.payee ?? '']);

    const {payments = [], reference = ''} = seen.body.transfer ?? {};
    assert.deepEqual(seen.movements, recorded.movements);
    assert.deepEqual(
      payments.map(({to, amount}) => [network.addressText(to), amount]),
      paid.map(({payee, amount}) => [payee, amount])
    );
    assert.equal(reference, paid[0]?.reference ?? '');
    assert.deepEqual(movements(seen.body), movements(body));
    assert.deepEqual(transactionId(seen.body), transactionId(body));
    assert.equal(JSON.stringify(seen.body), JSON.stringify(body));
  });
}

/** Bookings of 1 and 4 units, and a hidden payment of 2 between them. The first stream ends after that one. */
function withHiddenPayment(context) {
  const network = new Network(context);
  const {ledger} = network;
  for (const [nonce, amount] of [1, 4].entries()) {
    const booking = payloads.booking([{to: addressOf(SHOP.publicKey), amount}], payloads.purpose({}));
    ledger.append({network: ledger.charter.network, sender: ANNA.publicKey, nonce, ...booking});
  }
  const [first, last] = ledger.final.map(({id}) => ({transaction: {id}}));
  const own = [{kind: 'payment', payee: textOf(SHOP), amount: 2}];
  const hidden = {partial: true, kind: 'payment', cursor: '999.0', transaction: {id: 'hidden'}, movements: own};
  const {fetch} = globalThis;
  globalThis.fetch = async (url, options) => {
    if (!url.includes('/events/final')) return fetch(url, options);
    const events = url.includes('after=0&') ? [first, hidden] : [hidden, last];
    return new Response(events.map(event => `data: ${JSON.stringify(event)}\n\n`).join(''));
  };
  return network.client();
}

test('a watch ends with an error at a payment that private debts hide', async context => {
  const events = withHiddenPayment(context).watch({after: '0'});

  assert.equal((await withTimers(context, events.next())).value.body.transfer.payments[0].amount, 1);
  await assert.rejects(withTimers(context, events.next()), {code: 'unprovable-payment'});
});

test('onUnproven gets that payment once and in its turn, and its cursor skips nothing', async context => {
  const amounts = [];
  const book = found => amounts.push(found.movements[0].amount);
  const events = withHiddenPayment(context).watch({after: '0', onUnproven: book});

  book((await withTimers(context, events.next())).value);
  book((await withTimers(context, events.next())).value);

  assert.deepEqual(amounts, [1, 2, 4]);
  await events.return();
});
