// The files of a club. A proven record says what a file is and who added it; its state and its copies are the word of
// a peer.
import {hashFile, hex} from './bytes.js';
import {present} from './codec.js';
import {KindlingError, check} from './errors.js';
import {describe, hashOf, idOf, payloadOf, recordIn} from './file-records.js';
import {withOutcome} from './outcomes.js';
import {pause} from './waiting.js';

/** @import {Change, FileEntry} from './file-records.js' */
/** @typedef {import('./client.js').Client} Client */
/** @typedef {import('./peers.js').Peer} Peer */
/**
 * @typedef {FileEntry & {id: string, owner: string, attachedTo?: string, transaction: string, timeMillis: number}}
 *     Added `owner`: the first key of the account, in hex
 */
/**
 * @typedef {object} Reported
 * @property {'present' | 'removed' | 'erased'} state
 * @property {{erasureMillis: number, isRestorableByOwner: boolean}} [removal]
 * @property {boolean} isWhole whether the peer has all of it
 * @property {number} copies that the peer has checked, with its own
 * @property {number} claimed how many other peers say that they have it
 * @property {boolean} tooFew
 */
/** @typedef {Added & Reported} ProvenFile plain JSON */
/**
 * @typedef {object} Filter
 * @property {string[]} [attachedTo] ids of payments and requests
 * @property {boolean} [documents] only files that are attached to nothing
 * @property {string} [sha256]
 * @property {'present' | 'removed' | 'all'} [state] `present` by default
 */
/** @typedef {{signal?: AbortSignal, timeoutMillis?: number}} Patience for each wait; five minutes by default */
/** @typedef {{signal?: AbortSignal, onProgress?: (share: number) => void}} Transfer */

const PAGE_FILES = 500;
const PAGES_MAX = 200;
const QUERY_IDS = 32;
/** With more ids, one list of all files is cheaper. */
const FILTER_IDS_MAX = 256;
const UPLOAD_BYTES = 512 * 1024;
const DOWNLOAD_BYTES = 1024 * 1024;
/** A transfer needs about 100 kbit/s. */
const CHUNK_MILLIS = 90_000;
const QUESTION_MILLIS = 15_000;
/** After the last part a peer reads the whole file, at least this fast. */
const VERIFIED_BYTES_PER_MILLI = 10_000;
const MEMORY_BYTES_MAX = 2 ** 30;
const POLL_MILLIS = 250;
const WAIT_MILLIS = 300_000;
const ATTEMPTS_MAX = 12;
const BUSY = ['too-many-transfers', 'busy'];

/** By the id of the transaction, and then of the file. @type {WeakMap<Client, Map<string, Map<string, Added>>>} */
const provenRecords = new WeakMap();

/** @type {(error: unknown, codes: string[]) => boolean} */
const hasCode = (error, codes) => error instanceof KindlingError && codes.includes(error.code);

/** @param {AbortSignal | undefined} signal */
const checkRunning = signal => check(!signal?.aborted, 'aborted', 'This was stopped.');

/**
 * A peer of an earlier release is named as the reason only if no other peer has one.
 * @template T
 * @param {Client} client
 * @param {(peer: Peer) => Promise<T>} call
 */
async function ask(client, call) {
  /** @type {unknown} */
  let other;
  try {
    return await client.ask(peer =>
      call(peer).catch(error => {
        if (!hasCode(error, ['unknown-path', 'unreachable'])) other = error;
        throw error;
      })
    );
  } catch (error) {
    if (!hasCode(error, ['unknown-path'])) throw error;
    throw other ?? new KindlingError('no-files', 'No peer that answers knows files. Update Kindling there.', 404);
  }
}

/** @type {<T>(call: () => Promise<T>) => Promise<T>} */
async function repeatedWhileBusy(call) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await call();
    } catch (error) {
      if (!hasCode(error, BUSY) || attempt === ATTEMPTS_MAX) throw error;
      await pause(POLL_MILLIS);
    }
  }
}

/**
 * @template T
 * @param {() => Promise<T | false | undefined>} look
 * @param {Patience} patience
 * @param {string} failure
 * @returns {Promise<T>}
 */
async function until(look, {signal, timeoutMillis = WAIT_MILLIS}, failure) {
  for (const end = Date.now() + timeoutMillis; ; await pause(POLL_MILLIS, signal)) {
    checkRunning(signal);
    const found = await look();
    if (found) return found;
    check(Date.now() < end, 'not-yet', failure);
  }
}

/** @type {(transaction: import('./proofs.js').ProvenTransaction) => Map<string, Added>} */
function addedBy({id: transaction, body, timeMillis}) {
  const record = recordIn(body);
  if (record?.kind !== 'add') return new Map();
  const {files, attachedTo} = record;
  return new Map(
    files.map(entry => {
      const id = idOf(body.sender, entry, attachedTo);
      return [id, {...entry, id, owner: hex(body.sender), attachedTo, transaction, timeMillis}];
    })
  );
}

/** @type {(answer: any) => Reported} */
const reported = ({state, removal, isWhole, copies, claimed, tooFew}) => ({
  state: state === 'present' || state === 'removed' ? state : 'erased',
  removal: removal
    ? {erasureMillis: Date.parse(removal.erasure) || 0, isRestorableByOwner: Boolean(removal.restorableByOwner)}
    : undefined,
  isWhole: Boolean(isWhole),
  copies: Number(copies) || 0,
  claimed: Number(claimed) || 0,
  tooFew: Boolean(tooFew)
});

/**
 * Leaves out each file that no final record has.
 * @type {(client: Client, answers: any[]) => Promise<ProvenFile[]>}
 */
async function proven(client, answers) {
  // Without validators, a block can be replaced.
  const records = (client.charter.rules.voting && provenRecords.get(client)) || new Map();
  provenRecords.set(client, records);
  const ids = [...new Set(answers.map(answer => String(answer.transaction)))].filter(id => !records.has(id));
  for (const transaction of await client.transactions(ids)) records.set(transaction.id, addedBy(transaction));
  return [...new Map(answers.map(answer => [answer.id, answer])).values()].flatMap(answer => {
    const added = records.get(answer.transaction)?.get(answer.id);
    return added ? [{...added, ...reported(answer)}] : [];
  });
}

/** @type {(client: Client, filter: Record<string, string>) => Promise<any[]>} */
async function pages(client, filter) {
  const query = new URLSearchParams({...filter, count: String(PAGE_FILES)});
  const answers = [];
  for (let count = 0; count < PAGES_MAX; count++) {
    const page = await ask(client, peer => peer.json(`/v1/files?${query}`));
    answers.push(...page.files.slice(0, PAGE_FILES));
    if (!page.next) break;
    query.set('after', page.next);
  }
  return answers;
}

/**
 * The final files that this key may read, newest first. A peer can leave one out, but cannot invent or rename one.
 * @type {(client: Client, filter?: Filter) => Promise<ProvenFile[]>}
 */
export async function list(client, {attachedTo, documents, sha256, state = 'present'} = {}) {
  const query = {state, ...(sha256 && {sha256}), ...(documents && {attachedTo: 'none'})};
  const subjects = new Set(attachedTo);
  const answers = [];
  if (!attachedTo || subjects.size > FILTER_IDS_MAX) answers.push(...(await pages(client, query)));
  else {
    for (const rest = [...subjects]; rest.length; ) {
      answers.push(...(await pages(client, {...query, attachedTo: rest.splice(0, QUERY_IDS).join()})));
    }
  }
  /** @param {{attachedTo?: string, sha256: string}} file */
  const matches = file =>
    (!attachedTo || subjects.has(file.attachedTo ?? '')) &&
    !(documents && file.attachedTo) &&
    (!sha256 || file.sha256 === sha256);
  const files = (await proven(client, answers.filter(matches))).filter(matches);
  return files.reverse().sort((a, b) => b.timeMillis - a.timeMillis);
}

/** @param {string} id */
const pathOf = id => `/v1/files/${hex(hashOf(id))}`;

/**
 * Nothing if no final record has it, or if this key may not read it.
 * @type {(client: Client, id: string) => Promise<ProvenFile | undefined>}
 */
export async function find(client, id) {
  const path = pathOf(id);
  try {
    const answer = await ask(client, peer => peer.json(path));
    return (await proven(client, [answer])).find(file => file.id === id.toLowerCase());
  } catch (error) {
    if (hasCode(error, ['unknown-file'])) return undefined;
    throw error;
  }
}

/**
 * Fails with the reason unless a peer would store so many further bytes of this account.
 * @type {(client: Client, owner: Uint8Array, size: number) => Promise<void>}
 */
export const checkRoom = (client, owner, size) =>
  ask(client, async peer => {
    const {refusal} = await peer.json(`/v1/file-space?${new URLSearchParams({owner: hex(owner), bytes: `${size}`})}`);
    if (!refusal) return;
    throw new KindlingError(String(refusal.reason), `${refusal.words}; ${refusal.remedy}`.slice(0, 300), 422);
  });

/**
 * Gives a peer the content of a listed file, from where it lacks it. That also repairs a lost file.
 * @type {(client: Client, id: string, content: Blob, options?: Transfer) => Promise<void>}
 */
export async function upload(client, id, content, {onProgress, signal} = {}) {
  const path = `${pathOf(id)}/content`;
  /** @param {Peer} peer */
  const uploadTo = async peer => {
    /** @type {(from: number, to: number) => Promise<number>} */
    const put = async (from, to) => {
      const chunk = await content.slice(from, to).arrayBuffer();
      try {
        return (await repeatedWhileBusy(() => peer.put(`${path}?offset=${from}`, chunk, CHUNK_MILLIS))).received;
      } catch (error) {
        const mayBeVerifying = from === to || to >= content.size;
        if (!mayBeVerifying || !hasCode(error, ['unreachable'])) throw error;
        const received = await verified(peer, path, content.size, signal);
        // Nothing has arrived, and another peer may do better.
        if (received === from && from !== to) throw error;
        check(received > 0 || from === 0, 'wrong-content', 'The peer has discarded the bytes of the file.');
        return received;
      }
    };
    // Another upload of the same content may be ahead, and so the peer says where to go on.
    for (let at = await put(0, 0), setbacks = 0; at !== content.size && !signal?.aborted; ) {
      check(at >= 0 && at < content.size && setbacks < ATTEMPTS_MAX, 'incomplete', 'The peer does not take the file.');
      onProgress?.(at / content.size);
      const next = await put(at, at + UPLOAD_BYTES);
      if (next < Math.min(content.size, at + UPLOAD_BYTES)) setbacks++;
      at = next;
    }
  };
  // The peer has then discarded what another client had begun wrongly.
  await ask(client, peer =>
    uploadTo(peer).catch(error => (hasCode(error, ['wrong-content']) ? uploadTo(peer) : Promise.reject(error)))
  );
  checkRunning(signal);
}

/**
 * How much a peer has once it has verified an upload. That can take longer than a proxy waits for the answer, and a
 * browser does not show the proxy's error.
 * @type {(peer: Peer, path: string, size: number, signal?: AbortSignal) => Promise<number>}
 */
async function verified(peer, path, size, signal) {
  const look = () =>
    peer
      .put(`${path}?offset=${size}`, new ArrayBuffer(0), QUESTION_MILLIS)
      .catch(error => (hasCode(error, BUSY) ? undefined : Promise.reject(error)));
  const timeoutMillis = CHUNK_MILLIS + size / VERIFIED_BYTES_PER_MILLI;
  return (await until(look, {signal, timeoutMillis}, 'The peer has not verified the file yet.')).received;
}

/**
 * The content, with the SHA-256 of the proven record. Goes on at another peer if one fails or sends other bytes.
 * @type {(client: Client, id: string, options?: Transfer & {bytesMax?: number}) => Promise<Uint8Array>}
 */
export async function get(client, id, {onProgress, signal, bytesMax = MEMORY_BYTES_MAX} = {}) {
  const file = await find(client, id);
  check(file, 'unknown-file', 'No final record that this key may read has this file.');
  check(file.state !== 'erased', 'erased-file', 'This file is erased.');
  check(file.size <= bytesMax, 'file-too-large', `The file has more than ${bytesMax} bytes. Use kindling file get.`);
  const bytes = new Uint8Array(file.size);
  let from = 0;
  await ask(client, async peer => {
    // A peer is not blamed for what an earlier one has sent.
    for (let isResumed = from > 0; ; isResumed = false) {
      while (from < bytes.length && !signal?.aborted) {
        onProgress?.(from / bytes.length);
        const range = {from, to: Math.min(bytes.length, from + DOWNLOAD_BYTES)};
        const chunk = await repeatedWhileBusy(() => peer.bytes(`${pathOf(id)}/content`, CHUNK_MILLIS, range));
        check(chunk.length === range.to - from, 'forged-file', 'The peer has sent other bytes than those of the file.');
        bytes.set(chunk, from);
        from = range.to;
      }
      if (signal?.aborted || hex(await hashFile(new Blob([bytes]))) === file.sha256) return;
      from = 0;
      check(isResumed, 'forged-file', 'The peer has sent other bytes than those of the file.');
    }
  });
  checkRunning(signal);
  return bytes;
}

/**
 * Sends a record, and waits until it is final.
 * @type {(client: Client, record: import('./file-records.js').FileRecord, patience: Patience) => Promise<void>}
 */
async function settle(client, record, patience) {
  const id = await client.send(payloadOf(record));
  const late = `The transaction ${id} is not final yet; it may still take effect.`;
  await until(async () => (await client.transactions([id]))[0], patience, late).catch(error => {
    throw withOutcome(error, {outcome: 'unknown', id});
  });
}

/**
 * Waits until so many other peers have passed an audit by the peer in use.
 * @type {(client: Client, id: string, copies: number, patience?: Patience) => Promise<ProvenFile>}
 */
export const awaitCopies = (client, id, copies, patience = {}) =>
  until(
    () => find(client, id).then(file => file && file.copies - Number(file.isWhole) >= copies && file),
    patience,
    `Fewer than ${copies} other peers have a checked copy so far. Start more peers that store files.`
  );

/**
 * Lists a file as the sender's, and uploads it. After a failure the same call goes on, and lists nothing twice.
 * @param {Client} client
 * @param {Blob} content such as a `File`, or what `openAsBlob` of Node gives
 * @param {Patience & {name: string, attachedTo?: string, copies?: number,
 *     onProgress?: (step: 'reading' | 'uploading', share: number) => void}} options
 * @returns {Promise<ProvenFile>}
 */
export async function add(client, content, {name, attachedTo, copies = 0, onProgress, ...patience}) {
  const owner = client.sender;
  check(owner, 'no-key', 'Connect with a key in order to send.');
  const entry = await describe(content, name, share => onProgress?.('reading', share));
  const id = idOf(owner, entry, attachedTo);
  if (await needsRecord(client, owner, entry, attachedTo)) {
    checkRunning(patience.signal);
    await settle(client, {kind: 'add', files: [entry], attachedTo}, patience);
    check((await find(client, id))?.state === 'present', 'file-unchanged', 'The account has too many files.');
  }
  await upload(client, id, content, {signal: patience.signal, onProgress: share => onProgress?.('uploading', share)});
  return awaitCopies(client, id, copies, patience);
}

/**
 * Whether a file is not listed yet. Fails if its record would have no effect, or if no peer has room for it.
 * @type {(client: Client, owner: Uint8Array, entry: FileEntry, attachedTo?: string) => Promise<boolean>}
 */
export async function needsRecord(client, owner, entry, attachedTo) {
  const id = idOf(owner, entry, attachedTo);
  const equal = await list(client, {sha256: entry.sha256, state: 'all'});
  const known = equal.find(file => file.id === id);
  if (known?.state === 'present') return false;
  const isImposed = known?.state === 'removed' && !present(known.removal).isRestorableByOwner;
  check(!isImposed, 'file-imposed', 'An administrator has removed this file. Ask one to restore it.');
  if (!equal.some(file => file.isWhole && file.state !== 'erased')) await checkRoom(client, owner, entry.size);
  return true;
}

/** @type {(kind: Change) => (client: Client, ids: string[], patience?: Patience) => Promise<ProvenFile[]>} */
const changing =
  kind =>
  async (client, ids, patience = {}) => {
    const all = async () => {
      const files = [];
      for (const id of ids) {
        const file = await find(client, id);
        check(file, 'unknown-file', `No final record that this key may read has the file ${id}.`);
        files.push(file);
      }
      return files;
    };
    await all();
    await settle(client, {kind, ids}, patience);
    const files = await all();
    check(
      files.every(file => (file.state === 'present') === (kind === 'restore')),
      'file-unchanged',
      'A file is erased already, or only its owner or an administrator can change it.'
    );
    return files;
  };

/** The files can be restored for 30 days, and are then erased. */
export const remove = changing('remove');

export const restore = changing('restore');

/** Removes the files; they are erased at once when enough administrators have asked for that. */
export const erase = changing('erase');
