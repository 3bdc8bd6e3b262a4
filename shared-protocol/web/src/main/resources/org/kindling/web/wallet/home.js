// The balance and the history.
import {
  decode,
  fileRecords,
  fromBase64,
  fromHex,
  isBeingCancelled,
  isOpen,
  termsOf,
  transactionOf
} from '../kindling/index.js';
import {subjectsOf} from './attachments.js';
import {isCommunity} from './creation.js';
import {deed} from './deeds.js';
import {receiptScreen} from './documents.js';
import {button, confirmation, fill, h, open, p, part} from './dom.js';
import {fileLinks, uploadsPart} from './files.js';
import {isBehindGap} from './handover.js';
import {t, when} from './language.js';
import {onDemand} from './modules.js';
import {moreScreen} from './more.js';
import {payScreen} from './pay.js';
import {receiveScreen} from './receive.js';
import {objections} from './recovery.js';
import {hasCode, sentence, sentenceOf} from './refusals.js';
import {requestLine, waiting} from './requests.js';
import {adoptionScreen} from './settings.js';
import {totals, totalsLines, treasuryScreen} from './treasury.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Child} Child */
/** @typedef {import('./handover.js').Entry} Entry */

const chequesModule = () => onDemand(import('./cheques.js'));
const childrenModule = () => onDemand(import('./children.js'));
const partnersModule = () => onDemand(import('./partners.js'));
const tillModule = () => onDemand(import('./till.js'));

/** While the validators run, a payment is final well within this time. */
const CONFIRMATION_MILLIS = 10_000;

/** By ticket; the outbox renews its own time whenever it repeats a payment. @type {Map<string, number>} */
const pendingSince = new Map();

/** @type {(wallet: Wallet, body: import('../kindling/schema.js').Fields<'Body'>, ...rest: Child[]) => HTMLElement} */
function line(wallet, body, ...rest) {
  const {title, units, note} = deed(wallet, body);
  const amount = units === undefined ? '' : `${units > 0 ? '+' : '−'}${wallet.amount(Math.abs(units))}`;
  return h(
    'li',
    {},
    h('strong', {}, title),
    h('strong', {class: (units ?? 0) > 0 ? 'good' : ''}, amount),
    note && p(note),
    ...rest
  );
}

/**
 * What an entry waits for, or why it has failed.
 * @type {(wallet: Wallet, entry: Entry) => string}
 */
function progress({failure, validators, client, stored}, entry) {
  const {ticket, state, code, sentMillis = Date.now()} = entry;
  if (state === 'unproven') return t(code === 'no-access' ? 'unseen' : code === 'denied' ? 'denied' : 'unproven');
  if (isBeingCancelled(entry)) return t('beingCancelled');
  if (state === 'refused' || state === 'expired') {
    return `${t(state === 'refused' && !entry.isVoid ? 'refused' : 'notMade')}${code ? ` ${sentenceOf(code)}` : ''}`;
  }
  const forValidators = t(validators > 1 ? 'waitsForComputers' : 'waitsForComputer');
  if (hasCode(failure, 'unreachable')) return t(navigator.onLine ? 'waitsForReach' : 'waitsForConnection');
  if (hasCode(failure, 'stale', 'no-final-state')) return forValidators;
  if (isBehindGap(stored.outbox, entry, stored.proven?.nonce ?? Infinity)) return t('waitsForNext');
  if (state === 'waiting') return t(failure ? 'waiting' : 'sending');
  const since = pendingSince.get(ticket) ?? sentMillis;
  pendingSince.set(ticket, since);
  const isStalled = Date.now() > Math.max(since, stored.proven?.timeMillis ?? 0) + CONFIRMATION_MILLIS;
  return client.charter.rules.voting && isStalled ? forValidators : t('confirming');
}

/** @type {(wallet: Wallet, entry: Entry) => HTMLElement} */
function outboxLine(wallet, entry) {
  // Another device may send a copied one.
  const canCancel = !entry.id && !entry.isCopied && Boolean(wallet.failure);
  return line(
    wallet,
    {...transactionOf(entry).body, sender: fromHex(entry.sender)},
    p(progress(wallet, entry), isOpen(entry) ? 'quiet' : 'bad'),
    (!(isOpen(entry) || isBeingCancelled(entry)) || canCancel) &&
      confirmation(t(isOpen(entry) ? 'cancel' : 'dismiss'), () => wallet.outbox.hide(entry.ticket), '')
  );
}

/** @type {(wallet: Wallet, line: Pick<import('./wallet.js').Line, 'from' | 'pledge'>) => string} */
function reportedTitle(wallet, {from, pledge}) {
  const partner = wallet.stored.partners?.find(each => each.id === pledge?.id);
  if (partner) return t('fromName', {name: `${pledge?.moves[0]?.foreignName ?? ''}@${partner.name}`});
  return from ? t('fromName', {name: wallet.label(wallet.client.parseAddress(from))}) : t('carriedOver');
}

/** @type {(wallet: Wallet, line: import('./wallet.js').Line) => HTMLElement} */
const reportedLine = (wallet, {received, reference, time, ...rest}) =>
  h(
    'li',
    {},
    h('strong', {}, reportedTitle(wallet, rest)),
    h('strong', {}, `+${wallet.amount(received)}`),
    reference && p(reference),
    p(`${t('reported')} · ${when(Date.parse(time))}`, 'quiet')
  );

/** The line of its payment shows such a file. @param {import('../kindling/schema.js').Fields<'Body'>} body */
function isFreeAttachment(body) {
  const record = fileRecords.recordIn(body);
  return !body.fee && record?.kind === 'add' && Boolean(record.attachedTo);
}

/** @type {(wallet: Wallet) => {heading: string, amount: string, note: string}} */
function ownBalance(wallet) {
  if (wallet.isTreasury(wallet.account)) return totals(wallet);
  const {proven} = wallet.stored;
  return {
    heading: wallet.nameOf(wallet.address) || t('yourBalance'),
    amount: proven && (wallet.stored.books || !wallet.has('books')) ? wallet.amount(proven.units) : '…',
    note: proven?.limit ? t('creditTo', {amount: wallet.amount(-proven.limit)}) : ''
  };
}

/** @type {(wallet: Wallet) => Child[]} */
function waitingLines(wallet) {
  const lines = waiting(wallet).map(request => requestLine(wallet, request, termsOf(request).payer));
  const adopt = async () => open(await adoptionScreen(wallet, wallet.key.publicKey));
  return [
    lines.length > 0 &&
      h('section', {class: 'card waits'}, h('h2', {}, t('waitsForYou')), h('ul', {class: 'list'}, ...lines)),
    wallet.stored.books?.isProposed && button(t('askedToBeTreasury'), adopt)
  ];
}

/** The way to the tabs, the till, and a ledger that needs attention. @type {(wallet: Wallet) => Child[]} */
function pledgeLines(wallet) {
  const {tabs, tillAccount, unsettled, losses, silent} = wallet.pledges;
  const {hasStopped, proven} = wallet.stored;
  const toTabs = async () => {
    const {tabScreen, tabsScreen} = await chequesModule();
    open(tabs.length === 1 ? tabScreen(wallet, tabs[0].id) : tabsScreen(wallet));
  };
  const toTill = async () => open((await tillModule()).tillScreen(wallet));
  const toClubs = async () => open((await partnersModule()).partnersScreen(wallet));
  const toClaim = async () => open(await (await partnersModule()).claimScreen(wallet));
  /** @type {(text: string, action: HTMLElement) => HTMLElement} */
  const notice = (text, action) => h('section', {class: 'card stack'}, p(text), action);
  const {obstacle, isLetterDue} = wallet.pledges;
  const isOver = tabs.length > 0 && tabs.every(tab => tab.untilMillis <= Date.now());
  return [
    tabs.length > 0 && button(t(isOver ? 'tabs' : 'payFromTab'), toTabs),
    tillAccount && button(t('till'), toTill),
    ...wallet.pledges.children.map(child => {
      const label = `${child.name}: ${wallet.pledges.balanceIn(child)} ›`;
      return button(label, async () => open((await childrenModule()).childScreen(wallet, child)));
    }),
    unsettled > 0 && p(t('unsettled', {amount: wallet.amount(unsettled)}), 'quiet'),
    ...losses.map(loss => p(loss, 'bad')),
    obstacle ? p(t(obstacle), 'bad') : isLetterDue && p(t('letterDue'), 'bad'),
    hasStopped && !obstacle && proven?.units !== 0 && notice(t('childStopped'), button(t('claim'), toClaim, 'main')),
    ...silent.map(({network}) => notice(`${network}: ${t('childSilent')}`, button(t('otherClubs'), toClubs)))
  ];
}

/** What has become of a payment to another ledger. @param {string | undefined} state */
const arrival = state =>
  state === 'arrived' ? p(t('arrived'), 'good') : state === 'returned' ? p(t('cameBack'), 'bad') : p(t('onItsWay'));

/** @type {(wallet: Wallet) => {text: string, style: string}} */
function status({failure, isFresh, stored: {proven, needsLink}, client}) {
  if (failure) {
    const sentences = [
      sentence(failure),
      hasCode(failure, 'unreachable', 'stale') ? t('paymentsWait') : needsLink && t('needsLink'),
      proven && t('balanceOf', {time: when(proven.timeMillis)})
    ];
    return {text: sentences.filter(Boolean).join(' '), style: 'bad'};
  }
  if (!isFresh || !proven) return {text: t('checking'), style: 'quiet'};
  return client.charter.rules.voting
    ? {text: t('verified', {time: when(proven.timeMillis)}), style: 'good'}
    : {text: t('unverified'), style: 'quiet'};
}

/** @type {(wallet: Wallet, onSwitch: () => void) => import('./dom.js').Screen} */
export function homeScreen(wallet, onSwitch) {
  const owner = p('', 'quiet');
  const balance = p('', 'amount');
  const credit = p('', 'quiet');
  const inTabs = p('', 'quiet');
  const state = h('p', {role: 'status'});
  const actions = h(
    'div',
    {class: 'row'},
    button(t('pay'), () => open(payScreen(wallet)), 'main'),
    button(t('receive'), () => open(receiveScreen(wallet))),
    button(t('more'), () => open(moreScreen(wallet, onSwitch)))
  );
  const warning = h('div', {class: 'stack'});
  const showWarning = part(warning, () => [...objections(wallet), ...waitingLines(wallet)]);
  const pledges = h('div', {class: 'stack'});
  const showPledges = part(pledges, () => pledgeLines(wallet));
  const total = h('div', {});
  const showTotal = part(total, () => [wallet.treasury && !wallet.isTreasury(wallet.account) && totalsLines(wallet)]);
  const toTreasury = button(t('treasury'), () => open(treasuryScreen(wallet)));
  const club = h('section', {}, total, toTreasury);
  const lines = h('ul', {class: 'list'});
  const uploads = uploadsPart(wallet);
  const empty = p(t('nothingYet'), 'quiet');
  const older = button(t('showOlder'), () => wallet.loadOlder());
  const finalText = wallet.client.charter.rules.voting ? t('final') : t('recorded');
  let shown = '';
  const onChange = () => {
    const {proven, outbox, books, hasStopped, partners = [], arrivals} = wallet.stored;
    const {text, style} = status(wallet);
    const {heading, amount, note} = ownBalance(wallet);
    fill(owner, heading);
    fill(credit, note);
    const {tabs, tillAccount, unsettled, losses, silent} = wallet.pledges;
    fill(inTabs, tabs.length > 0 && t('inTabs', {amount: wallet.amount(wallet.pledges.inTabs)}));
    const ends = tabs.map(tab => [tab.id, tab.untilMillis <= Date.now()]);
    const children = wallet.pledges.children.map(each => [each.id, wallet.pledges.balanceIn(each)]);
    const ledgers = [hasStopped, proven?.units === 0, silent.map(each => each.id), children];
    showPledges([ends, tillAccount, unsettled, losses, ledgers, wallet.pledges.obstacle, wallet.pledges.isLetterDue]);
    if (state.textContent !== text) fill(state, text);
    fill(balance, amount);
    balance.classList.toggle('bad', (proven?.units ?? 0) < 0);
    state.className = style;
    const names = wallet.names.proven.map(each => [each.key, each.name, each.role, each.isMachine].join()).sort();
    const periods = [proven, books?.control?.standing].map(each => [each?.recoveryDue, each?.isRecovering]);
    const attached = wallet.attachments.state;
    showWarning([periods, proven?.noticeDue, books?.isProposed, wallet.accounts, waiting(wallet), names, attached]);
    uploads.onChange();
    const records = wallet.uploads.all.flatMap(upload => (upload.stage === 'record' ? [upload.ticket] : []));
    club.hidden = !wallet.treasury || !(wallet.signsForTreasury || wallet.isAdmin);
    if (!club.hidden) showTotal([books?.treasury, partners.map(each => [each.owed, each.state])]);
    club.className = club.hidden || total.hidden ? 'stack' : 'card stack club';
    const {history} = wallet;
    // Drawn anew only after a change, so that a keyboard or a screen reader keeps its place.
    const content = JSON.stringify([
      outbox.map(entry => [entry.ticket, progress(wallet, entry), entry.id, entry.isHidden, entry.isCopied]),
      history.map(each => each.id),
      names,
      [books?.treasury?.key, wallet.reported, attached, records, arrivals, partners.map(each => each.id)],
      !wallet.failure
    ]);
    older.hidden = !wallet.older;
    if (content === shown) return;
    shown = content;
    const finalLines = history.flatMap(each => {
      const body = decode('Body', fromBase64(each.body));
      if (isFreeAttachment(body)) return [];
      const receipt = button(
        `${finalText} · ${when(each.timeMillis)} ›`,
        () => open(receiptScreen(wallet, {...each, body})),
        'plain'
      );
      const links = fileLinks(wallet, subjectsOf({...each, body}, wallet.account).shown);
      const way = body.pledging?.act.send && arrival(arrivals?.[each.id]);
      return {millis: each.timeMillis, element: line(wallet, body, way, receipt, ...links)};
    });
    const reported = wallet.reported
      .filter(each => !history.some(({id}) => id === each.id))
      .map(each => ({millis: Date.parse(each.time), element: reportedLine(wallet, each)}));
    fill(
      lines,
      ...outbox
        .filter(entry => !entry.isHidden && !records.includes(entry.ticket))
        .filter(entry => !history.some(each => each.id === entry.id))
        .reverse()
        .map(entry => outboxLine(wallet, entry)),
      ...[...finalLines, ...reported].sort((a, b) => b.millis - a.millis).map(each => each.element)
    );
    empty.hidden = lines.childElementCount > 0;
  };
  return {
    title: wallet.client.charter.rules.name,
    onChange,
    content: [
      // The status changes its height by itself; above the buttons it would move them away from under a finger.
      h('section', {class: 'card stack'}, h('div', {}, owner, balance, inTabs, credit), actions, state),
      warning,
      pledges,
      club,
      h('h2', {}, t('history')),
      isCommunity(wallet.client) && p(t('allPublic'), 'quiet'),
      uploads.element,
      lines,
      empty,
      older
    ]
  };
}
