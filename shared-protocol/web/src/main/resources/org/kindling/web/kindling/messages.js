// What is signed, and the texts in which wallet links and half-signed messages travel between people.
import {base64Url, concat, equal, fromBase64, hex, tagged} from './bytes.js';
import {decode, encode, present} from './codec.js';
import {KindlingError, check} from './errors.js';
import {Key, areSigned} from './keys.js';
import {candidates} from './mail.js';

/** @import {Fields} from './schema.js' */
/** @typedef {Omit<Fields<'Transaction'>, 'approvals'> & Partial<Fields<'Transaction'>>} Signable */

/** @param {Fields<'Body'>} body */
export const transactionId = body => tagged('transaction', encode('Body', body));

/** @param {Fields<'GrantContent'>} content */
export const grantDigest = content => tagged('membership', [1], encode('GrantContent', content));

/** @type {(content: Fields<'GrantContent'>, member: Uint8Array) => Uint8Array} */
export const useDigest = (content, member) => tagged('membership', [2], member, grantDigest(content));

/** @param {Fields<'MemberChangeContent'>} content */
export const changeDigest = content => tagged('membership', [3], encode('MemberChangeContent', content));
/** @param {Fields<'KeyRecoveryContent'>} content */
export const keyRecoveryDigest = content => tagged('account-keys', [1], encode('KeyRecoveryContent', content));

/** @type {(approvals: Fields<'Approval'>[], added: Fields<'Approval'>) => Fields<'Approval'>[]} */
const including = (approvals, added) =>
  [...approvals.filter(each => !equal(each.operator, added.operator)), added].sort((a, b) =>
    hex(a.operator) < hex(b.operator) ? -1 : 1
  );

/** @type {(approvals: Fields<'Approval'>[], key: Key, digest: Uint8Array) => Fields<'Approval'>[]} */
export const withApproval = (approvals, key, digest) => including(approvals, key.approve(digest));

/** @type {(approvals: Fields<'Approval'>[], key: Key, digest: Uint8Array) => Promise<Fields<'Approval'>[]>} */
export const withApprovalAsync = async (approvals, key, digest) => including(approvals, await key.approveAsync(digest));

/** @type {(transaction: Signable, approval: Fields<'Approval'>) => Signable} */
const approved = ({body, approvals = []}, approval) =>
  body.signers ? {body, approvals: including(approvals, approval)} : {body, signature: approval.signature};

/**
 * Adds the signature of a key. If the body names signers, the transaction may need more.
 * @type {(transaction: Signable, key: Key) => Signable}
 */
export const signed = (transaction, key) => approved(transaction, key.approve(transactionId(transaction.body)));

/**
 * As {@link signed}, with WebCrypto where it has Ed25519.
 * @type {(transaction: Signable, key: Key) => Promise<Signable>}
 */
export const signedAsync = async (transaction, key) =>
  approved(transaction, await key.approveAsync(transactionId(transaction.body)));

/** @param {Signable} transaction */
export const missingSignatures = ({body, approvals = []}) =>
  body.signers ? body.signers.needed - approvals.length : 0;

/** @type {<T>(read: () => T) => T | undefined} */
function unlessUnreadable(read) {
  try {
    return read();
  } catch (error) {
    if (error instanceof KindlingError) return undefined;
    throw error;
  }
}

/** @param {Uint8Array} content */
const withChecksum = content => concat([content, tagged('wallet-link', content).slice(0, 4)]);

/**
 * @param {string} text with a wallet link, from `kindling wallet link` or `kindling invite create --phone`
 * @returns {Fields<'WalletLink'>} a WalletLink
 */
export function parseLink(text) {
  check(!/^\s*kindling:/.test(text), 'bad-link', 'This invitation is for a computer. Ask for one for a phone.');
  // A saved mail has `=3D` for `=` (RFC 2045); no value begins with `3D`.
  for (const {value} of candidates(text, /#join(?:3D)?/gi)) {
    const bytes = unlessUnreadable(() => fromBase64(value));
    if (bytes && equal(withChecksum(bytes.slice(0, -4)), bytes)) return decode('WalletLink', bytes.slice(0, -4));
  }
  throw new KindlingError('bad-link', 'This is no wallet link, or it was cut or changed.');
}

/** @type {(link: Fields<'WalletLink'>, page?: string) => string} */
export const linkText = (link, page = `${link.peers[0]}/`) =>
  `${page}#join=${base64Url(withChecksum(encode('WalletLink', link)))}`;

/**
 * How a key uses the invitation in a wallet link. The result is always the same, unlike with Safari's WebCrypto.
 * @type {(link: Fields<'WalletLink'>, member: Uint8Array) => Fields<'Credential'>}
 */
export function credentialOf({network, invitation}, member) {
  const {seed, role, uses, last, name, approvals} = present(invitation);
  const key = new Key(seed);
  const content = /** @type {Fields<'GrantContent'>} */ ({network, invitation: key.publicKey, role, uses, last, name});
  return {grant: {content, approvals}, use: key.sign(useDigest(content, member))};
}

/** @param {Signable} transaction that lacks signatures, for `kindling wallet cosign` or another wallet */
export const requestText = transaction => `kindling-transaction:${base64Url(encode('Transaction', transaction))}`;

/** @param {Fields<'MemberChange'>} change that lacks approvals, for `kindling member approve` or another wallet */
export const decisionText = change => `kindling-decision:${base64Url(encode('MemberChange', change))}`;

/**
 * Reads the first text of {@link requestText} or {@link decisionText} in a message whose signatures are right.
 * @param {string} text
 * @returns {Promise<{transaction?: Fields<'Transaction'>, change?: Fields<'MemberChange'>}>}
 */
export async function parseRequest(text) {
  let advice = 'Paste the whole text that begins with kindling-transaction: or kindling-decision:.';
  for (const {found, value} of candidates(text, /kindling-(?:transaction|(decision)):/gi)) {
    advice = 'This text was cut or changed. Ask its sender for a new copy.';
    const message = unlessUnreadable(() => decode(found[1] ? 'MemberChange' : 'Transaction', fromBase64(value)));
    if (!message?.approvals.length || !(message.content ?? message.body?.signers)) continue;
    const digest = message.content ? changeDigest(message.content) : transactionId(message.body);
    if (await areSigned(message.approvals, digest)) return message.content ? {change: message} : {transaction: message};
  }
  throw new KindlingError('bad-request', advice);
}
