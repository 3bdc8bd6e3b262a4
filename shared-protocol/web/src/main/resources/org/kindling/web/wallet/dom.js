// Elements and screens. All text enters the page as text nodes, never as markup.
import {printable} from '../kindling/index.js';
import {t} from './language.js';
import {sentence} from './refusals.js';

/** @typedef {Node | string | false | undefined} Child */
/**
 * @typedef {object} Screen
 * @property {string} title
 * @property {Child[]} content
 * @property {() => void} [onChange]
 * @property {string} [link] an unused wallet link or request; it stays in the address while the screen is open
 */

/** Two taps within this distance and time are one tap, repeated. */
const FINGER_PIXELS = 40;
const REPEAT_MILLIS = 1_000;

/** @type {Screen[]} */
let screens = [];
/** @type {MouseEvent | undefined} */
let lastTap;

/**
 * @template {keyof HTMLElementTagNameMap} K
 * @param {K} tag
 * @param {Record<string, string>} attributes
 * @param {...Child} children
 */
export function h(tag, attributes, ...children) {
  const element = document.createElement(tag);
  Object.entries(attributes).forEach(([name, value]) => element.setAttribute(name, value));
  fill(element, ...children);
  return element;
}

/** @type {(element: Element, ...children: Child[]) => void} */
export const fill = (element, ...children) =>
  element.replaceChildren(
    ...children.flatMap(child =>
      !child ? [] : [typeof child === 'string' ? document.createTextNode(printable(child)) : child]
    )
  );

/**
 * Draws a part anew only after its own change, so that no button is replaced under a finger.
 * @type {(element: HTMLElement, draw: () => Child[]) => (state: unknown) => void}
 */
export function part(element, draw) {
  let shown = '';
  return state => {
    if (JSON.stringify(state) === shown) return;
    shown = JSON.stringify(state);
    fill(element, ...draw());
    element.hidden = !element.childElementCount;
  };
}

/** @type {(text: string, style?: string) => HTMLElement} */
export const p = (text, style = '') => h('p', {class: style}, text);

/** @type {(rows: [string, string | false | undefined][]) => HTMLElement} */
export const facts = rows =>
  h('dl', {class: 'card'}, ...rows.flatMap(([name, value]) => (value ? [h('dt', {}, name), h('dd', {}, value)] : [])));

/** What a member rarely needs, out of sight. @type {(summary: string, ...content: Child[]) => HTMLDetailsElement} */
export const folded = (summary, ...content) => h('details', {}, h('summary', {}, summary), ...content);

/**
 * Runs the action of a button once at a time, and shows its failure there.
 * @type {(control: HTMLElement, action: () => unknown) => Promise<void>}
 */
async function act(control, action) {
  if (control.hasAttribute('aria-disabled')) return;
  document.querySelectorAll('.failure').forEach(old => old.remove());
  control.setAttribute('aria-disabled', 'true');
  try {
    await action();
  } catch (error) {
    (control.closest('.row') ?? control).before(h('p', {class: 'bad failure', role: 'alert'}, sentence(error)));
  } finally {
    control.removeAttribute('aria-disabled');
  }
}

/** @type {(label: string, action: () => unknown, style?: string) => HTMLButtonElement} */
export function button(label, action, style = '') {
  const element = h('button', {type: 'button', class: style}, label);
  element.addEventListener('click', tap => {
    // The action may draw a confirmation before the window hears of this tap.
    remember(tap);
    act(element, action);
  });
  return element;
}

/**
 * The button for what cannot be taken back. It ignores a repeated tap, and the main one also appears away from the
 * finger, unless a closing keyboard moves the page.
 * @type {(label: string, action: () => unknown, style?: string) => HTMLButtonElement}
 */
export function confirmation(label, action, style = 'main') {
  const element = h('button', {type: 'button', class: `${style} confirmation`}, label);
  element.addEventListener('click', tap => isRepeated(tap) || act(element, action));
  return element;
}

/** A click by a key has no `detail`. @param {MouseEvent} tap */
const isRepeated = tap =>
  tap.detail > 0 &&
  lastTap !== undefined &&
  tap.timeStamp - lastTap.timeStamp < REPEAT_MILLIS &&
  Math.hypot(tap.screenX - lastTap.screenX, tap.screenY - lastTap.screenY) < FINGER_PIXELS;

function avoidFinger() {
  for (const element of document.querySelectorAll('.main.confirmation, .approval')) {
    if (!(element instanceof HTMLElement) || !lastTap) return;
    element.style.marginTop = '';
    const {top, bottom} = element.getBoundingClientRect();
    const y = lastTap.clientY;
    if (y > top - FINGER_PIXELS && y < bottom + FINGER_PIXELS) element.style.marginTop = `${y + FINGER_PIXELS - top}px`;
  }
}

/** @type {(label: string, action: () => unknown, ...fields: Child[]) => HTMLFormElement} */
export function form(label, action, ...fields) {
  const submit = h('button', {class: 'main'}, label);
  const element = h('form', {}, ...fields, submit);
  element.addEventListener('submit', event => {
    event.preventDefault();
    act(submit, action);
  });
  return element;
}

/** Keeps secrets and codes away from keyboards that learn and correct. */
export const VERBATIM = {autocomplete: 'off', autocapitalize: 'off', autocorrect: 'off', spellcheck: 'false'};

/** @type {(label: string, control: HTMLElement) => HTMLElement} */
export const field = (label, control) => h('label', {}, label, control);

/** @type {(options: [string | number, string][]) => HTMLSelectElement} */
export const choice = options =>
  h('select', {}, ...options.map(([value, text]) => h('option', {value: `${value}`}, text)));

/** A reload, or “Open in browser” of a messenger, takes the present address. */
function showAddress() {
  const link = screens.find(screen => screen.link)?.link ?? '';
  history.replaceState(history.state, '', location.pathname + link.replace(/^[^#]*/, ''));
}

function render() {
  showAddress();
  const {title, content} = screens[screens.length - 1];
  const heading = h('h1', {tabindex: '-1'}, title);
  const back = screens.length > 1 && button('←', () => history.back(), 'back');
  if (back) back.setAttribute('aria-label', t('back'));
  fill(document.getElementsByTagName('main')[0], h('header', {}, back, heading), ...content);
  document.title = t('tabTitle', {title});
  changed();
  scrollTo(0, 0);
  heading.focus();
  avoidFinger();
}

/** @param {Screen} screen on top of the present one */
export function open(screen) {
  screens.push(screen);
  history.pushState({depth: screens.length}, '');
  render();
}

/** @param {Screen} screen in place of all others */
export function restart(screen) {
  screens = [screen];
  history.replaceState({depth: 1}, '');
  render();
}

/** Lets the present screen show new data. */
export const changed = () => screens[screens.length - 1]?.onChange?.();

/** @param {MouseEvent} tap */
function remember(tap) {
  if (tap.detail > 0) lastTap = tap;
}

addEventListener('click', remember);

addEventListener('popstate', event => {
  if (event.state && screens.length > 1) {
    screens = screens.slice(0, Math.min(event.state.depth, screens.length - 1));
    render();
  } else if (event.state && screens.length) {
    showAddress();
  }
});
