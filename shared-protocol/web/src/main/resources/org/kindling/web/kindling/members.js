// The members of a network with verified names, roles and balances, and the decisions of administrators.
import {addressOf, entries} from './addresses.js';
import {equal, fromHex, hex, random} from './bytes.js';
import {ACCOUNTS_MAX, accountIn} from './client.js';
import {check} from './errors.js';
import {Key} from './keys.js';
import {grantDigest} from './messages.js';
import {isSameName, shownName, storedName} from './text.js';

/** @typedef {import('./client.js').Client} Client */
/** @typedef {import('./codec.js').Message} Message */
/**
 * @typedef {object} Member
 * @property {string} key in hex
 * @property {string} address
 * @property {string} name empty if it has none, or none that is proven
 * @property {string} [namedIn] the transaction that proves the name
 * @property {number} role one of {@link ROLES}; an administrator may also be a validator
 * @property {number} balance
 */

export const ROLES = {none: 0, member: 1, validator: 2, admin: 3};

const ENTRIES_PER_MEMBER = 3;

/**
 * The name that a transaction gives a key.
 * @type {(body: Message, key: Uint8Array) => string | undefined}
 */
export function nameIn(body, key) {
  const joined = body.join && {key: body.sender, name: body.join.grant.content.name};
  const named = [joined, body.rename, ...(body.inherit?.part.members ?? [])].find(each => each && equal(each.key, key));
  return named && shownName(named.name);
}

/**
 * The final members, by name. A peer can leave one out, but cannot give one a false or a former name.
 * @param {Client} client
 * @param {Member[]} [known] an earlier result, whose names need no second proof
 * @returns {Promise<Member[]>}
 */
export async function listMembers(client, known = []) {
  if (!client.charter.rules.membership) return [];
  /** @type {{key: string, role: string, name?: string, namedIn?: string}[]} */
  const answer = (await client.ask(peer => peer.json('/v1/members'))).members;
  const listed = [...new Map(answer.filter(each => each.role !== 'none').map(each => [each.key, each])).values()];
  /** @type {Member[]} */
  const members = [];
  while (listed.length) {
    const part = listed.splice(0, ACCOUNTS_MAX / ENTRIES_PER_MEMBER).map(each => ({
      key: fromHex(each.key),
      namedIn: each.name ? each.namedIn : undefined,
      before: known.find(member => member.key === each.key && member.namedIn && member.namedIn === each.namedIn)
    }));
    const proven = await client.prove(
      part.flatMap(({key}) => [addressOf(key), entries.role(key), entries.renamed(key)]),
      part.flatMap(({namedIn, before}) => (namedIn && !before ? [namedIn] : []))
    );
    for (const {key, namedIn, before} of part) {
      const renamed = accountIn(proven, entries.renamed(key)).nonce;
      const naming = proven.transactions.find(each => each.id === namedIn);
      const isLatest = !renamed || parseInt(namedIn?.slice(0, 12) ?? '', 16) === renamed;
      const name = (isLatest && (before?.name ?? (naming && nameIn(naming.body, key)))) || '';
      members.push({
        key: hex(key),
        address: client.addressText(addressOf(key)),
        name,
        namedIn: name ? namedIn : undefined,
        role: accountIn(proven, entries.role(key)).nonce % 4,
        balance: accountIn(proven, addressOf(key)).balance
      });
    }
  }
  return members
    .filter(member => member.role !== ROLES.none)
    .sort((a, b) => Number(!a.name) - Number(!b.name) || a.name.localeCompare(b.name));
}

/**
 * The address of a text that is one, or of the only member with this name.
 * @type {(client: Client, members: Member[], text: string) => string}
 */
export function recipient(client, members, text) {
  if (text.toLowerCase().startsWith(`${client.charter.rules.addressPrefix}1`)) {
    return client.addressText(client.parseAddress(text));
  }
  const found = members.filter(member => member.name && isSameName(member.name, text));
  check(found.length, 'unknown-member', `No member is called “${text}”. Choose one, or paste an address.`);
  check(found.length === 1, 'ambiguous-member', `${found.length} members are called “${text}”. Use an address.`);
  return found[0].address;
}

/**
 * A WalletLink with what a client knows now.
 * @param {Client} client
 * @returns {Message}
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
 * @returns {Promise<Message>} a WalletLink
 */
export async function invite(client, admin, {name, role, uses, validMillis}) {
  const {network, rules} = client.charter;
  check(Number.isInteger(uses) && uses >= 1 && uses <= 10_000, 'bad-uses', 'An invitation admits 1 to 10000 members.');
  const {header} = await client.prove([]);
  const interval = rules.proofOfWork?.blockIntervalMillis ?? rules.voting.slotMillis;
  const last = header.version >= 2 ? Date.now() + validMillis : header.height + Math.ceil(validMillis / interval);
  const seed = random(32);
  const content = {network, invitation: new Key(seed).publicKey, role, uses, last, name: storedName(name)};
  return {...linkOf(client), network, invitation: {...content, seed, approvals: [admin.approve(grantDigest(content))]}};
}
