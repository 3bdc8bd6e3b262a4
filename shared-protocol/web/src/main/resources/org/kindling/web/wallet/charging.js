// What the treasury takes from an account: a reversal, a closing, and the payments of an account that it keeps.
import {present} from '../kindling/codec.js';
import {
  addressOf,
  charges,
  fromHex,
  hex,
  isUnanswered,
  listRequests,
  movements,
  payloads,
  requestId,
  schedules,
  termsOf
} from '../kindling/index.js';
import {isPayable, storedPeriods} from '../kindling/requests.js';
import {CHARGE_WORDS, purposeRows, purposeText, scheduleText} from './deeds.js';
import {button, confirmation, facts, form, open, p} from './dom.js';
import {actingFor, amountPart, nameOf, namesOf, purposePart, reviewScreen} from './fields.js';
import {t, typedAmount, when} from './language.js';
import {goHome} from './navigation.js';
import {demand} from './refusals.js';
import {blinded} from './repeats.js';
import {sendOrPassOn} from './signing.js';

/** @import {Fields} from '../kindling/schema.js' */
/** @import {Ground} from '../kindling/charges.js' */
/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */
/** @typedef {import('../kindling/members.js').Member} Member */
/** @typedef {import('../kindling/requests.js').ProvenRequest} ProvenRequest */
/** @typedef {{balance: number, closingDue?: string, closable: boolean, reversible?: {amount: number}}} Powers */

const LINES_MAX = 100;

/** The word of a peer; the ledger decides. @type {(wallet: Wallet, key: string, id?: string) => Promise<Powers>} */
const powersOver = ({client}, key, id) =>
  client.ask(peer => peer.json(`/v1/charges/${key}${id ? `?booking=${id}` : ''}`));

/** @type {(wallet: Wallet, terms: Fields<'Request'>) => Promise<void>} */
async function vote(wallet, terms) {
  await wallet.send(charges.vote(present(wallet.treasury), terms), wallet.key.publicKey);
  goHome();
}

/**
 * Signs an equal request that waits for this wallet, or else begins one.
 * @type {(wallet: Wallet, member: Member, wish: Ground & {amount: number}, note?: string | false) => Promise<void>}
 */
async function review(wallet, member, wish, note) {
  const account = present(wallet.treasury);
  const first = {...wish, payer: fromHex(member.key), payee: addressOf(account), schedule: schedules.once(), serial: 0};
  /** @type {Fields<'Request'>} */
  let terms;
  const alive = await listRequests(wallet.client, member.address, {alive: true});
  const needed = wallet.stored.books?.control?.needed ?? 1;
  let warning = note;
  for (; ; first.serial++) {
    [terms] = first.corrects ? [first] : await blinded(wallet.client, [first]);
    const waiting = alive.find(each => each.id === requestId(terms) && isUnanswered(each));
    const votes = waiting?.cosigned ?? [];
    const isSigned = votes.includes(hex(wallet.key.publicKey)) && votes.length < needed;
    if (isSigned && !charges.chargeOf(terms)) warning = t('equalWaits');
    else if (waiting || !(await storedPeriods(wallet.client, [terms])).size) break;
  }
  open(
    reviewScreen(wallet, {
      account,
      units: terms.amount,
      rows: [[t('from'), nameOf(wallet, member)], ...purposeRows(terms.purpose)],
      notes: [warning && p(warning, 'bad')],
      label: t('sign'),
      action: () => vote(wallet, terms)
    })
  );
}

/** @type {(wallet: Wallet, member: Member, id: string, booked: Fields<'Purpose'>) => Promise<void>} */
async function reverse(wallet, member, id, booked) {
  const {reversible, balance} = await powersOver(wallet, member.key, id);
  demand(reversible?.amount, t('notReversible'));
  const part = amountPart(wallet, t('amount'), typedAmount(wallet.client.unit, reversible.amount));
  const next = () => {
    const amount = part.read();
    demand(amount <= reversible.amount, t('notReversible'));
    return review(wallet, member, {...charges.reversal(id, booked), amount}, amount > balance && t('leavesDebt'));
  };
  open({title: t('reversal'), content: [p(t('reversalHow')), form(t('review'), next, ...part.content)]});
}

/** The latest deposits and expenses of a member. @type {(wallet: Wallet, member: Member) => Promise<Screen>} */
export async function reversalScreen(wallet, member) {
  const {client} = wallet;
  /** @type {{lines: import('./wallet.js').Line[]}} */
  const {lines} = await client.ask(peer =>
    peer.json(`/v1/accounts/${member.address}/history?kind=transaction&count=${LINES_MAX}`)
  );
  const ids = lines.filter(line => line.from === wallet.stored.books?.treasury?.address).map(line => line.id);
  const choices = (await client.transactions(ids)).flatMap(({id, body, timeMillis}) =>
    movements(body)
      .filter(({to, purpose}) => client.addressText(to) === member.address && charges.REVERSIBLE.includes(purpose.kind))
      .map(({amount, purpose}) => {
        const label = [wallet.amount(amount), purposeText(purpose), when(timeMillis)].join(' · ');
        return button(label, () => reverse(wallet, member, id, purpose));
      })
  );
  return {title: t('reverseBooking'), content: choices.length ? choices : [p(t('nothingYet'), 'quiet')]};
}

/** Gives notice, or after it takes the balance. @type {(wallet: Wallet, member: Member) => Promise<void>} */
export async function closeAccount(wallet, member) {
  const {balance, closingDue, closable} = await powersOver(wallet, member.key);
  demand(balance > 0, t('amountZero'));
  if (closingDue) demand(closable, t('closingFrom', {time: when(Date.parse(closingDue))}));
  return review(wallet, member, {...charges.closing(), amount: balance}, !closable && t('closingHow'));
}

/** For a kept account. @type {(wallet: Wallet, member: Member) => Screen} */
export function debitScreen(wallet, member) {
  const [part, why] = [amountPart(wallet), purposePart(wallet, ['withdrawal', 'payment', 'dues'])];
  const next = async () => {
    const wish = {amount: part.read(), purpose: why.read()};
    const {balance} = await powersOver(wallet, member.key);
    const isCovered = payloads.KINDS[wish.purpose.kind] !== 'withdrawal' || wish.amount <= balance;
    demand(isCovered, `${t('balance')}: ${wallet.amount(balance)}`);
    return review(wallet, member, wish);
  };
  return {title: t('debit'), content: [form(t('review'), next, ...part.content, ...why.content)]};
}

/** Such a request, for its payer or a signer. @type {(wallet: Wallet, request: ProvenRequest) => Promise<Screen>} */
export async function chargeScreen(wallet, request) {
  const [terms, treasury] = [termsOf(request), present(wallet.treasury)];
  const {payer, amount, purpose, schedule} = terms;
  const charge = charges.chargeOf(terms);
  const notice = charge === 'closing' ? await powersOver(wallet, hex(payer)) : undefined;
  const mayObject = notice && wallet.accounts.includes(hex(payer));
  const signs = wallet.signsForTreasury && !mayObject;
  const mayVote = signs && isPayable(request) && !request.cosigned.includes(hex(wallet.key.publicKey));
  const needsText = !isUnanswered(request);
  const withdraw = () => sendOrPassOn(wallet, payloads.answer(terms, 'withdraw'), treasury, {needsText});
  return {
    title: charge ? CHARGE_WORDS[charge] : t('debit'),
    content: [
      signs && actingFor(wallet, treasury),
      p(wallet.amount(amount), 'amount'),
      facts([
        [t('from'), wallet.label(addressOf(payer))],
        ...(notice ? [] : purposeRows(purpose)),
        [t('howOften'), schedule.months > 0 && scheduleText(schedule)],
        [t('signedBy'), namesOf(wallet, request.cosigned)]
      ]),
      charge === 'reversal' && p(t('reversalHow')),
      mayObject && p(t('closingNotice'), 'bad'),
      notice?.closingDue && p(t('closingFrom', {time: when(Date.parse(notice.closingDue))})),
      mayObject && confirmation(t('object'), () => sendOrPassOn(wallet, payloads.answer(terms, 'decline'), payer)),
      mayVote && (notice?.closable ?? true) && confirmation(t('sign'), () => vote(wallet, terms)),
      signs && confirmation(t('withdrawRequest'), withdraw, '')
    ]
  };
}
