// Everything besides paying and receiving.
import {decode, fromBase64, linkOf, linkText} from '../kindling/index.js';
import {cosignScreen} from './cosign.js';
import {checkScreen, notariseScreen} from './documents.js';
import {VERBATIM, button, facts, field, form, h, open, p} from './dom.js';
import {documentsScreen} from './files.js';
import {t} from './language.js';
import {accountScreen, recoveryScreen} from './recovery.js';
import {demand} from './refusals.js';
import {requestsScreen} from './requests.js';
import {adoptScreen} from './settings.js';
import {page, shared} from './sharing.js';
import {codeButton, wordList} from './start.js';
import {statementScreen} from './statement.js';
import * as storage from './storage.js';
import {treasurerScreen} from './treasurer.js';
import {totals} from './treasury.js';
import {dropUnneeded} from './uploads.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */

/** @type {(wallet: Wallet, onSwitch: () => void) => Screen} */
export function moreScreen(wallet, onSwitch) {
  const words = {
    title: t('yourWords'),
    content: [p(t('wordsAreSecret')), wordList(wallet.stored.words)]
  };
  /** @param {string} fingerprint */
  const use = fingerprint => {
    storage.use(fingerprint);
    onSwitch();
  };
  const others = storage
    .networks()
    .filter(other => other !== wallet.fingerprint)
    .map(other => {
      const {name} = decode('Charter', fromBase64(storage.read(other)?.client.charter ?? '')).rules;
      return button(t('switchTo', {name}), () => use(other));
    });
  const hasBooks = wallet.has('books');
  const hasMembers = hasBooks && Boolean(wallet.client.charter.rules.membership);
  /** @param {boolean} areOrders */
  const showRequests = async areOrders => open(await requestsScreen(wallet, wallet.account, areOrders));
  const treasurer = button(t('treasurer'), async () => open(await treasurerScreen(wallet)), 'main');
  return {
    title: t('more'),
    // The role may be proven a moment after the join.
    onChange: () => (treasurer.hidden = !wallet.isAdmin),
    content: [
      treasurer,
      hasMembers &&
        wallet.isAdmin &&
        !wallet.treasury &&
        button(t('adopt'), async () => open(await adoptScreen(wallet))),
      hasMembers && button(t('requestsAndBills'), () => showRequests(false)),
      hasMembers && button(t('orders'), () => showRequests(true)),
      hasBooks && button(t('statement'), async () => open(await statementScreen(wallet, false))),
      button(t('documents'), () => open(documentsScreen(wallet))),
      button(t('notariseFile'), () => open(notariseScreen(wallet))),
      button(t('checkProof'), () => open(checkScreen(wallet.fingerprint))),
      button(t('cosign'), () => open(cosignScreen(wallet))),
      wallet.treasury && p(`${totals(wallet).heading} ${totals(wallet).amount}.`, 'quiet'),
      h('h2', {}, t('thisWallet')),
      button(t('showWords'), () => open(words)),
      button(t('move'), () => open(moveScreen(wallet, use))),
      wallet.has('key-changes') &&
        wallet.client.charter.rules.membership &&
        button(t('lostWords'), async () => open(await recoveryScreen(wallet))),
      wallet.has('key-changes') && button(t('otherAccount'), () => open(accountScreen(wallet, onSwitch))),
      button(t('thisNetwork'), () => open(networkScreen(wallet))),
      ...others,
      button(t('forget'), () => open(forgetScreen(wallet, onSwitch)))
    ]
  };
}

/** @type {(wallet: Wallet, onTaken: (fingerprint: string) => void) => Screen} */
function moveScreen(wallet, onTaken) {
  const show = async () => {
    const code = shared(await wallet.handOver(), t('moveCode'), {isSecret: true});
    open({title: t('move'), content: [p(t('moveSecret'), 'bad'), code]});
  };
  return {title: t('move'), content: [p(t('moveHow')), button(t('showCode'), show, 'main'), codeButton(onTaken)]};
}

/** @type {(wallet: Wallet) => Screen} */
const networkScreen = ({client, fingerprint, validators}) => ({
  title: t('thisNetwork'),
  content: [
    validators > 0 && p(t(validators > 1 ? 'dependsOnSeveral' : 'dependsOnOne', {count: validators})),
    p(t('serviceWorker' in navigator ? 'pageKept' : 'pageNotKept', {host: location.host})),
    facts([
      [t('name'), client.charter.rules.name],
      [t('fingerprint'), fingerprint],
      [t('computers'), client.save().peers.join(', ')]
    ]),
    shared(linkText(linkOf(client), page()), t('networkLink'))
  ]
});

/** @type {(wallet: Wallet, onSwitch: () => void) => Screen} */
function forgetScreen(wallet, onSwitch) {
  const last = h('input', {...VERBATIM, required: ''});
  const forget = async () => {
    demand(wallet.stored.words.endsWith(` ${last.value.trim().toLowerCase()}`), t('notLastWord'));
    wallet.close();
    await storage.forget(wallet.fingerprint);
    await dropUnneeded();
    onSwitch();
  };
  return {
    title: t('forget'),
    content: [p(t('forgetWarning')), form(t('remove'), forget, field(t('lastWord'), last))]
  };
}
