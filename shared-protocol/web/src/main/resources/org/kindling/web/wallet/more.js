// Everything besides paying and receiving.
import {decode, fromBase64, linkOf, linkText} from '../kindling/index.js';
import {isDerived} from './creation.js';
import {checkScreen, notariseScreen} from './documents.js';
import {VERBATIM, button, facts, field, form, h, open, p} from './dom.js';
import {checkbox} from './fields.js';
import {documentsScreen, uploadsPart} from './files.js';
import {t} from './language.js';
import {onDemand} from './modules.js';
import {accountScreen, recoveryScreen} from './recovery.js';
import {demand} from './refusals.js';
import {requestsScreen} from './requests.js';
import {adoptScreen} from './settings.js';
import {page, shared} from './sharing.js';
import {codeButton, wordList} from './start.js';
import * as storage from './storage.js';
import {totals} from './treasury.js';
import {dropUnneeded} from './uploads.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */

const chequesModule = () => onDemand(import('./cheques.js'));
const cosignModule = () => onDemand(import('./cosign.js'));
const partnersModule = () => onDemand(import('./partners.js'));
const statementModule = () => onDemand(import('./statement.js'));
const tillModule = () => onDemand(import('./till.js'));
const treasurerModule = () => onDemand(import('./treasurer.js'));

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
  const isChecked = wallet.pledges.partners.some(each => each.isChecked && each.relation === 'parent');
  const hasKeyChanges = wallet.has('key-changes') && !isChecked;
  /** @param {boolean} areOrders */
  const showRequests = async areOrders => open(await requestsScreen(wallet, wallet.account, areOrders));
  const showMembers = async () => open(await (await treasurerModule()).treasurerScreen(wallet));
  const showStatement = async () => open(await (await statementModule()).statementScreen(wallet, false));
  const treasurer = button(t('treasurer'), showMembers, 'main');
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
      hasMembers && !isChecked && button(t('orders'), () => showRequests(true)),
      wallet.pledges.arePossible && button(t('tabs'), async () => open((await chequesModule()).tabsScreen(wallet))),
      wallet.pledges.arePossible && button(t('till'), async () => open((await tillModule()).tillScreen(wallet))),
      wallet.pledges.partners.length > 0 &&
        button(t('otherClubs'), async () => open((await partnersModule()).partnersScreen(wallet))),
      hasBooks && button(t('statement'), showStatement),
      button(t('documents'), () => open(documentsScreen(wallet))),
      button(t('notariseFile'), () => open(notariseScreen(wallet))),
      button(t('checkProof'), () => open(checkScreen(wallet.fingerprint))),
      button(t('cosign'), async () => open((await cosignModule()).cosignScreen(wallet))),
      wallet.treasury && p(`${totals(wallet).heading} ${totals(wallet).amount}.`, 'quiet'),
      h('h2', {}, t('thisWallet')),
      unsettledNote(wallet),
      isDerived(wallet.stored.words) ? p(t('derived'), 'quiet') : button(t('showWords'), () => open(words)),
      button(t('move'), () => open(moveScreen(wallet, use))),
      hasKeyChanges &&
        wallet.client.charter.rules.membership &&
        button(t('lostWords'), async () => open(await recoveryScreen(wallet))),
      hasKeyChanges && button(t('otherAccount'), () => open(accountScreen(wallet, onSwitch))),
      button(t('thisNetwork'), () => open(networkScreen(wallet))),
      ...others,
      button(t('forget'), async () => open(await forgetScreen(wallet, onSwitch)))
    ]
  };
}

/** A till settles only on this device, and only while its wallet is shown. @param {Wallet} wallet */
const unsettledNote = wallet =>
  wallet.pledges.unsettled > 0 && p(t('settleFirst', {amount: wallet.amount(wallet.pledges.unsettled)}), 'bad');

/** @type {(wallet: Wallet, onTaken: (fingerprint: string) => void) => Screen} */
function moveScreen(wallet, onTaken) {
  const show = async () => {
    const code = shared(await wallet.handOver(), t('moveCode'), {isSecret: true});
    const warning = t(isDerived(wallet.stored.words) ? 'childCode' : 'moveSecret');
    open({title: t('move'), content: [p(warning, 'bad'), code]});
  };
  const {element, onChange} = uploadsPart(wallet, undefined, true);
  return {
    title: t('move'),
    onChange,
    content: [p(t('moveHow')), unsettledNote(wallet), element, button(t('showCode'), show, 'main'), codeButton(onTaken)]
  };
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

/** @type {(wallet: Wallet, onSwitch: () => void) => Promise<Screen>} */
async function forgetScreen(wallet, onSwitch) {
  await wallet.pledges.read();
  const note = unsettledNote(wallet);
  const anyway = checkbox(t('forgetAnyway'), false);
  anyway.box.required = true;
  const last = h('input', {...VERBATIM, required: ''});
  const hasWords = !isDerived(wallet.stored.words);
  const forget = async () => {
    demand(!hasWords || wallet.stored.words.endsWith(` ${last.value.trim().toLowerCase()}`), t('notLastWord'));
    demand(!wallet.uploads.all.length, t('fileStays'));
    wallet.close();
    await storage.forget(wallet.fingerprint);
    await dropUnneeded();
    onSwitch();
  };
  const {element, onChange} = uploadsPart(wallet, undefined, true);
  return {
    title: t('forget'),
    onChange,
    content: [
      p(t(hasWords ? 'forgetWarning' : 'derived')),
      note,
      element,
      form(t('remove'), forget, note && anyway.element, hasWords && field(t('lastWord'), last))
    ]
  };
}
