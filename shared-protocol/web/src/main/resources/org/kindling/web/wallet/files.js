// The club's documents, the files of a payment or a request, and the screen of one file.
import {addressOf, fileRecords, files, fromHex, hex, isOpen} from '../kindling/index.js';
import {pause} from '../kindling/waiting.js';
import * as contents from './contents.js';
import {button, confirmation, facts, fill, folded, h, open, p, part} from './dom.js';
import {reviewScreen} from './fields.js';
import {shownSize, t, when} from './language.js';
import {goHome} from './navigation.js';
import {FILE_BYTES_MAX, checkSize, filePart} from './picker.js';
import {pictureOf} from './pictures.js';
import {demand, sentence, sentenceOf} from './refusals.js';
import {download} from './sharing.js';

/** @typedef {import('./wallet.js').Wallet} Wallet */
/** @typedef {import('./dom.js').Child} Child */
/** @typedef {import('./dom.js').Screen} Screen */
/** @typedef {import('./uploads.js').Upload} Upload */
/** @typedef {import('../kindling/files.js').ProvenFile} ProvenFile */
/** @typedef {ProvenFile & {ids: string[]}} Shown one file, which a split bill has once for each of its requests */

const LIST_MILLIS = 10_000;
const COPIES_MILLIS = 3_000;
const PAGE_LINES = 50;
/** A line of a list names no more files. */
const LINKS_MAX = 3;
/** Such a file is fetched at once; its bytes decide whether it is shown. */
const PICTURE_NAME = /\.(jpe?g|png|gif|webp)$/i;

/** @type {(all: ProvenFile[]) => Shown[]} */
function grouped(all) {
  /** @type {Map<string, Shown>} */
  const groups = new Map();
  for (const file of all) {
    const key = [file.owner, file.sha256, file.state, file.name].join();
    groups.set(key, {...file, ids: [...(groups.get(key)?.ids ?? []), file.id]});
  }
  return [...groups.values()];
}

/** @type {(wallet: Wallet, file: ProvenFile) => string} */
const ownerOf = (wallet, file) => wallet.label(addressOf(fromHex(file.owner)));

/** @type {(wallet: Wallet, subjects: string[]) => HTMLElement[]} */
export const fileLinks = (wallet, subjects) =>
  grouped(wallet.attachments.of(subjects))
    .slice(0, LINKS_MAX)
    .map(file =>
      button(
        t('attachedBy', {file: file.name, name: ownerOf(wallet, file)}),
        () => open(fileScreen(wallet, file)),
        'plain file'
      )
    );

/** @type {(wallet: Wallet, upload: Upload) => {text: string, hasFailed?: boolean}} */
function uploadState(wallet, upload) {
  const {share, failure} = wallet.uploads.progress.get(upload.key) ?? {};
  const awaited = wallet.uploads.awaited(upload);
  if (upload.ticket && !(awaited && isOpen(awaited))) {
    const reason = upload.stage === 'payment' ? t('notAttached') : awaited?.code && sentenceOf(awaited.code);
    return {text: `${t('fileNotSent')} ${reason || ''}`, hasFailed: true};
  }
  if (failure && !upload.ticket) return {text: `${t('fileWaitsHere')} ${sentence(failure)}`, hasFailed: true};
  if (share !== undefined) return {text: t('uploading', {percent: Math.floor(100 * share)})};
  return {text: t(upload.stage === 'payment' ? 'fileFollows' : wallet.failure ? 'fileWaitsHere' : 'sending')};
}

/**
 * The files that are still on this device.
 * @param {Wallet} wallet
 * @param {(upload: Upload) => boolean} [isShown]
 */
export function uploadsPart(wallet, isShown = () => true, isLeaving = false) {
  const {uploads} = wallet;
  const firsts = () =>
    uploads.all.filter(isShown).filter((each, i, all) => all.findIndex(({content}) => content === each.content) === i);
  /** @param {Upload} upload */
  const line = upload => {
    const {text, hasFailed} = uploadState(wallet, upload);
    /** @param {'retry' | 'cancel'} step for each request of a split bill that has failed */
    const forAll = async step => {
      const same = uploads.all.filter(each => each.content === upload.content);
      for (const each of same.filter(one => isLeaving || uploadState(wallet, one).hasFailed)) await uploads[step](each);
    };
    const save = async () => {
      const bytes = await contents.read(upload.content);
      demand(bytes, t('fileNotKept'));
      download(upload.entry.name, new Uint8Array(bytes));
    };
    return h(
      'li',
      {},
      h('strong', {}, upload.entry.name),
      h('span', {class: 'quiet'}, shownSize(upload.entry.size)),
      p(isLeaving ? t('fileStays') : text, hasFailed || isLeaving ? 'bad' : 'quiet'),
      (hasFailed || isLeaving) &&
        h(
          'div',
          {class: 'row'},
          !isLeaving && upload.stage !== 'payment' && button(t('tryAgain'), () => forAll('retry')),
          button(t('save'), save),
          confirmation(t('cancel'), () => forAll('cancel'), '')
        )
    );
  };
  const element = h('ul', {class: 'list uploads'});
  const show = part(element, () => firsts().map(line));
  return {element, onChange: () => show(firsts().map(each => [each.key, each.stage, uploadState(wallet, each)]))};
}

/**
 * Repeats a task while an element is on the screen.
 * @type {(element: HTMLElement, millis: number, task: () => Promise<void>) => () => Promise<void>} begins that
 */
function whileShown(element, millis, task) {
  let isRunning = false;
  return async () => {
    if (isRunning) return;
    for (isRunning = true; element.isConnected; await pause(millis)) {
      if (!document.hidden) await task();
    }
    isRunning = false;
  };
}

/**
 * The files of a payment or a request, or else the documents, and the field for a further one.
 * @type {(wallet: Wallet, subjects?: {shown: string[], attachable: string[]}) => Pick<Screen, 'content' | 'onChange'>}
 */
export function filesPart(wallet, subjects) {
  if (subjects && !subjects.shown.length) return {content: []};
  /** @type {Shown[] | undefined} */
  let known = subjects && grouped(wallet.attachments.of(subjects.shown));
  let [failure, linesMax, changes] = ['', PAGE_LINES, wallet.attachments.changes];
  const pending = uploadsPart(wallet, ({stage, attachedTo = ''}) =>
    subjects ? subjects.shown.includes(attachedTo) : stage !== 'payment' && !attachedTo
  );
  /** @type {(state: ProvenFile['state']) => Shown[]} */
  const having = state =>
    (known ?? []).filter(file => file.state === state && !wallet.uploads.all.some(({key}) => file.ids.includes(key)));
  /** @param {Shown} file */
  const line = file =>
    h(
      'li',
      {},
      h('strong', {}, file.name),
      h('span', {class: 'quiet'}, shownSize(file.size)),
      file.state === 'present' && file.tooFew && p(copiesText(file), 'bad'),
      button(`${ownerOf(wallet, file)} · ${when(file.timeMillis)} ›`, () => open(fileScreen(wallet, file)), 'plain')
    );
  /** @param {Shown[]} some */
  const list = some => h('ul', {class: 'list'}, ...some.slice(0, linesMax).map(line));
  const older = () => {
    linesMax += PAGE_LINES;
    draw();
  };
  const lists = h('div', {class: 'stack'});
  const removedList = h('div', {});
  // Made once, so that it stays open.
  const bin = folded(t('removedFiles'), removedList);
  const showLists = part(lists, () => {
    const [present, removed] = [having('present'), having('removed')];
    fill(removedList, list(removed));
    return [
      failure && p(failure, 'bad'),
      present.length > 0 && list(present),
      !subjects && !present.length && !failure && p(t(known ? 'nothingYet' : 'checking'), 'quiet'),
      removed.length > 0 && bin,
      Math.max(present.length, removed.length) > linesMax && button(t('showOlder'), older)
    ];
  });
  const draw = () => {
    pending.onChange();
    const lines = [...having('present'), ...having('removed')].map(file => [file.ids, file.state, copiesText(file)]);
    showLists([failure, linesMax, Boolean(known), lines]);
  };
  const load = async () => {
    try {
      const all = subjects
        ? wallet.attachments.load(subjects.shown)
        : files.list(wallet.client, {documents: true, state: 'all'});
      [known, failure] = [grouped(await all), ''];
    } catch (error) {
      failure = sentence(error);
    }
    if (lists.isConnected) draw();
  };
  const add = async () => {
    const file = await picker.read();
    if (file) await wallet.uploads.add(file, subjects?.attachable ?? [undefined]);
    picker.clear();
  };
  const picker = filePart(wallet, {
    label: t(subjects ? 'attachFile' : 'addDocument'),
    isDocument: !subjects,
    action: button(t(subjects ? 'attach' : 'add'), add, 'main')
  });
  const watch = whileShown(lists, LIST_MILLIS, load);
  const onChange = () => {
    if (changes !== (changes = wallet.attachments.changes)) load();
    draw();
    watch();
  };
  const content = subjects
    ? [h('h2', {}, t('files')), pending.element, lists, ...picker.content]
    : [...picker.content, pending.element, lists];
  return {content, onChange};
}

/** @type {(wallet: Wallet) => Screen} */
export const documentsScreen = wallet => ({title: t('documents'), ...filesPart(wallet)});

/** A peer that lacks the file has checked few copies, and believes the others meanwhile. @param {ProvenFile} file */
function copiesText({copies, claimed}) {
  if (copies > 1) return t('copiesMany', {count: copies});
  if (copies === 1) return t('copiesOne');
  return claimed ? t('copiesClaimed', {count: claimed}) : t('copiesNone');
}

/** @type {(wallet: Wallet, file: Shown) => Screen} */
function fileScreen(wallet, file) {
  const {client} = wallet;
  const state = h('p', {role: 'status', class: 'quiet'});
  const frame = h('div', {class: 'stack'});
  const copies = p('');
  /** @type {Promise<Uint8Array> | undefined} */
  let loaded;
  const load = async () => {
    checkSize(file.size);
    /** @param {number} share */
    const onProgress = share => fill(state, t('downloading', {percent: Math.floor(100 * share)}));
    state.className = 'quiet';
    const bytes = await files.get(client, file.id, {onProgress, bytesMax: FILE_BYTES_MAX});
    fill(frame, await pictureOf(new Blob([Uint8Array.from(bytes)]), file.name));
    fill(state, t(client.charter.rules.voting ? 'fileVerified' : 'reported'));
    state.className = 'good';
    return bytes;
  };
  const content = () =>
    (loaded ??= load().catch(error => {
      loaded = undefined;
      fill(state);
      throw error;
    }));
  if (PICTURE_NAME.test(file.name)) {
    content().catch(error => {
      fill(state, sentence(error));
      state.className = 'bad';
    });
  }
  /** @param {ProvenFile | undefined} now */
  const showCopies = now => {
    if (!now) return;
    if (copies.textContent !== copiesText(now)) fill(copies, copiesText(now));
    copies.className = now.tooFew ? 'bad' : '';
  };
  showCopies(file);
  return {
    title: t('file'),
    onChange: whileShown(copies, COPIES_MILLIS, () => files.find(client, file.id).then(showCopies, () => undefined)),
    content: [
      frame,
      state,
      facts([
        [t('name'), file.name],
        [t('addedBy'), `${ownerOf(wallet, file)}, ${when(file.timeMillis)}`],
        [t('size'), shownSize(file.size)],
        [t('erasedOn'), file.removal && when(file.removal.erasureMillis)]
      ]),
      copies,
      button(t('save'), async () => download(file.name.replace(/.*\//, ''), await content()), 'main'),
      ...changeButtons(wallet, file),
      folded(
        t('details'),
        facts([
          [t('file'), file.id],
          ['SHA-256', file.sha256],
          [t('transaction'), file.transaction]
        ])
      )
    ]
  };
}

/** For its owner and for administrators. @type {(wallet: Wallet, file: Shown) => Child[]} */
function changeButtons(wallet, file) {
  const {isAdmin, key, client} = wallet;
  const owner = fromHex(file.owner);
  const isOwner = hex(wallet.uploads.owner) === file.owner;
  const isRemoved = file.state !== 'present';
  const mayRestoreOwn = isOwner && Boolean(file.removal?.isRestorableByOwner);
  const votes = client.charter.rules.membership?.needed ?? 1;
  /** @type {(kind: 'remove' | 'restore' | 'erase', ids: string[], asOwner: boolean) => () => Promise<void>} */
  const sending = (kind, ids, asOwner) => async () => {
    await wallet.send(fileRecords.payloadOf({kind, ids}), asOwner ? owner : key.publicKey);
    goHome();
  };
  /** @type {(label: string, action: () => Promise<void>, ...notes: Child[]) => void} */
  const review = (label, action, ...notes) =>
    open(reviewScreen(wallet, {rows: [[t('file'), file.name]], notes, label, action}));
  const remove = () => review(t('remove'), sending('remove', file.ids, isOwner), p(t('removeHow')));
  // A content stays for as long as any file has it.
  const erase = async () => {
    const equal = await files.list(client, {sha256: file.sha256, state: 'all'});
    const others = equal.filter(each => each.state !== 'erased' && !file.ids.includes(each.id));
    const names = grouped(others).map(each => t('attachedBy', {file: each.name, name: ownerOf(wallet, each)}));
    review(
      t('erase'),
      sending('erase', [...file.ids, ...others.map(each => each.id)], false),
      p(t('eraseHow'), 'bad'),
      others.length > 0 && p(t('eraseOthers', {names: names.join('; ')}), 'bad'),
      votes > 1 && p(t('votesNeeded', {count: votes}))
    );
  };
  return [
    !isRemoved && (isOwner || isAdmin) && button(t('remove'), remove),
    isRemoved && (mayRestoreOwn || isAdmin) && button(t('restore'), sending('restore', file.ids, mayRestoreOwn)),
    isRemoved && !mayRestoreOwn && !isAdmin && p(t('removedByAdmin')),
    isAdmin && button(t('erase'), erase)
  ];
}
