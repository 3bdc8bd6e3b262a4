// Other ledgers: payments to partners, parents and children, and the way out of a child that has ended.
import {addressOf, addressText, entries, parseAddress} from './addresses.js';
import {fromHex, hex, tagged, utf8} from './bytes.js';
import {decode, encode} from './codec.js';
import {check} from './errors.js';
import {Key} from './keys.js';
import {isSimilarName} from './members.js';
import {isRefusal} from './peers.js';
import {partnershipId, pledgeAddress} from './pledges.js';
import {verifyProof} from './proofs.js';
import {accountIn, hasFeature, stateOf, wordsOf} from './state.js';
import {checkedReference, printable, shownName, storedName} from './text.js';

/** @import {Client} from './client.js' */
/** @import {Payload} from './payloads.js' */
/** @import {Proven} from './proofs.js' */
/**
 * @typedef {object} Partner plain JSON; proven up to `noticeEndsMillis`, and the word of a peer from there on
 * @property {string} id
 * @property {string} name under which members know the other ledger
 * @property {'partner' | 'parent' | 'child'} relation what the other ledger is to this one
 * @property {Exclude<(typeof STAGES)[number], ''>} state
 * @property {string} fingerprint
 * @property {boolean} [isChecked] whether the parent keeps the balances of the child
 * @property {number} limit
 * @property {number} owed what this ledger owes the other; negative if it is owed
 * @property {number} underWay sent, and neither known to have arrived nor returned
 * @property {number} sendable
 * @property {number} noticeEndsMillis 0 unless evidence is awaited
 * @property {string} network its own name
 * @property {string} addressPrefix
 * @property {string} treasury
 * @property {number} [endsByAnyoneMillis] of a child: from when on its silence lets any member end it
 * @property {number} [letterDueMillis] of the parent of a checked child: from when on silence may let it end the child
 * @property {string} [problem] why the latest exchange of that peer has failed
 * @property {boolean} [hasDiverged] whether the two ledgers disagree about past payments, as after a restored backup
 */
/** @typedef {{partner: Partner, address: string, payee: Uint8Array, name: string}} ForeignRecipient */
/**
 * @typedef {{transaction: string, state: 'under-way' | 'arrived' | 'returned', payer: string, payee: string,
 *     payeeName?: string, amount: number, reference?: string, made: string}} ForeignPayment
 */
/** @typedef {{pledge: string, payee: string, signature: string, key: string, isPosted: boolean}} Choice */
/**
 * @typedef {object} ChildAccount of a checked child, as its parent knows it; plain JSON
 * @property {string} key
 * @property {string} owner the address in the parent to which it is paid, in hex
 * @property {string} [signature] with which the key has named that
 * @property {number} balance
 * @property {number} spent
 * @property {number} dueMillis when the parent pays at the latest; 0 unless the owner has left
 */

/** Each by its code. */
const STAGES = /** @type {const} */ (['', 'waiting', 'open', 'ending', 'decided', 'ended']);
const PARTNERS_MAX = 256;
const KEY_BYTES = 32;
const ADDRESS_BYTES = 20;
/** Any key can name a member as its owner. */
const OWNED_MAX = 8;
const LINE_BYTES_MAX = KEY_BYTES + 64;
/** An older proof of another ledger may show the former holder of a name. */
const MEMBER_AGE_MILLIS_MAX = 7 * 86_400_000;

/** @type {(kind: number, address: Uint8Array) => (word: number) => Uint8Array} */
const entryOf = (kind, address) => word => tagged('pledge', [kind], address, [word]).slice(0, ADDRESS_BYTES);

/** @type {(client: Client, listed: Record<string, any>) => Promise<Partner[]>} none while it is not final */
async function proved(client, listed) {
  const terms = decode('Partnership', fromHex(listed.termsHex));
  const sides = [terms.first, terms.second].map(hex);
  // A fork inherits partnerships whose terms name the earlier ledger. It is never a child, and has ended them all.
  const isOwn = sides.includes(client.fingerprint);
  const isFirst = isOwn ? sides[0] === client.fingerprint : terms.silenceMillis > 0 || sides[1] === listed.fingerprint;
  const relation = terms.silenceMillis ? (isFirst ? 'child' : 'parent') : 'partner';
  const id = partnershipId(terms);
  const address = pledgeAddress(id);
  const [entry, due] = [entries.partner(address), entries.pledgeDue(address)];
  const named = entries.partnerName(address, tagged('pledge', [6], utf8(listed.name)));
  const words = hasFeature(await client.version(), 'bank-transfers') ? [0, 1, 2, 3, 4, 5] : [0, 1, 2, 3];
  const totals = words.map(word => entries.partnerTotals(address, word));
  const times = [due, entries.pausedBefore(due), entries.paused(), entries.clock()];
  const mayBeChecked = relation !== 'partner' && hasFeature(await client.version(), 'checked-children');
  const checked = mayBeChecked ? [entryOf(21, address)(4)] : [];
  const wanted = [entry, named, ...totals, ...times, ...checked];
  const proven = await client.prove(wanted, [], {evenIfOld: relation === 'parent'});
  const state = stateOf(proven);
  const {stage, total: received} = state.status(entry);
  const stored = STAGES[stage];
  check(isOwn || stage > STAGES.indexOf('open'), 'forged', 'The peer lists a partnership of other ledgers.');
  if (!stored) return [];
  check(accountIn(proven, named).nonce, 'forged', 'The peer gives another ledger a false name.');
  const [sent, confirmed, returned, exited, bankIn = 0, bankOut = 0] = totals.map(one => accountIn(proven, one).nonce);
  const noticeEndsMillis = state.prolonged(due);
  return [
    {
      id,
      name: listed.name,
      relation,
      state: stored === 'ending' && noticeEndsMillis && state.clock() >= noticeEndsMillis ? 'decided' : stored,
      fingerprint: sides[Number(isFirst)],
      ...(checked.some(one => accountIn(proven, one).nonce) && {isChecked: true}),
      limit: terms.limit,
      owed: confirmed - received - exited + bankIn - bankOut,
      underWay: sent - confirmed - returned,
      sendable: stored === 'open' ? (relation === 'parent' ? 0 : terms.limit) + received - sent : 0,
      noticeEndsMillis,
      network: printable(listed.network),
      addressPrefix: listed.addressPrefix,
      treasury: listed.treasury,
      ...(listed.endsByAnyone && {endsByAnyoneMillis: Date.parse(listed.endsByAnyone)}),
      ...(listed.letterDue && {letterDueMillis: Date.parse(listed.letterDue)}),
      ...(listed.diverged && {hasDiverged: true}),
      ...(listed.problem && {problem: printable(listed.problem)})
    }
  ];
}

/**
 * The other ledgers, newest first, also those whose partnership has ended. A child lists its parent even when it has
 * stopped. A peer can leave one out.
 * @type {(client: Client) => Promise<Partner[]>}
 */
export async function listPartners(client) {
  if (!hasFeature(await client.version(), 'pledges')) return [];
  const {partners} = await client.ask(peer => peer.json('/v1/partners'));
  const all = [];
  for (const listed of partners.slice(0, PARTNERS_MAX)) all.push(...(await proved(client, listed)));
  return all;
}

/** @type {(key: Uint8Array) => (word: number) => Uint8Array} */
const lineOf = key => word => entries.listing(addressOf(key), word);

/** The name of a key in the list of members, as it is stored. @type {(proven: Proven, key: Uint8Array) => string} */
function listedName(proven, key) {
  check(accountIn(proven, lineOf(key)(0)).nonce <= LINE_BYTES_MAX, 'forged', 'The proof has an impossible name.');
  return new TextDecoder('utf-8', {ignoreBOM: true}).decode(stateOf(proven).bytes(lineOf(key)).slice(KEY_BYTES));
}

/** @type {(client: Client, partner: Partner, called: string) => Promise<{payee: Uint8Array, name: string}>} */
const foreignMember = (client, partner, called) =>
  client.ask(async peer => {
    const answer = await peer.json(`/v1/partners/${partner.id}/member?${new URLSearchParams({called})}`);
    const key = fromHex(answer.key);
    const proven = await verifyProof(fromHex(answer.proofHex), partner.fingerprint);
    const name = listedName(proven, key);
    const isMember = proven.isFinal && stateOf(proven).member(key).role && isSimilarName(shownName(name), called);
    check(isMember, 'forged', 'The proof is not of a member with this name.');
    check(Date.now() - proven.timeMillis <= MEMBER_AGE_MILLIS_MAX, 'stale', 'The other ledger has no recent state.');
    return {payee: addressOf(key), name: shownName(name)};
  });

/**
 * The account that `NAME@ledger`, `ADDRESS@ledger` or an address with the prefix of another ledger means; nothing for
 * any other text. A name is verified against the fingerprint of that ledger. Between a parent and a child, `@ledger`
 * means the account of the client's sender, unless the child is checked: see {@link childKey}.
 * @type {(client: Client, partners: Partner[], text: string) => Promise<ForeignRecipient | undefined>}
 */
export async function foreignRecipient(client, partners, text) {
  const [, who = text.trim(), ledger] = /^(.*?)\s*@([a-z0-9][a-z0-9-]*)$/i.exec(text.trim()) ?? [];
  /** @param {string} prefix */
  const isAddressOf = prefix => who.toLowerCase().startsWith(`${prefix}1`) && who.length > prefix.length + 32;
  if (!ledger && isAddressOf(client.charter.rules.addressPrefix)) return undefined;
  const meant = partners.filter(each =>
    ledger ? each.name === ledger.toLowerCase() : isAddressOf(each.addressPrefix)
  );
  if (!ledger && !meant.length) return undefined;
  check(meant.length, 'unknown-partner', `No other ledger is called “${ledger}”.`);
  const running = meant.filter(each => each.state === 'open');
  const isOne = new Set(running.map(each => each.fingerprint)).size <= 1;
  check(isOne, 'ambiguous-partner', 'This can mean several ledgers. Write ADDRESS@ledger.');
  const partner = running[0] ?? meant[0];
  const own = !who && partner.relation !== 'partner' && !partner.isChecked && client.sender && addressOf(client.sender);
  const given = isAddressOf(partner.addressPrefix) ? parseAddress(partner.addressPrefix, who) : own;
  check(given || who, 'unknown-member', 'Write a name or an address before the @.');
  const {payee, name} = given ? {payee: given, name: ''} : await foreignMember(client, partner, who);
  return {partner, address: addressText(partner.addressPrefix, payee), payee, name};
}

/**
 * The payload of a payment to another ledger, which learns the name of the payer.
 * @param {Client} client
 * @param {ForeignRecipient} recipient
 * @param {number} amount
 * @param {{reference?: string, account?: Uint8Array}} [options] `account`: the first key of the payer, if that is not
 *     the sender of the client
 * @returns {Promise<Payload>}
 */
export async function payPartner(client, {partner, payee, name}, amount, {reference = '', account} = {}) {
  const payer = account ?? client.sender;
  const {sendable} = partner;
  check(payer, 'no-key', 'Connect with a key in order to send.');
  check(Number.isSafeInteger(amount) && amount > 0, 'bad-amount', 'An amount is a whole number above zero.');
  check(partner.state !== 'waiting', 'partner-waiting', 'The other ledger has not confirmed the partnership yet.');
  check(partner.state === 'open', 'pledge-closed', 'This partnership has ended.');
  check(!partner.hasDiverged, 'partner-diverged', 'The two ledgers disagree about past payments. Tell the treasurer.');
  check(amount <= sendable, 'partner-limit', 'This is beyond the limit. Pay less, or ask the treasurer.', {sendable});
  const payment = {payer: addressOf(payer), payee, amount, reference: checkedReference(reference)};
  // Under private debts a peer proves only the words that exist.
  const size = accountIn(await client.prove([lineOf(payer)(0)]), lineOf(payer)(0)).nonce;
  const payerName = listedName(await client.prove(wordsOf(lineOf(payer), size)), payer);
  const send = {payment: {...payment, payerName}, payeeName: storedName(name)};
  return {pledging: {act: {pledge: fromHex(partner.id), send}, free: 0}};
}

/**
 * Payments to another ledger, newest first, by the word of a peer.
 * @type {(client: Client, partner: Partner, filter: {account?: string, transaction?: string, count?: string}) =>
 *     Promise<ForeignPayment[]>}
 */
export const foreignPayments = async (client, partner, filter) =>
  (await client.ask(peer => peer.json(`/v1/partners/${partner.id}/payments?${new URLSearchParams(filter)}`))).payments;

/**
 * For the key of an administrator, or of any member after the silence of a child.
 * @type {(partner: Partner) => Payload}
 */
export const endPartner = partner => ({pledging: {act: {pledge: fromHex(partner.id), end: {}}, free: 1}});

/**
 * The key of a member in a child. It needs no backup, and cannot sign for the member in the parent.
 * @type {(own: Key, child: {fingerprint: string}) => Key}
 */
export const childKey = (own, child) =>
  new Key(tagged('pledge', [253], fromHex(child.fingerprint), fromHex(own.seed())));

/**
 * The proven accounts of a checked child that an address of the parent owns: at most eight, the richest first, and that
 * of `key` before them. A peer can leave one out.
 * @type {(client: Client, child: Partner, owner: Uint8Array, key?: Uint8Array) => Promise<ChildAccount[]>}
 */
export async function childAccounts(client, child, owner, key = undefined) {
  const path = `/v1/partners/${child.id}/accounts?owner=${client.addressText(owner)}`;
  /** @type {{key: string, signatureHex?: string, balance: number}[]} */
  const listed = (await client.ask(peer => peer.json(path))).accounts;
  const own = hex(key ?? []);
  listed.sort((a, b) => Number(b.key === own) - Number(a.key === own) || b.balance - a.balance);
  /** @type {Map<string, ChildAccount>} */
  const all = new Map();
  for (const each of listed.slice(0, OWNED_MAX)) {
    const place = tagged('pledge', [9], fromHex(child.id), addressOf(fromHex(each.key))).slice(0, ADDRESS_BYTES);
    const [numbers, named, due] = [[0, 1, 3].map(entryOf(33, place)), entryOf(34, place), entries.pledgeDue(place)];
    const times = [due, entries.pausedBefore(due), entries.paused()];
    const proven = await client.prove([...numbers, ...wordsOf(named, ADDRESS_BYTES), ...times]);
    if (hex(stateOf(proven).bytes(named)) !== hex(owner)) continue;
    const [balance, spent, total] = numbers.map(one => accountIn(proven, one).nonce);
    const dueMillis = total > spent ? stateOf(proven).prolonged(due) : 0;
    all.set(hex(place), {key: each.key, owner: hex(owner), signature: each.signatureHex, balance, spent, dueMillis});
  }
  return [...all.values()];
}

/**
 * For the owner: takes the whole balance out of a checked child.
 * @type {(child: Partner, account: Omit<ChildAccount, 'dueMillis'>) => Payload}
 */
export function leaveChild(child, {key, owner, signature, balance, spent}) {
  const approvals = signature ? [{operator: fromHex(key), signature: fromHex(signature)}] : [];
  const leave = {account: fromHex(key), payee: fromHex(owner), amount: spent + balance, approvals};
  const batch = {before: 0, payments: []};
  const report = {root: new Uint8Array(32), timeMillis: 0, status: 1, batch, evidence: encode('ExitBalance', leave)};
  return {pledging: {act: {pledge: fromHex(child.id), report}, free: 0}};
}

/**
 * For the owner, once and before its first deposit: binds the account of a key in a checked child to it.
 * @type {(child: Partner, key: Key, owner: Uint8Array) => Promise<Payload>}
 */
export async function ownChildAccount(child, key, owner) {
  const signature = hex(await key.signAsync(tagged('pledge', [5], fromHex(child.id), key.publicKey, owner)));
  return leaveChild(child, {key: hex(key.publicKey), owner: hex(owner), signature, balance: 0, spent: 0});
}

/**
 * Whether this ledger is a child, whether it has ended, and whether its last final state is old.
 * @param {Client} client
 */
export async function childState(client) {
  if (!hasFeature(await client.version(), 'pledges')) return {isChild: false, hasEnded: false, isStale: false};
  const proven = await client.prove([entries.child()], [], {evenIfOld: true});
  const code = stateOf(proven).child();
  return {isChild: code > 0, hasEnded: code > 1, isStale: Boolean(proven.isOld)};
}

/** Where the balance of an account of a child goes in its parent. It needs a peer of the child, but no validator. */
export class Exit {
  #client;
  #key;
  #store;
  #account;

  /**
   * @param {Client} client
   * @param {import('./keys.js').Key} key the one signer of the account
   * @param {import('./stores.js').ListStore<Choice>} store
   * @param {{account?: Uint8Array}} [options] its first key, if that is not the sender of the client
   */
  constructor(client, key, store, {account = client.sender ?? key.publicKey} = {}) {
    this.#client = client;
    this.#key = key;
    this.#store = store;
    this.#account = account;
  }

  /** @returns {Promise<Choice | undefined>} */
  async choice() {
    return (await this.#store.read())[0];
  }

  /**
   * Signs and stores a choice. The parent pays by the first one that reaches it, so a posted one cannot be withdrawn.
   * @param {string} address in the parent
   * @param {Partner} [parent] from an earlier {@link listPartners}; with it, this needs no connection
   */
  async choose(address, parent = undefined) {
    parent ??= (await listPartners(this.#client)).find(each => each.relation === 'parent');
    check(parent?.relation === 'parent', 'unknown-partner', 'This ledger has no parent.');
    const payee = parseAddress(parent.addressPrefix, address.trim());
    const signature = await this.#key.signAsync(tagged('pledge', [5], fromHex(parent.id), this.#account, payee));
    const choice = {
      pledge: parent.id,
      payee: addressText(parent.addressPrefix, payee),
      key: hex(this.#key.publicKey),
      signature: hex(signature),
      isPosted: false
    };
    await this.#store.update(() => [choice]);
  }

  /** Gives the choice to every known peer, and fails if none takes it. Repeat it until the parent has paid. */
  async flush() {
    const choice = await this.choice();
    if (!choice) return;
    const {payee, key, signature} = choice;
    const body = {account: hex(this.#account), payee, approvals: [{key, signatureHex: signature}]};
    const answers = await Promise.allSettled(this.#client.peers.all.map(peer => peer.json('/v1/exit-choices', body)));
    const failures = answers.flatMap(answer => (answer.status === 'rejected' ? [answer.reason] : []));
    if (failures.length === answers.length) throw failures.find(isRefusal) ?? failures[0];
    await this.#store.update(all => all.map(each => (each.signature === signature ? {...each, isPosted: true} : each)));
  }
}
