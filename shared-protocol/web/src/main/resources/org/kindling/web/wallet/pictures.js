// Shows and scales photos. Only a raster image is ever decoded: any other format could bring a script or a link.
import {h} from './dom.js';
import {inertUrl} from './sharing.js';

/** The first bytes of JPEG, PNG, GIF and WebP. */
const RASTER = /^(\xff\xd8\xff|\x89PNG\r\n|GIF8[79]a|RIFF[^]{4}WEBP)/;
const MAGIC_BYTES = 12;
/** Enough to read a sheet of A4. */
const SIDE_PIXELS = 2_000;
const QUALITY = 0.8;

/**
 * Nothing unless its first bytes are those of a raster image, and the browser can decode it.
 * @type {(content: Blob, description: string) => Promise<HTMLImageElement | undefined>}
 */
export async function pictureOf(content, description) {
  const start = new Uint8Array(await content.slice(0, MAGIC_BYTES).arrayBuffer());
  if (!RASTER.test(String.fromCharCode(...start))) return undefined;
  const image = h('img', {alt: description, src: inertUrl(content)});
  return new Promise(resolve => {
    image.onload = () => resolve(image);
    image.onerror = () => resolve(undefined);
  });
}

/**
 * A JPEG of the pixels alone, and so without the place and the time of the photo.
 * @type {(image: HTMLImageElement) => Promise<Blob | undefined>}
 */
export function scaledDown(image) {
  const scale = Math.min(1, SIDE_PIXELS / Math.max(image.naturalWidth, image.naturalHeight));
  const [width, height] = [image.naturalWidth, image.naturalHeight].map(side => Math.ceil(side * scale));
  const canvas = h('canvas', {width: `${width}`, height: `${height}`});
  const context = canvas.getContext('2d');
  if (!context) return Promise.resolve(undefined);
  Object.assign(context, {fillStyle: '#fff', imageSmoothingQuality: 'high'});
  context.fillRect(0, 0, width, height);
  context.drawImage(image, 0, 0, width, height);
  return new Promise(resolve => canvas.toBlob(blob => resolve(blob ?? undefined), 'image/jpeg', QUALITY));
}
