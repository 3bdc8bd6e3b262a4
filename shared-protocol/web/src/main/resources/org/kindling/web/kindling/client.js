// A client that verifies what peers answer, and moves to another one when a peer dies, lies or lags.
import {addressText, entries, parseAddress} from './addresses.js';
import {base64, fromBase64, fromHex, hex} from './bytes.js';
import {decode, encode, present} from './codec.js';
import {draftFor} from './drafts.js';
import {check} from './errors.js';
import {marked} from './marks.js';
import {credentialOf, parseLink} from './messages.js';
import {withMovements} from './movements.js';
import {OnceCalls, OncePayer} from './once.js';
import {failureOf, findOutcomes, unanswered, withOutcome} from './outcomes.js';
import {Peers, isRefusal} from './peers.js';
import {ACCOUNTS_MAX, TRANSACTIONS_MAX, TRUSTING_PERIOD_MILLIS, slotMillis, verifyProof} from './proofs.js';
import {Sender, deliver} from './sending.js';
import {accountIn, stateOf} from './state.js';
import {idOf} from './submissions.js';
import {checkedReference} from './text.js';
import {within} from './waiting.js';
import {watchFinal} from './watching.js';

/** @import {Fields} from './schema.js' */
/** @import {Signable} from './messages.js' */
/** @import {Paid} from './once.js' */
/** @typedef {{evenIfOld?: boolean, marks?: Uint8Array[], topic?: string, tabs?: string}} ProofOptions */
/** @typedef {import('./peers.js').Peer} Peer */
/** @typedef {import('./proofs.js').Proven} Proven */
/** @typedef {import('./proofs.js').ProvenTransaction} ProvenTransaction */
/** @typedef {{fingerprint: string, peers: string[], charter: string, trust: import('./validators.js').Trust}} Saved */
/**
 * @typedef {object} Options
 * @property {import('./keys.js').Key} [key] signs transactions, and signs in to a private network
 * @property {Uint8Array} [account] the first key of the account for which it signs, if that is not its own
 * @property {Fields<'Credential'>} [credential] its use of an invitation; {@link Client.connect} reads the wallet link
 * @property {number} [timeoutMillis] how long a call tries the peers; 30 seconds by default
 * @property {number} [patienceMillis] its earlier name
 */

const TIMEOUT_MILLIS = 30_000;
const CLOCK_ERROR_MILLIS = 120_000;
const LAG_CHECKPOINTS = 16;
const ADMIN = 3;
const COMPARISON_MILLIS = 60_000;
const COMPARISON_WAIT_MILLIS = 1_000;

/**
 * The time lets a validator that was off make blocks again.
 * @param {Record<string, string>} query
 */
export const proofPath = query =>
  `/v1/proof?${new URLSearchParams({...query, with: 'evidence,books', time: String(Date.now())})}`;

/** @param {Options} options */
const timeoutOf = options => options.timeoutMillis ?? options.patienceMillis ?? TIMEOUT_MILLIS;

export class Client {
  #options;
  #trust;
  #comparedMillis = 0;
  #version = 0;
  /** @type {{plain: Sender, once: OnceCalls} | undefined} */
  #queues;

  /**
   * Continues with what {@link Client#save} gave; needs no connection.
   * @param {Saved} saved
   * @param {Options} [options]
   */
  constructor(saved, options = {}) {
    this.#options = options;
    this.#trust = saved.trust;
    this.fingerprint = saved.fingerprint;
    this.charter = decode('Charter', fromBase64(saved.charter));
    /** @type {import('./text.js').Unit} */
    this.unit = this.charter.rules.unit ?? {symbol: '', decimals: 0};
    this.peers = new Peers(saved.peers, {...options, fingerprint: saved.fingerprint});
  }

  /**
   * @param {string} text a wallet link, from `kindling wallet link` or `kindling invite create --phone`
   * @param {Options} [options]
   */
  static async connect(text, options = {}) {
    const link = parseLink(text);
    const fingerprint = hex(link.fingerprint);
    const all = {
      ...options,
      ...(link.invitation && options.key && {credential: credentialOf(link, options.key.publicKey)})
    };
    const peers = new Peers(link.peers, {...all, fingerprint});
    const known = {trust: link.electorate && {electorate: hex(link.electorate), slot: link.slot}};
    const {charter, trust} = await peers.any(
      async peer => verifyProof(await peer.bytes(proofPath({since: String(link.slot)})), fingerprint, known),
      timeoutOf(options)
    );
    checkPeriod(charter, link.slot);
    const client = new Client({fingerprint, peers: [], charter: base64(encode('Charter', charter)), trust}, all);
    client.peers = peers;
    return client;
  }

  /** @returns {Saved} JSON without secrets */
  save() {
    const charter = base64(encode('Charter', this.charter));
    return {fingerprint: this.fingerprint, peers: this.peers.all.map(peer => peer.url), charter, trust: this.#trust};
  }

  /** The first key of the account for which {@link Client#send} signs; nothing without a key. */
  get sender() {
    return this.#options.account ?? this.#options.key?.publicKey;
  }

  /** @param {Uint8Array} address */
  addressText(address) {
    return addressText(this.charter.rules.addressPrefix, address);
  }

  /** @param {string} text */
  parseAddress(text) {
    return parseAddress(this.charter.rules.addressPrefix, text);
  }

  /**
   * Runs a call at one peer after the other, until one succeeds.
   * @template T
   * @param {(peer: Peer) => Promise<T>} call
   */
  ask(call) {
    return this.peers.any(call, timeoutOf(this.#options));
  }

  /**
   * Proves accounts and transactions as of one recent final block. Transactions that are not final are left out.
   * @param {Uint8Array[]} addresses at most `ACCOUNTS_MAX`
   * @param {string[]} [ids] at most {@link TRANSACTIONS_MAX}
   * @param {ProofOptions} [options] `evenIfOld` also takes the last state of a stopped network, which then `isOld`;
   *     under private debts, the entries of own `marks`, of a `topic` and of unlisted `tabs` (their `termsHex`, with
   *     commas) are proven only if these are named
   */
  async prove(addresses, ids = [], options = {}) {
    checkPeriod(this.charter, this.#trust.slot);
    await this.#compare();
    return this.ask(peer => this.#proveAt(peer, addresses, ids, options));
  }

  /** The version of the rules, as of the latest proof. */
  async version() {
    return this.#version || (await this.prove([])).header.version;
  }

  /**
   * Proves the roles that have changed, and then refuses an exclusion of validators by former administrators.
   * `listMembers` calls it.
   * @param {Map<string, {role: number, sequence: number}>} listed the present and former members, by key
   */
  async reviewRoles(listed) {
    const known = this.#trust.roles ?? {};
    const candidates = new Set([
      ...Object.keys(known).filter(key => known[key] % 4 === ADMIN),
      ...[...listed.keys()].filter(key => listed.get(key)?.role === ADMIN),
      ...[...listed.keys()].filter(key => listed.get(key)?.sequence)
    ]);
    const keys = [...candidates].filter(key => Math.floor(known[key] / 4) !== listed.get(key)?.sequence);
    const wanted = keys.slice(0, ACCOUNTS_MAX).map(fromHex);
    if (!wanted.length) return;
    const proven = await this.prove(wanted.map(entries.role));
    const roles = {...this.#trust.roles};
    for (const key of wanted) {
      const {nonce} = accountIn(proven, entries.role(key));
      if (nonce > (roles[hex(key)] ?? 0)) roles[hex(key)] = nonce;
    }
    this.#trust = {...this.#trust, roles};
  }

  /** Learns further peers, and asks two of them what is final, so that the first cannot serve an old state. */
  async #compare() {
    if (Date.now() < this.#comparedMillis + COMPARISON_MILLIS) return;
    this.#comparedMillis = Date.now();
    const learnt = this.peers.all[0].json('/v1/wallets').then(answer => this.peers.learn(answer.urls));
    const others = () => Promise.allSettled(this.peers.all.slice(1, 3).map(peer => this.#proveAt(peer, [], [])));
    const compared = Promise.allSettled([learnt, this.peers.all.length > 1 ? others() : learnt.then(others)]);
    await within(COMPARISON_WAIT_MILLIS, () => compared).catch(() => undefined);
  }

  /** @type {(peer: Peer, addresses: Uint8Array[], ids: string[], options?: ProofOptions) => Promise<Proven>} */
  async #proveAt(peer, addresses, ids, {evenIfOld, marks, topic, tabs} = {}) {
    const {charter} = this;
    const trust = this.#trust;
    const idle = entries.idleMillis();
    const path = proofPath({
      since: String(trust.slot),
      electorate: trust.electorate,
      accounts: [...addresses, idle].map(address => this.addressText(address)).join(),
      ...(ids.length && {transactions: ids.join()}),
      ...(topic && {topic}),
      ...(tabs && {tabs}),
      ...(marks && {marks: marks.map(hex).join()})
    });
    const proven = await verifyProof(await peer.bytes(path), this.fingerprint, {charter, trust});
    check(
      [...addresses, idle].every(address => proven.accounts.has(hex(address))),
      'incomplete',
      'The proof lacks what was asked for.'
    );
    const {roles} = this.#trust;
    if (proven.trust.slot >= this.#trust.slot) this.#trust = {...proven.trust, ...(roles && {roles})};
    this.#version = Math.max(this.#version, proven.header.version);
    if (proven.isFinal && addresses.length) {
      const {slotMillis: slot, checkpointSlots} = present(charter.rules.voting);
      const ageMax = stateOf(proven).idleMillis() + LAG_CHECKPOINTS * checkpointSlots * slot + CLOCK_ERROR_MILLIS;
      if (Date.now() - proven.timeMillis > ageMax) proven.isOld = true;
      check(
        evenIfOld || !proven.isOld,
        'stale',
        'No peer has a recent state. The network may be stopped, or the clock of this device is wrong.'
      );
    }
    return {...proven, transactions: proven.transactions.filter(each => ids.includes(each.id))};
  }

  /**
   * The balance and nonce of an address. Without validators `isFinal` is false, and they are the word of a peer.
   * @param {string} text
   */
  async account(text) {
    const address = this.parseAddress(text);
    const proven = await this.prove([address]);
    return {...accountIn(proven, address), timeMillis: proven.timeMillis, isFinal: proven.isFinal};
  }

  /**
   * The final ones among some transactions.
   * @param {string[]} ids
   */
  async transactions(ids) {
    /** @type {ProvenTransaction[]} */
    const all = [];
    for (let from = 0; from < ids.length; from += TRANSACTIONS_MAX) {
      all.push(...(await this.prove([], ids.slice(from, from + TRANSACTIONS_MAX))).transactions);
    }
    return all.map(each => withMovements(this, each));
  }

  /**
   * A transaction body with the lowest fee, valid for seven days.
   * @param {Partial<Fields<'Body'>>} payload such as `{notarisation: hash}`
   * @param {Uint8Array} sender the first key of the account
   * @returns {Promise<Fields<'Body'>>} its nonce is the next one by the word of a peer
   */
  async draft(payload, sender) {
    return (await draftFor(this, sender)).body(payload);
  }

  /**
   * Hands a signed transaction to a peer, which answers once it is on its disk. It can replace a waiting one with the
   * same nonce; {@link Client#repeat} cannot.
   * @param {Signable} transaction
   */
  submit(transaction) {
    return this.#deliver(transaction, true);
  }

  /**
   * Hands over a transaction that may have been sent before. That is always safe.
   * @param {Signable} transaction
   */
  repeat(transaction) {
    return this.#deliver(transaction, false).catch(async error => {
      const outcome = isRefusal(error) && error.outcome === 'unknown' ? await this.outcome(transaction) : error.outcome;
      if (outcome !== 'made') throw failureOf(error, transaction, outcome);
      return idOf(transaction);
    });
  }

  /** @param {Signable} transaction @param {boolean} mayReplace */
  async #deliver(transaction, mayReplace) {
    const failures = await deliver(this, [transaction], {timeoutMillis: timeoutOf(this.#options), mayReplace});
    if (mayReplace && failures.get(transaction)?.status !== 422) this.#queues?.plain.prefer(transaction);
    if (failures.size) throw failures.get(transaction);
    return idOf(transaction);
  }

  /**
   * What is proven of a transaction now; `made` means final.
   * @type {(transaction: Signable) => Promise<import('./outcomes.js').Outcome>}
   */
  async outcome(transaction) {
    return (await findOutcomes(this, [transaction]).catch(unanswered))?.[0].outcome ?? 'unknown';
  }

  /**
   * Signs and submits, and signs anew only if another transaction is final with the nonce. A failure has an `outcome`.
   * @param {Partial<Fields<'Body'>>} payload a vote or the end of a partnership is sent by the key itself, all else by
   *     its account
   * @returns {Promise<string>} the id
   */
  async send(payload) {
    return idOf(await this.signAndSend(payload));
  }

  /**
   * As {@link Client#send}, with the transaction for {@link Client#outcome} and {@link Client#repeat} as its result.
   * @type {(payload: Partial<Fields<'Body'>>) => Promise<Signable>}
   */
  async signAndSend(payload) {
    return beforeSigning(() => this.#sending().plain.send(payload));
  }

  /**
   * Makes a transfer or a booking once for its id, from any machine, and waits until it is final.
   * @type {(id: string, payload: Partial<Fields<'Body'>>) => Promise<Paid>}
   */
  async sendOnce(id, payload) {
    return beforeSigning(() => this.#sending().once.send(id, marked(id, payload)));
  }

  #sending() {
    const {key, account} = this.#options;
    check(key, 'no-key', 'Connect with a key in order to send.');
    if (!this.#queues) {
      const [sender, timeoutMillis] = [account ?? key.publicKey, timeoutOf(this.#options)];
      const plain = new Sender(this, key, timeoutMillis);
      const payer = new OncePayer(this, key, sender, task => plain.inTurn(sender, task));
      this.#queues = {plain, once: new OnceCalls(payer, timeoutMillis)};
    }
    return this.#queues;
  }

  /** Makes the key a member by the invitation in the wallet link. */
  join() {
    check(this.#options.credential, 'no-invitation', 'Connect with a key and a wallet link that has an invitation.');
    return this.send({join: this.#options.credential});
  }

  /** @type {(to: string, units: number, reference?: string) => Promise<string>} */
  pay(to, units, reference = '') {
    return this.send(this.#transfer(to, units, reference));
  }

  /** @type {(id: string, to: string, units: number, reference?: string) => Promise<Paid>} */
  async payOnce(id, to, units, reference = '') {
    return this.sendOnce(id, this.#transfer(to, units, reference));
  }

  /** @param {string} to @param {number} amount @param {string} reference */
  #transfer(to, amount, reference) {
    return beforeSigning(() => ({
      transfer: {payments: [{to: this.parseAddress(to), amount}], reference: checkedReference(reference)}
    }));
  }

  /**
   * Final transactions, verified, each once and in order, across the loss of peers. A peer can withhold one, but cannot
   * invent or repeat one.
   * @param {import('./watching.js').Filter} [filter]
   */
  watch(filter = {}) {
    return watchFinal(this, {compare: () => this.#compare(), allFinal: ids => this.#allFinal(ids)}, filter);
  }

  /** @param {string[]} ids */
  #allFinal(ids) {
    return this.peers.any(async peer => {
      const {transactions} = await this.#proveAt(peer, [], ids);
      check(transactions.map(each => each.id).join() === ids.join(), 'incomplete', 'The peer cannot prove an event.');
      return transactions;
    }, 0);
  }
}

/** @type {<T>(step: () => T) => T} */
function beforeSigning(step) {
  try {
    return step();
  } catch (error) {
    throw withOutcome(error, {outcome: 'not-made'});
  }
}

/** @type {(charter: Fields<'Charter'>, slot: number) => void} */
function checkPeriod(charter, slot) {
  check(
    !charter.rules.voting || Date.now() - slotMillis(charter, slot) <= TRUSTING_PERIOD_MILLIS,
    'expired',
    'What this wallet knows of the network is more than 400 days old. Ask a member for a new wallet link, and open it.'
  );
}
