// The members of a network with verified names, roles and balances, and the decisions of administrators.
import {addressOf, entries} from './addresses.js';
import {treasuryOf} from './books.js';
import {equal, fromHex, hex, random} from './bytes.js';
import {present} from './codec.js';
import {check} from './errors.js';
import {Key} from './keys.js';
import {grantDigest} from './messages.js';
import {ACCOUNTS_MAX} from './proofs.js';
import {accountIn, hasFeature, stateOf} from './state.js';
import {isSameName, shownName, storedName} from './text.js';

/** @typedef {import('./client.js').Client} Client */
/** @import {Fields} from './schema.js' */
/**
 * @typedef {object} Member
 * @property {string} key in hex
 * @property {string} address
 * @property {string} name empty if it has none, or none that is proven
 * @property {string} [namedIn] the transaction that proves the name
 * @property {number} role one of {@link ROLES}; an administrator may also be a validator
 * @property {number} balance 0 while it owes something, and if it is private
 * @property {number} [debt] what it owes
 * @property {number} [limit] what it may owe, if that is not the default
 * @property {boolean} [isPrivate] whether the club keeps its balance from this client
 * @property {boolean} [isTreasury]
 * @property {boolean} [isMachine] whether it is the key of a computer or a spare key, and so no payee
 */

/**
 * @typedef {{key: string, address: string, role: string, changes: number, name?: string, namedIn?: string,
 *     balance?: number, debt?: number, machine?: true}} Claim a member by the word of a peer
 */
/** @typedef {{all: Claim[], treasury: string, hasBooks: boolean}} Claimed */

export const ROLES = {none: 0, member: 1, validator: 2, admin: 3};

/** The names that the commands give to peers. */
export const MACHINE_NAME = /^(founder|server)(-[0-9a-f]{4})?$/i;
/** Letters that Unicode does not take apart, as they are typed without them. @type {Record<string, string>} */
const SPELLED = {ß: 'ss', æ: 'ae', œ: 'oe', ø: 'o', ł: 'l', đ: 'd', ı: 'i', ς: 'σ'};

/**
 * A name without case, accents, joiners and repeated spaces.
 * @param {string} name
 */
const plain = name =>
  name
    .normalize('NFD')
    .toLowerCase()
    .replace(/[\u0300-\u036f]|\u200c|\u200d|\ufe0f/g, '')
    .replace(/[ßæœøłđıς]/g, letter => SPELLED[letter])
    .replace(/\p{Zs}+/gu, ' ')
    .trim();

/** @param {Member} member */
const isPresent = member => member.role !== ROLES.none || Boolean(member.isTreasury);

/** @type {(rules: Fields<'Spec'>, member: {key: string}) => boolean} */
const isFoundingAdmin = (rules, {key}) => (rules.membership?.admins ?? []).map(hex).includes(key);

/**
 * Adds `isMachine`; docs/members.md states the rule.
 * @param {Fields<'Spec'>} rules of the network's charter
 * @param {Member[]} members
 * @returns {Member[]}
 */
export function markMachines(rules, members) {
  const founders = members.filter(member => isPresent(member) && isFoundingAdmin(rules, member));
  return members.map(member => ({
    ...member,
    isMachine:
      !member.isTreasury &&
      (founders.includes(member)
        ? !member.name && (!member.balance || founders.some(other => other.balance > member.balance))
        : member.role === ROLES.validator || MACHINE_NAME.test(member.name))
  }));
}

/**
 * The members that a wallet offers for a payment: present people with a name.
 * @type {(members: Member[]) => Member[]}
 */
export const payees = members => members.filter(member => isPresent(member) && member.name && !member.isMachine);

/**
 * The members whose name contains each word of a text, whatever the case and the accents.
 * @type {<T extends {name?: string}>(members: T[], text: string) => T[]}
 */
export function searchMembers(members, text) {
  const words = plain(text).split(' ');
  return members.filter(member => words.every(word => plain(member.name ?? '').includes(word)));
}

/**
 * Whether two names differ at most in case and accents, so that members would mix them up. Empty names do not.
 * @type {(a: string, b: string) => boolean}
 */
export const isSimilarName = (a, b) => plain(a) !== '' && plain(a) === plain(b);

/**
 * The present member, other than the one with this key, that a name would be taken for.
 * @type {(members: Member[], name: string, key?: string) => Member | undefined}
 */
export const namesake = (members, name, key) =>
  members.find(member => isPresent(member) && member.key !== key && isSimilarName(member.name, name));

/**
 * The name that a transaction gives a key.
 * @type {(body: Fields<'Body'>, key: Uint8Array) => string | undefined}
 */
export function nameIn(body, key) {
  const joined = body.join && {key: body.sender, name: body.join.grant.content.name};
  const inherited = body.inherit ? [...body.inherit.part.members, ...body.inherit.part.removed] : [];
  const named = [joined, body.rename, ...inherited].find(each => each && equal(each.key, key));
  return named && shownName(named.name);
}

/**
 * The final members, by name. A peer can leave one out, but cannot give one a false or a former name.
 * @param {Client} client
 * @param {Member[]} [known] an earlier result, whose names need no second proof
 * @param {{former?: boolean, reuse?: 'names' | 'unchanged'}} [options] `former` adds the removed members with a name
 *     or money, with the role `none`. `reuse` keeps a known plain member without a new proof while the peer reports
 *     the same name, and with `unchanged` the same money; a peer can then hide a change
 * @returns {Promise<Member[]>}
 */
export async function listMembers(client, known = [], {former = false, reuse} = {}) {
  return provenMembers(client, await claimedMembers(client), known, {former, reuse});
}

/** @type {(client: Client) => Promise<Claimed>} */
export async function claimedMembers(client) {
  if (!client.charter.rules.membership) return {all: [], treasury: '', hasBooks: false};
  const hasBooks = hasFeature(await client.version(), 'books');
  const all = (await client.ask(peer => peer.json(`/v1/members${hasBooks ? '?with=books' : ''}`))).members;
  check(
    all.every((/** @type {Claim} */ each) => typeof (each.name ?? '') === 'string'),
    'unreadable',
    'The list of members is damaged.'
  );
  return {all, treasury: hex((await treasuryOf(client)) ?? []), hasBooks};
}

/**
 * Adds those that they could be taken for, and the founders, of which only all together tell which is a machine.
 * @type {(rules: Fields<'Spec'>, all: Claim[], some: Claim[]) => Claim[]}
 */
export function withNamesakes(rules, all, some) {
  const chosen = all.filter(each => some.includes(each) || isFoundingAdmin(rules, each));
  const names = new Set(chosen.map(each => plain(each.name ?? '')));
  return all.filter(each => chosen.includes(each) || (each.name && names.has(plain(each.name))));
}

/**
 * The proofs of {@link listMembers}.
 * @param {Client} client
 * @param {Claimed} claimed
 * @param {Member[]} known
 * @param {{former?: boolean, reuse?: string, only?: Claim[], goesOn?: () => Promise<boolean>}} options `goesOn` is
 *     awaited before each proof; if it says no, the result is empty
 * @returns {Promise<Member[]>}
 */
export async function provenMembers(client, {all: answer, treasury, hasBooks}, known, options) {
  const {former, reuse, only = answer, goesOn} = options;
  /** @param {{name?: string, balance?: number, debt?: number}} each */
  const isRemembered = each => former && (each.name || (hasBooks && (each.balance || each.debt)));
  const wanted = only.filter(each => each.role !== 'none' || each.key === treasury || isRemembered(each));
  /** @param {Uint8Array} key */
  const money = key => [addressOf(key), ...(hasBooks ? [entries.debt(addressOf(key)), entries.limit(key)] : [])];
  const entriesPerMember = hasBooks ? 5 : 3;
  const earlier = new Map(known.map(member => [member.key, member]));
  /** @type {Member[]} */
  const members = [];
  const listed = [...new Map(wanted.map(each => [each.key, each])).values()].filter(each => {
    const old = earlier.get(each.key);
    const isPlain = each.role === 'member' && !each.changes && each.key !== treasury;
    if (!reuse || !isPlain || !old?.name || old.role !== ROLES.member || old.isTreasury) return true;
    const isSame =
      old.namedIn === each.namedIn &&
      Boolean(old.isPrivate) === (hasBooks && each.balance === undefined) &&
      (reuse === 'names' || (old.balance === (each.balance ?? 0) && (old.debt ?? 0) === (each.debt ?? 0)));
    if (isSame) members.push(old);
    return !isSame;
  });
  const roles = new Map(answer.map(each => [each.key, {role: ROLES.none, sequence: each.changes}]));
  while (listed.length) {
    if (goesOn && !(await goesOn())) return [];
    const part = listed.splice(0, Math.floor(ACCOUNTS_MAX / entriesPerMember)).map(each => ({
      key: fromHex(each.key),
      isPrivate: hasBooks && each.balance === undefined,
      namedIn: each.name ? each.namedIn : undefined,
      before: known.find(member => member.key === each.key && member.namedIn && member.namedIn === each.namedIn)
    }));
    const proven = await client.prove(
      part.flatMap(({key, isPrivate}) => [...(isPrivate ? [] : money(key)), entries.role(key), entries.renamed(key)]),
      part.flatMap(({namedIn, before}) => (namedIn && !before ? [namedIn] : []))
    );
    const state = stateOf(proven);
    for (const {key, namedIn, before, isPrivate} of part) {
      const naming = proven.transactions.find(each => each.id === namedIn);
      const isLatest = state.isLatestName(key, namedIn);
      const name = (isLatest && (before?.name ?? (naming && nameIn(naming.body, key)))) || '';
      roles.set(hex(key), state.member(key));
      members.push({
        key: hex(key),
        address: client.addressText(addressOf(key)),
        name,
        namedIn: name ? namedIn : undefined,
        role: state.member(key).role,
        balance: isPrivate ? 0 : accountIn(proven, addressOf(key)).balance,
        ...(isPrivate ? {isPrivate} : hasBooks && {debt: state.debt(addressOf(key)), limit: state.limit(key)}),
        ...(hex(key) === treasury && {isTreasury: true})
      });
    }
  }
  // Earlier peers do not show that a removed administrator was promoted again.
  if (hasBooks) await client.reviewRoles(roles);
  /** The rule needs balances. @param {Member} member */
  const orByPeer = member =>
    member.isPrivate ? {...member, isMachine: answer.some(each => each.key === member.key && each.machine)} : member;
  return markMachines(client.charter.rules, members)
    .map(orByPeer)
    .filter(member => isPresent(member) || isRemembered(member))
    .sort((a, b) => Number(!a.name) - Number(!b.name) || a.name.localeCompare(b.name));
}

/**
 * The address of a text that is one, or of the only present member with this name; accents may be left out. Where the
 * treasury has the name of the network, `founder` means the treasury.
 * @type {(client: Client, members: Member[], text: string) => string}
 */
export function recipient(client, members, text) {
  if (text.toLowerCase().startsWith(`${client.charter.rules.addressPrefix}1`)) {
    return client.addressText(client.parseAddress(text));
  }
  const {rules} = client.charter;
  const same = members.filter(member => member.name && isSameName(member.name, text));
  const meant = same.length ? same : members.filter(member => isSimilarName(member.name, text));
  const treasury = members.find(each => isPresent(each) && isFoundingAdmin(rules, each) && each.name === rules.name);
  const found = treasury && plain(text) === 'founder' ? [treasury] : meant.filter(isPresent);
  check(found.length || !meant.length, 'former-member', `“${text}” is no longer a member.`);
  check(found.length, 'unknown-member', `No member is called “${text}”. Choose one, or paste an address.`);
  check(found.length === 1, 'ambiguous-member', `${found.length} members are called “${text}”. Use an address.`);
  return found[0].address;
}

/**
 * A WalletLink with what a client knows now.
 * @param {Client} client
 * @returns {Fields<'WalletLink'>}
 */
export function linkOf(client) {
  const {fingerprint, peers, trust} = client.save();
  return {
    fingerprint: fromHex(fingerprint),
    peers: peers.slice(0, 4),
    slot: trust.slot,
    electorate: fromHex(trust.electorate)
  };
}

/**
 * Signs an invitation, which needs no transaction until it is used.
 * @param {Client} client
 * @param {Key} admin
 * @param {{name: string, role: number, uses: number, validMillis: number}} terms
 * @returns {Promise<Fields<'WalletLink'>>} a WalletLink
 */
export async function invite(client, admin, {name, role, uses, validMillis}) {
  const {network, rules} = client.charter;
  check(Number.isInteger(uses) && uses >= 1 && uses <= 10_000, 'bad-uses', 'An invitation admits 1 to 10000 members.');
  const {header} = await client.prove([]);
  const interval = rules.proofOfWork?.blockIntervalMillis ?? present(rules.voting).slotMillis;
  const last = hasFeature(header.version, 'expiry-by-time')
    ? Date.now() + validMillis
    : header.height + Math.ceil(validMillis / interval);
  const seed = random(32);
  const content = {network, invitation: new Key(seed).publicKey, role, uses, last, name: storedName(name)};
  const approvals = [await admin.approveAsync(grantDigest(content))];
  return {...linkOf(client), network, invitation: {...content, seed, approvals}};
}
