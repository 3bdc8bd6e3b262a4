// What a transaction does, in the words of a member.
import {addressOf, hex, shownName} from '../kindling/index.js';
import {t} from './language.js';

/** @import {Fields} from '../kindling/schema.js' */
/** @typedef {import('./wallet.js').Wallet} Wallet */

export const ROLE_WORDS = [t('roleNone'), t('roleMember'), t('roleValidator'), t('roleAdmin'), t('roleBoth')];

/**
 * One line of a history.
 * @type {(wallet: Wallet, body: Fields<'Body'>) => {title: string, units?: number, note?: string}}
 */
export function deed(wallet, body) {
  /** @param {Uint8Array} key */
  const who = key => wallet.label(addressOf(key));
  const payments = body.transfer?.payments ?? body.inherit?.part.balances ?? [];
  const received = payments.filter(each => wallet.client.addressText(each.to) === wallet.address);
  const others = payments.filter(each => !received.includes(each));
  /** @param {Fields<'Payment'>[]} some */
  const sum = some => some.reduce((total, each) => total + each.amount, 0);
  const note = body.transfer?.reference;
  if (body.transfer && wallet.isOwn(body.sender)) {
    const name = others.map(each => wallet.label(each.to)).join(', ');
    return {title: name ? t('toName', {name}) : t('toYourself'), units: -sum(others), note};
  }
  if (received.length)
    return {
      title: body.inherit ? t('carriedOver') : t('fromName', {name: who(body.sender)}),
      units: sum(received),
      note
    };
  if (body.notarisation) return {title: t('notarised'), note: `SHA-256 ${hex(body.notarisation).slice(0, 16)}…`};
  if (body.join) return {title: t('joined')};
  if (body.rename) return {title: t('named', {name: shownName(body.rename.name)})};
  if (body.setKeys) return {title: t('keysSet')};
  if (body.recoverKeys) return {title: t('recoveryOf', {name: who(body.recoverKeys.content.account)})};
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
 * @param {{address: (address: Uint8Array) => string, amount: (units: number) => string}} words
 * @returns {{rows: [string, string | false | undefined][], isKnown: boolean}}
 */
export function details(body, {address, amount}) {
  const keys = body.setKeys;
  const days = keys && keys.recoveryMillis / 86_400_000;
  const isKnown = Boolean(body.transfer ?? body.notarisation ?? keys);
  /** @type {(each: Fields<'Payment'>) => [string, string]} */
  const payment = each => [t('paysTo', {amount: amount(each.amount)}), address(each.to)];
  return {
    isKnown,
    rows: [
      [t('account'), address(addressOf(body.sender))],
      ...(body.transfer?.payments ?? []).map(payment),
      [t('reference'), body.transfer?.reference],
      [t('notarisesHash'), body.notarisation && hex(body.notarisation)],
      [
        t('givesControl'),
        keys && t('someOf', {count: keys.signers.needed, keys: keys.signers.keys.map(hex).join(', ')})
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
  /** @param {number} units */
  amount: units => wallet.amount(units)
});
