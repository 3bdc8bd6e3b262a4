import assert from 'node:assert/strict';
import {readFileSync, readdirSync} from 'node:fs';
import {test} from 'node:test';
import {KindlingError, parseAmount} from 'kindling-client';
import {TEXTS} from '../../main/resources/org/kindling/web/wallet/language.js';
import {CODES, sentence} from '../../main/resources/org/kindling/web/wallet/refusals.js';

const WEB = new URL('../../main/resources/org/kindling/web/', import.meta.url);
const EUR = {symbol: 'EUR', decimals: 2};

const placeholders = text => (text.match(/\{\w+}/g) ?? []).sort().join();
const shapeOf = texts => Object.entries(texts).map(([name, text]) => `${name}: ${placeholders(text)}`);
const sources = directory =>
  readdirSync(new URL(directory, WEB))
    .filter(name => name.endsWith('.js') && !/^(topic|posts)/.test(name))
    .map(name => readFileSync(new URL(directory + name, WEB), 'utf8'))
    .join('');

/** The module as a browser with these languages loads it. */
function inBrowser(...languages) {
  Object.defineProperty(globalThis, 'navigator', {value: {languages}, configurable: true});
  return import(new URL(`wallet/language.js?${languages}`, WEB));
}

test('each language has every text, with the same placeholders', () => {
  assert.deepEqual(Object.keys(TEXTS), ['en', 'de', 'fr', 'es']);
  for (const texts of Object.values(TEXTS)) assert.deepEqual(shapeOf(texts), shapeOf(TEXTS.en));
});

test('every text is used', () => {
  const page = sources('wallet/');

  assert.deepEqual(
    Object.keys(TEXTS.en).filter(name => !page.includes(`'${name}'`) && !(name in CODES)),
    []
  );
});

test('the wallet loads no module of topics, so it needs no sentence for their codes', () => {
  assert.doesNotMatch(sources('wallet/') + sources('kindling/'), /\/(topic[a-z-]*|posts)\.js'/);
});

test('every other code with which the package fails has a sentence in wallet/refusals.js', () => {
  const found = sources('kindling/').matchAll(/(?:\bcheck\([^;]*?,|KindlingError\()\s*'([a-z-]+)',\s*[^\s]/g);
  const codes = [...new Set(Array.from(found, each => each[1]))];

  assert.ok(codes.includes('stale') && codes.includes('bad-link'));
  assert.deepEqual(
    codes.filter(code => sentence(new KindlingError(code, '')).includes('Tell the treasurer this code')),
    []
  );
});

test('the words of a peer are not shown, and an unknown refusal names its code', () => {
  assert.equal(sentence(new KindlingError('nonce-used', 'nonce 7', 422)), 'The account sent something else first.');
  assert.match(sentence(new KindlingError('new-rule', 'visit evil.test', 422)), /this code: new-rule$/);
});

test('the first language of the browser that has texts is chosen', async () => {
  for (const [languages, pay] of [
    [['de-AT', 'en'], 'Zahlen'],
    [['ca', 'es-419', 'fr'], 'Pagar'],
    [['fr'], 'Payer'],
    [['ja'], 'Pay'],
    [['en-US@posix'], 'Pay']
  ]) {
    assert.equal((await inBrowser(...languages)).t('pay'), pay);
  }
});

test('amounts are grouped by locale, exact up to the largest, and read back as the same', async () => {
  for (const [locale, units, text] of [
    ['en-GB', 123450, '1,234.50 EUR'],
    ['de-DE', 123450, '1.234,50 EUR'],
    ['fr-FR', 123450, '1\u202f234,50 EUR'],
    ['es-ES', 1234505, '12.345,05 EUR'],
    ['de-DE', 5, '0,05 EUR'],
    ['en-US', Number.MAX_SAFE_INTEGER, '90,071,992,547,409.91 EUR']
  ]) {
    assert.equal((await inBrowser(locale)).shownAmount(EUR, units), text);
    assert.equal(parseAmount(EUR, text), units);
  }
});

test('the amount of a request is put into its field so that it reads as the same, with any decimals', async () => {
  for (const locale of ['en', 'de', 'fr', 'ar-EG']) {
    const {readAmount, typedAmount} = await inBrowser(locale);
    for (let decimals = 0; decimals <= 8; decimals++) {
      assert.equal(readAmount({...EUR, decimals}, typedAmount({...EUR, decimals}, 1250)), 1250);
    }
  }
});

test('a separator of thousands is never taken for the decimal point, also with three decimals', async () => {
  const unit = {symbol: 'KWD', decimals: 3};
  for (const [locale, thousands, decimal] of [
    ['de-DE', '1.500', '1,500'],
    ['en-US', '1,500', '1.500']
  ]) {
    const {readAmount} = await inBrowser(locale);
    assert.throws(() => readAmount(unit, thousands), {code: 'bad-amount'});
    assert.deepEqual([readAmount(unit, decimal), readAmount(unit, '1.234,5')], [1500, 1_234_500]);
  }
});
