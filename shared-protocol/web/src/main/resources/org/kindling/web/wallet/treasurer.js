// For administrators: members with their balances, invitations, and the export.
import {present} from '../kindling/codec.js';
import {
  ACCOUNTS_MAX,
  Key,
  ROLES,
  amountNumber,
  charges,
  credentialOf,
  csv,
  entries,
  fromHex,
  hex,
  invite,
  isSimilarName,
  linkText,
  namesake,
  parseLink,
  shownName,
  signedAsync,
  storedName
} from '../kindling/index.js';
import {expiryOf, isPast, stateOf} from '../kindling/state.js';
import {pause} from '../kindling/waiting.js';
import {bookingScreen} from './booking.js';
import {closeAccount, debitScreen, reversalScreen} from './charging.js';
import {decisionScreen, memberDecisionScreen} from './decisions.js';
import {ROLE_WORDS} from './deeds.js';
import {button, choice, facts, field, fill, folded, form, h, open, p} from './dom.js';
import {namesOf, reviewScreen} from './fields.js';
import {t, when} from './language.js';
import {onDemand} from './modules.js';
import {goHome} from './navigation.js';
import {isAtLocalName} from './origin.js';
import {demand} from './refusals.js';
import {limitScreen} from './settings.js';
import {download, page, shared} from './sharing.js';
import {keptAccounts} from './takeover.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */
/** @typedef {import('../kindling/members.js').Member} Member */

const VALID_MILLIS = 7 * 86_400_000;
const LINK_PEERS_MAX = 4;
const TAKEOVER_MILLIS = 30 * 86_400_000;
const POLL_MILLIS = 500;
const POLLS_MAX = 60;
/** The export is the same in every language. */
const CSV_ROLES = ['', 'member', 'validator', 'administrator'];

/** @param {Member} member */
const unitsOf = ({balance, debt = 0}) => balance - debt;

/** @param {string} text */
const invitationIn = text => present(parseLink(text).invitation);

/** @param {string} text */
const invitationKey = text => new Key(invitationIn(text).seed).publicKey;

/** Forgets the invitations of this device that admit no further member. @param {Wallet} wallet */
async function dropSpent(wallet) {
  const texts = wallet.stored.invitations.slice(0, ACCOUNTS_MAX);
  const keys = texts.map(invitationKey);
  const proven = await wallet.client.prove(keys.map(entries.uses));
  const spent = texts.filter((text, i) => {
    const {uses, last} = invitationIn(text);
    return stateOf(proven).uses(keys[i]) >= uses || isPast(last, proven.header.height, Date.now());
  });
  await wallet.store(({invitations}) => ({invitations: invitations.filter(text => !spent.includes(text))}));
}

/** @type {(wallet: Wallet) => Promise<Screen>} */
export async function treasurerScreen(wallet) {
  await Promise.all([wallet.loadMembers(), wallet.isAdmin && dropSpent(wallet)]);
  const members = h('ul', {class: 'list'});
  const machines = h('ul', {class: 'list'});
  const former = h('ul', {class: 'list'});
  const formerTitle = h('h2', {}, t('formerMembers'));
  const invitations = h('div', {class: 'stack'});
  /** @param {Member} member */
  const row = member =>
    h(
      'li',
      {},
      h('strong', {}, wallet.label(wallet.client.parseAddress(member.address))),
      h('span', {class: member.debt ? 'bad' : ''}, member.isTreasury ? t('treasury') : wallet.amount(unitsOf(member))),
      button(`${ROLE_WORDS[member.role]} ›`, () => open(memberScreen(wallet, member)), 'plain')
    );
  const formerWithMoney = () => wallet.stored.members.filter(each => !wallet.members.includes(each) && unitsOf(each));
  let shown = '';
  const onChange = () => {
    const {stored} = wallet;
    const content = JSON.stringify([stored.members, stored.invitations]);
    if (content === shown) return;
    shown = content;
    fill(members, ...wallet.members.filter(member => !member.isMachine).map(row));
    fill(machines, ...wallet.members.filter(member => member.isMachine).map(row));
    fill(former, ...formerWithMoney().map(row));
    formerTitle.hidden = !former.childElementCount;
    fill(
      invitations,
      !stored.invitations.length && p(t('noInvitations'), 'quiet'),
      ...stored.invitations.map(text => button(titleOf(text), () => open(invitationScreen(wallet, text))))
    );
  };
  const save = () =>
    download(
      `${wallet.client.charter.rules.name}-members.csv`,
      '\ufeff' +
        csv([
          ['name', 'role', 'balance', 'address'],
          ...[...wallet.members, ...formerWithMoney()].map(member => [
            member.name,
            CSV_ROLES[member.role],
            member.isTreasury ? '' : amountNumber(wallet.client.unit, unitsOf(member)),
            member.address
          ])
        ])
    );
  return {
    title: t(wallet.treasury ? 'members' : 'treasurer'),
    onChange,
    content: [
      h(
        'div',
        {class: 'row'},
        wallet.isAdmin && button(t('invite'), () => open(inviteScreen(wallet)), 'main'),
        button(t('export'), save)
      ),
      wallet.isAdmin && h('h2', {}, t('openInvitations')),
      wallet.isAdmin && invitations,
      h('h2', {}, t('members')),
      members,
      formerTitle,
      former,
      folded(t('machines'), machines)
    ]
  };
}

/** @type {(wallet: Wallet, name: string, key?: string) => void} */
function checkUnused(wallet, name, key) {
  if (!name.trim()) return;
  demand(!namesake(wallet.members, name, key), t('nameTaken'));
  const invited = wallet.stored.invitations.map(text => shownName(invitationIn(text).name));
  demand(!invited.some(other => isSimilarName(other, name)), t('nameInvited'));
}

/** @type {(wallet: Wallet, member: Member) => Screen} */
function memberScreen(wallet, member) {
  const {key, name, role, address, isTreasury, debt, limit} = member;
  const canBook = wallet.signsForTreasury && !isTreasury;
  const hasCredit = wallet.treasury && !isTreasury && role !== ROLES.none;
  const decides = wallet.isAdmin && role !== ROLES.none;
  const input = h('input', {value: name, autocomplete: 'off'});
  const rename = async () => {
    checkUnused(wallet, input.value, key);
    await wallet.send({rename: {key: fromHex(key), name: storedName(input.value)}}, wallet.key.publicKey);
    goHome();
  };
  /** @param {number} next */
  const decide = async next => open(await memberDecisionScreen(wallet, fromHex(key), next));
  return {
    title: wallet.label(wallet.client.parseAddress(address)),
    content: [
      facts([
        [t('balance'), !isTreasury && wallet.amount(unitsOf(member))],
        [t('creditLimit'), hasCredit && wallet.amount(limit ?? wallet.stored.books?.defaultLimit ?? 0)],
        [t('role'), ROLE_WORDS[role]],
        [t('address'), !wallet.isKnownByName(address) && address]
      ]),
      canBook && button(t('kindDeposit'), () => open(bookingScreen(wallet, 'deposit', member))),
      canBook && Boolean(debt) && button(t('kindWriteOff'), () => open(bookingScreen(wallet, 'write-off', member))),
      wallet.votesOnCredit &&
        hasCredit &&
        button(t('creditLimit'), async () => open(await limitScreen(wallet, member))),
      ...(canBook && wallet.has('reversals') ? chargeButtons(wallet, member) : []),
      decides && wallet.has('renaming') && form(t('rename'), rename, field(t('name'), input)),
      decides && role === ROLES.member && button(t('makeAdmin'), () => decide(ROLES.admin)),
      decides && button(t('remove'), () => decide(ROLES.none))
    ]
  };
}

/** @type {(wallet: Wallet, member: Member) => import('./dom.js').Child[]} */
function chargeButtons(wallet, member) {
  const isKept = wallet.stored.kept?.some(({key}) => key === member.key);
  const statement = async () =>
    open(await (await onDemand(import('./statement.js'))).statementScreen(wallet, false, member.address));
  return [
    isKept && button(t('debit'), () => open(debitScreen(wallet, member))),
    isKept && button(t('statement'), statement),
    isKept && button(t('takeoverInvitation'), () => offerTakeover(wallet, member)),
    button(t('reverseBooking'), async () => open(await reversalScreen(wallet, member))),
    !isKept && member.balance > 0 && button(t('accountClosing'), () => closeAccount(wallet, member))
  ];
}

/** @type {(wallet: Wallet, isMeant: (kept: import('./takeover.js').Kept) => boolean) => Promise<void>} */
async function untilKept(wallet, isMeant) {
  for (let polls = 0; !(await keptAccounts(wallet.client)).some(isMeant); polls++) {
    demand(polls < POLLS_MAX, t('waitsForComputer'));
    await pause(POLL_MILLIS);
  }
  wallet.refresh();
}

/** @type {(wallet: Wallet) => Screen} */
function keepScreen(wallet) {
  const {client} = wallet;
  const name = h('input', {autocomplete: 'off', required: ''});
  const create = async () => {
    demand(name.value.trim(), t('keepHow'));
    checkUnused(wallet, name.value);
    const terms = {name: name.value, role: ROLES.member, uses: 1, validMillis: VALID_MILLIS};
    const link = await invite(client, wallet.key, terms);
    // The join replaces this key, so it is not stored.
    const key = new Key(present(link.invitation).seed);
    const body = await client.draft({join: credentialOf(link, key.publicKey)}, key.publicKey);
    await wallet.outbox.addSigned(await signedAsync({body}, key));
    wallet.refresh();
    goHome();
  };
  return {title: t('keep'), content: [p(t('keepHow')), form(t('confirm'), create, field(t('name'), name))]};
}

/** Signs another signer's invitation, or makes one. @type {(wallet: Wallet, member: Member) => Promise<void>} */
async function offerTakeover(wallet, member) {
  const {client, key} = wallet;
  const begun = (await keptAccounts(client)).find(each => each.key === member.key)?.takeover;
  const toSign = begun?.missing && !begun.voters.includes(hex(key.publicKey)) ? begun : undefined;
  demand(toSign ?? wallet.isAdmin, t('takeoverByAdmin'));
  /** @param {Uint8Array} named */
  const vote = async named =>
    wallet.send(await charges.takeover(client.charter.network, fromHex(member.key), named, key), key.publicKey);
  const create = async () => {
    const terms = {name: member.name, role: ROLES.member, uses: 1, validMillis: TAKEOVER_MILLIS};
    const link = await invite(client, key, terms);
    const named = new Key(present(link.invitation).seed).publicKey;
    await vote(named);
    // Until then the link would admit a new member.
    await untilKept(wallet, each => each.takeover?.invitation === hex(named));
    await showInvitation(wallet, link);
  };
  const isShared = wallet.signersNeeded(present(wallet.treasury)) > 1;
  open(
    reviewScreen(wallet, {
      account: wallet.treasury,
      rows: [
        [t('takeoverInvitation'), member.name],
        [t('signedBy'), toSign && namesOf(wallet, toSign.voters)]
      ],
      notes: [p(t('takeoverHow')), !toSign && isShared && p(t('takeoverUnsigned'))],
      label: t(toSign ? 'sign' : 'createInvitation'),
      action: toSign ? () => vote(fromHex(toSign.invitation)).then(goHome) : create
    })
  );
}

/** @type {(wallet: Wallet, link: import('../kindling/schema.js').Fields<'WalletLink'>) => Promise<void>} */
async function showInvitation(wallet, link) {
  // Not every phone resolves the name, so the link begins with the present address, as that of a command.
  const own = isAtLocalName() && (await wallet.client.ask(peer => peer.json('/v1/wallets')));
  const text = own ? linkText({...link, peers: own.urls.slice(0, LINK_PEERS_MAX)}) : linkText(link, page());
  await wallet.store(({invitations}) => ({invitations: [...invitations, text]}));
  open(invitationScreen(wallet, text));
}

/** @type {(wallet: Wallet) => Screen} */
function inviteScreen(wallet) {
  const name = h('input', {autocomplete: 'off'});
  const uses = choice([
    [1, t('onePerson')],
    [10, t('upTo', {count: 10})],
    [100, t('upTo', {count: 100})]
  ]);
  const create = async () => {
    checkUnused(wallet, name.value);
    demand(uses.value === '1' || !name.value.trim(), t('severalNoName'));
    const terms = {name: name.value, role: ROLES.member, uses: Number(uses.value), validMillis: VALID_MILLIS};
    await showInvitation(wallet, await invite(wallet.client, wallet.key, terms));
  };
  return {
    title: t('invite'),
    content: [
      wallet.isGuarded && Boolean(wallet.stored.books?.defaultLimit) && p(t('noCreditYet'), 'quiet'),
      form(t('createInvitation'), create, field(t('name'), name), field(t('admits'), uses)),
      wallet.signsForTreasury && wallet.has('kept-accounts') && button(t('keep'), () => open(keepScreen(wallet)))
    ]
  };
}

/** @param {string} text */
function titleOf(text) {
  const {name, uses} = invitationIn(text);
  return name ? t('forName', {name: shownName(name)}) : t(uses > 1 ? 'forPeople' : 'forOne', {count: uses});
}

/** @type {(wallet: Wallet, text: string) => Screen} */
function invitationScreen(wallet, text) {
  const {last} = invitationIn(text);
  const withdraw = async () => open(await decisionScreen(wallet, {member: invitationKey(text), role: ROLES.none}));
  return {
    title: titleOf(text),
    content: [
      p(expiryOf(last).kind === 'time' ? t('anyHolderUntil', {time: when(last)}) : t('anyHolder')),
      shared(text, t('invitation')),
      button(t('withdraw'), withdraw)
    ]
  };
}
