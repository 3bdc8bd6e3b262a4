// Follows the validators of a network by the rules in docs/protocol/proofs.md.
import {bigEndian, concat, equal, fromHex, hex, tagged} from './bytes.js';
import {encode, present} from './codec.js';
import {check} from './errors.js';
import {areSigned, isSigned} from './keys.js';
import {changeDigest, grantDigest, useDigest} from './messages.js';

/** @import {Fields} from './schema.js' */
/**
 * @typedef {object} Trust the validators that a client trusts; plain JSON
 * @property {string} electorate the root of their electorate; zeros after an exclusion
 * @property {Record<string, number>} [weights] by key; absent while only the root is known
 * @property {number} slot a final slot in which they were validators
 * @property {Record<string, number>} [roles] the entries of members that were seen, by key; 4 · changes + role
 */

const LEAK = 1;
const ADMIN = 3;
const IMAGE_BYTES = {start: 96, validator: 56, change: 48};

/** @type {(holds: unknown) => asserts holds} */
export const checkTrue = holds =>
  check(holds, 'forged', 'The hashes or signatures of the proof do not match: it is damaged or forged.');

/** @type {(holds: unknown) => asserts holds} */
export const checkTrusted = holds =>
  check(holds, 'untrusted', 'The proof is signed by validators that do not follow from the trusted ones.');

/** @param {Fields<'Header'>} header */
export const blockId = header => tagged('header', encode('Header', header));

/** @type {(now: Fields<'Voter'>[], before: Fields<'Voter'>[]) => string} */
export const electorateRoot = (now, before) =>
  hex(
    tagged(
      'electorate',
      ...[now, before].map(set =>
        concat([bigEndian(set.length, 4), ...set.flatMap(voter => [voter.validator, bigEndian(voter.weight, 8)])])
      )
    )
  );

/** @type {(voters: Fields<'Voter'>[]) => Record<string, number>} */
const weightsOf = voters => Object.fromEntries(voters.map(voter => [hex(voter.validator), voter.weight]));

/** @type {(signers: string[], weights: Record<string, number>, thirds: bigint) => boolean} */
function holdMoreThan(signers, weights, thirds) {
  /** @param {string[]} keys */
  const sum = keys => keys.reduce((total, key) => total + BigInt(weights[key] ?? 0), 0n);
  return 3n * sum(signers) > thirds * sum(Object.keys(weights));
}

/** @type {(charter: Fields<'Charter'>) => Trust} */
export function trustInFounders(charter) {
  const founders = charter.rules.voting?.founders ?? [];
  return {electorate: electorateRoot(founders, founders), weights: weightsOf(founders), slot: 0};
}

/**
 * The keys that have signed a certificate, if they are a supermajority of its own electorate.
 * @param {Fields<'Certificate'>} certificate
 */
export async function signersOf({content, now, before, signers, signatures}) {
  const keys = new Map([...now, ...before].map(voter => [hex(voter.validator), voter.validator]));
  const bits = Array.from(signers, byte => Number(byte).toString(2).padStart(8, '0')).join('');
  const named = [...keys.keys()].sort().filter((_, i) => bits[i] === '1');
  checkTrue(signers.length === Math.ceil(keys.size / 8) && !bits.includes('1', keys.size));
  checkTrue(named.length === signatures.length);
  checkTrue([now, before.length ? before : now].every(set => holdMoreThan(named, weightsOf(set), 2n)));
  const votes = named.map((key, i) => ({operator: present(keys.get(key)), signature: signatures[i]}));
  checkTrue(await areSigned(votes, tagged('vote', encode('VoteContent', content))));
  return named;
}

/** @type {(charter: Fields<'Charter'>, content: Fields<'RecoveryContent'> | Fields<'VoteContent'>) => void} */
const checkNetwork = (charter, {network, branch}) =>
  checkTrue(equal(network, charter.network) && branch === charter.rules.branch);

/**
 * @type {(charter: Fields<'Charter'>, trust: Trust, step: Fields<'Certified'>, lacksJoin: boolean) => Promise<Trust>}
 */
export async function afterCertificate(charter, trust, {target, certificate}, lacksJoin) {
  const {content, now, before} = certificate;
  const {checkpointSlots, stall} = present(charter.rules.voting);
  const electorate = electorateRoot(now, before.length ? before : now);
  checkNetwork(charter, content);
  checkTrue(content.target.slot - content.source.slot === checkpointSlots);
  checkTrue(equal(content.target.block, blockId(target)) && hex(present(target.ballot).electorate) === electorate);
  const signers = await signersOf(certificate);
  if (electorate !== trust.electorate) {
    if (content.source.slot < trust.slot) return trust;
    const isTrusted = holdMoreThan(signers, trust.weights ?? {}, stall === LEAK ? 1n : 2n);
    check(
      isTrusted || !lacksJoin,
      'unproven-administrator',
      'The proof does not show that the administrators who excluded a validator had joined the network, so it cannot' +
        ' be told from a forgery. Ask a member to update Kindling and its peer, and to make a new proof or' +
        ' wallet link.'
    );
    checkTrusted(isTrusted);
  }
  return {...trust, electorate, weights: weightsOf(now), slot: Math.max(trust.slot, content.source.slot)};
}

/** @type {(charter: Fields<'Charter'>, decision: Fields<'Grant'> | Fields<'MemberChange'>) => boolean} */
const appoints = (charter, {content}) => equal(content.network, charter.network) && content.role >= ADMIN;

/**
 * Whether arbiters have signed an exclusion, or administrators: founders, keys with a join, and those of these
 * appointments. A role that was seen outranks what came before it.
 * @param {Fields<'Charter'>} charter
 * @param {Trust} trust
 * @param {Fields<'Recovered'>} step
 * @param {Fields<'Appointment'>[]} appointments
 */
function isApproved({rules: {membership, voting}}, {roles = {}}, {recovery: {approvals}, joins}, appointments) {
  /** @type {(given: Fields<'Approval'>[], keys: Uint8Array[], needed: number) => boolean} */
  const suffice = (given, keys, needed) =>
    given.filter(each => keys.some(key => equal(key, each.operator))).length >= needed;
  const {operators} = present(voting);
  if (operators && suffice(approvals, operators.keys, operators.needed)) return true;
  if (!membership) return false;
  const known = [...membership.admins, ...joins.map(join => join.body.sender), ...Object.keys(roles).map(fromHex)];
  const admins = known.filter(key => (roles[hex(key)] ?? ADMIN) % 4 === ADMIN);
  for (const {change, member, join} of appointments) {
    const key = change ? change.content.member : present(member);
    const seen = roles[hex(key)] ?? 0;
    const isLater = change ? change.content.sequence >= Math.floor(seen / 4) : !seen;
    if (isLater && suffice((change ?? present(join).grant).approvals, admins, membership.needed)) admins.push(key);
  }
  return suffice(approvals, admins, membership.needed);
}

/**
 * The pending changes of stakes that were made up to a slot, from the image of a finality state.
 * @type {(image: Uint8Array, slot: number) => Record<string, number>}
 */
function pendingStakes(image, slot) {
  const view = new DataView(image.buffer, image.byteOffset, image.length);
  /** @type {(start: number, elementBytes: number) => number} */
  const endOfList = (start, elementBytes) => {
    checkTrue(start + 4 <= image.length);
    return start + 4 + view.getUint32(start) * elementBytes;
  };
  const changes = endOfList(IMAGE_BYTES.start, IMAGE_BYTES.validator);
  const end = endOfList(changes, IMAGE_BYTES.change);
  checkTrue(end <= image.length);
  /** @type {Record<string, number>} */
  const stakes = {};
  for (let at = changes + 4; at < end; at += IMAGE_BYTES.change) {
    const key = hex(image.subarray(at + 8, at + 40));
    if (view.getBigUint64(at) <= slot) stakes[key] = Number(view.getBigUint64(at + 40));
  }
  return stakes;
}

/**
 * Gives nothing if the step lacks the join of an administrator. The caller checks that its evidence is of the ledger.
 * @type {(charter: Fields<'Charter'>, trust: Trust, step: Fields<'Recovered'>) => Promise<Trust | undefined>}
 */
export async function afterExclusion(charter, trust, step) {
  const {content, approvals} = step.recovery;
  const {slot} = content.lastFinal;
  checkNetwork(charter, content);
  checkTrue(await areSigned(approvals, tagged('recovery', encode('RecoveryContent', content))));
  for (const {change, member, join} of step.appointments) {
    checkTrue(appoints(charter, change ?? present(join).grant));
    if (change) {
      checkTrue(await areSigned(change.approvals, changeDigest(change.content)));
    } else {
      const {grant, use} = present(join);
      checkTrue(await areSigned(grant.approvals, grantDigest(grant.content)));
      checkTrue(await isSigned(grant.content.invitation, useDigest(grant.content, present(member)), use));
    }
  }
  if (slot < trust.slot) return trust;
  for (const {body} of step.joins) checkTrue(body.join && appoints(charter, body.join.grant));
  checkTrusted(isApproved(charter, trust, step, step.appointments));
  // An invitation names no key, so its holder can sign for any number of them.
  const promotions = step.appointments.filter(each => each.change);
  if (!isApproved(charter, trust, step, promotions)) return undefined;
  const absent = content.absent.map(hex);
  const decided = {...trust.weights, ...(step.finality && pendingStakes(step.finality, slot))};
  const weights = Object.fromEntries(Object.entries(decided).filter(([key]) => !absent.includes(key)));
  return {...trust, electorate: '0'.repeat(64), weights, slot};
}
