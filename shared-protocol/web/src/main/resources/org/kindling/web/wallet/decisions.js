// Decisions of administrators about a member: the peer predicts the effect, and refuses as it does for the commands.
import {ROLES, addressOf, changeDigest, check, decisionText, fromHex, hex, withApproval} from '../kindling/index.js';
import {ROLE_WORDS} from './deeds.js';
import {button, confirmation, facts, open, p} from './dom.js';
import {goHome} from './navigation.js';
import {shared} from './sharing.js';

/** @typedef {import('../kindling/codec.js').Message} Message */

const ROLE_NAMES = ['none', 'member', 'validator', 'admin', 'validator-admin'];

/** @type {Record<string, string>} */
const OBJECTIONS = {
  'not-linked': 'Its peer is not running. Start it first.',
  'not-synced': 'Its peer is still catching up. Wait for that.',
  'carries-another-key': 'Its peer runs with another key. Appoint that one.',
  'last-validator': 'This is the only validator, so all payments would stop. Appoint another one first.',
  'too-few-running':
    'Too few validators would be running, so payments would not become final. Start the absent ones first.',
  'carries-validator': 'This peer runs a validator. Remove that validator first.',
  'ledger-behind': 'The peer is still catching up. Try again later.',
  'admins-too-few': 'Too few administrators would remain. Appoint another one first.',
  'member-changed-since': 'This changes nothing, or another decision came first.',
  'already-waiting': 'This decision is already on its way.'
};

/**
 * Fails with the objection, if there is one.
 * @param {import('./wallet.js').Wallet} wallet
 * @param {Message} wanted with `member` and `role`; with `sequence` if others have signed
 * @param {Message[]} [earlier] approvals
 * @returns {Promise<import('./dom.js').Screen>}
 */
export async function decisionScreen(wallet, wanted, earlier = []) {
  const {member, role} = wanted;
  const {
    network,
    rules: {membership}
  } = wallet.client.charter;
  check(wallet.isAdmin, 'approvals-missing', 'Only an administrator can approve this.');
  check(!wanted.notice && role < ROLE_NAMES.length, 'bad-request', 'This needs no approval.');
  const forecast = await wallet.client.ask(peer =>
    peer.json(`/v1/members/${hex(member)}/forecast?role=${ROLE_NAMES[role]}`)
  );
  const objection =
    forecast.objection ?? ((wanted.sequence ?? forecast.sequence) !== forecast.sequence && 'member-changed-since');
  check(!objection, objection, `Nothing was signed. ${OBJECTIONS[objection] ?? `The peer objects: ${objection}.`}`);
  check(
    !forecast.needsNotice,
    'notice-needed',
    'Nothing was signed. Another administrator gets two days of notice first; “kindling member revoke” gives it.'
  );
  const content = {network, member, role, sequence: forecast.sequence};
  const approvals = withApproval(earlier, wallet.key, changeDigest(content));
  const isCritical = role > ROLES.member || ROLE_NAMES.indexOf(forecast.before) > ROLES.member;
  const missing = (isCritical ? membership.needed : 1) - approvals.length;
  const sign = async () => {
    if (missing > 0) {
      open({
        title: 'More approvals needed',
        content: [
          p(`Nothing has changed yet: ${missing} more must approve it, with “Co-sign”.`),
          shared(decisionText({content, approvals}), 'Decision'),
          button('Done', goHome)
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
    title: 'Confirm',
    content: [
      facts([
        [isInvitation ? 'Withdraws the invitation' : role ? `Makes ${ROLE_WORDS[role]}` : 'Removes', who(member)],
        ['Key', hex(member)],
        ['Approved by', earlier.map(each => who(each.operator)).join(', ')],
        [
          'Afterwards',
          forecast.changesValidators && `${forecast.needed} of ${forecast.validators.length} validators must run.`
        ],
        [
          'Not running now',
          forecast.changesValidators &&
            forecast.absent.map((/** @type {{key: string}} */ each) => who(fromHex(each.key))).join(', ')
        ],
        ['Their balance', !role && !isInvitation && 'stays in their account.']
      ]),
      confirmation(isInvitation ? 'Withdraw' : role ? 'Approve' : 'Remove', sign)
    ]
  };
}
