// The rules of the programs in deploy/examples, under posts that cheat. ExamplesIT runs the programs.
import assert from 'node:assert/strict';
import {cpSync} from 'node:fs';
import {test} from 'node:test';
import {seeded, seeds} from '../support/ledger.js';

// Inside this package they find it without an installation.
const COPIES = new URL('../../../target/examples/', import.meta.url);
for (const file of ['replica.js', 'energy.js', 'computing.js']) {
  cpSync(new URL(`../../../../../deploy/examples/${file}`, import.meta.url), new URL(file, COPIES));
}
const {Street, clear} = await import(new URL('energy.js', COPIES));
const {Job, commitment} = await import(new URL('computing.js', COPIES));

const NONSENSE = [undefined, null, 7, 'text', [], {day: 1, orders: Array(96).fill(null)}, {type: 'commit', tile: 99}];

function after(state, posts) {
  for (const [sender, data, timeMillis = 0] of posts) {
    for (const nonsense of NONSENSE) state.apply({sender, data: nonsense, timeMillis});
    state.apply({sender, data, timeMillis});
  }
  return state;
}

const bid = (wh, limit, more) => ({day: 1, orders: Array(96).fill({wh, limit, ...more})});

test('no household trades more than it has ordered, or beyond its limit', () => {
  for (const next of seeds(100).map(seeded)) {
    const orders = Array.from({length: 8}, (_, household) => ({household, wh: next(201) - 100, limit: next(30)}));

    const {price, trades} = clear(orders);

    for (const {buyer, seller, wh} of trades) {
      assert.ok(orders[seller].limit <= price && price <= orders[buyer].limit);
      assert.ok((orders[buyer].wh += wh) <= 0 && (orders[seller].wh -= wh) >= 0);
    }
    assert.ok(!orders.some(a => orders.some(b => a.wh < 0 && b.wh > 0 && a.limit >= b.limit)), 'a trade is left');
  }
});

test('only the first valid bid of a household counts, for itself and in time', () => {
  const street = after(new Street(['anna', 'ben', 'cleo']), [
    ['stranger', bid(1_000, 0)],
    ['anna', bid(1e9, 10)],
    ['anna', bid(1_000, -1)],
    ['anna', bid(1_000, 10)],
    ['anna', bid(1_000, 20)],
    ['ben', bid(-500, 30, {household: 'cleo', left: 1e9})],
    ['cleo', bid(-500, 99), 3_600_000]
  ]);

  assert.deepEqual([street.owed(1, 'ben', 'anna'), street.owed(1, 'cleo', 'anna')], [960, 0]);
});

test('a result counts only from a named worker that has committed to it before the close', () => {
  const reveal = {type: 'reveal', tile: 0, salt: 'salt', result: '##'};
  const commit = worker => ({type: 'commit', tile: 0, hash: commitment(worker, reveal)});

  const job = after(new Job('anna'), [
    ['ben', {type: 'order', price: 999, workers: ['ben', 'stranger']}],
    ['anna', {type: 'order', price: 10, workers: ['ben', 'cleo', 'third', 'copier', 'late']}],
    ['ben', {type: 'close'}],
    ...['ben', 'cleo', 'third', 'stranger'].map(worker => [worker, commit(worker)]),
    ['copier', commit('ben')],
    ['anna', {type: 'close'}],
    ['late', commit('late')],
    ...['ben', 'ben', 'copier', 'late', 'stranger', 'cleo', 'third'].map(worker => [worker, reveal])
  ]);

  assert.deepEqual([job.order.price, job.tiles[0].agreed], [10, {result: '##', workers: ['ben', 'cleo']}]);
});
