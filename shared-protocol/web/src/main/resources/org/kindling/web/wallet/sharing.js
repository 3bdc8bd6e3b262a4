// Passing texts and files to other people: QR codes, the clipboard, downloads.
import {check} from '../kindling/index.js';
import {button, field, h} from './dom.js';

const QR_CHARACTERS_MAX = 1_500;
const platform = /** @type {any} */ (globalThis);

/** The URL of this page. */
export const page = () => location.origin + location.pathname;

/** @type {(text: string, label: string) => HTMLCanvasElement} */
function qr(text, label) {
  const canvas = h('canvas', {role: 'img', 'aria-label': `QR code: ${label}`});
  platform.QrCreator.render({text, ecLevel: 'L', radius: 0, fill: '#000', background: '#fff', size: 900}, canvas);
  return canvas;
}

/**
 * A text as a QR code, and to copy or send.
 * @type {(text: string, label: string) => HTMLElement}
 */
export function shared(text, label) {
  const box = h('textarea', {readonly: '', rows: '2', class: 'code'}, text);
  const copy = button('Copy', async () => {
    box.select();
    // Over plain HTTP there is no clipboard API.
    await (navigator.clipboard?.writeText(text) ?? document.execCommand('copy'));
    copy.textContent = 'Copied';
  });
  const send = 'share' in navigator && button('Send…', () => navigator.share({text}).catch(() => undefined));
  return h(
    'div',
    {class: 'stack'},
    text.length <= QR_CHARACTERS_MAX && qr(text, label),
    field(label, box),
    h('div', {class: 'row'}, copy, send)
  );
}

/**
 * A button that reads a QR code from a photo, in browsers that can; elsewhere the camera app opens the link.
 * @param {(text: string) => unknown} onText
 */
export const scanner = onText =>
  'BarcodeDetector' in platform &&
  button('Scan a code', async () => {
    const input = h('input', {type: 'file', accept: 'image/*', capture: 'environment'});
    await new Promise(resolve => {
      ['change', 'cancel'].forEach(name => input.addEventListener(name, resolve));
      input.click();
    });
    if (!input.files?.length) return;
    const [found] = await new platform.BarcodeDetector({formats: ['qr_code']}).detect(
      await createImageBitmap(input.files[0])
    );
    check(found, 'no-code', 'The photo shows no QR code. Try again, closer.');
    await onText(found.rawValue);
  });

/** @type {(name: string, content: string | Uint8Array) => void} */
export function download(name, content) {
  const href = URL.createObjectURL(new Blob([typeof content === 'string' ? content : Uint8Array.from(content)]));
  h('a', {href, download: name}).click();
}
