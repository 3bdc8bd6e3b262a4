// Who signs for the treasury, and how many must.
import {holderOfKey} from '../kindling/books.js';
import {present} from '../kindling/codec.js';
import {ACCOUNTS_MAX, addressOf, entries, fromHex, hex, keysOf} from '../kindling/index.js';
import {isRefusal} from '../kindling/peers.js';
import {stateOf} from '../kindling/state.js';
import {choice, field, form, open, p} from './dom.js';
import {actingFor, membersPart, nameOf, namesOf, people, reviewScreen} from './fields.js';
import {keyChangeNotes} from './key-change.js';
import {t} from './language.js';
import {ROLE_NAMES, accountOf, changeOfSigners, holderOf, treasuryIn} from './plans/club.js';
import {demand} from './refusals.js';
import {sendOrPassOn} from './signing.js';

/** @import {Club} from './plans/club.js' */
/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */
/** @typedef {import('../kindling/members.js').Member} Member */

const SIGNERS_MAX = 16;

/**
 * The members of a club that has a treasury, with their proven signers.
 * @type {(wallet: Wallet) => Promise<import('./plans/club.js').Club>}
 */
export async function readClub(wallet) {
  const {client, stored} = wallet;
  const treasury = hex(present(wallet.treasury));
  const persons = new Set(people(wallet).map(({key}) => key));
  const roles = new Map(stored.members.map(({key, role}) => [key, ROLE_NAMES[role]]));
  for (const key of Object.keys(stored.client.trust.weights ?? {})) {
    if (roles.get(key) === 'admin') roles.set(key, 'validator-admin');
  }
  const accounts = [];
  for (const rest = [...new Set([treasury, ...roles.keys()])].map(fromHex); rest.length; ) {
    const part = rest.splice(0, ACCOUNTS_MAX);
    const state = stateOf(await client.prove(part.map(first => entries.keyChanges(addressOf(first)))));
    for (const first of part) {
      const key = hex(first);
      const later = key === treasury || state.keyChanges(addressOf(first)) ? await keysOf(client, first) : undefined;
      accounts.push({
        key,
        role: roles.get(key) ?? 'none',
        isPerson: persons.has(key),
        signers: later?.signers.keys.map(hex) ?? [key],
        ownsSigner: key !== treasury && (await ownsSigner(wallet, key, later?.signers.keys ?? [])),
        needed: later?.signers.needed ?? 1,
        recoveryMillis: later?.recoveryMillis ?? 0
      });
    }
  }
  return {treasury, accounts, adminsNeeded: present(client.charter.rules.membership).needed};
}

/** @type {(wallet: Wallet, member: string, signers: Uint8Array[]) => Promise<boolean>} */
async function ownsSigner({client, stored}, member, [key, ...more]) {
  const listed = key && stored.members.find(each => each.key === hex(key));
  if (more.length || !listed || listed.name || ROLE_NAMES[listed.role] !== 'member') return false;
  // Under private debts, a peer refuses an absent entry.
  const proven = await client.prove([entries.promoted(key)]).catch(error => {
    if (!isRefusal(error)) throw error;
  });
  if (!proven || !stateOf(proven).promoted(key)) return false;
  return ((await holderOfKey(client, listed.key)) || member) === member;
}

/** The proven key with which a member signs now; its first one may be lost. */
async function presentKey(/** @type {Wallet} */ wallet, /** @type {Member} */ member) {
  const {keys} = (await keysOf(wallet.client, fromHex(member.key))).signers;
  demand(keys.length === 1, t('noSingleKey', {name: nameOf(wallet, member)}));
  return hex(keys[0]);
}

/**
 * A member's first key for a new signer that has no holder, so that this place moves and ends with the member.
 * @type {(wallet: Wallet, club: Club, keys: string[], members: string[]) => Promise<string[]>}
 */
export function byMembers(wallet, club, keys, members) {
  /** @param {string} key */
  const stored = async key => {
    const first = members.find(member => accountOf(club, member)?.signers.join() === key);
    const isListed = wallet.stored.members.some(each => each.key === key && (each.name || each.isMachine));
    if (!first || keys.includes(first) || isListed || treasuryIn(club).signers.includes(key)) return key;
    return wallet.has('present-keys') && !(await holderOfKey(wallet.client, key)) ? first : key;
  };
  return Promise.all(keys.map(stored));
}

/** @type {(wallet: Wallet) => Promise<Screen>} */
export async function signersScreen(wallet) {
  const account = present(wallet.treasury);
  const club = await readClub(wallet);
  const {signers: signing, needed} = treasuryIn(club);
  const signers = signing.map(key => holderOf(club, key));
  const who = membersPart(wallet, t('whoSigns'), people(wallet), member => signers.includes(member.key));
  const count = choice([1, 2, 3].map(each => [each, String(each)]));
  count.value = String(Math.max(2, Math.min(needed, 3)));
  const review = async () => {
    const [chosen, wanted] = [who.read(), Number(count.value)];
    demand(chosen.length <= SIGNERS_MAX, t('signersRange', {count: wanted}));
    const keys = [...new Set(await Promise.all(chosen.map(member => presentKey(wallet, member))))];
    demand(keys.length >= wanted, t('signersRange', {count: wanted}));
    const members = chosen.map(({key}) => key);
    const payload = changeOfSigners(club, await byMembers(wallet, club, keys, members), wanted);
    open(
      reviewScreen(wallet, {
        account,
        rows: [
          [t('whoSigns'), t('someOf', {count: wanted, keys: chosen.map(member => nameOf(wallet, member)).join(', ')})],
          [
            t('noLongerSigns'),
            namesOf(
              wallet,
              signers.filter(key => !chosen.some(member => member.key === key))
            )
          ]
        ],
        notes: [
          ...(await keyChangeNotes(wallet, account)),
          wanted > 1 && !wallet.has('guarded-treasury') && p(t('unguarded'), 'bad')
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
      p(t('signaturesHow', {count: needed, names: namesOf(wallet, signers)})),
      form(t('review'), review, field(t('howManySign'), count), ...who.content)
    ]
  };
}
