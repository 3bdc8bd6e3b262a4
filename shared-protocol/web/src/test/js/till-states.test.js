// Visits each state that a till can reach with one tab of a ledger that loses nothing, whichever peer answers.
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {encode, entries, pledges} from 'kindling-client';
import {ChequeBook} from 'kindling-client/tabs';
import {Till} from 'kindling-client/till';
import {refusal} from '../support/network.js';
import {ANNA, BAR, Club, memoryStore} from '../support/pledges.js';

const SLOW_MILLIS = 180_000;

test('lagging peers, refusals, a slow clock and an upgrade cause no false loss', async context => {
  const club = new Club(context);
  const store = memoryStore();
  const till = () => new Till(club.client(BAR), store);
  await till().sync();
  club.produce();
  const id = club.openTab();
  const book = new ChequeBook(club.client(ANNA), ANNA, memoryStore());
  await till().learn((await book.refresh())[0].proof);
  await till().accept(await book.pay(id, 10));
  club.setTab(id, 10, true);

  const client = club.client(BAR);
  const entry = client.addressText(entries.tab(pledges.pledgeAddress(id)));
  const sync = async ({lag, fault}) => {
    club.routes['/v1/proof'] = url => {
      const asked = url.searchParams.get('accounts').split(',');
      if (fault === 'refusal' && asked.includes(entry)) return refusal('private-debts', 403);
      const addresses = asked.map(text => client.parseAddress(text));
      return new Response(encode('Proof', club.ledger.proof(addresses, [], club.ledger.height - lag)));
    };
    const slowMillis = fault === 'clock' ? SLOW_MILLIS : 0;
    club.pass(-slowMillis);
    await till().sync().catch(error => assert.ok(slowMillis && error.values?.ahead, error));
    club.pass(slowMillis);
  };
  const steps = [0, 1, 2].flatMap(lag => [undefined, 'refusal', 'clock'].map(fault => ({lag, fault})));
  const keyOf = records =>
    JSON.stringify(records, (name, value) => (/^(since|claimed|doubted)/.test(name) ? 0 : value));
  const first = await store.read();
  const ofLastRelease = first.map(record => ({...record, network: undefined}));
  const states = new Map([first, ofLastRelease].map(records => [keyOf(records), records]));

  for (const records of states.values()) {
    for (const step of steps) {
      await store.update(() => records);
      await sync(step);
      const [tab] = await till().tabs();
      const where = JSON.stringify({records, step, tab});
      assert.ok(!tab.isClosed || tab.isInDoubt || !tab.unsettled, where);
      assert.ok(!records[1].paid || (tab.paid && tab.isClosed), where);
      if (!step.lag && !step.fault) assert.deepEqual([tab.paid, tab.isInDoubt], [10, false], where);
      states.set(keyOf(await store.read()), await store.read());
    }
  }
  assert.ok([...states.values()].some(([listed]) => listed.isStopped));
});
