// The wallet of one network: keeps what is stored in step with the ledger.
import {standingEntries, standingIn} from '../kindling/books.js';
import {random} from '../kindling/bytes.js';
import {
  Client,
  Key,
  Outbox,
  ROLES,
  addressOf,
  base64,
  compareCursors,
  credentialOf,
  decode,
  encode,
  entries,
  fromBase64,
  fromHex,
  fundsOf,
  hex,
  isOpen,
  linkOf,
  linkText,
  movements,
  namesake,
  parseLink,
  termsOf,
  transactionOf
} from '../kindling/index.js';
import {hasFeature, stateOf} from '../kindling/state.js';
import {Attachments} from './attachments.js';
import {loadBooks} from './books.js';
import {codeOf, isLive, keptPinned, pinned} from './handover.js';
import {readAmount, shownAmount, t, typedAmount} from './language.js';
import {migrate} from './migration.js';
import {Names} from './names.js';
import {originFirst} from './origin.js';
import {Pledges} from './pledges.js';
import {Refusal, demand, hasCode} from './refusals.js';
import * as storage from './storage.js';
import {whileChosen} from './tabs.js';
import {finishTakeover} from './takeover.js';
import {Uploads} from './uploads.js';

/** @import {Fields} from '../kindling/schema.js' */
/** @typedef {import('../kindling/proofs.js').ProvenTransaction} ProvenTransaction */
/**
 * @typedef {{id: string, time: string, received: number, from?: string, reference?: string,
 *     pledge?: {id: string, moves: {foreignName?: string}[]}}} Line of a history
 */

const PAGE_LINES = 20;
const HISTORY_KEPT = 200;
const BUSY_MILLIS = 1_500;
const RETRY_MILLIS = 3_000;
const QUIET_MILLIS = 30_000;
const NEEDS_LINK = ['expired', 'untrusted', 'unproven-administrator'];
/** With one ticket, several tabs add one join. */
const JOIN_TICKET = 'join';

export class Wallet {
  /** Why the last attempt to verify failed; undefined if it did not. @type {unknown} */
  failure;
  /** Whether the stored balance was verified since the page opened. */
  isFresh = false;
  /** The cursor of older history at the peers. @type {string | undefined} */
  older;
  /** Payments to several, of which private debts allow no proof; the word of a peer. @type {Line[]} */
  reported = [];
  /** Proven history that is not stored. @type {storage.Stored['history']} */
  #earlier = [];
  /** The newest line of the history when the names were loaded. @type {string | undefined} */
  #namedUpTo;
  #stop = new AbortController();
  /** Ends the stream of final transactions, which then begins with the present accounts. */
  #restartStream = () => {};
  #isDue = false;
  #wake = () => {};
  #onChange;

  /** @param {string} fingerprint @param {() => void} onChange */
  constructor(fingerprint, onChange) {
    this.fingerprint = fingerprint;
    this.#onChange = onChange;
    const {seed, client, invitation, account} = this.stored;
    this.key = Key.of(seed);
    /** The first key of the account that is shown. */
    this.account = account ? fromHex(account) : this.key.publicKey;
    const credential = invitation ? credentialOf(parseLink(invitation), this.key.publicKey) : undefined;
    this.client = new Client(
      {...client, peers: originFirst(client.peers)},
      {key: this.key, account: this.account, credential, timeoutMillis: 0}
    );
    this.address = this.client.addressText(addressOf(this.account));
    this.outbox = this.#outboxWith(() => ({}));
    this.names = new Names(this.client, {
      read: () => this.stored.members,
      write: members => {
        // The client has learnt roles, which a closed tab must not forget.
        const saved = this.client.save();
        return this.store(stored => ({members, ...(saved.trust.slot >= stored.client.trust.slot && {client: saved})}));
      },
      onChange: () => this.#stop.signal.aborted || onChange()
    });
    this.attachments = new Attachments(this);
    this.uploads = new Uploads(this, this.#stop.signal, onChange);
    this.pledges = new Pledges(this, () => this.#stop.signal.aborted || onChange());
  }

  /** @param {(stored: storage.Stored) => Partial<storage.Stored> | undefined} along without it, nothing changes */
  #outboxWith(along) {
    /** @type {import('../kindling/outbox.js').SharedStore} */
    const store = {
      read: () => this.stored.outbox,
      update: change =>
        this.store(stored => {
          const more = along(stored);
          return more ? {...more, outbox: keptPinned(change(stored.outbox))} : {};
        })
    };
    return new Outbox(this.client, this.key, store);
  }

  get stored() {
    const stored = storage.read(this.fingerprint);
    demand(stored, t('forgotten'));
    return stored;
  }

  /** Whether a record is still this wallet with this account. @param {storage.Stored | undefined} stored */
  matches(stored) {
    return (
      stored?.seed === this.key.seed() && this.isOwn(stored.account ? fromHex(stored.account) : this.key.publicKey)
    );
  }

  get history() {
    const {history} = this.stored;
    return [...history, ...this.#earlier.filter(line => !history.some(kept => kept.id === line.id))];
  }

  get isAdmin() {
    return this.stored.proven?.role === ROLES.admin;
  }

  /** The first key of the club's account. */
  get treasury() {
    const key = this.stored.books?.treasury?.key;
    return key ? fromHex(key) : undefined;
  }

  /** @param {Uint8Array} key */
  isTreasury(key) {
    return this.stored.books?.treasury?.key === hex(key);
  }

  get signsForTreasury() {
    return Boolean(this.stored.books?.control?.signers.includes(hex(this.key.publicKey)));
  }

  /** Whether the treasury needs several signatures, and the rules keep one key from going around them. */
  get isGuarded() {
    return this.has('guarded-treasury') && (this.stored.books?.control?.needed ?? 1) > 1;
  }

  /** Whether a higher credit limit also needs the signers of the treasury. */
  get needsSignersForCredit() {
    return this.isGuarded && this.client.charter.rules.membership?.needed === 1;
  }

  get votesOnCredit() {
    return this.isAdmin || (this.signsForTreasury && this.needsSignersForCredit);
  }

  /** How many had to sign for an account when that was last proven. @param {Uint8Array} key */
  signersNeeded(key) {
    const {books, needed} = this.stored;
    return (this.isTreasury(key) ? books?.control?.needed : needed?.[hex(key)]) ?? 1;
  }

  /** The clock of this device may be behind that of the ledger. */
  get nowMillis() {
    return Math.max(Date.now(), this.stored.proven?.timeMillis ?? 0);
  }

  /** The first keys, in hex, of the accounts for which this wallet acts; the shown one is first. */
  get accounts() {
    const treasury = this.signsForTreasury ? [hex(this.treasury ?? [])] : [];
    return [...new Set([hex(this.account), ...treasury, ...(this.stored.shared ?? [])])];
  }

  /** The balance and the credit, without what is on its way. */
  get available() {
    const {proven, outbox} = this.stored;
    const own = hex(addressOf(this.account));
    const leaving = outbox
      .filter(isOpen)
      .flatMap(entry => movements({...transactionOf(entry).body, sender: fromHex(entry.sender)}))
      .filter(({from, to}) => hex(from) === own && hex(to) !== own);
    return fundsOf({...proven, units: leaving.reduce((rest, {amount}) => rest - amount, proven?.units ?? 0)});
  }

  /** Whether the rules of the network have it. @param {import('../kindling/state.js').Feature} feature */
  has(feature) {
    return hasFeature(this.stored.proven?.version ?? 0, feature);
  }

  /** @param {(stored: storage.Stored) => Partial<storage.Stored>} change runs within a transaction */
  async store(change) {
    await storage.update(this.fingerprint, stored => {
      demand(stored && this.matches(stored) && !this.#stop.signal.aborted, t('closed'));
      return {...stored, ...change(stored)};
    });
    this.#onChange();
  }

  /** How many machines confirm payments; 0 if that is not known. */
  get validators() {
    return Object.keys(this.stored.client.trust.weights ?? {}).length;
  }

  /** Without former ones. */
  get members() {
    return this.stored.members.filter(member => member.role !== ROLES.none || member.isTreasury);
  }

  /** @param {number} units */
  amount(units) {
    return shownAmount(this.client.unit, units);
  }

  /** @param {string} text */
  parseAmount(text) {
    const {unit} = this.client;
    try {
      return readAmount(unit, text);
    } catch (error) {
      if (!hasCode(error, 'bad-amount')) throw error;
      const {decimals} = unit;
      const example = decimals ? typedAmount({...unit, decimals: 1}, 12505) : '1250';
      throw new Refusal(t(decimals ? 'amountDecimal' : 'amountWhole', {example, decimals}));
    }
  }

  /** A present or former member. @param {string} address */
  memberAt(address) {
    return this.names.ofAddress(address);
  }

  /** The proven name of an address; empty if there is none. @param {string} address */
  nameOf(address) {
    return this.memberAt(address)?.name ?? '';
  }

  /** Whether the name of an address tells it from all others. @param {string} address */
  isKnownByName(address) {
    const member = this.memberAt(address);
    return Boolean(member?.name) && !namesake(this.names.proven, this.nameOf(address), member?.key);
  }

  /** @param {Uint8Array} address */
  label(address) {
    const text = this.client.addressText(address);
    const member = this.memberAt(text);
    if (!this.client.charter.rules.membership) return `${text.slice(0, 9)}…${text.slice(-6)}`;
    if (text === this.stored.books?.treasury?.address) return member?.name || t('treasury');
    if (member?.isMachine) return t('machine', {name: member.name || text.slice(-4)});
    if (!member?.name) return t('unnamed', {tail: text.slice(-4)});
    return member.role === ROLES.none ? t('former', {name: member.name}) : member.name;
  }

  /** The code with which this wallet moves. It needs no connection, and the wallet goes on working here. */
  async handOver() {
    await this.store(stored => {
      const {outbox, adopted = []} = stored;
      /** @param {string} sender */
      const finalNonce = sender => this.#finalNonce(stored, sender);
      const tickets = outbox.map(entry => entry.ticket);
      return {outbox: pinned(outbox, finalNonce), adopted: [...new Set([...adopted, ...tickets])]};
    });
    const {words, invitation, account, outbox} = this.stored;
    return codeOf({
      words,
      link: (invitation ?? linkText(linkOf(this.client))).replace(/^[^#]*/, ''),
      account,
      outbox: outbox.filter(entry => entry.isCopied && isLive(entry)),
      timeMillis: Date.now()
    });
  }

  /**
   * The last known one. A payment enters the history before the next proof of the account.
   * @param {storage.Stored} stored
   * @param {string} sender
   */
  #finalNonce({history, proven, books}, sender) {
    const sent = history.map(line => decode('Body', fromBase64(line.body)));
    return Math.max(
      (this.isOwn(fromHex(sender)) && proven?.nonce) || 0,
      (books?.treasury?.key === sender && books.control?.standing.nonce) || 0,
      ...sent.filter(body => hex(body.sender) === sender).map(body => body.nonce + 1)
    );
  }

  /**
   * @param {Partial<Fields<'Body'>>} payload
   * @param {Uint8Array} [sender]
   * @param {(stored: storage.Stored, ticket: string) => Partial<storage.Stored> | undefined} [along] stored with the
   *     entry in one transaction; if it gives nothing, nothing is sent
   */
  async send(payload, sender = this.account, along = () => ({})) {
    const {obstacle} = this.pledges;
    if (obstacle) demand(!(payload.booking || payload.transfer), t(obstacle));
    const ticket = hex(random(8));
    const outbox = this.#outboxWith(stored => along(stored, ticket));
    await outbox.add(payload, sender, ticket, this.#finalNonce(this.stored, hex(sender)));
    this.refresh();
  }

  /** Verifies everything again, at once. */
  refresh() {
    this.#isDue = true;
    this.#wake();
  }

  /** @param {boolean} [isForLabels] whether earlier proofs may serve, because nothing is decided by them */
  loadMembers(isForLabels) {
    return this.names.load(isForLabels);
  }

  /** The addresses whose names the first screen shows. */
  #parties() {
    const moved = this.history.flatMap(line => movements(decode('Body', fromBase64(line.body))));
    const asking = (this.stored.requests ?? []).map(request => termsOf(request).payee);
    const own = this.accounts.map(key => addressOf(fromHex(key)));
    const all = [...own, ...asking, ...moved.slice(0, PAGE_LINES).flatMap(({from, to}) => [from, to])];
    return all.map(address => this.client.addressText(address));
  }

  async loadOlder() {
    this.#earlier = [...this.history, ...(await this.#page(this.older))];
    this.#onChange();
    this.#loadAttachments();
  }

  #loadAttachments() {
    this.attachments.refresh(() => this.#stop.signal.aborted || this.#onChange());
  }

  close() {
    this.#stop.abort();
    this.names.expire();
    this.#wake();
  }

  /** Runs until {@link Wallet#close}. A hidden tab rests once it has nothing to send. */
  async run() {
    const {signal} = this.#stop;
    if (this.client.charter.rules.voting) whileChosen(this.fingerprint, chosen => this.#listen(chosen), signal);
    // A failure shows when a tab or the till is opened.
    this.pledges.read().catch(() => undefined);
    while (!signal.aborted) {
      this.#isDue = false;
      try {
        await this.#synchronise();
      } catch (error) {
        this.failure = error;
        if (hasCode(error, ...NEEDS_LINK)) {
          await this.store(() => ({needsLink: true})).catch(() => undefined);
        }
      }
      if (!signal.aborted) this.#onChange();
      if (signal.aborted) return;
      // Not awaited: no payment waits for a file.
      this.uploads.advance();
      this.pledges.refresh();
      if (!this.failure) this.#loadAttachments();
      const isBusy = this.stored.outbox.some(isOpen) || this.pledges.awaitsArrival;
      const millis = this.failure ? RETRY_MILLIS : isBusy ? BUSY_MILLIS : QUIET_MILLIS;
      if (!this.#isDue) {
        await new Promise(resolve => {
          this.#wake = () => resolve(undefined);
          if (isBusy || !document.hidden) setTimeout(resolve, millis);
        });
      }
    }
  }

  /** @param {AbortSignal} signal */
  async #listen(signal) {
    while (!signal.aborted) {
      const stream = new AbortController();
      const end = (this.#restartStream = () => stream.abort());
      signal.addEventListener('abort', end);
      try {
        const addresses = this.accounts.map(key => this.client.addressText(addressOf(fromHex(key))));
        const after = String((await this.client.prove([])).header.height);
        // What became final before the stream begins.
        this.refresh();
        const onUnproven = () => this.refresh();
        for await (const transaction of this.client.watch({addresses, after, onUnproven, signal: stream.signal})) {
          // The history shows what concerns the own account; a peer's list tells that.
          if (addresses.length === 1) await this.#keep([transaction]);
          this.refresh();
        }
      } catch {
        // The regular refresh reports the failure.
        await new Promise(resolve => setTimeout(resolve, RETRY_MILLIS));
      }
      signal.removeEventListener('abort', end);
    }
  }

  async #synchronise() {
    await migrate();
    await storage.load();
    const {takesOver, invitation} = this.stored;
    if (takesOver && invitation) await finishTakeover(this, invitation);
    await this.#prove();
    const before = this.stored.outbox.length;
    /** What cannot be sent must not keep the rest out of date. @type {unknown} */
    let postponed;
    try {
      await this.outbox.flush(async transaction => {
        // Otherwise the request would wait again for a moment.
        if (transaction.body.answer ?? transaction.body.cosign) await this.#loadBooks();
        if (transaction.body.configure) this.names.expire();
        if (transaction.body.inscription) this.attachments.expire();
        await this.uploads.onFinal(transaction);
        await this.#keep([transaction]);
      });
    } catch (error) {
      if (hasCode(error, 'unreachable')) throw error;
      postponed = error;
    }
    this.#isDue ||= this.stored.outbox.length < before;
    if (this.has('books')) await this.#loadBooks();
    await this.#keep(await this.#page(undefined));
    const newest = this.history[0]?.id;
    if (newest !== this.#namedUpTo || this.names.isDue) {
      await this.names.refresh(await this.names.claimed(), this.#parties());
      this.#namedUpTo = newest;
    }
    if (this.client.charter.rules.voting === undefined) await this.#dropReverted();
    if (postponed) throw postponed;
  }

  async #loadBooks() {
    const before = this.accounts.join();
    await loadBooks(this);
    if (this.accounts.join() !== before) this.#restartStream();
  }

  /** With private debts, only administrators can read this. */
  async #noticeDue() {
    const notice = entries.noticeDue(this.key.publicKey);
    return stateOf(await this.client.prove([notice, entries.pausedBefore(notice), entries.paused()])).prolonged(notice);
  }

  async #prove() {
    const role = this.isOwn(this.key.publicKey) ? [] : [entries.role(this.key.publicKey)];
    const pledges = [entries.pledges(), entries.child()];
    const proven = await this.client.prove([...standingEntries(this.account), ...role, ...pledges]);
    const state = stateOf(proven);
    const member = state.member(this.key.publicKey);
    const {keyChanges, ...standing} = standingIn(proven, this.account, this.isTreasury(this.account));
    const latest = {
      ...standing,
      timeMillis: proven.timeMillis,
      role: member.role,
      hasSigners: keyChanges > 0,
      noticeDue: member.role === ROLES.admin ? await this.#noticeDue() : 0,
      version: proven.header.version,
      pledges: state.pledges(),
      isChild: state.child() > 0
    };
    await this.store(stored => {
      // Another tab may have proven a later state.
      if (proven.isFinal && (stored.proven?.timeMillis ?? 0) > latest.timeMillis) return {};
      const outbox = stored.outbox.filter(entry => !member.isKnown || !isJoin(entry) || (entry.id && isOpen(entry)));
      const invitation = member.isKnown || stored.account ? undefined : stored.invitation;
      return {client: this.client.save(), invitation, outbox, needsLink: false, proven: latest};
    });
    this.isFresh = true;
    this.failure = undefined;
    this.#onChange();
    const {invitation, outbox} = this.stored;
    if (invitation && !member.isKnown && !outbox.some(isJoin)) {
      const {publicKey} = this.key;
      await this.outbox.add({join: credentialOf(parseLink(invitation), publicKey)}, publicKey, JOIN_TICKET);
    }
  }

  /** Without validators a block can be replaced, so the history is read anew at the next start. */
  async #dropReverted() {
    this.#earlier = this.history;
    await this.store(() => ({history: []}));
  }

  /**
   * Proves the lines of one page that are not known yet.
   * @param {string | undefined} before
   */
  async #page(before) {
    const path = `/v1/accounts/${this.address}/history?kind=transaction&count=${PAGE_LINES}`;
    /** @type {{lines: Line[], next?: string}} */
    const page = await this.client.ask(peer =>
      peer.json(before ? `${path}&before=${encodeURIComponent(before)}` : path)
    );
    const known = new Set(this.history.map(line => line.id));
    const ids = page.lines.map(line => line.id).filter(id => !known.has(id));
    // After a page of only new lines there may be a gap above the stored ones.
    if (before || !this.#earlier.length || ids.length >= PAGE_LINES) this.older = page.next;
    const proven = await this.client.transactions(ids);
    if (this.stored.books?.privateDebts) {
      const others = this.reported.filter(line => !ids.includes(line.id));
      const unproven = page.lines.filter(line => ids.includes(line.id) && !proven.some(each => each.id === line.id));
      this.reported = [...unproven.filter(line => line.received > 0), ...others];
    }
    return proven.map(kept);
  }

  /** @param {(ProvenTransaction | storage.Stored['history'][0])[]} transactions */
  async #keep(transactions) {
    if (!transactions.length) return;
    await this.store(({history}) => {
      const all = new Map([...history, ...transactions.map(kept)].map(line => [line.id, line]));
      return {history: [...all.values()].sort((a, b) => compareCursors(b.cursor, a.cursor)).slice(0, HISTORY_KEPT)};
    });
  }

  /** Whether a key is that of the account that is shown. @param {Uint8Array} key */
  isOwn(key) {
    return hex(key) === hex(this.account);
  }
}

/** @type {(line: ProvenTransaction | storage.Stored['history'][0]) => storage.Stored['history'][0]} */
const kept = ({id, cursor, timeMillis, body}) => ({
  id,
  cursor,
  timeMillis,
  body: typeof body === 'string' ? body : base64(encode('Body', body))
});

/** @param {import('../kindling/outbox.js').Entry} entry */
const isJoin = entry => Boolean(transactionOf(entry).body.join);
