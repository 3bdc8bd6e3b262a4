// Decisions of administrators about a member: the peer predicts the effect, and refuses as it does for the commands.
import {present} from '../kindling/codec.js';
import {
  ROLES,
  addressOf,
  changeDigest,
  decisionText,
  fromHex,
  hex,
  keysOf,
  listRequests,
  standingOf,
  termsOf,
  withApprovalAsync
} from '../kindling/index.js';
import {asTold} from '../kindling/requests.js';
import {loadBooks} from './books.js';
import {readDebtor, uncertainty} from './debts.js';
import {ROLE_WORDS} from './deeds.js';
import {button, confirmation, facts, open, p} from './dom.js';
import {checkbox} from './fields.js';
import {t} from './language.js';
import {goHome} from './navigation.js';
import {ROLE_NAMES} from './plans/club.js';
import {lockedMembers, removalPlan, signsWithLaterKey} from './plans/removal.js';
import {demand, sentenceOf} from './refusals.js';
import {shared} from './sharing.js';
import {readClub, signersScreen} from './signers.js';
import {sendOrPassOn} from './signing.js';

/** @import {Fields} from '../kindling/schema.js' */
/** @import {Club} from './plans/club.js' */
/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {{member: Uint8Array, role: number} & Partial<Fields<'MemberChangeContent'>>} Wanted */

/** @type {(role?: string) => boolean} */
const validates = role => role === 'validator' || role === 'validator-admin';

/**
 * Approves a decision without sending it. Fails with the objection, if there is one.
 * @param {Wallet} wallet
 * @param {Wanted} wanted with `sequence` if others have signed
 * @param {Fields<'Approval'>[]} [earlier] approvals
 */
export async function decision(wallet, wanted, earlier = []) {
  const {member, role} = wanted;
  const {
    network,
    rules: {membership}
  } = wallet.client.charter;
  if (validates(ROLE_NAMES[role]) && wallet.has('guarded-treasury')) await loadBooks(wallet);
  const mayNeedSigners = validates(ROLE_NAMES[role]) && wallet.isGuarded && present(membership).needed === 1;
  demand(wallet.isAdmin || (mayNeedSigners && earlier.length > 0 && wallet.signsForTreasury), t('adminsOnly'));
  demand(!wanted.notice && role < ROLE_NAMES.length, t('noApproval'));
  const forecast = await wallet.client.ask(peer =>
    peer.json(`/v1/members/${hex(member)}/forecast?role=${ROLE_NAMES[role]}`)
  );
  const objection =
    forecast.objection ?? ((wanted.sequence ?? forecast.sequence) !== forecast.sequence && 'member-changed-since');
  const refusal = objection || (forecast.needsNotice && 'notice-needed');
  demand(!refusal, t('nothingSigned', {reason: sentenceOf(String(refusal))}));
  const content = {network, member, role, sequence: forecast.sequence};
  const approvals = await withApprovalAsync(earlier, wallet.key, changeDigest(content));
  if (mayNeedSigners && !validates(forecast.before)) {
    const signers = approvals.filter(({operator}) => wallet.stored.books?.control?.signers.includes(hex(operator)));
    const admin = approvals.find(each => !signers.includes(each));
    const needed = approvals.filter(each => each === admin || signers.includes(each));
    return {change: {content, approvals: needed}, missing: 2 - signers.length, forecast, needsSigners: true};
  }
  const isCritical =
    role > ROLES.member ||
    ROLE_NAMES.indexOf(forecast.before) > ROLES.member ||
    (!role && wallet.isGuarded && present(membership).needed > 1 && isLocked(await readClub(wallet), hex(member)));
  const missing = (isCritical ? present(membership).needed : 1) - approvals.length;
  return {change: {content, approvals}, missing, forecast};
}

/**
 * What a member and the club owe each other at a removal, and whether orders stop.
 * @type {(wallet: Wallet, member: Uint8Array) => Promise<{units?: number, arrears?: number, hasOrders?: boolean}>}
 */
async function owed({client}, member) {
  const {units} = await standingOf(client, member);
  const requests = await listRequests(client, client.addressText(addressOf(member)), {alive: true});
  const own = requests.filter(request => hex(termsOf(request).payer) === hex(member));
  return {
    units,
    arrears: own.reduce((sum, request) => sum + asTold(request).arrears, 0),
    hasOrders: requests.some(request => request.state === 'active' && termsOf(request).schedule.months > 0)
  };
}

/** @type {(club: Club, member: string) => boolean} */
const isLocked = (club, member) => removalPlan(club, member).objections.some(({reason}) => reason === 'locks-treasury');

/**
 * A member that has replaced its first key administers with its present one.
 * @type {(wallet: Wallet, member: Uint8Array, role: number) => Promise<import('./dom.js').Screen>}
 */
export async function memberDecisionScreen(wallet, member, role) {
  const [key, ...more] = wallet.isTreasury(member) ? [member] : (await keysOf(wallet.client, member)).signers.keys;
  const listed = wallet.stored.members.find(each => each.key === hex(key));
  const isLater = !more.length && hex(key) !== hex(member) && !listed?.name && !listed?.isMachine;
  const signs = wallet.has('present-keys') && listed?.role && wallet.stored.books?.control?.signers.includes(hex(key));
  demand(role || !isLater || (listed?.role !== ROLES.admin && !signs), t('laterKeyStays'));
  return decisionScreen(wallet, {member: isLater && role === ROLES.admin ? key : member, role});
}

/** @type {(club: Club, member: string) => string | false} */
function signerWarning(club, member) {
  return isLocked(club, member) ? t('locksTreasury') : signsWithLaterKey(club, member) && t('stillSigns');
}

/**
 * Names the accounts that a removal locks, and offers to end only a role.
 * @param {Wallet} wallet
 * @param {Uint8Array} member
 * @param {Uint8Array[]} locked
 * @param {string} role the present one
 */
function lockWarning(wallet, member, locked, role) {
  const demote = async () => open(await decisionScreen(wallet, {member, role: ROLES.member}));
  return [
    ...locked.map(key => p(t('locksAccount', {name: wallet.label(addressOf(key))}), 'bad')),
    locked.length > 0 && role !== 'member' && button(t('endRoleOnly'), demote)
  ];
}

/**
 * The write-off that goes with a removal, of no more than the debt that was shown. Fails with the objection.
 * @type {(wallet: Wallet, club: Club, member: Uint8Array, shown: number) => Promise<Partial<Fields<'Body'>>[]>}
 */
async function plannedWriteOff(wallet, club, member, shown) {
  const debtor = await readDebtor(wallet, addressOf(member));
  const plan = removalPlan(club, hex(member), {...debtor, debt: Math.min(debtor.debt, shown)});
  demand(!plan.refusal, t('nothingSigned', {reason: uncertainty(wallet, debtor)}));
  return plan.payloads;
}

/** @type {(wallet: Wallet, wanted: Wanted, earlier?: Fields<'Approval'>[]) => Promise<import('./dom.js').Screen>} */
export async function decisionScreen(wallet, wanted, earlier = []) {
  const {member, role} = wanted;
  const {change, missing, forecast, needsSigners} = await decision(wallet, wanted, earlier);
  const isInvitation = forecast.before === 'none' && role === ROLES.none;
  const isRemoval = !role && !isInvitation;
  const hasBooks = isRemoval && wallet.has('books') && !wallet.isTreasury(member);
  const {units = 0, arrears = 0, hasOrders = false} = hasBooks ? await owed(wallet, member) : {};
  const club = isRemoval && wallet.treasury && (await readClub(wallet));
  const warning = club && signerWarning(club, hex(member));
  const locked = club && wallet.has('present-keys') ? lockedMembers(club, hex(member)).map(fromHex) : [];
  const amount = {amount: wallet.amount(Math.abs(units))};
  const writeOff = units < 0 && missing <= 0 && wallet.signsForTreasury && checkbox(t('writeOffToo', amount), false);
  const sign = async () => {
    if (missing > 0) {
      open({
        title: t('approvalsNeeded'),
        content: [
          needsSigners && p(t('signersAppoint')),
          p(t('passOnDecision', {count: missing})),
          shared(decisionText(change), t('decision')),
          button(t('done'), goHome)
        ]
      });
    } else {
      const isTicked = club && writeOff && writeOff.box.checked;
      const bookings = isTicked ? await plannedWriteOff(wallet, club, member, -units) : [];
      // The removal goes first, so that it never waits behind a write-off that is refused.
      await wallet.send({memberChange: change}, wallet.key.publicKey);
      for (const booking of bookings) await sendOrPassOn(wallet, booking, wallet.treasury, {isPlanned: true});
      goHome();
    }
  };
  /** @param {Uint8Array} key */
  const who = key => wallet.label(addressOf(key));
  return {
    title: t('confirm'),
    content: [
      facts([
        [isInvitation ? t('withdraws') : role ? t('makes', {role: ROLE_WORDS[role]}) : t('removes'), who(member)],
        [t('key'), !wallet.isKnownByName(wallet.client.addressText(addressOf(member))) && hex(member)],
        [t('approvedBy'), earlier.map(each => who(each.operator)).join(', ')],
        [
          t('afterwards'),
          forecast.changesValidators && t('mustRun', {needed: forecast.needed, count: forecast.validators.length})
        ],
        [
          t('notRunning'),
          forecast.changesValidators &&
            forecast.absent.map((/** @type {{key: string}} */ each) => who(fromHex(each.key))).join(', ')
        ],
        [t('clubOwesThem'), units > 0 && amount.amount],
        [t('theyOweClub'), units < 0 && amount.amount],
        [t('unpaidRequests'), arrears > 0 && wallet.amount(arrears)],
        [t('theirBalance'), isRemoval && units >= 0 && t('balanceStays')]
      ]),
      warning && p(warning, 'bad'),
      warning && wallet.signsForTreasury && button(t('signatures'), async () => open(await signersScreen(wallet))),
      ...lockWarning(wallet, member, locked, forecast.before),
      units > 0 && wallet.treasury && p(t('payOutFirst')),
      hasOrders && p(t('ordersStop')),
      units < 0 && p(t('debtStays'), 'quiet'),
      writeOff && writeOff.element,
      confirmation(isInvitation ? t('withdraw') : role ? t('approve') : t('remove'), sign)
    ]
  };
}
