// Recovery by the administrators, and signing for another account.
import {ROLES, addressOf, entries, fromHex, hex, keysOf, recipient, standingOf} from '../kindling/index.js';
import {keyRecoveryDigest} from '../kindling/messages.js';
import {stateOf} from '../kindling/state.js';
import {decisionScreen} from './decisions.js';
import {VERBATIM, button, choice, confirmation, facts, field, form, h, open, p} from './dom.js';
import {t, when} from './language.js';
import {demand} from './refusals.js';
import {shared} from './sharing.js';
import {sendOrPassOn, signAndPassOn} from './signing.js';
import * as storage from './storage.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */

const DAY_MILLIS = 86_400_000;

/** The proven delay of a recovery; 0 if there can be none. @param {Wallet} wallet */
async function recoveryMillis(wallet) {
  const address = addressOf(wallet.account);
  return stateOf(await wallet.client.prove([entries.recoveryMillis(address)])).recoveryMillis(address);
}

/**
 * Sets the present signers again, which ends a recovery. A peer that names false ones gains nothing: they must sign.
 * @type {(wallet: Wallet, millis: number) => Promise<void>}
 */
async function setRecovery(wallet, millis) {
  const own = {needed: 1, keys: [wallet.account]};
  const {signers} = await wallet.client.draft({}, wallet.account);
  const body = await wallet.client.draft({setKeys: {signers: signers ?? own, recoveryMillis: millis}}, wallet.account);
  await signAndPassOn(wallet, {body: {...body, signers}});
}

/** @type {(wallet: Wallet, account: Uint8Array) => Promise<void>} */
async function objectForTreasury(wallet, account) {
  const {client, key} = wallet;
  const {keyChanges: sequence} = await standingOf(client, account);
  const keys = await keysOf(client, account);
  if (!wallet.isGuarded) return sendOrPassOn(wallet, {setKeys: keys}, account);
  // One signer is enough: it approves a recovery to the present signers.
  const content = {network: client.charter.network, account, sequence, signers: keys.signers};
  const approvals = [await key.approveAsync(keyRecoveryDigest(content))];
  return wallet.send({recoverKeys: {content, approvals}}, key.publicKey);
}

/**
 * The periods in which this wallet can object. A pause prolongs them, so each time is the earliest one.
 * @param {Wallet} wallet
 */
export function objections(wallet) {
  const {proven, books} = wallet.stored;
  const {treasury, key} = wallet;
  /** @type {(text: import('./language.js').TextName, due: number, label: string, stop: () => unknown) => Node[]} */
  const warning = (text, due, label, stop) => [
    h('p', {class: 'bad', role: 'alert'}, t(text, {time: when(Math.max(due, Date.now()))})),
    button(label, stop)
  ];
  const found = [];
  if (proven && (proven.isRecovering ?? proven.recoveryDue > Date.now())) {
    const stop = async () =>
      wallet.isGuarded && wallet.isTreasury(wallet.account)
        ? objectForTreasury(wallet, wallet.account)
        : setRecovery(wallet, await recoveryMillis(wallet));
    found.push(...warning('recoveryRuns', proven.recoveryDue, t('stopRecovery'), stop));
  }
  if (treasury && wallet.signsForTreasury && !wallet.isOwn(treasury) && books?.control?.standing.isRecovering) {
    const stop = () => objectForTreasury(wallet, treasury);
    found.push(...warning('treasuryRecovery', books.control.standing.recoveryDue, t('stopRecovery'), stop));
  }
  if (proven?.noticeDue) {
    const object = async () => open(await decisionScreen(wallet, {member: key.publicKey, role: ROLES.admin}));
    found.push(...warning('noticeRuns', proven.noticeDue, t('object'), object));
  }
  return found;
}

/** @type {(wallet: Wallet) => Promise<Screen>} */
export async function recoveryScreen(wallet) {
  const present = (await recoveryMillis(wallet)) / DAY_MILLIS;
  const days = choice([
    [7, t('afterDays', {days: 7})],
    [30, t('afterDays', {days: 30})],
    [0, t('never')]
  ]);
  return {
    title: t('lostWords'),
    content: [
      p(t('recoveryHow')),
      facts([[t('now'), present ? t('theyCan', {days: present}) : t('theyCannot')]]),
      field(t('allowRecovery'), days),
      confirmation(t('save'), () => setRecovery(wallet, Number(days.value) * DAY_MILLIS))
    ]
  };
}

/** @type {(wallet: Wallet, onSwitch: () => void) => Screen} */
export function accountScreen(wallet, onSwitch) {
  const input = h('input', {...VERBATIM, required: ''});
  const hasOwnAccount = !wallet.client.charter.rules.membership || wallet.stored.proven?.role !== ROLES.none;
  /** @param {string | undefined} account */
  const use = async account => {
    const shared = [...new Set([...(wallet.stored.shared ?? []), ...(account ? [account] : [])])];
    const other = {account, shared, proven: undefined, history: [], requests: []};
    await storage.update(wallet.fingerprint, stored => stored && {...stored, ...other});
    onSwitch();
  };
  const find = async () => {
    await wallet.loadMembers();
    const address = recipient(wallet.client, wallet.stored.members, input.value.trim());
    const {keys} = await wallet.client.ask(peer => peer.json(`/v1/accounts/${address}`));
    const signers = [...(keys?.signers ?? []), ...(keys?.recovery?.signers ?? [])];
    demand(
      signers.includes(hex(wallet.key.publicKey)) &&
        wallet.client.addressText(addressOf(fromHex(keys.firstKey))) === address,
      t('notSignerYet')
    );
    await use(keys.firstKey);
  };
  return {
    title: t('otherAccount'),
    content: [
      wallet.stored.account && hasOwnAccount && button(t('ownAccount'), () => use(undefined)),
      p(t('otherAccountHow')),
      form(t('open'), find, field(t('accountName'), input)),
      shared(hex(wallet.key.publicKey), t('yourKey'))
    ]
  };
}
