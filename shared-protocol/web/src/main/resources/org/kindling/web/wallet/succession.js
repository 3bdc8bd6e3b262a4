// The handover of the treasury to the next treasurer.
import {present} from '../kindling/codec.js';
import {ROLES, fromHex, hex, keysOf} from '../kindling/index.js';
import {decision, decisionScreen} from './decisions.js';
import {button, fill, form, h, open, p, restart} from './dom.js';
import {memberPart, nameOf, people, reviewScreen} from './fields.js';
import {t} from './language.js';
import {goHome} from './navigation.js';
import {demand, sentence} from './refusals.js';
import {holders, names, newKeys, presentKey} from './signers.js';
import {sendOrPassOn} from './signing.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */

/** @type {(wallet: Wallet) => Screen} */
export function handOverScreen(wallet) {
  const account = present(wallet.treasury);
  const own = hex(wallet.key.publicKey);
  const next = memberPart(
    wallet,
    t('successor'),
    people(wallet).filter(member => member.key !== hex(wallet.account))
  );
  const review = async () => {
    const member = next.read();
    const key = await presentKey(wallet, member);
    const {signers, recoveryMillis} = await keysOf(wallet.client, account);
    // The successor must not sign twice, with its first key and with the one that has replaced it.
    const keys = [...new Set([...signers.keys.map(hex).filter(each => each !== own && each !== member.key), key])];
    demand(keys.length >= signers.needed, t('signsAlready', {name: nameOf(wallet, member)}));
    // A role belongs to the first key, which may have been replaced because it was stolen.
    const lacksRole = key === member.key && !isAdmin(wallet, key);
    const promotion =
      wallet.isAdmin && lacksRole && (await decision(wallet, {member: fromHex(key), role: ROLES.admin}));
    const isPromoted = promotion && promotion.missing <= 0;
    const name = nameOf(wallet, member);
    const holder = await holders(wallet, keys);
    const action = async () => {
      if (isPromoted) await wallet.send({memberChange: promotion.change}, wallet.key.publicKey);
      const alreadySent = isPromoted ? t('promotionSent', {name}) : undefined;
      await sendOrPassOn(wallet, newKeys(keys, signers.needed, recoveryMillis), account, {alreadySent});
      if (signers.needed === 1) restart(progressScreen(wallet, name, key));
    };
    const signing = names(wallet, keys.map(holder));
    const hasForeignKey = keys.some(each => !people(wallet).some(person => person.key === holder(each)));
    open(
      reviewScreen(wallet, {
        account,
        rows: [
          [t('successor'), name],
          [t('whoSigns'), keys.length > 1 && t('someOf', {count: signers.needed, keys: signing})],
          [t('role'), isPromoted && t('roleAdmin')]
        ],
        notes: [
          p(t('handOverWarning'), 'bad'),
          hasForeignKey && p(t('foreignSigner'), 'bad'),
          lacksRole && !isPromoted && p(t('promoteLater')),
          isPromoted && signers.needed > 1 && p(t('promotedAtOnce', {name}))
        ],
        label: t('handOver'),
        action
      })
    );
  };
  return {title: t('handOver'), content: [p(t('handOverHow')), form(t('review'), review, ...next.content)]};
}

/** @type {(wallet: Wallet, key: string) => boolean} */
const isAdmin = (wallet, key) => wallet.members.some(member => member.key === key && member.role === ROLES.admin);

/** @type {(wallet: Wallet, name: string, key: string) => Screen} */
function progressScreen(wallet, name, key) {
  const state = h('p', {role: 'status'});
  const resign = button(t('resign'), async () =>
    open(await decisionScreen(wallet, {member: wallet.key.publicKey, role: ROLES.member}))
  );
  const onChange = () => {
    const isDone = wallet.stored.books?.control?.signers.includes(key);
    const failed = wallet.stored.outbox.some(entry => entry.state === 'refused' && !entry.isHidden && !entry.isVoid);
    const pending = wallet.failure ? sentence(wallet.failure) : t(failed ? 'refused' : 'confirming');
    fill(state, isDone ? t('handedOver', {name}) : pending);
    state.className = isDone ? 'good' : 'quiet';
    resign.hidden = !isDone || !wallet.isAdmin || !isAdmin(wallet, key);
  };
  return {title: t('handOver'), onChange, content: [state, button(t('done'), goHome, 'main'), resign]};
}
