// The calls of `Client#send`, in their order.
import {equal, hex} from './bytes.js';
import {draftFor, provenTip, signedAlone} from './drafts.js';
import {KindlingError} from './errors.js';
import {failureOf, findOutcomes, isIrrefutable, unanswered, withOutcome} from './outcomes.js';
import {TRANSACTIONS_MAX} from './proofs.js';
import {accountAt, idOf, offer} from './submissions.js';
import {pause, unreachable} from './waiting.js';

/** @import {Client} from './client.js' */
/** @import {Draft, Tip} from './drafts.js' */
/** @import {Signable} from './messages.js' */
/** @import {Payload} from './payloads.js' */
/** @typedef {{payload: Payload, losses: number, resolve: (sent: Signable) => void, reject: (why: any) => void}} Call */

/** Payments to one address in a request; with the longest references they fit into its body. */
const SHARED_MAX = 64;
/** Requests for one question for the nonce. In the pause after them, other programs with the key get their turn. */
const REQUESTS_MAX = 4;
const POLL_MILLIS = 500;
/** For so long a proof of the version and the height serves further payments. */
const PROVEN_MILLIS = 1_000;
/** How often a payment may lose its nonce to other programs. */
const LOSSES_MAX = 32;
/** By then the other peers have heard of a transaction. */
export const SPREAD_MILLIS = 10_000;
/**
 * For so long an acknowledged transaction is repeated. A request takes up to 6 seconds more, and after 20 a peer may
 * have dropped it, so that its payer pays anew; see docs/decisions/0022.
 */
const REPEAT_MILLIS = 14_000;
/** So often a client looks whether its peer has lived to pass on the recent payments. */
const LOOK_MILLIS = 3_000;

/**
 * Offers the same bytes until each transaction is acknowledged, refused or proven not made, or the time is over.
 * @param {Client} client
 * @param {Signable[]} transactions of one sender, in the order of their nonces
 * @param {object} options
 * @param {number} options.timeoutMillis
 * @param {boolean} [options.mayReplace]
 * @param {(transaction: Signable, offeredMillis: number) => void} [options.onAccepted]
 * @param {() => Promise<boolean>} [options.fillGap] tells whether the peer lacked earlier ones
 * @returns {Promise<Map<Signable, KindlingError>>} the failures
 */
export async function deliver(client, transactions, {timeoutMillis, mayReplace = false, onAccepted, fillGap}) {
  /** The first offer decides or describes each. @type {Map<Signable, KindlingError>} */
  const failures = new Map();
  const open = withOutcome(unreachable(), {outcome: 'unknown'});
  for (const each of transactions) failures.set(each, open);
  const undecided = () => transactions.filter(each => failures.get(each)?.outcome === 'unknown');
  const doubtful = new Set();
  for (let since = Date.now(), isStuck = false, gaps = 0; undecided().length;) {
    // While the first one waits, the others would only use up the allowance of the client.
    const offered = undecided().slice(0, isStuck ? 1 : undefined);
    const before = undecided().length;
    const offeredMillis = Date.now();
    const isOverdue = mayReplace || offeredMillis > since + SPREAD_MILLIS;
    const verdicts = await offer(client, offered, {mayReplace, isOverdue, doubtful}).catch(error => {
      for (const each of undecided()) failures.set(each, failureOf(error, each));
    });
    if (!verdicts) break;
    for (const [i, {error}] of verdicts.entries()) {
      // Released programs pay again after `not-next`, so a payment that a peer may have must not fail as that.
      const isBehind = error?.code === 'not-next' || verdicts[i - 1]?.error;
      const cause = isBehind && (doubtful.has(offered[i]) || isIrrefutable(offered[i].body)) ? unreachable() : error;
      if (error) failures.set(offered[i], failureOf(cause, offered[i]));
      else {
        failures.delete(offered[i]);
        onAccepted?.(offered[i], offeredMillis);
      }
    }
    const first = verdicts.find(verdict => verdict.error);
    if (first?.reading === 'refused' || (mayReplace && first?.error?.status === 422)) break;
    if (first?.reading === 'out-of-turn') {
      if ((await fillGap?.()) && gaps++ < client.peers.all.length) continue;
      if (!client.charter.rules.voting && undecided().length === before) break;
      const asked = undecided().slice(0, isStuck ? 1 : TRANSACTIONS_MAX);
      const findings = await findOutcomes(client, asked).catch(unanswered);
      findings?.forEach(({outcome, final}, i) => {
        if (outcome === 'made') failures.delete(asked[i]);
        if (outcome !== 'not-made') return;
        failures.set(asked[i], failureOf(final ? lost(asked[i], final) : expired(), asked[i], outcome));
      });
    }
    isStuck = undecided().length === before;
    if (!isStuck) since = Date.now();
    else if (Date.now() >= since + timeoutMillis) break;
    else await pause(POLL_MILLIS);
  }
  return failures;
}

/** @type {(own: Signable, final: import('./proofs.js').ProvenTransaction) => KindlingError} */
const lost = (own, {body}) =>
  body.expiry && body.notarisation && hex(body.notarisation) === idOf(own)
    ? new KindlingError('cancelled', 'Its account has cancelled it.', 422)
    : new KindlingError('nonce-used', 'Another transaction is final with this nonce.', 422);
const expired = () => new KindlingError('transaction-expired', 'It has expired, and its nonce is unused.', 422);

export class Sender {
  #client;
  #key;
  #timeoutMillis;
  /** @type {Call[]} */
  #calls = [];
  #isSending = false;
  /** @type {any} */
  #lookTimer;
  /** @type {Promise<unknown>} */
  #turn = Promise.resolve();
  /** By {@link placeOf}. @type {Map<string, {transaction: Signable, offeredMillis: number}>} */
  #acknowledged = new Map();
  /** @type {{tip: Tip, millis: number} | undefined} */
  #proven;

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
    const drafted = this.#turn.then(() => this.#draft(sender));
    const done = drafted.then(draft => task(draft).finally(() => draft.room && this.#catchUp(sender)));
    this.#turn = done.catch(() => undefined);
    return done;
  }

  /** @param {Uint8Array} sender */
  async #draft(sender) {
    if (!this.#proven || Math.abs(Date.now() - this.#proven.millis) >= PROVEN_MILLIS) {
      this.#proven = {tip: await provenTip(this.#client), millis: Date.now()};
      for (const [place, each] of this.#acknowledged) if (!isRecent(each)) this.#acknowledged.delete(place);
    }
    const draft = await draftFor(this.#client, sender, {isDistinct: true, tip: this.#proven.tip});
    draft.nonce = await this.#repeatFrom(sender, draft.nonce);
    for (const {transaction: {body}} of this.#acknowledged.values()) {
      if (body.nonce > draft.nonce && equal(body.sender, sender)) draft.room = 1;
    }
    return draft;
  }

  /** @param {Signable} rival is repeated from now on, instead of what it cancels or replaces */
  prefer(rival) {
    const known = this.#acknowledged.get(placeOf(rival.body));
    if (known) known.transaction = rival;
  }

  /**
   * After a change of peers, the new one may lack what was acknowledged, and would give its nonces away.
   * @param {Uint8Array} sender
   * @param {number} next the nonce that the peer expects
   * @returns {Promise<number>} the next nonce afterwards
   */
  async #repeatFrom(sender, next) {
    const unheard = [];
    for (let one; (one = this.#acknowledged.get(placeOf({sender, nonce: next + unheard.length})));) unheard.push(one);
    while (unheard.length) {
      const canShare = unheard.slice(0, SHARED_MAX).every(each => isShared(each.transaction.body));
      const part = unheard.splice(0, canShare && unheard.every(isRecent) ? SHARED_MAX : 1);
      const some = part.map(each => each.transaction);
      const verdicts = await offer(this.#client, some, {isWanted: () => part.every(isRecent)});
      if (!verdicts.length) break;
      const end = verdicts.findIndex(({reading, error}) => reading === 'refused' || error?.code === 'held-as-void');
      next = end < 0 ? some[some.length - 1].body.nonce + 1 : some[end].body.nonce;
      if (end < 0) continue;
      this.#acknowledged.delete(placeOf(some[end].body));
      break;
    }
    return next;
  }

  /** Tells whether the peer lacked some. Never fails. @param {Uint8Array} sender */
  #catchUp(sender) {
    const asked = this.#client.peers.any(peer => accountAt(this.#client, peer, sender), 0);
    return asked.then(async ({nextNonce: next}) => (await this.#repeatFrom(sender, next)) > next).catch(() => false);
  }

  /** Payments that are made while the peer is asked for the nonce share the answer, and one request. */
  async #sendAll() {
    for (this.#isSending = true; this.#calls.length;) {
      const [{payload}] = this.#calls;
      const isOwn = payload.cosign || payload.configure || payload.pledging?.free;
      const sender = (!isOwn && this.#client.sender) || this.#key.publicKey;
      await this.inTurn(sender, draft => this.#sendInARow(draft)).catch(error => {
        for (const call of this.#calls.splice(0, this.#sharing().length || 1)) {
          call.reject(withOutcome(error, {outcome: 'not-made'}));
        }
      });
      this.#lookLater(sender);
    }
    this.#isSending = false;
  }

  /** @param {Uint8Array} sender */
  #lookLater(sender) {
    clearTimeout(this.#lookTimer);
    this.#lookTimer = setTimeout(async () => {
      await this.#catchUp(this.#client.sender ?? sender);
      if ([...this.#acknowledged.values()].some(isRecent)) this.#lookLater(sender);
    }, LOOK_MILLIS);
    this.#lookTimer.unref?.();
  }

  /** The first calls, as far as they can share a request. */
  #sharing() {
    const first = this.#calls.slice(0, SHARED_MAX);
    const end = first.findIndex(call => !isShared(call.payload));
    return end < 0 ? first : first.slice(0, end);
  }

  /**
   * Signs the next payments while a request is under way. Unless all of that is acknowledged, their signatures are
   * dropped unsent. Never fails.
   * @param {Draft} draft
   */
  async #sendInARow(draft) {
    /** @type {(calls: Call[], first: number) => Promise<PromiseSettledResult<Signable>[]>} */
    const sign = (calls, first) =>
      Promise.allSettled(calls.map(async (call, i) => signedAlone(draft.body(call.payload), first + i, this.#key)));
    const isRow = !draft.room && this.#sharing().length > 0;
    let {nonce} = draft;
    let signing = sign(isRow ? this.#sharing() : [this.#calls[0]], nonce);
    for (let request = 1; ; request++) {
      /** @type {Map<Signable, Call>} */
      const signed = new Map();
      for (const [place, early] of (await signing).entries()) {
        const [call] = this.#calls.splice(0, 1);
        // Behind a failure the nonces move up.
        const [result] = place === signed.size ? [early] : await sign([call], nonce + signed.size);
        if (result.status === 'fulfilled') signed.set(result.value, call);
        else call.reject(withOutcome(result.reason, {outcome: 'not-made'}));
      }
      const sending = this.#sendTogether(signed).catch(error => {
        for (const call of signed.values()) call.reject(withOutcome(error, {outcome: 'unknown'}));
      });
      const next = isRow && request < REQUESTS_MAX ? this.#sharing() : [];
      nonce += signed.size;
      signing = sign(next, nonce);
      if (!(await sending) || !next.length) return;
    }
  }

  /** Tells whether all are acknowledged. @param {Map<Signable, Call>} signed */
  async #sendTogether(signed) {
    const transactions = [...signed.keys()];
    const failures = await deliver(this.#client, transactions, {
      timeoutMillis: this.#timeoutMillis,
      onAccepted: (transaction, offeredMillis) =>
        this.#acknowledged.set(placeOf(transaction.body), {transaction, offeredMillis}),
      fillGap: async () => this.#acknowledged.size > 0 && this.#catchUp(transactions[0].body.sender)
    });
    const again = [];
    for (const [transaction, call] of signed) {
      const failure = failures.get(transaction);
      if (!failure) {
        // It may have filled a gap, and the program may end with this call.
        const {sender, nonce} = transaction.body;
        if (signed.size === 1) await this.#repeatFrom(sender, nonce + 1).catch(() => undefined);
        call.resolve(transaction);
      } else if (failure.outcome === 'not-made' && failure.code !== 'cancelled' && ++call.losses < LOSSES_MAX) {
        again.push(call);
      } else call.reject(failure);
    }
    this.#calls.unshift(...again);
    return !failures.size;
  }
}

/** @param {{offeredMillis: number}} acknowledged */
const isRecent = ({offeredMillis}) => Math.abs(Date.now() - offeredMillis) < REPEAT_MILLIS;

/** @param {{sender: Uint8Array, nonce: number}} body */
const placeOf = ({sender, nonce}) => `${hex(sender)} ${nonce}`;

/** @param {Payload} payload */
const isShared = payload => payload.transfer?.payments?.length === 1;
