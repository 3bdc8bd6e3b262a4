// The field in which a member chooses a file.
import {fileRecords, files} from '../kindling/index.js';
import {button, field, fill, h, p} from './dom.js';
import {checkbox} from './fields.js';
import {shownSize, t} from './language.js';
import {pictureOf, scaledDown} from './pictures.js';
import {demand, hasCode, sentence} from './refusals.js';
import {hasLocation, hasSecret} from './secrets.js';
import {chosen} from './uploads.js';

/** A phone holds a file in its memory, several times. */
export const FILE_BYTES_MAX = 25_000_000;
const LARGE_PHOTO_BYTES = 300_000;
const NO_ROOM = ['no-files', 'not-storing', 'share-full', 'quota-full', 'disk-full'];

/** @param {number} size */
export const checkSize = size =>
  demand(size <= FILE_BYTES_MAX, t('tooLargeForPhone', {size: shownSize(size), most: shownSize(FILE_BYTES_MAX)}));

/**
 * @param {import('./wallet.js').Wallet} wallet
 * @param {{label?: string, isDocument?: boolean, action?: HTMLElement}} [options] `action` is shown with a chosen file
 * @returns {import('./fields.js').Part<Promise<import('./uploads.js').Chosen | undefined>> & {clear: () => void}}
 */
export function filePart(wallet, {label = t('optionalFile'), isDocument = false, action} = {}) {
  const input = h('input', {type: 'file', ...(!isDocument && {accept: 'image/*,application/pdf'})});
  const state = h('div', {class: 'stack', 'aria-live': 'polite'});
  /** Gives the file as it is to be sent. @type {Promise<(() => File) | undefined> | undefined} */
  let selection;
  /** @param {unknown} [error] */
  const clear = error => {
    input.value = '';
    selection = undefined;
    fill(state, error !== undefined && h('p', {class: 'bad', role: 'alert'}, sentence(error)));
  };
  /** @type {(file: File) => Promise<(() => File) | undefined>} */
  const prepare = async file => {
    const isCurrent = () => input.files?.[0] === file;
    fill(state, p(t('checking'), 'quiet'));
    try {
      const picture = await pictureOf(file, t('preview'));
      const isLocated = await hasLocation(file);
      const scaled = picture && (isLocated || file.size > LARGE_PHOTO_BYTES) ? await scaledDown(picture) : undefined;
      const smaller =
        scaled && scaled.size < file.size && new File([scaled], `${file.name.replace(/\.[^.]*$/, '') || 'photo'}.jpg`);
      const least = smaller || file;
      checkSize(least.size);
      demand(fileRecords.isName(least.name), t('badFile'));
      demand(picture || !(await hasSecret(file)), t('secretFile'));
      const sizes = {small: shownSize(least.size), large: shownSize(file.size)};
      const {box, element} = checkbox(t('scaleDown', sizes), true);
      if (!isCurrent()) return undefined;
      picture?.classList.add('preview');
      const leaveOut = button(t('leaveOut'), () => clear());
      const readers = p(t(isDocument ? 'documentReaders' : 'attachmentReaders'), 'quiet');
      const place = p(t('photoPlace'), 'bad');
      place.hidden = Boolean(smaller);
      box.addEventListener('change', () => (place.hidden = box.checked));
      const choices = h('div', {class: 'row'}, action, leaveOut);
      fill(state, picture, smaller && element, isLocated && place, readers, choices);
      // Without a connection the file waits here, and the upload asks again.
      files
        .checkRoom(wallet.client, wallet.uploads.owner, least.size)
        .catch(error => hasCode(error, ...NO_ROOM) && isCurrent() && clear(error));
      return () => (box.checked ? least : file);
    } catch (error) {
      if (isCurrent()) clear(error);
      return undefined;
    }
  };
  input.addEventListener('change', () => (input.files?.length ? (selection = prepare(input.files[0])) : clear()));
  const read = async () => {
    const file = (await selection)?.();
    if (!file) return undefined;
    checkSize(file.size);
    // Read once: the file on the disk may change.
    const bytes = await file.arrayBuffer();
    return chosen(await fileRecords.describe(new Blob([bytes]), file.name.normalize()), bytes);
  };
  return {content: [field(label, input), state], read, clear: () => clear()};
}

/** @type {(file: import('./uploads.js').Chosen | undefined) => import('./deeds.js').Row} */
export const fileRow = file => [t('file'), file && `${file.entry.name} (${shownSize(file.entry.size)})`];
