// Decisions of administrators about a member: the peer predicts the effect, and refuses as it does for the commands.
import {present} from '../kindling/codec.js';
import {ROLES, addressOf, changeDigest, decisionText, fromHex, hex, withApprovalAsync} from '../kindling/index.js';
import {ROLE_WORDS} from './deeds.js';
import {button, confirmation, facts, open, p} from './dom.js';
import {t} from './language.js';
import {goHome} from './navigation.js';
import {demand, sentenceOf} from './refusals.js';
import {shared} from './sharing.js';

/** @import {Fields} from '../kindling/schema.js' */

const ROLE_NAMES = ['none', 'member', 'validator', 'admin', 'validator-admin'];

/**
 * Fails with the objection, if there is one.
 * @param {import('./wallet.js').Wallet} wallet
 * @param {{member: Uint8Array, role: number} & Partial<Fields<'MemberChangeContent'>>} wanted
 *     with `sequence` if others have signed
 * @param {Fields<'Approval'>[]} [earlier] approvals
 * @returns {Promise<import('./dom.js').Screen>}
 */
export async function decisionScreen(wallet, wanted, earlier = []) {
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
  const sign = async () => {
    if (missing > 0) {
      open({
        title: t('approvalsNeeded'),
        content: [
          p(t('passOnDecision', {count: missing})),
          shared(decisionText({content, approvals}), t('decision')),
          button(t('done'), goHome)
        ]
      });
    } else {
      await wallet.send({memberChange: {content, approvals}}, wallet.key.publicKey);
      goHome();
    }
  };
  /** @param {Uint8Array} key */
  const who = key => wallet.label(addressOf(key));
  const isInvitation = forecast.before === 'none' && role === ROLES.none;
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
        [t('theirBalance'), !role && !isInvitation && t('balanceStays')]
      ]),
      confirmation(isInvitation ? t('withdraw') : role ? t('approve') : t('remove'), sign)
    ]
  };
}
