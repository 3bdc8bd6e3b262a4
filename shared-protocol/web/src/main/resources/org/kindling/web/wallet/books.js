// What the wallet keeps of the club's books: the totals, who signs for the treasury, and what waits for an answer.
import {addressOf, fromHex, hex, keysOf, listRequests, readBooks, standingOf} from '../kindling/index.js';
import {isRefusal} from '../kindling/peers.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/**
 * @typedef {object} Control of the treasury
 * @property {import('../kindling/books.js').Standing} standing
 * @property {string[]} signers in hex
 * @property {number} needed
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
    return {...known, standing};
  }
  const {keys, needed} = (await keysOf(client, treasury)).signers;
  return {standing, signers: keys.map(hex), needed};
}

/** @param {Wallet} wallet */
async function isProposed({client, key}) {
  const own = hex(key.publicKey);
  const {proposal} = await client.ask(peer => peer.json(`/v1/settings/treasury?member=${own}`));
  return Boolean(proposal && !proposal.voters.includes(own));
}

/** Those of the accounts that were ever opened here for which the key still signs. @param {Wallet} wallet */
async function stillShared({client, key, stored}) {
  /** @param {string} account */
  const ifSigner = account =>
    keysOf(client, fromHex(account)).then(
      ({signers}) => (signers.keys.map(hex).includes(hex(key.publicKey)) ? [account] : []),
      error => (isRefusal(error) ? [] : Promise.reject(error))
    );
  return (await Promise.all((stored.shared ?? []).map(ifSigner))).flat();
}

/** @param {Wallet} wallet */
export async function loadBooks(wallet) {
  const {client} = wallet;
  /** @type {KeptBooks | undefined} */
  const books = await readBooks(client);
  if (!books) return;
  if (books.treasury) books.control = await controlOf(wallet, fromHex(books.treasury.key));
  else if (wallet.stored.proven?.role) books.isProposed = await isProposed(wallet);
  const shared = await stillShared(wallet);
  await wallet.store(() => ({books, shared}));
  /** @type {import('../kindling/requests.js').ProvenRequest[]} */
  const requests = [];
  for (const key of wallet.accounts) {
    const address = client.addressText(addressOf(fromHex(key)));
    requests.push(...(await listRequests(client, address, {alive: true, only: terms => hex(terms.payer) === key})));
  }
  await wallet.store(() => ({requests}));
}
