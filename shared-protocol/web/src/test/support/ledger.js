// A ledger with one validator, in memory, whose proofs a real client accepts. Every block is final at once.
import {createPrivateKey, sign} from 'node:crypto';
import {Key, addressOf, addressText, base64, encode, hex, transactionId} from 'kindling-client';
import {bigEndian, sha256, tagged} from '../../main/resources/org/kindling/web/kindling/bytes.js';
import {fingerprintOf} from '../../main/resources/org/kindling/web/kindling/proofs.js';
import {blockId, trustInFounders} from '../../main/resources/org/kindling/web/kindling/validators.js';

/** @typedef {Record<string, any>} Message */

const SLOT_MILLIS = 1_000;

/** @type {Key[]} */
const keys = [];

/** @param {number} number */
export const key = number => (keys[number] ??= new Key(new Uint8Array(32).fill(number)));

/** @param {Key} owner */
export const textOf = owner => addressText('kd', addressOf(owner.publicKey));

/**
 * Whole numbers below a limit, the same in every run.
 * @type {(seed: number) => (limit: number) => number}
 */
export function seeded(seed) {
  let count = 0;
  return limit => new DataView(sha256(bigEndian(seed, 4), bigEndian(count++, 4)).buffer).getUint32(0) % limit;
}

/** `KINDLING_SEED` repeats one seed, and `KINDLING_SEEDS` sets their number. @param {number} count */
export const seeds = count =>
  process.env.KINDLING_SEED
    ? [Number(process.env.KINDLING_SEED)]
    : Array.from({length: Number(process.env.KINDLING_SEEDS ?? count)}, (_, i) => i + 1);

/**
 * A tree of RFC 9162, with the path of one leaf.
 * @type {(hash: Function, leaves: Uint8Array[], index: number) => {root: Uint8Array, siblings: Uint8Array[]}}
 */
function tree(hash, leaves, index) {
  if (leaves.length <= 1) return {root: hash([0], leaves[0] ?? []), siblings: []};
  const split = 2 ** Math.ceil(Math.log2(leaves.length) - 1);
  const [left, right] = [tree(hash, leaves.slice(0, split), index), tree(hash, leaves.slice(split), index - split)];
  const siblings = index < split ? [...left.siblings, right.root] : [...right.siblings, left.root];
  return {root: hash([1], left.root, right.root), siblings};
}

/**
 * The state trie, with the path of one address.
 * @type {(leaves: Message[], address: Uint8Array, depth?: number) => Message}
 */
function trie(leaves, address, depth = 0) {
  if (leaves.length <= 1) {
    const [end] = leaves;
    const parts = end && [tagged('state-key', end.address), end.address, bigEndian(end.balance, 8)];
    return {
      root: end ? tagged('state-leaf', ...parts, bigEndian(end.nonce, 8)) : new Uint8Array(32),
      siblings: [],
      end
    };
  }
  const side = each => (tagged('state-key', each)[depth >> 3] >> (7 - (depth % 8))) & 1;
  const halves = [0, 1].map(bit =>
    trie(
      leaves.filter(leaf => side(leaf.address) === bit),
      address,
      depth + 1
    )
  );
  const [own, other] = side(address) ? [halves[1], halves[0]] : halves;
  return {...own, root: tagged('state-node', halves[0].root, halves[1].root), siblings: [other.root, ...own.siblings]};
}

const historyHash = (...parts) => tagged('history-node', ...parts);

const VALIDATOR = key(99);
/** The same for Node, which signs much faster than TweetNaCl; the prefix is that of RFC 8410. */
const VOTING_KEY = createPrivateKey({
  key: Buffer.from(`302e020100300506032b657004220420${VALIDATOR.seed()}`, 'hex'),
  format: 'der',
  type: 'pkcs8'
});

export class Ledger {
  #voters = [{validator: VALIDATOR.publicKey, weight: 1}];
  /** @type {{header: Message, id: Uint8Array, body?: Message, leaves: Message[], finality: Message}[]} */
  #blocks = [];
  /** The final transactions, oldest first. @type {{id: string, body: Message}[]} */
  final = [];
  /** Of the rules, and the entries of the state by address in hex, from the next block on. */
  version = 2;
  entries = new Map();

  constructor() {
    const voting = {slotMillis: SLOT_MILLIS, checkpointSlots: 1, founders: this.#voters};
    const rules = {name: 'club', genesisTimeMillis: Date.now(), addressPrefix: 'kd', voting};
    this.charter = {network: new Uint8Array(32).fill(1), rules};
    this.append();
  }

  get height() {
    return this.#blocks.length - 1;
  }

  /** What a client starts with. @param {string[]} peers */
  saved(peers) {
    const {charter} = this;
    const trust = trustInFounders(charter);
    return {fingerprint: fingerprintOf(charter), peers, charter: base64(encode('Charter', charter)), trust};
  }

  /** @param {Uint8Array} sender */
  nonceOf(sender) {
    return this.final.filter(each => hex(each.body.sender) === hex(sender)).length;
  }

  /** Whether the next block can have it. @param {Message} body */
  admits(body) {
    return body.nonce === this.nonceOf(body.sender) && body.expiry >= Date.now();
  }

  /** Makes a block, at the present time. @param {Message} [body] */
  append(body) {
    if (body) this.final.push({id: hex(transactionId(body)), body});
    const senders = new Map(this.final.map(each => [hex(each.body.sender), each.body.sender]));
    const leaves = [...senders.values()].map(sender => ({
      address: addressOf(sender),
      balance: 1_000_000,
      nonce: this.nonceOf(sender)
    }));
    for (const [address, nonce] of this.entries) leaves.push({address: Buffer.from(address, 'hex'), balance: 0, nonce});
    const header = {
      version: this.version,
      height: this.#blocks.length,
      timeMillis: Date.now(),
      transactionCount: body ? 1 : 0,
      transactionRoot: tree(sha256, body ? [transactionId(body)] : [], 0).root,
      stateRoot: trie(leaves, new Uint8Array(20)).root,
      historyRoot: tree(
        historyHash,
        this.#blocks.map(block => block.id),
        0
      ).root
    };
    this.#blocks.push({header, id: blockId(header), body, leaves, finality: this.#certified(header)});
  }

  /** @param {Message} header */
  #certified(header) {
    const {network, rules} = this.charter;
    const slot = Math.floor((header.timeMillis - rules.genesisTimeMillis) / SLOT_MILLIS);
    const target = {ballot: {electorate: Buffer.from(trustInFounders(this.charter).electorate, 'hex')}};
    const source = {slot, block: blockId(header)};
    const content = {network, branch: rules.branch, source, target: {slot: slot + 1, block: blockId(target)}};
    const signatures = [sign(null, tagged('vote', encode('VoteContent', content)), VOTING_KEY)];
    return {target, certificate: {content, now: this.#voters, signers: Uint8Array.of(0x80), signatures}};
  }

  /** @type {(addresses: Uint8Array[], ids: string[], height?: number) => Message} */
  proof(addresses, ids, height = this.height) {
    const {header, leaves, finality} = this.#blocks[height];
    const earlier = this.#blocks.slice(0, height).map(block => block.id);
    const transactions = ids
      .flatMap(id => this.#blocks.slice(0, height + 1).filter(({body}) => body && hex(transactionId(body)) === id))
      .map(block => ({
        body: block.body,
        header: block.header,
        history: block.header === header ? [] : tree(historyHash, earlier, block.header.height).siblings
      }));
    const accounts = addresses.map(address => ({address, ...trie(leaves, address)}));
    return {version: 1, header, finality, accounts, transactions};
  }
}
