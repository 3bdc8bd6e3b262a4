// Sends what an account has decided, or passes it on to its other signers.
import {hex, missingSignatures, payloads, requestText, signedAsync, termsOf} from '../kindling/index.js';
import {checkWriteOffs} from './debts.js';
import {button, open, p} from './dom.js';
import {t} from './language.js';
import {goHome} from './navigation.js';
import {apart, requestsOf} from './repeats.js';
import {shared} from './sharing.js';

/** @import {Fields} from '../kindling/schema.js' */
/** @import {Signable} from '../kindling/messages.js' */
/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */
/** @typedef {import('./uploads.js').Chosen} Chosen */

/**
 * Sends a payload. If the account needs several signers, it sends a vote or shows the text for the others.
 * @param {Wallet} wallet
 * @param {Partial<Fields<'Body'>>} payload
 * @param {Uint8Array} [account]
 * @param {object} [options]
 * @param {boolean} [options.needsText] whether the ledger takes no vote for it
 * @param {string} [options.alreadySent] tells the reader of the text what has not waited for it
 * @param {boolean} [options.isPlanned] whether a plan has checked its write-off just now
 * @param {Chosen} [options.file] to attach; a text takes none along
 */
export async function sendOrPassOn(wallet, payload, account = wallet.account, options = {}) {
  const {needsText, alreadySent, file, isPlanned} = options;
  /** @type {(part: Partial<Fields<'Body'>>, sender: Uint8Array) => Promise<void>} */
  const send = (part, sender) => (file ? wallet.uploads.sendWith(part, sender, file) : wallet.send(part, sender));
  const {client, stored} = wallet;
  if (!isPlanned) await checkWriteOffs(wallet, payload, account);
  const mayBeShared = stored.proven?.hasSigners || !wallet.isOwn(account);
  const draft = () => client.draft(payload, account);
  const body = mayBeShared && (await draft().catch(() => undefined));
  const parts = stored.books?.privateDebts ? apart(payload) : [payload];
  if ((body ? (body.signers?.needed ?? 1) : wallet.signersNeeded(account)) > 1) {
    const member = wallet.names.proven.find(each => each.key === hex(account));
    const canVote = !needsText && wallet.has('books') && (member?.role || member?.isTreasury);
    const mark = payload.booking?.once;
    const ended = mark
      ? (await requestsOf(wallet, account)).filter(each => !each.periods && hex(termsOf(each).once ?? []) === hex(mark))
      : [];
    const votes = parts.flatMap(part => payloads.cosign(account, part, ended.length) ?? []);
    // A vote can wait for a connection; a text needs the nonce now.
    if (!canVote || votes.length < parts.length) {
      return signAndPassOn(wallet, {body: body || (await draft())}, file ? t('attachLater') : alreadySent);
    }
    for (const vote of votes) await send(vote, wallet.key.publicKey);
  } else {
    for (const part of parts) await send(part, account);
  }
  return goHome();
}

/**
 * Signs, and sends the transaction if that completes it.
 * @type {(wallet: Wallet, transaction: Signable, alreadySent?: string) => Promise<void>}
 */
export async function signAndPassOn(wallet, transaction, alreadySent) {
  const isComplete = transaction.approvals && missingSignatures(transaction) <= 0;
  const next = isComplete ? transaction : await signedAsync(transaction, wallet.key);
  if (missingSignatures(next) > 0) return open(passOnScreen(next, alreadySent));
  await wallet.outbox.addSigned(next);
  wallet.refresh();
  return goHome();
}

/** @type {(transaction: Signable, alreadySent?: string) => Screen} */
const passOnScreen = (transaction, alreadySent) => ({
  title: t('signaturesNeeded'),
  content: [
    alreadySent && p(alreadySent),
    p(t(alreadySent ? 'passOnRest' : 'passOn', {count: missingSignatures(transaction)})),
    shared(requestText(transaction), t('requestToSign')),
    button(t('done'), goHome)
  ]
});
