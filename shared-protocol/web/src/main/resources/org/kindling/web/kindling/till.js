// The payee's side of tabs: it accepts cheques without a connection, and settles them when it has one.
import {addressOf} from './addresses.js';
import {equal, fromHex, hex, tagged} from './bytes.js';
import {KindlingError, check} from './errors.js';
import {Key} from './keys.js';
import {signedAsync} from './messages.js';
import {isRefusal} from './peers.js';
import {slotMillis} from './proofs.js';
import {accountIn} from './state.js';
import {offer} from './submissions.js';
import {
  NOTICE_MILLIS,
  changeTab,
  checkAlive,
  checkOpen,
  chequeText,
  parseCheque,
  presentTabs,
  readTabProof,
  storeTabs,
  termsOf,
  trueCheque
} from './tabs.js';

/** @import {Client} from './client.js' */
/** @import {Payload} from './payloads.js' */
/** @import {ListStore} from './stores.js' */
/** @import {Tab} from './tabs.js' */
/**
 * @typedef {object} Takings
 * @property {string} [cheque] the latest one
 * @property {boolean} [isClosing]
 * @property {number} [closesAt] what was collectable when the user asked for that
 * @property {number} [sinceMillis] when the oldest cheque that is not settled was accepted
 * @property {number} [claimedMillis] when a claim that is not final yet was first sent
 * @property {number} [signedMillis] when it was last sent as a transaction of the account
 */
/** @typedef {Tab & Takings} TillRecord */
/**
 * The till has seen the tabs that were final in this slot.
 * @typedef {{fingerprint: string, slot: number, isStopped?: boolean}} Listed
 */
/**
 * `collectable` is less than `total` if the ledger has lost a settlement whose cheque was in another till.
 * @typedef {TillRecord & {total: number, collectable: number, unsettled: number, left: number}} TillTab
 */
/**
 * @typedef {object} TillOptions
 * @property {Uint8Array} [account] the first key of the payee; by default the sender of the client
 * @property {(payload: Payload, ticket: string) => unknown} [send] sends a transaction of that account, as
 *     `Outbox#add` does; by default the client does so if it has the key
 * @property {number} [noticeMillisMin] tabs with a shorter notice are ignored; 7 days by default
 * @property {number} [settleAfterMillis] a day by default
 */

const DAY_MILLIS = 86_400_000;
const MARGIN_MILLIS = 3 * DAY_MILLIS;
const CLOCK_ERROR_MILLIS = 60_000;
/** Wider, since a till without a connection cannot correct its clock. */
const PROOF_AHEAD_MILLIS = 600_000;
const STOPPED =
  'The till has seen blocks of the future. Correct its clock, and use a peer that is up to date. ' +
  'If the ledger was restored, sync after a later payment, or fork the network.';
/** After so long a claim that is not final is sent in another way. */
const PATIENCE_MILLIS = 600_000;
/** Refusals that mean that another claim of the tab has come first. */
const OVERTAKEN = ['replaced-too-often', 'claim-outdated', 'pledge-closed'];

/** The refusal of a cheque whose total is too low. */
export class ChequeRefusal extends KindlingError {
  /** @param {string} code @param {string} message @param {string} [latest] */
  constructor(code, message, latest) {
    super(code, message);
    /** The cheque to hand back, from which the payer continues. */
    this.latest = latest;
  }
}

const stoppedError = () => Object.assign(new KindlingError('stale', STOPPED), {values: {ahead: 1}});

/** @type {(record: TillRecord | Listed) => record is TillRecord} */
const isTab = record => 'id' in record;

/** @type {(tab: TillRecord) => TillTab} */
function withTotals(tab) {
  const collectable = Math.max(tab.cheque ? parseCheque(tab.cheque).total : 0, tab.paid);
  const total = Math.max(collectable, tab.paidMax ?? 0);
  return {...tab, total, collectable, unsettled: total - tab.paid, left: tab.isClosed ? 0 : tab.amount - total};
}

/** @type {(tab: Tab, before?: TillRecord) => TillRecord} */
function merged(tab, before) {
  if (tab.paid === before?.paid) return {...before, ...tab};
  return {...before, ...tab, sinceMillis: Date.now(), claimedMillis: undefined, signedMillis: undefined};
}

/** The clock may have been set back since. @type {(millis: number | undefined, period: number) => boolean} */
const isOlder = (millis, period) => Math.abs(Date.now() - (millis ?? 0)) >= period;

/**
 * By the proven time, since a clock can be wrong. A restored till needs the time of the notice for `resume`, and the
 * cheques of a tab from which it has had none may be in a lost till, or in a peer that gets rent.
 * @type {(tab: TillRecord) => boolean}
 */
const mayClose = tab => Boolean(tab.cheque) && tab.provenMillis > tab.untilMillis + tab.noticeMillis;

/** Only the user gives up a missing cheque. @type {(tab: TillTab) => boolean} */
const closesNow = tab => Boolean(tab.isClosing) && tab.collectable >= (tab.closesAt ?? tab.total);

/** Whether its cheques go to the payee's peer. @type {(tab: TillTab) => boolean} */
export const isRent = tab => !termsOf(tab).serial && tab.signer !== tab.payerKey;

/** @type {(tab: TillTab, closes: boolean, isFree: boolean) => Payload} */
function settlement(tab, closes, isFree) {
  const {total = 0, amount = 0, signature = undefined} =
    tab.collectable > tab.paid ? parseCheque(String(tab.cheque)) : {};
  const settle = {tab: termsOf(tab), paid: tab.paid, total, amount, signature, closes: Number(closes)};
  return {pledging: {act: {settle}, free: Number(isFree)}};
}

/** An account has one till. Several of these objects on one store are one till, and never accept a cheque twice. */
export class Till {
  #client;
  #records;
  /** The tabs among them. @type {ListStore<TillRecord>} */
  #store;
  #payee;
  #send;
  #options;

  /**
   * @param {Client} client
   * @param {ListStore<TillRecord | Listed>} store
   * @param {TillOptions} [options]
   */
  constructor(client, store, options = {}) {
    const {sender} = client;
    const account = options.account ?? sender;
    check(account, 'no-key', 'Connect with the key of the payee, or name its account.');
    this.#client = client;
    this.#records = store;
    this.#store = {
      read: async () => (await store.read()).filter(isTab),
      update: change => store.update(all => [...all.filter(each => !isTab(each)), ...change(all.filter(isTab))])
    };
    this.#payee = addressOf(account);
    /** @param {Payload} payload */
    const send = payload => client.send(payload);
    this.#send = options.send ?? (sender && equal(sender, account) ? send : undefined);
    this.#options = options;
  }

  async tabs() {
    return (await this.#store.read()).map(withTotals);
  }

  /**
   * Returns once the cheque is stored; needs no connection.
   * @param {string} text
   * @param {number} [price]
   * @returns {Promise<{tab: TillTab, amount: number, total: number, unseen: number}>} `unseen`: earlier purchases that
   *     this till had not seen
   */
  async accept(text, price = undefined) {
    const cheque = await trueCheque(this.#store, text);
    const {total, amount} = cheque;
    let unseen = 0;
    const stored = await changeTab(this.#store, cheque.tab, tab => {
      const known = withTotals(tab);
      if (tab.cheque === chequeText(cheque)) {
        throw new ChequeRefusal('cheque-used', 'This cheque was accepted before.', tab.cheque);
      }
      if (!tab.isClosed && total > known.collectable && total <= known.total) {
        throw new ChequeRefusal('cheque-used', 'The ledger has lost the settlement of this cheque. Call resume().');
      }
      checkOpen(tab);
      check(total <= tab.amount, 'tab-overdrawn', 'This cheque exceeds its tab.', {left: known.left});
      unseen = total - known.total - amount;
      if (unseen < 0) {
        const message = 'This cheque does not follow the latest one. Give that to the payer, or let it go online.';
        // From an earlier cheque, the payer would not reach the total.
        const latest = known.collectable < known.total ? undefined : tab.cheque;
        throw new ChequeRefusal('stale-cheque', message, latest);
      }
      const asked = price ?? amount;
      check(amount === asked, 'wrong-price', 'This cheque is not for the price.', {amount, price: asked});
      return {...tab, cheque: chequeText(cheque), sinceMillis: known.unsettled ? tab.sinceMillis : Date.now()};
    });
    return {tab: withTotals(stored), amount, total, unseen};
  }

  /**
   * For a restored till: takes a payer's latest cheque without a sale, also after the end of its tab.
   * @param {string} text
   */
  async resume(text) {
    const cheque = await trueCheque(this.#store, text);
    const stored = await changeTab(this.#store, cheque.tab, tab => {
      const {collectable, left} = withTotals(tab);
      checkAlive(tab);
      check(cheque.total <= tab.amount, 'tab-overdrawn', 'This cheque exceeds its tab.', {left});
      return cheque.total > collectable ? {...tab, cheque: chequeText(cheque)} : tab;
    });
    return withTotals(stored);
  }

  /**
   * Learns a tab from its payer; needs no connection.
   * @param {string} text a `tabProof`
   */
  async learn(text) {
    const {trust} = this.#client.save();
    // An unknown tab with an older proof has been closed. The client may have been online later than the till.
    const {slot = trust.slot, isStopped} = (await this.#listed()) ?? {};
    if (isStopped) throw stoppedError();
    const tab = await readTabProof(this.#client, text, await this.#store.read(), {...trust, slot});
    check(equal(termsOf(tab).payee, this.#payee), 'other-payee', 'This tab is for another account.');
    check(this.#hasNotice(tab), 'short-notice', 'The notice of this tab is too short for this till.');
    checkAlive(tab);
    const isPast = tab.provenMillis <= Date.now() + PROOF_AHEAD_MILLIS;
    check(isPast, 'stale', 'This proof is of the future. Check the clock of the till, or go online.', {ahead: 1});
    // Another process may have stored it meanwhile, with a notice or as closed.
    await storeTabs(this.#store, [tab], (proven, before) => before ?? merged(proven), 0);
    const stored = await changeTab(this.#store, tab.id, now => now);
    checkOpen(stored);
    return withTotals(stored);
  }

  /**
   * Accepts no further cheque of a tab. {@link Till#sync} settles it, and then returns the rest to its payer.
   * Cheques that are in a lost till become worthless, so ask the user before closing a tab without a `cheque`.
   * @param {string} id
   */
  async close(id) {
    check(this.#send, 'no-key', 'Connect with the key of the payee in order to close a tab.');
    const rent = (await this.tabs()).find(tab => tab.id === id && isRent(tab));
    check(!rent, 'bad-tab', "A peer has the cheques of rent. Close this tab with 'kindling tab settle --close'.");
    await changeTab(this.#store, id, tab => ({...tab, isClosing: true, closesAt: withTotals(tab).collectable}));
  }

  /**
   * Learns tabs, settles those that are due, and closes those whose end and notice are over. Call it every minute or
   * so: a step counts once a later call finds it final. A failure loses nothing.
   * @param {{all?: boolean}} [options] `all` settles every cheque now
   */
  async sync({all = false} = {}) {
    const stored = await this.#store.read();
    const {trust, timeMillis} = await this.#proveTime(stored);
    const present = (await presentTabs(this.#client, this.#client.addressText(this.#payee), stored)).filter(
      tab => stored.some(({id}) => id === tab.id) || (equal(termsOf(tab).payee, this.#payee) && this.#hasNotice(tab))
    );
    const slot = Math.max((await this.#listed())?.slot ?? 0, trust.slot);
    // The time of these records does not show that a peer lags.
    const undated = stored.filter(tab => slot > trust.slot && (!tab.network || tab.isInDoubt));
    await storeTabs(this.#store, present.filter(tab => !undated.some(({id}) => id === tab.id)), merged, timeMillis);
    const listed = {fingerprint: this.#client.fingerprint, slot};
    await this.#records.update(records => [listed, ...records.filter(isTab)]);
    /** @type {unknown[]} */
    const failures = [];
    for (const {id} of present.filter(tab => !tab.isClosed)) {
      await this.#settle(id, all).catch(error => (isRefusal(error) ? failures.push(error) : Promise.reject(error)));
    }
    if (failures.length) throw failures[0];
    return this.tabs();
  }

  /**
   * After a state of the future, a restored ledger looks like a peer that lags, so the till stops.
   * @param {TillRecord[]} stored
   */
  async #proveTime(stored) {
    const here = hex(this.#client.charter.network);
    const seenMillis = Math.max(0, ...stored.filter(tab => tab.network === here).map(tab => tab.provenMillis));
    const latestMillis = Date.now() + CLOCK_ERROR_MILLIS;
    const proven = await this.#client.prove([]).catch(error => {
      if (error.code !== 'stale') throw error;
      const trustedMillis = slotMillis(this.#client.charter, this.#client.save().trust.slot);
      if (Math.max(seenMillis, trustedMillis) <= latestMillis) throw error;
    });
    if (proven && seenMillis <= Math.max(latestMillis, proven.timeMillis)) return proven;
    const stopped = {fingerprint: this.#client.fingerprint, slot: (await this.#listed())?.slot ?? 0, isStopped: true};
    await this.#records.update(all => [
      stopped,
      ...all.filter(isTab).map(tab => (tab.isClosed ? tab : {...tab, isClosed: true, isInDoubt: true}))
    ]);
    throw stoppedError();
  }

  /** That of the last `sync`, if it was in this network. */
  async #listed() {
    const [listed] = await this.#records.read();
    return listed && !isTab(listed) && listed.fingerprint === this.#client.fingerprint ? listed : undefined;
  }

  /** @param {Tab} tab */
  #hasNotice(tab) {
    return tab.noticeMillis >= (this.#options.noticeMillisMin ?? NOTICE_MILLIS);
  }

  /** @param {string} id @param {boolean} isWanted */
  async #settle(id, isWanted) {
    // No cheque is accepted between this transaction and the close.
    const stored = await changeTab(this.#store, id, now =>
      this.#send && mayClose(now) ? {...now, isClosing: true} : now
    );
    const tab = withTotals(stored);
    const isUsedUp = tab.collectable === tab.amount;
    const isDue =
      isWanted ||
      tab.isClosing ||
      tab.claimedMillis ||
      tab.noticeEndsMillis ||
      Date.now() >= tab.untilMillis - MARGIN_MILLIS ||
      Date.now() < (tab.sinceMillis ?? 0) ||
      isOlder(tab.sinceMillis, this.#options.settleAfterMillis ?? DAY_MILLIS);
    if (tab.isClosed) return;
    if (isUsedUp || (tab.collectable > tab.paid && isDue)) await this.#claim(tab, isUsedUp);
    else if (closesNow(tab)) await this.#sendSigned(tab, true);
  }

  /** @param {TillTab} tab @param {boolean} isUsedUp */
  async #claim(tab, isUsedUp) {
    const closes = isUsedUp || closesNow(tab);
    const {claimedMillis} = await changeTab(this.#store, tab.id, now => ({
      ...now,
      claimedMillis: now.claimedMillis ?? Date.now()
    }));
    if (isOlder(claimedMillis, PATIENCE_MILLIS)) {
      // The peer may keep the claim to itself, and any member can send rivals with the key of the collector.
      this.#client.peers.leave(this.#client.peers.all[0]);
      await this.#sendFree(settlement(tab, isUsedUp, true), tab.id).catch(() => undefined);
      if (this.#send) return this.#sendSigned(tab, closes);
    }
    try {
      await this.#sendFree(settlement(tab, isUsedUp, true), tab.id);
    } catch (error) {
      if (isRefusal(error) && OVERTAKEN.includes(Object(error).code)) return;
      if (!isRefusal(error) || !this.#send) throw error;
      await this.#sendSigned(tab, closes);
    }
  }

  /** The same transaction all day, as `PledgeClaims` of Java signs it. @param {Payload} claim @param {string} id */
  async #sendFree(claim, id) {
    const collector = new Key(tagged('pledge', [255], fromHex(id)));
    const sender = collector.publicKey;
    const {nonce} = accountIn(await this.#client.prove([addressOf(sender)]), addressOf(sender));
    const {network, rules} = this.#client.charter;
    const expiry = (Math.floor(Date.now() / DAY_MILLIS) + 2) * DAY_MILLIS;
    const body = {...claim, network, branch: rules.branch, sender, nonce, fee: 0, expiry};
    const [{reading, error}] = await offer(this.#client, [await signedAsync({body}, collector)]);
    // The next `sync` finds what the rival has settled.
    if (error && reading !== 'out-of-turn') throw error;
  }

  /**
   * Repeating it is harmless, because a claim names the total that was paid.
   * @type {(tab: TillTab, closes: boolean) => Promise<void>}
   */
  async #sendSigned(tab, closes) {
    if (!isOlder(tab.signedMillis, PATIENCE_MILLIS)) return;
    const ticket = [tab.id, tab.paid, closes, Math.floor(Date.now() / DAY_MILLIS)].join('-');
    try {
      await this.#send?.(settlement(tab, closes, false), ticket);
    } catch (error) {
      if (!['claim-outdated', 'pledge-closed'].includes(Object(error).code)) throw error;
    }
    await changeTab(this.#store, tab.id, now => (now.paid === tab.paid ? {...now, signedMillis: Date.now()} : now));
  }
}
