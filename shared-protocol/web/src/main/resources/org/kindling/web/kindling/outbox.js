// Transactions that are not final yet. Each is signed once and stored before it is sent, so none is made twice.
import {addressOf} from './addresses.js';
import {base64, fromBase64, fromHex, hex, random} from './bytes.js';
import {accountIn} from './client.js';
import {decode, encode} from './codec.js';
import {KindlingError} from './errors.js';
import {missingSignatures, signed, transactionId} from './messages.js';
import {isRefusal} from './peers.js';

/** @typedef {import('./codec.js').Message} Message */
/**
 * @typedef {object} Entry plain JSON
 * @property {string} ticket names it before it has an id
 * @property {string} sender the first key of the account, in hex
 * @property {string} transaction in Base64; it has only the payload until it is signed
 * @property {number} timeMillis when it was added
 * @property {'waiting' | 'pending' | 'refused' | 'expired' | 'unproven'} state `unproven`: the account has used its
 *     nonce, but no peer proves that this transaction did
 * @property {string} [id] once it is signed
 * @property {number} [sentMillis] when a peer last accepted it
 * @property {string} [reason] of a refusal, by the word of the peers
 */
/** @typedef {{read: () => Entry[], write: (entries: Entry[]) => void}} Store durable and synchronous */

const RESEND_MILLIS = 10_000;
const TIME_MIN = 1e12;

/** @type {(entry: Entry) => Message} */
export const transactionOf = entry => decode('Transaction', fromBase64(entry.transaction));

/** @param {Entry} entry */
export const isOpen = entry => entry.state === 'waiting' || entry.state === 'pending';

export class Outbox {
  #client;
  #key;
  #store;

  /** @param {import('./client.js').Client} client @param {import('./keys.js').Key} key @param {Store} store */
  constructor(client, key, store) {
    this.#client = client;
    this.#key = key;
    this.#store = store;
  }

  /**
   * Stores a payload; needs no connection.
   * @param {Message} payload
   * @param {Uint8Array} [sender] the first key of the account
   */
  add(payload, sender = this.#key.publicKey) {
    this.#append({sender: hex(sender), transaction: base64(encode('Transaction', {body: payload}))});
  }

  /** @param {Message} transaction with all its signatures */
  addSigned(transaction) {
    const id = hex(transactionId(transaction.body));
    if (this.#store.read().some(entry => entry.id === id && isOpen(entry))) return;
    this.#append({id, sender: hex(transaction.body.sender), transaction: base64(encode('Transaction', transaction))});
  }

  /** @param {Pick<Entry, 'sender' | 'transaction' | 'id'>} entry */
  #append(entry) {
    this.#store.write([
      ...this.#store.read(),
      {...entry, ticket: hex(random(8)), timeMillis: Date.now(), state: 'waiting'}
    ]);
  }

  /** @param {string} ticket of an entry that has failed or is not signed yet; any other stays */
  discard(ticket) {
    this.#store.write(this.#store.read().filter(entry => entry.ticket !== ticket || (entry.id && isOpen(entry))));
  }

  /**
   * Sends what waits, in order, and removes what is final. Fails if no peer can be used; nothing is lost then.
   * @param {(transaction: import('./proofs.js').ProvenTransaction) => void} [onFinal] called before the removal
   */
  async flush(onFinal) {
    for (const {ticket} of this.#store.read().filter(entry => entry.state !== 'expired')) {
      const entry = this.#find(ticket);
      if (!entry) continue;
      const address = addressOf(fromHex(entry.sender));
      const proven = await this.#client.prove([address], entry.id ? [entry.id] : []);
      const {nonce} = accountIn(proven, address);
      const {body} = transactionOf(entry);
      const now = body.expiry >= TIME_MIN ? proven.timeMillis : proven.header.height;
      if (proven.transactions.length) {
        onFinal?.(proven.transactions[0]);
        this.#store.write(this.#store.read().filter(other => other.ticket !== ticket));
      } else if (!entry.id) {
        await this.#sign(entry, nonce);
      } else if (entry.state === 'refused') {
        continue;
      } else if (nonce > body.nonce) {
        this.#update(ticket, {state: 'unproven'});
        this.#client.peers.leave(this.#client.peers.all[0]);
      } else if (now > body.expiry) {
        this.#update(ticket, {state: 'expired'});
      } else if (Date.now() > (entry.sentMillis ?? 0) + RESEND_MILLIS) {
        // The peer that accepted it may not have passed it on.
        if (entry.sentMillis) this.#client.peers.leave(this.#client.peers.all[0]);
        await this.#send(entry);
      }
    }
  }

  /**
   * Takes the lowest free nonce. So a payment that is repeated after a false refusal competes with the first one.
   * @param {Entry} entry
   * @param {number} finalNonce
   */
  async #sign(entry, finalNonce) {
    const body = await this.#client.draft(transactionOf(entry).body, fromHex(entry.sender));
    // Another tab may have signed or discarded it meanwhile.
    if (this.#find(entry.ticket)?.transaction !== entry.transaction) return;
    const taken = this.#store.read().filter(other => other.id && isOpen(other) && other.sender === entry.sender);
    const nonce = Math.max(finalNonce, ...taken.map(other => transactionOf(other).body.nonce + 1));
    const transaction = signed({body: {...body, nonce}}, this.#key);
    if (missingSignatures(transaction)) {
      this.#update(entry.ticket, {state: 'expired', reason: 'several keys must sign for this account'});
      return;
    }
    const change = {id: hex(transactionId(transaction.body)), transaction: base64(encode('Transaction', transaction))};
    this.#update(entry.ticket, change);
    await this.#send({...entry, ...change});
  }

  /** @param {Entry} entry */
  async #send(entry) {
    try {
      await this.#client.submit(transactionOf(entry));
      this.#update(entry.ticket, {state: 'pending', sentMillis: Date.now()});
    } catch (error) {
      if (!isRefusal(error) || !(error instanceof KindlingError) || error.status === 403) throw error;
      this.#update(
        entry.ticket,
        entry.sentMillis ? {sentMillis: Date.now()} : {state: 'refused', reason: error.message}
      );
    }
  }

  /** @param {string} ticket */
  #find(ticket) {
    return this.#store.read().find(entry => entry.ticket === ticket);
  }

  /** @type {(ticket: string, change: Partial<Entry>) => void} */
  #update(ticket, change) {
    this.#store.write(this.#store.read().map(entry => (entry.ticket === ticket ? {...entry, ...change} : entry)));
  }
}
