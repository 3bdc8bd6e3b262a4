// The proven totals, credit and signers of a club.
import {addressOf, entries} from './addresses.js';
import {fromHex, hex} from './bytes.js';
import {decode} from './codec.js';
import {check} from './errors.js';
import {isRefusal} from './peers.js';
import {partnershipId, pledgeAddress} from './pledges.js';
import {ACCOUNTS_MAX} from './proofs.js';
import {accountIn, hasFeature, stateOf, wordsOf} from './state.js';

export {movements} from './movements.js';

/** @import {Fields} from './schema.js' */
/** @typedef {import('./client.js').Client} Client */
/**
 * @typedef {object} Movement
 * @property {Uint8Array} from
 * @property {Uint8Array} to
 * @property {number} amount
 * @property {Fields<'Purpose'>} purpose
 * @property {Uint8Array} [corrects] the id of the transaction that it pays back
 * @property {import('./pledges.js').Act} [act] of the tab or partnership that is one of its sides
 * @property {string} [pledge] the id of that
 * @property {Fields<'Tab'>} [tab] the terms of that tab
 * @property {{address: Uint8Array, name: string}} [foreign] the account in the other ledger
 */
/**
 * @typedef {object} Treasury
 * @property {string} key the first key of its account, in hex
 * @property {string} address
 * @property {number} owedToMembers the sum of all other balances, without those of partnerships
 * @property {number} owedByMembers the sum of all debts
 * @property {number} circulating the first less the second
 */
/** @typedef {{treasury?: Treasury, defaultLimit: number, privateDebts: boolean}} Books */
/**
 * @typedef {object} Standing plain JSON
 * @property {number} units the balance less the debt
 * @property {number} limit what it may owe
 * @property {number} nonce
 * @property {number} keyChanges
 * @property {number} recoveryDue the earliest end of a recovery; 0 without one
 * @property {boolean} isRecovering whether its signers can still stop that, also if a pause has outlasted this time
 */

const KEY_BYTES = 32;
const PLACE_STEPS_MAX = 4;

/** A treasury is named once. @type {WeakMap<Client, Uint8Array>} */
const treasuries = new WeakMap();

/** The first key of the club's account, if it has one. @param {Client} client */
export async function treasuryOf(client) {
  if (!treasuries.has(client) && hasFeature(await client.version(), 'books')) {
    const key = stateOf(await client.prove(wordsOf(entries.treasury, KEY_BYTES))).bytes(entries.treasury);
    if (key.length) treasuries.set(client, key);
  }
  return treasuries.get(client);
}

/**
 * Where the units for other ledgers are. A peer can leave one out, but cannot name the account of a member.
 * @type {(client: Client) => Promise<Uint8Array[]>}
 */
async function partnerships(client) {
  /** @type {{partners: {termsHex: string, state: string}[]}} */
  const {partners} = await client.ask(peer => peer.json('/v1/partners'));
  const running = partners.filter(({state}) => state !== 'ended');
  const ids = new Set(running.map(({termsHex}) => partnershipId(decode('Partnership', fromHex(termsHex)))));
  return [...ids].map(pledgeAddress);
}

/**
 * The club's totals and settings; nothing before version 3 of the rules.
 * @type {(client: Client) => Promise<Books | undefined>}
 */
export async function readBooks(client) {
  if (!hasFeature(await client.version(), 'books')) return undefined;
  const key = await treasuryOf(client);
  const totals = [entries.supply(), entries.debts(), entries.defaultLimit(), entries.privateDebts()];
  let proven = await client.prove(key ? [...totals, addressOf(key), entries.pledges()] : totals);
  const own = key ? [addressOf(key)] : [];
  if (key && stateOf(proven).pledges()) {
    own.push(...(await partnerships(client)).slice(0, ACCOUNTS_MAX - totals.length - 1));
    if (own.length > 1) proven = await client.prove([...totals, ...own]);
  }
  const state = stateOf(proven);
  const settings = {defaultLimit: state.defaultLimit() ?? 0, privateDebts: Boolean(state.privateDebts())};
  if (!key) return settings;
  /** @type {Fields<'Voter'>[]} */
  const founders = client.charter.rules.voting?.founders ?? [];
  const staked = founders.reduce((sum, founder) => sum + founder.weight, 0);
  const circulating = own.reduce((rest, each) => rest - accountIn(proven, each).balance, state.supply() - staked);
  const owed = {owedToMembers: circulating + state.debts(), owedByMembers: state.debts(), circulating};
  return {...settings, treasury: {key: hex(key), address: client.addressText(addressOf(key)), ...owed}};
}

/** @param {Uint8Array} address */
const keyEntries = address => [
  entries.keyChanges(address),
  entries.recoveryDue(address),
  entries.pausedBefore(entries.recoveryDue(address)),
  entries.paused(),
  entries.clock()
];

/** What {@link standingIn} needs in a proof. @param {Uint8Array} key */
export const standingEntries = key => [
  addressOf(key),
  entries.debt(addressOf(key)),
  entries.role(key),
  entries.limit(key),
  entries.defaultLimit(),
  ...keyEntries(addressOf(key))
];

/** @type {(proven: import('./proofs.js').Proven, key: Uint8Array, isTreasury: boolean) => Standing} */
export function standingIn(proven, key, isTreasury) {
  const [state, address] = [stateOf(proven), addressOf(key)];
  const {balance, nonce} = accountIn(proven, address);
  const recoveryDue = state.prolonged(entries.recoveryDue(address));
  return {
    units: balance - state.debt(address),
    limit: state.member(key).role && !isTreasury ? (state.limit(key) ?? state.defaultLimit() ?? 0) : 0,
    nonce,
    keyChanges: state.keyChanges(address),
    recoveryDue,
    isRecovering: recoveryDue > (hasFeature(proven.header.version, 'pauses') ? state.clock() : Date.now())
  };
}

/**
 * The proven balance and credit of an account.
 * @param {Client} client
 * @param {Uint8Array} key its first one
 */
export async function standingOf(client, key) {
  const isTreasury = hex((await treasuryOf(client)) ?? []) === hex(key);
  return standingIn(await client.prove(standingEntries(key)), key, isTreasury);
}

/** What an account can pay. A limit may be below the debt. @param {{units: number, limit?: number}} standing */
export const fundsOf = ({units, limit = 0}) => Math.max(0, units + limit);

/**
 * The proven signers of an account, and the delay of a recovery that they have chosen.
 * @type {(client: Client, key: Uint8Array) => Promise<Fields<'AccountKeys'>>}
 */
export async function keysOf(client, key) {
  const stored = await storedKeysOf(client, key);
  const named = stored.signers.keys.map(hex);
  if (named.join() === hex(key) || !hasFeature(await client.version(), 'present-keys')) return stored;
  const claimed = await claimedSigners(client, key);
  const keys = await Promise.all(named.map(each => heirOf(client, each, claimed)));
  if (new Set(keys).size < keys.length) return stored;
  return {...stored, signers: {...stored.signers, keys: keys.sort().map(fromHex)}};
}

/**
 * Who signs for an account by the word of a peer, in hex.
 * @type {(client: Client, key: Uint8Array) => Promise<string[]>}
 */
export const claimedSigners = async (client, key) =>
  (await client.ask(peer => peer.json(`/v1/accounts/${client.addressText(addressOf(key))}`))).keys?.signers ?? [];

/**
 * The claimed signer to which proven changes of keys lead from a stored one; otherwise that one. So a peer can hide
 * that a place has moved, but cannot give it to a key of its choice.
 * @type {(client: Client, named: string, claimed: string[]) => Promise<string>}
 */
async function heirOf(client, named, claimed) {
  let key = named;
  for (let step = 0; step < PLACE_STEPS_MAX && !claimed.includes(key); step++) {
    const holder = await holderOfKey(client, key);
    if (holder === undefined) return named;
    const owners = [holder, key].filter(Boolean);
    const all = await Promise.all(owners.map(owner => storedKeysOf(client, fromHex(owner))));
    const at = all.findIndex(({signers}) => !signers.keys.map(hex).includes(key));
    const next = all[at]?.signers.keys.map(hex) ?? [];
    const holders = next.length === 1 ? [owners[at]] : await Promise.all(next.map(each => holderOfKey(client, each)));
    key = next[holders.indexOf(owners[at])];
    if (!key) return named;
  }
  return claimed.includes(key) ? key : named;
}

/**
 * The member for which a key has signed alone, in hex; empty without one.
 * @type {(client: Client, key: string) => Promise<string | undefined>}
 */
export async function holderOfKey(client, key) {
  /** @param {number} word */
  const at = word => entries.holder(addressOf(fromHex(key)), word);
  // Under private debts, a peer whose state is later than the proven one may refuse these entries.
  const proven = await client.prove(wordsOf(at, KEY_BYTES)).catch(error => {
    if (!isRefusal(error)) throw error;
  });
  return proven ? hex(stateOf(proven).bytes(at)) : undefined;
}

/** As they were named. @type {(client: Client, key: Uint8Array) => Promise<Fields<'AccountKeys'>>} */
export async function storedKeysOf(client, key) {
  const address = addressOf(key);
  const sets = [entries.signers, entries.nextSigners].map(kind => (/** @type {number} */ word) => kind(address, word));
  const proven = await client.prove([
    ...keyEntries(address),
    entries.recoveryMillis(address),
    ...sets.map(at => at(0))
  ]);
  const state = stateOf(proven);
  const recoveryMillis = state.recoveryMillis(address);
  if (!state.keyChanges(address)) return {signers: {needed: 1, keys: [key]}, recoveryMillis};
  const due = state.prolonged(entries.recoveryDue(address));
  const at = sets[Number(due > 0 && state.clock() >= due)];
  for (const words = wordsOf(at, accountIn(proven, at(0)).nonce); words.length;) {
    const part = await client.prove([entries.keyChanges(address), ...words.splice(0, ACCOUNTS_MAX - 1)]);
    check(stateOf(part).keyChanges(address) === state.keyChanges(address), 'incomplete', 'The keys have just changed.');
    part.accounts.forEach((account, entry) => proven.accounts.set(entry, account));
  }
  const stored = state.bytes(at);
  const keys = Array.from({length: (stored.length - 1) / KEY_BYTES}, (_, i) =>
    stored.slice(1 + i * KEY_BYTES, 1 + (i + 1) * KEY_BYTES)
  );
  return {signers: {needed: stored[0], keys}, recoveryMillis};
}
