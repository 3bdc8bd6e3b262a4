// Passing texts and files to other people: QR codes, the clipboard, downloads.
import {button, folded, h} from './dom.js';
import {t} from './language.js';
import {demand} from './refusals.js';

const QR_CHARACTERS_MAX = 1_500;
/** Time enough to answer where a download is to be saved. */
const URL_MILLIS = 300_000;
const platform = /** @type {any} */ (globalThis);

/** The URL of this page. */
export const page = () => location.origin + location.pathname;

/** @type {(text: string, label: string) => HTMLCanvasElement} */
export function qr(text, label) {
  const canvas = h('canvas', {role: 'img', 'aria-label': t('qrCode', {label})});
  platform.QrCreator.render({text, ecLevel: 'L', radius: 0, fill: '#000', background: '#fff', size: 900}, canvas);
  return canvas;
}

/**
 * A text as a QR code, and to copy or, unless it is secret, to send. A bare one has only the text and the buttons.
 * @type {(text: string, label: string, options?: {isSecret?: boolean, isProse?: boolean, isBare?: boolean}) =>
 *     HTMLElement}
 */
export function shared(text, label, {isSecret, isProse, isBare} = {}) {
  const box = h('textarea', {readonly: '', rows: '3', class: 'code', 'aria-label': label}, text);
  const asText = folded(t('asText'), box);
  const copy = button(t('copy'), async () => {
    if (navigator.clipboard) {
      await navigator.clipboard.writeText(text);
    } else {
      // Over plain HTTP there is no clipboard API, and only what is shown can be selected.
      asText.open = true;
      box.select();
      document.execCommand('copy');
    }
    copy.textContent = t('copied');
  });
  const send =
    !isSecret && 'share' in navigator && button(t('share'), () => navigator.share({text}).catch(() => undefined));
  if (isBare) return h('div', {class: 'stack'}, box, h('div', {class: 'row'}, copy, send));
  return h(
    'div',
    {class: 'stack'},
    isProse ? h('p', {class: 'card'}, text) : h('strong', {}, label),
    !isProse && text.length <= QR_CHARACTERS_MAX && qr(text, label),
    h('div', {class: 'row'}, copy, send),
    asText
  );
}

/** Words for a chat or a mail. @type {(text: string, label: string) => HTMLElement} */
export const message = (text, label) => shared(text, label, {isProse: true});

/**
 * A button that reads a QR code from a photo, in browsers that can; elsewhere the camera app opens the link.
 * @param {(text: string) => unknown} onText
 */
export const scanner = onText =>
  'BarcodeDetector' in platform &&
  button(t('scan'), async () => {
    const input = h('input', {type: 'file', accept: 'image/*', capture: 'environment'});
    await new Promise(resolve => {
      ['change', 'cancel'].forEach(name => input.addEventListener(name, resolve));
      input.click();
    });
    if (!input.files?.length) return;
    const [found] = await new platform.BarcodeDetector({formats: ['qr_code']}).detect(
      await createImageBitmap(input.files[0])
    );
    demand(found, t('noQrCode'));
    await onText(found.rawValue);
  });

/**
 * The only source of blob URLs. They have the origin of the wallet, and a browser opens none of this type as a page.
 * @param {BlobPart} content
 */
export function inertUrl(content) {
  const url = URL.createObjectURL(new Blob([content], {type: 'application/octet-stream'}));
  setTimeout(() => URL.revokeObjectURL(url), URL_MILLIS);
  return url;
}

/** @type {(name: string, content: string | Uint8Array) => void} */
export function download(name, content) {
  const href = inertUrl(typeof content === 'string' ? content : Uint8Array.from(content));
  h('a', {href, download: name}).click();
}
