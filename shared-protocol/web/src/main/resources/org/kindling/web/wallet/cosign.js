// Adding a signature to a transaction of a shared account, or to a decision of the administrators.
import {addressOf, check, hex, missingSignatures, parseRequest} from '../kindling/index.js';
import {decisionScreen} from './decisions.js';
import {details, wordsOf} from './deeds.js';
import {VERBATIM, confirmation, facts, field, form, h, open} from './dom.js';
import {signAndPassOn} from './pay.js';
import {scanner} from './sharing.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */

/** @type {(wallet: Wallet) => Screen} */
export function cosignScreen(wallet) {
  const input = h('textarea', {...VERBATIM, rows: '5', required: ''});
  /** @param {string} text */
  const review = async text => {
    const {transaction, change} = await parseRequest(text);
    const {network} = transaction?.body ?? change?.content ?? {};
    check(hex(network) === hex(wallet.client.charter.network), 'other-network', 'This is for another network.');
    await wallet.loadMembers();
    if (transaction) open(signScreen(wallet, transaction));
    if (change) open(await decisionScreen(wallet, change.content, change.approvals));
  };
  return {
    title: 'Co-sign',
    content: [scanner(review), form('Review', () => review(input.value), field('The text that you were sent', input))]
  };
}

/** @type {(wallet: Wallet, transaction: import('../kindling/codec.js').Message) => Screen} */
function signScreen(wallet, transaction) {
  const {body, approvals} = transaction;
  const {rows, isKnown} = details(body, wordsOf(wallet));
  const own = hex(wallet.key.publicKey);
  const signers = approvals.map((/** @type {{operator: Uint8Array}} */ each) => each.operator);
  const isComplete = missingSignatures(transaction) <= 0;
  check(isKnown, 'unknown-kind', 'The wallet cannot show what this does. Use “kindling wallet cosign”.');
  check(
    isComplete || body.signers.keys.map(hex).includes(own),
    'wrong-signers',
    'This wallet does not sign for that account.'
  );
  check(isComplete || !signers.map(hex).includes(own), 'wrong-signers', 'You have signed this already.');
  const sign = () => signAndPassOn(wallet, transaction);
  const names = signers.map((/** @type {Uint8Array} */ key) => wallet.label(addressOf(key))).join(', ');
  return {
    title: 'Confirm',
    content: [facts([...rows, ['Signed by', names]]), confirmation(isComplete ? 'Send' : 'Sign', sign)]
  };
}
