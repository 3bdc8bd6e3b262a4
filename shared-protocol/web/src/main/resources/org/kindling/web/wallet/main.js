// Starts the wallet, and follows the wallet link or request with which it was opened.
import {hex, linkText, parseLink} from '../kindling/index.js';
import {signIn, signsForAccount, takeOver} from './creation.js';
import {changed, h, open, restart} from './dom.js';
import {isCode} from './handover.js';
import {homeScreen} from './home.js';
import {language, t} from './language.js';
import {migrate} from './migration.js';
import {onDemand} from './modules.js';
import {setHome, wallets} from './navigation.js';
import {lastingOrigin, originFirst} from './origin.js';
import {payScreen} from './pay.js';
import {accountScreen} from './recovery.js';
import {sentence} from './refusals.js';
import {backUpScreen, elsewhereScreen, joinScreen, secondAccountScreen, startScreen} from './start.js';
import * as storage from './storage.js';
import {Wallet} from './wallet.js';
import '../lib/qr.js';

const chequesModule = () => onDemand(import('./cheques.js'));
const tillModule = () => onDemand(import('./till.js'));

/** @type {Wallet | undefined} */
let wallet;

/**
 * Shows the wallet that was used last.
 * @param {string} [request] for a payment
 */
function start(request) {
  wallet?.close();
  const [fingerprint] = storage.networks();
  const opened = (wallet = fingerprint ? new Wallet(fingerprint, update) : undefined);
  if (!opened)
    return restart(startScreen(async text => (isCode(text) ? use(await takeOver(text)) : follow(text)), use));
  setHome(() => restart(homeScreen(opened, start)));
  if (opened.stored.isBackedUp) {
    opened.run();
    restart(homeScreen(opened, start));
    return request && open({...payScreen(opened, request), link: request});
  }
  const screen = backUpScreen(opened.stored.words, async () => {
    await opened.store(() => ({isBackedUp: true}));
    start(request);
  });
  return restart({...screen, link: request});
}

/** Shows what is stored. Another tab may have removed the wallet, or opened another account. */
function update() {
  if (wallet && !wallet.matches(storage.read(wallet.fingerprint))) start();
  else changed();
}

/** @type {(fingerprint: string, request?: string) => void} */
function use(fingerprint, request) {
  storage.use(fingerprint);
  start(request);
}

/** Only the host of the page is believed which account the words open; elsewhere the member names it. */
function useAccount(/** @type {string} */ fingerprint) {
  use(fingerprint);
  if (wallet && !wallet.stored.account) open(accountScreen(wallet, start));
}

/** @param {string} text a wallet link, or a request for a payment */
async function follow(text) {
  if (text.includes('#pay=')) {
    const network = new URLSearchParams(text.slice(text.indexOf('#') + 1)).get('network') ?? '-';
    const known = storage.networks().find(fingerprint => fingerprint.startsWith(network));
    return known ? use(known, text) : restart(elsewhereScreen(text));
  }
  const link = parseLink(text);
  const fingerprint = hex(link.fingerprint);
  const stored = storage.read(fingerprint);
  if (!stored) {
    const origin = await lastingOrigin(link.peers);
    if (origin) return location.replace(linkText(link, `${origin}/`));
    return restart({...joinScreen(text, use, useAccount), link: text});
  }
  wallet?.close();
  const client = renewed(stored.client, link);
  /** @param {boolean} isJoining */
  const keep = isJoining =>
    storage.update(fingerprint, now => {
      if (!now || !isJoining || now.proven?.role) return now && {...now, client};
      const outbox = now.outbox.filter(entry => entry.state !== 'refused');
      const own = now.account && {account: undefined, proven: undefined, history: []};
      return {...now, ...own, client, invitation: text, outbox};
    });
  /** @param {boolean} isJoining */
  const choose = async isJoining => {
    // With a spent invitation, the wallet would be left without any account.
    if (isJoining) await signIn(text, stored.words);
    await keep(isJoining);
    return isJoining ? use(fingerprint) : useAccount(fingerprint);
  };
  // After a change of keys, the key of a member has no role of its own.
  const mayJoin = link.invitation && !stored.proven?.role;
  if (mayJoin && (stored.account || (!stored.invitation && (await signsForAccount(text, stored.words))))) {
    return restart({...secondAccountScreen(choose), link: text});
  }
  await keep(Boolean(link.invitation));
  return use(fingerprint);
}

/**
 * Takes the peers of a link. Anyone can make one, so its validators count only if the user agrees.
 * @param {storage.Stored['client']} saved
 * @param {import('../kindling/schema.js').Fields<'WalletLink'>} link
 * @returns {storage.Stored['client']}
 */
function renewed(saved, link) {
  const electorate = hex(link.electorate ?? []);
  const isOther = link.slot > saved.trust.slot && electorate !== '';
  const isWanted = isOther && storage.read(saved.fingerprint)?.needsLink && confirm(t('trustLink'));
  return {
    ...saved,
    peers: [...new Set([...originFirst(saved.peers).slice(0, 12), ...link.peers])],
    trust: isWanted ? {electorate, slot: link.slot} : saved.trust
  };
}

async function route() {
  const {hash, href} = location;
  try {
    await migrate();
    await storage.load();
    if (/^#(join|pay)=/.test(hash)) await follow(href);
    else start();
    if (hash.startsWith('#till=')) open((await tillModule()).tillScreen(wallet, href));
    if (hash.startsWith('#tab=') && wallet) open((await chequesModule()).resumeScreen(wallet, href));
  } catch (error) {
    const notice = sentence(error);
    restart({
      title: t('appName'),
      link: href,
      content: [h('p', {class: 'bad', role: 'alert'}, notice), h('a', {href: '.'}, t('continue'))]
    });
  }
}

Object.assign(wallets, {use, follow});
document.documentElement.lang = language;
// An entry of the history with a state was made by this page, and its link was followed before.
addEventListener('hashchange', () => location.hash && !history.state && route());
addEventListener('online', () => wallet?.refresh());
storage.onChange(update);
document.addEventListener('visibilitychange', () => document.hidden || wallet?.refresh());
route();
// Lets the page open while its host is gone; browsers allow that only with HTTPS.
navigator.serviceWorker?.register('worker.js').catch(() => undefined);
