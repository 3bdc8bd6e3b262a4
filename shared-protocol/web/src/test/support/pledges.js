// A network whose peers also list tabs and partnerships. Its ledger applies no rule: a test sets what is final.
import {addressOf, encode, entries, hex, pledges} from 'kindling-client';
import {openTab} from 'kindling-client/tabs';
import {key} from './ledger.js';
import {Network} from './network.js';

export const DAY = 86_400_000;
export const [ANNA, BAR, BEN] = [1, 2, 3].map(key);

/** What a restart would find, too: only JSON survives. */
export function memoryStore() {
  let text = '[]';
  return {
    read: async () => JSON.parse(text),
    async update(change) {
      await Promise.resolve();
      text = JSON.stringify(change(JSON.parse(text)));
    }
  };
}

export class Club extends Network {
  tabs = [];
  /** Further answers, by path. @type {Record<string, (url: URL, body: any) => object>} */
  routes = {
    '/v1/network': () => ({}),
    '/v1/tabs': () => ({tabs: this.tabs.map(terms => ({termsHex: hex(encode('Tab', terms))}))})
  };
  isOffline = false;

  constructor(context) {
    super(context);
    this.ledger.version = 3;
    this.ledger.charter.rules.branch = 0;
    const {fetch} = globalThis;
    globalThis.fetch = async (text, options) => {
      if (this.isOffline) throw new TypeError('fetch failed');
      const url = new URL(text);
      const answer = this.routes[url.pathname]?.(url, options.body && JSON.parse(options.body));
      return answer instanceof Response ? answer : answer ? Response.json(answer) : fetch(text, options);
    };
    this.produce();
  }

  /** Anna's tab of 1,000 units at the bar, for 30 days. */
  openTab(changes = {}) {
    const usual = {payer: ANNA.publicKey, payee: addressOf(BAR.publicKey), amount: 1_000};
    const terms = openTab({...usual, untilMillis: Date.now() + 30 * DAY, ...changes}).pledging.act.openTab;
    this.tabs.push(terms);
    this.setTab(pledges.tabId(terms), 0);
    return pledges.tabId(terms);
  }

  setTab(id, paid, isClosed = false) {
    this.ledger.entries.set(hex(entries.tab(pledges.pledgeAddress(id))), paid * 8 + (isClosed ? 2 : 1));
    this.waiting.clear();
    this.produce();
  }

  /** The settlements that peers hold. */
  claims() {
    return [...this.waiting.values()].map(({pledging: {act, free}}) => {
      const {paid, total, closes} = act.settle;
      return {paid, total, closes: Boolean(closes), isFree: Boolean(free)};
    });
  }
}
