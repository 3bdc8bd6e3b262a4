// Recovery by the administrators, and signing for another account.
import {accountIn, addressOf, check, entries, fromHex, hex, recipient} from '../kindling/index.js';
import {VERBATIM, button, choice, confirmation, facts, field, form, h, p, when} from './dom.js';
import {signAndPassOn} from './pay.js';
import {shared} from './sharing.js';
import * as storage from './storage.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */

const DAY_MILLIS = 86_400_000;

/** The proven delay of a recovery; 0 if there can be none. @param {Wallet} wallet */
async function recoveryMillis(wallet) {
  const entry = entries.recoveryMillis(addressOf(wallet.account));
  return accountIn(await wallet.client.prove([entry]), entry).nonce;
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

/** @param {Wallet} wallet */
export function recoveryWarning(wallet) {
  const due = wallet.stored.proven?.recoveryDue ?? 0;
  return due <= Date.now()
    ? []
    : [
        h(
          'p',
          {class: 'bad', role: 'alert'},
          `The administrators are giving this account to a new key, on ${when(due)}.`
        ),
        button('I did not ask for that: stop it', async () => setRecovery(wallet, await recoveryMillis(wallet)))
      ];
}

/** @type {(wallet: Wallet) => Promise<Screen>} */
export async function recoveryScreen(wallet) {
  const present = (await recoveryMillis(wallet)) / DAY_MILLIS;
  const days = choice([
    [7, 'After 7 days'],
    [30, 'After 30 days'],
    [0, 'Never']
  ]);
  return {
    title: 'If you lose your words',
    content: [
      p(
        'You can let the administrators give your account to a new key. This wallet then shows a warning, and you can' +
          ' stop them until the time is over.'
      ),
      facts([['Now', present ? `They can, after ${present} days.` : 'They cannot.']]),
      field('Allow a recovery', days),
      confirmation('Save', () => setRecovery(wallet, Number(days.value) * DAY_MILLIS))
    ]
  };
}

/** @type {(wallet: Wallet, onSwitch: () => void) => Screen} */
export function accountScreen(wallet, onSwitch) {
  const input = h('input', {...VERBATIM, required: ''});
  /** @param {string | undefined} account */
  const use = async account => {
    await storage.update(wallet.fingerprint, stored => stored && {...stored, account, proven: undefined, history: []});
    onSwitch();
  };
  const find = async () => {
    await wallet.loadMembers();
    const address = recipient(wallet.client, wallet.stored.members, input.value.trim());
    const {keys} = await wallet.client.ask(peer => peer.json(`/v1/accounts/${address}`));
    const signers = [...(keys?.signers ?? []), ...(keys?.recovery?.signers ?? [])];
    check(
      signers.includes(hex(wallet.key.publicKey)) &&
        wallet.client.addressText(addressOf(fromHex(keys.firstKey))) === address,
      'wrong-signers',
      'Your key does not sign for that account yet.'
    );
    await use(keys.firstKey);
  };
  return {
    title: 'Another account',
    content: [
      wallet.stored.account && button('Return to my own account', () => use(undefined)),
      p(
        'To sign for a shared account, or to get back one whose words are lost, give your key to the treasurer. It is' +
          ' no secret. Then open the account here.'
      ),
      form('Open', find, field('Name or address of the account', input)),
      shared(hex(wallet.key.publicKey), 'Your key')
    ]
  };
}
