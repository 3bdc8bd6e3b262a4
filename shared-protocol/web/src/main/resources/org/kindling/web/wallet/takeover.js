// An invitation that takes over an account which the treasury keeps.
import {present} from '../kindling/codec.js';
import {Client, Key, charges, credentialOf, hex, keysOf, listMembers, parseLink, shownName} from '../kindling/index.js';
import {signedAsync} from '../kindling/messages.js';
import {isRefusal} from '../kindling/peers.js';
import {hasFeature} from '../kindling/state.js';
import {t} from './language.js';
import {Refusal, demand} from './refusals.js';

/** @typedef {{key: string, takeover?: {invitation: string, voters: string[], missing: number}}} Kept */

/** By the word of a peer. @type {(client: Client) => Promise<Kept[]>} */
export const keptAccounts = async client =>
  hasFeature(await client.version(), 'kept-accounts') ? (await client.ask(peer => peer.json('/v1/kept'))).accounts : [];

/**
 * The first key of the account that a link takes over, if there is one.
 * @type {(client: Client, link: import('../kindling/schema.js').Fields<'WalletLink'>) => Promise<string | undefined>}
 */
export async function offeredAccount(client, {invitation}) {
  if (!invitation?.name) return undefined;
  const key = hex(new Key(invitation.seed).publicKey);
  const offered = (await keptAccounts(client)).find(each => each.takeover?.invitation === key);
  if (!offered) return undefined;
  demand(!offered.takeover?.missing, t('takeoverUnsigned'));
  // A peer could name the account of an accomplice.
  const member = (await listMembers(client)).find(each => each.key === offered.key);
  demand(member?.name === shownName(invitation.name), t(member ? 'invitationOver' : 'catchingUp'));
  return offered.key;
}

/**
 * Fails until the wallet's key is proven to sign for the account, and sends what that needs.
 * @type {(wallet: import('./wallet.js').Wallet, link: string) => Promise<void>}
 */
export async function finishTakeover(wallet, text) {
  const {key, account, client} = wallet;
  // With private debts it cannot read the account yet.
  const keys = await keysOf(client, account).catch(error => (isRefusal(error) ? undefined : Promise.reject(error)));
  if (keys?.signers.keys.map(hex).join() === hex(key.publicKey)) return wallet.store(() => ({takesOver: false}));
  const link = parseLink(text);
  if ((await keptAccounts(client)).some(each => each.key === hex(account))) {
    const guest = new Client(client.save(), {key, credential: credentialOf(link, key.publicKey), timeoutMillis: 0});
    const approver = new Key(present(link.invitation).seed);
    const payload = await charges.takeover(client.charter.network, account, key.publicKey, approver);
    // The ledger takes only one, however often it is sent.
    await guest.submit(await signedAsync({body: await guest.draft(payload, key.publicKey)}, key));
  }
  throw new Refusal(t('takingOver'));
}
