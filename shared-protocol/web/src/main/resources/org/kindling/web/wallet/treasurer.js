// For administrators: members with their balances, invitations, and the export.
import {
  ACCOUNTS_MAX,
  Key,
  ROLES,
  accountIn,
  amountNumber,
  check,
  csv,
  entries,
  fromHex,
  invite,
  isSameName,
  linkText,
  parseLink,
  shownName,
  storedName
} from '../kindling/index.js';
import {decisionScreen} from './decisions.js';
import {ROLE_WORDS} from './deeds.js';
import {button, choice, facts, field, fill, form, h, open, p, when} from './dom.js';
import {goHome} from './navigation.js';
import {download, page, shared} from './sharing.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */
/** @typedef {import('../kindling/codec.js').Message} Message */
/** @typedef {import('../kindling/members.js').Member} Member */

const VALID_MILLIS = 7 * 86_400_000;
const TIME_MIN = 1e12;

/** @param {string} text */
const invitationKey = text => new Key(parseLink(text).invitation.seed).publicKey;

/** Forgets the invitations of this device that admit no further member. @param {Wallet} wallet */
async function dropSpent(wallet) {
  const texts = wallet.stored.invitations.slice(0, ACCOUNTS_MAX);
  const counters = texts.map(text => entries.uses(invitationKey(text)));
  const proven = await wallet.client.prove(counters);
  const spent = texts.filter((text, i) => {
    const {uses, last} = parseLink(text).invitation;
    return (
      accountIn(proven, counters[i]).nonce >= uses || last < (last >= TIME_MIN ? Date.now() : proven.header.height)
    );
  });
  await wallet.store(({invitations}) => ({invitations: invitations.filter(text => !spent.includes(text))}));
}

/** @type {(wallet: Wallet) => Promise<Screen>} */
export async function treasurerScreen(wallet) {
  await Promise.all([wallet.loadMembers(), dropSpent(wallet)]);
  const members = h('ul', {class: 'list'});
  const invitations = h('div', {class: 'stack'});
  let shown = '';
  const onChange = () => {
    const {stored} = wallet;
    const content = JSON.stringify([stored.members, stored.invitations]);
    if (content === shown) return;
    shown = content;
    fill(
      members,
      ...stored.members.map(member =>
        h(
          'li',
          {},
          h('strong', {}, wallet.label(wallet.client.parseAddress(member.address))),
          h('span', {}, wallet.amount(member.balance)),
          button(`${ROLE_WORDS[member.role]} ›`, () => open(memberScreen(wallet, member)), 'plain')
        )
      )
    );
    fill(
      invitations,
      !stored.invitations.length && p('None was made on this device.', 'quiet'),
      ...stored.invitations.map(text => button(titleOf(text), () => open(invitationScreen(wallet, text))))
    );
  };
  const save = () =>
    download(
      `${wallet.client.charter.rules.name}-members.csv`,
      '\ufeff' +
        csv([
          ['name', 'role', 'balance', 'address'],
          ...wallet.stored.members.map(member => [
            member.name,
            ROLE_WORDS[member.role],
            amountNumber(wallet.client.unit, member.balance),
            member.address
          ])
        ])
    );
  return {
    title: 'Treasurer',
    onChange,
    content: [
      h(
        'div',
        {class: 'row'},
        button('Invite', () => open(inviteScreen(wallet)), 'main'),
        button('Export', save)
      ),
      h('h2', {}, 'Open invitations'),
      invitations,
      h('h2', {}, 'Members'),
      members
    ]
  };
}

/** @type {(wallet: Wallet, name: string, key?: string) => void} */
const checkUnused = (wallet, name, key) =>
  check(
    !name.trim() || !wallet.stored.members.some(member => member.key !== key && isSameName(member.name, name)),
    'name-taken',
    'Another member has this name. Add a surname or an initial.'
  );

/** @type {(wallet: Wallet, member: Member) => Screen} */
function memberScreen(wallet, {key, name, role, address, balance}) {
  const input = h('input', {value: name, autocomplete: 'off'});
  const rename = async () => {
    checkUnused(wallet, input.value, key);
    await wallet.send({rename: {key: fromHex(key), name: storedName(input.value)}}, wallet.key.publicKey);
    goHome();
  };
  /** @param {number} next */
  const decide = async next => open(await decisionScreen(wallet, {member: fromHex(key), role: next}));
  return {
    title: name || 'Member',
    content: [
      facts([
        ['Balance', wallet.amount(balance)],
        ['Role', ROLE_WORDS[role]],
        ['Address', address]
      ]),
      wallet.hasSecondRules && form('Rename', rename, field('Name', input)),
      role === ROLES.member && button('Make administrator', () => decide(ROLES.admin)),
      button('Remove', () => decide(ROLES.none))
    ]
  };
}

/** @type {(wallet: Wallet) => Screen} */
function inviteScreen(wallet) {
  const name = h('input', {autocomplete: 'off'});
  const uses = choice([
    [1, 'One person'],
    [10, 'Up to 10, to be named later'],
    [100, 'Up to 100, to be named later']
  ]);
  const create = async () => {
    checkUnused(wallet, name.value);
    check(uses.value === '1' || !name.value.trim(), 'bad-name', 'An invitation for several has no name.');
    const terms = {name: name.value, role: ROLES.member, uses: Number(uses.value), validMillis: VALID_MILLIS};
    const text = linkText(await invite(wallet.client, wallet.key, terms), page());
    await wallet.store(({invitations}) => ({invitations: [...invitations, text]}));
    open(invitationScreen(wallet, text));
  };
  return {
    title: 'Invite',
    content: [form('Create the invitation', create, field('Name', name), field('Admits', uses))]
  };
}

/** @param {string} text */
function titleOf(text) {
  const {name, uses} = parseLink(text).invitation;
  return `For ${shownName(name) || (uses > 1 ? `${uses} people` : 'one person')}`;
}

/** @type {(wallet: Wallet, text: string) => Screen} */
function invitationScreen(wallet, text) {
  const {last} = parseLink(text).invitation;
  const withdraw = async () => open(await decisionScreen(wallet, {member: invitationKey(text), role: ROLES.none}));
  return {
    title: titleOf(text),
    content: [
      p(`It works for any holder${last >= TIME_MIN ? ` until ${when(last)}` : ''}. Treat it as a password.`),
      shared(text, 'Invitation'),
      button('Withdraw', withdraw)
    ]
  };
}
