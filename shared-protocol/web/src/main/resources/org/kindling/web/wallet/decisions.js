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
  payloads,
  standingOf,
  termsOf,
  withApprovalAsync
} from '../kindling/index.js';
import {ROLE_WORDS} from './deeds.js';
import {button, confirmation, facts, open, p} from './dom.js';
import {checkbox} from './fields.js';
import {t} from './language.js';
import {onDemand} from './modules.js';
import {goHome} from './navigation.js';
import {demand, sentenceOf} from './refusals.js';
import {shared} from './sharing.js';
import {sendOrPassOn} from './signing.js';

/** @import {Fields} from '../kindling/schema.js' */
/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {{member: Uint8Array, role: number} & Partial<Fields<'MemberChangeContent'>>} Wanted */

const signersModule = () => onDemand(import('./signers.js'));

const ROLE_NAMES = ['none', 'member', 'validator', 'admin', 'validator-admin'];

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
  demand(wallet.isAdmin, t('adminsOnly'));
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
  const isCritical = role > ROLES.member || ROLE_NAMES.indexOf(forecast.before) > ROLES.member;
  const missing = (isCritical ? present(membership).needed : 1) - approvals.length;
  return {change: {content, approvals}, missing, forecast};
}

/**
 * What a member owes now. Without a connection the known amount serves; the ledger refuses to write off more.
 * @type {(wallet: Wallet, member: Uint8Array, known: number) => Promise<number>}
 */
export const debtOf = ({client}, member, known) =>
  standingOf(client, member).then(
    ({units}) => Math.max(0, -units),
    () => known
  );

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
    arrears: own.reduce((sum, request) => sum + request.arrears, 0),
    hasOrders: requests.some(request => request.state === 'active' && termsOf(request).schedule.months > 0)
  };
}

/**
 * The warning if the treasury needs the signature of a member who leaves, or keeps a later key of theirs.
 * @type {(wallet: Wallet, member: Uint8Array) => Promise<string | undefined>}
 */
async function signerWarning({client, treasury, stored}, member) {
  if (!treasury) return undefined;
  const {keys, needed} = (await keysOf(client, treasury)).signers;
  const signers = keys.map(hex);
  const gone = [hex(member), ...stored.members.filter(each => each.role === ROLES.none).map(each => each.key)];
  if (signers.includes(hex(member))) {
    return signers.filter(key => !gone.includes(key)).length < needed ? t('locksTreasury') : undefined;
  }
  const later = hex(member) === hex(treasury) ? [] : (await keysOf(client, member)).signers.keys.map(hex);
  return later.length === 1 && signers.includes(later[0]) ? t('stillSigns') : undefined;
}

/** @type {(wallet: Wallet, wanted: Wanted, earlier?: Fields<'Approval'>[]) => Promise<import('./dom.js').Screen>} */
export async function decisionScreen(wallet, wanted, earlier = []) {
  const {member, role} = wanted;
  const {change, missing, forecast} = await decision(wallet, wanted, earlier);
  const isInvitation = forecast.before === 'none' && role === ROLES.none;
  const isRemoval = !role && !isInvitation;
  const hasBooks = isRemoval && wallet.has('books') && !wallet.isTreasury(member);
  const {units = 0, arrears = 0, hasOrders = false} = hasBooks ? await owed(wallet, member) : {};
  const warning = isRemoval && (await signerWarning(wallet, member));
  const amount = {amount: wallet.amount(Math.abs(units))};
  const writeOff = units < 0 && missing <= 0 && wallet.signsForTreasury && checkbox(t('writeOffToo', amount), false);
  const sign = async () => {
    if (missing > 0) {
      open({
        title: t('approvalsNeeded'),
        content: [
          p(t('passOnDecision', {count: missing})),
          shared(decisionText(change), t('decision')),
          button(t('done'), goHome)
        ]
      });
    } else {
      const debt = writeOff && writeOff.box.checked ? Math.min(-units, await debtOf(wallet, member, -units)) : 0;
      // The removal goes first, so that it never waits behind a write-off that is refused.
      await wallet.send({memberChange: change}, wallet.key.publicKey);
      if (debt) {
        const payments = [{to: addressOf(member), amount: debt}];
        await sendOrPassOn(wallet, payloads.booking(payments, payloads.purpose({kind: 'write-off'})), wallet.treasury);
      }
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
      warning &&
        wallet.signsForTreasury &&
        button(t('signatures'), async () => open(await (await signersModule()).signersScreen(wallet))),
      units > 0 && wallet.treasury && p(t('payOutFirst')),
      hasOrders && p(t('ordersStop')),
      units < 0 && p(t('debtStays'), 'quiet'),
      writeOff && writeOff.element,
      confirmation(isInvitation ? t('withdraw') : role ? t('approve') : t('remove'), sign)
    ]
  };
}
