// What the removal of a member does to money and keys; the forecast of a peer says what it does to blocks.
import {purpose} from '../../kindling/payloads.js';
import {accountOf, holderOf, treasuryIn} from './club.js';
import {plan} from './plan.js';
import {writeOffPlan} from './write-off.js';

/** @import {Account, Club} from './club.js' */
/** @typedef {import('./plan.js').Objection<'signs-for-another' | 'debt-uncertain' | 'locks-treasury'>} Objection */

/** @type {(club: Club, member: string, account: Account) => boolean} */
function locks(club, member, {signers, needed}) {
  const able = signers.map(key => holderOf(club, key)).filter(key => accountOf(club, key)?.role !== 'none');
  return able.includes(member) && able.filter(key => key !== member).length < needed;
}

/**
 * The other members, also former ones, whose accounts need a key of this one.
 * @type {(club: Club, member: string) => string[]}
 */
export function lockedMembers(club, member) {
  return club.accounts
    .filter(({key}) => key !== member && key !== club.treasury)
    .filter(each => locks({...club, accounts: club.accounts.filter(other => other !== each)}, member, each))
    .map(({key}) => key);
}

/**
 * Whether the key to which a member has moved its account also signs for the treasury.
 * @type {(club: Club, member: string) => boolean}
 */
export function signsWithLaterKey(club, member) {
  const [key, ...more] = accountOf(club, member)?.signers ?? [];
  return member !== club.treasury && key !== member && !more.length && treasuryIn(club).signers.includes(key);
}

/**
 * @param {Club} club
 * @param {string} member
 * @param {import('./write-off.js').Debtor} [debtor] the member, if its debt is to be written off
 * @returns {import('./plan.js').Plan<Objection>} its payload is the write-off
 */
export function removalPlan(club, member, debtor) {
  /** @type {Objection[]} */
  const objections = club.accounts
    .filter(({key, signers}) => key !== member && key !== club.treasury && signers.includes(member))
    .map(({key}) => ({reason: 'signs-for-another', key}));
  const writeOff = debtor && writeOffPlan(debtor, {purpose: purpose({kind: 'write-off'})});
  if (writeOff?.refusal?.reason === 'debt-uncertain') {
    objections.push({reason: 'debt-uncertain', key: member, refuses: true});
  }
  if (locks(club, member, treasuryIn(club))) objections.push({reason: 'locks-treasury', key: club.treasury});
  return plan(writeOff?.payloads ?? [], objections);
}
