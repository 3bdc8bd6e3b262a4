// The public listeners of a network: requests, signing in, event streams, and the move to another peer.
import {base64, fromHex, hex, tagged, utf8} from './bytes.js';
import {encode} from './codec.js';
import {KindlingError, check} from './errors.js';
import {pause, unlessAborted, unreachable, within} from './waiting.js';

/**
 * @typedef {object} Identity who signs in to a private network
 * @property {string} fingerprint
 * @property {import('./keys.js').Key} [key]
 * @property {Uint8Array} [account] the first key of a member's account for which the key signs
 * @property {import('./schema.js').Fields<'Credential'>} [credential] its use of an invitation, until it is a member
 */
/** @typedef {Pick<RequestInit, 'method' | 'body'> & {headers?: Record<string, string>}} Sent the default is a GET */

const PEERS_MAX = 16;
const ATTEMPTS_MAX = 4;
const ANSWER_MILLIS = 6_000;
/** A peer writes to a stream every 10 seconds. */
const SILENCE_MILLIS = 25_000;
const EVENT_CHARACTERS_MAX = 1 << 20;
const ORIGIN = /^https?:\/\/([a-z0-9.-]+|\[[0-9a-f:.]+])(:\d{1,5})?$/;

/**
 * Whether a peer has understood a request and said no.
 * @param {unknown} error
 */
export const isRefusal = error => error instanceof KindlingError && [400, 403, 404, 422].includes(error.status);

/**
 * Each problem of a peer has a reason; one without is that of a gateway.
 * @type {(problem: {reason?: unknown, detail?: unknown}, status: number) => KindlingError}
 */
export const errorOf = ({reason, detail}, status) =>
  typeof reason === 'string'
    ? new KindlingError(reason, typeof detail === 'string' ? detail.slice(0, 300) : reason, status)
    : unreachable();

/**
 * Only a failed transfer means that a peer is unreachable. Any other error keeps its own words.
 * @type {<T>(transfer: Promise<T>) => Promise<T>}
 */
const transferred = transfer => transfer.catch(() => Promise.reject(unreachable()));

/**
 * What is no JSON object comes from something else than a peer, such as a proxy or the login page of a hotel.
 * @type {(text: string) => any}
 */
function parsed(text) {
  try {
    const value = JSON.parse(text);
    if (value && typeof value === 'object') return value;
  } catch {
    // Reported below.
  }
  throw unreachable();
}

/** @param {Response} response */
const jsonOf = async response => parsed(await transferred(response.text()));

/** @type {(body: object) => Sent} */
const posted = body => ({method: 'POST', headers: {'Content-Type': 'application/json'}, body: JSON.stringify(body)});

/** One public listener. Nothing that it answers is verified here. */
export class Peer {
  #identity;
  /** By the path of their challenge. @type {Record<string, Promise<string>>} */
  #tokens = {};
  /** A community network wants a session only for files; a stranger who gets none still reads all else. */
  #guardsFiles = false;
  /** The first key of the account for which the key signs, if the peer had to find that. @type {string | undefined} */
  account;

  /** @param {string} url @param {Identity} identity */
  constructor(url, identity) {
    this.url = url;
    this.#identity = identity;
  }

  /** @type {(path: string, body?: object) => Promise<any>} */
  json(path, body) {
    return within(ANSWER_MILLIS, limit => this.#request(path, body && posted(body), limit).then(jsonOf));
  }

  /**
   * @param {string} path
   * @param {number} [millis] how long the transfer may take
   * @param {{from: number, to: number}} [range] without the byte at `to`
   */
  bytes(path, millis = ANSWER_MILLIS, range = undefined) {
    return within(millis, async signal => {
      const sent = range && {headers: {Range: `bytes=${range.from}-${range.to - 1}`}};
      const response = await this.#request(path, sent, signal);
      return new Uint8Array(await transferred(response.arrayBuffer()));
    });
  }

  /** @type {(path: string, body: ArrayBuffer, millis: number) => Promise<any>} */
  put(path, body, millis) {
    const sent = {method: 'PUT', headers: {'Content-Type': 'application/octet-stream'}, body};
    return within(millis, async signal => jsonOf(await this.#request(path, sent, signal)));
  }

  /**
   * The data of server-sent events, in the groups in which they arrive; fails when the stream ends or falls silent.
   * @param {string} path
   * @param {AbortSignal} [signal]
   * @returns {AsyncGenerator<any[]>}
   */
  async *events(path, signal) {
    const stop = new AbortController();
    const abort = () => stop.abort();
    let timer = setTimeout(abort, ANSWER_MILLIS);
    signal?.addEventListener('abort', abort);
    if (signal?.aborted) abort();
    try {
      const reader = (await unlessAborted(this.#request(path, undefined, stop.signal), stop.signal)).body?.getReader();
      const decoder = new TextDecoder();
      for (let rest = ''; reader;) {
        clearTimeout(timer);
        timer = setTimeout(abort, SILENCE_MILLIS);
        const {done, value} = await unlessAborted(transferred(reader.read()), stop.signal);
        clearTimeout(timer);
        check(!done && rest.length < EVENT_CHARACTERS_MAX, 'unreachable', 'The peer has closed the stream.');
        const lines = (rest + decoder.decode(value, {stream: true})).split('\n');
        rest = lines.pop() ?? '';
        yield lines.filter(line => line.startsWith('data:')).map(line => parsed(line.slice(5)));
      }
    } finally {
      clearTimeout(timer);
      signal?.removeEventListener('abort', abort);
      abort();
    }
  }

  /** @type {(path: string, sent: Sent | undefined, signal: AbortSignal) => Promise<Response>} */
  async #request(path, sent, signal) {
    for (let isRepeated = false; ; isRepeated = true) {
      const session = this.#guardsFiles && path.startsWith('/v1/file') ? '/v1/session?for=files' : '/v1/session';
      const token = (this.#tokens[session] ??= within(ANSWER_MILLIS, limit => this.#signIn(session, limit)));
      try {
        return await this.#fetchPatiently(path, sent, signal, await token);
      } catch (error) {
        const isForgotten = error instanceof KindlingError && error.status === 401;
        const used = await token.catch(() => undefined);
        if (isForgotten && used === '') this.#guardsFiles = true;
        if (this.#tokens[session] === token && (isForgotten || used === undefined)) delete this.#tokens[session];
        if (!isForgotten || isRepeated) throw error;
      }
    }
  }

  /**
   * A peer holds back its answer to a client that asks too much for a second, in which the allowance grows again.
   * @type {(path: string, sent: Sent | undefined, signal: AbortSignal, token: string) => Promise<Response>}
   */
  async #fetchPatiently(path, sent, signal, token) {
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.#fetch(path, sent, signal, token);
      } catch (error) {
        const isEarly = error instanceof KindlingError && error.code === 'too-many-requests';
        if (!isEarly || attempt === ATTEMPTS_MAX) throw error;
      }
    }
  }

  /** @param {string} path @param {AbortSignal} signal */
  async #signIn(path, signal) {
    const {challenge} = await jsonOf(await this.#fetch(path, undefined, signal));
    if (!challenge) return '';
    const {fingerprint, key, credential} = this.#identity;
    if (!key)
      throw new KindlingError('not-a-member', 'This network is private: connect with the key of a member.', 403);
    const account = this.#identity.account ?? key.publicKey;
    const digest = tagged('sign-in', fromHex(fingerprint), account, utf8(`${this.url} ${challenge}`));
    const request = {
      peer: this.url,
      challenge,
      account: hex(account),
      signer: hex(key.publicKey),
      signature: hex(await key.signAsync(digest)),
      credential: credential && base64(encode('Credential', credential))
    };
    const session = await jsonOf(await this.#fetch('/v1/session', posted(request), signal));
    this.account = session.account;
    return String(session.token);
  }

  /** @type {(path: string, sent: Sent | undefined, signal: AbortSignal, token?: string) => Promise<Response>} */
  async #fetch(path, sent, signal, token) {
    const transfer = fetch(this.url + path, {
      signal,
      // Follows no redirect. With 'error', Node 20 forgets the signal at a garbage collection.
      redirect: 'manual',
      ...sent,
      headers: {...(token && {Authorization: `Bearer ${token}`}), ...sent?.headers}
    });
    const response = await transferred(transfer);
    if (response.ok) return response;
    throw errorOf(await jsonOf(response), response.status);
  }
}

/** The known peers. The first is used until it fails; then it goes to the end. */
export class Peers {
  #identity;
  /** @type {Peer[]} */
  all = [];

  /** @param {string[]} urls @param {Identity} identity */
  constructor(urls, identity) {
    this.#identity = identity;
    this.learn(urls);
  }

  /** @param {string[]} urls kept while there is room, so that one peer cannot push out the others */
  learn(urls) {
    for (const url of urls) {
      if (this.all.length < PEERS_MAX && ORIGIN.test(url) && !this.all.some(peer => peer.url === url)) {
        this.all.push(new Peer(url, this.#identity));
      }
    }
  }

  /** @param {Peer} peer */
  leave(peer) {
    this.all = [...this.all.filter(other => other !== peer), peer];
  }

  /**
   * Tries one peer after the other, for at least one round.
   * @template T
   * @param {(peer: Peer) => Promise<T>} call
   * @param {number} timeoutMillis
   * @returns {Promise<T>}
   */
  async any(call, timeoutMillis) {
    const end = Date.now() + timeoutMillis;
    for (let wait = 100; ; wait = Math.min(2 * wait, 2_000)) {
      /** @type {unknown[]} */
      const errors = [];
      for (const peer of this.all.slice()) {
        try {
          return await call(peer);
        } catch (error) {
          errors.push(error);
          this.leave(peer);
        }
      }
      const telling = errors.filter(error => !(error instanceof KindlingError && error.code === 'unreachable'));
      const answers = telling.filter(error => error instanceof KindlingError);
      const failure = answers.find(error => !isRefusal(error)) ?? answers[0] ?? telling[0] ?? unreachable();
      if (isRefusal(failure) || Date.now() >= end) throw failure;
      await pause(wait);
    }
  }
}
