// Who signs for the treasury, and how many must.
import {present} from '../kindling/codec.js';
import {ACCOUNTS_MAX, addressOf, entries, fromHex, hex, keysOf} from '../kindling/index.js';
import {stateOf} from '../kindling/state.js';
import {choice, field, form, open, p} from './dom.js';
import {actingFor, membersPart, nameOf, people, reviewScreen} from './fields.js';
import {t} from './language.js';
import {demand} from './refusals.js';
import {sendOrPassOn} from './signing.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */
/** @typedef {import('../kindling/members.js').Member} Member */

const SIGNERS_MAX = 16;

/** The proven key with which a member signs now; its first one may be lost. */
export async function presentKey(/** @type {Wallet} */ wallet, /** @type {Member} */ member) {
  const {keys} = (await keysOf(wallet.client, fromHex(member.key))).signers;
  demand(keys.length === 1, t('noSingleKey', {name: nameOf(wallet, member)}));
  return hex(keys[0]);
}

/** @type {(keys: string[], needed: number, recoveryMillis: number) => import('../kindling/payloads.js').Payload} */
export const newKeys = (keys, needed, recoveryMillis) => ({
  setKeys: {signers: {needed, keys: [...keys].sort().map(fromHex)}, recoveryMillis}
});

/**
 * For each key, the first key of the person who signs with it; the key itself if there is none.
 * @type {(wallet: Wallet, keys: string[]) => Promise<(key: string) => string>}
 */
export async function holders(wallet, keys) {
  const first = people(wallet).map(member => member.key);
  const found = new Map();
  for (const rest = keys.every(key => first.includes(key)) ? [] : first.map(fromHex); rest.length;) {
    const part = rest.splice(0, ACCOUNTS_MAX);
    const state = stateOf(await wallet.client.prove(part.map(key => entries.keyChanges(addressOf(key)))));
    for (const member of part.filter(key => state.keyChanges(addressOf(key)))) {
      const {keys: later} = (await keysOf(wallet.client, member)).signers;
      if (later.length === 1) found.set(hex(later[0]), hex(member));
    }
  }
  return key => (first.includes(key) ? key : (found.get(key) ?? key));
}

/** @type {(wallet: Wallet, keys: string[]) => string} */
export const names = (wallet, keys) => keys.map(key => wallet.label(addressOf(fromHex(key)))).join(', ');

/** @type {(wallet: Wallet) => Promise<Screen>} */
export async function signersScreen(wallet) {
  const account = present(wallet.treasury);
  const {signers: signing, needed} = present(wallet.stored.books?.control);
  const signers = signing.map(await holders(wallet, signing));
  const who = membersPart(wallet, t('whoSigns'), people(wallet), member => signers.includes(member.key));
  const count = choice([1, 2, 3].map(each => [each, String(each)]));
  count.value = String(Math.max(2, Math.min(needed, 3)));
  const review = async () => {
    const [chosen, wanted] = [who.read(), Number(count.value)];
    demand(chosen.length <= SIGNERS_MAX, t('signersRange', {count: wanted}));
    const keys = [...new Set(await Promise.all(chosen.map(member => presentKey(wallet, member))))];
    demand(keys.length >= wanted, t('signersRange', {count: wanted}));
    const payload = newKeys(keys, wanted, (await keysOf(wallet.client, account)).recoveryMillis);
    open(
      reviewScreen(wallet, {
        account,
        rows: [
          [t('whoSigns'), t('someOf', {count: wanted, keys: chosen.map(member => nameOf(wallet, member)).join(', ')})],
          [
            t('noLongerSigns'),
            names(
              wallet,
              signers.filter(key => !chosen.some(member => member.key === key))
            )
          ]
        ],
        label: t('save'),
        action: () => sendOrPassOn(wallet, payload, account)
      })
    );
  };
  return {
    title: t('signatures'),
    content: [
      actingFor(wallet, account),
      p(t('signaturesHow', {count: needed, names: names(wallet, signers)})),
      form(t('review'), review, field(t('howManySign'), count), ...who.content)
    ]
  };
}
