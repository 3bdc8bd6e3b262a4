// What a transaction does, in the words of a member.
import {addressOf, hex, shownName} from '../kindling/index.js';

/** @typedef {import('../kindling/codec.js').Message} Message */
/** @typedef {import('./wallet.js').Wallet} Wallet */

export const ROLE_WORDS = ['no member', 'member', 'validator', 'administrator', 'validator and administrator'];

/**
 * One line of a history.
 * @type {(wallet: Wallet, body: Message) => {title: string, units?: number, note?: string}}
 */
export function deed(wallet, body) {
  /** @param {Uint8Array} key */
  const who = key => wallet.label(addressOf(key));
  /** @type {Message[]} */
  const payments = body.transfer?.payments ?? body.inherit?.part.balances ?? [];
  const received = payments.filter(each => wallet.client.addressText(each.to) === wallet.address);
  const others = payments.filter(each => !received.includes(each));
  /** @param {Message[]} some */
  const sum = some => some.reduce((total, each) => total + each.amount, 0);
  const note = body.transfer?.reference;
  if (body.transfer && wallet.isOwn(body.sender)) {
    return {
      title: `To ${others.map(each => wallet.label(each.to)).join(', ') || 'yourself'}`,
      units: -sum(others),
      note
    };
  }
  if (received.length)
    return {title: body.inherit ? 'Carried over' : `From ${who(body.sender)}`, units: sum(received), note};
  if (body.notarisation) return {title: 'Notarised a file', note: `SHA-256 ${hex(body.notarisation).slice(0, 16)}…`};
  if (body.join) return {title: 'Joined'};
  if (body.rename) return {title: `Named a member ${shownName(body.rename.name)}`};
  if (body.setKeys) return {title: 'Set the keys and the recovery'};
  if (body.recoverKeys) return {title: `Recovery of ${who(body.recoverKeys.content.account)}`};
  if (body.memberChange) {
    const {member, role} = body.memberChange.content;
    return {title: role ? `Made ${who(member)} ${ROLE_WORDS[role]}` : `Removed ${who(member)}`};
  }
  return {title: body.transfer ? `Payment by ${who(body.sender)}` : 'Other transaction'};
}

/**
 * Everything that a signer agrees to, or that a proof shows; `isKnown` is false for a kind that it cannot describe.
 * @param {Message} body
 * @param {{address: (address: Uint8Array) => string, amount: (units: number) => string}} words
 * @returns {{rows: [string, string | false | undefined][], isKnown: boolean}}
 */
export function details(body, {address, amount}) {
  const keys = body.setKeys;
  const days = keys && keys.recoveryMillis / 86_400_000;
  const isKnown = Boolean(body.transfer ?? body.notarisation ?? keys);
  return {
    isKnown,
    rows: [
      ['Account', address(addressOf(body.sender))],
      ...(body.transfer?.payments ?? []).map((/** @type {Message} */ each) => [
        `Pays ${amount(each.amount)} to`,
        address(each.to)
      ]),
      ['Reference', body.transfer?.reference],
      ['Notarises the file with the SHA-256', body.notarisation && hex(body.notarisation)],
      ['Gives control of the account to', keys && `${keys.signers.needed} of ${keys.signers.keys.map(hex).join(', ')}`],
      ['Recovery by the administrators', keys && (days ? `after ${days} days` : 'not possible')],
      ['Does', !isKnown && 'something that only the kindling program can show'],
      ['Fee', body.fee > 0 && amount(body.fee)]
    ]
  };
}

/** @param {Wallet} wallet */
export const wordsOf = wallet => ({
  /** @param {Uint8Array} address */
  address(address) {
    const text = wallet.client.addressText(address);
    return wallet.nameOf(text) ? `${wallet.nameOf(text)} (${text})` : text;
  },
  /** @param {number} units */
  amount: units => wallet.amount(units)
});
