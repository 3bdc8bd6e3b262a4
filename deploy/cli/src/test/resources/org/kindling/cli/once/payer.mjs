// One run of a JavaScript program of the checker, in its directory; Program.java and Told.java describe the files.
import fs from 'node:fs';
import {setTimeout as pause} from 'node:timers/promises';

const kindling = await import(process.argv[2]);
const {fileStore} = await import(new URL('stores.js', process.argv[2]));
const {kind, entrance, payee, orders} = JSON.parse(fs.readFileSync('program.json', 'utf8'));
const key = kindling.Key.of(fs.readFileSync('key', 'utf8'));
const TOGETHER = 3;
const FLUSHES = 30;
const STATES = {made: 'MADE', 'not-made': 'NOT_MADE', unknown: 'UNKNOWN'};

/** The last line of each order that has begun. */
const told = [];
for (const line of fs.readFileSync('told.jsonl', 'utf8').split('\n')) {
  if (/[^\\]"}$/.test(line)) told[JSON.parse(line).order] = JSON.parse(line);
}

function log(order, state, {transaction = '', signed = '', detail = ''} = {}) {
  told[order] = {order, state, transaction, signed, detail};
  fs.appendFileSync('told.jsonl', `\n${JSON.stringify(told[order])}`);
}

const isDecided = index => ['MADE', 'NOT_MADE'].includes(told[index]?.state);

async function persistently(call) {
  for (; ; await pause(300)) {
    try {
      return await call();
    } catch (error) {
      if (!(error instanceof kindling.KindlingError)) throw error;
    }
  }
}

const client = await persistently(() => kindling.Client.connect(entrance, {key, timeoutMillis: 4_000}));
const awaitPeer = () => persistently(() => client.ask(peer => peer.json('/v1/head')));

function payloadOf({act, reference, amount}) {
  const payments = [{to: client.parseAddress(payee), amount}];
  if (act === 'TRANSFER') return {transfer: {payments, reference}};
  return {booking: {payments, purpose: {kind: 0, category: 'Food', reference}}};
}

async function call(index) {
  const {act, id, amount, reference} = orders[index];
  log(index, 'CALLED');
  try {
    if (id) return log(index, 'MADE', await client.payOnce(id, payee, amount, reference));
    const sent = act === 'TRANSFER' ? client.pay(payee, amount, reference) : client.send(payloadOf(orders[index]));
    log(index, 'ACKNOWLEDGED', {transaction: await sent});
  } catch (error) {
    const signed = error.transaction?.body && kindling.base64(kindling.encode('Transaction', error.transaction));
    log(index, STATES[error.outcome] ?? 'UNSTATED', {transaction: error.id, signed, detail: `${error.code} ${error}`});
  }
}

async function resolve(last) {
  const {order, state, transaction, signed} = last;
  if (orders[order].id) return call(order);
  try {
    if (state === 'ACKNOWLEDGED') {
      if ((await client.transactions([transaction])).length) log(order, 'MADE', {transaction});
    } else if (signed) {
      const decoded = kindling.decode('Transaction', kindling.fromBase64(signed));
      log(order, STATES[await client.outcome(decoded)], {...last, detail: 'on asking'});
      if (isDecided(order)) return;
      await client.repeat(decoded);
      log(order, 'ACKNOWLEDGED', {...last, detail: 'on repeating'});
    }
  } catch (error) {
    log(order, STATES[error.outcome] ?? state, {...last, detail: `${error.code} ${error}`});
  }
}

async function payDirectly() {
  while (told.length < orders.length) {
    await awaitPeer();
    await Promise.all([...orders.keys()].slice(told.length, told.length + 1 + (told.length % TOGETHER)).map(call));
  }
  for (const last of told) if (!isDecided(last.order)) await resolve(last);
}

async function payThroughOutbox() {
  const store = fileStore(fs, 'outbox');
  const outbox = new kindling.Outbox(client, key, store);
  function onFinal({id, body}) {
    const {reference} = body.transfer ?? body.booking?.purpose ?? {};
    const index = orders.findIndex(order => order.reference === reference);
    if (index >= 0) log(index, 'MADE', {transaction: id});
  }
  async function flush() {
    await awaitPeer();
    const failure = await outbox.flush(onFinal).catch(String);
    for (const entry of store.read()) {
      const index = orders.findIndex(order => order.reference === entry.ticket);
      const state = entry.state === 'expired' || entry.isVoid ? 'NOT_MADE' : 'UNKNOWN';
      const detail = [entry.state, entry.code, failure].join(' ');
      if (index < 0 || (state === told[index].state && detail === told[index].detail)) continue;
      if (state === 'NOT_MADE' || !isDecided(index)) log(index, state, {transaction: entry.id, detail});
    }
  }
  for (const [index, order] of orders.entries()) {
    const isRefused = store.read().some(entry => entry.paymentId === order.id && entry.state === 'refused');
    if (told[index] && told[index].state !== 'CALLED' && !isRefused) continue;
    log(index, 'CALLED');
    const {id, reference: ticket} = order;
    await (id ? outbox.add(payloadOf(order), {id, ticket}) : outbox.add(payloadOf(order), undefined, ticket));
    log(index, 'UNKNOWN');
    await flush();
  }
  await flush();
  for (let count = 0; count < FLUSHES && store.read().some(kindling.isOpen); count++) await pause(500).then(flush);
}

await (kind === 'OUTBOX' ? payThroughOutbox() : payDirectly());
process.exit();
