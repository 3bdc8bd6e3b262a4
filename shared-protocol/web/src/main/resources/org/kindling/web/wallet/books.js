// What the wallet keeps of the club's books: the totals, who signs for the treasury, and what waits for an answer.
import {claimedSigners, storedKeysOf} from '../kindling/books.js';
import {addressOf, charges, fromHex, hex, keysOf, listRequests, readBooks, standingOf} from '../kindling/index.js';
import {transactionOf} from '../kindling/outbox.js';
import {isRefusal} from '../kindling/peers.js';
import {onDemand} from './modules.js';
import {keptAccounts} from './takeover.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */

const partnersModule = () => onDemand(import('./partners.js'));
/**
 * @typedef {object} Control of the treasury
 * @property {import('../kindling/books.js').Standing} standing
 * @property {string[]} signers in hex
 * @property {number} needed
 * @property {string} [named] the stored signers, joined
 */
/**
 * @typedef {import('../kindling/books.js').Books & {control?: Control, isProposed?: boolean}} KeptBooks `isProposed`:
 *     whether administrators want the account of this wallet's key to be the treasury
 */

/** @type {(wallet: Wallet, treasury: Uint8Array) => Promise<Control>} */
async function controlOf({client, stored}, treasury) {
  const standing = await standingOf(client, treasury);
  const known = stored.books?.control;
  if (known?.standing.keyChanges === standing.keyChanges && known.standing.isRecovering === standing.isRecovering) {
    // A signer that replaces its own key changes nothing in the treasury's account.
    const isSame = !standing.keyChanges || (await claimedSigners(client, treasury)).join() === known.signers.join();
    if (isSame) return {...known, standing};
  }
  const {keys, needed} = (await keysOf(client, treasury)).signers;
  const named = standing.keyChanges ? (await storedKeysOf(client, treasury)).signers.keys : keys;
  return {standing, signers: keys.map(hex), needed, named: named.map(hex).join()};
}

/** @param {Wallet} wallet */
async function isProposed({client, key}) {
  const own = hex(key.publicKey);
  const {proposal} = await client.ask(peer => peer.json(`/v1/settings/treasury?member=${own}`));
  return Boolean(proposal && !proposal.voters.includes(own));
}

/** An account that may no longer be read gives nothing. @type {<T>(list: Promise<T[]>) => Promise<T[]>} */
const unlessRefused = list => list.catch(error => (isRefusal(error) ? [] : Promise.reject(error)));

/**
 * How many must sign, for each account that was ever opened here and for which the key still signs.
 * @type {(wallet: Wallet) => Promise<Record<string, number>>}
 */
async function stillSigned({client, key, account: shown, stored}) {
  /** @param {string} account */
  const ifSigner = async account => {
    const {keys, needed} = (await keysOf(client, fromHex(account))).signers;
    return keys.map(hex).includes(hex(key.publicKey)) ? [[account, needed]] : [];
  };
  const all = new Set([...(stored.shared ?? []), ...(stored.proven?.hasSigners ? [hex(shown)] : [])]);
  return Object.fromEntries((await Promise.all([...all].map(each => unlessRefused(ifSigner(each))))).flat());
}

/**
 * Whether an entry that cannot be proven sets the signers that the treasury has now.
 * @type {(entry: import('../kindling/outbox.js').Entry, books: KeptBooks) => boolean}
 */
function isHandedOver(entry, {treasury, control}) {
  if (entry.code !== 'no-access' || entry.sender !== treasury?.key) return false;
  const {needed, keys = []} = transactionOf(entry).body.setKeys?.signers ?? {};
  return needed === control?.needed && [control?.signers.join(), control?.named].includes(keys.map(hex).join());
}

/**
 * Whether the treasury's signers consent to a request in the payer's place.
 * @type {(wallet: Wallet, terms: import('../kindling/schema.js').Fields<'Request'>) => boolean}
 */
export const isForTreasury = (wallet, terms) =>
  wallet.has('reversals') &&
  wallet.client.addressText(terms.payee) === wallet.stored.books?.treasury?.address &&
  Boolean(charges.chargeOf(terms) ?? wallet.stored.kept?.some(({key}) => key === hex(terms.payer)));

/** @param {Wallet} wallet */
export async function loadBooks(wallet) {
  const {client} = wallet;
  /** @type {KeptBooks | undefined} */
  const books = await readBooks(client);
  if (!books) return;
  if (books.treasury) books.control = await controlOf(wallet, fromHex(books.treasury.key));
  else if (wallet.stored.proven?.role) books.isProposed = await isProposed(wallet);
  const partners = wallet.stored.proven?.pledges ? await (await partnersModule()).listPartners(client) : [];
  const opened = wallet.stored.shared ?? [];
  const needed = await stillSigned(wallet);
  const kept = books.control?.signers.includes(hex(wallet.key.publicKey)) ? await keptAccounts(client) : [];
  await wallet.store(({outbox}) => ({
    books,
    partners,
    kept,
    needed,
    shared: opened.filter(account => account in needed),
    outbox: outbox.filter(entry => !isHandedOver(entry, books))
  }));
  /** @type {import('../kindling/requests.js').ProvenRequest[]} */
  const requests = [];
  for (const key of wallet.accounts) {
    const address = client.addressText(addressOf(fromHex(key)));
    /** @param {import('../kindling/schema.js').Fields<'Request'>} terms */
    const only = terms =>
      hex(terms.payer) === key || (isForTreasury(wallet, terms) && !wallet.accounts.includes(hex(terms.payer)));
    const owed = listRequests(client, address, {alive: true, only});
    requests.push(...(await unlessRefused(owed)));
  }
  await wallet.store(() => ({requests}));
}
