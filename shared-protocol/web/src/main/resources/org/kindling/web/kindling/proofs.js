// Verifies proofs of accounts and transactions by the rules in docs/protocol/proofs.md.
import {bigEndian, equal, hex, sha256, tagged} from './bytes.js';
import {decode, encode, present} from './codec.js';
import {KindlingError, check} from './errors.js';
import {transactionId} from './messages.js';
import {afterCertificate, afterExclusion, blockId, checkTrue, checkTrusted, trustInFounders} from './validators.js';

/** @import {Fields} from './schema.js' */
/** @typedef {import('./validators.js').Trust} Trust */
/** @typedef {{balance: number, nonce: number}} Account */
/**
 * @typedef {object} ProvenTransaction
 * @property {string} id
 * @property {string} cursor its position, `HEIGHT.INDEX`
 * @property {number} timeMillis of its block
 * @property {number} [version] of the rules in its block
 * @property {Fields<'Body'>} body with `sender`, `fee`, and one payload such as `transfer` or `notarisation`
 */
/**
 * @typedef {object} Proven
 * @property {Fields<'Charter'>} charter
 * @property {Trust} trust for later proofs
 * @property {Fields<'Header'>} header of the block as of which all holds
 * @property {boolean} isFinal false without validators: then the block may be of any chain
 * @property {number} timeMillis when that block was the latest
 * @property {boolean} [isOld] whether a running network would have a later one
 * @property {Map<string, Account>} accounts by address in hex
 * @property {ProvenTransaction[]} transactions
 */

/** How long validators are taken not to sign a second history after they were last seen in office. */
export const TRUSTING_PERIOD_MILLIS = 400 * 86_400_000;
/** What one request for a proof can name. */
export const ACCOUNTS_MAX = 63;
export const TRANSACTIONS_MAX = 32;

/** @param {Fields<'Charter'>} charter */
export const fingerprintOf = charter => hex(tagged('fingerprint', encode('Charter', charter)));

/** @type {(charter: Fields<'Charter'>, slot: number) => number} */
export const slotMillis = ({rules}, slot) => rules.genesisTimeMillis + slot * (rules.voting?.slotMillis ?? 0);

/** @type {(root: Uint8Array, path: Fields<'AccountPath'>) => Account} */
function accountAt(root, {address, siblings, end}) {
  const key = tagged('state-key', address);
  const endKey = end ? tagged('state-key', end.address) : key;
  let hash = end
    ? tagged('state-leaf', endKey, end.address, bigEndian(end.balance, 8), bigEndian(end.nonce, 8))
    : new Uint8Array(32);
  checkTrue(siblings.length <= 256);
  for (let depth = siblings.length - 1; depth >= 0; depth--) {
    const [isRight, isEndRight] = [key, endKey].map(each => each[depth >> 3] & (0x80 >> (depth % 8)));
    checkTrue(isRight === isEndRight);
    hash = isRight ? tagged('state-node', siblings[depth], hash) : tagged('state-node', hash, siblings[depth]);
  }
  checkTrue(equal(hash, root));
  return end && equal(end.address, address) ? {balance: end.balance, nonce: end.nonce} : {balance: 0, nonce: 0};
}

/**
 * The root above a leaf in a tree with the shape of RFC 9162.
 * @param {(...parts: (Uint8Array | number[])[]) => Uint8Array} hash
 * @param {{leaf: Uint8Array, index: number, size: number, siblings: Uint8Array[]}} path
 * @returns {Uint8Array}
 */
function rootAbove(hash, {leaf, index, size, siblings}) {
  checkTrue(index < size && (size === 1) === (siblings.length === 0));
  if (size === 1) return hash([0], leaf);
  let split = 1;
  while (split * 2 < size) split *= 2;
  const lower = {leaf, siblings: siblings.slice(0, -1)};
  const sibling = siblings[siblings.length - 1];
  return index < split
    ? hash([1], rootAbove(hash, {...lower, index, size: split}), sibling)
    : hash([1], sibling, rootAbove(hash, {...lower, index: index - split, size: size - split}));
}

/** @type {(charter: Fields<'Charter'>, last: Fields<'Header'>, inclusion: Fields<'Inclusion'>) => ProvenTransaction} */
function transactionBelow(charter, last, {body, index, siblings, header, history}) {
  const id = transactionId(body);
  checkTrue(equal(body.network, charter.network));
  checkTrue(
    equal(header.transactionRoot, rootAbove(sha256, {leaf: id, index, size: header.transactionCount, siblings}))
  );
  const path = {leaf: blockId(header), index: header.height, size: last.height, siblings: history};
  checkTrue(
    equal(path.leaf, blockId(last))
      ? history.length === 0
      : equal(
          last.historyRoot,
          rootAbove((...parts) => tagged('history-node', ...parts), path)
        )
  );
  const {height, timeMillis, version} = header;
  return {id: hex(id), cursor: `${height}.${index}`, timeMillis, version, body};
}

/**
 * Checks the evidence of an exclusion against the latest certificate that trusted validators have signed.
 * @type {(charter: Fields<'Charter'>, anchor: Fields<'Certified'> | undefined, step: Fields<'Recovered'>) => void}
 */
function checkEvidence(charter, anchor, {recovery, joins, finality}) {
  if (!joins.length && !finality) return;
  const {slot} = recovery.content.lastFinal;
  checkTrusted(anchor && anchor.certificate.content.source.slot === slot);
  checkTrue(!finality || equal(tagged('finality', finality), present(anchor.target.ballot).finality));
  for (const join of joins) {
    // The ancestors of the target are final up to the slot of the source.
    checkTrue(transactionBelow(charter, anchor.target, join).timeMillis < slotMillis(charter, slot + 1));
  }
}

/** @type {(charter: Fields<'Charter'>, trust: Trust, proof: Fields<'Proof'>) => Promise<Trust>} */
async function followed(charter, trust, {steps, finality, header}) {
  if (!charter.rules.voting) {
    checkTrue(!finality && !steps.length);
    return trust;
  }
  const {source} = present(finality).certificate.content;
  checkTrue(equal(source.block, blockId(header)));
  let anchor;
  let lacksJoin = false;
  for (const {certified, recovered} of steps) {
    if (certified) {
      if (certified.certificate.content.source.slot >= trust.slot) anchor = certified;
      trust = await afterCertificate(charter, trust, certified, lacksJoin);
    } else {
      const step = present(recovered);
      if (step.recovery.content.lastFinal.slot >= trust.slot) checkEvidence(charter, anchor, step);
      // An unproven exclusion has no effect; the later certificates may not need it.
      const next = await afterExclusion(charter, trust, step);
      lacksJoin ||= !next;
      trust = next ?? trust;
    }
  }
  check(source.slot >= trust.slot, 'stale', 'The proof is older than one that was verified before.');
  return afterCertificate(charter, trust, present(finality), lacksJoin);
}

/**
 * Checks every part of a proof, without a peer. The caller checks that it contains what it asked for.
 * @param {Uint8Array} bytes a file of `kindling prove`, or an answer of `/v1/proof`
 * @param {string} fingerprint of the network, in hex, from a trusted source
 * @param {{charter?: Fields<'Charter'>, trust?: Trust}} [known] from earlier proofs; by default the founders are
 *     trusted
 * @returns {Promise<Proven>}
 */
export async function verifyProof(bytes, fingerprint, known = {}) {
  const proof = decode('Proof', bytes);
  check(proof.version === 1, 'unreadable', 'This is no proof, or one of a later release.');
  const charter = proof.charter ?? known.charter;
  check(
    charter && fingerprintOf(charter) === fingerprint.toLowerCase(),
    'other-network',
    'The proof belongs to a network with another fingerprint.'
  );
  try {
    const founders = trustInFounders(charter);
    const start = known.trust ?? founders;
    const trust = await followed(
      charter,
      start.electorate === founders.electorate ? {...founders, ...start} : start,
      proof
    );
    const {header} = proof;
    const isFinal = Boolean(charter.rules.voting);
    return {
      charter,
      trust,
      header,
      isFinal,
      timeMillis: isFinal ? slotMillis(charter, trust.slot) : header.timeMillis,
      accounts: new Map(proof.accounts.map(path => [hex(path.address), accountAt(header.stateRoot, path)])),
      transactions: proof.transactions.map(each => transactionBelow(charter, header, each))
    };
  } catch (error) {
    throw error instanceof TypeError ? new KindlingError('unreadable', 'A part of the proof is missing.') : error;
  }
}
