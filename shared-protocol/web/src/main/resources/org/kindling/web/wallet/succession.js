// The handover of the treasury to the next treasurer.
import {present} from '../kindling/codec.js';
import {ROLES, fromHex, hex} from '../kindling/index.js';
import {decision, decisionScreen} from './decisions.js';
import {button, fill, form, h, open, p, restart} from './dom.js';
import {memberPart, namesOf, people, reviewScreen} from './fields.js';
import {keyChangeNotes} from './key-change.js';
import {t} from './language.js';
import {goHome} from './navigation.js';
import {ROLE_NAMES, accountOf, changeOfSigners, holderOf} from './plans/club.js';
import {handoverPlan} from './plans/handover.js';
import {demand, sentence} from './refusals.js';
import {byMembers, readClub} from './signers.js';
import {sendOrPassOn} from './signing.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */

/** @type {Partial<Record<import('./plans/handover.js').Reason, import('./language.js').TextName>>} */
const REFUSALS = {'no-own-key': 'noSingleKey', 'no-signer': 'notSigner', 'too-few-signers': 'signsAlready'};

/** @type {(wallet: Wallet) => Screen} */
export function handOverScreen(wallet) {
  const others = people(wallet).filter(member => member.key !== hex(wallet.account));
  const next = memberPart(wallet, t('successor'), others);
  const review = async () => open(await handOverReview(wallet, next.read().key));
  return {title: t('handOver'), content: [p(t('handOverHow')), form(t('review'), review, ...next.content)]};
}

/** @type {(wallet: Wallet, successor: string) => Promise<Screen>} */
async function handOverReview(wallet, successor) {
  const [account, name, club] = [present(wallet.treasury), namesOf(wallet, [successor]), await readClub(wallet)];
  const plan = handoverPlan(club, hex(wallet.key.publicKey), successor);
  const [change] = plan.payloads;
  demand(change, t(REFUSALS[plan.refusal?.reason ?? 'no-signer'] ?? 'chooseSomebody', {name}));
  const {keys, needed} = present(change.setKeys).signers;
  const [key] = present(accountOf(club, successor)).signers;
  const role = plan.promotion && ROLE_NAMES.indexOf(plan.promotion);
  const promotion = wallet.isAdmin && role ? await decision(wallet, {member: fromHex(key), role}) : undefined;
  const isPromoted = promotion && promotion.missing <= 0;
  const stored = changeOfSigners(club, await byMembers(wallet, club, keys.map(hex), [successor]), needed);
  const signing = keys.map(each => holderOf(club, hex(each)));
  return reviewScreen(wallet, {
    account,
    rows: [
      [t('successor'), name],
      [t('whoSigns'), keys.length > 1 && t('someOf', {count: needed, keys: namesOf(wallet, signing)})],
      [t('role'), isPromoted && t('roleAdmin')]
    ],
    notes: [
      p(t('handOverWarning'), 'bad'),
      ...(await keyChangeNotes(wallet, account)),
      plan.objections.some(({reason}) => reason === 'foreign-signer') && p(t('foreignSigner'), 'bad'),
      plan.promotion && !isPromoted && p(t('promoteLater')),
      isPromoted && needed > 1 && p(t('promotedAtOnce', {name}))
    ],
    label: t('handOver'),
    action: async () => {
      if (isPromoted) await wallet.send({memberChange: promotion.change}, wallet.key.publicKey);
      await sendOrPassOn(wallet, stored, account, {alreadySent: isPromoted ? t('promotionSent', {name}) : undefined});
      if (needed === 1) restart(progressScreen(wallet, name, key, plan.demotion));
    }
  });
}

/** @type {(wallet: Wallet, key: string) => boolean} */
const isAdmin = (wallet, key) => wallet.members.some(member => member.key === key && member.role === ROLES.admin);

/** @type {(wallet: Wallet, name: string, key: string, demotion?: (typeof ROLE_NAMES)[number]) => Screen} */
function progressScreen(wallet, name, key, demotion) {
  const state = h('p', {role: 'status'});
  const resign = button(t('resign'), async () =>
    open(await decisionScreen(wallet, {member: wallet.key.publicKey, role: ROLE_NAMES.indexOf(present(demotion))}))
  );
  const onChange = () => {
    const isDone = wallet.stored.books?.control?.signers.includes(key);
    const failed = wallet.stored.outbox.some(entry => entry.state === 'refused' && !entry.isHidden && !entry.isVoid);
    const pending = wallet.failure ? sentence(wallet.failure) : t(failed ? 'refused' : 'confirming');
    fill(state, isDone ? t('handedOver', {name}) : pending);
    state.className = isDone ? 'good' : 'quiet';
    resign.hidden = !isDone || !demotion || !wallet.isAdmin || !isAdmin(wallet, key);
  };
  return {title: t('handOver'), onChange, content: [state, button(t('done'), goHome, 'main'), resign]};
}
