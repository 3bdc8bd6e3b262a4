// Transactions that are not final yet. Each is stored before it is sent, and gets another nonce only once another
// transaction is final with its first one. So none is made twice; see docs/decisions/0033.
import {addressOf} from './addresses.js';
import {base64, fromBase64, fromHex, hex, random} from './bytes.js';
import {decode, encode} from './codec.js';
import {draftFor} from './drafts.js';
import {KindlingError} from './errors.js';
import {marked} from './marks.js';
import {missingSignatures, signedAsync} from './messages.js';
import {OnceEntries} from './outbox-ids.js';
import {failureOf, findOutcomes, isIrrefutable, sentBy} from './outcomes.js';
import {KINDS} from './payloads.js';
import {isRefusal} from './peers.js';
import {depositOf} from './pledges.js';
import {accountIn, expiryOf} from './state.js';
import {idOf, mustWait, offer} from './submissions.js';
import {unreachable} from './waiting.js';

/** @import {Fields} from './schema.js' */
/** @import {Message} from './codec.js' */
/** @typedef {import('./proofs.js').ProvenTransaction} ProvenTransaction */
/** @typedef {(transaction: ProvenTransaction, paid?: import('./once.js').Paid) => unknown} OnFinal */
/**
 * @typedef {object} Entry plain JSON
 * @property {string} ticket names it, whatever id it gets
 * @property {string} sender the first key of the account, in hex
 * @property {string} transaction in Base64; it has only the payload until it is signed
 * @property {number} timeMillis when it was added
 * @property {'waiting' | 'pending' | 'refused' | 'expired' | 'unproven'} state `unproven`: the account has used its
 *     nonce, but no peer proves which transaction did, or this key may no longer read the account, or it is from
 *     before a fork, or a checked child denies it; `expired`: it was not made, and never will be
 * @property {string} [id] once it is signed
 * @property {string} [paymentId] the ledger makes such an entry count once, so its signatures and `id` are not stored
 * @property {string[]} [sentIds] with a payment id: its latest transactions, which its owner may cancel
 * @property {number} [sentMillis] when a peer last accepted it
 * @property {string} [reason] of a refusal, by the word of the peers
 * @property {string} [code] the same for programs: that of the peer's refusal, or a key of {@link REASONS}
 * @property {boolean} [isSignedHere] whether the outbox has signed it, and so may sign it again
 * @property {number} [sharedNonce] that of an earlier attempt which it repeats, and which may still take effect
 * @property {string} [network] in which it was added, and its nonces count, in hex
 * @property {string[]} [attempts] the ids of those earlier attempts
 * @property {number} [sharedExpiry] with which all its copies sign, so that they know their payment from an equal one
 * @property {boolean} [isCopied] whether another outbox may have it too, with the same nonce
 * @property {number} [seenNonce] the final nonce of the account, as this device knew it when the entry was added
 * @property {string[]} [counted] the ids of final, equal transactions that other entries account for
 * @property {boolean} [isVoid] whether a refused one can no longer take effect
 * @property {boolean} [isHidden] see {@link Outbox#hide}
 */
/** @typedef {{id: string, sender?: Uint8Array, ticket?: string}} WithId */
/** @typedef {{read: () => Entry[], write: (entries: Entry[]) => void}} Store durable and synchronous; for one outbox */
/**
 * @typedef {object} SharedStore for several outboxes at a time, as in the tabs of a browser
 * @property {() => Entry[]} read may lack the latest changes of the others
 * @property {(change: (entries: Entry[]) => Entry[]) => Promise<void>} update one atomic and durable transaction
 */

const RESEND_MILLIS = 10_000;
/** After so long without a signature, its member may have given up and made the payment elsewhere. */
const WAITED_MILLIS = 5_000;
/** Refusals that last, because the ledger has what the payload was meant to do, or the opposite. */
const SETTLED = ['already-booked', 'request-closed', 'no-such-debt'];
const REASONS = {
  'several-signers': 'several keys must sign for this account',
  'sent-elsewhere': 'the same was sent from another tab or device meanwhile',
  'no-access': 'this key no longer signs for the account, and may not read it',
  'other-network': 'it is from before a fork, which may have inherited it',
  denied: 'the checked child denies it; discard it to pay again, which could count twice',
  cancelled: 'its account has cancelled it',
  'transaction-failed': 'it was no longer valid at its turn',
  displaced: 'the account sent something else first'
};

/** @type {(entry: Entry) => Fields<'Transaction'>} */
export const transactionOf = entry => decode('Transaction', fromBase64(entry.transaction));

/** @param {Entry} entry */
export const isOpen = entry => entry.state === 'waiting' || entry.state === 'pending';

/** @param {Entry} entry */
const isUnderWay = entry => isOpen(entry) && Boolean(entry.id ?? entry.isSignedHere);

/** @param {Entry} entry */
const hasFailedForGood = entry => entry.state === 'expired' || Boolean(entry.isVoid);

/** @type {(entry: Entry) => number} */
const nonceOf = entry => transactionOf(entry).body.nonce;

/** What lets another entry compete with this signed one. @param {Entry} entry */
const placeOf = entry => ({sharedNonce: nonceOf(entry), network: hex(transactionOf(entry).body.network)});

/** @param {Fields<'Body'>} body */
const costOf = ({fee, transfer, booking, pledging}) =>
  ((transfer ?? booking)?.payments ?? []).reduce((sum, {amount}) => sum + amount, fee + depositOf(pledging?.act));

/** Whether a transaction of another account or device can make it invalid for good. @param {Entry} entry */
function canBeOvertaken(entry) {
  const {answer, cosign, booking, configure, pledging} = transactionOf(entry).body;
  const isWriteOff = booking && KINDS[booking.purpose.kind] === 'write-off';
  const isAboutPledge = pledging && !pledging.act.openTab;
  return Boolean(answer ?? cosign?.answer ?? booking?.once ?? configure ?? (isWriteOff || isAboutPledge));
}

/** The payload of a body, as {@link Entry} has it before it is signed. @param {Partial<Fields<'Body'>>} body */
function unsigned(body) {
  const drafted = {network: undefined, branch: 0, sender: undefined, nonce: 0, fee: 0, expiry: 0, signers: undefined};
  return base64(encode('Transaction', /** @type {Message} */ ({body: {...body, ...drafted}})));
}

/** @type {(entry: Entry, body: Partial<Fields<'Body'>>) => boolean} */
const hasPayloadOf = (entry, body) => unsigned(transactionOf(entry).body) === unsigned(body);

/**
 * Whether a final transaction with the nonce of a signed entry is that order, and not another one that is equal.
 * @type {(entry: Entry, final: ProvenTransaction) => boolean}
 */
function isMadeBy(entry, final) {
  if (final.id === entry.id || entry.attempts?.includes(final.id)) return true;
  if (entry.sharedNonce === undefined || !hasPayloadOf(entry, final.body)) return false;
  // An earlier release has stored no attempts.
  if (!entry.isCopied || (entry.attempts && !entry.sharedExpiry)) return !entry.attempts;
  // The nonce of a copy may be out of date, and then belongs to an earlier payment.
  const {expiry} = transactionOf(entry).body;
  return expiry === entry.sharedExpiry ? final.body.expiry === expiry : final.timeMillis >= entry.timeMillis;
}

/**
 * With the expiry 0, the ledger has done that because the entry was void.
 * A cancelled earlier attempt does not count, because the entry was added after it had failed.
 * @type {(entry: Entry, final: ProvenTransaction) => boolean}
 */
const isCancelledBy = ({id}, {body}) => body.notarisation !== undefined && hex(body.notarisation) === id;

/** @type {(sender: Uint8Array, transaction: string) => Entry} */
const newEntry = (sender, transaction) => ({
  ticket: hex(random(8)),
  sender: hex(sender),
  transaction,
  timeMillis: Date.now(),
  state: 'waiting'
});

/** Whether a peer has accepted it, and the next deposit could still make it take effect. @param {Entry} entry */
export const isBeingCancelled = entry =>
  entry.state === 'refused' && !entry.isVoid && Boolean(entry.sentMillis) && entry.code === 'balance-too-low';

/**
 * Whether a peer has accepted an entry and then refused it, while it may still take effect or a later one of the
 * account waits behind its nonce.
 * @type {(entry: Entry, index: number, entries: Entry[]) => boolean}
 */
function needsFiller(entry, index, entries) {
  if (entry.state !== 'refused' || entry.isVoid || !entry.sentMillis) return false;
  if (transactionOf(entry).body.notarisation && entry.isHidden) return false;
  const others = entries.filter((other, at) => at !== index && other.sender === entry.sender);
  const signed = others.filter(other => other.id && isOpen(other)).map(nonceOf);
  return (
    (isBeingCancelled(entry) || signed.some(nonce => nonce > nonceOf(entry))) &&
    !signed.includes(nonceOf(entry)) &&
    !others.some(other => other.sharedNonce === nonceOf(entry))
  );
}

/**
 * Cancels an entry as `kindling wallet cancel` does: it notarises its id under its nonce.
 * @type {(entry: Entry) => Entry}
 */
const filler = entry => ({
  ...newEntry(fromHex(entry.sender), unsigned({notarisation: fromHex(String(entry.id))})),
  ...placeOf(entry),
  isHidden: true
});

/** With a {@link Store}, a change is stored when its method returns; with a {@link SharedStore}, await it. */
export class Outbox {
  #client;
  #key;
  #store;
  #withIds;
  /** The last proven ones, by sender. @type {Map<string, number>} */
  #finalNonces = new Map();

  /**
   * @param {import('./client.js').Client} client
   * @param {import('./keys.js').Key} key
   * @param {Store | SharedStore} store
   */
  constructor(client, key, store) {
    this.#client = client;
    this.#key = key;
    this.#store = store;
    this.#withIds = new OnceEntries(client, key, {read: () => store.read(), update: async next => this.#change(next)});
  }

  /**
   * Stores a payload; needs no connection. If it repeats a refused or unproven one that may still take effect, it takes
   * the place and the nonce of that one, so that only one of them counts.
   * @param {Partial<Fields<'Body'>>} payload
   * @param {Uint8Array | WithId} [sender] the first key of the account, or a payment id
   * @param {string} [ticket] nothing is added while an entry has this one
   * @param {number} [seenNonce] the last known final nonce; without it, the clock tells which payments are later
   */
  add(payload, sender = this.#key.publicKey, ticket = undefined, seenNonce = undefined) {
    if (!('length' in sender)) return this.#addWithId(payload, sender);
    const network = hex(this.#client.charter.network);
    const added = {...newEntry(sender, unsigned(payload)), ...(ticket && {ticket}), network, seenNonce};
    /** @param {Entry} entry */
    const isRepeated = entry =>
      entry.id &&
      !isOpen(entry) &&
      !this.#isForeign(entry) &&
      !hasFailedForGood(entry) &&
      entry.sender === added.sender &&
      hasPayloadOf(entry, payload);
    return this.#change(entries => {
      if (entries.some(entry => entry.ticket === added.ticket)) return entries;
      const earlier = this.#client.charter.rules.voting && entries.find(isRepeated);
      if (!earlier) return [...entries, added];
      const attempts = [...(earlier.attempts ?? []), String(earlier.id)];
      return [...entries.filter(entry => entry !== earlier), {...added, ...placeOf(earlier), attempts}];
    });
  }

  /** @param {Partial<Fields<'Body'>>} payload @param {WithId} options */
  #addWithId(payload, {id, sender = this.#client.sender ?? this.#key.publicKey, ticket}) {
    const transaction = unsigned({booking: marked(id, payload)});
    const added = {...newEntry(sender, transaction), ...(ticket && {ticket}), paymentId: id};
    /** @param {Entry} entry */
    const isSame = entry => entry.sender === added.sender && entry.transaction === transaction;
    return this.#change(entries => {
      const kept = entries.filter(entry => isOpen(entry) || !isSame(entry));
      return kept.some(entry => isSame(entry) || entry.ticket === ticket) ? entries : [...kept, added];
    });
  }

  /** @param {import('./messages.js').Signable} transaction with all its signatures */
  addSigned(transaction) {
    const id = idOf(transaction);
    const added = {...newEntry(transaction.body.sender, base64(encode('Transaction', transaction))), id};
    return this.#change(entries =>
      entries.some(entry => entry.id === id && isOpen(entry)) ? entries : [...entries, added]
    );
  }

  /** @param {string} ticket of an entry that has failed or is not signed yet; any other stays */
  discard(ticket) {
    return this.#change(entries => entries.filter(entry => entry.ticket !== ticket || isUnderWay(entry)));
  }

  /**
   * As {@link Outbox#discard}, but a refused entry stays, with `isHidden`, for as long as it may take effect.
   * @param {string} ticket
   */
  hide(ticket) {
    return this.#change(entries =>
      entries.flatMap(entry => {
        if (entry.ticket !== ticket || isUnderWay(entry)) return [entry];
        return entry.state === 'refused' && !entry.isVoid && !entry.paymentId ? [{...entry, isHidden: true}] : [];
      })
    );
  }

  /**
   * Sends what waits, in order, and removes what is final. Fails if no peer can be used; nothing is lost then.
   * @param {OnFinal} [onFinal] awaited before the removal, so a crash or a second outbox can repeat the call
   */
  async flush(onFinal) {
    /** A peer that cannot or will not answer about one entry takes the others. @type {unknown} */
    let postponed;
    if (this.#store.read().some(needsFiller)) {
      await this.#change(entries => [...entries, ...entries.filter(needsFiller).map(filler)]);
    }
    for (const {ticket} of this.#store.read().filter(entry => !entry.paymentId)) {
      try {
        const entry = this.#find(ticket);
        if (entry?.id && !hasFailedForGood(entry)) await this.#follow(entry, onFinal);
        const next = this.#find(ticket);
        if (next && !next.id && isOpen(next)) await this.#sign(next);
      } catch (error) {
        const code = error instanceof KindlingError && error.code;
        const entry = this.#find(ticket);
        if (code === 'private-debts' && entry) await this.#replace(entry, unreadable);
        else if (code === 'history-missing' || isRefusal(error)) postponed = error;
        else throw error;
      }
    }
    await this.#withIds.flush(onFinal);
    if (postponed) throw postponed;
  }

  /** @type {(entry: Entry, onFinal?: OnFinal) => Promise<void>} */
  async #follow(entry, onFinal) {
    const {body} = transactionOf(entry);
    if (this.#isForeign(entry)) return this.#replace(entry, ofOtherNetwork);
    const [{final, isUsed, isLate, account}] = await findOutcomes(this.#client, [{body}]);
    this.#finalNonces.set(entry.sender, account.nonce);
    const isSame = final && hasPayloadOf(entry, final.body);
    if (final && isMadeBy(entry, final)) {
      await onFinal?.(final);
      await this.#replace(entry, () => undefined, final);
    } else if ((final || isLate) && isIrrefutable(body)) {
      await this.#replace(entry, unrefuted);
    } else if (final && isCancelledBy(entry, final)) {
      await this.#replace(entry, now => failed(now, final.body.expiry ? 'cancelled' : 'transaction-failed'));
    } else if (final) {
      await this.#replace(entry, now => displaced(now, isSame), isSame ? final : undefined);
    } else if (entry.state === 'refused') {
      if (isLate && !isUsed) await this.#replace(entry, now => failed(now));
      else if (isUsed) this.#leavePeer();
    } else if (isUsed) {
      await this.#replace(entry, now => (isOpen(now) ? {...now, state: 'unproven'} : now));
      this.#leavePeer();
    } else if (isLate) {
      await this.#replace(entry, now => failed(now));
    } else if (Date.now() > (entry.sentMillis ?? 0) + RESEND_MILLIS) {
      // The peer that accepted it may not have passed it on.
      if (entry.sentMillis) this.#leavePeer();
      await this.#send(entry, {
        isUncovered: account.balance < costOf(body),
        isOverdue: Math.abs(Date.now() - entry.timeMillis) > RESEND_MILLIS
      });
    }
  }

  /**
   * Ends a payment that another device has made while this one waited, as after a restore by the words.
   * @param {Entry} entry
   */
  async #yieldToTwin(entry) {
    const {seenNonce, timeMillis} = entry;
    for await (const sent of sentBy(this.#client, fromHex(entry.sender))) {
      if (seenNonce === undefined ? sent.timeMillis < timeMillis : sent.body.nonce < seenNonce) return;
      /** @param {Entry} other */
      const accountsForIt = other =>
        other.id === sent.id ||
        (isOpen(other) && other.sharedNonce === sent.body.nonce && hasPayloadOf(other, sent.body));
      /** @type {(now: Entry, entries: Entry[]) => Entry | undefined} */
      const unlessCounted = (now, entries) =>
        now.counted?.includes(sent.id) || entries.some(accountsForIt) ? now : failed(now, 'sent-elsewhere');
      // With its own nonce used, a copy may have made it.
      if (sent.body.nonce >= (entry.sharedNonce ?? Infinity)) return;
      if (hasPayloadOf(entry, sent.body)) await this.#replace(entry, unlessCounted, sent);
      if (sent.body.nonce === (seenNonce ?? 0)) return;
    }
  }

  /**
   * Takes the lowest free nonce, which may be that of a refused entry, and never one by the word of a peer.
   * @param {Entry} entry
   */
  async #sign(entry) {
    if (this.#isForeign(entry) || (await this.#mayPrecedeFork(entry))) return this.#replace(entry, ofOtherNetwork);
    const address = addressOf(fromHex(entry.sender));
    /** @param {Entry[]} entries */
    const signedOnes = entries => entries.filter(other => other.id && isOpen(other) && other.sender === entry.sender);
    // Another outbox may remove these as final after the proof.
    const before = signedOnes(this.#store.read());
    let finalNonce = this.#finalNonces.get(entry.sender) ?? Infinity;
    /** @type {(now: Entry, entries: Entry[]) => number} */
    const nonceFor = (now, entries) => {
      const taken = [...before, ...signedOnes(entries)].map(nonceOf);
      let free = finalNonce;
      while (taken.includes(free)) free++;
      return now.sharedNonce ?? free;
    };
    // If one of them is refused after all, a later nonce would wait behind a gap.
    const unsure = before.filter(other => other.isSignedHere && (other.state === 'waiting' || canBeOvertaken(other)));
    const mayLeaveGap = () => unsure.some(other => nonceOf(other) < nonceFor(entry, []));
    if (mayLeaveGap()) return;
    finalNonce = accountIn(await this.#client.prove([address]), address).nonce;
    if (mayLeaveGap()) return;
    const payload = transactionOf(entry).body;
    // The clock may have been set back since.
    const hasWaited = Math.abs(Date.now() - entry.timeMillis) > WAITED_MILLIS;
    const isPayment = payload.transfer ?? payload.booking ?? payload.pledging?.act.send;
    const mayHaveTwin = finalNonce > (entry.seenNonce ?? 0) && isPayment;
    if (hasWaited && mayHaveTwin) await this.#yieldToTwin(entry);
    const body = (await draftFor(this.#client, fromHex(entry.sender), {isDistinct: !entry.isHidden})).body(payload);
    if (entry.sharedExpiry && expiryOf(body.expiry).kind === 'time') body.expiry = entry.sharedExpiry;
    // A transaction of the store cannot wait for a signature, so it drops one whose nonce was taken meanwhile.
    for (let nonce = nonceFor(entry, this.#store.read()), tried = -1; nonce !== tried;) {
      tried = nonce;
      const transaction = await signedAsync({body: {...body, nonce}}, this.#key);
      await this.#replace(entry, (now, entries) => {
        if (missingSignatures(transaction)) return failed(now, 'several-signers');
        nonce = nonceFor(now, entries);
        if (nonce !== tried) return now;
        const id = idOf(transaction);
        return {...now, id, transaction: base64(encode('Transaction', transaction)), isSignedHere: true};
      });
    }
    const stored = this.#find(entry.ticket);
    if (stored?.id && stored.state === 'waiting') await this.#send(stored);
  }

  /**
   * @param {Entry} entry
   * @param {object} [options]
   * @param {boolean} [options.isUncovered] whether the proven balance is too low for it, as after dues or with credit
   * @param {boolean} [options.isOverdue]
   */
  async #send(entry, {isUncovered = false, isOverdue = false} = {}) {
    const transaction = transactionOf(entry);
    const [verdict] = await offer(this.#client, [transaction], {isOverdue}).catch(error => {
      throw failureOf(error, transaction);
    });
    const {reading, error} = verdict;
    const isEarly = mustWait(verdict) || error?.code === 'replaced-too-often';
    if (isEarly && !entry.sentMillis) return;
    // A peer that holds it as void is undecided until it drops it.
    if (error?.status === 403 || (reading === 'unknown' && !entry.sentMillis)) throw failureOf(error, transaction);
    let refusal = reading === 'refused' && !isEarly ? {code: error.code, reason: error.message} : undefined;
    if (isUncovered && entry.sentMillis) refusal ??= await this.#lackOfFunds(entry);
    await this.#replace(entry, now => {
      if (!isOpen(now)) return now;
      const lasting = isUncovered ? [...SETTLED, 'balance-too-low'] : SETTLED;
      const isOvertaken = refusal && (canBeOvertaken(now) || lasting.includes(refusal.code));
      const isAccepted = !refusal || (now.sentMillis && !isOvertaken);
      return isAccepted ? {...now, state: 'pending', sentMillis: Date.now()} : {...now, state: 'refused', ...refusal};
    });
  }

  /**
   * A peer keeps an accepted payment that has lost its funds until a later block, which a resting network lacks.
   * @param {Entry} entry
   */
  async #lackOfFunds({id}) {
    /** @type {{obstacle?: string, delay?: string} | undefined} */
    const status = await this.#client.ask(peer => peer.json(`/v1/txs/${id}`)).catch(() => undefined);
    return status?.obstacle === 'balance-too-low' ? {code: status.obstacle, reason: String(status.delay)} : undefined;
  }

  /** @param {Entry} entry */
  #isForeign(entry) {
    const {network} = entry.id ? placeOf(entry) : entry;
    return network !== undefined && network !== hex(this.#client.charter.network);
  }

  /** Earlier releases have stored no network, and the old one can run on beside its fork. @param {Entry} entry */
  async #mayPrecedeFork({network, sharedNonce, timeMillis}) {
    const isNewer = sharedNonce === undefined && timeMillis >= this.#client.charter.rules.genesisTimeMillis;
    if (network !== undefined || isNewer) return false;
    return this.#client.ask(async peer => {
      const answer = await peer.json('/v1/network');
      if (typeof answer.addressPrefix !== 'string') throw unreachable();
      return Boolean(answer.forkOf);
    });
  }

  #leavePeer() {
    this.#client.peers.leave(this.#client.peers.all[0]);
  }

  /** @param {string} ticket */
  #find(ticket) {
    return this.#store.read().find(entry => entry.ticket === ticket);
  }

  /**
   * Changes or removes an entry, unless another outbox has signed, voided or removed it since it was read.
   * @param {Entry} entry
   * @param {(now: Entry, entries: Entry[]) => Entry | undefined} change
   * @param {ProvenTransaction} [final] accounts for the entry if that changes, and so for no other
   * @returns {void | Promise<void>}
   */
  #replace({ticket, id}, change, final) {
    return this.#change(entries => {
      const now = entries.find(each => each.ticket === ticket && each.id === id && !hasFailedForGood(each));
      const next = now && change(now, entries);
      if (next === now) return entries;
      return entries.flatMap(each => {
        if (each === now) return next ?? [];
        const isEqual = final && isOpen(each) && hasPayloadOf(each, final.body);
        return isEqual ? {...each, counted: [...(each.counted ?? []), final.id]} : each;
      });
    });
  }

  /** @type {(change: (entries: Entry[]) => Entry[]) => void | Promise<void>} */
  #change(change) {
    const store = this.#store;
    return 'write' in store ? store.write(change(store.read())) : store.update(change);
  }
}

/**
 * An entry that can no longer take effect.
 * @type {(entry: Entry, code?: keyof typeof REASONS) => Entry | undefined}
 */
function failed(entry, code) {
  if (entry.isHidden) return undefined;
  if (entry.state === 'refused') return {...entry, isVoid: true};
  return {...entry, state: 'expired', ...(code && {code, reason: REASONS[code]})};
}

/**
 * An entry of an account that this key has left, under private debts. What may have been sent is not called failed.
 * @type {(entry: Entry) => Entry | undefined}
 */
function unreadable(entry) {
  if (entry.state === 'refused' || entry.code === 'no-access') return entry;
  if (!entry.id && entry.sharedNonce === undefined) return failed(entry, 'no-access');
  return {...entry, state: 'unproven', code: 'no-access', reason: REASONS['no-access']};
}

/** @type {(entry: Entry) => Entry | undefined} */
function unrefuted(entry) {
  if (entry.isHidden) return undefined;
  return entry.code === 'denied' ? entry : {...entry, state: 'unproven', code: 'denied', reason: REASONS.denied};
}

/** @type {(entry: Entry) => Entry | undefined} */
function ofOtherNetwork(entry) {
  const code = 'other-network';
  if (entry.isHidden) return undefined;
  return entry.code === code ? entry : {...entry, state: 'unproven', code, reason: REASONS[code]};
}

/**
 * An entry whose nonce another final transaction has. One with the same payload may be the same order, given twice.
 * @type {(entry: Entry, isSame?: boolean) => Entry | undefined}
 */
function displaced(entry, isSame) {
  if (isSame) return failed(entry, 'sent-elsewhere');
  if (!entry.isSignedHere || entry.isHidden || entry.state === 'refused') return failed(entry, 'displaced');
  const {ticket, sender, timeMillis, seenNonce, counted} = entry;
  const transaction = unsigned(transactionOf(entry).body);
  const {network} = placeOf(entry);
  return {ticket, sender, timeMillis, network, seenNonce, counted, transaction, state: 'waiting'};
}
