// What the first screen knows of tabs, the till and other ledgers. Their code is loaded only where they are used.
import {hex} from '../kindling/index.js';
import {t} from './language.js';
import {onDemand} from './modules.js';
import {hasCode} from './refusals.js';
import * as storage from './storage.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */

const chequesModule = () => onDemand(import('./cheques.js'));
const partnersModule = () => onDemand(import('./partners.js'));
const tillModule = () => onDemand(import('./till.js'));

/** By account, and not by network, so that a till stays one in a fork. */
const TILL = 'kindling-wallet-till:';
/** A payment to another ledger usually arrives well within this time. */
const ARRIVAL_MILLIS = 120_000;

export class Pledges {
  /** The tabs of which the account is the payer. @type {import('../kindling/tabs.js').PayerTab[]} */
  tabs = [];
  /** @type {import('../kindling/till.js').TillTab[]} */
  tillTabs = [];
  /** Why the till could not settle the last time. @type {unknown} */
  tillFailure;
  #isRunning = false;
  #isDue = false;
  #wallet;
  #onChange;

  /** @param {Wallet} wallet @param {() => void} onChange */
  constructor(wallet, onChange) {
    this.#wallet = wallet;
    this.#onChange = onChange;
  }

  /** The first key, in hex, of the account whose till this device is. */
  get tillAccount() {
    const {accounts, treasury = []} = this.#wallet;
    return this.arePossible ? [...accounts, hex(treasury)].find(key => localStorage.getItem(TILL + key)) : undefined;
  }

  /** @param {string} account @param {boolean} isTill */
  async setTill(account, isTill) {
    if (isTill) localStorage.setItem(TILL + account, 'true');
    else localStorage.removeItem(TILL + account);
    await this.read();
    this.#wallet.refresh();
  }

  /** Whether the network can have tabs. */
  get arePossible() {
    const wallet = this.#wallet;
    return wallet.has('pledges') && Boolean(wallet.client.charter.rules.voting) && !wallet.stored.proven?.isChild;
  }

  get inTabs() {
    return this.tabs.reduce((sum, tab) => sum + tab.left, 0);
  }

  get unsettled() {
    return this.tillTabs.reduce((sum, tab) => sum + (tab.isClosed && !tab.isInDoubt ? 0 : tab.unsettled), 0);
  }

  /** Sentences on purchases that the ledger may not pay. */
  get losses() {
    const wallet = this.#wallet;
    return this.tillTabs.flatMap(({payer, isInDoubt, isClosed, total, unsettled, collectable}) => {
      const units = isInDoubt ? total : isClosed ? unsettled : total - collectable;
      const values = {name: wallet.label(wallet.client.parseAddress(payer)), amount: wallet.amount(units)};
      if (!units) return [];
      if (isInDoubt) return t('settledInDoubt', values);
      return isClosed ? t('settledTooLate', values) : t('codeNeeded', values);
    });
  }

  /** The other ledgers whose partnership has not ended. */
  get partners() {
    return (this.#wallet.stored.partners ?? []).filter(partner => partner.state !== 'ended');
  }

  /** The checked ones. */
  get children() {
    return this.partners.filter(each => each.isChecked && each.relation === 'child');
  }

  /** What the account owns in one of them; nothing until that is proven. @param {{id: string}} child */
  accountsIn({id}) {
    return this.#wallet.stored.owned?.[id + this.#wallet.address];
  }

  /** Their sum, as a text. @param {{id: string}} child */
  balanceIn(child) {
    const units = this.accountsIn(child)?.reduce((sum, each) => sum + each.balance, 0);
    return units === undefined ? '…' : this.#wallet.amount(units);
  }

  /** The children that any member may end, because they have been silent. */
  get silent() {
    const {nowMillis} = this.#wallet;
    return this.partners.filter(each => each.state === 'open' && nowMillis >= (each.endsByAnyoneMillis ?? Infinity));
  }

  /** In a checked child: why no payment here would count. The parent's wallet knows of an end without the child. */
  get obstacle() {
    const parent = this.partners.find(each => each.isChecked && each.relation === 'parent');
    const there = parent && storage.read(parent.fingerprint)?.partners?.find(each => each.id === parent.id);
    if (there?.state === 'ended' || there?.state === 'decided') return 'childStopped';
    return parent?.hasDiverged && 'partnerDiverged';
  }

  /** Whether this is a checked child that its parent may have ended for its silence. */
  get isLetterDue() {
    return this.partners.some(each => this.#wallet.nowMillis >= (each.letterDueMillis ?? Infinity));
  }

  /** Whether a payment to another ledger is about to arrive; no event tells of that. */
  get awaitsArrival() {
    const {history, stored} = this.#wallet;
    const recent = stored.partners?.length ? history.filter(line => line.timeMillis > Date.now() - ARRIVAL_MILLIS) : [];
    return recent.some(line => stored.arrivals?.[line.id] === 'under-way');
  }

  /** Reads what this device has stored; needs no connection. */
  async read() {
    const wallet = this.#wallet;
    const account = this.tillAccount;
    const own = wallet.stored.hasTabs ? await (await chequesModule()).bookOf(wallet).tabs() : [];
    this.tabs = own.filter(tab => !tab.isClosed);
    this.tillTabs = account ? await (await tillModule()).tillOf(wallet, account).tabs() : [];
    this.#onChange();
  }

  /** Follows the ledger, and settles. It never fails, and no payment waits for it. */
  async refresh() {
    this.#isDue = true;
    if (this.#isRunning) return;
    this.#isRunning = true;
    while (this.#isDue) {
      this.#isDue = false;
      await Promise.allSettled([this.#settle(), this.#followTabs(), this.#followPartners()]);
      await this.read().catch(() => undefined);
    }
    this.#isRunning = false;
  }

  async #settle() {
    const wallet = this.#wallet;
    const account = this.tillAccount;
    if (!account || hasCode(wallet.failure, 'unreachable')) return;
    try {
      // At once, because a page can be closed at any time, and a browser may delete what it stores.
      await (await tillModule()).tillOf(wallet, account).sync({all: true});
      this.tillFailure = undefined;
    } catch (error) {
      this.tillFailure = error;
    }
  }

  async #followTabs() {
    const wallet = this.#wallet;
    if (wallet.failure || !wallet.stored.proven?.pledges || !this.arePossible) return;
    if (!wallet.stored.hasTabs) {
      /** @type {{tabs: {payer: string}[], next?: string}} */
      const {tabs, next} = await wallet.client.ask(peer => peer.json(`/v1/tabs?account=${wallet.address}&alive=true`));
      if (!next && !tabs.some(tab => tab.payer === wallet.address)) return;
      await wallet.store(() => ({hasTabs: true}));
    }
    await (await chequesModule()).bookOf(wallet).refresh();
  }

  async #followPartners() {
    const wallet = this.#wallet;
    // A child without validators has no recent state, so a new wallet there has proven nothing.
    const isWanted = wallet.failure ? hasCode(wallet.failure, 'stale') : wallet.stored.proven?.pledges;
    if (isWanted) await (await partnersModule()).follow(wallet);
  }
}
