import assert from 'node:assert/strict';
import {test} from 'node:test';
import {deflateRawSync} from 'node:zlib';
import {newWords} from 'kindling-client';
import {hasLocation, hasSecret} from '../../main/resources/org/kindling/web/wallet/secrets.js';

const words = await newWords(Uint8Array.from({length: 32}, (_, i) => 7 * i));
const found = content => hasSecret(new File([content], 'notes'));

function zipped(text) {
  const packed = deflateRawSync(text);
  const [header, directory] = [Buffer.alloc(30), Buffer.alloc(46)];
  header.write('PK\x03\x04');
  directory.write('PK\x01\x02');
  directory.writeUInt32LE(packed.length, 20);
  return Buffer.concat([header, packed, directory]);
}

test('a secret is found however it was saved, and other text is not', async () => {
  const secrets = [words, `kindling-wallet-1 ${'ab'.repeat(32)} 12345678`, `kindling-wallet:${'ey'.repeat(99)}`];
  for (const text of [...secrets, 'Type kindling: and the rest.', 'rent '.repeat(99), '']) {
    const page = `<li>${text.replaceAll(' ', '</li><li>')}`;
    for (const saved of [text, Buffer.from(`\ufeff${text}\r\n`, 'utf16le'), page, zipped(page)]) {
      assert.equal(await found(saved), secrets.includes(text), text);
    }
  }
});

test('an archive that is cut or damaged anywhere fails no search', async () => {
  const whole = zipped('minutes');
  for (let at = 0; at < whole.length; at++) {
    assert.equal(await found(whole.subarray(0, at)), false);
    assert.equal(await found(whole.with(at, 255)), false);
  }
});

test('a location is found unless a phone has blanked it', async () => {
  assert.ok(await hasLocation(new Blob(['Exif\0\x01\0\x02\0\0\0\x02N'])));
  assert.ok(!(await hasLocation(new Blob(['Exif\0\x01\0\x02\0\0\0\x02\0']))));
});
