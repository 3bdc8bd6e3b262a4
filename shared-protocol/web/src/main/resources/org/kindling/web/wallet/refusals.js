// Failures as sentences for a member. Those of the ledger, a peer or the package are chosen by their code.
import {KindlingError} from '../kindling/index.js';
import {t} from './language.js';

/** The codes that each text explains. @type {{[name in import('./language.js').TextName]?: string}} */
export const CODES = {
  unreachable: 'unreachable',
  stale: 'stale no-final-state no-certificate',
  busy:
    'busy too-fast too-slow too-many-requests too-many-connections too-many-readers too-many-unsettled ' +
    'mempool-full undecided too-many-transfers not-yet',
  catchingUp: 'syncing indexing history-missing incomplete ledger-behind inheritance-open',
  outOfOrder:
    'stopped paused isolated storage-failed update-needed block-damaged our-mistake untrusted-proxy session challenge',
  misdirected: 'misdirected',
  forged: 'forged claim-unproven',
  untrusted: 'untrusted',
  oldProof: 'unproven-administrator',
  trustExpired: 'expired',
  otherNetwork: 'other-network transaction-of-another-network',
  unreadable: 'unreadable not-canonical too-many-items too-large file-too-large',
  badLink: 'bad-link no-invitation',
  badRequest: 'bad-request',
  badWords: 'bad-words',
  badAmount: 'bad-amount amount-overflow out-of-range wrong-price',
  badAddress: 'bad-address',
  badName: 'bad-name',
  badReference: 'bad-reference bad-id disputed-text',
  unknownMember: 'unknown-member',
  ambiguousMember: 'ambiguous-member',
  toFormer: 'former-member',
  closed: 'aborted',
  notMember: 'not-a-member no-key',
  alreadyMember: 'already-a-member',
  invitationUsed: 'invitation-used-up',
  invitationOver: 'invitation-expired invitation-withdrawn',
  balanceTooLow: 'balance-too-low',
  feeTooLow: 'fee-too-low',
  quotaUsed: 'quota-used-up free-claims-used-up',
  wrongClock: 'transaction-expired transaction-expires-too-late',
  earlierWaits: 'conflicting-transaction replaced-too-often nonce-gap nonce-too-far too-many-pending',
  displaced: 'displaced nonce-used not-next cancelled',
  sentElsewhere: 'sent-elsewhere',
  noLongerValid: 'transaction-failed',
  wrongSigners: 'wrong-signers several-signers choice-refused',
  badSignature: 'transaction-forged faulty-signature not-failed',
  notInRules:
    'rules-too-old membership-unknown no-finality not-private not-inherited not-awaited bad-uses ' +
    'no-validators other-unit child-ledger checked-child no-payment-ids',
  recoveryNotChosen: 'recovery-not-chosen',
  approvalsMissing: 'approvals-missing',
  changedSince: 'member-changed-since keys-changed-since file-unchanged',
  decisionWaits: 'already-waiting decision-waits decision-contradicted',
  adminsTooFew: 'admins-too-few',
  noticeNeeded: 'notice-needed',
  notLinked: 'not-linked',
  notSynced: 'not-synced',
  anotherKey: 'carries-another-key',
  lastValidator: 'last-validator',
  tooFewRunning: 'too-few-running',
  carriesValidator: 'carries-validator',
  badDate: 'bad-date bad-schedule',
  badCategory: 'bad-category',
  badParties: 'bad-parties',
  noTreasury: 'no-treasury',
  treasuryNamed: 'treasury-named',
  wrongDirection: 'wrong-direction not-a-party pledge-of-others',
  alreadyBooked: 'already-booked id-reused pledge-exists claim-outdated',
  requestClosed: 'request-closed unknown-request not-due',
  noSuchDebt: 'no-such-debt',
  notReversible: 'not-reversible',
  closingHow: 'closing-not-due',
  takeoverUnsigned: 'takeover-unsigned',
  accountKept: 'account-kept',
  noAccess: 'no-access',
  signerRemoved: 'signer-removed',
  signerNeeded: 'signer-needed',
  keyReplaced: 'key-replaced',
  keyValidates: 'key-validates',
  keptPrivate: 'private-debts unprovable-payment',
  noFiles: 'no-files',
  notStoring: 'not-storing',
  shareFull: 'share-full',
  noRoom: 'quota-full disk-full disk-failed',
  badFile: 'bad-file',
  forgedFile: 'forged-file wrong-content',
  fileAway: 'file-unavailable',
  fileUnproven: 'content-unproven',
  fileClaimed: 'content-claimed',
  fileGone: 'unknown-file erased-file',
  removedByAdmin: 'file-imposed',
  badCheque: 'bad-cheque bad-tab',
  forgedCheque: 'forged-cheque',
  unknownTab: 'unknown-tab',
  tabClosed: 'tab-closed',
  tabOver: 'tab-over',
  tabOverdrawn: 'tab-overdrawn',
  otherSigner: 'other-signer',
  chequeUsed: 'cheque-used',
  staleCheque: 'stale-cheque',
  otherPayee: 'other-payee',
  shortNotice: 'short-notice',
  storageFails: 'cannot-store',
  unknownPartner: 'unknown-partner',
  ambiguousPartner: 'ambiguous-partner',
  partnerWaiting: 'partner-waiting',
  partnerDiverged: 'partner-diverged',
  partnerLimit: 'partner-limit',
  partnerAway: 'partner-unreachable',
  pledgeClosed: 'pledge-closed unknown-pledge',
  tooEarly: 'pledge-not-over',
  childEnded: 'child-ended'
};

/** A failure whose message is in the member's language already. */
export class Refusal extends Error {}

/**
 * @param {unknown} holds
 * @param {string} message
 * @returns {asserts holds}
 */
export function demand(holds, message) {
  if (!holds) throw new Refusal(message);
}

/** @type {(error: unknown, ...codes: string[]) => boolean} */
export const hasCode = (error, ...codes) => error instanceof KindlingError && codes.includes(error.code);

/** @param {string} code */
export function sentenceOf(code) {
  const [name] = Object.entries(CODES).find(([, codes]) => codes.split(' ').includes(code)) ?? ['unknownRefusal'];
  return t(/** @type {import('./language.js').TextName} */ (name), {code: code.slice(0, 40)});
}

/** @param {unknown} error */
export function sentence(error) {
  if (error instanceof Refusal) return error.message;
  if (!(error instanceof KindlingError))
    return t('failed', {reason: error instanceof Error ? error.message : `${error}`});
  if (error.code === 'unreachable' && globalThis.navigator?.onLine === false) return t('offline');
  // The answer may be that of a gateway, and the wallet goes on sending.
  if (error.outcome === 'unknown' && error.code !== 'unreachable') return t('outOfOrder');
  const {values = {}} = error;
  if (error.code === 'bad-words' && 'count' in values) return t('wordCount', values);
  if (error.code === 'bad-words' && 'position' in values) return t('unknownWord', values);
  if (values.inDoubt) return t('tabInDoubt');
  if (values.ahead) return t('clubAhead');
  return sentenceOf(error.code);
}
