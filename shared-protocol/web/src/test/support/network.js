// Public listeners in front of a ledger, reached through a replaced `fetch`, with a clock that only the test moves.
import {
  Client,
  addressOf,
  addressText,
  base64,
  decode,
  encode,
  fromBase64,
  hex,
  parseAddress,
  transactionId
} from 'kindling-client';
import {Ledger} from './ledger.js';

/** @typedef {Record<string, any>} Message */
/**
 * @typedef {'down' | 'lost-answer' | 'false-refusal' | 'swallows' | 'withholds' | 'lags' | 'forges' | 'garbage'
 *     | 'no-history' | 'private' | 'holds'} Fault
 *     after `lost-answer` and `false-refusal`, a submitted transaction can take effect at any later time
 */

export const URLS = ['http://one.test', 'http://two.test', 'http://three.test'];
const PAGE_LINES = 3;
const SECOND_MILLIS = 1_000;

/** @type {(reason: string, status?: number) => Response} */
export const refusal = (reason, status = 422) => Response.json({reason, detail: reason}, {status});

/** An element of the answer to a submission. */
export const problem = (fault, status = 422) => ({title: 'Refused', status, detail: fault, fault, reason: fault});

const idOf = body => hex(transactionId(body));
const senderOf = body => addressText('kd', addressOf(body.sender));

/** Moves the timers of the client until a promise has settled. */
export async function withTimers(context, promise, onTick = () => undefined) {
  let isSettled = false;
  const settled = promise.finally(() => (isSettled = true));
  settled.catch(() => undefined);
  while (!isSettled) {
    await new Promise(setImmediate);
    context.mock.timers.tick(50);
    onTick();
  }
  return settled;
}

export class Network {
  /** Whether the peers agree on the next nonce; otherwise any of them may keep a rival. */
  isInStep = false;
  /** Transactions that a validator may still include, by id. @type {Map<string, Message>} */
  waiting = new Map();
  /** May hold a request back, or replace its answer. @type {(url: URL) => Fault | Response | void | Promise<any>} */
  faultOf = () => undefined;
  /** The reason for which a transaction has become invalid. @type {(body: Message) => string | undefined} */
  faultOfBody = () => undefined;
  /** What the peers list. @type {Message[]} */
  members = [];
  #nowMillis = Date.UTC(2027, 0, 1);

  /** @param {import('node:test').TestContext} context */
  constructor(context) {
    const {fetch} = globalThis;
    const {now} = Date;
    context.mock.timers.enable({apis: ['setTimeout']});
    Date.now = () => this.#nowMillis;
    globalThis.fetch = (url, options) => this.#fetch(new URL(url), options);
    context.after(() => {
      Object.assign(globalThis, {fetch});
      Object.assign(Date, {now});
    });
    this.ledger = new Ledger();
  }

  /** @param {import('kindling-client').Key} [key] */
  client(key, timeoutMillis = 0, account = undefined) {
    return new Client(this.ledger.saved(URLS), {key, timeoutMillis, account});
  }

  /** @param {number} millis */
  pass(millis) {
    this.#nowMillis += millis;
  }

  /** Lets time pass and makes a block, with one of the transactions that it can have, if there is any. */
  produce({choose = () => 0, millis = SECOND_MILLIS} = {}) {
    this.#nowMillis += millis;
    const admitted = [...this.waiting.values()].filter(body => this.ledger.admits(body) && !this.faultOfBody(body));
    this.ledger.append(admitted[choose(admitted.length || 1)]);
  }

  includeAll() {
    while ([...this.waiting.values()].some(body => this.ledger.admits(body) && !this.faultOfBody(body))) this.produce();
  }

  /** @type {(url: URL, options: RequestInit) => Promise<Response>} */
  async #fetch(url, options) {
    if (url.pathname === '/v1/session') return Response.json({challenge: ''});
    if (url.pathname === '/v1/wallets') return Response.json({urls: URLS});
    if (url.pathname === '/v1/network') return Response.json({addressPrefix: 'kd', epoch: '1', forkOf: this.forkOf});
    const fault = await this.faultOf(url);
    if (fault === 'no-history' && url.pathname.endsWith('/history')) return refusal('history-missing', 503);
    if (fault === 'private') return refusal('private-debts', 403);
    if (fault === 'down') throw new TypeError('fetch failed');
    if (fault === 'garbage') return new Response('<h1>Welcome to the hotel</h1>');
    const answer = this.#answer(url, options, fault);
    if (fault === 'lost-answer') throw new TypeError('fetch failed');
    if (fault instanceof Response) return fault;
    if (fault !== 'false-refusal' || !options.body) return answer;
    return Response.json(JSON.parse(options.body).map(() => problem('balance-too-low')));
  }

  /** @type {(url: URL, options: RequestInit, fault?: Fault) => Response} */
  #answer({pathname, searchParams: query}, {body}, fault) {
    if (pathname === '/v1/txs' || pathname === '/v1/txs/next') {
      const bodies = JSON.parse(String(body)).map(item => decode('Transaction', fromBase64(item.transaction)).body);
      const refused = each => (fault === 'swallows' ? undefined : this.#submit(each));
      return Response.json(bodies.map(each => refused(each) ?? {id: idOf(each), level: 'logged'}));
    }
    if (pathname === '/v1/marks') return this.#marks(query);
    if (pathname.startsWith('/v1/txs/')) return Response.json(fault === 'holds' ? {obstacle: 'balance-too-low'} : {});
    if (pathname === '/v1/members') return Response.json({members: this.members});
    if (pathname === '/v1/proof') return this.#proof(query, fault);
    const ids = fault === 'withholds' ? [] : this.ledger.final.map(({id}) => ({id}));
    if (pathname === '/v1/events/final') return this.#stream(fault === 'forges' ? '0' : query.get('after'));
    const [address, part, nonce] = pathname.split('/').slice(3);
    if (!part) return Response.json({nextNonce: fault === 'forges' ? 77 : this.#nextNonce(address)});
    if (part === 'nonces') return this.isInStep ? Response.json(ids[nonce] ?? {}) : refusal('unknown-path', 404);
    const end = Number(query.get('before') ?? ids.length);
    const start = Math.max(0, end - PAGE_LINES);
    return Response.json({lines: ids.slice(start, end).reverse(), next: start ? String(start) : undefined});
  }

  #nextNonce(address) {
    const taken = [...this.waiting.values()].filter(body => senderOf(body) === address).map(body => body.nonce);
    let next = this.ledger.final.filter(({body}) => senderOf(body) === address).length;
    while (taken.includes(next)) next++;
    return next;
  }

  /** @param {Message} body @returns the problem, if it is not accepted */
  #submit(body) {
    const id = idOf(body);
    if (this.faultOfBody(body)) {
      this.waiting.delete(id);
      return problem(this.faultOfBody(body));
    }
    if (this.waiting.has(id)) return undefined;
    if (body.nonce < this.ledger.nonceOf(body.sender)) return problem('nonce-used');
    if (body.booking?.once && this.#use(hex(body.booking.once)).transaction) return problem('already-booked');
    const isNext = body.nonce === this.#nextNonce(senderOf(body));
    if (isNext || !this.isInStep) this.waiting.set(id, body);
    return isNext ? undefined : problem('not-next', 409);
  }

  #use(mark) {
    const hasMark = body => hex(body.booking?.once ?? []) === mark;
    const final = this.ledger.final.map(each => each.body).find(hasMark);
    const live = [...this.waiting.values()].filter(each => each.nonce >= this.ledger.nonceOf(each.sender));
    const body = final ?? live.find(hasMark);
    if (!body) return {mark, state: 'unused'};
    return {mark, state: final ? 'final' : 'pending', transaction: base64(encode('Transaction', {body}))};
  }

  #marks(query) {
    if (query.has('sent')) {
      const notarised = [...this.waiting.values()].map(body => body.notarisation && hex(body.notarisation));
      return Response.json({marks: [], cancelled: query.get('sent').split(',').filter(id => notarised.includes(id))});
    }
    const [next, marks] = [this.#nextNonce(query.get('account')), query.get('marks').split(',')];
    const hasGap = [...this.waiting.values()].some(body => body.nonce > next);
    return Response.json({missingNonce: hasGap ? next : undefined, marks: marks.map(mark => this.#use(mark))});
  }

  /** @type {(query: URLSearchParams, fault?: Fault) => Response} */
  #proof(query, fault) {
    const [addresses, ids] = ['accounts', 'transactions'].map(name => query.get(name)?.split(',') ?? []);
    const proof = this.ledger.proof(
      addresses.map(text => parseAddress('kd', text)),
      fault === 'withholds' ? [] : ids,
      Math.max(0, this.ledger.height - (fault === 'lags' ? 2 : 0))
    );
    if (fault === 'forges') {
      proof.accounts[0].end = {address: proof.accounts[0].address, balance: 7, nonce: 77};
    }
    return new Response(encode('Proof', proof));
  }

  /** The next few events, after which the stream ends. @param {string} cursor */
  #stream(cursor) {
    const ids = this.ledger.final.map(({id}) => id);
    const later = this.ledger.proof([], ids).transactions.filter(({header}) => header.height > parseInt(cursor));
    const events = later.slice(0, PAGE_LINES).map(({body}) => ({transaction: {id: hex(transactionId(body))}}));
    return new Response(events.map(event => `data: ${JSON.stringify(event)}\n\n`).join(''));
  }
}
