// Payments with ids, for `Client#sendOnce` and the outbox. The ledger takes a mark once, so such a payment may be
// signed with any nonce, any number of times, and nothing here has to survive a restart.
import {addressOf, entries} from './addresses.js';
import {equal} from './bytes.js';
import {encode} from './codec.js';
import {draftFor, signedAlone} from './drafts.js';
import {KindlingError} from './errors.js';
import {MARKS_MAX, lookUpCancelled, lookUpMarks, paidUnder} from './marks.js';
import {withOutcome} from './outcomes.js';
import {SPREAD_MILLIS} from './sending.js';
import {accountIn, hasFeature} from './state.js';
import {idOf, offer} from './submissions.js';
import {pause} from './waiting.js';

/** @import {Client} from './client.js' */
/** @import {Draft} from './drafts.js' */
/** @import {Marked} from './marks.js' */
/** @import {Signable} from './messages.js' */
/** @import {ProvenTransaction} from './proofs.js' */
/**
 * @typedef {object} Paid
 * @property {string} id of the payment
 * @property {string} [transaction] the id of the final one; absent if it was paid before a fork
 * @property {boolean} isRepetition whether another call has made it
 */
/**
 * @typedef {object} Payment ends with `paid` or `failure`
 * @property {string} id
 * @property {Marked} booking
 * @property {string[]} attempts the ids of the transactions that were signed for it here
 * @property {{id?: string, nonce: number, millis: number}} [held] what a peer last had under its mark
 * @property {string[]} [sentIds] of the latest transactions that a peer may have had for it
 * @property {KindlingError} [refusal] counts once the mark is found unused after it
 * @property {Paid} [paid]
 * @property {ProvenTransaction} [final]
 * @property {KindlingError} [failure]
 */

/** Payments that are under way at a time. */
const WINDOW = 8 * MARKS_MAX;
/** In Base64, and with one more booking, this fits into the body of a request. */
const REQUEST_BYTES_MAX = 64 * 1024;
const POLL_MILLIS = 300;
const RECHECK_MILLIS = 3_000;
/** Failures that waiting does not cure. */
const LASTING = ['no-payment-ids', 'private-debts', 'not-a-member', 'expired'];

const SENT_IDS_MAX = 8;

/** @type {(earlier?: string[], later?: string[]) => string[]} */
export const latestIds = (earlier = [], later = []) => [...new Set([...earlier, ...later])].slice(-SENT_IDS_MAX);

/** @param {Payment} payment */
const isUnderWay = payment => !payment.paid && !payment.failure;

/** @type {(payment: Payment, error: unknown, outcome: 'not-made' | 'unknown', first?: string) => void} */
function fail(payment, error, outcome, first) {
  payment.failure = withOutcome(error, {outcome, id: payment.id, first});
}

/** Moves the payments of one account towards a final mark. */
export class OncePayer {
  #client;
  #key;
  #sender;
  #inTurn;
  /** Shrinks after a refusal, which wastes the rest of its request. */
  #batch = MARKS_MAX;
  /** Since when the final nonce has stood still under waiting payments. */
  #still = {nonce: -1, millis: 0};
  #recheckedMillis = 0;
  /** Awaited between signing and sending. @type {() => Promise<void> | void} */
  onSigned = () => undefined;

  /**
   * @param {Client} client
   * @param {import('./keys.js').Key} key
   * @param {Uint8Array} sender the first key of the account
   * @param {(task: (draft: Draft) => Promise<void>) => Promise<void>} [inTurn]
   */
  constructor(client, key, sender, inTurn = task => draftFor(client, sender, {isDistinct: true}).then(task)) {
    this.#client = client;
    this.#key = key;
    this.#sender = sender;
    this.#inTurn = inTurn;
  }

  /** Proves what is final, and sends what no peer has. @param {Payment[]} all */
  async advance(all) {
    const proven = await this.#client.prove([addressOf(this.#sender)]);
    if (!proven.isFinal || !hasFeature(proven.header.version, 'books')) {
      const code = proven.isFinal ? 'rules-too-old' : 'no-finality';
      const error = new KindlingError(code, 'Payment ids need validators, and version 3 of the rules.', 422);
      return all.forEach(payment => fail(payment, error, payment.attempts.length ? 'unknown' : 'not-made'));
    }
    const ids = new Set();
    const payments = all.filter(each => ids.size < WINDOW && isUnderWay(each) && !ids.has(each.id) && ids.add(each.id));
    const {nonce} = accountIn(proven, addressOf(this.#sender));
    this.#leaveIfStalled(nonce, payments);
    const due = payments.filter(({held}) => held && held.nonce < nonce);
    await this.#prove(due);
    for (const payment of due) payment.held = undefined;
    const missingNonce = await this.#recheck(payments);
    const loose = payments.filter(payment => isUnderWay(payment) && !payment.held);
    if (loose.length) await this.#sendAll(loose);
    else if (missingNonce !== undefined) await this.#fill(missingNonce, payments[0]);
  }

  /** Proves what is final, and sends nothing. @param {Payment[]} payments */
  async follow(payments) {
    for (let at = 0; at < payments.length; at += MARKS_MAX) await this.#lookUp(payments.slice(at, at + MARKS_MAX));
  }

  /** The peer may keep the payments to itself. @param {number} nonce @param {Payment[]} payments */
  #leaveIfStalled(nonce, payments) {
    const isStill = nonce === this.#still.nonce && payments.some(each => each.held || each.attempts.length);
    if (isStill && Date.now() < this.#still.millis + SPREAD_MILLIS) return;
    if (isStill) this.#client.peers.leave(this.#client.peers.all[0]);
    this.#still = {nonce, millis: Date.now()};
  }

  /** Asks about those that have waited longest: a peer can lose or drop them. @param {Payment[]} payments */
  async #recheck(payments) {
    /** @param {Payment} payment */
    const age = ({held}) => (held ? Math.abs(Date.now() - held.millis) : 0);
    const old = payments.filter(payment => age(payment) > RECHECK_MILLIS).sort((a, b) => age(b) - age(a));
    if (!old.length || Math.abs(Date.now() - this.#recheckedMillis) < RECHECK_MILLIS) return undefined;
    this.#recheckedMillis = Date.now();
    return this.#lookUp(old.slice(0, MARKS_MAX));
  }

  /** @param {Payment[]} loose */
  async #sendAll(loose) {
    /** @type {number | undefined} */
    let missingNonce;
    const [first] = loose;
    // After a request full of new ids, the next ones are likely new as well; the peer refuses a used one.
    for (let areNew = false; loose.length;) {
      const some = loose.splice(0, this.#batch);
      if (!areNew || some.some(each => each.attempts.length || each.refusal)) missingNonce = await this.#lookUp(some);
      await this.#endCancelled(some);
      const unused = some.filter(payment => isUnderWay(payment) && !payment.held);
      if (unused.length) {
        await this.#inTurn(draft => this.#send(unused.slice(0, draft.room), draft));
        missingNonce = undefined;
      }
      const accepted = unused.filter(payment => payment.held).length;
      this.#batch = Math.min(MARKS_MAX, 2 * (accepted < unused.length ? accepted + 1 : this.#batch));
      if (accepted < unused.length) {
        // Another machine may have paid the id, and so have taken the funds.
        const refused = unused.filter(payment => payment.refusal);
        if (refused.length) await this.#lookUp(refused);
        return;
      }
      areNew = accepted === some.length;
    }
    if (missingNonce !== undefined) await this.#fill(missingNonce, first);
  }

  /** Sending them again would undo the owner's cancellation. @param {Payment[]} payments */
  async #endCancelled(payments) {
    const lost = payments.filter(payment => isUnderWay(payment) && !payment.held);
    const ids = lost.flatMap(payment => payment.sentIds ?? []);
    /** @type {unknown[]} */
    const cancelled = [];
    while (ids.length) cancelled.push(...(await lookUpCancelled(this.#client, this.#sender, ids.splice(0, MARKS_MAX))));
    for (const payment of lost.filter(each => each.sentIds?.some(id => cancelled.includes(id)))) {
      fail(payment, new KindlingError('cancelled', `The payment ${payment.id} is being cancelled.`), 'unknown');
    }
  }

  /** @param {Payment[]} payments @param {Draft} draft */
  async #send(payments, draft) {
    /** @type {Map<Signable, Payment>} */
    const signed = new Map();
    let bytes = 0;
    for (const payment of payments) {
      try {
        const body = draft.body({booking: payment.booking});
        const transaction = await signedAlone(body, draft.nonce + signed.size, this.#key);
        payment.attempts.push(idOf(transaction));
        payment.sentIds = latestIds(payment.sentIds, [idOf(transaction)]);
        signed.set(transaction, payment);
        bytes += encode('Transaction', transaction).length;
        if (bytes > REQUEST_BYTES_MAX) break;
      } catch (error) {
        if (!(error instanceof KindlingError)) throw error;
        payment.refusal = error;
      }
    }
    await this.onSigned();
    const verdicts = signed.size ? await offer(this.#client, [...signed.keys()]) : [];
    [...signed].forEach(([transaction, payment], i) => {
      const {reading, error} = verdicts[i];
      if (!error) payment.held = this.#held(transaction);
      else if (reading === 'refused' && error.code !== 'already-booked') payment.refusal = error;
    });
  }

  /** @param {Signable} [transaction] */
  #held(transaction) {
    const nonce = transaction && equal(transaction.body.sender, this.#sender) ? transaction.body.nonce : Infinity;
    return {id: transaction && idOf(transaction), nonce, millis: Date.now()};
  }

  /** @param {Payment[]} payments @returns the nonce behind which transactions of the account are stuck */
  async #lookUp(payments) {
    const marks = payments.map(payment => payment.booking.once);
    const {uses, missingNonce} = await lookUpMarks(this.#client, this.#sender, marks);
    payments.forEach((payment, i) => {
      payment.held = uses[i].state === 'unused' ? undefined : this.#held(uses[i].transaction);
      if (payment.held?.id) payment.sentIds = latestIds(payment.sentIds, [payment.held.id]);
      if (payment.refusal && !payment.held) fail(payment, payment.refusal, 'unknown');
      payment.refusal = undefined;
    });
    const final = payments.filter((_, i) => uses[i].state === 'final');
    await this.#prove(final);
    await this.#proveInherited(final.filter(payment => !payment.held?.id));
    return missingNonce;
  }

  /** @param {Payment[]} payments */
  async #prove(payments) {
    const proven = await this.#client.transactions(payments.flatMap(payment => payment.held?.id ?? []));
    for (const payment of payments) {
      const {id, booking, attempts, held} = payment;
      const final = proven.find(each => each.id === held?.id);
      const terms = final && paidUnder(final.body, this.#sender, booking.once);
      if (!final || !terms) continue;
      if (equal(encode('Booking', terms), encode('Booking', booking))) {
        Object.assign(payment, {final, paid: {id, transaction: final.id, isRepetition: !attempts.includes(final.id)}});
      } else {
        const error = new KindlingError('id-reused', `The id ${id} was paid with other terms, in ${final.id}.`, 422);
        fail(payment, error, 'not-made', final.id);
      }
    }
  }

  /** A fork has the marks of its origin, but not the transactions. @param {Payment[]} payments */
  async #proveInherited(payments) {
    // Each takes an address and a mark of the limited length of a request line.
    while (payments.length) {
      const some = payments.splice(0, MARKS_MAX / 2);
      const marks = some.map(payment => payment.booking.once);
      const booked = marks.map(mark => entries.booked(addressOf(this.#sender), mark));
      const proven = await this.#client.prove(booked, [], {marks});
      some.forEach((payment, i) => {
        if (accountIn(proven, booked[i]).nonce) payment.paid = {id: payment.id, isRepetition: true};
      });
    }
  }

  /**
   * Closes a gap that lasts, as the loser of a race for a mark leaves it.
   * @param {number} nonce
   * @param {Payment} any
   */
  async #fill(nonce, any) {
    await pause(RECHECK_MILLIS);
    if ((await lookUpMarks(this.#client, this.#sender, [any.booking.once])).missingNonce !== nonce) return;
    // With the full expiry, it gives way to a payment that another peer has taken for this nonce.
    const body = await this.#client.draft({notarisation: new Uint8Array(32)}, this.#sender);
    if (body.nonce === nonce) await offer(this.#client, [await signedAlone(body, nonce, this.#key)]);
  }
}

/** The calls of `Client#sendOnce`. */
export class OnceCalls {
  #payer;
  #timeoutMillis;
  /** @type {(Payment & {calledMillis: number, sinceMillis: number, end: () => void})[]} */
  #calls = [];

  /** @param {OncePayer} payer @param {number} timeoutMillis */
  constructor(payer, timeoutMillis) {
    this.#payer = payer;
    this.#timeoutMillis = timeoutMillis;
  }

  /** @type {(id: string, booking: Marked) => Promise<Paid>} */
  send(id, booking) {
    return new Promise((resolve, reject) => {
      /** @type {Payment} */
      const payment = {id, booking, attempts: []};
      const end = () => (payment.paid ? resolve(payment.paid) : reject(payment.failure));
      const call = Object.assign(payment, {calledMillis: Date.now(), sinceMillis: Date.now(), end});
      if (this.#calls.push(call) === 1) this.#run();
    });
  }

  async #run() {
    while (this.#calls.length) {
      const error = await this.#payer.advance(this.#calls).catch(failure => failure);
      const isLasting = error && (!(error instanceof KindlingError) || LASTING.includes(error.code));
      const oldest = this.#calls.find(call => !isUnderWay(call));
      for (const call of this.#calls.filter(isUnderWay)) {
        // A long queue may take its time, but later calls do not keep a stuck one waiting.
        if (oldest && oldest.calledMillis <= call.calledMillis + this.#timeoutMillis) call.sinceMillis = Date.now();
        else if (isLasting || Date.now() >= call.sinceMillis + this.#timeoutMillis) {
          const late = `The payment ${call.id} is not final yet. Send it again with the same id.`;
          fail(call, error ?? new KindlingError('not-yet', late), 'unknown');
        }
      }
      for (const call of this.#calls) if (!isUnderWay(call)) call.end();
      this.#calls = this.#calls.filter(isUnderWay);
      if (this.#calls.length && !oldest) await pause(POLL_MILLIS);
    }
  }
}
