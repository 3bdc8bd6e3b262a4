// Before there is a wallet: the link, new or old words, and their backup.
import {Client, check, hex, keyOfWords, newWords, parseLink, parseWords, shownName} from '../kindling/index.js';
import {checkScreen} from './documents.js';
import {VERBATIM, button, field, form, h, open, p} from './dom.js';
import {migrate} from './migration.js';
import {scanner, shared} from './sharing.js';
import * as storage from './storage.js';

/** @typedef {import('./dom.js').Screen} Screen */

/** @type {(onText: (text: string) => unknown) => Screen} */
export function startScreen(onText) {
  const link = h('textarea', {...VERBATIM, rows: '3', required: ''});
  return {
    title: 'Kindling wallet',
    content: [
      p('To begin, open the link that your treasurer gave you, or scan its code with the camera.'),
      scanner(onText),
      form('Continue', () => onText(link.value), field('Or paste the link here', link)),
      button('Check a proof', () => open(checkScreen()))
    ]
  };
}

/** @type {(request: string) => Screen} */
export const elsewhereScreen = request => ({
  title: 'Kindling wallet',
  link: request,
  content: [
    p('This request is for a wallet that is not in this browser. Copy it, and paste it under “Pay” in yours.'),
    shared(request, 'Request'),
    h('a', {href: '.'}, 'Continue without it')
  ]
});

/** @type {(text: string, onDone: (fingerprint: string) => void) => Screen} */
export function joinScreen(text, onDone) {
  const link = parseLink(text);
  const fingerprint = hex(link.fingerprint);
  /** @type {(words: string, isBackedUp: boolean) => Promise<void>} */
  const create = async (words, isBackedUp) => {
    const key = await keyOfWords(words);
    const client = await Client.connect(text, {key, patienceMillis: 3_000});
    const created = {
      words,
      isBackedUp,
      seed: key.seed(),
      client: client.save(),
      invitation: link.invitation && text,
      outbox: [],
      history: [],
      members: [],
      invitations: []
    };
    // Another tab may have been faster, and its words may be written down already.
    await migrate();
    await storage.update(fingerprint, stored => stored ?? created);
    navigator.storage?.persist?.();
    onDone(fingerprint);
  };
  const typed = h('textarea', {...VERBATIM, rows: '6', required: ''});
  const restore = form(
    'Restore',
    async () => create(await parseWords(typed.value), true),
    field('Your 24 words', typed)
  );
  return {
    title: link.invitation?.name ? `Welcome, ${shownName(link.invitation.name)}` : 'Welcome',
    content: [
      p(
        `${link.invitation ? 'You are invited. ' : ''}This page becomes your wallet: you see your balance, pay and` +
          ' get paid. There is no password, and your key never leaves this device.'
      ),
      button(link.invitation ? 'Join' : 'Create a wallet', async () => create(await newWords(), false), 'main'),
      button('I already have 24 words', () => open({title: 'Restore a wallet', content: [restore]}))
    ]
  };
}

/** @param {string} words */
export const wordList = words => h('ol', {class: 'card words'}, ...words.split(' ').map(word => h('li', {}, word)));

/** @type {(words: string, onDone: () => unknown) => Screen} */
export function backUpScreen(words, onDone) {
  const [first, second] = crypto.getRandomValues(new Uint8Array(2));
  const asked = [first % 12, 12 + (second % 12)].map(index => ({
    index,
    input: h('input', {...VERBATIM, required: ''})
  }));
  const confirm = () => {
    for (const {index, input} of asked) {
      check(
        input.value.trim().toLowerCase() === words.split(' ')[index],
        'bad-words',
        `Word ${index + 1} is another one. Go back, and compare your paper.`
      );
    }
    return onDone();
  };
  const test = form('Confirm', confirm, ...asked.map(({index, input}) => field(`Word ${index + 1}`, input)));
  return {
    title: 'Write down these words',
    content: [
      p(
        'Browsers delete what pages store, sometimes after a week. Then only these words bring your' +
          ' money back. Show them to no one.'
      ),
      wordList(words),
      button('I have written them down', () => open({title: 'Check your paper', content: [test]}), 'main')
    ]
  };
}
