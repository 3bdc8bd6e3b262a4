// The proven members of a wallet. A large club's list takes many proofs, so those that a screen needs come first.
import {claimedMembers, isSimilarName, provenMembers, withNamesakes} from '../kindling/members.js';
import {isSameName} from '../kindling/text.js';
import {pause} from '../kindling/waiting.js';

/** @import {Claim, Claimed, Member} from '../kindling/members.js' */

const DUE_MILLIS = 600_000;
const RECENT_MILLIS = 60_000;
/** So many take two proofs. */
const FEW_MEMBERS = 24;
/** Between proofs in the background, so that they leave the member's allowance at the peer to its payments. */
const PACE_MILLIS = 400;

export class Names {
  #client;
  #store;
  /** Proven after the stored list. They stay apart from it, because dues and splits take that for all members. */
  #some = /** @type {Member[]} */ ([]);
  /** When all members were last proven since the page opened. */
  #provenMillis = 0;
  #dueMillis = Date.now() + DUE_MILLIS;
  /** Stands for the load in the background, which ends when it is replaced. @type {object | undefined} */
  #background;
  /** @type {Promise<Claimed> | undefined} */
  #claiming;
  /** @type {WeakSet<Claim>} */
  #asked = new WeakSet();

  /**
   * @param {import('../kindling/client.js').Client} client
   * @param {{read: () => Member[], write: (all: Member[]) => Promise<void>, onChange: () => unknown}} store
   */
  constructor(client, store) {
    this.#client = client;
    this.#store = store;
  }

  /** Those proven so far, each with its namesakes; also former ones. */
  get proven() {
    const keys = new Set(this.#some.map(member => member.key));
    return [...this.#some, ...this.#store.read().filter(member => !keys.has(member.key))];
  }

  /** @param {string} address */
  ofAddress(address) {
    const isAt = (/** @type {Member} */ member) => member.address === address;
    return this.#some.find(isAt) ?? this.#store.read().find(isAt);
  }

  get isDue() {
    return !this.#background && Date.now() > this.#dueMillis;
  }

  /** Ends the load in the background; the next one proves all anew. */
  expire() {
    this.#provenMillis = this.#dueMillis = 0;
    this.#background = undefined;
  }

  /** The word of a peer, which only selects what is proven. */
  claimed() {
    return (this.#claiming ??= claimedMembers(this.#client).finally(() => (this.#claiming = undefined)));
  }

  /**
   * Proves and stores all.
   * @param {boolean} [isForLabels] whether earlier proofs may serve, because nothing is decided by them
   * @param {Claimed} [claimed]
   * @param {object} [background]
   */
  async load(isForLabels, claimed, background) {
    this.#background = background;
    const [some, known, now] = [this.#some, this.proven, Date.now()];
    const until = isForLabels ? this.#dueMillis : this.#provenMillis + RECENT_MILLIS;
    const reuse = !this.#store.read().length || now >= until ? undefined : this.#provenMillis ? 'unchanged' : 'names';
    const goesOn = async () => !background || pause(PACE_MILLIS).then(() => this.#background === background);
    claimed ??= await claimedMembers(this.#client);
    const all = await provenMembers(this.#client, claimed, known, {former: true, reuse, goesOn});
    if (background && this.#background !== background) return;
    await this.#store.write(all);
    if (!reuse) [this.#provenMillis, this.#dueMillis] = [now, now + DUE_MILLIS];
    this.#some = this.#some.filter(member => !some.includes(member));
    this.#store.onChange();
  }

  /**
   * Brings the labels up to date. If that takes many proofs, it waits only for those of these addresses.
   * @param {Claimed} claimed
   * @param {string[]} addresses
   */
  async refresh(claimed, addresses) {
    if (claimed.all.length <= FEW_MEMBERS || (this.#store.read().length && Date.now() < this.#dueMillis)) {
      return this.load(true, claimed);
    }
    if (!this.#background) {
      const own = {};
      // It stays due after a failure.
      this.#dueMillis = 0;
      const end = () => this.#background === own && (this.#background = undefined);
      this.load(true, claimed, own).then(end, end);
    }
    return this.learn(claimed, claim => addresses.includes(claim.address));
  }

  /** Proves those with new names. @param {Claimed} claimed @param {(claim: Claim) => boolean} isWanted */
  async learn(claimed, isWanted) {
    const fresh = claimed.all
      .filter(claim => isWanted(claim) && !this.#asked.has(claim))
      .filter(claim => !claim.name || this.ofAddress(claim.address)?.namedIn !== claim.namedIn);
    for (const claim of fresh) this.#asked.add(claim);
    if (fresh.length) await this.#prove(claimed, fresh);
  }

  /**
   * Proves anew all that these names or addresses can mean, and the administrators.
   * @param {Claimed} claimed
   * @param {string[]} texts
   */
  meant(claimed, texts) {
    /** @param {{name?: string, address: string}} each */
    const isMeant = ({name = '', address}) =>
      texts.some(text => address === text.toLowerCase() || isSimilarName(name, text) || isSameName(name, text));
    const keys = [claimed.treasury, ...this.proven.filter(isMeant).map(member => member.key)];
    const some = claimed.all.filter(claim => isMeant(claim) || keys.includes(claim.key) || claim.role === 'admin');
    return this.#prove(claimed, some);
  }

  /** @param {Claimed} claimed @param {Claim[]} some */
  async #prove(claimed, some) {
    const only = withNamesakes(this.#client.charter.rules, claimed.all, some);
    const members = await provenMembers(this.#client, claimed, this.proven, {former: true, only});
    this.#some = [...members, ...this.#some.filter(old => !only.some(claim => claim.key === old.key))];
    this.#store.onChange();
    return members;
  }
}
