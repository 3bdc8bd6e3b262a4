// What a transaction does, in the words of a member.
import {
  addressOf,
  addressText,
  charges,
  fileRecords,
  hex,
  movements,
  payloads,
  schedules,
  shownName
} from '../kindling/index.js';
import {leaveIn} from '../kindling/pledges.js';
import {day, t, when} from './language.js';

/** @import {Fields} from '../kindling/schema.js' */
/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('../kindling/books.js').Movement} Movement */
/** @typedef {[string, string | false | undefined]} Row */

export const ROLE_WORDS = [t('roleNone'), t('roleMember'), t('roleValidator'), t('roleAdmin'), t('roleBoth')];
export const KIND_WORDS = [
  t('kindPayment'),
  t('kindDeposit'),
  t('kindWithdrawal'),
  t('kindDues'),
  t('kindExpense'),
  t('kindCorrection'),
  t('kindWriteOff')
];
export const CHARGE_WORDS = {reversal: t('reversal'), closing: t('accountClosing')};
const ANSWER_TEXTS = /** @type {const} */ (['otherEntry', 'agreedTo', 'declinedBy', 'withdrawnBy', 'stoppedOrder']);
const FILE_TEXTS = /** @type {const} */ ({
  add: 'addedFiles',
  remove: 'removedFile',
  restore: 'restoredFile',
  erase: 'erasedFile'
});
const FILE_NAMES_MAX = 3;

/** @param {Fields<'Purpose'>} purpose */
export const purposeText = ({kind, category, reference}) =>
  [kind > 0 && KIND_WORDS[kind], category, reference].filter(Boolean).join(' · ');

/** @type {(purpose: Fields<'Purpose'>) => Row[]} */
export const purposeRows = ({kind, category, reference}) => [
  [t('kind'), kind > 0 && KIND_WORDS[kind]],
  [t('category'), category],
  [t('reference'), reference]
];

/** Without dates. @param {{purpose: Fields<'Purpose'>, schedule: Fields<'Schedule'>}} terms */
export const termsText = ({purpose, schedule: {months}}) =>
  [purposeText(purpose), months > 0 && frequency(months)].filter(Boolean).join(' · ');

/** @param {number} months */
const frequency = months => t(months === 1 ? 'monthly' : months === 3 ? 'quarterly' : 'yearly');

/** @param {Fields<'Schedule'>} schedule */
export function scheduleText(schedule) {
  const {firstDay, months, periods} = schedule;
  const [first, last] = [0, periods - 1].map(period => day(schedules.dateOf(schedule, period)));
  if (!months) return firstDay ? first : '';
  return t('periods', {often: frequency(months), first, last});
}

/** @type {(wallet: Wallet, setting: string, value: number | undefined, member?: Uint8Array) => string} */
export function settingText(wallet, setting, value, member) {
  const name = member ? wallet.label(addressOf(member)) : t('all');
  if (setting === 'treasury') return `${t('treasury')}: ${name}`;
  if (setting === 'private-debts') return `${t('privateDebts')}: ${t(value ? 'on' : 'off')}`;
  const isPeriod = member?.every(byte => !byte);
  if (setting !== 'credit-limit' || isPeriod) return t('settings');
  return `${t('creditLimit')} (${name}): ${member && value === undefined ? t('asAll') : wallet.amount(value ?? 0)}`;
}

/**
 * A request or an answer that moves nothing.
 * @type {(wallet: Wallet, account: Uint8Array, act: Partial<Fields<'Cosign'>>) => {title: string, note: string}}
 */
function requestDeed(wallet, account, {ask, answer}) {
  const name = wallet.label(addressOf(account));
  if (ask) {
    const own = ask.shares.find(share => wallet.isOwn(share.payer));
    const {payer, amount} = own ?? ask.shares[0];
    const title =
      own || ask.shares.length === 1
        ? t('asksOne', {name, payer: wallet.label(addressOf(payer)), amount: wallet.amount(amount)})
        : t('asksMany', {name, count: ask.shares.length});
    return {title, note: termsText(ask)};
  }
  const {request, action} = /** @type {Fields<'Answer'>} */ (answer);
  const parties = t('fromTo', {from: wallet.label(addressOf(request.payer)), to: wallet.label(request.payee)});
  const note = [`${parties}: ${wallet.amount(request.amount)}`, termsText(request)];
  return {title: t(ANSWER_TEXTS[action], {name}), note: note.filter(Boolean).join(' · ')};
}

/**
 * The account of another ledger, as in `Ben@rowing`.
 * @type {(wallet: Wallet, pledge: string | undefined, foreign: {address: Uint8Array, name: string}) => string}
 */
function foreignLabel({stored}, pledge, {address, name}) {
  const partner = stored.partners?.find(each => each.id === pledge);
  const text = partner ? addressText(partner.addressPrefix, address) : hex(address);
  const known = shownName(name) || (text === partner?.treasury && t('treasury'));
  const club = partner?.name ?? t('otherClub');
  return known ? `${known}@${club}` : `${club} (…${text.slice(-4)})`;
}

/**
 * An act of a tab or of a partnership.
 * @type {(wallet: Wallet, act: Fields<'PledgeAct'>, own: Movement[]) => {title: string, note?: string}}
 */
function pledgeDeed(wallet, act, own) {
  const tab = act.openTab ?? act.notice ?? act.settle?.tab;
  if (tab) {
    const isPayee = hex(tab.payee) === hex(addressOf(wallet.account));
    const [payer, payee] = [addressOf(tab.payer), tab.payee].map(address => wallet.label(address));
    const title = isPayee ? t('tabOfName', {name: payer}) : t('tabAtName', {name: payee});
    const terms = {amount: wallet.amount(tab.amount), time: when(tab.untilMillis)};
    if (!act.settle) return {title, note: t(act.openTab ? 'tabOpened' : 'restAsked', terms)};
    const {paid, total, closes} = act.settle;
    const settled = total > paid && t('purchasesSettled', {amount: wallet.amount(total - paid)});
    return {title, note: [settled, closes && t('closedWithRest')].filter(Boolean).join(' · ')};
  }
  const names = own.flatMap(({pledge, foreign}) => (foreign ? foreignLabel(wallet, pledge, foreign) : []));
  if (names.length) {
    const name = [...new Set(names)].join(', ');
    const note = own.flatMap(each => each.purpose.reference || []).join(', ');
    if (act.exit) return {title: t('fromName', {name}), note: t('balanceClaimed')};
    const isSent = act.send || own[0].act === 'withdraw';
    return {title: t(isSent ? 'toName' : act.giveBack ? 'cameBackFrom' : 'fromName', {name}), note};
  }
  const partner = wallet.stored.partners?.find(each => each.id === hex(act.pledge ?? []));
  const leave = leaveIn(act);
  if (leave) return {title: partner?.name ?? '…', note: t(leave.amount ? 'childLeft' : 'ownerNamed')};
  const note = act.open ? 'partnershipOpened' : act.end ? 'partnershipEnded' : act.release && 'reserveBack';
  return {title: `${t('otherClub')}: ${act.open?.name ?? partner?.name ?? '…'}`, note: t(note ?? 'partnerNews')};
}

/**
 * A vote for a reversal or a closing, or its collection.
 * @type {(wallet: Wallet, body: Fields<'Body'>) => {title: string, note: string} | undefined}
 */
function chargeDeed(wallet, {collect, cosign, sender}) {
  const isVote = payloads.ACTIONS[cosign?.answer?.action ?? 0] === 'accept';
  const terms = isVote ? cosign?.answer?.request : collect?.order;
  const charge = terms && charges.chargeOf(terms);
  if (!charge) return undefined;
  const note = [
    !wallet.isOwn(terms.payer) && wallet.label(addressOf(terms.payer)),
    isVote && `${CHARGE_WORDS[charge]}: ${wallet.amount(terms.amount)}`,
    charge === 'reversal' && purposeText({...terms.purpose, kind: 0})
  ];
  const title = isVote ? t('signedByName', {name: wallet.label(addressOf(sender))}) : CHARGE_WORDS[charge];
  return {title, note: note.filter(Boolean).join(' · ')};
}

/** A signer objects by naming the present signers. @type {(wallet: Wallet, sent: Fields<'KeyRecovery'>) => string} */
function recoveryTitle(wallet, {content: {account, signers}, approvals}) {
  const {needed = 1, signers: keys = []} = wallet.stored.books?.control ?? {};
  const isSame = needed > 1 && signers.needed === needed && signers.keys.map(hex).join() === keys.join();
  const confirms = isSame && wallet.isTreasury(account) && approvals.some(each => keys.includes(hex(each.operator)));
  return t(confirms ? 'signersConfirmed' : 'recoveryOf', {name: wallet.label(addressOf(account))});
}

/**
 * One line of a history.
 * @type {(wallet: Wallet, body: Fields<'Body'>) => {title: string, units?: number, note?: string}}
 */
export function deed(wallet, body) {
  /** @param {Uint8Array} key */
  const who = key => wallet.label(addressOf(key));
  /** @param {Uint8Array} address */
  const isOwn = address => wallet.client.addressText(address) === wallet.address;
  const moved = movements(body);
  const received = moved.filter(each => isOwn(each.to));
  const sent = moved.filter(each => isOwn(each.from));
  /** @param {typeof moved} some */
  const sum = some => some.reduce((total, each) => total + each.amount, 0);
  /** @param {typeof moved} some */
  const recipients = some => some.map(each => wallet.label(each.to)).join(', ');
  const units = sum(received) - sum(sent);
  const note = moved.length ? purposeText(moved[0].purpose) : undefined;
  if (body.inherit) return {title: t(units ? 'carriedOver' : 'otherEntry'), units: units || undefined};
  const act = body.pledging?.act;
  if (act) return {...pledgeDeed(wallet, act, [...sent, ...received]), units: units || undefined};
  const charge = chargeDeed(wallet, body);
  if (charge) return {...charge, units: units || undefined};
  if (sent.length) {
    const name = recipients(sent.filter(each => !isOwn(each.to)));
    return {title: name ? t('toName', {name}) : t('toYourself'), units, note};
  }
  if (received.length) return {title: t('fromName', {name: wallet.label(received[0].from)}), units, note};
  if (moved.length && (body.booking ?? body.collect ?? body.answer)) {
    const parties = t('fromTo', {from: wallet.label(moved[0].from), to: recipients(moved)});
    return {title: `${parties}: ${wallet.amount(sum(moved))}`, note};
  }
  if (body.ask ?? body.answer) return requestDeed(wallet, body.sender, body);
  if (body.cosign) {
    const isVote = payloads.ACTIONS[body.cosign.answer?.action ?? 0] === 'accept';
    const line = requestDeed(wallet, body.cosign.account, body.cosign);
    return isVote ? {...line, title: t('signedByName', {name: who(body.sender)})} : line;
  }
  if (body.configure) {
    const {setting, value, member} = body.configure;
    const text = settingText(wallet, payloads.SETTINGS[setting], value ? value - 1 : undefined, member);
    return {title: t('voteOf', {name: who(body.sender)}), note: text};
  }
  // What waits for its signature has no network yet.
  if (body.notarisation && body.network && !body.expiry) return {title: t('notMade'), note: t('noLongerValid')};
  if (body.notarisation) return {title: t('notarised'), note: `SHA-256 ${hex(body.notarisation).slice(0, 16)}…`};
  const record = fileRecords.recordIn(body);
  if (record) {
    const names = record.kind === 'add' ? record.files.map(file => file.name) : [];
    const more = names.length > FILE_NAMES_MAX ? ['…'] : [];
    return {title: t(FILE_TEXTS[record.kind]), note: [...names.slice(0, FILE_NAMES_MAX), ...more].join(', ')};
  }
  if (body.join) return {title: t('joined')};
  if (body.rename) return {title: t('named', {name: shownName(body.rename.name)})};
  if (body.setKeys) return {title: t('keysSet'), note: wallet.isOwn(body.sender) ? '' : who(body.sender)};
  // Only the treasury can be recovered before its keys have ever changed.
  if (body.recoverKeys?.content.sequence === 0 && !wallet.isTreasury(body.recoverKeys.content.account)) {
    const {account, signers} = body.recoverKeys.content;
    const isDone = hex(signers.keys[0]) === hex(body.sender);
    return {title: t(isDone ? 'takenOver' : 'takeoverInvitation'), note: who(account)};
  }
  if (body.recoverKeys) return {title: recoveryTitle(wallet, body.recoverKeys)};
  if (body.memberChange) {
    const {member, role} = body.memberChange.content;
    return {
      title: role ? t('madeRole', {name: who(member), role: ROLE_WORDS[role]}) : t('removed', {name: who(member)})
    };
  }
  return {title: body.transfer ? t('paymentBy', {name: who(body.sender)}) : t('otherEntry')};
}

/**
 * Everything that a signer agrees to, or that a proof shows; `isKnown` is false for a kind that it cannot describe.
 * @param {Fields<'Body'>} body
 * @param {object} words
 * @param {(address: Uint8Array) => string} words.address
 * @param {(units: number) => string} words.amount
 * @param {(key: Uint8Array) => string} [words.key]
 * @param {(pledge: string | undefined, account: {address: Uint8Array, name: string}) => string} [words.foreign]
 * @returns {{rows: Row[], isKnown: boolean}}
 */
export function details(body, words) {
  const {address, amount, key = hex, foreign = (_, each) => `${shownName(each.name)} (${hex(each.address)})`} = words;
  const keys = body.setKeys;
  const days = keys && keys.recoveryMillis / 86_400_000;
  const moved = body.inherit ? [] : movements(body);
  const waived = payloads.ACTIONS[body.answer?.action ?? 0] === 'withdraw' ? body.answer?.request : undefined;
  const purpose = moved[0]?.purpose ?? waived?.purpose;
  const act = body.pledging?.act;
  const tab = act?.openTab ?? act?.notice ?? act?.settle?.tab;
  // The terms of a partnership need a comparison of fingerprints.
  const isKnown = Boolean(purpose ?? body.notarisation ?? keys ?? tab) && !act?.open;
  const isDeposit = Boolean(act?.openTab ?? act?.send ?? act?.open);
  /** The address of a pledge means nothing to a member. @param {Movement} each */
  const pledge = each => {
    if (tab) return t('tabAtName', {name: address(tab.payee)});
    return each.foreign ? foreign(each.pledge, each.foreign) : t('otherClub');
  };
  /** @type {(each: Movement) => Row} */
  const payment = each => [t('paysTo', {amount: amount(each.amount)}), isDeposit ? pledge(each) : address(each.to)];
  const sources = act && !isDeposit ? [...new Set(moved.map(pledge))].join(', ') : '';
  return {
    isKnown,
    rows: [
      [t('account'), sources || address(moved[0]?.from ?? addressOf(body.sender))],
      ...moved.map(payment),
      [t('until'), act?.openTab && when(act.openTab.untilMillis)],
      [t('signsCodes'), act?.openTab && key(act.openTab.signer)],
      [t('askForRest'), act?.notice && t('tabAtName', {name: address(act.notice.payee)})],
      [t('closeTab'), tab && Boolean(act?.settle?.closes) && t('tabOfName', {name: address(addressOf(tab.payer))})],
      [t('withdrawRequest'), waived && `${address(addressOf(waived.payer))}: ${amount(waived.amount)}`],
      ...(purpose ? purposeRows(purpose) : []),
      body.notarisation?.every(byte => byte === 0)
        ? [t('does'), t('fillsNonce')]
        : [t('notarisesHash'), body.notarisation && hex(body.notarisation)],
      [
        t('givesControl'),
        keys && t('someOf', {count: keys.signers.needed, keys: keys.signers.keys.map(key).join(', ')})
      ],
      [t('recoveryBy'), keys && (days ? t('afterDays', {days}) : t('never'))],
      [t('does'), !isKnown && t('unknownEffect')],
      [t('fee'), body.fee > 0 && amount(body.fee)]
    ]
  };
}

/** @param {Wallet} wallet */
export const wordsOf = wallet => ({
  /** @param {Uint8Array} address */
  address(address) {
    const text = wallet.client.addressText(address);
    if (wallet.isKnownByName(text)) return wallet.label(address);
    return wallet.nameOf(text) ? `${wallet.nameOf(text)} (${text})` : text;
  },
  /** @param {Uint8Array} key */
  key(key) {
    const address = addressOf(key);
    return wallet.isKnownByName(wallet.client.addressText(address)) ? wallet.label(address) : hex(key);
  },
  /** @type {(pledge: string | undefined, account: {address: Uint8Array, name: string}) => string} */
  foreign(pledge, account) {
    // The sender chooses the name, so a signer also needs the address.
    const prefix = wallet.stored.partners?.find(each => each.id === pledge)?.addressPrefix;
    const address = prefix ? addressText(prefix, account.address) : hex(account.address);
    return `${foreignLabel(wallet, pledge, account)} (${address})`;
  },
  /** @param {number} units */
  amount: units => wallet.amount(units)
});
