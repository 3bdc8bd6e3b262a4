// Everything besides paying and receiving.
import {check, decode, fromBase64, linkOf, linkText} from '../kindling/index.js';
import {cosignScreen} from './cosign.js';
import {checkScreen, notariseScreen} from './documents.js';
import {VERBATIM, button, facts, field, form, h, open, p} from './dom.js';
import {accountScreen, recoveryScreen} from './recovery.js';
import {page, shared} from './sharing.js';
import {wordList} from './start.js';
import * as storage from './storage.js';
import {treasurerScreen} from './treasurer.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */

/** @type {(wallet: Wallet, onSwitch: () => void) => Screen} */
export function moreScreen(wallet, onSwitch) {
  const words = {
    title: 'Your 24 words',
    content: [p('They control your money. Show them to no one.'), wordList(wallet.stored.words)]
  };
  const others = storage
    .networks()
    .filter(other => other !== wallet.fingerprint)
    .map(other => {
      const {name} = decode('Charter', fromBase64(storage.read(other)?.client.charter ?? '')).rules;
      return button(`Switch to ${name}`, () => {
        storage.use(other);
        onSwitch();
      });
    });
  return {
    title: 'More',
    content: [
      wallet.isAdmin && button('Treasurer', async () => open(await treasurerScreen(wallet)), 'main'),
      button('Notarise a file', () => open(notariseScreen(wallet))),
      button('Check a proof', () => open(checkScreen(wallet.fingerprint))),
      button('Co-sign', () => open(cosignScreen(wallet))),
      h('h2', {}, 'This wallet'),
      button('Show my 24 words', () => open(words)),
      wallet.hasSecondRules &&
        wallet.client.charter.rules.membership &&
        button('If you lose your words', async () => open(await recoveryScreen(wallet))),
      wallet.hasSecondRules && button('Another account', () => open(accountScreen(wallet, onSwitch))),
      button('This network', () => open(networkScreen(wallet))),
      ...others,
      button('Remove from this device', () => open(forgetScreen(wallet, onSwitch)))
    ]
  };
}

/** @type {(wallet: Wallet) => Screen} */
const networkScreen = ({client, fingerprint}) => ({
  title: 'This network',
  content: [
    facts([
      ['Name', client.charter.rules.name],
      ['Fingerprint', fingerprint],
      ['Peers, the one in use first', client.save().peers.join(', ')]
    ]),
    p(`This page trusts ${location.host}, from which it was loaded. It trusts no peer.`, 'quiet'),
    shared(linkText(linkOf(client), page()), 'Link for your other device, with your 24 words')
  ]
});

/** @type {(wallet: Wallet, onSwitch: () => void) => Screen} */
function forgetScreen(wallet, onSwitch) {
  const last = h('input', {...VERBATIM, required: ''});
  const forget = async () => {
    check(
      wallet.stored.words.endsWith(` ${last.value.trim().toLowerCase()}`),
      'bad-words',
      'That is not the last word.'
    );
    wallet.close();
    await storage.forget(wallet.fingerprint);
    onSwitch();
  };
  return {
    title: 'Remove from this device',
    content: [
      p('Only your 24 words and a link of the network bring it back. Payments that still wait are lost.'),
      form('Remove', forget, field('The last word on your paper', last))
    ]
  };
}
