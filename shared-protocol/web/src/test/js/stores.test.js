import assert from 'node:assert/strict';
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import {tmpdir} from 'node:os';
import {test} from 'node:test';
import {fileStore} from 'kindling-client/stores';

const COUNTER = `import fs from 'node:fs';
  import {fileStore} from 'kindling-client/stores';
  const store = fileStore(fs, process.argv[1]);
  for (let number; ; fs.writeSync(1, number + '\\n')) await store.update(([last = 0]) => [(number = last + 1)]);`;

function directory(context) {
  const path = fs.mkdtempSync(`${tmpdir()}/kindling-`);
  context.after(() => fs.rmSync(path, {recursive: true}));
  return path;
}

test('processes on one store never get the same number, and a kill loses none that was confirmed', async context => {
  const path = directory(context);
  const cwd = new URL('.', import.meta.url);
  const count = async () => {
    const child = spawn(process.execPath, ['--input-type=module', '-e', COUNTER, path], {cwd});
    let printed = '';
    child.stdout.on('data', data => (printed += data).split('\n').length > 30 && child.kill('SIGKILL'));
    assert.deepEqual(await once(child, 'close'), [null, 'SIGKILL']);
    return printed.trim().split('\n').map(Number);
  };

  const numbers = (await Promise.all([count(), count(), count()])).flat();

  const store = fileStore(fs, path);
  assert.equal(new Set(numbers).size, numbers.length);
  assert.ok(store.read()[0] >= Math.max(...numbers));
  await store.update(() => []);
  assert.equal(fs.readdirSync(path).length, 1);
});

test('a writer that others have overtaken several times starts again', async context => {
  const path = directory(context);
  const [slow, fast] = [fileStore(fs, path), fileStore(fs, path)];

  await slow.update(all => {
    if (!all.length) for (const word of ['a', 'b', 'c']) fast.update(now => [...now, word]);
    return [...all, 'slow'];
  });

  assert.deepEqual(fast.read(), ['a', 'b', 'c', 'slow']);
});

test('a damaged file is never taken for an empty list', async context => {
  const path = directory(context);
  fs.writeFileSync(`${path}/7.json`, '[{"cheque');

  await assert.rejects(fileStore(fs, path).update(() => []), {code: 'cannot-store', message: /7\.json/});
});
