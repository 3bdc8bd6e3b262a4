// The decisions about tabs and exits that Java also makes, by its cases.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';
import {Key, fromHex} from 'kindling-client';
import {Exit} from 'kindling-client/partners';
import {ChequeBook} from 'kindling-client/tabs';
import {Till} from 'kindling-client/till';
import {ANNA, BAR, Club, memoryStore} from '../support/pledges.js';

const CASES = new URL('../../../../client/src/test/resources/org/kindling/club/', import.meta.url);

/** @param {string} file */
const read = file => JSON.parse(readFileSync(new URL(file, CASES), 'utf8'));

const {amount, untilMillis, settleAfterMillis, cases} = read('cheques.json');

for (const {name, total, sinceMillis, nowMillis, due} of cases) {
  test(`a till ${due ? 'settles' : 'waits'}: ${name}`, async context => {
    const [club, store] = [new Club(context), memoryStore()];
    const start = Date.now() + 60_000;
    const id = club.openTab({amount, untilMillis: start + untilMillis});
    const book = new ChequeBook(club.client(ANNA), ANNA, memoryStore());
    const till = new Till(club.client(BAR), store, {settleAfterMillis});
    await Promise.all([book.refresh(), till.sync()]);
    await till.accept(await book.pay(id, total));
    await store.update(tabs => tabs.map(tab => ({...tab, sinceMillis: start + sinceMillis})));
    club.produce({millis: start + nowMillis - Date.now()});

    await till.sync();

    assert.equal(club.claims().length, Number(due));
  });
}

test('the choice of an exit has the signature that Java makes', async context => {
  const {seed, account, pledge, payee, signature} = read('exit-choice.json');
  const exit = new Exit(new Club(context).client(ANNA), Key.of(seed), memoryStore(), {account: fromHex(account)});

  await exit.choose(payee, {id: pledge, relation: 'parent', addressPrefix: 'kd'});

  assert.equal((await exit.choice()).signature, signature);
});
