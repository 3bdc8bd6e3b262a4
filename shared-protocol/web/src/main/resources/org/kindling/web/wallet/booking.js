// Deposits, expenses, write-offs and corrections, which the treasury pays to a member.
import {present} from '../kindling/codec.js';
import {payloads} from '../kindling/index.js';
import {checkWriteOffs} from './debts.js';
import {KIND_WORDS, purposeRows} from './deeds.js';
import {form, open, p} from './dom.js';
import {actingFor, amountPart, memberPart, nameOf, purposePart, reviewScreen} from './fields.js';
import {t, typedAmount} from './language.js';
import {filePart, fileRow} from './picker.js';
import {importedBefore, releasesTwin, repetition, requestsOf} from './repeats.js';
import {waitingButton} from './requests.js';
import {sendOrPassOn} from './signing.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Screen} Screen */
/** @typedef {import('../kindling/members.js').Member} Member */

/**
 * @param {Wallet} wallet
 * @param {'deposit' | 'expense' | 'write-off' | 'correction'} kind
 * @param {Member} [member] otherwise the form asks for one
 * @returns {Screen}
 */
export function bookingScreen(wallet, kind, member) {
  const account = present(wallet.treasury);
  const all = wallet.stored.members.filter(each => !each.isMachine && !each.isTreasury);
  const who = memberPart(wallet, t('member'), member ? [member] : all);
  const debt = kind === 'write-off' && member?.debt;
  const amount = amountPart(wallet, t('amount'), debt ? typedAmount(wallet.client.unit, debt) : '');
  const why = purposePart(wallet, [kind]);
  const attachment = filePart(wallet);
  const review = async () => {
    const payment = {to: wallet.client.parseAddress(who.read().address), amount: amount.read()};
    const purpose = why.read();
    const payload = payloads.booking([payment], purpose);
    await checkWriteOffs(wallet, payload, account);
    const requests = wallet.signersNeeded(account) > 1 ? await requestsOf(wallet, account) : [];
    const order = {...payment, reference: purpose.reference, hasTwin: await releasesTwin(wallet, account, [payment])};
    const {text, waiting} = repetition(wallet, account, order, requests) ?? {};
    const imported = await importedBefore(wallet, {payer: account, payee: payment.to, amount: payment.amount, purpose});
    const file = await attachment.read();
    open(
      reviewScreen(wallet, {
        account,
        units: payment.amount,
        rows: [[t('to'), nameOf(wallet, who.read())], ...purposeRows(purpose), fileRow(file)],
        notes: [text && p(text, 'bad'), imported && p(imported, 'bad'), waiting && waitingButton(wallet, waiting)],
        label: t('book'),
        action: () => sendOrPassOn(wallet, payload, account, {file})
      })
    );
  };
  /** @type {Record<typeof kind, import('./language.js').TextName>} */
  const hints = {deposit: 'depositHow', expense: 'expenseHow', 'write-off': 'writeOffHow', correction: 'correctionHow'};
  return {
    title: KIND_WORDS[payloads.KINDS.indexOf(kind)],
    content: [
      actingFor(wallet, account),
      p(t(hints[kind])),
      form(t('review'), review, ...who.content, ...amount.content, ...why.content, ...attachment.content)
    ]
  };
}
