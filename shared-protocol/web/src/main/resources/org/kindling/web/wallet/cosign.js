// Adding a signature to a transaction of a shared account, or to a decision of the administrators.
import {present} from '../kindling/codec.js';
import {addressOf, hex, missingSignatures, movements, parseRequest, transactionId} from '../kindling/index.js';
import {checkWriteOffs} from './debts.js';
import {decisionScreen} from './decisions.js';
import {details, wordsOf} from './deeds.js';
import {VERBATIM, confirmation, facts, field, form, h, open, p} from './dom.js';
import {t} from './language.js';
import {demand} from './refusals.js';
import {releasesTwin} from './repeats.js';
import {scanner} from './sharing.js';
import {signAndPassOn} from './signing.js';

/** @import {Fields} from '../kindling/schema.js' */
/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */

/** @type {(wallet: Wallet) => Screen} */
export function cosignScreen(wallet) {
  const input = h('textarea', {...VERBATIM, rows: '5', required: ''});
  /** @param {string} text */
  const review = async text => {
    const {transaction, change} = await parseRequest(text);
    const {network} = present(transaction?.body ?? change?.content);
    demand(hex(network) === hex(wallet.client.charter.network), t('otherNetwork'));
    await wallet.loadMembers();
    if (transaction) open(await signScreen(wallet, transaction));
    if (change) open(await decisionScreen(wallet, change.content, change.approvals));
  };
  return {
    title: t('cosign'),
    content: [scanner(review), form(t('review'), () => review(input.value), field(t('sentText'), input))]
  };
}

/** @type {(wallet: Wallet, transaction: Fields<'Transaction'>) => Promise<Screen>} */
async function signScreen(wallet, transaction) {
  const {body, approvals} = transaction;
  const {rows, isKnown} = details(body, wordsOf(wallet));
  const own = hex(wallet.key.publicKey);
  const signers = approvals.map(each => each.operator);
  const isComplete = missingSignatures(transaction) <= 0;
  demand(isKnown, t('cannotShow'));
  demand(isComplete || body.signers?.keys.map(hex).includes(own), t('notSigner'));
  demand(isComplete || !signers.map(hex).includes(own), t('signedAlready'));
  const sign = async () => {
    await checkWriteOffs(wallet, body, body.sender);
    await signAndPassOn(wallet, transaction);
  };
  const hasTwin = await releasesTwin(wallet, body.sender, movements(body), hex(transactionId(body)));
  const names = signers.map(key => wallet.label(addressOf(key))).join(', ');
  return {
    title: t('confirm'),
    content: [
      facts([...rows, [t('signedBy'), names]]),
      hasTwin && p(t('equalHeldUp'), 'bad'),
      confirmation(isComplete ? t('send') : t('sign'), sign)
    ]
  };
}
