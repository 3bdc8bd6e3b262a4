// Other ledgers: paying their members, what is owed either way, and the exit from a child.
import {addressOf, addressText} from '../kindling/addresses.js';
import {Key, decode, fromBase64, fromHex, hex, isOpen, transactionOf} from '../kindling/index.js';
import {isSimilarName} from '../kindling/members.js';
import {
  Exit,
  childAccounts,
  childKey,
  childState,
  endPartner,
  foreignPayments,
  foreignRecipient,
  listPartners,
  ownChildAccount,
  payPartner
} from '../kindling/partners.js';
import {leaveIn, pledgeAddress} from '../kindling/pledges.js';
import {browserStore} from '../kindling/stores.js';
import {pause} from '../kindling/waiting.js';
import {VERBATIM, button, facts, field, folded, form, h, open, p, part} from './dom.js';
import {creditNote, reviewScreen} from './fields.js';
import {t, when} from './language.js';
import {goHome, wallets} from './navigation.js';
import {fileRow} from './picker.js';
import {Refusal, demand, hasCode} from './refusals.js';
import {releasesTwin, repetition} from './repeats.js';
import {sendOrPassOn} from './signing.js';
import * as storage from './storage.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */
/** @typedef {import('./dom.js').Child} Child */
/** @typedef {import('../kindling/partners.js').Partner} Partner */

export {listPartners};

/** @param {Wallet} wallet */
const exitOf = ({client, key, account, fingerprint}) =>
  new Exit(client, key, browserStore(`exit-${fingerprint}${hex(account)}`), {account});

/** @param {Partner} partner */
const clubName = ({network, name}) => (network === name ? name : `${network} (@${name})`);

/** @type {(wallet: Wallet, child: Partner) => Promise<void>} */
async function loadAccounts(wallet, child) {
  const own = childKey(wallet.key, child).publicKey;
  const accounts = await childAccounts(wallet.client, child, addressOf(wallet.account), own);
  await wallet.store(({owned}) => ({owned: {...owned, [child.id + wallet.address]: accounts}}));
}

/** @type {(wallet: Wallet, child: Partner) => boolean | undefined} */
const isOwner = (wallet, child) =>
  wallet.pledges.accountsIn(child)?.some(each => each.key === hex(childKey(wallet.key, child).publicKey));

/**
 * Fails unless a proof shows that a deposit would be this account's.
 * @type {(wallet: Wallet, child: Partner) => Promise<void>}
 */
async function requireOwner(wallet, child) {
  const {name} = child;
  await loadAccounts(wallet, child);
  const hasNewKey = hex(wallet.key.publicKey) !== hex(wallet.account) && wallet.pledges.accountsIn(child)?.length;
  demand(isOwner(wallet, child) || !hasNewKey, t('childNewKey', {name}));
  await nameOwner(wallet, child);
  for (let seconds = 0, isWaiting = true; !isOwner(wallet, child); seconds++) {
    demand(isWaiting, t('childOfOthers', {name}));
    demand(seconds < 60, t('catchingUp'));
    await pause(1_000);
    isWaiting = wallet.stored.outbox.some(isOpen);
    await loadAccounts(wallet, child);
  }
}

/**
 * Makes this account the owner of its account in a checked child, unless it is. That can wait for a connection.
 * @type {(wallet: Wallet, child: Partner) => Promise<void>}
 */
export async function nameOwner(wallet, child) {
  demand(wallet.signersNeeded(wallet.account) === 1, t('wrongSigners'));
  const key = childKey(wallet.key, child);
  if (!wallet.failure) await loadAccounts(wallet, child);
  if (isOwner(wallet, child)) return;
  const payload = await ownChildAccount(child, key, addressOf(wallet.account));
  await wallet.send(payload, wallet.account, ({outbox, history}) => {
    const waiting = outbox.filter(isOpen).map(entry => transactionOf(entry).body);
    const sent = [...waiting, ...history.map(line => decode('Body', fromBase64(line.body)))];
    const named = sent.map(body => hex(leaveIn(body.pledging?.act)?.account ?? []));
    return named.includes(hex(key.publicKey)) ? undefined : {};
  });
}

/**
 * The member's own account on the other side of a checked child, if a text means that. Rationale for the own name: the
 * child's validators could give it to any key.
 * @type {(wallet: Wallet, partners: Partner[], text: string) => string | undefined}
 */
function ownThere(wallet, partners, text) {
  const [, who, ledger = ''] = /^(.*?)\s*@([^@]+)$/.exec(text.trim()) ?? [];
  const other = partners.find(each => each.name === ledger.toLowerCase());
  if (!other?.isChecked) return undefined;
  if (other.relation === 'parent') return who ? undefined : `${ownAddressIn(other)}@${ledger}`;
  if (who && !isSimilarName(wallet.nameOf(wallet.address), who)) return undefined;
  return `${addressText(other.addressPrefix, addressOf(childKey(wallet.key, other).publicKey))}@${ledger}`;
}

/** Stores the states of payments to other ledgers and the balances in checked children, and passes on a claim. */
export async function follow(/** @type {Wallet} */ wallet) {
  const {client} = wallet;
  if (wallet.failure || wallet.stored.proven?.isChild) {
    const {isChild, hasEnded, isStale} = await childState(client);
    if (!isChild) return;
    const partners = await listPartners(client);
    await wallet.store(() => ({partners, hasStopped: hasEnded || isStale}));
    // A peer that has restarted may have forgotten it.
    await exitOf(wallet).flush();
  }
  const {partners = []} = wallet.stored;
  const undecided = wallet.history
    .filter(line => (wallet.stored.arrivals?.[line.id] ?? 'under-way') === 'under-way')
    .flatMap(({id, body}) => {
      const act = decode('Body', fromBase64(body)).pledging?.act;
      const partner = act?.send && partners.find(each => each.id === hex(act.pledge ?? []));
      return partner ? [{id, partner}] : [];
    });
  for (const {id, partner} of undecided) {
    const [payment] = await foreignPayments(client, partner, {transaction: id});
    const isNew = !wallet.stored.arrivals?.[id];
    await wallet.store(({arrivals}) => ({arrivals: {...arrivals, [id]: payment?.state ?? 'under-way'}}));
    // The wallet then looks again soon.
    if (isNew) wallet.refresh();
  }
  for (const child of wallet.pledges.children) await loadAccounts(wallet, child);
}

/**
 * The confirmation of a payment to another ledger; nothing if the text names no account of one.
 * @param {Wallet} wallet
 * @param {string} text as in `Ben@rowing`
 * @param {{amount: number, reference: string, file?: import('./uploads.js').Chosen}} order
 * @returns {Promise<Screen | undefined>}
 */
export async function foreignScreen(wallet, text, {amount, reference, file}) {
  const {client, account} = wallet;
  const partners = await listPartners(client);
  const own = ownThere(wallet, partners, text);
  const recipient = await foreignRecipient(client, partners, own ?? text);
  if (!recipient) return undefined;
  if (own) recipient.name = wallet.nameOf(wallet.address);
  const {partner, payee, address, name} = recipient;
  const payload = await payPartner(client, recipient, amount, {reference, account}).catch(error => {
    if (!hasCode(error, 'partner-limit')) throw error;
    throw new Refusal(t('partnerHasRoom', {amount: wallet.amount(error.values.sendable)}));
  });
  const hasTwin = await releasesTwin(wallet, account, [{to: pledgeAddress(partner.id), amount}]);
  const warning = repetition(wallet, account, {to: payee, amount, reference, hasTwin})?.text;
  return reviewScreen(wallet, {
    account,
    units: amount,
    rows: [
      [t('to'), name || address],
      [t('otherClub'), clubName(partner)],
      [t('reference'), reference],
      fileRow(file)
    ],
    notes: [
      warning && p(warning, 'bad'),
      creditNote(wallet, account, amount),
      p(t('foreignReaders')),
      p(t('irreversible'), 'quiet')
    ],
    label: t(warning ? 'payAgain' : 'payAmount', {amount: wallet.amount(amount)}),
    async action() {
      if (own && partner.relation === 'child') await requireOwner(wallet, partner);
      await sendOrPassOn(wallet, payload, account, {file});
    }
  });
}

/** @type {(wallet: Wallet) => Screen} */
export function partnersScreen(wallet) {
  const list = h('div', {class: 'stack'});
  const {pledges} = wallet;
  const show = part(list, () => pledges.partners.flatMap(partner => partnerLines(wallet, partner)));
  wallet.refresh();
  return {
    title: t('otherClubs'),
    onChange: () => show([pledges.partners, pledges.silent.length]),
    content: [list]
  };
}

/** @type {(wallet: Wallet, partner: Partner) => Child[]} */
function partnerLines(wallet, partner) {
  const {relation, state, owed, underWay, sendable, noticeEndsMillis} = partner;
  const isSilent = wallet.pledges.silent.includes(partner);
  const ending = noticeEndsMillis ? t('partnerEndsOn', {time: when(noticeEndsMillis)}) : t('partnerEnding');
  const states = {waiting: t('partnerWaiting'), open: isSilent && t('childSilent'), ending};
  const owing = relation === 'child' ? 'childHolds' : owed < 0 ? 'theyOweClub' : 'clubOwesThem';
  return [
    h('h2', {}, clubName(partner)),
    facts([
      [t('state'), state in states ? states[/** @type {keyof typeof states} */ (state)] : t('partnerDecided')],
      [t(owing), relation !== 'parent' && wallet.amount(Math.abs(owed))],
      [t('onItsWay'), underWay > 0 && wallet.amount(underWay)],
      [t('canBeSent'), state === 'open' && wallet.amount(sendable)]
    ]),
    isSilent && button(t('beginExit'), () => open(endScreen(wallet, partner)), 'main'),
    relation === 'parent' && button(t('claim'), async () => open(await claimScreen(wallet)))
  ];
}

/** @type {(wallet: Wallet, partner: Partner) => Screen} */
const endScreen = (wallet, partner) =>
  reviewScreen(wallet, {
    rows: [
      [t('otherClub'), clubName(partner)],
      [t('childHolds'), wallet.amount(partner.owed)]
    ],
    notes: [p(t(partner.isChecked ? 'checkedExitHow' : 'exitHow'), 'bad')],
    label: t('beginExit'),
    async action() {
      await wallet.send(endPartner(partner), wallet.key.publicKey);
      goHome();
    }
  });

/** The address of the wallet that this browser has in the parent. @param {Partner} parent */
function ownAddressIn({fingerprint, addressPrefix}) {
  const there = storage.read(fingerprint);
  const key = there && (there.account ? fromHex(there.account) : Key.of(there.seed).publicKey);
  return key ? addressText(addressPrefix, addressOf(key)) : '';
}

/** @type {(wallet: Wallet) => Promise<Screen>} */
export async function claimScreen(wallet) {
  const {client, account} = wallet;
  const parent = (wallet.stored.partners ?? (await listPartners(client))).find(each => each.relation === 'parent');
  demand(parent, t('catchingUp'));
  if (parent.isChecked) {
    const {fingerprint, network: name} = parent;
    const there = storage.read(fingerprint) && button(t('switchTo', {name}), () => wallets.use(fingerprint), 'main');
    return {title: t('claim'), content: [p(t('leaveAtParent', {name})), there]};
  }
  const exit = exitOf(wallet);
  const chosen = await exit.choice();
  const to = h('input', {...VERBATIM, required: '', value: ownAddressIn(parent)});
  const review = async () => {
    demand(wallet.signersNeeded(account) === 1, t('wrongSigners'));
    const typed = to.value.trim();
    const text = typed.endsWith(`@${parent.name}`) ? typed : `${typed}@${parent.name}`;
    const recipient = await foreignRecipient(client, [parent], text);
    demand(recipient, t('badAddress'));
    const action = async () => {
      await exit.choose(recipient.address, parent);
      // The choice is stored, and the wallet passes it on when it can.
      await exit.flush().catch(() => undefined);
      const screen = await claimScreen(wallet);
      goHome();
      open(screen);
    };
    open(
      reviewScreen(wallet, {
        account,
        units: wallet.stored.proven?.units,
        rows: [
          [t('to'), recipient.name],
          [t('address'), recipient.address],
          [t('otherClub'), parent.network]
        ],
        notes: [p(t('irreversible'), 'quiet')],
        label: t('claim'),
        action
      })
    );
  };
  const choosing = form(t('review'), review, field(t('claimTo', {name: parent.network}), to));
  const state = chosen && t(chosen.isPosted ? 'claimPosted' : 'claimWaits', {name: parent.network});
  return {
    title: t('claim'),
    content: [
      state && h('p', {class: chosen.isPosted ? 'good' : '', role: 'status'}, state),
      chosen && facts([[t('to'), chosen.payee]]),
      p(t('claimHow', {name: parent.network})),
      chosen ? folded(t('otherAccount'), p(t('firstClaimCounts')), choosing) : choosing
    ]
  };
}
