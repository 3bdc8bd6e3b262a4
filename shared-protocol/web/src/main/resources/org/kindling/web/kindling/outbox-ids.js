// The entries of an outbox that have payment ids.
import {fromBase64, fromHex} from './bytes.js';
import {decode} from './codec.js';
import {marked} from './marks.js';
import {OncePayer, latestIds} from './once.js';

/** @import {Payment} from './once.js' */
/** @import {Entry, OnFinal, SharedStore} from './outbox.js' */

/** A refused one is not sent again, but may still take effect. @param {Entry} entry */
const isFollowed = entry => entry.paymentId && entry.state !== 'expired';

/** Not the ticket, which a caller may use again for other terms. @param {Entry} entry */
const keyOf = entry => `${entry.sender} ${entry.paymentId} ${entry.transaction}`;

/** @type {(entry: Entry, payment?: Payment) => Entry} */
const noted = (entry, payment) =>
  payment?.sentIds?.some(id => !entry.sentIds?.includes(id))
    ? {...entry, sentIds: latestIds(entry.sentIds, payment.sentIds)}
    : entry;

/** @type {(entry: Entry, payment?: Payment) => Entry | undefined} */
function updated(entry, payment) {
  const {paid, failure, held} = payment ?? {};
  if (paid) return undefined;
  if (!failure) {
    const known = noted(entry, payment);
    return held && entry.state === 'waiting' ? {...known, state: 'pending'} : known;
  }
  const state = failure.outcome === 'not-made' ? 'expired' : 'refused';
  return {...entry, state, code: failure.code, reason: failure.message};
}

export class OnceEntries {
  #client;
  #key;
  #store;
  /** By sender. @type {Map<string, OncePayer>} */
  #payers = new Map();
  /** By {@link keyOf}. @type {Map<string, Payment>} */
  #payments = new Map();
  #flushed = Promise.resolve();

  /** @param {import('./client.js').Client} client @param {import('./keys.js').Key} key @param {SharedStore} store */
  constructor(client, key, store) {
    this.#client = client;
    this.#key = key;
    this.#store = store;
  }

  /** @param {OnFinal} [onFinal] */
  flush(onFinal) {
    return (this.#flushed = this.#flushed.catch(() => undefined).then(() => this.#flush(onFinal)));
  }

  /** @param {OnFinal} [onFinal] */
  async #flush(onFinal) {
    // From now on they cannot be discarded.
    if (this.#store.read().some(entry => isFollowed(entry) && !entry.isSignedHere)) {
      await this.#store.update(all => all.map(entry => (isFollowed(entry) ? {...entry, isSignedHere: true} : entry)));
    }
    const entries = this.#store.read().filter(entry => isFollowed(entry) && entry.isSignedHere);
    const payments = (this.#payments = new Map(entries.map(entry => [keyOf(entry), this.#paymentOf(entry)])));
    /** @type {unknown} */
    let postponed;
    for (const sender of new Set(entries.map(entry => entry.sender))) {
      await this.#advance(sender, entries).catch(error => (postponed = error));
    }
    for (const {final, paid} of payments.values()) if (final) await onFinal?.(final, paid);
    /** @param {Entry} entry */
    const next = entry => updated(entry, payments.get(keyOf(entry)));
    if (entries.some(entry => next(entry) !== entry)) {
      await this.#store.update(all => all.flatMap(entry => next(entry) ?? []));
    }
    for (const [key, {paid, failure}] of payments) if (paid || failure) payments.delete(key);
    if (postponed) throw postponed;
  }

  /** @param {string} sender @param {Entry[]} entries */
  async #advance(sender, entries) {
    const payer = this.#payers.get(sender) ?? new OncePayer(this.#client, this.#key, fromHex(sender));
    this.#payers.set(sender, payer);
    payer.onSigned = () => this.#store.update(all => all.map(each => noted(each, this.#payments.get(keyOf(each)))));
    const [wanted, refused] = [false, true].map(isRefused =>
      entries
        .filter(entry => entry.sender === sender && (entry.state === 'refused') === isRefused)
        .flatMap(entry => this.#payments.get(keyOf(entry)) ?? [])
    );
    if (wanted.length) await payer.advance(wanted);
    await payer.follow(refused);
  }

  /** @type {(entry: Entry) => Payment} */
  #paymentOf(entry) {
    const known = this.#payments.get(keyOf(entry));
    // The store knows what other outboxes have sent, and whether a cancelled entry was added again.
    const {paymentId: id = '', transaction, sentIds} = entry;
    if (known) return Object.assign(known, {sentIds});
    return {id, booking: marked(id, decode('Transaction', fromBase64(transaction)).body), attempts: [], sentIds};
  }
}
