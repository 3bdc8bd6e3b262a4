// A checked child in the wallet of its parent: entering it, the reported balance, and leaving it.
import {hex, linkText, parseLink} from '../kindling/index.js';
import {childKey, leaveChild} from '../kindling/partners.js';
import {createWithLink} from './creation.js';
import {VERBATIM, button, facts, field, folded, form, h, open, p, part} from './dom.js';
import {reviewScreen} from './fields.js';
import {codeOf} from './handover.js';
import {t, when} from './language.js';
import {wallets} from './navigation.js';
import {foreignScreen, nameOwner} from './partners.js';
import {demand} from './refusals.js';
import {scanner, shared} from './sharing.js';
import {sendOrPassOn} from './signing.js';
import * as storage from './storage.js';

/** @import {ChildAccount, Partner} from '../kindling/partners.js' */
/** @import {Child, Screen} from './dom.js' */
/** @import {Wallet} from './wallet.js' */

/** @type {(wallet: Wallet, first: Partner) => Screen} */
export function childScreen(wallet, first) {
  const {id, name, fingerprint} = first;
  const child = () => wallet.stored.partners?.find(each => each.id === id) ?? first;
  const amount = h('input', {inputmode: 'decimal', autocomplete: 'off', required: ''});
  const review = async () => {
    const units = wallet.parseAmount(amount.value);
    demand(units > 0, t('amountZero'));
    demand(units <= wallet.available, t('haveOnly', {amount: wallet.amount(wallet.available)}));
    const screen = await foreignScreen(wallet, `@${name}`, {amount: units, reference: ''});
    if (screen) open(screen);
  };
  const enter = () => open(enterScreen(wallet, first));
  const hasEntered = storage.read(fingerprint);
  const running = h(
    'div',
    {class: 'stack'},
    hasEntered && button(t('switchTo', {name}), () => wallets.use(fingerprint)),
    button(t(hasEntered ? 'childNewLink' : 'enterChild'), enter),
    form(t('review'), review, field(t('childDeposit', {name}), amount))
  );
  const balance = h('section', {class: 'card stack'});
  const show = part(balance, () => balanceLines(wallet, child()));
  wallet.refresh();
  const onChange = () => {
    running.hidden = child().state !== 'open';
    show([child().state, child().noticeEndsMillis, wallet.pledges.accountsIn(first)]);
  };
  return {title: name, onChange, content: [balance, running]};
}

/** @type {(wallet: Wallet, child: Partner) => Child[]} */
function balanceLines(wallet, child) {
  const {state, noticeEndsMillis} = child;
  /** @param {ChildAccount} account */
  const way = account => {
    const due = noticeEndsMillis || account.dueMillis;
    if (state === 'decided') return p(t('partnerDecided'));
    // Only in a fork does a child end without a notice.
    if (state === 'ending' && !noticeEndsMillis) return p(t('childMayRun'));
    if (due) return p(t('leavesBy', {time: when(due)}), 'good');
    const label = t('leaveChild', {amount: wallet.amount(account.balance)});
    return button(label, () => open(leaveScreen(wallet, child, account, label)));
  };
  const accounts = wallet.pledges.accountsIn(child)?.filter(each => each.balance) ?? [];
  return [p(wallet.pledges.balanceIn(child), 'amount'), p(t('childReported'), 'quiet'), ...accounts.map(way)];
}

/** @type {(wallet: Wallet, child: Partner, account: ChildAccount, label: string) => Screen} */
const leaveScreen = (wallet, child, account, label) =>
  reviewScreen(wallet, {
    account: wallet.account,
    units: account.balance,
    rows: [[t('otherClub'), child.name]],
    notes: [p(t('leaveHow', {name: child.name}))],
    label,
    action: () => sendOrPassOn(wallet, leaveChild(child, account))
  });

/** @type {(wallet: Wallet, child: Partner) => Screen} */
function enterScreen(wallet, child) {
  const {name, fingerprint} = child;
  const typed = h('textarea', {...VERBATIM, rows: '3', required: ''});
  const secret = childKey(wallet.key, child).seed();
  const prepare = async () => {
    const link = parseLink(typed.value);
    demand(hex(link.fingerprint) === fingerprint, t('otherChild', {name}));
    demand((storage.read(fingerprint)?.seed ?? secret) === secret, t('otherWallet'));
    await nameOwner(wallet, child);
    return link;
  };
  const join = async () => {
    const link = linkText(await prepare());
    await createWithLink(link, secret, true);
    await wallets.follow(link);
  };
  const showCode = async () => {
    const link = await prepare();
    const code = codeOf({words: secret, link: linkText(link), outbox: [], timeMillis: Date.now()});
    const content = [p(t('childCode'), 'bad'), facts([[t('address'), link.peers[0]]])];
    open({title: name, content: [...content, shared(code, t('moveCode'), {isSecret: true})]});
  };
  return {
    title: name,
    content: [
      p(t('enterHow')),
      scanner(text => (typed.value = text)),
      form(t('join'), join, field(t('childLink', {name}), typed)),
      folded(t('childPage'), p(t('childPageHow', {name})), button(t('showCode'), showCode))
    ]
  };
}
