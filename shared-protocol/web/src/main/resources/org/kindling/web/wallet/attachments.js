// Which files belong to a payment or a request.
import {addressOf, decode, files, fromBase64, hex, movements, requestId} from '../kindling/index.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('../kindling/files.js').ProvenFile} ProvenFile */

const REFRESH_MILLIS = 25_000;
/** Older lines of the history are looked at once. */
const RECENT_SUBJECTS = 32;

/**
 * The ids under which a transaction has files: those of its requests, and its own if it pays. A new file goes to the
 * requests, if there are any.
 * @param {{id: string, body: import('../kindling/schema.js').Fields<'Body'>}} transaction
 * @param {Uint8Array} [reader] a payer among several has only its own request
 * @returns {{shown: string[], attachable: string[]}}
 */
export function subjectsOf({id, body}, reader) {
  const {ask, answer} = body.cosign ?? body;
  const payee = addressOf(body.cosign?.account ?? body.sender);
  const own = ask?.shares.filter(share => hex(share.payer) === hex(reader ?? []));
  const asked = ask ? (own?.length ? own : ask.shares).map(share => ({...ask, ...share, payee})) : [];
  const answered = answer?.request ?? body.collect?.order;
  const requests = [...asked, ...(answered ? [answered] : [])].map(requestId);
  const paid = movements(body).length && !body.inherit ? [id] : [];
  return {shown: [...requests, ...paid], attachable: requests.length && !body.collect ? requests : paid};
}

/** The present files of the payments and requests that the wallet shows. They are not stored. */
export class Attachments {
  /** By the id to which they are attached. @type {Map<string, ProvenFile[]>} */
  #known = new Map();
  /** How often this wallet has changed a file. */
  changes = 0;
  /** @type {Set<string>} */
  #expired = new Set();
  #dueMillis = 0;
  #wallet;

  /** @param {Wallet} wallet */
  constructor(wallet) {
    this.#wallet = wallet;
  }

  /** Changes when a file comes or goes. */
  get state() {
    return [...this.#known.values()].flat().map(file => file.id);
  }

  /** @param {string[]} subjects */
  of(subjects) {
    return subjects.flatMap(id => this.#known.get(id) ?? []);
  }

  /** @type {(subjects: string[]) => Promise<ProvenFile[]>} also gives the removed ones */
  async load(subjects) {
    const all = await files.list(this.#wallet.client, {attachedTo: subjects, state: 'all'});
    subjects.forEach(id => this.#known.set(id, []));
    all.filter(file => file.state === 'present').forEach(file => this.#known.get(String(file.attachedTo))?.push(file));
    return all;
  }

  /** After a record of this wallet has become final, or its content has arrived. */
  expire() {
    this.changes++;
    this.#expired = new Set(this.#known.keys());
  }

  /** Never fails: the screen of a payment says why its files are missing. @param {() => void} onChange */
  async refresh(onChange) {
    const before = this.state.join();
    try {
      const {history, stored, account} = this.#wallet;
      const subjects = [
        ...(stored.requests ?? []).map(request => request.id),
        ...history.flatMap(({id, body}) => subjectsOf({id, body: decode('Body', fromBase64(body))}, account).shown)
      ];
      const isDue = Date.now() >= this.#dueMillis;
      if (isDue) this.#dueMillis = Date.now() + REFRESH_MILLIS;
      const wanted = subjects.filter(
        (id, i) => this.#expired.delete(id) || !this.#known.has(id) || (isDue && i < RECENT_SUBJECTS)
      );
      wanted.forEach(id => this.#known.set(id, this.of([id])));
      await this.load(wanted);
      if (this.state.join() !== before) onChange();
    } catch {
      // The recent ones are tried again when they are due.
    }
  }
}
