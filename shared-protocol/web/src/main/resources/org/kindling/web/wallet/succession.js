// Who signs for the treasury: the handover to the next treasurer, and several signatures.
import {present} from '../kindling/codec.js';
import {ACCOUNTS_MAX, ROLES, addressOf, entries, fromHex, hex, keysOf} from '../kindling/index.js';
import {stateOf} from '../kindling/state.js';
import {decision, decisionScreen} from './decisions.js';
import {button, choice, field, fill, form, h, open, p, restart} from './dom.js';
import {actingFor, memberPart, membersPart, nameOf, people, reviewScreen} from './fields.js';
import {t} from './language.js';
import {goHome} from './navigation.js';
import {sendOrPassOn} from './pay.js';
import {demand, sentence} from './refusals.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */
/** @typedef {import('../kindling/members.js').Member} Member */

const SIGNERS_MAX = 16;

/** The proven key with which a member signs now; its first one may be lost. */
async function presentKey(/** @type {Wallet} */ wallet, /** @type {Member} */ member) {
  const {keys} = (await keysOf(wallet.client, fromHex(member.key))).signers;
  demand(keys.length === 1, t('noSingleKey', {name: nameOf(wallet, member)}));
  return hex(keys[0]);
}

/** @type {(keys: string[], needed: number, recoveryMillis: number) => import('../kindling/payloads.js').Payload} */
const newKeys = (keys, needed, recoveryMillis) => ({
  setKeys: {signers: {needed, keys: [...keys].sort().map(fromHex)}, recoveryMillis}
});

/**
 * For each key, the first key of the person who signs with it; the key itself if there is none.
 * @type {(wallet: Wallet, keys: string[]) => Promise<(key: string) => string>}
 */
async function holders(wallet, keys) {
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
const names = (wallet, keys) => keys.map(key => wallet.label(addressOf(fromHex(key)))).join(', ');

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

/** @type {(wallet: Wallet) => Screen} */
export function handOverScreen(wallet) {
  const account = present(wallet.treasury);
  const own = hex(wallet.key.publicKey);
  const next = memberPart(
    wallet,
    t('successor'),
    people(wallet).filter(member => member.key !== hex(wallet.account))
  );
  const review = async () => {
    const member = next.read();
    const key = await presentKey(wallet, member);
    const {signers, recoveryMillis} = await keysOf(wallet.client, account);
    // The successor must not sign twice, with its first key and with the one that has replaced it.
    const keys = [...new Set([...signers.keys.map(hex).filter(each => each !== own && each !== member.key), key])];
    demand(keys.length >= signers.needed, t('signsAlready', {name: nameOf(wallet, member)}));
    // A role belongs to the first key, which may have been replaced because it was stolen.
    const lacksRole = key === member.key && !isAdmin(wallet, key);
    const promotion =
      wallet.isAdmin && lacksRole && (await decision(wallet, {member: fromHex(key), role: ROLES.admin}));
    const isPromoted = promotion && promotion.missing <= 0;
    const name = nameOf(wallet, member);
    const holder = await holders(wallet, keys);
    const action = async () => {
      if (isPromoted) await wallet.send({memberChange: promotion.change}, wallet.key.publicKey);
      const alreadySent = isPromoted ? t('promotionSent', {name}) : undefined;
      await sendOrPassOn(wallet, newKeys(keys, signers.needed, recoveryMillis), account, {alreadySent});
      if (signers.needed === 1) restart(progressScreen(wallet, name, key));
    };
    const signing = names(wallet, keys.map(holder));
    const hasForeignKey = keys.some(each => !people(wallet).some(person => person.key === holder(each)));
    open(
      reviewScreen(wallet, {
        account,
        rows: [
          [t('successor'), name],
          [t('whoSigns'), keys.length > 1 && t('someOf', {count: signers.needed, keys: signing})],
          [t('role'), isPromoted && t('roleAdmin')]
        ],
        notes: [
          p(t('handOverWarning'), 'bad'),
          hasForeignKey && p(t('foreignSigner'), 'bad'),
          lacksRole && !isPromoted && p(t('promoteLater')),
          isPromoted && signers.needed > 1 && p(t('promotedAtOnce', {name}))
        ],
        label: t('handOver'),
        action
      })
    );
  };
  return {title: t('handOver'), content: [p(t('handOverHow')), form(t('review'), review, ...next.content)]};
}

/** @type {(wallet: Wallet, key: string) => boolean} */
const isAdmin = (wallet, key) => wallet.members.some(member => member.key === key && member.role === ROLES.admin);

/** @type {(wallet: Wallet, name: string, key: string) => Screen} */
function progressScreen(wallet, name, key) {
  const state = h('p', {role: 'status'});
  const resign = button(t('resign'), async () =>
    open(await decisionScreen(wallet, {member: wallet.key.publicKey, role: ROLES.member}))
  );
  const onChange = () => {
    const isDone = wallet.stored.books?.control?.signers.includes(key);
    const failed = wallet.stored.outbox.some(entry => entry.state === 'refused' && !entry.isHidden && !entry.isVoid);
    const pending = wallet.failure ? sentence(wallet.failure) : t(failed ? 'refused' : 'confirming');
    fill(state, isDone ? t('handedOver', {name}) : pending);
    state.className = isDone ? 'good' : 'quiet';
    resign.hidden = !isDone || !wallet.isAdmin || !isAdmin(wallet, key);
  };
  return {title: t('handOver'), onChange, content: [state, button(t('done'), goHome, 'main'), resign]};
}
