// Shared computing that pays for results on which two workers agree: deploy/examples/run computing
//
// A customer orders the tiles of a picture. Each worker first posts a salted hash of its result, so that it cannot be
// copied, and reveals it once the customer has closed the job. The first two equal results of a tile are paid.
//
// It does not resist two workers who collude or guess alike, make the customer pay, or run code from a post. A third
// worker with the right result gets nothing.
import {createHash, createHmac} from 'node:crypto';
import {Replica, connectMembers, isBetween, isProgram} from './replica.js';

/** @import {Member} from './replica.js' */
/**
 * @typedef {object} Tile
 * @property {Map<string, string>} hashes by worker
 * @property {Map<string, string>} results by worker
 * @property {{result: string, workers: string[]}} [agreed] never changes, so a restarted customer pays the same two
 */

/** Each job has a topic of its own. */
const TOPIC = 'picture-1';
const [TILES, TILE_ROWS, COLUMNS] = [3, 5, 60];
const PRICE = 10;
/** How long the customer waits for a missing worker, in each of the two rounds. */
const ROUND_MILLIS = 120_000;

/**
 * It includes the worker, so a copied hash fits no result of the copier.
 * @type {(worker: string, revealed: {tile: number, salt: string, result: string}) => string}
 */
export const commitment = (worker, {tile, salt, result}) =>
  createHash('sha256').update(JSON.stringify([TOPIC, worker, tile, salt, result])).digest('hex');

/** The replicated state. */
export class Job {
  /** @type {{price: number, workers: string[]} | undefined} */
  order;
  isClosed = false;
  /** @type {Tile[]} */
  tiles = Array.from({length: TILES}, () => ({hashes: new Map(), results: new Map()}));
  #customer;

  /** @param {string} customer the only address that orders and closes */
  constructor(customer) {
    this.#customer = customer;
  }

  /** @param {import('kindling-client/topics').Post} post */
  apply({sender, data}) {
    const {type, price, workers, hash, salt, result} = data ?? {};
    if (sender === this.#customer) {
      if (type === 'order' && isBetween(price, 1, 1_000) && Array.isArray(workers)) this.order ??= {price, workers};
      if (type === 'close' && this.order) this.isClosed = true;
    }
    // Only named workers count: with a second account, a worker could agree with itself.
    if (!this.order?.workers.includes(sender) || !isBetween(data?.tile, 0, TILES - 1)) return;
    const tile = this.tiles[data.tile];
    if (type === 'commit' && !this.isClosed && !tile.hashes.has(sender)) tile.hashes.set(sender, hash);
    if (type !== 'reveal' || !this.isClosed || typeof salt !== 'string' || typeof result !== 'string') return;
    if (tile.hashes.get(sender) !== commitment(sender, data) || !/^[ -~\n]*$/.test(result)) return;
    tile.results.set(sender, result);
    const equal = [...tile.results.keys()].filter(worker => tile.results.get(worker) === result);
    if (equal.length === 2) tile.agreed ??= {result, workers: equal};
  }
}

/**
 * Orders, and pays. It may be killed anywhere and run again: its posts and its payments have ids.
 * @param {Member} customer
 * @param {{name: string, address: string}[]} workers
 */
async function order({name, address, client}, workers) {
  const job = new Job(address);
  const replica = new Replica(client, TOPIC, job);
  await replica.catchUp();
  if (!job.order) {
    console.log(`${name} orders ${TILES} tiles, for ${PRICE} cents a result`);
    await replica.topic.post({type: 'order', price: PRICE, workers: workers.map(each => each.address)}, {id: 'order'});
  }
  if (!job.isClosed) {
    await replica.until(() => job.tiles.every(tile => tile.hashes.size === workers.length), ROUND_MILLIS);
    await replica.topic.post({type: 'close'}, {id: 'close'});
  }
  await replica.until(() => job.isClosed);
  await replica.until(() => job.tiles.every(tile => tile.results.size === tile.hashes.size), ROUND_MILLIS);

  const payments = job.tiles.flatMap(({agreed}, tile) =>
    workers.map(async worker => {
      if (!job.order || !agreed?.workers.includes(worker.address)) return `tile ${tile}: nothing for ${worker.name}`;
      const {price} = job.order;
      const paid = await client.payOnce(`${TOPIC}-${tile}-${worker.address}`, worker.address, price, `Tile ${tile}`);
      return `tile ${tile}: ${name} ${paid.isRepetition ? 'has already paid' : 'pays'} ${worker.name} ${price} cents`;
    })
  );
  console.log((await Promise.all(payments)).join('\n'));
  return job.tiles.map(({agreed}) => agreed?.result ?? '(no two results agree)').join('\n');
}

/** @type {(worker: Member, customer: string, compute: (tile: number) => string) => Promise<void>} */
async function work({name, address, key, client}, customer, compute) {
  const job = new Job(customer);
  const replica = new Replica(client, TOPIC, job);
  await replica.catchUp();
  await replica.until(() => job.order);
  if (!job.order?.workers.includes(address) || job.tiles.every(tile => tile.results.has(address))) return;
  // A salt that follows from the key is secret, and survives a restart.
  const results = job.tiles.map((_, tile) => ({
    tile,
    salt: createHmac('sha256', key.seed()).update(`salt ${client.fingerprint} ${TOPIC} ${tile}`).digest('hex'),
    result: compute(tile)
  }));
  /** They share one transaction. @type {(type: string, posts: {tile: number}[]) => Promise<unknown>} */
  const postAll = (type, posts) =>
    Promise.all(posts.map(post => replica.topic.post({type, ...post}, {id: `${type}-${post.tile}`})));

  await postAll('commit', results.map(each => ({tile: each.tile, hash: commitment(address, each)})));
  console.log(`${name} posts ${TILES} hashes`);
  await replica.until(() => job.isClosed);
  await postAll('reveal', results);
  console.log(`${name} reveals the results`);
}

/** Rows of the Mandelbrot set. @param {number} tile */
function render(tile, stepsMax = 200) {
  /** @type {(column: number, row: number) => string} */
  function shade(column, row) {
    const [re, im] = [(2.7 * column) / COLUMNS - 2.1, (2.2 * (row + 0.5)) / (TILES * TILE_ROWS) - 1.1];
    for (let step = 0, x = 0, y = 0; step < stepsMax; step++) {
      [x, y] = [x * x - y * y + re, 2 * x * y + im];
      if (x * x + y * y > 4) return '   ..::--=='[step] ?? '+';
    }
    return '#';
  }
  const rows = Array.from({length: TILE_ROWS}, (_, row) => tile * TILE_ROWS + row);
  return rows.map(row => Array.from({length: COLUMNS}, (_, column) => shade(column, row)).join('')).join('\n');
}

if (isProgram(import.meta.url)) {
  const [anna, ben, cleo, dora] = await connectMembers();
  console.log(`${dora.name} cheats, and computes only 5 of 200 steps`);
  const [picture] = await Promise.all([
    order(anna, [ben, cleo, dora]),
    work(ben, anna.address, render),
    work(cleo, anna.address, render),
    work(dora, anna.address, tile => render(tile, 5))
  ]);
  console.log(`\n${picture}`);
}
