// Tabs: units that a payer reserves for one payee, and hands over with cheques, also without a connection.
import {addressOf, entries} from './addresses.js';
import {base64, base64Url, bigEndian, concat, equal, fromBase64, fromHex, hex, tagged} from './bytes.js';
import {proofPath} from './client.js';
import {decode, encode} from './codec.js';
import {KindlingError, check} from './errors.js';
import {isSigned} from './keys.js';
import {newSerial} from './payloads.js';
import {pledgeAddress, tabId} from './pledges.js';
import {ACCOUNTS_MAX, verifyProof} from './proofs.js';
import {stateOf} from './state.js';

/** @import {Client} from './client.js' */
/** @import {Payload} from './payloads.js' */
/** @import {Proven} from './proofs.js' */
/** @import {Fields} from './schema.js' */
/** @import {ListStore} from './stores.js' */
/**
 * @typedef {object} Tab plain JSON, proven
 * @property {string} id
 * @property {string} terms their encoding, in Base64
 * @property {string} payer
 * @property {string} payerKey the first key of that account, in hex
 * @property {string} payee
 * @property {string} signer the key that signs its cheques, in hex
 * @property {number} amount
 * @property {number} paid the total that is settled
 * @property {number} [paidMax] in a store: what was settled before the ledger lost blocks
 * @property {number} untilMillis
 * @property {number} noticeMillis
 * @property {number} noticeEndsMillis from when on the rest returns to the payer; 0 without a notice
 * @property {boolean} isClosed
 * @property {string} [network] the id of the network that has proven it
 * @property {boolean} [isInDoubt] closed until this network confirms it, although no loss is proven; `paid` is old
 * @property {number} [doubtedMillis] the ledger's time when a doubt last began
 * @property {number} provenMillis as of when all this holds
 */
/** @typedef {{tab: string, total: number, amount: number, signature: Uint8Array}} Cheque */
/** @typedef {Tab & {total?: number, cheque?: string, earlier?: string[], proof?: string}} PayerRecord */
/** @typedef {PayerRecord & {spent: number, left: number}} PayerTab */

const DAY_MILLIS = 86_400_000;
/** The usual notice, and the least that a till accepts by default. */
export const NOTICE_MILLIS = 7 * DAY_MILLIS;
const NOTICE_MILLIS_MAX = 90 * DAY_MILLIS;
/** For so long after its end a closed tab is remembered, so that an old proof cannot open it again. */
const KEPT_MILLIS = 30 * DAY_MILLIS;
const TOTAL_MAX = 2 ** 50 - 1;
/** So many cheques of a tab can be taken back in a row. */
const STEPS_MAX = 16;
const OPEN = 1;
const TABS_PER_PROOF = Math.floor((ACCOUNTS_MAX - 1) / 3);
/** The most tabs whose terms one request for a proof names. */
const NAMED_MAX = 8;
const PAGE_TABS = 100;
const PAGES_MAX = 64;

/** @type {(tab: Tab) => Fields<'Tab'>} */
export const termsOf = tab => decode('Tab', fromBase64(tab.terms));

/** By the clock of this device. @type {(tab: Tab) => 'open' | 'over' | 'notice' | 'closed'} */
export const tabState = tab =>
  tab.isClosed ? 'closed' : tab.noticeEndsMillis ? 'notice' : Date.now() < tab.untilMillis ? 'open' : 'over';

/** @param {number} amount */
const isAmount = amount => Number.isInteger(amount) && amount > 0 && amount <= TOTAL_MAX;

/**
 * The payload that opens a tab. The ledger takes it once, however often it is sent.
 * @param {{payer: Uint8Array, signer?: Uint8Array, payee: Uint8Array, amount: number, untilMillis: number,
 *     noticeMillis?: number}} terms `payer` is the first key of the account, and by default the `signer`
 * @returns {Payload}
 */
export function openTab({payer, signer = payer, payee, amount, untilMillis, noticeMillis = NOTICE_MILLIS}) {
  check(isAmount(amount), 'bad-amount', 'An amount is a whole number above zero.');
  check(!equal(addressOf(payer), payee), 'bad-parties', 'A tab is for another account than that of its payer.');
  check(untilMillis > Date.now(), 'out-of-range', 'The end of a tab is in the future.');
  check(noticeMillis >= 1_000 && noticeMillis <= NOTICE_MILLIS_MAX, 'out-of-range', 'A notice lasts up to 90 days.');
  const terms = {payer, payee, signer, amount, untilMillis, noticeMillis, serial: newSerial()};
  return {pledging: {act: {openTab: terms}, free: 0}};
}

/** After its end, the payer or an administrator asks for the rest of a tab. @type {(tab: Tab) => Payload} */
export const giveNotice = tab => ({pledging: {act: {notice: termsOf(tab)}, free: 0}});

/**
 * A tab that is not in the ledger counts as closed.
 * @type {(client: Client, terms: Fields<'Tab'>, proven: Proven) => Tab}
 */
function tabIn(client, terms, proven) {
  const {stage, total: paid} = stateOf(proven).status(entries.tab(pledgeAddress(tabId(terms))));
  return tabOf(client, terms, {paid, isClosed: stage !== OPEN || !proven.isFinal, provenMillis: proven.timeMillis});
}

/** @type {(client: Client, terms: Fields<'Tab'>, state: Pick<Tab, 'paid' | 'isClosed' | 'provenMillis'>) => Tab} */
function tabOf(client, terms, state) {
  return {
    id: tabId(terms),
    network: hex(client.charter.network),
    terms: base64(encode('Tab', terms)),
    payer: client.addressText(addressOf(terms.payer)),
    payerKey: hex(terms.payer),
    payee: client.addressText(terms.payee),
    signer: hex(terms.signer),
    amount: terms.amount,
    untilMillis: terms.untilMillis,
    noticeMillis: terms.noticeMillis,
    noticeEndsMillis: 0,
    isInDoubt: false,
    ...state
  };
}

/**
 * Leaves out the tabs whose proof is refused. Under private debts, a peer proves one that it does not list only if it
 * gets the terms, and a missing one only under version 4 of the rules.
 * @type {(client: Client, all: Fields<'Tab'>[], atOnce?: number) => Promise<{tab: Tab, exists: boolean}[]>}
 */
async function provable(client, all, atOnce = TABS_PER_PROOF) {
  const answers = [];
  for (let from = 0; from < all.length; from += atOnce) {
    const some = all.slice(from, from + atOnce);
    const part = some.map(terms => {
      const address = pledgeAddress(tabId(terms));
      return {terms, entry: entries.tab(address), due: entries.pledgeDue(address)};
    });
    const asked = part.flatMap(({entry, due}) => [entry, due, entries.pausedBefore(due)]);
    const tabs = atOnce > NAMED_MAX ? '' : some.map(terms => hex(encode('Tab', terms))).join();
    try {
      const proven = await client.prove([...asked, entries.paused()], [], {tabs});
      const state = stateOf(proven);
      for (const {terms, entry, due} of part) {
        const tab = {...tabIn(client, terms, proven), noticeEndsMillis: state.prolonged(due)};
        answers.push({tab, exists: state.status(entry).stage > 0});
      }
    } catch (error) {
      if (Object(error).code !== 'private-debts') throw error;
      if (!tabs || some.length > 1) answers.push(...(await provable(client, some, tabs ? 1 : NAMED_MAX)));
    }
  }
  return answers;
}

/** @type {(client: Client, all: Fields<'Tab'>[]) => Promise<Tab[]>} */
async function proveTabs(client, all) {
  const answers = await provable(client, all);
  if (answers.length < all.length) throw new KindlingError('private-debts', 'Only its parties can see a tab.', 403);
  return answers.flatMap(({tab, exists}) => (exists ? tab : []));
}

/**
 * The final tabs of which an account is payer or payee, newest first. A peer can leave one out, but cannot invent one
 * or change its terms or its state.
 * @param {Client} client
 * @param {string} account its address
 * @param {{alive?: boolean}} [filter] `alive: false` adds the closed ones
 */
export async function listTabs(client, account, {alive = true} = {}) {
  return (await proveTabs(client, await listedTerms(client, account, alive))).filter(tab => !alive || !tab.isClosed);
}

/** @type {(client: Client, account: string, alive: boolean) => Promise<Fields<'Tab'>[]>} */
async function listedTerms(client, account, alive) {
  const own = client.parseAddress(account);
  const query = new URLSearchParams({account, count: String(PAGE_TABS), ...(alive && {alive: 'true'})});
  /** @type {Set<string>} */
  const listed = new Set();
  for (let pages = 0; pages < PAGES_MAX; pages++) {
    /** @type {{tabs: {termsHex: string}[], next?: string}} */
    const page = await client.ask(peer => peer.json(`/v1/tabs?${query}`));
    for (const {termsHex} of page.tabs.slice(0, PAGE_TABS)) listed.add(termsHex.toLowerCase());
    if (!page.next) break;
    query.set('before', page.next);
  }
  const all = Array.from(listed, text => decode('Tab', fromHex(text)));
  return all.filter(({payer, payee}) => equal(addressOf(payer), own) || equal(payee, own));
}

/** Nothing while it is not final. @type {(client: Client, id: string) => Promise<Tab | undefined>} */
export async function findTab(client, id) {
  const wanted = hex(fromHex(id));
  const terms = await client.ask(async peer => {
    const answered = decode('Tab', fromHex((await peer.json(`/v1/tabs/${wanted}`)).termsHex));
    check(tabId(answered) === wanted, 'forged', 'The peer has sent the terms of another tab.');
    return answered;
  });
  return (await proveTabs(client, [terms]))[0];
}

/**
 * The text that shows a tab to a till which has not been online since it was opened.
 * @type {(client: Client, tab: Tab) => Promise<string>}
 */
export function tabProof(client, tab) {
  const terms = fromBase64(tab.terms);
  // From the founders on, because the trust of the till is unknown.
  const path = proofPath({accounts: client.addressText(entries.tab(pledgeAddress(tab.id)))});
  return client.ask(async peer => {
    const proof = encode('Proof', {...decode('Proof', await peer.bytes(path)), charter: undefined});
    const text = `kindling-tab:${base64Url(concat([bigEndian(terms.length, 2), terms, proof]))}`;
    await readTabProof(client, text);
    return text;
  });
}

/**
 * Verifies a {@link tabProof}, without a connection. A tab that is known needs none, so its proof may be old.
 * @type {(client: Client, text: string, known?: Tab[], trust?: import('./validators.js').Trust) => Promise<Tab>}
 */
export async function readTabProof(client, text, known = [], trust = client.save().trust) {
  const value = /^kindling-tab:([\w-]{4,})$/.exec(text.replace(/\s/g, ''))?.[1];
  check(value, 'bad-tab', 'This is no proof of a tab: one begins with kindling-tab:.');
  try {
    const bytes = fromBase64(value);
    const end = 2 + bytes[0] * 256 + bytes[1];
    const terms = decode('Tab', bytes.slice(2, end));
    const id = tabId(terms);
    const verify = () => verifyProof(bytes.slice(end), client.fingerprint, {charter: client.charter, trust});
    return known.find(tab => tab.id === id) ?? tabIn(client, terms, await verify());
  } catch (error) {
    const isCut = error instanceof TypeError || ['unreadable', 'incomplete'].includes(Object(error).code);
    throw isCut ? new KindlingError('bad-tab', 'This proof of a tab was cut or changed.') : error;
  }
}

/** @param {Omit<Cheque, 'signature'>} cheque */
const signedPart = ({tab, total, amount}) => concat([fromHex(tab), bigEndian(total, 8), bigEndian(amount, 8)]);

/** @param {Omit<Cheque, 'signature'>} cheque */
const chequeDigest = cheque => tagged('pledge', [2], signedPart(cheque));

/** @param {Cheque} cheque */
export const chequeText = cheque => `kindling-cheque:${base64Url(concat([signedPart(cheque), cheque.signature]))}`;

/**
 * Finds a cheque in a text, such as a link; white space counts nowhere. It does not check the signature.
 * @type {(text: string) => Cheque}
 */
export function parseCheque(text) {
  const value = /kindling-cheque:([\w-]{150})/.exec(text.replace(/\s/g, ''))?.[1];
  check(value, 'bad-cheque', 'This is no cheque, or it was cut: one has kindling-cheque: and 150 characters.');
  const bytes = fromBase64(value);
  const [total, amount] = [32, 40].map(at => parseInt(hex(bytes.slice(at, at + 8)), 16));
  check(isAmount(total) && isAmount(amount) && amount <= total, 'bad-cheque', 'This cheque has impossible amounts.');
  return {tab: hex(bytes.slice(0, 32)), total, amount, signature: bytes.slice(48)};
}

/**
 * Changes one stored tab in one transaction. What the change throws is thrown, and changes nothing.
 * @template {Tab} T
 * @param {ListStore<T>} store
 * @param {string} id
 * @param {(tab: T) => T} change
 * @returns {Promise<T>} once it is stored
 */
export async function changeTab(store, id, change) {
  /** @type {{tab?: T, error?: unknown}} */
  let outcome = {};
  await store.update(all => {
    try {
      const before = all.find(each => each.id === id);
      check(before, 'unknown-tab', 'This tab is not known here. Go online, or show the till the proof of the tab.');
      const tab = change(before);
      outcome = {tab};
      return all.map(each => (each === before ? tab : each));
    } catch (error) {
      outcome = {error};
      return all;
    }
  });
  if (!outcome.tab) throw outcome.error;
  return outcome.tab;
}

/**
 * A cheque that the signer of a stored tab has signed.
 * @type {(store: ListStore<any>, text: string) => Promise<Cheque>}
 */
export async function trueCheque(store, text) {
  const cheque = parseCheque(text);
  const {signer} = await changeTab(store, cheque.tab, tab => tab);
  const isTrue = await isSigned(fromHex(signer), chequeDigest(cheque), cheque.signature);
  check(isTrue, 'forged-cheque', 'This cheque was changed, or is not signed by the payer of its tab.');
  return cheque;
}

/**
 * Stores what is proven of tabs, unless the store has a later state, and forgets those that are long closed.
 * @template {Tab} T
 * @param {ListStore<T>} store
 * @param {Tab[]} proven
 * @param {(tab: Tab, before?: T) => T} merge
 * @param {number} [ledgerMillis] a proven time, so that a clock that is ahead forgets nothing
 */
export function storeTabs(store, proven, merge, ledgerMillis = Infinity) {
  return store.update(all => {
    const tabs = new Map(all.map(tab => [tab.id, tab]));
    for (const tab of proven) {
      const before = tabs.get(tab.id);
      // The last block of a resting fork can be older than that of its origin.
      if (before?.network === tab.network && tab.provenMillis < (before?.provenMillis ?? 0)) continue;
      const paidMax = Math.max(before?.paid ?? 0, before?.paidMax ?? 0);
      tabs.set(tab.id, merge(paidMax > tab.paid ? {...tab, paidMax} : tab, before));
    }
    // A till reports lost cheques from the time at which it learns of the loss.
    const oldest = Math.min(Date.now(), ledgerMillis) - KEPT_MILLIS;
    return [...tabs.values()].filter(
      tab => !tab.isClosed || Math.max(tab.untilMillis, tab.provenMillis, tab.doubtedMillis ?? 0) > oldest
    );
  });
}

/**
 * The present state of an account's open tabs, and of the stored ones that a peer no longer lists. A closed one is
 * included if it has changed, as with an old backup. See decision 77.
 * @type {(client: Client, account: string, stored: (Tab & {cheque?: string})[]) => Promise<Tab[]>}
 */
export async function presentTabs(client, account, stored) {
  const listed = await provable(client, await listedTerms(client, account, true));
  const tabs = listed.flatMap(({tab}) => (tab.isClosed ? [] : tab));
  const here = hex(client.charter.network);
  const unlisted = stored.filter(
    tab => (!tab.isClosed || tab.cheque || tab.paid || tab.paidMax) && !tabs.some(({id}) => id === tab.id)
  );
  const answers = await provable(client, unlisted.map(termsOf));
  const isComplete = answers.filter(({exists}) => exists).length === unlisted.length;
  const origin = isComplete ? here : (await client.ask(peer => peer.json('/v1/network'))).forkOf?.network;
  const nowMillis = isComplete ? 0 : (await client.prove([])).timeMillis;
  for (const before of unlisted) {
    const {network, paid, isClosed, isInDoubt, provenMillis} = before;
    const {tab, exists} = answers.find(answer => answer.tab.id === before.id) ?? {};
    // Another network lacks a tab without any loss. Release 0.4 did not store which one has proven it.
    const belongsHere = network ? [here, origin].includes(network) : !isClosed && nowMillis >= provenMillis;
    if (tab && (exists || belongsHere || (isClosed && !paid && !isInDoubt))) {
      if (!isClosed || !tab.isClosed || isInDoubt || paid !== tab.paid || network !== here) tabs.push(tab);
    } else if (!isInDoubt && (network !== here || nowMillis >= provenMillis)) {
      const state = {paid, isClosed: true, provenMillis, doubtedMillis: nowMillis};
      tabs.push({...tabOf(client, termsOf(before), state), ...((network || isClosed) && {network}), isInDoubt: true});
    }
  }
  return tabs;
}

/** Fails unless a tab can still be settled. @param {Tab} tab */
export function checkAlive(tab) {
  check(!tab.isInDoubt, 'tab-closed', 'The network did not confirm this tab when it was last asked.', {inDoubt: 1});
  check(!tab.isClosed, 'tab-closed', 'This tab is closed. Open a new one.');
}

/** Fails unless cheques of a tab count now. @type {(tab: Tab & {isClosing?: boolean}) => void} */
export function checkOpen(tab) {
  checkAlive(tab);
  check(tabState(tab) === 'open', 'tab-over', 'This tab has reached its end. Open a new one.');
  check(!tab.isClosing, 'tab-closed', 'This tab is being closed. Open a new one.');
}

/** @type {(tab: PayerRecord) => PayerTab} */
function withRest(tab) {
  const spent = Math.max(tab.total ?? 0, tab.paid, tab.paidMax ?? 0);
  return {...tab, spent, left: tab.isClosed ? 0 : tab.amount - spent};
}

/** The payer's side of its tabs. Only {@link ChequeBook#refresh} needs a connection. */
export class ChequeBook {
  #client;
  #key;
  #store;
  #account;

  /**
   * @param {Client} client
   * @param {import('./keys.js').Key} key
   * @param {ListStore<PayerRecord>} store
   * @param {{account?: Uint8Array}} [options] the first key of the account, if that is not the sender of the client
   */
  constructor(client, key, store, {account = client.sender ?? key.publicKey} = {}) {
    this.#client = client;
    this.#key = key;
    this.#store = store;
    this.#account = account;
  }

  async tabs() {
    return (await this.#store.read()).map(withRest);
  }

  /** Learns the tabs of the account and what is settled, also with an empty store. */
  async refresh() {
    const payer = this.#client.addressText(addressOf(this.#account));
    const stored = await this.#store.read();
    const own = (await presentTabs(this.#client, payer, stored)).filter(tab => tab.payerKey === hex(this.#account));
    await storeTabs(this.#store, own, (tab, before) => ({...before, ...tab}));
    for (const tab of own.filter(({id, isClosed}) => !isClosed && !stored.some(each => each.id === id && each.proof))) {
      // Not every network can prove its validators from the founders on; a till that is online needs no proof.
      const proof = await tabProof(this.#client, tab).catch(() => undefined);
      await changeTab(this.#store, tab.id, now => ({...now, proof}));
    }
    return this.tabs();
  }

  /**
   * Writes a cheque for one purchase, and stores it before it returns its text.
   * @param {string} id of the tab
   * @param {number} amount
   */
  async pay(id, amount) {
    check(isAmount(amount), 'bad-amount', 'An amount is a whole number above zero.');
    /** @type {Cheque | undefined} */
    let signed;
    // A transaction of the store cannot wait for a signature, so it drops one whose total was taken meanwhile.
    for (;;) {
      let total = 0;
      await changeTab(this.#store, id, tab => {
        const {spent, left} = withRest(tab);
        checkOpen(tab);
        check(tab.signer === hex(this.#key.publicKey), 'other-signer', 'Another key signs the cheques of this tab.');
        check(amount <= left, 'tab-overdrawn', 'This is more than is left on the tab. Open another one.', {left});
        total = spent + amount;
        const earlier = [tab.cheque ?? '', ...(tab.earlier ?? [])].slice(0, STEPS_MAX);
        return signed?.total === total ? {...tab, total, cheque: chequeText(signed), earlier} : tab;
      });
      if (signed?.total === total) return chequeText(signed);
      const content = {tab: id, total, amount};
      signed = {...content, signature: await this.#key.signAsync(chequeDigest(content))};
    }
  }

  /**
   * Forgets the latest cheque, which no till has accepted. If one has, it refuses the next and hands this one back.
   * The cheque before it is then the latest one, and can be taken back too, unless it is settled or was resumed.
   * @param {string} text
   * @returns {Promise<boolean>} false if it is not the latest one, or the till is known to have it
   */
  async takeBack(text) {
    const cheque = parseCheque(text);
    let isLatest = false;
    await changeTab(this.#store, cheque.tab, tab => {
      const [before, ...earlier] = tab.earlier ?? [];
      isLatest = tab.cheque === chequeText(cheque) && cheque.total > tab.paid && before !== undefined;
      return isLatest ? {...tab, total: cheque.total - cheque.amount, cheque: before || undefined, earlier} : tab;
    });
    return isLatest;
  }

  /**
   * Continues from the cheque that a till has handed back, in place of the one that it has refused.
   * @param {string} text
   */
  async resume(text) {
    const cheque = await trueCheque(this.#store, text);
    const latest = {total: cheque.total, cheque: chequeText(cheque), earlier: []};
    return withRest(await changeTab(this.#store, cheque.tab, tab => ({...tab, ...latest})));
  }
}
