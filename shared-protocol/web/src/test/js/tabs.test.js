import assert from 'node:assert/strict';
import {test} from 'node:test';
import {Client, KindlingError, Outbox, addressOf, encode, entries, fromHex, hex, pledges} from 'kindling-client';
import {ChequeBook, chequeText, findTab, listTabs, openTab, parseCheque, tabState} from 'kindling-client/tabs';
import {Till} from 'kindling-client/till';
import {bigEndian, tagged} from '../../main/resources/org/kindling/web/kindling/bytes.js';
import {seeded, seeds, textOf} from '../support/ledger.js';
import {ANNA, BAR, BEN, Club, DAY, memoryStore} from '../support/pledges.js';

/** A payer and a till that both know a tab. */
async function atTheBar(context, options) {
  const club = new Club(context);
  const id = club.openTab();
  const store = memoryStore();
  const book = new ChequeBook(club.client(ANNA), ANNA, memoryStore());
  const till = new Till(club.client(BAR), store, options);
  await book.refresh();
  await till.sync();
  return {club, id, book, till, store};
}

/** A cheque that no cheque book would write. */
function written(tab, total, amount, signer = ANNA) {
  const digest = tagged('pledge', [2], fromHex(tab), bigEndian(total, 8), bigEndian(amount, 8));
  return chequeText({tab, total, amount, signature: signer.sign(digest)});
}

test('a till without a connection accepts cheques, and settles them all with one free claim', async context => {
  const {club, id, book, till} = await atTheBar(context);
  club.isOffline = true;
  for (const price of [250, 100, 30]) assert.equal((await till.accept(await book.pay(id, price), price)).amount, price);
  club.isOffline = false;

  await till.sync();
  assert.deepEqual(club.claims(), []);
  club.produce({millis: DAY});
  await till.sync();
  await till.sync();
  assert.deepEqual(club.claims(), [{paid: 0, total: 380, closes: false, isFree: true}]);

  club.setTab(id, 380);
  const [[{unsettled, left}], [payers]] = [await till.sync(), await book.refresh()];
  assert.deepEqual([unsettled, left, payers.left, club.claims()], [0, 620, 620, []]);
});

test('replayed, altered, overdrawn and foreign cheques are refused, and change nothing', async context => {
  const {id, book, till} = await atTheBar(context);
  const [first, second] = [await book.pay(id, 100), await book.pay(id, 50)];
  assert.equal((await till.accept(second)).unseen, 100);
  const before = await till.tabs();

  for (const [text, refusal] of [
    [second, {code: 'cheque-used', latest: second}],
    [first, {code: 'stale-cheque', latest: second}],
    [written(id, 200, 100), {code: 'stale-cheque'}],
    [chequeText({...parseCheque(second), total: 200}), {code: 'forged-cheque'}],
    [written(id, 200, 50, BEN), {code: 'forged-cheque'}],
    [written(id, 1_001, 50), {code: 'tab-overdrawn'}],
    [written(id, 151, 1), {code: 'wrong-price', values: {amount: 1, price: 50}}],
    [written('ab'.repeat(32), 50, 50), {code: 'unknown-tab'}],
    [written(id, 50, 51), {code: 'bad-cheque'}],
    [second.slice(0, -1), {code: 'bad-cheque'}]
  ]) {
    await assert.rejects(till.accept(text, 50), refusal);
  }
  assert.deepEqual(await till.tabs(), before);
  await assert.rejects(book.pay(id, 851), {code: 'tab-overdrawn', values: {left: 850}});
});

test('two tills on one store accept a cheque once, and two payments at once get different totals', async context => {
  const {club, id, book, till, store} = await atTheBar(context);
  const cheques = await Promise.all([book.pay(id, 10), book.pay(id, 10)]);
  assert.deepEqual(cheques.map(text => parseCheque(text).total).sort(), [10, 20]);

  const both = await Promise.allSettled([till, new Till(club.client(BAR), store)].map(one => one.accept(cheques[0])));
  assert.deepEqual(both.map(each => each.reason?.code ?? 'accepted').sort(), ['accepted', 'cheque-used']);
});

test('a till confirms nothing that it could not store', async context => {
  const {id, book, till, store} = await atTheBar(context);
  const cheque = await book.pay(id, 10);
  const {update} = store;
  store.update = async change => {
    const all = await store.read();
    if (JSON.stringify(change(all)) !== JSON.stringify(all)) throw new Error('disk full');
  };
  await assert.rejects(till.accept(cheque), /disk full/);

  store.update = update;
  assert.equal((await till.accept(cheque)).total, 10);
});

test('a restored payer continues from the cheque that the till hands back, if it is its own', async context => {
  const {club, id, book, till} = await atTheBar(context);
  await till.accept(await book.pay(id, 300));
  const restored = new ChequeBook(club.client(ANNA), ANNA, memoryStore());
  await restored.refresh();

  const {code, latest} = await till.accept(await restored.pay(id, 500)).catch(error => error);
  assert.equal(code, 'stale-cheque');
  await assert.rejects(restored.resume(written(id, 900, 1, BAR)), {code: 'forged-cheque'});
  await restored.resume(latest);
  const {total, unseen} = await till.accept(await restored.pay(id, 500));
  assert.deepEqual([total, unseen], [800, 0]);
});

test('a restored till refuses what is settled, and gets the rest with the next cheque', async context => {
  const {club, id, book} = await atTheBar(context);
  const settled = await book.pay(id, 100);
  club.setTab(id, 100);
  await book.pay(id, 40);
  const restored = new Till(club.client(BAR), memoryStore());
  await restored.sync();

  await assert.rejects(restored.accept(settled), {code: 'stale-cheque', latest: undefined});
  const {unseen, tab} = await restored.accept(await book.pay(id, 5));
  assert.deepEqual([unseen, tab.unsettled], [40, 45]);
});

test('a cheque that is taken back costs nothing, and does no harm if the till has seen it', async context => {
  const {id, book, till} = await atTheBar(context);
  const unseen = await book.pay(id, 70);
  assert.deepEqual([await book.takeBack(unseen), await book.takeBack(unseen)], [true, false]);
  const seen = await book.pay(id, 20);
  assert.equal((await till.accept(seen)).total, 20);

  await book.takeBack(seen);
  await assert.rejects(till.accept(await book.pay(id, 30)), {code: 'stale-cheque', latest: seen});
});

test('a till learns a tab from its payer without a connection, but no false or closed one', async context => {
  const {club, book, till} = await atTheBar(context);
  const ids = [{}, {payee: addressOf(BEN.publicKey)}, {noticeMillis: DAY}].map(changes => club.openTab(changes));
  const tabs = await book.refresh();
  const [proof, ofBen, hasty] = ids.map(id => tabs.find(tab => tab.id === id).proof);
  club.isOffline = true;

  await assert.rejects(till.learn(ofBen), {code: 'other-payee'});
  await assert.rejects(till.learn(hasty), {code: 'short-notice'});
  const trust = {electorate: 'ab'.repeat(32), weights: {[hex(BEN.publicKey)]: 1}, slot: 0};
  const stranger = new Client({...club.client().save(), trust}, {key: BAR});
  await assert.rejects(new Till(stranger, memoryStore()).learn(proof), {code: 'untrusted'});
  await till.learn(proof);
  await till.accept(await book.pay(ids[0], 10));
  assert.equal((await till.learn(proof)).total, 10);

  club.isOffline = false;
  club.produce();
  await till.sync();
  assert.equal((await till.learn(proof)).total, 10);
  club.setTab(ids[0], 10, true);
  assert.equal((await till.sync()).length, 2);
  await assert.rejects(till.learn(proof), {code: 'tab-closed'});
  await assert.rejects(till.accept(await book.pay(ids[0], 10)), {code: 'tab-closed'});
});

test('a proof counts if it is later than the last list of the till, whatever its client has seen', async context => {
  const {club, book, store} = await atTheBar(context);
  const id = club.openTab();
  const {proof} = (await book.refresh()).find(tab => tab.id === id);
  club.setTab(id, 1_000, true);
  const [client, restored] = [club.client(BAR), new Till(club.client(BAR), memoryStore())];
  await client.prove([]);
  await restored.sync();

  assert.equal((await new Till(client, store).learn(proof)).id, id);
  await assert.rejects(restored.learn(proof), {code: 'stale'});
});

test('a damaged cheque or proof of a tab is refused, or means the same', async context => {
  const {club, id, book} = await atTheBar(context);
  const [[{proof}], cheque] = [await book.tabs(), await book.pay(id, 10)];
  const client = club.client(BAR);
  for (const seed of seeds(60)) {
    const random = seeded(seed);
    const damaged = text => {
      const characters = [...text];
      const inserted = Array.from({length: random(3)}, () => 'Az9_-= é'[random(8)]);
      characters.splice(random(text.length), random(3), ...inserted);
      return characters.join('');
    };
    const till = new Till(client, memoryStore());
    const refused = error => assert.ok(error instanceof KindlingError, `seed ${seed}: ${error.stack}`);
    await till.learn(damaged(proof)).then(tab => assert.equal(tab.id, id, `seed ${seed}`), refused);
    await till.learn(proof);
    await till.accept(damaged(cheque)).then(({tab}) => assert.equal(tab.cheque, cheque, `seed ${seed}`), refused);
  }
});

test('a cheque is read as it is written, whatever its amounts and its line breaks', () => {
  for (const random of seeds(200).map(seeded)) {
    const total = 1 + random(2 ** 25) * random(2 ** 25);
    const bytes = length => Uint8Array.from({length}, () => random(256));
    const cheque = {tab: hex(bytes(32)), total, amount: 1 + random(Math.min(total, 2 ** 32)), signature: bytes(64)};
    assert.deepEqual(parseCheque(chequeText(cheque).replace(RegExp(`.{${1 + random(80)}}`, 'g'), '$&\r\n ')), cheque);
  }
});

test('a peer can neither invent a tab nor pass off that of others', async context => {
  const {club, id} = await atTheBar(context);
  club.openTab({payer: BEN.publicKey});
  club.tabs.push({...club.tabs[0], amount: 9_000});
  club.routes[`/v1/tabs/${id}`] = () => ({termsHex: hex(encode('Tab', club.tabs[1]))});

  const listed = await listTabs(club.client(ANNA), textOf(ANNA), {alive: false});
  assert.deepEqual(listed.map(tab => [tab.id, tabState(tab)]), [[id, 'open']]);
  await assert.rejects(findTab(club.client(ANNA), id), {code: 'forged'});
});

test('a tab that is used up is closed for free at once', async context => {
  const {club, id, book, till} = await atTheBar(context);
  await till.accept(await book.pay(id, 1_000));
  await till.sync();
  assert.deepEqual(club.claims(), [{paid: 0, total: 1_000, closes: true, isFree: true}]);
});

test('the last days settle at once, and a week after the end closes, also if the peer hides the tab', async context => {
  const {club, id, book, till} = await atTheBar(context);
  club.tabs = [];
  club.produce({millis: 27 * DAY});
  await till.accept(await book.pay(id, 10));
  const late = await book.pay(id, 10);
  await till.sync();
  assert.deepEqual(club.claims(), [{paid: 0, total: 10, closes: false, isFree: true}]);

  club.pass(3 * DAY);
  club.setTab(id, 10);
  await assert.rejects(till.accept(late), {code: 'tab-over'});
  await assert.rejects(book.pay(id, 10), {code: 'tab-over'});
  await till.sync();
  assert.deepEqual(club.claims(), []);

  club.produce({millis: 8 * DAY});
  await till.sync();
  await till.sync();
  assert.deepEqual(club.claims(), [{paid: 10, total: 0, closes: true, isFree: false}]);
});

test('after the end a restored till closes nothing, and takes the latest cheque of the payer', async context => {
  const {club, id, book, till} = await atTheBar(context);
  const first = await book.pay(id, 2);
  await till.accept(first);
  const lost = await book.pay(id, 30);
  club.setTab(id, 2);
  club.produce({millis: 31 * DAY});
  await till.sync();
  assert.deepEqual(club.claims(), []);

  await assert.rejects(till.resume(written(id, 900, 1, BAR)), {code: 'forged-cheque'});
  await assert.rejects(till.resume(written(id, 1_001, 1)), {code: 'tab-overdrawn'});
  assert.deepEqual([(await till.resume(lost)).total, (await till.resume(first)).total], [32, 32]);
  await till.sync();
  assert.deepEqual(club.claims(), [{paid: 2, total: 32, closes: false, isFree: true}]);
});

test('neither a clock that is ahead nor a till that has never had a cheque closes a tab', async context => {
  const {club, id, book, till} = await atTheBar(context);
  await till.accept(await book.pay(id, 2));
  club.setTab(id, 2);
  const ahead = Date.now() + 60 * DAY;
  const clock = context.mock.method(Date, 'now', () => ahead);
  await till.sync().catch(() => undefined);
  clock.mock.restore();
  assert.equal((await till.tabs())[0].isClosing, undefined);

  club.produce({millis: 60 * DAY});
  await new Till(club.client(BAR), memoryStore()).sync();
  assert.deepEqual(club.claims(), []);
});

test('a till that comes back long after a tab was closed still shows what it has lost', async context => {
  const {club, id, book, till} = await atTheBar(context);
  await till.accept(await book.pay(id, 10));
  club.setTab(id, 0, true);
  club.produce({millis: 90 * DAY});
  await till.sync();
  assert.deepEqual((await till.sync()).map(tab => [tab.isClosed, tab.unsettled]), [[true, 10]]);
});

for (const isPrivate of [false, true]) {
  for (const isClosed of [false, true]) {
    test(`a till sees that a tab is lost, and returns; closed: ${isClosed}, private: ${isPrivate}`, async context => {
      const {club, id, book, till} = await atTheBar(context);
      const synced = async () => (await till.sync()).map(tab => [tab.isClosed, tab.unsettled]);
      await till.accept(await book.pay(id, 10));
      club.setTab(id, 10, isClosed);
      assert.deepEqual(await synced(), [[isClosed, 0]]);

      const [terms, entry] = [club.tabs.pop(), entries.tab(pledges.pledgeAddress(id))];
      const text = club.client(BAR).addressText(entry);
      club.ledger.entries.delete(hex(entry));
      club.routes['/v1/proof'] = url =>
        isPrivate &&
        url.search.includes(text) &&
        url.searchParams.get('tabs') !== hex(encode('Tab', terms)) &&
        Response.json({reason: 'private-debts'}, {status: 403});
      club.produce();
      assert.deepEqual(await synced(), [[true, 10]]);
      await assert.rejects(till.accept(await book.pay(id, 1)), {code: 'tab-closed'});

      delete club.routes['/v1/proof'];
      club.tabs.push(terms);
      club.setTab(id, 10, true);
      assert.deepEqual(await synced(), [[true, 0]]);
    });
  }
}

test('a closed tab counts as lost only in a fork of its network, and is else in doubt', async context => {
  const {club, id, book, till, store} = await atTheBar(context);
  await till.accept(await book.pay(id, 10));
  club.setTab(id, 10, true);
  await till.sync();
  await store.update(all => all.map(each => (each.id ? {...each, network: 'origin'} : each)));
  club.tabs.pop();
  club.ledger.entries.delete(hex(entries.tab(pledges.pledgeAddress(id))));
  club.produce();

  for (const [forkOf, lost] of [
    [undefined, 0],
    [{network: 'other', partsMissing: 0}, 0],
    [{network: 'origin', partsMissing: 0}, 10]
  ]) {
    club.routes['/v1/network'] = () => ({forkOf});
    const [{unsettled, isInDoubt}] = await till.sync();
    assert.deepEqual([unsettled, isInDoubt], [lost, !lost]);
  }
});

test('an older state counts only if it is that of another network', async context => {
  const {club, id, till, store} = await atTheBar(context);
  const change = fields => store.update(all => all.map(each => (each.id ? {...each, ...fields} : each)));
  club.setTab(id, 0, true);

  await change({provenMillis: Date.now() + 1_000});
  assert.equal((await till.sync())[0].isClosed, false);
  for (const network of ['origin', undefined]) {
    await change({network, isClosed: false, provenMillis: Date.now() + DAY});
    assert.equal((await till.sync())[0].isClosed, true);
  }
});

test('a tab that release 0.4 has closed is watched, too', async context => {
  const {club, id, book, till, store} = await atTheBar(context);
  await till.accept(await book.pay(id, 10));
  club.setTab(id, 10, true);
  await till.sync();
  await store.update(all => all.map(each => ({...each, network: undefined})));
  await till.sync();

  club.ledger.entries.delete(hex(entries.tab(pledges.pledgeAddress(id))));
  club.produce();
  assert.equal((await till.sync())[0].unsettled, 10);
});

test('a tab whose proof is refused keeps what is paid, and is in doubt until one comes', async context => {
  const {club, id, book, till} = await atTheBar(context);
  await till.accept(await book.pay(id, 10));
  club.setTab(id, 7);
  await till.sync();
  club.tabs.pop();
  const entry = club.client(BAR).addressText(entries.tab(pledges.pledgeAddress(id)));
  club.routes['/v1/proof'] = url =>
    url.search.includes(entry) && Response.json({reason: 'private-debts'}, {status: 403});

  await till.sync();
  const [{paid, isClosed, isInDoubt}] = await till.sync();
  assert.deepEqual([paid, isClosed, isInDoubt], [7, true, true]);

  delete club.routes['/v1/proof'];
  assert.equal((await till.sync())[0].isInDoubt, false);
  assert.equal((await till.accept(await book.pay(id, 1))).total, 11);
});

test('a replaced till remembers a lost settlement, and collects it with the cheque of the payer', async context => {
  const {club, id, book} = await atTheBar(context);
  const cheque = await book.pay(id, 300);
  club.setTab(id, 300);
  const till = new Till(club.client(BAR), memoryStore());
  await till.sync();
  await till.close(id);
  club.setTab(id, 0);

  const [{unsettled, collectable}] = await till.sync({all: true});
  assert.deepEqual([unsettled, collectable, club.claims()], [300, 0, []]);
  await assert.rejects(till.accept(cheque), {code: 'cheque-used'});
  await till.resume(cheque);
  await till.sync({all: true});
  assert.deepEqual(club.claims().map(claim => claim.total), [300]);
});

test('a peer that lags does not open a tab that release 0.4 has seen closed', async context => {
  const {till, store} = await atTheBar(context);
  await store.update(([listed, tab]) => [
    {...listed, slot: listed.slot + 1},
    {...tab, network: undefined, isClosed: true, paid: 100}
  ]);

  await till.sync();
  assert.deepEqual((await till.sync()).map(tab => [tab.isClosed, tab.paid]), [[true, 100]]);
});

test('a missing tab that was open in another network is in doubt', async context => {
  const {club, id, till, store} = await atTheBar(context);
  club.ledger.entries.delete(hex(entries.tab(pledges.pledgeAddress(id))));
  club.produce();
  await store.update(([listed, tab]) => [listed, {...tab, network: 'fork', paid: 100}]);

  await till.sync();
  assert.deepEqual((await till.sync()).map(tab => [tab.isClosed, tab.isInDoubt, tab.unsettled]), [[true, true, 0]]);
});

test('a till that has seen the future stops until the ledger is there', async context => {
  const {club, id, book, till, store} = await atTheBar(context);
  const cheque = await book.pay(id, 10);
  await store.update(([listed, tab]) => [listed, {...tab, provenMillis: Date.now() + DAY}]);

  await assert.rejects(till.sync(), {code: 'stale'});
  await assert.rejects(till.accept(cheque), {code: 'tab-closed'});
  const next = club.openTab();
  await assert.rejects(till.learn((await book.refresh()).find(tab => tab.id === next).proof), {code: 'stale'});
  club.produce({millis: 2 * DAY});
  await till.sync();
  assert.equal((await till.accept(cheque)).total, 10);
});

test('a till also stops if only its client has seen the future', async context => {
  const {club, id, book, store} = await atTheBar(context);
  const saved = club.client(BAR).save();
  const trust = {...saved.trust, slot: saved.trust.slot + DAY};
  const till = new Till(new Client({...saved, trust}, {key: BAR, timeoutMillis: 0}), store);

  await assert.rejects(till.sync(), {code: 'stale', values: {ahead: 1}});
  await assert.rejects(till.accept(await book.pay(id, 10)), {code: 'tab-closed', values: {inDoubt: 1}});
});

test('a list of tabs fails if the proof of one is refused', async context => {
  const {club} = await atTheBar(context);
  const client = club.client(BAR);
  club.routes['/v1/proof'] = () => Response.json({reason: 'private-debts'}, {status: 403});

  await assert.rejects(listTabs(client, client.addressText(addressOf(BAR.publicKey))), {code: 'private-debts'});
});

test('a till learns no tab from a proof of the future', async context => {
  const {club, book, till} = await atTheBar(context);
  const next = club.openTab();
  const {proof} = (await book.refresh()).find(tab => tab.id === next);
  club.pass(-DAY);

  await assert.rejects(till.learn(proof), /of the future/);
});

test('cheques are taken back from the latest on, down to one that the till has', async context => {
  const {id, book, till} = await atTheBar(context);
  const [first, second] = [await book.pay(id, 3), await book.pay(id, 3)];
  assert.deepEqual([await book.takeBack(first), await book.takeBack(second)], [false, true]);
  assert.equal(await book.takeBack(first), true);
  const sold = await book.pay(id, 1);
  assert.equal((await till.accept(sold)).total, 1);
  await book.resume(sold);
  assert.equal(await book.takeBack(sold), false);
});

test('a till does not close a tab of rent, whose cheques are in a peer', async context => {
  const {club, till} = await atTheBar(context);
  const rent = {...club.tabs[0], signer: BEN.publicKey, serial: 0};
  club.tabs.push(rent);
  club.setTab(pledges.tabId(rent), 0);
  await till.sync();

  await assert.rejects(till.close(pledges.tabId(rent)), /cheques of rent/);
});

test('a till that closes accepts nothing more, and settles before it returns the rest', async context => {
  const sent = [];
  const {club, id, book, till} = await atTheBar(context, {send: payload => sent.push(payload.pledging.act.settle)});
  await till.accept(await book.pay(id, 10));
  await till.close(id);
  await assert.rejects(till.accept(await book.pay(id, 10)), {code: 'tab-closed'});

  await till.sync();
  assert.deepEqual([club.claims().length, sent], [1, []]);
  club.setTab(id, 10);
  await till.sync();
  assert.deepEqual(sent.map(({paid, closes}) => [paid, closes]), [[10, 1]]);
});

test('a notice is seen, with the pauses of the ledger', async context => {
  const {club, id, till} = await atTheBar(context);
  club.ledger.entries.set(hex(entries.pledgeDue(pledges.pledgeAddress(id))), 5_000).set(hex(entries.paused()), 70);
  club.produce();
  const [tab] = await till.sync();
  assert.deepEqual([tabState(tab), tab.noticeEndsMillis], ['notice', 5_070]);
});

for (const trouble of ['refused', 'never final']) {
  test(`a free claim that is ${trouble} is sent as a transaction of the payee, once`, async context => {
    const {club, id, book, till} = await atTheBar(context);
    await till.accept(await book.pay(id, 10));
    club.faultOfBody = body => (trouble === 'refused' && body.pledging.free ? 'free-claims-used-up' : undefined);
    await till.sync({all: true});
    if (trouble === 'never final') {
      club.pass(600_000);
      club.ledger.append();
    }

    await till.sync();
    await till.sync();
    const signed = club.claims().filter(claim => !claim.isFree);
    assert.deepEqual(signed, [{paid: 0, total: 10, closes: false, isFree: false}]);
  });
}

test('an outbox opens a tab once, although an answer is lost', async context => {
  const club = new Club(context);
  let stored = [];
  const outbox = new Outbox(club.client(ANNA), ANNA, {read: () => stored, write: next => (stored = next)});
  const terms = {payer: ANNA.publicKey, payee: addressOf(BAR.publicKey), amount: 5, untilMillis: Date.now() + DAY};
  outbox.add(openTab(terms));
  club.faultOf = url => (url.pathname === '/v1/txs/next' ? 'lost-answer' : undefined);
  await assert.rejects(outbox.flush(), {code: 'unreachable'});
  club.faultOf = () => undefined;

  for (let round = 0; round < 3; round++) await outbox.flush().then(() => club.produce());
  assert.deepEqual([stored, club.ledger.final.map(({body}) => pledges.actOf(body))], [[], ['openTab']]);
});
