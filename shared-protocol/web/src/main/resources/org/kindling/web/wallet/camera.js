// Reads QR codes where the browser can. Elsewhere the camera app does, so each code is a link to this page.
import {pause} from '../kindling/waiting.js';
import {button, h, p} from './dom.js';
import {t} from './language.js';
import {Refusal} from './refusals.js';
import {page} from './sharing.js';

const platform = /** @type {any} */ (globalThis);
const LOOK_MILLIS = 120;

/** @type {(reader: 'till' | 'tab', code: string) => string} */
export const linkTo = (reader, code) => `${page()}#${reader}=${code}`;

/** @param {string} scanned a code, or a link with one */
export const codeIn = scanned => scanned.replace(/^\s*https?:[^#]*#(till|tab)=/, '').trim();

/**
 * @param {(code: string) => Promise<boolean>} onCode tells whether it needs no further one
 * @param {() => void} [onStart]
 * @returns {import('./dom.js').Child[]}
 */
export function camera(onCode, onStart = () => {}) {
  // Browsers offer both only over HTTPS.
  if (!platform.BarcodeDetector || !navigator.mediaDevices) {
    return [p(t('useCameraApp', {host: location.host}), 'quiet')];
  }
  const video = h('video', {playsinline: '', 'aria-hidden': 'true', hidden: ''});
  video.muted = true;
  const stop = button(t('stopCamera'), () => (video.hidden = true));
  stop.hidden = true;
  const look = async () => {
    onStart();
    const detector = new platform.BarcodeDetector({formats: ['qr_code']});
    const stream = await navigator.mediaDevices
      .getUserMedia({video: {facingMode: 'environment', width: {ideal: 1280}}})
      .catch(() => Promise.reject(new Refusal(t('noCamera'))));
    try {
      video.srcObject = stream;
      [video.hidden, stop.hidden, start.hidden] = [false, false, true];
      await video.play();
      video.scrollIntoView({block: 'nearest'});
      while (video.isConnected && !video.hidden && !document.hidden) {
        const [found] = await detector.detect(video);
        if (found && (await onCode(codeIn(found.rawValue)))) break;
        await pause(LOOK_MILLIS);
      }
    } finally {
      stream.getTracks().forEach(track => track.stop());
      [video.hidden, stop.hidden, start.hidden] = [true, true, false];
    }
  };
  const start = button(t('scan'), look, 'main');
  return [start, video, stop];
}
