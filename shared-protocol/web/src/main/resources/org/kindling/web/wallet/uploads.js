// Files on their way to the club. Each step is stored together with the change of the outbox that it causes, so a
// closed tab or a second one neither loses a file nor lists it twice. Payments never wait for a step.
import {random} from '../kindling/bytes.js';
import {fileRecords, files, fromHex, hex, isOpen} from '../kindling/index.js';
import {subjectsOf} from './attachments.js';
import * as contents from './contents.js';
import {t} from './language.js';
import {demand, hasCode} from './refusals.js';
import * as storage from './storage.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('../kindling/file-records.js').FileEntry} FileEntry */
/** @typedef {{entry: FileEntry, content: string, bytes: ArrayBuffer}} Chosen `content`: a new key for contents.js */
/**
 * @typedef {object} Upload plain JSON
 * @property {string} key the id of the file; until its payment is final, the ticket of that
 * @property {'payment' | 'room' | 'record' | 'content'} stage what it waits for, in this order
 * @property {string} [ticket] of the payment or the record in the outbox
 * @property {FileEntry} entry
 * @property {string} content
 * @property {string} owner
 * @property {string} [attachedTo]
 * @property {boolean} [wasListed] whether the file was in the ledger before this upload
 */

const RETRY_MILLIS = 2_000;
const RETRY_MILLIS_MAX = 600_000;

/** @type {(entry: FileEntry, bytes: ArrayBuffer) => Chosen} */
export const chosen = (entry, bytes) => ({entry, bytes, content: hex(random(8))});

/** Deletes the bytes that no wallet of this browser needs any more. */
export const dropUnneeded = () =>
  contents
    .dropOthers(async () => {
      await storage.load();
      return storage.networks().flatMap(each => (storage.read(each)?.uploads ?? []).map(upload => upload.content));
    })
    .catch(() => undefined);

/** @type {(upload: Pick<Upload, 'entry' | 'content' | 'owner'>, attachedTo?: string) => Upload} */
function bound({entry, content, owner}, attachedTo) {
  return {key: fileRecords.idOf(fromHex(owner), entry, attachedTo), stage: 'room', entry, content, owner, attachedTo};
}

/** A file that is chosen again keeps its place, and takes the new bytes. @param {Upload[]} uploads */
function distinct(uploads) {
  /** @type {Map<string, Upload>} */
  const all = new Map();
  uploads.forEach(upload => all.set(upload.key, {...(all.get(upload.key) ?? upload), content: upload.content}));
  return [...all.values()];
}

export class Uploads {
  /** By key, as this tab knows it. @type {Map<string, {share?: number, failure?: unknown}>} */
  progress = new Map();
  /** By key. @type {Map<string, {pauseMillis: number, dueMillis: number}>} */
  #retries = new Map();
  #isRunning = false;
  #isDue = false;
  #mayHaveUnneeded = true;
  #wallet;
  #signal;
  #onChange;

  /** @param {Wallet} wallet @param {AbortSignal} signal @param {() => void} onChange */
  constructor(wallet, signal, onChange) {
    this.#wallet = wallet;
    this.#signal = signal;
    this.#onChange = onChange;
  }

  get all() {
    return this.#wallet.stored.uploads ?? [];
  }

  /** The account that adds files: the shown one, unless several must sign for it. */
  get owner() {
    const {account, key} = this.#wallet;
    return this.#wallet.signersNeeded(account) > 1 ? key.publicKey : account;
  }

  /** @type {(file: Chosen, subjects: (string | undefined)[]) => Promise<void>} `undefined` for a document */
  async add(file, subjects) {
    const added = subjects.map(id => bound({...file, owner: hex(this.owner)}, id));
    await this.#change(uploads => distinct([...uploads, ...added]));
    await this.#keep(file);
  }

  /**
   * Sends a payment or a request, and attaches the file once that is final: until then its id can change.
   * @type {(payload: import('../kindling/payloads.js').Payload, sender: Uint8Array, file: Chosen) => Promise<void>}
   */
  async sendWith(payload, sender, file) {
    const waiting = {entry: file.entry, content: file.content, owner: hex(this.owner)};
    await this.#wallet.send(payload, sender, ({uploads = []}, ticket) => ({
      uploads: [...uploads, {...waiting, key: ticket, ticket, stage: 'payment'}]
    }));
    await this.#keep(file);
  }

  /** If the browser has no room, the upload says so. @param {Chosen} file */
  async #keep({content, bytes}) {
    await contents.keep(content, bytes).catch(() => undefined);
    this.#retries.clear();
    this.advance();
  }

  /** Called while the outbox still has the entry. @param {import('../kindling/proofs.js').ProvenTransaction} final */
  async onFinal(final) {
    const {id, body} = final;
    if (!this.all.length) return;
    await this.#change((uploads, outbox) => {
      /** Another attempt or a copy may have made it. @param {import('../kindling/outbox.js').Entry} entry */
      const isMade = entry =>
        entry.id === id ||
        entry.attempts?.includes(id) ||
        (entry.isCopied && isOpen(entry) && entry.sender === hex(body.sender) && entry.sharedNonce === body.nonce);
      const tickets = outbox.filter(isMade).map(entry => entry.ticket);
      return distinct(
        uploads.flatMap(upload => {
          if (!tickets.includes(upload.ticket ?? '')) return upload;
          if (upload.stage === 'record') return {...upload, stage: 'content', ticket: undefined, wasListed: false};
          return subjectsOf(final).attachable.map(subject => bound(upload, subject));
        })
      );
    });
  }

  /** The entry of the outbox for which it waits; nothing if that is gone. @param {Upload} upload */
  awaited(upload) {
    return this.#wallet.stored.outbox.find(entry => entry.ticket === upload.ticket);
  }

  /** @param {Upload} upload */
  async retry(upload) {
    this.#retries.clear();
    this.progress.delete(upload.key);
    if (upload.stage === 'record') await this.#wallet.outbox.hide(String(upload.ticket));
    await this.#replace(upload, {stage: 'room', ticket: undefined});
    this.advance();
  }

  /** A file that it has listed without its content is also removed. @param {Upload} upload */
  async cancel(upload) {
    const {key, stage, owner, ticket} = upload;
    if (stage === 'content' && !upload.wasListed) {
      await this.#wallet.send(fileRecords.payloadOf({kind: 'remove', ids: [key]}), fromHex(owner));
    }
    if (stage === 'record') await this.#wallet.outbox.hide(String(ticket));
    await this.#drop(key);
    await dropUnneeded();
  }

  /** Takes each step that is possible now, and never fails. */
  async advance() {
    this.#isDue = true;
    if (this.#isRunning) return;
    this.#isRunning = true;
    try {
      while (this.#isDue && !this.#signal.aborted) {
        this.#isDue = false;
        for (const {key} of this.all) await this.#attempt(key);
        if (this.#mayHaveUnneeded && this.#wallet.stored.uploads) await dropUnneeded();
        this.#mayHaveUnneeded = false;
      }
    } catch {
      // The wallet was closed or removed.
    } finally {
      this.#isRunning = false;
    }
  }

  /** @param {string} key */
  async #attempt(key) {
    const upload = this.all.find(each => each.key === key);
    const {pauseMillis = RETRY_MILLIS, dueMillis = 0} = this.#retries.get(key) ?? {};
    if (!upload || upload.ticket || Date.now() < dueMillis) return;
    try {
      await (upload.stage === 'room' ? this.#list(upload) : this.#transfer(upload));
      this.#retries.delete(key);
      this.progress.delete(key);
    } catch (failure) {
      this.progress.set(key, {failure});
      if (!hasCode(failure, 'unreachable')) {
        const next = {pauseMillis: Math.min(2 * pauseMillis, RETRY_MILLIS_MAX), dueMillis: Date.now() + pauseMillis};
        this.#retries.set(key, next);
      }
    }
    if (!this.#signal.aborted) this.#onChange();
  }

  /** @param {Upload} upload */
  async #list(upload) {
    const {key, entry, attachedTo} = upload;
    const owner = fromHex(upload.owner);
    // Payments share the outbox, and must not wait behind the many records of a split bill.
    const open = this.all.filter(other => other.stage === 'record').flatMap(other => this.awaited(other) ?? []);
    if (open.some(isOpen)) return;
    demand(await contents.has(upload.content), t('fileNotKept'));
    if (!(await files.needsRecord(this.#wallet.client, owner, entry, attachedTo))) {
      this.#isDue = true;
      return this.#replace(upload, {stage: 'content', wasListed: upload.wasListed ?? true});
    }
    const record = fileRecords.payloadOf({kind: 'add', files: [entry], attachedTo});
    return this.#wallet.send(record, owner, ({uploads = []}, ticket) => {
      const now = uploads.find(each => each.key === key && each.stage === 'room');
      return now && {uploads: uploads.map(each => (each === now ? {...now, stage: 'record', ticket} : each))};
    });
  }

  /** @param {Upload} upload */
  async #transfer({key, content}) {
    const bytes = await contents.read(content);
    demand(bytes, t('fileNotKept'));
    /** @param {number} share */
    const onProgress = share => {
      this.progress.set(key, {share});
      this.#onChange();
    };
    await files.upload(this.#wallet.client, key, new Blob([bytes]), {signal: this.#signal, onProgress});
    this.#wallet.attachments.expire();
    await this.#drop(key);
    this.#wallet.refresh();
  }

  /** @param {string} key */
  async #drop(key) {
    await this.#change(uploads => uploads.filter(each => each.key !== key));
    this.#mayHaveUnneeded = true;
  }

  /** Unless another tab has taken it further. @type {(upload: Upload, change: Partial<Upload>) => Promise<void>} */
  #replace({key, stage, ticket}, change) {
    /** @param {Upload} each */
    const isSame = each => each.key === key && each.stage === stage && each.ticket === ticket;
    return this.#change(uploads => uploads.map(each => (isSame(each) ? {...each, ...change} : each)));
  }

  /** @param {(uploads: Upload[], outbox: import('../kindling/outbox.js').Entry[]) => Upload[]} change */
  #change(change) {
    return this.#wallet.store(({uploads = [], outbox}) => ({uploads: change(uploads, outbox)}));
  }
}
