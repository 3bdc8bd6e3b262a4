// The votes of administrators: credit limits, private debts, and the choice of a treasury.
import {addressOf, fromHex, hex, payloads} from '../kindling/index.js';
import {settingText} from './deeds.js';
import {confirmation, facts, field, form, h, open, p} from './dom.js';
import {memberPart, nameOf, reviewScreen} from './fields.js';
import {t, typedAmount} from './language.js';
import {goHome} from './navigation.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */
/** @typedef {import('../kindling/payloads.js').Setting} Setting */

/** @type {(wallet: Wallet, setting: Setting, value: number | undefined, member?: Uint8Array) => Promise<void>} */
export async function vote(wallet, setting, value, member) {
  await wallet.send(payloads.configure(setting, value, member), wallet.key.publicKey);
  goHome();
}

/**
 * How many must vote, and the open proposal by the word of a peer. The button names the value that it votes for.
 * @type {(wallet: Wallet, setting: Setting, member?: Uint8Array) => Promise<import('./dom.js').Child[]>}
 */
async function votes(wallet, setting, member) {
  const needed = wallet.client.charter.rules.membership?.needed ?? 1;
  const signers = setting === 'credit-limit' && wallet.needsSignersForCredit && wallet.stored.books?.control?.needed;
  if (needed === 1 && !signers) return [];
  /** @type {{proposal?: {value?: number, voters: string[]}}} */
  const {proposal} = await wallet.client.ask(peer =>
    peer.json(`/v1/settings/${setting}${member ? `?member=${hex(member)}` : ''}`)
  );
  const how = p(signers ? t('signersVoteToo', {count: signers}) : t('votesNeeded', {count: needed}), 'quiet');
  if (!proposal) return [how];
  return [
    how,
    facts([
      [t('proposed'), settingText(wallet, setting, proposal.value, member)],
      [t('approvedBy'), proposal.voters.map(key => wallet.label(addressOf(fromHex(key)))).join(', ')]
    ]),
    !proposal.voters.includes(hex(wallet.key.publicKey)) &&
      confirmation(t('approve'), () => vote(wallet, setting, proposal.value, member), 'approval')
  ];
}

/** @type {(wallet: Wallet, member?: import('../kindling/members.js').Member) => Promise<Screen>} */
export async function limitScreen(wallet, member) {
  const key = member && fromHex(member.key);
  const usual = wallet.stored.books?.defaultLimit ?? 0;
  const now = member ? member.limit : usual;
  const value = now === undefined ? '' : typedAmount(wallet.client.unit, now);
  const input = h('input', {inputmode: 'decimal', autocomplete: 'off', value});
  const save = () =>
    vote(wallet, 'credit-limit', input.value.trim() ? wallet.parseAmount(input.value) : undefined, key);
  return {
    title: t('creditLimit'),
    content: [
      p(member ? t('ownLimitHow', {name: nameOf(wallet, member), amount: wallet.amount(usual)}) : t('limitHow')),
      ...(await votes(wallet, 'credit-limit', key)),
      form(t('save'), save, field(t('creditLimit'), input))
    ]
  };
}

/** @type {(wallet: Wallet) => Promise<Screen>} */
export async function privacyScreen(wallet) {
  const isOn = wallet.stored.books?.privateDebts;
  return {
    title: t('privateDebts'),
    content: [
      p(t('privateDebtsHow')),
      facts([[t('now'), t(isOn ? 'on' : 'off')]]),
      ...(await votes(wallet, 'private-debts')),
      confirmation(t(isOn ? 'turnOff' : 'turnOn'), () => vote(wallet, 'private-debts', Number(!isOn)))
    ]
  };
}

/** @type {(wallet: Wallet, key: Uint8Array) => Promise<Screen>} */
export const adoptionScreen = async (wallet, key) =>
  reviewScreen(wallet, {
    rows: [[t('treasury'), wallet.label(addressOf(key))]],
    notes: [
      p(t('adoptionWarning'), 'bad'),
      hex(key) !== hex(wallet.key.publicKey) && p(t('ownerAgrees')),
      wallet.isAdmin && (await votes(wallet, 'treasury', key))[0]
    ],
    label: t('approve'),
    action: () => vote(wallet, 'treasury', 1, key)
  });

/** @type {(wallet: Wallet) => Promise<Screen>} */
export async function adoptScreen(wallet) {
  await wallet.loadMembers();
  // Only the account with the club's units shows what circulates.
  const richest = wallet.members.sort((a, b) => b.balance - a.balance).slice(0, 1);
  const account = memberPart(wallet, t('account'), richest);
  const review = async () => open(await adoptionScreen(wallet, fromHex(account.read().key)));
  return {title: t('adopt'), content: [p(t('adoptHow')), form(t('review'), review, ...account.content)]};
}
