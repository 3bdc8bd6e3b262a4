// Public listeners in front of a ledger, reached through a replaced `fetch`, with a clock that only the test moves.
import {Client, decode, encode, fromBase64, hex, parseAddress, transactionId} from 'kindling-client';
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

export class Network {
  /** Transactions that a validator may still include, by id. @type {Map<string, Message>} */
  waiting = new Map();
  /** Decides about each request, and may hold it back. @type {(url: URL) => Fault | undefined | Promise<any>} */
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
  client(key) {
    return new Client(this.ledger.saved(URLS), {key, timeoutMillis: 0});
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

  /** @type {(url: URL, options: RequestInit) => Promise<Response>} */
  async #fetch(url, options) {
    if (url.pathname === '/v1/session') return Response.json({challenge: ''});
    if (url.pathname === '/v1/wallets') return Response.json({urls: URLS});
    const fault = await this.faultOf(url);
    if (fault === 'no-history' && url.pathname.endsWith('/history')) return refusal('history-missing', 503);
    if (fault === 'private') return refusal('private-debts', 403);
    if (fault === 'down') throw new TypeError('fetch failed');
    if (fault === 'garbage') return new Response('<h1>Welcome to the hotel</h1>');
    const answer = this.#answer(url, options, fault);
    if (fault === 'lost-answer') throw new TypeError('fetch failed');
    return fault === 'false-refusal' && options.body ? refusal('balance-too-low') : answer;
  }

  /** @type {(url: URL, options: RequestInit, fault?: Fault) => Response} */
  #answer({pathname, searchParams: query}, {body}, fault) {
    if (pathname === '/v1/txs') return fault === 'swallows' ? Response.json({}) : this.#submit(String(body));
    if (pathname === '/v1/txs/next') {
      const bodies = JSON.parse(String(body)).map(item => decode('Transaction', fromBase64(item.transaction)).body);
      for (const each of bodies) this.waiting.set(hex(transactionId(each)), each);
      return Response.json(bodies.map(each => ({id: hex(transactionId(each))})));
    }
    if (pathname.startsWith('/v1/txs/')) return Response.json(fault === 'holds' ? {obstacle: 'balance-too-low'} : {});
    if (pathname === '/v1/members') return Response.json({members: this.members});
    if (pathname === '/v1/proof') return this.#proof(query, fault);
    const ids = fault === 'withholds' ? [] : this.ledger.final.map(({id}) => ({id}));
    if (pathname === '/v1/events/final') return this.#stream(fault === 'forges' ? '0' : query.get('after'));
    if (!pathname.endsWith('/history')) return Response.json({nextNonce: fault === 'forges' ? 77 : 0});
    const end = Number(query.get('before') ?? ids.length);
    const start = Math.max(0, end - PAGE_LINES);
    return Response.json({lines: ids.slice(start, end).reverse(), next: start ? String(start) : undefined});
  }

  /** @param {string} request */
  #submit(request) {
    const {body} = decode('Transaction', fromBase64(JSON.parse(request).transaction));
    const id = hex(transactionId(body));
    if (this.faultOfBody(body)) {
      this.waiting.delete(id);
      return refusal(this.faultOfBody(body));
    }
    if (this.waiting.has(id)) return Response.json({});
    if (body.nonce < this.ledger.nonceOf(body.sender)) return refusal('nonce-used');
    const hasRival = [...this.waiting.values()].some(other => other.nonce === body.nonce);
    // Peers may differ in which of two rivals they keep.
    this.waiting.set(id, body);
    return hasRival ? refusal('conflicting-transaction') : Response.json({});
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
