// Kindling for browsers and Node; docs/javascript.md describes it.
export {addressOf, addressText, entries, parseAddress} from './addresses.js';
export {base64, fromBase64, fromHex, hashFile, hex} from './bytes.js';
export {ACCOUNTS_MAX, Client, compareCursors} from './client.js';
export {decode, encode} from './codec.js';
export {KindlingError, check} from './errors.js';
export {Key} from './keys.js';
export {
  ROLES,
  invite,
  isSimilarName,
  linkOf,
  listMembers,
  markMachines,
  nameIn,
  namesake,
  payees,
  recipient,
  searchMembers
} from './members.js';
export {
  changeDigest,
  credentialOf,
  decisionText,
  linkText,
  missingSignatures,
  parseLink,
  parseRequest,
  requestText,
  signed,
  signedAsync,
  transactionId,
  withApproval,
  withApprovalAsync
} from './messages.js';
export {Outbox, isOpen, transactionOf} from './outbox.js';
export {TRUSTING_PERIOD_MILLIS, verifyProof} from './proofs.js';
export {accountIn} from './state.js';
export {
  amountNumber,
  amountText,
  checkedReference,
  csv,
  isSameName,
  parseAmount,
  printable,
  shownName,
  storedName
} from './text.js';
export {keyOfWords, newWords, parseWords} from './words.js';

/** @typedef {import('./client.js').Options} Options */
/** @typedef {import('./client.js').Saved} Saved */
/** @typedef {import('./codec.js').Message} Message */
/** @typedef {import('./members.js').Member} Member */
/** @typedef {import('./outbox.js').Entry} Entry */
/** @typedef {import('./outbox.js').SharedStore} SharedStore */
/** @typedef {import('./outbox.js').Store} Store */
/** @typedef {import('./proofs.js').Proven} Proven */
/** @typedef {import('./proofs.js').ProvenTransaction} ProvenTransaction */
/** @typedef {import('./text.js').Unit} Unit */
