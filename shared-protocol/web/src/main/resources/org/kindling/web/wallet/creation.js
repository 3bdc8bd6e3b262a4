// The ways in which a wallet comes into this browser: with a link, with the words alone, or with a code.
import {Client, Key, entries, fromHex, keyOfWords, linkText, parseLink} from '../kindling/index.js';
import {Peer} from '../kindling/peers.js';
import {isPast, stateOf} from '../kindling/state.js';
import {parseCode} from './handover.js';
import {t} from './language.js';
import {merged, migrate} from './migration.js';
import {originFirst} from './origin.js';
import {Refusal, demand, hasCode} from './refusals.js';
import * as storage from './storage.js';
import {offeredAccount} from './takeover.js';

const PATIENCE_MILLIS = 3_000;
/** Signs in without knowing the network; see docs/protocol/proofs.md. */
const ANY_NETWORK = '0'.repeat(64);

/** The uses of a withdrawn invitation; see docs/protocol/theory.md. */
const WITHDRAWN = 2 ** 52 - 1;

/** A wallet in a child has no words of its own, and never those of the parent. @param {string} words */
export const isDerived = words => /^[0-9a-f]{64}$/.test(words);

/** @param {string} words */
const keyOf = async words => (isDerived(words) ? Key.of(words) : keyOfWords(words));

const usedUp = (uses = 1) => t(uses > 1 ? 'invitationFull' : 'invitationUsed');

/**
 * Spares a newcomer the 24 words if the invitation is spent. Without a proof, the ledger's answer to the join says so.
 * @type {(client: Client, link: import('../kindling/schema.js').Fields<'WalletLink'>) => Promise<void>}
 */
async function requireOpen(client, {invitation}) {
  // A private network has checked it at the sign-in.
  if (!invitation || !isCommunity(client)) return;
  const key = new Key(invitation.seed).publicKey;
  const proven = await client.prove([entries.uses(key)]).catch(() => undefined);
  if (!proven) return;
  const uses = stateOf(proven).uses(key);
  demand(uses !== WITHDRAWN && !isPast(invitation.last, proven.header.height, Date.now()), t('invitationOver'));
  demand(uses < invitation.uses, usedUp(invitation.uses));
}

/** Whether everyone reads, and only members write. @param {Client} client */
export const isCommunity = client => client.charter.rules.membership?.access === 1;

/** @type {(text: string, words: string, isBackedUp: boolean, account?: string) => Promise<storage.Stored>} */
async function connected(text, words, isBackedUp, account) {
  const link = parseLink(text);
  const key = await keyOf(words);
  const ordered = linkText({...link, peers: originFirst(link.peers)});
  const client = await Client.connect(ordered, {
    key,
    account: account ? fromHex(account) : undefined,
    patienceMillis: PATIENCE_MILLIS
  }).catch(error => {
    throw hasCode(error, 'invitation-used-up') ? new Refusal(usedUp(link.invitation?.uses)) : error;
  });
  if (!isBackedUp) await requireOpen(client, link);
  const offered = await offeredAccount(client, link);
  return {
    words,
    isBackedUp,
    seed: key.seed(),
    client: client.save(),
    // Another peer could name the account of an accomplice; the host of the page is trusted for the code anyway.
    account: offered ?? account ?? client.peers.all.find(peer => peer.url === location.origin)?.account,
    invitation: link.invitation && text,
    ...(offered && {takesOver: true}),
    outbox: [],
    history: [],
    members: [],
    invitations: []
  };
}

/** @type {(fingerprint: string, change: (stored?: storage.Stored) => storage.Stored) => Promise<string>} */
async function keep(fingerprint, change) {
  await migrate();
  await storage.update(fingerprint, change);
  navigator.storage?.persist?.();
  return fingerprint;
}

/** @type {(text: string) => string} */
function withOrigin(text) {
  const link = parseLink(text);
  return linkText({...link, peers: [...new Set([location.origin, ...link.peers])]});
}

/** @type {(text: string) => string} */
export const withoutInvitation = text => linkText({...parseLink(text), invitation: undefined});

/**
 * Fails if a private network does not let these words in by this link.
 * @type {(link: string, words: string) => Promise<Client>}
 */
export const signIn = async (link, words) =>
  Client.connect(link, {key: await keyOf(words), patienceMillis: PATIENCE_MILLIS});

/**
 * Whether a peer says that these words sign for the account of another key, as after a change of keys.
 * @type {(link: string, words: string) => Promise<boolean>}
 */
export async function signsForAccount(link, words) {
  try {
    return (await signIn(withoutInvitation(link), words)).peers.all.some(peer => peer.account);
  } catch (error) {
    if (hasCode(error, 'not-a-member')) return false;
    throw error;
  }
}

/**
 * @param {string} link
 * @param {string} words
 * @param {boolean} isBackedUp
 * @returns {Promise<string>} the fingerprint
 */
export async function createWithLink(link, words, isBackedUp) {
  const created = await connected(link, words, isBackedUp);
  // Another tab may have been faster, and its words may be written down already.
  return keep(created.client.fingerprint, stored => stored ?? created);
}

/** Takes the network from the host of this page, which is trusted for the code anyway. @param {string} words */
export async function restoreHere(words) {
  const host = new Peer(location.origin, {fingerprint: ANY_NETWORK, key: await keyOfWords(words)});
  const {link} = await host.json('/v1/wallets').catch(error => {
    if (hasCode(error, 'not-a-member')) throw new Refusal(t('restoreStranger'));
    const [url] = (hasCode(error, 'misdirected') && /https?:\/\/[^\s;]+/.exec(error.message)) || [];
    if (url) throw new Refusal(t('restoreElsewhere', {url}));
    if (hasCode(error, 'unreachable') || error.status === 404) return {};
    throw error;
  });
  demand(link, t('restoreNeedsLink', {host: location.host}));
  const restored = await connected(withOrigin(link), words, true);
  return keep(restored.client.fingerprint, stored => {
    demand(!stored || stored.seed === restored.seed, t('otherWallet'));
    return stored ?? restored;
  });
}

/** Can be repeated, also in a browser that has the wallet already. @param {string} code */
export async function takeOver(code) {
  const {words, link, account, outbox} = parseCode(code);
  const moved = {...(await connected(withOrigin(link), words, true, account)), outbox};
  return keep(moved.client.fingerprint, stored => {
    demand(!stored || stored.seed === moved.seed, t('otherWallet'));
    return merged(stored, moved);
  });
}
