// Before there is a wallet: the link, new or old words, and their backup.
import {newWords, parseLink, parseWords, shownName} from '../kindling/index.js';
import {createWithLink, restoreHere, signsForAccount, takeOver, withoutInvitation} from './creation.js';
import {checkScreen} from './documents.js';
import {VERBATIM, button, field, form, h, open, p} from './dom.js';
import {t} from './language.js';
import {demand} from './refusals.js';
import {scanner, shared} from './sharing.js';

/** @typedef {import('./dom.js').Screen} Screen */
/** @typedef {(fingerprint: string) => void} OnDone */

/** The web views of Android, those of iOS, which do not name Safari, and apps that add their name. */
const IN_APP = /; wv\)|^(?!.*Safari\/).*(iPhone|iPad)|FBAN|FBAV|FB_IAB|Instagram|Line\/|MicroMessenger|Snapchat/;

/** A page that is installed on an iPhone does not name Safari either. */
const inAppWarning = () =>
  IN_APP.test(navigator.userAgent) &&
  !(/** @type {{standalone?: boolean}} */ (navigator).standalone) &&
  h('p', {class: 'card bad', role: 'alert'}, t('inApp'));

/** @type {(restore: (words: string) => unknown) => HTMLElement} */
function restoreButton(restore) {
  const typed = h('textarea', {...VERBATIM, rows: '6', required: ''});
  const content = [
    p(t('restoreTrust', {host: location.host}), 'quiet'),
    form(t('restore'), async () => restore(await parseWords(typed.value)), field(t('yourWords'), typed))
  ];
  return button(t('haveWords'), () => open({title: t('restoreTitle'), content}));
}

/** @param {OnDone} onDone */
export function codeButton(onDone) {
  const code = h('textarea', {...VERBATIM, rows: '4', required: ''});
  /** @param {string} text */
  const take = async text => onDone(await takeOver(text));
  const content = [scanner(take), form(t('continue'), () => take(code.value), field(t('pasteCode'), code))];
  return button(t('takeCode'), () => open({title: t('move'), content}));
}

/** @type {(onText: (text: string) => unknown, onDone: OnDone) => Screen} */
export function startScreen(onText, onDone) {
  const link = h('textarea', {...VERBATIM, rows: '3', required: ''});
  return {
    title: t('appName'),
    content: [
      inAppWarning(),
      p(t('begin')),
      scanner(onText),
      form(t('continue'), () => onText(link.value), field(t('pasteLink'), link)),
      restoreButton(async words => onDone(await restoreHere(words))),
      button(t('checkProof'), () => open(checkScreen()))
    ]
  };
}

/** @type {(request: string) => Screen} */
export const elsewhereScreen = request => ({
  title: t('appName'),
  link: request,
  content: [inAppWarning(), p(t('elsewhere')), shared(request, t('request')), h('a', {href: '.'}, t('continueWithout'))]
});

/**
 * For an invitation, and words that sign for an account already.
 * @type {(onChoice: (isJoining: boolean) => unknown) => Screen}
 */
export const secondAccountScreen = onChoice => ({
  title: t('welcome'),
  content: [
    p(t('hasAccount')),
    button(t('keepAccount'), () => onChoice(false), 'main'),
    button(t('joinAsNew'), () => onChoice(true))
  ]
});

/** @type {(text: string, onDone: OnDone, onAccount: OnDone) => Screen} */
export function joinScreen(text, onDone, onAccount) {
  const {invitation} = parseLink(text);
  const create = async () => onDone(await createWithLink(text, await newWords(), false));
  /** @param {string} words */
  const restore = async words => {
    /** @param {boolean} isJoining */
    const use = async isJoining =>
      isJoining
        ? onDone(await createWithLink(text, words, true))
        : onAccount(await createWithLink(withoutInvitation(text), words, true));
    return invitation && (await signsForAccount(text, words)) ? open(secondAccountScreen(use)) : use(true);
  };
  return {
    title: invitation?.name ? t('welcomeName', {name: shownName(invitation.name)}) : t('welcome'),
    content: [
      inAppWarning(),
      p(`${invitation ? `${t('invited')} ` : ''}${t('introduction')}`),
      button(t(invitation ? 'join' : 'create'), create, 'main'),
      restoreButton(restore),
      codeButton(onDone)
    ]
  };
}

/** @param {string} words */
export const wordList = words =>
  h('ol', {class: 'card words', lang: 'en', translate: 'no'}, ...words.split(' ').map(word => h('li', {}, word)));

/** @type {(words: string, onDone: () => unknown) => Screen} */
export function backUpScreen(words, onDone) {
  const [first, second] = crypto.getRandomValues(new Uint8Array(2));
  const asked = [1 + (first % 12), 13 + (second % 12)].map(position => ({
    position,
    input: h('input', {...VERBATIM, required: ''})
  }));
  const confirm = () => {
    for (const {position, input} of asked) {
      demand(input.value.trim().toLowerCase() === words.split(' ')[position - 1], t('wrongWord', {position}));
    }
    return onDone();
  };
  const test = form(t('confirm'), confirm, ...asked.map(({position, input}) => field(t('word', {position}), input)));
  return {
    title: t('writeDown'),
    content: [
      p(t('whyWords')),
      wordList(words),
      button(t('writtenDown'), () => open({title: t('checkPaper'), content: [test]}), 'main')
    ]
  };
}
