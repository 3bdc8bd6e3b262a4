// The calls of `Client#send`, in their order.
import {equal} from './bytes.js';
import {draftFor, signedAlone} from './drafts.js';
import {KindlingError} from './errors.js';
import {failureOf, findOutcomes, unanswered, withOutcome} from './outcomes.js';
import {TRANSACTIONS_MAX} from './proofs.js';
import {mustWait, offer} from './submissions.js';
import {pause, unreachable} from './waiting.js';

/** @import {Client} from './client.js' */
/** @import {Draft} from './drafts.js' */
/** @import {Signable} from './messages.js' */
/** @import {Payload} from './payloads.js' */
/** @typedef {{payload: Payload, losses: number, resolve: (sent: Signable) => void, reject: (why: any) => void}} Call */

/** Payments to one address in a request; with the longest references they fit into its body. */
const SHARED_MAX = 64;
const POLL_MILLIS = 500;
/** How often a payment may lose its nonce to other programs. */
const LOSSES_MAX = 32;
/** By then the other peers have heard of a transaction. */
export const SPREAD_MILLIS = 10_000;
/** A peer keeps a void transaction for so long, so repeating it until then revives none that was dropped. */
const REMEMBERED_MILLIS = 20_000;

/**
 * Offers the same bytes until each transaction is acknowledged, refused or proven not made, or the time is over.
 * @param {Client} client
 * @param {Signable[]} transactions of one sender, in the order of their nonces
 * @param {{timeoutMillis: number, mayReplace?: boolean}} options
 * @returns {Promise<Map<Signable, KindlingError>>} the failures
 */
export async function deliver(client, transactions, {timeoutMillis, mayReplace = false}) {
  const failures = new Map(transactions.map(each => [each, failureOf(unreachable(), each)]));
  const undecided = () => transactions.filter(each => failures.get(each)?.outcome === 'unknown');
  const doubtful = new Set();
  for (let since = Date.now(), isStuck = false; undecided().length;) {
    // While the first one waits, the others would only use up the allowance of the client.
    const offered = undecided().slice(0, isStuck ? 1 : undefined);
    const before = undecided().length;
    const isOverdue = mayReplace || Date.now() > since + SPREAD_MILLIS;
    const verdicts = await offer(client, offered, {mayReplace, isOverdue, doubtful}).catch(error => {
      for (const each of undecided()) failures.set(each, failureOf(error, each));
    });
    if (!verdicts) break;
    for (const [i, {error}] of verdicts.entries()) {
      // Released programs pay again after `not-next`, so a payment that a peer may have must not fail as that.
      const isBehind = error?.code === 'not-next' || verdicts[i - 1]?.error;
      const cause = isBehind && doubtful.has(offered[i]) ? unreachable() : error;
      if (error) failures.set(offered[i], failureOf(cause, offered[i]));
      else failures.delete(offered[i]);
    }
    const first = verdicts.find(verdict => verdict.error);
    if (first?.reading === 'refused' || (mayReplace && first?.error?.status === 422)) break;
    if (first?.reading === 'out-of-turn') {
      if (!client.charter.rules.voting && undecided().length === before) break;
      const asked = undecided().slice(0, isStuck ? 1 : TRANSACTIONS_MAX);
      const findings = await findOutcomes(client, asked).catch(unanswered);
      findings?.forEach(({outcome, final}, i) => {
        if (outcome === 'made') failures.delete(asked[i]);
        if (outcome === 'not-made') failures.set(asked[i], failureOf(final ? lost() : expired(), asked[i], outcome));
      });
    }
    isStuck = undecided().length === before;
    if (!isStuck) since = Date.now();
    else if (Date.now() >= since + timeoutMillis) break;
    else await pause(POLL_MILLIS);
  }
  return failures;
}

const lost = () => new KindlingError('nonce-used', 'Another transaction is final with this nonce.', 422);
const expired = () => new KindlingError('transaction-expired', 'It has expired, and its nonce is unused.', 422);

export class Sender {
  #client;
  #key;
  #timeoutMillis;
  /** @type {Call[]} */
  #calls = [];
  #isSending = false;
  /** @type {Promise<unknown>} */
  #turn = Promise.resolve();
  /** @type {{transaction: Signable, millis: number}[]} */
  #acknowledged = [];

  /** @param {Client} client @param {import('./keys.js').Key} key @param {number} timeoutMillis */
  constructor(client, key, timeoutMillis) {
    this.#client = client;
    this.#key = key;
    this.#timeoutMillis = timeoutMillis;
  }

  /** @type {(payload: Payload) => Promise<Signable>} */
  send(payload) {
    return new Promise((resolve, reject) => {
      this.#calls.push({payload: {...payload}, losses: 0, resolve, reject});
      if (!this.#isSending) this.#sendAll();
    });
  }

  /**
   * Gives the next nonces of an account to one task at a time.
   * @template T
   * @param {Uint8Array} sender
   * @param {(draft: Draft) => Promise<T>} task
   */
  inTurn(sender, task) {
    const done = this.#turn.then(async () => task(await this.#draft(sender)));
    this.#turn = done.catch(() => undefined);
    return done;
  }

  /**
   * After a change of peers, the new one may lack what was just acknowledged, and would give its nonces away.
   * @param {Uint8Array} sender
   */
  async #draft(sender) {
    const draft = await draftFor(this.#client, sender, {isDistinct: true});
    this.#acknowledged = this.#acknowledged.filter(({millis}) => Date.now() < millis + REMEMBERED_MILLIS);
    const unheard = this.#acknowledged
      .map(each => each.transaction)
      .filter(({body}) => body.nonce >= draft.nonce && equal(body.sender, sender));
    while (unheard.length) {
      const some = unheard.splice(0, unheard.slice(0, SHARED_MAX).every(({body}) => isShared(body)) ? SHARED_MAX : 1);
      const verdicts = await offer(this.#client, some);
      const end = verdicts.findIndex(verdict => verdict.error && !mustWait(verdict));
      draft.nonce = end < 0 ? some[some.length - 1].body.nonce + 1 : some[end].body.nonce;
      if (end < 0) continue;
      const forgotten = [...some.slice(end), ...unheard.splice(0)];
      this.#acknowledged = this.#acknowledged.filter(each => !forgotten.includes(each.transaction));
    }
    return draft;
  }

  /** Payments that are made while the peer is asked for the nonce share the answer, and one request. */
  async #sendAll() {
    for (this.#isSending = true; this.#calls.length;) {
      const [{payload}] = this.#calls;
      const isOwn = payload.cosign || payload.configure || payload.pledging?.free;
      const sender = (!isOwn && this.#client.sender) || this.#key.publicKey;
      /** @type {Call[] | undefined} */
      let calls;
      await this.inTurn(sender, draft => this.#sendTogether((calls = this.#takeCalls()), draft)).catch(error => {
        const outcome = calls ? 'unknown' : 'not-made';
        for (const call of calls ?? this.#takeCalls()) call.reject(withOutcome(error, {outcome}));
      });
    }
    this.#isSending = false;
  }

  #takeCalls() {
    const end = this.#calls.slice(0, SHARED_MAX).findIndex(call => !isShared(call.payload));
    return this.#calls.splice(0, end < 0 ? SHARED_MAX : end || 1);
  }

  /** @param {Call[]} calls @param {Draft} draft */
  async #sendTogether(calls, draft) {
    /** @type {Map<Signable, Call>} */
    const signed = new Map();
    for (const call of calls) {
      try {
        signed.set(await signedAlone(draft.body(call.payload), draft.nonce + signed.size, this.#key), call);
      } catch (error) {
        call.reject(withOutcome(error, {outcome: 'not-made'}));
      }
    }
    const failures = await deliver(this.#client, [...signed.keys()], {timeoutMillis: this.#timeoutMillis});
    const again = [];
    for (const [transaction, call] of signed) {
      const failure = failures.get(transaction);
      if (!failure) {
        this.#acknowledged.push({transaction, millis: Date.now()});
        call.resolve(transaction);
      } else if (failure.outcome === 'not-made' && ++call.losses < LOSSES_MAX) again.push(call);
      else call.reject(failure);
    }
    this.#calls.unshift(...again);
  }
}

/** @param {Payload} payload */
const isShared = payload => payload.transfer?.payments?.length === 1;
