import assert from 'node:assert/strict';
import {test} from 'node:test';
import {collected, framesOf} from '../../main/resources/org/kindling/web/wallet/frames.js';

/** Whole numbers below a bound. */
const seeded = seed => bound => (seed = (seed * 48_271) % 2_147_483_647) % bound;

const textOf = (next, length) => Array.from({length}, () => String.fromCharCode(33 + next(94))).join('');

function collector() {
  let parts = [];
  return frame => {
    const result = collected(parts, frame);
    parts = JSON.parse(JSON.stringify(result.parts));
    return {text: result.text, have: parts.length, count: result.count};
  };
}

test('frames give their text back in any order, with repetitions, after those of another text', () => {
  for (let seed = 1; seed <= 200; seed++) {
    const next = seeded(seed);
    const text = textOf(next, 1 + next(4_000));
    const frames = framesOf(text);
    const collect = collector();
    framesOf(textOf(next, text.length)).slice(1).forEach(collect);

    const seen = new Set();
    while (seen.size < frames.length) {
      const frame = frames[next(frames.length)];
      seen.add(frame);
      const expected = seen.size === frames.length ? {text, have: 0} : {text: undefined, have: seen.size};
      assert.deepEqual(collect(frame), {...expected, count: frames.length}, `seed ${seed}`);
    }
  }
});

test('a changed frame never gives another text, and the next round of frames mends it', () => {
  for (let seed = 1; seed <= 500; seed++) {
    const next = seeded(seed);
    const text = textOf(next, 1_000);
    const [first, ...others] = framesOf(text);
    const at = next(next(2) ? 30 : first.length);
    const changed = first.slice(0, at) + textOf(next, next(3)) + first.slice(at + 1);
    const collect = collector();

    const texts = [changed, ...others, first, ...others].flatMap(frame => collect(frame).text ?? []);

    assert.deepEqual(new Set(texts.filter(each => each !== changed)), new Set([text]), `seed ${seed}`);
  }
});
