// The chart of a statement: what came and went in each month as bars, and the balance as a line.
import {day} from './language.js';

/** @typedef {{month: string, increase: number, decrease: number, closing: number}} Month */

const [WIDTH, HEIGHT, TOP, BOTTOM] = [360, 190, 18, 156];

/** @type {(tag: string, attributes: Record<string, string | number>, ...children: (Node | string)[]) => SVGElement} */
function shape(tag, attributes, ...children) {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  Object.entries(attributes).forEach(([name, value]) => element.setAttribute(name, String(value)));
  element.append(...children);
  return element;
}

/** @type {(months: Month[], label: string, amount: (units: number) => string) => SVGElement} */
export function chart(months, label, amount) {
  const values = months.flatMap(({increase, decrease, closing}) => [increase, -decrease, closing]);
  const [least, most] = [Math.min(0, ...values), Math.max(0, ...values)];
  const step = WIDTH / Math.max(1, months.length);
  /** @param {number} units */
  const y = units => BOTTOM - ((units - least) / (most - least || 1)) * (BOTTOM - TOP);
  /** @param {number} i */
  const x = i => (i + 0.5) * step;
  /** @type {(i: number, top: number, bottom: number, style: string) => SVGElement} */
  const bar = (i, top, bottom, style) =>
    shape('rect', {x: x(i) - step / 4, width: step / 2, y: y(top), height: y(bottom) - y(top), class: style});
  /** @param {number} units */
  const rule = units => shape('line', {x1: 0, x2: WIDTH, y1: y(units), y2: y(units)});
  return shape(
    'svg',
    {viewBox: `0 0 ${WIDTH} ${HEIGHT}`, role: 'img', 'aria-label': label, class: 'chart'},
    ...[least, 0, most].map(rule),
    ...months.flatMap(({month, increase, decrease, closing}, i) => [
      bar(i, increase, 0, 'good'),
      bar(i, 0, -decrease, 'bad'),
      shape('circle', {cx: x(i), cy: y(closing), r: 3}),
      shape('text', {x: x(i), y: HEIGHT - 2, 'text-anchor': 'middle'}, day(`${month}-01`, {month: 'narrow'}))
    ]),
    shape('polyline', {points: months.map(({closing}, i) => `${x(i)},${y(closing)}`).join(' ')}),
    shape('text', {x: 0, y: TOP - 5}, most > 0 ? amount(most) : ''),
    shape('text', {x: 0, y: BOTTOM + 14}, least < 0 ? amount(least) : '')
  );
}
