// Kindling for browsers and Node; docs/javascript.md describes it.
export {addressOf, addressText, entries, parseAddress} from './addresses.js';
export {fundsOf, keysOf, movements, readBooks, standingOf} from './books.js';
export {base64, fromBase64, fromHex, hashFile, hex} from './bytes.js';
export * as charges from './charges.js';
export {Client} from './client.js';
export {decode, encode} from './codec.js';
export {KindlingError, check} from './errors.js';
export * as fileRecords from './file-records.js';
export * as files from './files.js';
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
export {Outbox, isBeingCancelled, isOpen, transactionOf} from './outbox.js';
export * as payloads from './payloads.js';
export * as pledges from './pledges.js';
export {ACCOUNTS_MAX, TRUSTING_PERIOD_MILLIS, verifyProof} from './proofs.js';
export {isUnanswered, listRequests, requestId, termsOf} from './requests.js';
export * as schedules from './schedules.js';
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
export {compareCursors} from './watching.js';
export {keyOfWords, newWords, parseWords} from './words.js';

/** @typedef {import('./books.js').Books} Books */
/** @typedef {import('./books.js').Movement} Movement */
/** @typedef {import('./books.js').Standing} Standing */
/** @typedef {import('./client.js').Options} Options */
/** @typedef {import('./client.js').Saved} Saved */
/** @typedef {import('./codec.js').Message} Message */
/** @typedef {import('./file-records.js').FileEntry} FileEntry */
/** @typedef {import('./file-records.js').FileRecord} FileRecord */
/** @typedef {import('./files.js').ProvenFile} ProvenFile */
/** @typedef {import('./members.js').Member} Member */
/** @typedef {import('./once.js').Paid} Paid */
/** @typedef {import('./movements.js').FinalTransaction} FinalTransaction */
/** @typedef {import('./movements.js').MovementSummary} MovementSummary */
/** @typedef {import('./outbox.js').Entry} Entry */
/** @typedef {import('./outbox.js').SharedStore} SharedStore */
/** @typedef {import('./outbox.js').Store} Store */
/** @typedef {import('./outcomes.js').Outcome} Outcome */
/** @typedef {import('./proofs.js').Proven} Proven */
/** @typedef {import('./proofs.js').ProvenTransaction} ProvenTransaction */
/** @typedef {import('./requests.js').ProvenRequest} ProvenRequest */
/** @typedef {import('./text.js').Unit} Unit */
